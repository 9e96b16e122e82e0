package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Deletion;
import io.ringsim.data.Partition;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Recovery;
import io.ringsim.storage.disk.Inventory;
import io.ringsim.storage.disk.PowerLostException;
import io.ringsim.storage.disk.WholeFiles;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.table.FlushReason;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a store does with files that an operator puts into a table's directory. */
class ReturnedFilesTest extends TableWorld {
    private static final String TABLE = "data/shop/orders";
    private static final String PAXOS = "data/system/paxos";
    private static final List<TokenRange> ALL = List.of(RING);

    private boolean isReplicated;

    @Override
    void beforeReplay(Tables tables) {
        if (isReplicated) {
            replicate(tables);
        }
        tables.salvage().start(tables.all());
    }

    @Override
    List<TableMetadata> schema() {
        return List.of(ORDERS, LocalStore.PAXOS);
    }

    /** Writes keys 0 to 9 to the first SSTable, and 10 to 19 to the second. */
    @BeforeEach
    void writeTwoSSTables() throws IOException {
        Inventory.create(disk);
        restart();
        write(0, 10, 1);
        flush();
        write(10, 20, 1);
        flush();
        restart();
    }

    private void restart() throws IOException {
        restartWith(Map.of());
    }

    private void restartWith(Map<String, byte[]> files) throws IOException {
        stop();
        put(files);
        start();
    }

    private void stop() throws IOException {
        engine.close();
        world.forget();
        disk = disk.restart();
    }

    private void start() throws IOException {
        begin();
        world.settle();
    }

    private void put(Map<String, byte[]> files) throws IOException {
        for (var file : files.entrySet()) {
            WholeFiles.write(disk, file.getKey(), file.getValue());
        }
        disk.syncDirectory(TABLE);
    }

    private Map<String, byte[]> backUp(String directory, String prefix) throws IOException {
        var files = new TreeMap<String, byte[]>();
        for (var name : disk.list(directory)) {
            if (name.startsWith(prefix) && !name.endsWith("/")) {
                files.put(directory + "/" + name, WholeFiles.read(disk, directory + "/" + name, 0, 1 << 20, ""));
            }
        }
        return files;
    }

    /** Restarts the store without the files whose names have the prefix, and returns them. */
    private Map<String, byte[]> restartWithout(String directory, String prefix) throws IOException {
        stop();
        var files = backUp(directory, prefix);
        for (var path : files.keySet()) {
            disk.delete(path);
        }
        start();
        return files;
    }

    private List<TokenRange> incomplete() {
        return orders.availability().incompleteIn(ALL);
    }

    private void beginFill(List<TokenRange> ranges, List<Recovery.Repaired> repaired) throws IOException {
        long lossId = orders.availability().lossId();
        orders.fill().begin(new Recovery.BeginFill(ORDERS.id(), lossId, ranges, ranges, repaired));
    }

    private void fill(List<TokenRange> ranges) throws IOException {
        beginFill(ranges, List.of());
        orders.fill()
                .end(new Recovery.EndFill(ORDERS.id(), orders.availability().lossId(), ranges, ALL));
        world.settle();
    }

    /** Deletes a row, and purges its tombstone if the table allows it. */
    private void deleteAndCompact(int number) {
        orders.alter(TableOptions.defaults().withGcGrace(Duration.ZERO));
        write(ORDERS.id(), Partition.deleted(key(number), new Deletion(9, engine.nowSeconds())));
        flush();
        world.pass(Duration.ofSeconds(2));
        settled(orders::compactAll);
    }

    private long rowsUpTo(int end) throws IOException {
        long rows = 0;
        for (int number = 0; number < end; number++) {
            rows += read(number).rows().size();
        }
        return rows;
    }

    @ParameterizedTest
    @ValueSource(strings = {"rs-1-", "rs-1-big-Data.db", "rs-", "manifest", ""})
    void aReturnUndoesTheLossAndKeepsTheWritesInBetween(String prefix) throws IOException {
        var lost = restartWithout(TABLE, prefix);
        assertThatThrownBy(() -> read(3)).hasMessageContaining("lacks data");
        write(20, 25, 1);
        flush();

        restartWith(lost);
        assertThat(indexed("v1")).hasSize(25);

        restart();
        assertThat(rowsUpTo(25)).isEqualTo(25);
        assertThat(disk.list(TABLE)).contains("rs-1-big-Data.db").doesNotContain("corrupt/");
    }

    @Test
    void aReadOfALostKeyNamesTheFile() throws IOException {
        restartWithout(TABLE, "rs-1-");

        assertThatThrownBy(() -> read(3)).hasMessageContaining(TABLE + "/rs-1-big-*");
    }

    @Test
    void aRowThatWasDeletedWhileItsFileWasMissingStaysDeleted() throws IOException {
        var lost = restartWithout(TABLE, "rs-1-");
        deleteAndCompact(3);

        restartWith(lost);

        assertThat(read(3).rows()).isEmpty();
        assertThat(rowsUpTo(20)).isEqualTo(19);
    }

    @Test
    void aFileThatReturnsAfterAFillIsMovedAside() throws IOException {
        var lost = restartWithout(TABLE, "rs-1-");
        fill(ALL);
        deleteAndCompact(3);

        restartWith(lost);

        assertThat(read(3).rows()).isEmpty();
        assertThat(disk.list(TABLE + "/unlisted")).hasSize(lost.size());
    }

    @Test
    void aManifestThatReturnsAfterAFillIsMovedAside() throws IOException {
        var lost = restartWithout(TABLE, "manifest");
        fill(ALL);
        deleteAndCompact(3);

        restartWith(lost);

        assertThat(rowsUpTo(20)).isEqualTo(19);
        assertThat(disk.list(TABLE + "/unlisted")).containsExactly("manifest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rs-1-", ""})
    void afterAPartialFillAFileCountsOnlyForTheOtherRanges(String prefix) throws IOException {
        var lost = restartWithout(TABLE, prefix);
        fill(List.of(LOWER_HALF));

        restartWith(lost);

        for (int number = 0; number < 10; number++) {
            assertThat(read(number).rows())
                    .hasSize(LOWER_HALF.contains(key(number).token()) ? 0 : 1);
        }
        assertThat(disk.list(TABLE + "/unlisted")).contains("rs-1-big-Data.db");
    }

    @Test
    void aRangeStaysIncompleteUntilAllItsFilesAreBackAndThenHasWhatAFillHasSetAside() throws IOException {
        write(20, 25, 1);
        flush();
        var first = restartWithout(TABLE, "rs-1-");
        beginFill(ALL, List.of(new Recovery.Repaired(RING, /* beforeSeconds= */ 5, /* endSeconds= */ 9)));
        var second = restartWithout(TABLE, "rs-2-");

        restartWith(first);
        assertThat(incomplete()).containsExactly(RING);

        restartWith(second);
        assertThat(rowsUpTo(25)).isEqualTo(25);
    }

    @Test
    void aReturnUndoesNoOtherLoss() throws IOException {
        orders.fill().markIncomplete(List.of(LOWER_HALF));

        restartWith(restartWithout(TABLE, "rs-1-"));
        assertThat(incomplete()).containsExactly(LOWER_HALF);

        restartWith(restartWithout(TABLE, ""));
        assertThat(incomplete()).containsExactly(LOWER_HALF);
    }

    @Test
    void aCorruptFileIsRestoredFromABackup() throws IOException {
        var backup = backUp(TABLE, "rs-1-big-Data.db");
        disk.flip(TABLE + "/rs-1-big-Data.db", 100, 3);
        var corrupt = backUp(TABLE, "rs-1-big-Data.db");
        settled(orders.salvage()::scrub);

        restartWith(corrupt);
        assertThat(incomplete()).hasSize(10);

        restartWith(backup);
        assertThat(rowsUpTo(20)).isEqualTo(20);
    }

    private Map<String, byte[]> secondSSTableAs(int generation) throws IOException {
        var renamed = new TreeMap<String, byte[]>();
        backUp(TABLE, "rs-2-")
                .forEach((path, bytes) -> renamed.put(path.replace("-2-", "-" + generation + "-"), bytes));
        return renamed;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherSSTableOfTheSameNameCompletesNothing(boolean wasMissing) throws IOException {
        var original = wasMissing ? restartWithout(TABLE, "rs-1-") : backUp(TABLE, "rs-1-");

        restartWith(secondSSTableAs(1));
        assertThat(incomplete()).containsExactly(RING);

        restartWith(original);
        assertThat(rowsUpTo(20)).isEqualTo(20);
    }

    @Test
    void anOlderManifestCompletesNothing() throws IOException {
        var older = backUp(TABLE, "manifest");
        write(20, 25, 1);
        flush();
        restartWithout(TABLE, "");

        restartWith(older);

        assertThat(incomplete()).containsExactly(RING);
    }

    @Test
    void aManifestFromBeforeALossDoesNotUndoThatLoss() throws IOException {
        var older = backUp(TABLE, "manifest");
        orders.fill().markIncomplete(List.of(LOWER_HALF));
        restartWithout(TABLE, "manifest");

        restartWith(older);

        assertThat(incomplete()).containsExactly(RING);
    }

    @Test
    void aReturnRestoresNoOldCopyFromBeforeTheFill() throws IOException {
        settled(then -> orders.setAside(List.of(LOWER_HALF), then));
        write(20, 30, 1);
        flush();
        var newest = orders.liveSSTables().stream()
                .map(sstable -> sstable.id().generation())
                .max(Long::compare)
                .orElseThrow();
        var lost = restartWithout(TABLE, "rs-" + newest + "-");
        beginFill(ALL, List.of(new Recovery.Repaired(RING, /* beforeSeconds= */ 5, /* endSeconds= */ 9)));

        restartWith(lost);

        assertThat(incomplete()).containsExactly(LOWER_HALF);
    }

    @Test
    void aReturnFailsTheFillThatBeganWithoutTheFile() throws IOException {
        var lost = restartWithout(TABLE, "rs-1-");
        long lossId = orders.availability().lossId();

        restartWith(lost);

        assertThat(orders.availability().lossId()).isGreaterThan(lossId);
    }

    @Test
    void afterACleanStopAnSSTableOfTheNextGenerationIsNoLeftover() throws IOException {
        var copied = secondSSTableAs(3);

        restartWith(copied);

        assertThat(disk.list(TABLE + "/unlisted")).hasSize(copied.size());
    }

    @Test
    void filesThatAreNoKnownLeftoversAreKeptButNotUsed() throws IOException {
        var copied = backUp(TABLE, "rs-1-");
        copied.putAll(secondSSTableAs(999));
        deleteAndCompact(3);
        for (int number = 20; number < 22; number++) {
            write(number, number + 1, 1);
            flush();
        }

        restartWith(copied);

        assertThat(read(3).rows()).isEmpty();
        assertThat(disk.list(TABLE + "/unlisted")).hasSize(copied.size());
    }

    @Test
    void aStartDeletesTheSSTablesThatWereNeverListedHoweverMany() throws IOException {
        var before = disk.list(TABLE);
        for (int number = 0; number < 70; number++) {
            try (var writer = orders.newIngestWriter(1)) {
                writer.append(partition(number, 4).read(ORDERS));
                writer.finish(SSTableOrigin.NONE).release();
            }
        }

        restart();

        assertThat(disk.list(TABLE)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lostVotesCostRowsOnlyWithSeveralReplicasAndUntilTheyReturn(boolean hasSeveralReplicas) throws IOException {
        isReplicated = hasSeveralReplicas;
        write(LocalStore.PAXOS.id(), partition(7, 1));
        settled(then -> engine.table(LocalStore.PAXOS.id()).flush(FlushReason.USER_FORCED, then));
        restart();

        var lost = restartWithout(PAXOS, "");
        assertThat(incomplete()).isEqualTo(hasSeveralReplicas ? ALL : List.of());

        restartWith(lost);
        assertThat(incomplete()).isEmpty();
        assertThat(all(engine.table(LocalStore.PAXOS.id()))).hasSize(hasSeveralReplicas ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rs-1-big-Data.db", ""})
    void aPowerLossAtAnyStepOfAReturnLosesNothing(String prefix) throws IOException {
        var lost = restartWithout(TABLE, prefix);
        stop();
        put(lost);
        var returned = disk.snapshot();
        start();

        for (int step : IntStream.range(1, (int) disk.operations()).toArray()) {
            world.forget();
            disk = returned.snapshot();
            disk.faults().failAt(step);
            try {
                start();
            } catch (PowerLostException _) {
                // The next start must recover.
            }
            world.forget();
            disk = disk.crash(Randomness.of(step));
            start();

            assertThat(rowsUpTo(20)).as("after step %s", step).isEqualTo(20);
        }
    }
}
