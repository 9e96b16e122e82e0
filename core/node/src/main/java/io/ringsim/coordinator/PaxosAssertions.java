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
    private final Supplier<RingSnapshot> ring;
    private final ExpectedReplicas.Level level;
    private final List<Replicas.Answered> responses = new ArrayList<>();
    /** The node's epoch when the last response arrived. */
    private long knownEpoch;

    /** The newest accepted proposal and the newest committed proposal that the promises of this round reported. */
    private Optional<Proposal<Mutation>> accepted = Optional.empty();

    private Optional<Proposal<Mutation>> committed = Optional.empty();

    /** The last ballot under which the rows were read, the last that was proposed, and the last known to be chosen. */
    private Optional<Ballot> readBallot = Optional.empty();

    private Optional<Ballot> proposedBallot = Optional.empty();
    private Optional<Ballot> chosenBallot = Optional.empty();

    PaxosAssertions(PaxosCoordinator.Setup setup, Supplier<RingSnapshot> ring) {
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
        chosenBallot = committed.map(Proposal::ballot);
    }

    void onRead(Ballot ballot) {
        requirePromises(ballot);
        committed.ifPresent(last -> requireCommit(Assertion.QUORUM_HAS_PREVIOUS_COMMIT, level, last.ballot()));
        readBallot = Optional.of(ballot);
    }

    /**
     * Asserts that a proposal has a quorum of promises, a new ballot and a permitted value. The coordinator may propose
     * a value of its own only if it has read the rows under the same ballot and no earlier proposal is unfinished.
     * Otherwise it must repeat the newest value that the promises reported.
     */
    void onPropose(Proposal<Mutation> proposal) {
        var ballot = proposal.ballot();
        var key = setup.query().key();
        requirePromises(ballot);
        boolean isNewBallot = proposedBallot.isEmpty() || proposedBallot.get().compareTo(ballot) < 0;
        Assertion.ONE_PROPOSAL_PER_BALLOT.require(isNewBallot, "%s is used again for %s", ballot, key);
        proposedBallot = Optional.of(ballot);
        var unfinished = accepted.filter(newest -> newest.value().isPresent() && newest.isLaterThan(committed));
        boolean mayChooseValue = unfinished.isEmpty() && readBallot.equals(proposedBallot);
        boolean isRepeated = unfinished.or(() -> committed).map(Proposal::value).equals(Optional.of(proposal.value()));
        Assertion.UNFINISHED_PROPOSAL_FIRST.require(
                mayChooseValue || isRepeated, "%s has a wrong value for %s", ballot, key);
    }

    void requireChosen(Ballot ballot) {
        if (!chosenBallot.equals(Optional.of(ballot))) {
            requireQuorum(Assertion.DECISION_NEEDS_A_QUORUM, level, response -> isAcceptance(response, ballot));
            chosenBallot = Optional.of(ballot);
        }
    }

    void onDecided(boolean isApplied) {
        if (!isApplied) {
            requireChosen(readBallot.orElseThrow());
        } else {
            requireCommit(
                    Assertion.APPLIED_NEEDS_A_QUORUM, ring.get().promisedCommit(level), proposedBallot.orElseThrow());
        }
    }

    private void requirePromises(Ballot ballot) {
        requireQuorum(Assertion.PROMISES_COME_FIRST, level, response -> isPromise(response, ballot));
    }

    private void requireCommit(Assertion rule, ExpectedReplicas.Level requiredLevel, Ballot ballot) {
        requireQuorum(rule, requiredLevel, response -> confirmsCommit(response, ballot));
    }

    private static boolean isPromise(StorageMessage.Response response, Ballot ballot) {
        return response instanceof Promised vote
                && vote.granted()
                && vote.ballot().equals(ballot);
    }

    private static boolean isAcceptance(StorageMessage.Response response, Ballot ballot) {
        return response instanceof Accepted vote
                && vote.granted()
                && vote.ballot().equals(ballot);
    }

    /** A replica confirms a commit by acknowledging it, or by reporting it in a promise. */
    private boolean confirmsCommit(StorageMessage.Response response, Ballot ballot) {
        if (response instanceof Promised vote) {
            return vote.state().committed().map(Proposal::ballot).equals(Optional.of(ballot));
        }
        return response instanceof Committed committed
                && committed.id() == setup.id()
                && committed.ballot().equals(ballot);
    }

    private void requireQuorum(
            Assertion rule, ExpectedReplicas.Level requiredLevel, Predicate<StorageMessage.Response> isVote) {
        var voters = responses.stream()
                .filter(response -> isVote.test(response.answer()))
                .map(Replicas.Answered::replica);
        new ExpectedReplicas(ring.get(), setup.query().table(), setup.query().key())
                .require(rule, requiredLevel, ExpectedReplicas.Access.WRITE, knownEpoch, voters.toList());
    }
}
