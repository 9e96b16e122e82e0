package io.ringsim.file;

import io.ringsim.data.Amounts;
import io.ringsim.input.SourceSpan;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Start;
import io.ringsim.setup.MembershipKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of a timeline that need all its steps, or other sections of the scenario. */
final class TimelineChecks {
    private final ScenarioSymbols symbols;

    /** The entries of the timeline, by the position of their item. */
    private final Map<SourceSpan, List<Step>> entries;

    TimelineChecks(ScenarioSymbols symbols, Map<SourceSpan, List<Step>> entries) {
        this.symbols = symbols;
        this.entries = entries;
    }

    /** Reports an error for each step that waits for a state that no other step causes. */
    void checkPreconditions(List<Step> timeline) {
        checkNewHosts();
        for (var item : entries.entrySet()) {
            Step step = item.getValue().get(0);
            if (startsFounder(step)) {
                continue;
            }
            var remedy = step.action() instanceof CqlStep
                    ? "correct the table name, or add a step with do: create"
                    : "correct the node name, or add the missing step";
            problem(step, timeline).ifPresent(problem -> symbols.problems().error(item.getKey(), problem, remedy));
        }
    }

    private boolean startsFounder(Step step) {
        return step.action() instanceof Start start
                && symbols.ring().hosting().isFounding()
                && symbols.isMember(start.node());
    }

    /** Reports the nodes that share a new host but do not join with it. A host starts once, with one configuration. */
    private void checkNewHosts() {
        var processes = symbols.processes();
        var latestJoins = new HashMap<List<NodeId>, Step>();
        Step previous = null;
        for (var entry : entries.entrySet()) {
            for (var step : entry.getValue()) {
                if (addsNode(step)) {
                    var host = processes.sharedWith(step.node().orElseThrow());
                    var previousJoin = latestJoins.put(host, step);
                    if (previousJoin != null && !joinTogether(previousJoin, step, previousJoin.equals(previous))) {
                        reportSeparateJoin(entry.getKey(), host);
                    }
                }
                previous = step;
            }
        }
    }

    private void reportSeparateJoin(SourceSpan place, List<NodeId> host) {
        var problem = "the nodes " + host + " share a host, so they must join together and alike";
        var remedy = "add them in one bootstrap step with count: " + host.size()
                + ", or use with: previous; or give this node a higher number";
        symbols.problems().error(place, problem, remedy);
    }

    private static boolean addsNode(Step step) {
        return step.action() instanceof OperatorAction.Bootstrap
                || (step.action() instanceof OperatorAction.Replace replace && !replace.isSameNode());
    }

    private static boolean joinTogether(Step first, Step second, boolean areAdjacent) {
        boolean startTogether = second.start() instanceof Step.Relative relative
                ? areAdjacent && relative.equals(new Step.With(Step.PREVIOUS, Duration.ZERO, Optional.empty()))
                : second.start().equals(first.start());
        if (first.action() instanceof OperatorAction.Bootstrap bootstrap
                && second.action() instanceof OperatorAction.Bootstrap other) {
            return startTogether
                    && bootstrap.numTokens() == other.numTokens()
                    && bootstrap.streams() == other.streams();
        }
        return startTogether && first.action().name().equals(second.action().name());
    }

    /**
     * Reports the faults that can have no effect under the membership. A message of another model of membership is only
     * a warning, because the lock file of a scenario with several profiles has one profile and all steps.
     *
     * @param isOnlyProfile whether the membership is that of every run of the scenario
     */
    void checkNeeds(MembershipKind membership, boolean isOnlyProfile) {
        entries.forEach((place, steps) -> {
            if (!(steps.get(0).action() instanceof Fault fault)) {
                return;
            }
            var need = fault.unmetNeed(membership).orElse(null);
            if (need == null) {
                return;
            }
            var problem = fault.name() + " can have no effect with membership " + membership + ": " + need.reason();
            if (!need.dependsOnProfile(membership)) {
                symbols.problems().error(place, problem, need.remedy());
            } else if (isOnlyProfile) {
                symbols.problems().warning(place, problem, need.remedy());
            }
        });
    }

    /** Warns about each item whose time is later than the limit of virtual time. */
    void checkTimes(Duration limit) {
        entries.forEach((place, steps) -> {
            boolean isTooLate = steps.stream()
                    .anyMatch(step ->
                            step.start() instanceof Step.At at && at.time().compareTo(limit) > 0);
            if (isTooLate) {
                var problem =
                        "the run ends at its limit of " + Amounts.duration(limit) + " before it reaches this step";
                symbols.problems().warning(place, problem, "use an earlier time, or raise limits.virtual");
            }
        });
    }

    private static Optional<String> problem(Step step, List<Step> timeline) {
        // A step on several nodes is valid if it can affect one of them.
        var parts = step.name().isEmpty()
                ? Stream.of(step)
                : timeline.stream().filter(other -> other.name().equals(step.name()));
        boolean hasNoEffect =
                parts.allMatch(part -> part.action().problem(timeline).isPresent());
        return step.start()
                .guard()
                .flatMap(condition -> condition.problem(timeline))
                .or(() -> step.action().problem(timeline).filter(any -> hasNoEffect));
    }
}
