package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunWarnings;
import io.ringsim.metric.DeclaredRequests;
import io.ringsim.verdict.Warning;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientTableTest {
    private static final RequestCounts WRITES = new RequestCounts("write", 20, 19, 19, 0, 0);

    private static String text(RequestCounts... requests) {
        return ClientTable.of(clients(requests));
    }

    private static List<String> warnings(RequestCounts... requests) {
        return RunWarnings.withDerivedWarnings(
                        RunResult.of("s", 1, RunResult.Verdict.PASSED).withClients(Optional.of(clients(requests))))
                .warnings()
                .stream()
                .map(Warning::toString)
                .toList();
    }

    private static RunResult.ClientsRun clients(RequestCounts... requests) {
        var measured = new ArrayList<MeasuredRequest>();
        for (var counts : requests) {
            var type = counts.equals(WRITES) ? RequestType.WRITE : RequestType.CONDITIONAL;
            for (int i = 0; i < counts.sent(); i++) {
                boolean isSuccess = i < counts.succeeded();
                measured.add(new MeasuredRequest(
                        "default",
                        type,
                        ConsistencyLevel.QUORUM,
                        "dc1",
                        Duration.ZERO,
                        Duration.ofMillis(isSuccess ? 2 : 5000),
                        0,
                        isSuccess ? "" : "timeout",
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        0));
            }
        }
        return RunResult.ClientsRun.of(measured, DeclaredRequests.NONE, List.of(), List.of(requests));
    }

    @Test
    void onlyTheKindsThatWereSentHaveARow() {
        assertThat(text(WRITES))
                .containsPattern("write +20 +1 +0 +2ms +2ms +5s +5s")
                .doesNotContain("read");
        assertThat(warnings(WRITES)).isEmpty();
        assertThat(text()).isEmpty();
        assertThat(clients().summary()).isEqualTo("No client request was completed.");
    }

    @Test
    void anOutageOfOneKindGetsARowAndAWarning() {
        var failing = new RequestCounts("conditional write", 10, 0, 0, 0, 2);

        assertThat(text(WRITES, failing)).containsPattern("conditional write +10 +10 +0 +5s");
        assertThat(warnings(WRITES, failing))
                .singleElement()
                .asString()
                .contains("11 of 30 attempts failed: 9 because too few replicas were healthy")
                .contains(", 2 because of Paxos contention");
    }
}
