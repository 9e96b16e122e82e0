package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.diagram.SequenceDiagram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the report of a failed run: the injected delays and faults, its messages, and where it diverges from a passing run. The report is added
 * to the test failure as text, and written to a file as a sequence diagram.
 *
 * @param counts the sentence that says how many seeds failed
 * @param passing the seed of the most similar passing run
 * @param other the messages of that run; empty if there is none
 */
record SeedFailureReport(String test, long seed, String counts, long passing, List<Message> other) {
    /** Returns the report of the recorded run, and writes its diagram to the directory. */
    String text(Recorder recorder, boolean isShrunk, Path directory) {
        var messages = recorder.messages();
        var divergence = other.isEmpty()
                ? null
                : MessageDivergence.between(messages, other).orElse(null);
        var lines = MessageLine.of(messages, divergence == null ? -1 : divergence.index());
        var text = new StringBuilder(counts)
                .append('\n')
                .append(InjectionText.summary(recorder.injections(), isShrunk, recorder.names()))
                .append("\n\n");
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
