package io.ringsim.storage.engine;

import io.ringsim.data.Mutation;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.commitlog.MutationTooLargeException;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.memtable.OpOrder;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableContext;
import java.io.IOException;
import java.time.Duration;

/**
 * The write path of a {@link StorageEngine}, like Cassandra's {@code Keyspace.apply}. Thread-safe.
 *
 * <p>A write joins an {@link OpOrder} group, is appended to the commit log, is applied to the memtables, and is
 * acknowledged when the log is as durable as the {@link SyncMode} requires.
 */
final class WritePath {
    private final TableContext context;
    private final EngineSettings settings;
    private final Tables tables;
    private final CommitLog log;
    private final LogSync sync;
    private final DiskSpaceSampler sampler;
    private final FlushTriggers flushTriggers;
    private volatile boolean isStopped;
    private volatile boolean syncsEveryWrite;

    WritePath(
            TableContext context,
            EngineSettings settings,
            Tables tables,
            CommitLog log,
            LogSync sync,
            DiskSpaceSampler sampler,
            FlushTriggers flushTriggers) {
        this.context = context;
        this.settings = settings;
        this.tables = tables;
        this.log = log;
        this.sync = sync;
        this.sampler = sampler;
        this.flushTriggers = flushTriggers;
    }

    /** Starts a write, unless the store is stopped or its disk is full. Queues it while memtable memory is exhausted. */
    void apply(Mutation mutation, PendingWrite outcome) {
        if (isStopped) {
            outcome.onRefused(new IOException("the store is stopped and rejects writes"));
        } else if (sampler.isFull()) {
            var diskFull = new NoSpaceLeftException(StorageEngine.LOG_DIRECTORY);
            context.work().recordFailure(diskFull);
            reject(mutation, outcome, diskFull);
        } else if (context.memory().admitOrQueue(() -> apply(mutation, outcome))) {
            logAndApply(mutation, outcome);
        }
    }

    private void logAndApply(Mutation mutation, PendingWrite outcome) {
        var group = context.writes().start();
        CommitLogPosition position;
        try {
            checkTables(mutation);
            outcome.check(mutation);
            outcome.tracing().step("Appending to commitlog");
            position = appendToLog(mutation);
            sync.recordWrite(mutation.key(), position);
        } catch (IOException failure) {
            group.close();
            reject(mutation, outcome, failure);
            return;
        } catch (RuntimeException | Error bug) {
            group.close();
            throw bug;
        }

        var delay = settings.commitLog().appendDelay();
        if (delay.isZero()) {
            applyAndAcknowledge(mutation, position, group, outcome);
        } else {
            resumeAfter(delay, group.suspend(() -> applyAndAcknowledge(mutation, position, group, outcome)));
        }
    }

    /** Checks the tables before the append, because every logged mutation must be applicable. */
    private void checkTables(Mutation mutation) throws IOException {
        for (var update : mutation.updates()) {
            var table = tables.getForRequest(update.table());
            table.availability().check();
            table.purgeBounds().checkAge(mutation);
        }
    }

    private CommitLogPosition appendToLog(Mutation mutation) throws IOException {
        try {
            return log.append(mutation);
        } catch (MutationTooLargeException tooLarge) {
            throw tooLarge; // not a disk failure
        } catch (IOException failure) {
            context.work().recordFailure(failure);
            throw failure;
        }
    }

    /** Resumes a suspended write on the read queue, which is the only queue whose tasks run concurrently. */
    private void resumeAfter(Duration delay, Runnable resume) {
        Io.Task<Boolean> task = () -> {
            resume.run();
            return true;
        };
        context.io().runAfter(delay, Io.TaskQueue.READ, task, Io.Outcome.IGNORED);
    }

    /** Applies a logged write to the memtables, closes its group, and acknowledges the write. */
    private void applyAndAcknowledge(
            Mutation mutation, CommitLogPosition position, OpOrder.Group group, PendingWrite outcome) {
        var tracing = outcome.tracing();
        try (group) {
            sync.writeAhead(position);
            for (var update : mutation.updates()) {
                if (tracing.isEnabled()) {
                    tracing.step("Adding to " + update.table().table() + " memtable");
                }
                var table = tables.get(update.table());
                table.apply(update.partition(), mutation.createdAtSeconds(), position);
                table.observer().onLogged(update.partition(), position);
            }
        } catch (IOException failure) {
            reject(mutation, outcome, failure);
            return;
        } catch (AssertionFailedException bug) {
            reject(mutation, outcome, new IOException("internal error: " + bug, bug));
            return;
        }

        if (syncsEveryWrite || isProtectedPaxosState(mutation)) {
            sync.acknowledgeAfterSync(position, outcome);
        } else {
            sync.acknowledge(position, outcome);
        }
        flushTriggers.afterWrite(mutation);
    }

    /** Protected Paxos state is fsynced: a replica that forgot a promise could let two conditional writes succeed. */
    private boolean isProtectedPaxosState(Mutation mutation) {
        return settings.protectsPaxosState()
                && mutation.updates().get(0).table().equals(LocalStore.PAXOS.id());
    }

    private void reject(Mutation mutation, PendingWrite outcome, IOException reason) {
        for (var update : mutation.updates()) {
            tables.find(update.table()).ifPresent(table -> table.observer().onRejected(update.partition(), reason));
        }
        outcome.onRefused(reason);
    }

    /** Acknowledges all later writes only after an fsync, whatever the sync mode. */
    void syncEveryWrite() {
        syncsEveryWrite = true;
    }

    /** Rejects all later writes, and those that wait for memtable memory. */
    void stop() {
        isStopped = true;
        sync.close();
        context.memory().resumeAll();
    }

    boolean isStopped() {
        return isStopped;
    }
}
