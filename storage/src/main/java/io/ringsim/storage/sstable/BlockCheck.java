package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Position;
import io.ringsim.data.Unfiltered;
import java.util.Comparator;
import java.util.Optional;

/**
 * Verifies that the rows and markers of a partition are in clustering order, and match the block boundaries in its
 * column index.
 */
final class BlockCheck {
    private final Comparator<Bytes> order;
    private final Optional<ColumnIndex> columns;
    private Position last = Position.BOTTOM;
    private boolean hasItems;
    private int block;
    private Optional<String> problem = Optional.empty();

    BlockCheck(Comparator<Bytes> order, Optional<ColumnIndex> columns) {
        this.order = order;
        this.columns = columns;
    }

    void add(Unfiltered item) {
        var position = item.position();
        if (hasItems && last.compareTo(position, order) >= 0) {
            problem = Optional.of(position + " is out of order after " + last);
        }
        if (columns.isPresent()) {
            var blocks = columns.get().blocks();
            if (hasItems && last.equals(blocks.get(block).last())) {
                block++;
                if (block == blocks.size() || !blocks.get(block).first().equals(position)) {
                    problem = Optional.of("no column index block starts at " + position);
                    block = Math.min(block, blocks.size() - 1);
                }
            } else if (!hasItems && !blocks.get(0).first().equals(position)) {
                problem = Optional.of("the first column index block does not start at " + position);
            }
        }
        hasItems = true;
        last = position;
    }

    Optional<String> finish() {
        if (problem.isEmpty()
                && columns.isPresent()
                && !columns.get()
                        .blocks()
                        .get(columns.get().blocks().size() - 1)
                        .last()
                        .equals(last)) {
            return Optional.of("the last column index block does not end at " + last);
        }
        return problem;
    }
}
