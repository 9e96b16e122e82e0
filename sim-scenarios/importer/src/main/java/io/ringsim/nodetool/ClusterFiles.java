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
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that supplement a ring: a schema, {@code cassandra.yaml}, and the outputs of tablestats, listsnapshots, ls,
 * df and version. {@link TableEstimate} derives the size of each table on each node from them.
 */
public final class ClusterFiles {
    private static final double STALE_LOAD_TOLERANCE = 1.25;

    /** Inputs that cannot all be true, with the input that would settle it. */
    public record Contradiction(String description, ImportedCluster.Unknown input) {}

    private final Map<String, Keyspace> keyspaces = new LinkedHashMap<>();
    /** The text of the CREATE and ALTER statements of each table. */
    private final SortedMap<TableId, String> statements = new TreeMap<>();

    private final SortedMap<TableId, TableStats> stats = new TreeMap<>();
    private final SortedMap<NodeId, DiskSpace> disks = new TreeMap<>();
    private final List<String> schemaKeyspaceNames = new ArrayList<>();
    private final List<String> summaries = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<Contradiction> contradictions = new ArrayList<>();
    private List<String> dataDirectories = List.of();
    private Optional<NodeConfig> config = Optional.empty();
    private boolean hasTablestats;
    private Optional<String> release = Optional.empty();

    private final FileListings listings;

    private ClusterFiles(ImportedRing ring) {
        this.listings =
                new FileListings(ring.nodes().stream().map(ImportedNode::node).toList());
    }

    /**
     * Detects the type of each file and reads it. A file may contain several outputs.
     *
     * @param ringSources the files from which the ring was read, for the other outputs in them
     * @param selected the keyspaces to read, or an empty list for all
     * @param settings the node settings to read from a cassandra.yaml: see {@link CassandraYaml#read}
     * @throws BadInputException with the errors of all files
     */
    public static ClusterFiles read(
            List<Source> ringSources,
            List<Source> sources,
            ImportedRing ring,
            List<String> selected,
            Map<String, Consumer<String>> settings) {
        var files = new ClusterFiles(ring);
        var problems = new Problems();
        var plain = new ArrayList<>(sources.stream().map(PastedOutput::unquote).toList());
        for (Source source : plain) {
            if (Collections.disjoint(InputFileType.allIn(source), InputFileType.SUPPLEMENTS)) {
                problems.error(
                        source,
                        "is " + InputFileType.of(source) + ", which --with does not read",
                        "provide a cassandra.yaml, or the output of DESCRIBE KEYSPACE, df, ls -l, or nodetool tablestats, listsnapshots, status or version");
            }
        }
        plain.addAll(0, ringSources.stream().map(PastedOutput::aroundRing).toList());
        for (Source source : plain) {
            try {
                files.add(source, ring, selected, settings);
            } catch (BadInputException invalid) {
                invalid.problems().forEach(problems::add);
            }
        }
        problems.throwIfAny();
        files.listings.stats().forEach((table, listed) -> files.stats.merge(table, listed, TableStats::withMaximaOf));
        files.requireFilesWithinLoads(ring);
        files.readDisks(plain.stream().filter(InputFileType.DF::isIn).toList(), ring);
        return files;
    }

    /** Reads the outputs of df. They come last, because cassandra.yaml selects the mounts. */
    private void readDisks(List<Source> sources, ImportedRing ring) {
        if (sources.isEmpty()) {
            return;
        }
        var free = DiskFree.read(
                sources, ring.nodes().stream().map(ImportedNode::node).toList(), dataDirectories);
        disks.putAll(free.disks());
        free.describeExcessLoad(ring.loads(), STALE_LOAD_TOLERANCE)
                .ifPresent(excess -> contradictions.add(new Contradiction(excess, ImportedCluster.Unknown.FREE_SPACE)));
        summaries.add(sources.stream().map(Source::name).collect(Collectors.joining(", ")) + ": " + free.summary());
    }

    private void requireFilesWithinLoads(ImportedRing ring) {
        long highest = ring.loads().values().stream().max(Long::compare).orElse(Long.MAX_VALUE);
        for (var listing : listings.totals().entrySet()) {
            Optional<NodeId> node = listing.getKey();
            long load = node.map(id -> ring.loads().get(id)).orElse(highest);
            requireWithin(
                    "the listing of " + node.map(NodeId::value).orElse("an unnamed node"), listing.getValue(), load);
        }
        stats.forEach((table, ofTable) ->
                requireWithin("the largest SSTable of " + table, ofTable.maxSSTableBytes(), highest));
        // The sum takes each table from the node that has the most of it.
        if (listedBytes() / 2 > highest) {
            contradictions.add(new Contradiction(
                    "the tables of one node have " + Amounts.bytes(listedBytes()) + ", but no load exceeds "
                            + Amounts.bytes(highest),
                    ImportedCluster.Unknown.TABLE_SIZES));
        }
    }

    /** Rejects files that exceed the load. There is a tolerance, because a load is gossiped only once a minute. */
    private static void requireWithin(String subject, long bytes, long load) {
        if (bytes > STALE_LOAD_TOLERANCE * load) {
            throw BadInputException.in(
                    "--with",
                    subject + " has " + Amounts.bytes(bytes) + ", but the load is at most " + Amounts.bytes(load),
                    "provide outputs of the same time, and put the ring's name of each node before its listing");
        }
    }

    /** Returns the other outputs in a file that describes a ring. */
    public static List<InputFileType> outputsAroundRing(Source source) {
        return InputFileType.allIn(PastedOutput.aroundRing(source));
    }

    FileListings listings() {
        return listings;
    }

    /** Reads every output that the file contains, except that of df, and records a summary of the file. */
    private void add(Source pasted, ImportedRing ring, List<String> selected, Map<String, Consumer<String>> settings) {
        var facts = new ArrayList<String>();
        IntPredicate isYaml = InputFileType.CASSANDRA_YAML.isIn(pasted) ? PastedOutput.yamlLines(pasted) : any -> false;
        if (InputFileType.CASSANDRA_YAML.isIn(pasted)) {
            facts.add(addConfig(PastedOutput.keepLines(pasted, isYaml), ring, settings));
        }
        // Other outputs can be valid YAML, so only the comments are left out, which may quote CQL.
        Source source = PastedOutput.keepLines(
                pasted,
                number -> !(isYaml.test(number) && pasted.line(number).strip().startsWith("#")));
        if (InputFileType.SCHEMA.isIn(source)) {
            facts.addAll(addSchema(source, ring, selected));
        }
        if (InputFileType.TABLESTATS.isIn(source)) {
            hasTablestats = true;
            var tables = TableStats.read(source);
            tables.forEach((id, table) -> stats.merge(id, table, TableStats::mergeLarger));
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
            summaries.add(source.name() + ": " + String.join("; ", facts));
        }
        for (InputFileType type : InputFileType.allIn(source)) {
            if (!InputFileType.SUPPLEMENTS.contains(type)) {
                warnings.add(source.name() + " also has " + type + ", which was not read.");
            }
        }
    }

    /** Reads a cassandra.yaml. Returns a phrase that says what was read. */
    private String addConfig(Source yaml, ImportedRing ring, Map<String, Consumer<String>> settings) {
        if (config.isPresent()) {
            throw BadInputException.in(
                    yaml.name(), "is a second cassandra.yaml", "provide one; it applies to every node");
        }

        config = Optional.of(CassandraYaml.read(yaml, settings, ring.datacenters()));
        dataDirectories = CassandraYaml.dataDirectories(yaml);
        String snitch = config.get().topology().snitch();
        ring.nodes().stream()
                .filter(node -> !node.fitsSnitch(snitch))
                .findFirst()
                .ifPresent(node -> contradictions.add(new Contradiction(
                        snitch + " of " + yaml.name() + " cannot put " + node.node() + " into " + node.location(),
                        ImportedCluster.Unknown.SNITCH)));
        return config.get().summary();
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
        schemaKeyspaceNames.addAll(schema.names());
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
                        Partitioner.forName(name), ring.nodes(), ring.described(), ring.style(), ring.warnings()))
                .orElse(ring);
    }

    /** Returns the version that runs, or else the one that an operator's resource asks for. */
    Optional<String> release() {
        return release.or(() -> config.map(NodeConfig::release).filter(version -> !version.isEmpty()));
    }

    /** Returns the data disk of each node that an output of df describes. */
    public SortedMap<NodeId, DiskSpace> disks() {
        return Collections.unmodifiableSortedMap(disks);
    }

    /** Returns one line per file that says what was read from it. */
    public List<String> summaries() {
        return List.copyOf(summaries);
    }

    public List<Contradiction> contradictions() {
        return List.copyOf(contradictions);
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
        return Stream.concat(schemaKeyspaceNames.stream(), tableIds().map(TableId::keyspace))
                .filter(name -> !DescribedSchema.isSystem(name))
                .distinct()
                .toList();
    }

    /** Returns whether a file is the output of tablestats. A listing of files gives table sizes too, but no compression. */
    public boolean hasTablestats() {
        return hasTablestats;
    }

    boolean hasTableSizes() {
        return stats.values().stream().anyMatch(table -> table.bytes() > 0);
    }

    /** Returns the tables that any file mentions. */
    Stream<TableId> tableIds() {
        return Stream.concat(statements.keySet().stream(), stats.keySet().stream())
                .distinct();
    }

    /** Returns the tables of the selected keyspaces, with each member's load divided among them. */
    List<ClusterTable> tables(TokenRing ring, List<Keyspace> selected, SortedMap<NodeId, Long> loads) {
        var tables = new ArrayList<ClusterTable>();
        new TableEstimate(this)
                .divideLoads(ring, selected, loads)
                .forEach((id, bytesByNode) -> tables.add(createTable(id, bytesByNode, selected)));
        return tables;
    }

    private ClusterTable createTable(TableId id, SortedMap<NodeId, Long> bytes, List<Keyspace> selected) {
        // A placeholder table gets the snapshots of all real tables of its keyspace. If there is only one keyspace,
        // the name of that keyspace may be a placeholder too, so the names are not compared.
        boolean isPlaceholder = !statements.containsKey(id) && !stats.containsKey(id);
        Predicate<TableId> standsFor =
                isPlaceholder ? real -> selected.size() == 1 || real.keyspace().equals(id.keyspace()) : id::equals;
        var files = new TreeMap<NodeId, InitialFiles>();
        bytes.forEach((node, load) -> files.put(
                node, listings.filesOf(node, id, standsFor, load, statsOf(id).snapshotBytes())));
        // The default applies when a table is created, so it says nothing about a table whose statement is unknown.
        String defaultCompaction = config.filter(any -> statements.containsKey(id))
                .map(yaml -> yaml.topology().defaultCompaction())
                .orElse("");
        var options = DescribedSchema.options(statements.getOrDefault(id, ""), defaultCompaction);
        return new ClusterTable(id, bytes, statsOf(id), options, files);
    }

    /** Returns the fraction of the listed bytes that belongs to the given tables. Requires {@link #hasTableSizes}. */
    double fractionOfListedBytes(Set<TableId> tables) {
        return bytesOf(tables) / bytesOf(stats.keySet());
    }

    /** Returns the bytes that tablestats lists for one node. */
    long listedBytes() {
        return Math.round(bytesOf(stats.keySet()));
    }

    boolean lacksSizeOf(TableId table) {
        return hasTableSizes() && !stats.containsKey(table);
    }

    TableStats statsOf(TableId id) {
        return stats.getOrDefault(id, TableStats.UNKNOWN);
    }

    private double bytesOf(Set<TableId> tables) {
        return tables.stream().mapToDouble(id -> statsOf(id).bytes()).sum();
    }
}
