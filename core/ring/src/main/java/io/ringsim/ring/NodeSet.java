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
 * An immutable set of nodes that stores only its differences from a shared list. Each node of a large ring marks almost
 * all peers up, and separate sets would need an entry for each pair of nodes. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
@SuppressWarnings("JdkObsolete") // RingKnowledge#up is a SortedSet
public final class NodeSet extends AbstractSet<NodeId> implements SortedSet<NodeId> {
    public static final NodeSet EMPTY = new NodeSet(List.of(), new TreeSet<>(), 0);

    private final List<NodeId> shared;

    /** The nodes of {@link #shared} that are absent, and the other nodes that are present. */
    private final SortedSet<NodeId> exceptions;

    private final int size;

    private NodeSet(List<NodeId> shared, SortedSet<NodeId> exceptions, int size) {
        this.shared = shared;
        this.exceptions = exceptions;
        this.size = size;
    }

    /** Returns a set whose storage all sets that derive from it share. Returns the argument if it is such a set. */
    public static NodeSet of(Collection<NodeId> nodes) {
        if (nodes instanceof NodeSet set) {
            return set;
        }
        var sorted = List.copyOf(new TreeSet<>(nodes));
        return new NodeSet(sorted, EMPTY.exceptions, sorted.size());
    }

    public NodeSet with(Collection<NodeId> nodes) {
        return size == 0 && nodes instanceof NodeSet set ? set : changed(nodes, true);
    }

    public NodeSet without(Collection<NodeId> nodes) {
        return changed(nodes, false);
    }

    private NodeSet changed(Collection<NodeId> nodes, boolean isPresent) {
        var next = new TreeSet<>(exceptions);
        int changes = 0;
        for (var node : nodes) {
            boolean hasChanged = isShared(node) == isPresent ? next.remove(node) : next.add(node);
            changes += hasChanged ? 1 : 0;
        }
        return new NodeSet(shared, next, size + (isPresent ? changes : -changes));
    }

    /** Returns the members of a ring that this set lacks, in any order. Does not visit the other members. */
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

    @Override
    public int size() {
        return size;
    }

    private SortedSet<NodeId> expanded() {
        var members = new TreeSet<>(shared);
        members.addAll(exceptions);
        exceptions.stream().filter(this::isShared).forEach(members::remove);
        return Collections.unmodifiableSortedSet(members);
    }

    @Override
    public Iterator<NodeId> iterator() {
        return expanded().iterator();
    }

    @Override
    public @Nullable Comparator<NodeId> comparator() {
        return null;
    }

    @Override
    public SortedSet<NodeId> subSet(NodeId from, NodeId to) {
        return expanded().subSet(from, to);
    }

    @Override
    public SortedSet<NodeId> headSet(NodeId to) {
        return expanded().headSet(to);
    }

    @Override
    public SortedSet<NodeId> tailSet(NodeId from) {
        return expanded().tailSet(from);
    }

    @Override
    public NodeId first() {
        return expanded().first();
    }

    @Override
    public NodeId last() {
        return expanded().last();
    }
}
