package io.ringsim.workload;

import io.ringsim.ring.RingView;

/** Observes the attempts on a workload's main keys, on the thread that runs the ring. It must not run the ring. */
public interface AttemptObserver {
    /** Called when a client has sent an attempt. Each request has at most one open attempt. */
    void onBegan(Attempt attempt);

    /**
     * Called when an attempt has its result.
     *
     * @param view the coordinator's ring view when the attempt was sent
     */
    void onEnded(Attempt attempt, RingView view);
}
