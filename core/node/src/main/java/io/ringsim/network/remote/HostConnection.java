package io.ringsim.network.remote;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The connection between the messaging services of two hosts, which lasts until either side times out. Preserves
 * message order and limits the reliable messages in flight to a window, so that Artery never drops one.
 *
 * <p>Both sides count reliable messages. A {@link Frame.Heartbeat} carries the counts and is sent after the messages that
 * it counts, so a mismatch means that a message was lost.
 *
 * <p>Small messages that the window has admitted collect in a batch, until it is full or {@link #flush} is called. Every
 * other frame flushes the batch first.
 */
final class HostConnection {
    private static final long FRAME_OVERHEAD_BYTES = 100;
    private static final int CLOCK_SAMPLES = 8;

    /**
     * Sending pauses when the unacknowledged reliable messages reach this size. The window needs a limit in bytes as well
     * as in messages, because Artery's queue limits only the number of frames.
     */
    private static final long WINDOW_BYTES = 8 << 20;

    /** A larger batch would save little more, and delay its first message. */
    private static final int BATCH_BYTES = 64 << 10;

    /** The reliable messages that are sent and not acknowledged. */
    private final class SendWindow {
        private final Queue<Long> sizes = new ArrayDeque<>(); // oldest first
        private long bytes;
        private long sentCount; // includes the acknowledged messages

        boolean hasRoom() {
            return sizes.size() < settings.window() && bytes < WINDOW_BYTES;
        }

        void add(long size) {
            sentCount++;
            sizes.add(size);
            bytes += size;
        }

        void acknowledgeUpTo(long acknowledgedCount) {
            while (!sizes.isEmpty() && sentCount - sizes.size() < acknowledgedCount) {
                bytes -= sizes.remove();
            }
        }
    }

    final Address host;

    /** The id that the remote host uses for this connection in the frames that it sends. */
    final long number;

    final MessageFragmenter fragmenter;

    private final HostNetworkSettings settings;
    private final Clock clock;

    /** By how many milliseconds the time in each of the latest heartbeats was ahead of the local clock at its arrival. */
    private final Queue<Long> clockSkewSamples = new ArrayDeque<>();

    private final Queue<Frame> waitingFrames = new ArrayDeque<>();
    private long waitingBytes;

    private final List<Frame.Envelope> batch = new ArrayList<>();
    private long batchBytes;
    private final Runnable requestFlush;

    /** Whether a message was dropped since {@link #waitingFrames} was last empty. */
    private boolean isOverloaded;

    /** The messaging service of the remote host, or null until the handshake has completed. */
    private @Nullable ActorRef<Frame> remoteService;

    /** The id that this host puts in the frames that it sends. The remote host assigned it in the handshake. */
    private long remoteNumber;

    private final SendWindow window = new SendWindow();

    /** The size of the reliable messages received since the last heartbeat was sent. */
    private long unreportedBytes;

    private long receivedCount;

    /** The value of {@link #receivedCount} in the last heartbeat that was sent. */
    private long reportedCount;

    private int missedHeartbeats;

    /** Creates a connection that runs {@code requestFlush} when it starts a batch. The owner then calls {@link #flush}. */
    HostConnection(
            Address host,
            long number,
            HostNetworkSettings settings,
            MessageFragmenter fragmenter,
            Clock clock,
            Runnable requestFlush) {
        this.requestFlush = requestFlush;
        this.clock = clock;
        this.fragmenter = fragmenter;
        this.host = host;
        this.number = number;
        this.settings = settings;
    }

    /** Completes the handshake, and sends the frames that have waited for it. */
    void open(ActorRef<Frame> service, long peerNumber) {
        remoteService = service;
        remoteNumber = peerNumber;
        missedHeartbeats = 0;
        sendWaitingFrames();
    }

    boolean isOpen() {
        return remoteService != null;
    }

    boolean isConnectedTo(ActorRef<Frame> other, long peerNumber) {
        return other.equals(remoteService) && peerNumber == remoteNumber;
    }

    /** Sends the frame, or queues it until the connection is open and the flow control window has room. */
    void offer(Frame frame) {
        boolean canBypassQueue = waitingFrames.isEmpty() && canSend(frame);
        if (remoteService != null && canBypassQueue) {
            transmit(remoteService, frame);
        } else {
            waitingFrames.add(frame);
            waitingBytes += sizeOf(frame);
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
        missedHeartbeats = 0;
    }

    /**
     * Counts a received reliable message, plus the missing messages before it. Acknowledges each quarter of the window with
     * an early heartbeat, so that the sender does not stall.
     */
    void countReceived(Frame.Envelope message, long missing) {
        unreportedBytes += sizeOf(message);
        receivedCount += 1 + Math.max(0, missing);
        boolean hasManyUnreported = receivedCount - reportedCount >= Math.max(1, settings.window() / 4);
        if (hasManyUnreported || unreportedBytes >= WINDOW_BYTES / 4) {
            sendHeartbeat();
        }
    }

    /** Processes a heartbeat. Returns false if its counts show that a message was lost. */
    boolean processHeartbeat(Frame.Heartbeat heartbeat) {
        clockSkewSamples.add(heartbeat.clockMillis() - clock.instant().toEpochMilli());
        if (clockSkewSamples.size() > CLOCK_SAMPLES) {
            clockSkewSamples.remove();
        }
        window.acknowledgeUpTo(heartbeat.received());
        sendWaitingFrames();
        return heartbeat.sent() == receivedCount;
    }

    /** Describes the remote host. Network delay can only lower a skew sample, so the largest is the most accurate. */
    HostNetwork.Peer peer() {
        return new HostNetwork.Peer(
                host, clockSkewSamples.stream().max(Long::compare).map(Duration::ofMillis));
    }

    void sendHeartbeat() {
        if (remoteService != null) {
            reportedCount = receivedCount;
            unreportedBytes = 0;
            sendAfterBatch(
                    remoteService,
                    new Frame.Heartbeat(
                            remoteNumber,
                            window.sentCount,
                            receivedCount,
                            clock.instant().toEpochMilli()));
        }
    }

    void sendGoodbye(String reason) {
        if (remoteService != null) {
            sendAfterBatch(remoteService, new Frame.Goodbye(remoteNumber, reason));
        }
    }

    /** Counts a heartbeat interval and returns whether the peer has timed out. Call once per {@code keepAlive}. */
    boolean tickAndCheckTimeout() {
        missedHeartbeats++;
        return missedHeartbeats > settings.maxMissedHeartbeats();
    }

    private void sendWaitingFrames() {
        var service = remoteService;
        if (service == null) {
            return;
        }
        while (!waitingFrames.isEmpty() && canSend(waitingFrames.element())) {
            Frame frame = waitingFrames.remove();
            waitingBytes -= sizeOf(frame);
            if (waitingFrames.isEmpty()) {
                isOverloaded = false;
            }
            transmit(service, frame);
        }
    }

    private boolean canSend(Frame frame) {
        return !isReliable(frame) || window.hasRoom();
    }

    private void transmit(ActorRef<Frame> to, Frame frame) {
        if (isReliable(frame)) {
            window.add(sizeOf(frame));
        }
        if (frame instanceof Frame.Envelope envelope) {
            batchOrSend(to, envelope.withConnectionId(remoteNumber));
        } else if (frame instanceof Frame.Reset reset) {
            sendAfterBatch(to, reset.withConnectionId(remoteNumber));
        } else {
            throw new IllegalArgumentException("frame type cannot be queued: " + frame);
        }
    }

    private void batchOrSend(ActorRef<Frame> to, Frame.Envelope envelope) {
        long size = FrameSerializer.maxSizeOf(envelope);
        int limit = Math.min(BATCH_BYTES, fragmenter.bodyBytesMax());
        if (size > limit) {
            fragmenter.split(envelope).forEach(frame -> sendAfterBatch(to, frame));
            return;
        }
        if (batchBytes + size > limit) {
            flush();
        }
        if (batch.isEmpty()) {
            requestFlush.run();
        }
        batch.add(envelope);
        batchBytes += size;
    }

    private void sendAfterBatch(ActorRef<Frame> to, Frame frame) {
        flush();
        to.tell(frame);
    }

    /** Sends the batch, unless it is empty. */
    void flush() {
        if (remoteService != null && !batch.isEmpty()) {
            remoteService.tell(
                    batch.size() == 1 ? batch.getFirst() : new Frame.Batch(remoteNumber, List.copyOf(batch)));
            batch.clear();
            batchBytes = 0;
        }
    }

    private static boolean isReliable(Frame frame) {
        return frame instanceof Frame.Envelope envelope && envelope.isReliable();
    }

    private static long sizeOf(Frame frame) {
        return FRAME_OVERHEAD_BYTES
                + (frame instanceof Frame.Envelope envelope ? envelope.body().size() : 0);
    }

    @Override
    public String toString() {
        return host.toString();
    }
}
