package io.ringsim.ring;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of a ring that shares data with a new node: the mutable working state of one token allocation.
 *
 * <p>A <em>group</em> is a set of nodes that holds at most one replica of a range: a rack, or a single node. The
 * <em>span</em> of a token is the fraction of the ring that its owner replicates because of that token. The
 * <em>load</em> of a node is the sum of the spans of its tokens.
 *
 * @param vnodes the existing tokens in ascending order, which are also linked into a circular list
 * @param replicas the number of replicas of each range among these nodes
 * @param newGroup the group of the new node
 */
record AllocationRing(Partitioner partitioner, List<Node> nodes, List<Vnode> vnodes, int replicas, int newGroup) {

    /** A node with its share of the ring. */
    static final class Node {
        final int group;
        int tokenCount;

        /** The node's tokens in the ring, ascending. */
        final List<Vnode> vnodes = new ArrayList<>();

        /**
         * Whether {@link #load} is up to date for {@link RangeSplits}, which counts only primary ranges. Cleared when a
         * new token splits one of the node's ranges.
         */
        boolean isMeasured;

        /** The sum of the spans of the node's tokens. */
        double load;

        Node(int group) {
            this.group = group;
        }
    }

    /** A token in a circular list. */
    static final class Vnode {
        final Token token;
        final Node owner;
        Vnode previous = this;
        Vnode next = this;

        /** The fraction of the ring that the owner replicates because of this token. */
        double span;

        /** The smallest span that this token can have after one token of the new node has been inserted. */
        double spanMin;

        Vnode(Token token, Node owner) {
            this.token = token;
            this.owner = owner;
        }

        void insertBefore(Vnode successor) {
            next = successor;
            previous = successor.previous;
            previous.next = this;
            successor.previous = this;
        }

        void unlink() {
            previous.next = next;
            next.previous = previous;
        }

        /** Sets the span, and adjusts the load of the owner by the difference. */
        void resize(double newSpan) {
            owner.load += newSpan - span;
            span = newSpan;
        }
    }
}
