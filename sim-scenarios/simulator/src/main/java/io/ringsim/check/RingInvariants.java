package io.ringsim.check;

import io.ringsim.balance.Topology;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.RefillRules;
import io.ringsim.history.RunHistory;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Replace;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.NodeProbes;
import io.ringsim.process.RingInspector;
import io.ringsim.process.StreamLedger;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.Coverage;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The built-in invariants that need only the current state of a ring. Each states when it applies. A ring has
 * <em>settled</em> when no fault is active, all operations have ended and gossip has converged.
 */
public final class RingInvariants {
    private RingInvariants() {}

    /** Checks that no member has data outside the ranges that it replicates. Applies after a cleanup of every member. */
    public static CheckResult onlyReplicasHoldData(RingInspector ring) {
        return checkEveryReplica(ring, node -> true, (table, node, owned) -> table.foreign(node, owned, key -> true));
    }

    /**
     * Checks that all replicas of each partition have the same live rows, values and write timestamps. Applies to tables
     * with rows, once hints, read repair or a repair have brought all replicas up to date.
     */
    public static CheckResult replicasAgree(RingInspector ring) {
        return referenceView(ring)
                .map(view -> ReplicaComparison.of(ring, view.ring()))
                .orElseGet(RingInvariants::noRunningMember);
    }

    /**
     * Checks that the bytes of a size-only table that a member has in a range are whole copies of what the initial replicas
     * had. This detects a stream or a cleanup that loses, repeats or resizes a file.
     */
    public static CheckResult bytesAreConserved(RingInspector ring) {
        if (ring.design().hasRows() && ring.design().tables().isEmpty()) {
            return CheckResult.notApplicable("the tables have rows, which are checked one by one");
        }
        return referenceView(ring)
                .map(view -> ByteConservation.of(ring, view.ring(), ring.disks().initial()))
                .orElseGet(RingInvariants::noRunningMember);
    }

    /** Checks that both ends of every completed stream session report the same number of bytes. */
    public static CheckResult sessionsAgree(RingInspector ring) {
        return sessionsAgree(ring.streams());
    }

    /** A session that only one end reported, although the other end did not crash, also counts as a violation. */
    public static CheckResult sessionsAgree(StreamLedger streams) {
        var sessions = streams.completedSessions();
        var violations = new ArrayList<Violation>();
        sessions.forEach((session, ends) -> {
            long sent = ends.stream().mapToLong(end -> end.result().bytesSent()).sum();
            long received =
                    ends.stream().mapToLong(end -> end.result().bytesReceived()).sum();
            if (sent != received) {
                violations.add(Violation.of(
                        ViolationKind.STREAM_BYTES_DIFFER,
                        session + ": " + sent + " bytes sent but " + received + " received",
                        ends.stream().map(StreamLedger.Entry::node).toList()));
            }
        });
        return CheckResult.of(sessions.size(), violations);
    }

    /** Checks that a settled ring has no open stream session, no SSTable reference, and no partially received file. */
    public static CheckResult nothingLeaks(RingInspector ring, NodeProbes.OpenResources open) {
        var violations = new ArrayList<Violation>();
        open.ofStores().forEach((node, held) -> {
            if (held.references() + held.temporaries() > 0) {
                var message = node + " holds " + held.references() + " references and " + held.temporaries()
                        + " partially received files";
                violations.add(Violation.of(ViolationKind.RESOURCE_LEAKED, message, node)
                        .withCause("files"));
            }
        });
        open.ofStreamers().forEach((node, sessions) -> {
            if (sessions.open() > 0) {
                var message = node + " has " + sessions.open() + " open sessions";
                violations.add(Violation.of(ViolationKind.RESOURCE_LEAKED, message, node)
                        .withCause("sessions"));
            }
        });
        return CheckResult.of(countResponsiveNodes(ring), violations);
    }

    /** Checks that no coordinator is still processing a request. Applies once the last request has had time to end. */
    public static CheckResult requestsEnd(RingInspector ring) {
        return CheckResult.of(countResponsiveNodes(ring), OpenRequests.of(ring));
    }

    /** Returns the result of a check that needs a member's ring view. {@link #problems} does not let it pass. */
    public static CheckResult noRunningMember() {
        return CheckResult.skipped("no member is running");
    }

    /** Returns the reasons why a caller that waits for an invariant must continue to wait; empty if it holds. */
    public static List<String> problems(CheckResult result) {
        return result.equals(noRunningMember()) ? result.skipped() : result.messages();
    }

    /** Returns whether a result has no {@link #problems}. */
    public static boolean holds(CheckResult result) {
        return problems(result).isEmpty();
    }

    /** Counts the nodes that can be inspected: those that are running and not paused. */
    private static long countResponsiveNodes(RingInspector ring) {
        return ring.nodes().stream()
                .filter(node -> node.isRunning() && !node.isPaused())
                .count();
    }

    /**
     * Returns the states of the running nodes that have started and have not left. The first one serves as the
     * reference.
     */
    static List<Node.State> members(RingInspector ring) {
        return ring.nodeStates().stream()
                .filter(state -> !state.mode().hasLeft() && state.mode() != Mode.STARTING)
                .toList();
    }

    /** Checks that all running members of a settled ring have the same ring view. */
    public static CheckResult viewsAgree(RingInspector ring) {
        var states = members(ring);
        if (states.isEmpty()) {
            return noRunningMember();
        }
        var violations = new ArrayList<>(tokenCollisions(ring));
        var first = states.get(0);
        // Each message lists all members, so the nodes that have the same view share one.
        var statesByView = states.stream()
                .collect(Collectors.groupingBy(
                        state -> state.knowledge().view(), LinkedHashMap::new, Collectors.toList()));
        statesByView.values().stream().skip(1).forEach(group -> violations.add(differentView(group, first)));
        return CheckResult.of(states.size(), violations);
    }

    private static Violation differentView(List<Node.State> group, Node.State reference) {
        var example = group.get(0);
        var message = example.node() + (group.size() == 1 ? "" : ", like " + (group.size() - 1) + " more,") + " sees "
                + describeView(example) + ", " + reference.node() + " sees " + describeView(reference);
        return Violation.of(
                ViolationKind.VIEWS_DIFFER,
                message,
                group.stream().map(Node.State::node).toList());
    }

    /** Finds the running nodes that announce the first token of another one, without replacing it. */
    public static List<Violation> tokenCollisions(RingInspector ring) {
        var owners = new HashMap<Token, NodeId>();
        var violations = new ArrayList<Violation>();
        if (ring.settings().operations().rules().has(Improvement.DISTINCT_TOKENS)) {
            return violations;
        }
        for (var node : ring.nodes()) {
            boolean isAnnouncing =
                    node.isRunning() && node.isPresent() && (node.mode() == Mode.JOINING || node.mode() == Mode.NORMAL);
            if (!isAnnouncing
                    || node.resumption() instanceof Replace
                    || node.tokens().isEmpty()) {
                continue;
            }
            var other = owners.putIfAbsent(node.tokens().get(0), node.id());
            if (other != null) {
                var message = other + " and " + node.id() + " both announce token "
                        + node.tokens().get(0)
                        + ", and each peer ignores one of them (CASSANDRA-16364); start one node at a time, or give them tokens";
                violations.add(Violation.of(ViolationKind.TOKEN_COLLISION, message, node.id(), other));
            }
        }
        return violations;
    }

    /** Checks that every running member of a settled ring marks exactly the running members as up. */
    public static CheckResult livenessIsKnown(RingInspector ring) {
        var violations = new ArrayList<Violation>();
        long pairs = 0;
        var stopped = ring.nodes().stream()
                .filter(node -> !node.isRunning())
                .map(NodeInspector::id)
                .toList();
        for (var state : members(ring)) {
            var members = state.knowledge().view().ring();
            var up = NodeSet.of(state.knowledge().up());
            pairs += members.nodes().size() - (members.isMember(state.node()) ? 1 : 0);

            var wronglyUp = stopped.stream().filter(members::isMember).filter(up::contains);
            var wronglyDown = up.absentMembers(members)
                    .filter(member ->
                            ring.node(member).isRunning() && ring.node(member).mode() == Mode.NORMAL);
            Stream.concat(wronglyUp, wronglyDown)
                    .filter(member -> !member.equals(state.node()))
                    .sorted()
                    .forEach(member -> violations.add(wrongLiveness(state.node(), member, up.contains(member))));
        }
        return CheckResult.of(pairs, violations);
    }

    private static Violation wrongLiveness(NodeId observer, NodeId member, boolean isMarkedUp) {
        var kind = isMarkedUp ? ViolationKind.DEAD_NODE_MARKED_UP : ViolationKind.LIVE_NODE_MARKED_DOWN;
        var problem = isMarkedUp ? " UP, but that node is not running" : " DOWN, but that node is running";
        return Violation.of(kind, observer + " marks " + member + problem, observer, member);
    }

    private static String describeView(Node.State state) {
        var view = state.knowledge().view();
        return view.ring().nodes() + " joining " + view.joining().keySet() + " leaving " + view.leaving() + " moving "
                + view.moving().keySet();
    }

    /** Returns the ring view of the first running member that is NORMAL, against which the disks are checked. */
    public static Optional<RingView> referenceView(RingInspector ring) {
        return members(ring).stream()
                .filter(state -> state.mode() == Mode.NORMAL)
                .findFirst()
                .map(state -> state.knowledge().view());
    }

    /** Checks that every member of a settled ring has the initial data of all ranges that it replicates. */
    public static CheckResult replicasHoldTheirRanges(RingInspector ring) {
        return replicasHoldTheirRanges(ring, Optional.empty());
    }

    /** Also tolerates the losses that the history of a run explains. */
    public static CheckResult replicasHoldTheirRanges(RingInspector ring, Optional<RunHistory> history) {
        // a ring that ends without a running member serves no range, and this is the one check that fails for it
        if (referenceView(ring).isEmpty()) {
            return CheckResult.of(0, List.of(Violation.of(ViolationKind.NO_MEMBER_RUNNING, "no member is running")));
        }
        var tally = new CheckTally();
        tally.add(checkEveryReplica(ring, node -> !ring.node(node).hasLostDisk(), (table, node, owned) -> {
            table.missing(node, owned)
                    .ifPresent(violation -> tally.add(violation, exemptionOfMissingData(table, node, history)));
            return Optional.empty();
        }));
        ring.nodes().stream()
                .filter(node -> node.hasLostDisk() && node.isMember())
                .forEach(node -> tally.skip(node + " lost its disk, and was neither replaced nor removed"));
        return tally.result();
    }

    private static Optional<Exemption> exemptionOfMissingData(
            DataLocator table, NodeId node, Optional<RunHistory> history) {
        var formerRanges = Coverage.of(table.firstReplication().rangesOf(table.members(), node));
        boolean lacksOnlyNewRanges = table.missing(node, formerRanges).isEmpty();
        var keyspace = new Keyspace(table.table().keyspace(), table.replication());
        return RefillRules.mayLackRanges(table.ring(), node, lacksOnlyNewRanges)
                .or(() -> history.flatMap(
                        run -> RefillRules.mayHaveLostRanges(run, keyspace, table.members(), node, table::lacksData)));
    }

    /**
     * Returns whether a replica lacks data in a topology, which the nodes need not know yet. Does not run the simulation.
     */
    public static boolean lacksData(RingInspector ring, Topology topology) {
        Predicate<NodeId> hasDisk = node -> !ring.node(node).hasLostDisk();
        return !holds(checkEveryReplica(ring, topology.ring(), topology.keyspaces(), hasDisk, DataLocator::missing));
    }

    private static CheckResult checkEveryReplica(
            RingInspector ring, Predicate<NodeId> nodes, DataLocator.DiskCheck check) {
        return referenceView(ring)
                .map(view -> checkEveryReplica(ring, view.ring(), ring.keyspaces(), nodes, check))
                .orElseGet(RingInvariants::noRunningMember);
    }

    private static CheckResult checkEveryReplica(
            RingInspector ring,
            TokenRing members,
            List<Keyspace> keyspaces,
            Predicate<NodeId> nodes,
            DataLocator.DiskCheck check) {
        var tally = new CheckTally();
        for (var keyspace : keyspaces) {
            var tables = ring.design().tablesOf(keyspace.name()).stream()
                    .filter(table -> !ring.design().isEmpty(table))
                    .toList();
            var ranges = PlacementCheck.ranges(keyspace, members);
            for (var node : members.nodes().stream().filter(nodes).toList()) {
                var owned = Coverage.of(ranges.getOrDefault(node, List.of()));
                var disk = ring.node(node).disk();

                tables.forEach(table -> check.violation(
                                new DataLocator(ring, members, keyspace.replication(), table), node, owned)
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

    /**
     * Checks that ring membership matches the outcome of each node's last operation. A failed join or departure must leave
     * the membership unchanged, and a completed one must change it.
     */
    public static CheckResult membershipMatchesOperations(RingInspector ring) {
        var violations = new ArrayList<Violation>();
        var view = referenceView(ring);
        if (view.isEmpty()) {
            return noRunningMember();
        }
        for (var member : view.get().ring().nodes()) {
            var node = ring.node(member);
            if (isStuckStarting(node) && !ring.hasLostDisk(member)) {
                violations.add(Violation.of(
                        ViolationKind.STUCK_STARTING,
                        node + " is a member, but has been stuck in STARTING since its restart",
                        member));
            }
        }
        for (var node : ring.nodes()) {
            var last = lastMembershipChange(ring, node).filter(TrackedOperation::isDone);
            if (last.isEmpty()) {
                continue;
            }
            boolean isMember = view.get().ring().isMember(node.id());
            if (isDeparture(last.get())) {
                wrongRemoval(ring, node, isMember).ifPresent(violations::add);
                wrongDeparture(ring, node, last.get(), isMember).ifPresent(violations::add);
            } else {
                wrongJoin(ring, node, last.get(), isMember).ifPresent(violations::add);
            }
        }
        return CheckResult.of(ring.nodes().size(), violations);
    }

    private static boolean isStuckStarting(NodeInspector node) {
        return node.isRunning() && !node.isPaused() && node.mode() == Mode.STARTING && !node.startsAgain();
    }

    private static Optional<TrackedOperation> lastMembershipChange(RingInspector ring, NodeInspector node) {
        return ring.operations().stream()
                .filter(operation -> operation.node().equals(node.id())
                        && operation.isBegun()
                        && (isDeparture(operation) || operation.leadsTo(Status.NORMAL)))
                .reduce((earlier, later) -> later);
    }

    private static Optional<Violation> wrongJoin(
            RingInspector ring, NodeInspector node, TrackedOperation join, boolean isMember) {
        boolean isUnknown = isProgressUnknown(node, join);
        boolean hasJoined =
                join.isCompleted() || (join.wasInterrupted() && node.disk().stage() == NodeRecord.Stage.COMPLETED);
        if (isUnknown || isMember == hasJoined || wasMember(ring, node)) {
            return Optional.empty();
        }
        var problem = isMember ? " is a member although its " + join.name() + " failed" : " joined but is not a member";
        return Optional.of(wrongMembership(node, problem, "join"));
    }

    private static Optional<Violation> wrongRemoval(RingInspector ring, NodeInspector node, boolean isMember) {
        boolean servesAfterRemoval = !isMember && node.isRunning() && node.mode() == Mode.NORMAL;
        return servesAfterRemoval && ring.deployment().obeysEviction()
                ? Optional.of(wrongMembership(node, " was removed, but is NORMAL and serves clients", "removal"))
                : Optional.empty();
    }

    private static Optional<Violation> wrongDeparture(
            RingInspector ring, NodeInspector node, TrackedOperation departure, boolean isMember) {
        boolean hasLeft =
                hasCompletedMeanwhile(ring, departure) || node.disk().stage() == NodeRecord.Stage.DECOMMISSIONED;
        boolean isOpen = isProgressUnknown(node, departure)
                || (!hasLeft && departure.leadsTo(Status.REMOVED) && wasInterrupted(ring, node));
        if (isOpen || isMember != hasLeft) {
            return Optional.empty();
        }
        var problem = isMember ? " is a member although it left" : " is not a member although it failed to leave";
        return Optional.of(wrongMembership(node, problem, "departure"));
    }

    /** Only the disk shows how far an interrupted operation came. */
    private static boolean isProgressUnknown(NodeInspector node, TrackedOperation operation) {
        return operation.wasInterrupted() && node.hasLostDisk();
    }

    private static Violation wrongMembership(NodeInspector node, String problem, String cause) {
        return Violation.of(ViolationKind.WRONG_MEMBERSHIP, node + problem, node.id())
                .withCause(cause);
    }

    /**
     * Returns whether the operation, or a concurrent departure of its node, completed. Of two concurrent removals of a
     * node, one fails.
     */
    private static boolean hasCompletedMeanwhile(RingInspector ring, TrackedOperation operation) {
        // A coordinator can also begin to remove a node before it learns that another removal has completed.
        boolean isRemovedAlready = ring.operations().stream()
                .filter(earlier -> earlier.node().equals(operation.node()))
                .filter(earlier ->
                        earlier.has(Effect.JOINS) || (earlier.isCompleted() && earlier.leadsTo(Status.REMOVED)))
                .reduce((earlier, later) -> later)
                .filter(latest -> latest.leadsTo(Status.REMOVED))
                .isPresent();
        if (isRemovedAlready) {
            return true;
        }
        return ring.operations().stream()
                .filter(departure -> departure.node().equals(operation.node())
                        ? isDeparture(departure)
                        : departure.dead().equals(Optional.of(operation.node())))
                .anyMatch(departure -> departure.isCompleted()
                        && departure.ended().orElseThrow().compareTo(operation.started()) >= 0);
    }

    /**
     * Returns whether the coordinator of the node's removal stopped during the removal. It may have announced
     * completion just before.
     */
    private static boolean wasInterrupted(RingInspector ring, NodeInspector node) {
        return ring.operations().stream()
                .anyMatch(operation -> operation.node().equals(node.id())
                        && operation.leadsTo(Status.REMOVED)
                        && operation.wasInterrupted());
    }

    private static boolean isDeparture(TrackedOperation operation) {
        return operation.leadsTo(Status.LEFT) || operation.leadsTo(Status.REMOVED);
    }

    private static boolean wasMember(RingInspector ring, NodeInspector node) {
        return ring.operations().stream()
                        .anyMatch(operation -> operation.node().equals(node.id())
                                && !isDeparture(operation)
                                && operation.isCompleted())
                || ring.design().members().stream()
                        .anyMatch(member -> member.node().equals(node.id()));
    }
}
