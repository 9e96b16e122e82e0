package io.ringsim.schema;

import io.ringsim.ring.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The outcome of a schema change. The requester receives exactly one. Immutable. */
public sealed interface SchemaOutcome {
    /**
     * A majority of the voters accepted the change, and it was sent to every live node.
     *
     * @param now the schema after the change
     * @param late the nodes that did not apply the change before the timeout; they receive it later
     * @param warnings the nodes' warnings about the snapshots of dropped and truncated tables
     */
    record Changed(Schema now, SortedSet<NodeId> late, List<String> warnings) implements SchemaOutcome {
        /** Creates the outcome with immutable copies of the collections. */
        public Changed {
            late = Collections.unmodifiableSortedSet(new TreeSet<>(late));
            warnings = List.copyOf(warnings);
        }

        /** Creates an outcome without warnings. */
        public Changed(Schema now, SortedSet<NodeId> late) {
            this(now, late, List.of());
        }
    }

    /**
     * The change was not applied, because it was based on a schema that is no longer current.
     *
     * @param current the current schema, against which the change can be retried
     */
    record Outdated(Schema current) implements SchemaOutcome {}

    /** The change did not succeed. */
    sealed interface Failure extends SchemaOutcome {
        /** {@return what went wrong, and what to do about it} */
        String reason();

        /** {@return the voters whose disks have failed, as an unmodifiable list} */
        default List<NodeId> failedDisks() {
            return List.of();
        }

        /** {@return the voters that did not respond, as an unmodifiable list} */
        default List<NodeId> silent() {
            return List.of();
        }
    }

    /**
     * Too few voters responded, or could store their votes. The change was not applied, and never will be.
     *
     * @param required the size of a majority
     * @param alive the number of voters that responded
     * @param reason the voters that are missing or whose disks fail, and the remedy
     */
    record Unavailable(int required, int alive, String reason, List<NodeId> silent, List<NodeId> failedDisks)
            implements Failure {}

    /**
     * The change was proposed, but too few voters accepted it in time. It may still take effect.
     *
     * @param required the size of a majority
     * @param received the number of voters that accepted the change
     * @param reason a description of the timeout
     */
    record TimedOut(int required, int received, String reason, List<NodeId> silent, List<NodeId> failedDisks)
            implements Failure {}

    /** The reason why a node has not confirmed a progress barrier. An operation reports the cause of the same name. */
    enum Obstacle {
        NODE_DOWN,
        UNREACHABLE,
        CORRUPT_REPLICA,
        DISK_FULL,
        DISK_FAILED;

        /** {@return whether the node itself reports this obstacle, so that no link is at fault} */
        public boolean isReported() {
            return this != NODE_DOWN && this != UNREACHABLE;
        }
    }

    /** The nodes have not confirmed the progress barrier of a topology change, a repair or a rebuild. */
    record Unconfirmed(Obstacle obstacle, List<NodeId> nodes, String reason) implements Failure {}

    /** The change was rejected, and the schema is unchanged. */
    record Refused(String reason) implements Failure {}
}
