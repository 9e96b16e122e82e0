package io.ringsim.experiment;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.Json;
import io.ringsim.report.JunitXml;
import io.ringsim.report.Markup.Element;
import io.ringsim.report.RunJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Writes the results of a command for CI: one JUnit report, one Markdown summary, one index page, and the JSON. */
public final class SuiteFiles {
    public static final String PAGE = "index.html";
    public static final String JUNIT = "junit.xml";

    private static final String SUMMARY = "summary.md";

    private final SuiteResult suite;

    private SuiteFiles(SuiteResult suite) {
        this.suite = suite;
    }

    /** Removes the files of an earlier command, so that they are not mistaken for the results of one that was killed. */
    public static void remove(Path out) {
        FolderFiles.create(out);
        try {
            for (String name : List.of(PAGE, JUNIT, SUMMARY, SuiteResult.FILE)) {
                Files.deleteIfExists(out.resolve(name));
            }
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    /** Writes the files. {@code variants} has the runs of the suite's scenarios, in the same order. */
    public static void write(Path out, ResultTable table, List<VariantResult> variants) {
        var files = new SuiteFiles(table.suite);
        // FolderFiles.write would fail if concurrent commands shared the directory.
        try {
            Files.writeString(out.resolve(SuiteResult.FILE), Json.pretty(table.suite));
            Files.writeString(out.resolve(JUNIT), files.junit(variants));
            Files.writeString(out.resolve(SUMMARY), files.summary(table));
            Files.writeString(out.resolve(PAGE), ResultsPage.html(table, ""));
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    private String junit(List<VariantResult> variants) {
        var suites = new ArrayList<Element>();
        for (int i = 0; i < variants.size(); i++) {
            suites.add(testsuite(suite.scenarios().get(i), variants.get(i)));
        }
        for (String name : suite.baseline().map(Baseline.Comparison::missing).orElse(List.of())) {
            suites.add(JunitXml.group(
                    "testsuite",
                    name,
                    List.of(testcase(name, "baseline", "skipped", "missing: only in the baseline"))));
        }
        return JunitXml.document(JunitXml.group("testsuites", "ringsim", suites));
    }

    private Element testsuite(ScenarioResult scenario, VariantResult variant) {
        String name = scenario.name();
        var cases = new ArrayList<Element>();
        variant.runs()
                .filter(run -> !ScenarioResult.isInterrupted(run))
                .forEach(run -> cases.add(JunitXml.testcase(name, run, scenario.command() + " --seed " + run.seed())
                        .with("file", scenario.file())));
        if (scenario.notRun() > 0) {
            cases.add(testcase(
                    name, "remaining runs", suite.interrupted() ? "error" : "skipped", scenario.formatOutcomes()));
        }
        if (!suite.regressions(scenario).isEmpty()) {
            // A run that did not pass already counts as a failure.
            String tag = scenario.hasRegressed() ? "failure" : "system-out";
            cases.add(testcase(name, "baseline", tag, "regressed: " + String.join("; ", suite.regressions(scenario))));
        }
        return JunitXml.group("testsuite", name, cases);
    }

    private static Element testcase(String scenario, String name, String tag, String text) {
        var result = element(tag).text(text);
        return JunitXml.testcase(scenario, name, Duration.ZERO)
                .add(tag.equals("system-out") ? result : result.with("message", text));
    }

    private String summary(ResultTable table) {
        var text = new StringBuilder("## " + suite.totals() + "\n\n");
        table.boundaries().forEach(boundary -> text.append(escapeMarkdown(boundary) + "\n\n"));
        suite.notes().forEach(note -> text.append(escapeMarkdown(note) + "\n\n"));
        suite.caveat().ifPresent(caveat -> text.append(escapeMarkdown(caveat) + "\n\n"));
        for (var finding : suite.findings()) {
            // The command names the scenario file, because the reader of a CI job summary does not have the lock file.
            String replay = finding.failure()
                    .map(failure -> "\n" + finding.scenario().command() + " --seed "
                            + failure.seeds().get(0))
                    .orElse("");
            text.append(
                    "### " + escapeMarkdown(finding.heading()) + "\n\n" + (finding.text() + replay).indent(4) + "\n");
            finding.advice().ifPresent(advice -> text.append(escapeMarkdown(advice) + "\n\n"));
        }
        return text.append(markdownTable(table)).toString();
    }

    private String markdownTable(ResultTable table) {
        var text = new StringBuilder("| Outcome | Scenario | Runs | ");
        table.shownMetrics.forEach(metric -> text.append(escapeMarkdown(table.title(metric)) + " | "));
        text.append(
                "Limited by | Wall time |\n|---|---|---|" + "--:|".repeat(table.shownMetrics.size()) + "---|--:|\n");
        var worstFirst = table.rows.stream()
                .sorted(Comparator.comparing(ScenarioResult::outcome))
                .toList();
        for (var row : worstFirst) {
            text.append("| " + RunJson.lowerCaseName(row.outcome()) + " | " + escapeMarkdown(row.name()) + " | "
                    + row.formatOutcomes() + " | ");
            table.shownMetrics.forEach(metric -> text.append(row.format(metric) + " | "));
            text.append(
                    escapeMarkdown(row.limitedBy().orElse("-")) + " | " + Amounts.duration(row.wallTime()) + " |\n");
        }
        return text.toString();
    }

    private static String escapeMarkdown(String text) {
        return text.replaceAll("[\\\\`*_<|\\[&~]", "\\\\$0");
    }
}
