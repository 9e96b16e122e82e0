package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.experiment.Boundary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The summary of a run, disk space by node, searches and suites, as a user of the command sees them. */
@Tag("full")
class AnswersTest {

    /** The table has 300 MiB. Each of five nodes holds 180 MiB; after one decommission, the fullest holds 240, and after two 300. */
    private static final String SHRINK = """
    ringsim: 1
    ring: { datacenters: { dc1: { nodes: 5, num_tokens: 1, tokens: even } } }
    keyspaces:
      ks:
        replication: { class: NetworkTopologyStrategy, dc1: 3 }
        tables: { t: { data: 300MiB, sstables: 1 } }
    model: { disk: { capacity: 400MiB } }
    timeline: [{ at: 1s, do: decommission, node: dc1, count: 1 }]
    expect: [{ metric: disk_used.peak, max: 70% }]
    """;

    @TempDir
    private Path folder;

    private CommandResult run(String... options) throws IOException {
        var file = Files.writeString(folder.resolve("shrink.yaml"), SHRINK);
        return CommandResult.with(
                Stream.concat(Stream.of("run", file.toString(), "--out", folder.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void theSummaryHasEachExpectationWithItsValueAndNoInternals() throws IOException {
        assertThat(run().out())
                .startsWith("shrink: passed (profile ringsim, seed 42)")
                .contains("ok  peak disk use at most 70%  60% on n")
                .containsPattern("Fullest disk +45.0% +60.0% +60.0%")
                .doesNotContain("events", "trace", "credit");
        assertThat(folder.resolve("shrink/42/disks.csv"))
                .content()
                .startsWith("node,start_ms,capacity_bytes,used_bytes,data_bytes,incoming_bytes,");
    }

    private static final String FULL_DISK =
            "timeline=[{ at: 1s, do: bootstrap, node: n6 }, { when: n6 streams, fault: disk-full, node: n6 }]";

    @Test
    void aFailedOperationIsPrintedOnceWithItsRemedy() throws IOException {
        var out = run("--set", FULL_DISK, "--set", "expect=[]").out();
        var expected = run("--set", FULL_DISK, "--set", "expect=[{ operation: bootstrap n6, outcome: failed }]")
                .out();

        assertThat(out)
                .containsOnlyOnce("the disk of n6 is full")
                .contains("Remedy: ")
                .doesNotContain("check:", "Stream failed");
        assertThat(out.lines().takeWhile(line -> !line.isEmpty()))
                .hasSizeLessThan(4)
                .allMatch(line -> line.length() <= 100);
        assertThat(expected).contains("ok  bootstrap n6 fails").containsOnlyOnce("the disk of n6 is full");
    }

    @Test
    void variantsThatFailAlikeArePrintedOnce() throws IOException {
        var out = run("--set", FULL_DISK, "--set", "expect=[]", "--vary", "model.disk.capacity=1GiB,2GiB,3GiB")
                .out();

        assertThat(out).containsOnlyOnce("the disk of n6 is full").contains("2GiB, 3GiB)");
    }

    @Test
    void theSummaryAndTheTraceCountARetryOnce() throws IOException {
        var timeline = "timeline=[{ at: 1s, fault: corrupt-file, node: n2 }, { at: 2s, do: decommission, node: n2 }]";

        assertThat(run("--set", timeline, "--set", "expect=[]").out())
                .containsPattern("Streaming +3 sessions, \\d+ files, 1 retry; ");
        assertThat(CommandResult.with("trace", folder.resolve("latest").toString())
                        .out())
                .startsWith("Session")
                .containsPattern("op1-s3 .* COMPLETE");
    }

    @Test
    void diskSpaceHasANode() throws IOException {
        var result = run("--set", "expect=[{ disk_used.peak: 50%, node: n5 }, { node.n1.disk_used.end: 200MiB }]");

        assertThat(result.out())
                .containsPattern("ok +peak disk use of n5 at most 50% +45%")
                .containsPattern("FAILED +node.n1.disk_used.end at most 200MiB +240 MiB");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--set | expect=[{ disk_used.peak: 100% }] | cannot fail",
                "--set | model={ ring_delay: 1s } | needs the capacity",
                "--set | expect=[{ disk.peak: 30% }] | disk_used.peak for space, or disk_busy.peak",
                "--vary | model.disk.capacity=1GiB..2GiB | needs a step",
                "--vary | model.disk.capacity=1GiB..2s:1 | different units",
                "--vary | timeline.0.count=2..1 | does not ascend",
                "--any-pass | --fresh | add --vary"
            })
    void aQuestionWithoutAnAnswerIsAnError(String option, String value, String message) throws IOException {
        assertThat(run(option, value).err()).contains(message);
    }

    @Test
    void aSearchNamesItsBoundary() throws IOException {
        var result = run("--vary", "timeline.0.count=1..2", "--any-pass");

        assertThat(result.out())
                .contains("count 1 passes; 2 fails (peak disk use at most 70%: 75% on n", "Fullest disk", "Limited by");
        assertThat(result.exitCode()).isZero();
        assertThat(run("--vary", "timeline.0.count=1..2").exitCode()).isEqualTo(1);
    }

    @Test
    void aRangeCanMixUnits() throws IOException {
        assertThat(run("--vary", "model.disk.capacity=256MiB..1GiB:384MiB").out())
                .contains("capacity 640MiB to 1GiB pass; 256MiB fails");
    }

    @Test
    void thePassingValuesNeedNotBeAdjacent() {
        var trials = Stream.of("1", "2", "3", "4", "5")
                .map(value -> new Boundary.Trial(value, Optional.of("full").filter(any -> value.equals("3")), false))
                .toList();

        assertThat(Boundary.of("count", trials)).isEqualTo("count 1 to 2, 4 to 5 pass; 3 fails (full)");
    }

    @Test
    void aFullerDiskIsARegression() throws IOException {
        run("--set", "model.disk.capacity=800MiB");

        assertThat(run("--baseline", folder.toString()).out()).contains("disk_used.peak changed from 30% to 60%");
        assertThat(folder.resolve("summary.md")).content().contains("| Fullest disk |", "| 60% |");
    }

    @Test
    void aPlanFindsTheLargestCount() throws IOException {
        var file = Files.writeString(
                folder.resolve("ring.yaml"),
                SHRINK.substring(0, SHRINK.indexOf("timeline")).replace("400MiB", "280MiB"));

        assertThat(CommandResult.with("plan", "shrink", "--ring", file.toString(), "--count", "max")
                        .out())
                .startsWith("count 1 passes; 2 fails (")
                .contains("Verdict: will work");
    }

    @Tag("nightly")
    @Test
    void eachRecipeFitsOnAScreen() throws IOException {
        try (var files = Files.list(Path.of(System.getProperty("ringsim.root"), "examples/recipes"))) {
            for (var recipe : files.filter(file -> !file.endsWith("_base.yaml")).toList()) {
                var text = CommandResult.with("run", recipe.toString(), "--out", folder.toString())
                        .out();
                assertThat(text.replace(folder.toString(), "out").lines())
                        .hasSizeBetween(5, 20)
                        .allMatch(line -> line.length() <= 100);
            }
        }
    }
}
