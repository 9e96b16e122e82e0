package io.ringsim.schema;

import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The definition of a table: its storage metadata and its CQL structure. Immutable.
 *
 * @param id the table id, assigned by the schema; a table that is dropped and recreated gets a new id
 * @param properties further table properties, which are stored for the CQL layer
 */
public record TableDefinition(
        UUID id,
        TableMetadata metadata,
        List<ColumnDefinition> columns,
        List<IndexDefinition> indexes,
        SortedMap<String, String> properties)
        implements Definition {
    /** The name of the map among the properties that records dropped columns. Its keys are {@code dropped/COLUMN}. */
    public static final String DROPPED_COLUMNS = "dropped";

    private static final String KIND = "table";
    private static final UUID UNASSIGNED_ID = new UUID(0, 0);

    /** Creates the definition with immutable copies of the collections. */
    public TableDefinition {
        columns = List.copyOf(columns);
        indexes = List.copyOf(indexes);
        properties = Collections.unmodifiableSortedMap(new TreeMap<>(properties));
    }

    /**
     * {@return a definition whose id is assigned when it is added to a schema}
     *
     * @param properties further table properties, which are stored for the CQL layer
     */
    public static TableDefinition of(
            TableMetadata metadata,
            List<ColumnDefinition> columns,
            List<IndexDefinition> indexes,
            SortedMap<String, String> properties) {
        return new TableDefinition(UNASSIGNED_ID, metadata, columns, indexes, properties);
    }

    static Name nameOf(TableId table) {
        return new Name(table.keyspace(), KIND, table.table());
    }

    @Override
    public Name name() {
        return nameOf(metadata.id());
    }

    /** Returns a copy whose ids are derived from the table name and the definition version that created the table. */
    TableDefinition withIdsForVersion(int version) {
        var text = metadata.id() + " " + version;
        return withIds(
                UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)),
                new TableId.Incarnation(version, /* truncations= */ 0));
    }

    /** Returns a copy with the ids of the definition that it replaces. */
    TableDefinition withIdsOf(TableDefinition before) {
        return withIds(before.id, before.incarnation());
    }

    TableDefinition truncate() {
        var current = incarnation();
        return withIds(id, new TableId.Incarnation(current.created(), current.truncations() + 1));
    }

    /**
     * Returns a copy whose ids include the tag, which identifies the metadata log entry that created or truncated the
     * table. A truncated table keeps its CQL id.
     */
    TableDefinition withTag(int tag) {
        var current = incarnation();
        var uuid = current.truncations() > 0
                ? id
                : UUID.nameUUIDFromBytes((id + " " + tag).getBytes(StandardCharsets.UTF_8));
        return withIds(uuid, new TableId.Incarnation(current.created(), current.truncations(), tag));
    }

    /** Returns whether the table was just created or truncated. A table from the configuration never gets a tag. */
    boolean lacksTag() {
        return incarnation().tag() == 0 && !metadata.id().isInitial();
    }

    TableId.Incarnation incarnation() {
        return metadata.id().incarnation();
    }

    private TableDefinition withIds(UUID uuid, TableId.Incarnation incarnation) {
        var newMetadata = new TableMetadata(
                metadata.id().withIncarnation(incarnation),
                metadata.comparator(),
                metadata.subcomparator(),
                metadata.indexed(),
                metadata.options());
        return new TableDefinition(uuid, newMetadata, columns, indexes, properties);
    }
}
