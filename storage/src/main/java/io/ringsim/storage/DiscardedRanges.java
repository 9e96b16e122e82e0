package io.ringsim.storage;

import akka.actor.typed.ActorRef;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.network.MemoryBudget;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer.FailureCause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The ranges that a store does not serve because of a {@link Maintenance.Discard}. Only the store's actor calls
 * {@link #intercept}; the other methods are thread-safe.
 *
 * <p>A store without data in the ranges writes nothing, so its discard also succeeds on a full disk. A discard fails if
 * a table is quarantined, because restoring the table's files would restore the old copy.
 */
public final class DiscardedRanges {
    private static final String REASON = "the node is discarding its old copy of the range";

    private static final long HELD_BYTES_MAX = 4 << 20;

    private enum State {
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    /** The ranges of one discard in one keyspace. */
    private record Entry(Maintenance.Discard discard, String keyspace, Coverage ranges, State state) {
        Entry with(Coverage rest, State next) {
            return new Entry(discard, keyspace, rest, next);
        }

        boolean overlaps(String other, Coverage requested) {
            return keyspace.equals(other) && !ranges.intersect(requested).isEmpty();
        }
    }

    private final List<Entry> entries = new CopyOnWriteArrayList<>();

    /** The ranges of the incoming files that are sealed but not committed. */
    private final SortedMap<ReceiveId, List<TokenRange>> sealed = new TreeMap<>();

    /** The incoming streams that had sealed files in a range when it was discarded. They must never be committed. */
    private final SortedSet<ReceiveId> stale = new TreeSet<>();

    /** The writes that wait until their range is served again. */
    private final List<LocalStore.Apply> held = new ArrayList<>();

    private final ActorRef<LocalStore.Command> store;
    private long heldBytes;

    /** Creates the state of a store, to which it sends the writes again that have waited for a discard. */
    public DiscardedRanges(ActorRef<LocalStore.Command> store) {
        this.store = store;
    }

    /**
     * Inspects a command before the store handles it. Returns true if the command needs no further handling, because it
     * waits, was rejected or is a {@link Maintenance.ServeDiscarded}. Writes that cannot wait are left to {@link #check}.
     */
    public boolean intercept(LocalStore.Command command) {
        if (command instanceof Maintenance.Discard discard) {
            begin(discard);
        } else if (command instanceof Maintenance.ServeDiscarded) {
            serve();
            return true;
        } else if (command instanceof LocalStore.Apply apply) {
            return !entries.isEmpty() && hold(apply);
        } else if (command instanceof StreamStore.Commit commit) {
            sealed.remove(commit.id());
            return stale.contains(commit.id())
                    && reject(commit.replyTo(), new StreamStore.IoFailed(FailureCause.DISCARDING, REASON));
        } else if (command instanceof StreamStore.Abort abort) {
            sealed.keySet().removeIf(id -> id.isOf(abort.plan(), abort.peer(), abort.session()));
            stale.removeIf(id -> id.isOf(abort.plan(), abort.peer(), abort.session()));
        } else if (command instanceof StreamStore.Seal seal) {
            var ranges = seal.coverage().ranges();
            if (overlaps(seal.id().table().keyspace(), ranges)) {
                return reject(seal.replyTo(), new StreamStore.IoFailed(FailureCause.DISCARDING, REASON));
            }
            sealed.computeIfAbsent(seal.id(), any -> new ArrayList<>()).addAll(ranges);
        }
        return !entries.isEmpty() && rejectRead(command);
    }

    /** A discard usually ends within the write timeout, and the write may need this replica for its level. */
    private synchronized boolean hold(LocalStore.Apply apply) {
        var write = apply.mutation();
        boolean hasFailed = entries.stream().anyMatch(entry -> entry.state() == State.FAILED);
        if (hasFailed || heldBytes >= HELD_BYTES_MAX || !contains(write.keyspace(), write.key())) {
            return false;
        }
        heldBytes += MemoryBudget.REQUEST_BYTES + write.dataSize();
        return held.add(apply);
    }

    private void releaseHeld() {
        held.forEach(store::tell);
        held.clear();
        heldBytes = 0;
    }

    private boolean rejectRead(LocalStore.Command command) {
        if (command instanceof LocalStore.Read read) {
            return contains(read.keyspace(), read.query().key())
                    && reject(read.replyTo(), new LocalStore.Refused(REASON));
        } else if (command instanceof LocalStore.ReadRange read) {
            return overlaps(read.keyspace(), List.of(read.query().range()))
                    && reject(read.replyTo(), new LocalStore.Refused(REASON));
        } else if (command instanceof Maintenance.Validate validate) {
            return overlaps(validate.ranges().keyspace(), validate.ranges().ranges())
                    && reject(validate.replyTo(), new Maintenance.Failed(REASON));
        }
        return command instanceof StreamStore.Select select
                && select.requests().stream().anyMatch(request -> overlaps(request.keyspace(), request.ranges()))
                && reject(select.replyTo(), new StreamStore.IoFailed(FailureCause.DISCARDING, REASON));
    }

    private static <T> boolean reject(ActorRef<? super T> replyTo, T rejection) {
        replyTo.tell(rejection);
        return true;
    }

    /** Throws if the mutation's key lies in a discarded range. */
    void check(Mutation mutation) throws IOException {
        if (!entries.isEmpty() && contains(mutation.keyspace(), mutation.key())) {
            throw new IOException(REASON);
        }
    }

    private boolean contains(String keyspace, Key key) {
        return entries.stream()
                .anyMatch(entry ->
                        entry.keyspace().equals(keyspace) && entry.ranges().contains(key.token()));
    }

    private boolean overlaps(String keyspace, List<TokenRange> ranges) {
        return entries.stream().anyMatch(entry -> entry.overlaps(keyspace, Coverage.of(ranges)));
    }

    private synchronized void begin(Maintenance.Discard discard) {
        for (var each : discard.ranges()) {
            entries.add(new Entry(discard, each.keyspace(), Coverage.of(each.ranges()), State.RUNNING));
        }
        sealed.forEach((id, ranges) -> {
            if (overlaps(id.table().keyspace(), ranges)) {
                stale.add(id);
            }
        });
    }

    /** Records the result of a discard, and sends the reply. */
    @SuppressWarnings("ReferenceEquality") // A repeated request equals the first, but ends separately.
    public synchronized void end(Maintenance.Discard discard, Maintenance.Result result) {
        var state = result instanceof Maintenance.Done ? State.SUCCEEDED : State.FAILED;
        entries.replaceAll(entry -> entry.discard() == discard ? entry.with(entry.ranges(), state) : entry);
        discard.replyTo().tell(result);
        if (state == State.FAILED) {
            releaseHeld();
        }
    }

    /** Removes the discards that succeeded. Their ranges no longer count for a discard that failed. */
    private synchronized void serve() {
        for (var served : entries) {
            if (served.state() == State.SUCCEEDED) {
                entries.replaceAll(entry ->
                        entry.state() == State.FAILED && entry.keyspace().equals(served.keyspace())
                                ? entry.with(entry.ranges().minus(served.ranges()), State.FAILED)
                                : entry);
            }
        }
        entries.removeIf(
                entry -> entry.state() == State.SUCCEEDED || entry.ranges().isEmpty());
        releaseHeld();
    }
}
