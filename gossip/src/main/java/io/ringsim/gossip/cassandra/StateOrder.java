package io.ringsim.gossip.cassandra;

/** The result of comparing a received endpoint state with the local copy. */
enum StateOrder {
    /** The node is unknown, so its whole state is accepted. */
    NEW,
    /** The generation is higher: the node has restarted, and its whole state is replaced. */
    RESTARTED,
    /** The generation is the same and the version is higher, so the newer application states are applied. */
    NEWER,
    /** The received state is not newer. A lower generation is stale regardless of its version. */
    OLD,
    /** The generation is so far in the future that it must be corrupt. */
    IMPOSSIBLE;

    /**
     * Compares a received state with the local copy.
     *
     * @param localGeneration 0 if the node is unknown
     * @param nowSeconds the wall-clock time in epoch seconds
     * @param maxSecondsAhead how many seconds a known node's generation may be ahead of the wall clock
     */
    static StateOrder of(
            int localGeneration,
            int localVersion,
            int remoteGeneration,
            int remoteVersion,
            long nowSeconds,
            long maxSecondsAhead) {
        if (localGeneration == 0) {
            return NEW;
        } else if (remoteGeneration > nowSeconds + maxSecondsAhead) {
            return IMPOSSIBLE;
        } else if (remoteGeneration != localGeneration) {
            return remoteGeneration > localGeneration ? RESTARTED : OLD;
        }
        return remoteVersion > localVersion ? NEWER : OLD;
    }

    /**
     * Returns the generation for the next start, which is higher than the saved one even if the clock has moved
     * backwards.
     */
    static int nextGeneration(int saved, long nowSeconds) {
        return (int) Math.max(saved + 1L, nowSeconds);
    }
}
