package io.ringsim.bench.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Akka Distributed Data is on this class path, so every ActorSystem has a timer that repeats forever. */
@Timeout(60)
class RuntimeBenchTest {
    @Test
    void pingPongEndsAfterItsRoundTrips() {
        var work = new PingPong(2, 10).simulated().prepare();

        assertThat(work.run()).isEqualTo(40);

        work.finish();
    }
}
