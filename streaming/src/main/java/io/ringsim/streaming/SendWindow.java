package io.ringsim.streaming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.ringsim.runtime.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The credit that the receiver has granted and the sender has not used. One piece at a time may wait. Thread-safe. */
final class SendWindow {
    private record Waiting(Piece piece, long sinceNanos, CompletableFuture<Piece> allowed) {}

    private final Clock clock;
    private final LongConsumer onWaited;
    private long creditBytes;

    /** The receiver's window, which is its first credit. */
    private long windowBytes = Long.MAX_VALUE;

    private @Nullable Waiting waiting;

    /**
     * Creates a window without credit.
     *
     * @param onWaited receives the nanoseconds for which a piece has waited
     */
    SendWindow(Clock clock, LongConsumer onWaited) {
        this.clock = clock;
        this.onWaited = onWaited;
    }

    /** Returns a stage that completes with the piece once there is credit for it, and consumes that credit. */
    synchronized CompletionStage<Piece> take(Piece piece) {
        if (tryTake(piece)) {
            return completedFuture(piece);
        }
        waiting = new Waiting(piece, clock.nanos(), new CompletableFuture<>());
        return waiting.allowed();
    }

    synchronized void grant(long bytes) {
        creditBytes += bytes;
        windowBytes = windowBytes == Long.MAX_VALUE ? bytes : windowBytes;
        var next = waiting;
        if (next == null) {
            return;
        }
        // The pacer may end a step early. No more credit follows for that step, so it is shortened to the credit.
        var piece = next.piece().isPaced()
                ? next.piece().withPacedLength(Math.min(next.piece().length(), creditBytes))
                : next.piece();
        if (tryTake(piece)) {
            waiting = null;
            onWaited.accept(clock.nanos() - next.sinceNanos());
            next.allowed().complete(piece);
        }
    }

    /** Reports the wait of a piece that will get no credit. */
    synchronized void close() {
        if (waiting != null) {
            onWaited.accept(clock.nanos() - waiting.sinceNanos());
            waiting = null;
        }
    }

    private boolean tryTake(Piece piece) {
        // A receiver with other settings may never grant a whole chunk, but it holds back less than half of its window.
        long neededBytes = piece.isPaced() ? piece.length() : Math.min(piece.length(), windowBytes / 2);
        if (neededBytes > creditBytes) {
            return false;
        }
        creditBytes -= piece.length();
        return true;
    }
}
