package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.CommandResult;
import io.ringsim.report.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the pages, in Chromium, with what their commands have printed. All tests share each command's output. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class AdvicePagesTest {
    /** A name with the characters that HTML, a shell or a properties file must escape. */
    private static final String ODD = "<i>&amp;'q'\"";

    private static final String LOST_FILE = """
        ringsim: 1
        profile: "4.1"
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
        model: { ring_delay: 2s }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables: { orders: { rows: 100, row: 1KiB } }
        timeline:
          - { at: 0s, fault: loss, message: FILE, from: n1, next: 1 }
          - { at: 1s, do: bootstrap, node: n4 }
        """;

    private static final String STATUS = """
        Datacenter: dc1
        ===============
        Status=Up/Down
        |/ State=Normal/Leaving/Joining/Moving
        --  Address   Load   Tokens  Owns (effective)  Host ID                               Rack
        UN  10.0.0.1  1 GiB  1       75.0%             00000000-0000-0000-0000-000000000001  r1
        UN  10.0.0.2  1 GiB  1       75.0%             00000000-0000-0000-0000-000000000002  r1
        UN  10.0.0.3  1 GiB  1       75.0%             00000000-0000-0000-0000-000000000003  r1
        UN  10.0.0.4  1 GiB  1       75.0%             00000000-0000-0000-0000-000000000004  r1
        """;

    private static final String DF = """
        Filesystem  Size  Used Avail Use% Mounted on
        /dev/sdb    100G  1.1G   98G   2% /var/lib/cassandra
        """;

    /** A command line, in which {@code @} stands for the folder of the files above, and the page that it writes. */
    enum Command {
        FAILED_RUN("run @lost.yaml --seed 1", "lost/1/report.html"),
        SEEDS("run @lost.yaml --seeds 1..2 --set profile=[2.1,4.1]", "index.html"),
        EXPERIMENT("run @lost.yaml --seeds 1..2 --vary profile=4.0,4.1", "lost/experiment.html"),
        SUITE("run @lost.yaml @other.yaml --seed 1", "index.html"),
        PLAN("plan add --ring @status.txt --with @df.txt --count 2 --profile 4.1", "plan/42/report.html"),
        SEARCH("plan shrink --ring @status.txt --count max", "plan/42/report.html"),
        FAILED_PLAN("plan add --ring @status.txt --down 10.0.0.2", "plan/42/report.html");

        private final String line;
        private final String page;

        Command(String line, String page) {
            this.line = line;
            this.page = page;
        }
    }

    private final Map<Command, String> outputs = new EnumMap<>(Command.class);
    private Path folder = Path.of("");
    private @Nullable Browser browser;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException, InterruptedException {
        var program = Browser.find();
        assumeTrue(program.isPresent(), "needs Chromium");
        folder = Files.createDirectory(temporary.resolve(ODD));
        Files.writeString(folder.resolve("lost.yaml"), LOST_FILE);
        Files.writeString(folder.resolve("other.yaml"), LOST_FILE.replace("4.1", "4.0") + "workload: { rate: 2/s }\n");
        Files.writeString(folder.resolve("status.txt"), STATUS.replace("r1", ODD));
        Files.writeString(folder.resolve("df.txt"), DF);
        browser = Browser.start(program.get(), Files.createDirectory(temporary.resolve("profile")));
        page().resize(1_280, 800);
        page().setColourScheme("light");
    }

    @AfterEach
    void thePageHasReportedNoError() {
        assertThat(page().errors()).isEmpty();
    }

    @AfterAll
    void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    private Browser page() {
        return Objects.requireNonNull(browser);
    }

    private Path out(Command command) {
        return folder.resolve(command.name());
    }

    private CommandResult run(String line, Path out) {
        var words = Stream.of(line.split(" ", -1)).map(word -> word.replace("@", folder + "/"));
        return CommandResult.with(
                Stream.concat(words, Stream.of("--out", out.toString())).toArray(String[]::new));
    }

    /** Opens the page of a command, and returns its standard output. Runs the command if this is its first use. */
    private String open(Command command) throws IOException, InterruptedException {
        String printed = outputs.computeIfAbsent(command, any -> {
            var ran = run(command.line, out(command));
            assertThat(ran.exitCode()).as("%s", ran).isIn(0, 1, 3);
            return ran.out();
        });
        page().open(out(command).resolve(command.page).toUri());
        return printed;
    }

    private String evaluate(String expression) throws IOException, InterruptedException {
        return page().evaluate(expression).asText();
    }

    /** Returns the words of a text, because the terminal and the page differ in punctuation and line breaks. */
    private static String words(String text) {
        return (" " + text + " ").toLowerCase(Locale.ROOT).replaceAll("\\W+", " ");
    }

    /**
     * Asserts that each line of the output, or each cell of a table row, is visible on the open page. The patterns remove
     * only paths of pages, wall times, labels that the page words differently, and the summary of alike
     * variants, which the page lists one by one.
     */
    private void assertPageShows(String printed) throws IOException, InterruptedException {
        String visible = words(evaluate(
                "document.querySelectorAll('.copy').forEach(button => button.remove());" + " document.body.innerText"));
        var cells = printed.replaceAll("(?m)^Report\\b.*|^failed +\\w+ \\(.*\\)$", "")
                .replaceAll(
                        "(?m)^\\d+\\. |^Verdict: |^! |^lost: (failed, |2 seeds, )?|^seed 1: failed; reproduce with ",
                        "")
                .replaceAll("\\(Cassandra\\s+(\\S+),\\s+seed\\s+(\\d+)\\)", "  profile $1  seed $2")
                .replaceAll("(?m)\\(likewise .*\\)$", "")
                .replace("--verbose", "the table of checks")
                .split("\n| {2,}", -1);

        assertThat(Stream.of(cells).filter(cell -> !visible.contains(words(cell))))
                .as("the parts of this output that the page lacks:%n%s", printed)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        FAILED_RUN  | Remedy: add retry                 | Not calibrated
        SEEDS       | Remedy: add retry                 | profile 2.1, 4.1 (only 5.0
        EXPERIMENT  | Remedy: add retry                 | also: 2
        SUITE       | Remedy: add retry                 | 4.0 (only 5.0 was recorded), and the latency model
        PLAN        | nodetool setstreamthroughput      | Not calibrated
        SEARCH      | count                             | (--with df.txt): df -h
        FAILED_PLAN | Necessary replicas                | Assumed
        """)
    void aPageShowsEverythingThatTheTerminalPrints(Command command, String advice, String other) throws Exception {
        String printed = open(command);

        assertThat(printed).as("the case has advice to find").contains(advice, other);
        assertPageShows(printed);
        assertThat(evaluate("document.body.innerText")).doesNotContain("--verbose");
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED_RUN", "PLAN"})
    void soDoesAReportThatIsRebuiltFromItsFolder(Command command) throws Exception {
        String printed = open(command);
        var rebuilt = out(command).resolve("rebuilt.html");

        CommandResult.with("report", out(command) + "/" + Path.of(command.page).getParent(), "-o", rebuilt.toString());

        page().open(rebuilt.toUri());
        assertPageShows(printed);
    }

    @Test
    void aReportShowsTheWarningsAboutItsScenarioFileThatTheTerminalPrintsOnce() throws Exception {
        var file = Files.writeString(
                folder.resolve("late.yaml"), LOST_FILE + "  - { at: 2h, fault: heal }\nlimits: { virtual: 2s }\n");
        var out = folder.resolve("late");
        var warning = "the run ends at its limit of 2s before it reaches this step; use an earlier time";

        var ran = CommandResult.with("run", file.toString(), "--seed", "1", "--out", out.toString());

        assertThat(ran.err() + ran.out()).containsOnlyOnce(warning);
        for (var page : List.of("late/1/report.html", "index.html")) {
            page().open(out.resolve(page).toUri());
            assertThat(evaluate("document.querySelector('header').innerText"))
                    .containsOnlyOnce(file + ":" + (LOST_FILE.lines().count() + 1) + ": " + warning);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run @early.yaml --seeds 1..2                               | index.html            | before it reaches this step
        run @early.yaml --seeds 1..2                               | early/experiment.html | before it reaches this step
        plan add --ring @negative.txt                              | plan/42/report.html   | negative load -1 GiB
        plan add --ring @status.txt --replication SimpleStrategy:9 | plan/42/report.html   | 9 replicas, but the ring has 4
        """)
    void soDoThePagesOfSweepsAndPlans(String line, String page, String warning, @TempDir Path out) throws Exception {
        Files.writeString(
                folder.resolve("early.yaml"), LOST_FILE + "  - { at: 2h, fault: heal }\nlimits: { virtual: 2s }\n");
        Files.writeString(folder.resolve("negative.txt"), STATUS.replaceFirst(" 1 GiB ", "-1 GiB "));

        var ran = run(line, out);

        assertThat(ran.err()).contains(warning);
        page().open(out.resolve(page).toUri());
        assertThat(evaluate("document.body.innerText")).contains(warning);
    }

    @Test
    void theComparisonOfStoredResultsShowsEverythingThatTheTerminalPrints() throws Exception {
        open(Command.SUITE);
        String stored = out(Command.SUITE).toString();
        var rebuilt = folder.resolve("comparison.html");

        var compared = CommandResult.with("compare", stored, stored, "--report", rebuilt.toString());

        page().open(rebuilt.toUri());
        assertThat(evaluate("document.body.innerText")).contains("Remedy: add retry", "Not calibrated");
        assertPageShows(compared.out());
    }

    @Test
    void theMarkdownSummaryHasTheRemedyAndTheCaveat() throws Exception {
        var advice = open(Command.SUITE).lines().map(String::strip).filter(line -> line.matches("(Remedy|Not cal).*"));

        assertThat(out(Command.SUITE).resolve("summary.md")).content().contains(advice.toList());
    }

    /** Clicks each visible Copy button inside an element with the mouse, and returns what it has put on the clipboard. */
    private List<String> copyAll(String selector) throws IOException, InterruptedException {
        int count = page().evaluate(
                        "window.copied = []; navigator.clipboard.writeText = async text => copied.push(text);"
                                + " [...document.querySelectorAll('" + selector
                                + " .copy')].filter(one => one.checkVisibility())"
                                + ".map((button, k) => button.id = 'copy-' + k).length")
                .asInt();
        var texts = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            page().click("copy-" + i);
            texts.add(evaluate("copied[" + i + "]"));
        }
        return texts;
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED_RUN", "EXPERIMENT", "SUITE"})
    void eachCommandOfTheTerminalHasAButtonThatCopiesIt(Command command) throws Exception {
        var commands = open(command)
                .lines()
                .filter(line -> line.contains("ringsim run "))
                .map(line -> line.replaceFirst("^ +|^.*reproduce with ", ""))
                .toList();

        assertThat(commands).isNotEmpty().allMatch(line -> line.contains("<i>&amp;"));
        assertThat(copyAll("body")).containsAll(commands).allMatch(text -> text.matches("\\S*ringsim run .*"));
    }

    @Test
    void aPageWithoutChartsHasCopyButtonsToo() throws Exception {
        String printed = open(Command.FAILED_RUN);

        page().open(out(Command.FAILED_RUN).resolve("index.html").toUri());

        assertThat(printed).contains("reproduce with " + copyAll("article").getFirst() + "\n");
    }

    @Test
    void theCommandsAmongTheAdviceOfAPlanCanBeCopied() throws Exception {
        String printed = open(Command.PLAN);

        assertThat(copyAll("header"))
                .contains("nodetool setstreamthroughput -m 100", "cqlsh -e 'DESCRIBE SCHEMA'", "nodetool tablestats")
                .allMatch(text -> text.contains(" replay ") || printed.contains(" " + text + "\n"));
    }

    @Test
    void aRunbookIsCopiedWholeAndAsOneBoxForEachFileOrCommand() throws Exception {
        String printed = open(Command.PLAN);
        String runbook = printed.substring(printed.indexOf("\n1. On ") + 1);

        var copied = copyAll("#runbook");

        assertThat(copied)
                .startsWith(
                        runbook,
                        "nodetool status; nodetool describecluster",
                        "dc=dc1\nrack=\\<i\\>\\&amp\\;\\'q\\'\\\"",
                        "num_tokens: 1\nallocate_tokens_for_local_replication_factor: 3",
                        "sudo systemctl start cassandra    # with an empty data directory");
        assertThat(copied.stream().skip(1).flatMap(String::lines))
                .containsExactlyElementsOf(runbook.lines()
                        .filter(line -> line.matches(" {5}[^#].*"))
                        .map(String::strip)
                        .toList());
        assertThat(evaluate("[...document.querySelectorAll('.copy')].filter(one => one.innerText === 'Copied').length"))
                .isEqualTo("1");
    }

    private List<String> labels(String selector) throws IOException, InterruptedException {
        return page().evaluate("[...document.querySelectorAll('" + selector + "')].map(each => each.textContent)")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    @Test
    void aPlanSharesNoLabelWithItsTableOrItsSimulation() throws Exception {
        open(Command.PLAN);

        assertThat(labels("header dt"))
                .contains("Duration", "Ownership", "Peak range")
                .doesNotContainAnyElementsOf(labels("header th, #simulation dt, #identity dt"));
        assertThat(labels("header th")).contains("Balance");
        assertThat(labels("#identity dt")).contains("Duration (simulation)", "Peak range (simulation)");
    }

    @Test
    void aPlanWithoutARunbookSaysWhy() throws Exception {
        var reason = open(Command.FAILED_PLAN).lines().filter(line -> line.startsWith("! "));

        assertThat(evaluate("document.getElementById('runbook').innerText"))
                .contains(
                        "no runbook, because", reason.findFirst().orElseThrow().substring(2));
    }

    @Test
    void anExperimentKeepsItsAxisAfterAVisitToAVariantAndItsRun() throws Exception {
        open(Command.EXPERIMENT);
        page().evaluate("(list => { list.selectedIndex = 1; list.onchange(); })(document.getElementById('axis'))");
        page().evaluate("document.querySelector('a[href=\"#variant-1\"]').id = 'variant';"
                + " document.querySelector('#variant-1 td a').id = 'report';"
                + " addEventListener('hashchange', () => window.hasFollowed = true)");

        page().click("variant");
        page().await("window.hasFollowed");
        page().click("report");
        page().await("location.pathname.endsWith('report.html') && document.readyState === 'complete'");
        page().evaluate("setTimeout(() => history.back())");
        page().await("location.hash === '#variant-1' && document.readyState === 'complete'");

        assertThat(evaluate("document.getElementById('axis').value")).isEqualTo("seed");
        assertThat(evaluate("document.getElementById('plots').innerText")).contains("Each point is one run");
    }
}
