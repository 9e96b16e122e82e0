package io.ringsim.process;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.ONE;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.engine.TableDirectories;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Flips single bits in the SSTables of three nodes, and checks that this costs only what is unreadable. */
@Tag("full")
class DamagedReplicasTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final CqlRing cql = new CqlRing(RingSettings.defaults(), 1);

    @AfterEach
    void close() {
        cql.close();
    }

    private void create(int replicas, String options) {
        cql.define("CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': "
                + replicas + "}");
        cql.define("CREATE TABLE shop.notes (id int PRIMARY KEY, v text)" + options);
    }

    private void insert(int from, int to, ConsistencyLevel level) {
        IntStream.range(from, to)
                .forEach(id -> cql.execute("INSERT INTO shop.notes (id, v) VALUES (" + id + ", 'row')", level));
    }

    private void delete(int from, int to, ConsistencyLevel level) {
        IntStream.range(from, to).forEach(id -> cql.execute("DELETE FROM shop.notes WHERE id = " + id, level));
    }

    private void flush() {
        NODES.forEach(cql::flush);
    }

    private RowsNodeDisk disk(String node) {
        return (RowsNodeDisk) cql.ring.node(node).disk();
    }

    private TableStore table(String node) {
        return table(node, "notes");
    }

    private TableStore table(String node, String name) {
        var id = disk(node).findTable(new TableId("shop", name)).orElseThrow().id();
        return disk(node).readTable(id, Optional::of).orElseThrow();
    }

    /** Flips a bit in the data of a node's SSTable, counted from the oldest. */
    private void flip(String node, int index) throws IOException {
        var sstable = table(node).liveSSTables().stream()
                .sorted(Comparator.comparing(SSTableReader::id))
                .toList()
                .get(index);
        disk(node).files().flip(sstable.toString(), sstable.stats().dataFileSize() / 2, 4);
    }

    private Operation.Completed repair(String node) {
        return complete(Repair.of(node));
    }

    private Operation.Completed complete(Repair repair) {
        var outcome = cql.operate(repair.node().value(), repair);
        assertThat(outcome).as(outcome.reason()).isInstanceOf(Operation.Completed.class);
        return (Operation.Completed) outcome;
    }

    private void assertRows(int from, int to, ConsistencyLevel level) {
        assertThat(cql.select("SELECT id FROM shop.notes", level, 1_000))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(from, to).mapToObj(String::valueOf).toList());
    }

    private void assertEachRowAtQuorum(int count) {
        for (int id = 0; id < count; id++) {
            assertThat(cql.select("SELECT id FROM shop.notes WHERE id = " + id, QUORUM, 10))
                    .hasSize(1);
        }
    }

    @Test
    void aRepairKeepsTheRowsAndTombstonesThatOnlyAnIntactFileHas() throws IOException {
        create(2, "");
        insert(0, 40, ALL);
        flush();
        cql.withoutN3(() -> {
            insert(40, 80, ONE);
            delete(0, 10, ONE);
        });
        flush();
        flip("n1", 0);

        assertThat(repair("n1").missing()).isEmpty();

        assertRows(10, 80, ALL);
    }

    @Test
    void oneCorruptReplicaOfThreeFailsNoRequestAtQuorum() throws IOException {
        create(3, "");
        insert(0, 40, ALL);
        flush();
        flip("n1", 0);

        assertEachRowAtQuorum(40);
        assertRows(0, 40, QUORUM);
        insert(0, 50, QUORUM);
        assertThat(cql.select("INSERT INTO shop.notes (id) VALUES (1) IF NOT EXISTS", QUORUM, 10))
                .containsExactly("false");
        assertThat(cql.ring.damageOf(cql.ring.node("n1"))).get().asString().contains("lacks data");
    }

    @Test
    void aCounterOfWhichOneReplicaIsCorruptTakesIncrementsAtQuorum() throws IOException {
        cql.define("CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
        cql.define("CREATE TABLE shop.notes (id int PRIMARY KEY, n counter)");
        var increment = "UPDATE shop.notes SET n = n + 1 WHERE id = 1";
        cql.execute(increment, ALL);
        flush();
        flip("n1", 0);

        IntStream.range(0, 10).forEach(any -> cql.execute(increment, QUORUM));
        repair("n1");
        cql.execute(increment, QUORUM);

        assertThat(cql.select("SELECT n FROM shop.notes", ALL, 10)).containsExactly("12");
    }

    @Test
    void flipsInDifferentRowsOfTwoReplicasCostNoRow() throws IOException {
        create(3, "");
        insert(0, 40, ALL);
        flush();
        insert(40, 80, ALL);
        flush();
        flip("n1", 0);
        flip("n2", 1);

        assertThat(repair("n3").missing()).isEmpty();

        assertEachRowAtQuorum(80);
        assertRows(0, 80, ALL);
    }

    @Test
    void replicasThatAreAllDamagedInOnePlaceAreMergedAndReported() throws IOException {
        create(3, "");
        insert(0, 40, ALL);
        flush();
        cql.withoutN3(() -> insert(0, 20, QUORUM));
        flush();
        for (var node : NODES) {
            flip(node, 0);
        }

        var partial = cql.operate("n1", Repair.of("n1").withHosts("n1", "n2"));
        assertThat(partial.cause()).isEqualTo(Operation.Cause.NO_HEALTHY_REPLICA);
        assertThat(partial.reason()).contains("Repair with [n3] too");
        assertThat(cql.operate("n1", Repair.of("n1")).cause()).isEqualTo(Operation.Cause.NO_HEALTHY_REPLICA);
        assertThat(complete(Repair.of("n1").withForce()).missing())
                .hasSize(3)
                .allMatch(data -> data.reason().contains("writes may be lost"));

        assertRows(0, 20, ALL);
    }

    @Test
    void aSenderSalvagesAnEntireSSTableThatKeepsArrivingCorrupt() throws IOException {
        create(1, "");
        insert(0, 40, ALL);
        flush();
        flip("n1", 0);

        cql.define("ALTER KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");

        assertThat(cql.ring.damageOf(cql.ring.node("n1"))).get().asString().contains("lacks data");
    }

    @Test
    void aRepairFreesTheSpaceOfTheCorruptFile() throws IOException {
        create(3, "");
        insert(0, 10, ALL);
        flush();
        insert(10, 80, ALL);
        flush();
        long before = table("n1").diskBytes();
        flip("n1", 0);

        repair("n1");

        assertThat(table("n1").diskBytes()).isLessThan(before * 3 / 2);
        assertThat(disk("n1")
                        .files()
                        .list(TableDirectories.pathOf(table("n1").table().id())))
                .doesNotContain("corrupt/", "rs-1-big-Data.db");
    }

    @Test
    void aLostTombstoneThatTheOthersHavePurgedBringsNoRowBack() throws IOException {
        create(3, " WITH gc_grace_seconds = 20");
        insert(0, 40, ALL);
        flush();
        delete(0, 10, ALL);
        flush();
        cql.ring.runFor(Duration.ofSeconds(30));
        repair("n1");
        for (var node : List.of("n2", "n3")) {
            table(node).compactAll(Io.Outcome.IGNORED);
            cql.ring.runFor(Duration.ofSeconds(5));
            assertThat(table(node).liveSSTables())
                    .singleElement()
                    .matches(sstable -> sstable.stats().partitions() == 30);
        }
        flip("n1", 1);

        assertThat(repair("n1").missing()).isEmpty();

        assertRows(10, 40, ALL);
    }

    /** Returns the ids below a limit whose reads fail. */
    private List<Integer> rejectedIds(int limit, ConsistencyLevel level) {
        return IntStream.range(0, limit)
                .filter(id -> catchThrowable(() -> cql.select("SELECT id FROM shop.notes WHERE id = " + id, level, 10))
                        != null)
                .boxed()
                .toList();
    }

    private void assertNeedsForce(String node) {
        var outcome = cql.operate(node, Repair.of(node));
        assertThat(outcome.cause()).isEqualTo(Operation.Cause.NO_HEALTHY_REPLICA);
        assertThat(outcome.reason()).contains("shop.notes", "Restore the damaged or missing files", "with force");
    }

    @Test
    void onlyTheKeysThatTwoReplicasHaveBothLostWaitForForce() throws IOException {
        create(3, "");
        for (int from : List.of(0, 10, 20)) {
            insert(from, from + 10, ALL);
            flush();
        }
        flip("n1", 0);
        flip("n1", 1);
        flip("n2", 1);
        flip("n2", 2);

        assertNeedsForce("n3");

        assertThat(rejectedIds(40, ALL))
                .isEqualTo(IntStream.range(10, 20).boxed().toList());
        assertThatThrownBy(() -> cql.select("SELECT id FROM shop.notes WHERE id = 10", QUORUM, 10))
                .hasMessageContainingAll("restore", "force");
        assertThat(disk("n1")
                        .files()
                        .list(TableDirectories.pathOf(table("n1").table().id())))
                .contains("corrupt/");
        assertThat(complete(Repair.of("n3").withForce()).missing()).hasSize(2);
        assertRows(0, 30, ALL);
    }

    @Test
    void aRepairThatNeedsForceIsRecordedForTheOtherKeysAndTables() throws IOException {
        create(3, "");
        cql.define("CREATE TABLE shop.intact (id int PRIMARY KEY)");
        insert(0, 10, ALL);
        flush();
        flip("n1", 0);
        flip("n2", 0);
        cql.ring.runFor(Duration.ofSeconds(5));
        long start = table("n3").nowSeconds();

        assertNeedsForce("n3");

        var minimum = Partitioner.MURMUR3.minimum();
        var ring = List.of(new TokenRange(minimum, minimum));
        var lost = table("n1").availability().incompleteIn(ring);
        var bounds = table("n3").purgeBounds();
        assertThat(lost)
                .hasSize(10)
                .allMatch(key -> bounds.unrepairedSinceSeconds(List.of(key)).orElseThrow() < start);
        assertThat(bounds.unrepairedSinceSeconds(TokenRange.difference(ring, lost))
                        .orElseThrow())
                .isGreaterThanOrEqualTo(start);
        assertThat(table("n3", "intact")
                        .purgeBounds()
                        .unrepairedSinceSeconds(ring)
                        .orElseThrow())
                .isGreaterThanOrEqualTo(start);
    }

    /** n1 and n2 lose tombstones that n3 has purged, and have a newer row that n3 has missed. */
    @Test
    void aMergeWithoutForceCopiesRecentWritesButNoDeletedRow() throws IOException {
        create(3, " WITH gc_grace_seconds = 20");
        insert(0, 10, ALL);
        flush();
        delete(0, 10, ALL);
        flush();
        cql.ring.runFor(Duration.ofSeconds(30));
        repair("n1");
        table("n3").compactAll(Io.Outcome.IGNORED);
        cql.withoutN3(() -> insert(0, 1, QUORUM));
        flip("n1", 1);
        flip("n2", 1);

        assertNeedsForce("n1");

        assertRows(0, 1, ONE);
    }

    @Test
    void oneCompleteReplicaOfTwoFillsTheOtherButTwoDamagedOnesNeedForce() throws IOException {
        create(2, "");
        insert(0, 40, ALL);
        flush();
        flip("n1", 0);
        assertThat(repair("n1").missing()).isEmpty();
        assertRows(0, 40, ALL);

        for (var node : NODES) {
            table(node).compactAll(Io.Outcome.IGNORED);
            cql.ring.runFor(Duration.ofSeconds(5));
            flip(node, 0);
        }
        assertNeedsForce("n1");
        assertThat(rejectedIds(40, ONE)).hasSize(40);
    }
}
