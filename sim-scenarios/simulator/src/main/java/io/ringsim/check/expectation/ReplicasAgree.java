package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.check.RingInvariants;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.verdict.Violation;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Expects every replica to hold the data of its token ranges at the end of the run, and all replicas to have the same
 * contents: the same live rows or, for size-only tables, whole copies of the initial bytes.
 */
public record ReplicasAgree() implements Expectation {

    static final ExpectationKind<ReplicasAgree> KIND = new ExpectationKind<>(
            ReplicasAgree.class,
            key("replicas_agree", ExpectationKind.TRUE).map(any -> new ReplicasAgree(), any -> true));

    @Override
    public Premise premise() {
        return Premise.NONE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var violations = Stream.of(
                        RingInvariants.replicasHoldTheirRanges(run.ring()),
                        RingInvariants.replicasAgree(run.ring()),
                        RingInvariants.bytesAreConserved(run.ring()))
                .flatMap(result -> result.violations().stream())
                .distinct()
                .toList();
        var detail = violations.stream().map(Violation::message).collect(Collectors.joining("; "));
        // A violation that has a location is the better evidence.
        var evidence = violations.stream()
                .min(Comparator.comparing(violation -> violation.location().isEmpty()));
        return new Finding("replicas agree", violations.isEmpty(), /* isOpen= */ true, detail).withEvidence(evidence);
    }
}
