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
import io.ringsim.spi.Recovery;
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
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The message handlers of an open store for maintenance: flush, compaction, cleanup, Merkle tree validation and range
 * splitting.
 */
final class StoreMaintenanceHandlers {
    /** The minimum number of sampled keys for which the median is a useful split point. */
    private static final int MIN_SAMPLE_SIZE = 3;

    private final ExecutorIo io;
    private final StorageEngine engine;
    private final SuspendedRanges suspended;
    private final Supplier<NodeRecord> nodeRecord;
    /** The number of requests to stop cleanup so far. Disk I/O threads read this counter. */
    private final AtomicLong cleanupStopCount = new AtomicLong();

    StoreMaintenanceHandlers(
            StorageEngine engine, ExecutorIo io, SuspendedRanges suspended, Supplier<NodeRecord> nodeRecord) {
        this.nodeRecord = nodeRecord;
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
                .onMessage(Maintenance.MarkIncomplete.class, this::onMarkIncomplete)
                .onMessage(Maintenance.RestoreOldCopies.class, this::onRestoreOldCopies)
                .onMessage(Maintenance.CompactOldCopies.class, this::onCompactOldCopies)
                .onMessageEquals(Maintenance.StopCleanup.INSTANCE, this::onStopCleanup)
                .onMessage(Maintenance.SetCompactionThroughput.class, this::onSetCompactionThroughput)
                .onMessage(Maintenance.Validate.class, this::onValidate)
                .onMessage(Maintenance.GetRepairState.class, this::onGetRepairState)
                .onMessage(Maintenance.RecordRepair.class, this::onRecordRepair)
                .onMessage(Maintenance.Recover.class, this::onRecover)
                .onMessage(Maintenance.GetSplitToken.class, this::onGetSplitToken);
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

    /**
     * Flushes and compacts a table. A failure is ignored, because the table retries a failed flush and a later compaction
     * then frees the space.
     */
    private Behavior<LocalStore.Command> onReclaim(Maintenance.Reclaim reclaim) {
        engine.tables()
                .find(reclaim.table())
                .ifPresent(table -> table.flush(
                        FlushReason.USER_FORCED,
                        Io.Outcome.of(flushed -> table.compactAll(Io.Outcome.IGNORED), any -> {})));
        return Behaviors.same();
    }

    /**
     * Flushes the keyspaces, and then removes the data outside their owned ranges. Only a
     * {@link Maintenance.StopCleanup} that arrives after this command stops it.
     */
    private Behavior<LocalStore.Command> onCleanup(Maintenance.Cleanup cleanup) {
        long stopsBefore = cleanupStopCount.get();
        var owned = new TreeMap<String, List<TokenRange>>();
        cleanup.owned().forEach(keyspaceRanges -> owned.put(keyspaceRanges.keyspace(), keyspaceRanges.ranges()));
        var reply = replyingWithResult(cleanup.replyTo());
        Consumer<Long> clean = flushed -> engine.tables()
                .cleanup(
                        owned,
                        nodeRecord.get().metadata().unfilledRanges(),
                        () -> cleanupStopCount.get() > stopsBefore,
                        reply);
        var keyspaces = List.copyOf(owned.keySet());
        engine.tables()
                .flush(keyspaces, any -> true, FlushReason.OWNED_RANGES_CHANGE, Io.Outcome.of(clean, reply::failed));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onStopCleanup() {
        cleanupStopCount.incrementAndGet();
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onSetAside(Maintenance.SetAside command) {
        engine.tables().setAside(command.ranges(), completing(command));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onMarkIncomplete(Maintenance.MarkIncomplete command) {
        markIncomplete(command.ranges(), completing(command));
        return Behaviors.same();
    }

    private void markIncomplete(List<KeyspaceRanges> missing, Io.Outcome<Long> reply) {
        Io.Task<Long> mark = () -> {
            for (var ranges : missing) {
                for (var table : engine.tables().inKeyspace(ranges.keyspace())) {
                    table.fill().markIncomplete(ranges.ranges());
                }
            }
            return 0L;
        };
        io.run(Io.TaskQueue.FLUSH, mark, reply);
    }

    /** Passes an outcome to {@link SuspendedRanges}, which has suspended the command's ranges, and sends the reply. */
    private Io.Outcome<Long> completing(Maintenance.Suspension command) {
        return Io.Outcome.of(
                bytes -> suspended.complete(command, new Maintenance.Done(bytes)),
                reason -> suspended.complete(command, DiskOutcomes.toFailure(reason)));
    }

    private Behavior<LocalStore.Command> onRestoreOldCopies(Maintenance.RestoreOldCopies restore) {
        engine.tables().restore(restore.ranges(), replyingWithResult(restore.replyTo()));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onCompactOldCopies(Maintenance.CompactOldCopies compact) {
        engine.tables().inKeyspace(compact.keyspace()).forEach(TableStore::compactOldCopies);
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onSetCompactionThroughput(Maintenance.SetCompactionThroughput throttle) {
        engine.setCompactionThroughput(throttle.bytesPerSecond());
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onValidate(Maintenance.Validate validate) {
        var rejection = nodeRecord.get().readRejectionReason();
        if (rejection.isPresent()) {
            validate.replyTo().tell(new Maintenance.Failed(rejection.get()));
            return Behaviors.same();
        }
        var keyspace = validate.ranges().keyspace();
        Io.Outcome<SortedMap<TableId, List<MerkleTree>>> reply =
                DiskOutcomes.replyingTo(validate.replyTo(), Maintenance.Validated::new, DiskOutcomes::toFailure);
        Consumer<Long> buildTrees = flushed -> io.run(Io.TaskQueue.READ, () -> buildTrees(validate), reply);
        engine.tables()
                .flush(
                        List.of(keyspace),
                        validate::includes,
                        FlushReason.VALIDATION,
                        Io.Outcome.of(buildTrees, reply::failed));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onGetRepairState(Maintenance.GetRepairState request) {
        long now = engine.nowSeconds();
        var gcBefore = new TreeMap<String, Long>();
        var states = new ArrayList<Recovery.TableState>();
        for (var table : engine.tables().inKeyspace(request.ranges().keyspace())) {
            if (engine.tables().salvage().isEnabled()) {
                states.add(table.fill().state(request.ranges().ranges()));
            }
            gcBefore.put(
                    table.table().id().uniqueName(),
                    table.purgeBounds().gcBefore(request.ranges().ranges(), now));
        }
        var entry = nodeRecord.get().metadata().committed();
        long topologyEpoch = entry.map(newest -> newest.topology().epoch()).orElse(0L);
        request.replyTo().tell(new Maintenance.RepairState(now, topologyEpoch, gcBefore, states));
        return Behaviors.same();
    }

    /** Runs on the flush queue, like the drop of a table, whose manifest must not be written afterwards. */
    private Behavior<LocalStore.Command> onRecordRepair(Maintenance.RecordRepair repair) {
        Io.Task<Long> record = () -> {
            for (var table : engine.tables().inKeyspace(repair.ranges().keyspace())) {
                if (repair.tables().contains(table.table().id().uniqueName())) {
                    table.availability().check();
                    table.purgeBounds().recordRepair(repair.ranges().ranges(), repair.startSeconds());
                }
            }
            return 0L;
        };
        io.run(Io.TaskQueue.FLUSH, record, replyingWithResult(repair.replyTo()));
        return Behaviors.same();
    }

    private Behavior<LocalStore.Command> onRecover(Maintenance.Recover recover) {
        var reply = replyingWithResult(recover.replyTo());
        switch (recover.step()) {
            case Recovery.BeginFill begin ->
                runFillStep(begin.table(), table -> () -> table.fill().begin(begin), reply);
            case Recovery.EndFill end ->
                runFillStep(end.table(), table -> () -> table.fill().end(end), reply);
            case Recovery.MarkUnstreamed mark -> markIncomplete(mark.ranges(), reply);
            case Recovery.Scrub scrub -> engine.tables().scrub(scrub.keyspace(), reply);
        }
        return Behaviors.same();
    }

    /** Runs a step on the flush queue. A table that has been dropped has nothing to fill. */
    private void runFillStep(TableId id, Function<TableStore, Io.Task<Long>> step, Io.Outcome<Long> reply) {
        engine.tables()
                .find(id)
                .ifPresentOrElse(
                        table -> io.run(
                                Io.TaskQueue.FLUSH,
                                () -> table.availability().runUnlessDropped(step.apply(table), 0L),
                                reply),
                        () -> reply.succeeded(0L));
    }

    /** Replies with the median of the sampled tokens in the range, or with its midpoint if there are too few samples. */
    private Behavior<LocalStore.Command> onGetSplitToken(Maintenance.GetSplitToken request) {
        var range = request.range();
        var sample = new ArrayList<Token>();
        for (var part : range.unwrap()) {
            var tokens = new TreeSet<Token>();
            for (var table : engine.tables().all()) {
                if (!LocalStore.SYSTEM_TABLES.contains(table.table())) {
                    tokens.addAll(table.sampleTokens(part));
                }
            }
            sample.addAll(tokens);
        }
        var middle = sample.size() < MIN_SAMPLE_SIZE
                ? engine.partitioner().midpoint(range.left(), range.right())
                : sample.get(sample.size() / 2);
        request.replyTo().tell(new Maintenance.SplitToken(middle));
        return Behaviors.same();
    }

    /** Builds one Merkle tree per table and range. A dropped table gets no entry. */
    private SortedMap<TableId, List<MerkleTree>> buildTrees(Maintenance.Validate validate) throws IOException {
        var requested = validate.ranges();
        var trees = new TreeMap<TableId, List<MerkleTree>>();
        for (var table : engine.tables().inKeyspace(requested.keyspace())) {
            if (!validate.includes(table.table().id())) {
                continue;
            }
            long localBound = table.purgeBounds().gcBefore(requested.ranges(), engine.nowSeconds());
            long gcBefore = validate.gcBefore().getOrDefault(table.table().id().uniqueName(), localBound);
            table.availability()
                    .runUnlessDropped(
                            () -> addTrees(table, requested.ranges(), gcBefore, trees), /* fallback= */ false);
        }
        return trees;
    }

    private static boolean addTrees(
            TableStore table, List<TokenRange> ranges, long gcBefore, SortedMap<TableId, List<MerkleTree>> trees)
            throws IOException {
        var tableTrees = new ArrayList<MerkleTree>();
        for (var range : ranges) {
            tableTrees.add(table.validate(range, gcBefore));
        }
        trees.put(table.table().id(), tableTrees);
        return true;
    }

    private static Io.Outcome<Long> replyingWithResult(ActorRef<? super Maintenance.Result> replyTo) {
        return DiskOutcomes.replyingTo(replyTo, Maintenance.Done::new, DiskOutcomes::toFailure);
    }
}
