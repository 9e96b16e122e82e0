package io.ringsim.network.remote;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The connection between the messaging services of two hosts, which lasts until either side times out. Preserves
 * message order and limits the reliable messages in flight to a window, so that Artery never drops one.
 *
 * <p>Both sides count reliable messages. A {@link Frame.Heartbeat} carries the counts and is sent after the messages that
 * it counts, so a mismatch means that a message was lost.
 */
final class HostConnection {
    private static final long FRAME_BYTES = 100;
    private static final int CLOCK_SAMPLES = 8;

    /** The size of the unacknowledged reliable messages at which sending pauses, because Artery's queue counts only frames. */
    private static final long WINDOW_BYTES = 8 << 20;

    final Address host;

    /** The id that the remote host uses for this connection in the frames that it sends. */
    final long number;

    final MessageFragmenter fragmenter;

    private final HostNetworkSettings settings;
    private final Clock clock;

    /** By how many milliseconds the time in each of the latest heartbeats was ahead of the local clock at its arrival. */
    private final Queue<Long> clockSamples = new ArrayDeque<>();

    private final Queue<Frame> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private @Nullable ActorRef<Frame> remoteService;
    private long remoteNumber;
    private long sent;
    /** The sizes of the reliable messages that are sent and not acknowledged, oldest first. */
    private final Queue<Long> unacknowledged = new ArrayDeque<>();

    private long unacknowledgedBytes;
    private long unreportedBytes;
    private long received;
    private long reported;
    private int missed;
    private boolean isOverloaded;

    HostConnection(Address host, long number, HostNetworkSettings settings, MessageFragmenter fragmenter, Clock clock) {
        this.clock = clock;
        this.fragmenter = fragmenter;
        this.host = host;
        this.number = number;
        this.settings = settings;
    }

    void open(ActorRef<Frame> with, long peerNumber) {
        remoteService = with;
        remoteNumber = peerNumber;
        missed = 0;
        drain();
    }

    boolean isOpen() {
        return remoteService != null;
    }

    boolean isWith(ActorRef<Frame> other, long peerNumber) {
        return other.equals(remoteService) && peerNumber == remoteNumber;
    }

    @Nullable
    ActorRef<Frame> remoteService() {
        return remoteService;
    }

    /** Sends the frame, or queues it until the connection is open and the flow control window has room. */
    void offer(Frame frame) {
        if (remoteService != null && waiting.isEmpty() && canSend(frame)) {
            transmit(remoteService, frame);
        } else {
            waiting.add(frame);
            waitingBytes += bytes(frame);
        }
    }

    boolean isQueueOverLimit() {
        return waitingBytes > settings.queueBytesMax();
    }

    long waitingBytes() {
        return waitingBytes;
    }

    /** Notes that a message was dropped. Returns true for the first one since the queue was last empty. */
    boolean markOverloaded() {
        boolean isFirst = !isOverloaded;
        isOverloaded = true;
        return isFirst;
    }

    /** Resets the count of missed heartbeats when any frame arrives. */
    void onFrameReceived() {
        missed = 0;
    }

    /** Counts a received reliable message, plus the missing messages before it. */
    void received(Frame.Envelope message, long missing) {
        unreportedBytes += bytes(message);
        received += 1 + Math.max(0, missing);
        if (received - reported >= Math.max(1, settings.window() / 4) || unreportedBytes >= WINDOW_BYTES / 4) {
            heartbeat();
        }
    }

    /** Processes a heartbeat. Returns false if its counts show that a message was lost. */
    boolean accept(Frame.Heartbeat heartbeat) {
        clockSamples.add(heartbeat.clockMillis() - clock.instant().toEpochMilli());
        if (clockSamples.size() > CLOCK_SAMPLES) {
            clockSamples.remove();
        }
        while (!unacknowledged.isEmpty() && sent - unacknowledged.size() < heartbeat.received()) {
            unacknowledgedBytes -= unacknowledged.remove();
        }
        drain();
        return heartbeat.sent() == received;
    }

    /** Describes the remote host. A delay only lowers a clock sample, so the largest sample is the most accurate. */
    HostNetwork.Peer peer() {
        return new HostNetwork.Peer(
                host, clockSamples.stream().max(Long::compare).map(Duration::ofMillis));
    }

    void heartbeat() {
        if (remoteService != null) {
            reported = received;
            unreportedBytes = 0;
            remoteService.tell(new Frame.Heartbeat(
                    remoteNumber, sent, received, clock.instant().toEpochMilli()));
        }
    }

    void goodbye(String reason) {
        if (remoteService != null) {
            remoteService.tell(new Frame.Goodbye(remoteNumber, reason));
        }
    }

    /** Counts a heartbeat interval and returns whether the peer has timed out. Call once per {@code keepAlive}. */
    boolean checkTimeout() {
        return ++missed > settings.maxMissedHeartbeats();
    }

    private void drain() {
        for (var next = waiting.peek(); remoteService != null && next != null && canSend(next); next = waiting.peek()) {
            waiting.remove();
            waitingBytes -= bytes(next);
            isOverloaded &= !waiting.isEmpty();
            transmit(remoteService, next);
        }
    }

    private boolean canSend(Frame frame) {
        return !isReliable(frame) || (unacknowledged.size() < settings.window() && unacknowledgedBytes < WINDOW_BYTES);
    }

    private void transmit(ActorRef<Frame> to, Frame frame) {
        if (isReliable(frame)) {
            sent++;
            unacknowledged.add(bytes(frame));
            unacknowledgedBytes += bytes(frame);
        }
        if (frame instanceof Frame.Envelope envelope) {
            fragmenter.split(envelope.on(remoteNumber)).forEach(to::tell);
        } else if (frame instanceof Frame.Reset reset) {
            to.tell(reset.on(remoteNumber));
        } else {
            throw new IllegalArgumentException("frame type cannot be queued: " + frame);
        }
    }

    private static boolean isReliable(Frame frame) {
        return frame instanceof Frame.Envelope envelope && envelope.isReliable();
    }

    private static long bytes(Frame frame) {
        return FRAME_BYTES
                + (frame instanceof Frame.Envelope envelope ? envelope.body().size() : 0);
    }

    @Override
    public String toString() {
        return host.toString();
    }
}
