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
 * Follows each topology change through the entries of the log, and asserts that its barriers and its streams have preceded
 * its next step. After a fork or a recovery, the log has no single order, and nothing more is asserted.
 */
final class ChangeAssertions implements RingObserver {
    /** A completed transfer, with the state of its operation's node when the streaming began. */
    private record CompletedTransfer(Transfer transfer, RingKnowledge planned) {}

    /**
     * A change that has started.
     *
     * @param epoch the entry of its latest step
     * @param keyspaces the keyspaces that have existed since the start
     */
    private record Change(
            NodePlacement placement, long epoch, Set<String> keyspaces, List<CompletedTransfer> streamed) {}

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

    /** The nodes with a failed operation, whose entry may be chosen at any later time. */
    private final Set<NodeId> nodesWithFailedOperation = new TreeSet<>();

    /** The epoch of the ring's topology from each time on. */
    private final NavigableMap<Duration, Long> epochs = new TreeMap<>();

    private @Nullable ClusterMetadata newest;
    private @Nullable RingView newestView;

    /** The epoch of the latest entry that changed the version of the ring. */
    private long versionEpoch;

    private boolean hasForked;

    ChangeAssertions(RingInspector ring, boolean isStrict) {
        this.ring = ring;
        this.isStrict = isStrict;
    }

    /** Notes a response to a barrier. {@link LogAssertions} asserts that the replica has fsynced the epoch. */
    void onConfirmed(NodeId replica, NodeId mover, long epoch) {
        confirmedEpochs.merge(new BarrierPeers(replica, mover), epoch, Math::max);
    }

    /** The network does not show the messages of a node to itself. */
    private boolean hasConfirmed(NodeId replica, NodeId mover, long epoch) {
        return replica.equals(mover) || confirmedEpochs.getOrDefault(new BarrierPeers(replica, mover), -1L) >= epoch;
    }

    void onChosen(ClusterMetadata entry, RingView view) {
        var base = newest;
        var baseView = newestView;
        newest = entry;
        newestView = view;
        hasForked |= base != null && entry.epoch() != base.epoch() + 1;
        if (base == null || baseView == null || hasForked) {
            return;
        }

        epochs.put(ring.now(), entry.topology().epoch());
        var keyspaces = entry.keyspaces().stream().map(Keyspace::name).toList();
        for (var change : List.copyOf(pendingChanges.values())) {
            advance(change, base, baseView, entry);
            change.keyspaces().retainAll(keyspaces);
        }
        if (changesRing(base, entry)) {
            versionEpoch = entry.epoch();
        }
        addStartedChanges(base, entry, keyspaces);
    }

    private static boolean changesRing(ClusterMetadata base, ClusterMetadata entry) {
        return entry.topology().version() != base.topology().version();
    }

    /** Checks and records the step that an entry takes in a pending change, if it takes one. */
    private void advance(Change change, ClusterMetadata base, RingView baseView, ClusterMetadata entry) {
        var node = change.placement().node();
        var next = entry.topology()
                .placementOf(node)
                .filter(placement -> placement.state().equals(change.placement().state()));
        if (next.isEmpty()) {
            boolean isFinished = changesRing(base, entry) && !isRemoved(entry, node);
            if (isFinished) {
                checkStep(change, base, baseView, entry);
            }
            pendingChanges.remove(node);
        } else if (!next.get().equals(change.placement())) {
            checkStep(change, base, baseView, entry);
            pendingChanges.put(node, new Change(next.get(), entry.epoch(), change.keyspaces(), change.streamed()));
        }
    }

    private void addStartedChanges(ClusterMetadata base, ClusterMetadata entry, List<String> keyspaces) {
        for (var started : entry.topology().placements()) {
            var node = started.node();
            boolean isOwnChange = started.status() != Status.NORMAL && started.status() != Status.REMOVING;
            if (isOwnChange
                    && !pendingChanges.containsKey(node)
                    && !base.topology().placements().contains(started)) {
                pendingChanges.put(
                        node, new Change(started, entry.epoch(), new TreeSet<>(keyspaces), new ArrayList<>()));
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

    /** Checks a switch or a finish. A change whose sources need not lose their ranges waits only for live nodes. */
    private void checkStep(Change change, ClusterMetadata base, RingView view, ClusterMetadata entry) {
        var node = change.placement().node();
        var status = change.placement().status();
        boolean isStrictMovement = isStrict && (status == Status.BOOT || status == Status.MOVING);
        if (status != Status.LEAVING && !isStrictMovement) {
            return;
        }
        long epoch = Math.max(change.epoch(), versionEpoch);
        for (var keyspace : base.keyspaces()) {
            if (!change.keyspaces().contains(keyspace.name())) {
                continue;
            }
            for (var moved : ReplicaChange.between(view.ring(), ringAfterChange(view, node), keyspace.replication())) {
                checkConfirmations(moved, node, epoch, entry);
                for (var gaining : moved.gaining()) {
                    boolean isStreamed = moved.before().isEmpty() || hasStreamed(change, keyspace, moved, gaining);
                    Assertion.GAINED_RANGES_ARE_STREAMED.check(
                            isStreamed, "%s lacks %s of %s at %s", gaining, moved.range(), keyspace.name(), entry);
                }
            }
        }
    }

    /** The old replicas that have not confirmed must be no majority, or must all keep the range. */
    private void checkConfirmations(ReplicaChange moved, NodeId mover, long epoch, ClusterMetadata entry) {
        var unaware = moved.before().stream()
                .filter(replica -> !hasConfirmed(replica, mover, epoch))
                .toList();
        boolean isFenced = 2 * unaware.size() <= moved.before().size() || Collections.disjoint(unaware, moved.losing());
        Assertion.OLD_REPLICAS_CONFIRM.check(
                isFenced, "%s had not confirmed epoch %s before %s", unaware, epoch, entry);
    }

    private static TokenRing ringAfterChange(RingView view, NodeId node) {
        return view.futureRings().getOrDefault(node, view.ring());
    }

    /** Returns whether a node has received a range, by transfers that were planned for its present old and new replicas. */
    private static boolean hasStreamed(Change change, Keyspace keyspace, ReplicaChange moved, NodeId gaining) {
        var received = new ArrayList<TokenRange>();
        for (var streamed : change.streamed()) {
            var transfer = streamed.transfer();
            if (transfer.to().equals(gaining) && transfer.keyspace().equals(keyspace.name())) {
                var view = streamed.planned().view();
                var end = transfer.range().right(); // the range may have had several parts in that ring
                if (streamed.planned().keyspaces().contains(keyspace)
                        && keyspace.replication().replicas(view.ring(), end).containsAll(moved.before())
                        && keyspace.replication()
                                .replicas(
                                        ringAfterChange(view, change.placement().node()), end)
                                .containsAll(moved.after())) {
                    received.add(transfer.range());
                }
            }
        }
        return moved.range().subtract(received).isEmpty();
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.OperationProgressed progress) {
            ring.find(progress.node()).flatMap(ring::peek).ifPresent(state -> onOperation(progress, state));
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
            if (streaming.event() instanceof RangeStreamer.Prepared session
                    && !change.placement().isSwitching()) {
                boolean areAware = hasConfirmed(session.peer(), node, change.epoch());
                Assertion.BOTH_ENDS_CONFIRM.check(
                        areAware, "%s streams before epoch %s", session.peer(), change.epoch());
            } else if (streaming.event() instanceof RangeStreamer.SessionEnded session) {
                var planned = knowledgeAtLastStep.getOrDefault(node, state.knowledge());
                session.result()
                        .done()
                        .forEach(transfer -> change.streamed().add(new CompletedTransfer(transfer, planned)));
            }
        }
    }

    private void onEnded(Request request, Operation.Outcome outcome, Node.State state) {
        var node = state.node();
        var knowledge = state.knowledge();
        if (request instanceof Decommission && outcome instanceof Operation.Completed) {
            long hints = ring.requests().pendingHints(node);
            Assertion.DECOMMISSION_LEAVES_NO_HINTS.check(hints == 0, "%s has %s hints", node, hints);
        }
        if (outcome instanceof Operation.Refused) {
            refusedGenerations.put(node, state.record().generation());
        } else if (outcome instanceof Operation.Failed) {
            nodesWithFailedOperation.add(node);
        } else if (request instanceof Cleanup) {
            var chosen = ring.node(node).operation().map(cleanup -> epochs.lowerEntry(cleanup.started()));
            long epoch = chosen.map(Map.Entry::getValue).orElse(0L);
            Assertion.CLEANUP_FOLLOWS_CONFIRMATION.check(
                    knowledge.topologyEpoch() >= epoch, "%s lacks epoch %s", node, epoch);
        } else if (!request.statuses().isEmpty() && !(request instanceof Drain)) {
            checkChangeIsInLog(request);
        }
    }

    private void checkChangeIsInLog(Request request) {
        if (newest == null || newestView == null) {
            return;
        }
        var node = request.node();
        boolean isInRing = newestView.ring().isMember(node) && !pendingChanges.containsKey(node);
        boolean hasDeparted = !newestView.knows(node)
                || newest.topology().departureOf(node, -1).isPresent();
        boolean isDeparture = request.statuses().stream().anyMatch(Status::hasLeft);
        Assertion.COMPLETED_CHANGE_IN_LOG.check(
                isDeparture ? hasDeparted : isInRing, "%s is not in %s", request, newest);
    }
}
