package io.ringsim.process;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.ONE;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static io.ringsim.client.ConsistencyLevel.SERIAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import io.ringsim.setup.RingSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads through CQL that pass more tombstones than fit into one response. */
@Tag("full")
class TombstoneReadsTest {
    /** With this clustering, 150 tombstones exceed the 8 MiB of a response. */
    private static final String PADDING = "x".repeat(60_000);

    private static final int ROWS = 450;
    private static final List<Integer> LIVE = List.of(150, 300);

    /** The statements that remove a row: a row, a cell and a range tombstone, and a TTL. */
    private static final List<String> DELETIONS = List.of(
            "DELETE FROM ks.q WHERE p = 1 AND c = '#'",
            "DELETE v FROM ks.q WHERE p = 1 AND c = '#'",
            "DELETE FROM ks.q WHERE p = 1 AND c >= '#' AND c <= '#'",
            "UPDATE ks.q USING TTL 1 SET v = 0 WHERE p = 1 AND c = '#'");

    private record Query(String text, List<String> expected) {
        Query(String text, String... expected) {
            this(text, List.of(expected));
        }
    }

    private static final List<Query> QUERIES = List.of(
            new Query("SELECT v FROM ks.q WHERE p = 1 LIMIT 1", "150"),
            new Query("SELECT v FROM ks.q WHERE p = 1 ORDER BY c DESC", "300", "150"),
            new Query("SELECT v FROM ks.q LIMIT 1", "150"),
            new Query("SELECT v FROM ks.q WHERE v = 300", "300"),
            new Query("SELECT count(*) FROM ks.q WHERE p = 1", "2"),
            new Query("SELECT v FROM ks.q", "150", "300"),
            new Query("SELECT s, v FROM ks.q WHERE p = 1 AND c > '1151' ORDER BY c DESC LIMIT 1", "7"),
            new Query("SELECT v FROM ks.q WHERE c > '1151' ALLOW FILTERING", "300"),
            new Query("SELECT DISTINCT s, p FROM ks.q", "7"));

    static LongStream seeds() {
        return LongStream.range(0, TestTier.choose(DELETIONS.size(), DELETIONS.size() * QUERIES.size()));
    }

    private static String clustering(int row) {
        return 1_000 + row + PADDING;
    }

    /** The first query meets a stale replica, and repairs it. 36 seeds combine each first query with each deletion. */
    @ParameterizedTest
    @MethodSource("seeds")
    void everyKindOfReadPassesEveryKindOfTombstone(long seed) {
        var random = Randomness.of(seed);
        try (var cql = new CqlRing(RingSettings.defaults(), seed)) {
            cql.define("CREATE TABLE ks.q (p int, c text, s int STATIC, v int, PRIMARY KEY (p, c))");
            cql.define("CREATE INDEX ON ks.q (v)");
            cql.execute("UPDATE ks.q SET s = 7 WHERE p = 1", ALL);
            for (int row = 0; row < ROWS; row++) {
                cql.execute("UPDATE ks.q SET v = " + row + " WHERE p = 1 AND c = '" + clustering(row) + "'", ALL);
            }
            var deletion = DELETIONS.get((int) seed % DELETIONS.size());
            cql.withoutN3(() -> IntStream.range(0, ROWS)
                    .filter(row -> !LIVE.contains(row))
                    .forEach(row -> cql.execute(deletion.replace("#", clustering(row)), QUORUM)));
            cql.flush(random.pick(List.of("n1", "n2", "n3")));

            for (int i = 0; i < QUERIES.size(); i++) {
                var query = QUERIES.get((int) (seed + i) % QUERIES.size());
                var level = i == 0 ? ALL : random.pick(List.of(QUORUM, ALL));
                assertThat(cql.select(query.text(), level, random.pick(List.of(1, 5_000))))
                        .as("%s after %s", query.text(), deletion)
                        .isEqualTo(query.expected());
            }
            assertThat(cql.select(QUERIES.get(0).text(), SERIAL, 1)).containsExactly("150");
        }
    }

    @Test
    void aPartitionWithOnlyAStaticRowLeftIsReturnedOnceAndAllItsTombstonesAreWarnedOf() {
        try (var cql = new CqlRing(RingSettings.defaults(), 1)) {
            cql.define("CREATE TABLE ks.q (p int, c text, s int STATIC, PRIMARY KEY (p, c))");
            cql.execute("UPDATE ks.q SET s = 7 WHERE p = 1", ALL);
            for (int row = 0; row < 1_200; row++) {
                cql.execute(DELETIONS.get(0).replace("#", clustering(row).substring(0, 15_000)), ALL);
            }

            for (var select : List.of("SELECT s FROM ks.q WHERE p = 1", "SELECT s FROM ks.q")) {
                var page = cql.execute(select, QUORUM);
                assertThat(page.rows()).hasSize(1);
                assertThat(page.warnings()).singleElement().asString().contains(" 1200 tombstone cells");
            }
        }
    }

    /** Virtual time counts the round trips: one for each deleted row would exceed the timeout. */
    @Test
    void aStaleReplicaDoesNotCostARoundForEachDeletedRow() {
        try (var cql = new CqlRing(RingSettings.defaults(), 1)) {
            cql.define("CREATE TABLE ks.q (p int, c int, v int, PRIMARY KEY (p, c))");
            cql.execute("UPDATE ks.q SET v = 1 WHERE p = 1 AND c IN (" + numbers(10_001) + ")", ALL);
            cql.withoutN3(() -> cql.execute("DELETE FROM ks.q WHERE p = 1 AND c < 10000", QUORUM));
            var start = cql.ring.now();

            assertThat(cql.select("SELECT c FROM ks.q LIMIT 1", ALL, 1)).containsExactly("10000");

            assertThat(cql.ring.now().minus(start)).isLessThan(Duration.ofSeconds(1));
        }
    }

    private static String numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).collect(Collectors.joining(","));
    }

    /** Reads a partition with 101,000 expired cells, and returns the warnings. */
    private static List<String> readExpiredCells(RingSettings settings) {
        try (var cql = new CqlRing(settings, 1)) {
            cql.define("CREATE TABLE ks.q (p int, c int, l list<int>, PRIMARY KEY (p, c))");
            for (int row = 0; row < 101; row++) {
                cql.execute(
                        "UPDATE ks.q USING TTL 1 SET l = l + [" + numbers(1_000) + "] WHERE p = 1 AND c = " + row, ALL);
            }
            cql.ring.runFor(Duration.ofSeconds(2));
            return cql.execute("SELECT * FROM ks.q WHERE p = 1 LIMIT 1", ONE).warnings();
        }
    }

    @Test
    void onlyACassandraProfileOrAnExplicitThresholdFailsARead() {
        var defaults = RingSettings.defaults();
        var explicit = defaults.with(SettingTable.TOMBSTONE_FAILURE_THRESHOLD.with(defaults.tuning(), 100_999));

        assertThat(readExpiredCells(defaults)).singleElement().asString().contains(" 101000 tombstone cells");
        assertThatThrownBy(() -> readExpiredCells(explicit)).hasStackTraceContaining("READ_TOO_MANY_TOMBSTONES");
        assertThatThrownBy(() -> readExpiredCells(RingSettings.of(Profile.V5_0)))
                .hasStackTraceContaining("READ_TOO_MANY_TOMBSTONES");
    }
}
