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

    /** The operations that are meant to wait until their deadline, which is therefore not a timeout. */
    private static final List<String> SLEEPS =
            List.of("Thread.sleep", "Thread.yield", "LockSupport.parkNanos", VirtualDisk.WAIT);

    private final World world;
    private final Thread thread;
    private final Semaphore runPermit = new Semaphore(0);
    private @Nullable Wait wait;
    private @Nullable Throwable exceptionOnResume;
    /** The monitors that this thread has entered. Exits are not reported, so the thread may no longer hold them. */
    private final ArrayList<Object> enteredMonitors = new ArrayList<>();

    private @Nullable Object waitMonitor;
    private boolean isSuspended;
    private boolean hasDeferredInterrupt;
    /** Whether the current task has continued after a timeout. Such a task polls, so later timeouts are no failures. */
    private boolean hasTimedOutBefore;

    private int unwindAttempts;

    SimulatedThread(World world, Thread thread) {
        this.world = world;
        this.thread = thread;
    }

    /** A blocking call in mid-turn. It is scheduled as a new turn when its condition holds or its timeout elapses. */
    private final class Wait implements Turn {
        private final BooleanSupplier condition;
        private final String operation;
        private final @Nullable Turn blockedTurn = world.loop.turn();
        private final VirtualProcess process = world.process();
        private final Turn origin = blockedTurn == null ? this : blockedTurn.origin();
        private boolean hasFailed;

        private Wait(BooleanSupplier condition, String operation) {
            this.condition = condition;
            this.operation = operation;
        }

        @Override
        public void execute() {
            boolean mustRecheck = waitMonitor != null && !hasFailed;
            if (!mustRecheck || isOver()) {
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
            return process.hasCrashed() || condition.getAsBoolean();
        }

        @Override
        public boolean mayWaitForever() {
            return blockedTurn != null && blockedTurn.mayWaitForever();
        }

        @Override
        public String subject() {
            return blockedTurn == null ? "an event" : blockedTurn.subject();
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
    @SuppressWarnings("ReferenceEquality")
    void switchTo(SimulatedThread other) {
        isSuspended = true;
        hasDeferredInterrupt |= thread instanceof TaskThread && Thread.interrupted();
        enteredMonitors.removeIf(monitor -> !Thread.holdsLock(monitor));
        for (var monitor : enteredMonitors) {
            if (monitor != waitMonitor) {
                world.monitors.hold(monitor, this);
            }
        }
        other.resume();
        suspend();
        enteredMonitors.forEach(world.monitors::release);
        var failure = exceptionOnResume;
        exceptionOnResume = null;
        if (failure != null) {
            PendingErrors.rethrow(failure);
        }
    }

    /**
     * Returns whether this thread can be suspended while a task that it submits runs. It cannot while it initializes a
     * class, or holds a monitor that the agent does not see, as in {@code ConcurrentHashMap.compute}: the task could
     * block on either inside the JVM.
     */
    boolean canStartTask() {
        if (!Simulation.hasAgent() || world.threads.isInNestedTask()) {
            return false;
        }
        long[] ids = {thread.threadId()};
        var info = ManagementFactory.getThreadMXBean()
                .getThreadInfo(ids, /* lockedMonitors= */ true, /* lockedSynchronizers= */ false)[0];
        if (info == null) { // a virtual thread
            return false;
        }
        var frames = Arrays.stream(info.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().equals(EventLoop.class.getName()))
                .toList();
        if (frames.stream().anyMatch(frame -> frame.getMethodName().equals("<clinit>"))) {
            return false;
        }
        return Arrays.stream(info.getLockedMonitors())
                .filter(lockedMonitor -> lockedMonitor.getLockedStackDepth() < frames.size())
                .allMatch(this::isTracked);
    }

    /**
     * Returns whether the agent has reported the entry into a monitor that the JVM lists as locked. The class is compared
     * too, because {@code -XX:hashCode=2} makes all identity hash codes equal.
     */
    private boolean isTracked(MonitorInfo lockedMonitor) {
        return enteredMonitors.stream()
                .anyMatch(enteredMonitor -> Thread.holdsLock(enteredMonitor)
                        && enteredMonitor.getClass().getName().equals(lockedMonitor.getClassName())
                        && System.identityHashCode(enteredMonitor) == lockedMonitor.getIdentityHashCode());
    }

    /** Suspends this thread until control is handed to it. */
    void suspend() {
        isSuspended = true;
        if (waitMonitor == null) {
            while (!runPermit.tryAcquire()) {
                LockSupport.park(this); // unlike acquire, this lets the event loop see that the test is interrupted
            }
        } else {
            suspendOnMonitor(waitMonitor);
        }
        isSuspended = false;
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
            } catch (InterruptedException interrupt) {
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
        return enteredMonitors.stream().anyMatch(Thread::holdsLock);
    }

    @SuppressWarnings("ReferenceEquality")
    void onMonitorEnter(Object monitor) {
        if (enteredMonitors.size() >= PRUNE_THRESHOLD) {
            enteredMonitors.removeIf(enteredMonitor -> !Thread.holdsLock(enteredMonitor));
        }
        if (enteredMonitors.isEmpty() || enteredMonitors.get(enteredMonitors.size() - 1) != monitor) {
            enteredMonitors.add(monitor);
        }
    }

    /**
     * Blocks in mid-turn while other turns run. Returns true when the condition holds, or false at the deadline or when
     * the simulation has no more work.
     */
    boolean await(BooleanSupplier condition, long deadline, String operation) {
        boolean isTimeout = !SLEEPS.contains(operation);
        while (!condition.getAsBoolean()) {
            boolean wasWoken = world.clock.nanos() < deadline
                    && awaitTurn(new Wait(condition, operation), deadline, isTimeout && !hasTimedOutBefore);
            if (!wasWoken) {
                hasTimedOutBefore |= isTimeout;
                return false;
            }
        }
        return true;
    }

    /** Suspends this thread until the wait is scheduled as a turn. Returns false if the wait was failed as a deadlock. */
    private boolean awaitTurn(Wait newWait, long deadline, boolean isTimeout) {
        if (world.threads.isClosed()) {
            throw unwind();
        }
        var timer = deadline == Long.MAX_VALUE
                ? null
                : world.events.scheduleFor(newWait.process, deadline - world.clock.nanos(), () -> wake(newWait));
        if (timer != null
                && !newWait.operation.equals(VirtualDisk.WAIT)) { // tracking would make Jitter aim pauses at each fsync
            world.track(timer, deadline - world.clock.nanos(), isTimeout);
        }
        if (world.delays != null) {
            world.delays.onBlocked(newWait);
        }
        wait = newWait;
        try {
            world.threads.suspendBlocked(this);
        } finally {
            if (timer != null) {
                timer.cancel();
            }
        }
        if (world.threads.isClosed() || newWait.process.hasCrashed()) {
            throw unwind();
        }
        return !newWait.hasFailed;
    }

    /**
     * Returns the error that unwinds this thread. A thread that keeps catching the error and blocking again is
     * suspended permanently.
     */
    private Unwind unwind() {
        unwindAttempts++;
        while (unwindAttempts > MAX_UNWIND_ATTEMPTS) {
            world.threads.suspendBlocked(this);
        }
        return new Unwind();
    }

    /** Notes that the thread's task has ended. The thread is reused, and its next task may have to be unwound too. */
    void onTaskEnded() {
        unwindAttempts = 0;
        hasTimedOutBefore = false;
        Thread.interrupted(); // clears any interrupt that was aimed at the finished task
    }

    // ---- called on other threads while this thread is suspended

    /** Schedules this thread if its wait condition holds. Returns false if it is still waiting. */
    boolean wakeIfDone() {
        if (wait != null && wait.isOver()) {
            wake(wait);
        }
        return wait == null;
    }

    private void wake(Wait expected) {
        if (wait == expected) {
            wait = null;
            world.loop.enqueue(expected);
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
                .filter(currentWait -> !currentWait.mayWaitForever())
                .map(currentWait -> currentWait.subject() + " is blocked in " + currentWait.operation);
    }

    /** Sets the exception that this thread throws when it resumes. */
    void throwOnResume(@Nullable Throwable failure) {
        exceptionOnResume = failure;
    }

    /**
     * Defers an interrupt until the thread resumes, and returns true, if the thread is suspended. An interrupted
     * thread cannot park.
     */
    boolean deferInterrupt() {
        hasDeferredInterrupt |= isSuspended;
        return isSuspended;
    }

    boolean hasDeferredInterrupt() {
        return hasDeferredInterrupt;
    }

    /** Unwinds a blocked thread when the simulation is closed or the thread's process has crashed. */
    static final class Unwind extends Error {
        private static final long serialVersionUID = 1L;

        Unwind() {
            super(
                    "the simulation is closed, or the process has crashed",
                    null,
                    /* enableSuppression= */ false,
                    /* writableStackTrace= */ false);
        }
    }
}
