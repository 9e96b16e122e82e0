package io.ringsim.host.local;

import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.host.HostSettings;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Tuning;
import io.ringsim.operation.OperationSettings;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.engine.EngineSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The settings of the host of a {@link LocalRing}, which are tuned for tests on one machine. */
final class LocalRingSettings {
    /** Nodes of one process learn of each other's changes within this time, and their batches are written by then. */
    private static final Duration RING_DELAY = Duration.ofMillis(500);

    /**
     * The memtables of a node may use the heap size divided by this number, and at least {@link #MEMTABLE_BYTES_MIN}.
     */
    private static final int HEAP_DIVISOR = 32;

    private static final long MEMTABLE_BYTES_MIN = 16L << 20;

    private LocalRingSettings() {}

    static HostSettings create(RingLayout layout, Path directory, ClientPorts ports) {
        var tokens = new TreeMap<NodeId, List<Token>>();
        var locations = new TreeMap<NodeId, Location>();
        var ring = layout.initialRing(LocalRing::idOf);
        for (int number = 1; number <= layout.nodes(); number++) {
            tokens.put(LocalRing.idOf(number), ring.tokensOf(LocalRing.idOf(number)));
            locations.put(LocalRing.idOf(number), layout.locationOf(number));
        }
        return new HostSettings(
                new HostSettings.RingSettings(LocalRing.CLUSTER, Partitioner.MURMUR3, List.of(), List.of()),
                layout.locationOf(1),
                /* choosesRack= */ false,
                locations,
                directory,
                tokens,
                HostSettings.Joining.defaults(),
                tuning(),
                /* channels= */ Optional.empty(),
                HostSettings.DiskWarnings.defaults(),
                Optional.of(ports),
                /* role= */ Optional.empty());
    }

    private static Tuning tuning() {
        // Small buffers, but Cassandra's segment size, which limits the size of a write.
        var commitLog = CommitLogSettings.simulated()
                .withSegmentSize(CommitLogSettings.defaults().segmentSize());
        long memtableBytes = Math.max(MEMTABLE_BYTES_MIN, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
        // Longer timeouts than Cassandra's, because build machines are busy.
        var requests = CoordinatorSettings.defaults()
                .withTimeout(Duration.ofSeconds(10))
                .withRangeRequestTimeout(Duration.ofSeconds(20))
                // An application's tests must fail where Cassandra would.
                .withTombstoneFailureThreshold(CoordinatorSettings.CASSANDRA_TOMBSTONE_THRESHOLD);
        // Tests truncate their tables all the time, and the disks are usually in memory.
        var noSnapshots = new EngineSettings.AutoSnapshot(/* ttl= */ Duration.ZERO, /* warnBelowBytes= */ 0);
        return new Tuning(
                EngineSettings.simulated()
                        .withCommitLog(commitLog)
                        .withMemory(memtableBytes)
                        .withAutoSnapshot(noSnapshots),
                Profile.RINGSIM.streaming(),
                OperationSettings.defaults()
                        .withRingDelay(RING_DELAY)
                        .withReplaceDelay(RING_DELAY)
                        .withBatchlogTimeout(RING_DELAY),
                requests);
    }
}
