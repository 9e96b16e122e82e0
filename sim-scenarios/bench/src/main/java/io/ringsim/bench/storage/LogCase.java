package io.ringsim.bench.storage;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.data.Mutation;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.RealWorld;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.commitlog.FlushedPositions;
import io.ringsim.storage.commitlog.LogReplay;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.disk.WriteBehind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * Measures the commit log in isolation: appends followed by one fsync, and replay. Throughput is in row bytes per
 * second.
 */
@RealWorld("measures real threads")
record LogCase(SampleRows rows, List<Mutation> mutations) {
    private static final String DIRECTORY = "log";
    private static final CommitLogSettings SETTINGS = CommitLogSettings.defaults();

    static LogCase of(SampleRows rows) {
        return new LogCase(
                rows, IntStream.range(0, rows.count()).mapToObj(rows::mutation).toList());
    }

    Alternation.Load append() {
        return () -> {
            var folder = BenchFolder.create("log");
            var executor = Executors.newCachedThreadPool();
            var log = open(folder, executor::execute);
            return new Alternation.Work() {
                @Override
                public long run() {
                    fill(log);
                    return rows.bytes();
                }

                @Override
                public void finish() {
                    close(log);
                    executor.shutdown();
                    folder.close();
                }
            };
        };
    }

    private static Disk disk(BenchFolder folder) throws IOException {
        return RealDisk.at(folder.path());
    }

    private static CommitLog open(BenchFolder folder, WriteBehind writeBehind) {
        try {
            return CommitLog.open(disk(folder), DIRECTORY, SETTINGS, CommitLogPosition.NONE, writeBehind);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void fill(CommitLog log) {
        try {
            for (var mutation : mutations) {
                log.append(mutation);
            }
            log.sync();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void close(CommitLog log) {
        try {
            log.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Alternation.Load bareAppend() {
        return () -> {
            var folder = BenchFolder.create("bare");
            return new Alternation.Work() {
                @Override
                public long run() {
                    PlainFile.append(rows, folder.path().resolve("bare"), SETTINGS.bufferSize());
                    return rows.bytes();
                }

                @Override
                public void finish() {
                    folder.close();
                }
            };
        };
    }

    /** Returns a folder with a commit log that contains all rows. */
    BenchFolder writeLog() {
        var folder = BenchFolder.create("replay");
        var log = open(folder, WriteBehind.NONE);
        fill(log);
        close(log);
        return folder;
    }

    Alternation.Load replay(BenchFolder folder) {
        return () -> () -> replayAll(folder);
    }

    /** Replays the log, checks that no row is missing, and returns the bytes of the rows. */
    private long replayAll(BenchFolder folder) {
        long replayed;
        try {
            var report = LogReplay.replay(
                    disk(folder),
                    DIRECTORY,
                    SETTINGS,
                    Partitioner.MURMUR3,
                    table ->
                            Optional.of(FlushedPositions.NOTHING.union(CommitLogPosition.NONE, CommitLogPosition.NONE)),
                    (mutation, position) -> {});
            replayed = report.replayed();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (replayed != rows.count()) {
            throw new IllegalStateException(replayed + " of " + rows.count() + " rows were replayed");
        }
        return rows.bytes();
    }

    Alternation.Load bareRead(BenchFolder folder) {
        return () -> () -> {
            PlainFile.read(segments(folder));
            return rows.bytes();
        };
    }

    private static List<Path> segments(BenchFolder folder) {
        try (var files = Files.list(folder.path().resolve(DIRECTORY))) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
