package io.ringsim.ring;

import io.ringsim.ring.AllocationRing.Node;
import io.ringsim.ring.AllocationRing.Vnode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** The two methods of {@link CassandraTokenAllocator} that consider only primary ranges. */
final class RangeSplits {
    private static final double SPLIT_MIN = 1 - 1 / Math.sqrt(5);
    private static final double SPLIT_MAX = SPLIT_MIN + 0.075;
    private static final double TAKEOVER_MAX = 0.9;

    private RangeSplits() {}

    /**
     * Repeatedly splits the largest range, like {@code TokenAllocatorBase#generateSplits}. The splits are uneven, so that
     * later nodes have ranges of many sizes to choose from.
     */
    static List<Token> ofLargestRanges(AllocationRing ring, int count, RandomGenerator random) {
        var ringTokens = new TreeSet<Token>();
        ring.vnodes().forEach(vnode -> ringTokens.add(vnode.token));
        var fractions = new Random(ringTokens.size());
        var chosen = new ArrayList<Token>();
        if (ringTokens.isEmpty()) {
            chosen.add(ring.partitioner().randomToken(random));
            ringTokens.addAll(chosen);
        }
        var ranges = new PriorityQueue<>(
                Comparator.comparingDouble((TokenRange range) -> -TokenArithmetic.size(range.left(), range.right()))
                        .thenComparing(TokenRange::right));
        var previous = ringTokens.last();
        for (var token : ringTokens) {
            ranges.add(new TokenRange(previous, token));
            previous = token;
        }
        while (chosen.size() < count) {
            var largest = ranges.remove();
            var token = TokenArithmetic.split(
                    largest.left(), largest.right(), SPLIT_MIN + (SPLIT_MAX - SPLIT_MIN) * fractions.nextDouble());
            chosen.add(token);
            ranges.add(new TokenRange(largest.left(), token));
            ranges.add(new TokenRange(token, largest.right()));
        }
        return chosen;
    }

    /**
     * Takes the excess of the nodes that own the most, like {@code NoReplicationTokenAllocator#addUnit}. Returns fewer
     * than {@code count} tokens if one of those nodes has too few ranges.
     */
    static List<Token> ofLargestNodes(AllocationRing ring, int count) {
        ring.nodes().stream().filter(node -> !node.isMeasured).forEach(RangeSplits::measure);
        var byLoad = new ArrayList<>(ring.nodes());
        byLoad.sort(
                Comparator.<Node>comparingDouble(node -> -node.load).thenComparing(node -> node.vnodes.get(0).token));
        var donors = new LinkedHashMap<Node, PriorityQueue<Vnode>>();
        double total = 0;
        for (var node : byLoad) {
            if (donors.size() == count || node.load <= (total + node.load) / (donors.size() + 2)) {
                break;
            }
            total += node.load;
            donors.put(node, new PriorityQueue<>(Comparator.comparingDouble(vnode -> -vnode.span)));
        }
        donors.forEach((donor, ranges) -> ranges.addAll(donor.vnodes));
        double average = total / (donors.size() + 1);
        double spread = average * Math.min(1, (count + 1.0) / (byLoad.size() + 1)) * 2 / (2 * count + 1);
        double target = average + spread / 2;
        int extra = count % donors.size();
        var chosen = new ArrayList<Token>();
        for (var donor : donors.entrySet()) {
            int tokens = count / donors.size() + (extra-- > 0 ? 1 : 0);
            chosen.addAll(take(donor.getKey().load - target, donor.getValue(), tokens));
            target -= spread / donors.size();
        }
        return chosen;
    }

    /** Sums from zero and in ring order, because rounding decides between nodes of equal load. */
    private static void measure(Node node) {
        node.load = 0;
        for (var vnode : node.vnodes) {
            vnode.span = TokenArithmetic.size(vnode.previous.token, vnode.token);
            node.load += vnode.span;
        }
        node.isMeasured = true;
    }

    private static List<Token> take(double excess, PriorityQueue<Vnode> ranges, int count) {
        var largest = new ArrayList<Vnode>();
        double size = 0;
        while (largest.size() < count && !ranges.isEmpty()) {
            var vnode = ranges.remove();
            largest.add(vnode);
            size += vnode.span;
        }
        double fraction = Math.max(1 - TAKEOVER_MAX, Math.min(TAKEOVER_MAX, excess / size));
        return largest.stream()
                .map(vnode -> TokenArithmetic.split(vnode.previous.token, vnode.token, fraction))
                .toList();
    }
}
