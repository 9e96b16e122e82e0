package io.ringsim.host.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.ComparatorType;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.ring.Keyspace;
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
    private static final String DROP = "DROP TABLE \"shop\".\"orders\"";
    private static final TableMetadata ORDERS = TableMetadata.standard(ID);
    private static final TableOptions DEFAULTS = TableOptions.defaults();
    private static final List<Keyspace> SHOP = List.of(keyspace("shop", 1));
    private static final Schema LIVE = Schema.configured("", SHOP, List.of(ORDERS));
    private static final SchemaFile ORIGINAL = file(SHOP, ORDERS);

    private static Keyspace keyspace(String name, int replicas) {
        var options = new TreeMap<>(Map.of("replication_factor", Integer.toString(replicas)));
        return new Keyspace(name, ReplicationStrategy.of("SimpleStrategy", options));
    }

    private static SchemaFile file(List<Keyspace> keyspaces, TableMetadata... tables) {
        return new SchemaFile(keyspaces, List.of(tables), Map.of());
    }

    private static Schema dropped(Schema schema) {
        return schema.drop(schema.table(ID).orElseThrow());
    }

    @Test
    void anUnchangedFileHasNoDifferences() {
        assertThat(ORIGINAL.missingFrom(LIVE)).isEmpty();
        assertThat(ORIGINAL.differencesFrom(LIVE)).isEmpty();
    }

    @Test
    void anAddedKeyspaceIsCreatedBeforeItsColumnFamilies() {
        var users = TableMetadata.standard(new TableId("app", "users"));
        var file = file(List.of(keyspace("app", 1), SHOP.get(0)), ORDERS, users);

        assertThat(file.missingFrom(LIVE))
                .map(SchemaFile::title)
                .containsExactly("keyspace app", "column family app.users");
    }

    @Test
    void eachEditedOptionIsReportedWithItsRemedy() {
        var edited =
                DEFAULTS.withGcGrace(Duration.ofSeconds(99)).withCaches(7, 5).withColumnIndexSize(1024);
        var file = file(SHOP, ORDERS.withOptions(edited));

        assertThat(file.missingFrom(LIVE)).isEmpty();
        assertThat(file.differencesFrom(LIVE))
                .zipSatisfy(
                        List.of("GCGraceSeconds=99", "ColumnIndexSizeInKB=1", "KeysCached=7", "RowsCached=5"),
                        (warning, option) -> assertThat(warning)
                                .contains(option + " in the file", "The live value applies", DROP, "restart"));
    }

    @Test
    void anEditedReplicationFactorNeedsAlterKeyspace() {
        assertThat(file(List.of(keyspace("shop", 2)), ORDERS).differencesFrom(LIVE))
                .singleElement()
                .asString()
                .contains("{replication_factor=2} in the file", "ALTER KEYSPACE");
    }

    @Test
    void aNewComparatorAppliesOnlyAfterTheTableIsDropped() {
        var file = file(SHOP, TableMetadata.superFamily(ID, ComparatorType.ASCII, ComparatorType.BYTES));

        assertThat(file.missingFrom(LIVE)).isEmpty();
        assertThat(file.differencesFrom(LIVE)).singleElement().asString().contains("ColumnType=Super", DROP);

        var created =
                dropped(LIVE).withDefinition(file.missingFrom(dropped(LIVE)).get(0));
        assertThat(file.differencesFrom(created)).isEmpty();
    }

    @Test
    void aColumnFamilyThatOnlyTheRingOrOnlyTheFileHasIsReported() {
        assertThat(file(SHOP).differencesFrom(LIVE)).singleElement().asString().contains("remains in the ring");
        assertThat(ORIGINAL.differencesFrom(dropped(LIVE)))
                .singleElement()
                .asString()
                .contains("was dropped");
    }

    @Test
    void aTableThatAClientCreatedIsNotReplaced() {
        var key = new ColumnDefinition("k", ColumnDefinition.Kind.PARTITION_KEY, 0, false, "int");
        var live = dropped(LIVE).withDefinition(TableDefinition.of(ORDERS, List.of(key), List.of(), new TreeMap<>()));

        assertThat(ORIGINAL.missingFrom(live)).isEmpty();
        assertThat(ORIGINAL.differencesFrom(live)).singleElement().asString().contains("created with CQL", DROP);
    }

    @Test
    void aPercentageIsPrintedAsWritten() {
        var table = ORDERS.withOptions(DEFAULTS.withCaches(DEFAULTS.keysCached(), 1));
        var file = new SchemaFile(SHOP, List.of(table), Map.of(ID, new CacheFractions(0, 1)));

        assertThat(file.differencesFrom(LIVE))
                .singleElement()
                .asString()
                .contains("RowsCached=100% in the file", "The larger cache applies");
    }
}
