package io.ringsim.explain;

import io.ringsim.check.client.StoredValues;
import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.hardware.DiskObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sized.SizedStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Records how many bytes of one token range of a size-only table each node holds. */
final class RangeCopies implements DiskObserver {
    private final TableId table;
    private final Coverage range;
    private final HistoryDraft draft;
    private final RangeStreams streams;
    private final Map<NodeId, Long> bytesByNode = new TreeMap<>();

    RangeCopies(TableId table, TokenRange range, HistoryDraft draft, RangeStreams streams) {
        this.table = table;
        this.range = Coverage.of(List.of(range));
        this.draft = draft;
        this.streams = streams;
    }

    @Override
    public void onOpened(NodeId node, StorageEngine engine, SimulatedDisk disk) {
        // The engine stores only the tables with rows.
    }

    @Override
    public void onLoaded(NodeId node, SizedStore store) {
        long bytes = initialBytes(store);
        if (bytes > 0) {
            recordChange(node, Kind.LOADED, bytes, "initial data");
        }
    }

    @Override
    public void onResized(NodeId node, SizedStore store, Optional<ReceiveId> received) {
        long bytes = initialBytes(store);
        long oldBytes = bytesByNode.getOrDefault(node, 0L);
        if (received.isPresent() && bytes != oldBytes) {
            var id = received.get();
            recordChange(
                    node,
                    streams.recordDelivery(id.session().plan(), id.peer(), node),
                    bytes,
                    streams.describe(id.session().plan(), id.peer()));
            return;
        }

        // A rewritten SSTable rounds its share of a range that it keeps by up to a byte.
        boolean hasShrunk = oldBytes - bytes > store.table(table).sstables().size();
        boolean isEmptied = bytes == 0 && oldBytes > 0;
        if (hasShrunk || isEmptied) {
            recordChange(node, Kind.CLEANED, bytes, "removed by cleanup");
        }
    }

    @Override
    public void onCrashed(NodeId node) {
        // Committed files of a size-only disk are durable.
    }

    @Override
    public void onErased(NodeId node) {
        if (bytesByNode.getOrDefault(node, 0L) > 0) {
            recordChange(node, Kind.LOST, 0, "the disk is replaced with an empty one");
        }
    }

    private void recordChange(NodeId node, Kind kind, long bytes, String detail) {
        long changedBytes = Math.abs(bytes - bytesByNode.getOrDefault(node, 0L));
        bytesByNode.put(node, bytes);
        var event = draft.add(node, kind, detail);
        event.value = Amounts.bytes(changedBytes);
        event.heldData = Optional.of(bytes == 0 ? StoredValues.NOTHING : Amounts.bytes(bytes));
    }

    /**
     * Returns how many bytes of the range's initial data a node holds. Background writes and duplicates are not counted,
     * because they change the size without an event in the history.
     */
    private long initialBytes(SizedStore store) {
        return store.table(table).dataDuring(WriteTimes.PAST).within(range).bytes();
    }
}
