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
 * The ranges that a store does not serve because of a {@link Maintenance.SetAside}. Only the store's actor calls
 * {@link #intercept}; the other methods are thread-safe.
 *
 * <p>A store without data in the ranges writes nothing, so the command also succeeds on a full disk. It fails if
 * a table is quarantined, because restoring the table's files would restore the old copy.
 */
public final class SuspendedRanges {
    private static final String REASON = "the node is setting aside its old copy of the range";

    private static final long HELD_BYTES_MAX = 4 << 20;

    private enum State {
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    /** The ranges of one command in one keyspace. */
    private record Entry(Maintenance.SetAside command, String keyspace, Coverage ranges, State state) {
        Entry with(Coverage rest, State next) {
            return new Entry(command, keyspace, rest, next);
        }

        boolean overlaps(String other, Coverage requested) {
            return keyspace.equals(other) && !ranges.intersect(requested).isEmpty();
        }
    }

    private final List<Entry> entries = new CopyOnWriteArrayList<>();

    /** The ranges of the incoming files that are sealed but not committed. */
    private final SortedMap<ReceiveId, List<TokenRange>> sealed = new TreeMap<>();

    /** The incoming streams that had sealed files in a range when it was set aside. They must never be committed. */
    private final SortedSet<ReceiveId> stale = new TreeSet<>();

    /** The requests that wait until their range is served again. */
    private final List<LocalStore.Command> held = new ArrayList<>();

    private final ActorRef<LocalStore.Command> store;
    private long heldBytes;

    /** Creates the state of a store, to which it sends the requests again that have waited. */
    public SuspendedRanges(ActorRef<LocalStore.Command> store) {
        this.store = store;
    }

    /**
     * Inspects a command before the store handles it. Returns true if the command needs no further handling, because it
     * waits, was rejected or is a {@link Maintenance.ResumeRanges}. Writes that cannot wait are left to {@link #check}.
     */
    public boolean intercept(LocalStore.Command command) {
        if (command instanceof Maintenance.SetAside setAside) {
            begin(setAside);
        } else if (command instanceof Maintenance.ResumeRanges) {
            serve();
            return true;
        } else if (command instanceof LocalStore.Apply apply) {
            var write = apply.mutation();
            return !entries.isEmpty() && contains(write.keyspace(), write.key()) && hold(apply, write.dataSize());
        } else if (command instanceof StreamStore.Commit commit) {
            sealed.remove(commit.id());
            return stale.contains(commit.id())
                    && reject(commit.replyTo(), new StreamStore.IoFailed(FailureCause.RANGE_SUSPENDED, REASON));
        } else if (command instanceof StreamStore.Abort abort) {
            sealed.keySet().removeIf(id -> id.isOf(abort.plan(), abort.peer(), abort.session()));
            stale.removeIf(id -> id.isOf(abort.plan(), abort.peer(), abort.session()));
        } else if (command instanceof StreamStore.Seal seal) {
            var ranges = seal.coverage().ranges();
            if (overlaps(seal.id().table().keyspace(), ranges)) {
                return reject(seal.replyTo(), new StreamStore.IoFailed(FailureCause.RANGE_SUSPENDED, REASON));
            }
            sealed.computeIfAbsent(seal.id(), any -> new ArrayList<>()).addAll(ranges);
        }
        return !entries.isEmpty() && interceptRead(command);
    }

    /** Ranges are set aside well within a request timeout, and the request may need this replica for its level. */
    private synchronized boolean hold(LocalStore.Command request, long bytes) {
        boolean hasFailed = entries.stream().anyMatch(entry -> entry.state() == State.FAILED);
        if (hasFailed || heldBytes >= HELD_BYTES_MAX) {
            return false;
        }
        heldBytes += MemoryBudget.REQUEST_BYTES + bytes;
        return held.add(request);
    }

    private void releaseHeld() {
        held.forEach(store::tell);
        held.clear();
        heldBytes = 0;
    }

    private boolean interceptRead(LocalStore.Command command) {
        if (command instanceof LocalStore.Read read) {
            return contains(read.keyspace(), read.query().key())
                    && (hold(read, 0) || reject(read.replyTo(), new LocalStore.Refused(REASON)));
        } else if (command instanceof LocalStore.ReadRange read) {
            return overlaps(read.keyspace(), List.of(read.query().range()))
                    && (hold(read, 0) || reject(read.replyTo(), new LocalStore.Refused(REASON)));
        } else if (command instanceof Maintenance.Validate validate) {
            return overlaps(validate.ranges().keyspace(), validate.ranges().ranges())
                    && reject(validate.replyTo(), new Maintenance.Failed(REASON));
        }
        return command instanceof StreamStore.Select select
                && select.requests().stream().anyMatch(request -> overlaps(request.keyspace(), request.ranges()))
                && reject(select.replyTo(), new StreamStore.IoFailed(FailureCause.RANGE_SUSPENDED, REASON));
    }

    private static <T> boolean reject(ActorRef<? super T> replyTo, T rejection) {
        replyTo.tell(rejection);
        return true;
    }

    /** Throws if the mutation's key lies in a suspended range. */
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

    private synchronized void begin(Maintenance.SetAside command) {
        for (var keyspaceRanges : command.ranges()) {
            entries.add(
                    new Entry(command, keyspaceRanges.keyspace(), Coverage.of(keyspaceRanges.ranges()), State.RUNNING));
        }
        sealed.forEach((id, ranges) -> {
            if (overlaps(id.table().keyspace(), ranges)) {
                stale.add(id);
            }
        });
    }

    /** Records the result of a command, and sends the reply. */
    @SuppressWarnings("ReferenceEquality") // A repeated request equals the first, but ends separately.
    public synchronized void end(Maintenance.SetAside command, Maintenance.Result result) {
        var state = result instanceof Maintenance.Done ? State.SUCCEEDED : State.FAILED;
        entries.replaceAll(entry -> entry.command() == command ? entry.with(entry.ranges(), state) : entry);
        command.replyTo().tell(result);
        if (state == State.FAILED) {
            releaseHeld();
        }
    }

    /** Removes the commands that succeeded. Their ranges no longer count for a command that failed. */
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
