package io.ringsim.runtime;

import java.util.ArrayDeque;
import org.apiguardian.api.API;

/** The wait set of one condition or monitor. Threads are notified in FIFO order. */
@API(status = API.Status.INTERNAL)
public final class WaitSet {
    private final ArrayDeque<Signal> expected = new ArrayDeque<>();

    /** A flag for one waiting thread, set when that thread is notified. */
    public static final class Signal {
        private boolean isSignalled;

        public boolean isGiven() {
            return isSignalled;
        }
    }

    public Signal expect() {
        var signal = new Signal();
        expected.add(signal);
        return signal;
    }

    public void remove(Signal signal) {
        expected.remove(signal);
    }

    public void signalOne() {
        var first = expected.poll();
        if (first != null) {
            first.isSignalled = true;
        }
    }

    public void signalAll() {
        expected.forEach(signal -> signal.isSignalled = true);
        expected.clear();
    }

    public int size() {
        return expected.size();
    }
}
