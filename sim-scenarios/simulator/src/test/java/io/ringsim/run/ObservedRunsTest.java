package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.file.RingTemplate;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.sim.SimulatedRing;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that observing a run does not change it. */
class ObservedRunsTest {
    private static final RingTemplate TRAFFIC = RingTemplate.ofNodes(4)
            .set(
                    "keyspaces.ks.tables",
                    "{ t: { data_per_node: 10GiB, reads: 2k/s, writes: 500/s }, probe: { rows: 5, row: 20B } }")
            .set("model.disk.capacity", "2TiB")
            .set("workload", "{ rate: 0.1/s }")
            .set("timeline", "[{ at: 5m, do: decommission, node: n4 }]");

    private static long traceOfABootstrap(boolean isObserved) {
        try (var ring = SimulatedRing.ofNodes(3).numTokens(1).rows(5, 20).start()) {
            if (isObserved) {
                ring.listen((now, event) -> readEverything(ring));
            }
            ring.clients(ConsistencyLevel.QUORUM);
            ring.add("n4").bootstrap().await();
            ring.runFor(Duration.ofSeconds(1));
            return ring.simulation().trace().hash();
        }
    }

    private static void readEverything(SimulatedRing ring) {
        ring.metric("disk_used.peak");
        ring.metric("disk_used.peak", Duration.ofSeconds(1));
        for (var method : SimulatedRing.class.getMethods()) {
            if (method.getParameterCount() == 0 && method.getReturnType() != void.class) {
                assertThatCode(() -> method.invoke(ring)).as(method.getName()).doesNotThrowAnyException();
            }
        }
    }

    @Test
    void aListenerMayCallEveryGetterAtEveryEvent() {
        assertThat(traceOfABootstrap(true)).isEqualTo(traceOfABootstrap(false));
    }

    private static String traceOf(RingTemplate template) {
        return new RingRunner()
                .run(template.read("test", new Problems()).firstScenario(), 1, RunListener.SILENT)
                .traceHash();
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"disk_used.peak, window: 5s", "cpu.mean, window: 1s", "cpu.peak, during: decommission n4"})
    void aBoundOnAGaugeLeavesTheTraceUnchanged(String metric) {
        assertThat(traceOf(TRAFFIC.set("expect", "[{ metric: " + metric + ", max: 99% }]")))
                .isEqualTo(traceOf(TRAFFIC));
    }

    @Tag("full")
    @Test
    void moreSamplesOfTheLoadLeaveTheLatenciesOfALongRunUnchanged() {
        var busy = TRAFFIC.set("keyspaces.ks.tables.t.data_per_node", "45GiB").set("workload.rate", "1/s");

        assertThat(traceOf(busy.set("expect", "[{ metric: disk_used.peak, window: 5s, max: 99% }]")))
                .isEqualTo(traceOf(busy));
    }

    @Test
    void aBoundThatNeedsEveryUpdateNamesTheShortcut() {
        var problems = new Problems();
        TRAFFIC.set("expect", "[{ metric: cpu.mean, window: 5s, max: 50% }]").read("test", problems);

        assertThat(problems.warnings()).singleElement().asString().contains("skip_steady_updates: false");
    }
}
