package io.ringsim.paxos;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A replica's Paxos state for one partition, or for one entry of the metadata log. [service/paxos/PaxosState]
 *
 * @param promised the highest promised ballot; lower ballots are rejected
 * @param accepted the most recently accepted proposal
 * @param committed the most recent proposal that was committed on this replica
 */
public record PaxosState<V>(
        Optional<Ballot> promised, Optional<Proposal<V>> accepted, Optional<Proposal<V>> committed) {
    /** Returns the state before the first promise. */
    public static <V> PaxosState<V> initial() {
        return new PaxosState<>(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * Returns true if the replica may promise the ballot or accept its proposal. Among ballots with the same timestamp
     * only the first is promised, because a later round's write must have a higher timestamp than the data that it
     * replaces.
     */
    public boolean allows(Ballot ballot) {
        if (promised.isEmpty()) {
            return true;
        }
        return promised.get().equals(ballot) || promised.get().micros() < ballot.micros();
    }

    public PaxosState<V> promise(Ballot ballot) {
        return new PaxosState<>(Optional.of(ballot), accepted, committed);
    }

    public PaxosState<V> accept(Proposal<V> proposal) {
        return new PaxosState<>(Optional.of(proposal.ballot()), Optional.of(proposal), committed);
    }

    public PaxosState<V> commit(Proposal<V> agreed) {
        return agreed.isLaterThan(committed) ? new PaxosState<>(promised, accepted, Optional.of(agreed)) : this;
    }

    /**
     * Returns this state after adopting that of a replica from which a range was streamed. The other's commit counts only as
     * an accepted proposal, because this replica may not have applied it.
     */
    public PaxosState<V> adopt(PaxosState<V> other) {
        var highestPromise =
                Stream.concat(promised.stream(), other.promised.stream()).max(Comparator.naturalOrder());
        var proposals = Stream.of(accepted, other.accepted, other.committed)
                .flatMap(Optional::stream)
                .toList();
        return new PaxosState<>(highestPromise, Proposal.latest(proposals), committed);
    }

    /**
     * Returns the accepted proposal if it is newer than the last commit. Such a proposal may already have been chosen.
     */
    public Optional<Proposal<V>> unfinished() {
        return accepted.filter(proposal -> proposal.isLaterThan(committed));
    }
}
