package io.ringsim.report;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Compares the events of two runs line by line, up to the first difference. */
final class LineComparison {
    /** The number of events shown as context before the first difference. */
    private static final int CONTEXT_LINES = 5;

    private final BiPredicate<String, String> matcher;
    private final Deque<String> context = new ArrayDeque<>();
    private long matchingLines;
    private Optional<Divergence> divergence = Optional.empty();

    LineComparison(BiPredicate<String, String> matcher) {
        this.matcher = matcher;
    }

    /**
     * Compares the next line of each run, where null means that the run has ended. Returns false from the first
     * difference onwards.
     */
    boolean compareNext(@Nullable String first, @Nullable String second) {
        if (divergence.isPresent()) {
            return false;
        }
        if (first != null && second != null && matcher.test(first, second)) {
            matchingLines++;
            context.addLast(first);
            if (context.size() > CONTEXT_LINES) {
                context.removeFirst();
            }
            return true;
        }
        divergence = Optional.of(describeDifference(Optional.ofNullable(first), Optional.ofNullable(second)));
        return false;
    }

    private Divergence describeDifference(Optional<String> first, Optional<String> second) {
        var firstLine = first.map(EventLine::new);
        var secondLine = second.map(EventLine::new);
        return new Divergence(
                matchingLines,
                context.stream().map(line -> new EventLine(line).describe()).toList(),
                firstLine.map(EventLine::describe),
                secondLine.map(EventLine::describe),
                firstLine.flatMap(line -> secondLine.map(line::differences)).orElse(List.of()));
    }

    /** Returns the number of leading lines that match. */
    long matchingLines() {
        return matchingLines;
    }

    /** Returns the first difference, or empty if all lines so far match. */
    Optional<Divergence> divergence() {
        return divergence;
    }
}
