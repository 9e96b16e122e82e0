package io.ringsim.report;

import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.ExpectationRun;
import io.ringsim.metric.Bound;
import io.ringsim.scenario.Expectation.NodeClaim;
import io.ringsim.verdict.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Condenses the expectations of a run for the overview in the terminal and in the HTML report. */
public final class ExpectationSummary {
    /** If more nodes than this have met the same expectation, they share one entry. */
    private static final int LISTED_NODES_MAX = 4;

    private ExpectationSummary() {}

    /**
     * Returns the entries of the overview. An expectation that many nodes have met, as with {@code node: all}, becomes
     * a single entry. The failed invariants that the run's headline does not name follow the expectations.
     */
    public static List<ExpectationRun> of(RunResult run) {
        var byClaim = Groups.groupBy(
                run.expectations().stream().distinct().toList(),
                expectation -> metClaim(expectation).orElse(expectation.name()));

        var entries = new ArrayList<ExpectationRun>();
        for (var claim : byClaim.entrySet()) {
            List<ExpectationRun> group = claim.getValue();
            if (group.size() > LISTED_NODES_MAX
                    && group.stream()
                            .allMatch(expectation -> metClaim(expectation).isPresent())) {
                String name = "each of " + group.size() + " nodes " + claim.getKey();
                entries.add(ExpectationRun.of(name, /* passed= */ true, /* detail= */ ""));
            } else {
                group.forEach(expectation -> entries.add(withDisplayText(expectation, run)));
            }
        }
        for (var check : run.invariants()) {
            if (check.failsRun() && !run.failedCheck().equals(Optional.of(check))) {
                entries.add(ExpectationRun.of(
                        check.name(),
                        /* passed= */ false,
                        check.findings().get(0).headline()));
            }
        }
        return entries;
    }

    /** Returns the claim without its node, or empty unless the expectation is about one node and has passed. */
    private static Optional<String> metClaim(ExpectationRun expectation) {
        return expectation.claim().filter(any -> expectation.passed()).map(NodeClaim::text);
    }

    /**
     * Returns a copy that has the title of the expectation's bound as its name, and the headline of its violation as
     * its detail. Without a bound or a violation, the original text stays.
     */
    private static ExpectationRun withDisplayText(ExpectationRun expectation, RunResult run) {
        return new ExpectationRun(
                run.boundOf(expectation).map(Bound::title).orElse(expectation.name()),
                expectation.status(),
                expectation.passed(),
                expectation.evidence().map(Violation::headline).orElse(expectation.detail()),
                expectation.decided(),
                expectation.evidence(),
                expectation.missed(),
                expectation.claim());
    }
}
