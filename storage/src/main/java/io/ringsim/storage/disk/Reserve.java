package io.ringsim.storage.disk;

import io.ringsim.runtime.Randomness;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Disk space that a node sets aside for writing its node record and its table manifests. Without it, a full disk would
 * prevent the schema changes, such as a drop, that free space.
 *
 * <p>Filler files in {@value #DIRECTORY} occupy the space, so other programs cannot take it either. When a write needs
 * space, the files are deleted one at a time, because another writer may immediately take whatever the write leaves over.
 * This class has no state besides these files. Thread-safe.
 *
 * <p>A store whose disk has a reserve also behaves differently when fewer than {@link #FREE_MIN} bytes are free. It
 * rejects writes before they reach the commit log. To regain space, it deletes spare segments, closes a clean segment,
 * and flushes its smallest memtable, for which it may use half of the reserve. The store opens even if it cannot flush
 * the mutations that it has replayed, and then keeps the old segments until a flush succeeds.
 */
public final class Reserve {
    /**
     * The free space, in bytes, below which a store with a reserve rejects writes. This leaves room for one more write of
     * the commit log.
     */
    public static final long FREE_MIN = 4L << 20;

    /** The directory of the reserve, relative to the root of the disk. */
    public static final String DIRECTORY = "reserve";

    private static final String TEMPORARY = DIRECTORY + "/new";
    private static final int FILE_COUNT = 32;

    /** A write that can be repeated after it has failed. */
    public interface Write {
        void run() throws IOException;
    }

    private Reserve() {}

    /**
     * Creates the missing files of a reserve of the given total size, as far as the disk has room for them. Must not be
     * called concurrently for the same disk.
     */
    public static void fill(Disk disk, int bytes) throws IOException {
        var existingFiles = disk.list(DIRECTORY);
        int size = bytes / FILE_COUNT;
        for (int i = 0; i < FILE_COUNT && size > 0; i++) {
            if (!existingFiles.contains(Integer.toString(i)) && disk.freeBytes() >= FREE_MIN + size) {
                WholeFiles.write(disk, TEMPORARY, incompressibleBytes(size, i));
                disk.rename(TEMPORARY, DIRECTORY + "/" + i);
                disk.syncDirectory(DIRECTORY);
            }
        }
    }

    private static byte[] incompressibleBytes(int size, long seed) {
        var random = Randomness.of(seed);
        var bytes = ByteBuffer.allocate(size);
        while (bytes.remaining() >= Long.BYTES) {
            bytes.putLong(random.nextLong());
        }
        return bytes.array();
    }

    /** Returns whether the disk has a reserve, even if that is used up. */
    public static boolean exists(Disk disk) throws IOException {
        return disk.exists(DIRECTORY);
    }

    /**
     * Runs a write, and releases as much of the reserve as the write needs.
     *
     * @throws NoSpaceLeftException if the reserve is used up
     */
    public static void use(Disk disk, Write write) throws IOException {
        use(disk, write, /* filesKept= */ 0);
    }

    /** Runs a write as {@link #use} does, but keeps half of the reserve for the node record and the manifests. */
    public static void useHalf(Disk disk, Write write) throws IOException {
        use(disk, write, FILE_COUNT / 2);
    }

    /** Runs a write as {@link #use} does, but keeps a quarter of the reserve. For the snapshot before a drop. */
    public static void useThreeQuarters(Disk disk, Write write) throws IOException {
        use(disk, write, FILE_COUNT / 4);
    }

    private static void use(Disk disk, Write write, int filesKept) throws IOException {
        while (true) {
            try {
                write.run();
                return;
            } catch (NoSpaceLeftException full) {
                var files = disk.list(DIRECTORY);
                if (files.size() <= filesKept) {
                    throw full;
                }
                disk.delete(DIRECTORY + "/" + files.get(0));
                disk.syncDirectory(DIRECTORY); // a journaling file system reuses blocks only after a commit
            }
        }
    }
}
