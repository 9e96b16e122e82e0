package io.ringsim.process;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.runtime.EventQueue;
import io.ringsim.spi.Membership;
import java.time.Duration;

/** The peers that one node marks UP, and the wait for gossip to settle after a restart. Not thread-safe. */
final class PeerLiveness {
    /** Cassandra's {@code Gossiper.waitToSettle} waits 5 s, and then for three polls in a row without a change. */
    private static final Duration SETTLE_WAIT = Duration.ofSeconds(5);

    private static final Duration SETTLE_POLL = Duration.ofSeconds(1);
    private static final int SETTLE_POLLS = 3;

    private final EventQueue events;
    private final Runnable onPoll;
    private NodeSet peersUp = NodeSet.EMPTY;
    private boolean isSettled = true;

    /** Counts the node's processes, so that the polls of an earlier one have no effect. */
    private int incarnation;

    /** Creates the state of a node that has not started yet. The callback runs after each poll. */
    PeerLiveness(EventQueue events, Runnable onPoll) {
        this.events = events;
        this.onPoll = onPoll;
    }

    /** Forgets all peers, because a new process starts. */
    void reset(boolean mustSettle) {
        incarnation++;
        peersUp = NodeSet.EMPTY;
        isSettled = !mustSettle;
    }

    boolean isUp(NodeId peer) {
        return peersUp.contains(peer);
    }

    boolean isSettled() {
        return isSettled;
    }

    void onMembershipEvent(Membership.Event event) {
        if (event instanceof Membership.PeersUp up) {
            peersUp = peersUp.plus(up.peers());
        } else if (event instanceof Membership.PeersDown down) {
            peersUp = peersUp.minus(down.peers());
        }
    }

    /** Begins to poll the number of peers that are UP, unless gossip has settled. */
    void startSettling() {
        if (!isSettled) {
            schedulePoll(SETTLE_WAIT, SETTLE_POLLS + 1);
        }
    }

    private void schedulePoll(Duration delay, int pollsLeft) {
        int scheduledIncarnation = incarnation;
        int peerCount = peersUp.size();
        events.schedule(delay.toNanos(), () -> {
            if (incarnation == scheduledIncarnation) {
                onPolled(peersUp.size() == peerCount ? pollsLeft - 1 : SETTLE_POLLS);
            }
        });
    }

    private void onPolled(int pollsLeft) {
        isSettled = pollsLeft == 0;
        onPoll.run();
        if (!isSettled) {
            schedulePoll(SETTLE_POLL, pollsLeft);
        }
    }
}
