package io.ringsim.plan;

import io.ringsim.data.TableId;
import io.ringsim.operation.Drain;
import io.ringsim.operation.Request;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.sized.SizedSSTable;
import io.ringsim.storage.sized.SizedStore;
import io.ringsim.storage.sized.SizedTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of a cluster between two steps of a plan: its topology, the operations in progress, and each node's
 * SSTables, including data that has not been cleaned up. Every change returns a new state. Not thread-safe.
 */
public final class ClusterState {
    private record Data(SizedStore store, long bytes) {
        static Data of(SizedStore store) {
            return new Data(store, store.bytes());
        }
    }

    /** The data before the first step. A node's SSTables are laid out on first use, because a step touches few nodes. */
    private record Initial(
            Topology topology, List<TableSize> tables, Map<NodeId, Long> loads, Map<NodeId, SizedStore> stores) {
        SizedStore layOut(NodeId node) {
            var laidOut = new TreeMap<TableId, SizedTable>();
            for (var keyspace : topology.keyspaces()) {
                var owned = Coverage.of(keyspace.replication().rangesOf(topology.ring(), node));
                for (var table : tables) {
                    if (table.id().keyspace().equals(keyspace.name())) {
                        laidOut.put(
                                table.id(),
                                SizedTable.of(table.id(), table.on(node), table.sstables(), table.compaction(), owned));
                    }
                }
            }
            return new SizedStore(laidOut);
        }
    }

    private final Initial initial;
    private final Topology topology;
    private final SortedMap<NodeId, Endpoint> pending;
    private final Map<NodeId, Data> changed;

    private ClusterState(
            Initial initial, Topology topology, SortedMap<NodeId, Endpoint> pending, Map<NodeId, Data> changed) {
        this.initial = initial;
        this.topology = topology;
        this.pending = pending;
        this.changed = changed;
    }

    /** Returns a cluster whose nodes are all up, and hold data only in the ranges that they replicate. */
    public static ClusterState of(TokenRing ring, List<Keyspace> keyspaces, List<TableSize> tables) {
        var topology = new Topology(ring, keyspaces, List.of());
        var loads = new LinkedHashMap<NodeId, Long>();
        for (var keyspace : keyspaces) {
            tables.stream()
                    .filter(table -> table.id().keyspace().equals(keyspace.name()))
                    .forEach(table -> topology.ownership(keyspace)
                            .forEach((node, share) -> loads.merge(node, share > 0 ? table.on(node) : 0, Long::sum)));
        }
        var initial = new Initial(topology, List.copyOf(tables), loads, new LinkedHashMap<>());
        return new ClusterState(initial, topology, new TreeMap<>(), new LinkedHashMap<>());
    }

    public Topology topology() {
        return topology;
    }

    /** Returns the ring with the nodes that are joining, leaving or moving. */
    public RingView view() {
        var settled = RingView.of(topology.ring());
        return pending.isEmpty() ? settled : settled.withAll(List.copyOf(pending.values()));
    }

    /** Returns the bytes on the node's disk. */
    public long load(NodeId node) {
        var data = changed.get(node);
        return data != null ? data.bytes : initial.loads.getOrDefault(node, 0L);
    }

    SizedStore store(NodeId node) {
        var data = changed.get(node);
        return data != null ? data.store : initial.stores.computeIfAbsent(node, initial::layOut);
    }

    List<TableSize> tables() {
        return initial.tables;
    }

    /** Returns whether no step has changed the ring or the node's data yet. */
    boolean isUntouched(NodeId node) {
        return !changed.containsKey(node)
                && topology.ring().equals(initial.topology.ring())
                && topology.keyspaces().equals(initial.topology.keyspaces());
    }

    /** Returns the state after a node has stopped. Its peers forget a node that was still joining. */
    public ClusterState stopped(NodeId node) {
        var down = new TreeSet<>(topology.down());
        down.add(node);
        return new ClusterState(
                initial,
                topology.with(topology.ring(), topology.keyspaces(), down),
                topology.ring().isMember(node) ? pending : pendingWithout(node),
                changed);
    }

    /** Returns the state after a node has restarted, which cancels its decommission or move. */
    public ClusterState restarted(NodeId node) {
        var down = new TreeSet<>(topology.down());
        return down.remove(node)
                ? new ClusterState(
                        initial,
                        topology.with(topology.ring(), topology.keyspaces(), down),
                        pendingWithout(node),
                        changed)
                : this;
    }

    /** Returns the state while an operation runs, and after it has failed. */
    public ClusterState during(Plan plan) {
        Request request = plan.operation();
        if (request.statuses().size() < 2 || plan.verdict() == PlanVerdict.REFUSED) {
            return this;
        }
        NodeId node = request.node();
        // A node that is being removed causes the same pending ranges as one that leaves.
        Status status = request.isRunByAnotherNode()
                ? Status.LEAVING
                : request.statuses().get(0);
        TokenRing ring = plan.before().ring().isMember(node)
                ? plan.before().ring()
                : request.after(plan.before().ring());
        var announced = new TreeMap<>(pending);
        announced.put(
                node,
                new Endpoint(
                        node,
                        ring.location(node),
                        1,
                        1,
                        status,
                        ring.tokensOf(node),
                        status == Status.MOVING ? plan.tokens() : List.of(),
                        status == Status.BOOT_REPLACE ? request.dead().stream().toList() : List.of(),
                        "",
                        0));
        return new ClusterState(initial, topology, announced, changed);
    }

    /** Returns the state after an operation has completed, with the given new SSTables. */
    ClusterState after(Request request, List<Keyspace> keyspaces, Map<NodeId, List<StreamableFile>> received) {
        var data = new LinkedHashMap<>(changed);
        var down = new TreeSet<>(topology.down());
        request.dead().ifPresent(dead -> {
            data.put(dead, Data.of(SizedStore.EMPTY));
            down.remove(dead);
        });
        if (request instanceof Drain) {
            down.add(request.node());
        }
        received.forEach((node, files) -> data.put(
                node,
                Data.of(withFiles(request.dead().equals(Optional.of(node)) ? SizedStore.EMPTY : store(node), files))));
        var open = new TreeMap<>(request.statuses().isEmpty() ? pending : pendingWithout(request.node()));
        request.dead().ifPresent(open::remove);
        return new ClusterState(initial, topology.with(request.after(topology.ring()), keyspaces, down), open, data);
    }

    ClusterState with(NodeId node, SizedStore store) {
        var data = new LinkedHashMap<>(changed);
        data.put(node, Data.of(store));
        return new ClusterState(initial, topology, pending, data);
    }

    private SortedMap<NodeId, Endpoint> pendingWithout(NodeId node) {
        var rest = new TreeMap<>(pending);
        rest.remove(node);
        return rest;
    }

    private static SizedStore withFiles(SizedStore store, List<StreamableFile> files) {
        var sstables = new TreeMap<TableId, List<SizedSSTable>>();
        for (var file : files) {
            var own = sstables.computeIfAbsent(
                    file.table(), id -> new ArrayList<>(store.table(id).sstables()));
            own.add(new SizedSSTable(file.table(), "streamed-" + own.size(), file.stored(), file.sections()));
        }
        var tables = new TreeMap<>(store.tables());
        sstables.forEach((id, own) -> tables.put(id, new SizedTable(id, own)));
        return new SizedStore(tables);
    }
}
