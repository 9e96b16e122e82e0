package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.client.CheckedClients;
import io.ringsim.data.TableId;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.operation.SnapshotScope;
import io.ringsim.operation.TakeSnapshot;
import io.ringsim.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SnapshotCheckTest {
    @Test
    void aSnapshotRunsBesideARepairAndTheCheckNoticesItsLoss() throws IOException {
        try (var ring = Rings.of(3).rows(20, 100).start()) {
            var clients = CheckedClients.start(ring, Workload.on(new TableId("ks", "t")));
            var node = ring.node("n1");
            ring.runFor(Duration.ofSeconds(2));
            var repair = node.operate(new Repair(node.id(), RepairOptions.ALL));
            Rings.await(ring, node.operate(new TakeSnapshot(node.id(), new SnapshotScope("monday"), Duration.ZERO)));
            Rings.await(ring, repair);
            var check = clients.checks().replicaData().checkSnapshots();
            assertThat(check.examined()).isPositive();
            assertThat(check.messages()).isEmpty();

            ((RowsNodeDisk) node.disk()).files().delete("snapshots/monday/snapshot-manifest");

            assertThat(clients.checks().replicaData().checkSnapshots().messages())
                    .containsExactly("n1 has lost its snapshot monday");
        }
    }
}
