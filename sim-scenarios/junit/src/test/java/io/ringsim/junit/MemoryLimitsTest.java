package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits in bytes on results and on the schema, on a partition of 40 MiB. */
class MemoryLimitsTest {
    private static final int ROWS = 80;
    private static final int ROW_BYTES = 512 << 10;
    private static final String WIDE = "SELECT c, v FROM large.rows";

    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(2);

    private static SimpleStatement statement(String text, Object... values) {
        return SimpleStatement.newInstance(text, values)
                .setConsistencyLevel(DefaultConsistencyLevel.ALL)
                .setTimeout(Duration.ofMinutes(1));
    }

    private static ResultSet execute(String text, Object... values) {
        return RING.session().execute(statement(text, values));
    }

    @BeforeAll
    static void fill() {
        execute("CREATE KEYSPACE large WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}");
        execute("CREATE TABLE large.rows (k int, c int, tag int, v blob, l list<int>, PRIMARY KEY (k, c))");
        execute("CREATE INDEX ON large.rows (tag)");
        execute("DELETE FROM large.rows USING TIMESTAMP 1 WHERE k = 0 AND c > 3 AND c < 70");
        for (int c = 0; c < ROWS; c++) {
            execute(
                    "INSERT INTO large.rows (k, c, tag, v, l) VALUES (0, ?, 7, ?, [1])",
                    c,
                    ByteBuffer.allocate(ROW_BYTES));
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"", " WHERE k = 0", " WHERE tag = 7", " WHERE c >= 0 ALLOW FILTERING"})
    void largeRowsComeInShortPages(String restriction) {
        var result = execute(WIDE + restriction);

        assertThat(result.getAvailableWithoutFetching()).isEqualTo((8 << 20) / ROW_BYTES);
        assertThat(result.map(row -> row.getInt(0)).all())
                .isEqualTo(IntStream.range(0, ROWS).boxed().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " WHERE k = 0"})
    void aGroupThatSpansSeveralReadsIsOneRow(String restriction) {
        var count = statement("SELECT count(v) FROM large.rows" + restriction + " GROUP BY k");

        assertThat(RING.session()
                        .execute(count.setPageSize(1))
                        .map(row -> row.getLong(0))
                        .all())
                .containsExactly((long) ROWS);
    }

    @Test
    void anUnpagedResultFailsAtItsLimit() {
        var unpaged = statement(WIDE + " WHERE k = 0").setPageSize(Integer.MAX_VALUE);

        assertThatThrownBy(() -> RING.session().execute(unpaged)).isInstanceOf(ReadFailureException.class);
        assertThat(RING.session()
                        .execute(unpaged.setQuery(WIDE + " WHERE k = 0 LIMIT 40"))
                        .getAvailableWithoutFetching())
                .isEqualTo(40);
    }

    @Test
    void aListUpdateReadsOnlyItsRow() {
        execute("BEGIN BATCH UPDATE large.rows SET l[0] = 2 WHERE k = 0 AND c = 1;"
                + " UPDATE large.rows SET l[0] = 3 WHERE k = 0 AND c = 2; APPLY BATCH");

        assertThat(execute("SELECT l FROM large.rows WHERE k = 0 LIMIT 3")
                        .map(row -> row.getList(0, Integer.class))
                        .all())
                .containsExactly(List.of(1), List.of(2), List.of(3));
    }

    @Tag("full")
    @Test
    void theSchemaGrowsOnlyUpToItsLimit() {
        var create = "CREATE TABLE large.%s (k int PRIMARY KEY) WITH comment = '" + "x".repeat(1_200_000) + "'";
        execute(create.formatted("first"));

        assertThatThrownBy(() -> execute(create.formatted("second")))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessageContaining("drop unused tables");

        execute("DROP TABLE large.first");
        execute(create.formatted("second"));
        execute("DROP TABLE large.second");
    }
}
