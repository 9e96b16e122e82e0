package io.ringsim.host;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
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
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Decides whether a standalone or embedded host is ready for clients. A host is ready when all of its nodes serve
 * requests, their CQL servers are listening, and the host is not cut off from its data. It is cut off if, for some
 * keyspace, only a minority of the members is up and some range has no quorum of live replicas.
 *
 * <p>In a ring with several datacenters, it is enough that the host's own datacenter meets this condition at
 * LOCAL_QUORUM, for the keyspaces that are replicated to it.
 *
 * <p>A range without a quorum is not enough to make a host unready. All hosts would fail their probes together, and a
 * load balancer would turn the outage of some ranges into an outage of the ring.
 *
 * <p>A starting node that is needed as a voter of the metadata log is not ready until it has become one, because a
 * rolling update stops the next host, which may have a voter, as soon as this host is ready.
 *
 * <p>Members that have sent no state since the host started count as down. So does a node of this host while its disk
 * rejects writes. Each table is judged on its own: a node counts as down for a table that it has quarantined. Incomplete
 * ranges do not count, because they may wait for an operator, and the host serves all other keys meanwhile.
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
        for (var node : host.nodes()) {
            if (!node.isSettled()) {
                return Optional.of(node.node() + " is " + (node.running() ? node.mode() : "off") + problemSuffix(node));
            }
        }
        for (var node : host.nodes()) {
            if (node.mode() == Mode.DRAINED && isStillNeeded(node, ring)) {
                return Optional.of(node.node() + " is DRAINED" + problemSuffix(node));
            }
        }
        if (ring.from().isEmpty()) {
            return Optional.of("all nodes of this host have left the ring or are drained");
        }
        return pendingStep(host.nodes()).or(() -> of(ring).flatMap(Readiness::cutOffReason));
    }

    /**
     * Returns whether a drained node is still a member of the ring. If the host has no view of the ring, a node with a
     * problem is assumed to be a member.
     */
    private static boolean isStillNeeded(HostedNode node, LiveRing ring) {
        return ring.members().isMember(node.node())
                || (ring.from().isEmpty() && node.problem().isPresent());
    }

    private static String problemSuffix(HostedNode node) {
        return node.problem().map(text -> ": " + text).orElse("");
    }

    /** Returns what a node that has joined the ring still waits for, or empty. */
    static Optional<String> pendingStep(List<HostedNode> nodes) {
        for (var node : nodes) {
            if (node.cqlProblem().isPresent()) {
                return Optional.of(node.node() + ": " + node.cqlProblem().get());
            }
            boolean isServing = node.running() && node.mode() == Mode.NORMAL;
            if (isServing && node.awaitsVote()) {
                return Optional.of(node.node()
                        + " waits until a majority of the metadata log's voters has admitted it as a voter");
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether a member on the named host should become a voter of the metadata log, because it would fill a
     * vacancy or spread the voters better. Returns false if the member is a voter already.
     */
    public static boolean isDueToVote(Node.State state, String host) {
        var saved = state.record().metadata();
        boolean isNormalMember = state.mode() == Mode.NORMAL && state.ring().isMember(state.node());
        if (!isNormalMember || saved.isVoter(state.node())) {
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
                .filter(keyspace -> of(ring).flatMap(
                                rule -> rule.noQuorumReason(keyspace, Optional.empty(), any -> true))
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

    /** Returns whether a node serves a table, or the tables without damage if none is given. */
    private boolean serves(NodeId node, Optional<TableId> table) {
        var store = stores.get(node);
        boolean rejectsRequests = store != null
                && (StoreProblems.rejectsWrites(store)
                        || table.map(id -> store.quarantined().get(id)).isPresent());
        return isUp.test(node) && !rejectsRequests;
    }

    /**
     * Returns whether the ring has several datacenters, and the host is not cut off from any keyspace within its own.
     */
    private boolean servesLocalQuorum() {
        var members = state.ring();
        var datacenter = Optional.of(state.node())
                .filter(members::isMember)
                .map(node -> members.location(node).datacenter());
        var localKeyspaces = state.knowledge().keyspaces().stream()
                .filter(keyspace -> keyspace.replication() instanceof NetworkTopologyStrategy strategy
                        && datacenter.map(strategy::replicationFactor).orElse(0) > 0)
                .toList();
        if (localKeyspaces.isEmpty()) {
            return false;
        }
        boolean hasOtherDatacenters =
                inDatacenter(datacenter, members.nodes(), members).size()
                        < members.nodes().size();
        return hasOtherDatacenters
                && localKeyspaces.stream()
                        .allMatch(keyspace -> cutOffReason(keyspace, datacenter).isEmpty());
    }

    /** Returns why the host is cut off from a keyspace in a datacenter, or in the whole ring if none is given. */
    private Optional<String> cutOffReason(Keyspace keyspace, Optional<String> datacenter) {
        var members = inDatacenter(datacenter, state.ring().nodes(), state.ring());
        // If one replica is a quorum, exactly half of the members is enough, because each half serves its own ranges.
        boolean isHalfEnough = quorum(keyspace, state.ring(), datacenter) == 1;
        return noQuorumReason(keyspace, datacenter, serves -> {
            long up = members.stream().filter(serves).count();
            return isHalfEnough ? 2 * up < members.size() : 2 * up <= members.size();
        });
    }

    private static List<NodeId> inDatacenter(Optional<String> datacenter, Collection<NodeId> nodes, TokenRing members) {
        return nodes.stream()
                .filter(node ->
                        datacenter.stream().allMatch(members.location(node).datacenter()::equals))
                .toList();
    }

    /**
     * Returns why some ranges of a keyspace have no quorum.
     *
     * @param counts tests whether a token without a quorum counts, given the nodes that serve it
     */
    private Optional<String> noQuorumReason(
            Keyspace keyspace, Optional<String> datacenter, Predicate<Predicate<NodeId>> counts) {
        var members = state.ring();
        var down = new TreeSet<NodeId>();
        for (var table : tablesToJudge(keyspace)) {
            Predicate<NodeId> serves = node -> serves(node, table);
            for (var token : members.tokens()) {
                var replicas = inDatacenter(datacenter, keyspace.replication().replicas(members, token), members);
                var unavailable = replicas.stream().filter(serves.negate()).toList();
                int up = replicas.size() - unavailable.size();
                boolean lacksQuorum = up < Math.min(quorum(keyspace, members, datacenter), replicas.size());
                if (lacksQuorum && !down.containsAll(unavailable) && counts.test(serves)) {
                    down.addAll(unavailable);
                }
            }
        }
        return down.isEmpty()
                ? Optional.empty()
                : Optional.of("some ranges of keyspace " + keyspace.name()
                        + " have no quorum, because these replicas are down or reject requests: " + down);
    }

    /** Returns the damaged tables of a keyspace, after an empty element that stands for all others. */
    private List<Optional<TableId>> tablesToJudge(Keyspace keyspace) {
        var damaged = stores.values().stream()
                .flatMap(store -> store.quarantined().keySet().stream())
                .filter(table -> table.keyspace().equals(keyspace.name()))
                .distinct();
        return Stream.concat(Stream.of(Optional.<TableId>empty()), damaged.map(Optional::of))
                .toList();
    }

    private static int quorum(Keyspace keyspace, TokenRing members, Optional<String> datacenter) {
        var level = datacenter.isPresent() ? ConsistencyLevel.LOCAL_QUORUM : ConsistencyLevel.QUORUM;
        return level.required(keyspace.replication(), members, datacenter.orElse(""));
    }
}
