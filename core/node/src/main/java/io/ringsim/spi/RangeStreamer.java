package io.ringsim.spi;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import java.util.List;
import java.util.Optional;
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
    sealed interface Command extends DeadLetterSuppression permits Stream, Cancel, Extension {}

    /**
     * Starts a stream plan. Fetches the transfers whose {@code to} is this node, and sends those whose {@code from} is
     * this node. Replies with a series of events that ends with {@link Finished}.
     *
     * @param plan the plan id; unique per node and generation
     * @param operation the stream operation, such as {@code Bootstrap} or {@code Unbootstrap}
     * @param snapshot the snapshot from which this node sends, instead of its live tables
     * @param tables the {@linkplain TableId#withoutIncarnation names} of the only tables that this node sends; empty for all
     */
    record Stream(
            String plan,
            String operation,
            List<Transfer> transfers,
            Optional<Snapshots.Stored> snapshot,
            List<TableId> tables,
            ActorRef<? super Event> replyTo)
            implements Command {
        /** Creates the command with immutable copies of the lists. */
        public Stream {
            transfers = List.copyOf(transfers);
            tables = List.copyOf(tables);
        }

        /** Creates a plan that streams all live tables. */
        public Stream(String plan, String operation, List<Transfer> transfers, ActorRef<? super Event> replyTo) {
            this(plan, operation, transfers, Optional.empty(), List.of(), replyTo);
        }
    }

    /** Fails all sessions of a plan. */
    record Cancel(String plan, String reason) implements Command {}

    /** A message specific to one streamer implementation, sent by its peers or by itself. */
    non-sealed interface Extension extends Command {}

    /** An immutable event about the progress or outcome of a stream plan. */
    @API(status = API.Status.EXPERIMENTAL)
    sealed interface Event permits Prepared, Progress, SessionEnded, Finished {
        /** {@return the id of the stream plan} */
        String plan();
    }

    /**
     * Both ends of a session have agreed on the files to transfer.
     *
     * @param peer the other end of the session
     * @param filesToSend the number of files that this node will send
     * @param bytesToSend the total size of the files to send
     * @param filesToReceive the number of files that this node will receive
     * @param bytesToReceive the total size of the files to receive
     */
    @API(status = API.Status.EXPERIMENTAL)
    record Prepared(
            String plan, NodeId peer, int filesToSend, long bytesToSend, int filesToReceive, long bytesToReceive)
            implements Event {}

    /**
     * The transfer of a file made progress.
     *
     * @param peer the other end of the session
     * @param direction whether this node sends or receives the file
     * @param bytes the bytes transferred so far
     * @param total the total bytes to transfer for this file
     */
    @API(status = API.Status.EXPERIMENTAL)
    record Progress(String plan, NodeId peer, Direction direction, String file, long bytes, long total)
            implements Event {}

    /** The direction of a file transfer, relative to the reporting node. */
    @API(status = API.Status.EXPERIMENTAL)
    enum Direction {
        /** The node sends the file. */
        SENT,
        /** The node receives the file. */
        RECEIVED
    }

    /** A session completed or failed. Sent once per session. */
    @API(status = API.Status.EXPERIMENTAL)
    record SessionEnded(String plan, SessionResult result) implements Event {}

    /** All sessions of a plan have ended. Sent once per plan. */
    @API(status = API.Status.EXPERIMENTAL)
    record Finished(String plan, List<SessionResult> sessions) implements Event {
        /** Creates the event with an immutable copy of the list. */
        public Finished {
            sessions = List.copyOf(sessions);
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
     * The result of a stream session. Immutable.
     *
     * @param peer the other end of the session
     * @param completed whether the session succeeded
     * @param failure the failure reason; empty if the session succeeded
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
