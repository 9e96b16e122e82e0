package io.ringsim.coordinator;

import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Orders replicas by the latency of their recent reads. A replica's score is the median of its latencies in whole
 * milliseconds, in which recent ones weigh most. A replica without latencies has the best score, so it gets a request.
 * Not thread-safe. [locator/DynamicEndpointSnitch]
 *
 * <p>Times are in nanoseconds. Scores are updated and reset when they are needed, so an idle node does no work.
 */
final class DynamicSnitch {
    /** The default of {@code dynamic_snitch_update_interval}. */
    private static final long UPDATE_INTERVAL = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int WINDOW = 100;

    /** The weight of a latency falls by the factor e to the power of this value in each second. */
    private static final double DECAY = 0.75;

    /** The last latencies of one replica. */
    private static final class Samples {
        private final int[] millis = new int[WINDOW];
        private final long[] seconds = new long[WINDOW];
        private long count;
        private long scoredCount;
        private long scoredAt;
        private int score;

        private void add(long latency, long now) {
            int index = (int) (count++ % WINDOW);
            millis[index] = (int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(latency));
            seconds[index] = TimeUnit.NANOSECONDS.toSeconds(now);
        }

        private int score(long now) {
            if (count != scoredCount && (scoredCount == 0 || now - scoredAt >= UPDATE_INTERVAL)) {
                score = median();
                scoredCount = count;
                scoredAt = now;
            }
            return score;
        }

        private int median() {
            int size = (int) Math.min(count, WINDOW);
            long newest = seconds[(int) ((count - 1) % WINDOW)];
            var weights = new double[size];
            var byLatency = new long[size];
            double total = 0;
            for (int i = 0; i < size; i++) {
                weights[i] = i > 0 && seconds[i] == seconds[i - 1]
                        ? weights[i - 1]
                        : StrictMath.exp(DECAY * (double) (seconds[i] - newest));
                byLatency[i] = (long) millis[i] * WINDOW + i;
                total += weights[i];
            }
            Arrays.sort(byLatency);
            int rank = -1;
            for (double below = 0; below <= total / 2; ) {
                below += weights[(int) (byLatency[++rank] % WINDOW)];
            }
            return (int) (byLatency[rank] / WINDOW);
        }
    }

    private final ReadRouting settings;
    private final Map<NodeId, Samples> samples = new HashMap<>();
    private long nextReset;

    DynamicSnitch(ReadRouting settings, long now) {
        this.settings = settings;
        this.nextReset = now + settings.resetInterval().toNanos();
    }

    /** Records how long a replica took to respond to a read, or for how long it has not responded. */
    void add(NodeId replica, long latency, long now) {
        if (settings.dynamicSnitch()) {
            resetIfDue(now);
            samples.computeIfAbsent(replica, any -> new Samples()).add(latency, now);
        }
    }

    /**
     * Returns the replicas in the given order, which keeps reads on the same caches. If the replica at some position is
     * worse by more than the badness threshold than the one that the scores would put there, orders them by score.
     */
    List<NodeId> sorted(List<NodeId> byLocation, long now) {
        resetIfDue(now);
        var scores = new int[byLocation.size()];
        Arrays.setAll(scores, i -> score(byLocation.get(i), now));
        var best = scores.clone();
        Arrays.sort(best);
        for (int i = 0; i < scores.length; i++) {
            if (scores[i] > best[i] * (1 + settings.badnessThreshold())) {
                var byScore = new ArrayList<>(byLocation);
                byScore.sort(Comparator.comparingInt(replica -> score(replica, now)));
                return byScore;
            }
        }
        return byLocation;
    }

    private int score(NodeId replica, long now) {
        var latencies = samples.get(replica);
        return latencies == null ? 0 : latencies.score(now);
    }

    private void resetIfDue(long now) {
        if (now - nextReset >= 0) {
            long interval = settings.resetInterval().toNanos();
            samples.clear();
            nextReset += ((now - nextReset) / interval + 1) * interval;
        }
    }
}
