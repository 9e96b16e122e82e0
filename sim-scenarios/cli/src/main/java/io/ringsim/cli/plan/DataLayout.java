package io.ringsim.cli.plan;

import io.ringsim.balance.Topology;
import io.ringsim.cli.terminal.Arguments;
import io.ringsim.input.BadInputException;
import io.ringsim.plan.ImportedTables;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.Keyspace;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.storage.sized.Compaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;

/**
 * The size and the SSTable layout that the options of {@code plan} give to the tables.
 *
 * @param loads the values of {@code --load}: one for each keyspace, or none
 * @param sstableCount the value of {@code --sstables}, or 0
 * @param compaction the value of {@code --compaction}, or an empty string
 */
record DataLayout(List<String> loads, int sstableCount, String compaction) {
    private static final int MAX_SSTABLES = 100_000;

    /** Returns the selected keyspaces with this layout, followed by the system keyspaces. */
    List<KeyspaceSpec> keyspaces(LoadedRing loaded, Scenario scenario) {
        checkOptions(loaded);

        var specs = new LinkedHashMap<String, KeyspaceSpec>();
        for (Keyspace keyspace : loaded.keyspaces()) {
            var replication = new KeyspaceSpec.Replication(
                    keyspace.replication().name(), keyspace.replication().options());
            var declared = scenario.keyspaces().stream()
                    .filter(spec -> spec.name().equals(keyspace.name()))
                    .findFirst()
                    .orElse(new KeyspaceSpec(keyspace.name(), replication, List.of()));
            var tables = declared.tables();
            if (!loads.isEmpty()) {
                // The loads are in keyspace order, and each earlier keyspace has added one entry to specs.
                tables = withLoad(tables, Arguments.read("--load", loads.get(specs.size()), PlanOptions::parseSize));
            }
            specs.put(
                    declared.name(),
                    new KeyspaceSpec(
                            declared.name(),
                            loaded.scenario().isPresent() ? replication : declared.replication(),
                            tables.stream().map(this::withLayout).toList(),
                            declared.rowTables()));
        }

        for (var spec : scenario.keyspaces()) {
            if (Topology.isSystem(spec.name())) {
                specs.putIfAbsent(spec.name(), spec);
            }
        }
        return List.copyOf(specs.values());
    }

    private void checkOptions(LoadedRing loaded) {
        if (sstableCount != 0) {
            PlanCommand.requireRange("--sstables", sstableCount, MAX_SSTABLES);
        }
        boolean definesData = !loads.isEmpty() || sstableCount > 0;
        if (loaded.scenario().isPresent() && definesData) {
            throw BadInputException.in(
                    loads.isEmpty() ? "--sstables" : "--load",
                    "the scenario already defines its data",
                    "omit the option");
        }
        if (!loads.isEmpty() && loads.size() != loaded.keyspaces().size()) {
            throw BadInputException.in(
                    "--load",
                    loads.size() + " loads for " + loaded.keyspaces().size() + " keyspaces",
                    "use one --load per keyspace");
        }
    }

    /**
     * Returns the tables scaled so that their sizes add up to the given load. Each size is first increased by one byte,
     * so that the tables get equal shares if all of them are empty.
     */
    private static List<KeyspaceSpec.Table> withLoad(List<KeyspaceSpec.Table> tables, long meanBytesPerNode) {
        double scale = meanBytesPerNode
                / tables.stream()
                        .mapToDouble(table -> table.dataPerNode() + 1.0)
                        .sum();
        var scaled = new ArrayList<KeyspaceSpec.Table>();
        for (var table : tables) {
            long bytes = Math.round(scale * (table.dataPerNode() + 1));
            var shape = table.shape();
            long largest = Math.min(bytes, (long) Math.ceil(scale * shape.maxSSTableBytes()));
            scaled.add(table.withDataPerNode(bytes)
                    .withExceptions(new TreeMap<>())
                    .mapFiles(files -> files.mapSizes(size -> (long) Math.ceil(scale * size)))
                    .withShape(shape.withMaxSSTableBytes(largest)));
        }
        return scaled;
    }

    /**
     * Applies {@code --compaction} and {@code --sstables} to a table. The known SSTables of the table are discarded if
     * the options contradict them: if the number of SSTables is given, or if the table changes between a sharded and an
     * unsharded strategy. A count or a size of 0 in the shape means that the value is not given.
     */
    private KeyspaceSpec.Table withLayout(KeyspaceSpec.Table table) {
        var shape = table.shape();
        var strategy = compaction.isEmpty()
                ? shape.compaction()
                : Compaction.fromName(compaction)
                        .orElseThrow(() -> BadInputException.in(
                                "--compaction", "'" + compaction + "' is not known", "use STCS, TWCS, LCS or UCS"));
        boolean changesSharding = strategy.isSharded() != shape.compaction().isSharded();
        boolean setsSSTableCount = sstableCount > 0 && !strategy.isSharded();
        if (changesSharding || setsSSTableCount) {
            var replaced = shape.withCompaction(strategy)
                    .withSstables(strategy.isSharded() ? 0 : sstableCount)
                    .withShardBytes(0)
                    .withMaxSSTableBytes(sstableCount > 0 ? 0 : shape.maxSSTableBytes());
            return table.withShape(replaced).mapFiles(files -> files.withSSTables(List.of()));
        }
        return table.name().equals(ImportedTables.SMALL_TABLES)
                ? table
                : table.withShape(shape.withCompaction(strategy));
    }
}
