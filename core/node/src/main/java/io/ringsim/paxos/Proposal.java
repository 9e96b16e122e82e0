package io.ringsim.paxos;

import java.util.List;
import java.util.Optional;

/**
 * The value that a Paxos round proposes.
 *
 * @param value the update, or empty for a round that only reads; an empty proposal goes through the same phases
 */
public record Proposal<V>(Ballot ballot, Optional<V> value) {

    /** Returns the proposal with the highest ballot, or empty if there is none. */
    public static <V> Optional<Proposal<V>> latest(List<Proposal<V>> proposals) {
        return proposals.stream().reduce((a, b) -> b.isLaterThan(Optional.of(a)) ? b : a);
    }

    /** Returns whether this proposal has a higher ballot than the other one, or there is no other one. */
    public boolean isLaterThan(Optional<Proposal<V>> other) {
        return other.isEmpty() || ballot.compareTo(other.get().ballot()) > 0;
    }
}
