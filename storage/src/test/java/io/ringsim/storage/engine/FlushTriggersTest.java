package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Mutation;
import io.ringsim.storage.table.FlushReason;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.MemtablePool;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FlushTriggersTest extends TableWorld {
    @Test
    void theCheckDoesNotTakeARunningFlushForAFailedOne() {
        write(0, 10, 1);
        orders.flush(FlushReason.USER_FORCED, Io.Outcome.IGNORED);
        engine.apply(Mutation.of(ORDERS.id(), partition(10, 1)), new PendingWrite() {
            @Override
            public void onAcknowledged() {}

            @Override
            public void onRefused(IOException reason) {
                throw new IllegalStateException(reason);
            }
        });

        new FlushTriggers(EngineSettings.simulated(), new MemtablePool(1 << 20), engine.tables()).flushExpired();
        world.settle();

        assertThat(orders.sstableCount()).isOne();
        assertThat(orders.unflushedBytes()).isPositive();
    }

    @Test
    void theCheckRetriesAFailedFlush() {
        write(0, 10, 1);
        disk.faults().noSpaceFrom(0);
        orders.flush(FlushReason.USER_FORCED, Io.Outcome.IGNORED);
        world.settle();
        assertThat(orders.sstableCount()).isZero();

        disk.faults().clearNoSpace();
        world.pass(Duration.ofSeconds(3));

        assertThat(orders.sstableCount()).isOne();
    }
}
