package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.ReadTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.TruncateException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatementRulesTest {
    private static final String INSERT = "INSERT INTO orders (who, at) VALUES ('alice', 1)";
    private static final String OTHER = "INSERT INTO orders (who, at) VALUES ('bob', 1)";
    private static final String COUNT = "UPDATE hits SET n = n + 1 WHERE page = 'home'";

    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(3).schema("orders.cql");

    @BeforeAll
    static void createTables() {
        RING.execute("""
            CREATE TABLE hits (page text PRIMARY KEY, n counter);
            CREATE TABLE orders_by_day (day text PRIMARY KEY);
            CREATE KEYSPACE other WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
            USE other;
            SOURCE 'src/test/resources/orders.cql'
            """);
    }

    @BeforeEach
    void emptyTables() {
        RING.truncateAll();
    }

    private static SimpleStatement quorum(String cql) {
        return SimpleStatement.newInstance(cql).setConsistencyLevel(ConsistencyLevel.QUORUM);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                INSERT + "|SIMPLE|QUORUM|2",
                INSERT + " IF NOT EXISTS|CAS|SERIAL|2",
                COUNT + "|COUNTER|QUORUM|2",
                "BEGIN BATCH " + INSERT + OTHER + " APPLY BATCH|BATCH|QUORUM|2",
                "BEGIN BATCH " + INSERT + INSERT + " APPLY BATCH|SIMPLE|QUORUM|2",
                "BEGIN UNLOGGED BATCH " + INSERT + OTHER + " APPLY BATCH|UNLOGGED_BATCH|QUORUM|2",
                "DELETE FROM other.orders WHERE who = 'alice'|SIMPLE|QUORUM|1"
            })
    void aWriteTimeoutHasCassandrasFields(String cql, String type, String level, int required, CqlSession session) {
        RING.statements("*").once().timeOut();

        assertThatThrownBy(() -> session.execute(quorum(cql)))
                .isInstanceOfSatisfying(WriteTimeoutException.class, timeout -> {
                    assertThat(timeout.getWriteType().name()).isEqualTo(type);
                    assertThat(timeout.getConsistencyLevel().name()).isEqualTo(level);
                    assertThat(timeout.getBlockFor()).isEqualTo(required);
                });
        assertThat(session.execute(quorum("SELECT * FROM orders")).all()).isEmpty();
    }

    @Test
    void readsAndTruncationsTimeOutWithTheirOwnErrors(CqlSession session) {
        RING.statements("orders").timeOut();

        assertThatThrownBy(() -> session.execute("/* report */ SELECT at FROM orders"))
                .isInstanceOf(ReadTimeoutException.class);
        assertThatThrownBy(() -> session.execute("TRUNCATE orders")).isInstanceOf(TruncateException.class);
    }

    @Test
    void aRuleMatchesTheParsedStatementAndNotItsText(CqlSession session) {
        RING.statements("INSERT INTO test.orders").timeOut();

        session.execute("INSERT INTO orders_by_day (day) VALUES ('INSERT INTO test.orders')");
        session.execute(quorum(INSERT).setKeyspace("other"));
        session.execute("UPDATE orders SET what = 'tea' WHERE who = 'alice' AND at = 1");
        assertThat(List.of(
                        quorum(INSERT),
                        quorum(INSERT.replace("orders", "/* ? */ TEST . \"orders\"")),
                        session.prepare(INSERT).bind(),
                        BatchStatement.newInstance(
                                BatchType.LOGGED, quorum("DELETE FROM orders WHERE who = 'bob'"), quorum(INSERT))))
                .allSatisfy(write ->
                        assertThatThrownBy(() -> session.execute(write)).isInstanceOf(WriteTimeoutException.class));
    }

    @Test
    void aTableWithoutAKeyspaceMatchesAQualifiedStatement(CqlSession session) {
        RING.statements("INSERT INTO orders").once().timeOut();

        assertThatThrownBy(() -> session.execute(INSERT.replace("orders", "test.orders")))
                .isInstanceOf(WriteTimeoutException.class);
    }

    @Test
    void retryingAWriteThatTimedOutAfterItWasAppliedCountsTwice(CqlSession session) {
        RING.statements("hits").once().timeOutAfterApplying();

        assertThatThrownBy(() -> session.execute(quorum(COUNT))).isInstanceOf(WriteTimeoutException.class);
        session.execute(quorum(COUNT));

        assertThat(session.execute(quorum("SELECT n FROM hits")).all())
                .extracting(row -> row.getLong(0))
                .containsExactly(2L);
    }

    @Test
    void aRuleCanBeLimitedToOneCoordinator(CqlSession session) {
        RING.statements("orders").on("n2").beUnavailable();

        for (var node : session.getMetadata().getNodes().values()) {
            var failure = catchThrowable(() -> session.execute(quorum(INSERT).setNode(node)));
            assertThat(failure != null)
                    .isEqualTo(
                            node.getEndPoint().resolve().equals(RING.node("n2").address()));
        }
        assertThat(RING.statements("orders").asked())
                .extracting(ReceivedStatement::node)
                .containsExactlyInAnyOrder("n1", "n2", "n3");
    }

    @Test
    void recordedStatementsHaveTheirBoundValues(CqlSession session) {
        var insert = session.prepare("INSERT INTO orders (who, at, what) VALUES (?, ?, :item)");

        session.execute(BatchStatement.newInstance(
                BatchType.LOGGED, insert.bind("alice", 1, "tea"), insert.bind("alice", 2, null)));
        session.execute(insert.bind("bob", 3));

        var asked = RING.statements("*").asked();
        assertThat(asked.get(0).values()).containsExactly("alice", 1, "tea");
        assertThat(asked)
                .extracting(statement -> String.valueOf(statement.value("item")))
                .containsExactly("tea", "null", "UNSET");
        assertThat(RING.statements("BATCH").asked()).hasSize(2);
    }

    @Tag("full")
    @Test
    void anOverflowOfTheRecordedStatementsIsReported(CqlSession session) {
        RING.statements("orders").timeOut();
        var large = SimpleStatement.newInstance(
                "INSERT INTO orders (who, at, what) VALUES ('a', 1, ?)", "x".repeat(3 << 20));

        for (int i = 0; i < 11; i++) {
            assertThatThrownBy(() -> session.execute(large)).isInstanceOf(WriteTimeoutException.class);
        }

        assertThatThrownBy(RING.statements("orders")::asked).hasMessageContaining("were discarded");
        assertThat(RING.statements("hits").asked()).isEmpty();
    }

    @Test
    void aRuleThatCouldNeverFireIsRejected() {
        assertThatThrownBy(() -> RING.statements("SELECT * FROM orders WHERE who = ?"))
                .hasMessageContaining("only an operation, a table or both");
        assertThatThrownBy(RING.statements("SELECT")::timeOutAfterApplying).hasMessageContaining("never responds");
        assertThatThrownBy(RING.statements("orders").times(0)::timeOut).hasMessageContaining("at least once");
    }

    @Test
    void aRequestNamesItsKeyspaceAndItsTime(CqlSession session) {
        session.execute(quorum(INSERT + " USING TTL 3600").setKeyspace("other"));

        var read = quorum("SELECT * FROM other.orders");
        assertThat(session.execute(read).all()).hasSize(1);
        assertThat(session.execute(read.setNowInSeconds((int) RING.now().getEpochSecond() + 7200))
                        .all())
                .isEmpty();
    }

    @Test
    void truncationEmptiesAllKeyspacesExceptTheNamedTables(CqlSession session) {
        RING.execute(INSERT + ";" + COUNT + "; USE other;" + INSERT);

        RING.truncateAll("hits");

        assertThat(Stream.of("orders", "other.orders", "hits")
                        .map(table ->
                                session.execute("SELECT * FROM " + table).all().size()))
                .containsExactly(0, 0, 1);
    }

    @Test
    void aStoppedNodeAppliesATruncationWhenItRestarts(CqlSession session) {
        RING.execute(INSERT);
        RING.node("n3").stop();

        RING.truncateAll();
        RING.node("n3").start();

        assertThat(session.execute(quorum("SELECT * FROM orders").setConsistencyLevel(ConsistencyLevel.ALL))
                        .all())
                .isEmpty();
        RING.node("n3").pause();
        assertThatThrownBy(RING::truncateAll).hasMessageContaining("a node is paused");
    }

    @Test
    void aMisspelledTableIsRejected() {
        assertThatThrownBy(() -> RING.truncateAll("hit")).hasMessageStartingWith("no table matches 'hit';");
        assertThatThrownBy(RING.statements("UPDATE hit")::asked).hasMessageStartingWith("no table matches");
        assertThat(RING.statements("UPDATE hits").asked()).isEmpty();
    }
}
