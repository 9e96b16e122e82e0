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
    private static final int MAX = 10_000;
    private static final long MAX_CHARACTERS = 10_000_000;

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
    private long characters;

    synchronized void put(Bytes id, Entry entry) {
        if (byId.size() >= MAX || characters >= MAX_CHARACTERS) {
            byId.clear();
            characters = 0;
        }
        var before = byId.put(id, entry);
        characters += before == null ? entry.text().length() : 0;
    }

    Optional<Entry> get(Bytes id) {
        return Optional.ofNullable(byId.get(id));
    }
}
