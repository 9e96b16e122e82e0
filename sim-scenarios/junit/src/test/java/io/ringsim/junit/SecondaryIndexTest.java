package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.TraceEvent;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Indexed queries through the driver. */
class SecondaryIndexTest {
    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(1).schema("orders.cql");

    private static List<String> rows(CqlSession session, String query, int pageSize) {
        return session.execute(SimpleStatement.newInstance(query).setPageSize(pageSize)).all().stream()
                .map(Row::getFormattedContents)
                .toList();
    }

    @Tag("full")
    @Test
    void everyKindOfIndexReturnsTheRowsOfAScan(CqlSession session) {
        for (var table : List.of("plain", "indexed")) {
            session.execute("CREATE TABLE " + table + " (a int, b int, c int, s int static, v decimal, t set<int>,"
                    + " l list<int>, m map<int, int>, f frozen<list<int>>, PRIMARY KEY ((a, b), c))");
            for (int i = 0; i < 36; i++) {
                session.execute(("INSERT INTO %s (a, b, c, s, v, t, l, m, f) VALUES (%d, %d, %d, %d, %7$d.0, {%6$d},"
                                + " [%6$d], {%6$d: %5$d}, [%6$d])")
                        .formatted(table, i % 4, i % 3, i / 12, i % 2, i % 5, i % 7));
            }
        }
        for (var target : List.of("b", "c", "s", "t", "l", "keys(m)", "values(m)", "entries(m)", "full(f)")) {
            session.execute("CREATE INDEX ON indexed (" + target + ")");
        }
        session.execute("CREATE INDEX ON indexed (v) USING 'sai'");
        for (var where : List.of(
                "b = 1",
                "c = 1",
                "s = 1",
                "v = 1.00",
                "t CONTAINS 2",
                "l CONTAINS 2",
                "m CONTAINS KEY 2",
                "m CONTAINS 1",
                "m[2] = 1",
                "f = [2]",
                "c = 2 LIMIT 3")) {
            var scanned = rows(session, "SELECT * FROM plain WHERE " + where + " ALLOW FILTERING", 100);
            var query = "SELECT * FROM indexed WHERE " + where;
            assertThat(rows(session, query, 2)).as(where).isNotEmpty().isEqualTo(scanned);
            assertThat(trace(session, SimpleStatement.newInstance(query)))
                    .anyMatch(step -> step.contains("using index"));
        }
    }

    private static List<String> trace(CqlSession session, SimpleStatement statement) {
        return session.execute(statement.setTracing(true)).getExecutionInfo().getQueryTrace().getEvents().stream()
                .map(TraceEvent::getActivity)
                .toList();
    }

    @Test
    void aBootstrappedNodeReadsOnlyTheStreamedPartitionsThatMatch(CqlSession session) {
        session.execute("CREATE TABLE streamed (k int PRIMARY KEY, v int)");
        session.execute("CREATE INDEX ON streamed (v)");
        for (int k = 0; k < 200; k++) {
            session.execute("INSERT INTO streamed (k, v) VALUES (?, ?)", k, k % 10);
        }
        RING.bootstrap();

        var query = SimpleStatement.newInstance("SELECT k FROM streamed WHERE v = 3")
                .setConsistencyLevel(DefaultConsistencyLevel.ONE)
                .setTracing(true);
        var result = session.execute(query);

        assertThat(result.all()).hasSize(20).allMatch(row -> row.getInt(0) % 10 == 3);
        var reads = result.getExecutionInfo().getQueryTrace().getEvents().stream()
                .filter(event -> event.getActivity().startsWith("Executing single-partition query"))
                .map(TraceEvent::getSourceAddress)
                .toList();
        assertThat(reads).hasSize(20).contains(RING.contactPoints().get(1));
    }
}
