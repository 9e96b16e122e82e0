package io.ringsim.server;

import akka.actor.typed.ActorSystem;
import io.ringsim.host.LiveRing;
import io.ringsim.host.RingHost;
import io.ringsim.report.LiveSnapshot;
import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * The read-only web page that shows a host's ring. A thread records the host's events from startup, so a viewer sees
 * the earlier history as well as live updates.
 */
@RealWorld("follows a running host in wall-clock time")
final class RingPage {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The longest time between two snapshots of a stream, if the host does not respond to the polls. */
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(10);

    /** Guarded by this object's monitor. */
    private final ObservedRingHistory history;

    private final long startNanos = System.nanoTime();

    RingPage(String title) {
        this.history = new ObservedRingHistory(title);
    }

    /**
     * Records events and ring snapshots. Blocks until the calling thread is interrupted, which happens when the host
     * stops.
     */
    void watch(ActorSystem<RingHost.Command> host, Supplier<LiveRing> ring) {
        try (var subscription = new HostEventSubscription(host)) {
            var nextPoll = Duration.ZERO;
            while (true) {
                var event = subscription.next(POLL_INTERVAL);
                var now = Duration.ofNanos(System.nanoTime() - startNanos);
                synchronized (this) {
                    event.ifPresent(nodeEvent -> history.onEvent(now, nodeEvent));
                }
                if (now.compareTo(nextPoll) >= 0) {
                    nextPoll = now.plus(POLL_INTERVAL);
                    poll(now, ring);
                }
            }
        } catch (IOException stopped) {
            host.log().debug("Stopped recording events for the ring page: {}", stopped.getMessage());
        }
    }

    /** Records a snapshot of the ring. If the host does not respond in time, the next poll retries. */
    private void poll(Duration now, Supplier<LiveRing> ring) {
        try {
            var snapshot = ring.get();
            synchronized (this) {
                history.onSnapshot(now, snapshot);
                notifyAll();
            }
        } catch (CompletionException noResponse) {
            // The page keeps its last state until the host responds.
        }
    }

    synchronized String html() {
        return history.snapshot().page();
    }

    /** Streams snapshots as server-sent events until the client disconnects. */
    void stream(HttpResponder response) throws IOException {
        response.startStream("text/event-stream");
        while (true) {
            response.sendChunk("data: " + awaitSnapshot().json() + "\n\n");
        }
    }

    @SuppressWarnings("WaitNotInLoop") // a spurious wakeup only sends an extra snapshot
    private synchronized LiveSnapshot awaitSnapshot() throws IOException {
        try {
            wait(KEEP_ALIVE_INTERVAL.toMillis());
            return history.snapshot();
        } catch (InterruptedException stopped) {
            throw new IOException("the host is stopping", stopped);
        }
    }
}
