package io.ringsim.data;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.BinaryOperator;

/**
 * An immutable B-tree of the rows of a partition. An update returns a new tree that shares most nodes with the old one.
 * So writers can replace a partition by compare-and-set without affecting concurrent readers.
 */
abstract sealed class RowTree {
    private static final int FAN_OUT = 32;

    static final RowTree EMPTY = new Leaf(new Row[0]);

    abstract int size();

    /** Returns the row at a zero-based index in clustering order. */
    abstract Row get(int index);

    /** Returns the number of rows before the position. */
    abstract int indexOf(Position position, Comparator<Bytes> order);

    /** Inserts the row, and returns the updated tree node, or two nodes if it had to be split. */
    abstract RowTree[] insert(Row row, Comparator<Bytes> order, BinaryOperator<Row> merge);

    abstract Row first();

    /** Returns a tree with the row added, or merged into the existing row with the same clustering. */
    RowTree upsert(Row row, Comparator<Bytes> order, BinaryOperator<Row> merge) {
        var nodes = insert(row, order, merge);
        return nodes.length == 1 ? nodes[0] : new Branch(nodes);
    }

    /** Builds a tree from sorted rows. */
    static RowTree of(Row... sorted) {
        if (sorted.length <= FAN_OUT) {
            return new Leaf(sorted);
        }
        RowTree[] level = new RowTree[(sorted.length + FAN_OUT - 1) / FAN_OUT];
        for (int i = 0; i < level.length; i++) {
            level[i] = new Leaf(Arrays.copyOfRange(sorted, i * FAN_OUT, Math.min(sorted.length, (i + 1) * FAN_OUT)));
        }
        while (level.length > 1) {
            var parents = new RowTree[(level.length + FAN_OUT - 1) / FAN_OUT];
            for (int i = 0; i < parents.length; i++) {
                parents[i] =
                        new Branch(Arrays.copyOfRange(level, i * FAN_OUT, Math.min(level.length, (i + 1) * FAN_OUT)));
            }
            level = parents;
        }
        return level[0];
    }

    private static final class Leaf extends RowTree {
        private final Row[] rows;

        private Leaf(Row[] rows) {
            this.rows = rows;
        }

        @Override
        int size() {
            return rows.length;
        }

        @Override
        Row get(int index) {
            return rows[index];
        }

        @Override
        Row first() {
            return rows[0];
        }

        @Override
        int indexOf(Position position, Comparator<Bytes> order) {
            int low = 0;
            int high = rows.length;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (rows[middle].position().compareTo(position, order) < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        @Override
        RowTree[] insert(Row row, Comparator<Bytes> order, BinaryOperator<Row> merge) {
            int index = indexOf(row.position(), order);
            if (index < rows.length && order.compare(rows[index].clustering(), row.clustering()) == 0) {
                var changed = rows.clone();
                changed[index] = merge.apply(rows[index], row);
                return new RowTree[] {new Leaf(changed)};
            }
            var grown = new Row[rows.length + 1];
            System.arraycopy(rows, 0, grown, 0, index);
            grown[index] = row;
            System.arraycopy(rows, index, grown, index + 1, rows.length - index);
            if (grown.length <= FAN_OUT) {
                return new RowTree[] {new Leaf(grown)};
            }
            int splitIndex = splitPoint(grown.length, index);
            return new RowTree[] {
                new Leaf(Arrays.copyOfRange(grown, 0, splitIndex)),
                new Leaf(Arrays.copyOfRange(grown, splitIndex, grown.length))
            };
        }
    }

    private static final class Branch extends RowTree {
        private final RowTree[] children;

        /** For each child, the number of rows in that child and in all children before it. */
        private final int[] ends;

        private Branch(RowTree[] children) {
            this.children = children;
            this.ends = new int[children.length];
            int end = 0;
            for (int i = 0; i < children.length; i++) {
                end += children[i].size();
                ends[i] = end;
            }
        }

        @Override
        int size() {
            return ends[ends.length - 1];
        }

        @Override
        Row get(int index) {
            // The row is in the first child whose cumulative count exceeds the index.
            int match = Arrays.binarySearch(ends, index + 1);
            int childIndex = match < 0 ? -match - 1 : match;
            return children[childIndex].get(index - firstRowIndexOf(childIndex));
        }

        @Override
        Row first() {
            return children[0].first();
        }

        private int firstRowIndexOf(int childIndex) {
            return childIndex == 0 ? 0 : ends[childIndex - 1];
        }

        /** Returns the last child that starts at or before the position, or the first child if there is none. */
        private int childFor(Position position, Comparator<Bytes> order) {
            int low = 0;
            int high = children.length - 1;
            while (low < high) {
                int middle = (low + high + 1) >>> 1;
                if (children[middle].first().position().compareTo(position, order) <= 0) {
                    low = middle;
                } else {
                    high = middle - 1;
                }
            }
            return low;
        }

        @Override
        int indexOf(Position position, Comparator<Bytes> order) {
            int childIndex = childFor(position, order);
            return firstRowIndexOf(childIndex) + children[childIndex].indexOf(position, order);
        }

        @Override
        RowTree[] insert(Row row, Comparator<Bytes> order, BinaryOperator<Row> merge) {
            int childIndex = childFor(row.position(), order);
            var replaced = children[childIndex].insert(row, order, merge);
            if (replaced.length == 1) {
                var changed = children.clone();
                changed[childIndex] = replaced[0];
                return new RowTree[] {new Branch(changed)};
            }
            var grown = new RowTree[children.length + 1];
            System.arraycopy(children, 0, grown, 0, childIndex);
            grown[childIndex] = replaced[0];
            grown[childIndex + 1] = replaced[1];
            System.arraycopy(children, childIndex + 1, grown, childIndex + 2, children.length - childIndex - 1);
            if (grown.length <= FAN_OUT) {
                return new RowTree[] {new Branch(grown)};
            }
            int splitIndex = splitPoint(grown.length, childIndex);
            return new RowTree[] {
                new Branch(Arrays.copyOfRange(grown, 0, splitIndex)),
                new Branch(Arrays.copyOfRange(grown, splitIndex, grown.length))
            };
        }
    }

    /**
     * Returns the index at which an overfull node is split. If the insertion was at the end of the node, only the last
     * element is split off, so that inserting rows in order leaves full nodes. Otherwise the node is halved.
     */
    private static int splitPoint(int length, int insertedIndex) {
        return insertedIndex >= length - 2 ? length - 1 : length / 2;
    }
}
