package io.ringsim.storage.engine;

import io.ringsim.data.Key;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.runtime.Clock;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.table.DiskWorkMetrics;
import io.ringsim.storage.table.Io;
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
    private record Waiting(CommitLogPosition position, PendingWrite outcome) {}

    private final CommitLog log;
    private final Io io;
    private final Clock clock;
    private final SyncMode mode;
    private final DiskWorkMetrics work;

    /** See {@link StorageEngine#schedulePeriodic}. */
    private final Consumer<Runnable> idleGate;

    private final Queue<Waiting> waiting = new ArrayDeque<>();

    /**
     * For each partition, the log position of the latest write that may be in a memtable and is not fsynced yet. Always
     * empty in periodic mode.
     */
    private final ConcurrentSkipListMap<Key, CommitLogPosition> unsynced = new ConcurrentSkipListMap<>();

    private boolean syncing;
    private long lastSyncBegan;
    private volatile boolean closed;

    /** Whether the next periodic fsync waits at the {@link #idleGate}, and the clock time at which it was due. */
    private volatile boolean isPostponed;

    private long dueAt;

    LogSync(CommitLog log, Io io, Clock clock, SyncMode mode, DiskWorkMetrics work, Consumer<Runnable> idleGate) {
        this.log = log;
        this.io = io;
        this.clock = clock;
        this.mode = mode;
        this.work = work;
        this.idleGate = idleGate;
        this.lastSyncBegan = clock.nanos();
        if (mode instanceof SyncMode.Periodic periodic) {
            schedulePeriodic(periodic.period());
        }
    }

    /** Records a logged write. Must be called before the write becomes visible to reads. */
    void logged(Key key, CommitLogPosition position) {
        if (!(mode instanceof SyncMode.Periodic periodic)) {
            unsynced.merge(key, position, (one, other) -> one.isAfter(other) ? one : other);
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

    /** Acknowledges the write at the position, either immediately or after the fsync that covers it. */
    void acknowledge(CommitLogPosition position, PendingWrite outcome) {
        if (mode instanceof SyncMode.Periodic periodic && !isLate(periodic)) {
            try {
                log.writeThrough(position);
            } catch (IOException failed) {
                work.failed(failed);
                outcome.refused(failed);
                return;
            }
            confirm(position, log.written(), outcome);
            return;
        }
        synchronized (this) {
            waiting.add(new Waiting(position, outcome));
            if (syncing || mode instanceof SyncMode.Periodic) {
                return;
            }
            syncing = true;
        }
        start(mode instanceof SyncMode.Group group ? group.window() : Duration.ZERO);
    }

    /** Acknowledges the write after an fsync in every mode. The writes that arrive during an fsync share the next one. */
    void acknowledgeAfterSync(CommitLogPosition position, PendingWrite outcome) {
        if (!(mode instanceof SyncMode.Periodic)) {
            acknowledge(position, outcome);
            return;
        }
        Consumer<IOException> refuse = failed -> {
            work.failed(failed);
            outcome.refused(failed);
        };
        Consumer<CommitLogPosition> confirm = durable -> confirm(position, log.durable(), outcome);
        io.run(Io.TaskQueue.LOG, () -> log.sync(position), Io.Outcome.of(confirm, refuse));
    }

    /** Acknowledges a write, after asserting that the log has come far enough. */
    private void confirm(CommitLogPosition position, CommitLogPosition reached, PendingWrite outcome) {
        var safe = mode instanceof SyncMode.Periodic ? reached : log.durable();
        if (Assertion.ACKNOWLEDGEMENT_AWAITS_LOG.check(!position.isAfter(safe), "%s is after %s", position, safe)) {
            outcome.acknowledged();
        } else {
            outcome.refused(new IOException("internal error: the commit log has not reached the write"));
        }
    }

    /**
     * Returns true if the last fsync started more than 1.5 periods ago. Writes then wait, to bound the data that a
     * power loss can lose.
     */
    private synchronized boolean isLate(SyncMode.Periodic periodic) {
        return clock.nanos() - lastSyncBegan > periodic.period().toNanos() * 3 / 2;
    }

    private void schedulePeriodic(Duration period) {
        synchronized (this) {
            syncing = true;
        }
        start(period);
    }

    private void start(Duration delay) {
        io.runAfter(delay, Io.TaskQueue.LOG, this::sync, Io.Outcome.of(this::onSynced, this::onSyncFailed));
    }

    private void onSynced(CommitLogPosition durable) {
        work.syncEnded();
        unsynced.values().removeIf(position -> !position.isAfter(durable));
        var released = release(durable);
        if (!released.isEmpty()) {
            log.observer().released(released.size());
        }
        released.forEach(write -> confirm(write.position(), log.durable(), write.outcome()));
        scheduleNext();
    }

    private void onSyncFailed(IOException reason) {
        Probe.LOG_SYNC_FAILED.reach();
        work.syncEnded();
        work.failed(reason);
        releaseAll().forEach(write -> write.outcome().refused(reason));
        scheduleNext();
    }

    private CommitLogPosition sync() throws IOException {
        work.syncBegins();
        int writes;
        synchronized (this) {
            lastSyncBegan = clock.nanos();
            writes = waiting.size();
        }
        if (log.appended().isAfter(log.durable())) {
            log.observer().syncStarted(modeName(), writes);
        }
        return log.sync();
    }

    private String modeName() {
        if (mode instanceof SyncMode.Periodic) {
            return "periodic";
        }
        return mode instanceof SyncMode.Group ? "group" : "batch";
    }

    private synchronized List<Waiting> release(CommitLogPosition durable) {
        var released = new ArrayList<Waiting>();
        var others = new ArrayList<Waiting>();
        for (var write :
                waiting) { // The queue is only roughly ordered by position, because writers append to the log before
            // they enqueue.
            (write.position().compareTo(durable) <= 0 ? released : others).add(write);
        }
        waiting.clear();
        waiting.addAll(others);
        return released;
    }

    private synchronized List<Waiting> releaseAll() {
        var released = List.copyOf(waiting);
        waiting.clear();
        return released;
    }

    /** Stops scheduling fsyncs. Waiting writes are rejected when the already scheduled fsync fails. */
    void close() {
        closed = true;
    }

    private void scheduleNext() {
        if (closed) {
            var reason = new IOException("the store is closed; the write may be lost");
            releaseAll().forEach(write -> write.outcome().refused(reason));
            return;
        }
        if (mode instanceof SyncMode.Periodic periodic) {
            var delay = untilNext(periodic.period());
            if (log.appended().isAfter(log.durable()) || !delay.equals(periodic.period())) {
                start(delay);
            } else {
                postpone(periodic.period());
            }
            return;
        }
        synchronized (this) {
            if (waiting.isEmpty()) {
                syncing = false;
                return;
            }
        }
        start(mode instanceof SyncMode.Group group ? group.window() : Duration.ZERO);
    }

    private void postpone(Duration period) {
        synchronized (this) {
            dueAt = clock.nanos() + period.toNanos();
            isPostponed = true;
        }
        idleGate.accept(() -> resume(period));
    }

    /** Schedules the next fsync as if the skipped ones had run. They had nothing to write. */
    private void resume(Duration period) {
        long delay;
        synchronized (this) {
            if (!isPostponed) {
                return;
            }
            isPostponed = false;
            long now = clock.nanos();
            while (dueAt < now) {
                lastSyncBegan = dueAt;
                dueAt += period.toNanos();
            }
            delay = dueAt - now;
        }
        start(Duration.ofNanos(delay));
    }

    /**
     * Returns the delay before the next periodic fsync. After a slow fsync, a whole period would make writes wait for an idle
     * disk, so the period then counts from its start, as in Cassandra's {@code AbstractCommitLogService}.
     */
    private synchronized Duration untilNext(Duration period) {
        long elapsed = clock.nanos() - lastSyncBegan;
        return elapsed < period.toNanos() / 2 ? period : Duration.ofNanos(Math.max(0, period.toNanos() - elapsed));
    }
}
