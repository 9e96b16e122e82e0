package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.TrickleFsyncFile;
import io.ringsim.storage.disk.WriteBehind;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Fsyncs several files concurrently, which takes little longer than a single fsync. The calling thread syncs every file
 * that no background task has started.
 */
final class ParallelFsync {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition done = lock.newCondition();
    private final Queue<TrickleFsyncFile> left;
    private int running;
    private @Nullable IOException failure;

    private ParallelFsync(Collection<TrickleFsyncFile> files) {
        this.left = new ArrayDeque<>(files);
    }

    /** Blocks until all files are fsynced. After a failure, waits for the running fsyncs and then throws. */
    static void of(Collection<TrickleFsyncFile> files, WriteBehind background) throws IOException {
        var fsync = new ParallelFsync(files);
        for (int i = 1; i < files.size(); i++) {
            background.submit(fsync::forceOne);
        }
        while (fsync.forceOne()) {}
        fsync.await();
    }

    /** Fsyncs the next file. Returns false if no file is left. */
    private boolean forceOne() {
        var file = next();
        if (file == null) {
            return false;
        }
        IOException outcome = null;
        boolean synced = false;
        try {
            file.force();
            synced = true;
        } catch (IOException failed) {
            outcome = failed;
        } finally {
            ended(
                    synced || outcome != null
                            ? outcome
                            : new IOException(
                                    "internal error: a file was not fsynced because of an unexpected exception"));
        }
        return true;
    }

    private @Nullable TrickleFsyncFile next() {
        lock.lock();
        try {
            var next = left.poll();
            running += next == null ? 0 : 1;
            return next;
        } finally {
            lock.unlock();
        }
    }

    private void ended(@Nullable IOException failed) {
        lock.lock();
        try {
            running--;
            if (failed != null) {
                failure = failed;
                left.clear();
            }
            done.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void await() throws IOException {
        lock.lock();
        try {
            while (running > 0) {
                done.awaitUninterruptibly();
            }
            if (failure != null) {
                throw failure;
            }
        } finally {
            lock.unlock();
        }
    }
}
