package io.ringsim.gossip.cassandra;

/**
 * Suspends failure detection after a local pause, because missing heartbeats then say nothing about the peers. Times
 * are in milliseconds and may wrap around.
 */
final class PauseGuard {
    private final int maxPauseMillis;
    private int lastCheckMillis;
    private int pausedAtMillis;
    private boolean hasChecked;
    private boolean isPaused;

    /**
     * Creates a guard. A gap of more than {@code maxPauseMillis} between checks suspends convictions for the same length of
     * time.
     */
    PauseGuard(int maxPauseMillis) {
        this.maxPauseMillis = maxPauseMillis;
    }

    /** Records a status check. A long gap since the previous check suspends convictions. */
    void recordCheck(int now) {
        if (hasChecked && now - lastCheckMillis > maxPauseMillis) {
            isPaused = true;
            pausedAtMillis = now;
        }
        hasChecked = true;
        lastCheckMillis = now;
        if (now - pausedAtMillis >= maxPauseMillis) {
            isPaused = false;
        }
    }

    /** Returns whether peers may be marked down at the latest check. */
    boolean mayConvict() {
        return !isPaused;
    }

    /** Moves the recorded times forward, so that {@linkplain QuietRounds skipped rounds} do not count as a local pause. */
    void skip(int millis) {
        lastCheckMillis += millis;
        pausedAtMillis += millis;
    }
}
