package io.ringsim.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.setup.RequestRate;
import org.junit.jupiter.api.Test;

class WorkloadTest {
    @Test
    void theDefaultWorkloadUsesTheNamedTable() {
        var workload = Workload.on("shop", "orders");

        assertThat(workload.table()).hasToString("shop.orders");
        assertThat(workload.clients()).isEqualTo(5);
        assertThat(workload.rate()).isEqualTo(RequestRate.of(20));
    }
}
