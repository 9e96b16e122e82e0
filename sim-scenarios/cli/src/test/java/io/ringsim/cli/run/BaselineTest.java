package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares real runs with a baseline. A harmless edit leaves the ring, its data and its operations as they are. */
class BaselineTest {
    private static final String RECIPES = "../../examples/recipes";
    private static final List<String> HARMLESS = List.of(
            "workload.clients=1",
            "workload.clients=3",
            "workload.clients=7",
            "workload.rate=3/s",
            "workload.rate=5/s",
            "workload.keys.count=15",
            "workload.for=70s",
            "keyspaces.shop.tables.orders.rows=30",
            "keyspaces.shop.tables.orders.row=120B");

    /** A bootstrap streams for about 10 s. */
    private static final String SCENARIO = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 10, row: 100B } } }
              archive: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { t: { data_per_node: 20MiB } } }
            model: { stream_throughput_outbound: 1000KiB/s }
            workload: { clients: 2, rate: 2/s, for: 20s }
            timeline:
              - { at: 1s, do: bootstrap, node: n4 }
              - { after: previous, do: repair, node: n4 }
            """;

    @TempDir
    private Path folder = Path.of("");

    private String write(String scenario) throws IOException {
        return Files.writeString(folder.resolve("grow.yaml"), scenario).toString();
    }

    private CommandResult run(int exitCode, String path, String out, String... options) {
        var line = new ArrayList<>(List.of("run", path, "--out=" + folder.resolve(out), "--jobs=1"));
        line.addAll(List.of(options));
        if (!out.equals("base")) {
            line.add("--baseline=" + folder.resolve("base"));
        }
        var ran = CommandResult.with(line.toArray(String[]::new));
        assertThat(ran.exitCode()).as("%s%n%s", line, ran).isEqualTo(exitCode);
        return ran;
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"--seed=1", "--seeds=1..2"})
    void aSlowerOperationRegressesAndAHarmlessEditDoesNot(String seeds) throws IOException {
        String file = write(SCENARIO);
        run(0, file, "base", seeds);

        var harmless = run(0, file, "harmless", seeds, "--set=workload.clients=3");
        var slower = run(1, file, "slower", seeds, "--set=model.stream_throughput_outbound=830KiB/s");

        assertThat(harmless.out())
                .containsPattern("p99 .*undecided, too few requests")
                .contains("clients from 2 to 3");
        var regression = """
                regressed
                  Settings that differ: model.stream_throughput_outbound from .* to 830KiB/s
                  bootstrap.duration changed from \\S+ to \\S+ \\(\\+\\S+, \\+(19|20)[.\\d]*%\\)
                """;
        assertThat(slower.out()).containsPattern(regression);
        assertThat(compare("base", "slower").out()).containsPattern(regression);
        assertThat(compare("base", "harmless").exitCode()).isZero();
        assertThat(compare("base/latest", "slower/latest").out())
                .containsPattern(regression)
                .containsOnlyOnce("Fullest disk")
                .contains("Left out: ")
                .doesNotContain("clients.p95");
        assertThat(compare("base/latest", "harmless/latest").exitCode()).isZero();
        assertThat(compare("slower", "base").exitCode()).isZero();
    }

    private String writeRestart() throws IOException {
        return write(
                SCENARIO.replaceFirst("(?s)workload:.*", "timeline: [{ at: 1s, do: restart, node: n1, down: 10s }]"));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"--seed=1", "--seeds=1..2", "--vary=model.ring_delay=20s,30s"})
    void noOutputSaysThatARegressedScenarioPassed(String runs) throws IOException {
        String file = writeRestart();
        run(0, file, "base", runs);
        String slower = "--set=timeline.0.down=20s";

        assertThat(run(1, file, "slower", runs, slower).out())
                .contains("regressed")
                .doesNotContain("passed");
        assertThat(run(1, file, "slower", runs, slower, "--format=csv")
                        .out()
                        .lines()
                        .skip(1))
                .isNotEmpty()
                .allMatch(line -> line.contains(",regressed,"));
        for (String format : List.of("json", "ndjson")) {
            var ran = run(1, file, "slower", runs, slower, "--format=" + format);
            assertThat(ran.out())
                    .containsPattern("\"outcome\": ?\"regressed\"")
                    .doesNotContainPattern("\"outcome\": ?\"passed\"");
            assertThat(ran.err()).doesNotContain("passed");
            assertThat(ran.json().at("/sweeps/0/passed").asInt()).isZero();
        }
        for (String name : List.of("results.json", "summary.md", "junit.xml")) {
            assertThat(folder.resolve("slower/" + name))
                    .content()
                    .contains("regressed")
                    .doesNotContain("passed");
        }
        assertThat(folder.resolve("slower/index.html"))
                .content()
                .containsPattern("\\d regressed<")
                .doesNotContainPattern("\\d passed|>passed<|\"passed\":true|\"outcome\":\"passed\"");
    }

    @Tag("full")
    @Test
    void aResultThatRegressedIsJudgedAfreshAndServesAsABaseline() throws IOException {
        String file = writeRestart();
        run(0, file, "base");
        run(1, file, "slower", "--set=timeline.0.down=20s");
        run(1, file, "slowest", "--set=timeline.0.down=40s");

        assertThat(compare("slower", "slowest").exitCode()).isEqualTo(1);
        assertThat(compare("slowest", "slower").out()).contains("1 scenario: 1 passed");
    }

    private CommandResult compare(String first, String second) {
        return CommandResult.with(
                "compare",
                folder.resolve(first).toString(),
                folder.resolve(second).toString());
    }

    @Test
    void oneSlowerOperationIsNotHiddenByTheOthersOfItsKind() throws IOException {
        String file = write(SCENARIO.replaceFirst("(?s)workload:.*", """
                timeline:
                  - { at: 1s, do: restart, node: n1, down: 10s }
                  - { after: previous, do: restart, node: n2, down: 10s }
                  - { after: previous, do: restart, node: n3, down: 10s }
                """));
        run(0, file, "base");

        assertThat(run(1, file, "slower", "--set=timeline.1.down=15s").out())
                .contains("the duration of restart n2 changed from")
                .doesNotContain("restart.duration changed");
    }

    @Tag("full")
    @Test
    void slowerRequestsRegressIfThereAreEnoughOfThem() throws IOException {
        String file = write(SCENARIO);
        run(0, file, "base");

        assertThat(run(1, file, "slower", "--set=model.network.latency=20ms").out())
                .contains("clients.p50 changed from", "clients.p99 is undecided")
                .doesNotContain("clients.p99 changed from");
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(strings = {"--seeds=42..42", "--seeds=1..10"})
    void tenHarmlessEditsOfTheRecipesGiveNoRegression(String seeds) throws IOException {
        run(0, RECIPES, "base", seeds, "--keep=0");

        for (String edit : HARMLESS) {
            run(0, RECIPES, "edit-" + HARMLESS.indexOf(edit), seeds, "--keep=0", "--set=" + edit);
        }
        // The tenth edit delays the first step, which starts either at a time or on a condition.
        try (var recipes = Files.newDirectoryStream(Path.of(RECIPES), "[!_]*.yaml")) {
            for (Path recipe : recipes) {
                boolean isTimed = Files.readString(recipe).contains("timeline:\n  - { at:");
                String edit = isTimed ? "timeline.0.at=12750ms" : "timeline.0.wait=2750ms";
                run(0, recipe.toString(), "later", seeds, "--keep=0", "--set=" + edit);
            }
        }
        run(1, RECIPES, "slower", seeds, "--keep=0", "--set=model.stream_throughput_outbound=1MiB/s");
    }

    @Tag("full")
    @Test
    void declaredRequestsDoNotReduceTheNoiseOfAPercentile() {
        run(0, RECIPES + "/grow-when-busy.yaml", "base");

        run(0, RECIPES + "/grow-when-busy.yaml", "edited", "--set=workload.clients=1");
    }

    /** The edit lets the last stream session of n7 end during its first compaction, which adds 8 MiB to the peak. */
    @Tag("full")
    @Test
    void aRaceWithAShortCompactionIsNoiseAndMoreDataIsARegression() {
        String recipe = RECIPES + "/replace-a-dead-node.yaml";
        run(0, recipe, "base", "--set=keyspaces.shop.tables.orders.row=110B");

        assertThat(run(0, recipe, "edited", "--set=keyspaces.shop.tables.orders.row=140B")
                        .out())
                .contains("disk_used.peak is undecided");
        assertThat(run(1, recipe, "larger", "--set=keyspaces.archive.tables.events.data_per_node=20MiB")
                        .out())
                .contains("disk_used.peak changed");
    }

    /** With this seed, the second repair ends while the disks are checked after the first. */
    @Tag("full")
    @Test
    void anOperationThatEndsDuringACheckIsNotProlonged() {
        var ran = run(0, RECIPES + "/scale-in.yaml", "base", "--set=workload.rate=3/s", "--metric=*", "-Fndjson");

        assertThat(ran.json().at("/metrics/repair.duration_s").asDouble(1)).isLessThan(0.5);
    }
}
