package io.ringsim.storage.table;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.Mutation;
import io.ringsim.data.Rejection;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.Recovery;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.table.RepairTimes.Mark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which tombstones a table may purge, and which writes are therefore too old to be applied. Thread-safe. All
 * times are in seconds since the epoch.
 *
 * <p>A tombstone may be purged if it is {@code gc_grace_seconds} older than the start of the last repair of its token
 * with all replicas, like ScyllaDB's {@code tombstone_gc} in mode {@code repair}. The current time takes the place of the
 * repair in the Cassandra profiles, in a table whose {@code gc_grace_seconds} is 0, and on the only replica.
 */
public final class PurgeBounds {
    private static final Logger LOG = LoggerFactory.getLogger(PurgeBounds.class);

    /** The bound that releases no tombstone. */
    private static final long KEEP_ALL = Long.MIN_VALUE;

    /**
     * What the purge of a keyspace depends on in the ring.
     *
     * @param lossSeconds the time at which a node may last have lost a range without streaming it, or 0
     */
    public record Replication(boolean hasOneReplica, long lossSeconds) {
        /** The replication of a table whose ranges have always had one replica, or of a store outside any ring. */
        public static final Replication LOCAL = new Replication(/* hasOneReplica= */ true, /* lossSeconds= */ 0);
    }

    private final TableStore store;
    private final TableContext context;

    /** The last time at which the table applied a write that was older than {@code gc_grace_seconds}. */
    private volatile long lateWriteSeconds = Long.MIN_VALUE;

    PurgeBounds(TableStore store, TableContext context) {
        this.store = store;
        this.context = context;
    }

    private RepairTimes times() {
        return store.tracker().repairTimes();
    }

    private long gcGraceSeconds() {
        return store.table().gcGrace().toSeconds();
    }

    Replication replication() {
        return requireNonNull(context.replication().get())
                .apply(store.table().id().keyspace());
    }

    /**
     * Returns whether a former replica may have returned with its copy, unknown to this node. A node that loses a range
     * without streaming keeps its copy for half of {@code gc_grace_seconds}, and its clock may be behind by the other half.
     * Only a repair after that time, which confirms the topology, rules that out.
     */
    private boolean mayHaveUnknownReplica(Mark mark) {
        long lossSeconds = replication().lossSeconds();
        return lossSeconds > 0 && !(mark.isRepair() && mark.seconds() >= lossSeconds + gcGraceSeconds());
    }

    /** Returns whether the whole table purges by time alone. */
    boolean needsNoRepair() {
        return times().spans().isEmpty()
                || gcGraceSeconds() == 0
                || replication().equals(Replication.LOCAL);
    }

    /** Returns the time before which the tombstones of a token may be purged. A lost file may have data that they shadow. */
    long gcBefore(Token token, long now) {
        if (store.incomplete().contains(token)) {
            return KEEP_ALL;
        }
        return needsNoRepair() ? now - gcGraceSeconds() : gcBefore(times().at(token), now);
    }

    /** Returns the time before which the tombstones in all the ranges may be purged. */
    public long gcBefore(List<TokenRange> ranges, long now) {
        return needsNoRepair()
                ? now - gcGraceSeconds()
                : times().in(ranges).stream()
                        .mapToLong(mark -> gcBefore(mark, now))
                        .min()
                        .orElse(KEEP_ALL);
    }

    private long gcBefore(Mark mark, long now) {
        // A mark in the future is from before the clock was set back, and says nothing about the present.
        if (mark.seconds() > now || mayHaveUnknownReplica(mark)) {
            return KEEP_ALL;
        }
        if (replication().hasOneReplica()) {
            return now - gcGraceSeconds();
        }
        return mark.isRepair() ? mark.seconds() - gcGraceSeconds() : KEEP_ALL;
    }

    /** Returns the latest bound of any token. */
    long latestGcBefore(long now) {
        return needsNoRepair()
                ? now - gcGraceSeconds()
                : times().spans().stream()
                        .mapToLong(span -> gcBefore(span.mark(), now))
                        .max()
                        .orElseThrow();
    }

    /** Returns whether an SSTable has no partition in a range that still needs its tombstones. May read its index. */
    boolean releases(SSTableReader sstable, long now) throws IOException {
        if (Selection.Part.of(sstable, store.incomplete().ranges()).isPresent()) {
            return false;
        }
        if (needsNoRepair()) {
            return true;
        }
        var times = times();
        var unreleased = new ArrayList<TokenRange>();
        for (int i = 0; i < times.spans().size(); i++) {
            if (gcBefore(times.spans().get(i).mark(), now) <= sstable.stats().maxLocalDeletionTime()) {
                unreleased.add(times.range(i));
            }
        }
        return Selection.Part.of(sstable, TokenRange.normalise(unreleased)).isEmpty();
    }

    /**
     * Returns the start of the oldest last complete repair in the ranges. Where there was none, the time at which the node
     * created the table or gained the range counts. Returns empty if the table needs no repair to purge.
     */
    public OptionalLong unrepairedSinceSeconds(List<TokenRange> ranges) {
        return needsNoRepair()
                ? OptionalLong.empty()
                : times().in(ranges).stream().mapToLong(Mark::seconds).min();
    }

    /**
     * Returns the parts of the ranges whose tombstones a repair has released. The repair has brought every write to all
     * replicas that {@link #checkAge} would now reject, and a released tombstone deletes no other write.
     */
    List<Recovery.Repaired> repairedIn(List<TokenRange> ranges) {
        var times = times();
        var repaired = new ArrayList<Recovery.Repaired>();
        for (int i = 0; i < times.spans().size() && !needsNoRepair(); i++) {
            var mark = times.spans().get(i).mark();
            var span = times.range(i);
            if (mark.isRepair()
                    && ranges.stream()
                            .anyMatch(range -> !range.intersection(span).isEmpty())) {
                long limit = Math.max(mark.seconds() - ageLimitSeconds(), times.oldestWriteSeconds());
                repaired.add(new Recovery.Repaired(span, Math.min(limit, mark.seconds()), mark.endSeconds()));
            }
        }
        return repaired;
    }

    /** Closes the table to the writes that a purge with this bound makes unsafe. Call this before the purge. */
    void beforePurge(long gcBefore, long now) {
        long limit = gcBefore + gcGraceSeconds() - ageLimitSeconds();
        long current = times().oldestWriteSeconds();
        if (!times().spans().isEmpty() && (limit > current || current > now)) {
            store.tracker().setOldestWrite(limit);
        }
    }

    /**
     * Returns by how much a write may be older than the last repair. That is only half of {@code gc_grace_seconds}, because
     * a client whose clock is behind by the other half can issue a write after the deletion that deletes it.
     */
    private long ageLimitSeconds() {
        return Math.max(1, gcGraceSeconds() / 2);
    }

    /** Rejects a write if a tombstone that deletes it may have been purged, here or on the node from which this node got the range. */
    public void checkAge(Mutation write) throws RejectedException {
        long created = write.createdAtSeconds();
        var times = times();
        if (created == Mutation.UNDATED
                || gcGraceSeconds() == 0
                || times.spans().isEmpty()) {
            return;
        }
        long now = store.nowSeconds();
        long lastAccepted = created + ageLimitSeconds();
        boolean precedesBound =
                now > lastAccepted && times.at(write.key().token()).seconds() > lastAccepted;
        boolean precedesPurge = created < times.oldestWriteSeconds() && times.oldestWriteSeconds() <= now;
        boolean isBeyondGcGrace = now > created + gcGraceSeconds();
        if (precedesBound || precedesPurge || (isBeyondGcGrace && replication().hasOneReplica())) {
            Probe.OLD_WRITE_REJECTED.reach();
            throw new RejectedException(new Rejection.WriteTooOld(store.table().id(), now - created));
        }
        if (isBeyondGcGrace) {
            lateWriteSeconds = now;
        }
    }

    /**
     * Durably records a complete repair, and blocks on the disk. Records nothing if an old write has arrived since the
     * start, because the repair may have missed its tombstones.
     */
    public void recordRepair(List<TokenRange> ranges, long startSeconds) throws IOException {
        if (lateWriteSeconds >= startSeconds) {
            LOG.info(
                    "the repair of {} releases no tombstones, because an old write arrived meanwhile",
                    store.table().id());
            return;
        }
        long now = store.nowSeconds();
        var repair = new Mark(startSeconds, /* isRepair= */ true, now);
        // Concurrent repairs end in any order. A mark in the future is from before the clock was set back.
        store.tracker().mark(ranges, old -> old.seconds() > startSeconds && old.seconds() <= now ? old : repair);
    }
}
