package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.StaticWork;
import io.ringsim.runtime.World;
import io.ringsim.runtime.hooks.WorldExecutor.Timing;
import java.util.Date;
import java.util.Objects;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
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
    private static final AtomicLong COUNTER = new AtomicLong();

    /** Whether the thread of the superclass runs, which is the case if the timer was created outside a simulation. */
    private final boolean hasRealThread = World.current() == null;

    private volatile boolean isCancelled;
    private final PoolBinding binding;
    private @Nullable Timer fallbackTimer; // guarded by this

    public WorldTimer() {
        this(/* isDaemon= */ false);
    }

    public WorldTimer(boolean isDaemon) {
        this("Timer-" + nextNumber(), isDaemon);
    }

    public WorldTimer(String name) {
        this(name, /* isDaemon= */ false);
    }

    public WorldTimer(String name, boolean isDaemon) {
        super(name, isDaemon);
        var factory = Thread.ofPlatform().name(name).daemon(isDaemon).factory();
        binding = new PoolBinding(
                getClass(),
                isOwner -> new WorldExecutor.FixedPolicy(1, isCancelled, /* compensates= */ false, factory));
        if (!hasRealThread) {
            super.cancel(); // stops the real thread, so that no seed leaves a thread behind
            Objects.requireNonNull(binding.simulatedExecutor()).prestart();
        }
    }

    private static long nextNumber() {
        var world = World.current();
        return world == null ? COUNTER.getAndIncrement() : world.incrementCounter(COUNTER) - 1;
    }

    /** Returns the real timer for a timer that was created in a simulation and is now used outside. */
    private synchronized Timer fallbackTimer() {
        if (fallbackTimer == null) {
            fallbackTimer = new Timer(/* isDaemon= */ true);
        }
        return fallbackTimer;
    }

    @Override
    public void schedule(TimerTask task, long delay) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            scheduleSimulated(simulated, task, Timing.once(delay, TimeUnit.MILLISECONDS));
            return;
        }
        if (hasRealThread) {
            super.schedule(task, delay);
        } else {
            fallbackTimer().schedule(task, delay);
        }
    }

    @Override
    public void schedule(TimerTask task, Date time) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            scheduleSimulated(simulated, task, Timing.once(millisUntil(time), TimeUnit.MILLISECONDS));
            return;
        }
        if (hasRealThread) {
            super.schedule(task, time);
        } else {
            fallbackTimer().schedule(task, time);
        }
    }

    @Override
    public void schedule(TimerTask task, long delay, long period) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            scheduleSimulated(simulated, task, Timing.fixedDelay(delay, period, TimeUnit.MILLISECONDS));
            return;
        }
        StaticWork.reportIfInInitializer("a periodic task");
        if (hasRealThread) {
            super.schedule(task, delay, period);
        } else {
            fallbackTimer().schedule(task, delay, period);
        }
    }

    @Override
    public void schedule(TimerTask task, Date firstTime, long period) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            scheduleSimulated(
                    simulated, task, Timing.fixedDelay(millisUntil(firstTime), period, TimeUnit.MILLISECONDS));
            return;
        }
        StaticWork.reportIfInInitializer("a periodic task");
        if (hasRealThread) {
            super.schedule(task, firstTime, period);
        } else {
            fallbackTimer().schedule(task, firstTime, period);
        }
    }

    @Override
    public void scheduleAtFixedRate(TimerTask task, long delay, long period) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            scheduleSimulated(simulated, task, Timing.fixedRate(delay, period, TimeUnit.MILLISECONDS));
            return;
        }
        StaticWork.reportIfInInitializer("a periodic task");
        if (hasRealThread) {
            super.scheduleAtFixedRate(task, delay, period);
        } else {
            fallbackTimer().scheduleAtFixedRate(task, delay, period);
        }
    }

    @Override
    public void scheduleAtFixedRate(TimerTask task, Date firstTime, long period) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            scheduleSimulated(simulated, task, Timing.fixedRate(millisUntil(firstTime), period, TimeUnit.MILLISECONDS));
            return;
        }
        StaticWork.reportIfInInitializer("a periodic task");
        if (hasRealThread) {
            super.scheduleAtFixedRate(task, firstTime, period);
        } else {
            fallbackTimer().scheduleAtFixedRate(task, firstTime, period);
        }
    }

    private static long millisUntil(Date time) {
        return Math.max(0, time.getTime() - TimeHooks.currentTimeMillis());
    }

    /** The state of a task in one simulation. */
    private static final class TaskState {
        private @Nullable Future<?> future;
        private boolean isCancelled;
    }

    private static void scheduleSimulated(WorldExecutor executor, TimerTask task, Timing timing) {
        var world = executor.world();
        if (timing.delay() < 0) {
            throw new IllegalArgumentException("Negative delay.");
        }
        if (executor.isShutdown()) {
            throw new IllegalStateException("Timer already cancelled.");
        }
        var state = world.stateOf(task, TaskState::new);
        if (state.future != null || state.isCancelled) {
            throw new IllegalStateException("Task already scheduled or cancelled");
        }
        var _ = executor.schedule(Executors.callable(() -> run(world, task)), timing, future -> {
            // The future is stored here because the task may start, and cancel itself, before schedule returns.
            state.future = future;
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
        return state.future == null ? wasScheduledOutside : state.future.cancel(/* mayInterruptIfRunning= */ false);
    }

    @Override
    public void cancel() {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            simulated.removeIf(any -> true);
            simulated.shutdown();
            return;
        }
        isCancelled = true;
        if (hasRealThread) {
            super.cancel();
        } else {
            fallbackTimer().cancel();
        }
    }
}
