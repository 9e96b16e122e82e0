package io.ringsim.runtime;

import java.util.ArrayDeque;

/** The wait set of one condition or monitor. Threads are notified in FIFO order. */
final class WaitSet {
    private final ArrayDeque<Signal> expected = new ArrayDeque<>();

    /** A flag for one waiting thread, set when that thread is notified. */
    static final class Signal {
        private boolean isSignalled;

        boolean isGiven() {
            return isSignalled;
        }
    }

    Signal expect() {
        var signal = new Signal();
        expected.add(signal);
        return signal;
    }

    void remove(Signal signal) {
        expected.remove(signal);
    }

    void signalOne() {
        var first = expected.poll();
        if (first != null) {
            first.isSignalled = true;
        }
    }

    void signalAll() {
        expected.forEach(signal -> signal.isSignalled = true);
        expected.clear();
    }

    int size() {
        return expected.size();
    }
}
