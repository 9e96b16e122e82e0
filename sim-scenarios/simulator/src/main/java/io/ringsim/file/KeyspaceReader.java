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
    private boolean loadsUsed;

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
                .flatMap(spec -> keyspace(name, spec))
                .ifPresent(keyspaces::add));
        return keyspaces;
    }

    private Optional<KeyspaceSpec> keyspace(String name, Keys keys) {
        Optional<KeyspaceSpec.Replication> replication = replication(keys);
        var tables = new ArrayList<KeyspaceSpec.Table>();
        var rowTables = new ArrayList<KeyspaceSpec.RowTable>();
        keys.map("tables")
                .ifPresent(map ->
                        map.forEach((table, value) -> Keys.of(value, map.path() + "." + table, symbols.problems())
                                .filter(any -> Names.TABLE.check(table, map.placeOf(table), symbols.problems()))
                                .ifPresent(spec -> {
                                    if (hasRows(spec)) {
                                        rows(table, spec).ifPresent(rowTables::add);
                                    } else {
                                        table(table, spec, replication).ifPresent(tables::add);
                                    }
                                })));
        keys.finish();
        return replication.map(checked -> new KeyspaceSpec(name, checked, tables, rowTables));
    }

    private Optional<KeyspaceSpec.Replication> replication(Keys keys) {
        if (symbols.isDrawn(ConfigurationGenerator.REPLICATION)) {
            return Optional.of(Replications.parse("SimpleStrategy:1", symbols.datacenters()));
        }
        keys.require("replication", "use replication: { class: SimpleStrategy, replication_factor: 3 }");
        Optional<Keys> map = keys.map("replication");
        if (map.isEmpty() || !map.get().require("class", "use class: SimpleStrategy or NetworkTopologyStrategy")) {
            return Optional.empty();
        }
        Optional<String> className = map.get()
                .text("class")
                .map(text -> Suggestion.sameWord(text, USUAL_STRATEGIES).orElse(text));
        map.get().present(symbols.datacenters());
        map.get().has(Replications.FACTOR);
        var misspelled = map.get().misspelled(List.of(Replications.FACTOR));
        if (misspelled.isPresent()
                && className.filter(USUAL_STRATEGIES::contains).isPresent()) {
            map.get().reportUnknown(misspelled.get(), List.of(Replications.FACTOR));
            return Optional.empty();
        }
        var options = new TreeMap<String, String>();
        map.get().forEach((option, value) -> {
            if (!option.equals("class")) {
                Keys.text(value, option, symbols.problems()).ifPresent(text -> options.put(option, text));
            }
        });
        if (className.isEmpty()) {
            return Optional.empty();
        }
        // As in Cassandra, replication_factor does not apply to a datacenter that has no nodes yet.
        var datacenters = symbols.ring().datacenters().stream()
                .filter(dc -> !dc.nodes().isEmpty() || options.containsKey(dc.name()))
                .map(RingSpec.Datacenter::name)
                .toList();
        try {
            KeyspaceSpec.Replication checked = Replications.checked(className.get(), options, datacenters);
            checkFactors(map.get(), Replications.strategy(checked), checked.options());
            return Optional.of(checked);
        } catch (InvalidPluginOptionsException invalid) {
            PluginSyntax.report(invalid, map.get());
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            keys.error("replication", String.valueOf(invalid.getMessage()), "");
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
                tooMany(keys, Replications.FACTOR, strategy.replicationFactor(), "the ring", nodes);
            }
            return;
        }
        for (RingSpec.Datacenter datacenter : datacenters) {
            int factor = Integer.parseInt(
                    options.getOrDefault(datacenter.name(), "0").strip());
            if (factor > datacenter.nodes().size()) {
                String key = keys.has(datacenter.name()) ? datacenter.name() : Replications.FACTOR;
                tooMany(keys, key, factor, datacenter.name(), datacenter.nodes().size());
            }
        }
    }

    private static void tooMany(Keys keys, String key, int factor, String where, int nodes) {
        keys.error(
                key,
                factor + " replicas, but " + where + " has " + nodes + " node" + (nodes == 1 ? "" : "s"),
                nodes == 0
                        ? "add the replicas with a step do: alter, once nodes have joined"
                        : "lower the replication factor or add nodes");
    }

    /** Returns whether a table has rows rather than only a size. Reports the keys that do not fit a table with rows. */
    private static boolean hasRows(Keys keys) {
        if (!keys.has("rows") && (keys.has("data_per_node") || keys.has("data") || !keys.has("row"))) {
            return false;
        }
        var ofSizes =
                new ArrayList<>(List.of("data_per_node", "data", "needs_cleanup", "reads", "writes", "consistency"));
        ofSizes.addAll(TableFileKeys.names());
        for (var size : keys.present(ofSizes)) {
            keys.error(
                    size,
                    size + " applies only to size-only tables, but this table has rows",
                    "move it to a second table that has data_per_node, or remove it");
        }
        return true;
    }

    private static TableTraffic traffic(Keys keys) {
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
                keys.read("consistency", KeyspaceReader::level).orElse(none.level()));
    }

    private static ConsistencyLevel level(String text) {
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

    private Optional<KeyspaceSpec.RowTable> rows(String name, Keys keys) {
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

    private Optional<KeyspaceSpec.Table> table(String name, Keys keys, Optional<KeyspaceSpec.Replication> replication) {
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
        var traffic = traffic(keys);
        boolean needsCleanup = keys.read("needs_cleanup", Units::flag).orElse(false);
        var sized = data.flatMap(value -> sized(name, value))
                .or(() -> total.flatMap(bytes -> replication.map(copies -> divided(name, bytes, copies))));
        var table =
                new TableFileKeys(keys, symbols).read(sized.orElse(new KeyspaceSpec.Table(name, 0, new TreeMap<>())));
        keys.finish();
        return sized.map(any -> table.withTraffic(traffic).withNeedsCleanup(needsCleanup));
    }

    /** Returns a table with the mean load of the initial members that replicate it. */
    private KeyspaceSpec.Table divided(String name, long bytes, KeyspaceSpec.Replication replication) {
        var strategy = Replications.strategy(replication);
        long replicas = symbols.ring().nodes().stream()
                .filter(node -> !Replications.isPerDatacenter(strategy)
                        || strategy.replicationFactor(node.location().datacenter()) > 0)
                .count();
        double share = Math.min(1, (double) strategy.replicationFactor() / Math.max(1, replicas));
        return new KeyspaceSpec.Table(name, Math.round(bytes * share), new TreeMap<>());
    }

    private Optional<KeyspaceSpec.Table> sized(String name, Yaml value) {
        if (value instanceof Yaml.Scalar scalar && scalar.text().equals(IMPORTED)) {
            return imported(name, value);
        }
        if (value instanceof Yaml.Scalar) {
            return Keys.read(value, "data_per_node", Units::size, symbols.problems())
                    .map(bytes -> new KeyspaceSpec.Table(name, bytes, new TreeMap<>()));
        }
        return Keys.of(value, "data_per_node", symbols.problems()).map(keys -> {
            long others = keys.read(OTHERS, Units::size).orElse(0L);
            var exceptions = new TreeMap<NodeId, Long>();
            keys.forEach((node, size) -> {
                if (!node.equals(OTHERS)) {
                    var text = new Yaml.Scalar(size.place(), node, false, false, false);
                    Optional<NodeId> id = symbols.node(text, "node");
                    Optional<Long> bytes = Keys.read(size, node, Units::size, symbols.problems());
                    if (id.isPresent() && bytes.isPresent()) {
                        exceptions.put(id.get(), bytes.get());
                    }
                }
            });
            return new KeyspaceSpec.Table(name, others, exceptions);
        });
    }

    private Optional<KeyspaceSpec.Table> imported(String name, Yaml value) {
        if (loads.isEmpty() || loadsUsed) {
            symbols.problems()
                    .error(
                            value.place(),
                            loadsUsed ? "another table already uses the imported load" : "no load was imported",
                            loadsUsed ? "give this table a size" : "import nodetool_status, or give a size");
            return Optional.empty();
        }
        loadsUsed = true;
        return Optional.of(new KeyspaceSpec.Table(name, 0, new TreeMap<>(loads)));
    }
}
