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
 * Periodically measures the node's load (bytes of live data), and broadcasts it if it has changed. The measurements are
 * skipped for as long as the store holds back its reply, which it may do while the load is unchanged.
 */
final class LoadBroadcast {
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
    private final long firstDue;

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
        this.firstDue = clock.nanos() + settings.loadBroadcastDelay().toNanos();
    }

    static Behavior<Command> create(
            NodeSettings settings, ActorRef<LocalStore.Command> store, ActorRef<Membership.Command> membership) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Due.INSTANCE, settings.loadBroadcastDelay());
            return new LoadBroadcast(context, timers, settings, store, membership).waiting(-1);
        }));
    }

    /** Waits for the timer or for the store's reply. The argument is the last load that was broadcast. */
    private Behavior<Command> waiting(long lastBroadcast) {
        return Behaviors.receive(Command.class)
                .onMessageEquals(Due.INSTANCE, () -> measure(lastBroadcast))
                .onMessage(Measured.class, measured -> broadcast(measured.load().bytes(), lastBroadcast))
                .build();
    }

    private Behavior<Command> measure(long lastBroadcast) {
        store.tell(new LocalStore.GetLoad(lastBroadcast, context.messageAdapter(LocalStore.Load.class, Measured::new)));
        return Behaviors.same();
    }

    private Behavior<Command> broadcast(long bytes, long lastBroadcast) {
        long period = settings.loadBroadcastPeriod().toNanos();
        timers.startSingleTimer(
                Due.INSTANCE, Duration.ofNanos(period - Math.floorMod(clock.nanos() - firstDue, period)));
        if (bytes == lastBroadcast) {
            return Behaviors.same();
        }
        membership.tell(new Membership.AnnounceLoad(bytes));
        return waiting(bytes);
    }
}
