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
 * The store's messages for snapshots, like {@code nodetool snapshot}. A snapshot consists of hard links to the SSTables of
 * some tables, and a manifest with their schema.
 */
public interface Snapshots {
    /** The start of the names of automatic snapshots. No other snapshot may have it. */
    String AUTOMATIC_PREFIX = "auto-";

    /** The reply to a {@link Take} that selects no table. */
    Maintenance.Failed NO_TABLE = new Maintenance.Failed("no table is selected");

    /** A command that the store answers with exactly one reply. */
    sealed interface Command extends LocalStore.Extension permits Take, Clear, Find, Verify, Import {
        ActorRef<? super Maintenance.Failed> replyTo();
    }

    /**
     * Flushes the tables and links their SSTables. Replies with their size, or fails if no table is selected.
     *
     * @param isSelected selects the size-only tables, which are not in the schema
     * @param ttl zero means no expiry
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
     * @param problems one message for each corrupt manifest and, below a root, for each directory of SSTables without one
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
     * The subject of a snapshot.
     *
     * @param partitioner the name of the ring's partitioner
     * @param schema the tables, with their keyspaces and user-defined types, and without roles
     * @param ranges the ranges that the node replicates. Its SSTables can hold outdated copies of other ranges, which would
     *     bring back deleted rows if they were loaded
     */
    record Spec(String name, NodeId node, String partitioner, Schema schema, List<KeyspaceRanges> ranges) {
        public Spec {
            ranges = List.copyOf(ranges);
        }

        /** Returns the subject of a snapshot of the selected tables of a schema. */
        public static Spec of(String name, NodeId node, TokenRing ring, Schema schema, Predicate<TableId> isSelected) {
            var part = schema.restrictedTo(isSelected);
            var keyspaces =
                    part.keyspaces().stream().map(KeyspaceDefinition::keyspace).toList();
            return new Spec(name, node, ring.partitioner().name(), part, KeyspaceRanges.owned(keyspaces, ring, node));
        }

        /**
         * Returns the snapshot before a drop or truncation. It has the same name on all nodes, such as
         * {@code auto-shop-notes-1.0}. The suffix is the schema version at which the table was created (0 for a
         * configured table), and the number of earlier truncations.
         */
        public static Spec automatic(NodeId node, TokenRing ring, Schema schema, TableId table) {
            var incarnation = table.incarnation();
            var name = AUTOMATIC_PREFIX + table.keyspace() + "-" + table.table() + "-" + incarnation.created() + "."
                    + incarnation.truncations();
            return of(name, node, ring, schema, table::equals);
        }

        /** Returns the parts of the ranges of a keyspace that the snapshot covers. */
        public List<TokenRange> covered(String keyspace, List<TokenRange> wanted) {
            return ranges.stream()
                    .filter(keyspaceRanges -> keyspaceRanges.keyspace().equals(keyspace))
                    .flatMap(keyspaceRanges -> keyspaceRanges.ranges().stream())
                    .flatMap(ownedRange -> wanted.stream().flatMap(range -> ownedRange.intersection(range).stream()))
                    .toList();
        }
    }

    /**
     * The generations and the total size of the SSTables of one table.
     *
     * @param oldCopies the ranges that were set aside, and so do not belong to the snapshot
     */
    record TableFiles(TableId table, List<Long> generations, long bytes, List<OldCopy> oldCopies) {
        public TableFiles {
            generations = List.copyOf(generations);
        }

        /** The codec calls this for a manifest that was saved without the last field. */
        public TableFiles(TableId table, List<Long> generations, long bytes) {
            this(table, generations, bytes, List.of());
        }
    }

    /** The ranges in which the SSTable of a generation is an old copy. */
    record OldCopy(long generation, List<TokenRange> ranges) {}

    /**
     * The stored description of a complete snapshot.
     *
     * @param createdMillis the time of the snapshot, in milliseconds since the epoch
     * @param ttl the time to live, or zero
     * @param tables the tables of the schema, except those that were dropped or truncated meanwhile
     */
    record Manifest(Spec spec, long createdMillis, Duration ttl, List<TableFiles> tables) {
        public Manifest {
            tables = List.copyOf(tables);
        }

        /** Returns the time after which the node deletes the snapshot, or empty if it never does. */
        public Optional<Instant> expires() {
            return ttl.isZero()
                    ? Optional.empty()
                    : Optional.of(Instant.ofEpochMilli(createdMillis).plus(ttl));
        }

        public long bytes() {
            return tables.stream().mapToLong(TableFiles::bytes).sum();
        }
    }

    /**
     * A snapshot and its place.
     *
     * @param root as in {@link Find}
     * @param directory the snapshot's directory, relative to the root or to the node's directory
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
