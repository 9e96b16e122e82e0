package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.history.RunResult;
import io.ringsim.report.Markup.Element;
import io.ringsim.verdict.CheckResult.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tables of the checks of a run, and of the anomalies that they tolerated. */
public final class Checks {
    private static final List<Status> ORDER =
            List.of(Status.FAILED, Status.SKIPPED, Status.PASSED, Status.NOT_APPLICABLE);

    private static final String SEE_HEADER = " (details at the top of the page)";

    /** An expectation or an invariant. */
    public record Row(
            String name, Status status, boolean failsRun, String result, String detail, List<String> violations) {
        boolean isNotable() {
            return status == Status.FAILED || status == Status.SKIPPED;
        }
    }

    private Checks() {}

    static List<Element> of(RunResult run) {
        var rows = rows(run)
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
            tables.add(HtmlTable.of("Failed or skipped", table(notable, Row::result)));
        }
        if (!others.isEmpty()) {
            tables.add(collapsible(
                    "passed",
                    "Passed or not applicable (" + others.size() + ")",
                    HtmlTable.of("Scenario expectations and ring invariants", table(others, Row::result))));
        }
        var tolerated = run.invariants().stream()
                .flatMap(check -> check.tolerated().stream().map(anomaly -> Map.entry(check.name(), anomaly)))
                .toList();
        if (!tolerated.isEmpty()) {
            var anomalies = DataTable.of(tolerated)
                    .text("Check", Map.Entry::getKey)
                    .text("Anomaly", entry -> entry.getValue().anomaly())
                    .text("Reason", entry -> entry.getValue().reason());
            tables.add(collapsible(
                    "tolerated",
                    "Tolerated anomalies (" + tolerated.size() + ")",
                    HtmlTable.of("Tolerated anomalies", anomalies)));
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

    /** Returns the expectations, and then the invariants. */
    public static Stream<Row> rows(RunResult run) {
        return Stream.concat(
                run.expectations().stream().map(expectation -> row(expectation, run)),
                run.invariants().stream().map(check -> row(check, run)));
    }

    /** Returns a table of checks. Text shows the first violation of a check, and HTML all that its header lacks. */
    public static DataTable<Row> table(List<Row> rows, Function<Row, String> result) {
        return DataTable.of(rows)
                .text("Check", Row::name)
                .text("Result", result)
                .html((row, text) -> row.status() == Status.PASSED || row.status() == Status.FAILED
                        ? HtmlParts.verdictCell(!row.failsRun(), text)
                        : element("td").text(text))
                .text("Detail", Row::detail)
                .html((row, text) ->
                        element("td").text(row.violations().isEmpty() ? text : String.join("; ", row.violations())));
    }

    private static Row row(RunResult.ExpectationRun expectation, RunResult run) {
        var shown = new ArrayList<String>();
        if (expectation
                .passed()) { // the evidence is an expected violation, whose message is in the row of its invariant
            expectation.evidence().ifPresent(violation -> shown.add(violation.headline()));
        } else if (expectation.evidence().isPresent() && run.failure().equals(Optional.of(expectation.violation()))) {
            shown.add(expectation.violation().headline() + SEE_HEADER);
        }
        return new Row(
                expectation.name(),
                expectation.status(),
                expectation.failsRun(),
                expectation.status().toString(),
                expectation.detail(),
                shown);
    }

    private static Row row(RunResult.InvariantRun invariant, RunResult run) {
        var violations = new ArrayList<>(invariant.violations());
        if (run.failedCheck().equals(Optional.of(invariant))) {
            violations.set(0, invariant.findings().get(0).headline() + SEE_HEADER);
        }
        return new Row(
                invariant.name(),
                invariant.status(),
                invariant.failsRun(),
                CheckText.status(invariant),
                CheckText.detail(invariant),
                violations);
    }
}
