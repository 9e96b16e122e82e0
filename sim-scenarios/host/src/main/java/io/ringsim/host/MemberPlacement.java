package io.ringsim.host;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.network.remote.Hosts;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.event.Level;
import scala.jdk.javaapi.CollectionConverters;

/** Checks that the replicas of an embedded ring are on different members of the application's cluster. */
final class MemberPlacement {
    private static final int REPLICAS_MIN = 3;

    private MemberPlacement() {}

    /**
     * Returns why a host must not start: it would hold two replicas of a range, although there are enough members.
     *
     * @param members the number of members that store data
     */
    static Optional<String> refusalReason(ActorSystem<?> system, HostSettings settings, int members) {
        if (!HostLinks.hasArtery(system) || settings.nodes().size() == 1) {
            return Optional.empty();
        } else if (FollowKeys.read(system).isPresent()) {
            return Optional.of("follow-cluster needs one node per member; set ringsim.host.nodes = 1");
        }
        for (var keyspace : settings.ring().keyspaces()) {
            var strategy = keyspace.replication();
            int factor = strategy.replicationFactor();
            boolean couldBeSpread = factor > 1 && factor <= members;
            if (couldBeSpread && !(strategy instanceof NetworkTopologyStrategy)) {
                return Optional.of(strategy.name() + " in keyspace " + keyspace.name()
                        + " would put two replicas of a range on one member; set ringsim.host.nodes = 1, or use replication { class = NetworkTopologyStrategy, "
                        + settings.location().datacenter() + " = " + factor + " }");
            }
        }
        return Optional.empty();
    }

    /** Returns the addresses of the members that may store data, except those that were downed. */
    static List<Address> storingMembers(ActorSystem<?> system, HostSettings settings) {
        return CollectionConverters.asJava(Cluster.get(system).state().members()).stream()
                .filter(member -> !member.status().equals(MemberStatus.down())
                        && settings.role().map(member::hasRole).orElse(true))
                .map(Member::address)
                .toList();
    }

    /**
     * Describes each keyspace in which the loss of one member makes QUORUM unavailable, with a remedy. A keyspace with a
     * single replica asks for no redundancy, so its description has the level INFO, and any other WARN.
     */
    static Map<String, Level> findings(RingKnowledge knowledge, Hosts hosts) {
        var ring = knowledge.view().ring();
        Function<NodeId, Object> memberOf =
                node -> hosts.hostOf(node).map(Object.class::cast).orElse(node);
        long members = ring.nodes().stream().map(memberOf).distinct().count();
        var findings = new LinkedHashMap<String, Level>();
        for (var keyspace : knowledge.keyspaces()) {
            var strategy = keyspace.replication();
            int quorum = ConsistencyLevel.QUORUM.required(strategy, ring, "");
            boolean survives = ring.tokens().stream()
                    .map(token -> strategy.replicas(ring, token).stream()
                            .map(memberOf)
                            .toList())
                    .allMatch(replicaMembers -> survivesAnyLoss(replicaMembers, quorum));
            if (!survives) {
                var remedy = quorumRemedy(strategy.replicationFactor(), members);
                findings.put(
                        "QUORUM in keyspace " + keyspace.name() + " does not survive the loss of one member; " + remedy,
                        strategy.replicationFactor() == 1 ? Level.INFO : Level.WARN);
            }
        }
        return findings;
    }

    /** Returns whether a range keeps its quorum after the loss of any one member. The list has the member of each replica. */
    private static boolean survivesAnyLoss(List<Object> replicaMembers, int quorum) {
        return replicaMembers.stream()
                .allMatch(lost -> replicaMembers.size() - Collections.frequency(replicaMembers, lost) >= quorum);
    }

    private static String quorumRemedy(int replicationFactor, long members) {
        if (replicationFactor < REPLICAS_MIN) {
            return "use a replication factor of 3";
        }
        return members < REPLICAS_MIN
                ? "store data on at least 3 members, not " + members
                : "run one node per member, or use NetworkTopologyStrategy with a rack for each member";
    }
}
