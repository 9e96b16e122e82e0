package io.ringsim.node.log;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.RingTopology.Ending;
import io.ringsim.metadata.RingTopology.LostJoiner;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Endpoint;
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
import org.jspecify.annotations.Nullable;

/**
 * Proposes the metadata entries that no operation asks for. Runs on the node's actor.
 *
 * <ul>
 *   <li>A member volunteers when it would improve the group of voters.
 *   <li>A restarted node aborts the topology change that it had begun, and deletes the announcement of its shutdown.
 *   <li>Voters abort the join of a node that stays down, and decide the proposals that a crashed node left unfinished.
 * </ul>
 */
final class MembershipRecords {
    /** How long a voter leaves unfinished work to the node that began it. Each further voter waits a second longer. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

    /** The mean time between two volunteers for one vacancy, whatever the size of the ring. */
    private static final int VOLUNTEER_SPACING_MILLIS = 50;

    /** The delay between failed attempts starts at one second, and doubles at most this many times. */
    private static final int BACKOFF_DOUBLINGS_MAX = 6;

    /** How long a joining node may be down before its join is aborted. Cassandra 4.1 evicts such a node too. */
    private static final Duration JOINER_TIMEOUT = Duration.ofSeconds(60);

    enum Timer implements MetadataLog.Event {
        PROPOSE
    }

    record JoinerTimedOut(NodeId node) implements MetadataLog.Event {}

    /** A cached result of {@link #withSelf}, with the inputs that it depends on. */
    private record Candidacy(long epoch, Set<NodeId> leaving, ClusterMetadata result) {}

    private final MetadataLog.Setup setup;
    private final TopologySource topology;
    private final NodeId self;
    private final MetadataLog.Local local;
    private final MetadataProposer proposer;

    /** The nodes that gossip shows to have left, if the log does not record departures. */
    private final SortedSet<NodeId> departed = new TreeSet<>();

    /** The joining nodes that are down, and whether they have timed out. */
    private final SortedMap<NodeId, Boolean> downJoiners = new TreeMap<>();

    private @Nullable Candidacy candidacy;
    private boolean isProposing;
    private int failedAttempts;

    MembershipRecords(MetadataLog.Setup setup, TopologySource topology, MetadataProposer proposer) {
        this.setup = setup;
        this.topology = topology;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.proposer = proposer;
        departed.addAll(topology.findUnrecordedDepartures(local));
        departed.remove(self);
    }

    void onMembership(Membership.Event event) {
        departed.addAll(topology.trackUnrecordedDepartures(event));
        var knowledge = local.knowledge();
        if (local.isNormal()
                && knowledge.topology().isEmpty()
                && !knowledge.view().knows(self)) {
            departed.add(self); // gossip has given its tokens to another node
        }
        boolean mayCreateWork = event instanceof Membership.PeersUp
                || event instanceof Membership.PeersDown
                || event instanceof Membership.DiscoveryCompleted
                || (event instanceof Membership.EndpointRemoved && !departed.isEmpty())
                || (event instanceof Membership.EndpointsChanged changed
                        && changed.endpoints().stream().anyMatch(this::isRelevant));
        if (mayCreateWork) {
            scheduleProposalIfNeeded();
        }
    }

    /** An update of a NORMAL peer, by far the most frequent kind, matters only while a departure is unrecorded. */
    private boolean isRelevant(Endpoint update) {
        return update.status() != Status.NORMAL || update.node().equals(self) || !departed.isEmpty();
    }

    /** On a voter, starts a timeout for each joining node that has gone down, and forgets those that are up again. */
    private void watchJoiners() {
        var knowledge = local.knowledge();
        var down = local.metadata().isVoter(self)
                ? knowledge.view().joining().keySet().stream()
                        .filter(knowledge.alive(self).negate())
                        .filter(node -> knowledge.placementOf(node).isPresent())
                        .toList()
                : List.<NodeId>of();
        downJoiners.keySet().retainAll(down);
        for (var node : down) {
            if (downJoiners.putIfAbsent(node, false) == null) {
                setup.mailbox().startSingleTimer(new JoinerTimedOut(node), JOINER_TIMEOUT);
            }
        }
    }

    void onJoinerTimedOut(JoinerTimedOut timedOut) {
        downJoiners.replace(timedOut.node(), true);
        scheduleProposalIfNeeded();
    }

    /** Schedules a proposal if this node has one to make. */
    void scheduleProposalIfNeeded() {
        watchJoiners();
        if (isProposing || setup.mailbox().isTimerActive(Timer.PROPOSE)) {
            return;
        }
        pruneDeparted();
        if (!hasWork()) {
            failedAttempts = 0;
            return;
        }
        var backoff = failedAttempts == 0
                ? Duration.ZERO
                : Duration.ofSeconds(1L << Math.min(failedAttempts - 1, BACKOFF_DOUBLINGS_MAX));
        setup.mailbox().startSingleTimer(Timer.PROPOSE, proposalDelay().plus(backoff));
    }

    /**
     * Returns how long to wait before proposing. A node corrects its own state at once. Voters take turns in name order,
     * and volunteers wait a random time, so that few proposals compete.
     */
    private Duration proposalDelay() {
        if (departed.contains(self)
                || hasInterruptedChange(local.metadata().committed().orElseThrow())) {
            return Duration.ZERO;
        }
        int rank = local.metadata().committed().orElseThrow().voterNames().indexOf(self);
        if (local.metadata().isVoter(self)) {
            return GRACE_PERIOD.plusSeconds(rank);
        }
        var random = Randomness.of(
                setup.context().getSystem(),
                "volunteer " + self + " " + local.metadata().epoch());
        int memberCount = local.knowledge().view().ring().nodes().size();
        return Duration.ofMillis(random.nextInt(1 + memberCount * VOLUNTEER_SPACING_MILLIS));
    }

    /** Returns the newest entry, or null if there is none or the node is out of service. */
    private @Nullable ClusterMetadata entryToCorrect() {
        return local.isDrained() ? null : local.metadata().committed().orElse(null);
    }

    /** Forgets the departed nodes that have returned, or that are not voters. */
    private void pruneDeparted() {
        var entry = entryToCorrect();
        if (entry != null) {
            departed.removeIf(node ->
                    local.knowledge().view().knows(node) || !entry.voterNames().contains(node));
        }
    }

    /** Returns whether the log needs a new entry, and enough voters appear to be reachable to choose one. */
    private boolean hasWork() {
        var entry = entryToCorrect();
        if (entry == null) {
            return false;
        }
        boolean needsEntry = hasUndecidedVote() || !withCorrections(entry).equals(entry);
        return needsEntry && entry.hasMajority(local.knowledge().alive(self).or(node -> departed.contains(node)));
    }

    private boolean hasUndecidedVote() {
        return local.metadata().vote().accepted().isPresent();
    }

    /**
     * Returns whether this node began a topology change before it restarted. Such a change must be aborted, because the
     * restart has lost the progress of its streams.
     */
    private boolean hasInterruptedChange(ClusterMetadata entry) {
        return entry.topology()
                .placementOf(self)
                .filter(placement ->
                        placement.isAbortable() && placement.state().generation() != local.startGeneration())
                .filter(placement -> placement.incarnation() == local.metadata().incarnation()
                        || placement.status().isBootstrapping())
                .isPresent();
    }

    /**
     * Returns the entry with the most urgent correction that this node should propose, or an equal entry if there is
     * none. The remaining corrections follow in later proposals.
     */
    private ClusterMetadata withCorrections(ClusterMetadata entry) {
        if (hasInterruptedChange(entry)) {
            Probe.CHANGE_INTERRUPTED.reach();
            return entry.with(entry.topology().withAborted(self));
        }
        var ending = entry.topology().endingOf(self);
        boolean hasRestartedSinceEnding = ending.isPresent()
                && ending.get().generation() != local.record().generation();
        if (local.isNormal() && hasRestartedSinceEnding) {
            return entry.with(entry.topology().withoutEnding(self));
        }
        if (local.metadata().isVoter(self)) {
            return withoutAbsentNodes(entry);
        }
        boolean mayVolunteer = local.isNormal()
                && local.knowledge().view().knows(self)
                && ending.filter(Ending::hasHandedOver).isEmpty();
        if (!mayVolunteer) {
            return entry;
        }
        var entryWithSelf = withSelf(entry);
        return entryWithSelf.hasMajority(local.knowledge().alive(self)) ? entryWithSelf : entry;
    }

    /** Removes the voters that have departed, and aborts the joins of nodes that are down. */
    private ClusterMetadata withoutAbsentNodes(ClusterMetadata entry) {
        var next = entry;
        for (var node : departed) {
            if (!local.knowledge().view().knows(node)) {
                next = next.withoutVoter(node);
            }
        }
        for (var joiner : entry.topology().placements()) {
            if (joiner.status().isBootstrapping() && downJoiners.getOrDefault(joiner.node(), false)) {
                Probe.JOIN_ABORTED.reach();
                next = next.with(next.topology().withAborted(new LostJoiner(joiner.node(), self)));
            }
        }
        return next;
    }

    /**
     * Returns the entry with this node as a voter, if that improves the group. Caches the last result, because each node
     * of a large ring needs it for every peer that comes up.
     */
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
        pruneDeparted();
        if (!hasWork()) {
            return;
        }
        isProposing = true;
        long startEpoch = local.metadata().epoch();
        var kind = hasUndecidedVote() ? MetadataProposer.Kind.DECIDE : MetadataProposer.Kind.CHANGE;
        proposer.propose(kind, this::withCorrections, () -> onProposalEnded(startEpoch));
    }

    private void onProposalEnded(long startEpoch) {
        isProposing = false;
        failedAttempts = local.metadata().epoch() > startEpoch ? 0 : failedAttempts + 1;
        scheduleProposalIfNeeded();
    }
}
