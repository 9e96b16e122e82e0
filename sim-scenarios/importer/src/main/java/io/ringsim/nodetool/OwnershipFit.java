package io.ringsim.nodetool;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Moves the tokens of a ring, keeping their order, until each node owns a given share. */
final class OwnershipFit {
    private static final int MIN_ROUNDS = 20;
    private static final int MAX_ROUNDS = 2_000;
    private static final int MAX_RANGE_UPDATES = 3_000_000;
    private static final double PRECISION = 1e-5;
    /** Keeps neighbouring tokens distinct. */
    private static final double MIN_WIDTH = 1e-10;

    private OwnershipFit() {}

    /**
     * Fits by iterative scaling. The order of the tokens determines the replicas, so ownership is linear in the widths
     * of the ranges. Rings of an order-preserving partitioner are returned unchanged.
     */
    static TokenRing fit(TokenRing ring, ReplicationStrategy strategy, Map<NodeId, Double> shares) {
        if (ring.partitioner().preservesOrder() || strategy.replicationFactor() == 0) {
            return ring;
        }
        var indexes = new HashMap<NodeId, Integer>();
        ring.nodes().forEach(node -> indexes.put(node, indexes.size()));
        int[][] replicas = ring.tokens().stream()
                .map(token -> strategy.replicas(ring, token).stream()
                        .mapToInt(node -> indexes.getOrDefault(node, 0))
                        .toArray())
                .toArray(int[][]::new);
        double[] targets = ring.nodes().stream()
                .mapToDouble(node -> Math.max(ReportedOwnership.ROUNDING / 2, shares.getOrDefault(node, 0.0)))
                .toArray();
        double[] widths = ring.partitioner().ownedFractions(ring.tokens());
        int rounds = Math.max(MIN_ROUNDS, Math.min(MAX_ROUNDS, MAX_RANGE_UPDATES / widths.length));
        for (int round = 0; round < rounds; round++) {
            double change = scale(widths, replicas, targets);
            boolean isStillMoving = change > PRECISION;
            if (!isStillMoving) {
                break;
            }
        }
        return withWidths(ring, widths);
    }

    /**
     * Runs one round, which updates {@code widths} in place. Each range is scaled by the ratios of target share to
     * current share of its replicas, and the widths are then normalized to a sum of 1.
     *
     * @param widths the fraction of the ring that each range covers
     * @param replicas the replicas of each range, as indexes into {@code targets}
     * @param targets the share that each node should own
     * @return the largest relative change of a width
     */
    private static double scale(double[] widths, int[][] replicas, double[] targets) {
        var owned = new double[targets.length];
        for (int range = 0; range < widths.length; range++) {
            for (int node : replicas[range]) {
                owned[node] += widths[range];
            }
        }
        var scaled = new double[widths.length];
        double total = 0;
        for (int range = 0; range < widths.length; range++) {
            for (int node : replicas[range]) {
                scaled[range] += widths[range] * targets[node] / owned[node];
            }
            scaled[range] = Math.max(MIN_WIDTH, scaled[range]);
            total += scaled[range];
        }
        double change = 0;
        for (int range = 0; range < widths.length; range++) {
            change = Math.max(change, Math.abs(scaled[range] / total / widths[range] - 1));
            widths[range] = scaled[range] / total;
        }
        return change;
    }

    /** Places the tokens one after another, each at the given width from its predecessor. */
    private static TokenRing withWidths(TokenRing ring, double[] widths) {
        boolean isMurmur3 = ring.partitioner().equals(Partitioner.MURMUR3);
        BigInteger size = BigInteger.ONE.shiftLeft(isMurmur3 ? 64 : 127);
        var position = new BigInteger(ring.tokens().get(widths.length - 1).toString());
        var tokens = new HashMap<NodeId, List<Token>>();
        int range = 0;
        for (Token old : ring.tokens()) {
            BigInteger width = new BigDecimal(widths[range] * size.doubleValue()).toBigInteger();
            position = position.add(width).mod(size);
            range++;
            tokens.computeIfAbsent(ring.owner(old), any -> new ArrayList<>())
                    .add(isMurmur3 ? new Token.LongToken(position.longValue()) : new Token.BigIntegerToken(position));
        }
        return TokenRing.of(
                ring.partitioner(),
                ring.nodes().stream()
                        .map(node ->
                                new TokenRing.Member(node, ring.location(node), tokens.getOrDefault(node, List.of())))
                        .toList());
    }
}
