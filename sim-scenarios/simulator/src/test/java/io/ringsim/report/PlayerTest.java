package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ringsim.data.Amounts;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.report.player.Script;
import io.ringsim.run.RingRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the report in a real browser. The tests are skipped if Chromium is not on the {@code PATH}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class PlayerTest {
    private static final Path SUITES =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites");

    private Path folder = Path.of("");
    private @Nullable Browser browser;
    private RunResult run = Samples.generated(1).result();
    private Path page = Path.of("");

    @BeforeAll
    void open(@TempDir Path out) throws IOException, InterruptedException {
        folder = out;
        var program = Browser.find();
        assumeTrue(program.isPresent(), "Chromium is not on the PATH, so the report is not tested in a browser");
        var scenario =
                ScenarioReader.read(Source.read(SUITES.resolve("story-join.yaml")), SUITES, List.of(), new Problems());
        try (var kept = RunFolder.open(folder, scenario.name(), 42, "")) {
            run = new RingRunner().run(scenario, 42, kept);
            kept.finish(run);
            page = kept.path().resolve("report.html");
        }
        browser = Browser.start(program.get(), Files.createDirectory(folder.resolve("profile")));
    }

    @AfterAll
    void close() {
        if (browser != null) {
            browser.close();
        }
    }

    private Browser show(Path file, String fragment, int width, String scheme)
            throws IOException, InterruptedException {
        var tab = java.util.Objects.requireNonNull(browser);
        tab.resize(width, 900);
        tab.setColourScheme(scheme);
        tab.open(file, fragment);
        return tab;
    }

    private static String text(Browser tab, String id) throws IOException, InterruptedException {
        return tab.evaluate("document.getElementById('" + id + "').textContent").asText();
    }

    @Test
    void opensWithoutErrorsInBothThemesAndNeverScrollsHorizontally() throws Exception {
        for (int width : new int[] {360, 520, 761, 1_000, 1_251, 1_600}) {
            String scheme = width % 2 == 0 ? "light" : "dark";
            var tab = show(page, "#at=80", width, scheme);

            assertThat(tab.errors()).isEmpty();
            assertThat(tab.evaluate("document.documentElement.scrollWidth").asInt())
                    .as("%s, %d pixels", scheme, width)
                    .isLessThanOrEqualTo(width);
            assertThat(tab.evaluate("document.documentElement.dataset.theme").asText())
                    .isEqualTo(scheme);
        }
    }

    @Test
    void theSliderMovesTheRing() throws Exception {
        var tab = show(page, "#at=0", 1_200, "light");
        String ring = "document.getElementById('ring').toDataURL()";
        var before = tab.evaluate(ring);

        tab.evaluate("const scrub = document.getElementById('scrub'); scrub.value = 3000; scrub.oninput();");

        assertThat(tab.evaluate(ring)).isNotEqualTo(before);
        assertThat(text(tab, "clock")).isNotEqualTo("0s");
    }

    @Test
    void theExplanationOfABootstrapNamesNoMembershipLayer() throws Exception {
        var tab = show(page, "#at=0", 1_200, "light");

        assertThat(tab.evaluate("document.documentElement.textContent").asText())
                .contains("Its ranges become pending before streaming starts.")
                .doesNotContain("gossips its");
    }

    @Test
    void displayedNumbersMatchTheRunResult() throws Exception {
        var first = run.operations().get(0);
        var tab = show(page, "#at=0", 1_200, "light");
        assertThat(text(tab, "moved")).isEqualTo(bytes(run.operations()));
        assertThat(text(tab, "amount")).isEmpty();

        tab = show(page, "#at=" + (first.ended().toSeconds() + 1), 1_200, "light");
        assertThat(text(tab, "amount")).isEqualTo(bytes(List.of(first)) + " streamed");

        tab.press("End", "");
        assertThat(text(tab, "amount")).isEqualTo(bytes(run.operations()) + " streamed");
        assertThat(tab.evaluate("[...document.querySelectorAll('#nodes-now .state')].map(cell => cell.textContent)"))
                .hasSize(run.nodes().size())
                .allSatisfy(state -> assertThat(state.asText()).isEqualTo("normal"));
    }

    private static String bytes(List<RunResult.OperationRun> operations) {
        return Amounts.bytes(operations.stream()
                .flatMap(operation -> operation.sessions().stream())
                .mapToLong(session -> session.bytesReceived() + session.bytesSent())
                .sum());
    }

    @Test
    void chartValuesDoNotDependOnTheWindowWidth() throws Exception {
        String data = "[...$charts.plots.values()].flat().map(one => one.plot.data)";
        var wide = show(page, "#at=0", 1_366, "light").evaluate(data);

        assertThat(wide).isNotEmpty();
        assertThat(show(page, "#at=0", 390, "light").evaluate(data)).isEqualTo(wide);
    }

    @Test
    void zoomingOneChartZoomsAll() throws Exception {
        var tab = show(page, "#at=0", 1_366, "light");

        tab.evaluate("const [{ plot }] = $charts.plots.get('node-charts');"
                + "plot.setSelect({ left: 0, width: plot.valToPos(20000, 'x') })");

        assertThat(tab.evaluate("[...$charts.plots.values()].flat().map(one => Math.round(one.plot.scales.x.max))"))
                .hasSizeGreaterThan(1)
                .allSatisfy(end -> assertThat(end.asInt()).isEqualTo(20_000));
    }

    @Test
    void theTimeAxisIsOnTheFirstScreenOfALaptop() throws Exception {
        var tab = show(page, "#at=80", 1_366, "light");

        tab.resize(1_366, 768);

        assertThat(tab.evaluate("document.getElementById('lanes').getBoundingClientRect().top")
                        .asInt())
                .isLessThan(660);
    }

    @Test
    void canBeControlledByKeyboard() throws Exception {
        var tab = show(page, "#at=0", 1_200, "light");
        tab.press("ArrowRight", "");
        assertThat(text(tab, "caption")).isEqualTo("n5 starts to bootstrap");
        tab.press("ArrowRight", "");
        tab.press("ArrowLeft", "");
        assertThat(text(tab, "clock")).isEqualTo("10s");
        tab.press(" ", " ");
        assertThat(text(tab, "play")).contains("Pause");
        tab.press("Home", "");
        assertThat(text(tab, "play")).contains("Play");
        assertThat(text(tab, "clock")).isEqualTo("0s");
    }

    @Test
    void aFailedRunOpensWhereItFailed() throws Exception {
        var failed = Samples.failed(Samples.grown(6, 1, 4, 42));
        var file = folder.resolve("failed.html");
        Report.write(failed, file);

        var tab = show(file, "", 1_200, "light");

        assertThat(tab.errors()).isEmpty();
        assertThat(text(tab, "detail")).contains("n7 did not become NORMAL within 9h");
    }

    /** Shows the live page of a ring at a time, with 10 requests a second until 10 s. */
    private Browser showLive(int nodes, Duration now) throws Exception {
        var record = new RunRecord();
        var ring = Samples.grown(4, 1, 1, 1).initialNodes().subList(0, nodes);
        record.onStart(ring);
        for (int second : new int[] {5, 10}) {
            record.onEvent(new RunEvent.RequestsCounted(
                    Duration.ofSeconds(second), 5_000, "shop", "ONE", 50, 0, 0, 2, List.of(), List.of("2000:50")));
        }
        var snapshot =
                new LiveSnapshot(record.snapshot(RunResult.undecided("ring", 1, "", now, ring)), Optional.empty());
        return show(Files.writeString(folder.resolve("live.html"), snapshot.page()), "", 1_200, "light");
    }

    @Test
    void aLivePageKeepsTheLastCountOfRequestsUntilTheNextIsDue() throws Exception {
        for (long millis : new long[] {10_000, 14_900}) {
            var tab = showLive(3, Duration.ofMillis(millis));

            assertThat(text(tab, "client-charts")).containsPattern("p99\\W*2ms.*succeeded\\W*10/s");
            assertThat(tab.evaluate("$charts.plots.get('client-charts')[1].plot.data[1]"))
                    .allSatisfy(rate -> assertThat(rate.asInt()).isEqualTo(10));
        }
        assertThat(text(showLive(3, Duration.ofSeconds(16)), "client-charts")).containsPattern("succeeded\\W*0/s");
    }

    @Test
    void aRingOfOneNodeSaysSo() throws Exception {
        var picture = showLive(1, Duration.ofSeconds(10))
                .evaluate(
                        "$picture.pictureOf($run.readRun(JSON.parse(document.getElementById('run').textContent)), [0])");

        assertThat(picture.asText()).contains(">1 node<");
    }

    @Test
    void theExportedImageMatchesTheImageInTheGallery() throws Exception {
        var tab = show(page, "", 1_200, "light");

        assertThat(title(Files.readString(GalleryTest.GalleryScenario.JOIN.picture())))
                .as("the image in the gallery; CONTRIBUTING.md has the command that regenerates it")
                .isEqualTo(title(GalleryTest.GalleryScenario.JOIN.draw(tab)));
    }

    /** Returns the title of an SVG image, which holds its captions. */
    private static String title(String picture) {
        return Read.elements(Read.xml(picture), "title").get(0).getTextContent();
    }

    /** Runs the unit tests of the JavaScript modules, which are in {@code player-claims.js}. */
    @Test
    void javaScriptUnitTestsPass() throws Exception {
        var tab = show(page, "", 1_200, "light");
        try (var claims = PlayerTest.class.getResourceAsStream("player-claims.js")) {
            var failures = tab.evaluate(new String(
                    java.util.Objects.requireNonNull(claims).readAllBytes(), java.nio.charset.StandardCharsets.UTF_8));

            assertThat(failures).isEmpty();
        }
    }

    @Test
    void theBundleHasNoImportsOrExports() {
        assertThat(Script.of("player")).doesNotContain("import {", "\nexport ", "]]>");
    }
}
