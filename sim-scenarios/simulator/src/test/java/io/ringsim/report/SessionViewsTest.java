package io.ringsim.report;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ringsim.file.ScenarioReader;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the page of a join whose sessions break together, and whose source is then down, in a browser with scrollbars. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class SessionViewsTest {
    private static final String SCENARIO = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 16 } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables: { orders: { data_per_node: 4GiB, sstables: 20 } }
        timeline:
          - { at: 1s, do: bootstrap, node: n4, retry: 30s }
          - { when: "n4 has received 20%", fault: reset, node: n4 }
          - { when: "n4 has received 50%", fault: kill, node: n3, restart_after: 10s }
        """;

    private @Nullable Browser browser;
    private Path page = Path.of("");

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        var program = Browser.find();
        assumeTrue(program.isPresent(), "Chromium is not on the PATH, so the report is not tested in a browser");
        var file = Files.writeString(folder.resolve("join.yaml"), SCENARIO);
        var scenario = ScenarioReader.read(Source.read(file), folder, List.of(), new Problems());
        try (var kept = RunFolder.open(folder, scenario.name(), 42, "")) {
            kept.finish(new RingRunner().run(scenario, 42, kept));
            page = kept.path().resolve("report.html");
        }
        browser = Browser.startWithScrollbars(program.get(), Files.createDirectory(folder.resolve("profile")));
        browser.resize(1_400, 900);
        browser.setColourScheme("light");
    }

    @AfterAll
    void close() {
        if (browser != null) {
            browser.close();
        }
    }

    private Browser open(String fragment) throws Exception {
        var tab = requireNonNull(browser);
        tab.open(page, fragment);
        return tab;
    }

    private static String text(Browser tab, String selector) throws Exception {
        return tab.evaluate("document.querySelector('" + selector + "').textContent")
                .asText();
    }

    @Test
    void theLinkOfASessionShowsACaptionAboutThatSession() throws Exception {
        var tab = open("#at=0");
        var sessions = tab.evaluate("JSON.parse(document.getElementById('run').textContent).sessions");

        assertThat(sessions).hasSizeGreaterThan(6);
        for (var session : sessions) {
            var id = session.get("id").asText();
            tab.evaluate("new Promise(done => { addEventListener('popstate', () => done(), { once: true });"
                    + " document.querySelector('#streams a[href$=\"session=" + id + "\"]').click(); })");

            assertThat(text(tab, "#caption"))
                    .as(id)
                    .startsWith("The stream from " + session.get("from").asText() + " to n4");
        }
    }

    @Test
    void theAddressKeepsALaterEventThanThatOfTheSelectedSession() throws Exception {
        var link = open("#at=0").evaluate("document.querySelector('header a[href*=session]').hash");
        var tab = open(link.asText());
        for (int i = 0; i < 2; i++) {
            tab.press("ArrowRight", "");
            var caption = text(tab, "#caption");

            tab.reload();

            assertThat(text(tab, "#caption")).isEqualTo(caption);
        }
    }

    @Test
    void theMessagesFitBesideTheirScrollbar() throws Exception {
        var tab = open("#at=0&node=n4");
        var box = tab.evaluate("(box => ({ below: box.scrollHeight - box.clientHeight,"
                + " beside: box.scrollWidth - box.clientWidth }))(document.getElementById('messages'))");

        assertThat(box.get("below").asInt()).isPositive();
        assertThat(box.get("beside").asInt()).isZero();
    }

    @Test
    void theHeaderHasTheSameLineOnStreamingAsTheDetails() throws Exception {
        var lines = open("#at=0")
                .evaluate("['header', '#identity'].map(part => [...document.querySelectorAll(part + ' dt')]"
                        + ".find(label => label.textContent === 'Streaming')?.nextElementSibling.textContent)");

        assertThat(lines.get(0).asText())
                .contains("successors", "reused")
                .isEqualTo(lines.get(1).asText());
    }

    @Test
    void theBarOfASessionThatWasNeverPreparedHasNoAmounts() throws Exception {
        assertThat(open("#at=0")
                        .evaluate(
                                "$lanes.lanesOf(...(run => [run, $axis.axisOf(run), $colours.pagePaint('light', run)])"
                                        + "($run.readRun(JSON.parse(document.getElementById('run').textContent))), 10000).html")
                        .asText())
                .contains("no data")
                .doesNotContain("0 B of 0 B");
    }
}
