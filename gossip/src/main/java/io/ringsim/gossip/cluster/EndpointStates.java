package io.ringsim.gossip.cluster;

import akka.cluster.ddata.AbstractDeltaReplicatedData;
import akka.cluster.ddata.ReplicatedDelta;
import io.ringsim.ring.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A delta CRDT that holds the newest {@link Entry} of each node in one Distributed Data key. A delta has the same type
 * and contains only the changed entries; it may be lost, duplicated or reordered. Entries are never deleted, so there
 * are no vector clocks and nothing to prune.
 *
 * <p>Distributed Data sends whole keys, so a key must fit in an Artery frame. A node with 256 tokens takes 2.5 KiB, and
 * rings of such nodes need more {@linkplain ClusterLayerSettings#keys() keys}.
 */
final class EndpointStates extends AbstractDeltaReplicatedData<EndpointStates, EndpointStates>
        implements ReplicatedDelta {
    static final EndpointStates NONE = new EndpointStates(new TreeMap<>(), /* delta= */ null);

    private final SortedMap<NodeId, Entry> entries;
    private final @Nullable EndpointStates delta;

    private EndpointStates(SortedMap<NodeId, Entry> entries, @Nullable EndpointStates delta) {
        this.entries = entries;
        this.delta = delta;
    }

    static EndpointStates of(Collection<? extends Entry> entries) {
        return NONE.mergeEntries(entries, /* newDelta= */ null);
    }

    /** Returns the entries, sorted by node. */
    SortedMap<NodeId, Entry> entries() {
        return Collections.unmodifiableSortedMap(entries);
    }

    /** Merges entries, keeping the newer one for each node, and adds them to the delta for other hosts. */
    EndpointStates withEntries(Collection<? extends Entry> updates) {
        var changes = of(updates);
        return mergeEntries(changes.entries.values(), delta == null ? changes : delta.mergeData(changes));
    }

    @Override
    public EndpointStates mergeData(EndpointStates that) {
        return mergeEntries(that.entries.values(), delta);
    }

    @Override
    public EndpointStates mergeDeltaData(EndpointStates changes) {
        return mergeData(changes);
    }

    @Override
    public Optional<EndpointStates> deltaData() {
        return Optional.ofNullable(delta);
    }

    @Override
    public EndpointStates resetDelta() {
        return delta == null ? this : new EndpointStates(entries, /* delta= */ null);
    }

    @Override
    public EndpointStates zero() {
        return NONE;
    }

    private EndpointStates mergeEntries(Collection<? extends Entry> others, @Nullable EndpointStates newDelta) {
        var merged = new TreeMap<>(entries);
        for (var entry : others) {
            merged.merge(entry.node(), entry, (local, remote) -> remote.isNewerThan(local) ? remote : local);
        }
        return new EndpointStates(merged, newDelta);
    }

    /** Compares the entries and ignores the pending delta. */
    @Override
    public boolean equals(Object other) {
        return other instanceof EndpointStates states && states.entries.equals(entries);
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }

    @Override
    public String toString() {
        return entries.values().toString();
    }
}
