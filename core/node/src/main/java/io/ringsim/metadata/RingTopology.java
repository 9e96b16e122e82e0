package io.ringsim.metadata;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The part of a log entry that says which nodes own which tokens, and which of them are joining, leaving or moving. It
 * lists the differences from the founding, so a change costs the same in a ring of any size. Immutable.
 *
 * @param epoch the last entry that changed the topology or the replication of a keyspace; 0 if none has
 * @param version the number of times that the natural replicas of any range, or the location of a member, have changed
 * @param founders the members at the founding
 * @param placements the nodes whose place has changed since, or is changing
 * @param departures the nodes that have left for good, oldest first
 * @param endings the members that have announced their shutdown, oldest first
 * @param lostJoiners the nodes whose last join a voter has aborted
 * @param replicationChanges the keyspaces that are changing their replication, sorted by name
 */
public record RingTopology(
        long epoch,
        int version,
        List<Endpoint> founders,
        List<NodePlacement> placements,
        List<Departure> departures,
        List<Ending> endings,
        List<LostJoiner> lostJoiners,
        List<ReplicationChange> replicationChanges) {
    /**
     * The place of one node.
     *
     * @param state the node's status and tokens, with the generation of the process that asked for them
     * @param incarnation identifies the node's disk, as in {@link SavedMetadata}
     * @param isSwitching whether streaming has ended, so that reads need the new replicas too
     * @param skipsStreaming whether the change has switched without streaming
     */
    public record NodePlacement(Endpoint state, int incarnation, boolean isSwitching, boolean skipsStreaming) {
        public NodePlacement(Endpoint state, int incarnation, boolean isSwitching) {
            this(state, incarnation, isSwitching, /* skipsStreaming= */ false);
        }

        public NodeId node() {
            return state.node();
        }

        public Status status() {
            return state.status();
        }

        /** Returns whether the change can be aborted. A removal and the replacement of a lost disk can only continue. */
        public boolean isAbortable() {
            return status().isBootstrapping() || status() == Status.LEAVING || status() == Status.MOVING;
        }
    }

    /**
     * A node that left the ring for good. A new node with an empty disk may use the name again.
     *
     * @param epoch the entry that removed the node
     * @param incomplete the nodes that have gained ranges of a removed node, but have not fetched them
     */
    public record Departure(NodeId node, long epoch, Reason reason, List<NodeId> incomplete) {
        public Departure(NodeId node, long epoch, Reason reason) {
            this(node, epoch, reason, List.of());
        }

        /** The way in which a node left. */
        public enum Reason {
            DECOMMISSIONED,
            REMOVED,
            REPLACED
        }
    }

    /**
     * A member whose process has announced its shutdown.
     *
     * @param generation identifies that process
     * @param hasHandedOver whether the node has streamed its data to the other replicas, and has given up its vote
     */
    public record Ending(NodeId node, int generation, boolean hasHandedOver) {}

    /** A joining node that a voter has marked down for so long that it aborted the join. */
    public record LostJoiner(NodeId node, NodeId voter) {}

    /** Creates a topology without changes of replication. */
    public RingTopology(
            long epoch,
            int version,
            List<Endpoint> founders,
            List<NodePlacement> placements,
            List<Departure> departures,
            List<Ending> endings,
            List<LostJoiner> lostJoiners) {
        this(epoch, version, founders, placements, departures, endings, lostJoiners, List.of());
    }

    /** Creates a topology without lost joiners. */
    public RingTopology(
            long epoch,
            int version,
            List<Endpoint> founders,
            List<NodePlacement> placements,
            List<Departure> departures,
            List<Ending> endings) {
        this(epoch, version, founders, placements, departures, endings, List.of());
    }

    /** Creates a topology in which no member is ending. */
    public RingTopology(
            long epoch,
            int version,
            List<Endpoint> founders,
            List<NodePlacement> placements,
            List<Departure> departures) {
        this(epoch, version, founders, placements, departures, List.of());
    }

    public RingTopology {
        replicationChanges = List.copyOf(replicationChanges);
        lostJoiners = List.copyOf(lostJoiners);
        endings = List.copyOf(endings);
        founders = List.copyOf(founders);
        placements = List.copyOf(placements);
        departures = List.copyOf(departures);
    }

    /** Returns the view of the ring. Each node has the generation that it had when the log recorded its state. */
    public RingView view(RingView emptyView) {
        var changed = Stream.concat(
                        departures.stream().map(Departure::node),
                        placements.stream().map(NodePlacement::node))
                .toList();
        var membersFirst = placements.stream()
                .map(NodePlacement::state)
                .sorted(Comparator.comparing(state -> state.status().isBootstrapping()))
                .toList();
        return emptyView
                .withAll(founders)
                .withReplaced(changed, membersFirst)
                .withAltering(replicationChanges.stream()
                        .map(ReplicationChange::target)
                        .toList());
    }

    /** Returns the state of each node that has a place or is joining, without building the ring. */
    Stream<Endpoint> members() {
        var unchangedFounders = founders.stream()
                .filter(founder -> placementOf(founder.node()).isEmpty()
                        && departureOf(founder.node(), /* epochOfNode= */ 0).isEmpty());
        return Stream.concat(placements.stream().map(NodePlacement::state), unchangedFounders);
    }

    /** Returns whether a change has started, and has neither finished nor been aborted. */
    public boolean hasPendingChange() {
        return !replicationChanges.isEmpty()
                || placements.stream().anyMatch(placement -> placement.status() != Status.NORMAL);
    }

    public Optional<ReplicationChange> replicationChangeOf(String keyspace) {
        for (var change : replicationChanges) {
            if (change.keyspace().equals(keyspace)) {
                return Optional.of(change);
            }
        }
        return Optional.empty();
    }

    public RingTopology withReplicationChanges(List<ReplicationChange> changes) {
        return new RingTopology(epoch, version, founders, placements, departures, endings, lostJoiners, changes);
    }

    /** Returns the node's placement; empty for an unknown node, and for a founder that never changed its place. */
    public Optional<NodePlacement> placementOf(NodeId node) {
        return placements.stream()
                .filter(placement -> placement.node().equals(node))
                .findFirst();
    }

    /**
     * Returns the departure that applies to a node, if any. A departure applies only if it is later than the newest entry
     * that the node knows, because the node then still has its old data and tokens. If the node knows of the departure,
     * it is a new node that has reused the name with an empty disk.
     *
     * @param epochOfNode the epoch of the newest entry that the node knows
     */
    public Optional<Departure> departureOf(NodeId node, long epochOfNode) {
        return departures.stream()
                .filter(departure ->
                        departure.epoch() > epochOfNode && departure.node().equals(node))
                .findFirst();
    }

    /** Returns the node's announcement of its shutdown, if any. */
    public Optional<Ending> endingOf(NodeId node) {
        return endings.stream().filter(ending -> ending.node().equals(node)).findFirst();
    }

    /**
     * Returns a copy that records a member's shutdown. An update from the same process keeps its position in the list,
     * whereas an announcement from a new process is appended and replaces the node's earlier one.
     */
    public RingTopology with(Ending ending) {
        var newEndings = new ArrayList<>(endings);
        newEndings.replaceAll(earlier ->
                earlier.node().equals(ending.node()) && earlier.generation() == ending.generation() ? ending : earlier);
        if (!newEndings.contains(ending)) {
            newEndings.removeIf(earlier -> earlier.node().equals(ending.node()));
            newEndings.add(ending);
        }
        return new RingTopology(
                epoch, version, founders, placements, departures, newEndings, lostJoiners, replicationChanges);
    }

    /** Returns a copy in which the node is not ending. */
    public RingTopology withoutEnding(NodeId node) {
        var otherEndings =
                endings.stream().filter(ending -> !ending.node().equals(node)).toList();
        return new RingTopology(
                epoch, version, founders, placements, departures, otherEndings, lostJoiners, replicationChanges);
    }

    /** Returns a copy in which a change begins, or takes a step that leaves the natural replicas as they are. */
    public RingTopology with(NodePlacement placement) {
        var newPlacements = new ArrayList<>(placements);
        newPlacements.removeIf(earlier -> earlier.node().equals(placement.node()));
        newPlacements.add(placement);
        return new RingTopology(
                epoch,
                changesLocation(placement) ? version + 1 : version,
                founders,
                newPlacements,
                departures,
                endings,
                lostJoiners.stream()
                        .filter(lost -> !lost.node().equals(placement.node()))
                        .toList(),
                replicationChanges);
    }

    /** Returns whether a member replaces its lost disk in another rack. Changes that were planned with the old rack are then stale. */
    private boolean changesLocation(NodePlacement placement) {
        if (placement.status() != Status.HIBERNATE) {
            return false;
        }
        var states = Stream.concat(placements.stream().map(NodePlacement::state), founders.stream());
        var former =
                states.filter(state -> state.node().equals(placement.node())).findFirst();
        return former.isPresent()
                && !former.get().location().equals(placement.state().location());
    }

    /** Returns a copy in which a node is a NORMAL member at the tokens that it was joining with or moving to. */
    public RingTopology withArrival(NodePlacement placement) {
        var state = placement.state();
        return with(asNormal(placement, state.movingTo().isEmpty() ? state.tokens() : state.movingTo()))
                .withNextVersion();
    }

    /** Returns a copy without the node's change, if it has one that can be aborted. */
    public RingTopology withAborted(NodeId node) {
        var abortable = placementOf(node).filter(NodePlacement::isAbortable);
        if (abortable.isEmpty()) {
            return this;
        }
        var change = abortable.get();
        return change.status().isBootstrapping()
                ? withoutPlacements(placement -> placement.node().equals(node))
                : with(asNormal(change, change.state().tokens()));
    }

    /** Returns a copy without the node's join, which records the reason until the node joins again. */
    public RingTopology withAborted(LostJoiner joiner) {
        var allLost = Stream.concat(lostJoiners.stream(), Stream.of(joiner)).toList();
        return new RingTopology(epoch, version, founders, placements, departures, endings, allLost, replicationChanges)
                .withAborted(joiner.node());
    }

    private static NodePlacement asNormal(NodePlacement placement, List<Token> tokens) {
        return new NodePlacement(
                placement.state().withStatus(/* laterVersion= */ 0, Status.NORMAL, tokens, List.of()),
                placement.incarnation(),
                /* isSwitching= */ false);
    }

    /** Returns a copy without a node, and without the nodes that were still replacing it. */
    RingTopology withDeparture(Departure departure) {
        var node = departure.node();
        var newDepartures = new ArrayList<>(departures);
        // A node that an earlier removal names as incomplete may still be down.
        newDepartures.removeIf(
                earlier -> earlier.node().equals(node) && earlier.incomplete().isEmpty());
        newDepartures.add(departure);
        return new RingTopology(
                        epoch,
                        version + 1,
                        founders,
                        placements,
                        newDepartures,
                        withoutEnding(node).endings,
                        lostJoiners,
                        replicationChanges)
                .withoutPlacements(placement -> placement.node().equals(node)
                        || placement.state().replaces().contains(node));
    }

    private RingTopology withoutPlacements(Predicate<NodePlacement> isDropped) {
        return new RingTopology(
                epoch,
                version,
                founders,
                placements.stream().filter(isDropped.negate()).toList(),
                departures,
                endings,
                lostJoiners,
                replicationChanges);
    }

    RingTopology withNextVersion() {
        return new RingTopology(
                epoch, version + 1, founders, placements, departures, endings, lostJoiners, replicationChanges);
    }

    RingTopology withEpoch(long newEpoch) {
        return new RingTopology(
                newEpoch, version, founders, placements, departures, endings, lostJoiners, replicationChanges);
    }

    /** Describes how this topology differs from an earlier one. */
    List<String> changesSince(RingTopology earlier) {
        var changes = new ArrayList<String>();
        for (var placement : addedSince(earlier.placements, placements)) {
            changes.add(
                    placement.node() + " is " + placement.status() + (placement.isSwitching() ? ", reads switch" : ""));
        }
        for (var departure : addedSince(earlier.departures, departures)) {
            changes.add(departure.node() + " is " + departure.reason());
        }
        for (var ending : addedSince(earlier.endings, endings)) {
            changes.add(ending.node() + (ending.hasHandedOver() ? " has handed over" : " is ending"));
        }
        addedSince(earlier.replicationChanges, replicationChanges).forEach(change -> changes.add(change.toString()));
        for (var placement : earlier.placements) {
            var node = placement.node();
            if (placementOf(node).isEmpty() && departureOf(node, earlier.epoch).isEmpty()) {
                changes.add("aborts the join of " + node);
            }
        }
        return changes;
    }

    private static <T> List<T> addedSince(List<T> earlier, List<T> current) {
        return current.stream().filter(element -> !earlier.contains(element)).toList();
    }

    @Override
    public String toString() {
        var changing = placements.stream()
                .filter(placement -> placement.status() != Status.NORMAL)
                .map(placement -> placement.node() + " " + placement.status())
                .toList();
        return "changing " + changing + ", removed "
                + departures.stream().map(Departure::node).toList();
    }
}
