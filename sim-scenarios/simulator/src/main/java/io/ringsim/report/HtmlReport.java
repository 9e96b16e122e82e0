package io.ringsim.report;

import static io.ringsim.report.HtmlParts.paragraph;
import static io.ringsim.report.Markup.element;

import io.ringsim.explain.KeyHistory;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.report.Markup.Element;
import io.ringsim.report.player.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The self-contained HTML report of a run: the verdict, the charts of its bounds, the player, then the tables. The same facts are available
 * without JavaScript, in print and to a screen reader.
 */
final class HtmlReport {
    /** The player's resources, loaded and bundled once for all pages. */
    private static final class Player {
        static final String HTML = Script.resource("player.html");
        static final String CSS = Script.resource("player.css");
        static final String SCRIPT = Script.of("player");
    }

    private final StoredRun stored;
    private final boolean isInFolder;
    private final RunResult run;
    private final List<NodeTable.Row> nodes;

    private HtmlReport(StoredRun stored, boolean isInFolder) {
        this.stored = stored;
        this.isInFolder = isInFolder;
        this.run = stored.result();
        this.nodes = NodeTable.rows(stored.before(), run.nodes());
    }

    /** Returns the report. If {@code isInFolder} is true, the report links to the other files of the run folder. */
    static String of(StoredRun run, boolean isInFolder) {
        return of(run, run.keyHistory(), isInFolder);
    }

    /** Returns the report without reading the run folder, which {@link Json} cannot do with every version of Jackson. */
    static String of(StoredRun run, Optional<KeyHistory> keyHistory, boolean isInFolder) {
        return new HtmlReport(run, isInFolder).page(keyHistory);
    }

    /** Returns the page for a run in progress, which receives updates from the server. */
    static String live(StoredRun run, String json) {
        var body = new ArrayList<Element>();
        body.add(Headline.live(run));
        body.add(element("main")
                .add(new Markup.Verbatim(Script.resource("live.html")))
                .add(new Markup.Verbatim(Player.HTML)));
        body.add(data(json));
        return HtmlPage.live(
                run.result().scenario() + ", live", Player.CSS + Script.resource("live.css"), body, Player.SCRIPT);
    }

    private static Element data(String json) {
        return element("script")
                .with("type", "application/json")
                .with("id", "run")
                .add(new Markup.Verbatim(json));
    }

    private String page(Optional<KeyHistory> keyHistory) {
        boolean hasPlayer = !nodes.isEmpty();
        var main = hasPlayer
                ? element("main")
                        .add(new Markup.Verbatim(Player.HTML), element("div").add(sections()))
                : element("main").add(sections());

        var body = new ArrayList<Element>();
        body.add(Headline.of(stored));
        keyHistory.map(this::historySection).ifPresent(body::add);
        body.add(main);
        if (isInFolder) {
            body.add(footer());
        }

        var title = run.scenario() + ", seed " + run.seed() + ": " + RunJson.word(run.outcome());
        if (!hasPlayer) {
            return HtmlPage.of(title, Player.CSS, body);
        }
        body.add(data(PlayJson.of(stored)));
        return HtmlPage.withCharts(title, Player.CSS, body, Player.SCRIPT);
    }

    private Element historySection(KeyHistory history) {
        String heading = "History of "
                + history.location().key().map(key -> "key " + key).orElse("a range");
        return section("history", heading, HistorySection.of(history, run, StoredRun.explain(stored.folder())));
    }

    private List<Element> sections() {
        var sections = new ArrayList<Element>();
        run.clients()
                .ifPresent(clients ->
                        sections.add(section("clients", "Client requests", List.of(LoadTables.clients(clients)))));
        sections.add(section("checks", "Checks", Checks.of(run)));
        sections.add(collapsible("operations", "Operations", List.of(Operations.table(run))));
        if (!nodes.isEmpty()) {
            sections.add(collapsible(
                    "nodes",
                    "Nodes before and after",
                    List.of(NodeTable.html(nodes), BalanceTable.table(stored.before(), run.nodes()))));
        }
        if (!run.resources().isEmpty()) {
            var caption = "On the busiest node. Above 100%, the demand exceeded the capacity";
            sections.add(collapsible(
                    "resources",
                    "Peak utilization",
                    List.of(HtmlTable.of(caption, LoadTables.resources(run.resources())))));
        }
        sections.add(collapsible("streams", "Streams", List.of(StreamTable.html(run))));
        sections.add(collapsible("network", "Network", List.of(TrafficTable.of(run.network()))));
        sections.add(collapsible("events", "Events", events()));
        sections.add(collapsible(
                "identity",
                "Run details",
                List.of(Headline.answer(Answer.of(run), List.of()), Headline.identity(stored))));
        return sections;
    }

    private static Element section(String id, String heading, List<? extends Markup> content) {
        return HtmlParts.section(id, heading, content).with("class", "panel");
    }

    /** Returns a collapsible section. It is open without JavaScript and in print; the script collapses it on load. */
    private static Element collapsible(String id, String heading, List<? extends Markup> content) {
        return element("details", "panel")
                .with("id", id)
                .with("open", "open")
                .add(element("summary").add(element("h2").text(heading)))
                .add(content);
    }

    private List<Element> events() {
        if (stored.events().isEmpty()) {
            return List.of(paragraph("No events were recorded."));
        }
        var table = DataTable.of(stored.events())
                .timestamp("Time", RunEvent::at)
                .text("Node", RunEvent::subject)
                .text("Event", event -> event.briefText().orElseGet(() -> LogLine.describe(event)));
        return List.of(HtmlTable.first(stored.events().size(), stored.eventCount(), "event", "events.ndjson", table));
    }

    private static Element footer() {
        var files = RunFolder.FILES.stream()
                .filter(file -> !file.equals(RunFolder.REPORT))
                .map(file -> (Markup)
                        element("li").add(element("a").with("href", file).text(file)))
                .toList();
        return element("footer")
                .add(paragraph("Other files of this run:"))
                .add(element("ul").add(files));
    }
}
