package io.ringsim.storage;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.Selection;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The message handlers of an open store for snapshots. Every change of a snapshot is one task of the flush queue, so no
 * task sees an unfinished one.
 *
 * <p>A snapshot's manifest is written last and deleted first, so it marks a complete snapshot. Expired and incomplete
 * snapshots are deleted once a minute.
 */
final class SnapshotHandlers {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotHandlers.class);

    /** The interval of the search for expired snapshots, as in Cassandra's {@code SnapshotManager}. */
    private static final Duration EXPIRY_INTERVAL = Duration.ofMinutes(1);

    /** The space that the files of even the smallest SSTable take, with a margin. */
    private static final long SSTABLE_OVERHEAD_BYTES = 64 << 10;

    private final Storage.Setup setup;
    private final StorageEngine engine;
    private final Io io;
    private final Clock clock;
    private final SnapshotFiles files;

    /** Creates the handlers, and schedules the periodic deletion of expired and incomplete snapshots. */
    SnapshotHandlers(Storage.Setup setup, StorageEngine engine, Io io, Clock clock) {
        this.setup = setup;
        this.engine = engine;
        this.io = io;
        this.clock = clock;
        this.files = new SnapshotFiles(setup.disk());
        scheduleExpiry();
    }

    BehaviorBuilder<LocalStore.Command> addTo(BehaviorBuilder<LocalStore.Command> store) {
        return store.onMessage(Snapshots.Take.class, this::onTake)
                .onMessage(Snapshots.Clear.class, this::onClear)
                .onMessage(Snapshots.Find.class, this::onFind)
                .onMessage(Snapshots.Verify.class, this::onVerify);
    }

    private Behavior<LocalStore.Command> onTake(Snapshots.Take take) {
        if (take.spec().schema().tables().isEmpty()) {
            take.replyTo().tell(Snapshots.NO_TABLE);
            return Behaviors.same();
        }
        Io.Outcome<Long> reply =
                DiskOutcomes.replyingTo(take.replyTo(), Maintenance.Done::new, DiskOutcomes::toFailure);
        Consumer<Long> link =
                flushed -> io.run(Io.TaskQueue.FLUSH, () -> writeSnapshot(take.spec(), take.ttl()), reply);
        engine.tables().flushForSnapshot(tablesOf(take.spec()), Io.Outcome.of(link, reply::failed));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onClear(Snapshots.Clear clear) {
        Io.Outcome<Maintenance.Result> reply =
                DiskOutcomes.replyingTo(clear.replyTo(), result -> result, DiskOutcomes::toFailure);
        io.run(Io.TaskQueue.FLUSH, () -> deleteSnapshot(clear.name()), reply);
        return Behaviors.same();
    }

    private Maintenance.Result deleteSnapshot(String name) throws IOException {
        return files.delete(name)
                ? new Maintenance.Done(/* bytes= */ 0)
                : new Maintenance.Failed("there is no snapshot " + name + "; the node has " + files.names());
    }

    private Behavior<LocalStore.Command> onFind(Snapshots.Find find) {
        io.run(
                Io.TaskQueue.READ,
                () -> files.find(find.root()),
                DiskOutcomes.replyingTo(find.replyTo(), snapshots -> snapshots, DiskOutcomes::toFailure));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onVerify(Snapshots.Verify verify) {
        var tasks = new ArrayList<Io.Task<Boolean>>();
        for (var snapshot : verify.snapshots()) {
            for (var table : snapshot.manifest().tables()) {
                for (long generation : table.generations()) {
                    tasks.add(() -> files.verify(snapshot, table.table(), generation));
                }
            }
        }
        verifyNext(tasks.iterator(), verify.replyTo());
        return Behaviors.same();
    }

    /** Runs one task at a time, so that a large backup occupies only one thread of the read queue. */
    private void verifyNext(Iterator<Io.Task<Boolean>> tasks, ActorRef<? super Maintenance.Result> replyTo) {
        if (!tasks.hasNext()) {
            replyTo.tell(new Maintenance.Done(/* bytes= */ 0));
            return;
        }
        Consumer<IOException> fail = reason -> {
            LOG.warn("cannot load a snapshot: {}", reason.getMessage());
            replyTo.tell(new Maintenance.Failed(DiskOutcomes.messageOf(reason)));
        };
        io.run(Io.TaskQueue.READ, tasks.next(), Io.Outcome.of(any -> verifyNext(tasks, replyTo), fail));
    }

    /**
     * Takes the automatic snapshots of a schema change one at a time, and then passes the warnings for the client to
     * {@code drop}. A snapshot that fails does not prevent the drop. A configured TTL of zero disables automatic snapshots.
     *
     * @param specs one snapshot for each table whose data is about to be deleted
     */
    void takeAutomatic(List<Snapshots.Spec> specs, Consumer<List<String>> drop) {
        if (specs.isEmpty() || setup.settings().autoSnapshot().ttl().isZero()) {
            drop.accept(List.of());
        } else {
            takeNext(specs.iterator(), new ArrayList<>(), drop);
        }
    }

    private void takeNext(Iterator<Snapshots.Spec> specs, List<String> warnings, Consumer<List<String>> drop) {
        if (!specs.hasNext()) {
            warnings.forEach(LOG::warn);
            drop.accept(List.copyOf(warnings));
            return;
        }
        var spec = specs.next();
        Consumer<Optional<String>> next = warning -> {
            warning.ifPresent(warnings::add);
            takeNext(specs, warnings, drop);
        };
        Consumer<IOException> fail = reason -> next.accept(Optional.of(spec.node() + " deletes " + nameOfTable(spec)
                + " without a snapshot, so this cannot be undone there: " + reason.getMessage()));
        Consumer<Optional<IOException>> link = flushFailure ->
                io.run(Io.TaskQueue.FLUSH, () -> writeAutomatic(spec, flushFailure), Io.Outcome.of(next, fail));
        Io.Outcome<Long> flushed =
                Io.Outcome.of(bytes -> link.accept(Optional.empty()), failure -> link.accept(Optional.of(failure)));
        Consumer<Boolean> proceed = hasData -> {
            if (hasData) {
                engine.tables().flushForSnapshot(tablesOf(spec), flushed);
            } else {
                next.accept(Optional.empty());
            }
        };
        io.run(Io.TaskQueue.FLUSH, () -> prepareFlush(spec), Io.Outcome.of(proceed, fail));
    }

    /** Releases as much of the reserve as the flush of a table needs and may have. Returns whether the table has data. */
    private boolean prepareFlush(Snapshots.Spec spec) throws IOException {
        var table = engine.tables().find(tablesOf(spec).getFirst());
        long unflushedBytes = table.map(TableStore::memtableBytes).orElse(0L);
        if (unflushedBytes > 0 && Reserve.exists(setup.disk())) {
            try {
                Reserve.useHalf(setup.disk(), () -> {
                    if (setup.disk().freeBytesForSSTable() < unflushedBytes + SSTABLE_OVERHEAD_BYTES) {
                        throw new NoSpaceLeftException(SnapshotFiles.ROOT);
                    }
                });
            } catch (NoSpaceLeftException full) {
                // The SSTable may still fit, because it is compressed.
            }
        }
        return unflushedBytes + table.map(TableStore::diskBytes).orElse(0L) != 0;
    }

    /**
     * Writes an automatic snapshot, unless an earlier attempt of the drop has, and returns the warning for the client. A
     * store with a reserve links its SSTables even if the flush has found no space.
     */
    private Optional<String> writeAutomatic(Snapshots.Spec spec, Optional<IOException> flushFailure)
            throws IOException {
        var disk = setup.disk();
        var rules = setup.settings().autoSnapshot();
        if (flushFailure.isPresent() && !(flushFailure.get() instanceof NoSpaceLeftException && Reserve.exists(disk))) {
            throw flushFailure.get();
        }
        if (!files.exists(spec.name())) {
            Reserve.useThreeQuarters(disk, () -> writeSnapshot(spec, rules.ttl()));
        }
        long free = disk.freeBytes();
        if (flushFailure.isEmpty() && free >= rules.warnBelowBytes()) {
            return Optional.empty();
        }
        return Optional.of(spec.node() + " is short of disk space, with " + Amounts.bytes(free) + " free, and keeps "
                + nameOfTable(spec) + " in a snapshot for " + Amounts.duration(rules.ttl())
                + (flushFailure.isPresent() ? ", but without the latest writes, which it could not flush" : "")
                + ". To free the space, run with --live set to its host: ringsim admin clear-snapshot " + spec.node()
                + " --tag "
                + spec.name());
    }

    private static String nameOfTable(Snapshots.Spec spec) {
        return tablesOf(spec).getFirst().withoutIncarnation().toString();
    }

    private static List<TableId> tablesOf(Snapshots.Spec spec) {
        return spec.schema().metadata().stream().map(TableMetadata::id).toList();
    }

    private long writeSnapshot(Snapshots.Spec spec, Duration ttl) throws IOException {
        if (files.exists(spec.name())) {
            throw new IOException(
                    "the snapshot " + spec.name() + " already exists; use another name, or clear it first");
        }
        files.delete(spec.name()); // the remains of a failed attempt
        var tables = new ArrayList<Snapshots.TableFiles>();
        var rangesOf = KeyspaceRanges.index(spec.ranges());
        for (var id : tablesOf(spec)) {
            var table = engine.tables().find(id);
            if (table.isPresent()) {
                table.get()
                        .availability()
                        .runUnlessDropped(
                                () -> tables.add(link(spec, table.get(), rangesOf.apply(id.keyspace()))),
                                /* fallback= */ false);
            }
        }
        var manifest = new Snapshots.Manifest(spec, clock.instant().toEpochMilli(), ttl, tables);
        files.complete(manifest, setup.cql().apply(spec.schema()));
        LOG.info("{} took the snapshot {}: {}", spec.node(), spec.name(), Amounts.bytes(manifest.bytes()));
        return manifest.bytes();
    }

    private Snapshots.TableFiles link(Snapshots.Spec spec, TableStore table, List<TokenRange> ranges)
            throws IOException {
        try (var selection = table.selectAll(ranges)) {
            var sstables =
                    selection.parts().stream().map(Selection.Part::sstable).toList();
            return files.link(spec.name(), table.table().id(), sstables);
        }
    }

    /**
     * Opens the parts of a snapshot's SSTables that lie in the requested ranges. Each file is labeled with the current
     * incarnation of the live table that has the same name. The caller must release the SSTables of the returned files.
     */
    List<OutgoingFiles.Outgoing> select(Snapshots.Stored snapshot, List<KeyspaceRanges> requests) throws IOException {
        var opened = new ArrayList<SSTableReader>();
        var selected = new ArrayList<OutgoingFiles.Outgoing>();
        try {
            for (var stored : snapshot.manifest().tables()) {
                var table = engine.tables()
                        .latest(stored.table())
                        .map(TableStore::table)
                        .orElseThrow(() -> new IOException("the table " + stored.table() + " was dropped"));
                var ranges = requests.stream()
                        .filter(request -> request.keyspace().equals(table.id().keyspace()))
                        .flatMap(request -> request.ranges().stream())
                        .toList();
                for (long generation : stored.generations()) {
                    var sstable = files.open(snapshot, table, generation, engine.partitioner());
                    opened.add(sstable);
                    var part = Selection.Part.of(sstable, Coverage.of(ranges).ranges());
                    if (part.isPresent()) {
                        selected.add(OutgoingFiles.Outgoing.of(table.id(), part.get(), engine));
                    }
                }
            }
            // The caller now owns the selected SSTables. All others are released.
            selected.forEach(file -> opened.remove(file.part().sstable()));
            return selected;
        } finally {
            opened.forEach(SSTableReader::release);
        }
    }

    private void scheduleExpiry() {
        engine.schedulePeriodic(() -> io.runAfter(
                EXPIRY_INTERVAL,
                Io.TaskQueue.FLUSH,
                this::deleteObsolete,
                Io.Outcome.of(any -> scheduleExpiry(), reason -> scheduleExpiry())));
    }

    private boolean deleteObsolete() throws IOException {
        for (var name : files.names()) {
            try {
                if (files.isObsolete(name, clock.instant()) && files.delete(name)) {
                    LOG.info("deleted the expired or incomplete snapshot {}", name);
                }
            } catch (IOException failure) {
                LOG.warn("cannot check or delete the snapshot {}: {}", name, failure.getMessage());
            }
        }
        return true;
    }
}
