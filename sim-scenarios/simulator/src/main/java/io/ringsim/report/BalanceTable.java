package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.report.Markup.Element;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * A report table that shows how evenly the data of each datacenter is spread over its nodes, before and after the run.
 */
final class BalanceTable {
    private record Row(String datacenter, String when, DoubleSummaryStatistics shares) {
        String share(ToDoubleFunction<DoubleSummaryStatistics> statistic) {
            return shares.getCount() > 0 ? Amounts.percentage(statistic.applyAsDouble(shares)) : "\u2013";
        }

        String skew() {
            double mean = shares.getAverage();
            return mean > 0 ? String.format(Locale.ROOT, "%.2f", shares.getMax() / mean) : "\u2013";
        }
    }

    private BalanceTable() {}

    static Element table(List<NodeRun> before, List<NodeRun> after) {
        var rows = Stream.concat(before.stream(), after.stream())
                .filter(TokenCircle::isOwner)
                .map(node -> node.location().datacenter())
                .distinct()
                .sorted()
                .flatMap(name -> Stream.of(row(name, "before", before), row(name, "after", after)))
                .toList();
        return HtmlTable.of(
                "Data ownership per node; skew is the largest share divided by the mean",
                DataTable.of(rows)
                        .text("Datacenter", Row::datacenter)
                        .text("When", Row::when)
                        .count("Nodes", row -> row.shares().getCount())
                        .number("Smallest", row -> row.share(DoubleSummaryStatistics::getMin))
                        .number("Mean", row -> row.share(DoubleSummaryStatistics::getAverage))
                        .number("Largest", row -> row.share(DoubleSummaryStatistics::getMax))
                        .number("Skew", Row::skew));
    }

    private static Row row(String datacenter, String when, List<NodeRun> nodes) {
        var owners = nodes.stream()
                .filter(node -> TokenCircle.isOwner(node)
                        && node.location().datacenter().equals(datacenter));
        return new Row(datacenter, when, owners.mapToDouble(NodeRun::owns).summaryStatistics());
    }
}
