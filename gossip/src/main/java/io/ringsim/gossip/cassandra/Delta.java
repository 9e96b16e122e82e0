package io.ringsim.gossip.cassandra;

/**
 * The endpoint states and requests in an Ack or Ack2, with one entry per node. A positive entry is the
 * {@linkplain Generation version code} of the state being sent. A negative entry requests newer state, and is the
 * bitwise complement of the code that the sender has.
 *
 * @param bytes the serialized size of the states and requests
 */
record Delta(Entries entries, int states, int requests, long bytes) {
    /** The entries by node index. Takes ownership of the arrays, which must not be modified afterwards. */
    static final class Entries {
        static final Entries NONE = new Entries(new int[0], new int[0]);

        final int[] codes;

        /** The digests or requests that the entries answer. Empty if the states are complete, or were deserialized. */
        private final int[] answered;

        Entries(int[] codes, int[] answered) {
            this.codes = codes;
            this.answered = answered;
        }

        /** Returns the version code that the receiver already has. Only later application states are sent. */
        int since(int node) {
            return node < answered.length ? code(answered[node]) : 0;
        }
    }

    static final Delta EMPTY = new Delta(Entries.NONE, 0, 0, 0);

    /** Returns the version code in an entry, whether that is a state or a request. */
    static int code(int entry) {
        return entry < 0 ? ~entry : entry;
    }

    /** Returns the entry for a node, or 0 if there is none. */
    int of(int node) {
        return node < entries.codes.length ? entries.codes[node] : 0;
    }
}
