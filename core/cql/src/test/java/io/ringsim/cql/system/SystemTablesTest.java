package io.ringsim.cql.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.request.query.QueryOptions;
import com.datastax.oss.protocol.internal.response.Error;
import com.datastax.oss.protocol.internal.response.result.Rows;
import io.ringsim.cql.ddl.SystemKeyspaceNames;
import io.ringsim.cql.server.SimulatedConnection;
import io.ringsim.cql.type.CqlName;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SystemTablesTest {
    private final SimulatedConnection client = new SimulatedConnection();

    @AfterEach
    void close() {
        client.close();
    }

    private Message page(String text, int size, @Nullable ByteBuffer state) {
        return client.ask(
                new Query(text, SimulatedConnection.options(QueryOptions.DEFAULT.consistency, List.of(), size, state)));
    }

    @Test
    void pagesOfAnySizeAddUpToTheWholeResult() {
        for (var text : List.of(
                "SELECT * FROM system.local",
                "SELECT * FROM system_schema.keyspaces",
                "SELECT * FROM system_virtual_schema.keyspaces",
                "SELECT * FROM system_schema.keyspaces WHERE keyspace_name IN ('system', 'k', 'system_auth')",
                "SELECT DISTINCT keyspace_name FROM system_schema.tables",
                "SELECT * FROM system_schema.tables PER PARTITION LIMIT 2 LIMIT 5",
                "SELECT count(*) FROM system_schema.tables GROUP BY keyspace_name",
                "SELECT * FROM system_schema.tables WHERE keyspace_name = 'system' ORDER BY table_name DESC",
                "DESCRIBE KEYSPACES")) {
            var whole = ((Rows) page(text, -1, null)).getData();
            for (int size = 1; size <= 3; size++) {
                var rows = new ArrayList<List<ByteBuffer>>();
                ByteBuffer state = null;
                do {
                    var page = (Rows) page(text, size, state);
                    assertThat(page.getData()).hasSizeLessThanOrEqualTo(size);
                    rows.addAll(page.getData());
                    state = page.getMetadata().pagingState;
                } while (state != null && rows.size() <= whole.size());
                assertThat(rows).as(text).isNotEmpty().containsExactlyElementsOf(whole);
            }
        }
    }

    @Test
    void aSchemaChangeBetweenPagesRepeatsNoRow() {
        var select = "SELECT keyspace_name FROM system_schema.keyspaces";
        var selected = ((Rows) page(select, 5, null)).getMetadata().pagingState;
        var described = ((Rows) page("DESCRIBE KEYSPACES", 5, null)).getMetadata().pagingState;

        client.execute("DROP KEYSPACE k");

        assertThat(SimulatedConnection.texts((Rows) page(select, 5, selected))).containsExactly("system_traces");
        assertThat(((Error) page("DESCRIBE KEYSPACES", 5, described)).message).startsWith("The schema has changed");
    }

    @Test
    void aTokenRangeRestrictsASystemTable() {
        assertThat(client.texts(
                        "SELECT keyspace_name FROM system_schema.keyspaces WHERE token(keyspace_name) > token('k')"))
                .containsExactly("system_traces");
    }

    @Test
    void everyListedTableCanBeReadAndDescribed() {
        client.execute("CREATE TABLE t (k int PRIMARY KEY, v text)", "CREATE INDEX ON t (v) USING 'sai'");

        for (var keyspace : SystemKeyspaceNames.ALL) {
            var schema = SystemKeyspaceNames.isVirtual(keyspace) ? "system_virtual_schema" : "system_schema";
            var tables = client.texts(
                    "SELECT table_name FROM " + schema + ".tables WHERE keyspace_name = '" + keyspace + "'");
            tables.forEach(table -> client.execute("SELECT * FROM " + keyspace + "." + CqlName.quoteIfNeeded(table)));
            assertThat(tables)
                    .isNotEmpty()
                    .hasSize(client.texts("DESCRIBE " + keyspace).size() - 1);
        }
        assertThat(client.texts("DESCRIBE FULL SCHEMA")).containsAll(SystemKeyspaceNames.ALL);
        assertThat(client.texts("SELECT index_name FROM system_views.sai_column_indexes WHERE is_queryable = true"))
                .containsExactly("t_v_idx");
    }

    @Test
    void onlyTheOptionsOfAReplicatedSystemKeyspaceCanBeChanged() {
        client.execute(
                "ALTER KEYSPACE system_traces WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 5}");

        assertThat(
                        client.texts(
                                "SELECT replication['replication_factor'] FROM system_schema.keyspaces WHERE keyspace_name = 'system_traces'"))
                .containsExactly("5");
        assertThat(client.error("DROP KEYSPACE system_traces").message)
                .isEqualTo("Cannot DROP <keyspace system_traces>");
        assertThat(client.error("ALTER TABLE system_auth.roles ADD a int").message)
                .startsWith("Cannot ALTER");
        assertThat(client.error("ALTER KEYSPACE system WITH durable_writes = false").message)
                .contains("not user-modifiable");
    }
}
