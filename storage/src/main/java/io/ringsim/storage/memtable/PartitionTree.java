package io.ringsim.storage.memtable;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One shard of a memtable: an insert-only B+tree of partitions, ordered by token and key. A single lock guards lookups
 * and inserts. The partition of an existing entry is replaced by compare-and-set, outside the lock.
 *
 * <p>A {@code prefix} is a {@code long} that is derived from a key's token and sorts like the token. Keys are compared
 * only if their prefixes are equal.
 */
final class PartitionTree {
    private static final int FAN_OUT = 64;

    /** The root of every empty tree, because most shards of a small memtable stay empty. Never modified. */
    private static final Node EMPTY = new Node(/* isLeaf= */ true);

    private Node root = EMPTY;
    private long size;

    /** A partition key and the current value of its partition. */
    static final class Entry {
        private static final VarHandle PARTITION;

        static {
            try {
                PARTITION = MethodHandles.lookup().findVarHandle(Entry.class, "partition", Partition.class);
            } catch (ReflectiveOperationException impossible) {
                throw new ExceptionInInitializerError(impossible);
            }
        }

        private final long prefix;
        private final Key key;
        private volatile Partition partition;

        private Entry(long prefix, Partition partition) {
            this.prefix = prefix;
            this.key = partition.key();
            this.partition = partition;
        }

        Key key() {
            return key;
        }

        Partition partition() {
            return partition;
        }

        boolean replace(Partition expected, Partition next) {
            return PARTITION.compareAndSet(this, expected, next);
        }

        private int compareTo(long otherPrefix, Key otherKey) {
            return prefix != otherPrefix ? Long.compare(prefix, otherPrefix) : key.compareTo(otherKey);
        }
    }

    /** A tree node. A leaf holds entries. A branch holds child nodes and the smallest entry of each child. */
    private static final class Node {
        private final boolean isLeaf;
        private final long[] prefixes = new long[FAN_OUT];
        private final Entry[] entries = new Entry[FAN_OUT];
        private Node @Nullable [] children;
        private int size;

        private Node(boolean isLeaf) {
            this.isLeaf = isLeaf;
            this.children = isLeaf ? null : new Node[FAN_OUT];
        }

        /** Returns the number of entries in this node that sort before the key. */
        private int lowerBound(long prefix, Key key) {
            int low = 0;
            int high = size;
            while (low < high) {
                int middle = (low + high) >>> 1;
                long middlePrefix = prefixes[middle];
                int order = middlePrefix != prefix
                        ? Long.compare(middlePrefix, prefix)
                        : entries[middle].compareTo(prefix, key);
                if (order < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        private boolean hasKeyAt(int index, long prefix, Key key) {
            return index < size && prefixes[index] == prefix && entries[index].compareTo(prefix, key) == 0;
        }

        private int childFor(long prefix, Key key) {
            int index = lowerBound(prefix, key);
            return hasKeyAt(index, prefix, key) ? index : Math.max(0, index - 1);
        }

        private Node child(int index) {
            return requireNonNull(children)[index];
        }

        private void insert(int index, Entry entry, @Nullable Node child) {
            System.arraycopy(prefixes, index, prefixes, index + 1, size - index);
            System.arraycopy(entries, index, entries, index + 1, size - index);
            prefixes[index] = entry.prefix;
            entries[index] = entry;
            if (child != null) {
                var nodes = requireNonNull(children);
                System.arraycopy(nodes, index, nodes, index + 1, size - index);
                nodes[index] = child;
            }
            size++;
        }

        /** Moves the entries from index {@code from} onward into a new node, and returns that node. */
        private Node split(int from) {
            var right = new Node(isLeaf);
            right.size = size - from;
            System.arraycopy(prefixes, from, right.prefixes, 0, right.size);
            System.arraycopy(entries, from, right.entries, 0, right.size);
            Arrays.fill(entries, from, size, null);
            if (!isLeaf) {
                var nodes = requireNonNull(children);
                System.arraycopy(nodes, from, requireNonNull(right.children), 0, right.size);
                Arrays.fill(nodes, from, size, null);
            }
            size = from;
            return right;
        }
    }

    /** Inserts the partition if its key is absent, and returns null. Otherwise returns the existing entry. */
    synchronized @Nullable Entry putIfAbsent(long prefix, Partition partition) {
        if (size == 0) {
            root = new Node(/* isLeaf= */ true);
        }
        var key = partition.key();
        var leaf = leafFor(prefix, key);
        int index = leaf.lowerBound(prefix, key);
        if (leaf.hasKeyAt(index, prefix, key)) {
            return leaf.entries[index];
        }

        var entry = new Entry(prefix, partition);
        size++;
        // The branches change only if the leaf splits or gets a new smallest entry.
        boolean changesOnlyLeaf = leaf.size < FAN_OUT && index > 0;
        if (changesOnlyLeaf) {
            leaf.insert(index, entry, /* child= */ null);
        } else {
            insertFromRoot(entry);
        }
        return null;
    }

    /** Inserts the entry and updates its branches. Adds a level if the root splits. */
    private void insertFromRoot(Entry entry) {
        var right = insert(root, entry);
        if (right != null) {
            var newRoot = new Node(/* isLeaf= */ false);
            newRoot.insert(0, root.entries[0], root);
            newRoot.insert(1, right.entries[0], right);
            root = newRoot;
        }
    }

    /** Inserts the entry into a subtree. Returns the new right sibling if the node was split, otherwise null. */
    private static @Nullable Node insert(Node node, Entry entry) {
        int index = node.lowerBound(entry.prefix, entry.key);
        if (node.isLeaf) {
            return insertInto(node, index, entry, null);
        }
        int childIndex = Math.max(0, index - 1);
        var child = node.child(childIndex);
        var right = insert(child, entry);
        node.prefixes[childIndex] = child.entries[0].prefix;
        node.entries[childIndex] = child.entries[0];
        return right == null ? null : insertInto(node, childIndex + 1, right.entries[0], right);
    }

    private static @Nullable Node insertInto(Node node, int index, Entry entry, @Nullable Node child) {
        if (node.size < FAN_OUT) {
            node.insert(index, entry, child);
            return null;
        }
        // Split unevenly on append, so that sequential inserts leave full nodes.
        int splitIndex = index == FAN_OUT ? FAN_OUT - 1 : FAN_OUT / 2;
        var right = node.split(splitIndex);
        if (index <= splitIndex) {
            node.insert(index, entry, child);
        } else {
            right.insert(index - splitIndex, entry, child);
        }
        return right;
    }

    synchronized @Nullable Entry get(long prefix, Key key) {
        var leaf = leafFor(prefix, key);
        int index = leaf.lowerBound(prefix, key);
        return leaf.hasKeyAt(index, prefix, key) ? leaf.entries[index] : null;
    }

    private Node leafFor(long prefix, Key key) {
        var node = root;
        while (!node.isLeaf) {
            node = node.child(node.childFor(prefix, key));
        }
        return node;
    }

    /**
     * Returns the next entries after the key, in order, from at most one leaf. Returns an empty array at the end of the
     * tree.
     */
    synchronized Entry[] entriesAfter(long prefix, Key key, boolean inclusive) {
        return entriesAfter(root, prefix, key, inclusive);
    }

    private static Entry[] entriesAfter(Node node, long prefix, Key key, boolean inclusive) {
        if (node.isLeaf) {
            int from = node.lowerBound(prefix, key);
            if (!inclusive && node.hasKeyAt(from, prefix, key)) {
                from++;
            }
            return Arrays.copyOfRange(node.entries, from, node.size);
        }
        for (int i = node.childFor(prefix, key); i < node.size; i++) {
            var successors = entriesAfter(node.child(i), prefix, key, inclusive);
            if (successors.length > 0) {
                return successors;
            }
        }
        return new Entry[0];
    }

    synchronized long size() {
        return size;
    }

    /** Returns the entries of the first leaf. */
    synchronized Entry[] firstEntries() {
        var node = root;
        while (!node.isLeaf) {
            node = node.child(0);
        }
        return Arrays.copyOf(node.entries, node.size);
    }
}
