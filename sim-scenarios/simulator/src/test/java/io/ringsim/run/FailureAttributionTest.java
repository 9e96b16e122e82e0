package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.ring.NodeId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the cause and the nodes of an operation that a fault has failed. */
class FailureAttributionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bootstrap, node: n6      | disk-full, node: n6              | DISK_FULL   | n6
        decommission, node: n4   | disk-full, node: n2              | DISK_FULL   | n2
        bootstrap, node: n6      | crash, node: n6                  | NODE_DOWN   | n6
        decommission, node: n4   | crash, node: n2                  | NODE_DOWN   | n2
        bootstrap, node: n6      | reset, between: [n6, n2]         | UNREACHABLE | n2 n6
        bootstrap, node: n6      | partition, between: [n6, n1]     | UNREACHABLE | n6 n1
        remove, node: n5, by: n1 | disk-full, node: n2              | DISK_FULL   | n2
        """)
    void aFailureNamesTheNodeThatHasTheFault(String operation, String fault, Cause cause, String nodes) {
        var text =
                """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 5, num_tokens: 4, tokens: even } } }
            keyspaces:
              shop:
                replication: { class: SimpleStrategy, replication_factor: 3 }
                tables: { orders: { rows: 60, row: 1KiB }, items: { rows: 60, row: 1KiB } }
            model: { stream_throughput_outbound: 6KiB/s, stream_resume_timeout: 0s }
            timeline:
              - { at: 1s, fault: %s, node: n5 }
              - { at: 30s, do: %s }
              - { when: "n2 streams", fault: %s }
            """.formatted(operation.startsWith("remove") ? "crash" : "wrong-clock, ahead: 1ms", operation, fault);
        var scenario = ScenarioReader.read(Source.of("fault.yaml", text), Path.of("."), List.of(), new Problems());

        var result = new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);

        var failure = result.failedOperation().orElseThrow().failure();
        assertThat(failure.cause()).as(failure.reason()).isEqualTo(cause);
        assertThat(failure.nodes()).extracting(NodeId::value).containsExactly(nodes.split(" "));
        assertThat(result.failure().orElseThrow().nodes())
                .startsWith(failure.nodes().get(0));
    }
}
