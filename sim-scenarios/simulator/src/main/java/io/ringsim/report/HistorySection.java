package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.explain.KeyHistory;
import io.ringsim.explain.KeyHistory.Entry;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.history.RunResult;
import io.ringsim.report.Markup.Element;
import io.ringsim.verdict.Violation;
import java.util.ArrayList;
import java.util.List;

/** The section of the report that explains a failed data check: the failure, a chart of the replicas, and the events. */
public final class HistorySection {
    private static final int ROWS_MAX = 1_000;
    private static final String SIGN_HEADING = "";

    private HistorySection() {}

    /**
     * Returns the content of the section.
     *
     * @param command the shell command that prints the same history
     */
    static List<Element> of(KeyHistory history, RunResult run, String command) {
        var events = history.events();
        var failure =
                events.stream().filter(event -> event.event() == Kind.FAILED).findFirst();
        int failureIndex = failure.map(events::indexOf).orElse(events.size());
        var recentEvents = events.subList(Math.max(0, failureIndex - ROWS_MAX), failureIndex);
        String caption = (recentEvents.size() == failureIndex ? "All " : "The last ")
                + Amounts.count(recentEvents.size(), "event") + " before the failure";
        var explainingEvents =
                events.stream().filter(event -> event.focus().isPresent()).toList();

        return List.of(
                element("p", "bad")
                        .text(run.outcome() == RunResult.Verdict.PASSED ? "Fails as expected: " : "")
                        .text(headline(history, run)),
                element("div", "wide chart").add(HistoryChart.of(history)),
                HistoryChart.legend(),
                table("The events that explain the failure: " + KeyHistory.LEGEND, explainingEvents),
                element("details")
                        .add(
                                element("summary").text(caption),
                                element("div", "events").add(table(caption, recentEvents))),
                element("p", "replay")
                        .text("All " + Amounts.count(events.size(), "event") + " as text: ")
                        .add(HtmlParts.command(command + " --all")));
    }

    /**
     * Returns the headline of the first violation that concerns the data in this history, or else the location of the
     * data. The full message is in the page's header or in the table of checks.
     */
    private static String headline(KeyHistory history, RunResult run) {
        var findings = new ArrayList<>(run.failure().stream().toList());
        run.invariants().forEach(check -> findings.addAll(check.findings()));
        return findings.stream()
                .filter(finding -> finding.location()
                        .filter(history.location()::hasSameData)
                        .isPresent())
                .map(Violation::headline)
                .findFirst()
                .orElseGet(history.location()::describe);
    }

    private static Element table(String caption, List<Entry> events) {
        return HtmlTable.of(
                caption,
                table(events).withoutColumns(SIGN_HEADING),
                event -> event.event() + event.focus().map(focus -> " " + focus).orElse(""));
    }

    /**
     * Returns the events as a table. The events that explain the failure are marked with a sign. As text, the sign is in
     * a first column without a heading. In HTML, the sign precedes the time.
     */
    public static DataTable<Entry> table(List<Entry> events) {
        return DataTable.of(events)
                .text(SIGN_HEADING, event -> event.focus().map(KeyHistory.Focus::sign))
                .timestamp("Time", Entry::at)
                .csv("at")
                .html((event, time) -> element("td", "number")
                        .text(event.focus().map(focus -> focus.sign() + " ").orElse("") + time))
                .text("Node", Entry::node)
                .csv("node")
                .text("Event", Entry::event)
                .csv("event")
                .text("Value", Entry::value)
                .csv("value")
                .number("Timestamp", Entry::timestamp)
                .csv("timestamp")
                .text("Holds", Entry::holds)
                .csv("holds")
                .text("Detail", Entry::detail)
                .csv("detail")
                .html((event, detail) -> element("td").text(event.event() == Kind.FAILED ? "the check fails" : detail))
                .csv("until", Entry::until)
                .csv("focus", Entry::focus);
    }
}
