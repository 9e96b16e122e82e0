package io.ringsim.cli.run;

import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.metric.RequestGroup;
import io.ringsim.report.LoadTables;
import java.util.List;

/** Formats the client requests of a run as text. */
final class ClientTable {

    private static final int MAX_SHOWN_STEPS = 4;

    private ClientTable() {}

    /** Returns the total, and a row for each group that differs from the total. */
    static String of(RunResult.ClientsRun clients) {
        if (clients.total().count() == 0) {
            return "";
        }

        var steps = clients.groups().stream()
                .filter(group -> group.by().isPhase())
                .map(RequestGroup::name)
                .distinct()
                .toList();
        var shownGroups = clients.groups().stream()
                .filter(group -> isShown(group, clients, steps))
                .toList();
        var table = TextTable.of(
                LoadTables.clients(clients.total(), shownGroups).withoutColumns("Error rate", "Mean", "p99.9"));
        var omitted = steps.size() <= MAX_SHOWN_STEPS
                ? ""
                : "--format json has the phases of " + Amounts.count(steps.size() - MAX_SHOWN_STEPS, "more step")
                        + ".\n";
        return table + omitted + "\n";
    }

    /**
     * Returns whether a group gets a row. A workload, consistency level or datacenter that has all requests is hidden,
     * because its row would repeat the total. The requests before, during and after a step are shown only for the first
     * {@link #MAX_SHOWN_STEPS} steps.
     */
    private static boolean isShown(RequestGroup group, RunResult.ClientsRun clients, List<String> steps) {
        return switch (group.by()) {
            case TYPE, ERROR -> true;
            case WORKLOAD, LEVEL, DATACENTER ->
                group.stats().count() < clients.total().count();
            case BEFORE, DURING, AFTER -> steps.indexOf(group.name()) < MAX_SHOWN_STEPS;
        };
    }
}
