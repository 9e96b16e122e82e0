package io.ringsim.storage.engine;

import io.ringsim.data.Key;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.runtime.Clock;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.table.DiskWorkMetrics;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * Schedules commit log fsyncs, and acknowledges writes as the {@link SyncMode} requires. At most one scheduled fsync
 * runs at a time; writes that arrive during an fsync share the next one.
 */
final class LogSync {
    private record WaitingWrite(CommitLogPosition position, PendingWrite outcome) {}

    private final CommitLog log;
    private final Io io;
    private final Clock clock;
    private final SyncMode mode;
    private final DiskWorkMetrics work;

    /** Whether each writer fsyncs the log itself, which on a disk in memory is faster than a task of the log's queue. */
    private final boolean syncsInline;

    /** Runs an action now, or later if a simulation considers the store idle. See {@link StorageEngine#setIdleGate}. */
    private final Consumer<Runnable> idleGate;

    private final Queue<WaitingWrite> waiting = new ArrayDeque<>();

    /**
     * For each partition, the log position of the latest write that may be in a memtable and is not fsynced yet. Always
     * empty in periodic mode.
     */
    private final ConcurrentSkipListMap<Key, CommitLogPosition> unsynced = new ConcurrentSkipListMap<>();

    private boolean isSyncScheduled;
    private long lastSyncStartNanos;
    private volatile boolean isClosed;

    /** Whether the next periodic fsync waits at the {@link #idleGate}. */
    private volatile boolean isPostponed;

    /** The clock time, in nanoseconds, at which the postponed fsync is due. */
    private long postponedDueNanos;

    LogSync(CommitLog log, TableContext context, SyncMode mode, Consumer<Runnable> idleGate) {
        this.log = log;
        this.io = context.io();
        this.clock = context.clock();
        this.mode = mode;
        this.work = context.work();
        this.syncsInline = mode instanceof SyncMode.Batch && context.disk().syncsInstantly();
        this.idleGate = idleGate;
        this.lastSyncStartNanos = clock.nanos();
        if (mode instanceof SyncMode.Periodic periodic) {
            schedulePeriodic(periodic.period());
        }
    }

    /**
     * Records a logged write for {@link #syncWritesTo}, and must therefore be called before the write becomes visible
     * to reads. In periodic mode, only resumes the fsyncs if they were postponed. On a disk in memory, fsyncs the write.
     */
    void recordWrite(Key key, CommitLogPosition position) throws IOException {
        if (syncsInline) {
            log.sync(position);
        } else if (!(mode instanceof SyncMode.Periodic periodic)) {
            unsynced.merge(key, position, (first, second) -> first.isAfter(second) ? first : second);
        } else if (isPostponed) {
            resume(periodic.period());
        }
    }

    /**
     * Fsyncs the pending writes to a partition that was just read, so that a crash cannot lose data that a read has
     * returned. Cassandra gets the same guarantee by syncing the log before it applies a write to the memtable.
     */
    void syncWritesTo(Key key) throws IOException {
        var position = unsynced.get(key);
        if (position != null) {
            log.sync(position);
            unsynced.remove(key, position);
        }
    }

    /**
     * In periodic mode, passes a logged write to the operating system before reads can see it. Otherwise a read could
     * return a write that the end of the process then loses. The other modes rely on {@link #syncWritesTo}.
     */
    void writeAhead(CommitLogPosition position) throws IOException {
        if (mode instanceof SyncMode.Periodic) {
            try {
                log.writeThrough(position);
            } catch (IOException failure) {
                work.recordFailure(failure);
                throw failure;
            }
        }
    }

    /** Acknowledges the write at the position, either immediately or after the fsync that covers it. */
    void acknowledge(CommitLogPosition position, PendingWrite outcome) {
        if (syncsInline) {
            confirm(position, log.durablePosition(), outcome);
            return;
        } else if (mode instanceof SyncMode.Periodic periodic && !isSyncOverdue(periodic)) {
            confirm(position, log.writtenPosition(), outcome);
            return;
        }
        synchronized (this) {
            waiting.add(new WaitingWrite(position, outcome));
            if (isSyncScheduled || mode instanceof SyncMode.Periodic) {
                return;
            }
            isSyncScheduled = true;
        }
        scheduleSync(mode instanceof SyncMode.Group group ? group.window() : Duration.ZERO);
    }

    /** Acknowledges the write after an fsync in every mode. The writes that arrive during an fsync share the next one. */
    void acknowledgeAfterSync(CommitLogPosition position, PendingWrite outcome) {
        if (!(mode instanceof SyncMode.Periodic)) {
            acknowledge(position, outcome);
            return;
        }
        Io.Outcome<CommitLogPosition> onSync =
                Io.Outcome.of(durable -> confirm(position, log.durablePosition(), outcome), failure -> {
                    work.recordFailure(failure);
                    outcome.onRefused(failure);
                });
        io.run(Io.TaskQueue.LOG, () -> log.sync(position), onSync);
    }

    /**
     * Acknowledges a write, after asserting that the commit log covers the write's position.
     *
     * @param reached the log position that must cover the write in periodic mode. The other modes always require the
     *     fsynced position.
     */
    private void confirm(CommitLogPosition position, CommitLogPosition reached, PendingWrite outcome) {
        var requiredPosition = mode instanceof SyncMode.Periodic ? reached : log.durablePosition();
        if (Assertion.ACKNOWLEDGEMENT_AWAITS_LOG.check(
                !position.isAfter(requiredPosition), "%s is after %s", position, requiredPosition)) {
            outcome.onAcknowledged();
        } else {
            outcome.onRefused(new IOException("internal error: the commit log has not reached the write"));
        }
    }

    /**
     * Returns true if the last fsync started more than 1.5 periods ago. Writes then wait, to bound the data that a
     * power loss can lose.
     */
    private synchronized boolean isSyncOverdue(SyncMode.Periodic periodic) {
        return clock.nanos() - lastSyncStartNanos > periodic.period().toNanos() * 3 / 2;
    }

    private void schedulePeriodic(Duration period) {
        synchronized (this) {
            isSyncScheduled = true;
        }
        scheduleSync(period);
    }

    private void scheduleSync(Duration delay) {
        io.runAfter(delay, Io.TaskQueue.LOG, this::sync, Io.Outcome.of(this::onSynced, this::onSyncFailed));
    }

    private void onSynced(CommitLogPosition durable) {
        work.recordSyncEnd();
        unsynced.values().removeIf(position -> !position.isAfter(durable));
        var released = removeWritesUpTo(durable);
        if (!released.isEmpty()) {
            log.observer().onReleased(released.size());
        }
        released.forEach(write -> confirm(write.position(), log.durablePosition(), write.outcome()));
        scheduleNext();
    }

    private void onSyncFailed(IOException reason) {
        Probe.LOG_SYNC_FAILED.reach();
        work.recordSyncEnd();
        work.recordFailure(reason);
        removeAllWrites().forEach(write -> write.outcome().onRefused(reason));
        scheduleNext();
    }

    private CommitLogPosition sync() throws IOException {
        work.recordSyncStart();
        int writes;
        synchronized (this) {
            lastSyncStartNanos = clock.nanos();
            writes = waiting.size();
        }
        if (hasUnsyncedEntries()) {
            log.observer().onSyncStarted(modeName(), writes);
        }
        return log.sync();
    }

    private boolean hasUnsyncedEntries() {
        return log.appendedPosition().isAfter(log.durablePosition());
    }

    private String modeName() {
        if (mode instanceof SyncMode.Periodic) {
            return "periodic";
        }
        return mode instanceof SyncMode.Group ? "group" : "batch";
    }

    private synchronized List<WaitingWrite> removeWritesUpTo(CommitLogPosition durable) {
        var released = new ArrayList<WaitingWrite>();
        var stillWaiting = new ArrayList<WaitingWrite>();
        // The queue is only roughly ordered by position, because writers append to the log before they enqueue.
        for (var write : waiting) {
            if (write.position().isAfter(durable)) {
                stillWaiting.add(write);
            } else {
                released.add(write);
            }
        }
        waiting.clear();
        waiting.addAll(stillWaiting);
        return released;
    }

    private synchronized List<WaitingWrite> removeAllWrites() {
        var released = List.copyOf(waiting);
        waiting.clear();
        return released;
    }

    /** Stops scheduling fsyncs. Waiting writes are rejected when the already scheduled fsync fails. */
    void close() {
        isClosed = true;
    }

    private void scheduleNext() {
        if (isClosed) {
            var reason = new IOException("the store is closed; the write may be lost");
            removeAllWrites().forEach(write -> write.outcome().onRefused(reason));
            return;
        }
        if (mode instanceof SyncMode.Periodic periodic) {
            var delay = delayUntilNextSync(periodic.period());
            boolean wasLastSyncSlow = !delay.equals(periodic.period());
            if (hasUnsyncedEntries() || wasLastSyncSlow) {
                scheduleSync(delay);
            } else {
                postpone(periodic.period());
            }
            return;
        }
        synchronized (this) {
            if (waiting.isEmpty()) {
                isSyncScheduled = false;
                return;
            }
        }
        scheduleSync(mode instanceof SyncMode.Group group ? group.window() : Duration.ZERO);
    }

    /**
     * Suspends the periodic fsyncs while the log has nothing to sync. They resume at the next write, or when the {@link
     * #idleGate} runs the action, whichever comes first.
     */
    private void postpone(Duration period) {
        synchronized (this) {
            postponedDueNanos = clock.nanos() + period.toNanos();
            isPostponed = true;
        }
        idleGate.accept(() -> resume(period));
    }

    /**
     * Resumes postponed fsyncs on their original schedule. The skipped fsyncs count as done, because the log had
     * nothing to sync.
     */
    private void resume(Duration period) {
        long delay;
        synchronized (this) {
            if (!isPostponed) {
                return;
            }
            isPostponed = false;
            long now = clock.nanos();
            while (postponedDueNanos < now) {
                lastSyncStartNanos = postponedDueNanos;
                postponedDueNanos += period.toNanos();
            }
            delay = postponedDueNanos - now;
        }
        scheduleSync(Duration.ofNanos(delay));
    }

    /**
     * Returns the delay before the next periodic fsync, which is normally one period. If the last fsync took half a
     * period or more, the period counts from the start of that fsync, as in Cassandra's {@code
     * AbstractCommitLogService}. Otherwise the next fsync would be overdue, and writes would wait although the disk is
     * idle.
     */
    private synchronized Duration delayUntilNextSync(Duration period) {
        long elapsed = clock.nanos() - lastSyncStartNanos;
        return elapsed < period.toNanos() / 2 ? period : Duration.ofNanos(Math.max(0, period.toNanos() - elapsed));
    }
}
