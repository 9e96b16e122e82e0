package io.ringsim.cli.run;

import io.ringsim.check.Check;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.scenario.log.RequestCounts;
import io.ringsim.scenario.log.RequestGroup;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.workload.RequestStats;
import java.util.ArrayList;
import java.util.List;

/** Formats the client requests of a run as text. */
final class ClientTable {

    private static final int STEPS_MAX = 4;

    private ClientTable() {}

    /**
     * Returns the summary and a row for each group that differs from the total. A warning follows if at least half of the
     * attempts of a kind failed and no check reports that.
     */
    static String of(RunResult.ClientsRun clients, List<RunResult.InvariantRun> checks) {
        var summary = clients.summary() + "\n\n";
        if (clients.total().count() == 0) {
            return summary;
        }
        var table = new TextTable("Clients", ">Requests", ">Failed", ">Retries", ">p50", ">p95", ">p99", ">Max");
        row(table, "all", clients.total());
        var steps = clients.groups().stream()
                .filter(group -> group.by().isPhase())
                .map(RequestGroup::name)
                .distinct()
                .toList();
        for (var group : clients.groups()) {
            boolean isShown = switch (group.by()) {
                case TYPE, ERROR -> true;
                case WORKLOAD, LEVEL, DATACENTER ->
                    group.stats().count() < clients.total().count();
                case BEFORE, DURING, AFTER -> steps.indexOf(group.name()) < STEPS_MAX;
            };
            if (isShown) {
                row(table, group.label(), group.stats());
            }
        }
        var omitted = steps.size() <= STEPS_MAX
                ? ""
                : "--format json has the phases of " + Amounts.count(steps.size() - STEPS_MAX, "more step") + ".\n";
        boolean isOutage = clients.requests().stream().anyMatch(counts -> 2 * counts.succeeded() <= counts.sent());
        boolean isReported = checks.stream()
                .anyMatch(check -> check.name().equals(Check.REQUESTS_SUCCEED.title())
                        && !check.violations().isEmpty());
        return summary + table + omitted + "\n" + (isOutage && !isReported ? warning(clients.requests()) : "");
    }

    private static void row(TextTable table, String label, RequestStats stats) {
        table.row(
                label,
                Amounts.count(stats.count()),
                Amounts.count(stats.failed()),
                Amounts.count(stats.retries()),
                Amounts.duration(stats.p50()),
                Amounts.duration(stats.p95()),
                Amounts.duration(stats.p99()),
                Amounts.duration(stats.max()));
    }

    private static String warning(List<RequestCounts> requests) {
        var all = requests.stream().reduce(RequestCounts::plus).orElseThrow();
        long failed = all.sent() - all.succeeded();
        long unhealthy = failed - all.overloaded() - all.contended();
        var causes = new ArrayList<String>();
        if (unhealthy > 0) {
            causes.add(
                    Amounts.count(unhealthy) + " because too few replicas were healthy or a node they used was faulty");
        }
        if (all.overloaded() > 0) {
            causes.add(Amounts.count(all.overloaded()) + " because a CPU, disk or link was too slow for the timeout");
        }
        if (all.contended() > 0) {
            causes.add(Amounts.count(all.contended()) + " because of Paxos contention");
        }
        return "Warning: " + Amounts.count(failed) + " of " + Amounts.count(all.sent(), "attempt") + " failed: "
                + String.join(", ", causes) + "\n\n";
    }
}
