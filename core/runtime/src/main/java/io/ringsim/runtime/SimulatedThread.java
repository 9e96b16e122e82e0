package io.ringsim.runtime;

import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The scheduling state of one thread of a simulation. Only one such thread runs at a time; the others are suspended
 * until control is handed to them.
 */
@RealWorld("suspends and resumes a real thread")
final class SimulatedThread {
    private static final int PRUNE_THRESHOLD = 64; // the number of tracked monitors at which exited ones are pruned
    private static final int MAX_UNWIND_ATTEMPTS = 10; // attempts to unwind the thread after the simulation closes

    private static final List<String> SLEEPS =
            List.of("Thread.sleep", "Thread.yield", "LockSupport.parkNanos", VirtualDisk.WAIT);

    private final World world;
    private final Thread thread;
    private final Semaphore runPermit = new Semaphore(0);
    private @Nullable Wait wait;
    private @Nullable Throwable thrown;
    private final ArrayList<Object> entered = new ArrayList<>(); // may include monitors that were already exited
    private @Nullable Object waitMonitor;
    private boolean suspended;
    private boolean hasDeferredInterrupt;
    private boolean isPolling; // the task has continued after a timeout, so its timeouts are no failures
    private int unwindAttempts;

    SimulatedThread(World world, Thread thread) {
        this.world = world;
        this.thread = thread;
    }

    /** A blocking call in mid-turn. It is scheduled as a new turn when its condition holds or its timeout elapses. */
    private final class Wait implements Turn {
        private final BooleanSupplier done;
        private final String operation;
        private final @Nullable Turn waiting = world.loop.turn();
        private final VirtualProcess process = world.process();
        private final Turn origin = waiting == null ? this : waiting.origin();
        private boolean hasFailed;

        private Wait(BooleanSupplier done, String operation) {
            this.done = done;
            this.operation = operation;
        }

        @Override
        public void take() {
            if (waitMonitor == null || hasFailed || isOver()) {
                world.threads.handOverTo(SimulatedThread.this);
            } else { // another thread entered the monitor first
                wait = this;
                world.threads.addWaiter(SimulatedThread.this);
            }
        }

        @Override
        public @Nullable VirtualProcess process() {
            return process.hasCrashed() ? null : process; // after a crash the turn must still run, to unwind the thread
        }

        @Override
        public Turn origin() {
            return origin;
        }

        private boolean isOver() {
            return process.hasCrashed() || done.getAsBoolean();
        }

        @Override
        public boolean mayWaitForever() {
            return waiting != null && waiting.mayWaitForever();
        }

        @Override
        public String subject() {
            return waiting == null ? "an event" : waiting.subject();
        }
    }

    /** Resumes the idle thread so that it exits, and joins it. */
    void end() {
        resume();
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    Thread thread() {
        return thread;
    }

    // ---- called on this thread

    /**
     * Hands control to another thread and suspends this one. On resuming, throws any exception passed to {@link #throwOnResume}.
     */
    void switchTo(SimulatedThread other) {
        suspended = true;
        hasDeferredInterrupt |= thread instanceof TaskThread && Thread.interrupted();
        entered.removeIf(monitor -> !Thread.holdsLock(monitor));
        entered.forEach(monitor -> {
            if (monitor != waitMonitor) {
                world.monitors.hold(monitor, this);
            }
        });
        other.resume();
        suspend();
        entered.forEach(world.monitors::release);
        var failure = thrown;
        thrown = null;
        if (failure != null) {
            PendingErrors.rethrow(failure);
        }
    }

    /**
     * Returns whether this thread can be suspended while a task that it submits runs. It cannot while it initializes a
     * class, or holds a monitor that the agent does not see, as in {@code ConcurrentHashMap.compute}: the task could
     * block on either inside the JVM.
     */
    @SuppressWarnings("deprecation") // Thread.threadId needs JDK 19
    boolean canStartTask() {
        if (!Simulation.hasAgent() || world.threads.isInNestedTask()) {
            return false;
        }
        var info = ManagementFactory.getThreadMXBean().getThreadInfo(new long[] {thread.getId()}, true, false)[0];
        if (info == null) { // a virtual thread
            return false;
        }
        var frames = Arrays.stream(info.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().equals(EventLoop.class.getName()))
                .toList();
        return frames.stream().noneMatch(frame -> frame.getMethodName().equals("<clinit>"))
                && Arrays.stream(info.getLockedMonitors())
                        .filter(held -> held.getLockedStackDepth() < frames.size())
                        .allMatch(this::isTracked);
    }

    /** Identity hash codes alone do not identify a monitor, because {@code -XX:hashCode=2} makes them all equal. */
    private boolean isTracked(MonitorInfo held) {
        return entered.stream()
                .anyMatch(enteredMonitor -> Thread.holdsLock(enteredMonitor)
                        && enteredMonitor.getClass().getName().equals(held.getClassName())
                        && System.identityHashCode(enteredMonitor) == held.getIdentityHashCode());
    }

    /** Suspends this thread until control is handed to it. */
    void suspend() {
        suspended = true;
        if (waitMonitor == null) {
            while (!runPermit.tryAcquire()) {
                LockSupport.park(this); // unlike acquire, this lets the event loop see that the test is interrupted
            }
        } else {
            suspendOnMonitor(waitMonitor);
        }
        suspended = false;
        world.setRunningThread(thread);
        if (hasDeferredInterrupt) {
            hasDeferredInterrupt = false;
            thread.interrupt();
        }
    }

    /** Suspends the thread in a real {@code Object.wait}, which is the only way to make the JVM release the monitor. */
    private void suspendOnMonitor(Object monitor) {
        while (!runPermit.tryAcquire()) {
            try {
                monitor.wait();
            } catch (InterruptedException later) {
                hasDeferredInterrupt = true;
            }
        }
    }

    void resume() {
        var monitor = waitMonitor;
        if (monitor == null) {
            runPermit.release();
            LockSupport.unpark(thread);
        } else {
            synchronized (monitor) {
                runPermit.release();
                monitor.notifyAll();
            }
        }
    }

    /** Sets the monitor to release while this thread is suspended, or null for none. */
    void setWaitMonitor(@Nullable Object monitor) {
        waitMonitor = monitor;
    }

    boolean isWaitingOnMonitor() {
        return waitMonitor != null;
    }

    boolean holdsMonitor() {
        return entered.stream().anyMatch(Thread::holdsLock);
    }

    void enters(Object monitor) {
        if (entered.size() >= PRUNE_THRESHOLD) {
            entered.removeIf(enteredMonitor -> !Thread.holdsLock(enteredMonitor));
        }
        if (entered.isEmpty() || entered.get(entered.size() - 1) != monitor) {
            entered.add(monitor);
        }
    }

    /**
     * Blocks in mid-turn while other turns run. Returns true when the condition holds, or false at the deadline or when
     * the simulation has no more work.
     */
    boolean await(BooleanSupplier done, long deadline, String operation) {
        boolean isTimeout = !SLEEPS.contains(operation);
        while (!done.getAsBoolean()) {
            if (world.clock.nanos() >= deadline
                    || !awaitTurn(new Wait(done, operation), deadline, isTimeout && !isPolling)) {
                isPolling |= isTimeout;
                return false;
            }
        }
        return true;
    }

    private boolean awaitTurn(Wait awaited, long deadline, boolean isTimeout) {
        if (world.threads.isClosed()) {
            throw unwind();
        }
        var timer = deadline == Long.MAX_VALUE
                ? null
                : world.events.schedule(
                        deadline - world.clock.nanos(), 0, () -> wake(awaited), null, awaited.process, false);
        if (timer != null && !awaited.operation.equals(VirtualDisk.WAIT)) { // pauses are not aimed at each fsync
            world.track(timer, deadline - world.clock.nanos(), isTimeout);
        }
        if (world.delays != null) {
            world.delays.onBlocked(awaited);
        }
        wait = awaited;
        try {
            world.threads.suspendBlocked(this);
        } finally {
            if (timer != null) {
                timer.cancel();
            }
        }
        if (world.threads.isClosed() || awaited.process.hasCrashed()) {
            throw unwind();
        }
        return !awaited.hasFailed;
    }

    /**
     * Returns the error that unwinds this thread. A thread that keeps catching the error and blocking again is
     * suspended permanently.
     */
    private Unwind unwind() {
        while (++unwindAttempts > MAX_UNWIND_ATTEMPTS) {
            world.threads.suspendBlocked(this);
        }
        return new Unwind();
    }

    /** Notes that the thread's task has ended. The thread is reused, and its next task may have to be unwound too. */
    void taskEnded() {
        unwindAttempts = 0;
        isPolling = false;
    }

    // ---- called on other threads while this thread is suspended

    /** Schedules this thread if its wait condition holds. Returns false if it is still waiting. */
    boolean wakeIfDone() {
        if (wait != null && wait.isOver()) {
            wake(wait);
        }
        return wait == null;
    }

    private void wake(Wait awaited) {
        if (wait == awaited) {
            wait = null;
            world.loop.ready(awaited);
        }
    }

    /**
     * Wakes the thread with a failed wait. Returns false if the thread is not waiting, or is allowed to wait forever.
     */
    boolean failWait() {
        if (wait == null || wait.mayWaitForever()) {
            return false;
        }
        wait.hasFailed = true;
        wake(wait);
        return true;
    }

    void clearWait() {
        wait = null;
    }

    /** Describes the wait, unless the thread is not waiting or is allowed to wait forever. */
    Optional<String> describeWait() {
        return Optional.ofNullable(wait)
                .filter(open -> !open.mayWaitForever())
                .map(open -> open.subject() + " is blocked in " + open.operation);
    }

    /** Sets the exception that this thread throws when it resumes. */
    void throwOnResume(@Nullable Throwable failure) {
        thrown = failure;
    }

    /**
     * Defers an interrupt until the thread resumes, and returns true, if the thread is suspended. An interrupted
     * thread cannot park.
     */
    boolean deferInterrupt() {
        hasDeferredInterrupt |= suspended;
        return suspended;
    }

    boolean hasDeferredInterrupt() {
        return hasDeferredInterrupt;
    }

    /** Unwinds a blocked thread when the simulation is closed or the thread's process has crashed. */
    static final class Unwind extends Error {
        private static final long serialVersionUID = 1L;

        Unwind() {
            super("the simulation is closed, or the process has crashed", null, false, false);
        }
    }
}
