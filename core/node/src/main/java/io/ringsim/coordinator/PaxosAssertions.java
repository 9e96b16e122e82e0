package io.ringsim.coordinator;

import io.ringsim.coordinator.StorageMessage.Accepted;
import io.ringsim.coordinator.StorageMessage.Committed;
import io.ringsim.coordinator.StorageMessage.Promised;
import io.ringsim.data.Mutation;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.PaxosState;
import io.ringsim.paxos.Proposal;
import io.ringsim.probe.Assertion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Records the responses to a {@link PaxosCoordinator}, and asserts that they justify each of its steps. */
final class PaxosAssertions {
    private final PaxosCoordinator.Setup setup;
    private final Supplier<Coordinator.RingSnapshot> ring;
    private final ExpectedReplicas.Level level;
    private final List<Replicas.Answered> responses = new ArrayList<>();
    private long knownEpoch;

    /** The newest proposals in the promises of this round. */
    private Optional<Proposal<Mutation>> accepted = Optional.empty();

    private Optional<Proposal<Mutation>> committed = Optional.empty();

    /** The last ballots that have reached each step. */
    private Optional<Ballot> read = Optional.empty();

    private Optional<Ballot> proposed = Optional.empty();
    private Optional<Ballot> chosen = Optional.empty();

    PaxosAssertions(PaxosCoordinator.Setup setup, Supplier<Coordinator.RingSnapshot> ring) {
        this.setup = setup;
        this.ring = ring;
        var location = setup.plans().ring().view().location(setup.replicas().self());
        this.level = new ExpectedReplicas.Level(setup.plans().paxos().level(), location.datacenter());
    }

    void onPrepare() {
        responses.clear();
    }

    void onResponse(Replicas.Answered answered) {
        responses.add(answered);
        knownEpoch = setup.replicas().epoch();
    }

    void onPromised(Collection<PaxosState<Mutation>> states) {
        Comparator<Proposal<Mutation>> byBallot = Comparator.comparing(Proposal::ballot);
        accepted = states.stream().flatMap(state -> state.accepted().stream()).max(byBallot);
        committed = states.stream().flatMap(state -> state.committed().stream()).max(byBallot);
        chosen = committed.map(Proposal::ballot);
    }

    void onRead(Ballot ballot) {
        requirePromises(ballot);
        committed.ifPresent(last -> requireCommit(Assertion.QUORUM_HAS_PREVIOUS_COMMIT, level, last.ballot()));
        read = Optional.of(ballot);
    }

    /** A proposal that does not follow a read of its round may only repeat the newest value. */
    void onPropose(Proposal<Mutation> proposal) {
        var ballot = proposal.ballot();
        var key = setup.query().key();
        requirePromises(ballot);
        boolean isNewBallot = proposed.isEmpty() || proposed.get().compareTo(ballot) < 0;
        Assertion.ONE_PROPOSAL_PER_BALLOT.require(isNewBallot, "%s is used again for %s", ballot, key);
        proposed = Optional.of(ballot);
        var unfinished = accepted.filter(newest -> newest.value().isPresent() && newest.isLaterThan(committed));
        boolean isFree = unfinished.isEmpty() && read.equals(proposed);
        boolean isRepeated = unfinished.or(() -> committed).map(Proposal::value).equals(Optional.of(proposal.value()));
        Assertion.UNFINISHED_PROPOSAL_FIRST.require(isFree || isRepeated, "%s has a wrong value for %s", ballot, key);
    }

    void requireChosen(Ballot ballot) {
        if (!chosen.equals(Optional.of(ballot))) {
            requireQuorum(
                    Assertion.DECISION_NEEDS_A_QUORUM,
                    level,
                    response -> response instanceof Accepted vote
                            && vote.granted()
                            && vote.ballot().equals(ballot));
            chosen = Optional.of(ballot);
        }
    }

    void onDecided(boolean isApplied) {
        if (!isApplied) {
            requireChosen(read.orElseThrow());
        } else {
            requireCommit(Assertion.APPLIED_NEEDS_A_QUORUM, ring.get().promisedCommit(level), proposed.orElseThrow());
        }
    }

    private void requirePromises(Ballot ballot) {
        requireQuorum(
                Assertion.PROMISES_COME_FIRST,
                level,
                response -> response instanceof Promised vote
                        && vote.granted()
                        && vote.ballot().equals(ballot));
    }

    private void requireCommit(Assertion rule, ExpectedReplicas.Level needed, Ballot ballot) {
        requireQuorum(
                rule,
                needed,
                response -> response instanceof Promised vote
                        ? vote.state().committed().map(Proposal::ballot).equals(Optional.of(ballot))
                        : response.equals(new Committed(setup.id(), ballot)));
    }

    private void requireQuorum(
            Assertion rule, ExpectedReplicas.Level needed, Predicate<StorageMessage.Response> counts) {
        var voters = responses.stream()
                .filter(response -> counts.test(response.answer()))
                .map(Replicas.Answered::replica);
        new ExpectedReplicas(ring.get(), setup.query().table(), setup.query().key())
                .require(rule, needed, false, knownEpoch, voters.toList());
    }
}
