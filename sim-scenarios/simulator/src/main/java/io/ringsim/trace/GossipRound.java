package io.ringsim.trace;

import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.fault.Verb;
import io.ringsim.trace.TraceFilter.Sent;
import java.util.List;

/**
 * Follows a Syn to its Ack and Ack2. Gossip messages have no request ID, but a gossiper replies as soon as a message
 * arrives, so the reply is the next message of its type in the opposite direction.
 */
final class GossipRound {
    private static final List<Verb> ORDER =
            List.of(Verb.GOSSIP_DIGEST_SYN, Verb.GOSSIP_DIGEST_ACK, Verb.GOSSIP_DIGEST_ACK2);

    private Sent last;
    private int position;
    private boolean awaitsReply;

    GossipRound(Sent syn) {
        this.last = syn;
    }

    /** Records a delivery. If a later message of the same type arrives first, the receiver has ignored this round's. */
    @SuppressWarnings("ReferenceEquality")
    void delivered(NodeId from, NodeId to, WireMessage message) {
        if (last.from().equals(from)
                && last.to().equals(to)
                && ORDER.get(position).matches(message)) {
            awaitsReply = message == last.message() && position + 1 < ORDER.size();
        }
    }

    /** Returns whether a message is the next one of this round, and if so advances the round. */
    boolean accepts(Sent sent) {
        boolean isReply = awaitsReply
                && sent.from().equals(last.to())
                && sent.to().equals(last.from())
                && ORDER.get(position + 1).matches(sent.message());
        if (isReply) {
            last = sent;
            position++;
            awaitsReply = false;
        }
        return isReply;
    }
}
