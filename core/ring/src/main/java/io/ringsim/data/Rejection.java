package io.ringsim.data;

import org.apiguardian.api.API;

/** The reason why a node did not serve a read or write. {@code toString} returns the message for the client. Immutable. */
@API(status = API.Status.EXPERIMENTAL)
public sealed interface Rejection {
    /**
     * The table was dropped or truncated, so the schema of the request's sender is out of date.
     *
     * @param table the incarnation that the request addressed
     */
    @API(status = API.Status.EXPERIMENTAL)
    record ObsoleteTable(TableId table) implements Rejection {
        @Override
        public String toString() {
            return "table " + table + " was dropped or truncated";
        }
    }

    /** The ring changed while a coordinator ran a request. The coordinator starts it again, so no client receives this. */
    @API(status = API.Status.INTERNAL)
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
    @API(status = API.Status.EXPERIMENTAL)
    record NotAMember(String node) implements Rejection {
        @Override
        public String toString() {
            return node + " is not a member of the ring";
        }
    }

    /**
     * A reason that no node handles specially, such as a disk error.
     *
     * @param message the message for the client
     */
    @API(status = API.Status.EXPERIMENTAL)
    record Other(String message) implements Rejection {
        @Override
        public String toString() {
            return message;
        }
    }
}
