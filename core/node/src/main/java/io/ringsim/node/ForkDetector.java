package io.ringsim.node;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.LogHistory;
import io.ringsim.metadata.LogHistory.Link;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataMessage.Diverged;
import io.ringsim.metadata.MetadataMessage.FromVoter;
import io.ringsim.metadata.MetadataMessage.ToVoter;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Finds the peers that have another history of the metadata log, and decides whether this node steps back. It runs on
 * the node's actor.
 *
 * <p>Such a peer is <em>foreign</em>. Its entries and vote requests are ignored, and it counts as down, so that it gets no
 * requests. While there are foreign peers, the node asks its voters to confirm its history, and sends the result to those
 * peers. Only a confirmed history makes a node step back, so a minority never stops a majority.
 *
 * <p>A node steps back for a confirmed history in these cases:
 *
 * <ul>
 *   <li>Its own voters do not confirm its history.
 *   <li>The other history has more voters. Voters that the rival history has removed do not count.
 *   <li>Both have as many voters, and the other has the later incarnation. The hash breaks a tie.
 * </ul>
 *
 * <p>If neither history is confirmed, both sides keep ignoring each other until one is. The decision is not saved: a
 * restarted node compares again before it announces NORMAL.
 */
final class ForkDetector {
    private static final Duration COMPARE_INTERVAL = Duration.ofSeconds(1);

    enum Timer implements MetadataLog.Event {
        COMPARE
    }

    private final MetadataLog.Setup setup;
    private final NodeId self;
    private final LocalNodeState local;
    private final MetadataProposer proposer;
    private final Consumer<Membership.Event> liveness;
    private final SortedSet<NodeId> foreign = new TreeSet<>();

    /** The foreign peers that are up for the failure detector. */
    private final Set<NodeId> hidden = new TreeSet<>();

    /** The announcements that can be checked only after this node has caught up. */
    private final SortedMap<NodeId, Link> unchecked = new TreeMap<>();

    private boolean isComparing;
    private boolean lacksMajority;
    private boolean hasSteppedBack;

    /**
     * Creates the detector.
     *
     * @param liveness receives the events that mark a foreign peer down, and up again once it is no longer foreign
     */
    ForkDetector(MetadataLog.Setup setup, MetadataProposer proposer, Consumer<Membership.Event> liveness) {
        this.setup = setup;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.proposer = proposer;
        this.liveness = liveness;
    }

    private Optional<ClusterMetadata> newest() {
        return local.record().metadata().committed();
    }

    boolean hasForeignPeers() {
        return !foreign.isEmpty();
    }

    /** Checks the entries that peers announce. Returns the event without the foreign peers that it marks up. */
    Membership.Event filter(Membership.Event event) {
        if (event instanceof Membership.EndpointsChanged changed) {
            changed.endpoints().forEach(this::onAnnounced);
        } else if (event instanceof Membership.EndpointRemoved removed) {
            hidden.remove(removed.node());
            forget(removed.node());
        } else if (event instanceof Membership.PeersDown down && !hidden.isEmpty()) {
            down.peers().forEach(hidden::remove);
        } else if (event instanceof Membership.PeersUp up && (hasForeignPeers() || hasSteppedBack)) {
            foreign.stream().filter(up.peers()::contains).forEach(hidden::add);
            return new Membership.PeersUp(up.peers().stream()
                    .filter(peer -> !hasSteppedBack && !foreign.contains(peer))
                    .toList());
        }
        return event;
    }

    private void onAnnounced(Endpoint endpoint) {
        long epoch = endpoint.metadataEpoch();
        if (epoch == 0 || endpoint.status().hasLeft()) {
            forget(endpoint.node());
        } else {
            check(endpoint.node(), new Link(epoch, endpoint.metadataHash()));
        }
    }

    /** An announcement that is too old to be checked proves nothing, because its node may have learned much since. */
    private void check(NodeId peer, Link announced) {
        var localEntry = newest().orElse(null);
        if (localEntry == null || announced.epoch() > localEntry.epoch()) {
            unchecked.put(peer, announced);
        } else if (localEntry.history().covers(announced.epoch())
                && !localEntry.history().contains(announced)) {
            unchecked.remove(peer);
            markForeign(peer, announced);
        } else {
            forget(peer);
        }
    }

    /** Checks the announcements that the node has caught up with. */
    void onLearned() {
        new TreeMap<>(unchecked).forEach(this::check);
    }

    /** Returns whether the log may process a message. It may not if the message belongs to another history. */
    boolean admits(NodeId peer, MetadataMessage message) {
        var localEntry = newest().orElse(null);
        if (localEntry == null || hasSteppedBack) {
            return !hasSteppedBack;
        }
        if (message instanceof ToVoter request) {
            if (request.epoch() > localEntry.epoch() || localEntry.history().contains(request.base())) {
                return true;
            }
            markForeign(peer, request.base());
            return false;
        }
        var remote = message.carriedEntry().orElse(null);
        // The entry of a promise is not chosen yet, so it may differ from the entry that was.
        if (remote == null || message instanceof FromVoter || !remote.history().divergesFrom(localEntry.history())) {
            return true;
        }
        markForeign(peer, remote.history().newest());
        if (message instanceof Diverged diverged && diverged.isConfirmed() && yields(localEntry, remote)) {
            stepBack(peer, localEntry, remote);
        }
        return false;
    }

    private boolean yields(ClusterMetadata localEntry, ClusterMetadata confirmed) {
        return lacksMajority
                || !localEntry.hasMajority(voter -> !foreign.contains(voter))
                || outranks(confirmed, localEntry);
    }

    /** Orders two histories that both have a majority, which takes an unsafe recovery or different sets of voters. */
    private static boolean outranks(ClusterMetadata entry, ClusterMetadata other) {
        long lead = votersKept(entry, other) - votersKept(other, entry);
        var later = Comparator.comparing(LogHistory::incarnation).thenComparing(LogHistory::newest);
        return lead != 0 ? lead > 0 : later.compare(entry.history(), other.history()) > 0;
    }

    private static long votersKept(ClusterMetadata entry, ClusterMetadata competing) {
        return entry.voterNames().stream()
                .filter(voter -> competing.topology().departureOf(voter, -1).isEmpty())
                .count();
    }

    private void markForeign(NodeId peer, Link remote) {
        if (peer.equals(self) || !foreign.add(peer)) {
            return;
        }
        setup.context()
                .getLog()
                .error("{} treats {} as down: its metadata entry {} belongs to another history", self, peer, remote);
        if (local.knowledge().up().contains(peer)) {
            liveness.accept(new Membership.PeersDown(List.of(peer)));
            hidden.add(peer);
        }
        if (!isComparing) {
            isComparing = true;
            setup.timers().startSingleTimer(Timer.COMPARE, Duration.ZERO);
        }
    }

    private void forget(NodeId peer) {
        unchecked.remove(peer);
        if (foreign.remove(peer) && hidden.remove(peer)) {
            liveness.accept(new Membership.PeersUp(List.of(peer)));
        }
    }

    /** Also sends to the foreign peers that are down, because a starting peer waits for the result before it serves. */
    void compare() {
        if (foreign.isEmpty() || local.mode().hasLeft()) {
            isComparing = false;
            lacksMajority = false;
            return;
        }
        proposer.confirm(isConfirmed -> {
            lacksMajority = !isConfirmed;
            var diverged = new Diverged(newest().orElseThrow(), isConfirmed);
            foreign.forEach(peer -> setup.send(peer, diverged));
            setup.timers().startSingleTimer(Timer.COMPARE, COMPARE_INTERVAL);
        });
    }

    private void stepBack(NodeId peer, ClusterMetadata localEntry, ClusterMetadata remote) {
        hasSteppedBack = true;
        liveness.accept(new Membership.PeersDown(List.copyOf(local.knowledge().up())));
        setup.owner()
                .onDiverged("its cluster metadata (entry "
                        + localEntry.history().newest() + ") has another history than that of "
                        + peer + " (entry " + remote.history().newest()
                        + "), after a restore or an unsafe recovery. It serves"
                        + " nothing, and has deleted nothing. Move its directory aside, and replace the node. 'ringsim dump'"
                        + " reads the rows in the old directory");
    }
}
