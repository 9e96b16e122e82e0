package io.ringsim.trace;

import io.ringsim.input.BadInputException;
import io.ringsim.process.RingInspector;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.MembershipKind;

/** Validates the options {@code --wire} and {@code --round} of a {@link MessageTrace} against the run and the subjects. */
final class QueryValidation {
    private QueryValidation() {}

    /** Throws a {@link BadInputException} if the run cannot provide the packets or the gossip round of the query. */
    static void validate(MessageTrace.Query query, Scenario scenario, RingInspector ring, TraceFilter filter) {
        if (query.hasPackets() && !ring.network().serializes()) {
            throw BadInputException.in(
                    "--wire",
                    "a simulation of profile " + scenario.profile() + " does not serialize its messages",
                    "run the scenario with profile: \"0.6\", or omit --wire");
        }
        if (query.isRound()) {
            validateRound(query, scenario, filter);
        }
    }

    private static void validateRound(MessageTrace.Query query, Scenario scenario, TraceFilter filter) {
        if (scenario.membership() != MembershipKind.GOSSIP) {
            throw BadInputException.in(
                    "--round",
                    "this run uses the cluster layer, which has no Syn, Ack and Ack2",
                    "run the scenario with membership: gossip, or omit --round");
        }

        boolean namesOnlyNodes =
                !filter.hasTypes() && filter.key().isEmpty() && filter.session().isEmpty();
        if (query.includesRoutine() || !namesOnlyNodes) {
            throw BadInputException.in(
                    "--round",
                    "only nodes and --until can select a round",
                    "remove --all and any message type, key or session");
        }

        var nodes = filter.namedNodes();
        if (nodes.size() > 2 || nodes.stream().distinct().count() < nodes.size()) {
            throw BadInputException.in(
                    "--round",
                    "a round is between two different nodes, but the subjects are "
                            + String.join(" ", query.subjects()),
                    "name the sender of the Syn, and optionally another node as its receiver");
        }
    }
}
