package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.ringsim.history.RunResult;
import io.ringsim.workload.RequestStats;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReportTest {
    @Test
    void htmlShowsTheVerdictFirstAndThenTheDetails() {
        String html = Report.render(Samples.grown(6, 2, 16, 42), "html");

        assertThat(html)
                .contains("6b1f0c9a77e2d35480aa41f2c9be07d1", "./ringsim run out/grow/42/scenario.lock.yaml --seed 42")
                .contains("every key is on its replicas", "20,000 keys compared")
                .contains("bootstrap n7", "decommission n1");
        assertThat(html.indexOf("Passed")).isBetween(0, html.indexOf("<canvas"));
    }

    @Test
    void htmlOfAFailedRunDescribesTheFailure() {
        String html = Report.render(Samples.failed(Samples.grown(6, 1, 1, 42)), "html");

        assertThat(html)
                .contains("Failed", "n7 did not become NORMAL within 9h")
                .contains("n2 still sees n7 JOINING", "n2 never answered Prepare")
                .containsPattern("n7 is NORMAL within 9h</th>\\s*<td><span class=\"bad\">\u2718 failed<")
                .containsPattern("at rest all views agree</th>\\s*<td><span class=\"bad\">\u2718 failed<");
    }

    @Test
    void htmlIsSelfContained() {
        var page = Read.xml(Report.render(Samples.grown(6, 2, 16, 42), "html"));

        assertThat(Read.elements(page, "script"))
                .allSatisfy(script -> assertThat(script.hasAttribute("src")).isFalse());
        assertThat(Read.elements(page, "link")).isEmpty();
        assertThat(Read.elements(page, "img")).isEmpty();
        assertThat(Read.elements(page, "a"))
                .allSatisfy(link -> assertThat(link.getAttribute("href"))
                        .doesNotContain(":")
                        .doesNotStartWith("/"));
        assertThat(Read.elements(page, "style").get(0).getTextContent()).doesNotContain("url(h", "@import");
    }

    @Test
    void htmlIsAccessibleToScreenReaders() {
        var page = Read.xml(Report.render(Samples.grown(6, 2, 16, 42), "html"));

        assertThat(page.getDocumentElement().getAttribute("lang")).isEqualTo("en");
        assertThat(Read.elements(page, "th"))
                .allSatisfy(head -> assertThat(head.getAttribute("scope")).isIn("row", "col"));
        assertThat(Read.elements(page, "table"))
                .allSatisfy(table -> assertThat(
                                table.getElementsByTagName("caption").getLength()
                                        + (table.getAttribute("id").isEmpty() ? 0 : 1))
                        .as("its caption, which the script writes if the rest comes from there too")
                        .isOne());
    }

    @Test
    void htmlOfAThousandNodesIsSmallEnoughToSend() {
        assertThat(sizeOfRing(100)).isLessThan(300 << 10);
        assertThat(sizeOfRing(1_000)).isLessThan(600 << 10);
    }

    private static int sizeOfRing(int nodes) {
        String html = Report.render(Samples.grown(nodes, 1, 16, 42), "html");
        return html.getBytes(StandardCharsets.UTF_8).length;
    }

    @ParameterizedTest
    @MethodSource("io.ringsim.report.Samples#hostileNames")
    void namesCannotInjectMarkup(String name) {
        var run = Samples.hostile(name);

        var page = Read.xml(Report.render(run, "html"));
        var junit = Read.xml(Report.render(run, "xml"));

        assertThat(Read.elements(page, "script")).hasSize(3);
        assertThat(Read.elements(page, "h1")).hasSize(1);
        assertThat(Read.elements(junit, "testcase")).hasSize(1);
    }

    @Test
    void everySessionIsARowOfTheCsv() {
        for (long seed = 0; seed < 40; seed++) {
            var run = Samples.generated(seed);

            var rows = Read.csv(Report.render(run, "csv"));

            assertAllSessionsIn(rows, run.result());
        }
    }

    @ParameterizedTest
    @MethodSource("io.ringsim.report.Samples#hostileNames")
    void csvKeepsHostileNames(String name) {
        var run = Samples.hostile(name);

        assertAllSessionsIn(Read.csv(Report.render(run, "csv")), run.result());
        assertThat(Read.csv(NodeTable.csv(run)).get(1)).contains(name);
    }

    private static void assertAllSessionsIn(List<List<String>> rows, RunResult run) {
        var columns = rows.get(0);
        int next = 1;
        for (var operation : run.operations()) {
            for (var session : operation.sessions()) {
                var row = rows.get(next++);
                assertThat(row).hasSameSizeAs(columns);
                assertThat(row.get(columns.indexOf("node")))
                        .isEqualTo(operation.node().value());
                assertThat(row.get(columns.indexOf("operation"))).isEqualTo(operation.operation());
                assertThat(row.get(columns.indexOf("peers")))
                        .isEqualTo(session.peer().value());
                assertThat(row.get(columns.indexOf("failure_cause"))).isEqualTo(session.failure());
                assertThat(row.get(columns.indexOf("bytes_received"))).isEqualTo("" + session.bytesReceived());
                assertThat(row.get(columns.indexOf("bytes_sent"))).isEqualTo("" + session.bytesSent());
                assertThat(row.get(columns.indexOf("files_received"))).isEqualTo("" + session.filesReceived());
                assertThat(row.get(columns.indexOf("files_sent"))).isEqualTo("" + session.filesSent());
            }
        }
        assertThat(rows).hasSize(next);
    }

    @Test
    void jsonHasTheNamesScriptsRelyOn() {
        var json = Json.parse("run", Report.render(Samples.grown(3, 1, 4, 9), "json"));

        assertThat(json.fieldNames())
                .toIterable()
                .containsAll(Set.of(
                        "schema",
                        "scenario",
                        "seed",
                        "outcome",
                        "virtualTime",
                        "wallTime",
                        "events",
                        "traceHash",
                        "operations",
                        "invariants",
                        "expectations",
                        "network"));
        assertThat(json.get("schema").textValue()).isEqualTo("ringsim/run/1");
        assertThat(json.get("outcome").textValue()).isEqualTo("passed");
        assertThat(json.get("wallTime").textValue()).isEqualTo("PT3.217S");
        var operation = json.get("operations").get(0);
        assertThat(operation.get("outcome").textValue()).isEqualTo("completed");
        assertThat(operation.get("started").textValue()).isEqualTo("PT10S");
        assertThat(operation.get("sessions").get(0).fieldNames())
                .toIterable()
                .containsAll(
                        Set.of("peer", "state", "filesSent", "filesReceived", "bytesSent", "bytesReceived", "retries"));
        assertThat(json.get("invariants").get(0).fieldNames())
                .toIterable()
                .containsExactly(
                        "name", "status", "checks", "examined", "unit", "reason", "expected", "tolerated", "findings");
        assertThat(json.get("expectations").get(0).fieldNames())
                .toIterable()
                .containsExactly("name", "status", "passed", "detail");
    }

    @Test
    void jsonHasNoSecondKeysForLatencies() {
        var time = Optional.of(Duration.ofMillis(1));
        var stats = new RequestStats(1, 0, 0, 0, time, time, time, time, time, time);
        var clients = new RunResult.ClientsRun("", stats, stats, stats, List.of(), List.of(), /* sampled= */ false);

        assertThat(Json.compact(clients)).contains("p50", "max").doesNotContain("latencies", "median", "longest");
    }

    @Test
    void compactJsonIsOneLine() {
        assertThat(Json.compact(RunJson.document(Samples.hostile("a\nb")))).doesNotContain("\n");
    }

    @Test
    void junitCountsWhatItLists() {
        for (var run : List.of(Samples.grown(3, 1, 4, 9), Samples.failed(Samples.grown(3, 1, 4, 9)))) {
            var suite = Read.xml(Report.render(run, "xml"));
            var root = suite.getDocumentElement();

            assertThat(root.getTagName()).isEqualTo("testsuite");
            assertThat(Read.elements(suite, "testcase")).hasSize(Integer.parseInt(root.getAttribute("tests")));
            assertThat(Read.elements(suite, "failure")).hasSize(Integer.parseInt(root.getAttribute("failures")));
            assertThat(Read.elements(suite, "failure").isEmpty())
                    .isEqualTo(run.result().outcome() == RunResult.Verdict.PASSED);
            assertThat(Read.elements(suite, "testcase")).allSatisfy(test -> {
                assertThat(test.getAttribute("name")).isNotEmpty();
                assertThat(test.getAttribute("classname")).isNotEmpty();
                assertThat(Double.parseDouble(test.getAttribute("time"))).isNotNegative();
            });
        }
    }

    @Test
    void writesTheFormatTheExtensionNames(@TempDir Path directory) {
        var run = Samples.generated(1);
        for (String format : Report.FORMATS) {
            Path file = directory.resolve("x." + format);

            Report.write(run, file);

            assertThat(Read.file(file)).isEqualTo(Report.render(run, format));
        }
        for (String name : List.of("x", "x.pdf", "html")) {
            assertThatExceptionOfType(RunFolderException.class)
                    .isThrownBy(() -> Report.write(run, directory.resolve(name)))
                    .withMessageContaining(".html, .svg, .json, .csv, .xml")
                    .satisfies(refused -> assertThat(refused.exitCode()).isEqualTo(2));
        }
    }
}
