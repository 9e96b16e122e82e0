package io.ringsim.sweep;

import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunResult;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.scenario.generate.NodeStage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The totals of one scenario over many seeds. Keeps only the first result of each failure. Not thread-safe. */
public final class SweepResult {
    private final Map<RunResult.Verdict, Long> outcomes = new EnumMap<>(RunResult.Verdict.class);
    private final Map<FailurePattern, Failures> failures = new LinkedHashMap<>();
    private final Map<String, RequestCounts> requests = new LinkedHashMap<>();
    private final Map<String, CheckCoverage> checks = new LinkedHashMap<>();
    private final Set<String> reachedProbes = new HashSet<>();
    private final Set<String> evaluatedAssertions = new HashSet<>();
    private boolean hasFaults;
    private int seeds;

    private record Failures(RunResult first, List<Long> seeds) {}

    /** Adds the run of the next seed, and returns this object. */
    public SweepResult add(RunResult run) {
        outcomes.merge(run.outcome(), 1L, Long::sum);
        if (run.outcome() != RunResult.Verdict.PASSED) {
            failures.computeIfAbsent(FailurePattern.of(run), any -> new Failures(run, new ArrayList<>()))
                    .seeds()
                    .add(run.seed());
        }
        run.invariants().forEach(check -> checks.merge(check.name(), CheckCoverage.of(check), CheckCoverage::plus));
        hasFaults |= !run.faults().isEmpty();
        reachedProbes.addAll(run.probes().keySet());
        evaluatedAssertions.addAll(run.assertions().keySet());
        run.clients()
                .map(RunResult.ClientsRun::requests)
                .orElse(List.of())
                .forEach(counts -> requests.merge(counts.kind(), counts, RequestCounts::plus));
        seeds++;
        return this;
    }

    public int seeds() {
        return seeds;
    }

    public long count(RunResult.Verdict outcome) {
        return outcomes.getOrDefault(outcome, 0L);
    }

    /** Returns the runs that did not pass, grouped by failure pattern, the largest group first. */
    public List<FailureGroup> failures() {
        return failures.values().stream()
                .map(group -> new FailureGroup(group.first(), group.seeds()))
                .sorted(Comparator.comparingInt(group -> -group.seeds().size()))
                .toList();
    }

    /** Returns the outcomes of each kind of client request, summed over all runs. Empty without a workload. */
    public List<RequestCounts> requests() {
        return List.copyOf(requests.values());
    }

    /** Returns the coverage of each check, in the order of reports. */
    public List<CheckCoverage> checks() {
        return List.copyOf(checks.values());
    }

    /** Returns the probes that no run reached, in order of declaration. The list is empty if no run had a fault. */
    public List<Probe> unreachedProbes() {
        return Stream.of(Probe.values())
                .filter(probe -> hasFaults && !reachedProbes.contains(probe.toString()))
                .toList();
    }

    /** Returns the assertions that no run evaluated, in order of declaration. */
    public List<Assertion> unevaluatedAssertions() {
        return Stream.of(Assertion.values())
                .filter(assertion -> !evaluatedAssertions.contains(assertion.toString()))
                .toList();
    }

    /**
     * Returns, for each {@linkplain NodeStage#actionNames action}, the stages in which no run applied it to a node. The
     * map is empty if no run had a fault.
     */
    public Map<String, List<NodeStage>> unreachedStagesByAction() {
        var unreached = new LinkedHashMap<String, List<NodeStage>>();
        for (var actionName : NodeStage.actionNames()) {
            unreached.put(
                    actionName,
                    Stream.of(NodeStage.values())
                            .filter(stage -> hasFaults && !reachedProbes.contains(stage.probeNameOf(actionName)))
                            .toList());
        }
        unreached.values().removeIf(List::isEmpty);
        return unreached;
    }
}
