package io.ringsim.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the metrics of a store. */
class StoreMetricsTest {
    private static final EngineSettings BATCH = EngineSettings.simulated().withSync(SyncMode.batch());

    private final StoreWorld world = new StoreWorld();
    private final SimulatedDisk disk = SimulatedDisk.empty();

    @AfterEach
    void stopSimulation() {
        world.close();
    }

    @Test
    void metricsReportDiskWorkAndSpace() {
        var store = world.rows(disk, BATCH);
        for (int i = 0; i < 3; i++) {
            world.apply(store, 10 * i, 10 * i + 10);
            world.ask(store, Maintenance.Flush::new);
        }
        world.ask(store, Maintenance.Compact::new);
        world.apply(store, 30, 31);
        world.simulation().runFor(Duration.ofSeconds(2));

        var metrics = world.engine().metrics();

        assertThat(metrics.work().flushes()).isEqualTo(3);
        assertThat(metrics.work().compactions()).isEqualTo(1);
        assertThat(metrics.work().compactedBytes())
                .isEqualTo(metrics.work().flushedBytes())
                .isPositive();
        assertThat(metrics.work().syncs()).isGreaterThanOrEqualTo(31);
        assertThat(metrics.work().failures()).isZero();
        assertThat(metrics.memtableBytes()).isPositive();
        assertThat(metrics.log().segments()).isPositive();
        assertThat(metrics.usedBytes())
                .isEqualTo(world.engine().tables().diskBytes() + metrics.log().bytes());
    }

    @Test
    void sstablesArePendingUntilTheirCompactionEnds() {
        var store = world.rows(disk, BATCH);
        for (int i = 0; i < 3; i++) {
            world.apply(store, 10 * i, 10 * i + 10);
            world.ask(store, Maintenance.Flush::new);
        }
        store.tell(new Maintenance.SetCompactionThroughput(100));

        store.tell(new Maintenance.Compact(world.listener(new ArrayList<>())));
        world.simulation().runFor(Duration.ofSeconds(1));
        var during = world.engine().metrics();
        store.tell(new Maintenance.SetCompactionThroughput(0));
        world.simulation().runFor(Duration.ofMinutes(5));
        var after = world.engine().metrics();

        assertThat(during.sstables()).isEqualTo(3);
        assertThat(during.work().compactingBytes()).isEqualTo(during.work().flushedBytes());
        assertThat(after.sstables()).isEqualTo(1);
        assertThat(after.work().compactingBytes()).isZero();
    }

    @Test
    void aDiskFailureIsReportedUntilWritesSucceedAgain() {
        var store = world.rows(disk, BATCH);
        world.apply(store, 0, 10);
        disk.faults().noSpaceFrom(0);
        world.ask(store, Maintenance.Flush::new);
        world.simulation().runFor(Duration.ofSeconds(2));

        assertThat(world.engine().metrics().freeBytes()).isZero();
        assertThat(world.engine().metrics().work().refusal().orElseThrow()).contains("no space left");

        disk.faults().clearNoSpace();
        world.simulation().runFor(Duration.ofMinutes(2));
        assertThat(world.engine().metrics().freeBytes()).isPositive();
        assertThat(world.engine().metrics().work().refusal()).isEmpty();
    }

    @Test
    void aSlowFsyncIsReportedWhileItRunsAndForAMinuteAfter() {
        var store = world.rows(disk, BATCH);
        world.apply(store, 0, 1);
        disk.faults().slowDown(100_000);
        store.tell(new LocalStore.Apply(StoreWorld.write(1), world.listener(new ArrayList<>())));
        world.simulation().runFor(Duration.ofSeconds(5));
        assertThat(world.engine().metrics().work().slowestSync()).isGreaterThan(Duration.ofSeconds(3));

        disk.faults().slowDown(1);
        world.simulation().runFor(Duration.ofMinutes(20));
        world.apply(store, 2, 3);

        assertThat(world.engine().metrics().work().slowestSync()).isLessThan(Duration.ofSeconds(1));
    }
}
