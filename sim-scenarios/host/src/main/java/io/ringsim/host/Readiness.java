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
 * are listening, and it is not cut off from its data: for each keyspace of the live schema, a majority of the members
 * is up, or every range has a quorum of live replicas.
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
        var lacking = ring.keyspaces().stream()
                .filter(keyspace -> isCutOff(ring, keyspace))
                .flatMap(keyspace -> withoutQuorum(ring, keyspace).stream());
        return Stream.concat(closed, lacking).findFirst();
    }

    /** Returns the number of keyspaces in which some range has no quorum of live replicas. */
    public static long keyspacesWithoutQuorum(LiveRing ring) {
        return ring.keyspaces().stream()
                .filter(keyspace -> withoutQuorum(ring, keyspace).isPresent())
                .count();
    }

    private static boolean isCutOff(LiveRing ring, Keyspace keyspace) {
        var members = ring.members().nodes();
        long up = members.stream()
                .filter(member -> ring.serves(member, keyspace.name()))
                .count();
        // with one replica, each half of a ring still serves all of its own data
        boolean isHalfEnough = quorum(keyspace, ring.members()) == 1;
        return isHalfEnough ? 2 * up < members.size() : 2 * up <= members.size();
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
