package io.ringsim.runtime.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The bytes of a simulated file, in sparse 4 KiB pages. Unwritten regions have no page and read as zeros. Pages that
 * are shared with another instance are copied on write. Most files are much smaller than a page, so the array of a page
 * may omit trailing zeros.
 */
final class Pages {
    static final int PAGE = 4096;

    /** The placeholder for a missing page. */
    private static final byte[] HOLE = {};

    private static final byte[] ZEROS = new byte[PAGE];

    private byte[][] pages = {};
    private int count;

    /** Returns the number of allocated pages. */
    int count() {
        return count;
    }

    boolean has(int index) {
        return page(index) != HOLE;
    }

    private byte[] page(int index) {
        return index < pages.length ? pages[index] : HOLE;
    }

    /** Replaces the page at the index with a shared reference to the page of {@code other}. */
    void share(int index, Pages other) {
        set(index, other.page(index));
    }

    private void set(int index, byte[] page) {
        if (index >= pages.length) {
            if (page == HOLE) {
                return;
            }
            int length = pages.length;
            pages = Arrays.copyOf(pages, Math.max(index + 1, length * 2));
            Arrays.fill(pages, length, pages.length, HOLE);
        }
        count += (page == HOLE ? 0 : 1) - (pages[index] == HOLE ? 0 : 1);
        pages[index] = page;
    }

    void read(long position, int length, ByteBuffer into) {
        long at = position;
        int left = length;
        while (left > 0) {
            int within = (int) (at % PAGE);
            int partLength = Math.min(left, PAGE - within);
            var page = page((int) (at / PAGE));
            int from = Math.min(within, page.length);
            int stored = Math.min(partLength, page.length - from);
            into.put(page, from, stored).put(ZEROS, 0, partLength - stored);
            at += partLength;
            left -= partLength;
        }
    }

    /** Writes bytes within one page. Copies the page first if {@code shared} refers to it too. */
    void write(int index, int within, byte[] from, int offset, int length, Pages shared) {
        var page = page(index);
        int end = within + length;
        if (page == HOLE || page == shared.page(index)) {
            page = resize(index, Math.max(page.length, end));
        } else if (page.length < end) {
            page = resize(index, Math.min(PAGE, 2 * end));
        }
        System.arraycopy(from, offset, page, within, length);
    }

    /** Replaces a page with an unshared copy of the given length. */
    private byte[] resize(int index, int length) {
        var copy = Arrays.copyOf(page(index), length);
        set(index, copy);
        return copy;
    }

    /** Discards all bytes from offset {@code size} on. */
    void truncate(long size) {
        int whole = (int) (size / PAGE);
        int within = (int) (size % PAGE);
        for (int i = pages.length - 1; i > whole; i--) {
            set(i, HOLE);
        }
        if (within == 0) {
            set(whole, HOLE);
        } else if (has(whole)) {
            resize(whole, within);
        }
    }

    void flip(long position, int bit) {
        resize((int) (position / PAGE), PAGE)[(int) (position % PAGE)] ^= (byte) (1 << bit);
    }

    /** Returns a copy that shares all pages with this instance. */
    Pages copy() {
        var copy = new Pages();
        copy.pages = pages.clone();
        copy.count = count;
        return copy;
    }
}
