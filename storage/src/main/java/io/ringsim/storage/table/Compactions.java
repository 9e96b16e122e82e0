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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Schedules the compactions of one table, and runs them in steps that are throttled to the compaction throughput. */
final class Compactions {
    private static final Logger LOG = LoggerFactory.getLogger(Compactions.class);
    private static final long STEP_BYTES_MAX = 1 << 20;

    /** A low throughput makes the steps smaller, because even a tiny SSTable waits for one whole step. */
    private static final long STEPS_PER_SECOND_MIN = 64;

    private static final Duration REWRITE_RETRY_DELAY = Duration.ofMillis(100);
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final TableStore store;
    private final TableContext context;
    private final TreeSet<Long> compacting = new TreeSet<>();
    /** The compactions that are between two steps. During a step, only the step may end its compaction. */
    private final List<CompactionTask> paused = new ArrayList<>();

    private volatile boolean closed;

    Compactions(TableStore store, TableContext context) {
        this.store = store;
        this.context = context;
    }

    /** Starts a compaction if the strategy selects any SSTables. */
    void maybeStart() {
        if (!context.currentCompaction().automatic() || store.quarantined().isPresent()) {
            return;
        }
        List<SSTableReader> chosen;
        synchronized (this) {
            // An SSTable that is only an old copy would leave each compaction as it entered, and so start the next.
            var idle = store.view().sstables().stream()
                    .filter(sstable -> isIdle(sstable)
                            && !sstable.liveParts(store.wholeRing()).isEmpty())
                    .toList();
            chosen = context.currentCompaction().strategy().next(idle, SSTableReader::onDiskBytes);
            if (chosen.isEmpty() || !claim(chosen)) {
                return;
            }
        }
        start(chosen, keepingAll(), Io.Outcome.IGNORED);
    }

    /** Deletes fully expired SSTables in the background, without reading them. Deletions alone wait for a compaction. */
    void dropExpired() {
        if (closed
                || !context.currentCompaction().automatic()
                || store.quarantined().isPresent()) {
            return;
        }
        var expired = fullyExpired().stream().filter(this::isIdle).toList();
        boolean usesTtl = store.table().options().defaultTtl() > 0
                || expired.stream().anyMatch(sstable -> sstable.stats().hasExpiringData());
        if (usesTtl && !expired.isEmpty() && !store.awaitsStreams() && claim(expired)) {
            context.io()
                    .run(
                            Io.TaskQueue.COMPACTION,
                            () -> drop(expired),
                            Io.Outcome.of(dropped -> {}, context.work()::failed));
        }
    }

    private List<SSTableReader> fullyExpired() {
        return store.view().fullyExpired(store.readPurge().gcBefore());
    }

    private boolean drop(List<SSTableReader> expired) throws IOException {
        try {
            // Older data may have arrived meanwhile. Streams come first, so that no file becomes live unnoticed.
            if (closed || store.awaitsStreams() || !fullyExpired().containsAll(expired)) {
                return false;
            }
            store.purges.incrementAndGet();
            store.replace(expired, List.of(), null);
            store.observer().compacted(false);
            return true;
        } finally {
            unclaim(expired);
        }
    }

    private Scope keepingAll() {
        return new Scope(Optional.empty(), store.wholeRing(), any -> true);
    }

    private synchronized boolean isIdle(SSTableReader sstable) {
        return !compacting.contains(sstable.id().generation());
    }

    /**
     * Marks the SSTables as compacting and acquires their references. Returns false, and claims none, if any is already
     * compacting or released.
     */
    private synchronized boolean claim(List<SSTableReader> chosen) {
        if (!chosen.stream().allMatch(this::isIdle) || !Snapshot.tryAcquire(chosen)) {
            return false;
        }
        chosen.forEach(sstable -> compacting.add(sstable.id().generation()));
        context.work().compacting(Flush.bytes(chosen));
        return true;
    }

    private void unclaim(List<SSTableReader> chosen) {
        synchronized (this) {
            chosen.forEach(sstable -> compacting.remove(sstable.id().generation()));
        }
        context.work().compacting(-Flush.bytes(chosen));
        chosen.forEach(SSTableReader::release);
    }

    /**
     * Runs a major compaction of all SSTables that are not already compacting, and completes with the number of bytes
     * saved.
     */
    void compactAll(Io.Outcome<? super Long> then) {
        List<SSTableReader> idle;
        synchronized (this) {
            idle = store.view().sstables().stream().filter(this::isIdle).toList();
            if (idle.isEmpty() || !claim(idle)) {
                then.succeeded(0L);
                return;
            }
        }
        start(idle, keepingAll(), then);
    }

    /**
     * Rewrites each affected SSTable by itself. Waits for running compactions of such
     * SSTables, because their output may be affected too.
     */
    void rewrite(Scope scope, Io.Outcome<? super Long> then) {
        List<SSTableReader> affected;
        boolean isClaimed;
        synchronized (this) {
            affected =
                    store.view().sstables().stream().filter(scope.isAffected()).toList();
            if (!affected.stream().allMatch(this::isIdle)) {
                rewriteLater(scope, then);
                return;
            }
            isClaimed = claim(affected);
        }
        if (isClaimed) {
            Probe.CLEANUP_STARTED.reachIf(!affected.isEmpty() && scope.owned().isPresent());
            rewriteOneByOne(affected, 0, scope, 0, then);
        } else {
            then.succeeded(0L); // The table was dropped.
        }
    }

    private void rewriteLater(Scope scope, Io.Outcome<? super Long> then) {
        var retry = Io.Outcome.of(waited -> rewrite(scope, then), then::failed);
        context.io().runAfter(REWRITE_RETRY_DELAY, Io.TaskQueue.COMPACTION, () -> true, retry);
    }

    static boolean mayHaveUnownedKeys(SSTableReader sstable, List<TokenRange> owned) {
        return owned.stream()
                .noneMatch(range -> range.contains(sstable.first().token())
                        && range.contains(sstable.last().token())
                        && (!range.isWrapAround() || range.right().isMinimum() || range.isWholeRing()));
    }

    private void rewriteOneByOne(
            List<SSTableReader> affected, int from, Scope scope, long freed, Io.Outcome<? super Long> then) {
        int next = from;
        while (next < affected.size() && !scope.isAffected().test(affected.get(next))) {
            next++;
        }
        unclaim(affected.subList(from, next));
        int rest = next + 1;
        if (next == affected.size()) {
            then.succeeded(freed);
            return;
        }
        Io.Outcome<Long> cleaned =
                Io.Outcome.of(bytes -> rewriteOneByOne(affected, rest, scope, freed + bytes, then), reason -> {
                    unclaim(affected.subList(rest, affected.size()));
                    then.failed(reason);
                });
        start(List.of(affected.get(next)), scope, cleaned);
    }

    private void start(List<SSTableReader> inputs, Scope scope, Io.Outcome<? super Long> then) {
        Io.Outcome<CompactionTask> begun = Io.Outcome.of(compaction -> step(compaction, then), reason -> {
            Probe.COMPACTION_FAILED.reach();
            unclaim(inputs);
            then.failed(reason);
        });
        context.io()
                .run(Io.TaskQueue.COMPACTION, () -> store.availability().guarded(() -> begin(inputs, scope)), begun);
    }

    private CompactionTask begin(List<SSTableReader> inputs, Scope scope) throws IOException {
        var compaction = new CompactionTask(store, inputs, scope);
        synchronized (this) {
            paused.add(compaction);
        }
        Probe.COMPACTION_STARTED.reach();
        return compaction;
    }

    private void step(CompactionTask compaction, Io.Outcome<? super Long> then) {
        Io.Outcome<Long> advanced = Io.Outcome.of(freed -> onAdvanced(compaction, freed, then), then::failed);
        context.io().runAfter(pause(compaction), Io.TaskQueue.COMPACTION, () -> advance(compaction), advanced);
    }

    private void onAdvanced(CompactionTask compaction, long freed, Io.Outcome<? super Long> then) {
        if (freed == UNFINISHED) {
            step(compaction, then);
        } else if (freed == OUTDATED
                && compaction.inputs().stream().allMatch(compaction.scope().isAffected())) {
            start(compaction.inputs(), compaction.scope(), then);
        } else if (freed == OUTDATED) {
            unclaim(compaction.inputs());
            then.succeeded(0L);
        } else {
            then.succeeded(freed);
            maybeStart();
        }
    }

    private static final long UNFINISHED = Long.MIN_VALUE;

    /** The result of a compaction that must start again, and whose inputs are still claimed. */
    private static final long OUTDATED = UNFINISHED + 1;

    private long stepBytes() {
        long throughput = context.currentCompaction().throughput();
        return throughput == 0
                ? STEP_BYTES_MAX
                : Math.min(STEP_BYTES_MAX, Math.max(1, throughput / STEPS_PER_SECOND_MIN));
    }

    /** Returns the delay before each step that limits reads to the compaction throughput. */
    private Duration pause(CompactionTask compaction) {
        long throughput = context.currentCompaction().throughput();
        double bytes = (double) (stepBytes() + compaction.excess());
        return throughput == 0 ? Duration.ZERO : Duration.ofNanos((long) (bytes * NANOS_PER_SECOND / throughput));
    }

    /**
     * Runs one step. After the last step, replaces the inputs and returns the number of bytes saved; otherwise returns
     * {@link #UNFINISHED}.
     */
    private long advance(CompactionTask compaction) throws IOException {
        synchronized (this) {
            if (!paused.remove(compaction)) {
                throw new IOException(
                        "a compaction of " + store.table().id() + " was aborted because the table is closed");
            }
        }
        boolean done = false;
        boolean isOutdated = false;
        try {
            if (store.availability().guarded(() -> compaction.step(stepBytes()))) {
                return UNFINISHED;
            }
            done = true;
            return complete(compaction);
        } catch (CompactionTask.Outdated outdated) {
            compaction.close();
            isOutdated = true;
            return OUTDATED;
        } catch (CorruptFileException corrupt) {
            done = true;
            store.availability().quarantine(corrupt);
            compaction.close();
            throw corrupt;
        } catch (IOException failed) {
            done = true;
            Probe.COMPACTION_FAILED.reach();
            context.work().failed(failed);
            compaction.close();
            throw failed;
        } catch (RuntimeException bug) {
            done = true;
            compaction.close();
            throw bug;
        } finally {
            if (!done) {
                suspend(compaction);
            } else if (!isOutdated) {
                unclaim(compaction.inputs());
            }
        }
    }

    private void suspend(CompactionTask compaction) {
        synchronized (this) {
            paused.add(compaction);
        }
        if (closed) {
            close();
        }
    }

    private long complete(CompactionTask compaction) throws IOException {
        var inputs = compaction.inputs();
        var output = compaction.finish();
        store.replace(inputs, output, null, compaction::requireCurrent);
        store.observer().compacted(compaction.scope().owned().isPresent());
        compaction.close();
        context.work().compacted(Flush.bytes(inputs));
        return Math.max(0, Flush.bytes(inputs) - Flush.bytes(output)); // Two outputs can be larger than one input.
    }

    /** Aborts all compactions. A compaction that is in the middle of a step ends after that step. */
    void close() {
        closed = true;
        List<CompactionTask> left;
        synchronized (this) {
            left = List.copyOf(paused);
            paused.clear();
        }
        for (var compaction : left) {
            try {
                compaction.close();
            } catch (IOException refused) {
                LOG.info(
                        "could not delete the partial compaction output of {}; it remains until the next startup: {}",
                        store.table().id(),
                        refused.getMessage());
            }
            unclaim(compaction.inputs());
        }
    }
}
