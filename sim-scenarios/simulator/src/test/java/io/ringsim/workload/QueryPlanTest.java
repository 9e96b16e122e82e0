package io.ringsim.workload;

import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome.ReadFailed;
import io.ringsim.client.ReadOutcome.ReadTimedOut;
import io.ringsim.client.RequestListener.Outcome;
import io.ringsim.client.Unavailable;
import io.ringsim.client.WriteOutcome.WriteFailed;
import io.ringsim.client.WriteOutcome.WriteTimedOut;
import io.ringsim.client.WriteType;
import io.ringsim.ring.NodeId;
import io.ringsim.workload.ClientPolicy.Routing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class QueryPlanTest {
    private static final List<NodeId> NODES = nodes("n1 n2 n3 n4 n5");
    private static final Outcome UNAVAILABLE = new Unavailable(QUORUM, 2, 1);
    private static final Outcome NOT_SENT = new TransportFailure(MeasuredRequest.NO_COORDINATOR, false, "");

    private static List<NodeId> nodes(String names) {
        return Stream.of(names.split(" ")).map(NodeId::new).toList();
    }

    /** Returns the coordinators of all attempts of a request that always fails in the same way. */
    private static List<NodeId> attempts(int retries, Outcome outcome, boolean isIdempotent) {
        var first = new QueryPlan(new ClientPolicy(Routing.TOKEN, List.of(), retries, 0), NODES, 0);
        return Stream.iterate(
                        Optional.of(first),
                        Optional::isPresent,
                        plan -> plan.orElseThrow()
                                .retryAfter(outcome, isIdempotent)
                                .filter(next -> !next.nodes().isEmpty()))
                .map(plan -> plan.orElseThrow().nodes().get(0))
                .toList();
    }

    static Stream<Arguments> errors() {
        var all = "n1 n2 n3 n4 n5";
        return Stream.of(
                Arguments.of(UNAVAILABLE, "n1 n2", "n1 n2"),
                Arguments.of(new ReadTimedOut(QUORUM, 1, 2), "n1", "n1"),
                Arguments.of(new ReadTimedOut(QUORUM, 2, 2), "n1 n1", "n1 n1"),
                Arguments.of(new WriteTimedOut(QUORUM, 1, 2, WriteType.SIMPLE), "n1", "n1"),
                Arguments.of(new WriteTimedOut(QUORUM, 1, 2, WriteType.BATCH_LOG), "n1 n1", "n1"),
                Arguments.of(new ReadFailed(QUORUM, 1, 2, new TreeMap<>()), "n1", "n1"),
                Arguments.of(new WriteFailed(QUORUM, 1, 2, WriteType.SIMPLE, new TreeMap<>()), "n1", "n1"),
                Arguments.of(new NotCoordinated("unconfigured table"), "n1", "n1"),
                Arguments.of(new TransportFailure("refused", false, "overloaded"), all, "n1"),
                Arguments.of(new TransportFailure("timeout", true, "no replica responded"), "n1", "n1"),
                Arguments.of(TransportFailure.CLOSED, all, "n1"),
                Arguments.of(NOT_SENT, all, all));
    }

    @ParameterizedTest
    @MethodSource("errors")
    void retriesAsTheDefaultRetryPolicyDoes(Outcome error, String ifIdempotent, String otherwise) {
        assertThat(attempts(1, error, true)).isEqualTo(nodes(ifIdempotent));
        assertThat(attempts(1, error, false)).isEqualTo(nodes(otherwise));
    }

    @ParameterizedTest
    @MethodSource("errors")
    void withoutRetriesOnlyARequestThatWasNotSentMovesOn(Outcome error) {
        assertThat(attempts(0, error, true)).isEqualTo(error.equals(NOT_SENT) ? NODES : nodes("n1"));
    }

    @Test
    void moreRetriesTryMoreNodes() {
        assertThat(attempts(3, UNAVAILABLE, true)).isEqualTo(nodes("n1 n2 n3 n4"));
        assertThat(attempts(100, UNAVAILABLE, true)).isEqualTo(NODES);
    }

    @Test
    void aLostConnectionUsesUpTheRetryButASkippedNodeDoesNot() {
        var plan = new QueryPlan(ClientPolicy.DEFAULTS, NODES, 0);

        assertThat(plan.retryAfter(TransportFailure.CLOSED, true).orElseThrow().retryAfter(UNAVAILABLE, true))
                .isEmpty();
        assertThat(plan.retryAfter(NOT_SENT, true).orElseThrow().retryAfter(UNAVAILABLE, true))
                .isPresent();
        assertThat(plan.skipClosed(nodes("n1 n2")::contains))
                .isEqualTo(new QueryPlan(plan.policy(), nodes("n3 n4 n5"), 0));
    }

    @Test
    void replicasComeFirstAndTheLessBusyOfTwoLeads() {
        var inFlight = Map.of(new NodeId("n2"), 1);
        var random = new ClientPolicy(Routing.RANDOM, List.of(), 1, 0);

        assertThat(QueryPlan.of(ClientPolicy.DEFAULTS, NODES, nodes("n5 n4 n2"), inFlight)
                        .nodes())
                .isEqualTo(nodes("n4 n2 n5 n1 n3"));
        assertThat(QueryPlan.of(ClientPolicy.DEFAULTS, NODES, nodes("n4 n2"), inFlight)
                        .nodes())
                .isEqualTo(nodes("n2 n4 n1 n3 n5"));
        assertThat(QueryPlan.of(random, NODES, nodes("n5 n4 n2"), inFlight).nodes())
                .isEqualTo(NODES);
    }
}
