package io.ringsim.sweep;

import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.probe.Probe;
import io.ringsim.scenario.Expectation;
import io.ringsim.workload.Percentiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The totals of one scenario over many seeds. Keeps a few numbers per run, not the run's result. Not thread-safe. */
public final class SweepResult {
    private final Map<RunResult.Verdict, Long> outcomes = new EnumMap<>(RunResult.Verdict.class);
    private final Map<FailurePattern, Failures> failures = new LinkedHashMap<>();
    private final Map<String, RequestCounts> requests = new LinkedHashMap<>();
    private final Map<String, CheckCoverage> checks = new LinkedHashMap<>();
    private final Set<String> reached = new HashSet<>();
    private final Map<String, List<Long>> times = new LinkedHashMap<>();
    private final List<Long> streamed = new ArrayList<>();
    private final List<Long> retries = new ArrayList<>();
    private final List<Long> runTimes = new ArrayList<>();
    private boolean hasFaults;

    private record Failures(RunResult first, List<Long> seeds) {}

    /**
     * The distribution of one quantity across all runs.
     *
     * @param name the label, such as {@code bootstrap time}
     */
    public record Metric(String name, Unit unit, Percentiles<Long> percentiles) {}

    /** The unit of a metric. */
    public enum Unit {
        NANOSECONDS,
        BYTES,
        COUNT
    }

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
        reached.addAll(run.probes().keySet());
        addTimes(run, times);
        run.clients().ifPresent(clients -> {
            clients.requests().forEach(counts -> requests.merge(counts.kind(), counts, RequestCounts::plus));
            addTime(times, "write p99", clients.writes().p99());
            addTime(times, "read p99", clients.reads().p99());
        });
        streamed.add(run.nodes().stream().mapToLong(NodeRun::bytesIn).sum());
        retries.add(run.operations().stream()
                .flatMap(operation -> operation.sessions().stream())
                .mapToLong(RunResult.SessionRun::retries)
                .sum());
        runTimes.add(run.virtualTime().toNanos());
        return this;
    }

    public int seeds() {
        return runTimes.size();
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
    public List<Probe> unreached() {
        return Stream.of(Probe.values())
                .filter(probe -> hasFaults && !reached.contains(probe.toString()))
                .toList();
    }

    /**
     * Returns the distributions of durations, streamed bytes and retries. Each run contributes its 99th percentile to
     * the request latencies.
     */
    public List<Metric> metrics() {
        if (runTimes.isEmpty()) {
            return List.of();
        }
        var metrics = new ArrayList<Metric>();
        times.forEach((name, each) -> metrics.add(new Metric(name, Unit.NANOSECONDS, new Percentiles<>(each))));
        metrics.add(new Metric("run time", Unit.NANOSECONDS, new Percentiles<>(runTimes)));
        metrics.add(new Metric("streamed", Unit.BYTES, new Percentiles<>(streamed)));
        metrics.add(new Metric("file retries", Unit.COUNT, new Percentiles<>(retries)));
        return metrics;
    }

    private static void addTimes(RunResult run, Map<String, List<Long>> times) {
        for (var operation : run.operations()) {
            if (operation.outcome() == Expectation.Outcome.COMPLETED) {
                addTime(
                        times,
                        operation.operation() + " time",
                        operation.ended().minus(operation.started()));
            }
        }
    }

    private static void addTime(Map<String, List<Long>> times, String name, Duration time) {
        times.computeIfAbsent(name, any -> new ArrayList<>()).add(time.toNanos());
    }
}
