package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.CommandResult;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Expectation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that a plan predicts the outcome of a run in a ring with dead nodes. Each operation is tested with the node
 * itself, a receiver and a source dead. Members n1 to n6 are in token order, with replication factor 2: when n3 leaves,
 * n4 receives data from n2, and n5 from n4.
 */
@Tag("full")
class DeadNodesTest {
    private static final String RING = """
        ringsim: 1
        ring:
          datacenters:
            dc1:
              racks: [r1]
              num_tokens: 1
              nodes:
                n1: { tokens: [-7500000000000000000] }
                n2: { tokens: [-4500000000000000000] }
                n3: { tokens: [-1500000000000000000] }
                n4: { tokens: [1500000000000000000] }
                n5: { tokens: [4500000000000000000] }
                n6: { tokens: [7500000000000000000] }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 2 }
            tables: { orders: { data_per_node: 100MiB, sstables: 2 } }
        """;

    private static final String STUCK_JOINER = """
        Datacenter: dc1
        ===============
        Status=Up/Down
        |/ State=Normal/Leaving/Joining/Moving
        --  Address    Load     Tokens  Owns (effective)  Host ID                               Rack
        UN  192.0.2.1  1.0 GiB  16      100.0%            00000000-0000-4000-8000-000000000001  zone-a
        DN  192.0.2.2  1.0 GiB  16      100.0%            00000000-0000-4000-8000-000000000002  zone-b
        UN  192.0.2.3  1.0 GiB  16      100.0%            00000000-0000-4000-8000-000000000003  zone-c
        UJ  192.0.2.4  1.1 MiB  16      ?                 00000000-0000-4000-8000-000000000004  zone-b
        """;

    enum Verdict {
        FINE,
        RISK,
        FAILS,
        REFUSED
    }

    private record Planned(Verdict verdict, String reason) {
        static Planned of(String scenario, String operation, String... more) {
            var args = new ArrayList<>(List.of("plan", operation, "--ring", "-", "--free", "1TiB", "--format", "json"));
            args.addAll(List.of(more));
            JsonNode json =
                    CommandResult.piped(scenario, args.toArray(String[]::new)).json();
            if (json.has("refused")) {
                return new Planned(Verdict.REFUSED, json.get("refused").asText());
            }
            if (json.has("reason")) {
                return new Planned(Verdict.FAILS, json.get("reason").asText());
            }
            var risks = StreamSupport.stream(json.get("warnings").spliterator(), false)
                    .map(warning -> warning.get("message").asText())
                    .filter(warning -> warning.contains(" is down ") || warning.contains("no replica is left alive"))
                    .toList();
            return new Planned(risks.isEmpty() ? Verdict.FINE : Verdict.RISK, String.join("; ", risks));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bootstrap    | n7 | tokens: [-3000000000000000000] |       | FINE    | COMPLETED",
                "bootstrap    | n7 | tokens: [-3000000000000000000] | n4    | FAILS   | FAILED",
                "decommission | n3 | force: false                   |       | FINE    | COMPLETED",
                "decommission | n3 | force: false                   | n3    | REFUSED | REFUSED",
                "decommission | n3 | force: false                   | n4    | FAILS   | FAILED",
                "decommission | n3 | force: false                   | n2    | FINE    | COMPLETED",
                "remove       | n3 | by: n1                         |       | REFUSED | REFUSED",
                "remove       | n3 | by: n1                         | n3    | FINE    | COMPLETED",
                "remove       | n3 | by: n1                         | n3 n5 | RISK    | INCOMPLETE",
                "remove       | n3 | by: n1                         | n3 n2 | FAILS   | FAILED",
                "replace      | n7 | dead: n3                       | n3    | FINE    | COMPLETED",
                "replace      | n7 | dead: n3                       | n3 n4 | REFUSED | REFUSED",
                "move         | n3 | token: 6000000000000000000     |       | FINE    | COMPLETED",
                "move         | n3 | token: 6000000000000000000     | n3    | REFUSED | REFUSED",
                "move         | n3 | token: 6000000000000000000     | n5    | FAILS   | FAILED",
                "move         | n3 | token: 6000000000000000000     | n6    | FAILS   | FAILED",
                "rebuild      | n3 | keyspace: shop                 |       | FINE    | COMPLETED",
                "rebuild      | n3 | keyspace: shop                 | n3    | REFUSED | REFUSED",
                "rebuild      | n3 | keyspace: shop                 | n4    | REFUSED | REFUSED",
                "rebuild      | n3 | keyspace: shop                 | n5    | FINE    | COMPLETED"
            })
    void aRunEndsAsItsPlanPredicts(
            String operation,
            String node,
            String how,
            @Nullable String dead,
            Verdict verdict,
            Expectation.Outcome outcome) {
        String text = RING + "timeline:\n" + crashes(dead) + "  - { at: 1m, do: " + operation + ", node: " + node + ", "
                + how + " }\n";
        var planned = switch (operation) {
            case "replace" -> Planned.of(text, operation, "--node", node, "--dead", "n3");
            case "move" -> Planned.of(text, operation, "--node", node, "--token", how.substring("token: ".length()));
            default -> Planned.of(text, operation, "--node", node);
        };
        var scenario = ScenarioReader.read(Source.of("dead.yaml", text), Path.of("."), List.of(), new Problems());
        var run = new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);

        assertThat(planned.verdict()).as(planned.reason()).isEqualTo(verdict);
        assertThat(run.operations()).singleElement().satisfies(ran -> {
            assertThat(ran.outcome()).as(ran.reason()).isEqualTo(outcome);
            // only a plan names Cassandra's system property
            var reason = planned.reason().replaceFirst("\\. If you wish .*rangemovement=false$", "");
            assertThat(ran.reason())
                    .contains(verdict.compareTo(Verdict.FAILS) >= 0 && !reason.contains("must receive") ? reason : "");
        });
    }

    @Test
    void aRemovalThatWaitsForAnotherFailsWithIt() {
        var text = RING + """
            model: { streaming_socket_timeout: 1m }
            timeline:
              - { at: 0s, fault: crash, node: n3 }
              - { at: 1s, fault: loss, message: CREDIT }
              - { at: 1m, do: remove, node: n3, by: n1 }
              - { at: 1m, do: remove, node: n3, by: n6 }
            """;
        var scenario = ScenarioReader.read(Source.of("dead.yaml", text), Path.of("."), List.of(), new Problems());

        var run = new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);

        assertThat(run.operations())
                .hasSize(2)
                .allSatisfy(removal -> assertThat(removal.outcome()).isEqualTo(Expectation.Outcome.FAILED))
                .anySatisfy(removal -> assertThat(removal.reason()).contains("took over the removal of n3 and failed"));
    }

    private static String crashes(@Nullable String dead) {
        return dead == null
                ? ""
                : Stream.of(dead.split(" ", -1))
                        .map(node -> "  - { at: 0s, fault: crash, node: " + node + " }\n")
                        .collect(Collectors.joining());
    }

    private static String planBesideStuckJoiner(String command) {
        return plan(STUCK_JOINER, command);
    }

    private static String plan(String ring, String command) {
        return CommandResult.piped(ring, ("plan " + command + " --ring -").split(" ", -1))
                .out();
    }

    @Test
    void aStuckJoinerIsStoppedAndEmptiedBeforeItReplacesTheDeadNode() {
        assertThat(planBesideStuckJoiner("replace --dead 192.0.2.2 --node 192.0.2.4"))
                .startsWith("Verdict: will work")
                .containsSubsequence(
                        "192.0.2.4 is joining; stop it, empty it, and then start it as the replacement",
                        "On 192.0.2.4:",
                        "systemctl stop cassandra",
                        "# empty its data",
                        "replace_address_first_boot=192.0.2.2");
    }

    @Test
    void aRunbookNamesEachFileOnceInAStep() {
        var replacement = "replace --dead 192.0.2.2 --node 192.0.2.4 --set model.consistent_range_movement=false";

        assertThat(planBesideStuckJoiner(replacement))
                .containsOnlyOnce("# cassandra-env.sh")
                .containsSubsequence("# cassandra-env.sh", "replace_address_first_boot", "rangemovement=false");
    }

    @Test
    void aStuckJoinerIsStoppedUntilAnotherNodeHasReplacedTheDeadNode() {
        assertThat(planBesideStuckJoiner("replace --dead 192.0.2.2 --node 192.0.2.5"))
                .containsSubsequence(
                        "On 192.0.2.4:",
                        "systemctl stop cassandra",
                        "On 192.0.2.5:",
                        "On 192.0.2.4:",
                        "start it again");
    }

    @Test
    void aJoinerOfAScenarioIsAlsoStoppedBeforeItReplacesTheDeadNode() {
        var scenario = RING + "timeline: [{ at: 0s, fault: crash, node: n4 }, { at: 0s, do: bootstrap, node: n7 }]";

        assertThat(CommandResult.piped(scenario, "plan", "replace", "--ring", "-", "--dead", "n4", "--node", "n7")
                        .out())
                .containsSubsequence("n7 is joining; stop it", "On n7:", "systemctl stop cassandra");
    }

    @Test
    void aJoinerIsAlsoStoppedIfTheRemovalOfTheDeadNodeFailsItsJoin() {
        var ring = STUCK_JOINER + "UN  192.0.2.5  1.0 GiB  16  100.0%  00000000-0000-4000-8000-000000000005  zone-b\n";

        assertThat(plan(ring.replace("100.0%", "75.0%"), "remove --node 192.0.2.2"))
                .containsSubsequence(
                        "the join of 192.0.2.4 cannot complete",
                        "On 192.0.2.4:",
                        "systemctl stop cassandra",
                        "# empty its data",
                        "nodetool removenode",
                        "start it again")
                .doesNotContain("assumes that its join continues");
    }

    @Test
    void aJoinThatOnlyThePlannedChangeFailsCanBeAwaited() {
        assertThat(plan(
                        RING + "profile: \"5.0\"\ntimeline: [{ at: 0s, do: bootstrap, node: n7 }]",
                        "decommission --node n3"))
                .containsSubsequence(
                        "the join of n7 cannot complete: another topology change is in the way",
                        "Or wait until it has joined",
                        "On n7:",
                        "systemctl stop cassandra",
                        "nodetool decommission")
                .doesNotContain("plan replace");
    }

    @ParameterizedTest
    @CsvSource({"DN, add", "UN, add --down 192.0.2.2"})
    void aPlanThatAStuckJoinerPreventsPrintsACommandThatWorks(String state, String command) {
        var ring = STUCK_JOINER.replace("DN", state);

        var failed = plan(ring, command);

        assertThat(failed)
                .startsWith("Verdict: will fail")
                .containsOnlyOnce("the join of 192.0.2.4 cannot complete")
                .contains("(plan replace --node 192.0.2.4 --dead 192.0.2.2");
        assertThat(plan(ring, failed.replaceFirst("(?s).*\\(plan (replace [^)]*).*", "$1")))
                .startsWith("Verdict: will work");
    }
}
