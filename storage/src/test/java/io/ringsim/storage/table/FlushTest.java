package io.ringsim.storage.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.network.MemoryBudget;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.memtable.OpOrder;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which writes a flush includes when later flushes are requested before it runs. */
class FlushTest {
    private static final TableMetadata ORDERS = TableMetadata.standard(new TableId("shop", "orders"));

    private final SimulatedDisk disk = SimulatedDisk.empty();
    private final OpOrder writes = new OpOrder();
    private final Log log = new Log();
    private final QueuedIo io = new QueuedIo();
    private TableStore orders;

    /** A fake commit log that numbers writes and records the positions marked clean. */
    private static final class Log implements CommitLogAccess {
        private int last;
        private final List<Integer> clean = new ArrayList<>();

        CommitLogPosition append() {
            return new CommitLogPosition(1, ++last);
        }

        @Override
        public CommitLogPosition appendedPosition() {
            return new CommitLogPosition(1, last);
        }

        @Override
        public void sync(CommitLogPosition upTo) {}

        @Override
        public void markClean(TableId table, CommitLogPosition from, CommitLogPosition upTo) {
            for (int each = from.offset() + 1; each <= upTo.offset(); each++) {
                clean.add(each);
            }
        }
    }

    /** An {@code Io} that runs flushes on demand, oldest first. */
    private static final class QueuedIo implements Io {
        private final Queue<Runnable> flushes = new ArrayDeque<>();

        @Override
        public <T> void run(TaskQueue lane, Task<? extends T> task, Outcome<? super T> then) {
            if (lane == TaskQueue.FLUSH) {
                flushes.add(() -> finish(task, then));
            }
        }

        private static <T> void finish(Task<? extends T> task, Outcome<? super T> then) {
            try {
                then.succeeded(task.run());
            } catch (IOException failed) {
                then.failed(failed);
            }
        }

        @Override
        public <T> void runAfter(Duration delay, TaskQueue lane, Task<? extends T> task, Outcome<? super T> then) {
            run(lane, task, then);
        }

        void flush() {
            flushes.remove().run();
        }
    }

    private static final class Failing implements Io.Outcome<Long> {
        @Override
        public void succeeded(Long result) {}

        @Override
        public void failed(IOException reason) {
            throw new IllegalStateException(reason);
        }
    }

    private static final Clock NOON = new Clock() {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochSecond(1_000_000);
        }
    };

    @BeforeEach
    void open() throws IOException {
        orders = TableStore.open(
                new TableContext(
                        disk,
                        io,
                        NOON,
                        Partitioner.MURMUR3,
                        writes,
                        log,
                        new MemtablePool(Long.MAX_VALUE),
                        new MemoryBudget(Long.MAX_VALUE),
                        new AtomicReference<>(CompactionSettings.defaults()),
                        new AtomicReference<>(any -> false),
                        /* purgesAfterRepair= */ false,
                        new AtomicReference<>(any -> PurgeBounds.Replication.LOCAL),
                        new SalvageContext(/* isEnabled= */ false),
                        new DiskWorkMetrics(NOON),
                        SSTableWriter.Options.DEFAULT,
                        ResourceLimits.defaults(),
                        /* followsCleanStop= */ false),
                ORDERS,
                "data/shop/orders",
                /* knownVersion= */ 0);
    }

    private static Key key(int number) {
        return Key.of(Partitioner.MURMUR3, Bytes.utf8("key" + number));
    }

    private static Partition partition(int number) {
        return Partition.of(
                key(number), Row.of(Bytes.utf8("r"), Cell.live(Bytes.utf8("c"), number, Bytes.utf8("v" + number))));
    }

    private void write(int number) throws IOException {
        var group = writes.start();
        try {
            orders.apply(partition(number), Mutation.UNDATED, log.append());
        } finally {
            group.close();
        }
    }

    private void askToFlush() {
        orders.flush(FlushReason.USER_FORCED, new Failing());
    }

    private boolean isThere(int number) throws IOException {
        return orders.read(PartitionQuery.all(ORDERS.id(), key(number)), Tracing.NONE)
                        .rowCount()
                > 0;
    }

    @Test
    void anEarlierFlushDoesNotLoseAWriteInProgressDuringALaterFlush() throws IOException {
        write(1);
        askToFlush();
        var underWay = writes.start();
        var position = log.append(); // The write is logged, but not yet in the memtable.
        write(3);
        askToFlush();

        io.flush();
        orders.apply(partition(2), Mutation.UNDATED, position);
        underWay.close();

        assertThat(log.clean).containsExactly(1);
        assertThat(isThere(2)).isTrue();
        assertThat(isThere(3)).isTrue();
        io.flush();
        assertThat(log.clean).containsExactly(1, 2, 3);
        for (int each = 1; each <= 3; each++) {
            assertThat(isThere(each)).as("write %d", each).isTrue();
        }
        assertThat(orders.sstableCount()).isEqualTo(2);
    }

    @Test
    void theBarrierOfAFlushWaitsOnlyForEarlierWrites() throws IOException {
        var barriers = new ArrayList<OpOrder.Barrier>();
        orders.setObserver(new TableObserver() {
            @Override
            public void onBarrierIssued(OpOrder.Barrier barrier) {
                barriers.add(barrier);
            }
        });
        var first = writes.start();
        askToFlush();
        var second = writes.start();
        askToFlush();
        write(1);

        assertThat(barriers).extracting(OpOrder.Barrier::runningOperations).containsExactly(1, 2);
        first.close();
        assertThat(barriers).extracting(OpOrder.Barrier::runningOperations).containsExactly(0, 1);
        second.close();
        assertThat(barriers).allMatch(OpOrder.Barrier::isPassed);
    }

    @Test
    void aFlushRetriesTheMemtableOfAFailedFlush() throws IOException {
        write(1);
        askToFlush();
        io.flushes.remove(); // As after a flush that failed on a full disk, the memtable remains.
        write(2);
        askToFlush();

        io.flush();

        assertThat(log.clean).containsExactly(1, 2);
        assertThat(orders.sstableCount()).isEqualTo(2);
        assertThat(isThere(1) && isThere(2)).isTrue();
    }

    @Test
    void aFlushSkipsMemtablesThatAreAlreadyFlushed() throws IOException {
        write(1);
        askToFlush();
        write(2);
        orders.flushNow();

        io.flush();

        assertThat(log.clean).containsExactly(1, 2);
        assertThat(orders.sstableCount()).isEqualTo(2);
        assertThat(isThere(1) && isThere(2)).isTrue();
    }

    @Test
    void aWriteAtAFlushedPositionIsRejectedAndTheTableContinues() throws IOException {
        write(1);
        orders.flushNow();

        assertThatThrownBy(() -> orders.apply(partition(2), Mutation.UNDATED, log.appendedPosition()))
                .isInstanceOf(AssertionFailedException.class);

        write(3);
        orders.flushNow();
        assertThat(isThere(2)).isFalse();
        assertThat(isThere(3)).isTrue();
    }
}
