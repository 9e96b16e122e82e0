package io.ringsim.gossip.simulated;

import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.BitSet;

/** The timers after which a {@link Member} evicts the joining peers that it cannot reach. Peers are node indexes. */
final class BootstrapTimers {
    private final TimerScheduler<Member.Message> timers;
    private final Duration timeout;
    private final BitSet joiningPeers = new BitSet();

    /** The joining peers that were unreachable at the last {@link #update}. */
    private BitSet unreachableJoiners = new BitSet();

    BootstrapTimers(TimerScheduler<Member.Message> timers, Duration timeout) {
        this.timers = timers;
        this.timeout = timeout;
    }

    /** Records whether a peer is joining. Its timer changes at the next {@link #update}. */
    void setJoining(int peer, boolean isJoining) {
        joiningPeers.set(peer, isJoining);
    }

    /** Starts a timer for each joining peer that has become unreachable, and cancels the timers that no longer apply. */
    void update(BitSet unreachablePeers) {
        var changedJoiners = unreachableJoiners;
        unreachableJoiners = (BitSet) joiningPeers.clone();
        unreachableJoiners.and(unreachablePeers);
        changedJoiners.xor(unreachableJoiners);
        for (int peer : changedJoiners.stream().toArray()) {
            if (unreachableJoiners.get(peer)) {
                timers.startSingleTimer(new Member.BootstrapTimedOut(peer), timeout);
            } else {
                timers.cancel(new Member.BootstrapTimedOut(peer));
            }
        }
    }
}
