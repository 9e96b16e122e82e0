package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.LazyRow;
import io.ringsim.data.Liveness;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.RowData;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.sstable.SSTableVerifier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a row whose collection grows by appends, in a table with an index. */
class LargeRowTest extends TableWorld {
    private static final Bytes ROW = Bytes.utf8("r");
    private static final Bytes LIST = Bytes.utf8("list");
    private static final int ELEMENT_BYTES = 100_000;
    private static final int TOO_MANY = 200;
    private static final int PER_SSTABLE = 40;

    private void write(Cell cell, boolean isStatic) {
        var partition = isStatic
                ? Partition.empty(key(1)).withStatic(Row.of(Bytes.EMPTY, cell))
                : Partition.of(key(1), Row.of(ROW, cell));
        write(ORDERS.id(), partition);
    }

    private void append(int elements, boolean isStatic) {
        var value = Bytes.wrap(new byte[ELEMENT_BYTES]);
        for (int i = 1; i <= elements; i++) {
            write(Cell.element(LIST, Bytes.ofLong(i), i, 0, 0, value), isStatic);
            if (i % PER_SSTABLE == 0) {
                flush();
            }
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRowAboveTheLimitIsNotReadButIsCompactedValidatedAndDeleted(boolean isStatic) throws IOException {
        append(TOO_MANY, isStatic);
        write(ORDERS.id(), partition(2, 2));
        var scan = RangeQuery.all(ORDERS.id(), Partitioner.MURMUR3, 10);
        var tree = orders.merkleTree(RING, 4, Long.MIN_VALUE);

        settled(orders::compactAll);

        assertThatThrownBy(() -> read(1)).isInstanceOf(IOException.class).hasMessageContaining("READ_SIZE");
        assertThatThrownBy(() -> orders.read(scan, Tracing.NONE)).hasMessageContaining("READ_SIZE");
        assertThat(orders.merkleTree(RING, 4, Long.MIN_VALUE).difference(tree)).isEmpty();
        var sstable = orders.liveSSTables().get(0);
        assertThat(sstable.stats().cells()).isEqualTo(TOO_MANY);
        assertThat(SSTableVerifier.verify(disk, "data/shop/orders", sstable.id()))
                .isEmpty();
        assertThat(indexed("v2")).hasSize(1);

        write(Cell.tombstone(LIST, TOO_MANY - 2, Integer.MAX_VALUE), isStatic);

        var left = isStatic ? read(1).staticRow() : read(1).row(0);
        assertThat(left.cells()).extracting(Cell::timestamp).containsExactly(198L, 199L, 200L);
    }

    @Test
    void theOtherRowsOfItsPartitionAreRead() throws IOException {
        append(TOO_MANY, false);
        orders.alter(ORDERS.options().withCaches(0, 10));
        var small = Row.of(Bytes.utf8("s"), Cell.live(COLUMN, 1, Bytes.utf8("v")));
        write(ORDERS.id(), Partition.of(key(1), small));
        flush();

        var query = PartitionQuery.forClusterings(ORDERS.id(), key(1), List.of(small.clustering()));

        assertThat(orders.read(query, Tracing.NONE).rows()).containsExactly(small);
    }

    @Test
    void aRowBelowTheLimitIsTheSameInAMemtableAndInSSTables() throws IOException {
        append(PER_SSTABLE - 1, false);
        var row = read(1);
        var tree = orders.merkleTree(RING, 4, Long.MIN_VALUE);

        flush();

        assertThat(read(1)).isEqualTo(row);
        assertThat(orders.merkleTree(RING, 4, Long.MIN_VALUE).difference(tree)).isEmpty();
    }

    @Test
    void rowsAreMergedCellByCellAsTheyAreOnTheHeap() {
        var random = Randomness.of(1);
        for (int round = 0; round < 500; round++) {
            var loaded = new ArrayList<UnfilteredRows>();
            var lazy = new ArrayList<UnfilteredRows>();
            for (int version = 0; version < 3; version++) {
                var row = randomRow(random);
                var head = Row.of(ROW, row.liveness(), row.deletion(), List.of());
                var outer = randomDeletion(random);
                loaded.add(only(row, outer));
                lazy.add(only(random.nextBoolean() ? row : LazyRow.of(head, row.cells(), 0, 1L << 40), outer));
            }

            assertThat(Partition.of(UnfilteredRows.merge(lazy, ITEMS)))
                    .isEqualTo(Partition.of(UnfilteredRows.merge(loaded, ITEMS)));
        }
    }

    private static UnfilteredRows only(RowData row, Deletion outer) {
        return new UnfilteredRows(
                key(1), outer, Row.empty(Bytes.EMPTY), false, List.of(row).iterator());
    }

    private static Deletion randomDeletion(Randomness random) {
        return random.withProbability(0.2) ? new Deletion(random.nextInt(10), 1) : Deletion.LIVE;
    }

    private static Row randomRow(Randomness random) {
        var cells = new ArrayList<Cell>();
        for (int i = 0; i < 6; i++) {
            var column = Bytes.ofLong(random.nextInt(2));
            int at = random.nextInt(10);
            cells.add(
                    random.withProbability(0.2)
                            ? Cell.tombstone(column, at, 1)
                            : Cell.element(column, Bytes.ofLong(random.nextInt(4)), at, 0, 0, Bytes.ofLong(i)));
        }
        return Row.ofUnsorted(ROW, Liveness.of(random.nextInt(10)), randomDeletion(random), cells);
    }
}
