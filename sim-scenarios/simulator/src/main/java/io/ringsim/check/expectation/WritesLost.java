package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.data.Amounts;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.verdict.Violation;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.yaml.MappingSchema;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Expects the number of acknowledged writes that no replica has any more, for any reason, to be within bounds. */
public record WritesLost(Bounds bounds) implements Expectation {

    private static final KeyType<Bounds> BOUNDS = Bounds.orSingle(
                    KeyType.COUNT, Bounds::atMost, "use acknowledged_writes_lost: 0")
            .withSchema(MappingSchema.either("count", "bounds"))
            .checked((bounds, symbols) -> KeyType.require(
                    symbols.hasClients()
                            || !CqlStep.of(symbols.timeline()).isEmpty()
                            || symbols.timeline().stream().anyMatch(step -> step.action() instanceof ClientStep.Send),
                    "the scenario has no workload, so no write can be lost",
                    "add workload: {}, or remove the expectation"));
    static final ExpectationKind<WritesLost> KIND = new ExpectationKind<>(
            WritesLost.class, key("acknowledged_writes_lost", BOUNDS).map(WritesLost::new, WritesLost::bounds));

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
        var clients = run.clients();
        var lost = run.lostWrites();
        var finding = bounds.evaluate("acknowledged writes lost", lost.size());
        var unread = clients.stream()
                .flatMap(workload -> workload.history().unread().stream())
                .toList();
        var count = unread.isEmpty()
                ? finding.detail()
                : "the number is unknown, because the final read of " + Amounts.count(unread.size(), "key")
                        + " failed (first " + unread.get(0) + "); known to be lost: " + finding.detail();
        var detail = Stream.concat(Stream.of(count), lost.stream().limit(1).map(Violation::message))
                .collect(Collectors.joining("; "));
        boolean isKnown = unread.isEmpty() || bounds.max() == Long.MAX_VALUE;
        boolean isMet = finding.holds() && isKnown;
        // A loss is not the reason for a failure if there were too few, or if their number is unknown.
        boolean showsLoss = isMet || lost.size() > bounds.max();
        return new Finding(
                        finding.name(),
                        isMet,
                        finding.isOpen() && !clients.stream().allMatch(RunningWorkload::isDone),
                        detail)
                .about(showsLoss ? lost.stream().findFirst() : Optional.empty());
    }
}
