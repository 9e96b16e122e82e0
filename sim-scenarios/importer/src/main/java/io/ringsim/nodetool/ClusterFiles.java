package io.ringsim.nodetool;

import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.storage.sized.InitialFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that supplement a ring: schema, {@code cassandra.yaml}, and the outputs of tablestats, listsnapshots, ls, df and version. */
public final class ClusterFiles {
    private static final double STALE_LOAD = 1.25;
    private static final String DEFAULT_TABLE = "data";

    private final Map<String, Keyspace> keyspaces = new LinkedHashMap<>();
    private final SortedMap<TableId, String> statements = new TreeMap<>();
    private final SortedMap<TableId, TableStats> stats = new TreeMap<>();
    private final SortedMap<NodeId, DiskSpace> disks = new TreeMap<>();
    private final List<String> names = new ArrayList<>();
    private final List<String> taken = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private List<String> dataDirectories = List.of();
    private Optional<NodeConfig> config = Optional.empty();
    private Optional<String> release = Optional.empty();

    private final FileListings listings;

    private ClusterFiles(ImportedRing ring) {
        this.listings =
                new FileListings(ring.nodes().stream().map(ImportedNode::node).toList());
    }

    /**
     * Detects the type of each file and reads it. A file may contain several outputs.
     *
     * @param selected the keyspaces to read, or an empty list for all
     * @param settings the node settings to read from a cassandra.yaml: see {@link CassandraYaml#read}
     * @throws BadInputException with the errors of all files
     */
    public static ClusterFiles read(
            List<Source> sources, ImportedRing ring, List<String> selected, Map<String, Consumer<String>> settings) {
        var files = new ClusterFiles(ring);
        var problems = new Problems();
        List<Source> plain = sources.stream().map(PastedOutput::unquoted).toList();
        for (Source source : plain) {
            try {
                files.add(source, ring, selected, settings);
            } catch (BadInputException bad) {
                bad.problems().forEach(problems::add);
            }
        }
        problems.throwIfAny();
        files.listings.stats().forEach((table, listed) -> files.stats.merge(table, listed, TableStats::withMaximaOf));
        files.requireFilesWithinLoads(ring);
        List<Source> df = plain.stream().filter(InputFileType.DF::isIn).toList();
        if (!df.isEmpty()) {
            var free = DiskFree.read(
                    df, ring.nodes().stream().map(ImportedNode::node).toList(), files.dataDirectories);
            files.disks.putAll(free.disks());
            files.taken.add(df.stream().map(Source::name).collect(Collectors.joining(", ")) + ": " + free.summary());
        }
        return files;
    }

    private void requireFilesWithinLoads(ImportedRing ring) {
        long highest = ring.loads().values().stream().max(Long::compare).orElse(Long.MAX_VALUE);
        listings.totals()
                .forEach((node, bytes) -> requireWithin(
                        "the listing of " + node.map(NodeId::value).orElse("an unnamed node"),
                        bytes,
                        node.map(named -> ring.loads().get(named)).orElse(highest)));
        stats.forEach((table, ofTable) ->
                requireWithin("the largest SSTable of " + table, ofTable.maxSSTableBytes(), highest));
    }

    /** A load is gossiped once a minute, so it may be somewhat lower than the files. */
    private static void requireWithin(String subject, long bytes, long load) {
        if (bytes > STALE_LOAD * load) {
            throw BadInputException.in(
                    "--with",
                    subject + " has " + Amounts.bytes(bytes) + ", but the load is at most " + Amounts.bytes(load),
                    "provide outputs of the same time, and put the ring's name of each node before its listing");
        }
    }

    FileListings listings() {
        return listings;
    }

    private void add(Source source, ImportedRing ring, List<String> selected, Map<String, Consumer<String>> settings) {
        var facts = new ArrayList<String>();
        InputFileType type = InputFileType.of(source);
        if (type == InputFileType.CASSANDRA_YAML) {
            if (config.isPresent()) {
                throw BadInputException.in(
                        source.name(), "is a second cassandra.yaml", "provide one; it applies to every node");
            }
            config = Optional.of(CassandraYaml.read(PastedOutput.withoutCommands(source), settings));
            dataDirectories = CassandraYaml.dataDirectories(PastedOutput.withoutCommands(source));
            facts.add(config.get().summary());
        } else if (InputFileType.SCHEMA.isIn(source)) {
            facts.addAll(addSchema(source, ring, selected));
        }
        if (InputFileType.TABLESTATS.isIn(source)) {
            var tables = TableStats.read(source);
            tables.forEach((id, table) -> stats.merge(id, table, TableStats::larger));
            facts.add("relative sizes and SSTable counts of " + Amounts.count(tables.size(), "table"));
        }
        if (InputFileType.SNAPSHOTS.isIn(source)) {
            facts.add(listings.readSnapshots(source));
        }
        if (InputFileType.DATA_FILES.isIn(source)) {
            facts.add(listings.readFiles(source));
        }
        Matcher version = InputFileType.VERSION.matcher(source.text());
        if (version.find()) {
            release = Optional.of(version.group(1));
            facts.add("version " + version.group(1));
        }
        if (!facts.isEmpty()) {
            taken.add(source.name() + ": " + String.join("; ", facts));
        } else if (!InputFileType.DF.isIn(source)) {
            throw BadInputException.in(
                    source.name(),
                    "is " + type + ", which --with does not read",
                    type == InputFileType.NETSTATS
                            ? "use ringsim progress " + ShellWord.quoted(source.name())
                            : "provide a cassandra.yaml, or the output of DESCRIBE KEYSPACE, df, ls -l, or nodetool tablestats, listsnapshots, status or version");
        }
    }

    /** Adds the keyspaces and tables of a schema. Returns phrases that say what was read. */
    private List<String> addSchema(Source source, ImportedRing ring, List<String> selected) {
        var facts = new ArrayList<String>();
        var schema = DescribedSchema.read(
                source, ring.datacenters(), name -> selected.isEmpty() || selected.contains(name), warnings);
        for (Keyspace keyspace : schema.keyspaces()) {
            keyspaces.put(keyspace.name(), keyspace);
            facts.add("keyspace " + keyspace.name() + " with " + ReportedOwnership.describe(keyspace.replication()));
        }
        names.addAll(schema.names());
        statements.putAll(schema.tables());
        facts.add(
                schema.tables().isEmpty()
                        ? "no tables"
                        : "compaction of " + Amounts.count(schema.tables().size(), "table"));
        return facts;
    }

    public Optional<NodeConfig> config() {
        return config;
    }

    /**
     * Returns the ring with the partitioner of cassandra.yaml, unless its tokens already show the partitioner.
     *
     * @throws IllegalArgumentException if the partitioner is unknown
     */
    public ImportedRing withPartitioner(ImportedRing ring) {
        return config.map(NodeConfig::partitioner)
                .filter(name -> !name.isEmpty() && !ring.hasTokens())
                .map(name -> new ImportedRing(
                        Partitioner.named(name), ring.nodes(), ring.described(), ring.style(), ring.warnings()))
                .orElse(ring);
    }

    Optional<String> release() {
        return release;
    }

    /** Returns the data disk of every node, or an empty map without df. */
    public SortedMap<NodeId, DiskSpace> disks() {
        return Collections.unmodifiableSortedMap(disks);
    }

    /** Returns one line per file that says what was read from it. */
    public List<String> taken() {
        return List.copyOf(taken);
    }

    List<String> warnings() {
        return warnings;
    }

    /** Returns the replicated system keyspaces that the schema describes. */
    public List<Keyspace> systemKeyspaces() {
        return keyspaces.values().stream()
                .filter(keyspace -> DescribedSchema.isSystem(keyspace.name()))
                .toList();
    }

    Optional<Keyspace> keyspace(String name) {
        return Optional.ofNullable(keyspaces.get(name));
    }

    /** Returns the application keyspaces that any file mentions. */
    public List<String> keyspaceNames() {
        return Stream.concat(names.stream(), tableIds().map(TableId::keyspace))
                .filter(name -> !DescribedSchema.isSystem(name))
                .distinct()
                .toList();
    }

    boolean hasTableSizes() {
        return stats.values().stream().anyMatch(table -> table.bytes() > 0);
    }

    private Stream<TableId> tableIds() {
        return Stream.concat(statements.keySet().stream(), stats.keySet().stream())
                .distinct();
    }

    /**
     * Divides each member's load among the tables that it replicates: in the proportions of tablestats, or else evenly.
     * An unknown load is estimated from ownership.
     */
    List<ClusterTable> tables(TokenRing ring, List<Keyspace> selected, SortedMap<NodeId, Long> loads) {
        var weights = new LinkedHashMap<TableId, SortedMap<NodeId, Double>>();
        var totals = new TreeMap<NodeId, Double>();
        boolean isSized = hasTableSizes();
        for (Keyspace keyspace : selected) {
            var shares = ring.ownership(keyspace.replication());
            double mean = shares.values().stream()
                    .mapToDouble(share -> share)
                    .filter(share -> share > 0)
                    .average()
                    .orElse(1);
            List<TableId> named = tableIds()
                    .filter(id -> id.keyspace().equals(keyspace.name()))
                    .toList();
            for (TableId id : named.isEmpty() ? List.of(new TableId(keyspace.name(), DEFAULT_TABLE)) : named) {
                double size = isSized ? statsOf(id).bytes() : 1.0 / Math.max(1, named.size());
                var weight = new TreeMap<NodeId, Double>();
                shares.forEach((node, share) -> weight.put(node, size * share / mean));
                weight.forEach((node, part) -> totals.merge(node, part, Double::sum));
                weights.put(id, weight);
            }
        }
        double selectedPart = isSized ? bytesOf(weights.keySet()) / bytesOf(stats.keySet()) : 1;
        List<NodeId> measuredNodes = loads.keySet().stream()
                .filter(node -> totals.getOrDefault(node, 0.0) > 0)
                .toList();
        double measuredBytes = measuredNodes.stream()
                .mapToDouble(node -> loads.getOrDefault(node, 0L))
                .sum();
        double measuredWeight = measuredNodes.stream()
                .mapToDouble(node -> totals.getOrDefault(node, 0.0))
                .sum();
        double defaultScale = isSized ? 1 : 0;
        double typical = measuredNodes.isEmpty() ? defaultScale : selectedPart * measuredBytes / measuredWeight;
        var scales = new TreeMap<NodeId, Double>();
        measuredNodes.forEach(
                node -> scales.put(node, selectedPart * loads.getOrDefault(node, 0L) / totals.getOrDefault(node, 1.0)));
        var tables = new ArrayList<ClusterTable>();
        weights.forEach((id, weight) -> {
            var bytes = new TreeMap<NodeId, Long>();
            weight.forEach((node, part) -> bytes.put(node, Math.round(part * scales.getOrDefault(node, typical))));
            // The only keyspace may have a placeholder name too.
            boolean isPlaceholder = !statements.containsKey(id) && !stats.containsKey(id);
            Predicate<TableId> standsFor = isPlaceholder
                    ? real -> selected.size() == 1 || real.keyspace().equals(id.keyspace())
                    : id::equals;
            var files = new TreeMap<NodeId, InitialFiles>();
            bytes.forEach((node, load) -> files.put(
                    node, listings.of(node, id, standsFor, load, statsOf(id).snapshotBytes())));
            String defaultCompaction =
                    config.map(yaml -> yaml.topology().defaultCompaction()).orElse("");
            tables.add(new ClusterTable(
                    id,
                    bytes,
                    statsOf(id),
                    DescribedSchema.options(statements.getOrDefault(id, ""), defaultCompaction),
                    files));
        });
        return tables;
    }

    /** Returns the bytes that tablestats lists for one node. */
    long listedBytes() {
        return Math.round(bytesOf(stats.keySet()));
    }

    boolean lacksSizeOf(TableId table) {
        return hasTableSizes() && !stats.containsKey(table);
    }

    private TableStats statsOf(TableId id) {
        return stats.getOrDefault(id, TableStats.UNKNOWN);
    }

    private double bytesOf(Set<TableId> tables) {
        return tables.stream().mapToDouble(id -> statsOf(id).bytes()).sum();
    }
}
