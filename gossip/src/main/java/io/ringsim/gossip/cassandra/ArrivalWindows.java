package io.ringsim.gossip.cassandra;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Cassandra's phi accrual failure detector, for all peers of one node. Phi is proportional to the time since a peer's
 * last heartbeat, divided by the mean heartbeat interval. Times are in milliseconds and may wrap around.
 *
 * <p>Cassandra keeps each peer's last 1,000 intervals. This class keeps only their sum and count. That is exact for the
 * first 1,000 intervals; after that, each evicted interval is assumed to equal the mean.
 *
 * <p>The state is in arrays, because a ring of 1,000 nodes has a million windows. If the settings have a custom detector,
 * that detector gets the same heartbeats and decides instead of phi.
 */
final class ArrivalWindows {
    /**
     * The factor 1 / ln 10, which converts a peer's silence, measured in mean heartbeat intervals, to phi. Phi is the
     * negative decimal logarithm of the probability that a live peer is silent for that long.
     */
    private static final double PHI_FACTOR = 1 / StrictMath.log(10);

    /** The cap on a sampled interval, about 3 days, which keeps the differences of intervals within an {@code int}. */
    private static final int MAX_INTERVAL_MILLIS = 1 << 28;

    private final GossipSettings.FailureDetection settings;
    private final int initialIntervalMillis;
    private final int maxIntervalMillis;
    /** The silence, in mean heartbeat intervals, at which phi reaches the threshold. */
    private final float thresholdInIntervals;

    private final @Nullable PeerDetectors customDetectors;
    // The windows, by node index. The sums are in milliseconds. A count of 0 means that no heartbeat has arrived.
    private int[] lastArrivalMillis;
    private int[] intervalSums;
    private int[] intervalCounts;

    ArrivalWindows(GossipSettings.FailureDetection settings, int capacity) {
        this.settings = settings;
        this.customDetectors = settings.custom().map(PeerDetectors::new).orElse(null);
        this.initialIntervalMillis = (int) settings.first().toMillis();
        this.maxIntervalMillis = (int) Math.min(settings.longest().toMillis(), MAX_INTERVAL_MILLIS);
        this.thresholdInIntervals = (float) (settings.threshold() / PHI_FACTOR);
        this.lastArrivalMillis = new int[capacity];
        this.intervalSums = new int[capacity];
        this.intervalCounts = new int[capacity];
    }

    void grow(int capacity) {
        lastArrivalMillis = Arrays.copyOf(lastArrivalMillis, capacity);
        intervalSums = Arrays.copyOf(intervalSums, capacity);
        intervalCounts = Arrays.copyOf(intervalCounts, capacity);
    }

    /** Records the arrival of a newer heartbeat from a peer. */
    void report(int peer, int now) {
        if (customDetectors != null) {
            customDetectors.report(peer, now);
        }
        if (intervalCounts[peer] == 0) {
            intervalSums[peer] = initialIntervalMillis;
            intervalCounts[peer] = 1;
        } else if (now - lastArrivalMillis[peer] <= maxIntervalMillis) {
            intervalSums[peer] += now - lastArrivalMillis[peer];
            intervalCounts[peer]++;
            trimWindow(peer);
        }
        lastArrivalMillis[peer] = now;
    }

    /** Records a heartbeat for every known peer, that is, every peer whose version code is not 0. */
    void reportAll(int[] codes, int now) {
        for (int peer = 0; peer < codes.length; peer++) {
            if (codes[peer] != 0) {
                report(peer, now);
            }
        }
    }

    /**
     * Updates the windows of the given peers as if their heartbeats had arrived regularly during {@code millis} of
     * {@linkplain QuietRounds skipped rounds}. Each added interval is the mean of the intervals measured for all these
     * peers, because a new peer has too few samples for a mean of its own.
     */
    void skip(List<Integer> peers, long millis) {
        long measuredSum = 0;
        long measuredCount = 0;
        for (int peer : peers) {
            measuredSum += intervalSums[peer] - initialIntervalMillis;
            measuredCount += intervalCounts[peer] - 1;
        }
        double mean = measuredCount > 0 ? (double) measuredSum / measuredCount : initialIntervalMillis;
        int intervals = (int) Math.min(settings.samples(), millis / mean);
        for (int peer : peers) {
            // The new intervals replace the oldest ones.
            int retainedCount = Math.min(intervalCounts[peer], settings.samples() - intervals);
            intervalSums[peer] =
                    (int) ((double) intervalSums[peer] * retainedCount / intervalCounts[peer] + intervals * mean);
            intervalCounts[peer] = retainedCount + intervals;
            lastArrivalMillis[peer] += (int) millis;
        }
    }

    /** Clears a peer's heartbeat history. */
    void remove(int peer) {
        if (customDetectors != null) {
            customDetectors.remove(peer);
        }
        intervalSums[peer] = 0;
        intervalCounts[peer] = 0;
        lastArrivalMillis[peer] = 0;
    }

    /** Returns the milliseconds since the peer's last heartbeat. */
    int silenceMillis(int peer, int now) {
        return now - lastArrivalMillis[peer];
    }

    /**
     * Applies one block of a delta that contains only heartbeats of live peers. For each entry that is newer than the
     * local version code, this method stores the entry in {@code codes} and records a heartbeat. The loop is
     * branch-free, because the CPU cannot predict which entries are newer.
     *
     * @param entries the received entries; see {@link Delta}
     * @param codes the version codes of the local view, which are updated in place
     * @param from the first node index of the block
     * @param to the node index after the block
     */
    void applyHeartbeats(int[] entries, int[] codes, int from, int to, int now) {
        if (customDetectors != null) {
            for (int i = from; i < to; i++) {
                if (entries[i] > codes[i]) {
                    customDetectors.report(i, now);
                }
            }
        }
        int[] lasts = lastArrivalMillis;
        int[] sums = intervalSums;
        int[] counts = intervalCounts;
        for (int i = from; i < to; i++) {
            // isNewer and isCounted are masks: -1 (all bits set) for true, and 0 for false.
            int isNewer = (codes[i] - entries[i]) >> 31;
            int interval = now - lasts[i];
            int isCounted = isNewer & ~((maxIntervalMillis - interval) >> 31);
            codes[i] = Math.max(codes[i], entries[i]);
            lasts[i] += interval & isNewer;
            sums[i] += interval & isCounted;
            counts[i] -= isCounted;
        }
    }

    /**
     * Passes each peer whose phi exceeds the threshold to {@code convict}. Also trims the windows that
     * {@link #applyHeartbeats} has let grow beyond the sample size.
     *
     * @param peers a bit set of the peers to check
     * @return the shortest time in milliseconds after which a peer that was not convicted can exceed the threshold; 0
     *     with a custom detector, whose decisions cannot be predicted
     */
    int convictSilentPeers(long[] peers, int now, IntConsumer convict) {
        if (customDetectors != null) {
            customDetectors.convictSilentPeers(peers, now, convict);
            return 0;
        }
        float minRemainingMillis = Integer.MAX_VALUE;
        for (int block = 0; block < peers.length; block++) {
            for (long remainingBits = peers[block]; remainingBits != 0; remainingBits &= remainingBits - 1) {
                int peer = block * PeerVersions.BLOCK_SIZE + Long.numberOfTrailingZeros(remainingBits);
                if (intervalCounts[peer] > settings.samples()) {
                    trimWindow(peer);
                }
                float remainingMillis = thresholdInIntervals * intervalSums[peer] / intervalCounts[peer]
                        - (now - lastArrivalMillis[peer]);
                if (remainingMillis < 0 && intervalCounts[peer] > 0) {
                    convict.accept(peer);
                } else if (remainingMillis < minRemainingMillis) {
                    minRemainingMillis = remainingMillis;
                }
            }
        }
        return (int) minRemainingMillis;
    }

    /** Reduces a window to the maximum number of samples, and keeps its mean. */
    private void trimWindow(int peer) {
        if (intervalCounts[peer] > settings.samples()) {
            intervalSums[peer] = (int) ((long) intervalSums[peer] * settings.samples() / intervalCounts[peer]);
            intervalCounts[peer] = settings.samples();
        }
    }
}
