package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the Merkle tree of a partition that is hashed in several blocks. */
class WidePartitionHashTest extends TableWorld {
    private static final int ROWS = 40;

    /** Every tenth row is larger than a block. */
    private void writeRow(int row, long timestamp) {
        var value = Bytes.wrap(new byte[row % 10 == 5 ? 20_000 : 700]);
        write(ITEMS.id(), Partition.of(key(1), Row.of(Bytes.ofLong(row), Cell.live(COLUMN, timestamp, value))));
    }

    @Test
    void aChangeInAnyRowChangesTheTree() throws IOException {
        for (int row = 0; row < ROWS; row++) {
            writeRow(row, 1);
        }
        var items = engine.table(ITEMS.id());
        for (int row : List.of(0, 5, 21, ROWS - 1)) {
            var before = items.merkleTree(RING, 4, Long.MIN_VALUE);
            assertThat(items.merkleTree(RING, 4, Long.MIN_VALUE).difference(before))
                    .isEmpty();

            writeRow(row, 2);

            assertThat(items.merkleTree(RING, 4, Long.MIN_VALUE).difference(before))
                    .as("row %d", row)
                    .hasSize(1);
        }
    }
}
