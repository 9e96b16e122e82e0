package io.ringsim.storage;

import akka.actor.typed.ActorRef;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.network.MemoryBudget;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer.FailureCause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * The ranges that a store temporarily does not serve, because of a {@link Maintenance.Suspension}.
 *
 * <p>The ranges are suspended when the command arrives. Their reads and writes then wait in a bounded queue, and their
 * validations and streams are rejected. If the command succeeds, the next {@link Maintenance.ResumeRanges} ends the
 * suspension. If it fails, all requests for the ranges are rejected until a later command for them has succeeded.
 *
 * <p>A store without data in the ranges writes nothing, so setting aside also succeeds on a full disk. It fails
 * if a table is quarantined, because restoring the table's files would bring back the data that should be hidden.
 *
 * <p>Only the store's actor may call {@link #intercept}. The other methods are thread-safe.
 */
public final class SuspendedRanges {
    private static final String REASON = "the node is setting aside its old copy of the range";

    private static final long MAX_WAITING_BYTES = 4 << 20;

    private enum State {
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    /** The ranges of one command in one keyspace. */
    private record Entry(Maintenance.Suspension command, String keyspace, Coverage ranges, State state) {
        Entry withState(State newState) {
            return new Entry(command, keyspace, ranges, newState);
        }

        /** Returns this entry without the ranges of the successful commands, if this entry's own command has failed. */
        Entry subtractIfFailed(Map<String, Coverage> succeededByKeyspace) {
            var succeeded = succeededByKeyspace.get(keyspace);
            return state == State.FAILED && succeeded != null
                    ? new Entry(command, keyspace, ranges.minus(succeeded), state)
                    : this;
        }

        boolean overlaps(String otherKeyspace, Coverage requested) {
            return keyspace.equals(otherKeyspace)
                    && !ranges.intersect(requested).isEmpty();
        }
    }

    private final List<Entry> entries = new CopyOnWriteArrayList<>();

    /** The ranges of the incoming files that are sealed but not committed. */
    private final SortedMap<ReceiveId, List<TokenRange>> sealedRanges = new TreeMap<>();

    /** The incoming streams that had sealed files in a range when it was set aside. They must never be committed. */
    private final SortedSet<ReceiveId> staleStreams = new TreeSet<>();

    /** The requests that wait until their range is served again. */
    private final List<LocalStore.Command> waitingRequests = new ArrayList<>();

    private final ActorRef<LocalStore.Command> store;
    private long waitingBytes;

    /**
     * Creates an instance without suspended ranges.
     *
     * @param store the store's actor, to which deferred requests are sent again
     */
    public SuspendedRanges(ActorRef<LocalStore.Command> store) {
        this.store = store;
    }

    /**
     * Processes a command before the store does: suspends or resumes ranges, tracks incoming streams, and defers or
     * rejects requests for suspended ranges. A write that cannot be deferred passes, and fails later in {@link #check}.
     *
     * @return true if the store must not handle the command, because it was deferred, was rejected or is a
     *     {@link Maintenance.ResumeRanges}
     */
    public boolean intercept(LocalStore.Command command) {
        if (command instanceof Maintenance.Suspension suspension) {
            suspend(suspension);
            return false;
        }
        if (command instanceof Maintenance.ResumeRanges) {
            resumeRanges();
            return true;
        }
        if (command instanceof LocalStore.Apply apply) {
            return isSuspended(apply.mutation())
                    && tryDefer(apply, apply.mutation().dataSize());
        }
        if (command instanceof StreamStore.Incoming incoming) {
            return interceptIncoming(incoming);
        }
        if (command instanceof StreamStore.Abort abort) {
            sealedRanges.keySet().removeIf(id -> id.session().equals(abort.session()));
            staleStreams.removeIf(id -> id.session().equals(abort.session()));
            return false;
        }
        return !entries.isEmpty() && interceptRead(command);
    }

    /** Tracks the sealed files of incoming streams. Returns true if the command was rejected. */
    private boolean interceptIncoming(StreamStore.Incoming command) {
        if (command instanceof StreamStore.Commit commit) {
            sealedRanges.remove(commit.id());
            return staleStreams.contains(commit.id()) && reject(commit.replyTo(), streamFailure());
        }
        if (command instanceof StreamStore.Seal seal) {
            var ranges = seal.file().sections().ranges();
            if (overlaps(seal.id().table().keyspace(), ranges)) {
                return reject(seal.replyTo(), streamFailure());
            }
            sealedRanges.computeIfAbsent(seal.id(), any -> new ArrayList<>()).addAll(ranges);
        }
        return false;
    }

    /**
     * Queues a request until its range is served again. Returns false if the queue is full or a command has failed. Waiting is
     * better than failing: ranges are set aside well within a request timeout, and the consistency level may need this replica.
     */
    private synchronized boolean tryDefer(LocalStore.Command request, long bytes) {
        boolean hasFailed = entries.stream().anyMatch(entry -> entry.state() == State.FAILED);
        if (hasFailed || waitingBytes >= MAX_WAITING_BYTES) {
            return false;
        }
        waitingBytes += MemoryBudget.REQUEST_BYTES + bytes;
        waitingRequests.add(request);
        return true;
    }

    private void resendWaitingRequests() {
        waitingRequests.forEach(store::tell);
        waitingRequests.clear();
        waitingBytes = 0;
    }

    /** Returns true if the command reads a suspended range, and was therefore deferred or rejected. */
    private boolean interceptRead(LocalStore.Command command) {
        if (command instanceof LocalStore.Read read) {
            return contains(read.keyspace(), read.query().key()) && deferOrReject(read, read.replyTo());
        }
        if (command instanceof LocalStore.ReadRange read) {
            return overlaps(read.keyspace(), List.of(read.query().range())) && deferOrReject(read, read.replyTo());
        }
        if (command instanceof Maintenance.Validate validate) {
            return overlaps(validate.ranges())
                    && reject(validate.replyTo(), new Maintenance.Failed(FailureCause.RANGE_SUSPENDED, REASON));
        }
        if (command instanceof StreamStore.Select select) {
            return select.requests().stream().anyMatch(this::overlaps) && reject(select.replyTo(), streamFailure());
        }
        return false;
    }

    private boolean deferOrReject(LocalStore.Command read, LocalStore.Recipient<? super LocalStore.Refused> replyTo) {
        if (!tryDefer(read, /* bytes= */ 0)) {
            replyTo.tell(new LocalStore.Refused(REASON));
        }
        return true;
    }

    private static StreamStore.IoFailed streamFailure() {
        return new StreamStore.IoFailed(FailureCause.RANGE_SUSPENDED, REASON);
    }

    /** Sends the rejection, and returns true for "intercepted". */
    private static <T> boolean reject(ActorRef<? super T> replyTo, T rejection) {
        replyTo.tell(rejection);
        return true;
    }

    /** Throws if the mutation's key lies in a suspended range. */
    void check(Mutation mutation) throws IOException {
        if (isSuspended(mutation)) {
            throw new IOException(REASON);
        }
    }

    private boolean isSuspended(Mutation mutation) {
        return !entries.isEmpty() && contains(mutation.keyspace(), mutation.key());
    }

    private boolean contains(String keyspace, Key key) {
        return entries.stream()
                .anyMatch(entry ->
                        entry.keyspace().equals(keyspace) && entry.ranges().contains(key.token()));
    }

    private boolean overlaps(KeyspaceRanges ranges) {
        return overlaps(ranges.keyspace(), ranges.ranges());
    }

    private boolean overlaps(String keyspace, List<TokenRange> ranges) {
        return entries.stream().anyMatch(entry -> entry.overlaps(keyspace, Coverage.of(ranges)));
    }

    /** Suspends the ranges of a command, and marks the streams with sealed files in a suspended range as stale. */
    private synchronized void suspend(Maintenance.Suspension command) {
        entries.addAll(command.ranges().stream()
                .map(ranges -> new Entry(command, ranges.keyspace(), Coverage.of(ranges.ranges()), State.RUNNING))
                .toList());
        sealedRanges.forEach((id, ranges) -> {
            if (overlaps(id.table().keyspace(), ranges)) {
                staleStreams.add(id);
            }
        });
    }

    /** Records the result of a command and sends the reply. After a failure, resends the deferred requests to the store. */
    @SuppressWarnings("ReferenceEquality") // Two equal commands complete separately.
    public synchronized void complete(Maintenance.Suspension command, Maintenance.Result result) {
        var state = result instanceof Maintenance.Done ? State.SUCCEEDED : State.FAILED;
        entries.replaceAll(entry -> entry.command() == command ? entry.withState(state) : entry);
        command.replyTo().tell(result);
        if (state == State.FAILED) {
            resendWaitingRequests();
        }
    }

    /**
     * Ends the suspension of the ranges whose command has succeeded, even where another command for them has failed, and
     * resends the deferred requests to the store.
     */
    private synchronized void resumeRanges() {
        var succeeded = entries.stream()
                .filter(entry -> entry.state() == State.SUCCEEDED)
                .collect(Collectors.toMap(Entry::keyspace, Entry::ranges, Coverage::union));
        entries.replaceAll(entry -> entry.subtractIfFailed(succeeded));
        entries.removeIf(
                entry -> entry.state() == State.SUCCEEDED || entry.ranges().isEmpty());
        resendWaitingRequests();
    }
}
