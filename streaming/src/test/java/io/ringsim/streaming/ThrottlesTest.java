package io.ringsim.streaming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import akka.actor.Cancellable;
import io.ringsim.runtime.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThrottlesTest {
    private static final long CHUNK = 1000;
    private static final long[] RATES = {0, 10, 3_000, 50_000};

    /** Streams that each send one chunk after another. */
    private static final class Senders {
        private final Simulation simulation;
        private final Throttles throttles;
        private long sent;

        Senders(Simulation simulation) {
            this.simulation = simulation;
            this.throttles = new Throttles(StreamingSettings.defaults().withThroughput(20_000, 0), simulation.clock());
        }

        void send() {
            var _ = throttles
                    .reserve(SessionFixture.FILE, CHUNK, false, this::schedule)
                    .thenRun(() -> {
                        sent += CHUNK;
                        simulation.events().schedule(0, this::send);
                    });
        }

        private Cancellable schedule(Duration delay, Runnable task) {
            var event = simulation.events().schedule(delay.toNanos(), task);
            return new Cancellable() {
                @Override
                public boolean cancel() {
                    event.cancel();
                    return true;
                }

                @Override
                public boolean isCancelled() {
                    return false;
                }
            };
        }
    }

    @Test
    void theBytesSentAreTheIntegralOfEverySequenceOfRates() {
        for (int code = 0; code < 64; code++) {
            var rates = List.of(RATES[code % 4], RATES[code / 4 % 4], RATES[code / 16], Long.MAX_VALUE);
            try (var simulation = Simulation.seeded(1)) {
                var senders = new Senders(simulation);
                senders.throttles.setPolicyRate(rates.getFirst());
                for (int i = 0; i < 3; i++) {
                    senders.send();
                }
                long allowed = 0;
                for (long rate : rates) {
                    senders.throttles.setPolicyRate(rate);
                    long before = senders.sent;
                    simulation.runFor(Duration.ofMillis(1010));
                    allowed += Math.min(rate, 20_000) * 101 / 100;

                    assertThat(senders.sent).as("%s", rates).isCloseTo(allowed, within(CHUNK));
                    assertThat(senders.sent == before || rate > 0).isTrue();
                }
            }
        }
    }

    @Test
    void aChunkPassesAReceiverWhoseWindowIsSmaller() {
        try (var simulation = Simulation.seeded(1)) {
            var window = new SendWindow(simulation.clock(), nanos -> {});
            var piece = Piece.first(new Piece.Outgoing(SessionFixture.FILE.table(), 0, 0, SessionFixture.FILE, 100));
            var sent = new ArrayList<Piece>();

            window.take(piece).thenAccept(sent::add);
            window.grant(40);
            window.take(piece).thenAccept(sent::add);
            assertThat(sent).hasSize(1);

            window.grant(piece.length());
            assertThat(sent).hasSize(2);
        }
    }
}
