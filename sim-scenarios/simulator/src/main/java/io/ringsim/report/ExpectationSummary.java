package io.ringsim.report;

import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.ExpectationRun;
import io.ringsim.metric.Bound;
import io.ringsim.verdict.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Condenses the expectations of a run for the overview in the terminal and in the HTML report. */
public final class ExpectationSummary {
    /** If more nodes than this have met the same expectation, they share one entry. */
    private static final int LISTED_NODES_MAX = 4;

    private ExpectationSummary() {}

    /**
     * Returns the entries of the overview. An expectation that many nodes have met, as with {@code node: all}, becomes
     * a single entry.
     */
    public static List<ExpectationRun> of(RunResult run) {
        var nodeNames = run.nodes().stream().map(node -> node.node().value()).collect(Collectors.toSet());
        var byClaim = Groups.groupBy(
                run.expectations().stream().distinct().toList(), expectation -> claimOf(expectation, nodeNames));

        var entries = new ArrayList<ExpectationRun>();
        for (var claim : byClaim.entrySet()) {
            List<ExpectationRun> group = claim.getValue();
            if (group.size() > LISTED_NODES_MAX) {
                String name = "each of " + group.size() + " nodes " + claim.getKey();
                entries.add(new ExpectationRun(
                        name, /* passed= */ true, /* detail= */ "", /* decided= */ Optional.empty()));
            } else {
                group.forEach(expectation -> entries.add(withDisplayText(expectation, run)));
            }
        }
        return entries;
    }

    /**
     * Returns the name of an expectation. If the expectation passed and its name starts with a node name, the node name
     * is removed, so that all nodes that met the expectation have the same claim.
     */
    private static String claimOf(ExpectationRun expectation, Set<String> nodeNames) {
        String[] words = expectation.name().split(" ", 2);
        return expectation.passed() && nodeNames.contains(words[0]) ? words[1] : expectation.name();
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
                expectation.missed());
    }
}
