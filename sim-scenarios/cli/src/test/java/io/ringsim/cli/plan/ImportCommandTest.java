package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.file.ScenarioReader;
import io.ringsim.fixtures.Golden;
import io.ringsim.host.setting.Profile;
import io.ringsim.operation.Decommission;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.storage.engine.SyncMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportCommandTest {
    @TempDir
    private Path folder = Path.of("");

    private int files;

    private Scenario imported(String... args) {
        Path file = folder.resolve("scenario-" + ++files + ".yaml");
        var all = new ArrayList<>(List.of("import"));
        all.addAll(List.of(args));
        all.addAll(List.of("-o", file.toString()));
        CommandResult ran = CommandResult.with(all.toArray(String[]::new));
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(ran.out()).isEmpty();
        return ScenarioReader.read(file);
    }

    private static String config(String name) {
        return Golden.resource("config").resolve(name).toString();
    }

    @Test
    void importsARingWithAJoiningNode() {
        Scenario scenario = imported(
                "ring",
                CommandResult.captured("ring-joining.txt"),
                "--status",
                CommandResult.captured("status-joining.txt"),
                "-k",
                "bench",
                "--replication",
                "SimpleStrategy:2");

        assertThat(scenario.ring().nodes()).hasSize(3);
        assertThat(scenario.bootstraps())
                .singleElement()
                .satisfies(joining -> assertThat(joining.tokens()).hasSize(16));
        assertThat(scenario.keyspaces().get(0).tables().get(0).dataOn(new NodeId("127.0.9.2")))
                .isEqualTo((long) (223.27 * 1024 * 1024));
    }

    @Test
    void aNodeThatIsDownIsCrashed() {
        Scenario scenario = imported(
                "ring",
                CommandResult.captured("ring-before.txt"),
                "--status",
                CommandResult.captured("status-with-down-nodes.txt"),
                "--replication",
                "SimpleStrategy:2");

        assertThat(scenario.timeline().stream().map(Step::action))
                .allMatch(Crash.class::isInstance)
                .hasSize(2);
    }

    @Test
    void importsDescriberingAndStatus() {
        Scenario described = imported("describering", CommandResult.captured("describering-after.txt"), "-k", "bench");
        Scenario counted =
                imported("status", CommandResult.captured("status-after.txt"), "--replication", "SimpleStrategy:2");

        assertThat(described.keyspaces().get(0).replication().className()).isEqualTo("SimpleStrategy");
        assertThat(described.ring().nodes()).hasSize(4);
        assertThat(counted.ring().nodes())
                .hasSize(4)
                .allMatch(node -> node.tokens().size() == 16);
        assertThat(counted.timeline().get(0).action())
                .isEqualTo(new OperatorAction.Requested(new Decommission(new NodeId("127.0.9.4"), false)));
    }

    @Test
    void importsConfigurationFiles() {
        Scenario old = imported("storage-conf", config("storage-conf.xml"), "--nodes", "5");
        Scenario middle = imported("cassandra.yaml", config("cassandra-2.1.yaml"));
        Scenario recent = imported("cassandra.yaml", config("cassandra-4.1.yaml"), "--nodes", "6");

        assertThat(old.profile()).isEqualTo(Profile.V0_6);
        assertThat(old.keyspaces()).hasSize(2);
        assertThat(old.ring().nodes()).hasSize(5).allMatch(node -> node.numTokens() == 1);
        assertThat(middle.profile()).isEqualTo(Profile.V2_1);
        assertThat(middle.ring().nodes()).hasSize(4).allMatch(node -> node.numTokens() == 256);
        assertThat(middle.model().streaming().throughput().outbound()).isEqualTo(25L << 20);
        assertThat(recent.profile()).isEqualTo(Profile.V4_1);
        assertThat(recent.model().streaming().throughput().interDc()).isZero();
    }

    @Test
    void carriesOverTheSettingsOfStorageConfAndNamesTheOthers() throws IOException {
        String text = Files.readString(Path.of(config("storage-conf.xml")))
                .replace("<InitialToken>", "<InitialToken>42")
                .replace("</Storage>", """
                    <HintedHandoffEnabled>false</HintedHandoffEnabled>
                    <DoConsistencyChecksBoolean>false</DoConsistencyChecksBoolean>
                    <CommitLogRotationThresholdInMB>16</CommitLogRotationThresholdInMB>
                    <MemtableThroughputInMB>8</MemtableThroughputInMB>
                    <GCGraceSeconds>60</GCGraceSeconds>
                    </Storage>
                    """);
        String conf =
                Files.writeString(folder.resolve("storage-conf.xml"), text).toString();

        Scenario scenario = imported("storage-conf", conf);

        var model = scenario.model();
        assertThat(model.tuning().engine().sync()).isEqualTo(new SyncMode.Group(Duration.ofMillis(2)));
        assertThat(model.tuning().requests().hints().window()).isZero();
        assertThat(model.tuning().requests().readRepair().probability()).isZero();
        assertThat(model.phiConvictThreshold()).isEqualTo(10);
        assertThat(model.tuning().engine().commitLog().segmentSize()).isEqualTo(16 << 20);
        assertThat(model.tuning().engine().memtables().bytes()).isEqualTo(8 << 20);
        assertThat(model.gcGrace()).isEqualTo(Duration.ofMinutes(1));
        assertThat(scenario.ring().nodes().get(0).tokens()).containsExactly(Partitioner.RANDOM.parse("42"));
        assertThat(CommandResult.with("import", "storage-conf", conf).err())
                .containsPattern("no key for these settings: .*RpcTimeoutInMillis")
                .doesNotContain("GCGraceSeconds");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "max_hint_window_in_ms: 60000, commitlog_sync_period_in_ms: 5000, commitlog_segment_size_in_mb: 16, compaction_throughput_mb_per_sec: 7, hinted_handoff_throttle_in_kb: 512, write_request_timeout_in_ms: 3000",
                "max_hint_window: 1m, commitlog_sync_period: 5s, commitlog_segment_size: 16MiB, compaction_throughput: 7MiB/s, hinted_handoff_throttle: 512KiB, write_request_timeout: 3000ms"
            })
    void carriesOverTheSettingsOfCassandraYamlAndNamesTheOthers(String keys) throws IOException {
        String yaml = Files.writeString(
                        folder.resolve("cassandra.yaml"), "{commitlog_sync: periodic, rpc_port: 9160, " + keys + "}")
                .toString();

        var model = imported("cassandra.yaml", yaml).model();

        assertThat(model.tuning().requests().hints().window()).isEqualTo(Duration.ofMinutes(1));
        assertThat(model.tuning().engine().sync()).isEqualTo(new SyncMode.Periodic(Duration.ofSeconds(5)));
        assertThat(model.tuning().engine().commitLog().segmentSize()).isEqualTo(16 << 20);
        assertThat(model.tuning().engine().compaction().throughput()).isEqualTo(7 << 20);
        assertThat(model.tuning().requests().hints().bytesPerSecond()).isEqualTo(512 << 10);
        assertThat(model.tuning().requests().writeRequestTimeout()).isEqualTo(Duration.ofSeconds(3));
        assertThat(CommandResult.with("import", "cassandra.yaml", yaml).err())
                .contains("no key for these settings: rpc_port.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "commitlog_sync: group",
                "commitlog_sync: periodic, commitlog_sync_period_in_ms: 0",
                "commitlog_sync_period: 0ms",
                "hinted_handoff_enabled: maybe",
                "initial_token: x"
            })
    void rejectsInvalidSettingsOfCassandraYaml(String keys) throws IOException {
        var yaml = Files.writeString(folder.resolve("cassandra.yaml"), "{" + keys + "}");

        assertThat(CommandResult.with("import", "cassandra.yaml", yaml.toString())
                        .exitCode())
                .isEqualTo(2);
    }

    @Test
    void aSettingThatTheProfileCannotUseIsLeftOutWithAWarning() throws IOException {
        String yaml = Files.writeString(folder.resolve("cassandra.yaml"), "max_streaming_retries: 5")
                .toString();

        assertThat(imported("cassandra.yaml", yaml, "--profile", "4.1")
                        .model()
                        .streaming()
                        .maxStreamingRetries())
                .isZero();
        assertThat(CommandResult.with("import", "cassandra.yaml", yaml, "--profile", "4.1")
                        .err())
                .contains("max_streaming_retries has no effect with profile 4.1");
    }

    private static String pasted(String name) {
        return Golden.resource("operators").resolve(name).toString();
    }

    @Test
    void diskCapacityStaysUnknown() {
        Scenario scenario =
                imported("status", pasted("11-status-r-fqdn-joining-4.0.txt"), "--replication", "SimpleStrategy:3");

        assertThat(scenario.model().disk().capacity()).isEqualTo(Model.Disk.UNKNOWN);
        assertThat(scenario.bootstraps()).hasSize(1);
    }

    @Test
    void anUnknownLoadDefaultsToTheMeanOfTheOtherNodes() {
        Scenario scenario =
                imported("status", pasted("31-scylla-down-no-underline-1.6.txt"), "--replication", "SimpleStrategy:3");

        assertThat(scenario.keyspaces().get(0).tables().get(0).dataOn(new NodeId("10.198.3.62")))
                .isBetween(52L << 20, 64L << 20);
    }

    @Test
    void acceptsEveryKeyspaceNameThatScenariosAccept() {
        for (String name : List.of("System", "system_auth", "true", "a-b", "1e3", "others", "class")) {
            Scenario scenario = imported(
                    "ring", CommandResult.captured("ring-before.txt"), "-k", name, "--replication", "SimpleStrategy:2");

            assertThat(scenario.keyspaces().get(0).name()).isEqualTo(name);
        }
    }

    @Test
    void rejectsAnInvalidPhiThresholdWithItsLocation() throws IOException {
        String text = Files.readString(Path.of(config("storage-conf.xml")));
        Path conf = folder.resolve("storage-conf.xml");
        Files.writeString(conf, text.replace(">10</Phi", ">4</Phi"));

        CommandResult ran = CommandResult.with("import", "storage-conf", conf.toString());

        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err()).contains("storage-conf.xml:25:24:", "'4' is out of range; use a number from 5 to 16");
    }

    @Test
    void aConfigurationHasAsManyNodesAsReplicas() throws IOException {
        String text = Files.readString(Path.of(config("storage-conf.xml")));
        Path conf = folder.resolve("storage-conf.xml");
        Files.writeString(conf, text.replace("<ReplicationFactor>3<", "<ReplicationFactor>7<"));

        assertThat(imported("storage-conf", conf.toString()).ring().nodes()).hasSize(7);
    }

    @Test
    void rejectsInputThatWouldProduceAnInvalidScenario() {
        CommandResult ran =
                CommandResult.with("import", "ring", CommandResult.captured("ring-before.txt"), "--profile", "0.6");

        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.out()).isEmpty();
        assertThat(ran.err()).contains("profile 0.6 allows only one token per node");
    }

    @Test
    void printsTheScenarioWhenNoFileIsNamed() {
        CommandResult ran =
                CommandResult.with("import", "ring", pasted("05-two-dc-one-down-1.0.txt"), "--name", "mine");

        assertThat(ran.out()).startsWith("ringsim: 1\nname: mine\n");
        assertThat(ran.err()).contains("the scenario has no keyspace");
    }

    @Test
    void writesNothingOnAnError() throws IOException {
        Path file = folder.resolve("x.yaml");
        Files.writeString(file, "mine");
        List<CommandResult> wrong = List.of(
                CommandResult.with("import", "ring", CommandResult.captured("ring-before.txt"), "-o", file.toString()),
                CommandResult.with(
                        "import", "rings", CommandResult.captured("ring-before.txt"), "-o", file.toString(), "--force"),
                CommandResult.with(
                        "import", "ring", CommandResult.captured("info.txt"), "-o", file.toString(), "--force"),
                CommandResult.with(
                        "import",
                        "ring",
                        CommandResult.captured("ring-before.txt"),
                        "--nodes",
                        "4",
                        "-o",
                        file.toString(),
                        "--force"),
                CommandResult.with(
                        "import",
                        "ring",
                        CommandResult.captured("ring-before.txt"),
                        "--name",
                        "../x",
                        "-o",
                        file.toString(),
                        "--force"),
                CommandResult.with(
                        "import",
                        "storage-conf",
                        config("storage-conf.xml"),
                        "--nodes",
                        "-2",
                        "-o",
                        file.toString(),
                        "--force"),
                CommandResult.with(
                        "import", "storage-conf", config("cassandra-4.1.yaml"), "-o", file.toString(), "--force"),
                CommandResult.with(
                        "import", "cassandra.yaml", config("storage-conf.xml"), "-o", file.toString(), "--force"));

        assertThat(wrong).allSatisfy(ran -> {
            assertThat(ran.exitCode()).as(ran.err()).isEqualTo(2);
            assertThat(ran.err()).doesNotContain("\tat ");
        });
        assertThat(file).hasContent("mine");
    }
}
