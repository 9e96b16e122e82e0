package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The limits of sizes. Numbers and texts are those that Cassandra 5.0.5 gave for the same statements. */
class SizesTest {
    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(1).replicationFactor(1);

    private static final String INSERT = "INSERT INTO t (p, c, d) VALUES (?, ?, ?)";

    @BeforeEach
    void createTable(CqlSession session) {
        session.execute(
                "CREATE TABLE IF NOT EXISTS t (p text, c text, d text, m map<text, text>, v text, PRIMARY KEY (p, c, d))");
    }

    private static String text(int length) {
        return "a".repeat(length);
    }

    @Tag("full")
    @Test
    void aValueMayHaveMegabytes(CqlSession session) {
        var insert = SimpleStatement.newInstance(
                "UPDATE t SET m['a'] = ? WHERE p = 'large' AND c = '' AND d = ''", text(9_000_000));
        var select = SimpleStatement.newInstance("SELECT m['a'] FROM t WHERE p = 'large'");

        session.execute(insert.setTimeout(Duration.ofMinutes(1)));

        assertThat(session.execute(select.setTimeout(Duration.ofMinutes(1))).all())
                .extracting(row -> row.getString(0))
                .containsExactly(text(9_000_000));
    }

    @Test
    void aKeyThatIsTooLongIsAnInvalidRequest(CqlSession session) {
        session.execute(INSERT, text(65_535), "a", "a");

        assertThatThrownBy(() -> session.execute(INSERT, text(65_536), "a", "a"))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessage("Key length of 65536 is longer than maximum of 65535");
        assertThatThrownBy(() -> session.execute(INSERT, "a", text(65_536), "a"))
                .isInstanceOf(InvalidQueryException.class)
                .hasMessage("Key length of 65537 is longer than maximum of 65535");
    }

    @Test
    void anIndexedValueIsNoLongerThanAKey(CqlSession session) {
        session.execute("CREATE INDEX ON t (v)");

        assertThatThrownBy(
                        () -> session.execute("UPDATE t SET v = ? WHERE p = 'a' AND c = '' AND d = ''", text(65_536)))
                .hasMessageStartingWith("Cannot index value of size 65536 for index t_v_idx");
    }

    @Test
    void aLargeBatchOfSeveralPartitionsIsWarnedOfOrRefused(CqlSession session) {
        var batch =
                "BEGIN BATCH INSERT INTO t (p, c, d, m) VALUES ('a', 'a', 'a', {'a': '%s'}) INSERT INTO t (p, c, d) VALUES ('%s', 'a', 'a') APPLY BATCH";

        assertThat(session.execute(batch.formatted(text(6_000), "b"))
                        .getExecutionInfo()
                        .getWarnings())
                .containsExactly("Batch for [test.t] is of size 6137, exceeding specified threshold of 5120 by 1017.");
        assertThatThrownBy(() -> session.execute(batch.formatted(text(60_000), "b")))
                .hasMessage("Batch too large");
        assertThat(session.execute(batch.formatted(text(60_000), "a"))
                        .getExecutionInfo()
                        .getWarnings())
                .isEmpty();
    }

    /** Cassandra has no such limit. */
    @Test
    void aDecimalThatWouldTakeHoursToAddIsRefused(CqlSession session) {
        session.execute("CREATE TABLE numbers (p int PRIMARY KEY, n decimal)");
        session.execute("INSERT INTO numbers (p, n) VALUES (1, 1e1000000000)");

        assertThatThrownBy(() -> session.execute("SELECT n + 1 FROM numbers")).hasMessageContaining("exponent beyond");
    }
}
