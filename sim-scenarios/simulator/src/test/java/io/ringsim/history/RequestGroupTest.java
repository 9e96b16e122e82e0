package io.ringsim.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.metric.DeclaredRequests;
import io.ringsim.metric.RequestGroup;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestGroupTest {
    /** Describes a minute of five requests per second, of which those with the given numbers fail. */
    private static String failures(IntPredicate fails) {
        var requests = IntStream.range(0, 300)
                .mapToObj(i -> new MeasuredRequest(
                        "main",
                        RequestType.READ,
                        ConsistencyLevel.ALL,
                        "dc1",
                        Duration.ofMillis(200L * i),
                        Duration.ofMillis(200L * i + 1),
                        0,
                        fails.test(i) ? "unavailable" : "",
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        0))
                .toList();
        return RequestGroup.of(requests, DeclaredRequests.NONE, List.of()).stream()
                .filter(group -> group.by() == RequestGroup.Dimension.LEVEL)
                .findFirst()
                .orElseThrow()
                .describeFailures(requests);
    }

    @Test
    void failuresBetweenSuccessesAreSummarizedOverTheirWholeInterval() {
        assertThat(failures(i -> i >= 100 && i < 200 && i % 8 != 0))
                .matches(
                        "ALL failed intermittently for 20s, from 20s to 40s \\(8.*% of its requests in that time, at most 1s without a success\\)");
    }

    @Test
    void aStrayFailureDoesNotExtendAnOutage() {
        assertThat(failures(i -> i == 3 || (i >= 100 && i <= 200))).isEqualTo("ALL failed for 20s, from 20s to 40s");
    }
}
