package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.commandline.ReportNames;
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
 * @param heading the sentence that says how many seeds failed, after the test's exception if another one caused it
 * @param passingSeed the seed of the most similar passing run
 * @param passingRecorder the recorder of that run, which has no messages if there is no such run
 * @param pendingWork the actors, timeouts and messages that were pending when the test failed
 */
record SeedFailureReport(
        String test, long seed, String heading, long passingSeed, Recorder passingRecorder, List<String> pendingWork) {
    private static final int MAX_LISTED = 8;

    /**
     * Returns the report of the recorded run, and writes its files to the directory.
     *
     * @param conflict the calls with which the printed timeline ends, or null if it ends with the run
     */
    String write(Recorder recorder, @Nullable ConflictSpan conflict, boolean isShrunk, Path directory) {
        var recorded = recorder.messages();
        var messages = recorded.stream()
                .takeWhile(message -> conflict == null || message.received().compareTo(conflict.end()) <= 0)
                .toList();
        var divergence = findDivergence(recorder, messages);
        var pinned = conflict == null ? new BitSet() : conflict.select(messages);
        var folded = RepeatedMessages.fold(messages, divergence == null ? -1 : divergence.index(), pinned);
        var lines = MessageLine.abridge(folded);
        var text = new StringBuilder(heading)
                .append('\n')
                .append(InjectionText.summarize(recorder.injections(), isShrunk, recorder.names()))
                .append("\n\n")
                .append(formatSection("Exceptions that supervisors handled", supervisedExceptions(messages)))
                .append(formatSection("Still waiting", pendingWork));
        if (lines.isEmpty()) {
            text.append("No application actor received a message.");
        } else {
            var remarks = formatCount(messages.size() - folded.size(), "repeats are folded into earlier lines")
                    + formatCount(recorder.discardedCount(), "early messages were discarded")
                    + formatCount(recorded.size() - messages.size(), "lines after the violation are omitted");
            text.append("Timeline (virtual time in seconds" + remarks + "):\n\n")
                    .append(table(lines));
            if (divergence != null) {
                var passingRun = passingSeed == seed ? "a passing run of the same seed" : "passing seed " + passingSeed;
                text.append("\n> ").append(divergence.describe(passingRun)).append('\n');
            }
            text.append("\nDiagram: ").append(save(diagram(lines).toSvg(), directory, ".svg"));
        }
        return text + "\nWhole timeline: " + save(formatWholeTimeline(recorder), directory, ".txt");
    }

    /** Returns null if there is no passing run, or if the divergence would only mark the first of several faults. */
    private @Nullable MessageDivergence findDivergence(Recorder recorder, List<Message> messages) {
        var passingMessages = passingRecorder.messagesWithNamesOf(recorder);
        long faults = recorder.injections().stream()
                .filter(injection -> injection.kind().isFault())
                .count();
        if (passingMessages.isEmpty() || faults > 1) {
            return null;
        }
        return MessageDivergence.between(messages, passingMessages).orElse(null);
    }

    private static List<String> supervisedExceptions(List<Message> messages) {
        return messages.stream()
                .filter(message -> message.mark() == Mark.SUPERVISED)
                .map(message -> message.from() + " " + message.content())
                .distinct()
                .toList();
    }

    private String formatWholeTimeline(Recorder recorder) {
        var lines = recorder.allMessages().stream()
                .map(message -> MessageLine.of(message, /* isDivergence= */ false, /* isPinned= */ false))
                .toList();
        return test + ", seed " + seed + " (virtual time in seconds"
                + formatCount(recorder.totalDiscardedCount(), "early messages were discarded") + ").\n"
                + "Akka's own messages are included, except those of cluster membership, remoting, logging and start-up.\n\n"
                + table(lines);
    }

    private static String formatCount(long count, String remark) {
        return count == 0 ? "" : "; " + count + " " + remark;
    }

    private static String formatSection(String title, List<String> lines) {
        var omittedSuffix = lines.size() > MAX_LISTED ? "\n  and " + (lines.size() - MAX_LISTED) + " more" : "";
        return lines.isEmpty()
                ? ""
                : lines.stream()
                        .limit(MAX_LISTED)
                        .collect(Collectors.joining("\n  ", title + ":\n  ", omittedSuffix + "\n\n"));
    }

    private static String table(List<MessageLine> lines) {
        int timeWidth = maxLength(lines.stream().map(MessageLine::time).toList());
        var arrows = lines.stream()
                .filter(line -> !line.isGap() && !line.message().isEvent())
                .map(MessageLine::message)
                .toList();
        int senderWidth = maxLength(arrows.stream().map(Message::from).toList());
        int receiverWidth = maxLength(arrows.stream().map(Message::to).toList());
        var table = new StringBuilder();
        for (var line : lines) {
            table.append(line.isDivergence() ? "> " : "  ");
            if (line.isGap()) {
                table.append(line.omitted()).append('\n');
                continue;
            }
            var message = line.message();
            var remark = line.remark();
            var parties = message.isEvent()
                    ? message.from() + ": "
                    : padRight(message.from(), senderWidth) + " -> " + padRight(message.to(), receiverWidth) + "  ";
            table.append(" ".repeat(timeWidth - line.time().length()))
                    .append(line.time())
                    .append("  ")
                    .append(parties)
                    .append(message.content())
                    .append(remark.isEmpty() ? "" : "  (" + remark + ")")
                    .append('\n');
        }
        return table.toString();
    }

    private static String padRight(String text, int width) {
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

    private static int maxLength(List<String> texts) {
        return texts.stream().mapToInt(String::length).max().orElse(0);
    }

    @RealWorld("writes to a real file")
    private String save(String content, Path directory, String extension) {
        var file = directory.resolve(ReportNames.fileName(test) + "-" + seed + extension);
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, content.getBytes(StandardCharsets.UTF_8)); // an abbreviation may split a surrogate pair
            return file.toString();
        } catch (IOException failure) {
            return "none, because " + file + " could not be written: " + failure.getMessage();
        }
    }
}
