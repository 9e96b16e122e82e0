package io.ringsim.report;

import io.ringsim.explain.KeyHistory;
import io.ringsim.history.RunResult;
import io.ringsim.input.Source;
import io.ringsim.metric.TimeSeries;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Loads a run folder: the result from {@code verdict.json}, and the nodes and the recording from {@code events.ndjson}.
 */
final class RunFolderReader {
    private static final String REMEDY = "specify a run folder, such as out/latest";

    private static final long MAX_LINE_BYTES = Source.MAX_BYTES / 8;

    private final Path eventsFile;
    private final List<RunResult.NodeRun> initialNodes = new ArrayList<>();
    private final RunRecord record = new RunRecord();
    private final List<RunResult.NodeRun> finalNodes = new ArrayList<>();

    private RunFolderReader(Path eventsFile) {
        this.eventsFile = eventsFile;
    }

    static StoredRun read(Path path) {
        Path folder = resolveFolder(FolderFiles.followLatest(path));
        RunFolder.FILES.forEach(name -> rejectLink(folder.resolve(name)));
        rejectLink(folder.resolve(RunFolder.EXPLANATION));
        rejectLink(folder.resolve(RunFolder.CHECKPOINTS));

        Path verdict = folder.resolve(RunFolder.VERDICT);
        // Parse the verdict first, which checks the schema version: the events of another version would look corrupt.
        // The verdict is bound only after the events are read, because the final nodes are stored with the events.
        var json = RunJson.parse(verdict.toString(), readText(verdict));
        var reader = new RunFolderReader(folder.resolve(RunFolder.EVENTS));
        reader.readEvents();
        var result = RunJson.bind(verdict.toString(), json, reader.finalNodes);
        reader.record.onStart(reader.initialNodes);
        readSeries(folder).ifPresent(reader.record::onSeries);
        var context = Json.bind(verdict.toString(), json, RunJson.Context.class);
        context.variant().ifPresent(reader.record::onVariant);
        return reader.record.toStoredRun(result, folder, context.plan());
    }

    /** Returns the metrics over time. A run that was killed has none. */
    private static Optional<TimeSeries> readSeries(Path folder) {
        Path metrics = folder.resolve(RunFolder.METRICS);
        if (!Files.exists(metrics)) {
            return Optional.empty();
        }
        Path disks = folder.resolve(RunFolder.DISKS);
        var diskRows = SeriesCsv.readDisks(disks.toString(), Files.exists(disks) ? readText(disks) : "");
        return Optional.of(SeriesCsv.read(metrics.toString(), readText(metrics), diskRows));
    }

    /**
     * Throws if the file is a symbolic link. In a folder from an untrusted source, a link could leak the content of a
     * private file into an error message or a report.
     */
    private static void rejectLink(Path file) {
        if (Files.isSymbolicLink(file)) {
            throw RunFolderException.badInput(
                    file.toString(), "is a symbolic link", "replace it with the file of the run");
        }
    }

    /** Returns the history of the offending key, or empty if the folder has none. */
    static Optional<KeyHistory> readKeyHistory(Path folder) {
        return readOptional(folder.resolve(RunFolder.EXPLANATION), KeyHistory.class);
    }

    /** Returns the content of a JSON file, or empty if the file does not exist. */
    static <T> Optional<T> readOptional(Path file, Class<T> type) {
        return Files.exists(file)
                ? Optional.of(Json.bind(file.toString(), Json.parse(file.toString(), readText(file)), type))
                : Optional.empty();
    }

    /**
     * Resolves a path to a run folder. The path may be the folder itself, the {@code latest} link, or a file in the
     * folder.
     */
    private static Path resolveFolder(Path path) {
        try {
            if (Files.isSymbolicLink(path)) {
                return path.resolveSibling(Files.readSymbolicLink(path)).normalize();
            }
            if (path.endsWith(FolderFiles.LATEST) && Files.isRegularFile(path)) {
                throw RunFolderException.badInput(path.toString(), "cannot be resolved", REMEDY);
            }
        } catch (IOException unreadable) {
            throw RunFolderException.badInput(path.toString(), "cannot be resolved", REMEDY, unreadable);
        }
        if (Files.isRegularFile(path)) {
            Path parent = path.getParent();
            return parent == null ? Path.of("") : parent;
        }
        if (!Files.exists(path)) {
            throw RunFolderException.badInput(path.toString(), "does not exist", REMEDY);
        }
        return path;
    }

    private static String readText(Path file) {
        if (!Files.isRegularFile(file)) {
            throw RunFolderException.badInput(file.toString(), "does not exist", REMEDY);
        }
        try {
            return Source.readText(file, Source.MAX_BYTES);
        } catch (IOException unreadable) {
            throw RunFolderException.of(file, unreadable);
        }
    }

    /** Parses {@code events.ndjson}, if it exists. Reads one line ahead, to recognize the last line. */
    private void readEvents() {
        if (!Files.isRegularFile(eventsFile)) {
            return;
        }
        try (var lines = new BufferedReader(new InputStreamReader(
                new LineLimitingStream(Files.newInputStream(eventsFile)), StandardCharsets.UTF_8))) {
            int number = 1;
            for (String line = lines.readLine(); line != null; number++) {
                String next = lines.readLine();
                parseLine(number, line, /* isLast= */ next == null);
                line = next;
            }
        } catch (IOException unreadable) {
            throw RunFolderException.of(eventsFile, unreadable);
        }
    }

    /** A stream that throws at an overlong line, before {@link BufferedReader} reads the whole line into memory. */
    private final class LineLimitingStream extends FilterInputStream {
        private int lineNumber = 1;
        private long bytesInLine;

        private LineLimitingStream(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int count) throws IOException {
            int bytesRead = super.read(bytes, offset, count);
            for (int i = offset; i < offset + bytesRead; i++) {
                if (bytes[i] == '\n') {
                    lineNumber++;
                    bytesInLine = 0;
                    continue;
                }
                bytesInLine++;
                if (bytesInLine > MAX_LINE_BYTES) {
                    throw RunFolderException.badInput(
                            eventsFile + ":" + lineNumber,
                            "the line is longer than " + MAX_LINE_BYTES + " bytes",
                            REMEDY);
                }
            }
            return bytesRead;
        }
    }

    /** Parses one line. A truncated last line, which a killed run may leave behind, is skipped. */
    private void parseLine(int number, String line, boolean isLast) {
        if (isLast && !line.endsWith("}")) {
            return;
        }
        String place = eventsFile + ":" + number;
        var entry = Json.parse(place, line);
        switch (entry.path("kind").asText()) {
            case EventJson.AT_START -> initialNodes.add(EventJson.parseNode(place, entry));
            case EventJson.AT_END -> finalNodes.add(EventJson.parseNode(place, entry));
            default -> record.onEvent(EventJson.parseEvent(place, entry));
        }
    }
}
