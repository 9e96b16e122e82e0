package io.ringsim.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.SimulatedDiskSettings;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.storage.table.ResourceLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows the effect of {@code ConcurrentReads} and {@code ConcurrentWrites}. */
@Tag("full")
class ConcurrencyLimitsTest {
    private static final int REQUESTS = 6;

    private final StoreWorld world = new StoreWorld();
    private final ArrayList<Object> answers = new ArrayList<>();

    @AfterEach
    void stopSimulation() {
        world.close();
    }

    private static EngineSettings limited(int reads, int writes) {
        return EngineSettings.simulated()
                .withLimits(new ResourceLimits(reads, writes, 0, 1 << 20, 1 << 20, Long.MAX_VALUE, new TreeMap<>()));
    }

    @ParameterizedTest
    @CsvSource({"0,6", "2,2", "4,4"})
    void oneSyncAcknowledgesAtMostTheConcurrentWrites(int limit, int inFirstSync) {
        var store = world.rows(
                SimulatedDisk.empty(), limited(0, limit).withSync(new SyncMode.Group(Duration.ofSeconds(1))));
        world.apply(store, 0, 1);
        var listener = world.listener(answers);
        for (int i = 0; i < REQUESTS; i++) {
            store.tell(new LocalStore.Apply(StoreWorld.write(i), listener));
        }

        world.simulation().runFor(Duration.ofMillis(1_500));
        assertThat(answers).hasSize(inFirstSync);

        world.simulation().runFor(Duration.ofSeconds(5));
        assertThat(answers).hasSize(REQUESTS).containsOnly(new LocalStore.Applied());
    }

    @ParameterizedTest
    @CsvSource({"0,6", "2,2", "4,4"})
    void atMostTheConcurrentReadsWaitForTheDisk(int limit, int atOnce) {
        var slow = SimulatedDisk.empty(new SimulatedDiskSettings(1L << 40, 1 << 30, 1 << 30, 100_000_000, 0));
        var store = world.rows(slow, limited(limit, 0));
        world.apply(store, 0, REQUESTS);
        world.ask(store, Maintenance.Flush::new);
        var listener = world.listener(answers);
        var started = new TreeSet<Integer>();
        for (int i = 0; i < REQUESTS; i++) {
            int number = i;
            store.tell(new LocalStore.Read(
                    PartitionQuery.all(StoreWorld.TABLE, StoreWorld.key(i)),
                    listener::tell,
                    step -> started.add(number)));
        }

        world.simulation().runFor(Duration.ofMillis(10));
        assertThat(started).hasSize(atOnce);

        world.simulation().runFor(Duration.ofMinutes(1));
        assertThat(answers).hasSize(REQUESTS).hasOnlyElementsOfType(LocalStore.Rows.class);
    }

    /** A simulation assumes a heap of 512 MiB, so two shares are a little more than 102 MiB. */
    @Test
    void writesAreRejectedWhileTooManyBytesWaitForTheDisk() {
        var store =
                world.rows(SimulatedDisk.empty(), limited(0, 1).withSync(new SyncMode.Group(Duration.ofSeconds(1))));
        world.apply(store, 0, 1);
        var listener = world.listener(answers);
        // The commit log rejects such a write at once when its turn comes, which keeps the test fast.
        var row = Row.of(Bytes.utf8("row"), Cell.live(Bytes.utf8("value"), 1, Bytes.wrap(new byte[20 << 20])));
        var large = Mutation.of(StoreWorld.TABLE, Partition.of(StoreWorld.key(1), row));
        var overloaded = new LocalStore.Refused(new Rejection.Overloaded("Too many writes wait for the disk"));

        store.tell(new LocalStore.Apply(StoreWorld.write(0), listener));
        for (int i = 0; i < 8; i++) {
            store.tell(new LocalStore.Apply(large, listener));
        }
        world.simulation().runFor(Duration.ofMillis(100));
        assertThat(answers).containsExactly(overloaded, overloaded);

        world.simulation().runFor(Duration.ofSeconds(5));
        assertThat(answers).hasSize(9);
        world.apply(store, 1, 2);
    }
}
