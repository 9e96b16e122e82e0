package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.Event;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.Prepared;
import io.ringsim.spi.RangeStreamer.Progress;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.spi.RangeStreamer.SessionResult;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamTotalsTest {
    private static final NodeId PEER = new NodeId("n1");

    @Test
    void countsEverySessionWithAPeer() {
        var progress = progress(prepared(100), prepared(300), file("a", 100), file("b", 200));
        assertThat(progress.bytes()).isEqualTo(300);

        progress.add(Duration.ofSeconds(1), ended(100));
        assertThat(progress.bytes()).isEqualTo(300);

        progress.add(Duration.ofSeconds(2), ended(300));
        assertThat(progress.bytes()).isEqualTo(400);
        assertThat(progress.totalBytes()).isEqualTo(400);
    }

    @Test
    void countsARetriedFileOnce() {
        assertThat(progress(prepared(100), file("a", 80), file("a", 10)).bytes())
                .isEqualTo(10);
    }

    private static StreamTotals progress(Event... events) {
        var progress = new StreamTotals();
        List.of(events).forEach(event -> progress.add(Duration.ZERO, event));
        return progress;
    }

    private static Event prepared(long bytes) {
        return new Prepared("plan", PEER, 0, 0, 1, bytes);
    }

    private static Event file(String name, long bytes) {
        return new Progress("plan", PEER, Direction.RECEIVED, name, bytes, bytes);
    }

    private static Event ended(long bytes) {
        return new SessionEnded(
                "plan",
                new SessionResult(PEER, true, "", FailureCause.NONE, 0, 1, 0, bytes, 0, 0, List.of(), List.of()));
    }
}
