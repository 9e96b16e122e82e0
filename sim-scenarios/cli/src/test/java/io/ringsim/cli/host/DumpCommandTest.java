package io.ringsim.cli.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.ringsim.cli.BadFile;
import io.ringsim.cli.CommandResult;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.data.TableOptions.Compression;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DumpCommandTest {
    @TempDir
    private Path folder = Path.of("");

    private Path table = Path.of("");

    @BeforeEach
    void writeTwoSSTables() throws IOException {
        table = folder.resolve("orders");
        write(1, Compression.LZ4, "alice", "bob");
        write(2, Compression.ZSTD, "carol");
    }

    private void write(long generation, Compression compression, String... keys) throws IOException {
        var metadata = TableMetadata.standard(new TableId("shop", "orders"))
                .withOptions(TableOptions.defaults().withCompression(compression, 4096));
        try (var writer = SSTableWriter.create(
                RealDisk.at(folder),
                "orders",
                new SSTableId(generation),
                metadata,
                keys.length,
                SSTableWriter.Options.DEFAULT)) {
            var sorted = Arrays.stream(keys)
                    .map(key -> Key.of(Partitioner.MURMUR3, Bytes.utf8(key)))
                    .sorted()
                    .toList();
            for (var key : sorted) {
                var cell = Cell.live(Bytes.utf8("city"), 1_456_956_185_123_456L, Bytes.utf8("Bern"));
                writer.append(Partition.of(key, Row.of(Bytes.utf8("r"), cell)).read(metadata));
            }
            writer.finish(SSTableOrigin.NONE).release();
        }
    }

    private String data(long generation) {
        return table.resolve("rs-" + generation + "-big-Data.db").toString();
    }

    @Test
    void printsAFileWithoutASchemaAsHexAndSaysSo() {
        CommandResult ran = CommandResult.with("dump", data(1));

        assertThat(ran.err()).hasLineCount(1).contains("the column types of shop.orders are unknown", "--schema");
        assertThat(ran.exitCode()).isZero();
        assertThat(ran.json()).hasSize(2);
        var bob = ran.json().get(0);
        assertThat(bob.at("/partition/key/0").asText()).isEqualTo("0x626f62");
        assertThat(bob.at("/rows/0/type").asText()).isEqualTo("row");
        assertThat(bob.at("/rows/0/clustering/0").asText()).isEqualTo("0x72");
        assertThat(bob.at("/rows/0/cells/0/value").asText()).isEqualTo("0x4265726e");
        assertThat(bob.at("/rows/0/cells/0/tstamp").asText()).isEqualTo("2016-03-02T22:03:05.123456Z");
    }

    @Test
    void printsAllSSTablesOfADirectory() {
        CommandResult ran = CommandResult.with("dump", table.toString());

        assertThat(ran.json()).hasSize(3);
        assertThat(ran.json().get(2).at("/sstable").asText()).isEqualTo("rs-2-big-Data.db");
        assertThat(CommandResult.with("dump", table.toString(), "-l").out()).hasLineCount(3);
        assertThat(CommandResult.with("dump", table.toString(), "-e").json()).hasSize(3);
        assertThat(CommandResult.with("dump", table.toString(), "-d", "-t").out())
                .contains("[0x6361726f6c]@0 Row[info=[ts=-] ]: 0x72 | [city=0x4265726e ts=1456956185123456]");
    }

    @Test
    void printsSelectedKeys() {
        assertThat(CommandResult.with("dump", table.toString(), "-k", "carol", "-k", "0x626f62", "-k", "nobody", "-e")
                        .out())
                .isEqualTo("[\n  [ \"0x626f62\" ],\n  [ \"0x6361726f6c\" ]\n]\n");
    }

    @Test
    void verifiesFiles() throws IOException {
        CommandResult well = CommandResult.with("dump", table.toString(), "--verify");
        assertThat(well.out()).isEqualTo("2 SSTables checked, none with problems\n");
        assertThat(well.exitCode()).isZero();

        flip(Path.of(data(2)), 20);

        CommandResult ran = CommandResult.with("dump", table.toString(), "--verify");
        assertThat(ran.exitCode()).isEqualTo(1);
        assertThat(ran.out())
                .startsWith(
                        "orders/rs-2-big-Data.db at offset 0: the checksum of the whole file does not match; restore")
                .endsWith("2 SSTables checked, 1 with problems\n");
    }

    @Test
    void reportsWhereAFileIsCorrupt() throws IOException {
        flip(Path.of(data(2)), 20);

        CommandResult ran = CommandResult.with("dump", data(2));

        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err().lines())
                .last(STRING)
                .startsWith(
                        "ringsim dump: orders/rs-2-big-Data.db at offset 16: the checksum of chunk 0 does not match;");
    }

    private static void flip(Path file, int offset) throws IOException {
        var bytes = Files.readAllBytes(file);
        bytes[offset] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void rejectsPathsThatAreNotSSTables() throws IOException {
        Path text = Files.writeString(folder.resolve("notes.txt"), "hello");

        assertThat(CommandResult.with("dump", text.toString()).exitCode()).isEqualTo(2);
        assertThat(CommandResult.with("dump", text.toString()).err()).contains("not a RingSim Data.db file");
        assertThat(CommandResult.with("dump", folder.resolve("none").toString()).err())
                .contains("no such file or directory");
        assertThat(CommandResult.with("dump", folder.toString()).err())
                .contains("the directory contains no complete SSTable");
        assertThat(CommandResult.with("dump", data(1), "-l", "-e").exitCode()).isEqualTo(2);
        assertThat(CommandResult.with("dump", data(1), "-k", "0xzz").exitCode()).isEqualTo(2);
    }

    @DisabledOnOs(OS.WINDOWS)
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @ParameterizedTest
    @EnumSource(BadFile.class)
    void namesABadFileInPlaceOfAnyComponent(BadFile bad) throws IOException, InterruptedException {
        for (var component : Component.values()) {
            var name = "rs-1-big-" + component.suffix();
            var intact = Files.move(table.resolve(name), folder.resolve(name));
            bad.create(table.resolve(name));

            var verified = CommandResult.with("dump", table.toString(), "--verify");
            assertThat(verified.exitCode()).as(name).isEqualTo(1);
            assertThat(verified.out()).contains(name).doesNotContain("missing");
            // A dump does not read the digest.
            if (component != Component.DIGEST) {
                for (var path : List.of(table.toString(), data(1))) {
                    var printed = CommandResult.with("dump", path);
                    assertThat(printed.exitCode()).as(name).isEqualTo(2);
                    assertThat(printed.err()).contains(name);
                    assertThat(printed.out()).isEmpty();
                }
            }
            Files.move(intact, table.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    @Test
    void namesAnOversizedLinkToTheFirstDataDirectory() throws IOException, InterruptedException {
        BadFile.OVERSIZED.create(folder.resolve("first-directory"));

        var printed = CommandResult.with("dump", data(1));

        assertThat(printed.exitCode()).isEqualTo(2);
        assertThat(printed.err()).contains("first-directory");
    }
}
