package io.ringsim.ring;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of a ring that shares data with a new node: the mutable working state of one token allocation. A
 * <em>group</em> is a rack or a single node, and holds at most one replica of a range.
 *
 * @param vnodes the existing tokens, ascending and linked
 * @param newGroup the group of the new node
 */
record AllocationRing(Partitioner partitioner, List<Node> nodes, List<Vnode> vnodes, int replicas, int newGroup) {

    static final class Node {
        final int group;
        int tokens;

        /** The node's tokens in the ring, ascending. */
        final List<Vnode> vnodes = new ArrayList<>();

        /** Whether the load is the sum of the node's primary ranges as they are now. */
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

        /** The size below which a token of the new node cannot reduce the span. */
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

        void resize(double newSpan) {
            owner.load += newSpan - span;
            span = newSpan;
        }
    }
}
