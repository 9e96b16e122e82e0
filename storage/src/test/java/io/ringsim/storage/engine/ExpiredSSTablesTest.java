package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Liveness;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpiredSSTablesTest extends TableWorld {
    @Override
    boolean compactsAutomatically() {
        return true;
    }

    @Test
    void expiredSSTablesAreDroppedAfterTheGracePeriod() {
        flushExpiringCell(5);
        flushExpiringCell(6);
        write(1, 2, 7);
        world.pass(Duration.ofSeconds(60));
        assertThat(orders.sstableCount()).isEqualTo(2);

        world.pass(Duration.ofSeconds(60));
        assertThat(orders.sstableCount()).isZero();
    }

    @Test
    void anExpiredSSTableStaysWhileItShadowsAMemtableOrAnSSTable() {
        flushExpiringCell(5);
        write(1, 2, 5);
        world.pass(Duration.ofMinutes(2));
        flush();
        world.pass(Duration.ofMinutes(2));

        assertThat(orders.sstableCount()).isEqualTo(2);
    }

    private void flushExpiringCell(long timestamp) {
        orders.alter(ORDERS.options().withGcGrace(Duration.ofSeconds(60)));
        var cell = Cell.expiring(COLUMN, timestamp, 10, world.instant().getEpochSecond(), COLUMN);
        var clustering = partition(1, timestamp).row(0).clustering();
        write(ORDERS.id(), Partition.of(key(1), Row.of(clustering, Liveness.NONE, Deletion.LIVE, List.of(cell))));
        flush();
    }
}
