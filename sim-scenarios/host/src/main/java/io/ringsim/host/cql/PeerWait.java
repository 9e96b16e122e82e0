package io.ringsim.host.cql;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * Delays the start of a node's CQL server until the node has marked the other members up. A member counts as down until
 * its state arrives, so earlier requests would be Unavailable although their replicas are running. After a timeout, the
 * remaining members are taken to be really down (Cassandra's {@code StartupClusterConnectivityChecker}).
 */
public final class PeerWait {
    /** Cassandra's {@code block_for_peers_timeout_in_secs}. */
    private static final Duration TIMEOUT_MAX = Duration.ofSeconds(10);

    sealed interface Command {}

    private record StateChanged(Node.State state) implements Command {}

    private enum TimedOut implements Command {
        INSTANCE
    }

    private final ActorContext<Command> context;
    private final List<NodeId> knownDown;
    private final Behavior<?> listener;

    private PeerWait(ActorContext<Command> context, List<NodeId> knownDown, Behavior<?> listener) {
        this.context = context;
        this.knownDown = knownDown;
        this.listener = listener;
    }

    /**
     * Returns an actor that waits, and then runs the listener as its child.
     *
     * @param knownDown the members for which the node need not wait
     * @param ringDelay the time in which a state reaches all nodes; the timeout, unless it is longer than 10 seconds
     */
    public static Behavior<Command> create(
            ActorRef<Node.Command> node, List<NodeId> knownDown, Duration ringDelay, Behavior<?> listener) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(PeerWait.class);
            timers.startSingleTimer(TimedOut.INSTANCE, ringDelay.compareTo(TIMEOUT_MAX) < 0 ? ringDelay : TIMEOUT_MAX);
            node.tell(new Node.Watch(context.messageAdapter(Node.State.class, StateChanged::new)));
            return new PeerWait(context, knownDown, listener).waiting(List.of());
        }));
    }

    private Behavior<Command> waiting(List<NodeId> missing) {
        return Behaviors.receive(Command.class)
                .onMessage(StateChanged.class, changed -> onState(changed.state()))
                .onMessageEquals(TimedOut.INSTANCE, () -> onTimeout(missing))
                .build();
    }

    private Behavior<Command> onTimeout(List<NodeId> missing) {
        context.getLog().info("opening a CQL port although these members are down: {}", missing);
        return listening();
    }

    private Behavior<Command> onState(Node.State state) {
        var missing = state.knowledge().view().ring().nodes().stream()
                .filter(state.knowledge().alive(state.node()).negate())
                .filter(member -> !knownDown.contains(member))
                .toList();
        return missing.isEmpty() ? listening() : waiting(missing);
    }

    private Behavior<Command> listening() {
        context.spawnAnonymous(listener);
        return Behaviors.receiveMessage(later -> Behaviors.same());
    }
}
