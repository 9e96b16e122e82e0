package io.ringsim.storage;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.MerkleTree;
import io.ringsim.data.TableId;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.engine.ExecutorIo;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.table.FlushReason;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The message handlers of an open store for maintenance: flush, compaction, cleanup, Merkle tree validation and range
 * splitting.
 */
final class StoreMaintenanceHandlers {
    /** The minimum number of sampled keys for which the median is a useful split point. */
    private static final int SAMPLE_MIN = 3;

    private final ExecutorIo io;
    private final StorageEngine engine;
    private final SuspendedRanges suspended;
    private final Supplier<NodeRecord> record;
    private final WithheldTables withheld;
    /** The number of requests to stop cleanup so far. Disk I/O threads read this counter. */
    private final AtomicLong stops = new AtomicLong();

    StoreMaintenanceHandlers(
            StorageEngine engine,
            ExecutorIo io,
            SuspendedRanges suspended,
            Supplier<NodeRecord> record,
            WithheldTables withheld) {
        this.withheld = withheld;
        this.record = record;
        this.suspended = suspended;
        this.engine = engine;
        this.io = io;
    }

    BehaviorBuilder<LocalStore.Command> addTo(BehaviorBuilder<LocalStore.Command> store) {
        return store.onMessage(Maintenance.Flush.class, this::onFlush)
                .onMessage(Maintenance.Compact.class, this::onCompact)
                .onMessage(Maintenance.Reclaim.class, this::onReclaim)
                .onMessage(Maintenance.Cleanup.class, this::onCleanup)
                .onMessage(Maintenance.SetAside.class, this::onSetAside)
                .onMessage(Maintenance.RestoreOldCopies.class, restore -> {
                    engine.tables().restore(restore.ranges(), replyingWithResult(restore.replyTo()));
                    return Behaviors.same();
                })
                .onMessage(Maintenance.CompactOldCopies.class, compact -> {
                    engine.tables().of(compact.keyspace()).forEach(TableStore::compactOldCopies);
                    return Behaviors.same();
                })
                .onMessageEquals(Maintenance.StopCleanup.INSTANCE, () -> {
                    stops.incrementAndGet();
                    return Behaviors.same();
                })
                .onMessage(Maintenance.SetCompactionThroughput.class, throttle -> {
                    engine.setCompactionThroughput(throttle.bytesPerSecond());
                    return Behaviors.same();
                })
                .onMessage(Maintenance.Validate.class, this::onValidate)
                .onMessage(Maintenance.GetSplitToken.class, this::onHalve);
    }

    private Behavior<LocalStore.Command> onFlush(Maintenance.Flush flush) {
        if (flush.isDrain()) {
            engine.syncEveryWrite();
        }
        engine.tables().flush(FlushReason.USER_FORCED, replyingWithResult(flush.replyTo()));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onCompact(Maintenance.Compact compact) {
        engine.tables().compactAll(replyingWithResult(compact.replyTo()));
        return Behaviors.same();
    }

    /** If the flush fails, it is retried, and a later compaction frees the space. */
    private Behavior<LocalStore.Command> onReclaim(Maintenance.Reclaim reclaim) {
        engine.tables()
                .find(reclaim.table())
                .ifPresent(table -> table.flush(
                        FlushReason.USER_FORCED,
                        Io.Outcome.of(flushed -> table.compactAll(Io.Outcome.IGNORED), failed -> {})));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onCleanup(Maintenance.Cleanup cleanup) {
        long stopsBefore = stops.get();
        var owned = new TreeMap<String, List<TokenRange>>();
        cleanup.owned().forEach(keyspaceRanges -> owned.put(keyspaceRanges.keyspace(), keyspaceRanges.ranges()));
        var done = replyingWithResult(cleanup.replyTo());
        Consumer<Long> clean = flushed -> engine.tables()
                .cleanup(owned, record.get().metadata()::unfilledRanges, () -> stops.get() > stopsBefore, done);
        var keyspaces = List.copyOf(owned.keySet());
        engine.tables().flush(keyspaces, FlushReason.OWNED_RANGES_CHANGE, Io.Outcome.of(clean, done::failed));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onSetAside(Maintenance.SetAside command) {
        engine.tables()
                .setAside(
                        command.ranges(),
                        Io.Outcome.of(
                                bytes -> suspended.end(command, new Maintenance.Done(bytes)),
                                reason -> suspended.end(
                                        command, new Maintenance.Failed(DiskOutcomes.messageOf(reason)))));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onValidate(Maintenance.Validate validate) {
        var rejection = record.get().readRejectionReason();
        if (rejection.isPresent()) {
            validate.replyTo().tell(new Maintenance.Failed(rejection.get()));
            return Behaviors.same();
        }
        var keyspace = validate.ranges().keyspace();
        Io.Outcome<SortedMap<TableId, List<MerkleTree>>> done =
                DiskOutcomes.replyingTo(validate.replyTo(), Maintenance.Validated::new, Maintenance.Failed::new);
        Consumer<Long> hash = flushed -> io.run(Io.TaskQueue.READ, () -> hash(validate.ranges()), done);
        engine.tables().flush(List.of(keyspace), FlushReason.VALIDATION, Io.Outcome.of(hash, done::failed));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onHalve(Maintenance.GetSplitToken halve) {
        var range = halve.range();
        var sample = new ArrayList<Token>();
        for (var part : range.unwrap()) {
            var tokens = new TreeSet<Token>();
            engine.tables().all().stream()
                    .filter(table -> !LocalStore.SYSTEM_TABLES.contains(table.table()))
                    .forEach(table -> tokens.addAll(table.sample(part)));
            sample.addAll(tokens);
        }
        var middle = sample.size() < SAMPLE_MIN
                ? engine.partitioner().midpoint(range.left(), range.right())
                : sample.get(sample.size() / 2);
        halve.replyTo().tell(new Maintenance.SplitToken(middle));
        return Behaviors.same();
    }

    private SortedMap<TableId, List<MerkleTree>> hash(KeyspaceRanges requested) throws IOException {
        var trees = new TreeMap<TableId, List<MerkleTree>>();
        for (var table : engine.tables().of(requested.keyspace())) {
            if (withheld.contains(table.table().id())) {
                trees.put(table.table().id(), List.of());
                continue;
            }
            Io.Task<Boolean> hash = () -> {
                var ofTable = new ArrayList<MerkleTree>();
                for (var range : requested.ranges()) {
                    ofTable.add(table.merkleTree(range));
                }
                trees.put(table.table().id(), ofTable);
                return true;
            };
            table.availability().unlessDropped(hash, false);
        }
        return trees;
    }

    private static Io.Outcome<Long> replyingWithResult(ActorRef<? super Maintenance.Result> replyTo) {
        return DiskOutcomes.replyingTo(replyTo, Maintenance.Done::new, Maintenance.Failed::new);
    }
}
