package io.ringsim.spi;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import io.ringsim.data.TableId;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.Transfer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apiguardian.api.API;

/** The protocol for streaming token ranges between this node and other nodes. */
public interface RangeStreamer {
    /** The stream operation of a repair. */
    @API(status = API.Status.INTERNAL)
    String REPAIR = "Repair";

    /**
     * The stream operations for which Cassandra opens only one session with each peer. In Cassandra, only the class
     * {@code RangeStreamer} and the bulk loader pass {@code streaming_connections_per_host} to their {@code
     * StreamPlan}, so the setting does not affect these operations.
     */
    @API(status = API.Status.INTERNAL)
    List<String> WITH_ONE_CONNECTION = List.of("Unbootstrap", "Restore replica count", "Relocation", REPAIR);

    /** A message that a streamer accepts. */
    sealed interface Command extends DeadLetterSuppression
            permits Stream, Cancel, RingChanged, OperationOver, Repaired, Extension {}

    /**
     * Starts a stream plan. Fetches the transfers whose {@code to} is this node, and sends those whose {@code from} is
     * this node. Replies with a series of events that ends with {@link Finished}.
     *
     * @param plan the plan id; unique per node and generation
     * @param operation the stream operation, such as {@code Bootstrap} or {@code Unbootstrap}
     * @param snapshot the snapshot from which this node sends, instead of its live tables
     * @param tables the {@linkplain TableId#withoutIncarnation names} of the only tables that this node sends; empty for all
     * @param acceptsIncomplete whether this node fetches from a source that lacks data in the ranges, and records those
     *     as incomplete. Otherwise the session fails
     * @param ringVersion the version of the ring for which the transfers were planned. A broken session is replaced only
     *     while neither end knows a newer one, and never if this is empty
     */
    record Stream(
            String plan,
            String operation,
            List<Transfer> transfers,
            Optional<Snapshots.Stored> snapshot,
            List<TableId> tables,
            boolean acceptsIncomplete,
            OptionalInt ringVersion,
            ActorRef<? super Event> replyTo)
            implements Command {
        /** Creates the command with immutable copies of the lists. */
        public Stream {
            transfers = List.copyOf(transfers);
            tables = List.copyOf(tables);
        }

        /** Creates a plan whose sources must be complete. */
        public Stream(
                String plan,
                String operation,
                List<Transfer> transfers,
                Optional<Snapshots.Stored> snapshot,
                List<TableId> tables,
                ActorRef<? super Event> replyTo) {
            this(
                    plan,
                    operation,
                    transfers,
                    snapshot,
                    tables,
                    /* acceptsIncomplete= */ false,
                    OptionalInt.empty(),
                    replyTo);
        }

        /** Creates a plan that streams all live tables, whose sources must be complete. */
        public Stream(String plan, String operation, List<Transfer> transfers, ActorRef<? super Event> replyTo) {
            this(plan, operation, transfers, Optional.empty(), List.of(), replyTo);
        }

        /** Returns a copy with the given {@link #acceptsIncomplete}. */
        public Stream withAcceptsIncomplete(boolean accepts) {
            return new Stream(plan, operation, transfers, snapshot, tables, accepts, ringVersion, replyTo);
        }

        /** Returns a copy with the given {@link #ringVersion}. */
        public Stream withRingVersion(OptionalInt version) {
            return new Stream(plan, operation, transfers, snapshot, tables, acceptsIncomplete, version, replyTo);
        }
    }

    /** Fails all sessions of a plan. */
    record Cancel(String plan, String reason) implements Command {}

    /**
     * Reports that the natural replicas of a range have changed. The files that changes of older rings have left are deleted.
     *
     * @param changing the nodes that may yet complete a change, whose files remain
     */
    record RingChanged(int version, List<NodeId> changing) implements Command {}

    /** Reports that this node's operation has completed, or that an operator has cancelled it. Its kept files are deleted. */
    enum OperationOver implements Command {
        INSTANCE
    }

    /** Reports that ranges are repaired. The files that earlier repairs have left in them are deleted. */
    record Repaired(KeyspaceRanges ranges) implements Command {}

    /** A message specific to one streamer implementation, sent by its peers or by itself. */
    non-sealed interface Extension extends Command {}

    /** An immutable event about the progress or outcome of a stream plan. */
    @API(status = API.Status.EXPERIMENTAL)
    sealed interface Event permits SessionEvent, Finished {
        /** {@return the id of the stream plan} */
        String plan();
    }

    /** An event of one session. */
    @API(status = API.Status.EXPERIMENTAL)
    sealed interface SessionEvent extends Event permits Prepared, Progress, SessionEnded {
        /** {@return the record of the reporting end, at the time of the event} */
        SessionRecord session();

        @Override
        default String plan() {
            return session().id().plan();
        }

        /** {@return the other end of the session} */
        default NodeId peer() {
            return session().id().peer();
        }
    }

    /** Both ends of a session have agreed on the files to transfer, whose totals the record has. */
    @API(status = API.Status.EXPERIMENTAL)
    record Prepared(SessionRecord session) implements SessionEvent {}

    /**
     * The transfer of a file made progress.
     *
     * @param direction whether this node sends or receives the file
     */
    @API(status = API.Status.EXPERIMENTAL)
    record Progress(SessionRecord session, Direction direction, SessionRecord.File file) implements SessionEvent {}

    /** The direction of a file transfer, relative to the reporting node. */
    @API(status = API.Status.EXPERIMENTAL)
    enum Direction {
        /** The node sends the file. */
        SENT,
        /** The node receives the file. */
        RECEIVED
    }

    /**
     * A session completed or failed. Sent once per session.
     *
     * @param transfers the transfers that the session was to make; empty at the end that did not initiate it
     * @param missing the ranges that this end has recorded as incomplete, because the peer lacks data of a table in them;
     *     empty if the session failed
     */
    @API(status = API.Status.EXPERIMENTAL)
    record SessionEnded(SessionRecord session, List<Transfer> transfers, List<MissingData> missing)
            implements SessionEvent {
        /** Creates the event with immutable copies of the lists. */
        public SessionEnded {
            transfers = List.copyOf(transfers);
            missing = List.copyOf(missing);
        }

        /** Creates the event of a session without missing data. */
        public SessionEnded(SessionRecord session, List<Transfer> transfers) {
            this(session, transfers, List.of());
        }

        /** {@return the summary of the record, which the outcome of an operation lists} */
        public SessionResult result() {
            var failure = session.failure();
            return new SessionResult(
                    peer(),
                    failure.isEmpty(),
                    failure.map(SessionRecord.Failure::reason).orElse(""),
                    failure.map(SessionRecord.Failure::cause).orElse(FailureCause.NONE),
                    session.sent().durableFiles(),
                    session.received().durableFiles(),
                    session.sent().bytes(),
                    session.received().bytes(),
                    session.retries(),
                    session.received().retries(),
                    failure.isEmpty() ? transfers : List.of(),
                    failure.map(SessionRecord.Failure::atFault).orElse(List.of()));
        }
    }

    /**
     * All sessions of a plan have ended. Sent once per plan.
     *
     * @param sessions one result for a session and its successors: that of the one that completed, or else of the break
     * @param missing the {@linkplain SessionEnded#missing missing data} of all sessions
     */
    @API(status = API.Status.EXPERIMENTAL)
    record Finished(String plan, List<SessionResult> sessions, List<MissingData> missing) implements Event {
        /** Creates the event with immutable copies of the lists. */
        public Finished {
            sessions = List.copyOf(sessions);
            missing = List.copyOf(missing);
        }

        /** Creates the event of a plan without missing data. */
        public Finished(String plan, List<SessionResult> sessions) {
            this(plan, sessions, List.of());
        }

        /** {@return whether every session completed successfully} */
        @API(status = API.Status.INTERNAL)
        public boolean succeeded() {
            return sessions.stream().allMatch(SessionResult::completed);
        }
    }

    /** The cause of a session's failure, as the end that failed first has detected it. */
    @API(status = API.Status.EXPERIMENTAL)
    enum FailureCause {
        /** The session did not fail. */
        NONE,
        /** A file arrived corrupt, and no retry was left. */
        CORRUPT_TRANSFER,
        /** A stored file is corrupt. */
        CORRUPT_FILE,
        /** A disk is full. */
        NO_SPACE,
        /** The peer requested or sent ranges of which this node is not a replica. */
        NOT_A_REPLICA,
        /**
         * This node has regained a range of the session, and is still setting aside its outdated data of that range.
         */
        RANGE_SUSPENDED,
        /** The plan was cancelled. */
        CANCELLED,
        /** Any other cause, such as an exception. */
        OTHER,
        /** A disk rejects reads or writes, or does not respond. */
        DISK_ERROR,
        /** The connection was lost or silent, or the peer no longer has the session. */
        CONNECTION,
        /** The ends exchange keep-alives, but no data. */
        STALLED,
        /** An end is shutting down. */
        SHUTDOWN
    }

    /**
     * The summary of the final {@link SessionRecord} of one end. Immutable.
     *
     * @param peer the other end of the session
     * @param completed whether the session succeeded
     * @param failure the failure reason; empty if the session succeeded
     * @param filesSent the files that the peer has acknowledged as durable
     * @param filesReceived the files that have become durable on this node
     * @param bytesSent the content that this node has sent, including repeats and unfinished files
     * @param bytesReceived the content that this node has received, including repeats and unfinished files
     * @param retries the files that either end has sent again
     * @param retriesRequested those of the retries that this node has asked for
     * @param done the transfers that are complete and need not be repeated; all of them if the session succeeded
     * @param atFault the end that failed; both ends, the peer first, if the cause lies between them or could be at either;
     *     empty if the session succeeded
     */
    @API(status = API.Status.EXPERIMENTAL)
    record SessionResult(
            NodeId peer,
            boolean completed,
            String failure,
            FailureCause cause,
            int filesSent,
            int filesReceived,
            long bytesSent,
            long bytesReceived,
            int retries,
            int retriesRequested,
            List<Transfer> done,
            List<NodeId> atFault) {
        /** Creates the result with immutable copies of the lists. */
        public SessionResult {
            atFault = List.copyOf(atFault);
            done = List.copyOf(done);
        }
    }
}
