package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.intercept.Verb;
import io.ringsim.network.MessageFilter;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expectation {@code messages} sees what a fault can select. */
class SentMessagesTest {
    private static final String RING = """
            ringsim: 1
            profile: "%s"
            ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1 } } }
            keyspaces: { app: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 20, row: 200B } } } }
            model: { ring_delay: 5s }
            """;

    private static final String BUSY = """
            workload: { for: 10s, rate: 10/s, routing: random, consistency: QUORUM, mix: { reads: 50%, writes: 50%, batches: 30%, scans: 30%, adds: 50% } }
            timeline:
              - { at: 1s, fault: kill, node: n2, restart_after: 30s }
              - { at: 1m, do: repair, node: n1 }
              - { after: previous, fault: corrupt-file, node: n1 }
              - { after: previous, do: stream-ranges, node: n1, target: n2, keyspace: app }
              - { after: previous, do: bootstrap, node: n5 }
              - { after: previous, do: restart, node: n3 }
              - { after: previous, fault: kill, node: n4 }
              - { after: previous, do: write, node: n5, key: a, value: x, consistency: ANY }
              - { after: previous, wait: 30s, do: remove, node: n4 }
              - { after: previous, do: decommission, node: n5 }
            """;

    /** The types that these runs do not send. They travel on the same channels as types that are sent. */
    private static final Set<Verb> RARE = EnumSet.of(
            Verb.TRACE,
            Verb.METADATA_REJECT,
            Verb.METADATA_APPLIED,
            Verb.METADATA_AGREED,
            Verb.METADATA_FILLED,
            Verb.METADATA_RESTORED,
            Verb.SYNC_REQ,
            Verb.FAILURE_RSP,
            Verb.CLUSTER_FORGOTTEN,
            Verb.LISTENING,
            Verb.DISCARD_KEPT);

    private static Scenario read(String profile, String rest) {
        return ScenarioReader.read(
                Source.of("s.yaml", RING.formatted(profile) + rest), Path.of("."), List.of(), new Problems());
    }

    /** Checks that each type that reaches a fault's filter is recorded for its link, and returns these types. */
    private static Set<Verb> compareWithFaults(String profile, String rest) {
        var scenario = read(profile, rest + "expect: [{ messages: " + Verb.names() + ", between: [n1, n2] }]");
        var verbs = EnumSet.noneOf(Verb.class);
        var selectable = new TreeSet<String>();
        try (var run = new RingRun(scenario, 1, RunListener.SILENT, UnaryOperator.identity())) {
            run.parts().ring.network().filter((from, to, message) -> {
                Stream.of(Verb.values()).filter(verb -> verb.matches(message)).forEach(verb -> {
                    verbs.add(verb);
                    selectable.add(verb + " from " + from + " to " + to);
                });
                return MessageFilter.Effect.PASS;
            });
            run.begin();
            assertThat(run.finishSteps()).isEmpty();
            var recorded = new TreeSet<String>();
            for (var sent : run.parts().checker.sentMessages()) {
                sent.types().forEach(type -> recorded.add(type + " from " + sent.from() + " to " + sent.to()));
            }
            selectable.removeAll(recorded);
            assertThat(selectable).as("unseen in profile %s", profile).isEmpty();
        }
        return verbs;
    }

    @Tag("full")
    @Test
    void everyTypeThatAFaultSelectsIsSeen() {
        var verbs = EnumSet.noneOf(Verb.class);
        for (var profile : List.of("ringsim", "5.0")) {
            verbs.addAll(compareWithFaults(profile, BUSY));
        }
        verbs.addAll(compareWithFaults("0.6", "timeline: [{ at: 1s, do: bootstrap, node: n5 }]\n"));

        assertThat(EnumSet.complementOf(verbs)).isSubsetOf(RARE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5.0     | do: bootstrap, node: n5 | [ECHO from n1, ECHO_RSP from n5], between: [n1, n5]                           | PASSED
            5.0     | do: wait                | [ECHO], between: [n1, n2]                                                     | FAILED
            ringsim | do: wait                | [CLUSTER_HEARTBEAT from n1, CLUSTER_HEARTBEAT_RSP from n2], between: [n1, n2] | PASSED
            ringsim | do: wait                | [CLUSTER_HEARTBEAT, CLUSTER_HEARTBEAT], between: [n1, n2], exactly: true      | FAILED
            """)
    void echoesAndHeartbeatsAreSeenWithoutAFault(
            String profile, String step, String messages, RunResult.Verdict verdict) {
        var scenario = read(profile, "timeline: [{ at: 20s, " + step + " }]\nexpect: [{ messages: " + messages + " }]");

        var run = new RingRunner().run(scenario, 1, RunListener.SILENT);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(verdict);
    }
}
