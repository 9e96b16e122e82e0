package io.ringsim.gossip.cassandra;

/**
 * Suspends failure detection after a local pause, because missing heartbeats then say nothing about the peers. Times
 * are in milliseconds and may wrap around.
 */
final class PauseGuard {
    private final int pause;
    private int lastCheck;
    private int pausedAt;
    private boolean hasChecked;
    private boolean paused;

    /**
     * Creates a guard. A gap of more than {@code pause} between checks suspends convictions for the same length of
     * time.
     */
    PauseGuard(int pause) {
        this.pause = pause;
    }

    /** Returns whether peers may be marked down now. Must be called on every status check. */
    boolean mayConvict(int now) {
        if (hasChecked && now - lastCheck > pause) {
            paused = true;
            pausedAt = now;
        }
        hasChecked = true;
        lastCheck = now;
        if (paused && now - pausedAt < pause) {
            return false;
        }
        paused = false;
        return true;
    }

    /** Ignores a time without checks that was no pause. */
    void skip(int millis) {
        lastCheck += millis;
        pausedAt += millis;
    }
}
