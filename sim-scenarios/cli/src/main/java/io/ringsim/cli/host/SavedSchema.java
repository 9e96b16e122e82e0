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
 * The schema that a node has saved in its record, as the source of the types for a dump. Cassandra instead repeats the types in
 * the serialization header of each SSTable.
 *
 * @param node the node's directory, or empty if it is unknown
 * @param warnings receives the reason whenever types are unknown
 */
record SavedSchema(Optional<Path> node, Consumer<String> warnings) {

    /** Returns the directory with the record of the node that owns the path, which may be in any data directory. */
    static Optional<Path> nodeAbove(Path path) throws IOException {
        for (var ancestor = path; ancestor != null; ancestor = ancestor.getParent()) {
            var node = isNode(ancestor)
                    ? Optional.of(ancestor)
                    : DataDirectories.firstOf(ancestor).filter(SavedSchema::isNode);
            if (node.isPresent()) {
                return node;
            }
        }
        return Optional.empty();
    }

    static boolean isNode(Path directory) {
        return Files.isRegularFile(directory.resolve(NodeRecordFile.NAME));
    }

    /** Returns the types of an SSTable in the named directory. A record that is unreadable does not prevent the dump. */
    DumpTypes typesOf(SSTableReader sstable, String directory) {
        var table = sstable.table();
        if (node.isEmpty()) {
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
            schema = new NodeRecordFile(RealDisk.at(node.get()), sstable.partitioner())
                    .read()
                    .metadata()
                    .schema();
        } catch (IOException unreadable) {
            return fallBackToHex(table, "cannot read the schema in " + node.get() + ": " + unreadable.getMessage());
        }
        var definition = schema.flatMap(saved -> saved.table(table.id()));
        if (definition.isEmpty()) {
            return fallBackToHex(table, "the schema in " + node.get() + " has no such table");
        }
        var saved = definition.get().metadata();
        if (!saved.comparator().equals(table.comparator()) || isOfOtherTable(directory, saved.id())) {
            return fallBackToHex(table, "the schema in " + node.get() + " has another table of that name");
        }
        // A configured column family has no types other than its comparators.
        return definition.get().columns().isEmpty()
                ? DumpTypes.ofComparators(table)
                : new CqlDumpTypes(
                        new SchemaCatalog(schema.orElseThrow(), sstable.partitioner()), definition.get(), warnings);
    }

    /** Returns true if the directory's name shows that its table was dropped, and the name used again. */
    private static boolean isOfOtherTable(String directory, TableId current) {
        var directoryTable = TableDirectories.parse(current.keyspace(), SchemaNames.unescaped(directory));
        return !directoryTable.isInitial()
                && directoryTable.table().equals(current.table())
                && !directoryTable.isSameTable(current);
    }

    private DumpTypes fallBackToHex(TableMetadata table, String reason) {
        warnings.accept(
                "the column types of " + table.id() + " are unknown, so keys and values are printed as hex: " + reason);
        return DumpTypes.ofComparators(table);
    }
}
