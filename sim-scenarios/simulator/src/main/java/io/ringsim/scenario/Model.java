package io.ringsim.scenario;

import io.ringsim.data.TableOptions;
import io.ringsim.host.Profile;
import io.ringsim.network.simulated.Latency;
import io.ringsim.ring.NodeId;
import io.ringsim.sim.RingSettings;
import io.ringsim.sim.ServiceCosts;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.streaming.Throughput;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The simulated network and disks, and the settings that all nodes share. Settings are named as in cassandra.yaml.
 *
 * @param readRepairChance the probability that a read also compares the replicas that its consistency level does not
 *     need
 */
public record Model(
        Streaming streaming,
        Duration ringDelay,
        Duration gossipInterval,
        double phiConvictThreshold,
        boolean consistentRangeMovement,
        Duration hintWindow,
        double readRepairChance,
        SyncMode commitLogSync,
        Network network,
        Disk disk,
        ServiceCosts costs,
        Rate compactionThroughput,
        Storage storage,
        ModelPlugins plugins) {
    /**
     * The streaming settings.
     *
     * @param throughput the outbound limit of each node
     * @param interDcThroughput the part of that limit that may go to other datacenters
     * @param retries the number of file retries after which a session fails
     * @param resumesRetries whether a retried file resumes after its last valid byte instead of restarting; Cassandra
     *     has no such option
     * @param connectionsPerHost the number of sessions per peer
     * @param socketTimeout the time without a message from the peer after which a session fails
     */
    public record Streaming(
            Rate throughput,
            Rate interDcThroughput,
            EntireSSTables entire,
            int retries,
            boolean resumesRetries,
            int connectionsPerHost,
            Duration socketTimeout) {
        /** Returns the throttles. If only one limit of entire SSTables is set, the other equals its counterpart for sections. */
        public Throughput limits() {
            var separate = Throughput.of(
                    entire.throughput().orElse(throughput).bytesPerSecond(),
                    entire.interDcThroughput().orElse(interDcThroughput).bytesPerSecond());
            boolean isSeparate = entire.enabled()
                    && (entire.throughput().isPresent()
                            || entire.interDcThroughput().isPresent());
            return new Throughput(
                    throughput.bytesPerSecond(),
                    interDcThroughput.bytesPerSecond(),
                    isSeparate ? Optional.of(separate) : Optional.empty());
        }
    }

    /** The settings for streaming entire SSTables. Without limits of their own, they share those of SSTable sections. */
    public record EntireSSTables(boolean enabled, Optional<Rate> throughput, Optional<Rate> interDcThroughput) {}

    /**
     * The network between the nodes.
     *
     * @param bandwidth the bandwidth of each node's network interface, shared by all its links
     * @param loss the fraction of messages lost, from 0 to 1
     */
    public record Network(Latency latency, Latency interDcLatency, Rate bandwidth, double loss) {}

    /**
     * The disk of each node.
     *
     * @param capacity the capacity in bytes, or {@link #UNKNOWN}
     * @param capacities the capacities of the nodes whose disks differ
     */
    public record Disk(Rate read, Rate write, long capacity, SortedMap<NodeId, Long> capacities) {
        /** The capacity of a disk of unknown size, which never fills up in a run. */
        public static final long UNKNOWN = Long.MAX_VALUE;

        public Disk {
            capacities = Collections.unmodifiableSortedMap(new TreeMap<>(capacities));
        }

        public Disk(Rate read, Rate write, long capacity) {
            this(read, write, capacity, new TreeMap<>());
        }

        public long capacityOf(NodeId node) {
            return capacities.getOrDefault(node, capacity);
        }
    }

    /**
     * The storage engine settings. Small values cause frequent flushes and compactions.
     *
     * @param memtable the memtable size that triggers a flush, in bytes
     * @param segment the commit log segment size, in bytes
     * @param compaction the number of similarly sized SSTables that triggers a compaction
     * @param gcGrace the minimum time for which tombstones are kept
     * @param appendDelay the time that a write waits between the commit log and the memtable
     */
    public record Storage(long memtable, int segment, int compaction, Duration gcGrace, Duration appendDelay) {
        public static final Storage DEFAULTS = of(EngineSettings.simulated());

        /** A placeholder for storage settings that are generated from the seed. */
        public static final Storage RANDOM = new Storage(0, 0, 0, Duration.ZERO, Duration.ZERO);

        private static Storage of(EngineSettings engine) {
            return new Storage(
                    engine.memtables().bytes(),
                    engine.commitLog().segmentSize(),
                    engine.compaction().strategy().minThreshold(),
                    TableOptions.defaults().gcGrace(),
                    engine.commitLog().appendDelay());
        }

        public boolean isRandom() {
            return equals(RANDOM);
        }
    }

    public Model with(Disk other) {
        return copy(other, storage);
    }

    public Model with(ModelPlugins other) {
        return new Model(
                streaming,
                ringDelay,
                gossipInterval,
                phiConvictThreshold,
                consistentRangeMovement,
                hintWindow,
                readRepairChance,
                commitLogSync,
                network,
                disk,
                costs,
                compactionThroughput,
                storage,
                other);
    }

    public Model with(Storage other) {
        return copy(disk, other);
    }

    private Model copy(Disk disk, Storage storage) {
        return new Model(
                streaming,
                ringDelay,
                gossipInterval,
                phiConvictThreshold,
                consistentRangeMovement,
                hintWindow,
                readRepairChance,
                commitLogSync,
                network,
                disk,
                costs,
                compactionThroughput,
                storage,
                plugins);
    }

    /** Returns the default model of the profile, which describes {@link RingSettings#of}. */
    public static Model defaults(Profile profile) {
        var settings = RingSettings.of(profile);
        var streaming = settings.streaming();
        var network = settings.network();
        var disk = settings.storage();
        var entire = streaming.throughput().entire();
        return new Model(
                new Streaming(
                        new Rate(streaming.throughput().outbound()),
                        new Rate(streaming.throughput().interDc()),
                        new EntireSSTables(
                                disk.model().entireSSTables(),
                                entire.map(limits -> new Rate(limits.outbound())),
                                entire.map(limits -> new Rate(limits.interDc()))),
                        streaming.maxStreamingRetries(),
                        streaming.resumeRetries(),
                        streaming.streamingConnectionsPerHost(),
                        streaming.timeouts().streamingSocketTimeout()),
                settings.operations().ringDelay(),
                settings.gossip().interval(),
                settings.gossip().failureDetection().threshold(),
                settings.operations().consistentRangeMovement(),
                settings.requests().hints().window(),
                settings.requests().readRepair().probability(),
                settings.engine().sync(),
                new Network(
                        network.sameRack().latency(),
                        network.betweenDatacenters().latency(),
                        new Rate(network.egress()),
                        network.sameRack().loss()),
                new Disk(new Rate(disk.readBytesPerSecond()), new Rate(disk.writeBytesPerSecond()), disk.capacity()),
                settings.costs(),
                new Rate(settings.engine().compaction().throughput()),
                Storage.DEFAULTS,
                ModelPlugins.NONE);
    }
}
