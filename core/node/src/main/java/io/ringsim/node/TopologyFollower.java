package io.ringsim.node;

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
    /** How often a node is probed that has joined, but that gossip has not reported. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

    /** Signals that gossip has had time to spread the state of a node that joins or has left. */
    record GossipOverdue(NodeId node) implements MetadataLog.Event {}

    private final MetadataLog.Setup setup;
    private final RegainedRanges regained;
    private final NodeId self;
    private final LocalNodeState local;
    /** The latest gossip state of each node that is not in the view, or that gossip shows to have left. */
    private final SortedMap<NodeId, Endpoint> nonMembers = new TreeMap<>();

    /** The nodes that count as up although gossip has not said so, and whether each has yet to respond to a probe. */
    private final SortedMap<NodeId, Boolean> presumedUp = new TreeMap<>();

    private long followedEpoch;

    TopologyFollower(MetadataLog.Setup setup, RegainedRanges regained) {
        this.setup = setup;
        this.regained = regained;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.followedEpoch = local.record().metadata().epoch();
        var saved = local.record().metadata().committed();
        saved.ifPresent(entry -> local.setKnowledge(
                local.knowledge().following(entry, setup.settings().emptyView())));
    }

    @Override
    public boolean hasFollowed(long epoch) {
        return epoch <= followedEpoch;
    }

    @Override
    public RingView viewAt(ClusterMetadata entry) {
        return entry.topology().view(setup.settings().emptyView());
    }

    /** Once the log has made the node a member, only the log changes its stage and its tokens. */
    @Override
    public boolean letsOperationsSetStage() {
        var stage = local.record().stage();
        return followedEpoch < 0 || stage == Stage.NEEDS_BOOTSTRAP || stage == Stage.IN_PROGRESS;
    }

    @Override
    public List<NodeId> unrecordedDepartures(List<Endpoint> updates) {
        return List.of();
    }

    @Override
    public void onLearned(ClusterMetadata before, ClusterMetadata entry) {
        regained.onLearned(before, entry);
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
        var knowledge = before.following(entry, setup.settings().emptyView());
        if (local.mode() == Mode.DRAINED) {
            knowledge = knowledge.withView(knowledge.view().without(self));
        } else if (before.ringDiscovered()) {
            knowledge = knowledge.withUp(presumeUp(topology, before));
        }
        local.setKnowledge(knowledge.withView(knowledge.view().withGenerations(List.copyOf(nonMembers.values()))));
        var view = knowledge.view();
        nonMembers
                .values()
                .removeIf(state -> view.knows(state.node()) && !state.status().hasLeft());

        topology.departures().stream()
                .filter(departure -> departure.epoch() > previousEpoch)
                .forEach(departure -> onDeparture(departure, before.view()));
        var earlier = before.placementOf(self);
        // A placement with another incarnation belongs to a former node of this name.
        var localEndpoint = topology.placementOf(self)
                .filter(placement ->
                        placement.incarnation() == local.record().metadata().incarnation())
                .map(NodePlacement::state)
                .filter(state -> !local.mode().hasLeft()
                        && !earlier.map(NodePlacement::state).equals(Optional.of(state)));

        setup.owner().onTopology(before.view());
        localEndpoint.ifPresent(this::announce);
        if (topology.placementOf(self).isEmpty()
                && earlier.filter(this::isOwnJoin).isPresent()) {
            setup.owner().cancelOperation(LoggedChange.abortedMessage(self));
        }
    }

    /** A join can complete before gossip has reported the node. Requests would then treat a healthy replica as down. */
    private List<NodeId> presumeUp(RingTopology topology, RingKnowledge before) {
        var admitted = new ArrayList<NodeId>();
        for (var placement : topology.placements()) {
            var node = placement.node();
            var gossiped = nonMembers.get(node);
            boolean isUnheard = gossiped == null
                    || gossiped.generation() < placement.state().generation();
            if (isUnheard
                    && !node.equals(self)
                    && !before.view().knows(node)
                    && !before.up().contains(node)) {
                admitted.add(node);
                presumedUp.put(node, false);
                expectGossipAbout(node);
            }
        }

        return admitted;
    }

    private void expectGossipAbout(NodeId node) {
        setup.timers()
                .startSingleTimer(
                        new GossipOverdue(node), presumedUp.containsKey(node) ? PROBE_INTERVAL : LEFT_TIMEOUT);
    }

    private void onDeparture(Departure departure, RingView before) {
        var node = departure.node();
        if (node.equals(self) || !before.knows(node) || local.knowledge().view().knows(node)) {
            return;
        }
        if (departure.reason() == Departure.Reason.REPLACED) {
            setup.owner().tellMembership(new Membership.Evict(node));
        } else if (nonMembers.get(node) == null) {
            var state = new Endpoint(
                    node,
                    before.location(node),
                    before.generation(node),
                    0,
                    Status.NORMAL,
                    List.of(),
                    List.of(),
                    "",
                    0);
            nonMembers.put(node, state);
            if (isLingering(state)) {
                expectGossipAbout(node);
            }
        }
    }

    /** Updates the node's stage and tokens for an entry before that is saved, so that a restart never finds them behind. */
    @Override
    public void beforeLearning(ClusterMetadata entry) {
        if (local.record().stage() != Stage.REMOVED && local.record().stage() != Stage.DECOMMISSIONED) {
            checkArrival(entry.topology());
            checkDeparture(entry);
        }
    }

    private void checkArrival(RingTopology topology) {
        var record = local.record();
        topology.placementOf(self)
                .filter(placement -> placement.status() == Status.NORMAL
                        && placement.incarnation() == record.metadata().incarnation())
                .map(placement -> placement.state().tokens())
                .filter(tokens -> !record.isMember() || !tokens.equals(record.tokens()))
                .ifPresent(tokens -> local.save(
                        record.with(Stage.COMPLETED).withTokens(tokens).withDone(List.of())));
    }

    private void checkDeparture(ClusterMetadata entry) {
        var record = local.record();
        boolean hasData =
                record.metadata().committed().isPresent() && (record.isMember() || record.stage() == Stage.IN_PROGRESS);
        if (!hasData) {
            return;
        }
        var departure = entry.topology().departureOf(self, record.metadata().epoch());
        boolean isRemoved = entry.topology()
                .placementOf(self)
                .filter(placement -> placement.status() == Status.REMOVING
                        || (record.isMember()
                                && placement.incarnation() != record.metadata().incarnation()))
                .isPresent();
        if (departure
                .filter(recorded -> recorded.reason() == Departure.Reason.DECOMMISSIONED)
                .isPresent()) {
            setup.owner().onDecommissioned();
        } else if (departure.isPresent() || isRemoved) {
            setup.owner().onRemoved();
        }
    }

    /** Announces a change of this process, or its end. A node that is starting or draining announces its own status. */
    private void announce(Endpoint endpoint) {
        boolean isCurrent = endpoint.status() == Status.NORMAL || endpoint.generation() == local.startGeneration();
        if (isCurrent && local.knowledge().ringDiscovered() && local.mode() != Mode.DRAINING) {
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
        var knowledge = local.knowledge();
        if (followedEpoch < 0) {
            return;
        }
        if (event instanceof Membership.EndpointsChanged changed) {
            for (var state : changed.endpoints()) {
                if (!knowledge.view().knows(state.node()) || state.status().hasLeft()) {
                    nonMembers.put(state.node(), state);
                    if (isLingering(state)) {
                        expectGossipAbout(state.node());
                    }
                } else {
                    nonMembers.remove(state.node());
                }
            }
        } else if (event instanceof Membership.EndpointRemoved evicted) {
            nonMembers.remove(evicted.node());
        } else if (event instanceof Membership.PeersUp up) {
            presumedUp.keySet().removeIf(up.peers()::contains);
        }
    }

    /** Returns whether this node votes, and gossip still shows a node as a member that the log has removed. */
    private boolean isLingering(Endpoint state) {
        return !state.status().hasLeft()
                && !state.node().equals(self)
                && local.record().metadata().isVoter(self)
                && local.knowledge().hasDeparted(state.node(), state.metadataEpoch());
    }

    @Override
    public void onReached(NodeId node) {
        if (local.knowledge().view().knows(node)) {
            presumedUp.replace(node, false);
        }
    }

    /** Corrects what gossip has failed to say, so that liveness and status pages agree with the log. */
    @Override
    public void on(GossipOverdue overdue) {
        var node = overdue.node();
        if (presumedUp.replace(node, false, true)) {
            setup.send(node, new MetadataMessage.Await(0, Optional.empty()));
            expectGossipAbout(node);
        } else if (presumedUp.remove(node, true)) {
            setup.owner().onMembership(new Membership.PeersDown(List.of(node)));
        }
        var state = nonMembers.get(node);
        if (state != null && isLingering(state) && !local.mode().hasLeft()) {
            setup.owner().tellMembership(new Membership.AnnounceRemoval(node, state.generation() + 1, Status.REMOVED));
        }
    }
}
