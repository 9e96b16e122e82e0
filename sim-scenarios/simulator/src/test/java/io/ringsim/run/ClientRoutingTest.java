package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.History;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.WorkloadRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which coordinators the clients use. Their writes succeed without the faulty node, unless it coordinates them. */
class ClientRoutingTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 2 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 5, row: 20B } } }
        model: { commitlog_sync: batch }
        """;
    private static final NodeId N2 = new NodeId("n2");

    /** The pause leaves requests open on n2 when it stops. */
    private static final String KILL = """
        timeline:
          - { at: 1s, fault: pause, node: n2, for: 3s }
          - { at: 3s, fault: kill, node: n2 }
        """;

    private static History run(String workload, String rest) {
        var text = RING + "workload: { clients: 2, keys: { count: 8 }, " + workload + " }\n" + rest;
        var scenario = ScenarioReader.read(Source.of("routing.yaml", text), Path.of("."), List.of(), new Problems());
        var histories = new ArrayList<History>();
        var result = new RingRunner().run(scenario, 1, new RunListener() {
            @Override
            public void onHistory(List<History> all) {
                histories.addAll(all);
            }
        });
        assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return histories.get(0);
    }

    private static List<Attempt> writes(History history) {
        return history.attempts().stream()
                .filter(attempt -> attempt.request() instanceof WorkloadRequest.Write)
                .toList();
    }

    private static List<MeasuredRequest> failed(History history) {
        return history.requests().stream()
                .filter(request -> !request.isSuccess())
                .toList();
    }

    @Test
    void onlyRandomRoutingUsesCoordinatorsThatAreNotReplicas() {
        Predicate<Attempt> isOnAReplica = write -> write.wasKnownReplica(write.coordinator());

        assertThat(writes(run("for: 3s", ""))).isNotEmpty().allMatch(isOnAReplica);
        assertThat(writes(run("for: 3s, routing: random", ""))).anyMatch(isOnAReplica.negate());
    }

    @Test
    void namedCoordinatorsAreChosenAtRandom() {
        var writes = writes(run("for: 5s, coordinators: [n1, n3, n4], retries: 0", ""));

        assertThat(writes).map(write -> write.coordinator().value()).containsOnly("n1", "n3", "n4");
        assertThat(writes).anyMatch(write -> !write.wasKnownReplica(write.coordinator()));
    }

    @Test
    void requestsOnAClosedConnectionMoveToTheNextNodeUnlessRetriesAreOff() {
        assertClosedConnectionsAreRetried("direct", "");
    }

    @Tag("full")
    @Tag("agent")
    @Test
    void theSameHoldsOverTheNativeProtocol() {
        assertClosedConnectionsAreRetried("cql", "membership: akka-cluster\n");
    }

    private static void assertClosedConnectionsAreRetried(String transport, String membership) {
        var workload = "mix: { writes: 100% }, for: 5s, transport: " + transport;

        var retried = run(workload, KILL + membership);
        var notRetried = run(workload + ", retries: 0", KILL + membership);

        assertThat(failed(retried)).isEmpty();
        assertThat(retried.writes().retries()).isPositive();
        assertThat(failed(notRetried)).isNotEmpty().allSatisfy(request -> {
            assertThat(request.error()).isEqualTo(MeasuredRequest.CONNECTION_LOST);
            assertThat(request.arrival()).isLessThan(Duration.ofSeconds(3));
        });
    }

    @Tag("full")
    @Test
    void counterAndConditionalWritesOnAClosedConnectionAreNotRetried() {
        var history = run(
                "mix: { writes: 100%, adds: 100% }, for: 4s, coordinators: [n2, n3]", KILL.replace("at: 3s", "at: 2s"));

        assertThat(failed(history))
                .filteredOn(request -> request.error().equals(MeasuredRequest.CONNECTION_LOST))
                .isNotEmpty()
                .allMatch(
                        request -> request.type() == RequestType.COUNTER || request.type() == RequestType.CONDITIONAL);
    }

    @Test
    void anIsolatedCoordinatorStaysInUseAndItsUnavailableErrorsAreRetried() {
        var history = run(
                "mix: { writes: 100% }, rate: 4/s, for: 40s",
                "timeline: [{ at: 0s, fault: partition, between: [n2, all], for: 40s }]");

        assertThat(failed(history))
                .isNotEmpty()
                .allMatch(request -> request.error().equals("timeout") && request.retries() == 0);
        assertThat(history.requests()).anyMatch(request -> request.isSuccess() && request.retries() == 1);
    }

    @Test
    void aPausedNodeIsUsedUntilItsHeartbeatFailsAndAgainWhenItResumes() {
        var history = run(
                "mix: { writes: 100% }, rate: 4/s, for: 55s, routing: random",
                "timeline: [{ at: 0s, fault: pause, node: n2, for: 45s }]");

        assertThat(writes(history))
                .filteredOn(write -> write.coordinator().equals(N2))
                .map(write -> write.began().toSeconds())
                .anyMatch(second -> second >= 25 && second < 35)
                .noneMatch(second -> second >= 35 && second < 45)
                .anyMatch(second -> second >= 45);
        assertThat(failed(history))
                .isNotEmpty()
                .allMatch(request -> request.error().equals(MeasuredRequest.CLIENT_TIMEOUT) && request.retries() == 0)
                .allMatch(request -> request.ended().toSeconds() < 35);
    }

    @Test
    void tokenRoutingAvoidsAReplicaThatHasNotAnsweredAndTheApplicationRetriesTimeouts() {
        var history = run(
                "mix: { writes: 100% }, timeout: 3s, for: 15s, application_retries: 1",
                "timeline: [{ at: 0s, fault: pause, node: n2, for: 20s }]");

        assertThat(writes(history))
                .filteredOn(
                        write -> write.coordinator().equals(N2) && write.began().toSeconds() < 20)
                .hasSizeBetween(1, 4);
        assertThat(failed(history)).isEmpty();
    }
}
