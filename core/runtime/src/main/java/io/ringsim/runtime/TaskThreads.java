package io.ringsim.runtime;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the real threads of a simulation so that exactly one runs at a time, which keeps the run deterministic.
 *
 * <p>While the test waits, one thread runs the event loop. It hands each task that may block to a separate thread, until
 * the task finishes or blocks. An actor that blocks in mid-turn keeps the thread on which it runs, and another thread
 * takes over the event loop.
 */
@API(status = API.Status.INTERNAL)
public final class TaskThreads {
    private static final Logger LOG = LoggerFactory.getLogger(Simulation.class);

    /** The work of the loop's thread: it calls {@code step} until that returns false, and then resumes the waiter. */
    private record LoopJob(SimulatedThread waiter, BooleanSupplier step) {}

    private final World world;
    private final SimulatedThread driver;
    private LoopJob loopJob;
    private SimulatedThread loopThread; // the thread that runs the event loop
    private final List<TaskThread> taskThreads = new ArrayList<>();
    private final ArrayDeque<TaskThread> idleThreads = new ArrayDeque<>();
    private final List<SimulatedThread> blockedThreads = new ArrayList<>(); // in the order in which they blocked
    private final Set<Thread> permits = new LinkedHashSet<>();
    private @Nullable SimulatedThread submitter; // suspended while a nested task runs
    private @Nullable SimulatedThread successor; // the parked thread that continues a nested task
    private volatile boolean closed;

    TaskThreads(World world, Thread driver) {
        this.world = world;
        this.driver = new SimulatedThread(world, driver);
        this.loopThread = this.driver;
        this.loopJob = new LoopJob(this.driver, this::stepForBlockedDriver);
    }

    /** Returns the scheduling state of the calling thread. */
    SimulatedThread current() {
        return Thread.currentThread() instanceof TaskThread taskThread ? taskThread.simulatedThread() : driver;
    }

    /** Schedules a task in the calling process. It starts without thread-local values. */
    public void execute(Runnable task) {
        world.submit(turnOf(world.process(), task));
    }

    /** Creates a turn that runs a task of the given process on a separate thread. */
    Turn turnOf(VirtualProcess process, Runnable task) {
        return new Turn() {
            @Override
            public void execute() {
                run(() -> world.startedThreads.runIsolated(task));
            }

            @Override
            public VirtualProcess process() {
                return process;
            }

            @Override
            public boolean mayWaitForever() {
                return true;
            }

            @Override
            public String subject() {
                return "the task " + task.getClass().getName();
            }
        };
    }

    /** Runs a task on a separate thread until it finishes or blocks, and rethrows its exception. */
    public void run(Runnable task) {
        if (submitter == null) {
            handOverTo(assignToThread(task).simulatedThread());
        } else {
            task.run(); // a nested task already has its own thread
        }
    }

    /** Like {@link #run}, for the next task of a thread that has {@linkplain #park parked}. */
    public void resume(TaskThread parked) {
        if (submitter == null) {
            handOverTo(parked.simulatedThread());
        } else {
            successor = parked.simulatedThread();
        }
    }

    /** Ends the calling thread's turn, but keeps its stack until it is {@linkplain #resume resumed}. */
    public void park() {
        var self = current();
        if (!closed) {
            self.onTaskEnded();
            self.switchTo(submitter == null ? loopThread : submitter);
        }
        if (closed) {
            throw new SimulatedThread.Unwind();
        }
    }

    /**
     * Runs a task on a separate thread until it finishes or blocks, and then returns to the calling code rather than to
     * the event loop. The task thus shares neither locks nor thread-locals with the caller.
     */
    void runNested(Runnable task) {
        var caller = current();
        submitter = caller;
        try {
            caller.switchTo(assignToThread(task).simulatedThread());
        } finally {
            submitter = null;
        }
    }

    boolean isInNestedTask() {
        return submitter != null;
    }

    /** Gives the task to an idle or new thread, which stays suspended until control is handed to it. */
    private TaskThread assignToThread(Runnable task) {
        var thread = idleThreads.isEmpty() ? startThread() : idleThreads.pop();
        thread.assign(task);
        return thread;
    }

    private TaskThread startThread() {
        var thread = TaskThread.start(world, taskThreads.size() + 1);
        taskThreads.add(thread);
        return thread;
    }

    /** Hands control to another thread until that thread finishes its turn or blocks. */
    void handOverTo(SimulatedThread other) {
        world.loop.charge(BusyPeriod.THREAD_SWITCH);
        loopThread.switchTo(other);
    }

    // ---- called on the running thread

    /** Suspends a thread whose task has ended, and passes the task's exception to the thread that continues. */
    void onTaskEnded(TaskThread thread, @Nullable Throwable thrown) {
        var failure = thrown instanceof SimulatedThread.Unwind ? null : thrown;
        if (submitter == null) {
            loopThread.throwOnResume(failure);
        } else if (failure != null) { // the failure ends the run, and the submitter must not see it
            world.pendingErrors.throwLater(failure);
        }
        idleThreads.push(thread);
        var next = Objects.requireNonNullElse(successor, submitter == null ? loopThread : submitter);
        successor = null;
        thread.simulatedThread().switchTo(next);
    }

    /**
     * Suspends a thread that blocks in mid-turn. If that thread was running the event loop, another takes it over.
     */
    void suspendBlocked(SimulatedThread waiter) {
        addWaiter(waiter);
        if (waiter == loopThread) {
            loopThread = assignToThread(this::runEventLoop).simulatedThread();
        }
        waiter.switchTo(submitter == null ? loopThread : submitter);
    }

    void addWaiter(SimulatedThread waiter) {
        blockedThreads.remove(waiter);
        blockedThreads.add(waiter);
        world.loop.noteBlockedThread();
    }

    /**
     * Suspends the test, and calls {@code step} on another thread until it returns false. The test can thus continue
     * while an actor is blocked.
     */
    void runSteps(BooleanSupplier step) {
        if (closed) {
            throw new IllegalStateException("this simulation has stalled, and cannot continue");
        }
        var test = current();
        var outerJob = loopJob;
        var outerThread = loopThread;
        loopJob = new LoopJob(test, step);
        loopThread = assignToThread(this::runEventLoop).simulatedThread();
        try {
            test.switchTo(loopThread);
        } catch (RuntimeException | Error thrown) { // add the place at which the test was waiting
            thrown.setStackTrace(Stream.of(thrown, new Throwable())
                    .flatMap(part -> Stream.of(part.getStackTrace()))
                    .toArray(StackTraceElement[]::new));
            throw thrown;
        } finally {
            loopJob = outerJob;
            loopThread = outerThread;
        }
    }

    /** Runs the event loop until the wait is over, or until a turn blocks and another thread takes the loop over. */
    private void runEventLoop() {
        var self = current();
        world.loop.leaveTurn();
        try {
            while (loopThread == self && loopJob.step.getAsBoolean()) {}
        } finally {
            if (loopThread == self) {
                loopThread = loopJob.waiter;
                loopThread.clearWait();
            }
        }
    }

    /** Runs a step while a turn is blocked on the driver thread. The driver thread takes the loop back after that turn. */
    private boolean stepForBlockedDriver() {
        return world.loop.step(Long.MAX_VALUE) || failOneWait();
    }

    /** Returns the thread that runs the event loop. Other threads may see a stale value. */
    Thread loopThread() {
        return loopThread.thread();
    }

    // ---- LockSupport permits

    /** Returns whether the thread belongs to this simulation. */
    boolean contains(Thread thread) {
        return thread == driver.thread() || taskThreads.contains(thread);
    }

    void givePermit(Thread thread) {
        permits.add(thread);
    }

    public boolean hasPermit(Thread thread) {
        return permits.contains(thread) || thread.isInterrupted();
    }

    public void takePermit(Thread thread) {
        permits.remove(thread);
    }

    // ---- called on the thread that runs the event loop

    /**
     * Schedules the blocked threads whose condition now holds. Called before each step; returns false once no further
     * checks are needed.
     */
    boolean wakeWaiters() {
        // The driver thread gets here while another thread owns the loop if it has just finished a turn that blocked.
        if (loopThread != driver && Thread.currentThread() == driver.thread()) {
            reclaimEventLoop();
        }
        if (!blockedThreads.isEmpty()) {
            blockedThreads.removeIf(SimulatedThread::wakeIfDone);
        }
        return !blockedThreads.isEmpty() || loopThread != driver;
    }

    /** Returns the event loop to the driver thread, which has finished the turn in which it blocked. */
    private void reclaimEventLoop() {
        var substitute = loopThread;
        loopThread = driver;
        driver.switchTo(substitute);
    }

    /**
     * Fails the wait of one blocked actor when the simulation has no more work. Returns false if there is no such
     * actor.
     */
    boolean failOneWait() {
        for (var waiter : blockedThreads) {
            if (waiter.failWait()) {
                return true;
            }
        }
        return false;
    }

    /** Describes the actors and tasks that are blocked in mid-turn, except for the tasks of thread pools. */
    List<String> describeBlockedThreads() {
        return blockedThreads.stream()
                .flatMap(thread -> thread.describeWait().stream())
                .toList();
    }

    boolean isClosed() {
        return closed;
    }

    /** Gives up a thread that cannot be interrupted, and throws the error to the test. Called by the {@link Watchdog}. */
    void abandon(Thread stuck, WorldViolationException error) {
        if (stuck != driver.thread() && !closed) {
            closed = true;
            world.loop.leaveTurn();
            driver.throwOnResume(error);
            driver.resume();
        }
    }

    /** Terminates all threads one at a time. Blocked threads are unwound with an error. */
    void close() {
        if (closed) {
            return; // the threads were abandoned
        }
        wakeWaiters();
        closed = true;
        var busyThreads = new ArrayList<>(taskThreads);
        busyThreads.removeAll(idleThreads);
        busyThreads.remove(Thread.currentThread());
        // Threads in Object.wait end last, because other threads may hold their monitors.
        busyThreads.sort(Comparator.comparing(thread -> thread.simulatedThread().isWaitingOnMonitor()));
        busyThreads.forEach(this::end);
        idleThreads.forEach(TaskThread::end);
        world.setRunningThread(driver.thread());
    }

    private void end(TaskThread thread) {
        try {
            handOverTo(thread.simulatedThread());
        } catch (Throwable thrownOnExit) {
            LOG.debug("{} ended with the simulation", thread.getName(), thrownOnExit);
        }
    }
}
