package io.ringsim.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.storage.disk.SimulatedDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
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
        witness.onServing("p1", former.reportFor(""));
        witness.onServing("p2", successor.reportFor(""));

        witness.onServing("p3", former.reportFor(""));

        assertThat(former.isOldCopy(witness.reportFor("a"))).isTrue();
        assertThat(successor.isOldCopy(witness.reportFor("b"))).isFalse();
    }

    @Test
    void aHostIsAbsentAlthoughItsApplicationStaysInTheCluster() throws IOException {
        var embedded = host("host3", "a");
        witness.onServing("p1", embedded.reportFor(""));

        for (int second = 0; second < 100; second++) {
            witness.tick(List.of("p1"), 2);
        }

        assertThat(embedded.absence(witness.reportFor("a")).withHalf()).isGreaterThan(Duration.ofSeconds(70));
    }
}
