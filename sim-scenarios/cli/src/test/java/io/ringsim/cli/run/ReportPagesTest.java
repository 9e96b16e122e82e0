package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.cli.CommandResult;
import io.ringsim.data.Amounts;
import io.ringsim.report.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the pages, in Chromium, with the files of their runs. Each run is made once, and all tests share it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class ReportPagesTest {
    private static final Path EXAMPLES = Path.of(System.getProperty("ringsim.root"), "examples");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MODEL = "$run.readRun(JSON.parse(document.getElementById('run').textContent))";
    private static final String THROUGHPUT = "model.stream_throughput_outbound";

    private static final String GROW = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 2 }
            tables: { orders: { data_per_node: 100MiB } }
        timeline:
          - { at: 1s, do: bootstrap, node: n4 }
        expect:
          - { node: n4, state: NORMAL, within: 5m }
        """;

    /** A command line, in which {@code @} stands for the examples and {@code %} for the scenarios above. */
    enum Run {
        README("run @join-and-leave.yaml"),
        FAILED("run %hurry.yaml --seed 1"),
        PLAN("plan add --ring @cluster/status.txt --with @cluster/df.txt --count 3"),
        EXPERIMENT("run %grow.yaml --vary " + THROUGHPUT + "=1MiB/s,unlimited,10MiB/s"),
        WARNED("run %grow.yaml --vary model.disk.capacity=150MiB,1TiB"),
        LARGE("run @large-ring.yaml"),
        OUTAGE("run @experiments/datacenter-outage.yaml"),
        TUTORIAL("run @tutorial/3-clients.yaml"),
        BUG("run @tutorial/6-bug.yaml --seed 11"),
        FAULTS("run @faults.yaml --seed 8 --set model.ring_delay=10s");

        private final String line;

        Run(String line) {
            this.line = line;
        }
    }

    private Path out = Path.of("");
    private @Nullable Browser browser;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException, InterruptedException {
        var program = Browser.find();
        assumeTrue(program.isPresent(), "needs Chromium");
        out = folder;
        Files.writeString(out.resolve("grow.yaml"), GROW);
        Files.writeString(out.resolve("hurry.yaml"), GROW.replace("5m", "2s"));
        browser = Browser.start(program.get(), Files.createDirectory(out.resolve("profile")));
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

    /** Returns the first file of a name that a run has written. Makes the run if this is its first use. */
    private Path file(Run run, String name) throws IOException {
        var base = out.resolve(run.name());
        if (!Files.exists(base)) {
            var words = new ArrayList<String>();
            for (var word : run.line.split(" ", -1)) {
                words.add(word.replace("@", EXAMPLES + "/").replace("%", out + "/"));
            }
            words.addAll(List.of("--out", base.toString()));
            var ran = CommandResult.with(words.toArray(String[]::new));
            assertThat(ran.exitCode()).as(ran.err()).isIn(0, 1, 3);
        }
        try (var files = Files.walk(base)) {
            return files.filter(file -> file.endsWith(name))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
    }

    private JsonNode verdict(Run run) throws IOException {
        return JSON.readTree(file(run, "verdict.json").toFile());
    }

    private List<Map<String, String>> csv(Run run, String name) throws IOException {
        var lines = Files.readAllLines(file(run, name));
        var columns = lines.get(0).split(",", -1);
        var rows = new ArrayList<Map<String, String>>();
        for (var line : lines.subList(1, lines.size())) {
            var values = line.split(",", -1);
            var row = new HashMap<String, String>();
            for (int i = 0; i < columns.length; i++) {
                row.put(columns[i], values[i]);
            }
            rows.add(row);
        }
        return rows;
    }

    private static String field(Map<String, String> row, String column) {
        return Objects.requireNonNull(row.get(column));
    }

    private static long number(Map<String, String> row, String column) {
        return Long.parseLong(field(row, column));
    }

    private static long millis(JsonNode duration) {
        return Duration.parse(duration.asText()).toMillis();
    }

    private void open(Run run, String fragment) throws IOException, InterruptedException {
        page().open(URI.create(file(run, "report.html").toUri() + fragment));
    }

    /** Changes the address of the open page, as a user who edits it does. */
    private void edit(String fragment) throws IOException, InterruptedException {
        page().evaluate("new Promise(done => { addEventListener('hashchange', () => done(), { once: true });"
                + " if (location.hash === '" + fragment + "') done(); else location.hash = '" + fragment + "'; })");
    }

    private String evaluate(String expression) throws IOException, InterruptedException {
        return page().evaluate(expression).asText();
    }

    private String text(String selector) throws IOException, InterruptedException {
        return evaluate("document.querySelector('" + selector + "').textContent");
    }

    private List<String> strings(String expression) throws IOException, InterruptedException {
        var strings = new ArrayList<String>();
        page().evaluate(expression).forEach(item -> strings.add(item.asText()));
        return strings;
    }

    private List<String> texts(String selector) throws IOException, InterruptedException {
        return strings("[...document.querySelectorAll('" + selector + "')].map(each => each.textContent)");
    }

    /** Returns a column of the table of nodes at the displayed time, by node. */
    private JsonNode column(String name) throws IOException, InterruptedException {
        return page().evaluate("Object.fromEntries([...document.querySelectorAll('#nodes-now tbody tr')]"
                + ".map(row => [row.cells[0].textContent, row.querySelector('." + name + "').textContent]))");
    }

    private int bottomOf(String selector) throws IOException, InterruptedException {
        return page().evaluate("document.querySelector('" + selector + "').getBoundingClientRect().bottom + scrollY")
                .asInt();
    }

    @ParameterizedTest
    @EnumSource(names = {"README", "FAILED", "PLAN", "EXPERIMENT", "LARGE"})
    void aReportAgreesWithTheFilesOfItsRunAtTheStartInTheMiddleAndAtTheEnd(Run run) throws Exception {
        var verdict = verdict(run);
        long end = millis(verdict.get("virtualTime"));
        open(run, "#at=0");

        assertThat(text("h1"))
                .containsIgnoringCase(verdict.at("/plan/verdict")
                        .asText(verdict.get("outcome").asText()));
        assertNodesAre(csv(run, "nodes.csv"), "load_bytes_before", "owns_before");
        for (long time : List.of(0L, end / 2, end)) {
            edit("#at=" + time + "ms");
            assertSessionsAndFaultsAt(run, time, end);
            if (time == end / 2) {
                assertSamplesAt(run, time);
            }
        }
        assertNodesAre(csv(run, "nodes.csv"), "load_bytes", "owns");
        assertOwnershipChangesOnlyBetweenStreamingAndTheLastMovement(run, end / 2);
        long streamed = csv(run, "streams.csv").stream()
                .mapToLong(row -> number(row, "bytes_received") + number(row, "bytes_sent"))
                .sum();
        assertThat(text("#moved")).isEqualTo(Amounts.bytes(streamed));
    }

    private void assertNodesAre(List<Map<String, String>> nodes, String loadColumn, String ownsColumn)
            throws Exception {
        var loads = column("load");
        var shares = column("share");
        for (var node : nodes) {
            var name = field(node, "node");
            double owns = field(node, ownsColumn).isEmpty() ? 0 : Double.parseDouble(field(node, ownsColumn));
            if (owns == 0) {
                assertThat(shares.get(name).asText()).as(name).isEmpty();
            } else {
                assertThat(percent(shares.get(name))).as(name).isCloseTo(100 * owns, within(0.0501));
                assertThat(loads.get(name).asText()).as(name).isEqualTo(Amounts.bytes(number(node, loadColumn)));
            }
        }
    }

    /** Checks the middle of the run too, unless it lies between the two times, for which no file has the ownership. */
    private void assertOwnershipChangesOnlyBetweenStreamingAndTheLastMovement(Run run, long middle) throws Exception {
        var streamedByOperation = new HashMap<String, Long>();
        for (var row : csv(run, "streams.csv")) {
            streamedByOperation.merge(field(row, "id").split("-", -1)[0], number(row, "ended_millis"), Math::max);
        }
        long streamed = Collections.min(streamedByOperation.values()) - 1;
        long settled = verdict(run)
                .get("operations")
                .valueStream()
                .filter(operation -> !operation.get("operation").asText().equals("cleanup"))
                .mapToLong(operation -> millis(operation.get("ended")))
                .max()
                .orElseThrow();

        for (long time : List.of(Math.min(middle, streamed), streamed, settled, Math.max(middle, settled))) {
            edit("#at=" + time + "ms");
            var shares = column("share");
            for (var node : csv(run, "nodes.csv")) {
                double owns = Double.parseDouble("0" + field(node, time <= streamed ? "owns_before" : "owns"));
                assertThat(percent(shares.get(field(node, "node"))))
                        .as("%s at %d ms", field(node, "node"), time)
                        .isCloseTo(100 * owns, within(0.0501));
            }
        }
    }

    private static double percent(JsonNode text) {
        return Double.parseDouble("0" + text.asText().replace("%", ""));
    }

    /** The shares add up as they did at the start, and each load is the last sample until the time, with its time. */
    private void assertSamplesAt(Run run, long time) throws Exception {
        var nodes = csv(run, "nodes.csv");
        double total = 0;
        for (var share : column("share")) {
            total += percent(share);
        }
        double initial = nodes.stream()
                .mapToDouble(node -> 100 * Double.parseDouble("0" + field(node, "owns_before")))
                .sum();
        assertThat(total).isCloseTo(initial, within(0.05 * nodes.size()));

        var samples = new HashMap<String, JsonNode>();
        for (var line : Files.readAllLines(file(run, "events.ndjson"))) {
            var event = JSON.readTree(line);
            boolean isLoad = List.of("node-at-start", "node-load")
                    .contains(event.get("kind").asText());
            if (isLoad && millis(event.get("at")) <= time) {
                samples.put(event.get("node").asText(), event);
            }
        }
        var loads = column("load");
        var times = column("load-time");
        assertThat(samples).isNotEmpty().allSatisfy((node, sample) -> {
            long bytes = sample.path("load").asLong() + sample.path("bytes").asLong();
            assertThat(loads.get(node).asText()).as(node).isEqualTo(Amounts.bytes(bytes));
            assertThat(times.get(node).asText())
                    .isEqualTo(Amounts.timestamp(Duration.parse(sample.get("at").asText())));
        });
    }

    private void assertSessionsAndFaultsAt(Run run, long time, long end) throws Exception {
        var running = csv(run, "streams.csv").stream()
                .filter(row -> number(row, "started_millis") <= time
                        && (time < number(row, "ended_millis")
                                || field(row, "state").equals("STREAMING")))
                .map(row -> field(row, "id"))
                .toList();
        assertThat(strings("$run.running(" + MODEL + ", " + time + ").map(session => session.id)"))
                .containsExactlyInAnyOrderElementsOf(running);

        var active = new ArrayList<String>();
        for (var fault : verdict(run).get("faults")) {
            long until = millis(fault.get("ended"));
            if (millis(fault.get("started")) <= time && (time < until || until == end)) {
                active.add(fault.get("detail").asText());
            }
        }
        assertThat(strings("$run.activeFaults(" + MODEL + ", " + time + ").map(fault => fault.detail)"))
                .containsExactlyInAnyOrderElementsOf(active);
    }

    @Test
    void ownershipChangesWhenANodeHasJoinedAndItsRangesArePendingUntilThen() throws Exception {
        long joined = millis(verdict(Run.README).at("/operations/0/ended"));
        long streaming = number(csv(Run.README, "streams.csv").get(0), "started_millis");

        open(Run.README, "#at=" + streaming + "ms");
        assertThat(text("#legend")).contains("pending ranges of n4");
        assertThat(column("share").toString())
                .isEqualTo("{'n1':'100.0%','n2':'100.0%','n3':'100.0%','n4':''}".replace('\'', '"'));
        edit("#at=" + joined + "ms");
        assertThat(text("#legend")).doesNotContain("n4");
        assertThat(column("share"))
                .allSatisfy(share -> assertThat(percent(share)).isBetween(50.0, 99.0));
    }

    @Test
    void aLargeRingHasNoFalseOwnerAndBeginsWithTheNodesThatTookPart() throws Exception {
        var sources = csv(Run.LARGE, "streams.csv").stream()
                .map(row -> field(row, "peers"))
                .toList();

        open(Run.LARGE, "#at=600&node=n1001");

        assertThat(column("share"))
                .allSatisfy(share -> assertThat(percent(share)).isLessThan(1));
        for (var table : List.of("#nodes .wide:first-of-type", "#nodes-now")) {
            var names = texts(table + " tbody th");
            assertThat(names.get(0)).isEqualTo("n1001");
            assertThat(names.subList(1, 1 + sources.size())).containsExactlyInAnyOrderElementsOf(sources);
        }
        assertThat(text("#messages"))
                .doesNotContain("\u2026")
                .contains(sources.stream().map(node -> "from " + node + ":").toList());
        assertThat(Files.size(file(Run.LARGE, "report.html"))).isLessThan(1_500_000);
    }

    /** Returns the value of a node's line in the disk chart at a time, or 0 if it has none. */
    private double chartedDisk(String node, long millis) throws Exception {
        return page().evaluate("(({ chart }) => chart.series.find(one => one.label === '" + node
                        + "').values[chart.x.findLastIndex(t => t <= " + millis
                        + ")])($charts.plots.get('answer-charts')[0])")
                .asDouble();
    }

    @Test
    void theDiskOfAJoiningNodeIsEmptyAtFirstAndNeverAheadOfItsStreams() throws Exception {
        open(Run.LARGE, "#at=600");
        double received =
                page().evaluate("$run.movedInAll(" + MODEL + ", 600000)").asDouble();

        assertThat(chartedDisk("n1001", 0)).isZero();
        assertThat(chartedDisk("n1001", 600_000)).isBetween(0.7 * received, 1.03 * received);
    }

    @Test
    void theLoadFallsWithTheCleanup() throws Exception {
        var node = "10.0.1.11";
        var rows = csv(Run.PLAN, "disks.csv").stream()
                .filter(row -> field(row, "node").equals(node) && number(row, "start_ms") <= 79_000_000)
                .toList();
        long bytes = number(rows.get(rows.size() - 1), "data_bytes");

        open(Run.PLAN, "#at=79000");

        assertThat(bytes).isLessThan(number(rows.get(0), "data_bytes") * 3 / 4);
        assertThat(column("load").get(node).asText()).isEqualTo(Amounts.bytes(bytes));
        assertThat(bottomOf("header .copy")).isLessThan(800);
    }

    @Test
    void theFirstScreenOfAFailedRunHasTheCauseTheOpenSessionAndTheCommand() throws Exception {
        var unfinished = csv(Run.FAILED, "streams.csv").stream()
                .filter(row -> number(row, "ended_millis") > 2_000)
                .findFirst()
                .orElseThrow();

        open(Run.FAILED, "");

        assertThat(text("header")).contains("n4 is NORMAL within 2s");
        assertThat(text("#session-title")).contains(field(unfinished, "id"));
        assertThat(text("#clock")).isEqualTo("2s");
        assertThat(text("#caption")).startsWith("Expectation failed");
        assertThat(text("#detail"))
                .startsWith(field(unfinished, "peers") + " is still streaming to n4, at ")
                .contains(" of " + Amounts.bytes(number(unfinished, "bytes_received")))
                .doesNotContain("has streamed");
        assertThat(text("header .command")).endsWith("scenario.lock.yaml --seed 1");
        assertThat(bottomOf("header .copy")).isLessThan(400);
        page().evaluate("navigator.clipboard.writeText = async text => { window.copied = text; };"
                + " document.querySelector('header .copy').click()");
        assertThat(evaluate("window.copied")).isEqualTo(text("header .command"));
    }

    @Test
    void aRetriedFileIsNamedWithItsSessionAndItsFault() throws Exception {
        var id = csv(Run.README, "streams.csv").stream()
                .filter(row -> number(row, "retries") > 0)
                .map(row -> field(row, "id"))
                .findFirst()
                .orElseThrow();
        open(Run.README, "#at=0");

        edit(evaluate("document.querySelector('header a').hash"));

        var file = texts("#files tr.no td");
        var name = file.get(0) + " file " + file.get(1) + ", SSTable " + file.get(2);
        assertThat(name).matches("shop.orders file \\d, SSTable \\d+");
        assertThat(file.get(5)).isEqualTo("2");
        assertThat(file.get(7)).startsWith("corrupt-file corrupted");
        assertThat(text("#session-title")).contains(id);
        assertThat(text("header")).contains(id, name);
        assertThat(text("#messages")).contains("Retry: " + name);
        assertThat(text("#events")).contains("asks n1 to resend " + name);
        assertThat(texts("#streams tbody th")).contains(id);
    }

    @Test
    void aBandHasItsOwnLabelAndANodeOneColour() throws Exception {
        open(Run.README, "#at=0");
        var plots = "[...$charts.plots.values()].flat()";

        assertThat(strings(plots + ".flatMap(plot => plot.labels)"))
                .contains("slow disk n4")
                .doesNotContain("corrupt file from n1");
        assertThat(strings("[...new Set(" + plots + ".flatMap(plot => plot.chart.series)"
                        + ".filter(one => /^n\\d$/.test(one.label)).map(one => one.label + one.colour))]"))
                .containsExactlyInAnyOrder("n1#0072b2", "n2#e69f00", "n3#009e73", "n4#cc79a7");
    }

    private String picture() throws Exception {
        return evaluate(
                "['clock', 'caption', 'session-title', 'nodes-now'].map(id => document.getElementById(id).textContent)"
                        + " + document.getElementById('ring').toDataURL() + document.getElementById('split').value");
    }

    @Test
    void steppingVisitsEveryEventInBothDirections() throws Exception {
        open(Run.README, "#verdict");
        var titles = texts("#timeline span:last-child");

        for (int i = titles.size() - 1; i > 0; i--) {
            assertThat(text("#caption")).isEqualTo(titles.get(i));
            page().press("ArrowLeft", "");
        }
        for (var title : titles) {
            assertThat(text("#caption")).isEqualTo(title);
            page().press("ArrowRight", "");
        }
    }

    @Test
    void theAddressNamesTheMomentAndTheSelection() throws Exception {
        open(Run.README, "#at=0");
        page().click("play");
        page().await("document.getElementById('clock').textContent !== '0s'");
        page().click("play");
        var paused = picture();
        open(Run.README, evaluate("location.hash"));
        assertThat(picture()).isEqualTo(paused);

        // Several events have the time of the first fault.
        page().evaluate("document.querySelectorAll('#timeline button')[1].click();"
                + " for (const id of ['choice', 'split']) { const list = document.getElementById(id);"
                + " list.selectedIndex = 2; list.onchange(); }");
        var selected = picture();
        assertThat(text("#caption"))
                .isEqualTo(texts("#timeline span:last-child").get(1));
        assertThat(evaluate("location.hash")).matches("#at=1&event=1&session=op1-s\\d&disk=n\\d");
        open(Run.README, evaluate("location.hash"));
        assertThat(picture()).isEqualTo(selected);
    }

    @Test
    void anEditedAddressIsFollowedAndItsInvalidValuesAreNamed() throws Exception {
        open(Run.README, "#at=soon&theme=blue&session=op9-s9&node=n1");
        assertThat(text("#note"))
                .contains("at=soon, theme=blue, session=op9-s9")
                .doesNotContain("n1");
        assertThat(text("#caption")).isEqualTo("The ring has 3 nodes");

        edit("#at=20s&theme=dark");
        assertThat(text("#clock")).isEqualTo("20s");
        assertThat(text("#note")).isEmpty();
        assertThat(evaluate("document.documentElement.dataset.theme")).isEqualTo("dark");
    }

    /** Starts playback, and waits until it has written the address. */
    private void playUntilTheAddressChanges() throws Exception {
        var before = evaluate("location.hash");
        page().click("play");
        page().await("location.hash !== '" + before + "'");
    }

    /** Asserts the address after every write that was scheduled so far, which the page delays by half a second at most. */
    private void assertPausedAt(String fragment) throws Exception {
        page().evaluate("new Promise(done => setTimeout(done, 500))");
        assertThat(evaluate("location.hash")).isEqualTo(fragment);
        assertThat(text("#play")).contains("Play");
    }

    private boolean isInView(String selector) throws Exception {
        return page().evaluate("(({ top, bottom }) => top >= 0 && bottom <= innerHeight)(document.querySelector('"
                        + selector + "').getBoundingClientRect())")
                .asBoolean();
    }

    /** Returns whether the diagram's row of the Retry can be seen. */
    private boolean showsTheRetry() throws Exception {
        return page().evaluate("""
            (row => (({ x, y, width, height }) => row.contains(document.elementFromPoint(x + width / 2, y + height / 2)))
              (row.querySelector('.hit').getBoundingClientRect()))
              ([...document.querySelectorAll('#messages .row')].find(row => row.textContent.includes('Retry')))
            """).asBoolean();
    }

    private String timeOfTheRetry() throws Exception {
        for (var line : Files.readAllLines(file(Run.README, "events.ndjson"))) {
            var event = JSON.readTree(line);
            if (event.path("message").asText().equals("Retry")) {
                return Amounts.timestamp(Duration.parse(event.get("at").asText()));
            }
        }
        throw new AssertionError("the run has no Retry");
    }

    @Test
    void everyClickOnASessionDuringPlaybackShowsItsRetry() throws Exception {
        open(Run.README, "#at=0");
        var link = evaluate("document.querySelector('header a').hash");
        var retry = timeOfTheRetry();

        for (int i = 0; i < 20; i++) {
            page().click("play");
            page().await("document.getElementById('clock').textContent !== '" + retry + "'");
            // The page delays its writes after the first twenty, so the later clicks meet a scheduled one.
            page().evaluate("for (let k = 0; k < 2; k++) document.getElementById('choice').onchange()");
            page().click("header a", 1);
            page().await("document.getElementById('play').textContent.includes('Play')");

            assertThat(evaluate("location.hash")).as("click %d", i).isEqualTo(link);
            assertThat(text("#clock")).as("click %d", i).isEqualTo(retry);
            assertThat(showsTheRetry()).as("click %d", i).isTrue();
        }
        assertPausedAt(link);

        page().evaluate("document.getElementById('messages').scrollTop = 1e6");
        page().click("header a", 1);
        assertThat(showsTheRetry()).as("after a link to the current address").isTrue();
    }

    @Test
    void playbackOverwritesNeitherAnEditedAddressNorBackNorForwardNorASection() throws Exception {
        open(Run.README, "#at=0");
        var report = file(Run.README, "report.html").toUri();
        playUntilTheAddressChanges();
        page().evaluate("for (let k = 0; k < 25; k++) document.getElementById('choice').onchange()");

        page().enterAddress(URI.create(report + "#at=20s"));
        page().await("document.getElementById('clock').textContent === '20s'");
        assertPausedAt("#at=20s");

        page().enterAddress(URI.create(report + "#at=3"));
        page().await("document.getElementById('clock').textContent === '3s'");
        playUntilTheAddressChanges();
        page().traverseHistory(-1);
        page().await("document.getElementById('clock').textContent === '20s'");
        assertPausedAt("#at=20s");

        page().enterAddress(URI.create(report + "#streams"));
        page().await("document.getElementById('streams').open");
        page().traverseHistory(-1);
        page().await("location.hash === '#at=20s'");
        playUntilTheAddressChanges();
        page().traverseHistory(1);
        page().await("location.hash === '#streams'");
        assertPausedAt("#streams");
    }

    @Test
    void aLinkKeepsTheThemeAndShowsItsMessageOnAPhone() throws Exception {
        page().resize(390, 800);
        try {
            open(Run.README, "#streams");
            page().click("theme");

            page().click("#streams a[href='" + evaluate("document.querySelector('header a').hash") + "']", 1);

            assertThat(showsTheRetry()).isTrue();
            page().reload();
            assertThat(evaluate("document.documentElement.dataset.theme")).isEqualTo("dark");
            assertThat(text("#clock")).isEqualTo(timeOfTheRetry());
        } finally {
            page().resize(1_280, 800);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"OUTAGE", "PLAN"})
    void aLinkToAMomentBringsTheRingIntoView(Run run) throws Exception {
        open(run, "#at=70");
        assertThat(isInView("#ring")).isTrue();

        for (var place : List.of("0", "1e6")) {
            page().evaluate("scrollTo(0, " + place + ")");
            assertThat(isInView("#ring")).isFalse();
            edit("#at=7" + place.length());
            assertThat(isInView("#ring")).isTrue();
        }
    }

    @Test
    void spaceAndEndScrollAPlanUnlessTheUserIsAtThePlayer() throws Exception {
        open(Run.PLAN, "");
        page().evaluate("window.scrolls = 0; addEventListener('scrollend', () => window.scrolls++)");

        page().press(" ", " ");
        page().await("scrolls > 0");
        page().evaluate("document.getElementById('ring').scrollIntoView()");
        page().press("End", "");
        page().await("document.querySelector('footer').getBoundingClientRect().top < innerHeight");
        assertThat(text("#clock")).isEqualTo("0s");

        open(Run.PLAN, "#at=1h");
        page().press("End", "");
        assertThat(text("#clock")).isNotEqualTo("1h");
        assertThat(isInView("#ring")).isTrue();
    }

    /** Returns the cells under a heading, in every table of the page, each after the first cell of its row. */
    private List<String> cellsUnder(String heading) throws Exception {
        return strings("[...document.querySelectorAll('thead th')].filter(head => head.textContent === '" + heading
                + "').flatMap(head => [...head.closest('table').tBodies[0].rows]"
                + ".map(row => `${row.cells[0].textContent}: ${row.cells[head.cellIndex].textContent}`))");
    }

    @Test
    void whatANodeHasReceivedIsOneNumberAndWithoutRepeatsAnotherLabel() throws Exception {
        var n4 = csv(Run.README, "nodes.csv").getLast();
        open(Run.README, "#at=" + millis(verdict(Run.README).get("virtualTime")) + "ms");

        assertThat(cellsUnder("Received"))
                .filteredOn(cell -> cell.contains("n4"))
                .containsExactly("n4: " + Amounts.bytes(number(n4, "bytes_received")));
        assertThat(cellsUnder("Net received")).contains("n4: " + Amounts.bytes(number(n4, "load_bytes")));
    }

    @Test
    void theHeaderSaysWhenTheChangeEndsAndAnErrorRateHasOneFormat() throws Exception {
        open(Run.OUTAGE, "");

        assertThat(texts(".glance thead th")).contains("before 50s", "after 2m20s");
        var phases = texts(".glance .wide:last-child tbody tr:last-child .number");
        assertThat(cellsUnder("Error rate").reversed().subList(0, 3).reversed())
                .map(cell -> cell.substring(cell.indexOf(": ") + 2))
                .isEqualTo(phases);
    }

    @Test
    void sessionsAreListedByName() throws Exception {
        open(Run.README, "#at=0&node=n4");

        assertThat(texts("#choice [value^=s]")).hasSize(6).isSorted();
        assertThat(texts("#files button")).hasSize(4).isSorted();
    }

    @Test
    void aShortOperationBeforeALongOneHasItsLabel() throws Exception {
        open(Run.TUTORIAL, "#at=0");

        assertThat(strings("$charts.plots.get('client-charts')[0].labels")).contains("bootstrap n5", "decommission n1");
    }

    @Test
    void anExperimentHasVariantsAndUnlimitedIsNotZero() throws Exception {
        open(Run.EXPERIMENT, "");
        assertThat(evaluate("document.title")).contains(THROUGHPUT + "=10MiB/s");
        assertThat(text("header .what b")).isEqualTo("grow (" + THROUGHPUT + "=10MiB/s)");

        page().open(file(Run.EXPERIMENT, "experiment.html").toUri());

        var data = JSON.readTree(text("#data"));
        assertThat(data.at("/keys/0/numbers")).as("categories have no numbers").isEmpty();
        assertThat(text("header")).contains("3 variants").doesNotContain("scenario");
        int variant = data.at("/keys/0/values").size() - 1;
        assertThat(data.at("/variants/" + variant + "/means/0/mean").asDouble())
                .isEqualTo(verdict(Run.EXPERIMENT)
                        .at("/metrics/" + data.at("/metrics/0/name").asText() + "_s")
                        .asDouble());
        assertThat(evaluate("(box => box.scrollWidth - box.clientWidth)(document.querySelector('.wide'))"))
                .isEqualTo("0");
    }

    @Test
    void theWarningsOfAVariantAreInItsSection() throws Exception {
        page().open(file(Run.WARNED, "experiment.html").toUri());

        assertThat(text("#variant-0 summary")).contains("warning");
        assertThat(texts("#variant-0 p.warned")).isNotEmpty().allMatch(text -> text.startsWith("Warning: "));
        page().resize(390, 800);
        assertThat(evaluate("(box => box.scrollWidth - box.clientWidth)(document.querySelector('.wide'))"))
                .isEqualTo("0");
        page().resize(1_280, 800);
    }

    @Test
    void aBoundIsDrawnOverItsOwnRequestsAndPeriod() throws Exception {
        open(Run.OUTAGE, "#at=0");
        var bounded =
                "[...$charts.plots.values()].flat().map(plot => plot.chart).filter(chart => chart.log && chart.series.length > 4)";

        assertThat(strings(bounded + ".map(chart => chart.note)"))
                .singleElement()
                .asString()
                .startsWith("LOCAL_QUORUM");
        assertThat(strings(bounded + ".flatMap(chart => chart.x.filter((_, k) => chart.series[4].values[k]))"))
                .startsWith("50000")
                .endsWith("140000");
        assertThat(text("header .reason")).contains("requests failed");
        assertThat(evaluate("document.querySelector('header').className")).isEqualTo("panel expected");
    }

    @Test
    void aDeletedValueThatReturnedIsNotContradicted() throws Exception {
        open(Run.BUG, "");

        assertThat(text("body"))
                .containsIgnoringCase("a deleted value returned")
                .doesNotContain("No stale read");
    }

    /** Returns the texts of the elements of one selector that overlap another element, of the second selector. */
    private List<String> overlapping(String selector, String others) throws Exception {
        return strings("[...document.querySelectorAll('" + selector + "')].filter(a => [...document.querySelectorAll('"
                + others + "')].some(b => a !== b && (([p, q]) => p.left < q.right && q.left < p.right"
                + " && p.top + 2 < q.bottom && q.top + 2 < p.bottom)([a, b].map(one => one.getBoundingClientRect()))))"
                + ".map(one => one.textContent)");
    }

    @Test
    void theLabelsOfAKeyHistoryCoverNothingAndLongOperationsAreLabelledFirst() throws Exception {
        open(Run.BUG, "");

        assertThat(texts("#history .halo")).isNotEmpty();
        assertThat(overlapping("#history .halo", "#history svg text")).isEmpty();
        assertThat(overlapping("#history .failure", "#history :is(rect.fault, rect.operation)"))
                .isEmpty();
        var cleanups = new TreeMap<Long, String>();
        for (var operation : verdict(Run.BUG).get("operations")) {
            if (operation.get("operation").asText().equals("cleanup")) {
                long length = millis(operation.get("ended")) - millis(operation.get("started"));
                cleanups.put(length, "cleanup " + operation.get("node").asText());
            }
        }
        assertThat(strings("$charts.plots.get('client-charts')[0].labels"))
                .contains(cleanups.lastEntry().getValue());
    }

    @Test
    void aPhoneShowsTheFailureItsDetailsAndTheAxisBesideAPeak() throws Exception {
        page().resize(390, 800);
        try {
            open(Run.BUG, "");
            assertThat(
                            strings(
                                    "[...document.querySelectorAll('#history :is(.failure, td)')].filter(one =>"
                                            + " (box => box.left < 0 || box.right > 390)(one.getBoundingClientRect())).map(one => one.outerHTML)"))
                    .isEmpty();

            open(Run.PLAN, "#at=0");
            assertThat(evaluate("(one => one.markLeft > one.plot.bbox.left)($charts.plots.get('answer-charts')[0])"))
                    .isEqualTo("true");

            open(Run.README, "#at=0");
            assertThat(texts(".u-legend th")).allMatch(label -> label.length() < 30);
        } finally {
            page().resize(1_280, 800);
        }
    }

    @Test
    void anOpenReportFollowsTheThemeOfTheSystem() throws Exception {
        open(Run.README, "#at=0");
        try {
            page().setColourScheme("dark");
            page().await("document.documentElement.dataset.theme === 'dark'");
            assertThat(text("#theme")).isEqualTo("Light");
        } finally {
            page().setColourScheme("light");
        }
    }

    @Test
    void theLabelsOfManyFaultsDoNotOverlap() throws Exception {
        open(Run.FAULTS, "#at=0");

        assertThat(texts("#chart text.faulty")).hasSizeGreaterThan(15).doesNotContain("");
        assertThat(strings(
                        "(all => all.filter(a => all.some(b => a !== b && (([p, q]) => p.left < q.right && q.left < p.right"
                                + " && p.top < q.bottom && q.top < p.bottom)([a, b].map(one => one.getBoundingClientRect())))))"
                                + "([...document.querySelectorAll('#chart text.faulty')]).map(one => one.textContent)"))
                .isEmpty();
    }
}
