package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.data.Amounts;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the size of a report, its load time in Chromium and its frame rate. docs/benchmarks.md has the command.
 * Needs an idle machine.
 */
@EnabledIfSystemProperty(named = "ringsim.page", matches = ".+")
class PlayerSpeedTest {
    /** Returns a run in which one node bootstraps into a ring of the given size, with 16 tokens per node. */
    private static final String JOIN = """
        ringsim: 1
        name: join-%1$d
        ring:
          datacenters: { dc1: { racks: [r1, r2, r3], nodes: %1$d, num_tokens: 16 } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { orders: { data_per_node: 4GiB, sstables: 4 } }
        model: { stream_throughput_outbound: 24MiB/s }
        timeline:
          - { at: 10s, do: bootstrap, node: new, dc: dc1, rack: r1 }
        expect:
          - { operation: bootstrap new, outcome: completed }
        limits: { virtual: 24h, events: 500M }
        """;

    /** Measures the milliseconds from navigation until the ring is visible. */
    private static final String OPENED =
            "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(performance.now()))))";

    /** Plays the run from start to end, and collects the timestamps of all frames. */
    private static final String PLAYED = """
        new Promise(done => {
          const frames = [];
          document.getElementById('speed').value = '4';
          document.getElementById('play').click();
          requestAnimationFrame(function frame(at) {
            frames.push(at);
            if (document.getElementById('play').textContent.includes('Pause')) requestAnimationFrame(frame);
            else done(frames);
          });
        })
        """;

    @Test
    void measures(@TempDir Path folder) throws Exception {
        String asked = System.getProperty("ringsim.page");
        if (!asked.matches("[\\d,]+")) {
            measure(Path.of(asked).toAbsolutePath(), folder);
            return;
        }
        for (String nodes : asked.split(",", -1)) {
            measure(report(Integer.parseInt(nodes), folder), Files.createDirectory(folder.resolve(nodes)));
        }
    }

    private static Path report(int nodes, Path folder) {
        var source = Source.of("join.yaml", JOIN.formatted(nodes));
        var scenario = ScenarioReader.read(source, Path.of("."), List.of(), new Problems());
        try (var out = RunFolder.open(folder, scenario.name(), 42, "")) {
            var result = new RingRunner().run(scenario, 42, out);
            assertThat(result.outcome()).as(result.reason()).isEqualTo(Verdict.PASSED);
            out.finish(result);
            return out.path().resolve("report.html");
        }
    }

    private static void measure(Path page, Path folder) throws IOException, InterruptedException {
        try (var browser =
                Browser.start(Browser.find().orElseThrow(), Files.createDirectory(folder.resolve("profile")))) {
            browser.call("Performance.enable", Browser.node().put("timeDomain", "threadTicks"));
            browser.resize(1_360, 900);
            browser.open(page, "#at=0");
            double opened = browser.evaluate(OPENED).asDouble();
            double computed = busy(browser);
            var frames = browser.evaluate(PLAYED);
            double seconds =
                    (frames.get(frames.size() - 1).asDouble() - frames.get(0).asDouble()) / 1_000;

            System.out.printf(
                    "%s: %s, visible after %.0f ms (%.0f ms CPU), plays at %.0f frames per second, %d in the"
                            + " worst second (%.1f ms CPU per frame)%n",
                    page,
                    Amounts.bytes(Files.size(page)),
                    opened,
                    computed,
                    frames.size() / seconds,
                    fewest(frames),
                    (busy(browser) - computed) / frames.size());
            assertThat(browser.errors()).isEmpty();
        }
    }

    /** Returns the lowest number of frames in any second. */
    private static int fewest(JsonNode frames) {
        int fewest = Integer.MAX_VALUE;
        int first = 0;
        for (int i = 0; i < frames.size(); i++) {
            if (frames.get(i).asDouble() - frames.get(first).asDouble() >= 1_000) {
                fewest = Math.min(fewest, i - first);
                while (frames.get(i).asDouble() - frames.get(first).asDouble() >= 1_000) {
                    first++;
                }
            }
        }
        return fewest;
    }

    /** Returns the CPU time that the page has used, in milliseconds. */
    private static double busy(Browser browser) throws IOException, InterruptedException {
        for (JsonNode metric :
                browser.call("Performance.getMetrics", Browser.node()).path("metrics")) {
            if (metric.path("name").asText().equals("TaskDuration")) {
                return metric.path("value").asDouble() * 1_000;
            }
        }
        throw new IOException("Chromium does not tell how long it computed");
    }
}
