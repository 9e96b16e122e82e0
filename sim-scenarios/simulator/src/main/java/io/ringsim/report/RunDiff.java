package io.ringsim.report;

import io.ringsim.input.Source;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of comparing two stored runs event by event.
 *
 * @param events the number of leading events that are identical
 * @param first the first event that differs in any field
 * @param firstIgnoringAmounts the first event that differs in more than times and quantities, which may be the same event as
 *     {@code first}
 * @param isReplay whether both runs have the same scenario and seed, and should therefore be identical
 */
public record RunDiff(
        long events, Optional<Divergence> first, Optional<Divergence> firstIgnoringAmounts, boolean isReplay) {
    /** Compares the events in the folders of two runs. */
    public static RunDiff of(StoredRun firstRun, StoredRun secondRun) {
        var exact = new LineComparison(String::equals);
        var ignoringAmounts = new LineComparison(RunDiff::equalsIgnoringAmounts);
        try (var firstLines = openEvents(firstRun);
                var secondLines = openEvents(secondRun)) {
            while (ignoringAmounts.divergence().isEmpty()) {
                var firstLine = firstLines.readLine();
                var secondLine = secondLines.readLine();
                if (firstLine == null && secondLine == null) {
                    break;
                }
                exact.compareNext(firstLine, secondLine);
                ignoringAmounts.compareNext(firstLine, secondLine);
            }
        } catch (IOException unreadable) {
            throw RunFolderException.of(firstRun.folder(), unreadable);
        }
        return new RunDiff(
                exact.matchingLines(), exact.divergence(), ignoringAmounts.divergence(), isReplay(firstRun, secondRun));
    }

    private static boolean equalsIgnoringAmounts(String first, String second) {
        return first.equals(second)
                || new EventLine(first).withoutAmounts().equals(new EventLine(second).withoutAmounts());
    }

    private static BufferedReader openEvents(StoredRun run) throws IOException {
        Path file = run.folder().resolve(RunFolder.EVENTS);
        if (!Files.isRegularFile(file)) {
            throw RunFolderException.badInput(file.toString(), "does not exist", "run the scenario again");
        }
        return Files.newBufferedReader(file);
    }

    private static boolean isReplay(StoredRun first, StoredRun second) {
        String lock = readLock(first);
        return first.result().seed() == second.result().seed() && lock != null && lock.equals(readLock(second));
    }

    /** Returns the text of the run's lock file, or null if it has none. */
    private static @Nullable String readLock(StoredRun run) {
        try {
            return Files.isRegularFile(run.lockFile()) ? Source.readText(run.lockFile(), Source.MAX_BYTES) : null;
        } catch (IOException unreadable) {
            throw RunFolderException.of(run.lockFile(), unreadable);
        }
    }
}
