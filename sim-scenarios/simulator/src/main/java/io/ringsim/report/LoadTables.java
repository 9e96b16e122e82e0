package io.ringsim.report;

import static io.ringsim.report.HtmlParts.number;
import static io.ringsim.report.HtmlParts.rowHead;
import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.report.Markup.Element;
import io.ringsim.scenario.log.ResourceUse;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.workload.RequestStats;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The report's tables of client requests and of resource utilization. */
final class LoadTables {
    private LoadTables() {}

    /** Returns a table with the total and every group. A rule separates the dimensions, and the phases of each step. */
    static Element clients(RunResult.ClientsRun clients) {
        var rows = new ArrayList<Element>();
        rows.add(row("all", clients.total()));
        String previous = "";
        for (var group : clients.groups()) {
            String block =
                    group.by().isPhase() ? "step " + group.name() : group.by().word();
            var row = row(group.label(), group.stats());
            rows.add(block.equals(previous) ? row : row.with("class", "first"));
            previous = block;
        }
        return HtmlParts.table(
                "By workload, type, consistency level, datacenter, error and phase. Latencies include retries and failed requests.",
                List.of(
                        "Requests",
                        "#Count",
                        "#Failed",
                        "#Error rate",
                        "#Retries",
                        "#Mean",
                        "#p50",
                        "#p95",
                        "#p99",
                        "#p99.9",
                        "#Max"),
                rows);
    }

    private static Element row(String label, RequestStats stats) {
        var failures = element("td", stats.failed() > 0 ? "number bad" : "number");
        return HtmlParts.row(
                        rowHead(label),
                        number(Amounts.count(stats.count())),
                        failures.text(Amounts.count(stats.failed())),
                        failures.text(Amounts.percentage(stats.errorRate())),
                        number(Amounts.count(stats.retries())))
                .add(Stream.of(stats.mean(), stats.p50(), stats.p95(), stats.p99(), stats.p999(), stats.max())
                        .map(latency -> number(Amounts.duration(latency)))
                        .toList());
    }

    static Element resources(List<ResourceUse> resources) {
        return HtmlParts.table(
                "Above 100%, the demand exceeded the capacity",
                List.of("Resource", "#Mean", "#Peak", "#Busiest node", "#Saturated for"),
                resources.stream()
                        .map(use -> HtmlParts.row(
                                rowHead(use.resource().label()),
                                number(Amounts.percentage(use.mean())),
                                number(Amounts.percentage(use.peak())),
                                number(use.node()),
                                number(Amounts.duration(use.saturated()))))
                        .toList());
    }
}
