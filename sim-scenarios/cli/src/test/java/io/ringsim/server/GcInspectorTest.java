package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class GcInspectorTest {
    private final GcInspector defaults =
            new GcInspector(Duration.ofMillis(200), Duration.ofSeconds(1), (level, text) -> {});

    @Test
    void theLengthOfAPauseDecidesItsLevel() {
        assertThat(defaults.levelOf("G1 Young Generation", Duration.ofMillis(199)))
                .isEmpty();
        assertThat(defaults.levelOf("G1 Young Generation", Duration.ofMillis(200)))
                .contains(Level.INFO);
        assertThat(defaults.levelOf("ZGC Pauses", Duration.ofSeconds(1))).contains(Level.WARN);
    }

    @Test
    void concurrentCyclesAreNotPauses() {
        assertThat(defaults.levelOf("ZGC Major Cycles", Duration.ofSeconds(5))).isEmpty();
        assertThat(defaults.levelOf("Shenandoah Cycles", Duration.ofSeconds(5))).isEmpty();
    }

    @Test
    void logsACollectionOfThisJvm() throws InterruptedException {
        var lines = new LinkedBlockingQueue<String>();
        try (var inspector = new GcInspector(Duration.ZERO, Duration.ofDays(1), (level, text) -> lines.add(text))) {
            inspector.start();
            ManagementFactory.getMemoryMXBean().gc();

            assertThat(lines.poll(1, TimeUnit.MINUTES))
                    .matches(".+ paused the process for [\\d.]+m?s .*; heap .+ -> .+");
        }
    }
}
