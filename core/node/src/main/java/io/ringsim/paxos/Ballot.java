package io.ringsim.paxos;

import io.ringsim.ring.NodeId;
import java.util.Comparator;

/**
 * A Paxos ballot. Ballots are unique and totally ordered. A coordinator starts a round with a ballot higher than any it
 * has seen.
 *
 * @param micros the write timestamp of the round, in microseconds
 * @param coordinator the node that started the round
 * @param request the request id, which distinguishes rounds that one coordinator starts in the same microsecond
 */
public record Ballot(long micros, NodeId coordinator, long request) implements Comparable<Ballot> {
    private static final Comparator<Ballot> ORDER = Comparator.comparingLong(Ballot::micros)
            .thenComparing(Ballot::coordinator)
            .thenComparingLong(Ballot::request);

    @Override
    public int compareTo(Ballot other) {
        return ORDER.compare(this, other);
    }

    /** Returns a copy of this ballot with the given timestamp. */
    public Ballot withMicros(long newMicros) {
        return new Ballot(newMicros, coordinator, request);
    }
}
