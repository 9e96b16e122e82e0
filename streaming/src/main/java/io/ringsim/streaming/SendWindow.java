package io.ringsim.streaming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The credit that the receiver has granted and the sender has not used. One piece at a time may wait. Thread-safe. */
final class SendWindow {
    private record Waiting(Piece piece, CompletableFuture<Piece> allowed) {}

    private final StreamingSettings.Chunks chunks;
    private long granted;
    private @Nullable Waiting waiting;

    SendWindow(StreamingSettings.Chunks chunks) {
        this.chunks = chunks;
    }

    /** Returns the piece when there is credit for it, and uses that credit. */
    synchronized CompletionStage<Piece> take(Piece piece) {
        if (tryTake(piece)) {
            return completedFuture(piece);
        }
        waiting = new Waiting(piece, new CompletableFuture<>());
        return waiting.allowed();
    }

    synchronized void grant(long bytes) {
        granted += bytes;
        var next = waiting;
        if (next != null && tryTake(next.piece())) {
            waiting = null;
            next.allowed().complete(next.piece());
        }
    }

    private boolean tryTake(Piece piece) {
        long credit = chunks.creditFor(piece.length(), piece.isPaced());
        if (credit > granted) {
            return false;
        }
        granted -= credit;
        return true;
    }
}
