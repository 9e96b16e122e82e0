package io.ringsim.host.internals;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.ringsim.runtime.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FrameGuardTest {
    private static final int LONGEST = 1000;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Simulation simulation = Simulation.seeded(1);
    private final ActorSystem<Void> system = simulation.start("host", Behaviors.<Void>empty());
    private final List<String> refused = new ArrayList<>();

    @AfterEach
    void end() {
        simulation.close();
    }

    @Test
    void framesPassHoweverTheyAreFragmented() {
        var bytes = greeting().concat(frame(LONGEST)).concat(frame(28)).concat(frame(300));

        for (int piece : List.of(1, 7, 64, 2000)) {
            var passed = through(Source.from(pieces(bytes, piece)));
            assertThat(passed.join()).isEqualTo(bytes);
        }
        assertThat(refused).isEmpty();
    }

    @Test
    void aFrameOfAnImpossibleLengthEndsTheConnection() {
        for (int length : List.of(LONGEST + 1, Integer.MAX_VALUE, -1, 0)) {
            var passed =
                    through(Source.from(pieces(greeting().concat(frame(100)).concat(length(length)), 50)));
            assertThat(passed).isCompletedExceptionally();
        }
        assertThat(refused).hasSize(4).element(1).asString().contains("2147483647 bytes", "28 to 1000");
    }

    @Test
    void akkaSeesNothingOfAConnectionThatEndsBeforeItsFirstFrame() {
        assertThat(through(Source.single(greeting().take(2))).join().size()).isZero();
    }

    @Test
    void anIdleConnectionTimesOut() {
        var silent = through(Source.maybe());
        var headerOnly = through(Source.single(greeting()).concat(Source.maybe()));
        var greeted = through(Source.single(greeting().concat(frame(28))).concat(Source.maybe()));
        assertThat(silent).isNotDone();

        simulation.runFor(TIMEOUT);

        assertThat(silent).isCompletedExceptionally();
        assertThat(headerOnly).isCompletedExceptionally();
        assertThat(greeted).isNotDone();
    }

    /** Returns the bytes that passed the guard, once the connection has ended. */
    private CompletableFuture<ByteString> through(Source<ByteString, ?> connection) {
        var guard = new FrameGuard(2, LONGEST, TIMEOUT, FrameGuard.TRUST_ALL, refused::add);
        var passed = connection
                .via(Flow.fromGraph(guard))
                .runWith(Sink.fold(ByteString.emptyByteString(), ByteString::concat), system)
                .toCompletableFuture();
        simulation.runFor(Duration.ofSeconds(1));
        return passed;
    }

    private static ByteString greeting() {
        return ByteString.fromArray("AKKA\1".getBytes(US_ASCII));
    }

    private static ByteString frame(int length) {
        return length(length).concat(ByteString.fromArray(new byte[length]));
    }

    private static ByteString length(int length) {
        return ByteString.fromArray(
                new byte[] {(byte) length, (byte) (length >> 8), (byte) (length >> 16), (byte) (length >> 24)});
    }

    private static List<ByteString> pieces(ByteString bytes, int size) {
        var pieces = new ArrayList<ByteString>();
        for (int at = 0; at < bytes.length(); at += size) {
            pieces.add(bytes.slice(at, at + size));
        }
        return pieces;
    }
}
