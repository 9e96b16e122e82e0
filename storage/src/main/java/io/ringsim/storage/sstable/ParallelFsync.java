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
    private final Condition fsyncEnded = lock.newCondition();
    private final Queue<TrickleFsyncFile> pendingFiles;
    private int running;
    private @Nullable IOException failure;

    private ParallelFsync(Collection<TrickleFsyncFile> files) {
        this.pendingFiles = new ArrayDeque<>(files);
    }

    /** Blocks until all files are fsynced. After a failure, waits for the running fsyncs and then throws. */
    static void syncAll(Collection<TrickleFsyncFile> files, WriteBehind background) throws IOException {
        var fsync = new ParallelFsync(files);
        for (int i = 1; i < files.size(); i++) {
            background.submit(fsync::syncNext);
        }
        while (fsync.syncNext()) {
            // Continue until every file has been claimed by this thread or a background task.
        }
        fsync.await();
    }

    /** Fsyncs the next file. Returns false if no file is left. */
    private boolean syncNext() {
        var file = claimNext();
        if (file == null) {
            return false;
        }
        IOException error = null;
        boolean synced = false;
        try {
            file.force();
            synced = true;
        } catch (IOException cause) {
            error = cause;
        } finally {
            if (!synced && error == null) {
                error = new IOException("internal error: a file was not fsynced because of an unexpected exception");
            }
            recordEnd(error);
        }
        return true;
    }

    private @Nullable TrickleFsyncFile claimNext() {
        lock.lock();
        try {
            var file = pendingFiles.poll();
            if (file != null) {
                running++;
            }
            return file;
        } finally {
            lock.unlock();
        }
    }

    private void recordEnd(@Nullable IOException error) {
        lock.lock();
        try {
            running--;
            if (error != null) {
                failure = error;
                pendingFiles.clear();
            }
            fsyncEnded.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void await() throws IOException {
        lock.lock();
        try {
            while (running > 0) {
                fsyncEnded.awaitUninterruptibly();
            }
            if (failure != null) {
                throw failure;
            }
        } finally {
            lock.unlock();
        }
    }
}
