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

    /** The factor by which ownership that Owns does not confirm may be wrong. */
    private static final double UNCONFIRMED = 1.35;

    private final ImportedRing reported;
    private final ClusterFiles files;
    private final List<Keyspace> keyspaces;
    private final Optional<TokenEstimate> estimate;
    private final ImportedRing ring;
    private final TokenRing tokens;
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
        tokens = ring.view().ring();
        tokenOrigin().ifPresent(assumptions::add);
    }

    private OptionalInt allocationFactor(boolean byDefault) {
        Optional<NodeConfig> config = files.config();
        boolean allocates = config.map(yaml -> !yaml.hasRandomTokens()
                        && (byDefault || !yaml.topology().allocationKeyspace().isEmpty()))
                .orElse(byDefault);
        return allocates
                ? OptionalInt.of(config.map(yaml -> yaml.topology().allocationFactor())
                        .orElse(OptionalInt.empty())
                        .orElse(CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR))
                : OptionalInt.empty();
    }

    private List<Keyspace> inferKeyspaces(List<String> selected) {
        List<String> knownKeyspaces = files.keyspaceNames();
        List<String> defaultNames = knownKeyspaces.isEmpty() ? List.of(DEFAULT_KEYSPACE) : knownKeyspaces;
        var inferred = new ArrayList<Keyspace>();
        for (String name : new LinkedHashSet<>(selected.isEmpty() ? defaultNames : selected)) {
            files.keyspace(name)
                    .or(() -> inferReplication().map(strategy -> new Keyspace(name, strategy)))
                    .ifPresent(inferred::add);
        }
        return List.copyOf(inferred);
    }

    private Optional<ReplicationStrategy> inferReplication() {
        if (reported.described().isPresent()) {
            return reported.described().get().strategyOn(reported.view().ring());
        }
        boolean isDoubtful = ReportedOwnership.mayBeOfSystemKeyspace(reported);
        var shown = ReportedOwnership.replication(reported).filter(any -> !isDoubtful);
        var strategy = shown.isPresent() || (reported.hasTokens() && !isDoubtful)
                ? shown
                : Optional.of(ReportedOwnership.usual(reported));
        strategy.ifPresent(chosen -> assumptions.add(ReportedOwnership.describe(chosen)
                + (chosen instanceof SimpleStrategy ? " with SimpleStrategy" : "")
                + (shown.isPresent()
                        ? " (from Owns)"
                        : " (a guess, because Owns does not show it: use --replication)")));
        return strategy;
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
        return estimate.map(estimated -> estimated.describe(tokens));
    }

    /** Returns true if the input listed the tokens. */
    public boolean hasRealTokens() {
        return estimate.isEmpty();
    }

    /** Returns true if the ring's ownership of the keyspace is real rather than an artefact of estimated tokens. */
    public boolean knowsOwnership(Keyspace keyspace) {
        return estimate.map(estimated -> estimated.reflects(keyspace.replication()))
                        .orElse(true)
                || tokens.ownership(keyspace.replication()).values().stream()
                        .allMatch(share -> Math.abs(share - Math.rint(share)) < 1e-9);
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
        return files.tables(tokens, keyspaces, reported.loads());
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
        return allAssumptions;
    }

    /** Returns sentences about inputs that contradict each other. */
    public List<String> warnings() {
        var warnings = new ArrayList<>(files.warnings());
        var shown = ReportedOwnership.replication(reported);
        boolean isExplained =
                keyspaces.stream().anyMatch(keyspace -> ReportedOwnership.explains(keyspace.replication(), reported));
        if (!isExplained && ReportedOwnership.mayBeOfSystemKeyspace(reported)) {
            warnings.add("The cluster is empty and the command names no keyspace, so Owns may describe a system"
                    + " keyspace. Provide the output of nodetool " + (reported.hasTokens() ? "ring" : "status")
                    + " KEYSPACE.");
        } else if (shown.isPresent() && !isExplained && !keyspaces.isEmpty()) {
            Keyspace first = keyspaces.get(0);
            warnings.add("The replication of " + first.name() + " (" + spelled(first.replication())
                    + ") contradicts Owns, which shows " + spelled(shown.get())
                    + ". The former is used. Check it, unless nodetool showed another keyspace or an earlier state.");
        } else if (shown.isEmpty() && !isExplained && reported.hasOwns() && !ReportedOwnership.isPrimary(reported)) {
            warnings.add("Owns adds up to " + Amounts.percentage(ReportedOwnership.sum(reported.members()))
                    + " and fits no replication of these nodes. Check that no row is missing.");
        }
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
        // With several keyspaces, the expected load depends on their sizes.
        boolean isExact =
                keyspaces.stream().map(Keyspace::replication).distinct().count() == 1
                        && knowsOwnership(keyspaces.get(0));
        warnings.addAll(LoadCheck.warnings(
                tokens,
                keyspaces,
                reported.loads(),
                isExact ? estimate.map(TokenEstimate::uncertainty).orElse(1.0) : UNCONFIRMED));
        return warnings;
    }

    private static String spelled(ReplicationStrategy strategy) {
        String factors = ReportedOwnership.describe(strategy);
        var named = ConsistencyLevel.datacenters(strategy);
        return factors + (named.size() == 1 && strategy.options().size() == 1 ? " in " + named.firstKey() : "")
                + " with " + strategy.name();
    }

    static final String LIST_FILES = "ls -l DATA_DIRECTORY/*/*/*-Data.db";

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
        if (files.disks().isEmpty()) {
            unknowns.add(Unknown.FREE_SPACE);
        }
        if (tables.stream().anyMatch(table -> table.compaction().isEmpty())) {
            unknowns.add(Unknown.COMPACTION);
        }
        if (!files.hasTableSizes()) {
            unknowns.add(Unknown.TABLE_SIZES);
        }
        if (!tokens.nodes().stream().allMatch(files.listings()::hasFilesOf)) {
            unknowns.add(Unknown.SSTABLE_SIZES);
        }
        if (!tokens.nodes().stream().allMatch(files.listings()::hasSnapshotsOf)) {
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
