package io.ringsim.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.schema.Schema;
import io.ringsim.verdict.Violation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SchemaAgreementTest {
    @Test
    void aNodeThatMissedASchemaChangeIsReported() {
        var replication = ReplicationStrategy.of("SimpleStrategy", new TreeMap<>(Map.of("replication_factor", "1")));
        var old = Schema.configured("initial", List.of(new Keyspace("app", replication)), List.of());
        var changed = old.drop(old.keyspace("app").orElseThrow());
        var schemas =
                new TreeMap<>(Map.of(new NodeId("n1"), changed, new NodeId("n2"), changed, new NodeId("n3"), old));

        assertThat(MetadataChecks.findSchemaDifferences(schemas))
                .map(Violation::message)
                .singleElement()
                .asString()
                .startsWith("n3 and n1 have different schemas");
    }
}
