package io.ringsim.run;

import io.ringsim.check.expectation.MetricThreshold;
import io.ringsim.file.PluginChecks;
import io.ringsim.history.PhaseRun;
import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Bound;
import io.ringsim.metric.Measurements;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.CustomStrategy;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.scenario.Expectation;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the statistics of a run for its {@link RunResult}. {@link RunVerdict} adds the results of the checks. */
final class ResultCollector {
    private final RunParts parts;
    private final RunningRing ring;

    ResultCollector(RunParts parts) {
        this.parts = parts;
        this.ring = parts.ring;
    }

    /** Returns a result with the statistics that are available even if the nodes cannot be queried any more. */
    RunResult collect(RunResult.Verdict verdict) {
        return RunResult.of(parts.scenario().name(), ring.seed(), verdict)
                .withProfile(Optional.of(parts.scenario().profile().toString()))
                .withMembership(Optional.of(parts.scenario().membership().toString()))
                .withVirtualTime(ring.now())
                .withEvents(ring.simulation().trace().events())
                .withTraceHash(String.format("%016x", ring.simulation().trace().hash()))
                .withOperations(parts.log.concludeOperations(
                        ring.now(), parts.operations::isExpected, new FailureOrigins(parts)::explain))
                .withNetwork(networkCounters())
                .withFaults(parts.log.faults().results())
                .withSteps(parts.timeline.stepRuns())
                .withLoad(ring.traffic().loadRatio())
                .withResources(parts.log.load().resources())
                .withBacklogs(parts.log.load().backlogs())
                .withTokenAllocation(parts.initialRing.isBalanced() ? Optional.of("balanced") : Optional.empty())
                .withProbes(parts.probes.counts())
                .withAssertions(parts.assertions.counts())
                .withDeviations(parts.log.deviations())
                .withWarnings(warnings(verdict));
    }

    private List<Warning> warnings(RunResult.Verdict verdict) {
        var warnings = new ArrayList<>(parts.log.operationLog().conclude());
        warnings.removeIf(warning -> warning.kind() == WarningKind.MISSING_DATA
                && holdsAllRanges()
                && warning.nodes().stream().allMatch(this::wasRepairedLast));
        for (var node : ring.nodes()) {
            if (ring.isMemberWithEmptyDisk(node.id())) {
                var message = node.id() + " has restarted with an empty disk, and stays down because it cannot rejoin";
                var remedy = "add the step { do: replace, dead: " + node.id() + " }";
                warnings.add(Warning.of(WarningKind.EMPTY_DISK, message, remedy, node.id()));
            }
            if (node.isRunning() && node.isPresent() && ring.damageOf(node).isPresent()) {
                var message =
                        node + " ends with a corrupt or incomplete table, and answers no read of the affected ranges";
                warnings.add(Warning.of(
                        WarningKind.CORRUPT_TABLE, message, "repair all its ranges, or replace it", node.id()));
            }
        }
        for (var idle : PluginChecks.findIdlePlugins(parts.scenario())) {
            warnings.add(Warning.of(WarningKind.IDLE_PLUGIN, idle.what(), idle.remedy())
                    .withSubject(idle.key()));
        }
        if (verdict == RunResult.Verdict.FAILED && ring.operations().stream().anyMatch(TrackedOperation::movesRanges)) {
            ring.keyspaces().forEach(keyspace -> brokenPlacementRule(keyspace).ifPresent(warnings::add));
        }
        brokenStreamPolicyRule().ifPresent(warnings::add);
        return warnings;
    }

    /** Returns whether no replica lacks data at the end. A repair also completes if all replicas lack it. */
    private boolean holdsAllRanges() {
        var result = parts.invariants.currentResults().get(Check.RANGES_ARE_HELD.title());
        return result != null
                && result.status() == CheckResult.Status.PASSED
                && result.tolerated().isEmpty();
    }

    /** Returns whether a full repair of the node has followed all reports of missing data, and none has accepted a loss. */
    private boolean wasRepairedLast(NodeId node) {
        var reports = ring.operations().stream()
                .filter(operation -> operation.outcome().orElse(null) instanceof Operation.Completed completed
                        && completed.missing().stream()
                                .anyMatch(data -> data.replica().equals(node)))
                .toList();
        return ring.operations().stream()
                .filter(repair -> repair.node().equals(node) && repair.hasRepaired())
                .anyMatch(repair -> reports.stream()
                        .allMatch(report -> !report.hasRequestType(Repair.class)
                                && report.endedAt().orElseThrow().compareTo(repair.startedAt()) <= 0));
    }

    /** Reports the first session that a stream policy has failed, other than by giving up on a damaged file. */
    private Optional<Warning> brokenStreamPolicyRule() {
        return ring.streams().ends().stream()
                .flatMap(end -> end.policyFailure().stream())
                .filter(failure -> failure.cause() != FailureCause.CORRUPT_TRANSFER)
                .findFirst()
                .map(failure -> Warning.of(
                                WarningKind.BROKEN_PLUGIN_RULE, failure.reason(), "change the plug-in or its options")
                        .withSubject(Violation.shapeOf(failure.reason())));
    }

    /** Checks a replication strategy plug-in on the initial ring, with and without each member. */
    private Optional<Warning> brokenPlacementRule(Keyspace keyspace) {
        if (!(keyspace.replication() instanceof CustomStrategy plugin)) {
            return Optional.empty();
        }
        var members = ring.design().ring();
        var message = "the plug-in " + plugin.name()
                + " breaks the rule that only a joining node gains ranges, and only a leaving node loses them";
        return members.nodes().stream()
                .filter(node -> ReplicaChange.between(members.without(node), members, plugin).stream()
                        .anyMatch(change -> !List.of(node).containsAll(change.gaining())))
                .findFirst()
                .map(node -> Warning.of(WarningKind.BROKEN_PLUGIN_RULE, message, "change its method replicas")
                        .withSubject(plugin.name()));
    }

    /** Returns the statistics of the requests, or empty if the run had no traffic, workload or statement. */
    Optional<RunResult.ClientsRun> clientsRun(List<RequestCounts> counts) {
        var workloads = parts.history.workloads();
        if (parts.traffic.requests().isEmpty()
                && workloads.isEmpty()
                && parts.statements.measuredRequests().isEmpty()) {
            return Optional.empty();
        }
        var workloadRequests = workloads.stream().flatMap(workload -> workload.requests().stream());
        var requests = Stream.concat(workloadRequests, parts.statements.measuredRequests().stream())
                .toList();
        return Optional.of(
                RunResult.ClientsRun.of(requests, parts.traffic.requests(), parts.timeline.stepRuns(), counts));
    }

    /**
     * Returns the value of each metric, by column name. If the run was cut short, omits the metrics that include
     * running steps.
     */
    private static Map<String, Double> metricValues(RunResult result, Measurements measurements) {
        // The duration of a step that was cut short would make a failed run look fast.
        boolean isCutShort = result.earlyEnd().isPresent()
                || result.operations().stream()
                        .anyMatch(operation -> operation.outcome() == Expectation.Outcome.UNFINISHED);
        var table = measurements.table();
        var metrics = new LinkedHashMap<String, Double>();
        table.values(measurements).forEach((metric, value) -> {
            if (!isCutShort || !table.includesRunningSteps(metric)) {
                metrics.put(metric.column(), value);
            }
        });
        return metrics;
    }

    /** Takes the final measurements, passes them to the listener, and returns a copy of the result with their metrics. */
    RunResult withMetrics(RunResult result) {
        var measurements = parts.takeMeasurements();
        parts.listener.onMeasurements(measurements);
        var table = measurements.table();
        var metrics = metricValues(result, measurements);

        var warnings = new ArrayList<>(result.warnings());
        warnings.addAll(parts.sampler.repairWarnings());
        warnings.addAll(parts.traffic.warnings());
        ClientWarnings.incompleteReads(measurements).ifPresent(warnings::add);
        ClientWarnings.assumedDatacenters(parts.scenario(), ring.design()).ifPresent(warnings::add);
        var bounds = new ArrayList<Bound>();
        for (var expectation : parts.scenario().expect()) {
            if (expectation instanceof MetricThreshold threshold) {
                bounds.add(threshold.bound(table));
                threshold.application(measurements).ifPresent(parts.listener::onEvent);
                threshold.uncertaintyWarning(parts.checker).ifPresent(warnings::add);
            }
        }

        return result.withMetrics(metrics)
                .withWarnings(warnings)
                .withPluginMetrics(table.plugins())
                .withFullestDisk(parts.sampler.disks().fullestDiskUse())
                .withPhases(phases(measurements))
                .withBounds(bounds)
                .withWorstMinute(worstMinute(measurements))
                .withRisk(parts.sampler.underReplication())
                .withOverloads(parts.log.load().overloads());
    }

    private static Optional<PhaseRun.WorstMinute> worstMinute(Measurements measurements) {
        return measurements
                .worstMinute()
                .map(minute -> new PhaseRun.WorstMinute(
                        minute.from(),
                        measurements.declared().inPeriods(List.of(minute)).stats()));
    }

    private List<PhaseRun> phases(Measurements measurements) {
        var phases = new ArrayList<PhaseRun>();
        measurements.phases().forEach((phase, period) -> {
            var disk = parts.sampler.disks().selectDisk(gauge -> gauge.peak(List.of(period)));
            phases.add(PhaseRun.of(phase, period, measurements, parts.log.load(), disk));
        });
        return phases;
    }

    private SortedMap<String, Long> networkCounters() {
        var counters = new TreeMap<String, Long>();
        ring.network().traffic().total().forEach((kind, amount) -> {
            counters.put("messages." + kind, amount.messages());
            counters.put("bytes." + kind, amount.bytes());
        });
        return counters;
    }

    /** Returns the current state of all nodes. */
    List<RunResult.NodeRun> nodes() {
        var bytesReceived = new HashMap<NodeId, Long>();
        var bytesSent = new HashMap<NodeId, Long>();
        for (var session : parts.log.limits().sessions()) {
            bytesReceived.merge(session.node(), session.bytesReceived(), Long::sum);
            bytesSent.merge(session.node(), session.bytesSent(), Long::sum);
        }
        var members = parts.checker.members();
        var ownedShares = members.map(tokenRing -> NodeSampler.ownership(tokenRing, ring.keyspaces()))
                .orElseGet(TreeMap::new);
        return ring.nodes().stream()
                .map(node -> new RunResult.NodeRun(
                        node.id(),
                        node.location(),
                        members.filter(tokenRing -> tokenRing.isMember(node.id()))
                                .map(tokenRing -> tokenRing.tokensOf(node.id()))
                                .orElse(List.of()),
                        node.mode().toString(),
                        node.isRunning(),
                        node.disk().bytes(),
                        bytesReceived.getOrDefault(node.id(), 0L),
                        bytesSent.getOrDefault(node.id(), 0L),
                        ownedShares.getOrDefault(node.id(), 0.0)))
                .toList();
    }
}
