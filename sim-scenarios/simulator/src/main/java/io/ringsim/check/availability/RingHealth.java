package io.ringsim.check.availability;

import io.ringsim.history.FaultHistory;
import io.ringsim.history.FaultHistory.Period;
import io.ringsim.history.NodeTimelines;
import io.ringsim.history.RingHistory;
import io.ringsim.history.RunHistory;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.ModelPlugins;
import io.ringsim.setup.MembershipKind;
import io.ringsim.spi.Membership;
import io.ringsim.spi.SessionRecord;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/** Derives from the {@link FaultHistory} which nodes and links were able to serve requests, and since when. */
public final class RingHealth implements RingObserver {
    /** How long a ring must be unchanged before it counts as settled. This exceeds the time to detect a failed host. */
    public static final Duration SETTLING_TIME = Duration.ofSeconds(30);

    /** At least twice the number of gossip rounds that the failure detector needs to mark a silent node down. */
    private static final int DETECTION_ROUNDS = 60;

    /** Cassandra's default {@code phi_convict_threshold}, for which {@link #DETECTION_ROUNDS} was chosen. */
    private static final double DEFAULT_PHI_CONVICT_THRESHOLD = 8;

    /** The time that a store may take after a disk fault to retry its flushes and work off its backlog. */
    private static final Duration DISK_RECOVERY = Duration.ofSeconds(10);

    /** The impacts that can fail the requests on a link. */
    private static final Set<Impact> LINK_IMPACTS =
            EnumSet.of(Impact.PARTITION, Impact.HOLD, Impact.LOSS, Impact.DELAY, Impact.BANDWIDTH, Impact.REORDER);

    /** The impacts that do not keep a ring from settling. A stopped node is known from its own timeline. */
    private static final Set<Impact> HARMLESS_IMPACTS =
            EnumSet.of(Impact.NONE, Impact.STOPPED, Impact.CORRUPTION, Impact.SENT_FILES, Impact.STREAM_MESSAGES);

    private final RingInspector ring;
    private final FaultHistory faults;
    private final RingHistory rings;
    private final boolean isLossless;
    private final boolean usesGossip;
    private final Duration detectionTime;

    /**
     * The last time at which a node changed its mode, started or stopped, or marked a peer up or down. The initial
     * value makes a ring without any change count as settled from time zero.
     */
    private Duration lastChangeAt = SETTLING_TIME.negated();

    /** Creates the health tracker of a run. The caller must register it as an observer of the ring. */
    public RingHealth(RunHistory history, Model model, MembershipKind membership) {
        this.usesGossip = membership == MembershipKind.GOSSIP;
        this.ring = history.ring();
        this.rings = history.rings();
        this.faults = history.faults();
        this.isLossless = model.isLossless();
        this.detectionTime = detectionTime(model);
    }

    /** Returns the time within which every node must notice that a peer has failed or recovered. */
    public static Duration detectionTime(Model model) {
        double rounds = DETECTION_ROUNDS * Math.max(1, model.phiConvictThreshold() / DEFAULT_PHI_CONVICT_THRESHOLD);
        var silence = model.plugins().failureDetector().map(ModelPlugins::maxSilence);
        return model.gossipInterval().multipliedBy((long) Math.ceil(rounds)).plus(silence.orElse(Duration.ZERO));
    }

    /** Starts to record every state of every node, and returns the timelines that receive those states. */
    NodeTimelines startRecordingStates() {
        rings.startWatching();
        return rings.timelines();
    }

    Duration detectionTime() {
        return detectionTime;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.ModeChanged) {
            lastChangeAt = now;
        }
    }

    @Override
    public void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
        if (event instanceof Membership.PeersUp || event instanceof Membership.PeersDown) {
            lastChangeAt = now;
        }
    }

    @Override
    public void onProcessChanged(Duration now, NodeInspector node) {
        lastChangeAt = now;
    }

    /**
     * Returns whether the ring has been settled from the given time until now. That is the case if, starting {@link
     * #SETTLING_TIME} before the given time, no node has changed its mode, started, stopped, or marked a peer up or
     * down, and no fault has affected a running node or a link.
     */
    public boolean isSettledSince(Duration time) {
        var since = time.minus(SETTLING_TIME);
        return lastChangeAt.compareTo(since) <= 0
                && !faults.anyMatch(fault -> !HARMLESS_IMPACTS.contains(fault.impact()) && lastedUntil(fault, since));
    }

    /** Returns whether the ring has been settled since the given time, with intact files and all running nodes in service. */
    boolean isAtRestSince(Duration time) {
        return isSettledSince(time)
                && !faults.anyMatch(fault -> fault.impact() == Impact.FILES)
                && ring.nodes().stream()
                        .filter(node -> node.isPresent() && node.isRunning())
                        .allMatch(node -> node.mode() == Mode.NORMAL && node.isUp());
    }

    /** Returns whether a dropped or delayed message has disturbed any request at or after the given time. */
    boolean isAnyRequestDisturbed(Duration since) {
        return faults.isAnyRequestDisturbed(since);
    }

    /** Returns whether a fault has affected the node's process or disk at or after the given time. */
    boolean isAffected(NodeId node, Duration since) {
        return faults.anyMatch(fault -> switch (fault.impact()) {
            case FILES -> fault.isOn(node);
            case DISK -> fault.isOn(node) && lastedUntil(fault, since.minus(DISK_RECOVERY));
            case PAUSED -> fault.isOn(node) && lastedUntil(fault, since);
            default -> false;
        });
    }

    /** Returns whether a removal may have given the node the incomplete ranges of a source whose files a fault has damaged. */
    boolean mayHaveInheritedDamage(NodeId node) {
        return ring.operations().stream().anyMatch(removal -> removal.leadsTo(Status.REMOVED) && removal.hasBegun())
                && ring.streams().records().stream()
                        .map(SessionRecord::id)
                        .filter(session -> session.node().equals(node))
                        .anyMatch(session -> faults.anyMatch(fault -> fault.hadImpactOn(Impact.FILES, session.peer())));
    }

    /** Returns whether a fault has affected either direction of a link at or after the given time. */
    boolean isAffected(NodeId first, NodeId second, Duration since) {
        if (faults.areRequestsDisturbed(first, second, since) || faults.areRequestsDisturbed(second, first, since)) {
            return true;
        }
        return !first.equals(second)
                && faults.anyMatch(
                        fault -> isOnLinks(fault) && lastedUntil(fault, since) && fault.isOnLink(first, second));
    }

    /** Returns whether a fault on one type of request, such as votes, has acted on a link at or after the given time. */
    boolean mayLoseVotes(NodeId first, NodeId second, Duration since) {
        return faults.anyMatch(fault -> fault.impact() == Impact.REQUEST_MESSAGES
                && fault.hasMatched()
                && lastedUntil(fault, since)
                && fault.isOnLink(first, second));
    }

    /** Returns whether no message has passed between two nodes from the given time until now. */
    boolean areSeparated(NodeId first, NodeId second, Duration since) {
        return faults.anyMatch(fault -> isCompleteSplitSince(fault, since)
                && (fault.impact() == Impact.PAUSED
                        ? fault.isOn(second)
                        : fault.links().contains(first, second)));
    }

    /**
     * Returns whether the first node's failure detector has had consistent evidence about the second node from the
     * given time until now. That is the case if their link has been intact all the time, or if the network has been
     * split into the same sides all the time. With gossip the other links matter too, because heartbeats travel via
     * random peers.
     */
    boolean isSteady(NodeId first, NodeId second, Duration since) {
        return isLossless
                && !faults.anyMatch(fault -> affectsHeartbeats(fault, first, second)
                        && lastedUntil(fault, since)
                        && !isCompleteSplitSince(fault, since));
    }

    private boolean affectsHeartbeats(Period fault, NodeId first, NodeId second) {
        if (!isOnLinks(fault) && fault.impact() != Impact.PAUSED) {
            return false;
        }
        return usesGossip || fault.isOnLink(first, second) || isPaused(fault, first) || isPaused(fault, second);
    }

    private static boolean isPaused(Period fault, NodeId node) {
        return fault.impact() == Impact.PAUSED && fault.isOn(node);
    }

    /**
     * Returns whether a fault acts on links. A fault that has dropped membership messages counts as well, because it
     * misleads failure detectors in the same way as packet loss.
     */
    private static boolean isOnLinks(Period fault) {
        return LINK_IMPACTS.contains(fault.impact())
                || (fault.impact() == Impact.MEMBERSHIP_MESSAGES && fault.hasMatched());
    }

    private static boolean lastedUntil(Period fault, Duration since) {
        return fault.endedAt().compareTo(since) >= 0;
    }

    /** Returns whether a fault has split all nodes into sides that exchange no message, from the given time until now. */
    private boolean isCompleteSplitSince(Period fault, Duration since) {
        if (!fault.isActive() || fault.startedAt().compareTo(since) > 0) {
            return false;
        }
        boolean blocksBothWays = (fault.impact() == Impact.PARTITION || fault.impact() == Impact.HOLD)
                && !fault.target().oneWay();
        return fault.impact() == Impact.PAUSED
                || (blocksBothWays && ring.nodes().stream().allMatch(node -> fault.isOn(node.id())));
    }
}
