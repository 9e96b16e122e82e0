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

    private static final int UNFOLDED = 45; // a run with no more messages is shown in full
    private static final int MAX_BREAKS = 3; // per series; more silences than this belong to its rhythm
    private static final int BREAK_FACTOR = 3; // a break is this many times longer than the usual interval
    private static final int LAST_ROUND = 12;
    private static final int DISTINCT_ACTORS = 8; // more actors with one numbered name are taken as one per request
    private static final int COMPARED_LENGTH = 100; // a longer number moves the end of an abbreviated message
    private static final Duration SHORT_DELAY = Duration.ofMillis(10);
    private static final Pattern NUMBERS =
            Pattern.compile("\\p{XDigit}{8}-[-\\p{XDigit}]{27}|-?\\d[-\\d., ]*|\\$[\\w+~]+");

    private RepeatedMessages() {}

    /**
     * Returns lines that together stand for each message once. The message at the divergence has its own line. So has
     * each pinned message, and no later message is folded into it or into an earlier line.
     */
    static List<MessageLine> fold(List<Message> messages, int divergence, BitSet pinned) {
        var shapes = shapes(messages);
        var shown = shown(messages, shapes, divergence);
        var lines = new ArrayList<MessageLine>();
        var latestLines = new LinkedHashMap<Shape, Integer>();
        for (int i = 0; i < messages.size(); i++) {
            var latest = latestLines.get(shapes.get(i));
            if (pinned.get(i)) {
                latestLines.clear();
                lines.add(MessageLine.of(messages.get(i), i == divergence, true));
            } else if (latest == null || shown.get(i)) {
                latestLines.put(shapes.get(i), lines.size());
                lines.add(MessageLine.of(messages.get(i), i == divergence, false));
            } else {
                lines.set(latest, lines.get(latest).withRepeat(messages.get(i)));
            }
        }
        return lines;
    }

    private static BitSet shown(List<Message> messages, List<Shape> shapes, int divergence) {
        var shown = new BitSet();
        var series = new LinkedHashMap<Shape, List<Integer>>();
        for (int i = 0; i < messages.size(); i++) {
            var mark = messages.get(i).mark();
            if (messages.size() <= UNFOLDED || mark == Mark.FAULT || mark == Mark.NOTE) {
                shown.set(i);
            } else {
                series.computeIfAbsent(shapes.get(i), first -> new ArrayList<>())
                        .add(i);
            }
        }
        series.values().forEach(positions -> showEnds(messages, positions, shown));
        var lastRound = new LinkedHashSet<Shape>();
        for (int i = messages.size() - 1;
                i >= 0 && lastRound.size() < LAST_ROUND && lastRound.add(shapes.get(i));
                i--) {
            shown.set(i);
        }
        for (int i = 1; i < messages.size(); i++) {
            if (shown.get(i) && messages.get(i).mark().isException()) {
                shown.set(i - 1); // usually the cause of the exception
            }
        }
        if (divergence >= 0) {
            shown.set(divergence);
        }
        return shown;
    }

    /** Selects the first message of a series, and those before and after each break. A short series is shown in full. */
    private static void showEnds(List<Message> messages, List<Integer> positions, BitSet shown) {
        int last = positions.size() - 1;
        if (last <= MAX_BREAKS) {
            positions.forEach(shown::set);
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
            if (i == 0 || silences[i - 1] > longestUsual || silences[i] > longestUsual) {
                shown.set(positions.get(i));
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
            int path = name.contains("@") ? ActorNames.process(name).length() : 0; // hosts stay distinct
            var role = name.substring(0, path)
                    + NUMBERS.matcher(name.substring(path)).replaceAll("#");
            families.computeIfAbsent(role, first -> new ArrayList<>()).add(name);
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
