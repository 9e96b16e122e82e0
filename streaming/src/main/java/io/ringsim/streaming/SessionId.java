package io.ringsim.streaming;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringsim.ring.NodeId;
import io.ringsim.spi.SessionRecord;
import io.ringsim.storage.ReceiveId;

/**
 * The id of a stream session, which is the same at both ends.
 *
 * @param plan the id of the stream plan, unique among all plans that the initiator ever creates
 * @param index the zero-based index among the plan's sessions with the same peer
 * @param attempt the number of broken sessions that this one succeeds
 */
public record SessionId(String plan, NodeId initiator, int index, int attempt) {
    public SessionId(String plan, NodeId initiator, int index) {
        this(plan, initiator, index, /* attempt= */ 0);
    }

    public static SessionId of(SessionRecord.Id end) {
        return new SessionId(end.plan(), end.initiator(), end.index(), end.attempt());
    }

    /** Rejects a corrupted id when it is read, because a reply that repeats the id could not be serialized. */
    public SessionId {
        if (!UTF_8.newEncoder().canEncode(plan + " " + initiator)) {
            throw new IllegalArgumentException("a session id contains malformed Unicode");
        }
    }

    /** Returns the id of one end of this session. */
    public SessionRecord.Id endAt(NodeId node, NodeId peer) {
        return new SessionRecord.Id(plan, initiator, index, node, peer, attempt);
    }

    SessionId withAttempt(int other) {
        return new SessionId(plan, initiator, index, other);
    }

    /** Returns the id under which a node's store receives the files of the peer. */
    ReceiveId.Session receivingFrom(NodeId peer) {
        return new ReceiveId.Session(plan, peer, index, attempt);
    }

    /** Returns the id under which a node's store holds the SSTables that this session sends to the peer. */
    public String selectionFor(NodeId peer) {
        return this + " with " + peer;
    }

    @Override
    public String toString() {
        return plan + " of " + initiator + " idx:" + index + (attempt == 0 ? "" : " attempt " + (attempt + 1));
    }
}
