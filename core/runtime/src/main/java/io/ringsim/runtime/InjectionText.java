package io.ringsim.runtime;

import static java.util.stream.Collectors.joining;

import io.ringsim.runtime.Injection.Kind;
import io.ringsim.runtime.inspect.ActorNames;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Describes injected delays and faults for a failure report. */
final class InjectionText {
    private static final int MAX_LISTED = 6; // per kind
    private static final MathContext DIGITS = new MathContext(4);

    private InjectionText() {}

    /** Returns the first sentence of a report. If the run is shrunk, the failure needs each of the injections. */
    static String summarize(List<Injection> injections, boolean isShrunk, ActorNames names) {
        if (injections.isEmpty()) {
            return "It fails with no delay or fault from the seed: the order of events alone is enough.";
        }
        var groups = new ArrayList<String>();
        for (var kind : Kind.values()) {
            var group = injections.stream()
                    .filter(injection -> injection.kind() == kind)
                    .toList();
            if (!group.isEmpty()) {
                groups.add(describeGroup(kind, group, names));
            }
        }
        return "It fails with " + String.join(",\nand ", groups) + "."
                + (isShrunk ? "" : "\nThis list is not shrunk, so fewer may be enough.");
    }

    private static String describeGroup(Kind kind, List<Injection> group, ActorNames names) {
        var targets = group.stream()
                .limit(MAX_LISTED)
                .map(injection -> describeTarget(injection, names))
                .collect(joining("; "));
        var omitted = group.size() > MAX_LISTED ? "; and " + (group.size() - MAX_LISTED) + " more" : "";
        return formatCount(kind, group.size()) + ": " + targets + omitted;
    }

    /** Describes the lengths of the pauses among the injections, of which there is at least one. */
    static String describePauses(List<Injection> injections) {
        var lengths = injections.stream()
                .filter(injection -> injection.kind() == Kind.PAUSE)
                .map(Injection::duration)
                .sorted()
                .map(InjectionText::formatDuration)
                .toList();
        return lengths.size() == 1
                ? "a pause of " + lengths.get(0)
                : lengths.size() + " pauses of " + lengths.get(0) + " to " + lengths.get(lengths.size() - 1);
    }

    private static String formatCount(Kind kind, int count) {
        return switch (kind) {
            case SHORT_DELAYS -> "short delays";
            case PAUSE -> formatCount(count, "pause", "pauses");
            case IMMEDIATE_START ->
                formatCount(
                        count,
                        "task that starts before its submitter continues",
                        "tasks that start before their submitters continue");
            case IMMEDIATE_DELIVERY ->
                formatCount(
                        count,
                        "message that is processed before its sender continues",
                        "messages that are processed before their senders continue");
            case CRASH -> formatCount(count, "crash", "crashes");
            case PROCESS_PAUSE -> formatCount(count, "process pause", "process pauses");
            case PARTITION -> formatCount(count, "partition", "partitions");
            case JOURNAL_FAILURE -> formatCount(count, "journal failure", "journal failures");
            case DISK_FULL -> formatCount(count, "full disk", "full disks");
            case DISK_SLOW -> formatCount(count, "slow disk", "slow disks");
            case DISK_FAILURE -> formatCount(count, "failing disk", "failing disks");
        };
    }

    private static String formatCount(int count, String singular, String plural) {
        return count == 1 ? "one " + singular : count + " " + plural;
    }

    private static String describeTarget(Injection injection, ActorNames names) {
        return names.display(injection.target())
                + (injection.duration().isZero() ? "" : ", " + formatDuration(injection.duration()));
    }

    /** Returns what happens to the target of an injection. */
    static String describeEvent(Injection injection) {
        var length = injection.duration().isZero() ? "" : " for " + formatDuration(injection.duration());
        return switch (injection.kind()) {
            case PAUSE, PROCESS_PAUSE -> "PAUSED" + length;
            case SHORT_DELAYS -> "delayed";
            case IMMEDIATE_DELIVERY -> "its message is PROCESSED AT ONCE, before its next statement";
            case IMMEDIATE_START -> "its task STARTS AT ONCE, before its next statement";
            case CRASH -> "chosen to be down" + length;
            case PARTITION -> "PARTITIONED" + length;
            case JOURNAL_FAILURE -> "FAILS in the journal";
            case DISK_FULL -> "DISK IS FULL" + length;
            case DISK_SLOW -> "DISK IS SLOW" + length;
            case DISK_FAILURE -> "DISK FAILS" + length;
        };
    }

    /** Formats a duration, rounded to four significant digits. */
    static String formatDuration(Duration duration) {
        return DurationText.of(Duration.ofNanos(
                BigDecimal.valueOf(duration.toNanos()).round(DIGITS).longValue()));
    }
}
