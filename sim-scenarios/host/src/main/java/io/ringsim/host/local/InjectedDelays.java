package io.ringsim.host.local;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.RealWorld;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/** The nodes that are paused or slow. Every message and request to or from such a node waits here. Thread-safe. */
@RealWorld("delays messages in real time")
final class InjectedDelays {
    private static final CompletableFuture<Boolean> AT_ONCE = CompletableFuture.completedFuture(true);

    /** The delay of one node: a fixed time per message, or, if empty, until the node resumes. */
    private record NodeDelay(Optional<Duration> delay, CompletableFuture<Boolean> resumed) {}

    private final ConcurrentSkipListMap<NodeId, NodeDelay> byNode = new ConcurrentSkipListMap<>();

    boolean isEmpty() {
        return byNode.isEmpty();
    }

    boolean isDelayed(NodeId node) {
        return byNode.containsKey(node);
    }

    void pause(NodeId node) {
        put(node, new NodeDelay(Optional.empty(), new CompletableFuture<>()));
    }

    void slow(NodeId node, Duration delay) {
        put(node, new NodeDelay(Optional.of(delay), new CompletableFuture<>()));
    }

    private void put(NodeId node, NodeDelay next) {
        var previous = byNode.put(node, next);
        if (previous != null) {
            previous.resumed().complete(true);
        }
    }

    void resume(NodeId node) {
        var previous = byNode.remove(node);
        if (previous != null) {
            previous.resumed().complete(true);
        }
    }

    /** Returns a stage that completes when a message to or from the node, sent now, may be delivered. */
    CompletionStage<Boolean> whenDeliverable(NodeId node) {
        var current = byNode.get(node);
        if (current == null) {
            return AT_ONCE;
        }
        if (current.delay().isEmpty()) {
            return current.resumed();
        }
        return new CompletableFuture<Boolean>()
                .completeOnTimeout(true, current.delay().get().toMillis(), TimeUnit.MILLISECONDS)
                .applyToEither(current.resumed(), result -> result);
    }
}
