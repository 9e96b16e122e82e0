package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.diagram.SequenceDiagram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the report of a failed run: the injected delays and faults, its messages, and where it diverges from a passing run. The report is added
 * to the test failure as text, and written to a file as a sequence diagram.
 *
 * @param counts the sentence that says how many seeds failed, after the test's exception if another one caused it
 * @param passing the seed of the most similar passing run
 * @param other the recorder of that run, which has no messages if there is no such run
 * @param waiting who was still waiting when the test failed
 */
record SeedFailureReport(String test, long seed, String counts, long passing, Recorder other, List<String> waiting) {
    private static final int MAX_LISTED = 8;

    /** Returns the report of the recorded run, and writes its diagram to the directory. */
    String text(Recorder recorder, boolean isShrunk, Path directory) {
        var messages = FollowedValues.withoutUnrelated(recorder.followed(), recorder.messages());
        var passed = other.messagesAsIn(recorder);
        var divergence = passed.isEmpty()
                ? null
                : MessageDivergence.between(messages, passed).orElse(null);
        var lines = MessageLine.of(messages, divergence == null ? -1 : divergence.index());
        var text = new StringBuilder(counts)
                .append('\n')
                .append(InjectionText.summary(recorder.injections(), isShrunk, recorder.names()))
                .append("\n\n")
                .append(section(
                        "Exceptions that supervisors handled",
                        messages.stream()
                                .filter(message -> message.mark() == Mark.SUPERVISED)
                                .map(message -> message.from() + " " + message.content())
                                .distinct()
                                .toList()))
                .append(section(
                        "Values in the assertion",
                        recorder.followed().stream()
                                .flatMap(value ->
                                        FollowedValues.lastSeen(value, messages)
                                                .map(last -> lastSeen(value, last))
                                                .stream())
                                .toList()))
                .append(section("Still waiting", waiting));
        if (lines.isEmpty()) {
            text.append("No application actor received a message.");
        } else {
            var discarded =
                    recorder.discarded() == 0 ? "" : "; " + recorder.discarded() + " early messages were discarded";
            text.append("Timeline (virtual time in seconds" + discarded + "):\n\n")
                    .append(table(lines));
            if (divergence != null) {
                text.append("\n> ")
                        .append(divergence.describe(
                                passing == seed ? "a passing run of the same seed" : "passing seed " + passing))
                        .append('\n');
            }
            text.append("\nDiagram: ").append(save(diagram(lines).toSvg(), directory));
        }
        return text.toString();
    }

    private static String section(String title, List<String> lines) {
        var more = lines.size() > MAX_LISTED ? "\n  and " + (lines.size() - MAX_LISTED) + " more" : "";
        return lines.isEmpty()
                ? ""
                : lines.stream().limit(MAX_LISTED).collect(Collectors.joining("\n  ", title + ":\n  ", more + "\n\n"));
    }

    private static String lastSeen(String value, Message last) {
        var line = new MessageLine(last, 1, false, "");
        return value + " was last seen at " + line.time() + ": " + last.from()
                + (last.isEvent() ? "" : " -> " + last.to()) + "  " + last.content()
                + (line.remark().isEmpty() ? "" : "  (" + line.remark() + ")");
    }

    private static String table(List<MessageLine> lines) {
        int times = widest(lines.stream().map(MessageLine::time).toList());
        var arrows = lines.stream()
                .filter(line -> !line.isGap() && !line.message().isEvent())
                .map(MessageLine::message)
                .toList();
        int senders = widest(arrows.stream().map(Message::from).toList());
        int receivers = widest(arrows.stream().map(Message::to).toList());
        var table = new StringBuilder();
        for (var line : lines) {
            table.append(line.isDivergence() ? "> " : "  ");
            if (line.isGap()) {
                table.append(line.omitted()).append('\n');
                continue;
            }
            var message = line.message();
            var remark = line.remark();
            table.append(" ".repeat(times - line.time().length()))
                    .append(line.time())
                    .append("  ")
                    .append(
                            message.isEvent()
                                    ? message.from() + ": "
                                    : padded(message.from(), senders) + " -> " + padded(message.to(), receivers) + "  ")
                    .append(message.content())
                    .append(remark.isEmpty() ? "" : "  (" + remark + ")")
                    .append('\n');
        }
        return table.toString();
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(width - text.length());
    }

    private SequenceDiagram diagram(List<MessageLine> lines) {
        var rows = lines.stream().map(MessageLine::toRow).toList();
        var actors = rows.stream()
                .filter(row -> row.style() != SequenceDiagram.Style.SECTION)
                .flatMap(row -> Stream.of(row.from(), row.to()))
                .distinct()
                .toList();
        return new SequenceDiagram(test + ", seed " + seed, actors, rows);
    }

    private static int widest(List<String> texts) {
        return texts.stream().mapToInt(String::length).max().orElse(0);
    }

    @RealWorld("writes the diagram to a real file")
    private String save(String diagram, Path directory) {
        var file = directory.resolve(test.replaceAll("[^A-Za-z0-9.$-]", "-") + "-" + seed + ".svg");
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, diagram);
            return file.toString();
        } catch (IOException failed) {
            return "none, because " + file + " could not be written: " + failed.getMessage();
        }
    }
}
