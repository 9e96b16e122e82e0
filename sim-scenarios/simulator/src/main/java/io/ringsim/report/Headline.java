package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.explain.Offender;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.report.Markup.Element;
import java.util.ArrayList;
import java.util.List;

/**
 * The header of the HTML report, with the verdict and the scenario, and the closing section that identifies the run.
 */
final class Headline {
    private static final int NAMED_SESSIONS_MAX = 2;

    private Headline() {}

    /** Returns the header for a finished run. A run that passed with expected violations gets a separate verdict. */
    static Element of(StoredRun stored) {
        var run = stored.result();
        var summary = scenarioSummary(stored);
        if (!run.summary().isEmpty()) {
            summary = summary.add(element("p", "reason").text(Prose.capitalize(run.summary())));
        }

        var expectedViolations = CheckText.expectedViolations(run);
        Element header;
        if (run.outcome() == RunResult.Verdict.PASSED && !expectedViolations.isEmpty()) {
            header = verdictPanel("expected", "!", "Expected violation");
            summary = summary.add(element("p", "reason").text("Violated: " + String.join("; ", expectedViolations)));
        } else {
            String verdict = RunJson.lowerCaseName(run.outcome());
            header = verdictPanel(tone(run), isQualified(run) ? "!" : sign(run.outcome()), Prose.capitalize(verdict));
        }
        return withOverview(header.add(summary), stored, nextSteps(stored));
    }

    /** Returns the CSS class of a verdict. It is green only if nothing has failed, not even a request. */
    static String tone(RunResult run) {
        return isQualified(run) ? "expected" : RunJson.lowerCaseName(run.outcome());
    }

    private static boolean isQualified(RunResult run) {
        return run.outcome() == RunResult.Verdict.PASSED
                && !(run.summary().isEmpty()
                        && CheckText.expectedViolations(run).isEmpty());
    }

    /** Returns the remedies, the sessions that failed or retried a file, and the commands that repeat and explain the run. */
    private static Element nextSteps(StoredRun stored) {
        // The remedy of a simulation changes its scenario, which the user of a plan has not written.
        var remedies = Advice.of(stored.result()).remedies();
        var list = answerList(stored, stored.plan().isPresent() ? List.of() : remedies);
        var troubled = PlayedSessions.troubled(stored);
        var successors = StreamTable.successors(stored.result());
        boolean hasPassed = stored.result().outcome() == RunResult.Verdict.PASSED;
        for (var session : troubled.stream().limit(NAMED_SESSIONS_MAX).toList()) {
            var end = session.end().orElseThrow();
            var text = " " + PlayedSessions.sender(session) + " \u2192 " + PlayedSessions.receiver(session) + " "
                    + PlayedSessions.describeOutcome(session, successors);
            boolean isHarmless = hasPassed && successors.containsKey(session.id());
            var style = end.state() == RunEvent.SessionEnded.State.COMPLETE || isHarmless ? "" : "warning";
            list = list.add(
                    element("dt").text("Session"),
                    element("dd", style)
                            .add(StreamTable.link(session.id(), PlayedSessions.momentOf(session, stored.recording())))
                            .text(text));
        }
        if (troubled.size() > NAMED_SESSIONS_MAX) {
            var text = Amounts.count(troubled.size() - (long) NAMED_SESSIONS_MAX, "more session")
                    + " with a retry, or not complete";
            list = list.add(
                    element("dd").add(element("a").with("href", "#streams").text(text)));
        }
        if (!stored.isSaved()) {
            return list;
        }
        list = list.add(command("Replay", stored.replayCommand()));
        return Offender.hasExplanation(stored.result())
                ? list.add(command("Explain", StoredRun.explainCommand(stored.folder())))
                : list;
    }

    /** Returns the panels with which the report of a plan opens: its verdict, its runbook, and its simulation. */
    static List<Element> ofPlan(PlanSummary plan, StoredRun stored) {
        boolean hasRisks =
                plan.outcome() == RunResult.Verdict.PASSED && !plan.risks().isEmpty();
        var header = hasRisks
                ? verdictPanel("expected", "!", Prose.capitalize(plan.verdict()))
                : verdictPanel(
                        RunJson.lowerCaseName(plan.outcome()), sign(plan.outcome()), Prose.capitalize(plan.verdict()));
        var table = plan.table().isEmpty() ? List.<Element>of() : List.of(HtmlTable.of("The plan", plan.toDataTable()));
        var change = element("div", "what").add(element("b").text(plan.change()));
        var failure = stored.result().failure().map(violation -> "A check failed: " + violation.headline() + ". ");
        var scope = HtmlParts.paragraph(
                failure.orElse("") + "The rest of this page shows one simulation with the assumed inputs"
                        + (plan.replacesUtilization() ? ", and without today's utilization." : "."));
        return List.of(
                // The command follows the reasons, so that a long list of assumptions cannot hide it.
                header.add(change, sectionList(plan, List.of(plan.reasonSection())), nextSteps(stored))
                        .add(sectionList(plan, plan.alerts()))
                        .add(table)
                        .add(sectionList(plan, plan.details(stored.result()))),
                HtmlParts.section("runbook", plan.runbookTitle(), RunbookSection.of(plan)),
                withOverview(HtmlParts.section("simulation", "Simulation", List.of(scope)), stored, element("div")));
    }

    private static Element sectionList(PlanSummary plan, List<PlanSummary.Section> sections) {
        var items = new ArrayList<Element>();
        for (var section : sections) {
            var lines = section.lines();
            if (!lines.isEmpty()) {
                String style = lines.equals(plan.reasons()) || lines.equals(plan.risks()) ? "reason" : "";
                items.add(element("dt").text(section.title()));
                lines.forEach(line -> items.add(withCommand(element("dd", style), line)));
            }
        }
        return element("dl", "answer").add(items);
    }

    /** Adds a line of a plan to an element, so that a command at the end of the line can be copied. */
    private static Element withCommand(Element parent, String line) {
        int start = PlanSummary.startOfCommand(line);
        return start < 0
                ? parent.text(line)
                : parent.text(line.substring(0, start)).add(HtmlParts.command(line.substring(start)));
    }

    private static Element withOverview(Element panel, StoredRun stored, Element nextSteps) {
        var run = stored.result();
        var lines = new ArrayList<>(Answer.headerLinesOf(run));
        lines.addAll(Advice.ofValidation(run));
        lines.addAll(Advice.of(run).caveats());
        return panel.add(keyFacts(stored), nextSteps)
                .add(element("div", "glance").add(overviewTables(run)))
                .add(answerList(stored, lines));
    }

    private static Element verdictPanel(String cssClass, String sign, String title) {
        var icon = element("span").with("aria-hidden", "true").text(sign);
        return element("header", "panel " + cssClass)
                .add(element("h1").add(icon).text(" " + title));
    }

    private static String sign(RunResult.Verdict verdict) {
        return switch (verdict) {
            case PASSED -> "\u2714";
            case FAILED -> "\u2718";
            default -> "?";
        };
    }

    private static Element keyFacts(StoredRun stored) {
        var run = stored.result();
        long streamedBytes = stored.recording().sessions().stream()
                .mapToLong(PlayedSessions::carriedBytes)
                .sum();
        var facts = element("dl", "num")
                .add(fact("Seed", element("dd").text(run.seed())))
                .add(run.profile().stream()
                        .map(name -> fact("Profile", element("dd").text(name)))
                        .toList())
                .add(fact("Virtual time", element("dd").with("id", "length").text(Amounts.duration(run.virtualTime()))))
                .add(fact("Streamed", element("dd").with("id", "moved").text(Amounts.bytes(streamedBytes))));
        // The data moved is what has arrived. A sender also counts what was in flight when its session broke.
        long lostBytes =
                streamedBytes - Math.round(run.metrics().getOrDefault("streamed_bytes", (double) streamedBytes));
        return lostBytes > 0 && !StreamTable.successors(run).isEmpty()
                ? facts.add(fact("Of that, not received", element("dd").text(Amounts.bytes(lostBytes))))
                : facts;
    }

    private static List<Element> overviewTables(RunResult run) {
        var expectations = DataTable.of(ExpectationSummary.of(run))
                .text("Expectation", RunResult.ExpectationRun::name)
                .text("Result", check -> check.status().toString())
                .html((check, text) -> HtmlParts.verdictCell(check.passed(), text))
                .text("Value", RunResult.ExpectationRun::detail);
        var phases = PhaseTable.withTimes(run);
        var tables = new ArrayList<Element>();
        if (!expectations.rows().isEmpty()) {
            tables.add(HtmlTable.of("Expectations", expectations));
        }
        if (!phases.rows().isEmpty()) {
            tables.add(HtmlTable.of("Before, during and after the change", phases));
        }
        return tables;
    }

    /**
     * Returns the lines of an {@link Answer} or of {@link Advice} as a description list. A label that a plan uses for its
     * own value is qualified.
     */
    static Element answerList(StoredRun stored, List<Answer.Line> lines) {
        var labelsOfPlan = stored.plan().stream()
                .flatMap(plan -> plan.details(stored.result()).stream())
                .map(PlanSummary.Section::title)
                .toList();
        var list = element("dl", "answer");
        for (var line : lines) {
            var text = element("dd", line.isWarning() ? "warning" : "").text(line.markedText());
            var label = line.label() + (labelsOfPlan.contains(line.label()) ? " (simulation)" : "");
            list = list.add(element("dt").text(label), text);
        }
        return list;
    }

    private static Element scenarioSummary(StoredRun stored) {
        var name = element("div", "what").add(element("b").text(stored.title()));
        String description = stored.recording().description();
        return description.isEmpty() ? name : name.add(element("p").text(description));
    }

    /** Returns the header for a run in progress. The page's script keeps its values up to date. */
    static Element liveHeader(StoredRun stored) {
        var run = stored.result();
        return element("header", "panel running")
                .add(element("h1").text("Running"))
                .add(scenarioSummary(stored))
                .add(element("dl", "num")
                        .add(fact("Time", element("dd").with("id", "length").text(Amounts.duration(run.virtualTime()))))
                        .add(fact("Streamed", element("dd").with("id", "moved").text(Amounts.bytes(0)))));
    }

    /** Returns the details needed to compare the run with another run. */
    static Element runDetails(StoredRun stored) {
        var run = stored.result();
        return element("div")
                .add(element("dl", "num")
                        .add(fact("Events", element("dd").text(Amounts.count(run.events()))))
                        .add(fact("Wall time", element("dd").text(Amounts.duration(run.wallTime()))))
                        .add(fact(
                                "Trace hash",
                                element("dd").text(run.traceHash().isEmpty() ? "none" : run.traceHash()))));
    }

    private static List<Element> command(String label, String command) {
        return List.of(element("dt").text(label), element("dd").add(HtmlParts.command(command)));
    }

    private static Element fact(String name, Element value) {
        return element("div").add(element("dt").text(name), value);
    }
}
