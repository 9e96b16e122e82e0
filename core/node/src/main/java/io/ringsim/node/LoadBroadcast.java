package io.ringsim.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import java.time.Duration;

/**
 * Periodically measures the node's load (bytes of live data), and broadcasts it if it has changed. The store may
 * delay its reply until the load differs from the last broadcast, so that an idle node runs no timer.
 */
final class LoadBroadcast {
    private static final long NEVER_BROADCAST = -1;

    sealed interface Command {}

    private enum Due implements Command {
        INSTANCE
    }

    private record Measured(LocalStore.Load load) implements Command {}

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final NodeSettings settings;
    private final ActorRef<LocalStore.Command> store;
    private final ActorRef<Membership.Command> membership;
    private final Clock clock;
    private final long firstMeasurementNanos;

    private LoadBroadcast(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            NodeSettings settings,
            ActorRef<LocalStore.Command> store,
            ActorRef<Membership.Command> membership) {
        this.context = context;
        this.timers = timers;
        this.settings = settings;
        this.store = store;
        this.membership = membership;
        this.clock = Clock.of(context.getSystem());
        this.firstMeasurementNanos =
                clock.nanos() + settings.loadBroadcastDelay().toNanos();
    }

    static Behavior<Command> create(
            NodeSettings settings, ActorRef<LocalStore.Command> store, ActorRef<Membership.Command> membership) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Due.INSTANCE, settings.loadBroadcastDelay());
            return new LoadBroadcast(context, timers, settings, store, membership).waiting(NEVER_BROADCAST);
        }));
    }

    /** Waits for the timer or for the store's reply. The argument is the last load that was broadcast. */
    private Behavior<Command> waiting(long lastBroadcastBytes) {
        return Behaviors.receive(Command.class)
                .onMessageEquals(Due.INSTANCE, () -> measure(lastBroadcastBytes))
                .onMessage(
                        Measured.class, measured -> onMeasured(measured.load().bytes(), lastBroadcastBytes))
                .build();
    }

    private Behavior<Command> measure(long lastBroadcastBytes) {
        store.tell(new LocalStore.GetLoad(
                lastBroadcastBytes, context.messageAdapter(LocalStore.Load.class, Measured::new)));
        return Behaviors.same();
    }

    private Behavior<Command> onMeasured(long loadBytes, long lastBroadcastBytes) {
        long periodNanos = settings.loadBroadcastPeriod().toNanos();
        // Keeps the fixed rate, however long the store has held back its reply.
        long elapsedInPeriod = Math.floorMod(clock.nanos() - firstMeasurementNanos, periodNanos);
        timers.startSingleTimer(Due.INSTANCE, Duration.ofNanos(periodNanos - elapsedInPeriod));
        if (loadBytes == lastBroadcastBytes) {
            return Behaviors.same();
        }
        membership.tell(new Membership.AnnounceLoad(loadBytes));
        return waiting(loadBytes);
    }
}
