package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import java.time.Duration;
import java.util.Optional;

/**
 * Expects all operations to finish and the ring to settle within the given time after the last fault has ended and the
 * last step has started.
 *
 * @param afterStreaming whether that time starts only when no stream session is open. Open sessions are left to the
 *     hang detector, because a throttled session can be silent for a long time.
 */
record SettlesWithin(Duration time, boolean afterStreaming) implements Expectation {

    static final ExpectationKind<SettlesWithin> KIND = new ExpectationKind<>(
            SettlesWithin.class,
            Form.of(
                    SettlesWithin::new,
                    key("settles_within", KeyType.TIME).asField(SettlesWithin::time),
                    FormKey.optional("after_streaming", KeyType.FLAG, true).asField(SettlesWithin::afterStreaming)));

    @Override
    public Optional<Duration> settlesBy(Observations run) {
        return start(run).map(time::plus);
    }

    /** Returns the time from which the limit counts, or empty while a fault is active or a step is pending. */
    private Optional<Duration> start(Observations run) {
        var lastStreamedAt =
                afterStreaming ? run.ring().streams().lastActiveAt(run.ring().now()) : Duration.ZERO;
        return run.faultFreeSince()
                .map(since -> since.compareTo(lastStreamedAt) > 0 ? since : lastStreamedAt)
                .map(run.extension()::plus);
    }

    @Override
    public Premise premise() {
        return Premise.NONE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var name = "the ring settles" + TimeLimits.format(Optional.of(time)) + " of the last fault"
                + (afterStreaming ? " or stream session" : "");
        var start = start(run);
        if (start.isEmpty()) {
            return new Finding(
                    name, /* holds= */ false, /* isOpen= */ true, "a fault is still active or a step is still pending");
        }
        var elapsed = run.ring().now().minus(start.get());
        boolean isLate = TimeLimits.isLate(elapsed, Optional.of(time));
        var unsettled = run.unsettledActivities();
        var detail = unsettled.isEmpty() ? "took " + TimeLimits.format(elapsed) : String.join("; ", unsettled);
        return new Finding(name, unsettled.isEmpty() && !isLate, /* isOpen= */ !isLate, detail);
    }
}
