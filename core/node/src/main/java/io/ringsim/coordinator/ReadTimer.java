package io.ringsim.coordinator;

import akka.actor.Cancellable;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.coordinator.ReadCoordinator.Elapsed;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The only timer of a {@link ReadCoordinator}, which signals either a speculation or the timeout. Not thread-safe. */
final class ReadTimer {
    private final ActorContext<Replicas.Event> context;
    private final Clock clock;
    private final Duration timeout;
    private final long startNanos;
    private @Nullable Cancellable timer;
    private int timersStarted;

    /** Creates the timer of a read that starts now. Nothing is scheduled before the first call of {@link #restart}. */
    ReadTimer(ActorContext<Replicas.Event> context, Clock clock, Duration timeout) {
        this.context = context;
        this.clock = clock;
        this.timeout = timeout;
        this.startNanos = clock.nanos();
    }

    /** Returns the time since the start of the read. */
    long elapsedNanos() {
        return clock.nanos() - startNanos;
    }

    /**
     * Replaces the running timer. The new timer fires after the speculation delay if one is given and it ends
     * before the read times out. Otherwise the timer fires at the timeout.
     */
    void restart(Optional<Duration> speculationDelay) {
        var remaining = Duration.ofNanos(Math.max(0, timeout.toNanos() - elapsedNanos()));
        var delay = speculationDelay.filter(time -> time.compareTo(remaining) < 0);
        cancel();
        timersStarted++;
        var elapsed = new Elapsed(timersStarted, delay.isPresent());
        timer = context.scheduleOnce(delay.orElse(remaining), context.getSelf(), elapsed);
    }

    /** Returns a behavior that handles the timer, and cancels it at the only signal, that of the actor's stop. */
    Behavior<Replicas.Event> receive(
            Supplier<Behavior<Replicas.Event>> onSpeculation,
            Supplier<Behavior<Replicas.Event>> onTimeout,
            Function<Replicas.Event, Behavior<Replicas.Event>> onOther) {
        return Behaviors.receive(
                (_, event) -> {
                    if (!(event instanceof Elapsed elapsed)) {
                        return onOther.apply(event);
                    } else if (elapsed.timer() != timersStarted) {
                        return Behaviors.same();
                    }
                    return elapsed.isSpeculation() ? onSpeculation.get() : onTimeout.get();
                },
                (_, _) -> {
                    cancel();
                    return Behaviors.same();
                });
    }

    private void cancel() {
        if (timer != null) {
            timer.cancel();
        }
    }
}
