package io.ringsim.host;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Decides whether a host is ready for clients. A host is ready when all of its nodes serve requests, their CQL servers
 * are listening, and it is not cut off from its data: for each keyspace of the live schema, a majority of the members
 * is up, or every range has a quorum of live replicas.
 *
 * <p>In a ring with several datacenters, it is enough that the host's own datacenter meets this condition at
 * LOCAL_QUORUM, for the keyspaces that are replicated to it.
 *
 * <p>A range without a quorum is not enough to make a host unready. All hosts would fail their probes together, and a
 * load balancer would turn the outage of some ranges into an outage of the ring.
 *
 * <p>Members that have sent no state since the host started count as down. A node of this host does not count while its
 * disk rejects writes, or while a table of the keyspace is quarantined.
 */
@API(status = API.Status.INTERNAL)
public final class Readiness {
    private Readiness() {}

    /** Returns why the host is not ready, or empty if it is ready. */
    public static Optional<String> notReadyReason(LiveRing ring) {
        var host = ring.host();
        if (host.phase() != RingHost.Phase.RUNNING) {
            var reason = host.nodes().stream()
                    .filter(any -> host.phase() == RingHost.Phase.WAITING)
                    .flatMap(node -> node.problem().stream())
                    .findFirst();
            return Optional.of("this host is " + host.phase()
                    + reason.map(text -> ": " + text).orElse(""));
        }
        var unsettled = host.nodes().stream().filter(node -> !node.isSettled()).findFirst();
        if (unsettled.isPresent()) {
            var node = unsettled.get();
            return Optional.of(node.node() + " is " + (node.running() ? node.mode() : "off")
                    + node.problem().map(text -> ": " + text).orElse(""));
        }
        var drained = host.nodes().stream()
                .filter(node -> node.mode() == Mode.DRAINED
                        && (ring.members().isMember(node.node())
                                || (ring.from().isEmpty() && node.problem().isPresent())))
                .findFirst();
        if (drained.isPresent()) {
            return Optional.of(drained.get().node() + " is DRAINED"
                    + drained.get().problem().map(text -> ": " + text).orElse(""));
        }
        if (ring.from().isEmpty()) {
            return Optional.of("all nodes of this host have left the ring or are drained");
        }
        var closed = host.nodes().stream()
                .flatMap(node -> node.cqlProblem().map(text -> node.node() + ": " + text).stream());
        var lacking = ring.keyspaces().stream()
                .flatMap(keyspace -> cutOffReason(ring, keyspace, Optional.empty()).stream())
                .filter(any -> !servesLocalQuorum(ring));
        return Stream.concat(closed, lacking).findFirst();
    }

    /** Returns the number of keyspaces in which some range has no quorum of live replicas. */
    public static long keyspacesWithoutQuorum(LiveRing ring) {
        return ring.keyspaces().stream()
                .filter(keyspace ->
                        withoutQuorum(ring, keyspace, Optional.empty()).isPresent())
                .count();
    }

    private static boolean servesLocalQuorum(LiveRing ring) {
        var members = ring.members();
        var datacenter = ring.from()
                .map(Node.State::node)
                .filter(members::isMember)
                .map(node -> members.location(node).datacenter());
        var local = ring.keyspaces().stream()
                .filter(keyspace -> keyspace.replication() instanceof NetworkTopologyStrategy strategy
                        && datacenter.map(strategy::replicationFactor).orElse(0) > 0)
                .toList();
        return !local.isEmpty()
                && within(datacenter, members.nodes(), members).size()
                        < members.nodes().size()
                && local.stream()
                        .allMatch(keyspace ->
                                cutOffReason(ring, keyspace, datacenter).isEmpty());
    }

    /** Returns why the host is cut off from a keyspace in a datacenter, or in the whole ring if none is given. */
    private static Optional<String> cutOffReason(LiveRing ring, Keyspace keyspace, Optional<String> datacenter) {
        var members = within(datacenter, ring.members().nodes(), ring.members());
        long up = members.stream()
                .filter(member -> ring.serves(member, keyspace.name()))
                .count();
        // with one replica, each half of a ring still serves all of its own data
        boolean isHalfEnough = quorum(keyspace, ring.members(), datacenter) == 1;
        boolean isMinority = isHalfEnough ? 2 * up < members.size() : 2 * up <= members.size();
        return isMinority ? withoutQuorum(ring, keyspace, datacenter) : Optional.empty();
    }

    private static List<NodeId> within(Optional<String> datacenter, Collection<NodeId> nodes, TokenRing members) {
        return nodes.stream()
                .filter(node ->
                        datacenter.stream().allMatch(members.location(node).datacenter()::equals))
                .toList();
    }

    private static Optional<String> withoutQuorum(LiveRing ring, Keyspace keyspace, Optional<String> datacenter) {
        var members = ring.members();
        var down = new TreeSet<NodeId>();
        for (var token : members.tokens()) {
            var replicas = within(datacenter, keyspace.replication().replicas(members, token), members);
            long up = replicas.stream()
                    .filter(replica -> ring.serves(replica, keyspace.name()))
                    .count();
            if (up < Math.min(quorum(keyspace, members, datacenter), replicas.size())) {
                replicas.stream()
                        .filter(replica -> !ring.serves(replica, keyspace.name()))
                        .forEach(down::add);
            }
        }
        return down.isEmpty()
                ? Optional.empty()
                : Optional.of("some ranges of keyspace " + keyspace.name()
                        + " have no quorum, because these replicas are down or reject requests: " + down);
    }

    private static int quorum(Keyspace keyspace, TokenRing members, Optional<String> datacenter) {
        var level = datacenter.isPresent() ? ConsistencyLevel.LOCAL_QUORUM : ConsistencyLevel.QUORUM;
        return level.required(keyspace.replication(), members, datacenter.orElse(""));
    }
}
