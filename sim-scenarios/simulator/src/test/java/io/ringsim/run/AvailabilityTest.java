package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.sweep.SweepResult;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult.Status;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which failed requests fail a run. Each of the three nodes is a replica of every key. */
class AvailabilityTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { racks: [r1], nodes: 3, num_tokens: 1 } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables: { orders: { rows: 5, row: 20B } }
        """;

    private static RunResult run(RingRunner runner, String rest) {
        var scenario = ScenarioReader.read(
                Source.of("availability.yaml", RING + rest), Path.of("."), List.of(), new Problems());
        return runner.run(scenario, 1, RunListener.SILENT);
    }

    private static RunResult run(String rest) {
        return run(new RingRunner(), rest);
    }

    private static RunResult run(Bug bug, String rest) {
        return run(new RingRunner(parts -> new BuggySubsystems(bug, parts)), rest);
    }

    private static RunResult.InvariantRun result(RunResult run, Check check) {
        return run.invariants().stream()
                .filter(invariant -> invariant.name().equals(check.title()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aWriteMustSucceedWhileAMinorityIsPartitioned() {
        String rest = """
            workload: { clients: 2, rate: 2/s, keys: { count: 3 }, for: 30s }
            timeline: [{ at: 1s, fault: partition, between: [n3, [n1, n2]], for: 30s }]
            """;

        var well = run(rest);
        var buggy = run(Bug.NEEDS_ALL_REPLICAS, rest);

        assertThat(well.outcome()).as(well.reason()).isEqualTo(Verdict.PASSED);
        assertThat(result(well, Check.REQUESTS_SUCCEED).reason()).contains("too few replicas were healthy");
        assertThat(buggy.reason())
                .startsWith("requests succeed on healthy replicas: a write at QUORUM through n")
                .contains("(sent at ", " for key ", "; needs 2; healthy: n1, n2; down: n3)")
                .endsWith("received only 1 of 2 responses: SIMPLE write at QUORUM");
    }

    @Test
    void aReplicaCountsAfterTheDetectionTimeEvenIfItsPeersStillMarkItDown() {
        var run = run(Bug.NEVER_FORGIVES, """
            workload: { clients: 1, rate: 1/s, keys: { count: 3 }, consistency: ALL, for: 2m }
            timeline: [{ at: 1s, fault: crash, node: n3, restart_after: 20s }]
            expect: [{ violated: failure detection is accurate }]
            """);

        assertThat(result(run, Check.REQUESTS_SUCCEED).violations())
                .first()
                .asString()
                .contains("needs 3; healthy: n1, n2, n3)");
    }

    @Test
    void aLocalQuorumMustSucceedWhileTheOtherDatacenterIsDown() {
        var text = RING.replace("num_tokens: 1 }", "num_tokens: 1 }, dc2: { racks: [r1], nodes: 1, num_tokens: 1 }")
                        .replace("SimpleStrategy, replication_factor: 3", "NetworkTopologyStrategy, dc1: 3, dc2: 1")
                + """
            workload: { rate: 2/s, keys: { count: 3 }, consistency: { write: [LOCAL_QUORUM, EACH_QUORUM], read: ONE } }
            timeline: [{ at: 1s, fault: crash, node: n4, restart_after: 30s }]
            """;
        var scenario = ScenarioReader.read(Source.of("two.yaml", text), Path.of("."), List.of(), new Problems());

        var run = new RingRunner(parts -> new BuggySubsystems(Bug.NEEDS_ALL_REPLICAS, parts))
                .run(scenario, 1, RunListener.SILENT);

        assertThat(run.reason()).contains("a write at LOCAL_QUORUM", "needs 2; healthy: n1, n2, n3)");
    }

    @Tag("full")
    @Test
    void failuresThatAFailureDetectorCausesAreListed() {
        String clients = "workload: { clients: 2, rate: 2/s, keys: { count: 3 }, for: 30s }\n";

        var partial = run(clients + "timeline: [{ at: 1s, fault: partition, between: [n1, n2], for: 20s }]");
        var lossy = run(clients.replace("30s", "2m") + "model: { network: { loss: 60% } }");
        var stuck = run(clients + "timeline: [{ at: 1s, fault: stuck-disk, node: n1, for: 20s }]\n"
                + "model: { commitlog_sync: batch, speculative_retry: NONE }");

        assertThat(partial.outcome()).as(partial.reason()).isEqualTo(Verdict.PASSED);
        assertThat(result(partial, Check.REQUESTS_SUCCEED).tolerated()).isEmpty();
        assertThat(result(lossy, Check.REQUESTS_SUCCEED).tolerated())
                .anyMatch(failure -> failure.anomaly().contains("healthy but marked down: n"));
        assertThat(result(stuck, Check.REQUESTS_SUCCEED).tolerated())
                .isNotEmpty()
                .allMatch(failure -> failure.anomaly().matches("a read .*faulty but not marked down: n1.*"));
    }

    @Test
    void timeoutsOnASlowNetworkAreReportedAsOverload() {
        var run = run("""
            model: { network: { latency: 1200ms } }
            workload: { clients: 2, rate: 2/s, mix: { writes: 100% }, keys: { count: 2 }, for: 5s }
            """);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
        assertThat(result(run, Check.REQUESTS_SUCCEED).tolerated())
                .isNotEmpty()
                .allMatch(timeout -> timeout.reason().startsWith("modelled overload"));
        var writes = run.clients().orElseThrow().requests().get(0);
        assertThat(writes).isEqualTo(new RequestCounts("write", writes.sent(), 0, 0, writes.sent(), 0));
        assertThat(new SweepResult().add(run).add(run).requests()).contains(writes.plus(writes));
    }

    @Tag("full")
    @Test
    void contendedConditionalWritesMustMakeProgress() {
        String rest = """
            model: { network: { latency: 5ms } }
            workload: { clients: 1, rate: 50/s, mix: { adds: 100% }, keys: { count: 1 }, requests: 1, for: 3s }
            """;

        var well = run(rest);
        var buggy = run(
                Bug.NEVER_DECIDES,
                rest.replace("3s", "3m") + "expect: [{ violated: requests succeed on healthy replicas }]");

        assertThat(result(well, Check.CONDITIONAL_WRITES_PROGRESS).status()).isEqualTo(Status.PASSED);
        assertThat(buggy.reason())
                .startsWith("contended conditional writes make progress: 20 contended conditional writes in a row");
    }

    @Test
    void aMessageFaultExcusesOnlyTheRequestsThatItCanHaveDisturbed() {
        for (var verb : List.of("BOOTSTRAP_TOKEN", "PAXOS_PROPOSE", "CLUSTER_FORGOTTEN", "MUTATION")) {
            var run = run(Bug.ANSWERS_NO_READ, """
                workload: { clients: 1, rate: 2/s, mix: { writes: 0%, reads: 100% }, keys: { count: 2 }, for: 3s }
                timeline: [{ at: 0s, fault: loss, message: VERB, for: 1m }]
                """.replace("VERB", verb));

            assertThat(run.reason())
                    .as(verb)
                    .startsWith("requests succeed on healthy replicas: ")
                    .contains("a read");
        }
    }

    @Test
    void requestsMayFailIfTheirMessagesAreDropped() {
        var run = run("""
            workload: { clients: 2, rate: 10/s, mix: { writes: 50%, adds: 50% }, keys: { count: 2 }, for: 10s, arrivals: closed }
            timeline: [{ at: 0s, fault: loss, message: PAXOS_PROPOSE, for: 15s }]
            """);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
        assertThat(run.clients().orElseThrow().requests())
                .anyMatch(counts -> counts.kind().equals("conditional write") && counts.succeeded() == 0)
                .anyMatch(counts -> counts.kind().equals("write") && counts.required() > 0);
    }

    @Test
    void finalReadsAreNotCountedAsRequestsOfTheClients() {
        var run = run("""
            workload: { clients: 1, mix: { writes: 100% }, keys: { count: 2 }, for: 1s }
            timeline: [{ at: 1s, fault: crash, node: [n2, n3] }]
            expect: [{ acknowledged_writes_lost: 0 }]
            """);

        var clients = run.clients().orElseThrow();
        assertThat(clients.requests()).extracting(RequestCounts::kind).containsExactly("write");
        assertThat(clients.reads().attempts()).isZero();
        assertThat(run.reason()).contains("the number is unknown, because the final read of 2 keys failed");
    }

    @Test
    void finalReadsMustSucceedUnlessTooFewReplicasAreLeft() {
        String rest = "workload: { clients: 1, mix: { writes: 100% }, keys: { count: 2 }, for: 1s }\n";

        var buggy = run(Bug.ANSWERS_NO_READ, rest);
        var dead = run(rest + "timeline: [{ at: 1s, fault: crash, node: [n2, n3] }]");

        assertThat(result(buggy, Check.FINAL_READS_SUCCEED).violations()).hasSize(2);
        assertThat(result(dead, Check.FINAL_READS_SUCCEED)).satisfies(reads -> {
            assertThat(reads.status()).isEqualTo(Status.SKIPPED);
            assertThat(reads.reason()).isEqualTo("too few replicas were healthy [unreadable-key]");
        });
    }
}
