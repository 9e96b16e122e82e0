package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.syntax.KeyType;
import java.time.Duration;
import java.util.Optional;

/**
 * Expects all operations to finish and the ring to settle within the given time after the last fault has ended and the
 * last step has started.
 */
record SettlesWithin(Duration time) implements Expectation {

    static final ExpectationKind<SettlesWithin> KIND = new ExpectationKind<>(
            SettlesWithin.class, key("settles_within", KeyType.TIME).map(SettlesWithin::new, SettlesWithin::time));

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
