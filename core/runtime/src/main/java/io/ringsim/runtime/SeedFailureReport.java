package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.diagram.SequenceDiagram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the report of a failed run: the injected delays and faults, its messages, and where it diverges from a passing run. The report is added
 * to the test failure as text. A sequence diagram and the whole timeline are written to files.
 *
 * @param counts the sentence that says how many seeds failed, after the test's exception if another one caused it
 * @param passing the seed of the most similar passing run
 * @param other the recorder of that run, which has no messages if there is no such run
 * @param waiting who was still waiting when the test failed
 */
record SeedFailureReport(String test, long seed, String counts, long passing, Recorder other, List<String> waiting) {
    private static final int MAX_LISTED = 8;

    /**
     * Returns the report of the recorded run, and writes its files to the directory.
     *
     * @param conflict the calls with which the printed timeline ends, or null if it ends with the run
     */
    String text(Recorder recorder, @Nullable ConflictSpan conflict, boolean isShrunk, Path directory) {
        var recorded = recorder.messages();
        var messages = recorded.stream()
                .takeWhile(message -> conflict == null || message.received().compareTo(conflict.end()) <= 0)
                .toList();
        var passed = other.messagesAsIn(recorder);
        long faults = recorder.injections().stream()
                .filter(injection -> injection.kind().isFault())
                .count();
        var divergence = passed.isEmpty() || faults > 1 // it would only mark the first fault
                ? null
                : MessageDivergence.between(messages, passed).orElse(null);
        var pinned = conflict == null ? new BitSet() : conflict.select(messages);
        var folded = RepeatedMessages.fold(messages, divergence == null ? -1 : divergence.index(), pinned);
        var lines = MessageLine.abridged(folded);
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
                .append(section("Still waiting", waiting));
        if (lines.isEmpty()) {
            text.append("No application actor received a message.");
        } else {
            var remarks = counted(messages.size() - folded.size(), "repeats are folded into earlier lines")
                    + counted(recorder.discarded(), "early messages were discarded")
                    + counted(recorded.size() - messages.size(), "lines after the violation are omitted");
            text.append("Timeline (virtual time in seconds" + remarks + "):\n\n")
                    .append(table(lines));
            if (divergence != null) {
                text.append("\n> ")
                        .append(divergence.describe(
                                passing == seed ? "a passing run of the same seed" : "passing seed " + passing))
                        .append('\n');
            }
            text.append("\nDiagram: ").append(save(diagram(lines).toSvg(), directory, ".svg"));
        }
        return text + "\nWhole timeline: " + save(wholeTimeline(recorder), directory, ".txt");
    }

    private String wholeTimeline(Recorder recorder) {
        var lines = recorder.allMessages().stream()
                .map(message -> MessageLine.of(message, false, false))
                .toList();
        return test + ", seed " + seed + " (virtual time in seconds"
                + counted(recorder.allDiscarded(), "early messages were discarded") + ").\n"
                + "Akka's own messages are included, except those of cluster membership, remoting, logging and start-up.\n\n"
                + table(lines);
    }

    private static String counted(long count, String remark) {
        return count == 0 ? "" : "; " + count + " " + remark;
    }

    private static String section(String title, List<String> lines) {
        var omittedSuffix = lines.size() > MAX_LISTED ? "\n  and " + (lines.size() - MAX_LISTED) + " more" : "";
        return lines.isEmpty()
                ? ""
                : lines.stream()
                        .limit(MAX_LISTED)
                        .collect(Collectors.joining("\n  ", title + ":\n  ", omittedSuffix + "\n\n"));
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

    @RealWorld("writes to a real file")
    private String save(String content, Path directory, String extension) {
        var file = directory.resolve(test.replaceAll("[^A-Za-z0-9.$-]", "-") + "-" + seed + extension);
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, content.getBytes(StandardCharsets.UTF_8)); // an abbreviation may split a surrogate pair
            return file.toString();
        } catch (IOException failed) {
            return "none, because " + file + " could not be written: " + failed.getMessage();
        }
    }
}
