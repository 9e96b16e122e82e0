package io.ringsim.runtime;

import java.util.IdentityHashMap;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the monitors held by suspended threads of a simulation, and the monitors that threads wait on. Without this, a
 * thread entering a held monitor would block in the JVM and deadlock the simulation.
 */
@RealWorld("queries the JVM for monitor ownership")
@API(status = API.Status.INTERNAL)
public final class Monitors {
    private final World world;
    private final IdentityHashMap<Object, SimulatedThread> holders = new IdentityHashMap<>();
    private final IdentityHashMap<Object, WaitSet> waitSets = new IdentityHashMap<>();

    Monitors(World world) {
        this.world = world;
    }

    /** Yields to the event loop until no other thread of the simulation holds the monitor. */
    public void enter(Object monitor) {
        var current = world.threads.current();
        if (!holders.isEmpty() && !isFreeFor(current, monitor)) {
            world.await(() -> isFreeFor(current, monitor), "synchronized");
        }
        current.onMonitorEnter(monitor);
    }

    private boolean isFreeFor(SimulatedThread thread, Object monitor) {
        var holder = holders.get(monitor);
        return holder == null || holder == thread;
    }

    void hold(Object monitor, SimulatedThread holder) {
        holders.put(monitor, holder);
    }

    void release(Object monitor) {
        holders.remove(monitor);
    }

    /** Implements {@code Object.wait}: releases the monitor until it is notified or the timeout elapses. */
    public void await(Object monitor, long nanos) throws InterruptedException {
        var signal = waitSet(monitor).addWaiter();
        var current = world.threads.current();
        var waitingThread = Thread.currentThread();
        long deadline = world.deadlineAfter(nanos);
        EventQueue.@Nullable Event timer = deadline == Long.MAX_VALUE ? null : world.scheduleTimeout(nanos, () -> {});
        try {
            current.setWaitMonitor(monitor);
            world.await(
                    () -> isFreeFor(current, monitor) && shouldWake(signal, waitingThread, timer, deadline),
                    "Object.wait");
        } finally {
            current.setWaitMonitor(null);
            if (timer != null) {
                timer.cancel();
            }
            waitSet(monitor).remove(signal);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException("Object.wait was interrupted");
        }
    }

    private boolean shouldWake(WaitSet.Signal signal, Thread thread, EventQueue.@Nullable Event timer, long deadline) {
        return signal.isSignalled() || thread.isInterrupted() || hasElapsed(timer, deadline);
    }

    /** Returns whether a wait has timed out. In a run with delays the timer decides, because it may fire late. */
    private boolean hasElapsed(EventQueue.@Nullable Event timer, long deadline) {
        return world.delays == null ? world.clock.nanos() >= deadline : timer != null && !timer.isPending();
    }

    /** Returns the wait set of a monitor, which the calling thread must hold. */
    public WaitSet waitSet(Object monitor) {
        if (!Thread.holdsLock(monitor)) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
        return waitSets.computeIfAbsent(monitor, any -> new WaitSet());
    }
}
