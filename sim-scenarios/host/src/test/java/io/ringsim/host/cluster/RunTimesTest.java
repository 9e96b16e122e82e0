package io.ringsim.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.storage.disk.SimulatedDisk;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RunTimesTest {
    private final RunTimes witness = host("host1", "w");

    RunTimesTest() throws IOException {}

    private static RunTimes host(String name, String id) throws IOException {
        var times = new RunTimes(SimulatedDisk.empty(), name, id);
        times.save();
        return times;
    }

    @Test
    void theFormerDirectoryOfAReplacedHostIsOldAlsoAfterItHasServedAlone() throws IOException {
        var former = host("host3", "a");
        var successor = host("host3", "b");
        witness.onServing(former.reportFor(""));
        witness.onServing(successor.reportFor(""));

        witness.onServing(former.reportFor(""));

        assertThat(former.isOldCopy(witness.reportFor("a"))).isTrue();
        assertThat(successor.isOldCopy(witness.reportFor("b"))).isFalse();
    }
}
