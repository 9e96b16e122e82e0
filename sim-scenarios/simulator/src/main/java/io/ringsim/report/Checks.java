package io.ringsim.report;

import static io.ringsim.report.HtmlParts.cell;
import static io.ringsim.report.HtmlParts.rowHead;
import static io.ringsim.report.Markup.element;

import io.ringsim.check.CheckResult.Status;
import io.ringsim.report.Markup.Element;
import io.ringsim.scenario.log.RunResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The report's tables of the checks of a run, and of the anomalies that they tolerated. */
final class Checks {
    private static final List<Status> ORDER =
            List.of(Status.FAILED, Status.SKIPPED, Status.PASSED, Status.NOT_APPLICABLE);

    private record Row(String name, Status status, Element result, String detail) {
        boolean isNotable() {
            return status == Status.FAILED || status == Status.SKIPPED;
        }
    }

    private Checks() {}

    static List<Element> of(RunResult run) {
        var rows = Stream.concat(
                        run.expectations().stream().map(Checks::expectation),
                        run.invariants().stream().map(Checks::invariant))
                .sorted(Comparator.comparingInt(row -> ORDER.indexOf(row.status())))
                .toList();
        if (rows.isEmpty()) {
            return List.of(HtmlParts.paragraph("The run has no checks."));
        }
        var tables = new ArrayList<Element>();
        tables.add(HtmlParts.paragraph(CheckText.summary(run)));
        var notable = rows.stream().filter(Row::isNotable).toList();
        var others = rows.stream().filter(row -> !row.isNotable()).toList();
        if (!notable.isEmpty()) {
            tables.add(table("Failed or skipped", notable));
        }
        if (!others.isEmpty()) {
            tables.add(collapsible(
                    "passed",
                    "Passed or not applicable (" + others.size() + ")",
                    table("Scenario expectations and ring invariants", others)));
        }
        var tolerated = run.invariants().stream()
                .flatMap(check -> check.tolerated().stream()
                        .map(one -> HtmlParts.row(rowHead(check.name()), cell(one.anomaly()), cell(one.reason()))))
                .toList();
        if (!tolerated.isEmpty()) {
            tables.add(collapsible(
                    "tolerated",
                    "Tolerated anomalies (" + tolerated.size() + ")",
                    HtmlParts.table("Tolerated anomalies", List.of("Check", "Anomaly", "Reason"), tolerated)));
        }
        return tables;
    }

    /** Returns the names of the invariants that were violated as the scenario expects. */
    static List<String> expectedViolations(RunResult run) {
        return run.invariants().stream()
                .filter(check -> check.status() == Status.FAILED && check.expected())
                .map(RunResult.InvariantRun::name)
                .toList();
    }

    private static Element collapsible(String id, String summary, Element table) {
        return element("details")
                .with("id", id)
                .with("open", "open")
                .add(element("summary").text(summary), table);
    }

    private static Element table(String caption, List<Row> rows) {
        return HtmlParts.table(
                caption,
                List.of("Check", "Result", "Detail"),
                rows.stream()
                        .map(row ->
                                HtmlParts.row(rowHead(row.name()), element("td").add(row.result()), cell(row.detail())))
                        .toList());
    }

    private static Row expectation(RunResult.ExpectationRun one) {
        var status = one.status();
        var result = status == Status.SKIPPED
                ? element("span").text(status.toString())
                : HtmlParts.verdict(one.passed(), status.toString());
        return new Row(one.name(), status, result, one.detail());
    }

    private static Row invariant(RunResult.InvariantRun one) {
        boolean hasRun = one.status() == Status.PASSED || one.status() == Status.FAILED;
        return new Row(
                one.name(),
                one.status(),
                hasRun
                        ? HtmlParts.verdict(!one.failsRun(), CheckText.status(one))
                        : element("span").text(CheckText.status(one)),
                one.status() == Status.FAILED ? String.join("; ", one.violations()) : CheckText.detail(one));
    }
}
