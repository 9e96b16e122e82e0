package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.ComparatorType;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.schema.ColumnDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import io.ringsim.storage.table.ResourceLimits.CacheFractions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SchemaFileTest {
    private static final TableId ID = new TableId("shop", "orders");
    private static final TableMetadata ORDERS = TableMetadata.standard(ID);
    private static final TableOptions DEFAULTS = TableOptions.defaults();
    private static final List<Keyspace> SHOP = List.of(keyspace("shop", 1));
    private static final Schema LIVE = Schema.configured("", SHOP, List.of(ORDERS));
    private static final SchemaFile ORIGINAL = file(SHOP, ORDERS);

    private static Keyspace keyspace(String name, int replicas) {
        var options = new TreeMap<>(Map.of("replication_factor", Integer.toString(replicas)));
        return new Keyspace(name, ReplicationStrategy.of("SimpleStrategy", options));
    }

    private static HostSettings.RingSettings ring(List<Keyspace> keyspaces, TableMetadata... tables) {
        return new HostSettings.RingSettings("Shop", Partitioner.RANDOM, keyspaces, List.of(tables));
    }

    private static SchemaFile file(List<Keyspace> keyspaces, TableMetadata... tables) {
        return new SchemaFile(ring(keyspaces, tables), Map.of());
    }

    private static Schema dropped(Schema schema) {
        return schema.without(schema.table(ID).orElseThrow());
    }

    @Test
    void additionsAreCreatedEvenAtTheFirstStartOfAHost() {
        var users = new TableId("app", "users");
        var file = file(List.of(keyspace("app", 1), SHOP.get(0)), ORDERS, TableMetadata.standard(users));

        for (var applied : List.of(ORIGINAL.values(), file.values())) {
            var plan = file.plan(LIVE, applied);
            assertThat(plan.changes()).containsExactly("created keyspace app", "created column family app.users");
            assertThat(plan.schema().table(users)).isPresent();
            assertThat(plan.warnings()).isEmpty();
        }
    }

    @Test
    void anEditOfAnOlderFileChangesOnlyTheEditedValue() {
        var grace = DEFAULTS.withGcGrace(Duration.ofSeconds(99));
        var first = file(List.of(keyspace("shop", 2)), ORDERS.with(grace)).plan(LIVE, ORIGINAL.values());
        assertThat(first.changes().get(0)).contains("{replication_factor=2}", "run repair");

        var second = file(SHOP, ORDERS.with(DEFAULTS.withCaches(7, 5).withColumnIndexSize(1024)))
                .plan(first.schema(), ORIGINAL.values());

        assertThat(second.schema().metadata())
                .containsExactly(ORDERS.with(grace.withCaches(7, 5).withColumnIndexSize(1024)));
        assertThat(second.schema().keyspaces()).isEqualTo(first.schema().keyspaces());
        assertThat(second.warnings()).hasSize(2).allMatch(warning -> warning.contains("Copy the live value"));
    }

    @Test
    void aNewComparatorAppliesOnlyAfterTheTableIsDropped() {
        var file = file(SHOP, TableMetadata.superFamily(ID, ComparatorType.ASCII, ComparatorType.BYTES));

        var refused = file.plan(LIVE, ORIGINAL.values());
        assertThat(refused.schema()).isEqualTo(LIVE);
        assertThat(refused.warnings()).singleElement().asString().contains("DROP TABLE \"shop\".\"orders\"");

        var created = file.plan(dropped(LIVE), refused.applied());
        assertThat(created.schema().metadata().get(0).isSuper()).isTrue();
        assertThat(created.applied()).isEqualTo(file.values());
        assertThat(created.warnings()).isEmpty();
    }

    @Test
    void aRemovedColumnFamilyKeepsItsDataAndADroppedOneReturnsOnlyWhenAddedAgain() {
        var removed = file(SHOP).plan(LIVE, ORIGINAL.values());
        assertThat(removed.schema()).isEqualTo(LIVE);
        assertThat(removed.warnings()).singleElement().asString().contains("remains in the ring");

        var older = ORIGINAL.plan(dropped(LIVE), ORIGINAL.values());
        assertThat(older.schema().tables()).isEmpty();
        assertThat(older.warnings()).singleElement().asString().contains("was dropped");

        assertThat(ORIGINAL.plan(dropped(LIVE), removed.applied()).schema().tables())
                .hasSize(1);
    }

    @Test
    void aTableThatAClientCreatedIsNotChanged() {
        var key = new ColumnDefinition("k", ColumnDefinition.Kind.PARTITION_KEY, 0, false, "int");
        var live = dropped(LIVE).with(TableDefinition.of(ORDERS, List.of(key), List.of(), new TreeMap<>()));
        var file = file(SHOP, ORDERS.with(DEFAULTS.withCaches(7, 5)));

        var plan = file.plan(live, ORIGINAL.values());

        assertThat(plan.schema()).isEqualTo(live);
        assertThat(plan.warnings()).singleElement().asString().contains("created with CQL");
        assertThat(file.plan(dropped(live), plan.applied()).schema().tables()).hasSize(1);
    }

    @Test
    void aPercentageIsPrintedAsWritten() {
        var table = ORDERS.with(DEFAULTS.withCaches(DEFAULTS.keysCached(), 1));
        var file = new SchemaFile(ring(SHOP, table), Map.of(ID, new CacheFractions(0, 1)));

        assertThat(file.plan(LIVE, ORIGINAL.values()).changes())
                .containsExactly("set RowsCached=100% in column family shop.orders");
    }
}
