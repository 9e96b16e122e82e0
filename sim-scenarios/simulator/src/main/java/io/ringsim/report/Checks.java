package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.history.RunResult;
import io.ringsim.report.Markup.Element;
import io.ringsim.verdict.CheckResult.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tables of the checks of a run, and of the anomalies that they tolerated. */
public final class Checks {
    private static final List<Status> STATUS_ORDER =
            List.of(Status.FAILED, Status.SKIPPED, Status.PASSED, Status.NOT_APPLICABLE);

    private static final String SEE_HEADER = " (details at the top of the page)";

    /** An expectation or an invariant. */
    public record Row(
            String name, Status status, boolean failsRun, String result, String detail, List<String> violations) {
        boolean isFailedOrSkipped() {
            return status == Status.FAILED || status == Status.SKIPPED;
        }
    }

    private record ToleratedRow(String check, String anomaly, String reason) {}

    private Checks() {}

    /** Returns the content of the report's section on checks. */
    static List<Element> of(RunResult run) {
        var rows = rows(run)
                .sorted(Comparator.comparingInt(row -> STATUS_ORDER.indexOf(row.status())))
                .toList();
        if (rows.isEmpty()) {
            return List.of(HtmlParts.paragraph("The run has no checks."));
        }

        var content = new ArrayList<Element>();
        content.add(HtmlParts.paragraph(CheckText.summary(run)));
        failedOrSkippedTable(rows).ifPresent(content::add);
        passedTable(rows).ifPresent(content::add);
        toleratedTable(run).ifPresent(content::add);
        return content;
    }

    private static Optional<Element> failedOrSkippedTable(List<Row> allRows) {
        var rows = allRows.stream().filter(Row::isFailedOrSkipped).toList();
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(HtmlTable.of("Failed or skipped", table(rows, Row::result)));
    }

    private static Optional<Element> passedTable(List<Row> allRows) {
        var rows = allRows.stream().filter(row -> !row.isFailedOrSkipped()).toList();
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        var table = HtmlTable.of("Scenario expectations and ring invariants", table(rows, Row::result));
        return Optional.of(collapsible("passed", "Passed or not applicable (" + rows.size() + ")", table));
    }

    private static Optional<Element> toleratedTable(RunResult run) {
        var rows = new ArrayList<ToleratedRow>();
        for (var invariant : run.invariants()) {
            for (var anomaly : invariant.tolerated()) {
                rows.add(new ToleratedRow(invariant.name(), anomaly.anomaly(), anomaly.reason()));
            }
        }
        if (rows.isEmpty()) {
            return Optional.empty();
        }

        var anomalies = DataTable.of(rows)
                .text("Check", ToleratedRow::check)
                .text("Anomaly", ToleratedRow::anomaly)
                .text("Reason", ToleratedRow::reason);
        var table = HtmlTable.of("Tolerated anomalies", anomalies);
        return Optional.of(collapsible("tolerated", "Tolerated anomalies (" + rows.size() + ")", table));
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

    /** Returns the expectations, and then the invariants. */
    public static Stream<Row> rows(RunResult run) {
        return Stream.concat(
                run.expectations().stream().map(expectation -> row(expectation, run)),
                run.invariants().stream().map(check -> row(check, run)));
    }

    /**
     * Returns a table of checks. As text, it shows the first violation of each check. As HTML, it shows all of them.
     *
     * @param resultText returns the text of a row's "Result" column
     */
    public static DataTable<Row> table(List<Row> rows, Function<Row, String> resultText) {
        return DataTable.of(rows)
                .text("Check", Row::name)
                .text("Result", resultText)
                .html(Checks::resultCell)
                .text("Detail", Row::detail)
                .html(Checks::detailCell);
    }

    private static Element resultCell(Row row, String text) {
        boolean hasVerdict = row.status() == Status.PASSED || row.status() == Status.FAILED;
        return hasVerdict
                ? HtmlParts.verdictCell(!row.failsRun(), text)
                : element("td").text(text);
    }

    private static Element detailCell(Row row, String text) {
        return element("td").text(row.violations().isEmpty() ? text : String.join("; ", row.violations()));
    }

    private static Row row(RunResult.ExpectationRun expectation, RunResult run) {
        return new Row(
                expectation.name(),
                expectation.status(),
                expectation.failsRun(),
                expectation.status().toString(),
                expectation.detail(),
                violationTexts(expectation, run));
    }

    private static Row row(RunResult.InvariantRun invariant, RunResult run) {
        return new Row(
                invariant.name(),
                invariant.status(),
                invariant.failsRun(),
                CheckText.status(invariant),
                CheckText.detail(invariant),
                violationTexts(invariant, run));
    }

    /** Returns the headline of an expectation's violation if the page has the full message elsewhere. */
    private static List<String> violationTexts(RunResult.ExpectationRun expectation, RunResult run) {
        if (expectation.evidence().isEmpty()) {
            return List.of();
        }
        if (expectation.passed()) {
            // The evidence is an expected violation, whose full message is in the row of its invariant.
            return List.of(expectation.evidence().get().headline());
        }
        boolean isInHeader = run.failure().equals(Optional.of(expectation.violation()));
        return isInHeader ? List.of(expectation.violation().headline() + SEE_HEADER) : List.of();
    }

    /** Returns the violations of an invariant. The one that the page's header describes is cut to its headline. */
    private static List<String> violationTexts(RunResult.InvariantRun invariant, RunResult run) {
        boolean isFirstInHeader = run.failedCheck().equals(Optional.of(invariant));
        if (!isFirstInHeader) {
            return invariant.violations();
        }
        String headline = invariant.findings().get(0).headline() + SEE_HEADER;
        return Stream.concat(
                        Stream.of(headline), invariant.violations().stream().skip(1))
                .toList();
    }
}
