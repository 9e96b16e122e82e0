package io.ringsim.runtime;

import io.ringsim.runtime.copy.CopyStyle;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.immutables.value.Value;

/**
 * The settings of a {@link Simulation}. Start from {@link #defaults}; each method with a parameter returns a modified
 * copy. Immutable.
 *
 * <pre>{@code
 * var settings = SimulationSettings.defaults().seed(7).delays(Delays.MILD).faults(RandomFault.CRASH);
 * try (var simulation = Simulation.with(settings)) {
 *     simulation.start("shop", Behaviors.empty());
 *     simulation.runFor(Duration.ofMinutes(1));
 * }
 * }</pre>
 *
 * @param seed the seed of all random choices
 * @param policy the rule that chooses which ready actor runs next
 * @param delays the random delays of messages, futures and timers
 * @param strict whether the Java agent is required, so that clocks, random numbers and futures are simulated in all
 *     code
 * @param stepLimit the maximum number of steps in one call of {@code run}, {@code runFor} or {@code runUntil}
 * @param turnTimeout the real time after which a single turn is reported as stuck and interrupted; zero for no limit
 * @param recorder the consumer of all trace events; a run without one is much faster
 * @param injections the filter that selects which of the seed's delays and faults are injected
 * @param faults the kinds of random faults, without duplicates; unmodifiable, and empty for none
 */
@Value.Builder
@CopyStyle
public record SimulationSettings(
        long seed,
        SchedulingPolicy policy,
        Delays delays,
        boolean strict,
        long stepLimit,
        Duration turnTimeout,
        Consumer<Trace.Event> recorder,
        Predicate<Injection> injections,
        List<RandomFault> faults) {
    /** The recorder that disables recording. */
    static final Consumer<Trace.Event> NO_RECORDER = event -> {};

    /**
     * Creates settings. The faults may be in any order.
     *
     * @throws IllegalArgumentException if {@code stepLimit} is less than 1, or if {@code turnTimeout} is negative
     */
    public SimulationSettings {
        faults = faults.stream().distinct().sorted().toList();
        if (stepLimit < 1 || turnTimeout.isNegative()) {
            throw new IllegalArgumentException("stepLimit must be positive, and turnTimeout must not be negative");
        }
    }

    /**
     * {@return the default settings} They are: seed 42, {@link SchedulingPolicy#SEEDED}, {@link Delays#NONE}, not
     * strict, a limit of 10 billion steps, a turn timeout of 30 seconds, and no recorder.
     */
    public static SimulationSettings defaults() {
        return new SimulationSettings(
                /* seed= */ 42,
                SchedulingPolicy.SEEDED,
                Delays.NONE,
                /* strict= */ false,
                /* stepLimit= */ 10_000_000_000L,
                /* turnTimeout= */ Duration.ofSeconds(30),
                NO_RECORDER,
                injection -> true,
                List.of());
    }

    /**
     * {@return a copy with the given seed}
     *
     * @param seed the seed of all random choices; 42 by default
     */
    public SimulationSettings seed(long seed) {
        return copy().seed(seed).build();
    }

    /**
     * {@return a copy with the given scheduling policy}
     *
     * @param policy the rule that chooses which ready actor runs next; {@link SchedulingPolicy#SEEDED} by default
     */
    public SimulationSettings policy(SchedulingPolicy policy) {
        return copy().policy(policy).build();
    }

    /**
     * {@return a copy with the given random delays}
     *
     * @param delays the delays of messages, futures and timers; {@link Delays#NONE} by default
     */
    public SimulationSettings delays(Delays delays) {
        return copy().delays(delays).build();
    }

    /**
     * {@return a copy with the given kinds of random faults}
     *
     * @param faults the kinds of faults to generate from the seed; none by default
     */
    public SimulationSettings faults(RandomFault... faults) {
        return copy().faults(List.of(faults)).build();
    }

    /**
     * {@return a copy that does or does not require the Java agent}
     *
     * @param strict whether creating the simulation fails without the agent; false by default
     */
    public SimulationSettings strict(boolean strict) {
        return copy().strict(strict).build();
    }

    /**
     * {@return a copy with the given step limit}
     *
     * @param stepLimit the maximum number of steps per run call; at least 1, and 10 billion by default
     */
    public SimulationSettings stepLimit(long stepLimit) {
        return copy().stepLimit(stepLimit).build();
    }

    /**
     * {@return a copy with the given turn timeout}
     *
     * @param turnTimeout the real time after which a turn is reported as stuck and interrupted; zero for no limit, and 30
     *     seconds by default
     */
    public SimulationSettings turnTimeout(Duration turnTimeout) {
        return copy().turnTimeout(turnTimeout).build();
    }

    /**
     * {@return a copy that injects only some of the seed's delays and faults} Use it to find out which of
     * {@link Simulation#injections} a failure needs.
     *
     * @param injections accepts the injections to keep, usually by {@link Injection#id}; all by default
     */
    public SimulationSettings injections(Predicate<Injection> injections) {
        return copy().injections(injections).build();
    }

    /**
     * {@return a copy with the given recorder}
     *
     * @param recorder the consumer of trace events, such as a {@link Recorder}; none by default
     */
    public SimulationSettings recorder(Consumer<Trace.Event> recorder) {
        return copy().recorder(recorder).build();
    }

    private SimulationSettingsBuilder copy() {
        return new SimulationSettingsBuilder().from(this);
    }
}
