package io.ringsim.process;

import akka.actor.Cancellable;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.Shortcut;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.LocalStore.Command;
import io.ringsim.spi.LocalStore.GetLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the periodic work of a node's store in a {@link SteadyState}:
 *
 * <ul>
 *   <li>The request for the node's load waits until the steady state ends. Under writes, the load changes every minute,
 *       and its broadcast would keep gossip from ever being quiet. Peers use it only to choose a token in profile 0.6.
 *   <li>The periodic checks of the storage engine, and the fsyncs of a commit log without new entries, wait for the next
 *       command other than a read, but at most five minutes.
 * </ul>
 */
final class QuietStore extends BehaviorInterceptor<Command, Command> {
    private static final Duration STEADY_MIN = Duration.ofMinutes(1);
    private static final Duration CHECK_DELAY_MAX = Duration.ofMinutes(5);

    private enum Wake implements LocalStore.Extension {
        INSTANCE
    }

    private final RunningRing ring;
    private final NodeId node;
    private final ActorContext<Command> context;
    private final List<Runnable> deferredChecks = new ArrayList<>();
    private @Nullable Command deferredLoadRequest;
    private @Nullable Cancellable timer;

    QuietStore(RunningRing ring, NodeId node, ActorContext<Command> context) {
        super(Command.class);
        this.ring = ring;
        this.node = node;
        this.context = context;
    }

    /** Runs the action that schedules the next run of a periodic check. In a steady state, the action is deferred. */
    void scheduleCheck(Runnable schedule) {
        if (!canSkip(Shortcut.SKIP_STEADY_UPDATES)) {
            schedule.run();
            return;
        }
        deferredChecks.add(schedule);
        ring.wakeAfterSteadyState(node);
        if (timer == null) {
            timer = context.scheduleOnce(CHECK_DELAY_MAX, context.getSelf(), Wake.INSTANCE);
        }
    }

    /** Resumes the deferred work, and returns whether there is any. */
    boolean onSteadyStateEnded() {
        boolean hasDeferredWork = deferredLoadRequest != null || timer != null;
        if (hasDeferredWork) {
            context.getSelf().tell(Wake.INSTANCE);
        }
        return hasDeferredWork;
    }

    @Override
    public Behavior<Command> aroundReceive(
            TypedActorContext<Command> actorContext, Command command, ReceiveTarget<Command> store) {
        if (timer != null && !(command instanceof LocalStore.Read)) {
            timer.cancel();
            timer = null;
            deferredChecks.forEach(Runnable::run);
            deferredChecks.clear();
        }

        if (command != Wake.INSTANCE && !(command instanceof GetLoad)) {
            return store.apply(context, command);
        }

        var loadRequest = command instanceof GetLoad ? command : deferredLoadRequest;
        if (canSkip(Shortcut.SKIP_QUIET_GOSSIP)) {
            deferredLoadRequest = loadRequest;
            ring.wakeAfterSteadyState(node);
            return Behaviors.same();
        }
        deferredLoadRequest = null;
        return loadRequest == null ? Behaviors.same() : store.apply(context, loadRequest);
    }

    private boolean canSkip(Shortcut shortcut) {
        return ring.usesShortcut(shortcut) && ring.steadyState().hasLasted(STEADY_MIN);
    }
}
