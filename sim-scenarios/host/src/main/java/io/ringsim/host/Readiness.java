package io.ringsim.host;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.metadata.Voter;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * Decides whether a deployed or embedded host is ready for clients.
 * A host is ready when all of its nodes serve requests, their CQL servers
 * are listening, and it is not cut off from its data: for each keyspace of the live schema, a majority of the members
 * is up, or every range has a quorum of live replicas.
 *
 * <p>In a ring with several datacenters, it is enough that the host's own datacenter meets this condition at
 * LOCAL_QUORUM, for the keyspaces that are replicated to it.
 *
 * <p>A range without a quorum is not enough to make a host unready. All hosts would fail their probes together, and a
 * load balancer would turn the outage of some ranges into an outage of the ring.
 *
 * <p>A node that starts, and is due to become a voter, waits for that: a rolling update stops the next host at once.
 *
 * <p>Members that have sent no state since the host started count as down. A node of this host does not count while its
 * disk rejects writes, or while a table of the keyspace is quarantined.
 */
@API(status = API.Status.INTERNAL)
public final class Readiness {
    private final Node.State state;
    private final Predicate<NodeId> isUp;
    private final Map<NodeId, HostMetrics.Store> stores;

    /** Creates the rule for the ring as one node sees it. A store that is not listed counts as healthy. */
    Readiness(Node.State state, Predicate<NodeId> isUp, Map<NodeId, HostMetrics.Store> stores) {
        this.state = state;
        this.isUp = isUp;
        this.stores = stores;
    }

    private static Optional<Readiness> of(LiveRing ring) {
        return ring.from()
                .map(state ->
                        new Readiness(state, ring::isUp, ring.host().metrics().stores()));
    }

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
        return pendingStep(host.nodes()).or(() -> of(ring).flatMap(Readiness::cutOffReason));
    }

    /** Returns what a node that has joined the ring still waits for, or empty. */
    static Optional<String> pendingStep(List<HostedNode> nodes) {
        for (var node : nodes) {
            if (node.cqlProblem().isPresent()) {
                return Optional.of(node.node() + ": " + node.cqlProblem().get());
            } else if (node.running() && node.mode() == Mode.NORMAL && node.awaitsVote()) {
                return Optional.of(node.node()
                        + " waits until a majority of the metadata log's voters has admitted it as a voter");
            }
        }
        return Optional.empty();
    }

    /** Returns whether a member on the named host is no voter, and would fill a vacancy or spread the voters better. */
    public static boolean isDueToVote(Node.State state, String host) {
        var saved = state.record().metadata();
        if (state.mode() != Mode.NORMAL || !state.ring().isMember(state.node()) || saved.isVoter(state.node())) {
            return false;
        }
        var candidate =
                new Voter(state.node(), saved.incarnation(), state.ring().location(state.node()), host);
        return saved.committed()
                .filter(entry ->
                        !entry.withCandidate(candidate, state.leaving()).equals(entry))
                .isPresent();
    }

    /** Returns the number of keyspaces in which some range has no quorum of live replicas. */
    public static long keyspacesWithoutQuorum(LiveRing ring) {
        return ring.keyspaces().stream()
                .filter(keyspace -> of(ring).flatMap(rule -> rule.withoutQuorum(keyspace, Optional.empty()))
                        .isPresent())
                .count();
    }

    /** Returns why the node is cut off from its data, or empty if it is not. */
    Optional<String> cutOffReason() {
        return state.knowledge().keyspaces().stream()
                .flatMap(keyspace -> cutOffReason(keyspace, Optional.empty()).stream())
                .findFirst()
                .filter(any -> !servesLocalQuorum());
    }

    private boolean serves(NodeId node, String keyspace) {
        var store = stores.get(node);
        boolean rejectsRequests = store != null
                && (StoreProblems.rejectsWrites(store)
                        || store.quarantined().keySet().stream()
                                .anyMatch(table -> table.keyspace().equals(keyspace)));
        return isUp.test(node) && !rejectsRequests;
    }

    private boolean servesLocalQuorum() {
        var members = state.ring();
        var datacenter = Optional.of(state.node())
                .filter(members::isMember)
                .map(node -> members.location(node).datacenter());
        var local = state.knowledge().keyspaces().stream()
                .filter(keyspace -> keyspace.replication() instanceof NetworkTopologyStrategy strategy
                        && datacenter.map(strategy::replicationFactor).orElse(0) > 0)
                .toList();
        return !local.isEmpty()
                && within(datacenter, members.nodes(), members).size()
                        < members.nodes().size()
                && local.stream()
                        .allMatch(keyspace -> cutOffReason(keyspace, datacenter).isEmpty());
    }

    /** Returns why the host is cut off from a keyspace in a datacenter, or in the whole ring if none is given. */
    private Optional<String> cutOffReason(Keyspace keyspace, Optional<String> datacenter) {
        var members = within(datacenter, state.ring().nodes(), state.ring());
        long up = members.stream()
                .filter(member -> serves(member, keyspace.name()))
                .count();
        // with one replica, each half of a ring still serves all of its own data
        boolean isHalfEnough = quorum(keyspace, state.ring(), datacenter) == 1;
        boolean isMinority = isHalfEnough ? 2 * up < members.size() : 2 * up <= members.size();
        return isMinority ? withoutQuorum(keyspace, datacenter) : Optional.empty();
    }

    private static List<NodeId> within(Optional<String> datacenter, Collection<NodeId> nodes, TokenRing members) {
        return nodes.stream()
                .filter(node ->
                        datacenter.stream().allMatch(members.location(node).datacenter()::equals))
                .toList();
    }

    private Optional<String> withoutQuorum(Keyspace keyspace, Optional<String> datacenter) {
        var members = state.ring();
        var down = new TreeSet<NodeId>();
        for (var token : members.tokens()) {
            var replicas = within(datacenter, keyspace.replication().replicas(members, token), members);
            long up = replicas.stream()
                    .filter(replica -> serves(replica, keyspace.name()))
                    .count();
            if (up < Math.min(quorum(keyspace, members, datacenter), replicas.size())) {
                replicas.stream()
                        .filter(replica -> !serves(replica, keyspace.name()))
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
