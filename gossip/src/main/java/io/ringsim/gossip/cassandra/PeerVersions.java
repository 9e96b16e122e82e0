package io.ringsim.gossip.cassandra;

import io.ringsim.runtime.Randomness;
import java.util.Arrays;

/**
 * One node's private view of all nodes: the version code of each node's state, its liveness, and its heartbeat history.
 * Entries are grouped in blocks of {@value #BLOCK_SIZE}, so that blocks with no slow-path node can be processed in bulk.
 */
final class PeerVersions {
    static final int BLOCK_SIZE = 64;

    /** The number of random indexes that {@link #randomLivePeer} tries before it falls back to a scan of the live peers. */
    private static final int MAX_RANDOM_PICKS = 16;

    /** The arrays have one spare entry for this many nodes. */
    private static final int NODES_PER_SPARE_ENTRY = 32;

    /** The index of the local node. */
    final int self;

    final ArrivalWindows arrivals;

    /** The {@linkplain Generation version code} of each node's state, by node index; 0 for an unknown node. */
    int[] codes;

    // Bit sets with one word per block. Java shifts a long by the distance modulo 64, so a node index selects its bit.
    private long[] live;
    private long[] slowPath;
    private int liveCount;

    PeerVersions(int self, GossipSettings.FailureDetection settings, int capacity) {
        this.self = self;
        this.arrivals = new ArrivalWindows(settings, capacity);
        this.codes = new int[capacity];
        this.live = new long[capacity / BLOCK_SIZE];
        this.slowPath = new long[capacity / BLOCK_SIZE];
    }

    /** Returns the capacity for a number of nodes, with some headroom, rounded up to whole blocks. */
    static int capacityFor(int nodes) {
        return (nodes + nodes / NODES_PER_SPARE_ENTRY + BLOCK_SIZE - 1) / BLOCK_SIZE * BLOCK_SIZE;
    }

    void grow(int capacity) {
        if (capacity > codes.length) {
            codes = Arrays.copyOf(codes, capacity);
            live = Arrays.copyOf(live, capacity / BLOCK_SIZE);
            slowPath = Arrays.copyOf(slowPath, capacity / BLOCK_SIZE);
            arrivals.grow(capacity);
        }
    }

    /** Initialises the view with these version codes. All peers are marked up, with a heartbeat at {@code now}. */
    void preload(int[] initialCodes, int now) {
        System.arraycopy(initialCodes, 0, codes, 0, initialCodes.length);
        arrivals.reportAll(initialCodes, now);
        for (int node = 0; node < initialCodes.length; node++) {
            setLive(node, initialCodes[node] != 0 && node != self);
        }
    }

    boolean knows(int node) {
        return codes[node] != 0;
    }

    /** Returns whether a peer is marked up. Always false for the local node. */
    boolean isLive(int node) {
        return (live[node / BLOCK_SIZE] >> node & 1) != 0;
    }

    int liveCount() {
        return liveCount;
    }

    long[] liveBits() {
        return live;
    }

    void setLive(int node, boolean alive) {
        if (alive != isLive(node)) {
            live[node / BLOCK_SIZE] ^= 1L << node;
            liveCount += alive ? 1 : -1;
        }
    }

    /**
     * Sets whether a node takes the slow path, in which each received state is examined and the node is checked every
     * round.
     */
    void setSlowPath(int node, boolean isSlowPath) {
        long bit = 1L << node;
        slowPath[node / BLOCK_SIZE] =
                isSlowPath ? slowPath[node / BLOCK_SIZE] | bit : slowPath[node / BLOCK_SIZE] & ~bit;
    }

    boolean hasSlowPath(int block) {
        return slowPath[block] != 0;
    }

    long[] slowPathBits() {
        return slowPath;
    }

    /** Picks a live peer uniformly at random. At least one peer must be live. */
    int randomLivePeer(Randomness random) {
        for (int tries = 0; tries < MAX_RANDOM_PICKS; tries++) {
            int node = random.nextInt(codes.length);
            if (isLive(node)) {
                return node;
            }
        }
        return nthSetBit(live, random.nextInt(liveCount));
    }

    private static int nthSetBit(long[] bits, int rank) {
        int bitsToSkip = rank;
        for (int block = 0; ; block++) {
            int inBlock = Long.bitCount(bits[block]);
            if (bitsToSkip < inBlock) {
                long remainingBits = bits[block];
                for (; bitsToSkip > 0; bitsToSkip--) {
                    remainingBits &= remainingBits - 1;
                }
                return block * BLOCK_SIZE + Long.numberOfTrailingZeros(remainingBits);
            }
            bitsToSkip -= inBlock;
        }
    }

    /** Returns a snapshot of the digests of all known nodes. */
    Digests digests() {
        return new Digests(codes.clone());
    }
}
