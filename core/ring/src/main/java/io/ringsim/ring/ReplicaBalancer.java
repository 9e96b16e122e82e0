package io.ringsim.ring;

import io.ringsim.ring.AllocationRing.Node;
import io.ringsim.ring.AllocationRing.Vnode;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/**
 * One allocation by the rules of Cassandra's {@code ReplicationAwareTokenAllocator#addUnit}: a greedy choice of the range
 * midpoints that most reduce the variance of the replicated ownership, per token and per node.
 *
 * <p>In an evenly spaced ring, rounding and the queue's insertion order break the ties. The order of the floating-point
 * operations is therefore part of the result.
 */
final class ReplicaBalancer {
    private record Candidate(Token token, Vnode successor, double cost) implements Comparable<Candidate> {
        @Override
        public int compareTo(Candidate other) {
            return Double.compare(cost, other.cost);
        }
    }

    private final AllocationRing ring;
    private final Node joiner;
    private final double idealSpan;

    // Buffers with one element per replica, reused because every range of the ring is evaluated.
    private final Vnode[] before;
    private final Vnode[] after;
    private final double[] growth;

    ReplicaBalancer(AllocationRing ring, int count) {
        this.ring = ring;
        idealSpan = (double) ring.replicas() / (ring.vnodes().size() + count);
        joiner = new Node(ring.newGroup());
        joiner.tokens = count;
        joiner.load = count * idealSpan;
        before = new Vnode[ring.replicas()];
        after = new Vnode[ring.replicas()];
        growth = new double[ring.replicas()];
    }

    List<Token> allocate() {
        ring.nodes().forEach(node -> node.load = 0);
        for (var vnode : ring.vnodes()) {
            vnode.span = 0;
            measure(vnode);
        }
        var queue = new PriorityQueue<Candidate>(ring.vnodes().size());
        for (var vnode : ring.vnodes()) {
            queue.add(evaluate(ring.partitioner().midpoint(vnode.previous.token, vnode.token), vnode, 1));
        }
        var chosen = new ArrayList<Token>();
        while (chosen.size() < joiner.tokens) {
            var stale = queue.remove();
            var candidate = evaluate(stale.token(), stale.successor(), chosen.size() + 1);
            if (queue.isEmpty() || candidate.cost() <= queue.element().cost()) {
                accept(candidate);
                chosen.add(candidate.token());
            } else {
                queue.add(candidate);
            }
        }
        joiner.vnodes.forEach(Vnode::unlink);
        return chosen;
    }

    private void accept(Candidate candidate) {
        var vnode = new Vnode(candidate.token(), joiner);
        vnode.span = idealSpan;
        vnode.insertBefore(candidate.successor());
        joiner.vnodes.add(vnode);
        measure(vnode);
        walkForward(candidate.successor());
        for (var affected : after) {
            measure(affected);
        }
    }

    private void measure(Vnode vnode) {
        int last = walkBack(vnode.previous, vnode.owner.group);
        vnode.resize(TokenArithmetic.size(before[last].token, vnode.token));
        if (vnode.owner.group == joiner.group) {
            vnode.spanMin = 0;
        } else if (last < before.length - 1 || contains(before, last, joiner.group)) {
            vnode.spanMin = vnode.span;
        } else {
            vnode.spanMin = TokenArithmetic.size(before[last - 1].token, vnode.token);
        }
    }

    /** Returns a token with its cost as the joiner's n-th token, counting from 1. */
    private Candidate evaluate(Token token, Vnode successor, int nth) {
        double ownSpan = TokenArithmetic.size(before[walkBack(successor.previous, joiner.group)].token, token);
        double tokenCost = deviationChange(idealSpan, ownSpan) / square(joiner.tokens);
        double ownLoad = joiner.load + (ownSpan - idealSpan);
        walkForward(successor);
        for (int i = 0; i < after.length; i++) {
            var vnode = after[i];
            double span = Math.max(vnode.spanMin, TokenArithmetic.size(token, vnode.token));
            tokenCost += deviationChange(vnode.span, span) / square(vnode.owner.tokens);
            growth[i] = span - vnode.span;
        }
        double nodeCost = 0;
        for (int i = after.length - 1; i >= 0; i--) {
            var owner = after[i].owner;
            if (owner == joiner) {
                ownLoad += growth[i];
            } else {
                nodeCost += loadCost(owner, owner.load + growth[i]);
            }
        }
        nodeCost += loadCost(joiner, ownLoad) * ((double) nth / joiner.tokens);
        return new Candidate(token, successor, tokenCost + nodeCost);
    }

    /** Fills {@link #before} with the nearest token of each group, and returns the index at which the span starts. */
    private int walkBack(Vnode from, int ownGroup) {
        int groupCount = 0;
        for (var vnode = from; ; vnode = vnode.previous) {
            if (!contains(before, groupCount, vnode.owner.group)) {
                before[groupCount++] = vnode;
                if (groupCount == before.length || vnode.owner.group == ownGroup) {
                    return groupCount - 1;
                }
            }
        }
    }

    /** Fills {@link #after} with the tokens that replicate the range that ends at a token. */
    private void walkForward(Vnode from) {
        int groupCount = 0;
        for (var vnode = from; groupCount < after.length; vnode = vnode.next) {
            if (!contains(after, groupCount, vnode.owner.group)) {
                after[groupCount++] = vnode;
            }
        }
    }

    private static boolean contains(Vnode[] vnodes, int length, int group) {
        for (int i = 0; i < length; i++) {
            if (vnodes[i].owner.group == group) {
                return true;
            }
        }
        return false;
    }

    private double loadCost(Node node, double newLoad) {
        return deviationChange(node.load / node.tokens, newLoad / node.tokens);
    }

    private double deviationChange(double oldSpan, double newSpan) {
        return square(newSpan - idealSpan) - square(oldSpan - idealSpan);
    }

    private static double square(double value) {
        return value * value;
    }
}
