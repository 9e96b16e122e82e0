package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.diagram.SequenceDiagram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Builds the report of a failed run: its last messages, and where it diverges from a passing run. The report is added
 * to the test failure as text, and written to a file as a sequence diagram.
 *
 * @param counts the sentence that says how many seeds failed
 * @param passing the seed of the most similar passing run
 * @param other the messages of that run; empty if there is none
 */
@API(status = API.Status.INTERNAL)
public record SeedFailureReport(String test, long seed, String counts, long passing, List<Message> other) {
    /** Returns the report of the recorded run, and writes its diagram to the directory. */
    public String text(Recorder recorder, boolean isShrunk, Path directory) {
        var messages = recorder.messages();
        var divergence = other.isEmpty()
                ? null
                : MessageDivergence.between(messages, other).orElse(null);
        var lines = MessageLine.of(messages, divergence == null ? -1 : divergence.index());
        var text = new StringBuilder(counts);
        if (lines.isEmpty()) {
            text.append(" No application actor received a message.");
        } else {
            text.append(" Last messages (virtual time in seconds):\n\n").append(table(lines));
            if (divergence != null) {
                text.append("\n> ").append(divergence.describe(passing)).append('\n');
            }
            text.append("\nDiagram: ").append(save(diagram(lines).toSvg(), directory));
        }
        return text.toString();
    }

    private static String table(List<MessageLine> lines) {
        int times = widest(lines.stream().map(MessageLine::time).toList());
        int senders = widest(lines.stream().map(line -> line.message().from()).toList());
        int receivers = widest(lines.stream().map(line -> line.message().to()).toList());
        var table = new StringBuilder();
        for (var line : lines) {
            if (line.times() == 0) {
                table.append("  ...\n");
                continue;
            }
            var message = line.message();
            var remark = line.remark();
            table.append(line.isDivergence() ? "> " : "  ")
                    .append(" ".repeat(times - line.time().length()))
                    .append(line.time())
                    .append("  ")
                    .append(message.from())
                    .append(" ".repeat(senders - message.from().length()))
                    .append(" -> ")
                    .append(message.to())
                    .append(" ".repeat(receivers - message.to().length()))
                    .append("  ")
                    .append(message.content())
                    .append(remark.isEmpty() ? "" : "  (" + remark + ")")
                    .append('\n');
        }
        return table.toString();
    }

    private SequenceDiagram diagram(List<MessageLine> lines) {
        var rows = lines.stream().map(MessageLine::toRow).toList();
        var actors = rows.stream()
                .filter(row -> row.style() != SequenceDiagram.Style.GAP)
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

    /** Creates the report for a seed that was run on its own. */
    public static SeedFailureReport forSingleSeed(String test, long seed) {
        return new SeedFailureReport(test, seed, "Seed " + seed + " failed.", 0, List.of());
    }
}
