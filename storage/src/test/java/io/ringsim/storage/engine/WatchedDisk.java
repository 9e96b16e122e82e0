package io.ringsim.storage.engine;

import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A disk decorator that counts the writes and fsyncs of the commit log, and can make the fsyncs fail. It also tracks
 * the files that are open for reading.
 */
final class WatchedDisk implements Disk {
    private final Disk disk;
    private final AtomicInteger forces = new AtomicInteger();
    private final AtomicLong written = new AtomicLong();
    private final AtomicBoolean failing = new AtomicBoolean();
    private final Set<DiskFile> openForReading = ConcurrentHashMap.newKeySet();

    WatchedDisk(Disk disk) {
        this.disk = disk;
    }

    /** Returns the number of fsyncs of commit log segments. */
    int logForces() {
        return forces.get();
    }

    /** Returns the number of bytes written to commit log segments. */
    long logBytes() {
        return written.get();
    }

    List<String> pathsOpenForReading() {
        return openForReading.stream().map(DiskFile::path).sorted().toList();
    }

    void failForces() {
        failing.set(true);
    }

    private DiskFile watched(String path, DiskFile file) {
        return path.startsWith("commitlog/") && !path.equals("commitlog/synced") ? new Watched(file) : file;
    }

    @Override
    public DiskFile create(String path) throws IOException {
        return watched(path, disk.create(path));
    }

    @Override
    public DiskFile open(String path) throws IOException {
        return watched(path, disk.open(path));
    }

    @Override
    public DiskFile openRead(String path) throws IOException {
        var file = new Watched(disk.openRead(path));
        openForReading.add(file);
        return file;
    }

    @Override
    public boolean exists(String path) throws IOException {
        return disk.exists(path);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void link(String existing, String link) throws IOException {
        disk.link(existing, link);
    }

    @Override
    public void delete(String path) throws IOException {
        disk.delete(path);
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        disk.syncDirectory(directory);
    }

    @Override
    public long freeBytes() throws IOException {
        return disk.freeBytes();
    }

    @Override
    public Closeable lock() throws IOException {
        return disk.lock();
    }

    private final class Watched implements DiskFile {
        private final DiskFile file;

        private Watched(DiskFile file) {
            this.file = file;
        }

        @Override
        public String path() {
            return file.path();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            return file.read(into, position);
        }

        @Override
        public void readMapped(ByteBuffer into, long position) throws IOException {
            file.readMapped(into, position);
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            int length = from.remaining();
            file.write(from, position);
            written.addAndGet(length);
        }

        @Override
        public void force(boolean metadata) throws IOException {
            if (failing.get()) {
                throw new IOException(path() + ": input/output error");
            }
            file.force(metadata);
            forces.incrementAndGet();
        }

        @Override
        public void close() throws IOException {
            openForReading.remove(this);
            file.close();
        }
    }
}
