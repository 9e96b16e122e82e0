package io.ringsim.spi;

import akka.actor.typed.ActorRef;
import io.ringsim.data.TableId;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The store's messages for snapshots, like {@code nodetool snapshot}. A snapshot consists of hard links to the SSTables
 * of some tables, and a manifest with their schema.
 *
 * <p>A {@link Spec} says what a snapshot is to contain. A {@link Manifest} adds the files that the snapshot does
 * contain, and a {@link Stored} adds the directory in which it lies.
 */
public interface Snapshots {
    /**
     * The name prefix that is reserved for the snapshots that a node takes automatically before a drop or truncation.
     */
    String AUTOMATIC_PREFIX = "auto-";

    /** The reply to a {@link Take} that selects no table. */
    Maintenance.Failed NO_TABLE = new Maintenance.Failed("no table is selected");

    /** A command that the store answers with exactly one reply. */
    sealed interface Command extends LocalStore.Extension permits Take, Clear, Find, Verify, Import {
        ActorRef<? super Maintenance.Failed> replyTo();
    }

    /**
     * Takes a snapshot: flushes the tables and creates hard links to their SSTables. Replies with the total size of the
     * SSTables, or with {@link #NO_TABLE} if no table is selected.
     *
     * @param spec the name of the snapshot, and the tables of the schema that it contains
     * @param isSelected selects among the size-only tables, which model an amount of data without storing rows. Those
     *     tables are not in the schema, so {@code spec} cannot list them
     * @param ttl the time after which the node deletes the snapshot, or zero to keep it
     */
    record Take(Spec spec, Predicate<TableId> isSelected, Duration ttl, ActorRef<? super Maintenance.Result> replyTo)
            implements Command {}

    /** Deletes a snapshot. Writes nothing, so it also succeeds on a full disk. */
    record Clear(String name, ActorRef<? super Maintenance.Result> replyTo) implements Command {}

    /**
     * Searches for complete snapshots.
     *
     * @param root a directory of the host to search at any depth; if empty, the node's own snapshots are searched
     */
    record Find(Optional<Path> root, ActorRef<? super SearchOutcome> replyTo) implements Command {}

    sealed interface SearchOutcome permits Found, Maintenance.Failed {}

    /**
     * The result of a search.
     *
     * @param snapshots the snapshots, ordered by directory
     * @param problems one message for each corrupt manifest. A search below {@link Find#root} also reports each
     *     directory that has SSTables but no manifest
     */
    record Found(List<Stored> snapshots, List<String> problems) implements SearchOutcome {
        public Found {
            snapshots = List.copyOf(snapshots);
            problems = List.copyOf(problems);
        }
    }

    /** Reads all SSTables of the snapshots, and fails at the first file that is missing or corrupt. */
    record Verify(List<Stored> snapshots, ActorRef<? super Maintenance.Result> replyTo) implements Command {}

    /**
     * Copies ranges of a snapshot into the live tables of this node, as a stream session from a peer would.
     *
     * @param plan a unique name for the copy
     */
    record Import(
            String plan,
            NodeId self,
            Stored snapshot,
            List<KeyspaceRanges> ranges,
            ActorRef<? super Maintenance.Result> replyTo)
            implements Command {
        public Import {
            ranges = List.copyOf(ranges);
        }
    }

    /**
     * The specification of a snapshot: its name, its node, and the tables and ranges that it covers.
     *
     * @param partitioner the name of the ring's partitioner
     * @param schema the tables, with their keyspaces and user-defined types, and without roles
     * @param ranges the ranges that the node replicates. The node's SSTables can also hold outdated data of other
     *     ranges, which would bring back deleted rows if it were loaded
     */
    record Spec(String name, NodeId node, String partitioner, Schema schema, List<KeyspaceRanges> ranges) {
        public Spec {
            ranges = List.copyOf(ranges);
        }

        /** Returns the specification of a snapshot of the selected tables of a schema. */
        public static Spec of(String name, NodeId node, TokenRing ring, Schema schema, Predicate<TableId> isSelected) {
            var selectedSchema = schema.restrictTo(isSelected);
            var keyspaces = selectedSchema.keyspaces().stream()
                    .map(KeyspaceDefinition::keyspace)
                    .toList();
            return new Spec(
                    name,
                    node,
                    ring.partitioner().name(),
                    selectedSchema,
                    KeyspaceRanges.replicatedBy(keyspaces, ring, node));
        }

        /**
         * Returns the specification of the snapshot that is taken before a table is dropped or truncated. The snapshot
         * has the same name on all nodes, such as {@code auto-shop-notes-1.0}. The suffix consists of the schema
         * version at which the table was created (0 for a table from the configuration), and the number of earlier
         * truncations.
         */
        public static Spec automatic(NodeId node, TokenRing ring, Schema schema, TableId table) {
            var incarnation = table.incarnation();
            var name = AUTOMATIC_PREFIX + table.keyspace() + "-" + table.table() + "-" + incarnation.created() + "."
                    + incarnation.truncations();
            return of(name, node, ring, schema, table::equals);
        }

        /** Returns the parts of the ranges of a keyspace that the snapshot covers. */
        public List<TokenRange> coveredRanges(String keyspace, List<TokenRange> requestedRanges) {
            return ranges.stream()
                    .filter(keyspaceRanges -> keyspaceRanges.keyspace().equals(keyspace))
                    .flatMap(keyspaceRanges -> keyspaceRanges.ranges().stream())
                    .flatMap(ownedRange ->
                            requestedRanges.stream().flatMap(range -> ownedRange.intersection(range).stream()))
                    .toList();
        }
    }

    /**
     * The SSTables of one table in a snapshot.
     *
     * @param generations the generation number of each SSTable, which identifies its files
     * @param bytes the total size of the SSTables
     * @param oldCopies the parts of the SSTables that do not belong to the snapshot, because their data is outdated
     */
    record TableFiles(TableId table, List<Long> generations, long bytes, List<OldCopy> oldCopies) {
        public TableFiles {
            generations = List.copyOf(generations);
        }

        /**
         * Creates a value without old copies. The codec uses this constructor to read a manifest that lacks that field.
         */
        public TableFiles(TableId table, List<Long> generations, long bytes) {
            this(table, generations, bytes, List.of());
        }
    }

    /**
     * The ranges in which one SSTable holds outdated data, which the store has {@linkplain Maintenance.SetAside set
     * aside}.
     *
     * @param generation the generation number of the SSTable
     */
    record OldCopy(long generation, List<TokenRange> ranges) {}

    /**
     * The stored description of a complete snapshot.
     *
     * @param createdMillis the time of the snapshot, in milliseconds since the epoch
     * @param ttl the time after which the node deletes the snapshot, or zero to keep it
     * @param tables the files of each table of {@code spec}, except the tables that were dropped or truncated while the
     *     snapshot was being taken
     */
    record Manifest(Spec spec, long createdMillis, Duration ttl, List<TableFiles> tables) {
        public Manifest {
            tables = List.copyOf(tables);
        }

        /** Returns the time after which the node deletes the snapshot, or empty if it never does. */
        public Optional<Instant> expiryTime() {
            return ttl.isZero()
                    ? Optional.empty()
                    : Optional.of(Instant.ofEpochMilli(createdMillis).plus(ttl));
        }

        public long bytes() {
            return tables.stream().mapToLong(TableFiles::bytes).sum();
        }
    }

    /**
     * A complete snapshot and its location on disk.
     *
     * @param root the directory of the host below which the snapshot was found; empty for one of the node's own
     *     snapshots
     * @param directory the snapshot's directory, relative to {@code root}, or to the node's directory if there is no
     *     root
     */
    record Stored(Optional<Path> root, String directory, Manifest manifest) {
        public Spec spec() {
            return manifest.spec();
        }

        /** Returns a copy that lists only the selected tables. */
        public Stored restrictedTo(Predicate<TableId> isSelected) {
            var tables = manifest.tables().stream()
                    .filter(files -> isSelected.test(files.table()))
                    .toList();
            return new Stored(root, directory, new Manifest(spec(), manifest.createdMillis(), manifest.ttl(), tables));
        }
    }
}
