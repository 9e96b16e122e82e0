package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunResult;
import io.ringsim.report.Markup.Element;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Formats runs as a JUnit XML report. Each run is one test case, and its time is wall-clock time. */
public final class JunitXml {
    private enum CheckSelection {
        ALL,
        FAILING
    }

    private JunitXml() {}

    /** Returns the report of one run, with all its checks as the output of the test case, or the report of a plan. */
    static String of(StoredRun stored) {
        var run = stored.result();
        var test = stored.plan()
                .map(plan -> testcase(run, plan))
                .orElseGet(() -> testcase(run.scenario(), run, /* footer= */ "")
                        .add(element("system-out").text(checkLines(run, CheckSelection.ALL))));
        return document(group("testsuite", run.scenario(), List.of(test)));
    }

    private static Element testcase(RunResult run, PlanSummary plan) {
        var result = run.outcome() == RunResult.Verdict.PASSED ? element("system-out") : problem(run, plan.headline());
        return testcase(run.scenario(), "seed " + run.seed(), run.wallTime()).add(result.text(plan.toText(run)));
    }

    private static Element problem(RunResult run, String message) {
        return element(run.outcome() == RunResult.Verdict.FAILED ? "failure" : "error")
                .with("message", message);
    }

    /** Returns the test case of a run. If the run did not pass, its text ends with {@code footer}. */
    public static Element testcase(String scenario, RunResult run, String footer) {
        var test = testcase(scenario, "seed " + run.seed(), run.wallTime());
        if (run.outcome() == RunResult.Verdict.PASSED) {
            return test.add(warnings(run));
        }
        String detail = run.wasEndedBy(EarlyEnd.Kind.ERROR)
                ? run.earlyEnd().orElseThrow().reason()
                : run.summary() + "\n" + checkLines(run, CheckSelection.FAILING);
        return test.add(problem(run, run.summary()).text(detail + footer)).add(warnings(run));
    }

    /** Returns a test case that passes, unless a {@code failure}, {@code error} or {@code skipped} element is added. */
    public static Element testcase(String scenario, String name, Duration time) {
        return element("testcase")
                .with("classname", scenario)
                .with("name", name)
                .with("time", seconds(time.toMillis() / 1e3));
    }

    /** Returns a {@code testsuite} or {@code testsuites} element with the totals of its children. */
    public static Element group(String tag, String name, List<Element> children) {
        var group = element(tag).with("name", name).add(children);
        double time = children.stream()
                .mapToDouble(child -> Double.parseDouble(child.attributes().getOrDefault("time", "0")))
                .sum();
        return group.with("tests", count(group, "testcase"))
                .with("failures", count(group, "failure"))
                .with("errors", count(group, "error"))
                .with("skipped", count(group, "skipped"))
                .with("time", seconds(time));
    }

    public static String document(Element root) {
        var text = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        root.render(text);
        return text.toString();
    }

    /** Returns one line for each selected check, and for each anomaly that such a check tolerated. */
    private static String checkLines(RunResult run, CheckSelection selection) {
        var text = new StringBuilder();
        for (var expectation : run.expectations()) {
            if (selection == CheckSelection.ALL || expectation.failsRun()) {
                text.append(expectation.name() + ": " + expectation.status() + ": " + expectation.detail() + "\n");
            }
        }
        for (var invariant : run.invariants()) {
            if (selection == CheckSelection.ALL || invariant.failsRun()) {
                text.append(invariant.name() + ": " + CheckText.describeStatus(invariant) + ": "
                        + CheckText.describeDetail(invariant) + "\n");
                CheckText.describeTolerated(invariant).forEach(line -> text.append(line.indent(2)));
            }
        }
        return text.toString();
    }

    private static List<Element> warnings(RunResult run) {
        var text = run.warnings().stream()
                .map(warning -> "Warning: " + warning + "\n")
                .collect(Collectors.joining());
        return text.isEmpty() ? List.of() : List.of(element("system-err").text(text));
    }

    /** Counts the elements with the given tag in a tree of markup. */
    private static long count(Markup markup, String tag) {
        if (!(markup instanceof Element parent)) {
            return 0;
        }
        return parent.name().equals(tag)
                ? 1
                : parent.children().stream()
                        .mapToLong(child -> count(child, tag))
                        .sum();
    }

    private static String seconds(double seconds) {
        return Amounts.decimal(seconds, 3);
    }
}
