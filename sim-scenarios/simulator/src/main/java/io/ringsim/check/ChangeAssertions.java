package io.ringsim.check;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.RingTopology;
import io.ringsim.metadata.RingTopology.NodePlacement;
import io.ringsim.node.Node;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Drain;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.probe.Assertion;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Follows each topology change through the entries of the metadata log, and asserts that each step of the change was safe
 * when it was logged.
 *
 * <p>A change has up to three steps: the <em>start</em> announces the pending ranges, the <em>switch</em> makes reads use
 * the new replicas too, and the <em>finish</em> changes the ring. Between the steps, the node that joins, leaves or moves
 * (the <em>mover</em>) sends a <em>barrier</em>, to which a replica responds by confirming that it knows the latest step.
 * The switch and the finish require enough confirmations, and that all gained ranges have been streamed.
 *
 * <p>After a fork or a recovery of the log, its entries have no single order, so this class stops asserting.
 */
final class ChangeAssertions implements RingObserver {
    /** A value below every epoch. */
    private static final long NO_EPOCH = -1;

    /** A completed transfer, with the ring knowledge from which the streaming node planned it. */
    private record CompletedTransfer(Transfer transfer, RingKnowledge planned) {}

    /**
     * A change that has started.
     *
     * @param epoch the epoch of the change's latest step
     * @param keyspaces the names of the keyspaces that have existed ever since the change started
     * @param streamed the transfers that have completed so far, by keyspace
     */
    private record Change(
            NodePlacement placement,
            long epoch,
            Set<String> keyspaces,
            Map<String, List<CompletedTransfer>> streamed) {}

    /** A replica, and the node that changes the ring and has sent a barrier to that replica. */
    private record BarrierPeers(NodeId replica, NodeId mover) {}

    private final RingInspector ring;
    private final boolean isStrict;
    private final Map<NodeId, Change> pendingChanges = new TreeMap<>();
    private final Map<NodeId, RingKnowledge> knowledgeAtLastStep = new TreeMap<>();

    /** The latest epoch that each replica has confirmed to each mover. */
    private final Map<BarrierPeers, Long> confirmedEpochs = new HashMap<>();

    /** The generation of each node whose last operation was refused. */
    private final Map<NodeId, Integer> refusedGenerations = new TreeMap<>();

    /** The nodes with a failed operation. The voters may still choose the entry that such an operation has proposed. */
    private final Set<NodeId> nodesWithFailedOperation = new TreeSet<>();

    /** The epoch of the ring's topology, keyed by the time at which an entry was chosen. */
    private final NavigableMap<Duration, Long> topologyEpochsByTime = new TreeMap<>();

    private @Nullable ClusterMetadata newestEntry;
    private @Nullable RingView newestView;

    /** The epoch of the latest entry that changed the version of the ring. */
    private long lastRingChangeEpoch;

    /** Whether a chosen entry did not directly follow the previous one, as happens after a fork or a recovery. */
    private boolean hasForked;

    ChangeAssertions(RingInspector ring, boolean isStrict) {
        this.ring = ring;
        this.isStrict = isStrict;
    }

    /** Notes a response to a barrier. {@link LogAssertions} asserts that the replica has fsynced the epoch. */
    void onConfirmed(NodeId replica, NodeId mover, long epoch) {
        confirmedEpochs.merge(new BarrierPeers(replica, mover), epoch, Math::max);
    }

    /**
     * Returns whether a replica has confirmed at least the given epoch to the mover. The mover itself always counts as having
     * confirmed, because the network does not show the messages that a node sends to itself.
     */
    private boolean hasConfirmed(NodeId replica, NodeId mover, long epoch) {
        return replica.equals(mover)
                || confirmedEpochs.getOrDefault(new BarrierPeers(replica, mover), NO_EPOCH) >= epoch;
    }

    /** Checks the steps that a newly chosen entry takes in the pending changes, and tracks the changes that it starts. */
    void onChosen(ClusterMetadata entry, RingView view) {
        var previous = newestEntry;
        var previousView = newestView;
        newestEntry = entry;
        newestView = view;
        hasForked |= previous != null && entry.epoch() != previous.epoch() + 1;
        if (previous == null || previousView == null || hasForked) {
            return;
        }

        topologyEpochsByTime.put(ring.now(), entry.topology().epoch());
        var keyspaces = entry.keyspaces().stream().map(Keyspace::name).toList();
        for (var change : List.copyOf(pendingChanges.values())) {
            advance(change, previous, previousView, entry);
            change.keyspaces().retainAll(new TreeSet<>(keyspaces));
        }
        if (changesRing(previous, entry)) {
            lastRingChangeEpoch = entry.epoch();
        }
        addStartedChanges(previous, entry, keyspaces);
    }

    private static boolean changesRing(ClusterMetadata previous, ClusterMetadata entry) {
        return entry.topology().version() != previous.topology().version();
    }

    /** Checks and records the step that an entry takes in a pending change, if it takes one. */
    private void advance(Change change, ClusterMetadata previous, RingView previousView, ClusterMetadata entry) {
        var node = change.placement().node();
        var next = entry.topology()
                .placementOf(node)
                .filter(placement -> placement.state().equals(change.placement().state()));
        if (next.isEmpty()) {
            boolean isFinished = changesRing(previous, entry) && !isRemoved(entry, node);
            if (isFinished) {
                checkStep(change, previous, previousView, entry);
            }
            pendingChanges.remove(node);
        } else if (!next.get().equals(change.placement())) {
            checkStep(change, previous, previousView, entry);
            pendingChanges.put(node, new Change(next.get(), entry.epoch(), change.keyspaces(), change.streamed()));
        }
    }

    /** Tracks the changes that an entry starts, and asserts that none of them was reported to the operator as refused. */
    private void addStartedChanges(ClusterMetadata previous, ClusterMetadata entry, List<String> keyspaces) {
        for (var started : entry.topology().placements()) {
            var node = started.node();
            boolean isRunByNode = started.status() != Status.NORMAL && started.status() != Status.REMOVING;
            boolean isNew = !pendingChanges.containsKey(node)
                    && !previous.topology().placements().contains(started);
            if (isRunByNode && isNew) {
                pendingChanges.put(node, new Change(started, entry.epoch(), new TreeSet<>(keyspaces), new TreeMap<>()));
                boolean wasRefused = refusedGenerations.getOrDefault(node, -1)
                        == started.state().generation();
                Assertion.REFUSED_CHANGE_NOT_IN_LOG.check(
                        !wasRefused || nodesWithFailedOperation.contains(node), "%s in %s", node, entry);
            }
        }
    }

    private static boolean isRemoved(ClusterMetadata entry, NodeId node) {
        return entry.topology()
                .departureOf(node, entry.epoch() - 1)
                .filter(departure -> departure.reason() != RingTopology.Departure.Reason.DECOMMISSIONED)
                .isPresent();
    }

    /**
     * Checks the switch or the finish of a decommission, or of a bootstrap or move with consistent range movement. Other
     * changes are not checked, because they wait only for the replicas that are up.
     */
    private void checkStep(Change change, ClusterMetadata previous, RingView view, ClusterMetadata entry) {
        var node = change.placement().node();
        var status = change.placement().status();
        boolean isStrictMovement = isStrict && (status == Status.BOOT || status == Status.MOVING);
        boolean skipsStreaming = entry.topology().placementOf(node).stream().anyMatch(NodePlacement::skipsStreaming)
                || change.placement().skipsStreaming();
        if (skipsStreaming || (status != Status.LEAVING && !isStrictMovement)) {
            return;
        }
        long epoch = Math.max(change.epoch(), lastRingChangeEpoch);
        for (var keyspace : previous.keyspaces()) {
            if (!change.keyspaces().contains(keyspace.name())) {
                continue;
            }
            for (var replicaChange :
                    ReplicaChange.between(view.ring(), ringAfterChange(view, node), keyspace.replication())) {
                checkConfirmations(replicaChange, node, epoch, entry);
                for (var gaining : replicaChange.gaining()) {
                    boolean isStreamed =
                            replicaChange.before().isEmpty() || hasStreamed(change, keyspace, replicaChange, gaining);
                    Assertion.GAINED_RANGES_ARE_STREAMED.check(
                            isStreamed,
                            "%s lacks %s of %s at %s",
                            gaining,
                            replicaChange.range(),
                            keyspace.name(),
                            entry);
                }
            }
        }
    }

    /**
     * Asserts that enough old replicas of a range have confirmed the epoch. The replicas that have not confirmed may form a
     * majority only if none of them loses the range.
     */
    private void checkConfirmations(ReplicaChange replicaChange, NodeId mover, long epoch, ClusterMetadata entry) {
        var unaware = replicaChange.before().stream()
                .filter(replica -> !hasConfirmed(replica, mover, epoch))
                .toList();
        boolean isFenced = 2 * unaware.size() <= replicaChange.before().size()
                || Collections.disjoint(unaware, replicaChange.losing());
        Assertion.OLD_REPLICAS_CONFIRM.check(
                isFenced, "%s had not confirmed epoch %s before %s", unaware, epoch, entry);
    }

    private static TokenRing ringAfterChange(RingView view, NodeId node) {
        return view.futureRings().getOrDefault(node, view.ring());
    }

    /**
     * Returns whether the gaining node has received the whole range. A transfer counts only if its plan is still valid; see
     * {@link #wasPlannedFor}.
     */
    private static boolean hasStreamed(Change change, Keyspace keyspace, ReplicaChange replicaChange, NodeId gaining) {
        var received = new ArrayList<TokenRange>();
        for (var streamed : change.streamed().getOrDefault(keyspace.name(), List.of())) {
            var transfer = streamed.transfer();
            if (transfer.to().equals(gaining)
                    && wasPlannedFor(
                            streamed,
                            keyspace,
                            replicaChange,
                            change.placement().node())) {
                received.add(transfer.range());
            }
        }
        return replicaChange.range().subtract(received).isEmpty();
    }

    /**
     * Returns whether a transfer was planned with the current definition of the keyspace, and with a ring view that included
     * all of the range's current old and new replicas.
     */
    private static boolean wasPlannedFor(
            CompletedTransfer streamed, Keyspace keyspace, ReplicaChange replicaChange, NodeId mover) {
        var view = streamed.planned().view();
        var replication = keyspace.replication();
        // The transfer's own end token is used, because the planning view may have split the range into several parts.
        var end = streamed.transfer().range().right();
        return streamed.planned().keyspaces().contains(keyspace)
                && replication.replicas(view.ring(), end).containsAll(replicaChange.before())
                && replication.replicas(ringAfterChange(view, mover), end).containsAll(replicaChange.after());
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.OperationProgressed progress) {
            ring.find(progress.node()).flatMap(ring::peekState).ifPresent(state -> onOperation(progress, state));
        }
    }

    /** Handles an event of an operation, whose node has the given state. */
    private void onOperation(Node.OperationProgressed progress, Node.State state) {
        var node = progress.node();
        var change = progress.request().statuses().isEmpty()
                ? null
                : pendingChanges.get(progress.request().node());
        if (hasForked) {
            return;
        }
        if (progress.event() instanceof Operation.Step) {
            refusedGenerations.remove(node);
            knowledgeAtLastStep.put(node, state.knowledge());
        } else if (progress.event() instanceof Operation.Ended ended) {
            onEnded(progress.request(), ended.outcome(), state);
        } else if (progress.event() instanceof Operation.Streaming streaming && change != null) {
            onStreaming(node, streaming, change, state);
        }
    }

    /** Checks that the peer of a new session knows the change, and records the transfers of a session that has ended. */
    private void onStreaming(NodeId node, Operation.Streaming streaming, Change change, Node.State state) {
        if (streaming.event() instanceof RangeStreamer.Prepared session
                && !change.placement().isSwitching()) {
            boolean isPeerAware = hasConfirmed(session.peer(), node, change.epoch());
            Assertion.BOTH_ENDS_CONFIRM.check(
                    isPeerAware, "%s streams before epoch %s", session.peer(), change.epoch());
        } else if (streaming.event() instanceof RangeStreamer.SessionEnded session) {
            var planned = knowledgeAtLastStep.getOrDefault(node, state.knowledge());
            session.result()
                    .done()
                    .forEach(transfer -> change.streamed()
                            .computeIfAbsent(transfer.keyspace(), any -> new ArrayList<>())
                            .add(new CompletedTransfer(transfer, planned)));
        }
    }

    /** Records a refused or failed operation, and checks the postconditions of a completed one. */
    private void onEnded(Request request, Operation.Outcome outcome, Node.State state) {
        var node = state.node();
        var knowledge = state.knowledge();
        if (request instanceof Decommission && outcome instanceof Operation.Completed) {
            long hintCount = ring.coordinatorReports().pendingHints(node);
            Assertion.DECOMMISSION_LEAVES_NO_HINTS.check(hintCount == 0, "%s has %s hints", node, hintCount);
        }
        if (outcome instanceof Operation.Refused) {
            refusedGenerations.put(node, state.record().generation());
        } else if (outcome instanceof Operation.Failed) {
            nodesWithFailedOperation.add(node);
        } else if (request instanceof Cleanup) {
            var epochAtStart =
                    ring.node(node).operation().map(cleanup -> topologyEpochsByTime.lowerEntry(cleanup.startedAt()));
            long epoch = epochAtStart.map(Map.Entry::getValue).orElse(0L);
            Assertion.CLEANUP_FOLLOWS_CONFIRMATION.check(
                    knowledge.topologyEpoch() >= epoch, "%s lacks epoch %s", node, epoch);
        } else if (!request.statuses().isEmpty() && !(request instanceof Drain)) {
            checkChangeIsInLog(request);
        }
    }

    private void checkChangeIsInLog(Request request) {
        if (newestEntry == null || newestView == null) {
            return;
        }
        var node = request.node();
        boolean isInRing = newestView.ring().isMember(node) && !pendingChanges.containsKey(node);
        boolean hasDeparted = !newestView.knows(node)
                || newestEntry.topology().departureOf(node, NO_EPOCH).isPresent();
        boolean isDeparture = request.statuses().stream().anyMatch(Status::hasLeft);
        Assertion.COMPLETED_CHANGE_IN_LOG.check(
                isDeparture ? hasDeparted : isInRing, "%s is not in %s", request, newestEntry);
    }
}
