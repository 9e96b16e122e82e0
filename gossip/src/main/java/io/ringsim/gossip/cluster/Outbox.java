package io.ringsim.gossip.cluster;

import io.ringsim.gossip.AnnouncedState;
import io.ringsim.gossip.cluster.Entry.Present;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The entries that a host has yet to publish to the other hosts. It keeps only the newest entry of each node, and
 * returns them in batches that fit in one message.
 */
final class Outbox {
    /** The estimated size of a tombstone, without the name of its node. */
    private static final int TOMBSTONE_BYTES = 16;

    private final Map<NodeId, Entry> pendingEntries = new LinkedHashMap<>();
    private final ClusterLayerSettings settings;

    Outbox(ClusterLayerSettings settings) {
        this.settings = settings;
    }

    void add(Entry entry) {
        pendingEntries.put(entry.node(), entry);
    }

    /** Removes and returns the next batch. It contains at least one entry unless the outbox is empty. */
    List<Entry> takeBatch() {
        var batch = new ArrayList<Entry>();
        long bytes = 0;
        for (var entry : pendingEntries.values()) {
            bytes += bytes(entry);
            boolean isTooLarge = !batch.isEmpty() && bytes > settings.updateBytes();
            if (batch.size() == settings.updateEntries() || isTooLarge) {
                break;
            }
            batch.add(entry);
        }
        batch.forEach(entry -> pendingEntries.remove(entry.node()));
        return batch;
    }

    private static long bytes(Entry entry) {
        return entry instanceof Present present
                ? new AnnouncedState(
                                /* number= */ 0, present.endpoint(), present.version(), List.of(), present.expires())
                        .bytes()
                : TOMBSTONE_BYTES + entry.node().value().length();
    }
}
