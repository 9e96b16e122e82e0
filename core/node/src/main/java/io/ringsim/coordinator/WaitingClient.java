package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import io.ringsim.client.RequestListener;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * A client that is waiting for the outcome of a request. Replying also records the request's latency.
 *
 * @param startNanos the start time of the request, from the nanosecond clock
 */
record WaitingClient<O extends RequestListener.Outcome>(
        ActorRef<? super O> replyTo,
        RequestListener listener,
        RequestListener.Kind kind,
        Clock clock,
        long startNanos,
        OnObsolete onObsolete) {
    /** The handler of a request that failed because its table was dropped or truncated, or the ring changed. */
    interface OnObsolete {
        /** Reports the failure to the client. */
        OnObsolete FAIL = Runnable::run;

        /** Either starts the request again, or runs {@code fail} to report the failure to the client. */
        void handle(Runnable fail);

        /**
         * Returns the time that earlier attempts of the request have taken. This time is added to the reported latency,
         * and is subtracted from the timeout of a read.
         */
        default Duration elapsed() {
            return Duration.ZERO;
        }
    }

    /** Returns the timeout minus the time of earlier attempts, but at least zero. */
    Duration remaining(Duration timeout) {
        return Collections.max(List.of(timeout.minus(onObsolete.elapsed()), Duration.ZERO));
    }

    /** Sends the outcome to the client, unless the request is obsolete and its handler restarts it. */
    void tell(O outcome) {
        if (Incarnations.isObsolete(outcome)) {
            onObsolete.handle(() -> reply(outcome));
        } else {
            reply(outcome);
        }
    }

    private void reply(O outcome) {
        listener.onCompleted(
                kind,
                outcome.result(),
                clock.nanos() - startNanos + onObsolete.elapsed().toNanos());
        replyTo.tell(outcome);
    }
}
