package io.ringsim.ring;

import io.ringsim.ring.AllocationRing.Node;
import io.ringsim.ring.AllocationRing.Vnode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The two allocation algorithms of {@link CassandraTokenAllocator} that consider only primary ranges, and ignore
 * replication. Here, the load of a node is the fraction of the ring in its primary ranges.
 */
final class RangeSplits {
    // The bounds of the fraction at which ofLargestRanges splits a range. Both values are Cassandra's.
    private static final double SPLIT_MIN = 1 - 1 / Math.sqrt(5);
    private static final double SPLIT_MAX = SPLIT_MIN + 0.075;
    /** The largest fraction of a donor's range that a new token takes. The value is Cassandra's. */
    private static final double TAKEOVER_MAX = 0.9;

    private RangeSplits() {}

    /**
     * Repeatedly splits the largest range, like {@code TokenAllocatorBase#generateSplits}. The splits are uneven, so that
     * later nodes have ranges of many sizes to choose from.
     */
    static List<Token> ofLargestRanges(AllocationRing ring, int count, RandomGenerator random) {
        var ringTokens = new TreeSet<Token>();
        ring.vnodes().forEach(vnode -> ringTokens.add(vnode.token));
        var splitRandom = new Random(ringTokens.size());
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
                    largest.left(), largest.right(), SPLIT_MIN + (SPLIT_MAX - SPLIT_MIN) * splitRandom.nextDouble());
            chosen.add(token);
            ranges.add(new TokenRange(largest.left(), token));
            ranges.add(new TokenRange(token, largest.right()));
        }
        return chosen;
    }

    /**
     * Returns tokens that take load from the nodes that own the most, which are called donors. Follows Cassandra's
     * {@code NoReplicationTokenAllocator#addUnit}. Returns fewer than {@code count} tokens if a donor has too few
     * ranges.
     */
    static List<Token> ofLargestNodes(AllocationRing ring, int count) {
        for (var node : ring.nodes()) {
            if (!node.isMeasured) {
                measure(node);
            }
        }
        var byLoad = new ArrayList<>(ring.nodes());
        byLoad.sort(
                Comparator.<Node>comparingDouble(node -> -node.load).thenComparing(node -> node.vnodes.get(0).token));

        // A node donates if it owns more than the average of the earlier donors, itself and the new node.
        var donors = new ArrayList<Node>();
        double donorLoad = 0;
        for (var node : byLoad) {
            if (donors.size() == count || node.load <= (donorLoad + node.load) / (donors.size() + 2)) {
                break;
            }
            donorLoad += node.load;
            donors.add(node);
        }

        // The targets of the donors are spread around the average, so that later nodes find loads that differ.
        double average = donorLoad / (donors.size() + 1);
        double spread = average * Math.min(1, (count + 1.0) / (byLoad.size() + 1)) * 2 / (2 * count + 1);
        double targetLoad = average + spread / 2;
        int extraTokenCount = count % donors.size();

        var chosen = new ArrayList<Token>();
        for (var donor : donors) {
            int tokenCount = count / donors.size() + (extraTokenCount > 0 ? 1 : 0);
            extraTokenCount--;
            chosen.addAll(splitLargestRanges(donor, donor.load - targetLoad, tokenCount));
            targetLoad -= spread / donors.size();
        }
        return chosen;
    }

    /**
     * Recomputes the spans and the load of a node. The spans are summed from zero and in ring order, because rounding
     * errors decide the order of nodes whose loads are otherwise equal.
     */
    private static void measure(Node node) {
        node.load = 0;
        for (var vnode : node.vnodes) {
            vnode.span = TokenArithmetic.size(vnode.previous.token, vnode.token);
            node.load += vnode.span;
        }
        node.isMeasured = true;
    }

    /**
     * Returns one token in each of a donor's {@code count} largest ranges, or fewer if the donor has fewer ranges. The
     * tokens take the same fraction of each range, so that the donor loses about {@code excessLoad} in total.
     */
    private static List<Token> splitLargestRanges(Node donor, double excessLoad, int count) {
        var ranges = new PriorityQueue<Vnode>(Comparator.comparingDouble(vnode -> -vnode.span));
        ranges.addAll(donor.vnodes);
        var largest = new ArrayList<Vnode>();
        double size = 0;
        while (largest.size() < count && !ranges.isEmpty()) {
            var vnode = ranges.remove();
            largest.add(vnode);
            size += vnode.span;
        }
        double fraction = Math.max(1 - TAKEOVER_MAX, Math.min(TAKEOVER_MAX, excessLoad / size));
        return largest.stream()
                .map(vnode -> TokenArithmetic.split(vnode.previous.token, vnode.token, fraction))
                .toList();
    }
}
