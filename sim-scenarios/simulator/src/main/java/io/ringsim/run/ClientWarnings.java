package io.ringsim.run;

import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.Metric;
import io.ringsim.metric.Period;
import io.ringsim.process.ClientDatacenters;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.RingDesign;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import io.ringsim.workload.MeasuredRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** The warnings about the clients of a run: the data that their reads can have missed, and their assumed datacenters. */
final class ClientWarnings {
    private ClientWarnings() {}

    /** Counts the reads that can have missed data, and gives their share of the reads from the first to the last one. */
    static Optional<Warning> incompleteReads(Measurements run) {
        var sent = run.requests().stream().flatMap(List::stream).toList();
        var periods = new ArrayList<>(run.declared().periodsOf(MeasuredRequest::canMissData));
        sent.stream()
                .filter(MeasuredRequest::canMissData)
                .forEach(read -> periods.add(new Period(read.arrival(), read.ended())));
        var span = Period.spanOf(periods).orElse(null);
        if (span == null) {
            // The warning about unchecked errors already says that the network is not modelled.
            return run.declared()
                    .describeUncountedReads()
                    .filter(any -> run.declared().describeUnchecked().isEmpty())
                    .map(text -> Warning.of(WarningKind.INCOMPLETE_READS, text, "measure with a workload"));
        }

        var sentInSpan =
                sent.stream().filter(read -> span.contains(read.arrival())).toList();
        var requests = run.declared().inPeriods(List.of(span)).combineWith(sentInSpan);
        long count = MeasuredRequest.count(requests, MeasuredRequest::canMissData);
        long reads = MeasuredRequest.count(requests, request -> request.type().isRead());
        if (count == 0) {
            return Optional.empty();
        }
        var message = Amounts.count(count, "read") + " can have missed data: "
                + Metric.formatPercentage((double) count / reads) + " of the reads between "
                + Amounts.duration(span.from()) + " and " + Amounts.duration(span.until());
        var remedy = "repair or rebuild the replicas first, or read at a higher consistency level";
        return Optional.of(
                Warning.of(WarningKind.INCOMPLETE_READS, message, remedy).withSeverity((double) count));
    }

    /** Names the datacenters of the clients for which a scenario with several datacenters states none. */
    static Optional<Warning> assumedDatacenters(Scenario scenario, RingDesign design) {
        var datacenters = new TreeSet<String>();
        var gaps = new StringBuilder();
        for (var table : design.tables()) {
            if (!table.traffic().isIdle() && table.traffic().datacenter().isEmpty()) {
                datacenters.addAll(defaultDatacenters(design, table.id()));
            }
        }
        for (var workload : scenario.workloads()) {
            if (workload.datacenter().isEmpty()
                    && workload.policy().coordinators().isEmpty()) {
                var defaults = defaultDatacenters(design, workload.table());
                datacenters.addAll(defaults);
                if (workload.clients() < defaults.size()) {
                    var omitted = defaults.subList(workload.clients(), defaults.size());
                    gaps.append(", but " + workload.name() + " has too few clients for " + String.join(", ", omitted));
                }
            }
        }
        if (datacenters.isEmpty() || scenario.ring().datacenters().size() == 1) {
            return Optional.empty();
        }
        var message = "clients start in " + String.join(", ", datacenters)
                + (datacenters.size() == 1 ? "" : ", split evenly among those with replicas of their keyspace") + gaps;
        return Optional.of(
                Warning.of(WarningKind.ASSUMED_CLIENTS, message, "to change that, set dc on a table or workload"));
    }

    private static List<String> defaultDatacenters(RingDesign design, TableId table) {
        return ClientDatacenters.initial(design, table, Optional.empty(), /* usesLocalLevel= */ true)
                .parts();
    }
}
