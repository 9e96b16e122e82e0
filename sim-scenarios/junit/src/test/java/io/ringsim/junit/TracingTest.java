package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.ExecutionInfo;
import com.datastax.oss.driver.api.core.cql.QueryTrace;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.TraceEvent;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The query traces that a client can retrieve. */
class TracingTest {
    @RegisterExtension
    static final TestRing RING = TestRing.ofNodes(2).replicationFactor(2).schema("orders.cql");

    private static ExecutionInfo execute(CqlSession session, String text) {
        var statement = SimpleStatement.newInstance(text)
                .setConsistencyLevel(DefaultConsistencyLevel.ALL)
                .setTracing(true);
        return session.execute(statement).getExecutionInfo();
    }

    private static List<String> activities(QueryTrace trace, InetSocketAddress source) {
        return trace.getEvents().stream()
                .filter(event -> source.equals(event.getSourceAddress()))
                .map(TraceEvent::getActivity)
                .toList();
    }

    @Test
    void anInsertIsTracedInOrderOnBothNodes(CqlSession session) {
        var insert = "INSERT INTO orders (who, at, what) VALUES ('erin', 1, 'tea')";

        var trace = execute(session, insert).getQueryTrace();

        var coordinator = trace.getCoordinatorAddress();
        var replica = RING.contactPoints().stream()
                .filter(address -> !address.equals(coordinator))
                .findFirst()
                .orElseThrow();
        assertThat(trace.getRequestType()).isEqualTo("Execute CQL3 query");
        assertThat(trace.getParameters()).containsEntry("query", insert).containsEntry("consistency_level", "ALL");
        assertThat(trace.getDurationMicros()).isPositive();
        assertThat(activities(trace, coordinator))
                .hasSize(8)
                .startsWith(
                        "Parsing " + insert,
                        "Preparing statement",
                        "Determining replicas for mutation",
                        "Appending to commitlog",
                        "Adding to orders memtable")
                .last()
                .asString()
                .startsWith("Processing response from ");
        assertThat(trace.getEvents())
                .filteredOn(event -> event.getActivity().equals("Appending to commitlog"))
                .extracting(TraceEvent::getThreadName)
                .containsExactly("MutationStage-1", "MutationStage-1");
        assertThat(activities(trace, replica))
                .hasSize(5)
                .containsSubsequence("Appending to commitlog", "Adding to orders memtable");
    }

    @Test
    void aSelectTracesTheReadsOfBothReplicas(CqlSession session) {
        var trace = execute(session, "SELECT * FROM orders WHERE who = 'erin'").getQueryTrace();

        for (var node : RING.contactPoints()) {
            assertThat(activities(trace, node)).contains("Merging memtable contents");
        }
    }

    @Test
    void anUntracedRequestHasNoTrace(CqlSession session) {
        assertThat(session.execute("SELECT * FROM orders").getExecutionInfo().getTracingId())
                .isNull();
    }
}
