package io.ringsim.process;

import io.ringsim.coordinator.ReadRouting;
import io.ringsim.coordinator.StorageMessage;
import io.ringsim.hardware.NodeDisks;
import io.ringsim.network.simulated.SimulatedNetwork.MessageRate;
import io.ringsim.resource.Arrivals;
import io.ringsim.resource.ResourceQueue;
import io.ringsim.resource.SharedArrivals;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.ServiceCosts;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.engine.SyncMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The work per second that {@link BackgroundTraffic} causes on one node. Each update adds up the work of all tables in a new
 * instance, and then converts the sum into the background load of the node's disk, CPU and network interface.
 * All counts and bytes in the fields are per second.
 */
final class NodeWork {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long MEBIBYTE = 1 << 20;

    private final RunningRing ring;
    private final RunningNode node;
    private final List<Arrivals> diskArrivals = new ArrayList<>();
    private final List<CompactionBacklog> backlogs = new ArrayList<>();
    private final List<MessageRate> sentMessages = new ArrayList<>();
    private final List<MessageRate> receivedMessages = new ArrayList<>();

    /** The requests that reach other replicas at the same instants as they reach this node. */
    private double sharedRequests;

    private double writes;
    private double bytesRead;
    private double bytesWritten;

    /** The reads, including speculative retries. */
    private double reads;

    private double visitedSSTables;

    NodeWork(RunningRing ring, RunningNode node) {
        this.ring = ring;
        this.node = node;
    }

    /** Returns the size of a row of the table in a message, a hint or the commit log. */
    static int entryBytes(RingDesign.Table table) {
        return table.traffic().rowBytes() + BackgroundTraffic.HEADER_BYTES;
    }

    /** Returns the time for which a read of some bytes occupies a node's disk. */
    static long readNanos(RunningNode node, int bytes) {
        return node.settings().costs().readNanos(bytes, node.settings().storage());
    }

    /** Adds the reads of a table. Speculative retries count only under {@code ALWAYS}: all others depend on latencies. */
    void addReads(RingDesign.Table table, TrafficShares.Share share, double sstablesPerRead) {
        var routing = ring.settings().requests().routing();
        var retryDelay = routing.speculativeRetry().delay(percentile -> Duration.ofSeconds(1));
        boolean retriesAll = routing.speculation() != ReadRouting.Speculation.NONE
                && retryDelay.filter(Duration::isZero).isPresent();
        double tableReads = share.reads + (retriesAll ? share.spareReads : 0);
        long nanosPerSSTable = readNanos(node, table.traffic().rowBytes());

        reads += tableReads;
        visitedSSTables += tableReads * sstablesPerRead;
        diskArrivals.add(Arrivals.of(tableReads, (long) (nanosPerSSTable * sstablesPerRead)));
    }

    /** Adds the writes to a table, and adds the bytes that they flush in the given seconds to its compaction backlog. */
    void addWrites(RingDesign.Table table, double perSecond, CompactionBacklog backlog, long seconds) {
        double flushedBytes =
                table.shape().compressedBytes(perSecond * table.traffic().rowBytes());
        double commitLogBytes = perSecond * entryBytes(table);
        writes += perSecond;
        bytesWritten += commitLogBytes + flushedBytes;

        var disk = node.sizedDisk();
        backlog.addFlushed(
                seconds * flushedBytes, disk.store().table(table.id()).bytes(), disk.compactedWrites(table.id()));
        backlogs.add(backlog);
    }

    void addSharedRequests(double perSecond) {
        sharedRequests += perSecond;
    }

    /** Adds the disk and network I/O of a coordinator whose hints grew (or, if negative, shrank) in the given seconds. */
    void addHintGrowth(RingDesign.Table table, double hints, long seconds) {
        bytesWritten += Math.max(0, hints) / seconds * entryBytes(table);
        bytesRead += Math.max(0, -hints) / seconds * entryBytes(table);
        addSentRows(table, -hints / seconds);
    }

    /** Adds outgoing rows, each with an incoming read request or acknowledgement. */
    void addSentRows(RingDesign.Table table, double perSecond) {
        if (perSecond > 0) {
            sentMessages.add(new MessageRate(perSecond, entryBytes(table)));
            receivedMessages.add(new MessageRate(perSecond, BackgroundTraffic.HEADER_BYTES));
        }
    }

    /** Adds incoming rows, each with an outgoing read request or acknowledgement. */
    void addReceivedRows(RingDesign.Table table, double perSecond) {
        if (perSecond > 0) {
            receivedMessages.add(new MessageRate(perSecond, entryBytes(table)));
            sentMessages.add(new MessageRate(perSecond, BackgroundTraffic.HEADER_BYTES));
        }
    }

    /** Returns the mean SSTables per background read or, without such reads, the highest value of any table. */
    private double sstablesPerRead() {
        if (reads > 0) {
            return visitedSSTables / reads;
        }
        return backlogs.stream()
                .mapToDouble(CompactionBacklog::sstablesPerRead)
                .max()
                .orElse(1);
    }

    /** Returns the bytes per second that the disk, the CPU and the throttle leave for compaction. */
    double compactionLimit(long now) {
        double diskLimit = node.sizedDisk().queue().resource().updateBackgroundCapacity(now)
                / (diskSecondsPerByteRead() + diskSecondsPerByteWritten());
        double cpuLimit = node.cpu().queue().updateBackgroundCapacity(now) / cpuSecondsPerByteCompacted();
        double throttle =
                orUnlimited(node.tuningAt(ring.now()).engine().compaction().throughput());
        // A cleanup or compaction that the simulated disk is running takes the other half of the throttle.
        double throttleShare = node.sizedDisk().isRewriting() ? throttle / 2 : throttle;
        return Math.min(Math.min(diskLimit, cpuLimit), throttleShare);
    }

    /** Compacts up to {@code limit} bytes, and returns the bytes compacted. */
    double compact(double limit) {
        double pendingBytes =
                backlogs.stream().mapToDouble(CompactionBacklog::pendingBytes).sum();
        backlogs.forEach(backlog -> backlog.compact(pendingBytes <= limit ? 1 : limit / pendingBytes));
        return Math.min(limit, pendingBytes);
    }

    /** Sets the background load of the disk, with a compaction of the given bytes per second. */
    void applyDiskLoad(long now, double compactionRate) {
        double perByteRead = diskSecondsPerByteRead();
        double perByteWritten = diskSecondsPerByteWritten();
        boolean areWritesInstant = node.settings().storage().writeBytesPerSecond() == 0;
        double sequentialSeconds = bytesRead * perByteRead
                + bytesWritten * perByteWritten
                + (areWritesInstant ? 0 : writes * NodeDisks.NANOS_PER_OPERATION / NANOS_PER_SECOND);

        // Unlike compaction, the commit log and flushes cannot be postponed, so they queue like requests.
        long sliceNanos = DiskQueue.nanosFor(
                ResourceQueue.SLICE_BYTES, node.settings().storage().readBytesPerSecond());
        if (sequentialSeconds > 0 && sliceNanos > 0) {
            diskArrivals.add(Arrivals.of(sequentialSeconds * NANOS_PER_SECOND / sliceNanos, sliceNanos));
        }
        node.sizedDisk()
                .queue()
                .resource()
                .setBackground(now, diskArrivals, compactionRate * (perByteRead + perByteWritten));
    }

    /**
     * Sets the background load of the CPU, with a compaction of the given bytes per second.
     *
     * @param arrivalSeed the seed of the sequence of arrivals that all nodes share
     * @param commonRate the arrivals per second of that sequence
     */
    void applyCpuLoad(long now, double compactionRate, long arrivalSeed, double commonRate) {
        double requests = reads + writes;
        double sstables = sstablesPerRead();
        double costFactor = requests == 0 ? 1 : (reads * ServiceCosts.readCpuFactor(sstables) + writes) / requests;

        var cpu = node.cpu();
        cpu.queue()
                .setBackground(
                        now,
                        List.of(cpu.arrivals(requests - sharedRequests, costFactor)),
                        new SharedArrivals(arrivalSeed, commonRate, cpu.arrivals(sharedRequests, costFactor)),
                        compactionRate * cpuSecondsPerByteCompacted());
        node.setSSTablesPerRead(sstables);
        if (ring.settings().engine().sync() instanceof SyncMode.Batch) {
            cpu.setBackgroundSyncs(writes, node.settings().storage().syncTime());
        }
    }

    /** Sets the background load of the network interface. */
    void applyNetworkLoad() {
        ring.network().setBackground(node.id(), StorageMessage.CHANNEL, sentMessages, receivedMessages);
    }

    private double diskSecondsPerByteRead() {
        return 1 / orUnlimited(node.settings().storage().readBytesPerSecond());
    }

    private double diskSecondsPerByteWritten() {
        return 1 / orUnlimited(node.settings().storage().writeBytesPerSecond());
    }

    private double cpuSecondsPerByteCompacted() {
        return (double) node.settings().costs().rewriteNanos(MEBIBYTE) / MEBIBYTE / NANOS_PER_SECOND;
    }

    private static double orUnlimited(long bytesPerSecond) {
        return (double) NodeDisks.orUnlimited(bytesPerSecond);
    }
}
