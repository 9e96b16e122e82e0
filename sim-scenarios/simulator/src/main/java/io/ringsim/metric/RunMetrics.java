package io.ringsim.metric;

import io.ringsim.check.expectation.RequestSelector;
import io.ringsim.hardware.NodeBacklog;
import io.ringsim.hardware.NodeResource;
import io.ringsim.history.RequestGroup;
import io.ringsim.history.RequestGroup.Dimension;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric.Unit;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Statement;
import io.ringsim.scenario.Step;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the named metrics of a run from its result. Tables, CSV, JSON, plots and comparisons all use these metrics. */
public final class RunMetrics {
    private static final String CLIENTS = "clients";

    private final Map<Metric, Double> values = new LinkedHashMap<>();

    private RunMetrics() {}

    /** Returns the metrics that have a value in this run, in the order of reports. An interrupted run has none. */
    public static Map<Metric, Double> of(RunResult run) {
        return of(run, label -> true);
    }

    /** Returns the metrics of one seed of a scenario. Random steps have no metrics, because each seed has other steps. */
    public static Map<Metric, Double> of(RunResult run, Scenario scenario) {
        var written = scenario.timeline().stream().map(Step::label).toList();
        return isRandom(scenario) ? of(run, written::contains) : of(run);
    }

    private static Map<Metric, Double> of(RunResult run, Predicate<String> isMeasuredStep) {
        var metrics = new RunMetrics();
        if (run.isPartial()) {
            return metrics.values;
        }
        metrics.addOperations(run);
        if (run.outcome() == RunResult.Verdict.PASSED) { // otherwise the end of the run may have cut a step short
            metrics.addDurations(
                    run.steps().stream().filter(step -> isMeasuredStep.test(step.label())),
                    step -> "step." + word(step.label()),
                    step -> step.ended().minus(step.started()));
        }
        metrics.addTotals(run);
        run.clients().filter(clients -> clients.total().count() > 0).ifPresent(clients -> {
            metrics.addRequests(CLIENTS, clients.total());
            clients.groups().stream()
                    .filter(group -> !group.by().isPhase() || isMeasuredStep.test(group.name()))
                    .forEach(metrics::addGroup);
        });
        run.resources().forEach(use -> metrics.addResource(use.resource(), use.peak(), use.mean(), use.saturated()));
        run.backlogs().forEach(size -> metrics.addBacklog(size.backlog(), size.peak(), size.end()));
        return metrics.values;
    }

    /** Returns the metrics that a run of the scenario can have, so that {@code --metric} is checked before anything runs. */
    public static List<Metric> possibleIn(Scenario scenario) {
        var metrics = new RunMetrics();
        var operations = isRandom(scenario)
                ? OperatorAction.NAMES.stream()
                : scenario.timeline().stream()
                        .map(Step::action)
                        .filter(action -> !(action instanceof Fault))
                        .map(action -> action.name().replace("rolling-", ""));
        metrics.addDurations(operations, name -> name, any -> Duration.ZERO);
        metrics.addDurations(scenario.timeline().stream(), step -> "step." + word(step.label()), any -> Duration.ZERO);
        metrics.addTotals(RunResult.undecided(scenario.name(), 0, "", Duration.ZERO, List.of()));
        if (!Statement.of(scenario.timeline()).isEmpty()
                || !scenario.workloads().isEmpty()) {
            var none = RequestStats.of(List.of(), any -> true);
            metrics.addRequests(CLIENTS, none);
            for (var by : Dimension.values()) {
                groupNames(scenario, by).forEach(name -> metrics.addGroup(new RequestGroup(by, name, none, List.of())));
            }
        }
        Stream.of(NodeResource.values()).forEach(resource -> metrics.addResource(resource, 0, 0, Duration.ZERO));
        if (scenario.hasBackgroundTraffic()) {
            metrics.addBacklog(NodeBacklog.COMPACTION_BACKLOG, 0, 0);
        }
        metrics.addBacklog(NodeBacklog.PENDING_HINTS, 0, 0);
        return List.copyOf(metrics.values.keySet());
    }

    private static Stream<String> groupNames(Scenario scenario, Dimension by) {
        if (by.isPhase()) {
            return scenario.timeline().stream().map(Step::label);
        }
        var datacenters = Stream.concat(
                scenario.ring().datacenters().stream().map(RingSpec.Datacenter::name),
                scenario.bootstraps().stream()
                        .map(bootstrap -> bootstrap.location().datacenter()));
        return RequestSelector.names(by, scenario, datacenters.toList());
    }

    private static boolean isRandom(Scenario scenario) {
        return scenario.ring().hosting().isFounding()
                || scenario.operations().isPresent()
                || scenario.faults().isPresent();
    }

    private void addOperations(RunResult run) {
        addDurations(
                run.operations().stream().filter(operation -> operation.outcome() == Expectation.Outcome.COMPLETED),
                RunResult.OperationRun::operation,
                operation -> operation.ended().minus(operation.started()));
    }

    /** Adds the mean duration of the items of each name. */
    private <T> void addDurations(Stream<T> items, Function<T, String> name, Function<T, Duration> duration) {
        items.collect(Collectors.groupingBy(
                        name, LinkedHashMap::new, Collectors.averagingDouble(item -> seconds(duration.apply(item)))))
                .forEach((prefix, mean) -> add(prefix + ".duration", Unit.SECONDS, mean));
    }

    private void addGroup(RequestGroup group) {
        if (group.by() == Dimension.ERROR) {
            return; // a mean over only the runs that have the error would mislead
        }
        String prefix = CLIENTS + "." + group.by().word() + "." + word(group.name());
        addRequests(prefix, group.stats());
        if (!group.by().isPhase()) {
            add(
                    prefix + ".outage",
                    Unit.SECONDS,
                    group.outages().stream()
                            .mapToDouble(outage -> seconds(outage.length()))
                            .sum());
        }
    }

    private void addRequests(String prefix, RequestStats stats) {
        add(prefix + ".requests", Unit.COUNT, (double) stats.count());
        add(prefix + ".failed", Unit.COUNT, (double) stats.failed());
        add(prefix + ".error_rate", Unit.PERCENT, 100 * stats.errorRate());
        add(prefix + ".availability", Unit.PERCENT, 100 - 100 * stats.errorRate());
        add(prefix + ".mean", Unit.MILLISECONDS, millis(stats.mean()));
        add(prefix + ".p50", Unit.MILLISECONDS, millis(stats.p50()));
        add(prefix + ".p95", Unit.MILLISECONDS, millis(stats.p95()));
        add(prefix + ".p99", Unit.MILLISECONDS, millis(stats.p99()));
        add(prefix + ".p999", Unit.MILLISECONDS, millis(stats.p999()));
        add(prefix + ".max", Unit.MILLISECONDS, millis(stats.max()));
    }

    private void addResource(NodeResource resource, double peak, double mean, Duration saturated) {
        String prefix = resource.name().toLowerCase(Locale.ROOT);
        add(prefix + ".peak", Unit.PERCENT, 100 * peak);
        add(prefix + ".mean", Unit.PERCENT, 100 * mean);
        add(prefix + ".saturated", Unit.SECONDS, seconds(saturated));
    }

    private void addBacklog(NodeBacklog backlog, long peak, long end) {
        String prefix = backlog.name().toLowerCase(Locale.ROOT);
        var unit = backlog == NodeBacklog.COMPACTION_BACKLOG ? Unit.BYTES : Unit.COUNT;
        add(prefix + ".peak", unit, (double) peak);
        add(prefix + ".end", unit, (double) end);
    }

    private void addTotals(RunResult run) {
        add(
                "streamed",
                Unit.BYTES,
                run.nodes().stream()
                        .mapToDouble(node -> (double) node.bytesIn())
                        .sum());
        add(
                "file_retries",
                Unit.COUNT,
                run.operations().stream()
                        .flatMap(operation -> operation.sessions().stream())
                        .mapToInt(RunResult.SessionRun::retries)
                        .sum());
        add("run_time", Unit.SECONDS, seconds(run.virtualTime()));
    }

    private void add(String name, Unit unit, double value) {
        values.put(metric(name, unit), value);
    }

    static Metric metric(String name, Unit unit) {
        boolean isGood = name.matches(".*\\.(availability|requests)");
        return new Metric(
                name, unit, isGood ? Metric.Direction.HIGHER_IS_BETTER : Metric.Direction.LOWER_IS_BETTER, name);
    }

    private static String word(String label) {
        return label.replace(", ", "-").replace(' ', '-');
    }

    private static double millis(Duration time) {
        return time.toNanos() / 1e6;
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }
}
