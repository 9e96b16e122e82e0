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
 * @param story the first event that differs in more than times and quantities, which may be the same event as
 *     {@code first}
 * @param isReplay whether both runs have the same scenario and seed, and should therefore be identical
 */
public record RunDiff(long events, Optional<Divergence> first, Optional<Divergence> story, boolean isReplay) {
    /** Compares the events in the folders of two runs. */
    public static RunDiff of(StoredRun one, StoredRun other) {
        var exact = new LineComparison(String::equals);
        var ignoringAmounts = new LineComparison(RunDiff::equalsIgnoringAmounts);
        try (var firstLines = openEvents(one);
                var secondLines = openEvents(other)) {
            while (ignoringAmounts.found().isEmpty()) {
                var firstLine = firstLines.readLine();
                var secondLine = secondLines.readLine();
                if (firstLine == null && secondLine == null) {
                    break;
                }
                exact.compareNext(firstLine, secondLine);
                ignoringAmounts.compareNext(firstLine, secondLine);
            }
        } catch (IOException unreadable) {
            throw RunFolderException.of(one.folder(), unreadable);
        }
        return new RunDiff(exact.count(), exact.found(), ignoringAmounts.found(), isReplay(one, other));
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
        var lock = lock(first);
        return first.result().seed() == second.result().seed() && lock != null && lock.equals(lock(second));
    }

    private static @Nullable String lock(StoredRun run) {
        try {
            return Files.isRegularFile(run.lock()) ? Source.text(run.lock(), Source.MAX_BYTES) : null;
        } catch (IOException unreadable) {
            throw RunFolderException.of(run.lock(), unreadable);
        }
    }
}
