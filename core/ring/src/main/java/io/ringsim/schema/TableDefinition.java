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
    private static final UUID NONE = new UUID(0, 0);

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
        return new TableDefinition(NONE, metadata, columns, indexes, properties);
    }

    static Name named(TableId table) {
        return new Name(table.keyspace(), KIND, table.table());
    }

    @Override
    public Name name() {
        return named(metadata.id());
    }

    /** Returns a copy whose ids are derived from the table name and the definition version that created the table. */
    TableDefinition createdBy(int version) {
        var text = metadata.id() + " " + version;
        return identifiedBy(
                UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)), new TableId.Incarnation(version, 0));
    }

    /** Returns a copy with the ids of the definition that it replaces. */
    TableDefinition replacing(TableDefinition before) {
        return identifiedBy(before.id, before.incarnation());
    }

    TableDefinition truncated() {
        var last = incarnation();
        return identifiedBy(id, new TableId.Incarnation(last.created(), last.truncations() + 1));
    }

    /** Returns a copy whose ids include the tag, if the incarnation is new. A truncated table keeps its CQL id. */
    TableDefinition tagged(int tag) {
        var current = incarnation();
        if (current.tag() != 0 || metadata.id().isInitial()) {
            return this;
        }
        var uuid = current.truncations() > 0
                ? id
                : UUID.nameUUIDFromBytes((id + " " + tag).getBytes(StandardCharsets.UTF_8));
        return identifiedBy(uuid, new TableId.Incarnation(current.created(), current.truncations(), tag));
    }

    TableId.Incarnation incarnation() {
        return metadata.id().incarnation();
    }

    private TableDefinition identifiedBy(UUID uuid, TableId.Incarnation incarnation) {
        var stored = new TableMetadata(
                metadata.id().with(incarnation),
                metadata.comparator(),
                metadata.subcomparator(),
                metadata.indexed(),
                metadata.options());
        return new TableDefinition(uuid, stored, columns, indexes, properties);
    }
}
