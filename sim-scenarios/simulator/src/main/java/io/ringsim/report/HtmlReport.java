package io.ringsim.report;

import static io.ringsim.report.HtmlParts.paragraph;
import static io.ringsim.report.HtmlParts.section;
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
 * The self-contained HTML report of a run. It shows the verdict, then the player, which charts and animates the run, and
 * then the tables. The same facts are available without JavaScript, in print and to a screen reader.
 */
final class HtmlReport {
    /** The player's resources, loaded and bundled once for all pages. */
    private static final class Player {
        static final String HTML = Script.resource("player.html");
        static final String CSS = Script.resource("player.css");
        static final String SCRIPT = Script.of("player");
    }

    private final StoredRun stored;
    private final boolean linksToFolder;
    private final RunResult run;
    private final List<NodeTable.Row> nodes;

    private HtmlReport(StoredRun stored, boolean linksToFolder) {
        this.stored = stored;
        this.linksToFolder = linksToFolder;
        this.run = stored.result();
        this.nodes = NodeTable.rows(stored.initialNodes(), run.nodes());
    }

    /** Returns a report that does not link to other files. */
    static String renderStandalone(StoredRun run) {
        var keyHistory = run.readKeyHistory();
        return new HtmlReport(run, /* linksToFolder= */ false).page(keyHistory);
    }

    /**
     * Returns the report that links to the other files of the run folder. The key history is passed in rather than read
     * from the folder, because this method also runs in JUnit tests, whose Jackson may be too old for {@link Json} to read.
     */
    static String renderForFolder(StoredRun run, Optional<KeyHistory> keyHistory) {
        return new HtmlReport(run, /* linksToFolder= */ true).page(keyHistory);
    }

    /** Returns the page for a run in progress, which receives updates from the server. */
    static String renderLive(StoredRun run, String json) {
        var body = new ArrayList<Element>();
        body.add(Headline.liveHeader(run));
        body.add(element("main")
                .add(new Markup.Verbatim(Script.resource("live.html")))
                .add(new Markup.Verbatim(Player.HTML)));
        body.add(jsonScript(json));
        return HtmlPage.withLiveScript(
                run.result().scenario() + ", live", Player.CSS + Script.resource("live.css"), body, Player.SCRIPT);
    }

    private static Element jsonScript(String json) {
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
        body.addAll(
                stored.plan().map(plan -> Headline.ofPlan(plan, stored)).orElseGet(() -> List.of(Headline.of(stored))));
        keyHistory.map(this::historySection).ifPresent(body::add);
        body.add(main);
        if (linksToFolder) {
            body.add(footer());
        }

        var verdict = stored.plan().map(PlanSummary::verdict).orElse(RunJson.lowerCaseName(run.outcome()));
        var title = stored.title() + ", seed " + run.seed() + ": " + verdict;
        if (!hasPlayer) {
            return HtmlPage.of(title, Player.CSS, body);
        }
        body.add(jsonScript(PlayJson.of(stored)));
        return HtmlPage.withCharts(title, Player.CSS, body, Player.SCRIPT);
    }

    private Element historySection(KeyHistory history) {
        String heading = "History of "
                + history.location().key().map(key -> "key " + key).orElse("a range");
        return section("history", heading, HistorySection.of(history, run, StoredRun.explainCommand(stored.folder())));
    }

    private List<Element> sections() {
        var sections = new ArrayList<Element>();
        run.clients()
                .ifPresent(clients ->
                        sections.add(section("clients", "Client requests", List.of(LoadTables.clients(clients)))));
        sections.add(section(
                "checks", stored.plan().isPresent() ? "Checks of the simulation" : "Checks", ChecksSection.of(run)));
        sections.add(collapsible("operations", "Operations", List.of(Operations.table(run))));
        if (!nodes.isEmpty()) {
            sections.add(collapsible(
                    "nodes",
                    "Nodes before and after",
                    List.of(
                            NodeTable.html(nodes, stored.involvedNodes()),
                            BalanceTable.table(stored.initialNodes(), run.nodes()))));
        }
        if (!run.resources().isEmpty()) {
            var caption =
                    "The mean of all members, and the peak of the busiest node. Above 100%, the demand exceeded the capacity";
            sections.add(collapsible(
                    "resources",
                    "Peak utilization",
                    List.of(HtmlTable.of(caption, LoadTables.resources(run.resources())))));
        }
        sections.add(collapsible("streams", "Streams", List.of(StreamTable.html(stored))));
        sections.add(collapsible("network", "Network", List.of(TrafficTable.of(run.network()))));
        sections.add(collapsible("events", "Events", events()));
        sections.add(collapsible(
                "identity",
                "Run details",
                List.of(Headline.answerList(stored, Answer.of(run)), Headline.runDetails(stored))));
        return sections;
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
        return List.of(
                HtmlTable.ofFirstRows(stored.events().size(), stored.eventCount(), "event", "events.ndjson", table));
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
