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

    private final Path file;
    private final List<RunResult.NodeRun> initialNodes = new ArrayList<>();
    private final RunRecord record = new RunRecord();
    private final List<RunResult.NodeRun> finalNodes = new ArrayList<>();

    private RunFolderReader(Path file) {
        this.file = file;
    }

    static StoredRun read(Path path) {
        Path folder = folder(FolderFiles.followLatest(path));
        RunFolder.FILES.forEach(name -> rejectLink(folder.resolve(name)));
        rejectLink(folder.resolve(RunFolder.EXPLANATION));

        Path verdict = folder.resolve(RunFolder.VERDICT);
        // The schema version comes first, because the events of another format would look corrupt.
        var json = RunJson.parse(verdict.toString(), content(verdict));
        var reader = new RunFolderReader(folder.resolve(RunFolder.EVENTS));
        reader.readEvents();
        var result = RunJson.bind(verdict.toString(), json, reader.finalNodes);
        reader.record.onStart(reader.initialNodes);
        readSeries(folder).ifPresent(reader.record::onSeries);
        return reader.record.with(result, folder);
    }

    /** Returns the metrics over time. A run that was killed has none. */
    private static Optional<TimeSeries> readSeries(Path folder) {
        Path metrics = folder.resolve(RunFolder.METRICS);
        if (!Files.exists(metrics)) {
            return Optional.empty();
        }
        Path disks = folder.resolve(RunFolder.DISKS);
        var diskRows = SeriesCsv.readDisks(disks.toString(), Files.exists(disks) ? content(disks) : "");
        return Optional.of(SeriesCsv.read(metrics.toString(), content(metrics), diskRows));
    }

    /** A link in a received folder could put a private file into an error message or a report. */
    private static void rejectLink(Path file) {
        if (Files.isSymbolicLink(file)) {
            throw RunFolderException.badInput(
                    file.toString(), "is a symbolic link", "replace it with the file of the run");
        }
    }

    /** Returns the history of the offending key, or empty if the folder has none. */
    static Optional<KeyHistory> history(Path folder) {
        Path file = folder.resolve(RunFolder.EXPLANATION);
        return Files.exists(file)
                ? Optional.of(Json.bind(file.toString(), Json.parse(file.toString(), content(file)), KeyHistory.class))
                : Optional.empty();
    }

    /**
     * Resolves a path to a run folder. The path may be the folder itself, the {@code latest} link, or a file in the
     * folder.
     */
    private static Path folder(Path path) {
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

    private static String content(Path file) {
        if (!Files.isRegularFile(file)) {
            throw RunFolderException.badInput(file.toString(), "does not exist", REMEDY);
        }
        try {
            return new String(Source.bytes(file, Source.MAX_BYTES), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw RunFolderException.of(file, unreadable);
        }
    }

    private void readEvents() {
        if (!Files.isRegularFile(file)) {
            return;
        }
        try (var lines = new BufferedReader(
                new InputStreamReader(new LineLimitingStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
            int number = 1;
            for (String line = lines.readLine(); line != null; number++) {
                String next = lines.readLine();
                readLine(number, line, next == null);
                line = next;
            }
        } catch (IOException unreadable) {
            throw RunFolderException.of(file, unreadable);
        }
    }

    /** Fails at an overlong line, which {@link BufferedReader} would read into memory whole. */
    private final class LineLimitingStream extends FilterInputStream {
        private int line = 1;
        private long length;

        private LineLimitingStream(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int count) throws IOException {
            int read = super.read(bytes, offset, count);
            for (int i = offset; i < offset + read; i++) {
                if (bytes[i] == '\n') {
                    line++;
                    length = 0;
                } else if (++length > MAX_LINE_BYTES) {
                    throw RunFolderException.badInput(
                            file + ":" + line, "the line is longer than " + MAX_LINE_BYTES + " bytes", REMEDY);
                }
            }
            return read;
        }
    }

    /** Parses one line. A truncated last line, which a killed run may leave behind, is skipped. */
    private void readLine(int number, String line, boolean isLast) {
        if (isLast && !line.endsWith("}")) {
            return;
        }
        String place = file + ":" + number;
        var entry = Json.parse(place, line);
        switch (entry.path("kind").asText()) {
            case EventJson.AT_START -> initialNodes.add(EventJson.node(place, entry));
            case EventJson.AT_END -> finalNodes.add(EventJson.node(place, entry));
            default -> record.onEvent(EventJson.event(place, entry));
        }
    }
}
