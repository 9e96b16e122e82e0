package io.ringsim.runtime;

import io.ringsim.runtime.inspect.MessageText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The actors and tasks that take the steps of a {@link BusyPeriod} that may be a livelock. */
final class Spinners {
    /**
     * The number of steps that a livelock report analyzes. It exceeds the number of steps that a single actor can take in
     * a row under {@link SchedulingPolicy#PRIORITIES}, so that the report names all actors of a cycle.
     */
    private static final int ATTRIBUTED_STEPS = 3_000;

    private static final int MAX_REPORTED_SPINNERS = 8;

    /**
     * An actor or task that keeps the loop busy.
     *
     * @param message the phrase that describes its first message in the report, or an empty string if it has had none
     * @param steps the number of steps that were attributed to it
     */
    private record Spinner(String message, int steps) {}

    private final Map<String, Spinner> bySubject = new LinkedHashMap<>();
    private int attributedSteps;

    /**
     * Attributes a step that is about to run to the named actor or task.
     *
     * @param turn the turn, or null for an event
     */
    void countStep(String subject, @Nullable Turn turn) {
        var envelope = turn == null ? null : turn.nextMessage();
        var spinner = bySubject.getOrDefault(subject, new Spinner("", 0));
        var message = envelope == null || !spinner.message.isEmpty()
                ? spinner.message
                : " receives " + MessageText.of(envelope.message());
        bySubject.put(subject, new Spinner(message, spinner.steps + 1));
        attributedSteps++;
    }

    boolean hasEnoughSteps() {
        return attributedSteps >= ATTRIBUTED_STEPS;
    }

    /** Returns whether a report can name all spinners. */
    boolean areFew() {
        return bySubject.size() <= MAX_REPORTED_SPINNERS;
    }

    void clear() {
        attributedSteps = 0;
        bySubject.clear();
    }

    /** Lists the busiest spinners, one per line. */
    String describe() {
        var busiest = bySubject.entrySet().stream()
                .sorted((first, other) -> Integer.compare(other.getValue().steps, first.getValue().steps))
                .limit(MAX_REPORTED_SPINNERS)
                .map(entry ->
                        "\n  " + entry.getKey() + entry.getValue().message + " (" + entry.getValue().steps + " steps)")
                .collect(Collectors.joining());
        var others = areFew() ? "" : "\n  and " + (bySubject.size() - MAX_REPORTED_SPINNERS) + " more";
        return "In the last " + ATTRIBUTED_STEPS + " steps:" + busiest + others;
    }
}
