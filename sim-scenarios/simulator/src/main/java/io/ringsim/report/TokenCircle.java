package io.ringsim.report;

import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Lays out the token ring as arcs of a circle, clockwise from the minimum token at the top. */
final class TokenCircle {
    /**
     * The maximum number of arcs that are drawn individually. More arcs would be thinner than a line, so slots of half
     * a degree are drawn instead.
     */
    static final int MAX_DRAWN_ARCS = 1_440;

    private static final List<String> NON_MEMBER_STATES = List.of("JOINING", "LEFT", "DECOMMISSIONED");
    private static final int SLOTS = 720;

    /** The size of the token space of RandomPartitioner, 2^127. */
    private static final BigDecimal RANDOM_SIZE = new BigDecimal("170141183460469231731687303715884105728");

    private TokenCircle() {}

    /**
     * The arc of the range that ends at a token, in fractions of a full turn. {@code to} exceeds 1 if the range wraps
     * around.
     */
    record Arc(NodeId node, double from, double to) {
        double size() {
            return to - from;
        }

        double middle() {
            return (from + to) / 2;
        }
    }

    private record OwnedToken(NodeId node, Token token) {}

    static boolean isOwner(NodeRun node) {
        return !node.tokens().isEmpty() && !NON_MEMBER_STATES.contains(node.state());
    }

    static boolean isJoining(NodeRun node) {
        return !node.tokens().isEmpty() && node.state().equals("JOINING");
    }

    static int countTokens(List<NodeRun> nodes) {
        return nodes.stream()
                .filter(TokenCircle::isOwner)
                .mapToInt(node -> node.tokens().size())
                .sum();
    }

    /** Returns the arcs of all nodes that own token ranges. */
    static List<Arc> ownedArcs(List<NodeRun> nodes) {
        return arcs(nodes, TokenCircle::isOwner);
    }

    /** Returns the ranges that the joining nodes are expected to own. Each range starts at the preceding token. */
    static List<Arc> joiningArcs(List<NodeRun> nodes) {
        var joiners =
                nodes.stream().filter(TokenCircle::isJoining).map(NodeRun::node).toList();
        return arcs(nodes, node -> isOwner(node) || isJoining(node)).stream()
                .filter(arc -> joiners.contains(arc.node()))
                .toList();
    }

    /**
     * Approximates the arcs with fixed slots. Each slot goes to the node that owns most of it, and adjacent slots of
     * the same node are merged.
     */
    static List<Arc> approximateWithSlots(List<Arc> arcs) {
        var shares = new ArrayList<SortedMap<NodeId, Double>>();
        for (int slot = 0; slot < SLOTS; slot++) {
            shares.add(new TreeMap<>());
        }
        for (Arc arc : arcs) {
            for (int slot = (int) (arc.from() * SLOTS); slot < arc.to() * SLOTS; slot++) {
                double share = Math.min(arc.to(), (slot + 1.0) / SLOTS) - Math.max(arc.from(), (double) slot / SLOTS);
                shares.get(slot % SLOTS).merge(arc.node(), share, Double::sum);
            }
        }
        return mergeSlots(shares.stream().map(TokenCircle::largestOwner).toList());
    }

    /** Returns one arc for each run of adjacent slots that have the same owner. */
    private static List<Arc> mergeSlots(List<NodeId> slotOwners) {
        var arcs = new ArrayList<Arc>();
        int from = 0;
        for (int slot = 1; slot <= slotOwners.size(); slot++) {
            if (slot == slotOwners.size() || !slotOwners.get(slot).equals(slotOwners.get(from))) {
                arcs.add(new Arc(slotOwners.get(from), (double) from / SLOTS, (double) slot / SLOTS));
                from = slot;
            }
        }
        return arcs;
    }

    private static NodeId largestOwner(SortedMap<NodeId, Double> shares) {
        return shares.entrySet().stream()
                .max(Comparator.comparingDouble(share -> share.getValue()))
                .orElseThrow()
                .getKey();
    }

    private static List<Arc> arcs(List<NodeRun> nodes, Predicate<NodeRun> isDrawn) {
        var sortedTokens = nodes.stream()
                .filter(isDrawn)
                .flatMap(node -> node.tokens().stream().map(token -> new OwnedToken(node.node(), token)))
                .sorted(Comparator.comparing(OwnedToken::token).thenComparing(OwnedToken::node))
                .toList();
        var arcs = new ArrayList<Arc>();
        for (int i = 0; i < sortedTokens.size(); i++) {
            double to = turn(sortedTokens, i);
            double from = turn(sortedTokens, (i + sortedTokens.size() - 1) % sortedTokens.size());
            if (from >= to) {
                // The first arc wraps around the top of the circle. Any other such arc is empty: its token has the same
                // position as the previous token.
                to = i == 0 ? to + 1 : from;
            }
            arcs.add(new Arc(sortedTokens.get(i).node(), from, to));
        }
        return arcs;
    }

    /**
     * Returns a token's position as a fraction of a full turn. Numeric tokens are placed by value. String and byte
     * tokens have no distance, so they are spaced evenly.
     */
    private static double turn(List<OwnedToken> sortedTokens, int index) {
        Token token = sortedTokens.get(index).token();
        if (token instanceof Token.LongToken murmur) {
            return murmur.value() / Math.pow(2, 64) + 0.5;
        }
        if (token instanceof Token.BigIntegerToken random) {
            return new BigDecimal(random.value())
                    .divide(RANDOM_SIZE, MathContext.DECIMAL64)
                    .doubleValue();
        }
        return (double) index / sortedTokens.size();
    }
}
