package io.ringsim.storage.disk;

import io.ringsim.data.Amounts;
import java.io.IOException;

/**
 * Bounds an allocation whose size comes from a file. A checksum does not vouch for that size: the checksum is read
 * later, and the files of a backup can be forged.
 */
public final class HeapLimit {
    /** A quarter of the heap, because a reader holds both the bytes and the values that it decodes from them. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 4;

    private HeapLimit() {}

    /**
     * Checks that a part of a file may be read into so many bytes of memory.
     *
     * @throws IOException if not. It is no {@link CorruptFileException}, because the file may be intact
     */
    public static void check(String path, long bytes) throws IOException {
        if (bytes > MAX_BYTES) {
            throw new IOException(path + " needs " + Amounts.bytes(bytes) + " of memory, more than a quarter of the"
                    + " heap; replace the file if it is damaged, or else raise the heap with -Xmx");
        }
    }
}
