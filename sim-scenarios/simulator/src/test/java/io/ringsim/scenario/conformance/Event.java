package io.ringsim.scenario.conformance;

/**
 * An action of the operator, or something that a node has logged, in a real or a simulated ring.
 *
 * @param time the seconds since an arbitrary origin
 * @param node the target of an action, or the node that logged
 * @param detail a peer or a text, as each kind describes; empty for the other kinds
 * @param amount bytes or rows; 0 for the other kinds
 */
record Event(double time, String node, Kind kind, String detail, long amount) {
    enum Kind {
        /** Starts a node that is not a member. The detail is empty, {@code in DC/RACK} or the node to replace. */
        JOIN,
        /** Starts a member again. */
        START,
        SIGKILL,
        SIGTERM,
        SIGSTOP,
        SIGCONT,
        /** The detail has the command and its arguments. */
        NODETOOL,
        /** The detail is a statement. */
        CQL,
        /** Starts to write an amount of distinct rows. */
        WRITE,
        START_CLIENTS,
        STOP_CLIENTS,
        /** Counts the node's rows of the table in the detail. */
        COUNT_ROWS,
        END,

        /** A joining node waits for ring information. */
        JOIN_BEGAN,
        /** An operation begins to sleep for the ring delay. */
        DELAY_BEGAN,
        DELAY_ENDED,
        COMPLETED,
        /** The node's operation failed or was refused. */
        FAILED,
        /** The detail says why the node's operation fails. */
        CAUSE,
        /** A session is prepared. The two ends of one transfer have the same detail. */
        RECEIVES,
        SENDS,
        SESSION_COMPLETED,
        MARKED_DOWN,
        MARKED_UP,
        EVICTED,
        HINTS_DELIVERED,
        /** The amount is the size of the output, in bytes. */
        COMPACTED,
        /** The detail is the node's {@code nodetool status}: {@code UN:n1 DN:n2}. */
        STATUS;

        boolean isAction() {
            return compareTo(END) <= 0;
        }
    }

    Event(double time, String node, Kind kind, String detail) {
        this(time, node, kind, detail, 0);
    }

    Event at(double other) {
        return new Event(other, node, kind, detail, amount);
    }

    boolean is(Kind other, String ofNode) {
        return kind == other && node.equals(ofNode);
    }

    /** Returns the first word of the detail, such as the command of nodetool. */
    String firstWord() {
        return detail.split(" ", -1)[0];
    }

    String lastWord() {
        return detail.substring(detail.lastIndexOf(' ') + 1);
    }

    /** Returns whether the action makes its node unreachable. */
    boolean stopsNode() {
        return kind == Kind.SIGKILL
                || kind == Kind.SIGTERM
                || kind == Kind.SIGSTOP
                || (kind == Kind.NODETOOL && detail.equals("drain"));
    }

    boolean returnsNode() {
        return kind == Kind.START || kind == Kind.JOIN || kind == Kind.SIGCONT;
    }
}
