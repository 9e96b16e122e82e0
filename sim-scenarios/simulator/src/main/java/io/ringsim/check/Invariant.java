package io.ringsim.check;

import io.ringsim.check.client.ReplicaData;
import io.ringsim.check.exemption.UnfinishedRefills;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.plugin.Plugin;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.Coverage;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.CheckTally;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.check.client.Anomaly;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.WorkloadRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A property that a ring must satisfy regardless of the injected faults. The static methods return the built-in
 * invariants, and each states when it applies. Check them with {@link RunningRing#expect}.
 *
 * <p>A ring has <em>settled</em> when no fault is active, all operations have ended and gossip has converged.
 * Invariants must be checked on the thread that runs the ring.
 *
 * <p>A scenario file lists custom invariants under {@code invariants:}. Each run has one instance, which is checked once
 * the ring has settled, and also periodically if the entry has {@code every:}.
 */
public interface Invariant extends Plugin {
    /** {@return the name that reports print} */
    @Override
    String name();

    /**
     * Checks the invariant against the current state of a ring.
     *
     * @return one message per violation; empty if the invariant holds
     */
    List<String> violations(RunningRing ring);

    /** Checks the invariant like {@link #violations}, and also reports what was examined, skipped and tolerated. */
    @API(status = API.Status.INTERNAL)
    default CheckResult check(RunningRing ring) {
        return CheckResult.of(
                1,
                violations(ring).stream()
                        .map(message -> Violation.of(ViolationKind.CUSTOM_INVARIANT, message)
                                .withSubject(name()))
                        .toList());
    }

    /** {@return the invariant that all running members of a settled ring have the same ring view} */
    static Invariant viewsAgree() {
        return of(Check.VIEWS_AGREE, Invariant::disagreements);
    }

    /** {@return the invariant that every running member of a settled ring marks exactly the running members as up} */
    static Invariant livenessIsKnown() {
        return of(Check.LIVENESS_IS_KNOWN, Invariant::livenessErrors);
    }

    /** {@return the invariant that every member of a settled ring has the data of all ranges that it replicates} */
    static Invariant replicasHoldTheirRanges() {
        return of(Check.RANGES_ARE_HELD, Invariant::missingRanges);
    }

    /**
     * {@return the invariant that no member has data outside the ranges that it replicates} It applies only after a
     * cleanup of every member.
     */
    static Invariant onlyReplicasHoldData() {
        return of(Check.ONLY_REPLICAS_HOLD_DATA, ring -> foreignData(ring, node -> true));
    }

    /**
     * Returns the invariant that the given members have no data outside the ranges that they replicate.
     *
     * @param cleaned the members that have been cleaned up since the last range movement
     */
    static Invariant onlyReplicasHoldData(Collection<NodeId> cleaned) {
        var members = List.copyOf(cleaned);
        return of(Check.ONLY_REPLICAS_HOLD_DATA, ring -> foreignData(ring, members::contains));
    }

    /**
     * {@return the invariant that all replicas of each partition have the same live rows, values and write timestamps}
     * It applies to tables with rows, once hints, read repair or a repair have brought all replicas up to date.
     */
    static Invariant replicasAgree() {
        return of(
                "replicas have the same rows",
                ring -> referenceView(ring)
                        .map(view -> ReplicaComparison.of(ring, view.ring()))
                        .orElseGet(Invariant::noRunningMember));
    }

    /**
     * {@return the invariant that the bytes of a size-only table that a member has in a range are whole copies of what
     * the initial replicas had} It detects a stream or a cleanup that loses, repeats or resizes a file.
     */
    static Invariant bytesAreConserved() {
        return of(
                Check.BYTES_ARE_CONSERVED,
                ring -> !ring.design().hasRows() || !ring.design().tables().isEmpty()
                        ? referenceView(ring)
                                .map(view -> ByteConservation.of(
                                        ring, view.ring(), ring.disks().initial()))
                                .orElseGet(Invariant::noRunningMember)
                        : CheckResult.notApplicable("the tables have rows, which are checked one by one"));
    }

    /**
     * {@return the invariant that no file is corrupt} It applies unless a fault has corrupted files. Corruption is
     * detected only when a file is read, so check {@link #replicasHoldTheirRanges}, which reads all data, first.
     */
    static Invariant filesAreIntact() {
        return of(
                Check.FILES_ARE_INTACT,
                ring -> CheckResult.of(
                        ring.storesRows() ? ring.nodes().size() : 0,
                        ring.nodes().stream()
                                .flatMap(node -> node
                                        .disk()
                                        .damage()
                                        .map(problem -> Violation.of(
                                                ViolationKind.FILE_CORRUPT,
                                                node + " has a corrupt file: " + problem,
                                                node.id()))
                                        .stream())
                                .toList()));
    }

    /** {@return the invariant that both ends of every completed stream session report the same number of bytes} */
    static Invariant sessionsAgree() {
        return of(Check.SESSIONS_AGREE, ring -> ring.streams().compareEnds());
    }

    /**
     * {@return the invariant that a settled ring has no open stream session, no SSTable reference held for a session,
     * and no partially received file}
     */
    static Invariant nothingLeaks() {
        return of(Check.NOTHING_LEAKS, ring -> CheckResult.of(responsive(ring), ring.leaks()));
    }

    /**
     * {@return the invariant that no coordinator is still processing a client request} It applies once the last request
     * has had time to complete or time out.
     */
    static Invariant requestsEnd() {
        return of(Check.REQUESTS_END, ring -> CheckResult.of(responsive(ring), OpenRequests.of(ring)));
    }

    /**
     * Returns the invariant that client reads are consistent with writes: no read misses an acknowledged write that its
     * consistency level guarantees, and no read returns a value that was never written.
     */
    static Invariant clientsReadWhatTheyWrote(RunningWorkload clients) {
        return of(
                Check.READS_ARE_CONSISTENT,
                ring -> CheckResult.of(
                        clients.history().attempts().stream()
                                .filter(attempt -> attempt.result() instanceof Attempt.Found)
                                .count(),
                        clients.anomalies().stream()
                                .filter(anomaly -> !anomaly.isTolerated())
                                .map(Anomaly::violation)
                                .toList()));
    }

    /**
     * Returns the invariant that hinted handoff delivers every acknowledged write to all replicas. It applies after the
     * clients have stopped and hints have had time to arrive. A replica is exempt from a write that it rejected with a
     * full disk, that it or the coordinator lost in a crash, or that its stream source may have missed.
     *
     * @param firstFault the virtual time of the first fault other than a permanent crash; empty if there was none
     * @param hasOnlyCrashes whether crashes were the only faults; hints must then also survive a decommission
     */
    static Invariant replicasGetEveryWrite(
            RunningWorkload clients, Optional<Duration> firstFault, boolean hasOnlyCrashes) {
        return of(
                Check.WRITES_REACH_REPLICAS,
                ring -> referenceView(ring)
                        .map(view -> new ReplicaData(ring, clients).missed(view.ring(), firstFault, hasOnlyCrashes))
                        .orElseGet(Invariant::noRunningMember));
    }

    /**
     * Returns the invariant that a replica still has every write that it acknowledged, regardless of the other
     * replicas. With periodic commit log sync, the writes just before a crash are exempt.
     */
    static Invariant acknowledgedWritesAreDurable(RunningWorkload clients) {
        return of(
                Check.WRITES_ARE_DURABLE,
                ring -> referenceView(ring)
                        .map(view -> new ReplicaData(ring, clients).dropped(view.ring()))
                        .orElseGet(Invariant::noRunningMember));
    }

    /**
     * Returns the invariant that a logged batch is applied completely or not at all. It applies after the clients have
     * stopped, and exempts batches whose batchlog replica may be down permanently.
     */
    static Invariant batchesAreAtomic(RunningWorkload clients) {
        return of(
                Check.BATCHES_ARE_ATOMIC,
                ring -> referenceView(ring)
                        .map(view -> new ReplicaData(ring, clients).torn(view.ring()))
                        .orElseGet(() -> noRunningMember(clients.history().attempts().stream()
                                .anyMatch(attempt -> attempt.request() instanceof WorkloadRequest.Write write
                                        && !write.together().isEmpty()))));
    }

    /**
     * {@return the invariant that each snapshot holds the writes that its node had acknowledged before}
     *
     * @param clients the clients whose writes are checked
     */
    static Invariant snapshotsAreComplete(RunningWorkload clients) {
        return of(Check.SNAPSHOTS_ARE_COMPLETE, ring -> new ReplicaData(ring, clients).missedBySnapshots());
    }

    /**
     * Returns the invariant that, after a repair of one replica of a key, all replicas have the writes that were
     * acknowledged before the repair.
     */
    static Invariant repairsReachReplicas(RunningWorkload clients) {
        return of(
                Check.REPAIR_UPDATES_REPLICAS,
                ring -> referenceView(ring)
                        .map(view -> new ReplicaData(ring, clients).missedByRepairs(view.ring()))
                        .orElseGet(() ->
                                noRunningMember(ring.operations().stream().anyMatch(RingOperation::hasRepaired))));
    }

    /**
     * Returns the invariant that, after the final reads at consistency level ALL, read repair has given every replica
     * the value that was read.
     */
    static Invariant readsRepairReplicas(RunningWorkload clients) {
        return of(
                Check.READ_REPAIR_UPDATES_REPLICAS,
                ring -> new ReplicaData(ring, clients).unrepaired(ring.latestMembers()));
    }

    /**
     * Returns the invariant that every running member knows a node's pending ranges before streaming starts, so that no
     * write misses the new replicas. A same-name replacement must be marked down instead. The invariant applies
     * only if no fault delays gossip for longer than the ring delay.
     *
     * <p>In profile {@code ringsim} it applies under all faults, and is about the replicas that the node regards as up:
     * those that lose a range must know, and those that do not know must not be a quorum.
     *
     * @param mover the node that is about to join, leave or move
     */
    static Invariant pendingRangesAreKnown(NodeId mover) {
        return of(
                Check.PENDING_RANGES_ARE_KNOWN,
                ring -> ring.settings().operations().isTopologyLogged()
                        ? PlacementCheck.unconfirmedRanges(ring.nodeStates(), mover)
                        : unknownPendingRanges(members(ring), mover));
    }

    /**
     * {@return the invariant that every node, by its own ring view, sends writes to all current and pending replicas}
     * Only views in which one node changes its tokens, or in which nodes only leave, are checked.
     */
    static Invariant writesReachAllReplicas() {
        return of(
                Check.WRITES_REACH_PENDING_REPLICAS,
                ring -> PlacementCheck.missedWrites(members(ring), ring.keyspaces()));
    }

    /**
     * {@return the invariant that ring membership matches the outcome of each node's last operation} A failed join or
     * departure must leave the membership unchanged, and a completed one must change it.
     */
    static Invariant membershipMatchesOperations() {
        return of(Check.MEMBERSHIP_MATCHES_OPERATIONS, Invariant::unfinishedChanges);
    }

    /** The result of a check that needs a member's ring view. {@link #violations} does not let it pass. */
    private static CheckResult noRunningMember() {
        return CheckResult.skipped("no member is running");
    }

    private static CheckResult noRunningMember(boolean isApplicable) {
        return isApplicable ? noRunningMember() : CheckResult.of(0, List.of());
    }

    private static Invariant of(Check check, Function<RunningRing, CheckResult> evaluate) {
        return of(check.title(), evaluate);
    }

    private static Invariant of(String name, Function<RunningRing, CheckResult> evaluate) {
        return new Invariant() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public List<String> violations(RunningRing ring) {
                var result = check(ring);
                return result.equals(noRunningMember()) ? result.skipped() : result.messages();
            }

            @Override
            public CheckResult check(RunningRing ring) {
                return evaluate.apply(ring);
            }
        };
    }

    /** Counts the nodes that can be inspected: those that are running and not paused. */
    private static long responsive(RunningRing ring) {
        return ring.nodes().stream()
                .filter(node -> node.isRunning() && !node.isPaused())
                .count();
    }

    /**
     * Returns the states of the running nodes that have started and have not left. The first one serves as the
     * reference.
     */
    private static List<Node.State> members(RunningRing ring) {
        return ring.nodeStates().stream()
                .filter(state -> !state.mode().hasLeft() && state.mode() != Mode.STARTING)
                .toList();
    }

    private static CheckResult unknownPendingRanges(List<Node.State> members, NodeId mover) {
        var violations = members.stream()
                .filter(state -> {
                    var view = state.knowledge().view();
                    boolean hibernates = view.ring().isMember(mover)
                            && !state.knowledge().up().contains(mover);
                    return !view.joining().containsKey(mover)
                            && !view.leaving().contains(mover)
                            && !view.moving().containsKey(mover)
                            && !hibernates;
                })
                .map(state -> Violation.of(
                        ViolationKind.PENDING_RANGES_UNKNOWN,
                        state.node() + " does not know the pending ranges of " + mover,
                        state.node()))
                .toList();
        return CheckResult.of(members.size(), violations);
    }

    private static CheckResult disagreements(RunningRing ring) {
        var states = members(ring);
        if (states.isEmpty()) {
            return noRunningMember();
        }
        var violations = new ArrayList<Violation>();
        var first = states.get(0);
        // Each message lists all members, so the nodes that have the same view share one.
        states.stream()
                .collect(Collectors.groupingBy(
                        state -> state.knowledge().view(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .skip(1)
                .forEach(same -> violations.add(Violation.of(
                        ViolationKind.VIEWS_DIFFER,
                        same.get(0).node() + (same.size() == 1 ? "" : ", like " + (same.size() - 1) + " more,")
                                + " sees " + brief(same.get(0)) + ", " + first.node() + " sees " + brief(first),
                        same.stream().map(Node.State::node).toList())));
        return CheckResult.of(states.size(), violations);
    }

    private static CheckResult livenessErrors(RunningRing ring) {
        var violations = new ArrayList<Violation>();
        long pairs = 0;
        var stopped = ring.nodes().stream()
                .filter(node -> !node.isRunning())
                .map(RingNode::id)
                .toList();
        for (var state : members(ring)) {
            var members = state.knowledge().view().ring();
            var up = NodeSet.of(state.knowledge().up());
            pairs += members.nodes().size() - (members.isMember(state.node()) ? 1 : 0);
            Stream.concat(
                            stopped.stream().filter(members::isMember).filter(up::contains),
                            up.absentMembers(members)
                                    .filter(member -> ring.node(member).isRunning()
                                            && ring.node(member).mode() == Mode.NORMAL))
                    .filter(member -> !member.equals(state.node()))
                    .sorted()
                    .forEach(member -> violations.add(Violation.of(
                            up.contains(member)
                                    ? ViolationKind.DEAD_NODE_MARKED_UP
                                    : ViolationKind.LIVE_NODE_MARKED_DOWN,
                            state.node() + " marks " + member
                                    + (up.contains(member)
                                            ? " UP, but that node is not running"
                                            : " DOWN, but that node is running"),
                            state.node(),
                            member)));
        }
        return CheckResult.of(pairs, violations);
    }

    private static String brief(Node.State state) {
        var view = state.knowledge().view();
        return view.ring().nodes() + " joining " + view.joining().keySet() + " leaving " + view.leaving() + " moving "
                + view.moving().keySet();
    }

    private static Optional<RingView> referenceView(RunningRing ring) {
        return members(ring).stream()
                .filter(state -> state.mode() == Mode.NORMAL)
                .findFirst()
                .map(state -> state.knowledge().view());
    }

    private static CheckResult missingRanges(RunningRing ring) {
        // a ring that ends without a running member serves no range, and this is the one check that fails for it
        if (referenceView(ring).isEmpty()) {
            return CheckResult.of(0, List.of(Violation.of(ViolationKind.NO_MEMBER_RUNNING, "no member is running")));
        }
        var tally = new CheckTally();
        tally.add(ofEveryReplica(ring, node -> !ring.node(node).hasLostDisk(), (table, node, owned) -> {
            var missing = table.missing(node, owned);
            var toleranceReason = missing.flatMap(any -> UnfinishedRefills.ofRanges(table, node));
            toleranceReason.ifPresent(
                    reason -> tally.tolerate(missing.orElseThrow().message(), reason));
            return missing.filter(any -> toleranceReason.isEmpty());
        }));
        ring.nodes().stream()
                .filter(node -> node.hasLostDisk() && node.isMember())
                .forEach(node -> tally.skip(node + " lost its disk, and was neither replaced nor removed"));
        return tally.result();
    }

    private static CheckResult foreignData(RunningRing ring, Predicate<NodeId> nodes) {
        return ofEveryReplica(ring, nodes, DataLocator::foreign);
    }

    private static CheckResult ofEveryReplica(RunningRing ring, Predicate<NodeId> nodes, DataLocator.DiskCheck check) {
        var tally = new CheckTally();
        var view = referenceView(ring);
        if (view.isEmpty()) {
            return noRunningMember();
        }
        for (var keyspace : ring.keyspaces()) {
            var tables = ring.design().tablesOf(keyspace.name()).stream()
                    .filter(table -> !ring.design().isEmpty(table))
                    .toList();
            var ranges = PlacementCheck.ranges(keyspace, view.get().ring());
            for (var node : view.get().ring().nodes().stream().filter(nodes).toList()) {
                var owned = Coverage.of(ranges.getOrDefault(node, List.of()));
                var disk = ring.node(node).disk();

                tables.forEach(table -> check.violation(
                                new DataLocator(ring, view.get().ring(), keyspace.replication(), table), node, owned)
                        .ifPresent(tally::violation));
                if (disk.damage().isPresent()) {
                    tally.skip(node + " has a corrupt table");
                } else {
                    tally.examined(tables.size());
                }
            }
        }
        return tally.result();
    }

    private static CheckResult unfinishedChanges(RunningRing ring) {
        var violations = new ArrayList<Violation>();
        var view = referenceView(ring);
        if (view.isEmpty()) {
            return noRunningMember();
        }
        for (var member : view.get().ring().nodes()) {
            var node = ring.node(member);
            if (node.isRunning()
                    && !node.isPaused()
                    && node.mode() == Mode.STARTING
                    && !node.startsAgain()
                    && !ring.hasLostDisk(member)) {
                violations.add(Violation.of(
                        ViolationKind.STUCK_STARTING,
                        node + " is a member, but has been stuck in STARTING since its restart",
                        member));
            }
        }
        for (var node : ring.nodes()) {
            var last = ring.operations().stream()
                    .filter(operation -> operation.node().equals(node.id())
                            && operation.isBegun()
                            && (leaves(operation) || operation.leadsTo(Status.NORMAL)))
                    .reduce((earlier, later) -> later)
                    .filter(RingOperation::isDone);
            if (last.isEmpty()) {
                continue;
            }
            boolean member = view.get().ring().isMember(node.id());
            boolean leaves = leaves(last.get());
            boolean joined = last.get().hasCompleted()
                    || (last.get().wasInterrupted() && node.disk().stage() == NodeRecord.Stage.COMPLETED);
            if (!leaves && member != joined && !wasMember(ring, node)) {
                violations.add(Violation.of(
                                ViolationKind.WRONG_MEMBERSHIP,
                                node
                                        + (member
                                                ? " is a member although its "
                                                        + last.get().name() + " failed"
                                                : " joined but is not a member"),
                                node.id())
                        .withCause("join"));
            }
            if (leaves && !member && node.isRunning() && node.mode() == Mode.NORMAL && ring.hasHosts()) {
                violations.add(Violation.of(
                                ViolationKind.WRONG_MEMBERSHIP,
                                node + " was removed, but is NORMAL and serves clients",
                                node.id())
                        .withCause("removal"));
            }
            boolean left =
                    hasCompletedMeanwhile(ring, last.get()) || node.disk().stage() == NodeRecord.Stage.DECOMMISSIONED;
            boolean isOpen = !left && last.get().leadsTo(Status.REMOVED) && wasInterrupted(ring, node);
            if (leaves && !isOpen && member == left) {
                violations.add(Violation.of(
                                ViolationKind.WRONG_MEMBERSHIP,
                                node
                                        + (member
                                                ? " is a member although it left"
                                                : " is not a member although it failed to leave"),
                                node.id())
                        .withCause("departure"));
            }
        }
        return CheckResult.of(ring.nodes().size(), violations);
    }

    /**
     * Returns whether the operation, or a concurrent one of the same kind, completed. Of two concurrent removals of a
     * node, one fails.
     */
    private static boolean hasCompletedMeanwhile(RunningRing ring, RingOperation operation) {
        return ring.operations().stream()
                .filter(each ->
                        each.node().equals(operation.node()) && each.name().equals(operation.name()))
                .anyMatch(each ->
                        each.hasCompleted() && each.ended().orElseThrow().compareTo(operation.started()) >= 0);
    }

    /**
     * Returns whether the coordinator of the node's removal stopped during the removal. It may have announced
     * completion just before.
     */
    private static boolean wasInterrupted(RunningRing ring, RingNode node) {
        return ring.operations().stream()
                .anyMatch(
                        each -> each.node().equals(node.id()) && each.leadsTo(Status.REMOVED) && each.wasInterrupted());
    }

    private static boolean leaves(RingOperation operation) {
        return operation.leadsTo(Status.LEFT) || operation.leadsTo(Status.REMOVED);
    }

    private static boolean wasMember(RunningRing ring, RingNode node) {
        return ring.operations().stream()
                        .anyMatch(operation ->
                                operation.node().equals(node.id()) && !leaves(operation) && operation.hasCompleted())
                || ring.design().members().stream()
                        .anyMatch(member -> member.node().equals(node.id()));
    }
}
