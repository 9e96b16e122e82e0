package io.ringsim.explain;

import io.ringsim.check.client.StoredValues;
import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.explain.KeyHistory.Mark;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.commitlog.CommitLogObserver;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.table.TableObserver;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records the events of one key in the storage of one node, across restarts. It reads what the memtables and SSTables
 * really contain after each change, so the history also shows data that a defect of the storage engine loses.
 */
final class KeyCopy {
    private record UnsyncedWrite(Partition update, CommitLogPosition position) {}

    private record Purpose(Kind kind, String detail) {}

    private record Rewrites(DraftEvent event, StoredValues output, int count) {
        boolean hasOutput(StoredValues values) {
            return values.without(output).isEmpty() && output.without(values).isEmpty();
        }
    }

    /**
     * The difference between two inspections of the table.
     *
     * @param added the key's data in each SSTable that has become live
     * @param removed the key's data in each SSTable that is no longer live
     * @param vanished the values that the node no longer holds
     */
    private record Change(
            SortedMap<SSTableId, Partition> added, SortedMap<SSTableId, Partition> removed, StoredValues vanished) {}

    private final NodeId node;
    private final TableId table;
    private final Key key;
    private final HistoryDraft draft;
    private final RangeStreams streams;
    private final KeyCopies copies;
    private final IdentityHashMap<Partition, Purpose> purposes = new IdentityHashMap<>();
    private final IdentityHashMap<Partition, DraftEvent> unloggedUpdates = new IdentityHashMap<>();
    private final List<UnsyncedWrite> unsyncedWrites = new ArrayList<>();
    private StoredValues heldValues;
    private boolean hasEvents;
    private Optional<Duration> crashedAt = Optional.empty();
    private @Nullable OpenTable currentTable;

    /** The last event, if it is a compaction that purges nothing. */
    private @Nullable Rewrites rewrites;

    KeyCopy(NodeId node, TableId table, Key key, HistoryDraft draft, RangeStreams streams, KeyCopies copies) {
        this.node = node;
        this.table = table;
        this.key = key;
        this.draft = draft;
        this.streams = streams;
        this.copies = copies;
        this.heldValues = StoredValues.of(Partition.empty(key));
    }

    /** Remembers why the node is about to apply an update, which counts as lost until the storage engine has it. */
    void applying(Partition update, Kind kind, String detail) {
        purposes.put(update, new Purpose(kind, detail));
        unloggedUpdates.computeIfAbsent(
                update, any -> draft.add(node, Kind.LOST, Optional.of(update), detail + " was never logged"));
    }

    void opened(StorageEngine engine, SimulatedDisk disk) {
        engine.tables().observe(store -> {
            if (store.table().id().named().equals(table)) {
                var opened = new OpenTable(store, disk);
                currentTable = opened;
                store.observe(opened);
                engine.log().observe(opened);
                opened.start();
            }
        });
    }

    void crashed() {
        currentTable = null;
        crashedAt = crashedAt.or(() -> Optional.of(draft.now()));
    }

    void erased() {
        var before = heldValues;
        heldValues = StoredValues.of(Partition.empty(key));
        unsyncedWrites.clear();
        if (!before.isEmpty()) {
            add(Kind.LOST, before, "the disk is replaced with an empty one");
        }
    }

    private DraftEvent add(Kind kind, StoredValues values, String detail) {
        hasEvents = true;
        rewrites = null;
        // The newest value does not show which older writes were lost or brought along.
        boolean isTransfer = kind == Kind.LOST || kind == Kind.STREAMED || kind == Kind.REPAIRED;
        String writes = values.writes()
                .filter(any -> isTransfer)
                .map(numbers -> "; " + numbers)
                .orElse("");
        var event = draft.add(node, kind, detail + writes);
        event.about(values);
        event.holds = Optional.of(heldValues.visible());
        return event;
    }

    /** The table in one process. After a crash the process may still run for an instant, which is ignored. */
    private final class OpenTable implements TableObserver, CommitLogObserver {
        private final TableStore store;
        private final SimulatedDisk disk;

        /** The key's data in each live SSTable that has been read. */
        private SortedMap<SSTableId, Optional<Partition>> sstables = new TreeMap<>();

        private final SortedSet<SSTableId> corruptSSTables = new TreeSet<>();

        OpenTable(TableStore store, SimulatedDisk disk) {
            this.store = store;
            this.disk = disk;
        }

        void start() {
            var before = heldValues;
            var change = refresh();
            if (crashedAt.isEmpty() && !heldValues.isEmpty()) {
                add(Kind.LOADED, heldValues, "initial data in " + names(change.added()));
            }
            if (crashedAt.isPresent() && hasEvents) {
                addCrashLosses(
                        crashedAt.get(),
                        change.vanished(),
                        !heldValues.without(before).isEmpty());
                var location = change.added().isEmpty() ? "" : "; in " + names(change.added());
                add(Kind.RESTARTED, heldValues, "commit log replayed" + location);
            }
            crashedAt = Optional.empty();
            unsyncedWrites.clear();
        }

        /**
         * Explains what is gone after a restart. The replay or a compaction can purge an expired tombstone before the
         * table is observed, so the crash is blamed for such a tombstone only if older data has reappeared.
         */
        private void addCrashLosses(Duration crash, StoredValues vanished, boolean hasReappeared) {
            var updates =
                    merge(unsyncedWrites.stream().map(UnsyncedWrite::update).toList());
            var durable = vanished.without(
                    StoredValues.of(Partition.of(hasReappeared ? updates : updates.purge(store.readPurge()))));
            var notSynced = vanished.without(durable);
            if (!notSynced.isEmpty()) {
                var event = add(Kind.LOST, notSynced, "in the crash: the commit log was not synced");
                event.at = crash;
            }
            if (durable.isEmpty()) {
                return;
            }

            var damage = store.quarantined()
                    .map(file -> "the table is quarantined: " + file.getMessage())
                    .or(() -> corruptSSTables.stream().findFirst().map(id -> "SSTable " + id + " is corrupt"));
            boolean hasOnlyTombstones = durable.without(durable.tombstones()).isEmpty();
            if (damage.isEmpty() && hasOnlyTombstones) {
                add(Kind.COMPACTED, durable, "tombstone purged or lost before the node had started")
                        .mark(Mark.TOMBSTONE_PURGED);
            } else {
                add(Kind.LOST, durable, damage.orElse("missing after the restart, although an fsync had been issued"));
            }
        }

        @Override
        public void logged(Partition update, CommitLogPosition position) {
            if (isObserved(update)) {
                refresh();
                unsyncedWrites.add(new UnsyncedWrite(update, position));
                var purpose = onArrived(update);
                add(purpose.kind(), StoredValues.of(update), purpose.detail());
            }
        }

        @Override
        public void rejected(Partition update, IOException reason) {
            if (isObserved(update)) {
                add(Kind.REJECTED, StoredValues.of(update), onArrived(update).detail() + ": " + reason.getMessage());
            }
        }

        /** Returns the purpose of an update that has reached the storage engine. */
        private Purpose onArrived(Partition update) {
            Optional.ofNullable(unloggedUpdates.remove(update)).ifPresent(draft::remove);
            return purposes.getOrDefault(update, new Purpose(Kind.LOGGED, ""));
        }

        @Override
        public void synced(CommitLogPosition durable) {
            var syncedWrites = unsyncedWrites.stream()
                    .filter(write -> !write.position().isAfter(durable))
                    .toList();
            if (isCurrent() && !syncedWrites.isEmpty()) {
                unsyncedWrites.removeIf(write -> !write.position().isAfter(durable));
                var updates = syncedWrites.stream().map(UnsyncedWrite::update).toList();
                add(Kind.SYNCED, values(updates), updates.size() == 1 ? "" : updates.size() + " writes");
            }
        }

        @Override
        public void flushed(List<SSTableReader> written) {
            if (isCurrent()) {
                var change = refresh();
                if (!change.added().isEmpty()) {
                    add(Kind.FLUSHED, values(change.added().values()), "to " + names(change.added()));
                }
                addLoss(change.vanished(), "in a flush");
            }
        }

        @Override
        public void oldCopyChanged() {
            if (!isCurrent()) {
                return;
            }
            var change = refresh();
            var added = change.added();
            var removed = change.removed();
            if (!removed.isEmpty()) {
                add(Kind.CLEANED, values(removed.values()), "set aside as an old copy in " + names(removed));
            } else if (!added.isEmpty()) {
                addRewrite(values(added.values()), "restored from the old copy in " + names(added));
            }
        }

        @Override
        public void compacted(boolean isCleanup) {
            if (!isCurrent()) {
                return;
            }
            var change = refresh();
            var added = change.added();
            var removed = change.removed();
            if (removed.isEmpty()) {
                return;
            }
            if (isCleanup && added.isEmpty()) {
                add(Kind.CLEANED, values(removed.values()), "removed from " + names(removed) + " by cleanup");
                return;
            }

            var purged = change.vanished().tombstones();
            String detail = names(removed) + (added.isEmpty() ? "" : " to " + names(added));
            if (purged.isEmpty()) {
                addRewrite(values(added.values()), detail);
            } else {
                add(Kind.COMPACTED, purged, "tombstone purged; " + detail).mark(Mark.TOMBSTONE_PURGED);
            }
            addLoss(change.vanished().without(purged), "in a compaction");
        }

        /** Adds a compaction that purges nothing. Consecutive ones with the same output share an event. */
        private void addRewrite(StoredValues output, String detail) {
            var previous = rewrites;
            if (previous != null && previous.hasOutput(output)) {
                int count = previous.count() + 1;
                rewrites = new Rewrites(previous.event(), output, count);
                var summary = count + " times until " + Amounts.timestamp(draft.now()) + ", last " + detail;
                previous.event().amend(Kind.COMPACTED, summary);
            } else {
                rewrites = new Rewrites(add(Kind.COMPACTED, output, detail), output, 1);
            }
        }

        private void addLoss(StoredValues vanished, String detail) {
            if (!vanished.isEmpty()) {
                add(
                        Kind.LOST,
                        vanished,
                        corruptSSTables.isEmpty() ? detail : "SSTable " + corruptSSTables.last() + " is corrupt");
            }
        }

        @Override
        public void received(String plan, NodeId peer) {
            if (isCurrent()) {
                var added = refresh().added();
                if (!added.isEmpty()) {
                    add(
                            streams.delivered(plan, peer, node),
                            values(added.values()),
                            streams.describe(plan, peer) + " to " + names(added));
                }
            }
        }

        @Override
        public void read(Partition result) {
            if (isObserved(result)) {
                addRead(result, false);
            }
        }

        @Override
        public void read(RangeQuery query, RangePage result) {
            if (isCurrent()) {
                copies.inPage(query, result).ifPresent(partition -> addRead(partition, true));
            }
        }

        private void addRead(Partition result, boolean isRange) {
            var returnedValues = StoredValues.of(result);
            var readableValues = StoredValues.of(Partition.of(merge(versions()).purge(store.readPurge())));
            var details = new ArrayList<String>();
            boolean omitsTombstone = !heldValues
                    .visibleTombstones()
                    .without(readableValues)
                    .without(returnedValues)
                    .isEmpty();
            if (omitsTombstone) {
                details.add("omits a tombstone that is older than gc_grace");
            }
            if (isRange) {
                details.add("range read");
            }
            var event = add(Kind.READ, returnedValues, String.join("; ", details));
            if (omitsTombstone) {
                event.mark(Mark.TOMBSTONE_OMITTED);
            }
        }

        private boolean isCurrent() {
            return this == currentTable;
        }

        private boolean isObserved(Partition partition) {
            return isCurrent() && partition.key().equals(key);
        }

        /** Reads what the node holds now, and returns the change since the previous call. */
        private Change refresh() {
            var live = new TreeMap<SSTableId, Optional<Partition>>();
            for (var sstable : store.liveSSTables()) {
                var cached = sstables.get(sstable.id());
                if (sstable.isLive(key)) {
                    live.put(sstable.id(), cached == null ? disk.inspect(() -> find(sstable)) : cached);
                }
            }
            var added = onlyIn(live, sstables);
            var removed = onlyIn(sstables, live);
            sstables = live;

            var versions = versions();
            versions.forEach(copies::rememberRows);
            var before = heldValues;
            heldValues = values(versions);
            return new Change(added, removed, before.without(heldValues));
        }

        private List<Partition> versions() {
            var versions = new ArrayList<>(store.inMemtables(key));
            sstables.values().forEach(version -> version.ifPresent(versions::add));
            return versions;
        }

        /** Scans for the key. A lookup would replace the chunk that the thread has cached, and so change disk times. */
        private Optional<Partition> find(SSTableReader sstable) {
            if (!sstable.mayContain(key)) {
                return Optional.empty();
            }
            try {
                for (var partitions = sstable.scan(List.of()); partitions.hasNext(); ) {
                    var partition = partitions.next();
                    if (partition.key().compareTo(key) >= 0) {
                        return partition.key().equals(key) ? Optional.of(Partition.of(partition)) : Optional.empty();
                    }
                }
            } catch (IOException | UncheckedIOException unreadable) {
                corruptSSTables.add(sstable.id());
            }
            return Optional.empty();
        }

        private StoredValues values(Collection<Partition> versions) {
            return StoredValues.of(Partition.of(merge(versions)));
        }

        /** Merges versions of the partition. A merge drops shadowed data only if it has at least two sources. */
        private UnfilteredRows merge(Collection<Partition> versions) {
            var sources = new ArrayList<>(List.of(UnfilteredRows.empty(key, false), UnfilteredRows.empty(key, false)));
            versions.forEach(version -> sources.add(version.read(store.table())));
            return UnfilteredRows.merge(sources, store.table());
        }
    }

    private static SortedMap<SSTableId, Partition> onlyIn(
            SortedMap<SSTableId, Optional<Partition>> sstables,
            SortedMap<SSTableId, Optional<Partition>> otherSSTables) {
        var difference = new TreeMap<SSTableId, Partition>();
        sstables.forEach((id, version) -> version.filter(any -> !otherSSTables.containsKey(id))
                .ifPresent(partition -> difference.put(id, partition)));
        return difference;
    }

    private static String names(SortedMap<SSTableId, Partition> sstables) {
        return sstables.keySet().stream()
                .map(SSTableId::toString)
                .collect(Collectors.joining(", ", sstables.size() == 1 ? "SSTable " : "SSTables ", ""));
    }
}
