package io.ringsim.storage.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A file that is fsynced periodically in the background while it is being written, like Cassandra's
 * {@code trickle_fsync}. A failed background fsync is rethrown by the final {@link #force}, because the operating
 * system reports a lost write only once.
 */
public final class TrickleFsyncFile implements Closeable {
    /**
     * The number of bytes between two background fsyncs: large enough to be efficient, small enough to keep the final
     * fsync short.
     */
    private static final int SYNC_INTERVAL_BYTES = 16 << 20;

    private final DiskFile file;
    private final WriteBehind writeBehind;
    private final Object syncLock = new Object();
    private long unsyncedBytes;
    private boolean isFinished;
    private @Nullable IOException syncFailure;

    /**
     * Wraps a file that {@code writeBehind} will fsync in the background.
     *
     * @param file the file, which is closed together with this object
     */
    public TrickleFsyncFile(DiskFile file, WriteBehind writeBehind) {
        this.file = file;
        this.writeBehind = writeBehind;
    }

    public String path() {
        return file.path();
    }

    /** Writes to the file, and schedules a background fsync after every 16 MiB. */
    public void write(ByteBuffer from, long position) throws IOException {
        int length = from.remaining();
        file.write(from, position);
        unsyncedBytes += length;
        if (unsyncedBytes >= SYNC_INTERVAL_BYTES) {
            scheduleSync();
        }
    }

    /** Schedules a background fsync of the bytes written so far. */
    void scheduleSync() {
        unsyncedBytes = 0;
        writeBehind.submit(this::syncInBackground);
    }

    private void syncInBackground() {
        synchronized (syncLock) {
            if (isFinished || syncFailure != null) {
                return;
            }
            try {
                file.force(/* metadata= */ false);
            } catch (IOException failure) {
                syncFailure = failure;
            }
        }
    }

    /** Waits for a running background fsync, then fsyncs the whole file. Throws if a background fsync has failed. */
    public void force() throws IOException {
        synchronized (syncLock) {
            isFinished = true;
            if (syncFailure != null) {
                throw syncFailure;
            }
            file.force(/* metadata= */ true);
        }
    }

    /** Prevents any further background fsync. */
    void stop() {
        synchronized (syncLock) {
            isFinished = true;
        }
    }

    @Override
    public void close() throws IOException {
        stop();
        file.close();
    }
}
