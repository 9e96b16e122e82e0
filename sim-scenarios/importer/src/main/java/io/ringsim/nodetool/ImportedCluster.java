package io.ringsim.nodetool;

import io.ringsim.balance.LoadCheck;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/** A real cluster as far as pasted text describes it, with the assumptions that fill the gaps. */
public final class ImportedCluster {
    /** The name of the keyspace if no input names one. */
    public static final String DEFAULT_KEYSPACE = "ks";

    /** The factor by which the computed ownership may be wrong if nodetool's Owns column does not confirm it. */
    private static final double UNCONFIRMED_UNCERTAINTY = 1.35;

    private static final double SHARE_TOLERANCE = 1e-9;

    /** The command that lists the data files of a node. */
    static final String LIST_FILES = "ls -l DATA_DIRECTORY/*/*/*-Data.db";

    /** The ring as the input shows it. Unlike {@link #ring}, it may lack tokens. */
    private final ImportedRing reported;

    private final ClusterFiles files;
    private final List<Keyspace> keyspaces;
    private final Optional<TokenEstimate> estimate;
    private final ImportedRing ring;
    private final TokenRing tokenRing;
    private final Set<String> assumptions = new LinkedHashSet<>();

    /**
     * The user's choices.
     *
     * @param names the selected keyspaces, or an empty list for all
     * @param keyspaces keyspaces with explicit replication, which replace those of the files
     * @param allocatesTokens whether the Cassandra version allocates tokens by default
     */
    public record Choices(List<String> names, List<Keyspace> keyspaces, boolean allocatesTokens, long seed) {}

    /**
     * Combines a ring with the supplementary files.
     *
     * @param file the name of the ring's file, for error messages
     * @throws BadInputException if the ring has no member, or a selected keyspace is unknown
     */
    public ImportedCluster(String file, ImportedRing reported, ClusterFiles files, Choices choices) {
        if (reported.members().isEmpty()) {
            throw BadInputException.in(file, "lists only joining nodes", "run nodetool on a node that has joined");
        }
        List<String> knownKeyspaces = files.keyspaceNames();
        for (String name : choices.names) {
            if (!knownKeyspaces.isEmpty() && !knownKeyspaces.contains(name)) {
                throw BadInputException.in(
                        "--keyspace", "the files have no keyspace " + name, Suggestion.remedy(name, knownKeyspaces));
            }
        }
        this.reported = reported;
        this.files = files;
        keyspaces = choices.keyspaces.isEmpty() ? inferKeyspaces(choices.names) : List.copyOf(choices.keyspaces);
        estimate = reported.hasTokens()
                ? Optional.empty()
                : Optional.of(
                        new TokenEstimate(file, reported, allocationFactor(choices.allocatesTokens), choices.seed));
        ring = estimate.map(estimated -> estimated.sample(0)).orElse(reported);
        tokenRing = ring.view().ring();
        tokenOrigin().ifPresent(assumptions::add);
    }

    /** Returns the replication factor for which tokens are allocated, or empty if they are random. */
    private OptionalInt allocationFactor(boolean allocatesByDefault) {
        int defaultFactor = CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR;
        if (files.config().isEmpty()) {
            return allocatesByDefault ? OptionalInt.of(defaultFactor) : OptionalInt.empty();
        }
        NodeConfig config = files.config().get();
        boolean hasAllocator =
                allocatesByDefault || !config.topology().allocationKeyspace().isEmpty();
        return hasAllocator && !config.hasRandomTokens()
                ? OptionalInt.of(config.topology().allocationFactor().orElse(defaultFactor))
                : OptionalInt.empty();
    }

    /**
     * Returns the selected keyspaces, or all known ones if none is selected. A keyspace that the schema does not define
     * gets its replication from {@link #assumeReplication}, and is left out if that finds none.
     */
    private List<Keyspace> inferKeyspaces(List<String> selected) {
        List<String> knownKeyspaces = files.keyspaceNames();
        List<String> defaultNames = knownKeyspaces.isEmpty() ? List.of(DEFAULT_KEYSPACE) : knownKeyspaces;
        var inferred = new ArrayList<Keyspace>();
        for (String name : new LinkedHashSet<>(selected.isEmpty() ? defaultNames : selected)) {
            files.keyspace(name)
                    .or(() -> assumeReplication().map(strategy -> new Keyspace(name, strategy)))
                    .ifPresent(inferred::add);
        }
        return List.copyOf(inferred);
    }

    /** Infers the replication from describering or Owns, and records in {@link #assumptions} what it had to assume. */
    private Optional<ReplicationStrategy> assumeReplication() {
        if (reported.described().isPresent()) {
            return reported.described().get().strategyOn(reported.view().ring());
        }
        boolean mayBeOfSystemKeyspace = ReportedOwnership.mayBeOfSystemKeyspace(reported);
        var fromOwns = ReportedOwnership.replication(reported).filter(any -> !mayBeOfSystemKeyspace);
        // The replication is guessed only if the tokens are unknown, or if Owns may describe a system keyspace.
        boolean needsNoGuess = reported.hasTokens() && !mayBeOfSystemKeyspace;
        if (fromOwns.isEmpty() && needsNoGuess) {
            return Optional.empty();
        }
        ReplicationStrategy strategy = fromOwns.orElseGet(() -> ReportedOwnership.defaultReplication(reported));
        String origin =
                fromOwns.isPresent() ? " (from Owns)" : " (a guess, because Owns does not show it: use --replication)";
        assumptions.add(ReportedOwnership.describe(strategy)
                + (strategy instanceof SimpleStrategy ? " with SimpleStrategy" : "")
                + origin);
        return Optional.of(strategy);
    }

    /** Returns the ring with its real tokens, or else with the most likely tokens. */
    public ImportedRing ring() {
        return ring;
    }

    /** Returns further rings that are consistent with the input. The list is empty if the tokens are known or replayed. */
    public List<ImportedRing> alternatives() {
        return estimate.map(estimated -> IntStream.range(1, estimated.samples())
                        .mapToObj(estimated::sample)
                        .toList())
                .orElse(List.of());
    }

    /** Returns whether there are any {@link #alternatives}, without computing them. */
    public boolean hasAlternatives() {
        return estimate.isPresent() && estimate.get().samples() > 1;
    }

    /** Returns a phrase that says how the tokens were estimated, or empty if the input listed them. */
    public Optional<String> tokenOrigin() {
        return estimate.map(estimated -> estimated.describe(tokenRing));
    }

    /** Returns true if the input listed the tokens. */
    public boolean hasRealTokens() {
        return estimate.isEmpty();
    }

    /** Returns true if the ring's ownership of the keyspace is real rather than an artefact of estimated tokens. */
    public boolean knowsOwnership(Keyspace keyspace) {
        if (estimate.isEmpty() || estimate.get().reflects(keyspace.replication())) {
            return true;
        }
        // If each node owns all or nothing, the tokens do not matter.
        return tokenRing.ownership(keyspace.replication()).values().stream()
                .allMatch(share -> Math.abs(share - Math.rint(share)) < SHARE_TOLERANCE);
    }

    public ClusterFiles files() {
        return files;
    }

    /** Returns the application keyspaces. The list is empty if the input has tokens but does not show replication. */
    public List<Keyspace> keyspaces() {
        return keyspaces;
    }

    /** Returns the tables of all keyspaces, with each member's load divided among them. */
    public List<ClusterTable> tables() {
        return files.tables(tokenRing, keyspaces, reported.loads());
    }

    /** Returns phrases that say what was assumed about replication, tokens and sizes. */
    public List<String> assumptions() {
        var allAssumptions = new ArrayList<>(assumptions);
        var unknown = reported.members().stream()
                .filter(node -> node.load().isEmpty())
                .map(ImportedNode::node)
                .toList();
        if (!unknown.isEmpty() && !reported.loads().isEmpty()) {
            allAssumptions.add(
                    "the load of " + LoadCheck.names(unknown) + " is unknown and was estimated from ownership");
        }
        int tables = tables().size();
        if (tables > 1 && !files.hasTableSizes()) {
            allAssumptions.add("each node's load is split evenly over "
                    + (keyspaces.size() > 1 ? keyspaces.size() + " keyspaces" : tables + " tables"));
        }
        var ignored = tables().stream()
                .flatMap(table -> table.options().ignored().stream())
                .distinct()
                .toList();
        if (!ignored.isEmpty()) {
            allAssumptions.add(
                    "these compaction options of the schema are not modelled: " + String.join(", ", ignored));
        }
        return allAssumptions;
    }

    /** Returns sentences about inputs that contradict each other. */
    public List<String> warnings() {
        var warnings = new ArrayList<>(files.warnings());
        files.contradictions()
                .forEach(found -> warnings.add("The inputs contradict each other: " + found.description()
                        + ". Provide outputs of the same cluster and time."));
        addOwnsWarning(warnings);
        addTableSizeWarnings(warnings);
        warnings.addAll(LoadCheck.warnings(tokenRing, keyspaces, reported.loads(), ownershipUncertainty()));
        return warnings;
    }

    /** Adds a warning if the replication of no keyspace explains the Owns column. */
    private void addOwnsWarning(List<String> warnings) {
        var fromOwns = ReportedOwnership.replication(reported);
        if (keyspaces.stream().anyMatch(keyspace -> ReportedOwnership.explains(keyspace.replication(), reported))) {
            return;
        }
        if (ReportedOwnership.mayBeOfSystemKeyspace(reported)) {
            warnings.add("The cluster is empty and the command names no keyspace, so Owns may describe a system"
                    + " keyspace. Provide the output of nodetool " + (reported.hasTokens() ? "ring" : "status")
                    + " KEYSPACE.");
        } else if (fromOwns.isPresent() && !keyspaces.isEmpty()) {
            Keyspace first = keyspaces.get(0);
            warnings.add("The replication of " + first.name() + " (" + describeInFull(first.replication())
                    + ") contradicts Owns, which shows " + describeInFull(fromOwns.get())
                    + ". The former is used. Check it, unless nodetool showed another keyspace or an earlier state.");
        } else if (fromOwns.isEmpty() && reported.hasOwns() && !ReportedOwnership.isPrimary(reported)) {
            warnings.add("Owns adds up to " + Amounts.percentage(ReportedOwnership.sum(reported.members()))
                    + " and fits no replication of these nodes. Check that no row is missing.");
        }
    }

    /** Adds warnings if the known table sizes omit tables, or explain too little of the load. */
    private void addTableSizeWarnings(List<String> warnings) {
        List<TableId> unsized = tables().stream()
                .map(ClusterTable::id)
                .filter(files::lacksSizeOf)
                .toList();
        if (!unsized.isEmpty()) {
            warnings.add("tablestats omits " + Amounts.count(unsized.size(), "table") + ", such as " + unsized.get(0)
                    + ". Omitted tables are treated as empty.");
        }
        long leastLoad = reported.loads().values().stream().min(Long::compare).orElse(0L);
        if (files.hasTableSizes() && files.listedBytes() < leastLoad / 2) {
            warnings.add(
                    (files.listings().totals().isEmpty() ? "tablestats lists " : "The listed files have ")
                            + Amounts.bytes(files.listedBytes()) + ", but every node holds at least "
                            + Amounts.bytes(leastLoad)
                            + ". The listed tables are scaled up to the load. Run nodetool tablestats without arguments, or list all data files.");
        }
    }

    private double ownershipUncertainty() {
        // With several keyspaces, the expected load depends on their sizes.
        boolean isExact =
                keyspaces.stream().map(Keyspace::replication).distinct().count() == 1
                        && knowsOwnership(keyspaces.get(0));
        return isExact ? estimate.map(TokenEstimate::uncertainty).orElse(1.0) : UNCONFIRMED_UNCERTAINTY;
    }

    private static String describeInFull(ReplicationStrategy strategy) {
        String factors = ReportedOwnership.describe(strategy);
        var named = ConsistencyLevel.datacenters(strategy);
        return factors + (named.size() == 1 && strategy.options().size() == 1 ? " in " + named.firstKey() : "")
                + " with " + strategy.name();
    }

    /** A property of the cluster that no input shows. {@link #toString} also names the option and the command that supply it. */
    public enum Unknown {
        REPLICATION("replication (--replication)"),
        LOADS("loads (--with status.txt): nodetool status"),
        FREE_SPACE("free space (--with df.txt): df -h"),
        COMPACTION("compaction (--with schema.cql): cqlsh -e 'DESCRIBE SCHEMA'"),
        TABLE_SIZES("table sizes (--with tablestats.txt): nodetool tablestats"),
        SSTABLE_SIZES("SSTable sizes of each node (--with files.txt): " + LIST_FILES),
        SNAPSHOTS("snapshots, which were not checked on every node (--with snapshots.txt): nodetool listsnapshots"),
        ROWS("rows of wide partitions, assumed small (rows_per_partition: in a scenario): sstablemetadata"),
        SNITCH("the snitch (--with cassandra.yaml): the file of a node of this ring"),
        THROUGHPUT("throughput limits (--with cassandra.yaml)");

        private final String text;

        Unknown(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    public List<Unknown> unknowns() {
        var unknowns = new ArrayList<Unknown>();
        List<ClusterTable> tables = tables();
        if (keyspaces.isEmpty()) {
            unknowns.add(Unknown.REPLICATION);
        }
        if (reported.loads().isEmpty()) {
            unknowns.add(Unknown.LOADS);
        }
        if (!files.disks().keySet().containsAll(tokenRing.nodes())) {
            unknowns.add(Unknown.FREE_SPACE);
        }
        if (tables.stream().anyMatch(table -> table.compaction().isEmpty())) {
            unknowns.add(Unknown.COMPACTION);
        }
        if (!files.hasTableSizes()) {
            unknowns.add(Unknown.TABLE_SIZES);
        }
        if (!tokenRing.nodes().stream().allMatch(files.listings()::hasFilesOf)) {
            unknowns.add(Unknown.SSTABLE_SIZES);
        }
        if (!tokenRing.nodes().stream().allMatch(files.listings()::hasSnapshotsOf)) {
            unknowns.add(Unknown.SNAPSHOTS);
        }
        if (tables.stream().anyMatch(ClusterTable::hasWidePartitions)) {
            unknowns.add(Unknown.ROWS);
        }
        if (files.config().isEmpty()) {
            unknowns.add(Unknown.THROUGHPUT);
        }
        return unknowns;
    }
}
