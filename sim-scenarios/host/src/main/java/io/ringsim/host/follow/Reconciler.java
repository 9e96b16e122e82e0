package io.ringsim.host.follow;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.follow.FollowStep.Abort;
import io.ringsim.host.follow.FollowStep.Exit;
import io.ringsim.host.follow.FollowStep.Operate;
import io.ringsim.host.follow.FollowStep.Wait;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.RingTopology.Ending;
import io.ringsim.metadata.RingTopology.NodePlacement;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.StreamRanges;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.RingHandover;
import io.ringsim.ring.movement.SourceChoice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Decides what one member of the application's cluster does next under {@code follow-cluster}. The decision is a pure
 * function of the metadata log, as the member's node knows it, and of the cluster's state. {@code
 * docs/design/host.md} explains why the rules are safe.
 *
 * <p>A node is <i>ending</i> once it has announced in the log that its member is shutting down. With ephemeral volumes,
 * ending nodes take turns in the order of their announcements. Each one decommissions or, if that is not possible,
 * <i>hands over</i>: it streams its data to the other replicas and gives up its vote. After half of its shutdown
 * timeout, a node no longer postpones its hand-over for the changes of other nodes, nor for an earlier node that is
 * down or has handed over. With persistent volumes, an ending node does not wait for its turn, and counts the earlier
 * ending nodes as down instead.
 *
 * <p>The <i>caretaker</i> is the first live node. It removes dead nodes and aborts their ring changes, so that a failed
 * decommission blocks no join.
 *
 * @param location the datacenter and rack of the member's node
 * @param writeTimeout the timeout of a write request
 * @param down the members and joining nodes of the ring that are down
 * @param hasMemberWithoutNode whether a member of the cluster may store data, and has no node in the ring yet
 */
public record Reconciler(
        Following following,
        Location location,
        Duration writeTimeout,
        Node.State state,
        SortedMap<NodeId, Absence> down,
        boolean hasMemberWithoutNode) {
    /** The time for which a node has been down, and whether its host is still a member of the cluster. */
    public record Absence(Duration time, boolean isInCluster) {}

    /**
     * The shutdown of this member.
     *
     * @param completed the steps that have completed since the ring or its live nodes last changed
     */
    public record Shutdown(Duration elapsed, Duration timeout, Set<FollowStep> completed) {
        /** Returns whether the remaining time is needed for the member's own hand-over. */
        boolean isLate() {
            return elapsed.multipliedBy(2).compareTo(timeout) >= 0;
        }
    }

    /** The replicas of a range, or the voters. */
    private record Group(String name, List<NodeId> nodes, int quorum) {
        boolean hasQuorum(Predicate<NodeId> isCounted) {
            return nodes.stream().filter(isCounted).count() >= quorum;
        }
    }

    /** The time for a successor that was started with the shutdown to appear, and for a crash at that moment to be detected. */
    private static final Duration HAND_OVER_DELAY = Duration.ofSeconds(10);

    /** The time that a member with a volume has for a restart, even if another node waits for it. */
    private static final Duration RESTART_TIME = Duration.ofMinutes(1);

    /** The time for a node that has just started to mark its peers up. */
    private static final Duration MARK_UP_TIME = Duration.ofSeconds(3);

    /** Returns the next step of a node that has joined the ring, or whose member is shutting down. */
    public FollowStep next(Optional<Shutdown> shutdown, boolean isRepairDue) {
        FollowStep localStep = new Wait("");
        if (shutdown.isPresent()) {
            localStep = nextShutdownStep(shutdown.get());
        } else if (isRepairDue && state.mode() == Mode.NORMAL) {
            localStep = new Operate(RepairSchedule.request(self()));
        }
        boolean mayBeDeferred = shutdown.isEmpty() || localStep instanceof Wait;
        return mayBeDeferred && isCaretaker() ? nextUpkeepStep().orElse(localStep) : localStep;
    }

    /**
     * Returns the next step of a new node. If the ring already has a member of its name, the node has lost its
     * directory, and replaces that member. Otherwise it replaces an abandoned node of its datacenter, if there is one,
     * or else joins as configured.
     */
    public FollowStep join(Request configured) {
        var view = state.knowledge().view();
        if (configured instanceof Replace) {
            return new Operate(configured);
        } else if (state.ring().isMember(self())) {
            return reclaimName();
        } else if (view.replacing().containsKey(self())) {
            return replacement(view.replacing().get(self()));
        }
        var candidates = abandonedNodes(/* isAnotherWaiting= */ true).stream()
                .filter(dead -> view.location(dead).datacenter().equals(location.datacenter())
                        && !hasStatus(dead, Status.REMOVING))
                .toList();
        for (var dead : candidates) {
            if (canReplace(dead) && (view.location(dead).equals(location) || !canSpare(dead))) {
                return replace(dead);
            }
        }
        if (!candidates.isEmpty() && !isAnotherChanging()) {
            return beginRemoval(candidates.get(0));
        }
        return state.down().isEmpty()
                ? new Operate(configured)
                : new Wait(state.down() + " are down; it continues by itself when they are back, or can be replaced");
    }

    /**
     * Returns the step that replaces the former node of this name. If this node's location rules out a replacement, the
     * step removes the former node instead, and this node bootstraps afterwards.
     */
    private FollowStep reclaimName() {
        if (state.record().metadata().committed().isEmpty()) {
            return new Wait(
                    "the ring still marks another node of this name up; stop that member, or set another ringsim.host.name");
        } else if (hasStatus(self(), Status.REMOVING)
                || state.knowledge().view().replacing().containsValue(self())) {
            return new Wait("the former node of this name is being removed or replaced");
        } else if (needsDiskOf(self())) {
            return new Wait(
                    state.down() + " are down, and may have the only copy of writes to the former node of this name");
        } else if (canReplace(self())) {
            return replacement(self());
        }
        return isAnotherChanging() ? new Wait(otherChangingNodes() + " change the ring first") : beginRemoval(self());
    }

    private boolean canReplace(NodeId dead) {
        return RangeMovement.displacement(state.ring(), state.keyspaces(), dead, location)
                .isEmpty();
    }

    /**
     * Returns the step that starts the removal of a dead member that this new node cannot replace. The new node must
     * start the removal itself, because the members do not know its location, and would wait for a replacement.
     */
    private FollowStep beginRemoval(NodeId dead) {
        var member = state.knowledge().view().members().stream()
                .filter(endpoint -> endpoint.node().equals(dead))
                .findFirst()
                .orElseThrow();
        return new FollowStep.BeginRemoval(member, state.knowledge().topologyEpoch());
    }

    /**
     * Returns the next step towards replacing a dead member. This node first aborts its own bootstrap, if it has one,
     * because two failed bootstraps would keep each other from replacing the dead node that made them fail.
     */
    private FollowStep replace(NodeId dead) {
        if (hasStatus(self(), Status.BOOT)) {
            return new Abort(self());
        }
        var changing = otherChangingNodes().stream()
                .filter(node -> !down.containsKey(node))
                .toList();
        return changing.isEmpty() ? replacement(dead) : new Wait(changing + " change the ring first");
    }

    private Operate replacement(NodeId dead) {
        return new Operate(new Replace(self(), dead, location, /* force= */ false, lostBesides(dead)));
    }

    private List<NodeId> lostBesides(NodeId dead) {
        return state.down().stream()
                .filter(node -> !node.equals(dead) && isLost(node))
                .toList();
    }

    // The shutdown of this member

    private FollowStep nextShutdownStep(Shutdown shutdown) {
        if (state.mode() == Mode.DECOMMISSIONED) {
            return firstIncomplete(List.of(new FollowStep.TransferHints()), shutdown)
                    .orElse(new Exit());
        } else if (state.mode().hasLeft()) {
            return new Exit();
        } else if (!state.record().isMember()) {
            boolean isJoining = hasStatus(self(), Status.BOOT) || hasStatus(self(), Status.BOOT_REPLACE);
            return isJoining && hasMajority() ? new Abort(self()) : new Exit();
        }
        boolean isAnnounced = ending(self())
                .filter(member -> member.generation() == state.record().generation())
                .isPresent();
        if (state.mode() != Mode.STARTING && !isAnnounced && hasMajority()) {
            return new FollowStep.Announce(self(), state.record().generation());
        } else if (!following.isEphemeral()) {
            return endKeepingData(shutdown);
        }
        return isAnnounced ? giveDataAway(shutdown) : new Wait("it has not reached a majority of the ring");
    }

    /**
     * Returns the next shutdown step with persistent volumes, where the node keeps its data and its place in the ring.
     */
    private FollowStep endKeepingData(Shutdown shutdown) {
        boolean areAllEnding = state.ring().nodes().stream()
                .allMatch(node -> node.equals(self()) || ending(node).isPresent());
        // A new member shows that the ring is to continue, and the ending nodes may never return.
        boolean isFullStop =
                areAllEnding && !hasMemberWithoutNode && state.joining().isEmpty();
        return isFullStop || state.mode() == Mode.STARTING ? new Exit() : exitUnlessNeeded(shutdown);
    }

    /**
     * Returns the next shutdown step with ephemeral volumes. The node waits for its turn, and decommissions if the ring
     * can spare it. Otherwise it waits for some time for a successor, and then hands over.
     */
    private FollowStep giveDataAway(Shutdown shutdown) {
        for (var earlier : endingBeforeSelf()) {
            if (mustWaitFor(earlier, shutdown)) {
                return new Wait(earlier + " ends first");
            }
        }

        boolean areAllUp = state.down().isEmpty();
        boolean isLeaving = hasStatus(self(), Status.LEAVING);
        boolean hasTurn = isLeaving || !isAnotherChanging();
        if (areAllUp && canSpare(self()) && hasTurn) {
            return new Operate(new Decommission(self(), /* force= */ false));
        } else if (isLeaving) {
            return new Abort(self());
        }

        var delay = Collections.min(List.of(HAND_OVER_DELAY, following.successorTimeout()));
        boolean maySoonLeave = isAnotherChanging()
                || (hasMemberWithoutNode && !hasWaited(shutdown, following.successorTimeout()))
                || !hasWaited(shutdown, delay);
        if (areAllUp && maySoonLeave && !shutdown.isLate()) {
            return new Wait("a new member may take its place");
        } else if (!state.down().stream().allMatch(this::hasSettled)) {
            return new Wait(state.down() + " have only just gone down");
        }
        return handOver(shutdown);
    }

    private boolean mustWaitFor(NodeId earlier, Shutdown shutdown) {
        boolean mayBeOvertaken = shutdown.isLate() && (down.containsKey(earlier) || hasHandedOver(earlier));
        return !isGone(earlier) && !mayBeOvertaken;
    }

    /** Returns whether a node is down, and its host has left the cluster. */
    private boolean isGone(NodeId node) {
        return !absence(node).isInCluster();
    }

    /**
     * Returns the next step of the hand-over. The node streams its ranges to the other replicas, resigns as a voter,
     * confirms that entry of the log, transfers its hints, and exits.
     */
    private FollowStep handOver(Shutdown shutdown) {
        var stream = firstIncomplete(streamsToReplicas(), shutdown);
        if (stream.isPresent()) {
            return stream.get();
        }
        var successors = otherLiveVoters();
        if (successors.isEmpty()) {
            return new Wait("no other live node can take its vote");
        } else if (!hasHandedOver(self()) || committedEntry().voterNames().contains(self())) {
            return new FollowStep.Resign(self(), state.record().generation(), successors);
        }
        var finalStep = keyspacesWithoutOtherReplica().isEmpty()
                ? exitUnlessNeeded(shutdown)
                : new Wait("it has the only live copy of data in " + keyspacesWithoutOtherReplica());
        return firstIncomplete(List.of(new FollowStep.Confirm(), new FollowStep.TransferHints()), shutdown)
                .orElse(finalStep);
    }

    /**
     * Returns the step that ends the shutdown. If a quorum depends on this node, the node waits until the successor
     * timeout, and beyond the timeout while the ring can still be expected to restore that quorum.
     */
    private FollowStep exitUnlessNeeded(Shutdown shutdown) {
        var dependentGroups = groupsThatNeedSelf();
        boolean isHelpComing = isAnotherChanging()
                || hasMemberWithoutNode
                || state.down().stream().anyMatch(this::canSpare)
                || endingBeforeSelf().stream().anyMatch(this::canSpare);
        boolean hasTimeLeft = !hasWaited(shutdown, following.successorTimeout());
        if (!dependentGroups.isEmpty() && (isHelpComing || hasTimeLeft)) {
            return new Wait(dependentGroups + " would have no quorum without it");
        }
        // A replica that has just crashed is still marked up.
        var check = new FollowStep.CheckReplicas(self(), state.ring(), state.keyspaces());
        return hasTimeLeft && !shutdown.completed().contains(check) ? check : new Exit();
    }

    /** Returns what an exit of this member at this moment would put at risk. Empty if the exit is safe. */
    public List<String> risks(Shutdown shutdown) {
        var risks = new ArrayList<String>();
        boolean isMember = state.record().isMember() && !state.mode().hasLeft();
        if (isMember && following.isEphemeral()) {
            if (firstIncomplete(streamsToReplicas(), shutdown).isPresent()) {
                risks.add("the writes that the other replicas have missed");
            }
            keyspacesWithoutOtherReplica().forEach(keyspace -> risks.add("the only live copy of data in " + keyspace));
        }
        boolean hasHints = following.isEphemeral() && (isMember || state.mode() == Mode.DECOMMISSIONED);
        if (hasHints && !shutdown.completed().contains(new FollowStep.TransferHints())) {
            risks.add("its hints");
        }
        if (isMember) {
            groupsThatNeedSelf().forEach(group -> risks.add("the quorum of " + group));
        }
        return risks;
    }

    private List<FollowStep> streamsToReplicas() {
        var streams = new LinkedHashSet<FollowStep>();
        for (var keyspace : state.keyspaces()) {
            for (var range : keyspace.replication().rangesOf(state.ring(), self())) {
                for (var replica : keyspace.replication().replicas(state.ring(), range.right())) {
                    if (isOtherAndUp(replica)) {
                        streams.add(
                                new Operate(new StreamRanges(self(), replica, keyspace.name(), List.of(), List.of())));
                    }
                }
            }
        }
        return List.copyOf(streams);
    }

    private List<String> keyspacesWithoutOtherReplica() {
        return rangesOf(self()).stream()
                .filter(range -> range.nodes().stream().noneMatch(this::isOtherAndUp))
                .map(Group::name)
                .distinct()
                .toList();
    }

    /** Returns the names of the groups that would have no quorum without this node and the nodes that end before it. */
    private List<String> groupsThatNeedSelf() {
        var groups = new ArrayList<>(rangesOf(self()));
        groups.add(new Group(
                "the metadata log",
                committedEntry().voterNames(),
                committedEntry().majority()));
        var earlier = endingBeforeSelf();
        Predicate<NodeId> stays = node -> isUp(node) && !earlier.contains(node);

        var names = new LinkedHashSet<String>();
        for (var group : groups) {
            boolean losesQuorum = group.nodes().contains(self()) && !group.hasQuorum(stays.and(this::isOtherAndUp));
            // With persistent volumes, a group that is otherwise complete cannot improve by waiting.
            boolean mayWaitingHelp =
                    following.isEphemeral() || !group.nodes().stream().allMatch(stays);
            if (losesQuorum && mayWaitingHelp) {
                names.add(group.name());
            }
        }
        return List.copyOf(names);
    }

    private static Optional<FollowStep> firstIncomplete(List<FollowStep> steps, Shutdown shutdown) {
        return steps.stream()
                .filter(step -> !shutdown.completed().contains(step))
                .findFirst();
    }

    private static boolean hasWaited(Shutdown shutdown, Duration time) {
        return shutdown.elapsed().compareTo(time) >= 0;
    }

    // Nodes that are down

    /**
     * Returns whether this node is the first live node that is not leaving. An ending node is chosen only if all are.
     */
    private boolean isCaretaker() {
        var first = liveNodes().stream()
                .filter(node -> !hasStatus(node, Status.LEAVING))
                .min(Comparator.comparing((NodeId node) -> ending(node).isPresent()));
        return state.mode() == Mode.NORMAL && first.equals(Optional.of(self()));
    }

    /** Returns the caretaker's next step: aborting the change of a node that is gone, or else removing a dead node. */
    private Optional<FollowStep> nextUpkeepStep() {
        for (var change : state.knowledge().placements()) {
            if (change.isAbortable() && isGone(change.node()) && hasSettled(change.node())) {
                return Optional.of(new Abort(change.node()));
            }
        }
        boolean isAnotherWaiting =
                liveNodes().stream().anyMatch(node -> ending(node).isPresent());
        // A removal that has begun may be waiting for another dead node, which is therefore removed first.
        return abandonedNodes(isAnotherWaiting).stream()
                .filter(dead -> hasStatus(dead, Status.REMOVING) || canSpareAfterRemovals(dead))
                .min(Comparator.comparing(dead -> hasStatus(dead, Status.REMOVING)))
                .map(dead -> new Operate(new RemoveNode(dead, /* force= */ false, lostBesides(dead))));
    }

    /** Returns a warning if nodes have been down for {@code remove-after}, and the ring cannot remove them. */
    public Optional<String> obstacle() {
        if (!isCaretaker()) {
            return Optional.empty();
        }
        var stuck = state.down().stream()
                .filter(dead -> isOverdue(dead) && !isBeingReplaced(dead))
                .filter(dead -> needsDiskOf(dead) || !canSpare(dead) || !hasMajority())
                .toList();
        if (stuck.isEmpty()) {
            return Optional.empty();
        }
        String remedy = "The replication factor needs them; start a new member for each, which replaces it";
        if (!hasMajority()) {
            remedy = "The ring has no majority; start them again with their directories, or run unsafe-recover";
        } else if (stuck.stream().anyMatch(this::needsDiskOf)) {
            remedy = "They may have writes that no live replica has; start them again with their directories";
        }
        return Optional.of(stuck + " are down, but cannot be removed. " + remedy);
    }

    /**
     * Returns the dead nodes that should be replaced or removed, in name order.
     *
     * @param isAnotherWaiting whether a new or ending node waits for the dead nodes, so that a node that is unlikely to
     *     return is abandoned before {@code remove-after}
     */
    private List<NodeId> abandonedNodes(boolean isAnotherWaiting) {
        return state.down().stream()
                .filter(this::isSafeToAbandon)
                .filter(dead -> isDueForRemoval(dead) || (isAnotherWaiting && isUnlikelyToReturn(dead)))
                .toList();
    }

    private boolean isSafeToAbandon(NodeId dead) {
        return hasSettled(dead) && !isBeingReplaced(dead) && !needsDiskOf(dead);
    }

    private boolean isDueForRemoval(NodeId dead) {
        return hasStatus(dead, Status.REMOVING) || isOverdue(dead) || isLost(dead);
    }

    private boolean isUnlikelyToReturn(NodeId dead) {
        return following.isEphemeral()
                ? isGone(dead)
                : ending(dead).isPresent() && absence(dead).time().compareTo(RESTART_TIME) >= 0;
    }

    /** Returns whether the disk of a dead node is gone for good. */
    private boolean isLost(NodeId dead) {
        boolean hasLeftCluster = isGone(dead) && (ending(dead).isPresent() || isOverdue(dead));
        boolean hasReturnedEmpty = isFormerSelf(dead) || hasStatus(dead, Status.HIBERNATE);
        return hasReturnedEmpty || (following.isEphemeral() && (hasHandedOver(dead) || hasLeftCluster));
    }

    /**
     * Returns whether a range of a dead node may have writes that exist only on dead replicas, at least one of which
     * may still return with its disk.
     */
    private boolean needsDiskOf(NodeId dead) {
        Predicate<NodeId> isWithinReach = node -> isUp(node) || hasHandedOver(node);
        var handover =
                new RingHandover(state.ring(), state.ring(), state.keyspaces(), Optional.of(dead), isWithinReach);
        return !handover.absentSources().stream().allMatch(this::isLost);
    }

    /**
     * Returns whether a node has been down for so long that every write it has acknowledged has completed or timed out.
     */
    private boolean hasSettled(NodeId dead) {
        var time = writeTimeout.plus(MARK_UP_TIME);
        return absence(dead).time().compareTo(time) >= 0;
    }

    private boolean isOverdue(NodeId dead) {
        return absence(dead).time().compareTo(following.removeAfter()) >= 0;
    }

    /** Returns the absence of a node, which is zero if the node is not down. */
    private Absence absence(NodeId node) {
        return down.getOrDefault(node, new Absence(Duration.ZERO, /* isInCluster= */ true));
    }

    // The ring

    private NodeId self() {
        return state.node();
    }

    private ClusterMetadata committedEntry() {
        return state.record().metadata().committed().orElseThrow();
    }

    /**
     * Returns whether a node is a live replica. A node that replaces its own lost disk is none until it has finished.
     */
    private boolean isUp(NodeId node) {
        return !down.containsKey(node) && !hasStatus(node, Status.HIBERNATE) && !isFormerSelf(node);
    }

    /** Returns whether the given node is the former member whose name this node has, but whose disk it lacks. */
    private boolean isFormerSelf(NodeId node) {
        return node.equals(self()) && !state.record().isMember();
    }

    private boolean isOtherAndUp(NodeId node) {
        return !node.equals(self()) && isUp(node);
    }

    private List<NodeId> liveNodes() {
        return state.ring().nodes().stream().filter(this::isUp).sorted().toList();
    }

    private List<NodeId> otherLiveVoters() {
        return committedEntry().voterNames().stream().filter(this::isOtherAndUp).toList();
    }

    private boolean hasMajority() {
        return committedEntry().hasMajority(this::isUp);
    }

    private boolean hasStatus(NodeId node, Status status) {
        return state.knowledge().placementOf(node).map(NodePlacement::status).equals(Optional.of(status));
    }

    private boolean isAnotherChanging() {
        return !otherChangingNodes().isEmpty();
    }

    private List<NodeId> otherChangingNodes() {
        return state.knowledge().placements().stream()
                .filter(change ->
                        change.status() != Status.NORMAL && !change.node().equals(self()))
                .map(NodePlacement::node)
                .toList();
    }

    private boolean isBeingReplaced(NodeId dead) {
        if (hasStatus(dead, Status.HIBERNATE) && absence(dead).isInCluster()) {
            return true;
        }
        return state.knowledge().view().replacing().entrySet().stream()
                .anyMatch(other -> other.getValue().equals(dead) && !down.containsKey(other.getKey()));
    }

    private Optional<Ending> ending(NodeId node) {
        return state.knowledge().endingOf(node);
    }

    private boolean hasHandedOver(NodeId node) {
        return ending(node).filter(Ending::hasHandedOver).isPresent();
    }

    private List<NodeId> endingBeforeSelf() {
        return committedEntry().topology().endings().stream()
                .map(Ending::node)
                .takeWhile(node -> !node.equals(self()))
                .toList();
    }

    /** Returns whether the other nodes suffice for the replication factor of every keyspace. */
    private boolean canSpare(NodeId node) {
        return canSpare(node, state.ring());
    }

    private boolean canSpareAfterRemovals(NodeId node) {
        var removed = state.ring().nodes().stream()
                .filter(other -> hasStatus(other, Status.REMOVING))
                .toList();
        return canSpare(node, state.ring().without(removed));
    }

    private boolean canSpare(NodeId node, TokenRing ring) {
        var sources = SourceChoice.relaxed(Proximity.BY_LOCATION);
        var plan = new Decommission(node, /* force= */ false).movement(RingView.of(ring), state.keyspaces(), sources);
        return !(plan instanceof Refusal);
    }

    /** Returns the replicas of each range that a node replicates, for all keyspaces. */
    private List<Group> rangesOf(NodeId node) {
        var groups = new ArrayList<Group>();
        for (var keyspace : state.keyspaces()) {
            var strategy = keyspace.replication();
            int quorum = ConsistencyLevel.QUORUM.required(strategy, state.ring(), /* datacenter= */ "");
            for (var range : strategy.rangesOf(state.ring(), node)) {
                var replicas = strategy.replicas(state.ring(), range.right());
                groups.add(new Group("keyspace " + keyspace.name(), replicas, quorum));
            }
        }
        return groups;
    }
}
