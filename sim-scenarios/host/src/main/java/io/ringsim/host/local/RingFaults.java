package io.ringsim.host.local;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import io.ringsim.client.RequestListener;
import io.ringsim.cql.server.Interceptor;
import io.ringsim.host.HostParts;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.network.DirectNetwork;
import io.ringsim.network.Network;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Membership;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Injects partitions and delays into a host, by decorating its network, its memberships and its CQL requests. Thread-safe. */
final class RingFaults {
    private final InjectedDelays delays = new InjectedDelays();
    private final TreeMap<NodeId, ActorRef<PartitionedMembership.Message>> memberships = new TreeMap<>();
    private Optional<DirectNetwork> network = Optional.empty();
    /** The nodes on one side of the partition; empty if there is no partition. */
    private List<NodeId> side = List.of();

    /** Returns the parts of a host that is subject to these faults. The host's actor system must not use Artery. */
    HostParts decorate(HostDisks disks, RequestListener requests, Interceptor interceptor) {
        return new HostParts(
                disks,
                requests,
                this::decorate,
                this::decorate,
                (request, node) -> delays.whenDeliverable(request.node())
                        .thenCompose(passed -> interceptor.intercept(request, node)));
    }

    private synchronized Network decorate(Network local) {
        network = Optional.of((DirectNetwork) local);
        return new DelayingNetwork(local, delays);
    }

    private Behavior<Membership.Command> decorate(NodeId node, Behavior<Membership.Command> membership) {
        return PartitionedMembership.create(membership, actor -> subscribe(node, actor));
    }

    private synchronized void subscribe(NodeId node, ActorRef<PartitionedMembership.Message> membership) {
        memberships.put(node, membership);
        sendPartition(node, membership);
    }

    /** Returns the membership actor of a running node. */
    synchronized ActorRef<PartitionedMembership.Message> memberOf(NodeId node) {
        return requireNonNull(memberships.get(node));
    }

    /** Returns the nodes that are paused or slow. */
    InjectedDelays delays() {
        return delays;
    }

    /** Separates these nodes from all others, in place of any earlier partition. An empty collection heals the partition. */
    synchronized void partition(Collection<NodeId> nodes) {
        side = List.copyOf(nodes);
        network.orElseThrow().partition(side);
        memberships.forEach(this::sendPartition);
    }

    synchronized boolean areConnected(NodeId node, NodeId other) {
        return side.contains(node) == side.contains(other);
    }

    private void sendPartition(NodeId node, ActorRef<PartitionedMembership.Message> membership) {
        var currentSide = side;
        membership.tell(new PartitionedMembership.SetPartition(
                peer -> currentSide.contains(peer) != currentSide.contains(node)));
    }
}
