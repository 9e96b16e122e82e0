package io.ringsim.file;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.plugin.InvalidPluginOptionsException;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.PluginSyntax;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.generate.ConfigurationGenerator;
import io.ringsim.setup.TableTraffic;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads {@code keyspaces:}. */
final class KeyspaceReader {

    private static final int MAX_ROWS = 1_000_000;
    private static final long MAX_TABLE_BYTES = 1L << 30;
    private static final List<String> USUAL_STRATEGIES = List.of("SimpleStrategy", "NetworkTopologyStrategy");
    private static final String OTHERS = "others";
    private static final String IMPORTED = "imported";

    private final ScenarioSymbols symbols;
    private final Map<NodeId, Long> loads;
    private boolean hasAssignedLoads;

    /**
     * Creates a reader for the keyspaces of a ring that has already been read.
     *
     * @param loads the load in bytes that each node of an imported ring reported
     */
    KeyspaceReader(ScenarioSymbols symbols, Map<NodeId, Long> loads) {
        this.symbols = symbols;
        this.loads = loads;
    }

    List<KeyspaceSpec> read(Keys keys) {
        var keyspaces = new ArrayList<KeyspaceSpec>();
        keys.forEach((name, value) -> Keys.of(value, "keyspaces." + name, symbols.problems())
                .filter(any -> Names.KEYSPACE.check(name, keys.placeOf(name), symbols.problems()))
                .flatMap(spec -> readKeyspace(name, spec))
                .ifPresent(keyspaces::add));
        return keyspaces;
    }

    private Optional<KeyspaceSpec> readKeyspace(String name, Keys keys) {
        Optional<KeyspaceSpec.Replication> replication = readReplication(keys);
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
        return replication.map(checked -> new KeyspaceSpec(name, checked, tables, rowTables));
    }

    private Optional<KeyspaceSpec.Replication> readReplication(Keys keys) {
        if (symbols.isDrawn(ConfigurationGenerator.REPLICATION)) {
            return Optional.of(Replications.parse("SimpleStrategy:1", symbols.datacenters()));
        }
        keys.require("replication", "use replication: { class: SimpleStrategy, replication_factor: 3 }");
        Keys map = keys.map("replication").orElse(null);
        if (map == null || !map.require("class", "use class: SimpleStrategy or NetworkTopologyStrategy")) {
            return Optional.empty();
        }
        Optional<String> className = map.text("class")
                .map(text -> Suggestion.sameWord(text, USUAL_STRATEGIES).orElse(text));

        // Asking for a key marks it as known, so that it is not taken for a misspelling.
        map.present(symbols.datacenters());
        map.has(Replications.FACTOR);
        var misspelledKey = map.misspelled(List.of(Replications.FACTOR));
        if (misspelledKey.isPresent()
                && className.filter(USUAL_STRATEGIES::contains).isPresent()) {
            map.reportUnknown(misspelledKey.get(), List.of(Replications.FACTOR));
            return Optional.empty();
        }

        var options = new TreeMap<String, String>();
        map.forEach((option, value) -> {
            if (!option.equals("class")) {
                Keys.text(value, option, symbols.problems()).ifPresent(text -> options.put(option, text));
            }
        });
        return className.flatMap(name -> validateReplication(keys, map, name, options));
    }

    private Optional<KeyspaceSpec.Replication> validateReplication(
            Keys keyspaceKeys, Keys replicationKeys, String className, SortedMap<String, String> options) {
        // As in Cassandra, replication_factor does not apply to a datacenter that has no nodes yet.
        var datacenters = symbols.ring().datacenters().stream()
                .filter(dc -> !dc.nodes().isEmpty() || options.containsKey(dc.name()))
                .map(RingSpec.Datacenter::name)
                .toList();
        try {
            KeyspaceSpec.Replication replication = Replications.checked(className, options, datacenters);
            checkFactors(replicationKeys, Replications.strategy(replication), replication.options());
            return Optional.of(replication);
        } catch (InvalidPluginOptionsException invalid) {
            PluginSyntax.report(invalid, replicationKeys);
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            keyspaceKeys.error("replication", String.valueOf(invalid.getMessage()), "");
            return Optional.empty();
        }
    }

    private void checkFactors(Keys keys, ReplicationStrategy strategy, SortedMap<String, String> options) {
        List<RingSpec.Datacenter> datacenters = symbols.ring().datacenters();
        if (symbols.ring().nodes().isEmpty()) {
            return;
        }
        if (!Replications.isPerDatacenter(strategy)) {
            int nodes = symbols.ring().nodes().size();
            if (strategy.replicationFactor() > nodes && options.containsKey(Replications.FACTOR)) {
                reportTooManyReplicas(keys, Replications.FACTOR, strategy.replicationFactor(), "the ring", nodes);
            }
            return;
        }
        for (RingSpec.Datacenter datacenter : datacenters) {
            int factor = Integer.parseInt(
                    options.getOrDefault(datacenter.name(), "0").strip());
            if (factor > datacenter.nodes().size()) {
                String key = keys.has(datacenter.name()) ? datacenter.name() : Replications.FACTOR;
                reportTooManyReplicas(
                        keys, key, factor, datacenter.name(), datacenter.nodes().size());
            }
        }
    }

    private static void reportTooManyReplicas(Keys keys, String key, int factor, String where, int nodes) {
        keys.error(
                key,
                factor + " replicas, but " + where + " has " + nodes + " node" + (nodes == 1 ? "" : "s"),
                nodes == 0
                        ? "add the replicas with a step do: alter, once nodes have joined"
                        : "lower the replication factor or add nodes");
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
        var sizeOnlyKeys =
                new ArrayList<>(List.of("data_per_node", "data", "needs_cleanup", "reads", "writes", "consistency"));
        sizeOnlyKeys.addAll(TableFileKeys.names());
        for (var key : keys.present(sizeOnlyKeys)) {
            keys.error(
                    key,
                    key + " applies only to size-only tables, but this table has rows",
                    "move it to a second table that has data_per_node, or remove it");
        }
    }

    private static TableTraffic readTraffic(Keys keys) {
        var none = TableTraffic.NONE;
        if (!keys.has("reads") && !keys.has("writes")) {
            for (var key : keys.present(List.of("row", "consistency"))) {
                keys.error(
                        key,
                        key + " has no effect on a size-only table without traffic",
                        "add reads: or writes:, or remove the key");
            }
        }
        return new TableTraffic(
                RequestRates.read(keys, "reads").orElse(none.reads()),
                RequestRates.read(keys, "writes").orElse(none.writes()),
                keys.read("row", RequestRates::rowBytes).orElse(none.rowBytes()),
                keys.read("consistency", KeyspaceReader::parseLevel).orElse(none.level()));
    }

    private static ConsistencyLevel parseLevel(String text) {
        var names = Stream.of(ConsistencyLevel.values())
                .filter(level -> !level.isSerial() && level != ConsistencyLevel.ANY)
                .map(Enum::name)
                .toList();
        return Suggestion.sameWord(text, names)
                .map(ConsistencyLevel::valueOf)
                .orElseThrow(() -> new MalformedTextException(
                        "'" + text + "' is not a consistency level for reads and writes",
                        Suggestion.remedy(text, names)));
    }

    private Optional<KeyspaceSpec.RowTable> readRowTable(String name, Keys keys) {
        Optional<Integer> rows = keys.require("rows", "use rows: 20k, the number of rows in the table")
                ? keys.read("rows", text -> Units.count(text, 1, MAX_ROWS))
                : Optional.empty();
        Optional<Integer> bytes = keys.require("row", "use row: 1KiB, the size of each row")
                ? keys.read("row", RequestRates::rowBytes)
                : Optional.empty();
        keys.finish();
        if (rows.isEmpty() || bytes.isEmpty()) {
            return Optional.empty();
        }
        long tableBytes = (long) rows.get() * bytes.get();
        if (tableBytes > MAX_TABLE_BYTES) {
            keys.error(
                    "rows",
                    Units.formatSize(tableBytes) + " of rows is too much for a simulation, which keeps rows in memory",
                    "use at most " + Units.formatSize(MAX_TABLE_BYTES)
                            + ", and put the rest into a second table with data_per_node:");
            return Optional.empty();
        }
        return Optional.of(new KeyspaceSpec.RowTable(name, rows.get(), bytes.get()));
    }

    private Optional<KeyspaceSpec.Table> readSizedTable(
            String name, Keys keys, Optional<KeyspaceSpec.Replication> replication) {
        Optional<Yaml> data = keys.value("data_per_node");
        Optional<Long> total = keys.read("data", Units::size);
        if (data.isPresent() && keys.has("data")) {
            keys.error(
                    "data",
                    "data and data_per_node cannot be used together",
                    "remove one of them, or set an inherited one to null");
        } else if (!keys.has("data") && keys.misspelled(List.of("data")).isEmpty()) {
            keys.require("data_per_node", "use data_per_node: 420GiB, data: 1TiB in total, or rows: 20k and row: 1KiB");
        }

        var traffic = readTraffic(keys);
        boolean needsCleanup = keys.read("needs_cleanup", Units::flag).orElse(false);
        var sizedTable = data.flatMap(value -> readDataPerNode(name, value))
                .or(() -> total.flatMap(bytes -> replication.map(copies -> tableOfTotalSize(name, bytes, copies))));
        var table = new TableFileKeys(keys, symbols)
                .read(sizedTable.orElse(new KeyspaceSpec.Table(name, 0, new TreeMap<>())));
        keys.finish();
        return sizedTable.map(any -> table.withTraffic(traffic).withNeedsCleanup(needsCleanup));
    }

    /** Returns a table with the mean load of the initial members that replicate it. */
    private KeyspaceSpec.Table tableOfTotalSize(String name, long bytes, KeyspaceSpec.Replication replication) {
        var strategy = Replications.strategy(replication);
        long replicas = symbols.ring().nodes().stream()
                .filter(node -> !Replications.isPerDatacenter(strategy)
                        || strategy.replicationFactor(node.location().datacenter()) > 0)
                .count();
        double share = Math.min(1, (double) strategy.replicationFactor() / Math.max(1, replicas));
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
            Optional<NodeId> id = symbols.node(new Yaml.Scalar(size.place(), node, false, false, false), "node");
            Optional<Long> bytes = Keys.read(size, node, Units::size, symbols.problems());
            if (id.isPresent() && bytes.isPresent()) {
                exceptions.put(id.get(), bytes.get());
            }
        });
        return new KeyspaceSpec.Table(name, defaultBytes, exceptions);
    }

    private Optional<KeyspaceSpec.Table> readImportedLoads(String name, Yaml value) {
        if (loads.isEmpty() || hasAssignedLoads) {
            symbols.problems()
                    .error(
                            value.place(),
                            hasAssignedLoads ? "another table already uses the imported load" : "no load was imported",
                            hasAssignedLoads ? "give this table a size" : "import nodetool_status, or give a size");
            return Optional.empty();
        }
        hasAssignedLoads = true;
        return Optional.of(new KeyspaceSpec.Table(name, 0, new TreeMap<>(loads)));
    }
}
