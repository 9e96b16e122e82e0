package io.ringsim.trace;

import io.ringsim.hardware.DiskObserver;
import io.ringsim.history.RunListener;
import io.ringsim.input.BadInputException;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sized.SizedStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records the most recent events of the storage engines while a stored run is replayed. The trace sends no message and uses
 * no disk time, so the replay has the trace hash of the stored run. Not thread-safe.
 */
public final class StorageTrace implements RunListener {

    /**
     * One event of a node's storage engine.
     *
     * @param at the virtual time at which the work starts
     * @param component {@code engine}, {@code commitlog}, or the name of a table
     * @param event one word, such as {@code allocate}
     */
    public record Entry(Duration at, NodeId node, String component, String event, String detail) {}

    private final List<NodeId> nodes;
    private final Duration until;
    private final int limit;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private long matchCount;

    /**
     * Creates a trace for the replay of a run.
     *
     * @param nodes the nodes to trace; empty for all nodes
     * @param until the virtual time after which events are ignored
     * @param limit the number of most recent events to keep
     */
    public StorageTrace(List<NodeId> nodes, Duration until, int limit) {
        this.nodes = List.copyOf(nodes);
        this.until = until;
        this.limit = limit;
    }

    /** Returns the kept events, oldest first. */
    public List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Returns the number of matching events, including those no longer kept. */
    public long matchCount() {
        return matchCount;
    }

    /** Returns whether the rest of the run, from the given virtual time, cannot change this trace. */
    public boolean isComplete(Duration now) {
        return now.compareTo(until) > 0;
    }

    /**
     * Starts to record.
     *
     * @throws BadInputException if the ring has no table with rows
     */
    @Override
    public void onRing(RingInspector ring) {
        if (!ring.storesRows()) {
            throw BadInputException.in(
                    "--storage",
                    "the tables of this run model only sizes, so its nodes have no commit log or memtables",
                    "run a scenario with a table such as users: { rows: 100, row: 1KiB }");
        }
        ring.observeDisks(new Disks(ring));
    }

    private boolean isTraced(NodeId node) {
        return nodes.isEmpty() || nodes.contains(node);
    }

    private void add(Entry entry) {
        if (entry.at().compareTo(until) <= 0) {
            matchCount++;
            entries.addLast(entry);
            if (entries.size() > limit) {
                entries.removeFirst();
            }
        }
    }

    /** Observes the storage engine of each traced node, whenever the node opens its disk. */
    private final class Disks implements DiskObserver {
        private final RingInspector ring;

        /** The engine of each running node. After a crash an engine may still run for an instant, which is ignored. */
        private final Map<NodeId, StorageEngine> engines = new TreeMap<>();

        Disks(RingInspector ring) {
            this.ring = ring;
        }

        @Override
        public void onOpened(NodeId node, StorageEngine engine, SimulatedDisk disk) {
            if (isTraced(node)) {
                engines.put(node, engine);
                EngineEvents.observe(
                        engine,
                        (component, event, detail) ->
                                addIfCurrent(engine, new Entry(ring.now(), node, component, event, detail)));
            }
        }

        private void addIfCurrent(StorageEngine engine, Entry entry) {
            if (engines.get(entry.node()) == engine) {
                add(entry);
            }
        }

        @Override
        public void onCrashed(NodeId node) {
            var engine = engines.remove(node);
            if (engine != null) {
                var detail = "the commit log is durable up to " + engine.log().durablePosition() + " of "
                        + engine.log().appendedPosition();
                add(new Entry(ring.now(), node, EngineEvents.ENGINE, "crash", detail));
            }
        }

        @Override
        public void onErased(NodeId node) {
            if (isTraced(node)) {
                add(new Entry(
                        ring.now(), node, EngineEvents.ENGINE, "erase", "the disk is replaced with an empty one"));
            }
        }

        @Override
        public void onLoaded(NodeId node, SizedStore store) {
            // Size-only tables have no storage engine.
        }

        @Override
        public void onResized(NodeId node, SizedStore store, Optional<ReceiveId> received) {
            // Size-only tables have no storage engine.
        }
    }
}
