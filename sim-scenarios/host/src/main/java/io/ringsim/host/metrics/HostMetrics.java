package io.ringsim.host.metrics;

import io.ringsim.data.TableId;
import io.ringsim.network.remote.HostNetwork;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.engine.StoreMetrics;
import io.ringsim.streaming.Netstats;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * A snapshot of a host's metrics.
 *
 * @param stores the storage metrics of each running node
 * @param down the nodes of the ring that the host sees as down, even if none of its own nodes takes part in the ring
 * @param clients the number of open CQL connections of each node that listens
 * @param peers the hosts to which this host has an open connection
 */
public record HostMetrics(
        SortedMap<NodeId, Store> stores,
        Streams streams,
        List<NodeId> down,
        SortedMap<NodeId, Integer> clients,
        List<HostNetwork.Peer> peers) {
    /**
     * The metrics of one node's store. Counts and times are totals since the node started.
     *
     * @param usedBytes the size of the SSTables and the commit log
     * @param slowestSync the longest commit log sync of the last minute, including one in progress
     * @param diskFailures the number of writes, syncs, flushes and compactions that failed
     * @param diskError the reason why the disk currently rejects writes, if it does
     * @param quarantined the tables that are not served, each with the reason
     * @param incomplete for each table that has lost data of the node's ranges, the ranges that await a repair
     * @param hintLosses how often a corrupt file has cost hints
     * @param lostAtReplay descriptions of the corrupt commit log sections that were skipped at the start
     * @param unrepaired for each table, the longest time since one of the node's ranges began a repair that completed
     *     with all replicas. A range without such a repair counts from when the node got it. Omits the tables that purge
     *     tombstones by time alone
     */
    public record Store(
            long freeBytes,
            long usedBytes,
            long commitLogBytes,
            int commitLogSegments,
            long memtableBytes,
            long syncs,
            Duration syncTime,
            Duration slowestSync,
            long flushes,
            long flushedBytes,
            long compactions,
            long compactedBytes,
            long compactingBytes,
            int sstables,
            long diskFailures,
            Optional<String> diskError,
            SortedMap<TableId, String> quarantined,
            SortedMap<TableId, List<TokenRange>> incomplete,
            long hintLosses,
            List<String> lostAtReplay,
            SortedMap<TableId, Duration> unrepaired) {
        public static Store of(
                StoreMetrics store,
                SortedMap<TableId, List<TokenRange>> incomplete,
                SortedMap<TableId, Duration> unrepaired) {
            var work = store.work();
            return new Store(
                    store.freeBytes(),
                    store.usedBytes(),
                    store.log().bytes(),
                    store.log().segments(),
                    store.memtableBytes(),
                    work.syncs(),
                    work.syncTime(),
                    work.slowestSync(),
                    work.flushes(),
                    work.flushedBytes(),
                    work.compactions(),
                    work.compactedBytes(),
                    work.compactingBytes(),
                    store.sstables(),
                    work.failures(),
                    work.refusal(),
                    store.quarantined(),
                    Collections.unmodifiableSortedMap(incomplete),
                    store.hintLosses(),
                    store.leftOut().stream().map(Object::toString).toList(),
                    Collections.unmodifiableSortedMap(unrepaired));
        }
    }

    /**
     * The streaming metrics of the host's nodes, as totals since the host started.
     *
     * @param active the number of sessions in progress
     * @param retries the number of times that a node of this host has asked for a damaged file again
     * @param reusedBytes the incoming bytes that its nodes had from earlier sessions
     * @param transfers the transfers of the running plans
     * @param rateLimits the current limit of each node on all outgoing files in bytes per second: the lower of its throttle
     *     and the rate of its policy, or {@link Long#MAX_VALUE} if there is none
     */
    public record Streams(
            int active,
            long completed,
            long failed,
            long receivedBytes,
            long sentBytes,
            long retries,
            long reusedBytes,
            List<Netstats> transfers,
            SortedMap<NodeId, Long> rateLimits) {
        /** The metrics of a host that has not streamed. */
        public static final Streams NONE = new Streams(0, 0, 0, 0, 0, 0, 0, List.of(), new TreeMap<>());

        public Streams {
            transfers = List.copyOf(transfers);
            rateLimits = Collections.unmodifiableSortedMap(new TreeMap<>(rateLimits));
        }

        /** Returns a copy with the given rate limits. */
        public Streams withRateLimits(SortedMap<NodeId, Long> limits) {
            return new Streams(
                    active, completed, failed, receivedBytes, sentBytes, retries, reusedBytes, transfers, limits);
        }
    }

    public HostMetrics {
        stores = Collections.unmodifiableSortedMap(new TreeMap<>(stores));
        down = List.copyOf(down);
        clients = Collections.unmodifiableSortedMap(new TreeMap<>(clients));
        peers = List.copyOf(peers);
    }

    /** Returns the longest {@link Store#unrepaired} time of each table on this host. */
    public SortedMap<TableId, Duration> unrepaired() {
        var longest = new TreeMap<TableId, Duration>();
        for (var store : stores.values()) {
            store.unrepaired()
                    .forEach((table, time) -> longest.merge(table, time, BinaryOperator.maxBy(Duration::compareTo)));
        }
        return longest;
    }

    /** Returns metrics that cover only streaming. */
    public static HostMetrics of(Streams streams) {
        return new HostMetrics(
                Collections.emptySortedMap(), streams, List.of(), Collections.emptySortedMap(), List.of());
    }
}
