package io.ringsim.check.expectation;

import io.ringsim.data.TableId;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricQuery;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.MetricTable.Source;
import io.ringsim.metric.RequestGroup.Dimension;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.CustomMetric;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.setup.TableTraffic;
import io.ringsim.workload.Workload;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The metrics that the runs of a scenario can have, so that their names are checked before anything runs. */
public final class ScenarioMetrics {
    private static final String LATENCY_REMEDY =
            "measure a workload, such as workload: { rate: 20/s } on a table with rows:, or bound the utilization, with cpu.peak or disk_busy.peak";

    private ScenarioMetrics() {}

    /** Returns the metrics of a scenario, in the order of reports. Random steps have none, because they differ between seeds. */
    public static List<Metric> of(Scenario scenario) {
        var keyspaces = scenario.keyspaces().stream().map(KeyspaceSpec::name).toList();
        var datacenters = scenario.ring().datacenters().stream()
                .map(RingSpec.Datacenter::name)
                .toList();
        var subjects = subjects(
                scenario.timeline(),
                scenario.workloads(),
                KeyspaceSpec.trafficOf(scenario.keyspaces()),
                datacenters,
                keyspaces,
                scenario.locations().keySet());
        boolean hasClients = !subjects.groups().isEmpty();
        var table = CustomMetric.tableOf(scenario.metrics());
        return table.metricsOf(subjects).stream()
                .filter(metric -> hasClients || table.statisticOf(metric).isEmpty())
                .filter(metric -> table.find(metric.name()).stream()
                        .filter(MetricQuery::isLatency)
                        .allMatch(query -> RequestSelector.selectsSentRequests(
                                query.groups(), scenario.timeline(), scenario.workloads(), datacenters)))
                .toList();
    }

    /** Returns the metrics of one seed of a scenario, without those of its random steps. */
    public static Map<Metric, Double> valuesOf(RunResult run, Scenario scenario) {
        var values = run.metricValues();
        boolean hasRandomSteps =
                scenario.operations().isPresent() || scenario.faults().isPresent();
        if (hasRandomSteps || scenario.ring().hosting().isFounding()) {
            values.keySet().retainAll(new HashSet<>(of(scenario)));
        }
        return values;
    }

    /**
     * Returns a name that is one of the scenario's metrics. Call this after the timeline has been read.
     *
     * @throws io.ringsim.input.MalformedTextException otherwise
     */
    public static String require(String name, ScenarioSymbols symbols) {
        var queries = symbols.metrics().find(name);
        KeyType.require(
                symbols.hasClients() || queries.isEmpty() || !queries.get(0).isLatency(),
                name + " needs a workload, because only its requests have a latency",
                LATENCY_REMEDY);
        boolean hasClients = symbols.hasClients()
                || symbols.hasBackgroundTraffic()
                || !CqlStep.statementsOf(symbols.timeline()).isEmpty();
        KeyType.require(
                hasClients || queries.isEmpty() || queries.get(0).row().source() != Source.REQUESTS,
                "the scenario has no clients, so no request can be measured",
                "give a table reads: or writes:, add a workload, or use another metric");
        symbols.metrics().require(name, subjects(symbols));
        return name;
    }

    /**
     * Returns a query, unless it is a share of a disk whose capacity the scenario does not give, or the latency of
     * requests that no workload sends.
     *
     * @throws io.ringsim.input.MalformedTextException in those cases
     */
    public static MetricQuery requireMeasurable(MetricQuery query, ScenarioSymbols symbols) {
        // Without valid workloads, the scenario has an error already.
        if (query.isLatency() && !symbols.workloads().isEmpty()) {
            KeyType.require(
                    RequestSelector.selectsSentRequests(
                            query.groups(), symbols.timeline(), symbols.workloads(), symbols.datacenterNames()),
                    query.metric().name() + " selects only declared traffic, which has no latency",
                    LATENCY_REMEDY);
        }
        if (query.isOfDiskSpace() && query.metric().unit() == Metric.Unit.PERCENT) {
            symbols.locations().forEach((node, location) -> {
                boolean isCovered = query.subject().isEmpty() || query.subject().equals(node.value());
                KeyType.require(
                        !isCovered || symbols.hasDiskCapacity(node, location),
                        "a percentage of " + query.metric().name() + " needs the capacity of the disk of " + node,
                        "set model.disk.capacity, or use a size such as 500GiB");
            });
        }
        return query;
    }

    static MetricTable.Subjects subjects(ScenarioSymbols symbols) {
        return subjects(
                symbols.timeline(),
                symbols.workloads(),
                symbols.traffic(),
                symbols.datacenterNames(),
                symbols.keyspaceNames(),
                symbols.locations().keySet());
    }

    /**
     * Returns the steps, operations, nodes, keyspaces and request groups that metric names can refer to. All operations
     * are included, because a run can add random operations and repairs to those of the timeline.
     */
    private static MetricTable.Subjects subjects(
            List<Step> timeline,
            List<Workload> workloads,
            Map<TableId, TableTraffic> traffic,
            List<String> datacenters,
            List<String> keyspaces,
            Set<NodeId> nodes) {
        var steps = timeline.stream().map(Step::label).distinct().toList();
        var groups = new TreeMap<Dimension, List<String>>();
        boolean hasClients = !workloads.isEmpty()
                || !traffic.isEmpty()
                || !CqlStep.statementsOf(timeline).isEmpty();
        if (hasClients) {
            for (var dimension : RequestSelector.DIMENSIONS) {
                groups.put(
                        dimension,
                        dimension.isPhase()
                                ? steps
                                : RequestSelector.names(dimension, timeline, workloads, traffic, datacenters));
            }
        }
        var names = new TreeMap<Source, List<String>>();
        names.put(Source.STEPS, steps);
        names.put(Source.OPERATIONS, OperatorAction.NAMES);
        names.put(Source.NODES, nodes.stream().map(NodeId::value).toList());
        names.put(Source.KEYSPACES, keyspaces);
        return new MetricTable.Subjects(names, groups);
    }
}
