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

    private static final String IF_LOST = ". If this host has lost its data directory, start the hosts that have the"
            + " ring's data, and set ringsim.host.replace on this host";

    private final RingFounder founder;
    private final HeardHosts heard;
    private final String self;
    private final Duration listensUntil;
    private final List<ActorRef<? super Operation.Outcome>> operators = new ArrayList<>();
    private Duration proposedAt;

    /** A host that belongs to a ring. This host remembers it, and founds no ring if that host falls silent. */
    private Optional<String> witness = Optional.empty();

    /**
     * Starts the round.
     *
     * @param listening how long the host proposes nothing, so that the hosts of an existing ring can greet it
     */
    FoundingRound(RingFounder founder, HeardHosts heard, String self, Duration now, Duration listening) {
        this.founder = founder;
        this.heard = heard;
        this.self = self;
        this.listensUntil = now.plus(listening);
        this.proposedAt = now;
    }

    /** Takes the steps that are possible now. Returns why the host founds no ring, or empty if it is a founder now. */
    Optional<String> advance(FoundingRule rule, Duration now) throws IOException {
        var founded = founder.accepted()
                .map(FoundingProposal::ring)
                .filter(ring ->
                        heard.greetings().anyMatch(greeting -> greeting.ring().equals(ring)));
        if (founded.isPresent()) {
            founder.settle(founded.get());
            return Optional.empty();
        }
        var veto = veto();
        if (veto.isPresent()) {
            withdraw(veto.get());
            return veto;
        }
        if (now.minus(proposedAt).compareTo(PROPOSAL_TIMEOUT) > 0) {
            withdraw("not all hosts accepted the proposal in time; check that they run, and try again");
        }
        founder.meet(heard.offers().values());
        if (founder.accepted().isEmpty()) {
            var met = met();
            var obstacle = rule.obstacle(met);
            if (obstacle.isPresent()) {
                return Optional.of(obstacle.get() + IF_LOST);
            } else if (now.compareTo(listensUntil) < 0 || !rule.proposer(met).equals(Optional.of(self))) {
                return Optional.of("enough hosts have met, and are about to found the ring");
            }
            propose(rule.founders(met), now);
        }
        if (founder.ring().isEmpty()) {
            return Optional.of(pending());
        }
        reply(new Operation.Completed(List.of()));
        return Optional.empty();
    }

    /** Returns why no ring may be founded, whatever the number of hosts. */
    private Optional<String> veto() {
        witness = heard.greetings()
                .filter(greeting -> greeting.hasMembers() || !greeting.ring().isEmpty())
                .map(HostGreeting::from)
                .findFirst()
                .or(() -> witness);
        return witness.map(host -> "the ring exists already: " + host
                        + " belongs to it, and this host joins once a host with data serves")
                .or(heard::refusal)
                .or(() -> heard.greetings()
                        .filter(greeting -> greeting.offer().isEmpty())
                        .map(
                                greeting ->
                                        greeting.from() + " is set to replace nodes, so the ring exists already; start"
                                                + " the hosts that have its data. If the ring was never founded, unset ringsim.host.replace there")
                        .findFirst());
    }

    private SortedMap<String, FoundingOffer> met() {
        var met = heard.offers();
        founder.offer().ifPresent(localOffer -> met.put(self, localOffer));
        return met;
    }

    private void propose(List<FoundingOffer> founders, Duration now) throws IOException {
        founder.propose(founders);
        proposedAt = now;
        founder.meet(heard.offers().values());
    }

    private String pending() {
        var proposal = founder.accepted().orElseThrow();
        var names = proposal.founders().stream().map(host -> host.name()).toList();
        return proposal.proposer().name() + " is founding the ring with " + String.join(", ", names)
                + ", and all of them must run";
    }

    private void withdraw(String reason) throws IOException {
        founder.withdraw();
        reply(new Operation.Failed(reason, List.of()));
    }

    private void reply(Operation.Outcome outcome) {
        operators.forEach(operator -> operator.tell(outcome));
        operators.clear();
    }

    /** Returns how much longer the host waits for greetings before it may propose a ring; not positive afterwards. */
    Duration listensFor(Duration now) {
        return listensUntil.minus(now);
    }

    /** Proposes a ring of all hosts that have met, at an operator's request. {@link #advance} sends the outcome. */
    void init(ActorRef<? super Operation.Outcome> replyTo, Duration now) throws IOException {
        var founders = List.copyOf(met().values());
        var refusal =
                veto().or(() -> founder.accepted().map(held -> pending())).or(() -> FoundingRule.conflict(founders));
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
