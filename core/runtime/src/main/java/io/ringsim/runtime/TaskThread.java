package io.ringsim.runtime;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A real thread that runs one task of a simulation at a time, or its event loop. */
@RealWorld("is a real thread that the simulation suspends and resumes")
@API(status = API.Status.INTERNAL)
public final class TaskThread extends Thread {
    private final World world;
    private final SimulatedThread simulatedThread;
    private @Nullable Runnable task;

    private TaskThread(World world, int number) {
        super("world-" + number);
        this.world = world;
        this.simulatedThread = new SimulatedThread(world, this);
        setDaemon(true);
    }

    /** Starts a thread, which stays suspended until it is given a task. */
    static TaskThread start(World world, int number) {
        var thread = new TaskThread(world, number);
        thread.start();
        return thread;
    }

    SimulatedThread simulatedThread() {
        return simulatedThread;
    }

    /** Sets the task to run when the thread is next resumed. Without a task, the thread exits. */
    void assign(Runnable next) {
        task = next;
    }

    /** Terminates this idle thread. */
    void end() {
        simulatedThread.end();
    }

    @Override
    public void run() {
        world.runOnTaskThread(() -> {
            simulatedThread.suspend();
            while (task != null) {
                Throwable thrown = null;
                try {
                    task.run();
                } catch (Throwable failure) {
                    thrown = failure;
                }
                task = null;
                simulatedThread.onTaskEnded();
                world.threads.onTaskEnded(this, thrown);
            }
        });
    }

    @Override
    public void interrupt() {
        if (!simulatedThread.deferInterrupt()) {
            super.interrupt();
        }
    }

    @Override
    public boolean isInterrupted() {
        return simulatedThread.hasDeferredInterrupt() || super.isInterrupted();
    }
}
