package io.ringsim.storage.engine;

import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.DiskFile;
import io.ringsim.storage.sstable.SSTableId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The disk of a node with several data directories, or with a separate commit log directory. Thread-safe.
 *
 * <p>A new SSTable goes to the data directory with the most free space, as in
 * {@code DatabaseDescriptor.getDataFileLocationForTable} of Cassandra 0.6, and all its components stay together. A new
 * commit log segment goes to the commit log directory. All other files, such as manifests, are in the first data
 * directory. Existing files are found in any directory, so directories can be added to a node that has data.
 */
public final class MultiDirectoryDisk implements Disk {
    /**
     * New SSTables go round-robin to the directories that have at least this fraction of the largest free space. This
     * spreads the SSTables over directories that share a file system, whose free space is nearly equal.
     */
    private static final double NEARLY_EQUAL = 0.99;

    private final List<Disk> data;
    private final Disk commitLog;
    private final List<Disk> allDisks;
    private int lastChosen = -1;

    /**
     * Combines disks.
     *
     * @param data the data directories, at least one
     * @param commitLog the commit log directory; if empty, the first data directory
     */
    public MultiDirectoryDisk(List<Disk> data, Optional<Disk> commitLog) {
        this.data = List.copyOf(data);
        this.commitLog = commitLog.orElse(data.get(0));
        var disks = new ArrayList<>(data);
        commitLog.ifPresent(disks::add);
        this.allDisks = List.copyOf(disks);
    }

    @Override
    public DiskFile create(String path) throws IOException {
        if (exists(path)) {
            throw new FileAlreadyExistsException(path, null, "file already exists");
        }
        int slash = path.lastIndexOf('/');
        var sstable = SSTableId.ofAnyFile(path.substring(slash + 1));
        if (sstable.isPresent()) {
            return diskForSSTable(path.substring(0, Math.max(0, slash)), sstable.get())
                    .create(path);
        }
        boolean isLogFile = path.startsWith(StorageEngine.LOG_DIRECTORY + "/");
        Disk disk = isLogFile ? commitLog : data.get(0);
        return disk.create(path);
    }

    /** Returns the disk that has another component of the SSTable, or chooses a disk for its first component. */
    private Disk diskForSSTable(String directory, SSTableId sstable) throws IOException {
        for (var disk : data) {
            for (var name : disk.list(directory)) {
                if (SSTableId.ofAnyFile(name).filter(sstable::equals).isPresent()) {
                    return disk;
                }
            }
        }
        return chooseEmptiestDisk();
    }

    private synchronized Disk chooseEmptiestDisk() throws IOException {
        var free = new long[data.size()];
        long mostFreeBytes = 0;
        for (int i = 0; i < free.length; i++) {
            free[i] = data.get(i).freeBytes();
            mostFreeBytes = Math.max(mostFreeBytes, free[i]);
        }
        do {
            lastChosen = (lastChosen + 1) % free.length;
        } while (free[lastChosen] < NEARLY_EQUAL * mostFreeBytes);
        return data.get(lastChosen);
    }

    /** Returns the disk that has the path. If none has it, returns the first, whose operations then fail as usual. */
    private Disk diskContaining(String path) throws IOException {
        for (var disk : allDisks) {
            if (disk.exists(path)) {
                return disk;
            }
        }
        return data.get(0);
    }

    @Override
    public DiskFile open(String path) throws IOException {
        return diskContaining(path).open(path);
    }

    @Override
    public DiskFile openRead(String path) throws IOException {
        return diskContaining(path).openRead(path);
    }

    @Override
    public boolean exists(String path) throws IOException {
        return diskContaining(path).exists(path);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        var names = new TreeSet<String>();
        for (var disk : allDisks) {
            names.addAll(disk.list(directory));
        }
        return List.copyOf(names);
    }

    /** Renames a file within the directory that has it. */
    @Override
    public void rename(String from, String to) throws IOException {
        diskContaining(from).rename(from, to);
    }

    @Override
    public void link(String existing, String link) throws IOException {
        diskContaining(existing).link(existing, link);
    }

    @Override
    public void delete(String path) throws IOException {
        for (var disk : allDisks) {
            disk.delete(path);
        }
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        if (!exists(directory)) {
            data.get(0).syncDirectory(directory);
        }
        for (var disk : allDisks) {
            if (disk.exists(directory)) {
                disk.syncDirectory(directory);
            }
        }
    }

    /** Returns the free space of the first data directory or of the commit log, whichever is less: writes need both. */
    @Override
    public long freeBytes() throws IOException {
        return Math.min(data.get(0).freeBytes(), commitLog.freeBytes());
    }

    @Override
    public long freeBytesForSSTable() throws IOException {
        long mostFreeBytes = 0;
        for (var disk : data) {
            mostFreeBytes = Math.max(mostFreeBytes, disk.freeBytes());
        }
        return mostFreeBytes;
    }

    @Override
    public Map<Object, Long> freeBytesByVolume() throws IOException {
        var volumes = new LinkedHashMap<Object, Long>();
        for (var disk : data) {
            volumes.putAll(disk.freeBytesByVolume());
        }
        return volumes;
    }

    @Override
    public Closeable lock() throws IOException {
        var locks = new ArrayList<Closeable>();
        Closeable release = () -> {
            for (var lock : locks) {
                lock.close();
            }
        };
        try {
            for (var disk : allDisks) {
                locks.add(disk.lock());
            }
        } catch (IOException failure) {
            release.close();
            throw failure;
        }
        return release;
    }
}
