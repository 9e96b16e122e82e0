package io.ringsim.host.local;

import static io.ringsim.host.local.RunningNodes.TIMEOUT;
import static java.util.Objects.requireNonNull;

import akka.Done;
import akka.actor.typed.ActorRef;
import io.ringsim.cql.server.CqlServer;
import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.RealWorld;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Blocks until the nodes of a {@link LocalRing} have seen a change. The caller must not change the ring meanwhile.
 *
 * @param servers a live view of the nodes' CQL servers
 * @param departed a live view of the nodes that have left
 */
@RealWorld("polls in real time")
record RingWaits(
        RunningNodes running,
        RingFaults faults,
        Map<NodeId, ActorRef<CqlServer.Command>> servers,
        List<NodeId> departed) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** Blocks until all running nodes and their CQL servers have seen all changes on their side of the partition. */
    void awaitConvergence() {
        // Without this, a node that stopped beyond the partition could be marked UP for a moment when the partition
        // heals.
        for (var node : running.ids()) {
            await(() -> pendingLiveness(node));
        }
        awaitSides(Convergence::firstUnseenChange);
        for (var node : running.ids()) {
            running.<CqlServer.Command, Done>ask(serverOf(node), TIMEOUT, CqlServer.Synchronize::new);
        }
    }

    private ActorRef<CqlServer.Command> serverOf(NodeId node) {
        return requireNonNull(servers.get(node));
    }

    /**
     * Describes how the running peers that a node's membership sees differ from the actual ones; empty if they match.
     */
    private Optional<String> pendingLiveness(NodeId node) {
        List<NodeId> visiblePeers = running.ask(faults.memberOf(node), TIMEOUT, PartitionedMembership.GetRunning::new);
        var peers = running.ids().stream().filter(peer -> !peer.equals(node)).toList();
        return visiblePeers.equals(peers)
                ? Optional.empty()
                : Optional.of(node + " sees " + visiblePeers + " running instead of " + peers);
    }

    /**
     * Blocks until the function reports nothing pending on either side of the partition. One side may have no nodes.
     */
    void awaitSides(Function<Convergence, Optional<String>> pending) {
        Predicate<NodeId> isWithFirstNode = node -> faults.areConnected(LocalRing.idOf(1), node);
        for (var isOnSide : List.of(isWithFirstNode, isWithFirstNode.negate())) {
            await(() -> pending.apply(convergenceOf(isOnSide)));
        }
    }

    private Convergence convergenceOf(Predicate<NodeId> isOnSide) {
        var states =
                running.ids().stream().filter(isOnSide).map(running::stateOf).toList();
        return new Convergence(
                states,
                faults.delays()::isDelayed,
                departed.stream().filter(isOnSide).toList());
    }

    /** Blocks until a stopped CQL server has released its port, which it does after ending its connections. */
    static void awaitClosed(InetSocketAddress address) {
        await(() -> LoopbackAddresses.isFree(address) ? Optional.empty() : Optional.of(address + " is still open"));
    }

    /** Polls until the supplier describes nothing as pending, and throws its last description after the timeout. */
    private static void await(Supplier<Optional<String>> pending) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (var problem = pending.get(); problem.isPresent(); problem = pending.get()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        problem.get() + " after " + Amounts.duration(TIMEOUT) + "; is the machine overloaded?");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /**
     * Makes the CQL servers withhold node events from their clients until {@link #awaitConvergence}. A driver that
     * heard of a starting node would connect too early, and then back off.
     */
    void holdNodeEvents() {
        running.ids().forEach(node -> serverOf(node).tell(CqlServer.HoldNodeEvents.INSTANCE));
    }
}
