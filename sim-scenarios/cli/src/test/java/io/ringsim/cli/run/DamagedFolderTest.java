package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.fixtures.Golden;
import io.ringsim.fixtures.Pasting;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a corrupted folder is either read or rejected with a reason. {@code -Dringsim.cases=100000} runs more
 * cases.
 */
class DamagedFolderTest {
    private static final int CASES = Integer.getInteger("ringsim.cases", 100);

    @TempDir
    private Path folder = Path.of("");

    private static List<Path> files(Path of) throws IOException {
        try (Stream<Path> files = Files.list(of)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static void check(String what, Path damaged, String... command) {
        CommandResult ran = CommandResult.with(command);

        assertThat(ran.exitCode())
                .as("%s: %s%n%s", what, damaged.getFileName(), ran.err())
                .isIn(0, 1, 2);
        assertThat(ran.err()).as(what).doesNotContain("\tat ");
        assertThat(ran.exitCode() == 2 && ran.err().isBlank()).as(what).isFalse();
    }

    @Tag("full")
    @Test
    void reportsOfRuns() throws IOException {
        String scenario = Golden.resource("scenarios/runs/small.yaml").toString();
        assertThat(CommandResult.with("run", scenario, "--out", folder.toString())
                        .exitCode())
                .isZero();
        Path run = folder.resolve("small/42");
        List<Path> files = files(run).stream()
                .filter(file -> file.toString().endsWith("json"))
                .toList();
        assertThat(files).isNotEmpty();

        for (int i = 0; i < CASES; i++) {
            var random = Randomness.of(i);
            Path file = files.get(random.nextInt(files.size()));
            String text = Files.readString(file);
            Files.writeString(file, Pasting.harmful(text, text, random));
            Path html = folder.resolve("report.html");
            check("case " + i, file, "report", run.toString(), "-o", html.toString());
            Files.writeString(file, text);
        }
    }

    @Test
    void dumpsOfSSTables() throws IOException {
        var metadata = TableMetadata.standard(new TableId("shop", "orders"));
        var keys = IntStream.range(0, 300)
                .mapToObj(i -> Key.of(Partitioner.MURMUR3, Bytes.utf8("customer " + i)))
                .sorted()
                .toList();
        try (var writer = SSTableWriter.create(
                RealDisk.at(folder),
                "orders",
                new SSTableId(1),
                metadata,
                keys.size(),
                SSTableWriter.Options.DEFAULT)) {
            for (Key key : keys) {
                var cell = Cell.live(Bytes.utf8("city"), 1_456_956_185_123_456L, Bytes.utf8("Bern " + key));
                writer.append(Partition.of(key, Row.of(Bytes.utf8("r"), cell)).read(metadata));
            }
            writer.finish(SSTableOrigin.NONE).release();
        }
        Path table = folder.resolve("orders");
        List<Path> files = files(table);
        List<List<String>> ways = List.of(
                List.of("dump", table.toString()),
                List.of("dump", table.toString(), "--verify"),
                List.of("dump", table.toString(), "-e", "-k", "customer 7"));

        for (int i = 0; i < CASES; i++) {
            var random = Randomness.of(i);
            Path file = files.get(random.nextInt(files.size()));
            byte[] bytes = Files.readAllBytes(file);
            Files.write(file, damaged(bytes, random));
            check("case " + i, file, ways.get(random.nextInt(ways.size())).toArray(String[]::new));
            Files.write(file, bytes);
        }
    }

    private static byte[] damaged(byte[] good, Randomness random) {
        int kind = random.nextInt(4);
        if (kind == 0) {
            return Arrays.copyOf(good, random.nextInt(good.length + 1));
        }
        if (kind == 1) {
            return "something else".getBytes(StandardCharsets.UTF_8);
        }
        byte[] bytes = good.clone();
        for (int i = 0; i < kind * kind && bytes.length > 0; i++) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        return bytes;
    }
}
