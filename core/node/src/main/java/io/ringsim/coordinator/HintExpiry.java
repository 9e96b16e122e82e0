package io.ringsim.coordinator;

import io.ringsim.client.RequestListener.Discard;
import io.ringsim.data.Mutation;
import io.ringsim.runtime.Clock;
import io.ringsim.schema.Schema;
import java.util.Optional;

/**
 * Decides whether a hint may still be applied. A hint is <em>obsolete</em> if its tables have been dropped or
 * truncated, and <em>expired</em> if it is older than {@code gc_grace_seconds}. Not thread-safe.
 */
final class HintExpiry {
    private final HintLog log;
    private final Clock clock;
    private Schema schema;

    HintExpiry(HintLog log, Clock clock, Schema schema) {
        this.log = log;
        this.clock = clock;
        this.schema = schema;
    }

    /** Switches to a new schema, and marks all segments as stale if hints may have become obsolete. */
    void onSchemaChanged(Schema newSchema) {
        var before = schema;
        schema = newSchema;
        if (!log.isEmpty() && !before.droppedIn(schema).isEmpty()) {
            log.markStale(any -> true);
        }
    }

    boolean isObsolete(Mutation mutation) {
        return Incarnations.withoutObsolete(mutation, schema).isEmpty();
    }

    /** Returns the updates of a hint that may still be applied. If there are none, discards the hint. */
    Optional<Mutation> liveUpdatesOrDiscard(HintSegment segment, PeerTable.Id hint) {
        var mutation = log.decodeOrDiscard(segment, hint);
        if (mutation.isEmpty()) {
            return Optional.empty();
        }
        var live = Incarnations.withoutObsolete(mutation.get(), schema);
        if (live.isPresent() && !isExpired(hint, mutation.get())) {
            return live;
        }
        log.discard(segment, hint, live.isPresent() ? Discard.EXPIRED : Discard.OBSOLETE, /* detail= */ "");
        return Optional.empty();
    }

    /**
     * Returns whether a hint is older than {@code gc_grace_seconds} of one of its tables. Such a hint could bring back
     * data whose tombstone has been purged (Cassandra's {@code Hint#isLive}).
     */
    private boolean isExpired(PeerTable.Id hint, Mutation mutation) {
        long ageSeconds = nowSeconds() - storageSecond(hint);
        return mutation.updates().stream()
                .flatMap(update -> schema.table(update.table()).stream())
                .anyMatch(table -> ageSeconds > table.metadata().gcGrace().toSeconds());
    }

    /** Returns whether a hint is obsolete or expired. For assertions only: it deliberately repeats the rules above. */
    boolean isObsoleteOrExpired(PeerTable.Id hint, Mutation write) {
        return Incarnations.tablesOf(write).stream().allMatch(schema::isObsolete)
                || nowSeconds() > lastDeliverableSecond(hint, write);
    }

    /** Returns the last second since the epoch in which a hint may be delivered. For assertions only. */
    long lastDeliverableSecond(PeerTable.Id hint, Mutation write) {
        return Incarnations.tablesOf(write).stream()
                .flatMap(table -> schema.table(table).stream())
                .mapToLong(table ->
                        storageSecond(hint) + table.metadata().gcGrace().toSeconds())
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** Returns the time at which a hint was stored, which is the upper half of its number. */
    private static long storageSecond(PeerTable.Id hint) {
        return hint.number() >>> Integer.SIZE;
    }

    private long nowSeconds() {
        return clock.instant().getEpochSecond();
    }
}
