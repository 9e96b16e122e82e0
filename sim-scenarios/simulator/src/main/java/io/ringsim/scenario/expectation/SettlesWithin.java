package io.ringsim.scenario.expectation;

import io.ringsim.input.Units;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.Optional;

/**
 * Expects all operations to finish and the ring to settle within the given time after the last fault has ended and the
 * last step has started.
 */
public record SettlesWithin(Duration time) implements Expectation {
    static final String KEY = "settles_within";
    static final ExpectationKind KIND =
            new ExpectationKind(KEY, MappingSchema.EMPTY.requiredKey(KEY, "time"), SettlesWithin::read);

    static Optional<SettlesWithin> read(ExpectationKeys keys) {
        return keys.keys().read(KEY, Units::time).map(SettlesWithin::new);
    }

    @Override
    public void write(InlineYaml expectation) {
        expectation.put(KEY, Units.formatDuration(time));
    }

    @Override
    public Optional<Duration> settlesWithin() {
        return Optional.of(time);
    }

    @Override
    public Premise premise() {
        return Premise.NONE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var name = "the ring settles" + TimeLimits.format(Optional.of(time)) + " of the last fault";
        var faultFreeSince = run.faultFreeSince();
        if (faultFreeSince.isEmpty()) {
            return new Finding(name, false, true, "a fault is still active or a step is still pending");
        }
        var elapsed = run.ring().now().minus(faultFreeSince.get());
        boolean isLate = TimeLimits.isLate(elapsed, Optional.of(time));
        var unsettled = run.unsettled();
        var detail = unsettled.isEmpty() ? "took " + TimeLimits.format(elapsed) : String.join("; ", unsettled);
        return new Finding(name, unsettled.isEmpty() && !isLate, !isLate, detail);
    }
}
