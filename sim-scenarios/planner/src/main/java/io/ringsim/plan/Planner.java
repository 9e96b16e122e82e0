package io.ringsim.plan;

import io.ringsim.data.Amounts;
import io.ringsim.metadata.Voter;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Join;
import io.ringsim.operation.Move;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.OperationPreconditions;
import io.ringsim.operation.OperationPreconditions.Role;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.Request;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.MovementWarning;
import io.ringsim.ring.movement.QuorumSources;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.sized.CleanupPlan;
import io.ringsim.storage.sized.StorageSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.function.UnaryOperator;

/**
 * Maps a cluster state and an operation to a plan and the next state, by the rules that simulated nodes follow.
 *
 * @param links the bytes per second that all streams from one datacenter to another share, or 0 for no limit
 */
public record Planner(
        OperationSettings operations,
        Function<NodeId, StorageSettings> storage,
        Function<NodeId, Speeds> speeds,
        ToLongBiFunction<String, String> links) {
    /**
     * A plan with its effect.
     *
     * @param completion maps the state at the end of the operation, which concurrent operations may have changed, to
     *     the next state; applies only if the operation works
     */
    public record Transition(Plan plan, UnaryOperator<ClusterState> completion) {}

    /**
     * Plans an operation.
     *
     * @param competing the remaining streams of the operations in progress
     */
    public Transition plan(ClusterState cluster, Request request, List<Plan.PeerPlan> competing) {
        Topology before = cluster.topology();
        RingView view = cluster.view();
        var rejection = precondition(before, view, request);
        if (rejection.isPresent()) {
            return stopped(request, before, PlanVerdict.REFUSED, rejection.get());
        }
        MovementPlan movement = movement(view, before, request, before::isUp);
        if (movement instanceof Refusal refusal) {
            // These operations look for live sources only after they have announced themselves
            // (RangeStreamer#addRanges).
            boolean announces = request.kind().has(Effect.STREAMS_GAINED_RANGES)
                    && !request.kind().has(Effect.LEAVES);
            NodeId subject = request.dead().orElse(request.node());
            var first = announces
                    ? movement(view, before, request, node -> !node.equals(subject) || before.isUp(node))
                    : refusal;
            return first instanceof Refusal early
                    ? stopped(request, before, PlanVerdict.REFUSED, early.forCassandra())
                    : stopped(request, before, PlanVerdict.WILL_FAIL, refusal.forCassandra());
        }
        return request instanceof Cleanup
                ? cleanup(cluster, request)
                : stream(cluster, request, (RangeMovement) movement, competing);
    }

    private static Transition stopped(Request request, Topology topology, PlanVerdict verdict, String reason) {
        return new Transition(Plan.stopped(request, topology, verdict, reason), UnaryOperator.identity());
    }

    private Optional<String> precondition(Topology topology, RingView view, Request request) {
        NodeId node = request.node();
        boolean joins = request.kind().has(Effect.JOINS);
        if (!joins && !request.isRunByAnotherNode() && !topology.ring().isMember(node)) {
            return Optional.of(node + " is not a member of the token ring");
        }
        for (var other : view.replacing().entrySet()) {
            if (joins
                    && request.dead().equals(Optional.of(other.getValue()))
                    && !other.getKey().equals(node)) {
                return Optional.of(other.getKey() + " is already replacing " + other.getValue());
            }
        }
        boolean needsMajority = switch (request.kind()) {
            case BOOTSTRAP, JOIN, REPLACE, DECOMMISSION, MOVE, REMOVE, ASSASSINATE, ALTER, CLEANUP, STREAM_RANGES ->
                true;
            case REBUILD, REPAIR, FLUSH, SNAPSHOT, CLEAR_SNAPSHOT, LOAD_SNAPSHOT, DRAIN, UNSAFE_RECOVER -> false;
        };
        var own = joins || request.isRunByAnotherNode() ? Optional.<String>empty() : memberRejection(view, request);
        return own.or(() -> isLogged() && needsMajority ? missingMajority(topology) : Optional.empty());
    }

    private boolean isLogged() {
        return operations.topologyProtocol() == TopologyProtocol.LOG;
    }

    private static Optional<String> memberRejection(RingView view, Request request) {
        NodeId node = request.node();
        Role role = view.leaving().contains(node)
                ? Role.LEAVING
                : view.moving().containsKey(node) ? Role.MOVING : Role.MEMBER;
        return new OperationPreconditions(node, view.location(node), role, NodeRecord.Stage.COMPLETED, Optional.empty())
                .rejectionReason(request);
    }

    /** Returns the reason why RingSim's metadata log would accept no change, or empty if a majority of its voters is up. */
    public static Optional<String> missingMajority(Topology topology) {
        if (topology.down().isEmpty()) {
            return Optional.empty();
        }
        var voters = Voter.choose(topology.ring().nodes().stream()
                .map(member -> new Voter(member, 0, topology.ring().location(member), member.value()))
                .toList());
        long down =
                voters.stream().filter(voter -> !topology.isUp(voter.node())).count();
        return 2 * down >= voters.size()
                ? Optional.of(down + " of " + voters.size()
                        + " voters are down, and the operation needs a majority; start them first")
                : Optional.empty();
    }

    private MovementPlan movement(RingView view, Topology topology, Request request, Predicate<NodeId> alive) {
        var movement = request.movement(
                view, topology.keyspaces(), operations.sourceChoice(operations.consistentRangeMovement(), alive));
        return request.dead()
                .filter(dead -> operations.quorumSources())
                .map(dead -> new QuorumSources(view.ring(), topology.keyspaces(), dead, alive).addTo(movement))
                .orElse(movement);
    }

    private Transition stream(
            ClusterState cluster, Request request, RangeMovement movement, List<Plan.PeerPlan> competing) {
        // The transfers of an ALTER KEYSPACE are those of the rebuilds or repairs that must follow it.
        var streams = PlannedStreams.of(
                cluster,
                request instanceof Alter ? List.of() : movement.transfers(),
                storage.apply(request.node()).model());
        UnaryOperator<ClusterState> completion = state -> state.after(
                request,
                request instanceof Alter alter
                        ? alter.applyTo(state.topology().keyspaces(), operations.rules())
                        : state.topology().keyspaces(),
                streams.received());
        ClusterState next = completion.apply(cluster);
        Topology before = cluster.topology();
        Topology after = next.topology();
        var disks = new Disks(storage, next);
        var warnings = new ArrayList<String>();
        // A dead receiver matters only if it is sent data, and is then the reason of a failure.
        for (var warning : movement.warnings()) {
            warnings.add(
                    warning instanceof MovementWarning.DownReceiver down
                            ? down.problem() + "; repair it when it is back"
                            : warning.toString());
        }
        warnings.addAll(Risks.ofStep(request, movement, before, after, operations));
        streams.received()
                .keySet()
                .forEach(receiver -> disks.headroomWarning(receiver).ifPresent(warnings::add));
        var plan = new Plan(
                request,
                warnings.isEmpty() ? PlanVerdict.WILL_WORK : PlanVerdict.WITH_RISKS,
                "",
                before,
                after,
                (after.ring().isMember(request.node()) ? after : before).ring().tokensOf(request.node()),
                streams.keyspaces(),
                streams.peers(),
                estimate(request, cluster.view(), after.ring(), streams.peers(), competing),
                disks.fullest(),
                lost(cluster, request, after),
                unfilled(request, movement, after),
                warnings,
                notes(cluster.view(), request));
        // A progress barrier needs both ends of each transfer, even of an empty one.
        boolean needsAllReceivers = isLogged() && !request.isRunByAnotherNode();
        var failure = streams.peers().stream()
                .filter(peer -> (peer.bytes() > 0 || needsAllReceivers)
                        && !after.isUp(peer.to())
                        && after.ring().isMember(peer.to()))
                .map(peer -> peer.to() + " is down but must receive " + Amounts.bytes(peer.bytes())
                        + ", so streaming fails. Start, replace or remove " + peer.to() + " first")
                .findFirst()
                .or(() -> disks.overflow(streams.received(), competing));
        return new Transition(
                failure.map(plan::failing).orElse(plan),
                state -> state.equals(cluster) ? next : completion.apply(state));
    }

    private List<String> notes(RingView view, Request request) {
        var notes = new ArrayList<>(request.notes());
        if (isLogged()
                && !request.statuses().isEmpty()
                && view.futureRings().keySet().stream().anyMatch(other -> !other.equals(request.node()))) {
            notes.add("another topology change is in progress: the change that finishes later streams again the ranges"
                    + " whose replicas have changed, which the estimate leaves out");
        }
        return notes;
    }

    private Estimate estimate(
            Request request,
            RingView before,
            TokenRing after,
            List<Plan.PeerPlan> peers,
            List<Plan.PeerPlan> competing) {
        Function<NodeId, String> datacenter = node -> after.isMember(node)
                ? after.location(node).datacenter()
                : before.knows(node) ? before.location(node).datacenter() : "";
        Predicate<Plan.PeerPlan> isRemote =
                peer -> !datacenter.apply(peer.from()).equals(datacenter.apply(peer.to()));
        var work = Estimate.work(peers, speeds, storage, isRemote);
        // Competing sessions share every resource, except that each has a core of its own.
        Estimate.work(competing, speeds, storage, isRemote)
                .forEach((limit, seconds) -> work.computeIfPresent(
                        limit, (any, own) -> limit.resource() == Estimate.Resource.CORE ? own : own + seconds));
        Function<Plan.PeerPlan, Estimate.Limit> link = peer -> new Estimate.Limit(
                request.node(),
                Estimate.Resource.LINK,
                links.applyAsLong(datacenter.apply(peer.from()), datacenter.apply(peer.to())));
        peers.forEach(peer -> Estimate.add(work, link.apply(peer), peer.bytes()));
        competing.stream()
                .filter(peer -> work.containsKey(link.apply(peer)))
                .forEach(peer -> Estimate.add(work, link.apply(peer), peer.bytes()));
        return Estimate.of(isLogged() ? "fixed delay" : "ring delay", request.fixedDelay(operations), work);
    }

    private static List<NodeId> unfilled(Request request, RangeMovement movement, Topology after) {
        if (request instanceof Alter) {
            return movement.transfers().stream()
                    .filter(transfer -> !Topology.isSystem(transfer.keyspace()))
                    .map(Transfer::to)
                    .distinct()
                    .sorted()
                    .toList();
        }
        boolean joinsEmpty = request instanceof Join
                && after.userKeyspaces().stream()
                        .anyMatch(keyspace -> !keyspace.replication()
                                .rangesOf(after.ring(), request.node())
                                .isEmpty());
        return joinsEmpty ? List.of(request.node()) : List.of();
    }

    /** Returns the bytes in the ranges that each remaining member stops replicating. */
    private static SortedMap<NodeId, Long> lost(ClusterState cluster, Request request, Topology after) {
        Topology before = cluster.topology();
        var bytes = new TreeMap<NodeId, Long>();
        for (int i = 0; i < before.userKeyspaces().size(); i++) {
            Keyspace old = before.userKeyspaces().get(i);
            var strategy = after.userKeyspaces().get(i).replication();
            var affected = request.kind().has(Effect.REASSIGNS_RANGES)
                    ? after.ring().ranges()
                    : strategy.rangesOf(after.ring(), request.node());
            var lost = new TreeMap<NodeId, List<TokenRange>>();
            for (var range : affected) {
                for (var part :
                        split(range, request instanceof Move ? before.ring().tokensOf(request.node()) : List.of())) {
                    var remaining = strategy.replicas(after.ring(), part.right());
                    old.replication().replicas(before.ring(), part.right()).stream()
                            .filter(holder ->
                                    !remaining.contains(holder) && after.ring().isMember(holder))
                            .forEach(holder -> lost.computeIfAbsent(holder, any -> new ArrayList<>())
                                    .add(part));
                }
            }
            lost.forEach((node, ranges) -> {
                var coverage = Coverage.of(ranges);
                bytes.merge(
                        node,
                        cluster.store(node).tablesOf(old.name()).stream()
                                .mapToLong(table -> table.bytesIn(coverage))
                                .sum(),
                        Long::sum);
            });
        }
        return bytes;
    }

    /** Splits a range at the former token of a node that has moved. */
    private static List<TokenRange> split(TokenRange range, List<Token> former) {
        return former.stream()
                .filter(range::contains)
                .findFirst()
                .map(token -> List.of(new TokenRange(range.left(), token), new TokenRange(token, range.right())))
                .orElse(List.of(range));
    }

    /** Plans {@code CompactionManager#performCleanup}. */
    private Transition cleanup(ClusterState cluster, Request request) {
        NodeId node = request.node();
        Topology topology = cluster.topology();
        var cleanup = CleanupPlan.of(
                cluster.store(node),
                topology.keyspaces().stream()
                        .map(keyspace -> new KeyspaceRanges(
                                keyspace.name(), keyspace.replication().rangesOf(topology.ring(), node)))
                        .toList());
        boolean isAssumed = cluster.isUntouched(node);
        long rewritten = isAssumed ? cluster.load(node) : cleanup.bytesRewritten();
        double seconds = storage.apply(node).cleanupTime(rewritten).toNanos() / 1e9;
        var work = new LinkedHashMap<Estimate.Limit, Double>();
        if (seconds > 0) {
            work.put(new Estimate.Limit(node, Estimate.Resource.COMPACTION, Math.round(rewritten / seconds)), seconds);
        }
        ClusterState next = cluster.with(node, cleanup.after());
        var plan = new Plan(
                request,
                PlanVerdict.WILL_WORK,
                "",
                topology,
                topology,
                topology.ring().tokensOf(node),
                List.of(),
                List.of(),
                Estimate.of("", Duration.ZERO, work),
                new Disks(storage, next).fullest(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                isAssumed
                        ? List.of(
                                "the ring's history is unknown, so cleanup is assumed to rewrite every SSTable; it skips those with nothing to drop")
                        : List.of());
        long free = storage.apply(node).capacityOf(node) - cluster.load(node);
        return new Transition(
                cleanup.room() > Math.max(0, free)
                        ? plan.failing("cleanup needs " + Amounts.bytes(cleanup.room()) + " to rewrite an SSTable, but "
                                + node + " has " + Amounts.bytes(Math.max(0, free))
                                + " free. Clear snapshots, or enlarge the disk")
                        : plan,
                state -> state.equals(cluster) ? next : state.with(node, cleanup.after()));
    }
}
