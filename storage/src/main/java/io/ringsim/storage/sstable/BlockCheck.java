package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Position;
import io.ringsim.data.Unfiltered;
import java.util.Comparator;
import java.util.List;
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
    private int blockIndex;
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
            checkBlockStart(columns.get().blocks(), position);
        }
        hasItems = true;
        last = position;
    }

    /** Checks that the first item, and each item that follows the end of a block, starts a block. */
    private void checkBlockStart(List<ColumnIndex.Block> blocks, Position position) {
        if (hasItems && last.equals(blocks.get(blockIndex).last())) {
            blockIndex++;
            if (blockIndex == blocks.size() || !blocks.get(blockIndex).first().equals(position)) {
                problem = Optional.of("no column index block starts at " + position);
                blockIndex = Math.min(blockIndex, blocks.size() - 1);
            }
        } else if (!hasItems && !blocks.get(0).first().equals(position)) {
            problem = Optional.of("the first column index block does not start at " + position);
        }
    }

    /** Ends the partition, and returns the last problem found, or empty if there was none. */
    Optional<String> finish() {
        if (problem.isPresent() || columns.isEmpty()) {
            return problem;
        }
        var blocks = columns.get().blocks();
        var lastBlock = blocks.get(blocks.size() - 1);
        return lastBlock.last().equals(last)
                ? Optional.empty()
                : Optional.of("the last column index block does not end at " + last);
    }
}
