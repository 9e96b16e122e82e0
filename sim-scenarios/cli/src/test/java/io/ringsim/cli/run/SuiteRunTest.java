package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.run.RingRunner;
import io.ringsim.run.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs directories of small scenarios as a CI job would. A scenario named {@code bug} throws an exception. */
class SuiteRunTest {
    private static final String PASSES = """
        ringsim: 1
        profile: "4.1" # so that a bootstrap lasts as long as the ring delay
        ring: { datacenters: { dc1: { nodes: 2, num_tokens: 2 } } }
        keyspaces: { k: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { t: { data_per_node: 1MiB } } } }
        timeline: [ { at: 1s, do: bootstrap, node: n3 } ]
        expect: [ { node: n3, state: NORMAL, within: 5m } ]
        """;
    private static final String FAILS = PASSES.replace("5m", "5s");

    @TempDir
    private Path folder = Path.of("");

    private void write(String text, String... names) throws IOException {
        for (String name : names) {
            Path file = folder.resolve(name + ".yaml");
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        }
    }

    /** Runs a path. The output directory is inside the suite. */
    private CommandResult run(int exitCode, String path, String... options) {
        ScenarioRunner runner = (scenario, seed, listener) -> {
            assertThat(scenario.name()).isNotEqualTo("bug");
            return new RingRunner().run(scenario, seed, listener);
        };
        var line = Stream.concat(
                Stream.of("run", folder.resolve(path).toString(), "--out=" + out("")), Stream.of(options));
        var ran = CommandResult.with(runner, "", line.toArray(String[]::new));
        assertThat(ran.exitCode()).as(ran.toString()).isEqualTo(exitCode);
        return ran;
    }

    private Path out(String name) {
        return folder.resolve("out").resolve(name);
    }

    @Tag("full")
    @Test
    void fourFailuresAmongFiveScenariosFitFortyLinesAndOneJunitFile() throws IOException {
        write(FAILS, "a/basic", "b/basic", "c", "d");
        write(PASSES, "fine");
        write("incomplete", "_base", ".github/ci");

        var ran = run(1, "");

        assertThat((ran.out() + ran.err()).lines()).hasSizeLessThanOrEqualTo(40);
        assertThat(ran.out())
                .contains(
                        "basic.yaml, seed 42: failed",
                        "NORMAL within 5s",
                        "a.basic/42/scenario.lock.yaml",
                        "5 scenarios: 4 failed, 1 passed");
        assertThat(out("junit.xml")).content().contains("tests=\"5\" failures=\"4\"", "\"b.basic\"", "\"fine\"");
        assertThat(run(1, "", "-Fjson").json().at("/suite/scenarios")).hasSize(5);
        assertThat(run(1, "out/c/42/scenario.lock.yaml").out()).doesNotContainPattern(" {2}not applicable");
        assertThat(out("summary.md")).content().contains("5 scenarios");
    }

    @Tag("full")
    @Test
    void aPassingSweepLeavesNoFailedRunOfItsScenario() throws IOException {
        write(FAILS, "a");
        run(1, "a.yaml", "--seeds=1..2");
        run(1, "a.yaml", "--seeds=1..1", "--set=profile=4.1");
        write(PASSES, "a");

        run(0, "a.yaml", "--seeds=1..1");
        run(0, "a.yaml", "--seeds=1..1", "--set=profile=4.1");

        try (var files = Files.walk(out(""))) {
            assertThat(files.filter(file -> file.endsWith("junit.xml")))
                    .hasSize(3)
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("<failure"));
        }
    }

    @Test
    void anInternalErrorCostsOneScenario() throws IOException {
        write(PASSES, "bug", "later");

        assertThat(run(70, "", "--jobs=1").out()).contains("1 error, 1 passed");
        assertThat(out("junit.xml")).content().contains("errors=\"1\"", "at io.ringsim");
        assertThat(out("bug/42/verdict.json"))
                .content()
                .contains("internal error")
                .doesNotContain("interrupted");
    }

    @Test
    void filtersSelectAndAnEmptySelectionIsBadInput() throws IOException {
        run(2, "");
        write(PASSES + "tags: [smoke, slow]", "one");
        write(PASSES + "tags: [smoke]\nname: 扩容", "two");

        assertThat(run(0, "", "--dry-run", "--tag=smoke", "--exclude-tag=slow").out())
                .contains("扩容")
                .doesNotContain("one,");
        assertThat(run(2, "", "--tag=smok").err()).contains("did you mean smoke?");
        run(2, "", "--name=o*e.yaml", "--exclude-tag=slow");
        run(2, "", "--baseline=" + out(""));
    }

    @Tag("full")
    @Test
    void onlyAChangeForTheWorseBeyondItsToleranceIsARegression() throws IOException {
        String baseline = "--baseline=" + out("");
        write(PASSES, "a", "old");
        run(0, "");
        Files.move(folder.resolve("old.yaml"), folder.resolve("new.yaml"));

        assertThat(run(1, "", baseline, "--set=model.ring_delay=60s").out())
                .contains("bootstrap.duration changed from", "(new): new", "(missing): old");
        assertThat(List.of("junit.xml", "summary.md", "index.html"))
                .allSatisfy(name -> assertThat(out(name)).content().contains("bootstrap.duration changed"));
        run(0, "a.yaml", baseline);
        run(0, "a.yaml", baseline, "--set=model.ring_delay=60s", "--tolerance=*.duration=200%,off");
    }

    @Test
    void compareFailsWhenARunNoLongerPasses() throws IOException {
        write(PASSES, "a");
        run(0, "");
        String before = Files.move(out(""), folder.resolve("before")).toString();
        write(FAILS, "a");
        run(1, "");

        assertThat(CommandResult.with("compare", before, out("").toString()).exitCode())
                .isEqualTo(1);
        assertThat(CommandResult.with("compare", before + "/a/42", out("a/42").toString())
                        .exitCode())
                .isEqualTo(1);
        assertThat(CommandResult.with("compare", out("").toString(), before).exitCode())
                .isZero();
    }
}
