package io.ringsim.cql.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.response.result.Rows;
import io.ringsim.cql.server.SimulatedConnection;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescribeExecutionTest {
    private final SimulatedConnection client = new SimulatedConnection();

    @BeforeEach
    void createSchema() {
        client.execute(
                "CREATE KEYSPACE store WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                "USE store",
                "CREATE TYPE address (city text)",
                "CREATE TABLE orders (k int PRIMARY KEY, v text)",
                "CREATE INDEX by_v ON orders (v)");
    }

    @AfterEach
    void close() {
        client.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KEYSPACES           | 3 | store
            tables              | 3 | orders
            TYPES               | 3 | address
            FUNCTIONS           | 3 | ''
            AGGREGATES          | 3 | ''
            SCHEMA              | 4 | store address orders by_v
            FULL SCHEMA         | 4 | store address orders by_v
            KEYSPACE            | 4 | store address orders by_v
            KEYSPACE store      | 4 | store address orders by_v
            ONLY KEYSPACE       | 4 | store
            ONLY KEYSPACE store | 4 | store
            TABLE orders        | 4 | orders by_v
            COLUMNFAMILY orders | 4 | orders by_v
            INDEX by_v          | 4 | by_v
            TYPE store.address  | 4 | address
            store               | 4 | store address orders by_v
            store.orders        | 4 | orders by_v
            address             | 4 | address
            """)
    void eachTargetSelectsItsObjects(String target, int columns, String names) {
        var rows = (Rows) client.ask(new Query("DESCRIBE " + target));

        var namesInStore = rows.getData().stream()
                .map(row -> row.stream()
                        .map(cell -> StandardCharsets.UTF_8.decode(cell).toString())
                        .toList())
                .filter(row -> row.getFirst().equals("store"))
                .map(row -> row.get(2))
                .collect(Collectors.joining(" "));
        assertThat(namesInStore).isEqualTo(names);
        assertThat(rows.getMetadata().columnCount).isEqualTo(columns);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            x                        | 'x' not found in keyspace 'store'
            store.types              | 'types' not found in keyspace 'store'
            types.x                  | 'x' not found in keyspace 'types'
            KEYSPACE x               | 'x' not found in keyspaces
            TABLE address            | Table 'address' not found in keyspace 'store'
            INDEX orders             | Table for existing index 'orders' not found in 'store'
            MATERIALIZED VIEW orders | Materialized view 'orders' not found in 'store'
            TYPE orders              | User defined type 'orders' not found in 'store'
            FUNCTION orders          | User defined function 'orders' not found in 'store'
            AGGREGATE orders         | User defined aggregate 'orders' not found in 'store'
            """)
    void aMissingObjectIsReportedWithItsKind(String target, String message) {
        assertThat(client.error("DESCRIBE " + target).message).isEqualTo(message);
    }

    @Test
    void onlyTheFullSchemaHasTheSystemKeyspaces() {
        assertThat(client.texts("DESCRIBE SCHEMA")).doesNotContain("system");
        assertThat(client.texts("DESCRIBE FULL SCHEMA")).contains("system");
    }

    @Test
    void theClusterIsDescribedInOneRow() {
        var rows = (Rows) client.ask(new Query("DESCRIBE CLUSTER"));

        assertThat(rows.getData()).hasSize(1);
        assertThat(rows.getMetadata().columnSpecs.getFirst().name).isEqualTo("cluster");
    }
}
