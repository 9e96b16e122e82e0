package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.LauncherAgent;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.plan.Rehearsal;
import io.ringsim.report.FolderFiles;
import io.ringsim.runtime.RealWorld;
import io.ringsim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Runs the simulations of a plan on the calling thread, shows their progress, and stops them on an interrupt. Not thread-safe.
 */
@RealWorld("shows the wall time of the whole plan")
public final class PlanRunner implements Rehearsal.Runner, AutoCloseable {
    private final Shell shell;
    private final ProgressStyle style;
    private final Optional<Path> out;
    private final Interrupt interrupt = Interrupt.watch();
    private final long startNanos = System.nanoTime();
    private Optional<Path> report = Optional.empty();

    /**
     * Installs the handler of interrupts, until {@link #close}.
     *
     * @param out the parent directory of the reported run's folder; empty to write nothing
     */
    public PlanRunner(Shell shell, ProgressStyle style, Optional<Path> out) {
        RunCommand.silenceNodes();
        this.shell = shell;
        this.style = style;
        this.out = out.filter(this::probeWritableOrWarn);
    }

    @Override
    public RunResult run(Scenario scenario, RunListener listener, String purpose, boolean isReported) {
        LauncherAgent.installFor(scenario);
        var progressLine = new ProgressLine(shell, style, scenario, interrupt);
        progressLine.continueCommand("plan, " + purpose, startNanos);
        try {
            long seed = scenario.seed();
            var listeners = new CompositeRunListener(List.of(listener, progressLine));
            if (!isReported || out.isEmpty()) {
                return shell.runner().get().run(scenario, seed, listeners);
            }
            var folder = out.get()
                    .resolve(FolderFiles.toDirectoryName(scenario.name()))
                    .resolve(Long.toString(seed));
            report = Optional.of(folder.resolve("report.html"));
            return new RecordingRunner(shell, out.get(), interrupt::isRequested)
                    .runWithoutKeyHistory(scenario, folder, seed, listeners);
        } finally {
            progressLine.close();
        }
    }

    /**
     * Creates the folder and a temporary file in it, and returns whether that succeeded. A failure only prints a
     * warning, because the plan is useful without a report.
     */
    private boolean probeWritableOrWarn(Path folder) {
        try {
            Files.delete(Files.createTempFile(Files.createDirectories(folder), "plan", null));
            return true;
        } catch (IOException denied) {
            shell.printErr("warning: there is no report, because " + folder
                    + " cannot be written; use --out DIR or --no-report");
            return false;
        }
    }

    /** Returns the HTML report, if it has been written. */
    public Optional<Path> report() {
        return report;
    }

    @Override
    public void close() {
        interrupt.close();
    }
}
