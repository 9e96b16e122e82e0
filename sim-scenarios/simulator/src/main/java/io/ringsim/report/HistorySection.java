package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.explain.KeyHistory;
import io.ringsim.explain.KeyHistory.Entry;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.report.Markup.Element;
import java.util.List;

/** The section of the report that explains a failed data check: the failure, a chart of the replicas, and the events. */
public final class HistorySection {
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
        return HtmlTable.of(
                caption,
                table(events).without(""),
                event -> event.event() + event.focus().map(focus -> " " + focus).orElse(""));
    }

    /** Returns the events as a table. The sign of an event's focus has a column without a heading; HTML shows it with the time. */
    public static DataTable<Entry> table(List<Entry> events) {
        return DataTable.of(events)
                .text("", event -> event.focus().map(KeyHistory.Focus::sign))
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
                .csv("until", Entry::until)
                .csv("focus", Entry::focus);
    }
}
