package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Mutation;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Recovery;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.disk.Inventory;
import io.ringsim.storage.table.FlushReason;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how one store salvages a table, and its steps in the repair that fills the table. */
class SalvageTest extends TableWorld {
    private static final String DIRECTORY = "data/shop/orders/";
    private static final List<TokenRange> ALL = List.of(RING);

    @Override
    void beforeReplay(Tables tables) {
        tables.salvage().start(tables.all());
    }

    private void restart() throws IOException {
        engine.close();
        world.forget();
        disk = disk.restart();
        begin();
    }

    /** Writes keys 0 to 9 to the first SSTable, and 10 to 19 to the second. */
    private void writeTwoSSTables() {
        write(0, 10, 1);
        flush();
        write(10, 20, 1);
        flush();
    }

    private void loseFirstSSTable() throws IOException {
        disk.flip(DIRECTORY + "rs-1-big-Data.db", 100, 3);
        settled(orders.salvage()::scrub);
    }

    private List<TokenRange> incomplete() {
        return orders.availability().incompleteIn(ALL);
    }

    private void beginFill(List<TokenRange> supplied, List<Recovery.Repaired> repaired) throws IOException {
        orders.fill()
                .begin(new Recovery.BeginFill(ORDERS.id(), orders.availability().lossId(), ALL, supplied, repaired));
    }

    private void endFill() throws IOException {
        orders.fill()
                .end(new Recovery.EndFill(ORDERS.id(), orders.availability().lossId(), ALL, ALL));
        world.settle();
    }

    @Test
    void onlyTheLostKeysAreRejectedAlsoAfterARestart() throws IOException {
        writeTwoSSTables();
        loseFirstSSTable();
        write(3, 4, 2);
        restart();

        assertThat(incomplete()).hasSize(10);
        assertThat(read(15).rows()).hasSize(1);
        assertThat(read(99).rows()).isEmpty();
        assertThatThrownBy(() -> read(3)).hasMessageContaining("lacks data in 10 token ranges");
        assertThatThrownBy(() -> indexed("v1")).hasMessageContaining("lacks data");
        assertThatThrownBy(() -> orders.select(ALL)).hasMessageContaining("lacks data");
        assertThatThrownBy(() -> orders.validate(RING, 0)).hasMessageContaining("lacks data");
        var paxos =
                PartitionQuery.forClusterings(LocalStore.PAXOS.id(), key(3), List.of(LocalStore.paxosRow(ORDERS.id())));
        assertThatThrownBy(() -> engine.tables().lossIdFor(paxos)).hasMessageContaining("lacks data");
    }

    @Test
    void aFillCompletesTheTableAndDeletesTheCorruptFiles() throws IOException {
        writeTwoSSTables();
        loseFirstSSTable();
        assertThat(disk.list(DIRECTORY + "corrupt")).contains("rs-1-big-Data.db");

        beginFill(ALL, List.of());
        orders.selectForRepair(ALL).close();
        assertThatThrownBy(() -> read(3)).hasMessageContaining("lacks data");
        endFill();
        restart();

        assertThat(indexed("v1")).hasSize(10);
        assertThat(disk.list("data/shop/orders")).doesNotContain("corrupt/", "quarantined", "rs-1-big-Data.db");
    }

    @Test
    void aFillDoesNotEndAfterARestartOrAnotherLoss() throws IOException {
        writeTwoSSTables();
        loseFirstSSTable();
        beginFill(ALL, List.of());
        restart();
        assertThatThrownBy(this::endFill).hasMessageContaining("lacks data");

        beginFill(ALL, List.of());
        disk.flip(orders.liveSSTables().get(0).toString(), 100, 3);
        settled(orders.salvage()::scrub);

        assertThatThrownBy(this::endFill).hasMessageContaining("lacks data");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oldDataIsSetAsideAndReturnsIfNoCompleteReplicaIsLeft(boolean isSupplied) throws IOException {
        write(0, 10, 1);
        flush();
        write(1, 2, 2);
        write(2, 3, 5_000_000);
        flush();
        loseFirstSSTable();
        var repaired = List.of(new Recovery.Repaired(RING, /* beforeSeconds= */ 5, /* endSeconds= */ 9));

        beginFill(ALL, repaired);
        settled(then -> orders.cleanup(ALL, List.of(), () -> false, then));
        restart();
        beginFill(isSupplied ? ALL : List.of(), repaired);
        endFill();

        assertThat(read(1).rows()).hasSize(isSupplied ? 0 : 1);
        assertThat(read(2).rows()).hasSize(1);
    }

    /** The write has an old timestamp. It is replayed from the commit log, compacted, and meets two attempts of a fill. */
    @ParameterizedTest
    @CsvSource({"-1, 0", "0, 1"})
    void aFillKeepsAWriteThatWasCreatedAfterTheLastRepair(long secondsAfterRepair, int rowCount) throws IOException {
        long end = orders.nowSeconds();
        write(0, 10, 1);
        flush();
        loseFirstSSTable();
        write(Mutation.of(ORDERS.id(), partition(1, 2)).datedAt(end + secondsAfterRepair));
        restart();
        flush();
        settled(orders::compactAll);
        write(2, 3, 2);
        flush();
        var repaired = List.of(new Recovery.Repaired(RING, /* beforeSeconds= */ 5, end));

        beginFill(ALL, repaired);
        restart();
        beginFill(ALL, repaired);
        endFill();

        assertThat(read(1).rows()).hasSize(rowCount);
        assertThat(read(2).rows()).isEmpty();
    }

    @Test
    void aSecondRepairDoesNotSetAsideWhatTheFirstHasStreamed() throws IOException {
        writeTwoSSTables();
        loseFirstSSTable();
        var repaired = List.of(new Recovery.Repaired(RING, /* beforeSeconds= */ 5, /* endSeconds= */ 9));
        beginFill(ALL, repaired);
        write(0, 10, 1);
        flush();

        beginFill(ALL, repaired);
        endFill();

        assertThat(all(orders)).hasSize(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Index.db", "Summary.db", "Statistics.db", "TOC.txt"})
    void aTableThatOpensCorruptIsSalvagedAndHasItsLoggedWrites(String component) throws IOException {
        writeTwoSSTables();
        write(20, 25, 1);
        disk.flip(DIRECTORY + "rs-1-big-" + component, 2, 3);
        restart();
        world.settle();

        assertThat(incomplete()).isEmpty();
        assertThat(indexed("v1")).hasSize(25);
        assertThat(files()).doesNotContain("quarantined", "rs-1-big-Data.db");
    }

    @ParameterizedTest
    @CsvSource({"manifest, 20", "directory, 0"})
    void aTableWithoutItsManifestOrDirectoryIsIncompleteEverywhere(String lost, int partitionsKept) throws IOException {
        Inventory.create(disk);
        restart();
        writeTwoSSTables();
        restart();
        engine.close();
        if (lost.equals("manifest")) {
            disk.delete(DIRECTORY + lost);
        } else {
            TableDirectories.delete(disk, "data/shop/orders");
        }
        world.forget();
        begin();
        world.settle();
        restart();

        assertThat(incomplete()).containsExactly(RING);
        assertThat(all(orders)).hasSize(partitionsKept);
    }

    @Test
    void aSalvageThatFindsTheDiskFullIsRepeated() throws IOException {
        writeTwoSSTables();
        disk.flip(DIRECTORY + "rs-1-big-Data.db", 100, 3);
        assertThatThrownBy(() -> read(3)).hasMessageContaining("rs-1-big-Data.db");
        disk.faults().noSpaceAbove(disk.usedBytes());
        world.settle();
        assertThat(orders.quarantineCause()).isPresent();

        disk.faults().clearNoSpace();
        world.pass(Duration.ofMinutes(2));

        assertThat(read(15).rows()).hasSize(1);
    }

    @Test
    void aCleanupForgetsTheLossesOfOtherRanges() throws IOException {
        writeTwoSSTables();
        loseFirstSSTable();
        var owned = orders.availability().incompleteIn(List.of(LOWER_HALF));

        settled(then -> orders.cleanup(List.of(LOWER_HALF), List.of(), () -> false, then));

        assertThat(incomplete()).isEqualTo(owned).hasSizeBetween(1, 9);
    }

    @Test
    void lostHintsAreCountedAndLostVotesMakeTheirKeysIncomplete() throws IOException {
        engine.tables().create(List.of(LocalStore.HINTS, LocalStore.PAXOS));
        replicate(engine.tables());
        for (var local : List.of(LocalStore.HINTS, LocalStore.PAXOS)) {
            var table = engine.table(local.id());
            write(local.id(), partition(local.equals(LocalStore.PAXOS) ? 7 : 8, 1));
            settled(then -> table.flush(FlushReason.USER_FORCED, then));
            disk.flip(table.liveSSTables().get(0).toString(), 20, 3);
            assertThatThrownBy(() -> all(table)).hasMessageContaining("Data.db");
            world.settle();

            assertThat(engine.read(RangeQuery.all(local.id(), Partitioner.MURMUR3, 10), Tracing.NONE)
                            .partitions())
                    .isEmpty();
        }

        assertThat(engine.metrics().hintLosses()).isEqualTo(1);
        assertThat(incomplete()).singleElement().matches(range -> range.contains(key(7).token()));
    }
}
