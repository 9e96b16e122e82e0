package io.ringsim.server;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.host.RingHost;
import io.ringsim.node.Node;
import io.ringsim.runtime.RealWorld;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A subscription to the events of a host's nodes, read by a thread from a bounded queue. Events are dropped when the
 * queue is full, and {@link #getAndResetMissedCount} reports how many.
 */
@RealWorld("blocks the calling thread")
final class HostEventSubscription implements Closeable {
    private static final int MAX_EVENTS = 10_000;

    private static final AtomicLong NEXT_WATCHER_ID = new AtomicLong();

    private final BlockingQueue<Node.Event> events = new LinkedBlockingQueue<>(MAX_EVENTS);
    private final AtomicLong missedCount = new AtomicLong();

    private final ActorSystem<RingHost.Command> host;
    private final ActorRef<Node.Event> watcher;

    HostEventSubscription(ActorSystem<RingHost.Command> host) {
        this.host = host;
        this.watcher = host.systemActorOf(
                Behaviors.receiveMessage(this::onEvent),
                "ringsim-watch-" + NEXT_WATCHER_ID.incrementAndGet(),
                Props.empty());
        host.tell(new RingHost.Watch(watcher));
    }

    private Behavior<Node.Event> onEvent(Node.Event event) {
        if (!events.offer(event)) {
            missedCount.incrementAndGet();
        }
        return Behaviors.same();
    }

    /** Blocks until the next event arrives, or returns empty after the timeout. */
    Optional<Node.Event> next(Duration timeout) throws IOException {
        try {
            return Optional.ofNullable(events.poll(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException stopped) {
            throw new IOException("the host is stopping", stopped);
        }
    }

    /** Returns the number of events dropped since the last call. */
    long getAndResetMissedCount() {
        return missedCount.getAndSet(0);
    }

    @Override
    public void close() {
        Adapter.toClassic(host).stop(Adapter.toClassic(watcher));
    }
}
