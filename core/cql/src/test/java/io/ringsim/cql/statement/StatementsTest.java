package io.ringsim.cql.statement;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.ProtocolConstants;
import com.datastax.oss.protocol.internal.ProtocolConstants.ConsistencyLevel;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.request.Execute;
import com.datastax.oss.protocol.internal.request.Prepare;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.response.Error;
import com.datastax.oss.protocol.internal.response.result.Prepared;
import com.datastax.oss.protocol.internal.response.result.Rows;
import io.ringsim.cql.server.SimulatedConnection;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatementsTest {
    private final SimulatedConnection client = new SimulatedConnection();

    @BeforeEach
    void insertFourRows() {
        client.execute("CREATE TABLE t (k int, c text, v int, l list<int>, PRIMARY KEY (k, c))");
        for (var clustering : List.of("b", "d", "a", "c")) {
            client.execute("INSERT INTO t (k, c, v) VALUES (1, '" + clustering + "', 1)");
        }
    }

    @AfterEach
    void close() {
        client.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            k = 1                         | abcd
            k = 1 AND c > 'a' AND c <= 'c' | bc
            k = 1 AND c IN ('d', 'a', 'x') | ad
            k = 1 ORDER BY c DESC LIMIT 3 | dcb
            k = 1 ORDER BY c ASC, c DESC  | dcba
            c < 'c' ALLOW FILTERING       | ab
            """)
    void selectsRowsInClusteringOrder(String where, String rows) {
        assertThat(String.join("", client.texts("SELECT c FROM t WHERE " + where)))
                .isEqualTo(rows);
    }

    @Test
    void aRestrictionOutsideThePrimaryKeyNeedsAllowFiltering() {
        assertThat(client.error("SELECT * FROM t WHERE v = 1").message).endsWith("use ALLOW FILTERING");
    }

    @Test
    void aPageContinuesWhereTheLastOneEnded() {
        var first = (Rows) client.ask(page(null));
        var second = (Rows) client.ask(page(first.getMetadata().pagingState));

        assertThat(SimulatedConnection.texts(first)).containsExactly("a", "b", "c");
        assertThat(SimulatedConnection.texts(second)).containsExactly("d");
        assertThat(second.getMetadata().pagingState).isNull();
    }

    @Test
    void aDamagedPagingStateIsAProtocolError() {
        var state = ((Rows) client.ask(page(null))).getMetadata().pagingState;

        var error = (Error) client.ask(page(state.limit(state.limit() - 1)));

        assertThat(error.code).isEqualTo(ErrorCode.PROTOCOL_ERROR);
    }

    private static Query page(@Nullable ByteBuffer state) {
        return new Query("SELECT c FROM t", SimulatedConnection.options(ConsistencyLevel.ONE, List.of(), 3, state));
    }

    @Test
    void aRangeDeletionHidesOlderWritesOnly() {
        client.execute(
                "DELETE FROM t WHERE k = 1 AND c >= 'b'",
                "UPDATE t USING TIMESTAMP 1 SET v = 2 WHERE k = 1 AND c = 'b'",
                "UPDATE t SET v = 2 WHERE k = 1 AND c = 'c'");

        assertThat(client.texts("SELECT c FROM t")).containsExactly("a", "c");
    }

    @Test
    void aRowExpiresWithItsTtl() {
        client.execute("INSERT INTO t (k, c) VALUES (2, 'z') USING TTL 5");
        assertThat(client.texts("SELECT c FROM t WHERE k = 2")).containsExactly("z");

        client.advance(Duration.ofSeconds(5));

        assertThat(client.texts("SELECT c FROM t WHERE k = 2")).isEmpty();
    }

    @Test
    void listOperationsKeepTheOrderOfTheElements() {
        for (var change : List.of("l = [2, 3]", "l = l + [4]", "l = [0, 1] + l", "l = l - [3]", "l[0] = 9")) {
            client.execute("UPDATE t SET " + change + " WHERE k = 1 AND c = 'a'");
        }

        assertThat(client.texts("SELECT toJson(l) FROM t LIMIT 1")).containsExactly("[9, 1, 2, 4]");
    }

    @Test
    void aConditionalUpdateIsAppliedOnlyIfItsConditionHolds() {
        client.execute(
                "UPDATE t SET v = 2 WHERE k = 1 AND c = 'a' IF v = 1",
                "UPDATE t SET v = 2 WHERE k = 1 AND c = 'b' IF v = 0");

        assertThat(client.texts("SELECT c FROM t WHERE v = 2 ALLOW FILTERING")).containsExactly("a");
    }

    @Test
    void anUnsetValueKeepsTheColumnAndNullDeletesIt() {
        var update = (Prepared) client.ask(new Prepare("UPDATE t SET v = ? WHERE k = 1 AND c = 'a'"));

        bind(update, ProtocolConstants.UNSET_VALUE);
        assertThat(client.texts("SELECT toJson(v) FROM t LIMIT 1")).containsExactly("1");

        bind(update, null);
        assertThat(client.texts("SELECT toJson(v) FROM t LIMIT 1")).containsExactly("null");
    }

    private void bind(Prepared statement, @Nullable ByteBuffer value) {
        var options = SimulatedConnection.options(ConsistencyLevel.ONE, Collections.singletonList(value), -1, null);
        assertThat(client.ask(new Execute(statement.preparedQueryId, options))).isNotInstanceOf(Error.class);
    }

    @Test
    void aShortStatementThatExpandsIsRejectedByItsBudget() {
        var values = IntStream.range(0, 900).mapToObj(Integer::toString).collect(Collectors.joining(",", "(", ")"));
        client.execute("CREATE TABLE square (a int, b int, PRIMARY KEY ((a, b)))");
        for (var statement : List.of(
                "DELETE FROM square WHERE a IN " + values + " AND b IN " + values,
                "SELECT " + "toJson(".repeat(40) + "c" + ")".repeat(40) + " FROM t",
                "SELECT mask_default((vector<boolean, 2000000000>) null) FROM t")) {
            assertThat(client.error(statement).message).contains("exceeds its memory budget");
        }
    }

    @Test
    void theIntermediateValuesOfAllRowsMayExceedTheBudget() {
        var text = "'" + "x".repeat(2_500) + "'";
        var selector = "count(mask_inner((text) " + text + ", 0, 0, " + text + "))";

        client.execute("SELECT " + selector + " FROM t");
    }

    @Test
    void aCompressorThatCannotLoadIsRefused() {
        // This module does not have the Zstandard library.
        assertThat(client.error("ALTER TABLE t WITH compression = {'class': 'ZstdCompressor'}").message)
                .contains("cannot be loaded");
    }
}
