package io.ringsim.gossip.simulated;

import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.gossip.AnnouncedState;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/** Sends the Join requests through which a {@link Member} finds its peers, and schedules their retries. */
final class JoinRequests {
    private final TimerScheduler<Member.Message> timers;
    private final SimulatedClusterLayer layer;
    private final MemberState member;
    private final List<NodeId> otherContactPoints;

    /** The states that a contact point has loaded from its disk, of the peers that it has not heard from since. */
    private final List<AnnouncedState> unconfirmedPeers = new ArrayList<>();

    JoinRequests(TimerScheduler<Member.Message> timers, SimulatedClusterLayer layer, MemberState member) {
        this.timers = timers;
        this.layer = layer;
        this.member = member;
        this.otherContactPoints = layer.settings().contactPoints().stream()
                .filter(contact -> !contact.equals(member.node))
                .toList();
    }

    boolean hasOtherContactPoints() {
        return !otherContactPoints.isEmpty();
    }

    /**
     * Adds peers to which a Join is sent until a newer state of theirs arrives, or they are evicted. Without these
     * requests, contact points that restart together would find each other, but not the members that kept running.
     */
    void addUnconfirmedPeers(List<AnnouncedState> savedStates) {
        unconfirmedPeers.addAll(savedStates);
    }

    /**
     * Sends a Join to the unconfirmed peers, and to the contact points if this node has not joined or can reach no peer.
     * If any request is sent, schedules a {@link Member.Signal#CONTACT} for the retry.
     *
     * <p>A node that knows members but can reach none of them is cut off. It needs a Join too: the members may have
     * retracted their unreachability reports, but cannot send that update to a node that they do not know yet. Such a
     * node retries at the gossip interval, because its peers must know it before its data moves.
     */
    void maybeSend(int generation) {
        unconfirmedPeers.removeIf(this::isConfirmedOrEvicted);
        boolean isAlone = !member.hasJoined || member.reachablePeers().isEmpty();
        var targets = new LinkedHashSet<NodeId>(isAlone ? otherContactPoints : List.of());
        unconfirmedPeers.forEach(saved -> targets.add(saved.node()));
        if (targets.isEmpty()) {
            return;
        }
        targets.forEach(target -> layer.send(member, target, new ClusterMessage.Join(generation)));
        boolean isCutOff = isAlone && member.hasJoined && !member.members.isEmpty();
        Probe.MEMBER_ISOLATED.reachIf(isCutOff);
        var settings = layer.settings();
        timers.startSingleTimer(Member.Signal.CONTACT, isCutOff ? settings.gossipInterval() : settings.contactRetry());
    }

    private boolean isConfirmedOrEvicted(AnnouncedState savedState) {
        var knownState = member.table.state(savedState.number());
        return knownState == null || knownState.isNewerThan(savedState);
    }
}
