package io.ringsim.trace;

import io.ringsim.intercept.Verb;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;
import io.ringsim.trace.TraceFilter.Sent;
import java.util.List;

/**
 * Follows a Syn to its Ack and Ack2. Gossip messages have no request ID, but a gossiper replies as soon as a message
 * arrives, so the reply is the next message of its type in the opposite direction.
 */
final class GossipRound {
    private static final List<Verb> VERBS_IN_ORDER =
            List.of(Verb.GOSSIP_DIGEST_SYN, Verb.GOSSIP_DIGEST_ACK, Verb.GOSSIP_DIGEST_ACK2);

    private Sent lastMessage;
    private int lastVerbIndex;
    private boolean awaitsReply;

    GossipRound(Sent syn) {
        this.lastMessage = syn;
    }

    /**
     * Records a delivery. Once the round's last message has arrived, its reply is expected. If another message of the same
     * type then arrives on the same route, the receiver has not replied to this round, and no reply is expected any more.
     */
    @SuppressWarnings("ReferenceEquality")
    void onDelivered(NodeId from, NodeId to, WireMessage message) {
        boolean isSameDirection =
                lastMessage.from().equals(from) && lastMessage.to().equals(to);
        if (isSameDirection && VERBS_IN_ORDER.get(lastVerbIndex).matches(message)) {
            awaitsReply = message == lastMessage.message() && lastVerbIndex + 1 < VERBS_IN_ORDER.size();
        }
    }

    boolean awaitsReply() {
        return awaitsReply;
    }

    /** Returns whether a message is the next one of this round, and if so advances the round. */
    boolean tryAdvance(Sent sent) {
        boolean isOppositeDirection =
                sent.from().equals(lastMessage.to()) && sent.to().equals(lastMessage.from());
        boolean isReply = awaitsReply
                && isOppositeDirection
                && VERBS_IN_ORDER.get(lastVerbIndex + 1).matches(sent.message());
        if (isReply) {
            lastMessage = sent;
            lastVerbIndex++;
            awaitsReply = false;
        }
        return isReply;
    }
}
