package io.ringsim.history;

import io.ringsim.ring.NodeId;
import io.ringsim.spi.SessionRecord;

/**
 * Identifies the stream sessions of one plan between the reporting node and one peer. Events do not distinguish the
 * parallel sessions of such a pair.
 */
public record SessionKey(String plan, NodeId node, NodeId peer) {
    static SessionKey of(SessionRecord.Id id) {
        return new SessionKey(id.plan(), id.node(), id.peer());
    }
}
