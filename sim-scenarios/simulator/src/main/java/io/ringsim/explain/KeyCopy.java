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
    private record Unsynced(Partition update, CommitLogPosition position) {}

    private record Purpose(Kind kind, String detail) {}

    private record Rewrites(DraftEvent line, StoredValues output, int count) {}

    private final NodeId node;
    private final TableId table;
    private final Key key;
    private final HistoryDraft draft;
    private final RangeStreams streams;
    private final KeyCopies copies;
    private final IdentityHashMap<Partition, Purpose> purposes = new IdentityHashMap<>();
    private final IdentityHashMap<Partition, DraftEvent> unlogged = new IdentityHashMap<>();
    private final List<Unsynced> unsynced = new ArrayList<>();
    private StoredValues holds;
    private boolean hasEvents;
    private Optional<Duration> crashed = Optional.empty();
    private @Nullable OpenTable current;

    /** The last event, if it is a compaction that purges nothing. */
    private @Nullable Rewrites rewrites;

    KeyCopy(NodeId node, TableId table, Key key, HistoryDraft draft, RangeStreams streams, KeyCopies copies) {
        this.node = node;
        this.table = table;
        this.key = key;
        this.draft = draft;
        this.streams = streams;
        this.copies = copies;
        this.holds = StoredValues.of(Partition.empty(key));
    }

    /** Remembers why the node is about to apply an update, which counts as lost until the storage engine has it. */
    void applying(Partition update, Kind kind, String detail) {
        purposes.put(update, new Purpose(kind, detail));
        unlogged.computeIfAbsent(
                update, any -> draft.add(node, Kind.LOST, Optional.of(update), detail + " was never logged"));
    }

    void opened(StorageEngine engine, SimulatedDisk disk) {
        engine.tables().observe(store -> {
            if (store.table().id().named().equals(table)) {
                var opened = new OpenTable(store, disk);
                current = opened;
                store.observe(opened);
                engine.log().observe(opened);
                opened.start();
            }
        });
    }

    void crashed() {
        current = null;
        crashed = crashed.or(() -> Optional.of(draft.now()));
    }

    void erased() {
        var before = holds;
        holds = StoredValues.of(Partition.empty(key));
        unsynced.clear();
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
        event.holds = Optional.of(holds.visible());
        return event;
    }

    /** The table in one process. After a crash the process may still run for an instant, which is ignored. */
    private final class OpenTable implements TableObserver, CommitLogObserver {
        private final TableStore store;
        private final SimulatedDisk disk;

        /** The key's data in each live SSTable that has been read. */
        private SortedMap<SSTableId, Optional<Partition>> sstables = new TreeMap<>();

        private SortedMap<SSTableId, Partition> added = new TreeMap<>();
        private SortedMap<SSTableId, Partition> removed = new TreeMap<>();
        private final SortedSet<SSTableId> corrupt = new TreeSet<>();

        OpenTable(TableStore store, SimulatedDisk disk) {
            this.store = store;
            this.disk = disk;
        }

        void start() {
            var before = holds;
            var vanished = refresh();
            if (crashed.isEmpty() && !holds.isEmpty()) {
                add(Kind.LOADED, holds, "initial data in " + names(added));
            }
            if (crashed.isPresent() && hasEvents) {
                restart(crashed.get(), vanished, !holds.without(before).isEmpty());
            }
            crashed = Optional.empty();
            unsynced.clear();
        }

        /**
         * Explains what is gone after a restart. The replay or a compaction can purge an expired tombstone before the
         * table is observed, so the crash is blamed for such a tombstone only if older data has reappeared.
         */
        private void restart(Duration crash, StoredValues vanished, boolean hasReappeared) {
            var updates = merge(unsynced.stream().map(Unsynced::update).toList());
            var durable = vanished.without(
                    StoredValues.of(Partition.of(hasReappeared ? updates : updates.purge(store.readPurge()))));
            var notSynced = vanished.without(durable);
            if (!notSynced.isEmpty()) {
                add(Kind.LOST, notSynced, "in the crash: the commit log was not synced").at = crash;
            }
            var damage = store.quarantined()
                    .map(file -> "the table is quarantined: " + file.getMessage())
                    .or(() -> corrupt.stream().findFirst().map(id -> "SSTable " + id + " is corrupt"));
            if (damage.isEmpty()
                    && !durable.isEmpty()
                    && durable.without(durable.tombstones()).isEmpty()) {
                add(Kind.COMPACTED, durable, "tombstone purged or lost before the node had started")
                        .mark(Mark.TOMBSTONE_PURGED);
            } else if (!durable.isEmpty()) {
                add(Kind.LOST, durable, damage.orElse("missing after the restart, although an fsync had been issued"));
            }
            add(
                    Kind.RESTARTED,
                    holds,
                    added.isEmpty() ? "commit log replayed" : "commit log replayed; in " + names(added));
        }

        @Override
        public void logged(Partition update, CommitLogPosition position) {
            if (isObserved(update)) {
                refresh();
                unsynced.add(new Unsynced(update, position));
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
            Optional.ofNullable(unlogged.remove(update)).ifPresent(draft::remove);
            return purposes.getOrDefault(update, new Purpose(Kind.LOGGED, ""));
        }

        @Override
        public void synced(CommitLogPosition durable) {
            var covered = unsynced.stream()
                    .filter(write -> !write.position().isAfter(durable))
                    .toList();
            if (isCurrent() && !covered.isEmpty()) {
                unsynced.removeIf(write -> !write.position().isAfter(durable));
                var updates = covered.stream().map(Unsynced::update).toList();
                add(Kind.SYNCED, values(updates), updates.size() == 1 ? "" : updates.size() + " writes");
            }
        }

        @Override
        public void flushed(List<SSTableReader> written) {
            if (isCurrent()) {
                var vanished = refresh();
                if (!added.isEmpty()) {
                    add(Kind.FLUSHED, values(added.values()), "to " + names(added));
                }
                lose(vanished, "in a flush");
            }
        }

        @Override
        public void oldCopyChanged() {
            if (!isCurrent()) {
                return;
            }
            refresh();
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
            var vanished = refresh();
            if (isCleanup && !removed.isEmpty() && added.isEmpty()) {
                add(Kind.CLEANED, values(removed.values()), "removed from " + names(removed) + " by cleanup");
            } else if (!removed.isEmpty()) {
                var purged = vanished.tombstones();
                String detail = names(removed) + (added.isEmpty() ? "" : " to " + names(added));
                if (purged.isEmpty()) {
                    addRewrite(values(added.values()), detail);
                } else {
                    add(Kind.COMPACTED, purged, "tombstone purged; " + detail).mark(Mark.TOMBSTONE_PURGED);
                }
                lose(vanished.without(purged), "in a compaction");
            }
        }

        /** Adds a compaction that purges nothing. Consecutive ones with the same output share an event. */
        private void addRewrite(StoredValues output, String detail) {
            var last = rewrites;
            if (last != null
                    && output.without(last.output()).isEmpty()
                    && last.output().without(output).isEmpty()) {
                rewrites = new Rewrites(last.line(), output, last.count() + 1);
                last.line()
                        .amend(
                                Kind.COMPACTED,
                                (last.count() + 1) + " times until " + Amounts.timestamp(draft.now()) + ", last "
                                        + detail);
            } else {
                rewrites = new Rewrites(add(Kind.COMPACTED, output, detail), output, 1);
            }
        }

        private void lose(StoredValues vanished, String detail) {
            if (!vanished.isEmpty()) {
                add(Kind.LOST, vanished, corrupt.isEmpty() ? detail : "SSTable " + corrupt.last() + " is corrupt");
            }
        }

        @Override
        public void received(String plan, NodeId peer) {
            if (isCurrent()) {
                refresh();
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
            var returned = StoredValues.of(result);
            var readable = StoredValues.of(Partition.of(merge(versions()).purge(store.readPurge())));
            var details = new ArrayList<String>();
            boolean omitsTombstone = !holds.visibleTombstones()
                    .without(readable)
                    .without(returned)
                    .isEmpty();
            if (omitsTombstone) {
                details.add("omits a tombstone that is older than gc_grace");
            }
            if (isRange) {
                details.add("range read");
            }
            var line = add(Kind.READ, returned, String.join("; ", details));
            if (omitsTombstone) {
                line.mark(Mark.TOMBSTONE_OMITTED);
            }
        }

        private boolean isCurrent() {
            return this == current;
        }

        private boolean isObserved(Partition partition) {
            return isCurrent() && partition.key().equals(key);
        }

        /** Reads what the node holds now and which SSTables with the key have changed. Returns what it no longer holds. */
        private StoredValues refresh() {
            var live = new TreeMap<SSTableId, Optional<Partition>>();
            for (var sstable : store.liveSSTables()) {
                var cached = sstables.get(sstable.id());
                if (sstable.isLive(key)) {
                    live.put(sstable.id(), cached == null ? disk.inspect(() -> find(sstable)) : cached);
                }
            }
            added = onlyIn(live, sstables);
            removed = onlyIn(sstables, live);
            sstables = live;
            var versions = versions();
            versions.forEach(copies::rememberRows);
            var before = holds;
            holds = values(versions);
            return before.without(holds);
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
                corrupt.add(sstable.id());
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
            SortedMap<SSTableId, Optional<Partition>> some, SortedMap<SSTableId, Optional<Partition>> others) {
        var only = new TreeMap<SSTableId, Partition>();
        some.forEach((id, version) ->
                version.filter(any -> !others.containsKey(id)).ifPresent(partition -> only.put(id, partition)));
        return only;
    }

    private static String names(SortedMap<SSTableId, Partition> sstables) {
        return sstables.keySet().stream()
                .map(SSTableId::toString)
                .collect(Collectors.joining(", ", sstables.size() == 1 ? "SSTable " : "SSTables ", ""));
    }
}
