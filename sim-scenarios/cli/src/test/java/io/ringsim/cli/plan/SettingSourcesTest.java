package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.cli.CommandResult;
import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioSchema;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.ScenarioRunner;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.setup.RingSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every entry of the table of settings is read from every source, and reaches the settings of the nodes. */
class SettingSourcesTest {
    private static final String ALL = "io.ringsim.host.setting.SettingTable#all";
    private static final String OF_REAL_NODES = "io.ringsim.host.setting.SettingTable#ofRealNodes";
    private static final Tuning DEFAULTS = RingSettings.defaults().tuning();
    private static final String SCENARIO = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
        keyspaces:
          ks: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 1MiB } } }
        """;

    @TempDir
    private Path folder = Path.of("");

    /** Returns a valid value that is not the default. */
    private static String sample(Setting<?> setting) {
        return Stream.of("7s", "7MiB/s", "7MiB", "700KiB", "7", "0.25", "true", "false", "group(15ms)", "95p")
                .filter(text -> isValid(setting, text) && !text.equals(setting.text(DEFAULTS)))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isValid(Setting<?> setting, String text) {
        try {
            setting.parse(text);
            return true;
        } catch (MalformedTextException invalid) {
            return false;
        }
    }

    private static String override(Setting<?> setting) {
        return "model." + setting.name() + "=" + sample(setting);
    }

    private static Scenario read(String text, String... overrides) {
        return ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(overrides), new Problems());
    }

    private static void assertReachesTheNodes(Setting<?> setting, Scenario scenario) {
        var tuning = ScenarioRing.of(scenario, 1).settings().tuning();
        assertThat(setting.text(tuning)).isEqualTo(sample(setting));
        assertThat(tuning).isEqualTo(setting.read(sample(setting), DEFAULTS, Profile.RINGSIM));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    /** Runs a command, and returns the scenario that it writes. */
    private Scenario writtenBy(String... command) {
        var output = folder.resolve("written.yaml");
        var args = new ArrayList<>(List.of(command));
        args.addAll(List.of("-o", output.toString()));
        var ran = CommandResult.with(args.toArray(String[]::new));
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return ScenarioReader.read(output);
    }

    @ParameterizedTest
    @MethodSource(ALL)
    void anOverrideSetsItAndTheLockFileKeepsIt(Setting<?> setting) {
        var scenario = read(SCENARIO, override(setting));

        assertReachesTheNodes(setting, scenario);
        assertReachesTheNodes(setting, read(ScenarioLock.text(scenario, 1)));
    }

    @ParameterizedTest
    @MethodSource(ALL)
    void aPlanSetsIt(Setting<?> setting) {
        var planned = new ArrayList<Scenario>();
        ScenarioRunner withoutSimulation = (scenario, seed, listener) -> {
            planned.add(scenario);
            throw new CancellationException();
        };

        CommandResult.with(
                withoutSimulation,
                SCENARIO,
                "plan",
                "decommission",
                "--ring=-",
                "--node=n3",
                "--set",
                override(setting));

        assertReachesTheNodes(setting, read(ScenarioWriter.write(planned.get(0))));
    }

    @ParameterizedTest
    @MethodSource(OF_REAL_NODES)
    void cassandraYamlSetsIt(Setting<?> setting) throws IOException {
        var key = setting.name().replace("storage.commitlog_segment", "commitlog_segment_size");
        var yaml = file("cassandra.yaml", key + ": " + sample(setting));

        assertReachesTheNodes(setting, writtenBy("import", "cassandra.yaml", yaml, "--profile", "ringsim"));
    }

    @ParameterizedTest
    @MethodSource(OF_REAL_NODES)
    void aHostConfigurationSetsIt(Setting<?> setting) throws IOException {
        var text = "ringsim.host { name = h1, seeds = [\"127.0.0.1:1\"], %s = %s }";

        var config = HostConfig.read(Path.of(file("host.conf", text.formatted(setting.hostKey(), sample(setting)))));

        assertThat(config.warnings())
                .hasSize(setting.equals(SettingTable.STREAM_WINDOW) ? 1 : 0)
                .allMatch(warning -> warning.toString().contains("no effect on data channels"));
        assertThat(setting.text(config.settings().tuning())).isEqualTo(sample(setting));
    }

    @Tag("full")
    @Test
    void noTwoEntriesShareAValue() {
        var changed = DEFAULTS;
        for (var setting : SettingTable.all()) {
            changed = setting.read(sample(setting), changed, Profile.RINGSIM);
        }

        for (var setting : SettingTable.all()) {
            assertThat(setting.text(changed)).as(setting.name()).isEqualTo(sample(setting));
            var reset = setting.read(setting.text(DEFAULTS), changed, Profile.RINGSIM);
            for (var other : SettingTable.all()) {
                if (!other.equals(setting)) {
                    assertThat(other.text(reset)).as(setting + " and " + other).isEqualTo(sample(other));
                }
            }
        }
    }

    @Test
    void theJsonSchemaDescribesEveryEntryWithItsDefault() throws IOException {
        JsonNode model = new ObjectMapper().readTree(ScenarioSchema.text()).at("/$defs/model");

        for (var setting : SettingTable.all()) {
            var key = model.findPath(setting.name().replaceFirst(".*\\.", ""));
            assertThat(key.path("description").asText())
                    .startsWith(setting.description() + " Default: " + setting.text(DEFAULTS));
        }
    }

    @Test
    void aPlanOfAnImportedRingTakesAndChecksOverrides() {
        var ring = CommandResult.captured("ring-after.txt");
        var plan =
                "plan decommission --free 9GiB --node 127.0.9.4 --replication SimpleStrategy:2 --ring".split(" ", -1);

        assertThat(writtenBy(with(plan, ring, "--set=model.ring_delay=7s"))
                        .model()
                        .ringDelay())
                .hasSeconds(7);
        assertThat(CommandResult.with(with(plan, ring, "--set=model.ring_dealy=7s"))
                        .err())
                .contains("--set model.ring_dealy=7s:1:1", "did you mean ring_delay?");
        assertThat(CommandResult.with(with(plan, ring, "--set=seed=7")).err()).contains("only the keys of model");
    }

    @ParameterizedTest
    @CsvSource({
        "--throughput=5MiB/s, stream_throughput_outbound=9MiB/s",
        "--entire-sstable-throughput=5MiB/s, entire_sstable_stream_throughput_outbound=9MiB/s",
        "--no-strict, consistent_range_movement=true",
        "--bandwidth=5MiB/s, network.bandwidth=9MiB/s",
        "--disk-read=5MiB/s, disk.read=9MiB/s",
        "--disk-write=5MiB/s, disk.write=9MiB/s"
    })
    void anOptionAndAnOverrideOfTheSameValueAreRejected(String option, String override) {
        var ring = CommandResult.captured("ring-after.txt");

        var ran = CommandResult.with(
                "plan", "add", "--replication=SimpleStrategy:2", "--ring", ring, option, "--set=model." + override);

        assertThat(ran.err()).contains("sets the same value");
        assertThat(ran.exitCode()).isEqualTo(2);
    }

    @Test
    void aReleaseSelectsTheProfileOfItsVersion() {
        var ring = CommandResult.captured("ring-after.txt");

        assertThat(writtenBy("import", "ring", ring, "--replication=SimpleStrategy:2", "--profile=4.1.3")
                        .profile())
                .hasToString("4.1");
    }

    private static String[] with(String[] command, String... more) {
        return Stream.concat(Stream.of(command), Stream.of(more)).toArray(String[]::new);
    }
}
