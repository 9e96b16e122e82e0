package io.ringsim.data;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;

/**
 * An immutable list of range tombstones, stored as an AVL tree. Replacing a sublist shares most nodes with the old tree,
 * and takes logarithmic time, however long that sublist is.
 */
final class RangeTree extends AbstractList<RangeTombstone> {
    static final RangeTree EMPTY = new RangeTree();

    private final RangeTree left;
    private final RangeTombstone range;
    private final RangeTree right;
    private final int size;
    private final int height;

    /** Creates the empty tree, whose children and range are never read. */
    private RangeTree() {
        left = this;
        range = new RangeTombstone(Slice.ALL, new Deletion(0, 0));
        right = this;
        size = 0;
        height = 0;
    }

    private RangeTree(RangeTree left, RangeTombstone range, RangeTree right) {
        this.left = left;
        this.range = range;
        this.right = right;
        size = left.size + 1 + right.size;
        height = 1 + Math.max(left.height, right.height);
    }

    static RangeTree copyOf(List<RangeTombstone> ranges) {
        int middle = ranges.size() / 2;
        return ranges.isEmpty()
                ? EMPTY
                : new RangeTree(
                        copyOf(ranges.subList(0, middle)),
                        ranges.get(middle),
                        copyOf(ranges.subList(middle + 1, ranges.size())));
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public RangeTombstone get(int index) {
        if (Objects.checkIndex(index, size) == left.size) {
            return range;
        }
        return index < left.size ? left.get(index) : right.get(index - left.size - 1);
    }

    /**
     * Returns a copy in which the elements from {@code from}, inclusive, to {@code to}, exclusive, are replaced.
     *
     * @param replacement not empty
     */
    RangeTree replace(int from, int to, List<RangeTombstone> replacement) {
        int last = replacement.size() - 1;
        var head = take(from);
        for (var next : replacement.subList(0, last)) {
            head = join(head, next, EMPTY);
        }
        return join(head, replacement.get(last), drop(to));
    }

    private RangeTree take(int count) {
        if (count == size) {
            return this;
        }
        return count <= left.size ? left.take(count) : join(left, range, right.take(count - left.size - 1));
    }

    private RangeTree drop(int count) {
        if (count == 0) {
            return this;
        }
        return count <= left.size ? join(left.drop(count), range, right) : right.drop(count - left.size - 1);
    }

    /** Concatenates two trees of any heights, with one element between them. */
    private static RangeTree join(RangeTree left, RangeTombstone range, RangeTree right) {
        if (left.height > right.height + 1) {
            return balance(left.left, left.range, join(left.right, range, right));
        }
        return right.height > left.height + 1
                ? balance(join(left, range, right.left), right.range, right.right)
                : new RangeTree(left, range, right);
    }

    /** Creates a node whose children differ in height by at most 2, and rotates it if they differ by 2. */
    private static RangeTree balance(RangeTree left, RangeTombstone range, RangeTree right) {
        if (left.height > right.height + 1) {
            var child = left.right.height > left.left.height ? left.rotateLeft() : left;
            return new RangeTree(child, range, right).rotateRight();
        }
        if (right.height > left.height + 1) {
            var child = right.left.height > right.right.height ? right.rotateRight() : right;
            return new RangeTree(left, range, child).rotateLeft();
        }
        return new RangeTree(left, range, right);
    }

    private RangeTree rotateLeft() {
        return new RangeTree(new RangeTree(left, range, right.left), right.range, right.right);
    }

    private RangeTree rotateRight() {
        return new RangeTree(left.left, left.range, new RangeTree(left.right, range, right));
    }
}
