package io.ringsim.node;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.ClusterMetadata.Successor;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the metadata log and the ring's membership consistent with each other, on the node's actor.
 *
 * <p>From the log to the ring: a removed node leaves the node's view, and its gossip states are ignored from then on. From
 * the ring to the log: a member volunteers when it would improve the group of voters, and voters record the departures and
 * decide the proposals that a crashed node left unfinished.
 */
final class MembershipRecords {
    /** How long a voter leaves unfinished work to the node that began it. Each further voter waits a second longer. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

    /** The mean time between two volunteers for one vacancy, whatever the size of the ring. */
    private static final int VOLUNTEER_SPACING_MILLIS = 50;

    /** The limit of the doubling delay between failed attempts, in doublings of one second. */
    private static final int BACKOFF_DOUBLINGS_MAX = 6;

    enum Timer implements MetadataLog.Event {
        PROPOSE,
        ANNOUNCE_REMOVALS
    }

    private record Candidacy(long epoch, Set<NodeId> leaving, ClusterMetadata result) {}

    /** A departure that gossip shows. The epoch is the last one that the node, or its successor, announced. */
    private record Gossiped(long epoch, Optional<Successor> successor) {}

    private final MetadataLog.Setup setup;
    private final NodeId self;
    private final LocalNodeState local;
    private final MetadataProposer proposer;

    /** The nodes that gossip shows to have left. */
    private final SortedMap<NodeId, Gossiped> departed = new TreeMap<>();

    /** The removed nodes that gossip still shows as members, each with its generation. */
    private final SortedMap<NodeId, Integer> lingering = new TreeMap<>();

    private @Nullable Candidacy candidacy;
    private boolean isProposing;
    private int attempts;

    MembershipRecords(MetadataLog.Setup setup, MetadataProposer proposer) {
        this.setup = setup;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.proposer = proposer;
    }

    private SavedMetadata state() {
        return local.record().metadata();
    }

    /** Returns the event without the states that would undo a removal or replacement. Notes the nodes that have left. */
    Membership.EndpointsChanged admitted(Membership.EndpointsChanged event) {
        var ignored = new ArrayList<Endpoint>(0);
        var entry = state().committed().orElse(null);
        var replacing = local.knowledge().view().replacing();
        for (var endpoint : event.endpoints()) {
            var node = endpoint.node();
            if (endpoint.status().hasLeft()) {
                departed.put(node, new Gossiped(endpoint.metadataEpoch(), Optional.empty()));
            } else if (entry != null && !node.equals(self) && entry.hasRemoved(node, endpoint.metadataEpoch())) {
                ignored.add(endpoint);
                linger(node, endpoint.generation());
                continue;
            } else if (entry != null
                    && endpoint.status().isBootstrapping()
                    && entry.hasSuccessor(node, endpoint.metadataEpoch())) {
                ignored.add(endpoint);
            } else if (endpoint.status() == Status.NORMAL && replacing.containsKey(node)) {
                var successor = new Successor(node, endpoint.location());
                departed.put(replacing.get(node), new Gossiped(endpoint.metadataEpoch(), Optional.of(successor)));
            }
            lingering.remove(node);
        }
        return ignored.isEmpty()
                ? event
                : new Membership.EndpointsChanged(event.endpoints().stream()
                        .filter(each -> !ignored.contains(each))
                        .toList());
    }

    /**
     * Returns whether a node stays in the view when gossip evicts it. The eviction of a replaced member can overtake the
     * state of its successor, so a member keeps its tokens until that state or the log's entry arrives.
     */
    boolean outlastsEviction(NodeId node) {
        return setup.settings().operations().removalByMajority()
                && local.knowledge().view().ring().isMember(node);
    }

    /**
     * Removes the nodes that a new entry lists as removed from the node's view. The entry can arrive before any gossip
     * about a successor, so the successor takes over the tokens here: they never pass to a node without their data.
     *
     * @param epochOf the latest epoch that a node is known to have
     */
    void dropDeparted(ClusterMetadata entry, Function<NodeId, Long> epochOf) {
        for (var departure : entry.removed()) {
            var node = departure.node();
            var view = local.knowledge().view();
            if (departure.epoch() <= epochOf.apply(node) || node.equals(self) || !view.knows(node)) {
                continue;
            }
            var states = new ArrayList<Endpoint>(2);
            states.add(impliedState(node, view.location(node), Status.REMOVED, List.of()));
            departure
                    .successor()
                    .filter(next -> view.ring().isMember(node) && !view.ring().isMember(next.node()))
                    .filter(next -> !next.node().equals(self) && departure.epoch() > epochOf.apply(next.node()))
                    .ifPresent(next -> states.add(impliedState(
                            next.node(),
                            next.location(),
                            Status.NORMAL,
                            view.ring().tokensOf(node))));
            setup.owner().onMembership(new Membership.EndpointsChanged(states));
            if (departure.successor().isPresent()) {
                setup.owner().evict(node);
            } else {
                linger(node, view.generation(node));
            }
        }
    }

    private Endpoint impliedState(NodeId node, Location location, Status status, List<Token> tokens) {
        int generation = local.knowledge().view().generation(node);
        return new Endpoint(node, location, generation, 0, status, tokens, List.of(), local.schemaVersion(), 0);
    }

    private void linger(NodeId node, int generation) {
        lingering.put(node, generation);
        if (state().isVoter(self) && !setup.timers().isTimerActive(Timer.ANNOUNCE_REMOVALS)) {
            setup.timers()
                    .startSingleTimer(
                            Timer.ANNOUNCE_REMOVALS,
                            setup.settings().operations().ringDelay());
        }
    }

    void onMembership(Membership.Event event) {
        boolean matters = event instanceof Membership.PeersUp
                || (event instanceof Membership.EndpointsChanged changed
                        && changed.endpoints().stream()
                                .anyMatch(each -> each.status() != Status.NORMAL
                                        || each.node().equals(self)
                                        || !departed.isEmpty()));
        if (matters) {
            review();
        }
    }

    /** Schedules a proposal if this node has one to make. */
    void review() {
        if (isProposing || setup.timers().isTimerActive(Timer.PROPOSE)) {
            return;
        }
        if (!hasWork()) {
            attempts = 0;
            return;
        }
        var backoff =
                attempts == 0 ? Duration.ZERO : Duration.ofSeconds(1L << Math.min(attempts - 1, BACKOFF_DOUBLINGS_MAX));
        setup.timers().startSingleTimer(Timer.PROPOSE, delay().plus(backoff));
    }

    private Duration delay() {
        if (departed.containsKey(self)) {
            return Duration.ZERO;
        }
        int rank = state().committed().orElseThrow().voterNames().indexOf(self);
        if (state().isVoter(self)) {
            return GRACE_PERIOD.plusSeconds(rank);
        }
        var random = Randomness.of(setup.context().getSystem(), "volunteer " + self + " " + state().epoch());
        int members = local.knowledge().view().ring().nodes().size();
        return Duration.ofMillis(random.nextInt(1 + members * VOLUNTEER_SPACING_MILLIS));
    }

    private boolean hasWork() {
        var entry = state().committed().orElse(null);
        if (entry == null || local.mode() == Mode.DRAINED) {
            return false;
        }
        departed.entrySet()
                .removeIf(left -> local.knowledge().view().knows(left.getKey())
                        || isRecorded(entry, left.getKey(), left.getValue().epoch()));
        return (state().vote().accepted().isPresent() || !corrected(entry).equals(entry))
                && entry.hasMajority(local.knowledge().alive(self).or(voter -> departed.containsKey(voter)));
    }

    private boolean isRecorded(ClusterMetadata entry, NodeId node, long epochOfNode) {
        return setup.settings().operations().removalByMajority()
                ? entry.hasRemoved(node, epochOfNode)
                : !entry.voterNames().contains(node);
    }

    /** Returns the entry with the departures that it lacks, if this node votes, and otherwise with this node as a voter. */
    private ClusterMetadata corrected(ClusterMetadata entry) {
        if (!state().isVoter(self)) {
            if (local.mode() != Mode.NORMAL) {
                return entry;
            }
            var joined = withSelf(entry);
            return joined.hasMajority(local.knowledge().alive(self)) ? joined : entry;
        }
        var next = entry;
        for (var left : departed.entrySet()) {
            var node = left.getKey();
            if (!local.knowledge().view().knows(node)
                    && !isRecorded(entry, node, left.getValue().epoch())) {
                next = setup.settings().operations().removalByMajority()
                        ? next.withDeparture(node, left.getValue().successor())
                        : next.withoutVoter(node);
            }
        }
        return next;
    }

    /** Remembers the last result, because each node of a large ring asks for every peer that comes up. */
    private ClusterMetadata withSelf(ClusterMetadata entry) {
        var leaving = local.knowledge().view().leaving();
        if (candidacy == null
                || candidacy.epoch() != entry.epoch()
                || !candidacy.leaving().equals(leaving)) {
            candidacy = new Candidacy(entry.epoch(), leaving, entry.withCandidate(setup.asVoter(), leaving));
        }
        return candidacy.result();
    }

    void on(Timer timer) {
        if (timer == Timer.ANNOUNCE_REMOVALS) {
            announceRemovals();
        } else if (hasWork()) {
            isProposing = true;
            long epoch = state().epoch();
            proposer.propose(this::corrected, state().vote().accepted().isPresent(), () -> {
                isProposing = false;
                attempts = state().epoch() > epoch ? 0 : attempts + 1;
                review();
            });
        }
    }

    /** Repeats the removals that gossip has forgotten or never received, so that status pages agree with the log. */
    private void announceRemovals() {
        lingering.forEach((node, generation) -> {
            if (!local.knowledge().view().knows(node) && !local.mode().hasLeft()) {
                setup.owner().announceRemoval(new Membership.AnnounceRemoval(node, generation + 1, Status.REMOVED));
            }
        });
        lingering.clear();
    }
}
