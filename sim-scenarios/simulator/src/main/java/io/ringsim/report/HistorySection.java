package io.ringsim.report;

import static io.ringsim.report.HtmlParts.cell;
import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.report.Markup.Element;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.explain.KeyHistory;
import io.ringsim.scenario.explain.KeyHistory.Entry;
import io.ringsim.scenario.explain.KeyHistory.Kind;
import java.util.List;

/** The section of the report that explains a failed data check: the failure, a chart of the replicas, and the events. */
final class HistorySection {
    private static final int ROWS_MAX = 1_000;

    private HistorySection() {}

    /**
     * Returns the content of the section.
     *
     * @param isExpected whether the run passed, because the scenario expects the failure
     * @param command the shell command that prints the same history
     */
    static List<Element> of(KeyHistory history, boolean isExpected, String command) {
        var events = history.events();
        var failure =
                events.stream().filter(event -> event.event() == Kind.FAILED).findFirst();
        int end = failure.map(events::indexOf).orElse(events.size());
        var shown = events.subList(Math.max(0, end - ROWS_MAX), end);
        String caption = (shown.size() == end ? "All " : "The last ") + Amounts.count(shown.size(), "event")
                + " before the failure";
        return List.of(
                element("p", "bad")
                        .text(isExpected ? "Fails as expected: " : "")
                        .text(failure.map(Entry::detail).orElseGet(history.location()::describe)),
                element("div", "wide").add(HistoryChart.of(history)),
                HistoryChart.legend(),
                table(
                        "The events that explain the failure: " + KeyHistory.LEGEND,
                        events.stream()
                                .filter(event -> event.focus().isPresent())
                                .toList()),
                element("details")
                        .add(
                                element("summary").text(caption),
                                element("div", "events").add(table(caption, shown))),
                element("p", "replay")
                        .text("All " + Amounts.count(events.size(), "event") + " as text: ")
                        .add(element("code").text(command + " --all")));
    }

    private static Element table(String caption, List<Entry> events) {
        return HtmlParts.table(
                caption,
                List.of("#Time", "Node", "Event", "Value", "#Timestamp", "Holds", "Detail"),
                events.stream().map(HistorySection::row).toList());
    }

    private static Element row(Entry event) {
        return element(
                        "tr",
                        event.event() + event.focus().map(focus -> " " + focus).orElse(""))
                .add(
                        HtmlParts.number(
                                event.focus().map(focus -> focus.sign() + " ").orElse("")
                                        + Amounts.timestamp(event.at())),
                        cell(event.node().map(NodeId::value).orElse("")),
                        cell(event.event()),
                        cell(event.value()),
                        HtmlParts.number(event.timestamp().map(String::valueOf).orElse("")),
                        cell(event.holds().orElse("")),
                        cell(event.detail()));
    }
}
