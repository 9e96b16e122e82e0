package io.ringsim.node.log;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.RingTopology;
import io.ringsim.metadata.RingTopology.Departure;
import io.ringsim.metadata.RingTopology.NodePlacement;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.logged.LoggedChange;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Derives a node's view of the ring, its own stage and what it announces from the metadata log. Information flows in this
 * direction only: gossip adds liveness and generations, but never a member or a token. Runs on the node's actor.
 */
final class TopologyFollower implements TopologySource {
    /** How long gossip may take to report that a node has left. */
    private static final Duration LEFT_TIMEOUT = Duration.ofSeconds(30);
    /** The interval between probes of a node that the log has admitted, but that gossip has not reported yet. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

    /** Signals that gossip has had time to spread the state of a node that joins or has left. */
    record GossipOverdue(NodeId node) implements MetadataLog.Event {}

    private enum ProbeState {
        IDLE,
        UNANSWERED
    }

    private final MetadataLog.Setup setup;
    private final RegainedRanges regainedRanges;
    private final NodeId self;
    private final MetadataLog.Local local;
    /** The latest gossip state of each node that is not in the view, or that gossip shows to have left. */
    private final SortedMap<NodeId, Endpoint> nonMembers = new TreeMap<>();

    /** The nodes that count as up although gossip has not said so, and whether each has yet to respond to a probe. */
    private final SortedMap<NodeId, ProbeState> presumedUp = new TreeMap<>();

    /** The epoch of the last entry that the view reflects; negative while the node has no entry. */
    private long followedEpoch;

    TopologyFollower(MetadataLog.Setup setup, RegainedRanges regainedRanges) {
        this.setup = setup;
        this.regainedRanges = regainedRanges;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.followedEpoch = local.metadata().epoch();
        var saved = local.metadata().committed();
        saved.ifPresent(entry -> local.setKnowledge(
                local.knowledge().withEntry(entry, setup.settings().emptyView())));
    }

    @Override
    public boolean hasFollowed(long epoch) {
        return epoch <= followedEpoch;
    }

    /** Once the log has made the node a member, only the log changes its stage and its tokens. */
    @Override
    public boolean letsOperationsSetStage() {
        var stage = local.record().stage();
        return followedEpoch < 0 || stage == Stage.NEEDS_BOOTSTRAP || stage == Stage.IN_PROGRESS;
    }

    @Override
    public List<NodeId> trackUnrecordedDepartures(Membership.Event event) {
        return List.of();
    }

    @Override
    public void onLearned(ClusterMetadata before, ClusterMetadata entry) {
        regainedRanges.onLearned(before, entry);
    }

    /** Makes the node use the topology of an entry whose tables it has, unless it already uses a later one. */
    @Override
    public void follow(ClusterMetadata entry) {
        var before = local.knowledge();
        if (entry.epoch() <= followedEpoch) {
            return;
        }
        long previousEpoch = followedEpoch;
        followedEpoch = entry.epoch();
        var topology = entry.topology();
        if (before.topologyEpoch() == topology.epoch()) {
            return;
        }
        updateKnowledge(entry, before);
        for (var departure : topology.departures()) {
            if (departure.epoch() > previousEpoch) {
                onDeparture(departure, before.view());
            }
        }

        var earlierPlacement = before.placementOf(self);
        var changedState = changedLocalState(topology, earlierPlacement);
        setup.owner().onTopology(before.view());
        changedState.ifPresent(this::maybeAnnounce);
        boolean isJoinAborted = topology.placementOf(self).isEmpty()
                && earlierPlacement.filter(this::isOwnJoin).isPresent();
        if (isJoinAborted) {
            setup.owner().cancelOperation(LoggedChange.abortedIn(topology, self));
        }
    }

    private void updateKnowledge(ClusterMetadata entry, RingKnowledge before) {
        var knowledge = before.withEntry(entry, setup.settings().emptyView());
        if (local.isDrained()) {
            knowledge = knowledge.withView(knowledge.view().without(self));
        } else if (before.ringDiscovered()) {
            knowledge = knowledge.withUp(presumeUp(entry.topology(), before));
        }
        var view = knowledge.view();
        local.setKnowledge(knowledge.withView(view.withGenerations(List.copyOf(nonMembers.values()))));
        nonMembers
                .values()
                .removeIf(state -> view.knows(state.node()) && !state.status().hasLeft());
    }

    /** Returns this node's state in the topology, if it differs from the earlier placement and the node has not left. */
    private Optional<Endpoint> changedLocalState(RingTopology topology, Optional<NodePlacement> earlierPlacement) {
        if (local.hasLeft()) {
            return Optional.empty();
        }
        var state = topology.placementOf(self).filter(this::isOfThisIncarnation).map(NodePlacement::state);
        return state.equals(earlierPlacement.map(NodePlacement::state)) ? Optional.empty() : state;
    }

    /** A placement with another incarnation belongs to a former node of this name. */
    private boolean isOfThisIncarnation(NodePlacement placement) {
        return placement.incarnation() == local.metadata().incarnation();
    }

    /**
     * Presumes that the new nodes of a topology are up if gossip has not reported them yet, and starts to probe them. A
     * join can complete before gossip reports the node, and requests would otherwise treat a healthy replica as down.
     *
     * @return the nodes that are newly presumed up
     */
    private List<NodeId> presumeUp(RingTopology topology, RingKnowledge before) {
        var admitted = new ArrayList<NodeId>();
        for (var placement : topology.placements()) {
            var node = placement.node();
            var gossiped = nonMembers.get(node);
            boolean lacksGossip = gossiped == null
                    || gossiped.generation() < placement.state().generation();
            boolean isNewPeer = !node.equals(self)
                    && !before.view().knows(node)
                    && !before.up().contains(node);
            if (lacksGossip && isNewPeer) {
                admitted.add(node);
                presumedUp.put(node, ProbeState.IDLE);
                expectGossipAbout(node);
            }
        }

        return admitted;
    }

    private void expectGossipAbout(NodeId node) {
        setup.mailbox()
                .startSingleTimer(
                        new GossipOverdue(node), presumedUp.containsKey(node) ? PROBE_INTERVAL : LEFT_TIMEOUT);
    }

    private void onDeparture(Departure departure, RingView before) {
        var node = departure.node();
        boolean hasLeftView = before.knows(node) && !local.knowledge().view().knows(node);
        if (node.equals(self) || !hasLeftView) {
            return;
        }
        if (departure.reason() == Departure.Reason.REPLACED) {
            setup.owner().tellMembership(new Membership.Evict(node));
        } else if (nonMembers.get(node) == null) {
            var state = assumedGossipState(node, before);
            nonMembers.put(node, state);
            if (isLingering(state)) {
                expectGossipAbout(node);
            }
        }
    }

    /** Returns a placeholder for the gossip state of a former member, which gossip presumably still shows as NORMAL. */
    private static Endpoint assumedGossipState(NodeId node, RingView view) {
        return new Endpoint(
                node,
                view.location(node),
                view.generation(node),
                /* version= */ 0,
                Status.NORMAL,
                /* tokens= */ List.of(),
                /* movingTo= */ List.of(),
                /* schema= */ "",
                /* load= */ 0);
    }

    /**
     * Saves the stage and tokens that an entry gives to this node. They are saved before the entry, so that a restart
     * never finds them older than the entry.
     */
    @Override
    public void beforeLearning(ClusterMetadata entry) {
        if (local.record().stage() != Stage.REMOVED && local.record().stage() != Stage.DECOMMISSIONED) {
            maybeSaveArrival(entry.topology());
            maybeLeaveRing(entry);
        }
    }

    /** Saves the node as a member with its new tokens, if the topology has completed its join or move. */
    private void maybeSaveArrival(RingTopology topology) {
        var record = local.record();
        var placement =
                topology.placementOf(self).filter(this::isOfThisIncarnation).orElse(null);
        if (placement == null || placement.status() != Status.NORMAL) {
            return;
        }
        var tokens = placement.state().tokens();
        if (!record.isMember() || !tokens.equals(record.tokens())) {
            local.save(record.with(Stage.COMPLETED).withTokens(tokens).withDone(List.of()));
        }
    }

    /** Takes the node out of the ring if the entry decommissions, removes or replaces it. */
    private void maybeLeaveRing(ClusterMetadata entry) {
        var record = local.record();
        boolean hasData =
                record.metadata().committed().isPresent() && (record.isMember() || record.stage() == Stage.IN_PROGRESS);
        if (!hasData) {
            return;
        }
        var departure = entry.topology().departureOf(self, record.metadata().epoch());
        boolean isRemoved = entry.topology()
                .placementOf(self)
                .filter(placement ->
                        placement.status() == Status.REMOVING || (record.isMember() && !isOfThisIncarnation(placement)))
                .isPresent();
        if (departure.isPresent() && departure.get().reason() == Departure.Reason.DECOMMISSIONED) {
            setup.owner().onDecommissioned();
        } else if (departure.isPresent() || isRemoved) {
            setup.owner().onRemoved();
        }
    }

    /**
     * Announces this node's state from the log, if that state is NORMAL or belongs to a change that this process began.
     * Nothing is announced while the node is starting or draining, because those steps announce a status themselves.
     */
    private void maybeAnnounce(Endpoint endpoint) {
        boolean isAboutThisProcess =
                endpoint.status() == Status.NORMAL || endpoint.generation() == local.startGeneration();
        if (isAboutThisProcess && local.knowledge().ringDiscovered() && !local.isDraining()) {
            setup.owner()
                    .announce(new Membership.Announce(
                            endpoint.status(), endpoint.tokens(), endpoint.movingTo(), endpoint.replaces()));
        }
    }

    private boolean isOwnJoin(NodePlacement placement) {
        return placement.status().isBootstrapping() && placement.state().generation() == local.startGeneration();
    }

    @Override
    public void onMembership(Membership.Event event) {
        if (followedEpoch < 0) {
            return;
        }
        if (event instanceof Membership.EndpointsChanged changed) {
            changed.endpoints().forEach(this::onGossipState);
        } else if (event instanceof Membership.EndpointRemoved evicted) {
            nonMembers.remove(evicted.node());
        } else if (event instanceof Membership.PeersUp up) {
            presumedUp.keySet().removeIf(up.peers()::contains);
        }
    }

    private void onGossipState(Endpoint state) {
        if (local.knowledge().view().knows(state.node()) && !state.status().hasLeft()) {
            nonMembers.remove(state.node());
            return;
        }
        nonMembers.put(state.node(), state);
        if (isLingering(state)) {
            expectGossipAbout(state.node());
        }
    }

    /** Returns whether this node votes, and gossip still shows a node as a member that the log has removed. */
    private boolean isLingering(Endpoint state) {
        return !state.status().hasLeft()
                && !state.node().equals(self)
                && local.metadata().isVoter(self)
                && local.knowledge().hasDeparted(state.node(), state.metadataEpoch());
    }

    @Override
    public void onReached(NodeId node) {
        if (local.knowledge().view().knows(node)) {
            presumedUp.replace(node, ProbeState.IDLE);
        }
    }

    /**
     * Handles a node about which gossip still disagrees with the log. A node that is only presumed up is probed, and is
     * marked down if the previous probe went unanswered. A departed node that gossip shows as a member is announced as
     * removed.
     */
    @Override
    public void onGossipOverdue(GossipOverdue overdue) {
        var node = overdue.node();
        var probe = presumedUp.get(node);
        if (probe == ProbeState.IDLE) {
            presumedUp.put(node, ProbeState.UNANSWERED);
            // Waiting for epoch 0 serves as a ping.
            setup.send(node, new MetadataMessage.Await(/* epoch= */ 0, /* planned= */ Optional.empty()));
            expectGossipAbout(node);
        } else if (probe == ProbeState.UNANSWERED) {
            presumedUp.remove(node);
            setup.owner().onMembership(new Membership.PeersDown(List.of(node)));
        }
        var state = nonMembers.get(node);
        if (state != null && isLingering(state) && !local.hasLeft()) {
            setup.owner().tellMembership(new Membership.AnnounceRemoval(node, state.generation() + 1, Status.REMOVED));
        }
    }
}
