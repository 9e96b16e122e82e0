package io.ringsim.ring;

import io.ringsim.ring.AllocationRing.Node;
import io.ringsim.ring.AllocationRing.Vnode;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/**
 * The allocation of tokens for one joining node, by the rules of Cassandra's {@code
 * ReplicationAwareTokenAllocator#addUnit}. It greedily chooses the range midpoints that most reduce the variance of the
 * replicated ownership, both per token and per node. {@link AllocationRing} defines the terms <em>group</em>,
 * <em>span</em> and <em>load</em>.
 *
 * <p>In an evenly spaced ring, many candidates tie, and rounding errors and the queue's insertion order decide between
 * them. The order of the floating-point operations therefore affects the result, and must not be changed.
 */
final class ReplicaBalancer {
    /** A possible token. Its cost is the change in variance that it causes, so lower is better. */
    private record Candidate(Token token, Vnode successor, double cost) implements Comparable<Candidate> {
        @Override
        public int compareTo(Candidate other) {
            return Double.compare(cost, other.cost);
        }
    }

    private final AllocationRing ring;
    private final Node joiner;
    /** The span that every token would have in a perfectly balanced ring that includes the joiner. */
    private final double idealSpan;

    // Scratch buffers with one element per replica. Each method fills a buffer before it reads it. They are fields only
    // to avoid an allocation for each range of the ring.
    private final Vnode[] predecessors;
    private final Vnode[] successors;
    private final double[] spanGrowth;

    ReplicaBalancer(AllocationRing ring, int tokenCount) {
        this.ring = ring;
        idealSpan = (double) ring.replicas() / (ring.vnodes().size() + tokenCount);
        joiner = new Node(ring.newGroup());
        joiner.tokenCount = tokenCount;
        joiner.load = tokenCount * idealSpan;
        predecessors = new Vnode[ring.replicas()];
        successors = new Vnode[ring.replicas()];
        spanGrowth = new double[ring.replicas()];
    }

    /** Returns the joiner's tokens. They are linked into the ring during the search, and unlinked at the end. */
    List<Token> allocate() {
        ring.nodes().forEach(node -> node.load = 0);
        for (var vnode : ring.vnodes()) {
            vnode.span = 0;
            updateSpan(vnode);
        }

        var queue = new PriorityQueue<Candidate>(ring.vnodes().size());
        for (var vnode : ring.vnodes()) {
            queue.add(evaluate(
                    ring.partitioner().midpoint(vnode.previous.token, vnode.token), vnode, /* tokenCountAfter= */ 1));
        }

        // Each accepted token changes the costs, so the head of the queue is evaluated again before it is accepted.
        var chosen = new ArrayList<Token>();
        while (chosen.size() < joiner.tokenCount) {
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

    /** Links a candidate into the ring as a token of the joiner, and updates the spans that it changes. */
    private void accept(Candidate candidate) {
        var vnode = new Vnode(candidate.token(), joiner);
        vnode.span = idealSpan;
        vnode.insertBefore(candidate.successor());
        joiner.vnodes.add(vnode);
        updateSpan(vnode);
        fillWithSuccessors(successors, candidate.successor());
        for (var affected : successors) {
            updateSpan(affected);
        }
    }

    /** Recomputes the span of a token, and the smallest span to which one token of the joiner could reduce it. */
    private void updateSpan(Vnode vnode) {
        int startIndex = fillWithPredecessors(predecessors, vnode.previous, vnode.owner.group);
        vnode.resize(TokenArithmetic.size(predecessors[startIndex].token, vnode.token));
        if (vnode.owner.group == joiner.group) {
            // A token of the same group can take over any part of the span.
            vnode.spanMin = 0;
        } else if (startIndex < predecessors.length - 1 || containsGroup(predecessors, startIndex, joiner.group)) {
            // The span starts at a token of the owner's own group, or already contains a token of the joiner's group.
            vnode.spanMin = vnode.span;
        } else {
            // The joiner would add one group to the span, which would then start one group later.
            vnode.spanMin = TokenArithmetic.size(predecessors[startIndex - 1].token, vnode.token);
        }
    }

    /**
     * Computes the cost of giving a token to the joiner, without changing the ring.
     *
     * @param successor the next token on the ring after {@code token}
     * @param tokenCountAfter the number of tokens that have been chosen for the joiner once this token is accepted
     */
    private Candidate evaluate(Token token, Vnode successor, int tokenCountAfter) {
        // The cost per token covers the span of the new token, and the spans of the replicas that follow it.
        int startIndex = fillWithPredecessors(predecessors, successor.previous, joiner.group);
        double joinerSpan = TokenArithmetic.size(predecessors[startIndex].token, token);
        double tokenCost = deviationChange(idealSpan, joinerSpan) / square(joiner.tokenCount);
        double joinerLoad = joiner.load + (joinerSpan - idealSpan);
        fillWithSuccessors(successors, successor);
        for (int i = 0; i < successors.length; i++) {
            var vnode = successors[i];
            double span = Math.max(vnode.spanMin, TokenArithmetic.size(token, vnode.token));
            tokenCost += deviationChange(vnode.span, span) / square(vnode.owner.tokenCount);
            spanGrowth[i] = span - vnode.span;
        }

        // The cost per node covers the loads of the owners of those spans. The load of the joiner is weighted by the
        // fraction of its tokens that have been chosen.
        double nodeCost = 0;
        for (int i = successors.length - 1; i >= 0; i--) {
            var owner = successors[i].owner;
            if (owner == joiner) {
                joinerLoad += spanGrowth[i];
            } else {
                nodeCost += loadCost(owner, owner.load + spanGrowth[i]);
            }
        }
        nodeCost += loadCost(joiner, joinerLoad) * ((double) tokenCountAfter / joiner.tokenCount);
        return new Candidate(token, successor, tokenCost + nodeCost);
    }

    /**
     * Walks the ring backwards, and fills the buffer with the first token of each group that it meets. Stops when the
     * buffer is full or at a token of {@code ownerGroup}. That last token is where the span of the owner's token
     * starts.
     *
     * @return the index of the last token in the buffer
     */
    private static int fillWithPredecessors(Vnode[] buffer, Vnode from, int ownerGroup) {
        int groupCount = 0;
        for (var vnode = from; ; vnode = vnode.previous) {
            if (!containsGroup(buffer, groupCount, vnode.owner.group)) {
                buffer[groupCount++] = vnode;
                if (groupCount == buffer.length || vnode.owner.group == ownerGroup) {
                    return groupCount - 1;
                }
            }
        }
    }

    /**
     * Walks the ring forwards, and fills the buffer with the first token of each group that it meets. The owners of
     * these tokens are the replicas of the range that ends at {@code from}.
     */
    private static void fillWithSuccessors(Vnode[] buffer, Vnode from) {
        int groupCount = 0;
        for (var vnode = from; groupCount < buffer.length; vnode = vnode.next) {
            if (!containsGroup(buffer, groupCount, vnode.owner.group)) {
                buffer[groupCount++] = vnode;
            }
        }
    }

    private static boolean containsGroup(Vnode[] vnodes, int length, int group) {
        for (int i = 0; i < length; i++) {
            if (vnodes[i].owner.group == group) {
                return true;
            }
        }
        return false;
    }

    /** Returns the change in the squared deviation of a node's mean span if the node had the given load. */
    private double loadCost(Node node, double newLoad) {
        return deviationChange(node.load / node.tokenCount, newLoad / node.tokenCount);
    }

    /** Returns the change in the squared deviation from {@link #idealSpan} when a span is resized. */
    private double deviationChange(double oldSpan, double newSpan) {
        return square(newSpan - idealSpan) - square(oldSpan - idealSpan);
    }

    private static double square(double value) {
        return value * value;
    }
}
