package io.ringsim.check;

import io.ringsim.balance.Topology;
import io.ringsim.history.RunHistory;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.process.NodeProbes;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.RingView;
import io.ringsim.spi.SessionRecord;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * The catalog of the built-in invariants that need only the current state of a ring. The Javadoc of each invariant
 * states when the invariant applies. A ring has <em>settled</em> when no fault is active, all operations have ended and
 * gossip has converged.
 */
public final class RingInvariants {
    private RingInvariants() {}

    /** Checks that no member has data outside the ranges that it replicates. Applies after a cleanup of every member. */
    public static CheckResult onlyReplicasHoldData(RingInspector ring) {
        return ReplicaCoverage.onlyReplicasHoldData(ring);
    }

    /**
     * Checks that all replicas of each partition have the same live rows, values and write timestamps. Applies to tables
     * with rows, once hints, read repair or a repair have brought all replicas up to date.
     */
    public static CheckResult replicasAgree(RingInspector ring) {
        return referenceView(ring)
                .map(view -> ReplicaComparison.check(ring, view.ring()))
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
                .map(view ->
                        ByteConservation.check(ring, view.ring(), ring.disks().initial()))
                .orElseGet(RingInvariants::noRunningMember);
    }

    /** Checks that both ends of every completed stream session report the same number of bytes. */
    public static CheckResult sessionsAgree(RingInspector ring) {
        return sessionsAgree(ring.streams().records());
    }

    /** Checks the ends that have completed. An end that is missing or still open counts with no bytes. */
    public static CheckResult sessionsAgree(List<SessionRecord> ends) {
        var sessions = new LinkedHashMap<SessionRecord.Id, List<SessionRecord>>();
        for (var end : ends) {
            var id = end.id();
            var ofInitiator = id.node().equals(id.initiator()) ? id : id.ofPeer();
            sessions.computeIfAbsent(ofInitiator, any -> new ArrayList<>()).add(end);
        }
        sessions.values()
                .removeIf(session ->
                        session.stream().anyMatch(end -> end.failure().isPresent()));
        sessions.values().forEach(session -> session.removeIf(end -> !end.hasEnded()));
        sessions.values().removeIf(List::isEmpty);

        var violations = new ArrayList<Violation>();
        sessions.forEach((id, session) -> {
            long sent = session.stream().mapToLong(end -> end.sent().bytes()).sum();
            long received =
                    session.stream().mapToLong(end -> end.received().bytes()).sum();
            if (sent != received) {
                var message = id.plan() + " between " + id.node() + " and " + id.peer() + ": " + sent
                        + " bytes sent but " + received + " received";
                violations.add(Violation.of(ViolationKind.STREAM_BYTES_DIFFER, message, id.node(), id.peer()));
            }
        });
        return CheckResult.of(sessions.size(), violations);
    }

    /** Checks that a settled ring has no open stream session, no SSTable reference, no partially received file, and no kept file that no operation can reuse. */
    public static CheckResult nothingLeaks(RingInspector ring, NodeProbes.OpenResources open) {
        var violations = new ArrayList<Violation>();
        open.ofStores().forEach((node, resources) -> {
            if (resources.references() + resources.temporaries() > 0) {
                var message = node + " holds " + resources.references() + " references and " + resources.temporaries()
                        + " partially received files";
                violations.add(Violation.of(ViolationKind.RESOURCE_LEAKED, message, node)
                        .withCause("files"));
            } else if (resources.kept() > 0 && !mayReuseFiles(ring)) {
                var message =
                        node + " keeps " + resources.kept() + " streamed files, although every operation has completed";
                violations.add(Violation.of(ViolationKind.RESOURCE_LEAKED, message, node)
                        .withCause("kept files"));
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

    /** Returns whether an operation that streams has not completed, and no later one of its kind and node has. */
    private static boolean mayReuseFiles(RingInspector ring) {
        var isCompleted = new HashMap<String, Boolean>();
        for (var operation : ring.operations()) {
            if (operation.hasBegun()
                    && !operation.isRestart()
                    && (operation.isCompleted()
                            || !operation.progress().sessions().isEmpty()
                            || operation.movesRanges())) {
                isCompleted.put(operation.label(), operation.isCompleted());
            }
        }
        return isCompleted.containsValue(false);
    }

    /** Checks that no coordinator is still processing a request. Applies once the last request has had time to end. */
    public static CheckResult requestsEnd(RingInspector ring) {
        return CheckResult.of(countResponsiveNodes(ring), OpenRequests.findLeaks(ring));
    }

    /** Checks that all running members of a settled ring have the same ring view. */
    public static CheckResult viewsAgree(RingInspector ring) {
        return ViewComparison.viewsAgree(ring);
    }

    /** Finds the running nodes that announce the first token of another one, without replacing it. */
    public static List<Violation> findTokenCollisions(RingInspector ring) {
        return ViewComparison.findTokenCollisions(ring);
    }

    /** Checks that every running member of a settled ring marks exactly the running members as up. */
    public static CheckResult livenessIsKnown(RingInspector ring) {
        return ViewComparison.livenessIsKnown(ring);
    }

    /** Checks that every member of a settled ring has the initial data of all ranges that it replicates. */
    public static CheckResult replicasHoldTheirRanges(RingInspector ring) {
        return replicasHoldTheirRanges(ring, Optional.empty());
    }

    /** Like {@link #replicasHoldTheirRanges(RingInspector)}, but also tolerates the losses that the history explains. */
    public static CheckResult replicasHoldTheirRanges(RingInspector ring, Optional<RunHistory> history) {
        return ReplicaCoverage.replicasHoldTheirRanges(ring, history);
    }

    /**
     * Returns whether a replica lacks data in a topology, which the nodes need not know yet. Does not run the simulation.
     */
    public static boolean lacksData(RingInspector ring, Topology topology) {
        return ReplicaCoverage.lacksData(ring, topology);
    }

    /**
     * Checks that ring membership matches the outcome of each node's last operation. A failed join or departure must leave
     * the membership unchanged, and a completed one must change it. Also checks that no member is stuck in STARTING.
     */
    public static CheckResult membershipMatchesOperations(RingInspector ring) {
        return MembershipOutcomes.membershipMatchesOperations(ring);
    }

    /**
     * Returns the result of a check that needs a member's ring view when no member is running. Although the check is
     * skipped, {@link #problems} reports this result as a problem.
     */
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

    /** Returns the ring view of the first running member that is NORMAL, against which the disks are checked. */
    public static Optional<RingView> referenceView(RingInspector ring) {
        return members(ring).stream()
                .filter(state -> state.mode() == Mode.NORMAL)
                .findFirst()
                .map(state -> state.knowledge().view());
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

    /** Counts the nodes that can be inspected: those that are running and not paused. */
    private static long countResponsiveNodes(RingInspector ring) {
        return ring.nodes().stream()
                .filter(node -> node.isRunning() && !node.isPaused())
                .count();
    }
}
