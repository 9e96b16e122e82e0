package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.CorruptFileException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The first eight bytes of every binary SSTable component: {@code RSST}, the component's letter, the format version,
 * and a zero byte.
 *
 * <p>The letters are D for data, I for index, S for summary, F for filter, M for statistics and C for compression info.
 */
final class Header {
    /** The two-letter format version. An incompatible format change requires a new version. */
    static final String VERSION = "rs";

    static final int BYTES = 8;

    private static final int LETTER_OFFSET = 4;
    private static final int VERSION_OFFSET = 5;
    private static final int RESERVED_OFFSET = 7;

    private static final int MAGIC = 0x52535354;
    private static final String REMEDY = "restore this file from a snapshot, or " + CorruptFileException.REBUILD_TABLE;

    private Header() {}

    static void write(Component component, ByteBuffer to) {
        to.putInt(MAGIC);
        to.put(component.letter());
        to.put(VERSION.getBytes(StandardCharsets.US_ASCII));
        to.put((byte) 0);
    }

    /** Reads the header, and throws unless it identifies this component and format version. */
    static void check(Component component, ByteBuffer from, String path) throws CorruptFileException {
        if (from.remaining() < BYTES) {
            throw corrupt(path, from.remaining(), "truncated header");
        }
        if (from.getInt() != MAGIC) {
            throw corrupt(path, 0, "not a RingSim SSTable component");
        }
        byte letter = from.get();
        if (letter != component.letter()) {
            var foundSuffix =
                    Component.fromLetter(letter).map(Component::suffix).orElse("unknown component");
            throw corrupt(
                    path, LETTER_OFFSET, "the header identifies " + foundSuffix + ", expected " + component.suffix());
        }
        var version = new String(new byte[] {from.get(), from.get()}, StandardCharsets.ISO_8859_1);
        if (!version.equals(VERSION)) {
            throw new CorruptFileException(
                    path,
                    VERSION_OFFSET,
                    "unsupported format version '" + version + "', expected '" + VERSION + "'",
                    "read the file with the release that wrote it");
        }
        if (from.get() != 0) {
            throw corrupt(path, RESERVED_OFFSET, "the reserved byte at the end of the file header is not 0");
        }
    }

    static CorruptFileException corrupt(String path, long offset, String problem) {
        return new CorruptFileException(path, offset, problem, REMEDY);
    }

    static CorruptFileException corrupt(String path, long offset, String problem, Throwable cause) {
        return new CorruptFileException(path, offset, problem, REMEDY, cause);
    }
}
