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

    /** The number of latencies that are kept for each replica. */
    private static final int WINDOW = 100;

    /** The weight of a latency falls by the factor e to the power of this value in each second. */
    private static final double DECAY = 0.75;

    /** The last latencies of one replica and their arrival times, in ring buffers. */
    private static final class Samples {
        private final int[] millis = new int[WINDOW];
        private final long[] seconds = new long[WINDOW];
        private long count;
        private long scoredCount;
        private long scoredAt;
        private int score;

        private void add(long latency, long now) {
            int index = (int) (count % WINDOW);
            count++;
            millis[index] = (int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(latency));
            seconds[index] = TimeUnit.NANOSECONDS.toSeconds(now);
        }

        /** Returns the cached score, which is recomputed at most once in each update interval. */
        private int score(long now) {
            boolean isUpdateDue = scoredCount == 0 || now - scoredAt >= UPDATE_INTERVAL;
            if (count != scoredCount && isUpdateDue) {
                score = median();
                scoredCount = count;
                scoredAt = now;
            }
            return score;
        }

        /** Returns the weighted median of the latencies, in milliseconds. */
        private int median() {
            int size = (int) Math.min(count, WINDOW);
            long newest = seconds[(int) ((count - 1) % WINDOW)];
            var weights = new double[size];
            var byLatency = new long[size];
            double total = 0;
            for (int i = 0; i < size; i++) {
                boolean isSameSecond = i > 0 && seconds[i] == seconds[i - 1];
                weights[i] = isSameSecond ? weights[i - 1] : StrictMath.exp(DECAY * (double) (seconds[i] - newest));
                // Packs the latency and its index into one number, so that a primitive sort keeps them together.
                byLatency[i] = (long) millis[i] * WINDOW + i;
                total += weights[i];
            }
            Arrays.sort(byLatency);
            int rank = -1;
            double cumulativeWeight = 0;
            while (cumulativeWeight <= total / 2) {
                rank++;
                cumulativeWeight += weights[(int) (byLatency[rank] % WINDOW)];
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
     * Returns the replicas in the order in which a read should try them. The order by location is kept where possible,
     * so that reads keep hitting the same caches. The replicas are sorted by score instead if, at any position, the
     * score exceeds that of the sorted order by more than the badness threshold.
     */
    List<NodeId> sortByScore(List<NodeId> byLocation, long now) {
        resetIfDue(now);
        var scores = new int[byLocation.size()];
        Arrays.setAll(scores, i -> score(byLocation.get(i), now));
        var sortedScores = scores.clone();
        Arrays.sort(sortedScores);
        for (int i = 0; i < scores.length; i++) {
            if (scores[i] > sortedScores[i] * (1 + settings.badnessThreshold())) {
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
