package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The work of one compaction thread: it copies SSTables of one table, and then deletes the originals.
 *
 * @param inputs all parts of those SSTables; not empty
 * @param bytes the size of the copy
 * @param merges whether the copy is one SSTable. Otherwise each input stays an SSTable.
 * @param output returns what remains of an input, which background writes may have grown meanwhile
 */
record Rewrite(List<SizedSSTable> inputs, long bytes, boolean merges, UnaryOperator<SizedSSTable> output) {
    TableId table() {
        return inputs.get(0).table();
    }
}
