package io.ringsim.storage;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;

/** The identifier of the files that one stream session receives for one table. These files become live atomically. */
public record ReceiveId(String plan, NodeId peer, int session, TableId table) implements Comparable<ReceiveId> {
    /** Returns whether these files belong to the given stream session. */
    public boolean belongsTo(String otherPlan, NodeId otherPeer, int otherSession) {
        return plan.equals(otherPlan) && peer.equals(otherPeer) && session == otherSession;
    }

    @Override
    public int compareTo(ReceiveId other) {
        int order = plan.compareTo(other.plan);
        order = order != 0 ? order : peer.compareTo(other.peer);
        order = order != 0 ? order : Integer.compare(session, other.session);
        return order != 0 ? order : table.compareTo(other.table);
    }
}
