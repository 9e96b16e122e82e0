package io.ringsim.cql.statement;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.ProtocolConstants.ConsistencyLevel;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.response.result.Rows;
import io.ringsim.cql.server.SimulatedConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageAttachedIndexTest {
    private final SimulatedConnection client = new SimulatedConnection();

    @AfterEach
    void close() {
        client.close();
    }

    @BeforeEach
    void insertVectors() {
        client.execute(
                "CREATE TABLE t (k int, c text, v vector<float, 2>, n int, s text, tags set<text>, b blob, PRIMARY KEY (k, c))",
                "INSERT INTO t (k, c, v, n) VALUES (1, 'a', [3, 0], 1)",
                "INSERT INTO t (k, c, v, n) VALUES (1, 'b', [1, 0.5], 2)",
                "INSERT INTO t (k, c, v, n) VALUES (2, 'c', [9, 9], 2)",
                "INSERT INTO t (k, c, v) VALUES (3, 'd', [0, 0])",
                "INSERT INTO t (k, c, n) VALUES (4, 'e', 2)");
    }

    private String select(String clauses) {
        return String.join("", client.texts("SELECT c FROM t " + clauses));
    }

    private static String index(String column, String options) {
        return "CREATE CUSTOM INDEX t_" + column + " ON k.t (" + column + ") USING 'sai' WITH OPTIONS = {" + options
                + "};";
    }

    @ParameterizedTest
    @CsvSource({"cosine, abc", "EUCLIDEAN, bdac", "dot_product, cabd"})
    void ordersByTheSimilarityFunctionOfTheIndex(String function, String rows) {
        client.execute(index("v", "'similarity_function': '" + function + "'"));

        assertThat(select("ORDER BY v ANN OF [1, 0] LIMIT 9")).isEqualTo(rows);
    }

    @Test
    void filtersBeforeItAppliesTheLimit() {
        client.execute(index("v", ""), index("n", ""));

        for (var where : List.of("n = 2", "n > 1", "k = 1 AND c > 'a'")) {
            assertThat(select("WHERE " + where + " ORDER BY v ANN OF [1, 0] LIMIT 1"))
                    .isEqualTo("b");
        }
        assertThat(
                        client.texts(
                                "SELECT toJson(similarity_cosine([1.0, 0.0], v)) FROM t ORDER BY v ANN OF [1, -1.0E-4] LIMIT 1"))
                .containsExactly("1.0");
    }

    @Test
    void searchesAllChunksAndReturnsOnePageAtConsistencyOne() {
        var keys = IntStream.range(0, NearestRows.CHUNK)
                .mapToObj(i -> "'" + i + "'")
                .collect(Collectors.joining(","));
        client.execute(index("v", ""), "UPDATE t SET v = [0, 1] WHERE k = 1 AND c IN (" + keys + ")");

        for (var where : List.of("", "WHERE k = 1")) {
            var rows = (Rows) client.ask(new Query(
                    "SELECT c FROM t " + where + " ORDER BY v ANN OF [1, 0] LIMIT 2",
                    SimulatedConnection.options(ConsistencyLevel.THREE, List.of(), 1, null)));

            assertThat(SimulatedConnection.texts(rows)).containsExactly("a", "b");
            assertThat(rows.getMetadata().pagingState).isNull();
        }
    }

    @Test
    void rejectsTheSearchesThatCassandraRejects() {
        var search = "SELECT c FROM t ORDER BY v ANN OF ";
        assertRejected(search + "[1, 0] LIMIT 1", "requires the column to be indexed");
        client.execute(index("v", ""));

        assertRejected(search + "[1, 0] LIMIT 1001", "not greater than 1000");
        assertRejected(search + "[1, 0] DESC LIMIT 1", "Descending");
        assertRejected(search + "[1, 0], c LIMIT 1", "any other ordering");
        assertRejected(search + "[1, 0] PER PARTITION LIMIT 1", "per-partition");
        assertRejected(search + "[0, 0] LIMIT 1", "Zero vectors");
        assertRejected(search + "null LIMIT 1", "null value");
        assertRejected("SELECT count(*) FROM t ORDER BY v ANN OF [1, 0] LIMIT 1", "aggregation");
        assertRejected(
                "SELECT c FROM t WHERE n = 1 ORDER BY v ANN OF [1, 0] LIMIT 1 ALLOW FILTERING", "all restricted");
        assertRejected("SELECT c FROM t WHERE v = [1, 0]", "only support ANN");
        assertRejected("UPDATE t SET v = [NaN, 0] WHERE k = 1 AND c = 'a' IF EXISTS", "non-finite");
    }

    private void assertRejected(String statement, String message) {
        assertThat(client.error(statement).message).contains(message);
    }

    @Test
    void textOptionsApplyToQueriesButNotToConditions() {
        var create = index("s", "'ascii': 'true', 'case_sensitive': 'false', 'normalize': 'true'");
        client.execute(
                create,
                index("tags", "'case_sensitive': false"),
                "UPDATE t SET s = 'Cafe\u0301 Stra\u00dfe', tags = {'T\u00e9'} WHERE k = 1 AND c = 'a'",
                "DELETE FROM t WHERE k = 1 AND c = 'a' IF tags CONTAINS 't\u00e9'");

        assertThat(select("WHERE s = 'CAFE strasse' AND tags CONTAINS 't\u00c9'"))
                .isEqualTo("a");
        assertThat(select("WHERE tags CONTAINS 'te'")).isEmpty();
        assertThat(((Rows) client.ask(new Query("DESCRIBE INDEX t_s")))
                        .getData()
                        .element()
                        .get(3))
                .isEqualTo(StandardCharsets.UTF_8.encode(create));
    }

    @Test
    void rejectsInvalidOptions() {
        assertRejected(index("s", "'case': 'false'"), "not understood");
        assertRejected(index("s", "'ascii': 'yes'"), "Illegal value");
        assertRejected(index("n", "'ascii': 'true'"), "cannot be analyzed");
        assertRejected(index("c", "'ascii': 'true'"), "primary key");
        assertRejected(index("s", "'similarity_function': 'cosine'"), "cannot have vector options");
        assertRejected(index("v", "'similarity_function': 'sine'"), "SINE was not recognized");
        assertRejected(index("b", ""), "Unsupported type: blob");
        assertRejected("CREATE INDEX ON t (s) WITH OPTIONS = {'ascii': 'true'}", "non-CUSTOM");
        client.execute(index("s", ""));
        assertRejected("CREATE INDEX ON t (s) USING 'StorageAttachedIndex'", "more than one");
    }
}
