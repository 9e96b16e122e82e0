package io.ringsim.report;

import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.NodeRun;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A listener that verifies that a replay reproduces a stored run. It compares the events byte for byte, and stops the
 * replay at the first difference.
 *
 * <p>If the stored run was interrupted or ended by its Java test, events from its last timestamp onwards are ignored,
 * because the early end caused some of them.
 */
public final class ReplayCheck implements RunListener, AutoCloseable {
    private final StoredRun stored;
    private final Path file;
    private final BufferedReader lines;

    /** The time from which events are ignored; empty if the stored run reached its end. */
    private final Optional<Duration> cutoff;

    private final LineComparison comparison = new LineComparison(String::equals);
    /** Whether the comparison has stopped: at a difference, at the cutoff, or at the end of both runs. */
    private boolean isFinished;

    private ReplayCheck(StoredRun stored, Path file, BufferedReader lines, Optional<Duration> cutoff) {
        this.stored = stored;
        this.file = file;
        this.lines = lines;
        this.cutoff = cutoff;
    }

    /** Creates a check against a run that was loaded with {@link RunFolder#read}. */
    public static ReplayCheck of(StoredRun stored) {
        Path file = stored.folder().resolve(RunFolder.EVENTS);
        try {
            boolean hasEndedEarly = stored.isPartial() || stored.result().wasEndedBy(EarlyEnd.Kind.TEST_FAILED);
            Optional<Duration> cutoff = hasEndedEarly ? Optional.of(lastTimestamp(file)) : Optional.empty();
            return new ReplayCheck(stored, file, Files.newBufferedReader(file), cutoff);
        } catch (IOException unreadable) {
            throw RunFolderException.badInput(file.toString(), "cannot be read", "run the scenario again", unreadable);
        }
    }

    /** Returns the time of the last complete line. A run that was killed may have left a truncated line after it. */
    private static Duration lastTimestamp(Path file) throws IOException {
        var last = Duration.ZERO;
        try (var lines = Files.newBufferedReader(file)) {
            for (var line = lines.readLine(); line != null && line.endsWith("}"); line = lines.readLine()) {
                last = new EventLine(line).at();
            }
        }
        return last;
    }

    @Override
    public void onStart(List<NodeRun> nodes) {
        nodes.forEach(node -> compareNextLine(EventJson.toLine(Duration.ZERO, EventJson.AT_START, node)));
    }

    @Override
    public void onEvent(RunEvent event) {
        compareNextLine(EventJson.toLine(event));
    }

    @Override
    public boolean onProgress(Progress progress) {
        return !isFinished;
    }

    /** Compares the final state of the nodes. Call this method with the result of the replay. */
    public void finish(RunResult result) {
        result.nodes().forEach(node -> compareNextLine(EventJson.toLine(result.virtualTime(), EventJson.AT_END, node)));
        compareNextLine(/* replayedLine= */ null);
    }

    /**
     * Returns the differences found so far. The stored run is the first run of the diff, and the replay is the second.
     */
    public RunDiff diff() {
        return new RunDiff(
                comparison.matchingLines(), comparison.divergence(), comparison.divergence(), /* isReplay= */ true);
    }

    /**
     * Returns whether all events were identical but the trace hashes differ, which means that actors exchanged
     * different messages.
     */
    public boolean hasDifferentTrace(RunResult result) {
        return comparison.divergence().isEmpty()
                && cutoff.isEmpty()
                && !stored.result().traceHash().equals(result.traceHash());
    }

    /** Compares the replay's next line with the stored one. Null means that the replay has ended. */
    private void compareNextLine(@Nullable String replayedLine) {
        if (isFinished) {
            return;
        }
        String storedLine = readStoredLine();
        boolean haveBothEnded = storedLine == null && replayedLine == null;
        if (haveBothEnded || isPastCutoff(storedLine)) {
            isFinished = true;
            return;
        }
        boolean isMatch = comparison.compareNext(storedLine, replayedLine);
        isFinished = !isMatch;
    }

    private @Nullable String readStoredLine() {
        try {
            return lines.readLine();
        } catch (IOException unreadable) {
            throw RunFolderException.of(file, unreadable);
        }
    }

    private boolean isPastCutoff(@Nullable String line) {
        if (cutoff.isEmpty()) {
            return false;
        }
        if (line == null || !line.endsWith("}")) {
            return true; // the file ends here, or the line is truncated
        }
        return new EventLine(line).at().compareTo(cutoff.get()) >= 0;
    }

    @Override
    public void close() {
        try {
            lines.close();
        } catch (IOException unreadable) {
            throw RunFolderException.of(file, unreadable);
        }
    }
}
