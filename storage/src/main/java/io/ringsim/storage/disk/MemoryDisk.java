package io.ringsim.storage.disk;

import io.ringsim.runtime.Randomness;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A fault-free, in-memory disk for stores that run in real time, such as a test or demo cluster. The content is lost
 * when the process exits. Thread-safe.
 */
public final class MemoryDisk implements Disk {
    private final SimulatedDisk disk;

    /** Creates an empty disk. */
    public MemoryDisk() {
        this(SimulatedDisk.losingAllUnsynced());
    }

    private MemoryDisk(SimulatedDisk disk) {
        this.disk = disk;
    }

    /**
     * Simulates a power loss. All further operations on this disk and its open files throw {@link PowerLostException}.
     *
     * @return a disk with exactly the names and contents that were synced
     */
    public MemoryDisk crash() {
        synchronized (disk) {
            return new MemoryDisk(disk.crash(Randomness.of(0)));
        }
    }

    private interface DiskOperation<T> {
        T run() throws IOException;
    }

    private <T> T callLocked(DiskOperation<T> operation) throws IOException {
        synchronized (disk) {
            return operation.run();
        }
    }

    @Override
    public boolean syncsInstantly() {
        return true;
    }

    @Override
    public DiskFile create(String path) throws IOException {
        return callLocked(() -> new SynchronizedFile(disk.create(path)));
    }

    @Override
    public DiskFile open(String path) throws IOException {
        return callLocked(() -> new SynchronizedFile(disk.open(path)));
    }

    @Override
    public DiskFile openRead(String path) throws IOException {
        return callLocked(() -> new SynchronizedFile(disk.openRead(path)));
    }

    @Override
    public boolean exists(String path) throws IOException {
        return callLocked(() -> disk.exists(path));
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return callLocked(() -> disk.list(directory));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        synchronized (disk) {
            disk.rename(from, to);
        }
    }

    @Override
    public void link(String existing, String link) throws IOException {
        synchronized (disk) {
            disk.link(existing, link);
        }
    }

    @Override
    public void delete(String path) throws IOException {
        synchronized (disk) {
            disk.delete(path);
        }
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        synchronized (disk) {
            disk.syncDirectory(directory);
        }
    }

    @Override
    public long freeBytes() throws IOException {
        return callLocked(disk::freeBytes);
    }

    @Override
    public Closeable lock() throws IOException {
        var lock = callLocked(disk::lock);
        return () -> {
            synchronized (disk) {
                lock.close();
            }
        };
    }

    /** A file whose operations are serialized by the disk's monitor. */
    private final class SynchronizedFile implements DiskFile {
        private final DiskFile file;

        private SynchronizedFile(DiskFile file) {
            this.file = file;
        }

        @Override
        public String path() {
            return file.path();
        }

        @Override
        public long size() throws IOException {
            return callLocked(file::size);
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            return callLocked(() -> file.read(into, position));
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            synchronized (disk) {
                file.write(from, position);
            }
        }

        @Override
        public void force(boolean metadata) throws IOException {
            synchronized (disk) {
                file.force(metadata);
            }
        }

        @Override
        public void close() throws IOException {
            synchronized (disk) {
                file.close();
            }
        }
    }
}
