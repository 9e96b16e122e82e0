package io.ringsim.cql.server;

import io.ringsim.cql.statement.Prepared;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.data.Bytes;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A node's cache of prepared statements, keyed by statement id. The cache is cleared when it is full; drivers then
 * receive UNPREPARED and prepare their statements again.
 */
final class PreparedCache {

    private static final long MAX_BYTES = 32 << 20;

    /** The estimated heap usage of an entry, in addition to the parts that depend on its statement. */
    private static final int ENTRY_BYTES = 2 << 10;

    /** The estimated heap usage of a statement's syntax tree and plan, for each character of its text. */
    private static final int BYTES_PER_CHARACTER = 32;

    /** The cap on the estimate for a syntax tree and plan. They stop growing because the parser limits the tokens. */
    private static final int MAX_TREE_BYTES = 16 << 20;

    /**
     * A cached prepared statement.
     *
     * @param schemaVersion the {@linkplain SchemaVersions number} of the schema that the statement was prepared against
     * @param resultId the result metadata id, used to detect that a client's column metadata is stale
     */
    record Entry(
            String text,
            Statement parsed,
            Optional<String> currentKeyspace,
            Prepared prepared,
            long schemaVersion,
            Bytes resultId) {}

    private final ConcurrentSkipListMap<Bytes, Entry> byId = new ConcurrentSkipListMap<>();
    private long usedBytes;

    synchronized void put(Bytes id, Entry entry) {
        if (usedBytes >= MAX_BYTES) {
            byId.clear();
            usedBytes = 0;
        }
        if (byId.put(id, entry) == null) {
            usedBytes += estimateHeapBytes(entry);
        }
    }

    private static long estimateHeapBytes(Entry entry) {
        long length = entry.text().length();
        long total = ENTRY_BYTES + length + Math.min(length * BYTES_PER_CHARACTER, MAX_TREE_BYTES);
        for (var variable : entry.prepared().variables()) {
            total += variable.name().length() + variable.type().heapBytes();
        }
        for (var column : entry.prepared().columns()) {
            total += column.type().heapBytes();
        }
        return total;
    }

    Optional<Entry> get(Bytes id) {
        return Optional.ofNullable(byId.get(id));
    }
}
