package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.inspect.ActorNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Folds the repeated messages of a timeline, such as heartbeats and retries. Each kind of message is folded separately,
 * so the period of a cycle, its jitter and its interleaving with other cycles do not matter. A series of repeats keeps
 * the lines at which it starts, stops and resumes.
 */
final class RepeatedMessages {
    /** The part of a message that its repeats have in common. */
    private record Shape(String from, String to, String content, Mark mark, boolean isLate) {}

    private static final int MAX_UNFOLDED_MESSAGES = 45; // a run with no more messages is shown in full
    private static final int MAX_BREAKS = 3; // per series; if it has more long silences, they count as usual
    private static final int BREAK_FACTOR = 3; // a break is this many times longer than the usual interval
    private static final int MAX_LAST_ROUND = 12; // the most messages at the end of the timeline that stay unfolded

    /** If more actors than this differ only in a number, they probably handle one request each, and count as one. */
    private static final int DISTINCT_ACTORS = 8;

    /** Only this prefix of a message is compared, because the point at which it is abbreviated depends on its numbers. */
    private static final int COMPARED_LENGTH = 100;

    private static final Duration SHORT_DELAY = Duration.ofMillis(10);
    private static final Pattern NUMBERS =
            Pattern.compile("\\p{XDigit}{8}-[-\\p{XDigit}]{27}|-?\\d[-\\d., ]*|\\$[\\w+~]+");

    private RepeatedMessages() {}

    /**
     * Folds a timeline into lines, so that each message belongs to exactly one line.
     *
     * @param divergenceIndex the position of the {@link MessageDivergence}, which gets its own line; -1 for none
     * @param pinned the positions of further messages that get their own line. Folding never crosses a pinned message.
     */
    static List<MessageLine> fold(List<Message> messages, int divergenceIndex, BitSet pinned) {
        var shapes = shapes(messages);
        var unfolded = selectUnfolded(messages, shapes, divergenceIndex);
        var lines = new ArrayList<MessageLine>();
        var latestLines = new LinkedHashMap<Shape, Integer>();
        for (int i = 0; i < messages.size(); i++) {
            var latestLine = latestLines.get(shapes.get(i));
            if (pinned.get(i)) {
                latestLines.clear();
                lines.add(MessageLine.of(messages.get(i), i == divergenceIndex, /* isPinned= */ true));
            } else if (latestLine == null || unfolded.get(i)) {
                latestLines.put(shapes.get(i), lines.size());
                lines.add(MessageLine.of(messages.get(i), i == divergenceIndex, /* isPinned= */ false));
            } else {
                lines.set(latestLine, lines.get(latestLine).withRepeat(messages.get(i)));
            }
        }
        return lines;
    }

    /** Returns the positions of the messages that get a line of their own. */
    private static BitSet selectUnfolded(List<Message> messages, List<Shape> shapes, int divergenceIndex) {
        var unfolded = new BitSet();
        var series = new LinkedHashMap<Shape, List<Integer>>();
        for (int i = 0; i < messages.size(); i++) {
            var mark = messages.get(i).mark();
            boolean isNeverFolded = mark == Mark.FAULT || mark == Mark.NOTE;
            if (messages.size() <= MAX_UNFOLDED_MESSAGES || isNeverFolded) {
                unfolded.set(i);
            } else {
                series.computeIfAbsent(shapes.get(i), any -> new ArrayList<>()).add(i);
            }
        }
        series.values().forEach(positions -> selectEnds(messages, positions, unfolded));
        selectLastRound(shapes, unfolded);
        for (int i = 1; i < messages.size(); i++) {
            if (unfolded.get(i) && messages.get(i).mark().isException()) {
                unfolded.set(i - 1); // usually the cause of the exception
            }
        }
        if (divergenceIndex >= 0) {
            unfolded.set(divergenceIndex);
        }
        return unfolded;
    }

    /** Selects the messages at the end of the timeline, back to the first repeat. */
    private static void selectLastRound(List<Shape> shapes, BitSet unfolded) {
        var lastRound = new LinkedHashSet<Shape>();
        for (int i = shapes.size() - 1; i >= 0 && lastRound.size() < MAX_LAST_ROUND; i--) {
            if (!lastRound.add(shapes.get(i))) {
                return;
            }
            unfolded.set(i);
        }
    }

    /** Selects the first message of a series, and those before and after each break. A short series is shown in full. */
    private static void selectEnds(List<Message> messages, List<Integer> positions, BitSet unfolded) {
        int last = positions.size() - 1;
        if (last <= MAX_BREAKS) {
            positions.forEach(unfolded::set);
            return;
        }
        var silences = new long[positions.size()]; // after each message; the last one ends with the timeline
        for (int i = 0; i <= last; i++) {
            var next = messages.get(i < last ? positions.get(i + 1) : messages.size() - 1);
            silences[i] = next.received()
                    .minus(messages.get(positions.get(i)).received())
                    .toNanos();
        }
        var intervals = Arrays.copyOf(silences, last);
        Arrays.sort(intervals);
        long longestUsual = BREAK_FACTOR * Math.max(intervals[last - 1 - MAX_BREAKS], SHORT_DELAY.toNanos());
        for (int i = 0; i <= last; i++) {
            boolean startsSeries = i == 0 || silences[i - 1] > longestUsual;
            boolean precedesBreak = silences[i] > longestUsual;
            if (startsSeries || precedesBreak) {
                unfolded.set(positions.get(i));
            }
        }
    }

    private static List<Shape> shapes(List<Message> messages) {
        var roles = roles(messages);
        var shapes = new ArrayList<Shape>();
        for (var message : messages) {
            var content = NUMBERS.matcher(message.content()).replaceAll("#");
            shapes.add(new Shape(
                    roles.getOrDefault(message.from(), message.from()),
                    roles.getOrDefault(message.to(), message.to()),
                    content.substring(0, Math.min(content.length(), COMPARED_LENGTH)),
                    message.mark(),
                    message.received().minus(message.sent()).compareTo(SHORT_DELAY) > 0));
        }
        return shapes;
    }

    /** Maps the names of actors that exist in large numbers to their common name. */
    private static Map<String, String> roles(List<Message> messages) {
        var names = new LinkedHashSet<String>();
        messages.forEach(message -> names.addAll(List.of(message.from(), message.to())));
        var families = new LinkedHashMap<String, List<String>>();
        for (var name : names) {
            int pathStart = name.contains("@") ? ActorNames.process(name).length() : 0; // hosts stay distinct
            var role = name.substring(0, pathStart)
                    + NUMBERS.matcher(name.substring(pathStart)).replaceAll("#");
            families.computeIfAbsent(role, any -> new ArrayList<>()).add(name);
        }
        var roles = new LinkedHashMap<String, String>();
        families.forEach((role, members) -> {
            if (members.size() > DISTINCT_ACTORS) {
                members.forEach(name -> roles.put(name, role));
            }
        });
        return roles;
    }
}
