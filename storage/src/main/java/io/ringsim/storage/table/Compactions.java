package io.ringsim.storage.table;

import io.ringsim.probe.Probe;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.table.CompactionTask.Scope;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scheduler of the compactions and cleanups of one table. It runs each {@link CompactionTask} in steps that are
 * throttled to the compaction throughput, and also deletes fully expired SSTables.
 *
 * <p>Each operation first <em>claims</em> its input SSTables, which acquires their references and keeps other
 * operations from using them. An SSTable that is not claimed is <em>idle</em>.
 */
final class Compactions {
    private static final Logger LOG = LoggerFactory.getLogger(Compactions.class);
    private static final long STEP_BYTES_MAX = 1 << 20;

    /**
     * Limits the size of a step at a low throughput. Each step is delayed in proportion to its size before it runs, so
     * large steps would delay even the compaction of tiny SSTables for a long time.
     */
    private static final long STEPS_PER_SECOND_MIN = 64;

    private static final Duration REWRITE_RETRY_DELAY = Duration.ofMillis(100);
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /** The state of a compaction after one of its steps. */
    private enum State {
        /** Input remains, so the compaction needs another step. */
        UNFINISHED,
        /** The compaction must start again. Its inputs remain claimed. */
        OUTDATED,
        /** The compaction has completed or failed. */
        ENDED
    }

    private record StepResult(State state, long freedBytes) {}

    private final TableStore store;
    private final TableContext context;
    private final TreeSet<Long> compactingGenerations = new TreeSet<>();
    /**
     * The compactions that are waiting for their next step, and that {@link #close} may therefore abort. A compaction is
     * removed from this list while one of its steps runs.
     */
    private final List<CompactionTask> pausedTasks = new ArrayList<>();

    /**
     * The rewrites that wait for their SSTables to be idle. No automatic compaction starts meanwhile, because on a busy table
     * they overlap, and the wait would never end.
     */
    private final AtomicInteger waitingRewrites = new AtomicInteger();

    private volatile boolean closed;

    Compactions(TableStore store, TableContext context) {
        this.store = store;
        this.context = context;
    }

    /** Starts a compaction if the strategy selects any SSTables. */
    void maybeStart() {
        if (!mayCompactAutomatically()) {
            return;
        }
        List<SSTableReader> sstables;
        synchronized (this) {
            // Exclude SSTables that have no live data. A compaction would write their old copies to a new SSTable of
            // the same kind, which the strategy could select again, forever. A lost manifest that returns must still
            // find its SSTables.
            var idle = store.view().sstables().stream()
                    .filter(sstable -> isIdle(sstable)
                            && !store.incomplete().awaitsManifestOf(sstable.id())
                            && !sstable.liveParts(store.wholeRing()).isEmpty())
                    .toList();
            sstables = context.currentCompaction().strategy().selectNext(idle, SSTableReader::onDiskBytes);
            if (sstables.isEmpty() || !tryClaim(sstables)) {
                return;
            }
        }
        start(sstables, fullScope(), Io.Outcome.IGNORED);
    }

    private boolean mayCompactAutomatically() {
        return context.currentCompaction().automatic()
                && waitingRewrites.get() == 0
                && store.quarantineCause().isEmpty();
    }

    /**
     * Deletes fully expired SSTables in the background, without reading them. If no TTL is involved, SSTables that hold
     * only tombstones are left to a regular compaction.
     */
    void dropExpired() {
        if (closed || !mayCompactAutomatically()) {
            return;
        }
        var expired = fullyExpired().stream().filter(this::isIdle).toList();
        boolean usesTtl = store.table().options().defaultTtl() > 0
                || expired.stream().anyMatch(sstable -> sstable.stats().hasExpiringData());
        boolean shouldDrop = usesTtl && !expired.isEmpty() && !store.awaitsStreams();
        if (shouldDrop && tryClaim(expired)) {
            context.io()
                    .run(
                            Io.TaskQueue.COMPACTION,
                            () -> drop(expired),
                            Io.Outcome.of(dropped -> {}, context.work()::recordFailure));
        }
    }

    /** Returns the SSTables that can be dropped if the bounds of all their partitions are as late as the latest one. */
    private List<SSTableReader> fullyExpired() {
        return store.view().fullyExpiredSSTables(store.purgeBounds().latestGcBefore(store.nowSeconds()));
    }

    private boolean drop(List<SSTableReader> expired) throws IOException {
        try {
            var released = new ArrayList<SSTableReader>();
            for (var sstable : expired) {
                if (!closed && store.purgeBounds().releases(sstable, store.nowSeconds())) {
                    released.add(sstable);
                }
            }
            if (released.isEmpty() || !areStillDroppable(released)) {
                return false;
            }
            store.purges.incrementAndGet();
            store.purgeBounds().beforePurge(store.purgeBounds().latestGcBefore(store.nowSeconds()), store.nowSeconds());
            store.replace(released, List.of(), /* flushed= */ null);
            store.observer().onCompacted(/* isCleanup= */ false);
            return true;
        } finally {
            unclaim(expired);
        }
    }

    /**
     * Returns whether the SSTables are still fully expired. Older data that their tombstones shadow may have arrived
     * since they were claimed. Streams are checked before the view is read, because a stream that ended between the two
     * checks could otherwise add an SSTable that neither check sees.
     */
    private boolean areStillDroppable(List<SSTableReader> expired) {
        return !store.awaitsStreams() && fullyExpired().containsAll(expired);
    }

    /** Returns the scope of a compaction that keeps all ranges. */
    private Scope fullScope() {
        return new Scope(Optional.empty(), store.wholeRing(), any -> true);
    }

    private synchronized boolean isIdle(SSTableReader sstable) {
        return !compactingGenerations.contains(sstable.id().generation());
    }

    /**
     * Marks the SSTables as compacting and acquires their references. Returns false, and claims none, if any is already
     * compacting or released.
     */
    private synchronized boolean tryClaim(List<SSTableReader> sstables) {
        if (!sstables.stream().allMatch(this::isIdle) || !Snapshot.tryAcquire(sstables)) {
            return false;
        }
        sstables.forEach(sstable -> compactingGenerations.add(sstable.id().generation()));
        context.work().addCompactingBytes(Flush.totalBytes(sstables));
        return true;
    }

    private void unclaim(List<SSTableReader> sstables) {
        synchronized (this) {
            sstables.forEach(
                    sstable -> compactingGenerations.remove(sstable.id().generation()));
        }
        context.work().addCompactingBytes(-Flush.totalBytes(sstables));
        sstables.forEach(SSTableReader::release);
    }

    /**
     * Runs a major compaction of all SSTables that are not already compacting, and completes with the number of bytes
     * saved.
     */
    void compactAll(Io.Outcome<? super Long> outcome) {
        List<SSTableReader> idle;
        synchronized (this) {
            idle = store.view().sstables().stream().filter(this::isIdle).toList();
            if (idle.isEmpty() || !tryClaim(idle)) {
                outcome.succeeded(0L);
                return;
            }
        }
        start(idle, fullScope(), outcome);
    }

    /**
     * Rewrites each SSTable that the scope affects in a separate compaction, and completes with the number of bytes
     * freed. If an affected SSTable is already compacting, retries later, because the output of that compaction may need
     * a rewrite too.
     */
    void rewrite(Scope scope, Io.Outcome<? super Long> outcome) {
        List<SSTableReader> affected;
        boolean isClaimed;
        synchronized (this) {
            affected =
                    store.view().sstables().stream().filter(scope.isAffected()).toList();
            if (!affected.stream().allMatch(this::isIdle)) {
                rewriteLater(scope, outcome);
                return;
            }
            isClaimed = tryClaim(affected);
        }
        if (isClaimed) {
            Probe.CLEANUP_STARTED.reachIf(!affected.isEmpty() && scope.owned().isPresent());
            rewriteOneByOne(affected, /* fromIndex= */ 0, scope, /* freedBytes= */ 0, outcome);
        } else {
            outcome.succeeded(0L); // The table was dropped.
        }
    }

    private void rewriteLater(Scope scope, Io.Outcome<? super Long> outcome) {
        waitingRewrites.incrementAndGet();
        Io.Outcome<Boolean> retry = Io.Outcome.of(
                waited -> {
                    rewrite(scope, outcome);
                    waitingRewrites.decrementAndGet();
                    maybeStart();
                },
                reason -> {
                    waitingRewrites.decrementAndGet();
                    outcome.failed(reason);
                });
        context.io().runAfter(REWRITE_RETRY_DELAY, Io.TaskQueue.COMPACTION, () -> true, retry);
    }

    static boolean mayHaveUnownedKeys(SSTableReader sstable, List<TokenRange> owned) {
        return owned.stream().noneMatch(range -> containsAllKeys(range, sstable));
    }

    private static boolean containsAllKeys(TokenRange range, SSTableReader sstable) {
        if (!range.contains(sstable.first().token())
                || !range.contains(sstable.last().token())) {
            return false;
        }
        // A wrapping range can contain the first and the last key, but not the keys between them.
        return !range.isWrapAround() || range.right().isMinimum() || range.isWholeRing();
    }

    /**
     * Rewrites the claimed SSTables from an index on, one after another. Unclaims those that are no longer affected.
     */
    private void rewriteOneByOne(
            List<SSTableReader> affected,
            int fromIndex,
            Scope scope,
            long freedBytes,
            Io.Outcome<? super Long> outcome) {
        int nextIndex = fromIndex;
        while (nextIndex < affected.size() && !scope.isAffected().test(affected.get(nextIndex))) {
            nextIndex++;
        }
        unclaim(affected.subList(fromIndex, nextIndex));
        int restIndex = nextIndex + 1;
        if (nextIndex == affected.size()) {
            outcome.succeeded(freedBytes);
            return;
        }
        Io.Outcome<Long> onRewritten = Io.Outcome.of(
                bytes -> rewriteOneByOne(affected, restIndex, scope, freedBytes + bytes, outcome),
                reason -> unclaimAndFail(affected.subList(restIndex, affected.size()), reason, outcome));
        start(List.of(affected.get(nextIndex)), scope, onRewritten);
    }

    private void unclaimAndFail(List<SSTableReader> sstables, IOException reason, Io.Outcome<? super Long> outcome) {
        unclaim(sstables);
        outcome.failed(reason);
    }

    private void start(List<SSTableReader> inputs, Scope scope, Io.Outcome<? super Long> outcome) {
        Io.Task<CompactionTask> creation = () -> store.availability().runGuarded(() -> createTask(inputs, scope));
        Io.Outcome<CompactionTask> onCreated = Io.Outcome.of(
                compaction -> scheduleStep(compaction, outcome), reason -> onStartFailed(inputs, reason, outcome));
        context.io().run(Io.TaskQueue.COMPACTION, creation, onCreated);
    }

    private void onStartFailed(List<SSTableReader> inputs, IOException reason, Io.Outcome<? super Long> outcome) {
        Probe.COMPACTION_FAILED.reach();
        unclaimAndFail(inputs, reason, outcome);
    }

    private CompactionTask createTask(List<SSTableReader> inputs, Scope scope) throws IOException {
        var compaction = new CompactionTask(store, inputs, scope);
        synchronized (this) {
            pausedTasks.add(compaction);
        }
        Probe.COMPACTION_STARTED.reach();
        return compaction;
    }

    private void scheduleStep(CompactionTask compaction, Io.Outcome<? super Long> outcome) {
        scheduleStep(compaction, compaction.excessBytes(), outcome);
    }

    /**
     * Delays a step for its own bytes, and for those that the previous step read beyond its limit. A long delay passes a
     * second at a time, so that a new throughput applies to the rest.
     */
    private void scheduleStep(CompactionTask compaction, long excessBytes, Io.Outcome<? super Long> outcome) {
        long throughput = context.currentCompaction().throughput();
        if (throughput > 0 && excessBytes > throughput) {
            Io.Outcome<Long> waited = Io.Outcome.of(rest -> scheduleStep(compaction, rest, outcome), outcome::failed);
            context.io()
                    .runAfter(Duration.ofSeconds(1), Io.TaskQueue.COMPACTION, () -> excessBytes - throughput, waited);
            return;
        }
        Io.Outcome<StepResult> stepOutcome =
                Io.Outcome.of(result -> onStepEnded(compaction, result, outcome), outcome::failed);
        context.io()
                .runAfter(throttleDelay(excessBytes), Io.TaskQueue.COMPACTION, () -> runStep(compaction), stepOutcome);
    }

    private void onStepEnded(CompactionTask compaction, StepResult result, Io.Outcome<? super Long> outcome) {
        if (result.state() == State.UNFINISHED) {
            scheduleStep(compaction, outcome);
        } else if (result.state() == State.OUTDATED) {
            restartIfAffected(compaction, outcome);
        } else {
            outcome.succeeded(result.freedBytes());
            maybeStart();
        }
    }

    private void restartIfAffected(CompactionTask compaction, Io.Outcome<? super Long> outcome) {
        if (compaction.inputs().stream().allMatch(compaction.scope().isAffected())) {
            start(compaction.inputs(), compaction.scope(), outcome);
        } else {
            unclaim(compaction.inputs());
            outcome.succeeded(0L);
        }
    }

    private long stepBytes() {
        long throughput = context.currentCompaction().throughput();
        return throughput == 0
                ? STEP_BYTES_MAX
                : Math.min(STEP_BYTES_MAX, Math.max(1, throughput / STEPS_PER_SECOND_MIN));
    }

    /** Returns the delay before each step that limits reads to the compaction throughput. */
    private Duration throttleDelay(long excessBytes) {
        long throughput = context.currentCompaction().throughput();
        double bytes = (double) (stepBytes() + excessBytes);
        return throughput == 0 ? Duration.ZERO : Duration.ofNanos((long) (bytes * NANOS_PER_SECOND / throughput));
    }

    /**
     * Runs one step of a compaction. The last step replaces the inputs with the output. The inputs are unclaimed when the
     * compaction completes or fails.
     */
    private StepResult runStep(CompactionTask compaction) throws IOException {
        removeFromPaused(compaction);
        var state = State.UNFINISHED;
        try {
            boolean hasMoreInput = store.availability().runGuarded(() -> compaction.step(stepBytes()));
            if (hasMoreInput) {
                return new StepResult(state, /* freedBytes= */ 0);
            }
            state = State.ENDED;
            return new StepResult(state, complete(compaction));
        } catch (CompactionTask.Outdated outdated) {
            compaction.close();
            state = State.OUTDATED;
            return new StepResult(state, /* freedBytes= */ 0);
        } catch (CorruptFileException corrupt) {
            state = State.ENDED;
            store.availability().quarantine(corrupt);
            compaction.close();
            throw corrupt;
        } catch (IOException failure) {
            state = State.ENDED;
            Probe.COMPACTION_FAILED.reach();
            context.work().recordFailure(failure);
            compaction.close();
            throw failure;
        } catch (RuntimeException bug) {
            state = State.ENDED;
            compaction.close();
            throw bug;
        } finally {
            if (state == State.UNFINISHED) {
                pauseOrAbort(compaction);
            } else if (state == State.ENDED) {
                unclaim(compaction.inputs());
            }
        }
    }

    /** Takes a compaction off the paused list. Throws if {@link #close} has aborted it since its previous step. */
    private synchronized void removeFromPaused(CompactionTask compaction) throws IOException {
        if (!pausedTasks.remove(compaction)) {
            throw new IOException("a compaction of " + store.table().id() + " was aborted because the table is closed");
        }
    }

    /** Returns a compaction to the paused list, and aborts it if the table was closed while its step ran. */
    private void pauseOrAbort(CompactionTask compaction) {
        synchronized (this) {
            pausedTasks.add(compaction);
        }
        if (closed) {
            close();
        }
    }

    /** Replaces the inputs of a compaction with its output, and returns the number of bytes freed. */
    private long complete(CompactionTask compaction) throws IOException {
        var inputs = compaction.inputs();
        var output = compaction.finish();
        store.replace(inputs, output, /* flushed= */ null, compaction::requireCurrent);
        store.observer().onCompacted(compaction.scope().owned().isPresent());
        compaction.close();
        context.work().recordCompaction(Flush.totalBytes(inputs));
        // The live output and the old copy together can be larger than the input.
        return Math.max(0, Flush.totalBytes(inputs) - Flush.totalBytes(output));
    }

    /** Aborts all compactions. A compaction that is in the middle of a step ends after that step. */
    void close() {
        closed = true;
        List<CompactionTask> aborted;
        synchronized (this) {
            aborted = List.copyOf(pausedTasks);
            pausedTasks.clear();
        }
        for (var compaction : aborted) {
            try {
                compaction.close();
            } catch (IOException failure) {
                LOG.info(
                        "could not delete the partial compaction output of {}; it remains until the next startup: {}",
                        store.table().id(),
                        failure.getMessage());
            }
            unclaim(compaction.inputs());
        }
    }
}
