package io.ringsim.runtime.disk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The content of a simulated file, in two versions: the current content, and the fsynced content that survives a crash.
 */
public final class FileContents {
    /** The unit in bytes in which a file occupies space. */
    public static final int PAGE = Pages.PAGE;

    /** The sector size in bytes. A sector is written atomically. */
    private static final int SECTOR = 512;

    /** An unsynced write, or a truncation, which has no bytes. */
    private record Change(long position, ByteBuffer bytes, long sizeAfter, boolean isTruncation) {}

    /** Whether unsynced changes are recorded one by one, so that a crash can keep some of them. */
    private final boolean recordsChanges;

    private final Pages current;
    private final Pages durable;
    private final List<Change> unsynced = new ArrayList<>();
    private final BitSet changedPages = new BitSet();
    private long size;
    private long durableSize;

    /**
     * Creates an empty file.
     *
     * @param recordsChanges whether a crash can keep some unsynced changes; if so, they take twice the memory
     */
    FileContents(boolean recordsChanges) {
        this(new Pages(), 0, recordsChanges);
    }

    private FileContents(Pages durable, long size, boolean recordsChanges) {
        this.recordsChanges = recordsChanges;
        this.durable = durable;
        this.current = durable.copy();
        this.size = size;
        this.durableSize = size;
    }

    public long size() {
        return size;
    }

    /** Returns a file with the fsynced content of this one, whose pages it shares. */
    FileContents linked() {
        return new FileContents(durable.copy(), durableSize, recordsChanges);
    }

    /** Returns an independent file with the current content of this one, fsynced or not. */
    FileContents snapshot() {
        return new FileContents(current.copy(), size, recordsChanges);
    }

    /** Returns the disk space allocated to the file, in bytes. */
    long allocated() {
        return (long) current.count() * Pages.PAGE;
    }

    /** Returns the additional disk space, in bytes, that a write of this region would allocate. */
    public long growth(long position, int length) {
        long pages = 0;
        for (long page = position / Pages.PAGE; page * Pages.PAGE < position + length; page++) {
            pages += current.has((int) page) ? 0 : 1;
        }
        return pages * Pages.PAGE;
    }

    public void read(long position, int length, ByteBuffer into) {
        current.read(position, length, into);
    }

    public void write(long position, byte[] bytes) {
        long end = position + bytes.length;
        size = Math.max(size, end);
        apply(position, bytes, current, durable);
        recordChange(new Change(position, ByteBuffer.wrap(bytes), size, false));
        for (long page = position / Pages.PAGE; page * Pages.PAGE < end; page++) {
            changedPages.set((int) page);
        }
    }

    /** Discards the bytes from an offset on. Does nothing if the file is not longer than that. */
    public void truncate(long newSize) {
        if (newSize < size) {
            changedPages.set((int) (newSize / PAGE), (int) (size / PAGE) + 1);
            size = newSize;
            current.truncate(size);
            recordChange(new Change(size, ByteBuffer.allocate(0), size, true));
        }
    }

    private void recordChange(Change change) {
        if (recordsChanges) {
            unsynced.add(change);
        }
    }

    private static void apply(long position, byte[] bytes, Pages to, Pages shared) {
        int done = 0;
        while (done < bytes.length) {
            long at = position + done;
            int within = (int) (at % Pages.PAGE);
            int partLength = Math.min(bytes.length - done, Pages.PAGE - within);
            to.write((int) (at / Pages.PAGE), within, bytes, done, partLength, shared);
            done += partLength;
        }
    }

    /** Returns true if a recorded change to the first {@code bytes} bytes has not been fsynced. */
    public boolean isUnsynced(long bytes) {
        return unsynced.stream().anyMatch(change -> change.position() < bytes);
    }

    public void force() {
        for (int page = changedPages.nextSetBit(0); page >= 0; page = changedPages.nextSetBit(page + 1)) {
            durable.share(page, current);
        }
        changedPages.clear();
        unsynced.clear();
        durableSize = size;
    }

    /**
     * Marks the unsynced pages as clean without writing them, as Linux does when an fsync fails. Reads still return
     * them, and a later fsync skips them unless they are written again.
     */
    public void failForce() {
        changedPages.clear();
    }

    /** Returns whether both files currently have the same bytes. */
    public boolean hasSameBytes(FileContents other) {
        var page = ByteBuffer.allocate(PAGE);
        var otherPage = ByteBuffer.allocate(PAGE);
        boolean isSame = size == other.size;
        for (long at = 0; at < size && isSame; at += PAGE) {
            read(at, PAGE, page.clear());
            other.read(at, PAGE, otherPage.clear());
            isSame = page.flip().equals(otherPage.flip());
        }
        return isSame;
    }

    public void flip(long offset, int bit) {
        if (offset < 0 || offset >= size) {
            throw new IllegalArgumentException("offset " + offset + " is outside a file of size " + size);
        }
        current.flip(offset, bit);
        durable.flip(offset, bit);
        changedPages.set((int) (offset / Pages.PAGE));
    }

    /**
     * Returns the content that remains after a power loss. For each unsynced change independently, all, some or none of
     * its sectors reach the disk. A sector that reaches the disk includes all earlier changes to that sector. The file
     * size is the synced size or the size after one of the changes. If a truncation is lost, so are all later changes.
     */
    FileContents afterCrash(RandomGenerator random) {
        var left = durable.copy();
        if (unsynced.isEmpty()) {
            return new FileContents(left, durableSize, recordsChanges);
        }
        var buffered = durable.copy();
        int sizeAfter = random.nextInt(-1, unsynced.size());
        if (random.nextDouble() < 0.3) {
            sizeAfter = unsynced.size() - 1;
        }
        for (int i = 0; i < unsynced.size(); i++) {
            var change = unsynced.get(i);
            if (!change.isTruncation()) {
                apply(change.position(), change.bytes().array(), buffered, durable);
                writeBack(change, buffered, left, random);
            } else if (i <= sizeAfter) {
                buffered.truncate(change.sizeAfter());
                left.truncate(change.sizeAfter());
            } else {
                break;
            }
        }
        long sizeLeft = sizeAfter < 0 ? durableSize : unsynced.get(sizeAfter).sizeAfter();
        left.truncate(sizeLeft);
        return new FileContents(left, sizeLeft, recordsChanges);
    }

    private void writeBack(Change change, Pages buffered, Pages left, RandomGenerator random) {
        double survivalProbability = random.nextInt(3) / 2.0;
        var sector = ByteBuffer.allocate(SECTOR);
        long end = change.position() + change.bytes().capacity();
        for (long at = change.position() / SECTOR * SECTOR; at < end; at += SECTOR) {
            if (random.nextDouble() < survivalProbability) {
                buffered.read(at, SECTOR, sector.clear());
                apply(at, sector.array(), left, durable);
            }
        }
    }
}
