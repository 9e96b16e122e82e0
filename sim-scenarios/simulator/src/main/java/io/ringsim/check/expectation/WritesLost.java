package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.data.Amounts;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.verdict.Violation;
import io.ringsim.yaml.MappingSchema;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Expects the number of acknowledged writes that no replica has any more, for any reason, to be within bounds. */
public record WritesLost(Bounds bounds) implements Expectation {

    private static final KeyType<Bounds> BOUNDS = Bounds.mappingOrSingleValue(
                    KeyType.COUNT, Bounds::atMost, "use acknowledged_writes_lost: 0")
            .withSchema(MappingSchema.either("count", "bounds"))
            .withCheck((bounds, symbols) -> KeyType.require(
                    hasWrites(symbols),
                    "the scenario has no workload, so no write can be lost",
                    "add workload: {}, or remove the expectation"));
    static final ExpectationKind<WritesLost> KIND = new ExpectationKind<>(
            WritesLost.class, key("acknowledged_writes_lost", BOUNDS).map(WritesLost::new, WritesLost::bounds));

    private static boolean hasWrites(ScenarioSymbols symbols) {
        return symbols.hasClients()
                || !CqlStep.statementsOf(symbols.timeline()).isEmpty()
                || symbols.timeline().stream().anyMatch(step -> step.action() instanceof ClientStep.Request);
    }

    @Override
    public boolean allowsLostWrites() {
        return bounds.max() > 0;
    }

    @Override
    public Premise premise() {
        return bounds.min() == 0 ? Premise.NONE : Premise.TIMELINE;
    }

    @Override
    public boolean needsEveryRequest() {
        return true;
    }

    @Override
    public Finding evaluate(Observations run) {
        var lost = run.lostWrites();
        var finding = bounds.evaluate("acknowledged writes lost", lost.size());
        var unreadKeys = run.clients().stream()
                .flatMap(workload -> workload.history().unread().stream())
                .toList();
        var countDetail = unreadKeys.isEmpty()
                ? finding.detail()
                : "the number is unknown, because the final read of " + Amounts.count(unreadKeys.size(), "key")
                        + " failed (first " + unreadKeys.get(0) + "); known to be lost: " + finding.detail();
        var detail = Stream.concat(
                        Stream.concat(Stream.of(countDetail), run.unjudgedData().stream()),
                        lost.stream().limit(1).map(Violation::message))
                .collect(Collectors.joining("; "));
        boolean isKnown = unreadKeys.isEmpty() || bounds.max() == Long.MAX_VALUE;
        boolean isMet = finding.holds() && isKnown;
        // A lost write is no evidence if the expectation failed because too few were lost or their number is unknown.
        boolean showsLoss = isMet || lost.size() > bounds.max();
        boolean isOpen = finding.isOpen() && !(finding.holds() && run.hasEndedRequests());
        return new Finding(finding.name(), isMet, isOpen, detail)
                .withEvidence(showsLoss ? lost.stream().findFirst() : Optional.empty());
    }
}
