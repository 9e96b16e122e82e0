package io.ringsim.streaming;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.SessionRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apiguardian.api.API;

/**
 * A description of a message that a node has sent or received in a stream session, or of the session's outcome at that
 * node. It has no rows and no file content. Immutable.
 *
 * @param node the end of the session that reports the message
 * @param peer the other end
 * @param direction whether the node has sent or received the message; {@code SENT} for an outcome
 * @param plan the id of the stream plan, which is the same at both ends
 * @param session the index among the plan's sessions between the two nodes, from 0
 * @param tables the tables that the message concerns, each as {@code keyspace.table}; see {@link Type}
 * @param file the sequence number of the file within its table and session; present for a File, a Retry and a Received
 * @param bytes the size of the announced files of a Prepare, or of the file of a File; otherwise 0
 * @param failure why the session has failed; empty unless the type is {@link Type#SESSION_FAILED}
 * @param attempt the number of broken sessions with the same plan and index that this session succeeds
 */
@API(status = API.Status.EXPERIMENTAL)
public record SessionMessage(
        NodeId node,
        NodeId peer,
        Direction direction,
        String plan,
        int session,
        Type type,
        List<String> tables,
        OptionalInt file,
        long bytes,
        String failure,
        int attempt) {
    /** Creates the description for a session that succeeds no other. */
    public SessionMessage(
            NodeId node,
            NodeId peer,
            Direction direction,
            String plan,
            int session,
            Type type,
            List<String> tables,
            OptionalInt file,
            long bytes,
            String failure) {
        this(node, peer, direction, plan, session, type, tables, file, bytes, failure, /* attempt= */ 0);
    }

    /** The types of messages, and the two outcomes. The other stream protocols of Cassandra report their equivalents under the same names. */
    public enum Type {
        /** Announces the tables of which the sender will send files. There are none if it only requests ranges. */
        PREPARE,
        /** Starts a file of one table, or resumes it after a retry. */
        FILE,
        /** Asks for a file of one table again, because it arrived corrupt. */
        RETRY,
        /** Reports that the sender has finished all of its tasks. It names no table. */
        COMPLETE,
        /** Acknowledges that a file of one table is durable on its receiver. */
        RECEIVED,
        /** The session has succeeded at this end. Each end reports exactly one outcome, and nothing after it. */
        SESSION_COMPLETED,
        /** The session has failed at this end, or its node has stopped. */
        SESSION_FAILED
    }

    /** Creates the description with an unmodifiable copy of the list. */
    public SessionMessage {
        tables = List.copyOf(tables);
    }

    /** Describes a message, or returns empty if it has none of the {@linkplain Type types}. */
    static Optional<SessionMessage> of(SessionRecord.Id end, Direction direction, StreamMessage message) {
        return Body.of(message).map(body -> of(end, direction, body, /* failure= */ ""));
    }

    static SessionMessage ofOutcome(SessionRecord ended) {
        var type = ended.failure().isEmpty() ? Type.SESSION_COMPLETED : Type.SESSION_FAILED;
        var body = new Body(type, List.of(), OptionalInt.empty(), /* bytes= */ 0);
        return of(
                ended.id(),
                Direction.SENT,
                body,
                ended.failure().map(SessionRecord.Failure::reason).orElse(""));
    }

    private static SessionMessage of(SessionRecord.Id end, Direction direction, Body body, String failure) {
        var tables = body.tables().stream().map(TableId::toString).toList();
        return new SessionMessage(
                end.node(),
                end.peer(),
                direction,
                end.plan(),
                end.index(),
                body.type(),
                tables,
                body.file(),
                body.bytes(),
                failure,
                end.attempt());
    }

    /** The components that depend on the type of the message. */
    private record Body(Type type, List<TableId> tables, OptionalInt file, long bytes) {
        static Optional<Body> of(StreamMessage message) {
            return switch (message) {
                case StreamMessage.Announcement prepare -> {
                    var tables = prepare.summaries().stream()
                            .map(StreamMessage.Summary::table)
                            .toList();
                    long bytes = prepare.summaries().stream()
                            .mapToLong(StreamMessage.Summary::bytes)
                            .sum();
                    yield Optional.of(new Body(Type.PREPARE, tables, OptionalInt.empty(), bytes));
                }
                case StreamMessage.File file ->
                    ofFile(
                            Type.FILE,
                            file.table(),
                            file.sequence(),
                            file.header().bytes());
                case StreamMessage.Retry retry -> ofFile(Type.RETRY, retry.table(), retry.sequence(), /* bytes= */ 0);
                case StreamMessage.Received received ->
                    ofFile(Type.RECEIVED, received.table(), received.sequence(), /* bytes= */ 0);
                case StreamMessage.StreamFinished finished ->
                    ofFile(
                            finished.again() ? Type.RETRY : Type.RECEIVED,
                            finished.table(),
                            finished.sequence(),
                            /* bytes= */ 0);
                case StreamMessage.Complete _ ->
                    Optional.of(new Body(Type.COMPLETE, List.of(), OptionalInt.empty(), /* bytes= */ 0));
                default -> Optional.empty();
            };
        }

        private static Optional<Body> ofFile(Type type, TableId table, int sequence, long bytes) {
            return Optional.of(new Body(type, List.of(table), OptionalInt.of(sequence), bytes));
        }
    }

    /** Returns one line, such as {@code n1 sent FILE 0 [shop.orders] (512 bytes) to n4}. */
    @Override
    public String toString() {
        if (type == Type.SESSION_COMPLETED) {
            return node + " completed its session with " + peer;
        } else if (type == Type.SESSION_FAILED) {
            return node + " failed its session with " + peer + ": " + failure;
        }
        var text = type
                + (file.isPresent() ? " " + file.getAsInt() : "")
                + (tables.isEmpty() ? "" : " " + tables)
                + (bytes == 0 ? "" : " (" + bytes + " bytes)");
        return direction == Direction.SENT
                ? node + " sent " + text + " to " + peer
                : node + " received " + text + " from " + peer;
    }
}
