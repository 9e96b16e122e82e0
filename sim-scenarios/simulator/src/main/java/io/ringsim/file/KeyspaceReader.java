package io.ringsim.file;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.TableTraffic;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads {@code keyspaces:}. A table either has real rows, or is a size-only table, of which the simulation models only
 * the number of bytes on each node.
 */
final class KeyspaceReader {

    private static final int MAX_ROWS = 1_000_000;
    private static final int MAX_SSTABLES = 1_000;
    private static final long MAX_TABLE_BYTES = 1L << 30;
    private static final String OTHERS = "others";
    private static final String IMPORTED = "imported";

    private final ScenarioSymbols symbols;
    private final Map<NodeId, Long> importedLoads;
    /** Whether a table has taken the imported loads with {@code data_per_node: imported}. Only one table may do so. */
    private boolean hasAssignedLoads;

    /**
     * Creates a reader for the keyspaces of a ring that has already been read.
     *
     * @param importedLoads the load in bytes that each node of an imported ring reported
     */
    KeyspaceReader(ScenarioSymbols symbols, Map<NodeId, Long> importedLoads) {
        this.symbols = symbols;
        this.importedLoads = importedLoads;
    }

    List<KeyspaceSpec> read(Keys keys) {
        var keyspaces = new ArrayList<KeyspaceSpec>();
        keys.forEach((name, value) -> {
            var keyspaceKeys = Keys.of(value, "keyspaces." + name, symbols.problems());
            if (keyspaceKeys.isPresent() && Names.KEYSPACE.check(name, keys.placeOf(name), symbols.problems())) {
                readKeyspace(name, keyspaceKeys.get()).ifPresent(keyspaces::add);
            }
        });
        return keyspaces;
    }

    private Optional<KeyspaceSpec> readKeyspace(String name, Keys keys) {
        Optional<KeyspaceSpec.Replication> replication = new ReplicationReader(symbols).read(keys);
        var tables = new ArrayList<KeyspaceSpec.Table>();
        var rowTables = new ArrayList<KeyspaceSpec.RowTable>();
        keys.map("tables")
                .ifPresent(map -> map.forEach((tableName, value) -> {
                    var tableKeys = Keys.of(value, map.path() + "." + tableName, symbols.problems());
                    if (tableKeys.isEmpty()
                            || !Names.TABLE.check(tableName, map.placeOf(tableName), symbols.problems())) {
                        return;
                    }
                    if (hasRows(tableKeys.get())) {
                        rejectSizeOnlyKeys(tableKeys.get());
                        readRowTable(tableName, tableKeys.get()).ifPresent(rowTables::add);
                    } else {
                        readSizedTable(tableName, tableKeys.get(), replication).ifPresent(tables::add);
                    }
                }));
        keys.finish();
        return replication.map(validReplication -> new KeyspaceSpec(name, validReplication, tables, rowTables));
    }

    /** Returns whether a table has rows rather than only a size. */
    private static boolean hasRows(Keys keys) {
        if (keys.has("rows")) {
            return true;
        }
        boolean hasSize = keys.has("data_per_node") || keys.has("data");
        return !hasSize && keys.has("row");
    }

    private static void rejectSizeOnlyKeys(Keys keys) {
        var sizeOnlyKeys = new ArrayList<>(
                List.of("data_per_node", "data", "needs_cleanup", "reads", "writes", "consistency", "dc"));
        sizeOnlyKeys.addAll(TableFileKeys.names());
        sizeOnlyKeys.remove("sstables");
        for (var key : keys.presentKeys(sizeOnlyKeys)) {
            keys.error(
                    key,
                    key + " applies only to size-only tables, but this table has rows",
                    "move it to a second table that has data_per_node, or remove it");
        }
    }

    private TableTraffic readTraffic(Keys keys) {
        var noTraffic = TableTraffic.NONE;
        if (!keys.has("reads") && !keys.has("writes")) {
            for (var key : keys.presentKeys(List.of("row", "consistency", "dc"))) {
                keys.error(
                        key,
                        key + " has no effect on a size-only table without traffic",
                        "add reads: or writes:, or remove the key");
            }
        }
        return new TableTraffic(
                RequestRates.read(keys, "reads").orElse(noTraffic.reads()),
                RequestRates.read(keys, "writes").orElse(noTraffic.writes()),
                keys.read("row", RequestRates::parseRowBytes).orElse(noTraffic.rowBytes()),
                keys.read("consistency", KeyspaceReader::parseLevel).orElse(noTraffic.level()),
                keys.read("dc", symbols::requireDatacenter));
    }

    private static ConsistencyLevel parseLevel(String text) {
        var names = Stream.of(ConsistencyLevel.values())
                .filter(level -> !level.isSerial() && level != ConsistencyLevel.ANY)
                .map(Enum::name)
                .toList();
        return Suggestion.findSameWord(text, names)
                .map(ConsistencyLevel::valueOf)
                .orElseThrow(() -> new MalformedTextException(
                        "'" + text + "' is not a consistency level for reads and writes",
                        Suggestion.remedy(text, names)));
    }

    private Optional<KeyspaceSpec.RowTable> readRowTable(String name, Keys keys) {
        Optional<Integer> rowCount = keys.require("rows", "use rows: 20k, the number of rows in the table")
                ? keys.read("rows", text -> Units.count(text, 1, MAX_ROWS))
                : Optional.empty();
        Optional<Integer> bytes = keys.require("row", "use row: 1KiB, the size of each row")
                ? keys.read("row", RequestRates::parseRowBytes)
                : Optional.empty();
        int sstables = keys.read("sstables", text -> Units.count(text, 1, MAX_SSTABLES))
                .orElse(RingDesign.RowTable.DEFAULT_SSTABLES);
        keys.finish();
        if (rowCount.isEmpty() || bytes.isEmpty()) {
            return Optional.empty();
        }
        long tableBytes = (long) rowCount.get() * bytes.get();
        if (tableBytes > MAX_TABLE_BYTES) {
            keys.error(
                    "rows",
                    Units.formatSize(tableBytes) + " of rows is too much for a simulation, which keeps rows in memory",
                    "use at most " + Units.formatSize(MAX_TABLE_BYTES)
                            + ", and put the rest into a second table with data_per_node:");
            return Optional.empty();
        }
        return Optional.of(new KeyspaceSpec.RowTable(name, rowCount.get(), bytes.get(), sstables));
    }

    private Optional<KeyspaceSpec.Table> readSizedTable(
            String name, Keys keys, Optional<KeyspaceSpec.Replication> replication) {
        Optional<Yaml> dataPerNode = keys.value("data_per_node");
        Optional<Long> totalBytes = keys.read("data", Units::size);
        if (dataPerNode.isPresent() && keys.has("data")) {
            keys.error(
                    "data",
                    "data and data_per_node cannot be used together",
                    "remove one of them, or set an inherited one to null");
        } else if (!keys.has("data") && keys.findMisspelled(List.of("data")).isEmpty()) {
            keys.require("data_per_node", "use data_per_node: 420GiB, data: 1TiB in total, or rows: 20k and row: 1KiB");
        }

        var traffic = readTraffic(keys);
        boolean needsCleanup = keys.read("needs_cleanup", Units::flag).orElse(false);
        var sizedTable = dataPerNode
                .flatMap(value -> readDataPerNode(name, value))
                .or(() -> totalBytes.flatMap(
                        bytes -> replication.map(validReplication -> tableOfTotalSize(name, bytes, validReplication))));
        // If the size is invalid, an empty table stands in, so that the errors of the other keys are still reported.
        var table = new TableFileKeys(keys, symbols)
                .read(sizedTable.orElse(new KeyspaceSpec.Table(name, /* dataPerNode= */ 0, new TreeMap<>())));
        keys.finish();
        return sizedTable.map(any -> table.withTraffic(traffic).withNeedsCleanup(needsCleanup));
    }

    /** Converts the total size of a table, before replication, into the mean load of the nodes that replicate it. */
    private KeyspaceSpec.Table tableOfTotalSize(String name, long bytes, KeyspaceSpec.Replication replication) {
        var strategy = Replications.toStrategy(replication);
        long replicatingNodeCount = symbols.ring().nodes().stream()
                .filter(node -> !Replications.isPerDatacenter(strategy)
                        || strategy.replicationFactor(node.location().datacenter()) > 0)
                .count();
        double share =
                (double) Replications.replicaCount(strategy, symbols.ring().nodeCounts())
                        / Math.max(1, replicatingNodeCount);
        return new KeyspaceSpec.Table(name, Math.round(bytes * share), new TreeMap<>());
    }

    private Optional<KeyspaceSpec.Table> readDataPerNode(String name, Yaml value) {
        if (value instanceof Yaml.Scalar scalar && scalar.text().equals(IMPORTED)) {
            return readImportedLoads(name, value);
        }
        if (value instanceof Yaml.Scalar) {
            return Keys.read(value, "data_per_node", Units::size, symbols.problems())
                    .map(bytes -> new KeyspaceSpec.Table(name, bytes, new TreeMap<>()));
        }
        return Keys.of(value, "data_per_node", symbols.problems()).map(keys -> readSizesByNode(name, keys));
    }

    private KeyspaceSpec.Table readSizesByNode(String name, Keys keys) {
        long defaultBytes = keys.read(OTHERS, Units::size).orElse(0L);
        var exceptions = new TreeMap<NodeId, Long>();
        keys.forEach((node, size) -> {
            if (node.equals(OTHERS)) {
                return;
            }
            Optional<NodeId> id = symbols.resolveNode(Scalars.string(size.place(), node), "node");
            Optional<Long> bytes = Keys.read(size, node, Units::size, symbols.problems());
            if (id.isPresent() && bytes.isPresent()) {
                exceptions.put(id.get(), bytes.get());
            }
        });
        return new KeyspaceSpec.Table(name, defaultBytes, exceptions);
    }

    private Optional<KeyspaceSpec.Table> readImportedLoads(String name, Yaml value) {
        if (importedLoads.isEmpty() || hasAssignedLoads) {
            symbols.problems()
                    .error(
                            value.place(),
                            hasAssignedLoads ? "another table already uses the imported load" : "no load was imported",
                            hasAssignedLoads ? "give this table a size" : "import nodetool_status, or give a size");
            return Optional.empty();
        }
        hasAssignedLoads = true;
        return Optional.of(new KeyspaceSpec.Table(name, /* dataPerNode= */ 0, new TreeMap<>(importedLoads)));
    }
}
