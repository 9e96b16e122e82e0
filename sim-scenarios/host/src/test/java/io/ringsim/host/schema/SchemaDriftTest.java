package io.ringsim.host.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SchemaDriftTest {
    private static final List<TableMetadata> ORDERS = List.of(TableMetadata.standard(new TableId("shop", "orders")));

    private static Keyspace keyspace(String name, String replicas) {
        return new Keyspace(
                name, ReplicationStrategy.of("SimpleStrategy", new TreeMap<>(Map.of("replication_factor", replicas))));
    }

    private static List<String> drift(List<Keyspace> live, List<TableMetadata> tables) {
        return SchemaDrift.describeDifferences(
                List.of(keyspace("shop", "3")), ORDERS, Schema.configured("", live, tables), false);
    }

    @Test
    void aKeyspaceThatClientsCreatedIsNoDifference() {
        assertThat(drift(List.of(keyspace("app", "1"), keyspace("shop", "3")), ORDERS))
                .isEmpty();
    }

    @Test
    void everyConfiguredDefinitionThatDoesNotApplyIsNamed() {
        assertThat(drift(List.of(), List.of()))
                .containsExactly(
                        "the configured keyspace shop is not in the live schema. The live schema applies: update the configuration, or use CREATE KEYSPACE");
        assertThat(drift(List.of(keyspace("shop", "2")), List.of()))
                .containsExactly(
                        "keyspace shop is configured with SimpleStrategy {replication_factor=3}, but has SimpleStrategy {replication_factor=2} in the live schema. The live schema applies: update the configuration, or use ALTER KEYSPACE",
                        "the configured table shop.orders is not in the live schema. The live schema applies: update the configuration, or use CREATE TABLE");
    }
}
