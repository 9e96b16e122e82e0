package io.ringsim.gossip;

import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import io.ringsim.ring.RingEvent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * The latest snapshot, which one actor writes and any thread reads. A subscriber compares the latest snapshot with the
 * last one that it has seen, so a slow subscriber needs no buffer.
 */
public final class SnapshotFeed<S> {
    /** A snapshot, and a future that completes with true at the next snapshot or with false when the feed closes. */
    private record Version<S>(S snapshot, CompletableFuture<Boolean> hasSuccessor) {}

    private final BiFunction<S, S, List<RingEvent>> eventsSince;
    private final Version<S> first;
    private volatile Version<S> latest;

    /**
     * Creates a feed.
     *
     * @param empty the initial snapshot, from which every subscriber starts
     * @param eventsSince takes a newer and an older snapshot, in that order, and returns the events that turn the older
     *     snapshot into the newer one
     */
    public SnapshotFeed(S empty, BiFunction<S, S, List<RingEvent>> eventsSince) {
        this.eventsSince = eventsSince;
        this.first = new Version<>(empty, new CompletableFuture<>());
        this.latest = first;
    }

    public S latest() {
        return latest.snapshot();
    }

    public void publish(S snapshot) {
        var previous = latest;
        latest = new Version<>(snapshot, new CompletableFuture<>());
        previous.hasSuccessor().complete(true);
    }

    public void close() {
        latest.hasSuccessor().complete(false);
    }

    /** Returns the events from the initial snapshot onwards. The stream completes when the feed is closed. */
    public Source<RingEvent, NotUsed> events() {
        return Source.unfoldAsync(first, this::eventsAfter).mapConcat(events -> events);
    }

    private CompletionStage<Optional<Pair<Version<S>, List<RingEvent>>>> eventsAfter(Version<S> seen) {
        return seen.hasSuccessor().thenApply(hasSuccessor -> {
            var next = latest;
            return hasSuccessor
                    ? Optional.of(Pair.create(next, eventsSince.apply(next.snapshot(), seen.snapshot())))
                    : Optional.empty();
        });
    }
}
