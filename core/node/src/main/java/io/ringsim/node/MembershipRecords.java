package io.ringsim.node;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.RingFormat;
import io.ringsim.metadata.RingTopology.Ending;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the entries that no operation asks for, on the node's actor. A member volunteers when it would improve the group
 * of voters. A restarted node aborts the topology change that it had begun, and deletes the announcement of its shutdown. Voters abort the join of a node that stays down,
 * and decide the proposals that a crashed node left unfinished. A member of another release records the format that it
 * understands.
 */
final class MembershipRecords {
    /** How long a voter leaves unfinished work to the node that began it. Each further voter waits a second longer. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

    /** The mean time between two volunteers for one vacancy, whatever the size of the ring. */
    private static final int VOLUNTEER_SPACING_MILLIS = 50;

    /** The limit of the doubling delay between failed attempts, in doublings of one second. */
    private static final int BACKOFF_DOUBLINGS_MAX = 6;

    /** How long a joining node may be down before its join is aborted, as Cassandra 4.1 evicts it. */
    private static final Duration JOINER_TIMEOUT = Duration.ofSeconds(60);

    enum Timer implements MetadataLog.Event {
        PROPOSE
    }

    record JoinerTimedOut(NodeId node) implements MetadataLog.Event {}

    private record Candidacy(long epoch, Set<NodeId> leaving, ClusterMetadata result) {}

    private final MetadataLog.Setup setup;
    private final TopologySource topology;
    private final NodeId self;
    private final LocalNodeState local;
    private final MetadataProposer proposer;

    /** The nodes that gossip shows to have left, if the log does not record departures. */
    private final SortedSet<NodeId> departed = new TreeSet<>();

    /** The joining nodes that are down, and whether they have timed out. */
    private final SortedMap<NodeId, Boolean> downJoiners = new TreeMap<>();

    private @Nullable Candidacy candidacy;
    private boolean isProposing;
    private int attempts;

    MembershipRecords(MetadataLog.Setup setup, TopologySource topology, MetadataProposer proposer) {
        this.setup = setup;
        this.topology = topology;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.proposer = proposer;
    }

    private SavedMetadata state() {
        return local.record().metadata();
    }

    void onMembership(Membership.Event event) {
        if (event instanceof Membership.EndpointsChanged changed) {
            departed.addAll(topology.unrecordedDepartures(changed.endpoints()));
        }
        boolean matters = event instanceof Membership.PeersUp
                || event instanceof Membership.PeersDown
                || event instanceof Membership.DiscoveryCompleted
                || (event instanceof Membership.EndpointsChanged changed
                        && changed.endpoints().stream()
                                .anyMatch(endpoint -> endpoint.status() != Status.NORMAL
                                        || endpoint.node().equals(self)
                                        || !departed.isEmpty()));
        if (matters) {
            review();
        }
    }

    /** Times the joins that the log has recorded, and whose node is down. */
    private void watchJoiners() {
        var knowledge = local.knowledge();
        var down = state().isVoter(self)
                ? knowledge.view().joining().keySet().stream()
                        .filter(knowledge.alive(self).negate())
                        .filter(node -> knowledge.placementOf(node).isPresent())
                        .toList()
                : List.<NodeId>of();
        downJoiners.keySet().retainAll(down);
        for (var node : down) {
            if (downJoiners.putIfAbsent(node, false) == null) {
                setup.timers().startSingleTimer(new JoinerTimedOut(node), JOINER_TIMEOUT);
            }
        }
    }

    void on(JoinerTimedOut timedOut) {
        downJoiners.replace(timedOut.node(), true);
        review();
    }

    /** Schedules a proposal if this node has one to make. */
    void review() {
        watchJoiners();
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
        if (departed.contains(self) || hasInterruptedChange(state().committed().orElseThrow())) {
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
        departed.removeIf(node ->
                local.knowledge().view().knows(node) || !entry.voterNames().contains(node));
        return (state().vote().accepted().isPresent() || !corrected(entry).equals(entry))
                && entry.hasMajority(local.knowledge().alive(self).or(voter -> departed.contains(voter)));
    }

    /** Returns whether an earlier process of this node began a change. The node has lost the progress of its streams. */
    private boolean hasInterruptedChange(ClusterMetadata entry) {
        return entry.topology()
                .placementOf(self)
                .filter(placement ->
                        placement.isAbortable() && placement.state().generation() != local.startGeneration())
                .filter(placement -> placement.incarnation() == state().incarnation()
                        || placement.status().isBootstrapping())
                .isPresent();
    }

    /** Returns the entry with the changes that this node should propose. */
    private ClusterMetadata corrected(ClusterMetadata entry) {
        if (hasInterruptedChange(entry)) {
            Probe.CHANGE_INTERRUPTED.reach();
            return entry.with(entry.topology().withAborted(self));
        }
        var ending = entry.topology().endingOf(self);
        if (local.mode() == Mode.NORMAL
                && ending.isPresent()
                && ending.get().generation() != local.record().generation()) {
            return entry.with(entry.topology().withoutEnding(self));
        }
        if (local.mode() == Mode.NORMAL && !entry.format().isSettledAt(RingFormat.supported())) {
            var format = entry.format().with(self, RingFormat.supported(), membersOf(entry));
            if (!format.equals(entry.format())) {
                return entry.with(format);
            }
        }
        if (state().isVoter(self)) {
            return withoutAbsentNodes(entry);
        }
        if (local.mode() != Mode.NORMAL || ending.filter(Ending::hasHandedOver).isPresent()) {
            return entry;
        }
        var joined = withSelf(entry);
        return joined.hasMajority(local.knowledge().alive(self)) ? joined : entry;
    }

    /** Removes the voters that have departed, and aborts the joins of nodes that are down. */
    private ClusterMetadata withoutAbsentNodes(ClusterMetadata entry) {
        var next = entry;
        for (var node : departed) {
            next = local.knowledge().view().knows(node) ? next : next.withoutVoter(node);
        }
        for (var joiner : entry.topology().placements()) {
            if (joiner.status().isBootstrapping() && downJoiners.getOrDefault(joiner.node(), false)) {
                Probe.JOIN_ABORTED.reach();
                next = next.with(next.topology().withAborted(joiner.node()));
            }
        }
        return next;
    }

    /** Includes the joining nodes. The node's own view may not follow the entry yet, and could lack a member. */
    private List<NodeId> membersOf(ClusterMetadata entry) {
        var view = topology.viewAt(entry);
        return Stream.concat(view.ring().nodes().stream(), view.joining().keySet().stream())
                .toList();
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

    void propose() {
        if (hasWork()) {
            isProposing = true;
            long epoch = state().epoch();
            proposer.propose(this::corrected, state().vote().accepted().isPresent(), () -> {
                isProposing = false;
                attempts = state().epoch() > epoch ? 0 : attempts + 1;
                review();
            });
        }
    }
}
