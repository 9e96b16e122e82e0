package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.disk.RealDisk;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeatedly kills a writing process at a random time, and checks that every acknowledged write is present in its
 * directory. {@code -Dringsim.kills=50} sets the number of kills.
 */
class KilledProcessTest {
    private static final int KILLS = Integer.getInteger("ringsim.kills", TestTier.choose(2, 10));
    private static final int MOST_ACKNOWLEDGED = 600;
    private static final long RUN = 1_000_000;

    @TempDir
    private Path directory;

    /**
     * The result of one process: the highest write number that it may have used, and the writes that it acknowledged.
     */
    private record ProcessRun(int threads, TreeSet<Long> acknowledged) {}

    @Tag("full")
    @Test
    void losesNothingAcknowledgedHoweverOftenItIsKilled() throws Exception {
        var random = Randomness.of(42);
        var lives = new TreeMap<Long, ProcessRun>();
        for (int kill = 1; kill <= KILLS; kill++) {
            long first = kill * RUN;
            lives.put(first, live(first, 2 + random.nextInt(3), random.nextInt(MOST_ACKNOWLEDGED)));

            try (var opened = open()) {
                check(opened.engine(), lives);
            }
        }

        assertThat(lives.values().stream()
                        .mapToInt(processRun -> processRun.acknowledged().size())
                        .sum())
                .isGreaterThan(KILLS * 10);
    }

    private RealWorldEngine open() throws IOException {
        return new RealWorldEngine(RealDisk.at(directory), List.of(KilledWriter.TABLE), KilledWriter.SETTINGS);
    }

    private Process start(long first, int threads) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KilledWriter.class.getName(),
                        directory.toString(),
                        Integer.toString(threads),
                        Long.toString(first))
                .redirectErrorStream(true)
                .start();
    }

    /** Starts a process, and kills it after it has acknowledged the given number of writes. */
    private ProcessRun live(long first, int threads, int acknowledgements) throws Exception {
        var process = start(first, threads);
        var acknowledged = new TreeSet<Long>();
        var messages = new ArrayList<String>(); // such as the JVM's warnings
        try (var output = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (var line = output.readLine(); line != null; line = output.readLine()) {
                if (!line.matches("\\d+")) {
                    messages.add(line);
                    continue;
                }
                acknowledged.add(Long.parseLong(line));
                if (acknowledged.size() > acknowledgements) {
                    process.toHandle().destroyForcibly();
                }
            }
        }
        assertThat(process.waitFor())
                .as("killed; the process printed %s", messages)
                .isEqualTo(128 + 9);
        return new ProcessRun(threads, acknowledged);
    }

    private static void check(StorageEngine engine, SortedMap<Long, ProcessRun> lives) throws IOException {
        var found = new TreeSet<Long>();
        for (int i = 0; i < KilledWriter.PARTITIONS; i++) {
            var query = PartitionQuery.all(KilledWriter.TABLE.id(), KilledWriter.key(i));
            var partition = engine.table(KilledWriter.TABLE.id()).read(query, Tracing.NONE);
            var rows = partition.rows();
            var ids =
                    rows.stream().map(KilledProcessTest::id).distinct().sorted().toList();
            var expected = new ArrayList<Row>();
            ids.forEach(id -> expected.add(KilledWriter.row("a", id)));
            ids.forEach(id -> expected.add(KilledWriter.row("b", id)));
            assertThat(rows).as("whole writes of " + query.key()).isEqualTo(expected);
            found.addAll(ids);
        }
        int known = 0;
        for (var each : lives.entrySet()) {
            var there = found.subSet(each.getKey(), each.getKey() + RUN);
            var processRun = each.getValue();
            assertThat(there).as("of those that began with " + each.getKey()).containsAll(processRun.acknowledged());
            assertThat(there.size() - processRun.acknowledged().size())
                    .as("in flight when the process was killed, of " + processRun.threads() + " threads")
                    .isLessThanOrEqualTo(2
                            * processRun.threads()); // One write in progress, and one acknowledged but not yet printed.
            known += there.size();
        }
        assertThat(found).hasSize(known);
    }

    private static long id(Row row) {
        return Long.parseLong(row.clustering().toUtf8().substring(1));
    }

    @Test
    void aSecondProcessIsRejected() throws Exception {
        try (var opened = open()) {
            var second = start(0, 1);
            var said = new String(second.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(second.waitFor()).isNotZero();
            assertThat(said)
                    .contains("process " + ProcessHandle.current().pid()
                            + " has locked the data directory; stop that process")
                    .contains(directory.toString());
            assertThatThrownBy(this::open).hasMessageContaining("the data directory is already locked by this process");
            opened.engine().applyAndWait(KilledWriter.mutation(1));
        }
    }
}
