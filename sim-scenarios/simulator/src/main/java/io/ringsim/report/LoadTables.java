package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.history.ResourceUse;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric;
import io.ringsim.metric.RequestGroup;
import io.ringsim.report.Markup.Element;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The tables of client requests and of resource utilization, for the command and the report. */
public final class LoadTables {
    /**
     * The total or one group of requests.
     *
     * @param startsBlock whether the row is the first of a block. A block holds the groups of one dimension, such as all
     *     consistency levels, or the phases of one step.
     */
    public record ClientRow(String label, RequestStats stats, boolean startsBlock) {}

    private LoadTables() {}

    /** Returns a table with the total and the given groups. */
    public static DataTable<ClientRow> clients(RequestStats total, List<RequestGroup> groups) {
        var rows = new ArrayList<>(List.of(new ClientRow("all", total, /* startsBlock= */ false)));
        String previousBlock = "";
        for (var group : groups) {
            String block =
                    group.by().isPhase() ? "step " + group.name() : group.by().word();
            rows.add(new ClientRow(group.label(), group.stats(), !block.equals(previousBlock)));
            previousBlock = block;
        }
        var table = DataTable.of(rows)
                .text("Clients", ClientRow::label)
                .count("Requests", row -> row.stats().count())
                .number("Failed", ClientRow::stats, stats -> qualifyErrors(Amounts.count(stats.failed()), stats))
                .html(LoadTables::failureCell)
                .number(
                        "Error rate",
                        ClientRow::stats,
                        stats -> qualifyErrors(Metric.formatPercentage(stats.errorRate()), stats))
                .html(LoadTables::failureCell)
                .count("Retries", row -> row.stats().retries());
        if (total.max().isEmpty()) {
            return table;
        }
        Function<Optional<Duration>, String> format =
                latency -> latency.map(Amounts::duration).orElse("-");
        return table.number("Mean", row -> row.stats().mean(), format)
                .number("p50", row -> row.stats().p50(), format)
                .number("p95", row -> row.stats().p95(), format)
                .number("p99", row -> row.stats().p99(), format)
                .number("p99.9", row -> row.stats().p999(), format)
                .number("Max", row -> row.stats().max(), format);
    }

    /** Returns the report's table of all groups, in which a rule separates the blocks. */
    static Element clients(RunResult.ClientsRun clients) {
        return HtmlTable.of(
                "By workload, type, consistency level, datacenter, error and step. A row after a step has all later requests, also those during other steps. Latencies are those of workloads, and include retries and failed requests.",
                clients(clients.total(), clients.groups()),
                row -> row.startsBlock() ? "first" : "");
    }

    /** Returns a formatted count or rate of errors, or says that the errors were not all checked. */
    static String qualifyErrors(String errors, RequestStats stats) {
        if (stats.unchecked() == 0) {
            return errors;
        }
        return stats.failed() == 0 ? "not checked" : "at least " + errors;
    }

    private static Element failureCell(ClientRow row, String text) {
        return element("td", row.stats().failed() > 0 ? "number bad" : "number").text(text);
    }

    public static DataTable<ResourceUse> resources(List<ResourceUse> resources) {
        boolean isOverloaded = resources.stream().anyMatch(use -> use.peak() > 1);
        return DataTable.of(resources)
                .text(
                        isOverloaded ? "Demand" : "Utilization",
                        use -> use.resource().label())
                .percentage("Mean", ResourceUse::mean)
                .percentage("Peak", ResourceUse::peak)
                .text("On", ResourceUse::node)
                .number("Saturated", ResourceUse::saturated, time -> time.isZero() ? "-" : Amounts.duration(time));
    }
}
