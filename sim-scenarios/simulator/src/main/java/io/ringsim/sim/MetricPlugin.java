package io.ringsim.sim;

import io.ringsim.metric.Metric;
import io.ringsim.plugin.Plugin;

/**
 * A custom metric. A scenario file selects it under {@code metrics:}, and can then use its {@link #name} like that of a
 * built-in metric: in expectations, conditions, baselines, CSV and plots.
 *
 * <pre>{@code
 * class Members implements MetricPlugin {
 *     public String name() {
 *         return "members";
 *     }
 *
 *     public Metric.Unit unit() {
 *         return Metric.Unit.COUNT;
 *     }
 *
 *     public String description() {
 *         return "Members of the ring";
 *     }
 *
 *     public double measure(SimulatedRing ring) {
 *         return ring.members().size();
 *     }
 * }
 * }</pre>
 *
 * <p>Each run has one instance, which is called on the thread that runs the ring. The run takes a sample at its start,
 * at its end, and every 10 virtual seconds of the timeline unless the entry has {@code every:}. The value of the metric
 * over a period is the last sample in it.
 */
public interface MetricPlugin extends Plugin {
    /** {@return the unit of the values} */
    Metric.Unit unit();

    /** {@return a short noun phrase for the title of plots} */
    String description();

    /** {@return the direction in which the value improves} By default, lower is better. */
    default Metric.Direction direction() {
        return Metric.Direction.LOWER_IS_BETTER;
    }

    /**
     * Measures the current state of a ring, which it must not change.
     *
     * @return a finite value in the metric's {@link #unit}
     */
    double measure(SimulatedRing ring);
}
