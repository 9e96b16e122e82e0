package io.ringsim.ring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/**
 * The part of a ring that shares data with a new node: the mutable working state of one token allocation. A
 * <em>group</em> is a rack or a single node, and holds at most one replica of a range.
 *
 * @param vnodes the existing tokens, ascending
 * @param newGroup the group of the new node
 */
record AllocationRing(Partitioner partitioner, List<Node> nodes, List<Vnode> vnodes, int replicas, int newGroup) {
    private static final int EXCLUDED = -1;

    static final class Node {
        final int group;
        int tokens;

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

        void resize(double newSpan) {
            owner.load += newSpan - span;
            span = newSpan;
        }
    }

    static AllocationRing groupedByNode(TokenRing ring, Predicate<Location> isIncluded, int replicas) {
        return of(
                ring,
                index -> isIncluded.test(ring.locationAt(index)) ? index : EXCLUDED,
                replicas,
                ring.nodes().size());
    }

    static AllocationRing groupedByRack(TokenRing ring, List<Location> racks, Location newRack, int replicas) {
        return of(ring, index -> racks.indexOf(ring.locationAt(index)), replicas, racks.indexOf(newRack));
    }

    private static AllocationRing of(TokenRing ring, IntUnaryOperator groupOf, int replicas, int newGroup) {
        var all = new Node[ring.nodes().size()];
        Arrays.setAll(all, index -> new Node(groupOf.applyAsInt(index)));
        var nodes = new ArrayList<Node>();
        var vnodes = new ArrayList<Vnode>(ring.size());
        var tokens = ring.tokens();
        for (int position = 0; position < ring.size(); position++) {
            var owner = all[ring.ownerAt(position)];
            if (owner.group != EXCLUDED) {
                if (owner.tokens++ == 0) {
                    nodes.add(owner);
                }
                var vnode = new Vnode(tokens.get(position), owner);
                vnodes.add(vnode);
                vnode.insertBefore(vnodes.get(0));
            }
        }
        return new AllocationRing(ring.partitioner(), nodes, vnodes, replicas, newGroup);
    }
}
