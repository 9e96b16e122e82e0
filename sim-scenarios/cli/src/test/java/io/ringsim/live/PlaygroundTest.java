package io.ringsim.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import io.ringsim.cli.CommandResult;
import io.ringsim.cli.Commands;
import io.ringsim.cli.PluginOptionTest;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.history.RunResult;
import io.ringsim.report.Browser;
import io.ringsim.run.RingRunner;
import io.ringsim.run.ScenarioRunner;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Edits sessions of {@code ringsim serve} in a real browser. The tests are skipped if no browser is on the PATH. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
@Timeout(300)
class PlaygroundTest {
    private static final Pattern ADDRESS = Pattern.compile("Open (\\S+) in a browser");

    private final List<RunResult> results = new CopyOnWriteArrayList<>();
    private final ScenarioRunner runner = (scenario, seed, listener) -> {
        var result = new RingRunner().run(scenario, seed, listener);
        results.add(result.withWallTime(Duration.ZERO));
        return result;
    };
    private @Nullable Browser browser;
    private Thread command = new Thread();

    @BeforeAll
    void open(@TempDir Path profile) throws Exception {
        var program = Browser.find();
        assumeTrue(program.isPresent(), "no Chromium on the path: the playground is not tried in a browser");
        browser = Browser.start(program.get(), profile);
        browser.setColourScheme("light");
        browser.resize(1280, 800);
    }

    @AfterAll
    void close() {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    @Timeout(120)
    void stop() throws InterruptedException {
        // The first interrupt ends the simulation, which may consume it, and a further one ends the server.
        do {
            command.interrupt();
        } while (!command.join(Duration.ofMillis(50)));
    }

    private Browser page() {
        return Objects.requireNonNull(browser);
    }

    private void serve(String... arguments) throws Exception {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, UTF_8);
        var shell = new Shell(stream, stream, InputStream.nullInputStream(), Terminal.NONE, () -> runner);
        command = Thread.ofPlatform().start(() -> Commands.execute(shell, arguments));
        var address = ADDRESS.matcher("");
        while (!address.reset(output.toString(UTF_8)).find()) {
            assertThat(command.join(Duration.ofMillis(10)))
                    .as(output.toString(UTF_8))
                    .isFalse();
        }
        page().open(URI.create(address.group(1)));
    }

    private String text(String id) throws Exception {
        return page().evaluate("document.getElementById('" + id + "').textContent")
                .asText();
    }

    private void awaitText(String id, String text) throws Exception {
        page().await("document.getElementById('" + id + "').textContent.includes(" + new TextNode(text) + ")");
    }

    private void awaitStepCount(int count) throws Exception {
        page().await("document.getElementById('live-steps').length === " + count);
    }

    private void enter(String id, String value) throws Exception {
        page().evaluate(
                        "(it => { it.value = %s; it.dispatchEvent(new Event('change')); })(document.getElementById('%s'))"
                                .formatted(new TextNode(value), id));
    }

    private void add(String step) throws Exception {
        enter("live-keys", step);
        page().click("live-submit");
    }

    private void selectStep(String part) throws Exception {
        awaitText("live-steps", part);
        page().evaluate(
                        "[...document.getElementById('live-steps').options].find(it => it.text.includes(%s)).selected = true"
                                .formatted(new TextNode(part)));
    }

    @Test
    void aDoubleClickRemovesOneStepAndEveryChangeCanBeUndoneAndRedone() throws Exception {
        serve("serve");
        for (int node = 1; node <= 4; node++) {
            add("do: flush, node: n" + node);
        }
        awaitStepCount(4);
        var allSteps = text("live-steps");

        selectStep("node: n2");
        page().click("live-drop");
        awaitStepCount(3);
        page().evaluate("document.getElementById('live-drop').dispatchEvent(new MouseEvent('click', { detail: 2 }))");
        page().click("live-crash");
        awaitText("live-steps", "crash");
        assertThat(text("live-steps")).contains("n1", "n3", "n4").doesNotContain("n2");

        page().click("live-undo");
        page().click("live-undo");
        awaitText("live-steps", allSteps);
        page().click("live-undo");
        page().await("!document.getElementById('live-steps').textContent.includes('n4')");
        for (int i = 0; i < 3; i++) {
            page().click("live-redo");
        }
        awaitText("timeline", "n1 crashes");
        page().await("document.getElementById('live-redo').disabled");
        assertThat(page().errors()).isEmpty();
    }

    @Test
    void anEntryWhoseTimeHasPassedIsRefusedWhateverItExpandsTo() throws Exception {
        serve("serve");
        page().click("live-step");
        var entries = List.of(
                "fault: crash, node: r2",
                "fault: pause, node: all, for: 1s",
                "do: flush, node: [n1, n2]",
                "do: flush, node: n1, repeat: 2",
                "do: bootstrap, count: 2",
                "fault: corrupt-file, node: n1, to: n5");

        for (int i = 0; i < entries.size(); i++) {
            add("at: " + (i + 1) + "s, " + entries.get(i));
            awaitText("live-status", (i + 1) + "s has passed");
        }

        assertThat(text("live-steps")).isEmpty();
    }

    @Test
    void theHighlightedNodeIsTheTargetAfterAClickAReloadAndAChangeOfTheAddress() throws Exception {
        serve("serve");
        page().evaluate("""
                (() => {
                  const ring = document.getElementById('ring'), box = ring.getBoundingClientRect();
                  const run = $run.readRun(JSON.parse(document.getElementById('run').textContent));
                  const [x, y] = $layout.positionOf(run, 2, $layout.geometryOf({ run, side: ring.clientWidth }));
                  ring.dispatchEvent(new MouseEvent('click', { clientX: box.left + x, clientY: box.top + y }));
                })()""");
        page().await("document.getElementById('live-target').value === 'n3' && location.hash.includes('node=n3')");

        page().open(URI.create(page().evaluate("location.href").asText()));
        page().click("live-crash");
        awaitText("timeline", "crashes");
        assertThat(text("timeline")).contains("n3 crashes");

        page().evaluate("location.hash = 'node=n4'");
        page().await("document.getElementById('live-target').value === 'n4'");
    }

    @Test
    void aStepMayNameANodeOrStateThatALaterClickBrings() throws Exception {
        serve("serve");
        add("fault: corrupt-file, node: all, to: n5");
        awaitText("live-status", "A step waits");
        add("when: \"n2 is LEAVING\", fault: crash, node: n2");
        awaitText("live-steps", "(waiting) when");
        page().click("live-step");

        page().click("live-add");
        page().click("live-step");
        awaitText("timeline", "n5 detects a corrupt file");
        enter("live-target", "n2");
        page().click("live-remove");
        page().click("live-step");

        awaitText("timeline", "n2 crashes");
        assertThat(text("live-steps")).doesNotContain("waiting");
    }

    @Test
    void aRefusedRemovalNamesWhatDependsOnTheStep() throws Exception {
        serve("serve", "bootstrap");
        page().click("live-drop");
        awaitText("live-status", "the expectation { operation: bootstrap n7");

        add("fault: crash, node: n2");
        add("do: flush, node: n1");
        add("do: start, node: n2");
        awaitStepCount(4);
        selectStep("crash");
        page().click("live-drop");

        awaitText("live-status", "do: start, node: n2 } depends on this one");
    }

    @Test
    void messagesGroupsAndTheListOfStepsFitTheSession() throws Exception {
        serve("serve", "--set=ring.datacenters.dc1.nodes=6");
        enter("live-value", "");
        page().click("live-write");
        awaitText("live-status", "value is empty");

        enter("live-target", "n2");
        page().click("live-crash");
        awaitText("timeline", "n2 crashes");
        page().click("live-remove");
        awaitText("live-status", "until the other nodes have marked it down");
        enter("live-speed", "60");
        page().click("live-step");
        page().click("live-remove");
        page().click("live-step");
        awaitText("live-status", "n2 is no longer in the ring");
        enter("live-target", "n4 n6");
        page().click("live-cut");
        awaitText("live-steps", "between: [[n4, n6], [n1, n3, n5]]");

        add("do: write, node: n1, key: " + "a-long-key-".repeat(12) + ", value: 1");
        awaitText("live-steps", "a-long-key");
        assertThat(page().evaluate("(list => list.scrollWidth <= list.clientWidth && list.clientHeight > 40)"
                                + "(document.getElementById('live-steps'))")
                        .asBoolean())
                .as("a long step wraps")
                .isTrue();
    }

    @Test
    void aSavedSessionWithTwoDatacentersAPluginAndASeedReplaysWithAnEqualResult(@TempDir Path folder) throws Exception {
        var plugin = "--plugin=" + PluginOptionTest.buildJar(folder);
        var file = Files.writeString(folder.resolve("two.yaml"), """
                ringsim: 1
                ring: { datacenters: { east: { nodes: 3, num_tokens: 4 }, west: { nodes: 3, num_tokens: 4 } } }
                keyspaces:
                  shop:
                    replication: { class: NetworkTopologyStrategy, east: 2, west: 2 }
                    tables: { users: { rows: 20, row: 100B } }
                model: { failure_detector: { name: fixed-timeout, timeout: 12s } }
                invariants: [{ name: enough-nodes-up, max_down: 2, every: 1s }]
                """);
        serve("serve", file.toString(), plugin, "--seed=977");
        add("when: \"n7 is NORMAL\", wait: 2s, fault: pause, node: n1, for: 1s");
        add("when: \"n6 is LEAVING\", fault: crash, node: n6");
        page().click("live-write");
        enter("live-rack", "1");
        page().click("live-add");
        page().click("live-step");
        page().click("live-crash");
        awaitText("timeline", "n1 crashes");
        page().click("live-undo");
        page().click("live-read");
        awaitText("live-steps", "do: read");
        var saved = page().evaluate("fetch(document.getElementById('live-save').href).then(it => it.text())")
                .asText();
        page().click("live-end");
        page().await("!document.getElementById('live-report').hidden");
        var watched = results.getLast();

        var replay = CommandResult.with(
                runner, "", "run", Files.writeString(file, saved).toString(), plugin, "--out=" + folder);

        assertThat(replay.exitCode()).as(replay.toString()).isZero();
        assertThat(saved).contains("dc: west", "fixed-timeout", "# Left out, because no step brings");
        assertThat(watched.seed()).isEqualTo(977);
        assertThat(watched.faults()).extracting(RunResult.FaultRun::fault).containsExactly("pause");
        assertThat(results.getLast()).isNotSameAs(watched).isEqualTo(watched);
    }
}
