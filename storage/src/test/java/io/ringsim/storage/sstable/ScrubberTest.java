package io.ringsim.storage.sstable;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions.Compression;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.WholeFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ScrubberTest {
    private static final SSTableId ID = new SSTableId(1);

    private record Result(List<Partition> kept, List<TokenRange> lost) {
        boolean isLost(Partition partition) {
            return lost.stream()
                    .anyMatch(range -> range.contains(partition.key().token()));
        }
    }

    private final SimulatedDisk disk = SimulatedDisk.empty();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestTier.choose(30, 300));
    }

    private static Result scrub(Disk disk, RandomTable source) throws IOException {
        try (var scrubber = new Scrubber(disk, "data", ID, source.table, source.partitioner);
                var writer = SSTableWriter.create(disk, "copy", ID, source.table, 100, SSTableWriter.Options.DEFAULT)) {
            var lost = scrubber.copyTo(writer);
            var kept = new ArrayList<Partition>();
            if (writer.partitions() > 0) {
                var copy = writer.finish(SSTableOrigin.NONE);
                kept.addAll(readAll(copy));
                copy.release();
                assertThat(SSTableVerifier.verify(disk, "copy", ID)).isEmpty();
            }
            return new Result(kept, lost);
        }
    }

    private static List<Partition> readAll(SSTableReader sstable) throws IOException {
        var partitions = new ArrayList<Partition>();
        sstable.scan(List.of()).forEachRemaining(partition -> partitions.add(Partition.of(partition)));
        return partitions;
    }

    private static String path(Component component) {
        return "data/" + ID.fileName(component);
    }

    /** Flips a bit of a file, cuts the file short, or deletes it. */
    private void damage(Component component, Randomness random) throws IOException {
        var path = path(component);
        var content = SSTableFaultsTest.content(disk, path);
        int kind = random.nextInt(4);
        if (kind > 1) {
            disk.flip(path, random.nextInt(content.length), random.nextInt(Byte.SIZE));
            return;
        }
        disk.delete(path);
        if (kind == 1) {
            WholeFiles.write(disk, path, Arrays.copyOf(content, random.nextInt(content.length)));
        }
    }

    private List<Partition> write(RandomTable source, List<Partition> partitions) throws IOException {
        var sstable = SSTableRoundTripTest.write(disk, source, partitions);
        var written = readAll(sstable);
        sstable.release();
        return written;
    }

    private static RandomTable smallChunks() {
        var table = TableMetadata.standard(RandomTable.TABLE)
                .withOptions(RandomTable.options(Compression.NONE, 1024, 0.01, 4096));
        return new RandomTable(Randomness.of(1), table, Partitioner.MURMUR3);
    }

    private static List<Partition> narrow(int count) {
        var row = Row.of(Bytes.utf8("r"), Cell.live(Bytes.utf8("c"), 1, Bytes.utf8("v".repeat(80))));
        return IntStream.range(0, count)
                .mapToObj(number -> Partition.of(Key.of(Partitioner.MURMUR3, Bytes.ofLong(number)), row))
                .sorted(Comparator.comparing(Partition::key))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyPartitionIsKeptUnchangedOrLiesInALostRange(long seed) throws IOException {
        var random = Randomness.of(seed);
        var source = new RandomTable(random);
        var written = write(source, source.partitions(random.pick(List.of(10, 10, 300))));
        for (var component : Component.values()) {
            if (disk.exists(path(component)) && random.withProbability(component == Component.DATA ? 0.8 : 0.2)) {
                damage(component, random);
            }
        }

        var result = scrub(disk, source);

        assertThat(written)
                .containsAll(result.kept())
                .allMatch(partition -> result.isLost(partition) || result.kept().contains(partition));
    }

    @ParameterizedTest
    @EnumSource(names = {"INDEX", "SUMMARY", "FILTER", "STATISTICS", "DIGEST", "TOC"})
    void intactDataSurvivesTheLossOfAnotherComponent(Component component) throws IOException {
        var written = write(smallChunks(), narrow(300));
        disk.delete(path(component));

        assertThat(scrub(disk, smallChunks())).isEqualTo(new Result(written, List.of()));
    }

    @Test
    void aCorruptChunkCostsOnlyTheTokensOfItsKeys() throws IOException {
        var written = write(smallChunks(), narrow(300));
        disk.flip(path(Component.DATA), 5_000, 1);

        var result = scrub(disk, smallChunks());

        assertThat(result.lost())
                .hasSize(written.size() - result.kept().size())
                .hasSizeBetween(5, 12)
                .allMatch(range -> Partitioner.MURMUR3.width(range).equals(BigInteger.ONE));
        assertThat(result.kept()).noneMatch(result::isLost);
    }

    @Test
    void withoutTheIndexACorruptChunkCostsTheRestOfItsBlock() throws IOException {
        var written = write(smallChunks(), narrow(300));
        disk.flip(path(Component.DATA), 5_000, 1);
        disk.delete(path(Component.INDEX));

        var result = scrub(disk, smallChunks());

        assertThat(result.lost()).hasSize(1);
        assertThat(result.kept())
                .containsAll(written.subList(0, 20))
                .containsAll(written.subList(Summary.INTERVAL, 300));
    }

    @Test
    void manyLostKeysShareRanges() throws IOException {
        var written = write(smallChunks(), narrow(1_500));
        disk.delete(path(Component.DATA));

        var result = scrub(disk, smallChunks());

        assertThat(result.lost()).hasSize(1);
        assertThat(written).allMatch(result::isLost);
    }
}
