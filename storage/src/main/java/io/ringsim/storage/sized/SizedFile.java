package io.ringsim.storage.sized;

import java.util.List;

/**
 * An SSTable as cleanup and compaction see it. A compacted one keeps its inputs as parts, because each has its own
 * density, and the bytes in a range must stay exact.
 *
 * @param parts not empty
 */
record SizedFile(List<SizedSSTable> parts, long bytes) {
    SizedFile(List<SizedSSTable> parts) {
        this(parts, parts.stream().mapToLong(SizedSSTable::bytes).sum());
    }

    String name() {
        return parts.get(0).file();
    }

    SizedSSTable.Origin origin() {
        return parts.get(0).origin();
    }
}
