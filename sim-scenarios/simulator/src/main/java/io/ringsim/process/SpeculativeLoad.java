package io.ringsim.process;

import io.ringsim.data.SpeculativeRetry;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An estimate of the speculative retries of background reads in one datacenter, with exponentially distributed latencies.
 *
 * <p>Retries lengthen the queues, which makes more reads late. Cassandra recomputes a percentile threshold only once
 * per read timeout ({@code ColumnFamilyStore#updateSpeculationThreshold}). On busy replicas, a burst of retries therefore
 * grows until every read is retried. The estimate starts from such a burst, and iterates to see whether it dies down.
 * Times are in nanoseconds.
 */
final class SpeculativeLoad {
    /** The share of reads that are retried in the initial burst. The value is fitted to runs with real reads. */
    private static final double BURST_SHARE = 0.15;

    /** Fewer retries, such as the usual 1 % of {@code 99p}, are left out. */
    private static final double SHARE_MIN = 0.03;

    private static final int ITERATIONS = 20;

    /**
     * The reads of one node, at its busiest resource.
     *
     * @param reads the first attempts per second
     * @param idleNanos the latency without queueing
     * @param costNanos the service time, divided by the number of servers
     * @param utilization the demand without retries, as a multiple of the capacity
     * @param retryUtilization the additional demand if every read is retried
     */
    record Replica(
            NodeId node,
            double reads,
            double idleNanos,
            double costNanos,
            double utilization,
            double retryUtilization) {
        private double meanLatency(double share) {
            double totalUtilization = utilization + share * retryUtilization;
            return totalUtilization < 1
                    ? idleNanos + costNanos * totalUtilization / (1 - totalUtilization)
                    : Double.POSITIVE_INFINITY;
        }
    }

    private SpeculativeLoad() {}

    /** Returns the share of its possible retries that each node receives, in steps of 0.01. Omits nodes with few retries. */
    static Map<NodeId, Double> estimateRetryShares(List<Replica> replicas, SpeculativeRetry policy, Duration timeout) {
        var byNode = new TreeMap<NodeId, Double>();
        var delay = policy.delay(rank -> latencyPercentile(replicas, 1 - rank / 100, timeout))
                .orElse(timeout);
        if (delay.compareTo(timeout) >= 0) {
            return byNode;
        }

        var shares = new double[replicas.size()];
        Arrays.fill(shares, BURST_SHARE);
        for (int i = 0; i < ITERATIONS; i++) {
            updateSharesFromLateReads(replicas, delay.toNanos(), shares);
        }

        for (int i = 0; i < shares.length; i++) {
            if (shares[i] >= SHARE_MIN) {
                byNode.put(replicas.get(i).node, Math.round(100 * shares[i]) / 100.0);
            }
        }
        return byNode;
    }

    /** Returns the latency that a share of the slowest replica's reads exceeds, while that share is retried. */
    private static Duration latencyPercentile(List<Replica> replicas, double tail, Duration timeout) {
        double nanos = 0;
        for (var replica : replicas) {
            if (replica.utilization > 1) {
                return timeout; // reads time out without retries too, and Cassandra then stops speculating
            }
            nanos = Math.max(nanos, -StrictMath.log(tail) * replica.meanLatency(tail));
        }
        return Duration.ofNanos(Math.min((long) nanos, timeout.toNanos() / 2));
    }

    /** Runs one iteration: sets each replica's retry share to the share of reads that are late on the other replicas. */
    private static void updateSharesFromLateReads(List<Replica> replicas, long delay, double[] shares) {
        var lateReads = new double[shares.length];
        for (int i = 0; i < shares.length; i++) {
            var replica = replicas.get(i);
            lateReads[i] = replica.reads * StrictMath.exp(-delay / replica.meanLatency(shares[i]));
        }

        double allLateReads = Arrays.stream(lateReads).sum();
        double allReads = replicas.stream().mapToDouble(Replica::reads).sum();
        Arrays.setAll(
                shares,
                i -> (allLateReads - lateReads[i]) / Math.max(Double.MIN_NORMAL, allReads - replicas.get(i).reads));
    }
}
