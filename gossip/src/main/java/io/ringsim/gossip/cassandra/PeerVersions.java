package io.ringsim.gossip.cassandra;

import io.ringsim.runtime.Randomness;
import java.util.Arrays;

/**
 * One node's private view of all nodes: the version code of each node's state, its liveness, and its heartbeat history.
 * Entries are grouped in blocks of {@value #BLOCK}, so that blocks with no slow-path node can be processed in bulk.
 */
final class PeerVersions {
    static final int BLOCK = 64;

    final int self;
    final ArrivalWindows arrivals;

    /** The {@linkplain Generation version code} of each node's state, by node index; 0 for an unknown node. */
    int[] codes;

    private long[] live;
    private long[] slowPath;
    private int liveCount;

    PeerVersions(int self, GossipSettings.FailureDetection settings, int capacity) {
        this.self = self;
        this.arrivals = new ArrivalWindows(settings, capacity);
        this.codes = new int[capacity];
        this.live = new long[capacity / BLOCK];
        this.slowPath = new long[capacity / BLOCK];
    }

    /** Returns the capacity for a number of nodes, with some headroom, rounded up to whole blocks. */
    static int capacityFor(int nodes) {
        return (nodes + nodes / 32 + BLOCK - 1) / BLOCK * BLOCK;
    }

    void grow(int capacity) {
        if (capacity > codes.length) {
            codes = Arrays.copyOf(codes, capacity);
            live = Arrays.copyOf(live, capacity / BLOCK);
            slowPath = Arrays.copyOf(slowPath, capacity / BLOCK);
            arrivals.grow(capacity);
        }
    }

    /** Initialises the view with these version codes. All peers are marked up, with a heartbeat at {@code now}. */
    void begin(int[] initialCodes, int now) {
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
        return (live[node / BLOCK] >> node & 1) != 0;
    }

    int liveCount() {
        return liveCount;
    }

    long[] live() {
        return live;
    }

    void setLive(int node, boolean alive) {
        if (alive != isLive(node)) {
            live[node / BLOCK] ^= 1L << node;
            liveCount += alive ? 1 : -1;
        }
    }

    /**
     * Sets whether a node takes the slow path, in which each received state is examined and the node is checked every
     * round.
     */
    void setSlowPath(int node, boolean needed) {
        long bit = 1L << node;
        slowPath[node / BLOCK] = needed ? slowPath[node / BLOCK] | bit : slowPath[node / BLOCK] & ~bit;
    }

    boolean hasSlowPath(int block) {
        return slowPath[block] != 0;
    }

    long[] slowPath() {
        return slowPath;
    }

    /** Picks a live peer uniformly at random. At least one peer must be live. */
    int randomLive(Randomness random) {
        for (int tries = 0; tries < 16; tries++) {
            int node = random.nextInt(codes.length);
            if (isLive(node)) {
                return node;
            }
        }
        return nth(live, random.nextInt(liveCount));
    }

    private static int nth(long[] bits, int rank) {
        int left = rank;
        for (int block = 0; ; block++) {
            int inBlock = Long.bitCount(bits[block]);
            if (left < inBlock) {
                long rest = bits[block];
                for (; left > 0; left--) {
                    rest &= rest - 1;
                }
                return block * BLOCK + Long.numberOfTrailingZeros(rest);
            }
            left -= inBlock;
        }
    }

    /** Returns a snapshot of the digests of all known nodes. */
    Digests digests() {
        return new Digests(codes.clone());
    }
}
