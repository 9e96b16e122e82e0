package io.ringsim.host.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.host.cluster.LinesFile;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.disk.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormatRaiseTest {
    /** A host whose files share one volume with those of its node. */
    private record OneVolume(Disk ofHost) implements HostDisks {
        @Override
        public NodeDisk of(NodeId node) {
            return new NodeDisk(ofHost, () -> 0);
        }

        @Override
        public List<NodeId> nodes() {
            return List.of(new NodeId("h-1"));
        }

        @Override
        public void crash(NodeId node) {}
    }

    @Test
    void theVersionRisesOnAFullDisk() throws IOException {
        var disk = SimulatedDisk.empty();
        new LinesFile(disk, DataFormat.FILE).write(List.of("1", ""));
        Reserve.fill(disk, HostDisks.SIMULATED_RESERVE);
        disk.faults().noSpaceAbove(disk.usedBytes());
        assertThat(DataFormat.isEarlier(disk)).isTrue();

        DataFormat.raise(new OneVolume(disk));

        assertThat(new LinesFile(disk, DataFormat.FILE).read()).startsWith(Integer.toString(DataFormat.VERSION));
    }
}
