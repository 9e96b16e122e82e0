package io.ringsim.process;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.response.CqlError;
import io.ringsim.data.TableId;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.operation.Operation;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Replace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replaces or removes the dead n3 while other nodes have a flipped bit, in each small case. */
class DamagedSourcesTest {
    private static final int ROWS = 40;
    private static final int DELETED_ROWS = 5;

    /** @param isKnown whether the survivors have found their damage before the operation */
    record Case(boolean replaces, boolean isForced, int nodes, int factor, List<String> damaged, boolean isKnown) {}

    static Stream<Case> allCases() {
        var cases = new ArrayList<Case>();
        for (int flags = 0; flags < 32; flags++) {
            for (var damaged : List.of(List.of("n1"), List.of("n2"), List.of("n1", "n2"))) {
                cases.add(new Case(
                        (flags & 1) != 0,
                        (flags & 2) != 0,
                        (flags & 4) != 0 ? 4 : 3,
                        (flags & 8) != 0 ? 3 : 2,
                        damaged,
                        (flags & 16) != 0));
            }
        }
        return cases.stream();
    }

    static Stream<Case> sample() {
        return Stream.of(
                new Case(true, false, 3, 3, List.of("n1"), false),
                new Case(false, false, 4, 3, List.of("n1", "n2"), false),
                new Case(false, true, 3, 3, List.of("n1"), true));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("sample")
    void aDamagedSurvivorCostsOnlyItsDamagedKeys(Case given) throws IOException {
        check(given);
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("allCases")
    void damagedSurvivorsCostOnlyTheirDamagedKeysInEverySmallCase(Case given) throws IOException {
        check(given);
    }

    private static void check(Case given) throws IOException {
        try (var cql = new CqlRing(given.nodes(), RingSettings.defaults(), 1)) {
            fill(cql, given.factor());
            for (var node : given.damaged()) {
                damage(cql, node, given.isKnown());
            }
            cql.ring.node("n3").crash();
            cql.ring.runFor(Duration.ofMinutes(1));

            var outcome = replaceOrRemove(cql, given);

            assertThat(outcome).as(outcome.reason()).isInstanceOf(Operation.Completed.class);
            given.damaged().forEach(node -> scrub(cql, node)); // finds the damage that no stream has read
            // Two nodes are all replicas of a factor of three, and are too few for ALL.
            var all = given.nodes() == 3 && !given.replaces() ? QUORUM : ALL;
            assertThat(failedReads(cql, "intact", all)).isEmpty();
            var failed = failedReads(cql, "notes", all);
            assertThat(failed)
                    .isEqualTo(keysIncompleteOn(cql, given.damaged(), failed))
                    .hasSizeLessThan(ROWS);
            assertThat(failedReads(cql, "notes", QUORUM)).isSubsetOf(failed);
            for (var data : ((Operation.Completed) outcome).missing()) {
                var recorded = notes(cql, data.replica().value()).availability().incompleteIn(data.ranges());
                assertThat(recorded).isEqualTo(TokenRange.normalise(data.ranges()));
            }

            repairAll(cql, /* isForced= */ false);
            assertThat(failedReads(cql, "notes", all)).isSubsetOf(failed);
            assertThat(failedReads(cql, "notes", QUORUM)).isSubsetOf(failed);

            var kept = keptRows(given, failed);
            repairAll(cql, /* isForced= */ true);
            assertThat(cql.select("SELECT id FROM shop.notes", all, ROWS)).containsAll(kept);
        }
    }

    /** Writes both tables. With three replicas, n2 misses the deletions and the second half of the rows. */
    private static void fill(CqlRing cql, int factor) {
        cql.define("CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': " + factor
                + "}");
        for (var table : List.of("notes", "intact")) {
            cql.define("CREATE TABLE shop." + table + " (id int PRIMARY KEY, v text)");
        }
        insert(cql, 0, ROWS / 2, ALL);
        assertThat(cql.operate("n1", Repair.of("n1"))).isInstanceOf(Operation.Completed.class);
        if (factor == 3) {
            cql.ring.node("n2").crash();
            cql.ring.runFor(Duration.ofSeconds(40));
        }
        insert(cql, ROWS / 2, ROWS, QUORUM);
        for (int id = 0; id < DELETED_ROWS; id++) {
            cql.execute("DELETE FROM shop.notes WHERE id = " + id, QUORUM);
            cql.execute("DELETE FROM shop.intact WHERE id = " + id, QUORUM);
        }
        if (factor == 3) {
            cql.ring.node("n2").restart();
            cql.ring.runFor(Duration.ofSeconds(40));
        }
    }

    private static void insert(CqlRing cql, int from, int to, ConsistencyLevel level) {
        for (int id = from; id < to; id++) {
            for (var table : List.of("notes", "intact")) {
                cql.execute(
                        "INSERT INTO shop." + table + " (id, v) VALUES (" + id + ", '" + "row ".repeat(1_000) + "')",
                        level);
            }
        }
    }

    /** Flips a bit in each SSTable of a node's notes. */
    private static void damage(CqlRing cql, String node, boolean isKnown) throws IOException {
        cql.flush(node);
        for (var sstable : notes(cql, node).liveSSTables()) {
            disk(cql, node).files().flip(sstable.toString(), sstable.stats().dataFileSize() / 2, 4);
        }
        if (isKnown) {
            scrub(cql, node);
        }
    }

    private static void scrub(CqlRing cql, String node) {
        notes(cql, node).salvage().scrub(Io.Outcome.IGNORED);
        cql.ring.runFor(Duration.ofSeconds(5));
        assertThat(cql.ring.damageOf(cql.ring.node(node))).isPresent();
    }

    private static Operation.Outcome replaceOrRemove(CqlRing cql, Case given) {
        if (!given.replaces()) {
            return cql.operate("n1", given.isForced() ? RemoveNode.of("n3").withForce() : RemoveNode.of("n3"));
        }
        var dead = cql.ring.node("n3");
        cql.ring.add(new NodeId("n9"), dead.location(), List.of());
        var replace = Replace.of("n9", "n3", dead.location());
        return cql.operate("n9", given.isForced() ? replace.withForce() : replace);
    }

    private static void repairAll(CqlRing cql, boolean isForced) {
        for (var node : cql.ring.members()) {
            var outcome = cql.operate(node, isForced ? Repair.of(node).withForce() : Repair.of(node));
            if (isForced || outcome.cause() != Operation.Cause.NO_HEALTHY_REPLICA) {
                assertThat(outcome).as(outcome.reason()).isInstanceOf(Operation.Completed.class);
            }
        }
    }

    /** Returns the rows that were readable, and those of which an undamaged survivor had a copy. */
    private static List<String> keptRows(Case given, List<Integer> failed) {
        boolean hasIntactSurvivor = given.factor() == 3 && given.damaged().size() == 1;
        boolean hasIntactWriter = hasIntactSurvivor && given.damaged().contains("n2");
        return IntStream.range(DELETED_ROWS, ROWS)
                .filter(id -> !failed.contains(id) || hasIntactWriter || (hasIntactSurvivor && id < ROWS / 2))
                .mapToObj(String::valueOf)
                .toList();
    }

    /** Reads each key, asserts that each answer is right, and returns the keys whose reads have failed. */
    private static List<Integer> failedReads(CqlRing cql, String table, ConsistencyLevel level) {
        var failed = new ArrayList<Integer>();
        for (int id = 0; id < ROWS; id++) {
            try {
                var rows = cql.select("SELECT id FROM shop." + table + " WHERE id = " + id, level, 10);
                assertThat(rows).as("row %s of %s at %s", id, table, level).hasSize(id < DELETED_ROWS ? 0 : 1);
            } catch (CompletionException failure) {
                assertThat(failure).hasCauseInstanceOf(CqlError.class);
                failed.add(id);
            }
        }
        return failed;
    }

    private static List<Integer> keysIncompleteOn(CqlRing cql, List<String> nodes, List<Integer> ids) {
        var lost =
                nodes.stream().flatMap(node -> incomplete(cql, node).stream()).toList();
        var partitioner = cql.ring.design().partitioner();
        return ids.stream()
                .filter(id -> {
                    var token = partitioner.token(
                            ByteBuffer.allocate(Integer.BYTES).putInt(id).array());
                    return lost.stream().anyMatch(range -> range.contains(token));
                })
                .toList();
    }

    private static List<TokenRange> incomplete(CqlRing cql, String node) {
        var minimum = cql.ring.design().partitioner().minimum();
        return notes(cql, node).availability().incompleteIn(List.of(new TokenRange(minimum, minimum)));
    }

    private static RowsNodeDisk disk(CqlRing cql, String node) {
        return (RowsNodeDisk) cql.ring.node(node).disk();
    }

    private static TableStore notes(CqlRing cql, String node) {
        var id = disk(cql, node)
                .findTable(new TableId("shop", "notes"))
                .orElseThrow()
                .id();
        return disk(cql, node).readTable(id, Optional::of).orElseThrow();
    }
}
