package io.ringsim.runtime.linearizability;

import io.ringsim.runtime.linearizability.HistoryChecker.ValueFormat;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One call of a history.
 *
 * @param end the moment of the outcome; {@link Moment#NEVER} if the outcome is unknown
 */
public record RecordedCall<C>(
        String client,
        C call,
        Moment start,
        Moment end,
        Outcome outcome,
        @Nullable Object result) {
    public enum Outcome {
        RETURNED,
        FAILED,
        UNKNOWN
    }

    /** A point in a history. The sequence number orders the events of one virtual instant. */
    public record Moment(int sequence, Duration time) {
        public static final Moment NEVER = new Moment(Integer.MAX_VALUE, Duration.ZERO);
    }

    public RecordedCall<C> withOutcome(Moment endMoment, Outcome finalOutcome, @Nullable Object finalResult) {
        return new RecordedCall<>(client, call, start, endMoment, finalOutcome, finalResult);
    }

    boolean startsBeforeEndOf(RecordedCall<C> other) {
        return start.sequence < other.end.sequence;
    }

    boolean hasSameCallAndResult(RecordedCall<C> other) {
        return call.equals(other.call) && Objects.equals(result, other.result);
    }

    /** Returns the call and its client, for a report. */
    public String describe(ValueFormat format) {
        return format.text(call) + " by " + client;
    }
}
