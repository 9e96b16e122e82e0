package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.StaticWork;
import io.ringsim.runtime.World;
import io.ringsim.runtime.hooks.WorldExecutor.Timing;
import java.util.Date;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The class that the Java agent uses in place of {@code Timer}, also as the superclass of
 * application subclasses. The caller's simulation runs the tasks sequentially in virtual time.
 */
@RealWorld("behaves like Timer outside a simulation")
// Timer's methods take a Date. Creating the binding calls no overridable method.
@SuppressWarnings({"JavaUtilDate", "this-escape"})
@API(status = API.Status.INTERNAL)
public class WorldTimer extends Timer {
    private final boolean hasThread = World.current() == null;
    private volatile boolean isCancelled;
    private final PoolBinding binding =
            new PoolBinding(getClass(), isOwner -> new WorldExecutor.Fixed(1, isCancelled, false));
    private @Nullable Timer standIn; // guarded by this

    public WorldTimer() {
        super();
        endIfSimulated();
    }

    public WorldTimer(boolean isDaemon) {
        super(isDaemon);
        endIfSimulated();
    }

    public WorldTimer(String name) {
        super(name);
        endIfSimulated();
    }

    public WorldTimer(String name, boolean isDaemon) {
        super(name, isDaemon);
        endIfSimulated();
    }

    /** Stops the real thread that the superclass constructor has started, so that no seed leaves a thread behind. */
    private void endIfSimulated() {
        if (!hasThread) {
            super.cancel();
        }
    }

    /** Returns the real timer for a timer that was created in a simulation and is now used outside. */
    private synchronized Timer standIn() {
        if (standIn == null) {
            standIn = new Timer(true);
        }
        return standIn;
    }

    @Override
    public void schedule(TimerTask task, long delay) {
        var simulated = binding.simulated();
        if (simulated != null) {
            simulate(simulated, task, Timing.once(delay, TimeUnit.MILLISECONDS));
            return;
        }
        if (hasThread) {
            super.schedule(task, delay);
        } else {
            standIn().schedule(task, delay);
        }
    }

    @Override
    public void schedule(TimerTask task, Date time) {
        var simulated = binding.simulated();
        if (simulated != null) {
            simulate(simulated, task, Timing.once(until(time), TimeUnit.MILLISECONDS));
            return;
        }
        if (hasThread) {
            super.schedule(task, time);
        } else {
            standIn().schedule(task, time);
        }
    }

    @Override
    public void schedule(TimerTask task, long delay, long period) {
        var simulated = binding.simulated();
        if (simulated != null) {
            simulate(simulated, task, Timing.every(delay, period, TimeUnit.MILLISECONDS, false));
            return;
        }
        StaticWork.starts("a periodic task");
        if (hasThread) {
            super.schedule(task, delay, period);
        } else {
            standIn().schedule(task, delay, period);
        }
    }

    @Override
    public void schedule(TimerTask task, Date first, long period) {
        var simulated = binding.simulated();
        if (simulated != null) {
            simulate(simulated, task, Timing.every(until(first), period, TimeUnit.MILLISECONDS, false));
            return;
        }
        StaticWork.starts("a periodic task");
        if (hasThread) {
            super.schedule(task, first, period);
        } else {
            standIn().schedule(task, first, period);
        }
    }

    @Override
    public void scheduleAtFixedRate(TimerTask task, long delay, long period) {
        var simulated = binding.simulated();
        if (simulated != null) {
            simulate(simulated, task, Timing.every(delay, period, TimeUnit.MILLISECONDS, true));
            return;
        }
        StaticWork.starts("a periodic task");
        if (hasThread) {
            super.scheduleAtFixedRate(task, delay, period);
        } else {
            standIn().scheduleAtFixedRate(task, delay, period);
        }
    }

    @Override
    public void scheduleAtFixedRate(TimerTask task, Date first, long period) {
        var simulated = binding.simulated();
        if (simulated != null) {
            simulate(simulated, task, Timing.every(until(first), period, TimeUnit.MILLISECONDS, true));
            return;
        }
        StaticWork.starts("a periodic task");
        if (hasThread) {
            super.scheduleAtFixedRate(task, first, period);
        } else {
            standIn().scheduleAtFixedRate(task, first, period);
        }
    }

    private static long until(Date time) {
        return Math.max(0, time.getTime() - TimeHooks.currentTimeMillis());
    }

    /** The state of a task in one simulation. */
    private static final class TaskState {
        private @Nullable Future<?> future;
        private boolean isCancelled;
    }

    private static void simulate(WorldExecutor thread, TimerTask task, Timing timing) {
        var world = thread.world();
        if (timing.delay() < 0) {
            throw new IllegalArgumentException("Negative delay.");
        }
        if (thread.isShutdown()) {
            throw new IllegalStateException("Timer already cancelled.");
        }
        var state = world.stateOf(task, TaskState::new);
        if (state.future != null || state.isCancelled) {
            throw new IllegalStateException("Task already scheduled or cancelled");
        }
        var unused = thread.schedule(Executors.callable(() -> run(world, task)), timing, future -> {
            state.future = future; // before the task can start, and cancel itself
            return future;
        });
    }

    /** Runs a task. Its exception ends the run, because the application has no future from which to get it. */
    private static void run(World world, TimerTask task) {
        try {
            task.run();
        } catch (RuntimeException | AssertionError thrown) {
            world.throwLater(thrown);
            throw thrown;
        }
    }

    /** Implements {@code TimerTask.cancel}. Returns true if this call prevents a future run of the task. */
    static boolean cancel(TimerTask task) {
        var world = World.current();
        if (world == null) {
            return task.cancel();
        }
        var state = world.stateOf(task, TaskState::new);
        state.isCancelled = true;
        boolean wasScheduledOutside = task.cancel();
        return state.future == null ? wasScheduledOutside : state.future.cancel(false);
    }

    @Override
    public void cancel() {
        var simulated = binding.simulated();
        if (simulated != null) {
            simulated.removeIf(any -> true);
            simulated.shutdown();
            return;
        }
        isCancelled = true;
        if (hasThread) {
            super.cancel();
        } else {
            standIn().cancel();
        }
    }
}
