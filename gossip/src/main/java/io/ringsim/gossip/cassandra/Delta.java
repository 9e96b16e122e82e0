package io.ringsim.gossip.cassandra;

/**
 * The endpoint states and requests in an Ack or Ack2, with one entry per node. A positive entry is the
 * {@linkplain Generation version code} of the state being sent. A negative entry requests newer state, and is the
 * bitwise complement of the code that the sender has.
 *
 * @param states the number of entries that are states
 * @param requests the number of entries that are requests
 * @param bytes the serialized size of the states and requests
 */
record Delta(Entries entries, int states, int requests, long bytes) {
    /** The entries by node index. Takes ownership of the arrays, which must not be modified afterwards. */
    static final class Entries {
        static final Entries NONE = new Entries(new int[0], new int[0]);

        final int[] codes;

        /**
         * The digests of the Syn, or the requests of the Ack, to which this delta replies. They show which versions the
         * receiver already has. The array is empty in the reply to a shadow round, and in a deserialized delta.
         */
        private final int[] answeredEntries;

        Entries(int[] codes, int[] answeredEntries) {
            this.codes = codes;
            this.answeredEntries = answeredEntries;
        }

        /** Returns the version code that the receiver already has. Only later application states are sent. */
        int receiverCode(int node) {
            return node < answeredEntries.length ? code(answeredEntries[node]) : 0;
        }
    }

    static final Delta EMPTY = new Delta(Entries.NONE, /* states= */ 0, /* requests= */ 0, /* bytes= */ 0);

    /** Returns the version code in an entry, whether that is a state or a request. */
    static int code(int entry) {
        return entry < 0 ? ~entry : entry;
    }

    /** Returns the entry for a node, or 0 if there is none. */
    int entryOf(int node) {
        return node < entries.codes.length ? entries.codes[node] : 0;
    }
}
