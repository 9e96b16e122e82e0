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
     * 1 / ln 10, which converts elapsed time in mean intervals to phi, the negative decimal logarithm of its
     * probability.
     */
    static final double PHI_FACTOR = 1 / StrictMath.log(10);

    private final GossipSettings.FailureDetection settings;
    private final int initialInterval;
    private final int maxInterval;
    private final float thresholdInIntervals;
    private final @Nullable PeerDetectors custom;
    private int[] last;
    private int[] sum;
    private int[] count;

    ArrivalWindows(GossipSettings.FailureDetection settings, int capacity) {
        this.settings = settings;
        this.custom = settings.custom().map(PeerDetectors::new).orElse(null);
        this.initialInterval = (int) settings.first().toMillis();
        this.maxInterval = (int) Math.min(settings.longest().toMillis(), 1 << 28);
        this.thresholdInIntervals = (float) (settings.threshold() / PHI_FACTOR);
        this.last = new int[capacity];
        this.sum = new int[capacity];
        this.count = new int[capacity];
    }

    void grow(int capacity) {
        last = Arrays.copyOf(last, capacity);
        sum = Arrays.copyOf(sum, capacity);
        count = Arrays.copyOf(count, capacity);
    }

    /** Records the arrival of a newer heartbeat from a peer. */
    void report(int peer, int now) {
        if (custom != null) {
            custom.report(peer, now);
        }
        if (count[peer] == 0) {
            sum[peer] = initialInterval;
            count[peer] = 1;
        } else if (now - last[peer] <= maxInterval) {
            sum[peer] += now - last[peer];
            count[peer]++;
            age(peer);
        }
        last[peer] = now;
    }

    /** Records a first heartbeat for every peer whose entry is not 0. */
    void reportAll(int[] peers, int now) {
        for (int peer = 0; peer < peers.length; peer++) {
            if (peers[peer] != 0) {
                report(peer, now);
            }
        }
    }

    /**
     * Adds a time in which the heartbeats of some peers arrived as usual. Their intervals are taken to be the mean over all
     * those peers, because a new peer has few of its own.
     */
    void skip(List<Integer> peers, long millis) {
        long measuredSum = 0;
        long measured = 0;
        for (int peer : peers) {
            measuredSum += sum[peer] - initialInterval;
            measured += count[peer] - 1;
        }
        double mean = measured > 0 ? (double) measuredSum / measured : initialInterval;
        int intervals = (int) Math.min(settings.samples(), millis / mean);
        for (int peer : peers) {
            // The new intervals replace the oldest ones.
            int kept = Math.min(count[peer], settings.samples() - intervals);
            sum[peer] = (int) ((double) sum[peer] * kept / count[peer] + intervals * mean);
            count[peer] = kept + intervals;
            last[peer] += (int) millis;
        }
    }

    /** Clears a peer's heartbeat history. */
    void remove(int peer) {
        if (custom != null) {
            custom.remove(peer);
        }
        sum[peer] = 0;
        count[peer] = 0;
        last[peer] = 0;
    }

    /** Returns the milliseconds since the peer's last heartbeat. */
    int silence(int peer, int now) {
        return now - last[peer];
    }

    double phi(int peer, int now) {
        return count[peer] == 0 ? 0 : PHI_FACTOR * (now - last[peer]) / ((double) sum[peer] / count[peer]);
    }

    /**
     * Applies one block of a delta that contains only heartbeats of live peers. The loop is branch-free, because the
     * CPU cannot predict which side is newer.
     */
    void apply(int[] entries, int[] codes, int from, int to, int now) {
        if (custom != null) {
            for (int i = from; i < to; i++) {
                if (entries[i] > codes[i]) {
                    custom.report(i, now);
                }
            }
        }
        int[] lasts = last;
        int[] sums = sum;
        int[] counts = count;
        for (int i = from; i < to; i++) {
            int isNewer = (codes[i] - entries[i]) >> 31;
            int interval = now - lasts[i];
            int isCounted = isNewer & ~((maxInterval - interval) >> 31);
            codes[i] = Math.max(codes[i], entries[i]);
            lasts[i] += interval & isNewer;
            sums[i] += interval & isCounted;
            counts[i] -= isCounted;
        }
    }

    /**
     * Reports the peers whose phi exceeds the threshold.
     *
     * @param peers a bit set of the peers to check
     * @return the milliseconds until the next of the other peers can exceed the threshold
     */
    int scan(long[] peers, int now, IntConsumer convict) {
        if (custom != null) {
            custom.scan(peers, now, convict);
            return 0;
        }
        float least = Integer.MAX_VALUE;
        for (int block = 0; block < peers.length; block++) {
            for (long rest = peers[block]; rest != 0; rest &= rest - 1) {
                int peer = block * PeerVersions.BLOCK + Long.numberOfTrailingZeros(rest);
                if (count[peer] > settings.samples()) {
                    age(peer);
                }
                float left = thresholdInIntervals * sum[peer] / count[peer] - (now - last[peer]);
                if (left < 0 && count[peer] > 0) {
                    convict.accept(peer);
                } else if (left < least) {
                    least = left;
                }
            }
        }
        return (int) least;
    }

    private void age(int peer) {
        if (count[peer] > settings.samples()) {
            sum[peer] = (int) ((long) sum[peer] * settings.samples() / count[peer]);
            count[peer] = settings.samples();
        }
    }
}
