package io.ringsim.membership;

import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import io.ringsim.ring.RingEvent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The latest snapshot, which one actor writes and any thread reads. A subscriber compares the latest snapshot with the
 * last one that it has seen, so a slow subscriber needs no buffer.
 */
final class SnapshotFeed {
    private record Version(RingSnapshot snapshot, CompletableFuture<Boolean> hasSuccessor) {}

    private final Version first = new Version(RingSnapshot.EMPTY, new CompletableFuture<>());
    private volatile Version latest = first;

    RingSnapshot latest() {
        return latest.snapshot();
    }

    void publish(RingSnapshot snapshot) {
        var previous = latest;
        latest = new Version(snapshot, new CompletableFuture<>());
        previous.hasSuccessor().complete(true);
    }

    void close() {
        latest.hasSuccessor().complete(false);
    }

    Source<RingEvent, NotUsed> events() {
        return Source.unfoldAsync(first, this::eventsAfter).mapConcat(events -> events);
    }

    private CompletionStage<Optional<Pair<Version, List<RingEvent>>>> eventsAfter(Version seen) {
        return seen.hasSuccessor().thenApply(hasSuccessor -> {
            var next = latest;
            return hasSuccessor
                    ? Optional.of(Pair.create(next, next.snapshot().eventsSince(seen.snapshot())))
                    : Optional.empty();
        });
    }
}
