package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.cql.server.CqlServer;
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.host.RingHost.Command;
import io.ringsim.host.cql.CqlListener;
import io.ringsim.host.cql.CqlListeners;
import io.ringsim.host.cql.PeerWait;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.StartupLog;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Opens and closes the CQL ports of a host's nodes as their modes change, and records the results. If the host is
 * configured without CQL ports, no port is ever opened. Runs on the {@link HostActor}.
 */
final class CqlPorts {
    record ListenerChanged(CqlListener.ListenerState listener) implements Command {}

    private final HostSettings settings;
    private final HostedNodes nodes;
    private final HostWiring wiring;

    /** Empty if the host has no CQL ports. */
    private final Optional<CqlListeners> listeners;

    CqlPorts(
            ActorContext<Command> context,
            HostSettings settings,
            HostParts parts,
            ClusterLayer layer,
            HostedNodes nodes,
            HostWiring wiring) {
        this.settings = settings;
        this.nodes = nodes;
        this.wiring = wiring;
        var owner = context.messageAdapter(CqlListener.ListenerState.class, ListenerChanged::new);
        var cluster = settings.ring().cluster();
        this.listeners = settings.clients()
                .map(ports -> new CqlListeners(
                        context,
                        cluster,
                        ports,
                        settings.tuning().requests(),
                        layer.hosts(),
                        parts.cql(),
                        parts.interceptor(),
                        owner));
    }

    /**
     * Opens or closes a node's port, as its new mode requires.
     *
     * @param isStartAwaited whether a caller waits for the node to start
     */
    void onModeChanged(NodeId node, Mode mode, boolean isStartAwaited) {
        if (listeners.isPresent()) {
            var cql = listeners.get();
            cql.onModeChanged(node, mode, nodes.actor(node), isStartAwaited, this::delayUntilPeersAreUp);
            if (cql.isStarting(node)) {
                nodes.setCqlProblem(node, Optional.of("its CQL port opens when it knows which peers are up"));
            }
        } else if (mode == Mode.NORMAL) {
            wiring.startupLog(node).reportSkipped(StartupLog.Step.CLIENT_SERVER, "the host has no CQL port");
        }
    }

    private Behavior<?> delayUntilPeersAreUp(ActorRef<Node.Command> node, Behavior<?> listener) {
        return PeerWait.create(
                node, nodes.outOfServiceNodes(), settings.tuning().operations().ringDelay(), listener);
    }

    /** Records the state of a listener, including the result of its attempt to open the port. */
    void onListenerChanged(CqlListener.ListenerState listener) {
        nodes.setCqlProblem(listener.node(), listener.problem());
        if (listener.result().orElse(null) instanceof CqlServer.Listening listening) {
            var address = listening.address();
            wiring.startupLog(listener.node())
                    .reportEnd(
                            StartupLog.Step.CLIENT_SERVER,
                            "listening for CQL clients on " + address.getHostString() + ":" + address.getPort());
        }
        listener.result().ifPresent(result -> listeners.orElseThrow().recordAttempt(listener.node(), result));
    }

    void close(NodeId node) {
        listeners.ifPresent(cql -> cql.stop(node));
    }

    /** Returns the outcome of a node's start, including that of its CQL server, or empty while it is undecided. */
    Optional<Operation.Outcome> startOutcome(NodeId node) {
        var outcome = nodes.startOutcome(node);
        boolean isMember = outcome.filter(Operation.Completed.class::isInstance).isPresent();
        return isMember && listeners.isPresent() ? listeners.get().outcome(node) : outcome;
    }

    /** Returns whether the host has CQL ports, but the number in the node's name is too large to derive one. */
    boolean isPortOutOfRange(NodeId node) {
        return listeners.filter(cql -> !cql.hasPortFor(node)).isPresent();
    }

    Optional<InetSocketAddress> addressOf(NodeId node) {
        return listeners.flatMap(cql -> cql.addressOf(node));
    }

    SortedMap<NodeId, Integer> clientCounts() {
        return listeners.map(CqlListeners::clients).orElseGet(TreeMap::new);
    }
}
