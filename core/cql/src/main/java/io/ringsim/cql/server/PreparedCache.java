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

    /** The estimated heap of an entry. Its syntax tree and its plan grow with the text, up to the limit on tokens. */
    private static final int ENTRY_BYTES = 2 << 10;

    private static final int BYTES_PER_CHARACTER = 32;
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
    private long bytes;

    synchronized void put(Bytes id, Entry entry) {
        if (bytes >= MAX_BYTES) {
            byId.clear();
            bytes = 0;
        }
        if (byId.put(id, entry) == null) {
            long length = entry.text().length();
            bytes += ENTRY_BYTES + length + Math.min(length * BYTES_PER_CHARACTER, MAX_TREE_BYTES);
            for (var variable : entry.prepared().variables()) {
                bytes += variable.name().length() + variable.type().heapBytes();
            }
            for (var column : entry.prepared().columns()) {
                bytes += column.type().heapBytes();
            }
        }
    }

    Optional<Entry> get(Bytes id) {
        return Optional.ofNullable(byId.get(id));
    }
}
