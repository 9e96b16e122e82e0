package io.ringsim.ring;

import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of nodes that stores only its differences from a sorted list, which it shares with other sets. Each
 * node of a large ring marks almost all of its peers up, so independent sets would together need an entry for each pair
 * of nodes. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
@SuppressWarnings("JdkObsolete") // RingKnowledge#up is a SortedSet
public final class NodeSet extends AbstractSet<NodeId> implements SortedSet<NodeId> {
    public static final NodeSet EMPTY = new NodeSet(List.of(), new TreeSet<>(), /* size= */ 0);

    private final List<NodeId> shared;

    /** The nodes of {@link #shared} that are absent, and the other nodes that are present. */
    private final SortedSet<NodeId> exceptions;

    private final int size;

    private NodeSet(List<NodeId> shared, SortedSet<NodeId> exceptions, int size) {
        this.shared = shared;
        this.exceptions = exceptions;
        this.size = size;
    }

    /**
     * Returns a set of the given nodes, or the argument itself if it is a {@code NodeSet}. The sets that {@link #plus}
     * and {@link #minus} derive from the result share its list of nodes.
     */
    public static NodeSet of(Collection<NodeId> nodes) {
        if (nodes instanceof NodeSet set) {
            return set;
        }
        var sorted = List.copyOf(new TreeSet<>(nodes));
        return new NodeSet(sorted, EMPTY.exceptions, sorted.size());
    }

    public NodeSet plus(Collection<NodeId> nodes) {
        return size == 0 && nodes instanceof NodeSet set ? set : withMembership(nodes, /* isPresent= */ true);
    }

    public NodeSet minus(Collection<NodeId> nodes) {
        return withMembership(nodes, /* isPresent= */ false);
    }

    private NodeSet withMembership(Collection<NodeId> nodes, boolean isPresent) {
        var newExceptions = new TreeSet<>(exceptions);
        int changeCount = 0;
        for (var node : nodes) {
            // A node is an exception exactly if its membership differs from what the shared list says.
            boolean hasChanged = isShared(node) == isPresent ? newExceptions.remove(node) : newExceptions.add(node);
            if (hasChanged) {
                changeCount++;
            }
        }
        return new NodeSet(shared, newExceptions, size + (isPresent ? changeCount : -changeCount));
    }

    /**
     * Returns the members of a ring that are not in this set, in any order. Once the ring has cached its difference
     * from the shared list, the cost does not depend on the number of members that are in the set.
     */
    public Stream<NodeId> absentMembers(TokenRing ring) {
        return Stream.concat(
                ring.membersNotIn(shared).stream().filter(node -> !exceptions.contains(node)),
                exceptions.stream().filter(node -> isShared(node) && ring.isMember(node)));
    }

    private boolean isShared(NodeId node) {
        return Collections.binarySearch(shared, node) >= 0;
    }

    @Override
    public boolean contains(@Nullable Object other) {
        return other instanceof NodeId node && isShared(node) != exceptions.contains(node);
    }

    /** If both sets share their list, the cost depends only on their differences from it. */
    @Override
    public boolean containsAll(Collection<?> nodes) {
        if (nodes instanceof NodeSet other && other.shared.equals(shared)) {
            return Stream.concat(exceptions.stream(), other.exceptions.stream())
                    .filter(other::contains)
                    .allMatch(this::contains);
        }
        return super.containsAll(nodes);
    }

    @Override
    public int size() {
        return size;
    }

    private SortedSet<NodeId> toSortedSet() {
        var members = new TreeSet<>(shared);
        members.addAll(exceptions);
        for (var node : exceptions) {
            if (isShared(node)) {
                members.remove(node);
            }
        }
        return Collections.unmodifiableSortedSet(members);
    }

    @Override
    public Iterator<NodeId> iterator() {
        return toSortedSet().iterator();
    }

    @Override
    public @Nullable Comparator<NodeId> comparator() {
        return null;
    }

    @Override
    public SortedSet<NodeId> subSet(NodeId from, NodeId to) {
        return toSortedSet().subSet(from, to);
    }

    @Override
    public SortedSet<NodeId> headSet(NodeId to) {
        return toSortedSet().headSet(to);
    }

    @Override
    public SortedSet<NodeId> tailSet(NodeId from) {
        return toSortedSet().tailSet(from);
    }

    @Override
    public NodeId first() {
        return toSortedSet().first();
    }

    @Override
    public NodeId last() {
        return toSortedSet().last();
    }
}
