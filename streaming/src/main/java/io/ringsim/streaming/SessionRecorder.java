package io.ringsim.streaming;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.SessionRecord;
import io.ringsim.spi.SessionRecord.Failure;
import io.ringsim.spi.SessionRecord.Side;
import io.ringsim.spi.SessionRecord.State;
import io.ringsim.storage.StreamStore;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamMessage.FileHeader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link SessionRecord} of one end of a session, and notifies the watcher of its messages. The first outcome is
 * final: after it, the record does not change and the watcher receives nothing.
 *
 * <p>Thread-safe. The session's streams record their content directly, because a message for each chunk would be slow.
 */
public final class SessionRecorder {
    private final SessionRecord.Id id;
    private final Consumer<SessionMessage> watcher;
    private Side sent = Side.EMPTY;
    private Side received = Side.EMPTY;
    private State state = State.INITIALIZED;
    private boolean isSelectingFiles;
    private Supplier<Optional<SessionTimeout>> nextTimeout = Optional::empty;
    private @Nullable SessionRecord finalRecord;
    private boolean isFailedByPolicy;
    private boolean hasTimedOut;
    private @Nullable Future<?> reservation;
    private boolean keepsFiles;

    /** The headers of the incoming files that are not durable, if the session keeps its files. */
    private final Map<Map.Entry<TableId, Integer>, FileHeader> unfinished = new LinkedHashMap<>();

    SessionRecorder(SessionId session, NodeId self, NodeId peer, Consumer<SessionMessage> watcher) {
        this.id = session.endAt(self, peer);
        this.watcher = watcher;
    }

    /** Returns the current record, or the final one. */
    public synchronized SessionRecord record() {
        return finalRecord != null ? finalRecord : newRecord(state, Optional.empty());
    }

    private SessionRecord newRecord(State newState, Optional<Failure> failure) {
        return new SessionRecord(id, newState, isSelectingFiles, sent, received, failure, keepsFiles);
    }

    /**
     * Returns the timeout that would end the session first if nothing more happened, or empty if none would. It
     * reads the state of the session's actor, so only a simulation may call it.
     */
    public synchronized Optional<SessionTimeout> nextTimeout() {
        return finalRecord != null ? Optional.empty() : nextTimeout.get();
    }

    /** Returns whether the node's {@link StreamPolicy} plug-in has failed this end, by its choice or by a broken rule. */
    public synchronized boolean isFailedByPolicy() {
        return isFailedByPolicy;
    }

    synchronized void markFailedByPolicy() {
        isFailedByPolicy = finalRecord == null;
    }

    /** Returns whether this end has failed because it waited too long, and no policy had paused the session. */
    public synchronized boolean hasTimedOut() {
        return hasTimedOut;
    }

    synchronized void markTimedOut() {
        hasTimedOut = true;
    }

    /** Returns whether this end has content that waits for the node's throughput limits. */
    public synchronized boolean isThrottled() {
        return reservation != null && !reservation.isDone();
    }

    synchronized void onReserved(Future<?> latest) {
        reservation = latest;
    }

    synchronized void markKeepingFiles() {
        keepsFiles = true;
    }

    synchronized void onReused(Direction direction, int sequence, ReusedFile reused) {
        update(direction, side -> Sides.withReused(side, sequence, reused));
        if (direction == Direction.RECEIVED) {
            unfinished.put(Map.entry(reused.file().table(), sequence), FileHeader.of(reused.file()));
        }
    }

    synchronized void onOutcome(Direction direction, TableId table, int sequence, SessionRecord.Outcome outcome) {
        update(direction, side -> Sides.withOutcome(side, table, sequence, outcome));
        if (direction == Direction.RECEIVED && outcome == SessionRecord.Outcome.DURABLE) {
            unfinished.remove(Map.entry(table, sequence));
        }
    }

    /** Removes and returns the incoming files that have started and are not durable. */
    synchronized List<StreamStore.Unfinished> takeUnfinished() {
        var files = new ArrayList<StreamStore.Unfinished>();
        unfinished.forEach(
                (file, header) -> files.add(new StreamStore.Unfinished(file.getValue(), header.toFile(file.getKey()))));
        unfinished.clear();
        return files;
    }

    synchronized void exposeTimeout(Supplier<SessionTimeout> timeout) {
        nextTimeout = () -> Optional.of(timeout.get()).filter(SessionTimeout::canExpire);
    }

    synchronized State state() {
        return state;
    }

    /** Moves to a state before the end. Returns false if the session is in that state already. */
    synchronized boolean enter(State next) {
        boolean isNew = next != state;
        state = next;
        return isNew;
    }

    synchronized void setSelectingFiles(boolean isSelecting) {
        isSelectingFiles = isSelecting;
    }

    /** Returns the files of one direction. Unlike {@link #record}, it follows a session that outlives its process. */
    synchronized Side side(Direction direction) {
        return direction == Direction.SENT ? sent : received;
    }

    /** Applies one of the changes of {@link Sides}. */
    synchronized void update(Direction direction, UnaryOperator<Side> change) {
        if (direction == Direction.SENT) {
            sent = change.apply(sent);
        } else {
            received = change.apply(received);
        }
    }

    /** Records a message that this end sends or receives. Returns false if it came too late for the final record. */
    synchronized boolean onMessage(Direction direction, StreamMessage message) {
        if (message instanceof Chunk chunk) {
            onContent(direction, chunk.table(), chunk.sequence(), chunk.offset(), chunk.length());
        } else if (message instanceof File file) {
            update(direction, side -> Sides.withAttempt(side, file));
            if (keepsFiles && direction == Direction.RECEIVED && !file.header().isEmpty()) {
                unfinished.put(Map.entry(file.table(), file.sequence()), file.header());
            }
        }
        boolean isOpen = finalRecord == null;
        if (isOpen) {
            SessionMessage.of(id, direction, message).ifPresent(watcher);
        }
        return isOpen;
    }

    /** Records content that has passed through the network or a data channel. */
    void onContent(Direction direction, TableId table, int sequence, long offset, long length) {
        update(direction, side -> Sides.withContent(side, table, sequence, offset, length));
    }

    /** Records content that has arrived in a simulation which ends before it can deliver the chunk. */
    public void onSimulatedArrival(long bytes) {
        update(Direction.RECEIVED, side -> Sides.plus(side, bytes, /* retries= */ 0));
    }

    /** Records the outcome, unless there is one already. */
    synchronized void end(Optional<Failure> failure) {
        if (finalRecord == null) {
            finalRecord = newRecord(failure.isEmpty() ? State.COMPLETE : State.FAILED, failure);
            nextTimeout = Optional::empty; // releases the state of the session's actor
            watcher.accept(SessionMessage.ofOutcome(finalRecord));
        }
    }

    /** Fails the session of a simulated process that was ended, and so cannot record the failure itself. */
    public void onProcessEnded() {
        end(Optional.of(new Failure(FailureCause.SHUTDOWN, id.node() + " stopped", List.of(id.node()))));
    }
}
