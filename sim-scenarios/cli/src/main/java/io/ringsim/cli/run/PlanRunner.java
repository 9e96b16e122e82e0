package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.LauncherAgent;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problem;
import io.ringsim.plan.Rehearsal;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.InputWarnings;
import io.ringsim.report.PlanSummary;
import io.ringsim.report.RunFolder;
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
    private static final String NO_VERDICT = "the plan ended before it had a verdict";

    private final Shell shell;
    private final ProgressStyle style;
    private final Optional<Path> out;
    private final Interrupt interrupt = Interrupt.watch();
    private final long startNanos = System.nanoTime();
    /** The folder of the reported run. It stays undecided until the plan has its verdict. */
    private Optional<RunFolder> folder = Optional.empty();

    private Optional<RunResult> reported = Optional.empty();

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
            var path = out.get()
                    .resolve(FolderFiles.toDirectoryName(scenario.name()))
                    .resolve(Long.toString(seed));
            var recorder = new RecordingRunner(shell, out.get(), interrupt::isRequested);
            folder = Optional.of(recorder.open(scenario, path, seed));
            return recorder.runInto(folder.get(), scenario, seed, listeners, result -> reported = Optional.of(result));
        } finally {
            progressLine.close();
        }
    }

    /**
     * Creates the folder and a temporary file in it, and returns whether that succeeded. A failure only prints a
     * warning, because the plan is useful without a report.
     */
    private boolean probeWritableOrWarn(Path parent) {
        try {
            Files.delete(Files.createTempFile(Files.createDirectories(parent), "plan", null));
            return true;
        } catch (IOException denied) {
            shell.printErr("warning: there is no report, because " + parent
                    + " cannot be written; use --out DIR or --no-report");
            return false;
        }
    }

    /** Returns the path of the HTML report, if the plan has a run folder. */
    public Optional<Path> report() {
        return folder.map(open -> open.path().resolve("report.html"));
    }

    /** Writes the reports and the verdict of the run folder, if the plan has one. */
    public void finish(PlanSummary plan, List<Problem> inputWarnings) {
        reported.map(result -> InputWarnings.addTo(result, inputWarnings))
                .ifPresent(result -> folder.orElseThrow().finish(result, Optional.of(plan)));
    }

    /** Finishes the run folder as undecided, unless {@link #finish} has been called. */
    @Override
    public void close() {
        try (interrupt) {
            reported.map(result ->
                            result.withOutcome(RunResult.Verdict.UNDECIDED).withReason(NO_VERDICT))
                    .ifPresent(result -> folder.orElseThrow().finish(result));
            folder.ifPresent(RunFolder::close);
        }
    }
}
