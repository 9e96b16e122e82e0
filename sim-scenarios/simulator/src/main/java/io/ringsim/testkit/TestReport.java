package io.ringsim.testkit;

import io.ringsim.explain.HistoryRecorder;
import io.ringsim.explain.Offender;
import io.ringsim.file.LoggedWarnings;
import io.ringsim.file.ScenarioLock;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.report.RunFolder;
import io.ringsim.report.RunFolderException;
import io.ringsim.run.RingRunner;
import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.junit.SeededTests;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Warning;
import io.ringsim.workload.History;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Turns the result of one run into the outcome of its test, and writes the run's folder. The events are buffered,
 * because a folder is written only if the run fails or the user has selected this single seed.
 */
final class TestReport implements RunListener {
    private final Path parentFolder;
    private final String replayCommand;
    private final boolean isAlwaysSaved;
    private final List<RunEvent> events = new ArrayList<>();
    private List<RunResult.NodeRun> nodes = List.of();
    private Optional<List<History>> history = Optional.empty();
    private long startNanos;

    /**
     * Creates the report of one seed.
     *
     * @param parentFolder the directory in which the folder of the seed is created
     * @param replayCommand the command that repeats the test with this seed
     * @param isAlwaysSaved whether the folder is written even if the run passes
     */
    TestReport(Path parentFolder, String replayCommand, boolean isAlwaysSaved) {
        this.parentFolder = parentFolder;
        this.replayCommand = replayCommand;
        this.isAlwaysSaved = isAlwaysSaved;
    }

    /** Marks the start of the run, from which the saved report measures its wall-clock time. */
    void startTimer() {
        startNanos = wallNanos();
    }

    @RealWorld("wall-clock time is only reported; the simulation never reads it")
    private static long wallNanos() {
        return System.nanoTime();
    }

    @Override
    public void onStart(List<RunResult.NodeRun> initial) {
        nodes = initial;
    }

    @Override
    public void onEvent(RunEvent event) {
        // A failed operation of a test is reported as a violation only after the test, but carries the time at which
        // the operation ended. A violation is therefore inserted at its place in time order.
        int index = events.size();
        while (event instanceof RunEvent.InvariantViolated
                && index > 0
                && events.get(index - 1).at().compareTo(event.at()) > 0) {
            index--;
        }
        events.add(index, event);
    }

    @Override
    public void onHistory(List<History> requests) {
        history = Optional.of(requests);
    }

    /** Stops the run when the thread is interrupted, as JUnit's {@code @Timeout} does. */
    @Override
    public boolean onProgress(Progress progress) {
        return !Thread.currentThread().isInterrupted();
    }

    /** Executes a part of the run, and adds the seed and the command to any exception. */
    <T> T runWithSeedDetails(long seed, Supplier<T> part) {
        try {
            return part.get();
        } catch (RuntimeException thrown) {
            throw failureWithoutReport(thrown, seed, thrown);
        }
    }

    /** Throws unless the run has passed. A run without a verdict fails its test. */
    void requirePassed(Scenario scenario, RunResult result) {
        if (result.outcome() != RunResult.Verdict.PASSED) {
            throw saveFailure(new AssertionError(result.summary()), scenario, result);
        }
        result.warnings()
                .forEach(warning -> LoggedWarnings.warn(scenario.name() + ", seed " + result.seed() + ": " + warning));
        if (isAlwaysSaved) {
            save(scenario, result);
        }
    }

    /** Writes the run folder, and returns the failure with the run's warnings, the seed, the command and the report. */
    AssertionError saveFailure(Throwable thrown, Scenario scenario, RunResult result) {
        try {
            var report = save(scenario, result).resolve("report.html");
            return withDetails(thrown, result.warnings(), result.seed(), report.toString());
        } catch (RunFolderException unwritten) {
            return failureWithoutReport(thrown, result.seed(), unwritten);
        }
    }

    AssertionError failureWithoutReport(Throwable thrown, long seed, RuntimeException reason) {
        return withDetails(thrown, List.of(), seed, "none, because of " + reason);
    }

    private AssertionError withDetails(Throwable thrown, List<Warning> warnings, long seed, String report) {
        var details = new StringBuilder();
        warnings.forEach(warning -> details.append("Warning: " + warning + "\n"));
        details.append("Seed " + seed + " failed.\nRepeat: " + replayCommand + "\nReport: " + report);
        return SeededTests.withDetails(thrown, details.toString());
    }

    private Path save(Scenario scenario, RunResult result) {
        var wallTime = Duration.ofNanos(wallNanos() - startNanos);
        var lock = ScenarioLock.text(scenario, result.seed());
        try (var folder = RunFolder.open(
                parentFolder.resolve("..").normalize(),
                String.valueOf(parentFolder.getFileName()),
                result.seed(),
                lock)) {
            folder.onStart(nodes);
            events.forEach(folder::onEvent);
            history.ifPresent(folder::onHistory);
            if (Offender.first(result).isPresent()) {
                // The history of the offending key is recorded in a second run. The steps of a Java test may not repeat
                // exactly, so the history is saved only if both runs have the same trace.
                var recorder = new HistoryRecorder(result, /* key= */ "", /* table= */ "");
                var replay = new RingRunner().run(scenario, result.seed(), recorder);
                if (replay.traceHash().equals(result.traceHash())) {
                    folder.saveKeyHistory(recorder.history(replay));
                }
            }
            folder.finish(result.withWallTime(wallTime));
            return folder.path();
        }
    }
}
