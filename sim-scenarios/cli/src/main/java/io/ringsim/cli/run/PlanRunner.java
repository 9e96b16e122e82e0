package io.ringsim.cli.run;

import static java.util.Objects.requireNonNull;

import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.LauncherAgent;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.forecast.Rehearsal;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.report.FolderFiles;
import io.ringsim.runtime.RealWorld;
import io.ringsim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Runs the simulations of a plan on the calling thread and on the spare cores, and stops them on an interrupt. The oldest
 * run in progress shows its progress. Only one thread may call this class.
 */
@RealWorld("independent simulations run in parallel; the plan does not depend on their order")
public final class PlanRunner implements Rehearsal.Runner, AutoCloseable {
    /** Each simulation holds a whole ring in memory. */
    private static final int SPARE_THREADS_MAX = 3;

    private final Shell shell;
    private final ProgressStyle style;
    private final Optional<Path> out;
    private final Interrupt interrupt = Interrupt.watch();
    private final long startNanos = System.nanoTime();
    private final ExecutorService spare = Executors.newFixedThreadPool(
            Math.max(1, Math.min(SPARE_THREADS_MAX, Runtime.getRuntime().availableProcessors() - 1)));
    private final List<FutureTask<RunResult>> started = new ArrayList<>();
    private final List<ProgressLine> running = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;
    private Optional<Path> report = Optional.empty();

    /**
     * Installs the handler of interrupts, until {@link #close}.
     *
     * @param out the parent directory of the final run's folder; empty to write nothing
     */
    public PlanRunner(Shell shell, ProgressStyle style, Optional<Path> out) {
        RunCommand.silenceNodes();
        this.shell = shell;
        this.style = style;
        this.out = out.filter(this::isWritable);
    }

    @Override
    public RunResult run(Scenario scenario, RunListener listener, String purpose, boolean isFinal) {
        LauncherAgent.installFor(scenario);
        if (isFinal && scenario.membership().writesLogs()) {
            started.forEach(this::await); // the run folder would get the logs of all hosts in this JVM
        }
        var line = new ProgressLine(shell, style, scenario, interrupt);
        line.continuing("plan, " + purpose, startNanos, () -> !isClosed && running.indexOf(line) == 0);
        running.add(line);
        try {
            long seed = scenario.seed();
            var all = new CompositeRunListener(List.of(listener, line, RunListener.until(() -> isClosed)));
            if (!isFinal || out.isEmpty()) {
                return shell.runner().get().run(scenario, seed, all);
            }
            var folder = out.get().resolve(FolderFiles.name(scenario.name())).resolve(Long.toString(seed));
            report = Optional.of(folder.resolve("report.html"));
            return new RecordingRunner(shell, out.get(), interrupt::isRequested).run(scenario, folder, seed, all);
        } finally {
            line.close();
            running.remove(line);
        }
    }

    @Override
    public Supplier<RunResult> start(Scenario scenario, RunListener listener, String purpose) {
        var task = new FutureTask<>(() -> run(scenario, listener, purpose, false));
        started.add(task);
        spare.execute(task);
        return () -> await(task);
    }

    /** The answer matters more than its report. */
    private boolean isWritable(Path folder) {
        try {
            Files.delete(Files.createTempFile(Files.createDirectories(folder), "plan", null));
            return true;
        } catch (IOException denied) {
            shell.printErr("warning: there is no report, because " + folder
                    + " cannot be written; use --out DIR or --no-report");
            return false;
        }
    }

    /** Takes over the runs that no thread has begun, instead of waiting idle. */
    private RunResult await(FutureTask<RunResult> task) {
        task.run();
        for (int i = started.size() - 1; i >= 0 && !task.isDone(); i--) {
            started.get(i).run();
        }
        try {
            return task.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) requireNonNull(failed.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the thread was interrupted");
        }
    }

    /** Returns the HTML report of the final run, if it has been written. */
    public Optional<Path> report() {
        return report;
    }

    /** Stops the runs that are still in progress after a failure or an interrupt. */
    @Override
    public void close() {
        isClosed = true;
        started.forEach(task -> task.cancel(false));
        spare.shutdown();
        interrupt.close();
    }
}
