package io.ringsim.cli.host;

import io.ringsim.cql.ddl.SchemaCatalog;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.host.disk.DataDirectories;
import io.ringsim.schema.Schema;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.disk.SchemaNames;
import io.ringsim.storage.dump.DumpTypes;
import io.ringsim.storage.engine.TableDirectories;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The schema that a node has saved in its {@link NodeRecordFile}, which provides the column types for a dump. Unlike
 * Cassandra, RingSim does not repeat the types in the serialization header of each SSTable.
 *
 * @param nodeDirectory the directory that contains the record file, or empty if it is unknown
 * @param warnings receives the reason whenever types are unknown
 */
record SavedSchema(Optional<Path> nodeDirectory, Consumer<String> warnings) {

    /**
     * Returns the directory with the record file of the node that owns the path. The path can be in any data directory
     * of the node, whereas the record file is only in the first one.
     */
    static Optional<Path> nodeAbove(Path path) throws IOException {
        for (var ancestor = path; ancestor != null; ancestor = ancestor.getParent()) {
            var nodeDirectory = isNode(ancestor)
                    ? Optional.of(ancestor)
                    : DataDirectories.firstOf(ancestor).filter(SavedSchema::isNode);
            if (nodeDirectory.isPresent()) {
                return nodeDirectory;
            }
        }
        return Optional.empty();
    }

    static boolean isNode(Path directory) {
        return Files.isRegularFile(directory.resolve(NodeRecordFile.NAME));
    }

    /**
     * Returns the types of an SSTable in the named table directory. If the schema is unreadable or does not describe
     * the table, warns and returns types that print keys and values as hex.
     */
    DumpTypes typesOf(SSTableReader sstable, String directory) {
        var table = sstable.table();
        if (nodeDirectory.isEmpty()) {
            return fallBackToHex(
                    table,
                    "no directory above the SSTable has a " + NodeRecordFile.NAME
                            + "; use --schema to name the node's directory in its first data directory");
        }
        if (table.id().table().contains(".")) {
            return fallBackToHex(table, "it is the hidden table of a secondary index");
        }
        Optional<Schema> schema;
        try {
            schema = new NodeRecordFile(RealDisk.at(nodeDirectory.get()), sstable.partitioner())
                    .read()
                    .metadata()
                    .schema();
        } catch (IOException unreadable) {
            return fallBackToHex(
                    table, "cannot read the schema in " + nodeDirectory.get() + ": " + unreadable.getMessage());
        }
        var definition = schema.flatMap(savedSchema -> savedSchema.table(table.id()));
        if (definition.isEmpty()) {
            return fallBackToHex(table, "the schema in " + nodeDirectory.get() + " has no such table");
        }
        var savedTable = definition.get().metadata();
        if (!savedTable.comparator().equals(table.comparator()) || isOfOtherTable(directory, savedTable.id())) {
            return fallBackToHex(table, "the schema in " + nodeDirectory.get() + " has another table of that name");
        }

        // A configured column family has no types other than its comparators.
        if (definition.get().columns().isEmpty()) {
            return DumpTypes.ofComparators(table);
        }
        var catalog = new SchemaCatalog(schema.orElseThrow(), sstable.partitioner());
        return new CqlDumpTypes(catalog, definition.get(), warnings);
    }

    /** Returns whether the directory belongs to a dropped table that had the same name as the current table. */
    private static boolean isOfOtherTable(String directory, TableId current) {
        var directoryTable = TableDirectories.parse(current.keyspace(), SchemaNames.unescape(directory));
        boolean hasSameName = directoryTable.table().equals(current.table());
        return !directoryTable.isInitial() && hasSameName && !directoryTable.isSameTable(current);
    }

    private DumpTypes fallBackToHex(TableMetadata table, String reason) {
        warnings.accept(
                "the column types of " + table.id() + " are unknown, so keys and values are printed as hex: " + reason);
        return DumpTypes.ofComparators(table);
    }
}
