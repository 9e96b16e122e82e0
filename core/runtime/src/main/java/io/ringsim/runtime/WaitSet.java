package io.ringsim.runtime;

import java.util.ArrayDeque;
import org.apiguardian.api.API;

/** The wait set of one condition or monitor. Threads are notified in FIFO order. */
@API(status = API.Status.INTERNAL)
public final class WaitSet {
    private final ArrayDeque<Signal> waiters = new ArrayDeque<>();

    /** A flag for one waiting thread, set when that thread is notified. */
    public static final class Signal {
        private boolean isSignalled;

        public boolean isSignalled() {
            return isSignalled;
        }
    }

    /** Adds a waiting thread at the end of the queue. Returns the flag that tells when the thread is notified. */
    public Signal addWaiter() {
        var signal = new Signal();
        waiters.add(signal);
        return signal;
    }

    public void remove(Signal signal) {
        waiters.remove(signal);
    }

    public void signalOne() {
        var first = waiters.poll();
        if (first != null) {
            first.isSignalled = true;
        }
    }

    public void signalAll() {
        waiters.forEach(signal -> signal.isSignalled = true);
        waiters.clear();
    }

    public int size() {
        return waiters.size();
    }
}
