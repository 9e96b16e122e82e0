package io.ringsim.storage;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import java.util.Comparator;

/** The identifier of the files that one stream session receives for one table. These files become live atomically. */
public record ReceiveId(Session session, TableId table) implements Comparable<ReceiveId> {
    /**
     * A stream session, as the store of one end knows it.
     *
     * @param attempt the number of sessions that this one has replaced
     */
    public record Session(String plan, NodeId peer, int index, int attempt) implements Comparable<Session> {
        private static final Comparator<Session> ORDER = Comparator.comparing(Session::plan)
                .thenComparing(Session::peer)
                .thenComparingInt(Session::index)
                .thenComparingInt(Session::attempt);

        public Session(String plan, NodeId peer, int index) {
            this(plan, peer, index, /* attempt= */ 0);
        }

        /** Returns the session of which this one is an attempt. */
        Session first() {
            return new Session(plan, peer, index);
        }

        @Override
        public int compareTo(Session other) {
            return ORDER.compare(this, other);
        }
    }

    public NodeId peer() {
        return session.peer();
    }

    @Override
    public int compareTo(ReceiveId other) {
        int order = session.compareTo(other.session);
        return order != 0 ? order : table.compareTo(other.table);
    }
}
