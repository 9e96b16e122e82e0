package io.ringsim.host;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.node.Mode;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Decides whether a host is ready for clients. A host is ready when all of its nodes serve requests, their CQL servers
 * are listening, and every range of every keyspace of the live schema has a quorum of live replicas.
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
                    + reason.map(why -> ": " + why).orElse(""));
        }
        var unsettled = host.nodes().stream().filter(node -> !node.isSettled()).findFirst();
        if (unsettled.isPresent()) {
            var node = unsettled.get();
            return Optional.of(node.node() + " is " + (node.running() ? node.mode() : "off")
                    + node.problem().map(why -> ": " + why).orElse(""));
        }
        var drained = host.nodes().stream()
                .filter(node -> node.mode() == Mode.DRAINED && ring.members().isMember(node.node()))
                .findFirst();
        if (drained.isPresent()) {
            return Optional.of(drained.get().node() + " is DRAINED");
        }
        if (ring.from().isEmpty()) {
            return Optional.of("all nodes of this host have left the ring or are drained");
        }
        var closed =
                host.nodes().stream().flatMap(node -> node.cqlProblem().map(why -> node.node() + ": " + why).stream());
        var lacking = ring.keyspaces().stream().flatMap(keyspace -> withoutQuorum(ring, keyspace).stream());
        return Stream.concat(closed, lacking).findFirst();
    }

    private static Optional<String> withoutQuorum(LiveRing ring, Keyspace keyspace) {
        var members = ring.members();
        var down = new TreeSet<NodeId>();
        for (var token : members.tokens()) {
            var replicas = keyspace.replication().replicas(members, token);
            long up = replicas.stream()
                    .filter(replica -> ring.serves(replica, keyspace.name()))
                    .count();
            if (up < Math.min(quorum(keyspace, members), replicas.size())) {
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

    private static int quorum(Keyspace keyspace, TokenRing members) {
        return ConsistencyLevel.QUORUM.required(keyspace.replication(), members, "");
    }
}
