package io.ringsim.cli.run;

import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.scenario.log.RequestGroup;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.workload.RequestStats;

/** Formats the client requests of a run as text. */
final class ClientTable {

    private static final int STEPS_MAX = 4;

    private ClientTable() {}

    /** Returns the summary and a row for each group that differs from the total. */
    static String of(RunResult.ClientsRun clients) {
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
        return summary + table + omitted + "\n";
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
}
