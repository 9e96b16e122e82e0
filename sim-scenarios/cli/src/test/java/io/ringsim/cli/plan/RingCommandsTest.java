package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.CommandResult;
import io.ringsim.fixtures.Golden;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RingCommandsTest {
    private static final String RING = CommandResult.captured("ring-before.txt");
    private static final String NEGATIVE_LOAD = """
        Datacenter: dc1
        ===============
        --  Address   Load   Tokens  Owns  Host ID                       Rack
        UN  10.0.0.1  -1 GiB  1  ?  00000000-0000-0000-0000-000000000001  r1
        UN  10.0.0.2  1 MiB  1  ?  00000000-0000-0000-0000-000000000002  r1
        """;

    @Test
    void showsOwnershipAsNodetoolDoes() {
        CommandResult ran = CommandResult.with(
                "ring",
                RING,
                "--status",
                CommandResult.captured("status-before.txt"),
                "-k",
                "bench",
                "--replication",
                "SimpleStrategy:2");

        assertThat(ran.exitCode()).isZero();
        // The suggested command quotes a path that has a space.
        var directory = Pattern.quote(CommandResult.captured("") + File.separator);
        Golden.check(
                CommandResult.golden("ring.txt"), ran.out().replaceAll("(\"?)" + directory + "([\\w.-]+)\\1", "$2"));
        assertThat(ran.out()).contains("61.4%").contains("72.8%").contains("65.8%");
    }

    @Test
    void saysIfItOmitsWarnings() {
        var status = new StringBuilder("""
            Datacenter: dc1
            ===============
            --  Address   Load   Tokens  Owns  Host ID                               Rack
            """);
        for (int i = 1; i <= 102; i++) {
            status.append("UN  10.0.0.%d  -1 GiB  1  ?  00000000-0000-0000-0000-000000000%03d  r1\n".formatted(i, i));
        }

        var ran = CommandResult.piped(status.toString(), "ring", "-");

        assertThat(ran.exitCode()).isZero();
        assertThat(ran.err()).containsOnlyOnce("more than 100 warnings").endsWith("to see the others\n");
    }

    @Test
    void printsTheWarningsAboutItsFileBeforeAnError() {
        var ran = CommandResult.piped(NEGATIVE_LOAD, "ring", "-", "--replication", "NoStrategy:1");

        assertThat(ran.exitCode()).isNotZero();
        assertThat(ran.err()).containsSubsequence("negative load -1 GiB", "--replication");
    }

    @Tag("full")
    @Test
    void aPlanInJsonOrCsvHasTheWarningsAboutItsFile() {
        var json = CommandResult.piped(NEGATIVE_LOAD, "plan", "add", "--ring", "-", "--format", "json");
        var csv = CommandResult.piped(NEGATIVE_LOAD, "plan", "add", "--ring", "-", "--format", "csv");

        assertThat(json.json().get("warnings").toString()).contains(":4: negative load -1 GiB");
        assertThat(csv.err()).containsOnlyOnce("negative load -1 GiB");
    }

    @Test
    void showsOwnershipAsData() {
        CommandResult ran = CommandResult.with("ring", RING, "--replication", "SimpleStrategy:2", "--format", "json");
        JsonNode first = ran.json().get("nodes").get(0);

        assertThat(ran.json().get("schema").asText()).isEqualTo("ringsim/ring/1");
        assertThat(first.get("node").asText()).isEqualTo("127.0.9.1");
        assertThat(first.get("owns").asDouble()).isCloseTo(0.6138, within(0.0001));
        assertThat(ran.json().get("balance").get(0).get("skew").asDouble()).isCloseTo(1.0917, within(0.001));
        Golden.check(
                CommandResult.golden("ring.csv"),
                CommandResult.with("ring", RING, "--format", "csv").out());
    }

    @Test
    void readsARingFromStandardInputAndFromAScenario() {
        String text = io.ringsim.input.Source.read(java.nio.file.Path.of(RING)).text();

        assertThat(CommandResult.piped(text, "ring", "-").out()).contains("127.0.9.3");
        assertThat(CommandResult.with(
                                "ring",
                                Golden.resource("scenarios/good/design.yaml").toString())
                        .out())
                .contains("n6")
                .contains("shop");
    }

    @Test
    void findsReplicasAsDescriberingListsThem() {
        var args = new ArrayList<>(List.of("replicas", "--format", "json"));
        for (int i = 0; i < 500; i++) {
            args.add("key-" + i);
        }
        var byDescribering = new ArrayList<>(args);
        byDescribering.addAll(List.of("--ring", CommandResult.captured("describering-before.txt")));
        var byRing = new ArrayList<>(args);
        byRing.addAll(List.of("--ring", RING, "-k", "bench", "--replication", "SimpleStrategy:2"));

        CommandResult described = CommandResult.with(byDescribering.toArray(String[]::new));
        CommandResult computed = CommandResult.with(byRing.toArray(String[]::new));

        assertThat(described.exitCode()).as(described.err()).isZero();
        assertThat(described.json()).hasSize(500).isEqualTo(computed.json());
    }

    @Test
    void showsPendingReplicasWhileANodeJoins() {
        var args = new ArrayList<>(List.of(
                "replicas",
                "--ring",
                CommandResult.captured("ring-joining.txt"),
                "--replication",
                "SimpleStrategy:2",
                "--format",
                "json"));
        for (int i = 0; i < 200; i++) {
            args.add("key-" + i);
        }
        JsonNode rows = CommandResult.with(args.toArray(String[]::new)).json();
        int pending = 0;
        for (JsonNode row : rows) {
            assertThat(row.get("natural")).hasSize(2);
            pending += row.get("pending").size();
        }

        assertThat(pending).as("about 43 %% of 200").isBetween(60, 110);
    }

    @Test
    void acceptsAllFormsOfReplication() {
        for (String form : List.of(
                "SimpleStrategy:2",
                "org.apache.cassandra.locator.SimpleStrategy:2",
                "RackUnawareStrategy:2",
                "NetworkTopologyStrategy:datacenter1=2",
                "NetworkTopologyStrategy:datacenter1:2",
                "NetworkTopologyStrategy:2",
                "OldNetworkTopologyStrategy:2",
                "SimpleStrategy:replication_factor=2")) {
            assertThat(CommandResult.with("replicas", "--ring", RING, "--replication", form, "-F", "csv", "alice")
                            .out())
                    .as(form)
                    .isEqualTo("key,token,natural,pending\nalice,5699955792253506986,127.0.9.2;127.0.9.3,\n");
        }
    }

    @Test
    void rejectsInvalidReplication() {
        assertThat(List.of(
                        CommandResult.with(
                                "replicas",
                                "--ring",
                                Golden.resource("operators/05-two-dc-one-down-1.0.txt")
                                        .toString(),
                                "alice"),
                        CommandResult.with("replicas", "--ring", RING, "--replication", "SimplyStrategy:2", "alice"),
                        CommandResult.with(
                                "replicas", "--ring", RING, "--replication", "NetworkTopologyStrategy:dc9=2", "alice"),
                        CommandResult.with("replicas", "--ring", RING, "--replication", "SimpleStrategy", "alice"),
                        CommandResult.with("replicas", "--ring", RING, "--replication", "SimpleStrategy:", "alice"),
                        CommandResult.with("replicas", "--ring", RING, "--replication", "SimpleStrategy:two", "alice"),
                        CommandResult.with("ring", RING, "-k", "a", "-k", "b", "--replication", "SimpleStrategy:2"),
                        CommandResult.with(
                                "ring",
                                RING,
                                "-k",
                                "a",
                                "--replication",
                                "SimpleStrategy:2",
                                "-k",
                                "a",
                                "--replication",
                                "SimpleStrategy:1"),
                        CommandResult.with("ring", RING, "--partitioner", "RandomPartitioner"),
                        CommandResult.with("ring", RING + ".none"),
                        CommandResult.with("ring", RING, "--with", CommandResult.captured("info.txt"))))
                .allSatisfy(ran -> {
                    assertThat(ran.exitCode()).as(ran.err()).isEqualTo(2);
                    assertThat(ran.out()).isEmpty();
                    assertThat(ran.err()).contains("nothing was done").doesNotContain("\tat ");
                });
    }
}
