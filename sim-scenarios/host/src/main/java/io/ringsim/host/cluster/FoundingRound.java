package io.ringsim.host.cluster;

import akka.actor.typed.ActorRef;
import io.ringsim.operation.Operation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Decides when a host without a ring proposes one, withdraws it, or leaves the founding to other hosts. */
final class FoundingRound {
    /** How long a proposer waits for the other founders. After that, other hosts may take the place of an absent one. */
    private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(10);

    private static final String LOST_DIRECTORY_HINT =
            ". If this host has lost its data directory, start the hosts that have the"
                    + " ring's data, and set ringsim.host.replace on this host";

    private final RingFounder founder;
    private final HeardHosts heardHosts;
    private final String self;
    private final Duration listensUntil;
    /** The senders of {@link #init} requests that await the outcome. */
    private final List<ActorRef<? super Operation.Outcome>> operators = new ArrayList<>();

    private Duration proposedAt;

    /**
     * The address of a host that was heard to belong to a ring. It proves that a ring exists, so it is kept even after
     * that host falls silent.
     */
    private Optional<String> witness = Optional.empty();

    /**
     * Starts the round.
     *
     * @param listeningTime how long the host proposes nothing, so that the hosts of an existing ring can greet it
     */
    FoundingRound(RingFounder founder, HeardHosts heardHosts, String self, Duration now, Duration listeningTime) {
        this.founder = founder;
        this.heardHosts = heardHosts;
        this.self = self;
        this.listensUntil = now.plus(listeningTime);
        this.proposedAt = now;
    }

    /**
     * Takes the steps of the founding that are possible now.
     *
     * @return why this host has not founded a ring yet, or empty if it has
     */
    Optional<String> advance(FoundingRule rule, Duration now) throws IOException {
        var proposedRing = founder.acceptedProposal().map(FoundingProposal::ring);
        if (proposedRing.isPresent() && hasPeerInRing(proposedRing.get())) {
            founder.settle(proposedRing.get());
            return Optional.empty();
        }

        updateWitness();
        var veto = findVeto();
        if (veto.isPresent()) {
            withdraw(veto.get());
            return veto;
        }
        if (now.minus(proposedAt).compareTo(PROPOSAL_TIMEOUT) > 0) {
            withdraw("not all hosts accepted the proposal in time; check that they run, and try again");
        }
        founder.processOffers(heardHosts.offers().values());
        if (founder.acceptedProposal().isEmpty()) {
            var offers = allOffers();
            var obstacle = rule.obstacle(offers);
            if (obstacle.isPresent()) {
                return Optional.of(obstacle.get() + LOST_DIRECTORY_HINT);
            } else if (now.compareTo(listensUntil) < 0 || !rule.proposer(offers).equals(Optional.of(self))) {
                return Optional.of("enough hosts have met, and are about to found the ring");
            }
            propose(rule.founders(offers), now);
        }
        if (founder.ring().isEmpty()) {
            return Optional.of(describePendingProposal());
        }
        reply(new Operation.Completed(List.of()));
        return Optional.empty();
    }

    private boolean hasPeerInRing(String ring) {
        return heardHosts.greetings().anyMatch(greeting -> greeting.ring().equals(ring));
    }

    private void updateWitness() {
        var hostWithRing = heardHosts
                .greetings()
                .filter(greeting -> greeting.hasMembers() || !greeting.ring().isEmpty())
                .findFirst();
        if (hostWithRing.isPresent()) {
            witness = Optional.of(hostWithRing.get().from());
        }
    }

    /** Returns why no ring may be founded, whatever the number of hosts. */
    private Optional<String> findVeto() {
        if (witness.isPresent()) {
            return Optional.of("the ring exists already: " + witness.get()
                    + " belongs to it, and this host joins once a host with data serves");
        }
        var refusal = heardHosts.refusal();
        if (refusal.isPresent()) {
            return refusal;
        }
        var replacingHost = heardHosts
                .greetings()
                .filter(greeting -> greeting.offer().isEmpty())
                .findFirst();
        return replacingHost.map(
                greeting -> greeting.from() + " is set to replace nodes, so the ring exists already; start"
                        + " the hosts that have its data. If the ring was never founded, unset ringsim.host.replace there");
    }

    /** Returns the offers of the hosts that have met, including this one, by address. */
    private SortedMap<String, FoundingOffer> allOffers() {
        var offers = heardHosts.offers();
        founder.offer().ifPresent(localOffer -> offers.put(self, localOffer));
        return offers;
    }

    private void propose(List<FoundingOffer> founders, Duration now) throws IOException {
        founder.propose(founders);
        proposedAt = now;
        founder.processOffers(heardHosts.offers().values());
    }

    private String describePendingProposal() {
        var proposal = founder.acceptedProposal().orElseThrow();
        var names = proposal.founders().stream().map(host -> host.name()).toList();
        return proposal.proposer().name() + " is founding the ring with " + String.join(", ", names)
                + ", and all of them must run";
    }

    /** Withdraws this host's own proposal, if it has one, and reports the failure to the waiting operators. */
    private void withdraw(String reason) throws IOException {
        founder.withdraw();
        reply(new Operation.Failed(reason, List.of()));
    }

    private void reply(Operation.Outcome outcome) {
        operators.forEach(operator -> operator.tell(outcome));
        operators.clear();
    }

    /** Returns how much longer the host waits for greetings before it may propose a ring; not positive afterwards. */
    Duration remainingListeningTime(Duration now) {
        return listensUntil.minus(now);
    }

    /**
     * Proposes a ring of all hosts that have met, at an operator's request. A refusal, or the founding of a ring
     * without other hosts, is reported at once. Otherwise a later call of {@link #advance} reports the outcome.
     */
    void init(ActorRef<? super Operation.Outcome> replyTo, Duration now) throws IOException {
        var founders = List.copyOf(allOffers().values());
        updateWitness();
        var refusal = findVeto();
        if (refusal.isEmpty()) {
            refusal = founder.acceptedProposal().isPresent()
                    ? Optional.of(describePendingProposal())
                    : FoundingRule.conflict(founders);
        }
        if (refusal.isPresent()) {
            replyTo.tell(new Operation.Refused(refusal.get()));
            return;
        }
        propose(founders, now);
        operators.add(replyTo);
        if (!founder.ring().isEmpty()) {
            reply(new Operation.Completed(List.of()));
        }
    }
}
