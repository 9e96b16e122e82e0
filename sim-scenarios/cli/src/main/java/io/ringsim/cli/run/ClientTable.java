package io.ringsim.cli.run;

import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.metric.RequestGroup;
import io.ringsim.report.LoadTables;

/** Formats the client requests of a run as text. */
final class ClientTable {

    private static final int STEPS_MAX = 4;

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
        var shown = clients.groups().stream()
                .filter(group -> switch (group.by()) {
                    case TYPE, ERROR -> true;
                    case WORKLOAD, LEVEL, DATACENTER ->
                        group.stats().count() < clients.total().count();
                    case BEFORE, DURING, AFTER -> steps.indexOf(group.name()) < STEPS_MAX;
                })
                .toList();
        var table = TextTable.of(LoadTables.clients(clients.total(), shown).without("Error rate", "Mean", "p99.9"));
        var omitted = steps.size() <= STEPS_MAX
                ? ""
                : "--format json has the phases of " + Amounts.count(steps.size() - STEPS_MAX, "more step") + ".\n";
        return table + omitted + "\n";
    }
}
