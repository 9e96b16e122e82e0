package io.ringsim.data;

import java.util.Optional;

/** The reason why a node did not serve a read or write. {@code toString} returns the message for the client. Immutable. */
public sealed interface Rejection {
    /**
     * The table was dropped or truncated, so the schema of the request's sender is out of date.
     *
     * @param table the incarnation that the request addressed
     */
    record ObsoleteTable(TableId table) implements Rejection {
        @Override
        public String toString() {
            return "table " + table + " was dropped or truncated";
        }
    }

    /** The ring changed while a coordinator ran a request. The coordinator starts it again, so no client receives this. */
    record ObsoleteRing() implements Rejection {
        @Override
        public String toString() {
            return "the ring changed during the request";
        }
    }

    /**
     * The coordinator has not joined the ring yet, or has left it. Another node can serve the request.
     *
     * @param node the name of the coordinator
     */
    record NotAMember(String node) implements Rejection {
        @Override
        public String toString() {
            return node + " is not a member of the ring";
        }
    }

    /**
     * The node has reached one of its memory limits. The request may succeed later, or on another node.
     *
     * @param message the message for the client
     */
    record Overloaded(String message) implements Rejection {
        @Override
        public String toString() {
            return message;
        }
    }

    /**
     * The rows of a partition read exceed the limit of a replica. A read with a lower row limit may succeed.
     *
     * @param rows the number of live rows that reached the limit
     * @param limit the limit in bytes
     * @param tombstones the number of tombstones among those rows
     * @param last the clustering up to which the replica can serve the read, in reading order; empty if it is unknown
     */
    record ReadTooLarge(int rows, long limit, int tombstones, Optional<Bytes> last) implements Rejection {
        @Override
        public String toString() {
            return "READ_SIZE: the read exceeds " + limit + " bytes after " + rows
                    + " live rows; read fewer rows at a time";
        }
    }

    /**
     * The write arrived so late that the replica may have purged a tombstone that deletes it. Repeating the same write
     * cannot succeed.
     *
     * @param ageSeconds the time since the write's coordinator received it, by the replica's clock
     */
    record WriteTooOld(TableId table, long ageSeconds) implements Rejection {
        @Override
        public String toString() {
            return "the write is " + ageSeconds + " s old, which is too old for gc_grace_seconds of " + table
                    + "; check the clocks of the nodes, or raise gc_grace_seconds";
        }
    }

    /**
     * A reason that no node handles specially, such as a disk error.
     *
     * @param message the message for the client
     */
    record Other(String message) implements Rejection {
        @Override
        public String toString() {
            return message;
        }
    }
}
