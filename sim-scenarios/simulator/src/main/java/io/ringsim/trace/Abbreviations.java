package io.ringsim.trace;

import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shortens long lists and binary values. Each abbreviation states what it leaves out. Not thread-safe. */
final class Abbreviations {
    private static final int MAX_ITEMS = 6;
    private static final int MAX_BYTES = 16;

    private final boolean isFull;
    private boolean wasUsed;

    /** @param isFull whether to leave nothing out */
    Abbreviations(boolean isFull) {
        this.isFull = isFull;
    }

    /** Returns whether anything has been left out so far. */
    boolean wasUsed() {
        return wasUsed;
    }

    /** Joins the items, and replaces the end of a long list by {@code and 12 more}. */
    <T> String formatList(Collection<T> items, String separator, Function<T, String> text) {
        int listedCount = isFull || items.size() <= MAX_ITEMS ? items.size() : MAX_ITEMS / 2;
        wasUsed |= listedCount < items.size();
        return items.stream().limit(listedCount).map(text).collect(Collectors.joining(separator))
                + (listedCount < items.size()
                        ? separator + "and " + Amounts.count(items.size() - listedCount) + " more"
                        : "");
    }

    /** Formats bytes in hexadecimal. A long value is followed by its size, and a checksum that tells values apart. */
    String formatHex(Bytes bytes) {
        if (isFull || bytes.size() <= MAX_BYTES) {
            return "0x" + bytes.toHex();
        }
        wasUsed = true;
        return "0x" + bytes.slice(0, MAX_BYTES / 2).toHex() + "... (" + Amounts.bytes(bytes.size()) + ", CRC "
                + Integer.toHexString(bytes.crc32c()) + ")";
    }
}
