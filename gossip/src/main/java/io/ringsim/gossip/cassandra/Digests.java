package io.ringsim.gossip.cassandra;

/**
 * The gossip digests of a Syn: the generation and maximum version of every node that the sender knows, each as one
 * {@linkplain Generation version code}. Cassandra shuffles the list. Here it is never truncated, so its order does not
 * matter.
 */
final class Digests {
    static final Digests NONE = new Digests(new int[0]);

    final int[] codes;
    final int count;

    /** Takes ownership of the array, which must not be modified afterwards. */
    Digests(int[] codes) {
        this.codes = codes;
        int knownNodes = 0;
        for (int code : codes) {
            knownNodes -= -code >> 31; // adds 1 for a positive code, without a branch
        }
        this.count = knownNodes;
    }

    /** Returns whether there are no digests, as in a shadow round. An empty Syn requests all states. */
    boolean isEmpty() {
        return count == 0;
    }
}
