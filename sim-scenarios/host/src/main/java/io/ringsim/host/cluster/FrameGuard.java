package io.ringsim.host.cluster;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.scaladsl.Framing.FramingException;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import io.ringsim.data.Amounts;
import io.ringsim.network.guard.ByteQueue;
import io.ringsim.network.guard.ConnectionSlots;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A stream stage that validates the framing of an inbound Artery connection. It fails the connection, and reports the
 * reason, if the header or a frame length is invalid. Until a trusted peer uses the connection, each frame must also
 * pass a {@link Screen}, and newer connections can evict the connection.
 *
 * <p>Akka 2.6 does not check frame lengths. A length near 2^31 makes it emit empty frames forever, and a smaller one
 * makes it buffer up to 2 GiB.
 */
final class FrameGuard extends GraphStage<FlowShape<ByteString, ByteString>> {
    /** The magic bytes that start a connection. The stream id follows them. */
    private static final byte[] MAGIC = "AKKA".getBytes(StandardCharsets.US_ASCII);

    private static final int HEADER_BYTES = MAGIC.length + 1;

    private static final int CONTROL_STREAM = 1;

    private static final String HEADER_TIMER = "header";
    private static final String RETRY_TIMER = "retry";

    /**
     * The age from which the frames of a connection count as retries. It is half of the interval at which Artery
     * repeats a handshake.
     */
    private static final Duration RETRY_AGE = Duration.ofMillis(500);

    /** The size of the little-endian length that precedes each frame. */
    private static final int LENGTH_BYTES = Integer.BYTES;

    /** The size of Artery's header, which is the smallest possible frame. */
    private static final int MIN_FRAME_BYTES = ArteryEnvelope.HEADER_BYTES;

    /** The size above which the frames of a peer that is not trusted are discarded. */
    private static final int MAX_SCREENED_BYTES = 128 << 10;

    private static final int MAX_SCREENED_CONNECTIONS = 256;

    /** Decides which frames reach Akka. Implementations are thread-safe. */
    interface Screen {
        /** Returns true if the actor system with this uid may send anything. */
        boolean isTrusted(long uid);

        /**
         * Returns true if a frame of a peer that is not trusted may pass.
         *
         * @param isControl whether the frame arrived on Artery's control stream
         * @param isRetry whether the connection has been open for so long that the frame may be a repeated handshake
         */
        boolean admits(ByteString frame, boolean isControl, boolean isRetry);
    }

    /** The screen for a transport that authenticates its peers itself. */
    static final Screen TRUST_ALL = new Screen() {
        @Override
        public boolean isTrusted(long uid) {
            return true;
        }

        @Override
        public boolean admits(ByteString frame, boolean isControl, boolean isRetry) {
            return true;
        }
    };

    private final Inlet<ByteString> in = Inlet.create("FrameGuard.in");
    private final Outlet<ByteString> out = Outlet.create("FrameGuard.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final int maxStreamId;
    private final int maxFrameBytes;
    private final Duration headerTimeout;
    private final Screen screen;
    private final Consumer<String> onRefused;
    private final ConnectionSlots screenedConnections = new ConnectionSlots(MAX_SCREENED_CONNECTIONS);

    /**
     * Creates a stage for all connections of a port.
     *
     * @param maxStreamId the highest stream id: 2, or 3 if the stream for large messages is enabled
     * @param maxFrameBytes the maximum frame size in bytes
     * @param headerTimeout the time within which a connection must deliver its first acceptable frame
     * @param onRefused receives the reason when a connection is closed
     */
    FrameGuard(int maxStreamId, int maxFrameBytes, Duration headerTimeout, Screen screen, Consumer<String> onRefused) {
        this.maxStreamId = maxStreamId;
        this.screen = screen;
        this.maxFrameBytes = maxFrameBytes;
        this.headerTimeout = headerTimeout;
        this.onRefused = onRefused;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Connection();
    }

    /** The state of one connection. Its bytes arrive in chunks that may end anywhere in the header or in a frame. */
    private final class Connection extends TimerGraphStageLogic {
        /** The bytes of an untrusted peer that do not yet form a complete frame. */
        private final ByteQueue unscreened = new ByteQueue();
        /** This connection's place among the screened connections. It is released when the peer becomes trusted. */
        private ConnectionSlots.@Nullable Slot slot;
        /** The remaining bytes of a frame that is discarded, because it exceeds {@link #MAX_SCREENED_BYTES}. */
        private int bytesToSkip;

        private int streamId;
        private boolean isRetry;
        private boolean isTrusted;
        private boolean hasPassedFrame;
        private int headerBytesRead;
        private long frameBytesLeft;
        private int lengthBytesRead;

        /** The length of the next frame, as far as its bytes have been read. */
        private int nextFrameLength;

        private Connection() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    if (isClosed(out)) {
                        completeStage();
                    } else {
                        checkAndForward(grab(in));
                    }
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    if (failure instanceof SSLException && !hasPassedFrame) {
                        onRefused.accept("failed the TLS handshake (" + failure.getMessage() + ")");
                    }
                    failStage(failure);
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    pull(in);
                }

                /** Akka's TLS stage cancels before it reports why a handshake failed. The header timeout limits the wait. */
                @Override
                public void onDownstreamFinish(Throwable cause) {
                    if (hasPassedFrame) {
                        cancelStage(cause);
                    }
                }
            });
        }

        @Override
        public void preStart() {
            var onEvicted = this.<String>createAsyncCallback(this::refuse);
            slot = screenedConnections.add(
                    "", () -> onEvicted.invoke("was the oldest of too many connections from unknown peers"));
            scheduleOnce(HEADER_TIMER, headerTimeout);
            scheduleOnce(RETRY_TIMER, RETRY_AGE);
        }

        @Override
        public void postStop() {
            releaseSlot();
        }

        private void releaseSlot() {
            if (slot != null) {
                slot.release();
            }
        }

        @Override
        public void onTimer(Object key) {
            isRetry = true; // Either timer shows that the connection has been open for a while.
            if (HEADER_TIMER.equals(key) && !hasPassedFrame) {
                refuse("completed no handshake within " + Amounts.duration(headerTimeout));
            }
        }

        /** Validates the header bytes and frame lengths in a chunk, and then forwards the bytes that may pass. */
        private void checkAndForward(ByteString bytes) {
            int headerLength = Math.min(bytes.length(), HEADER_BYTES - headerBytesRead);
            int offset = 0;
            while (offset < bytes.length()) {
                if (headerBytesRead < HEADER_BYTES) {
                    if (!readHeaderByte(bytes.apply(offset))) {
                        refuse("did not start with Artery's header");
                        return;
                    }
                    offset++;
                } else if (frameBytesLeft > 0) {
                    long passed = Math.min(frameBytesLeft, bytes.length() - offset);
                    frameBytesLeft -= passed;
                    offset += (int) passed;
                } else {
                    nextFrameLength |= Byte.toUnsignedInt(bytes.apply(offset)) << (Byte.SIZE * lengthBytesRead);
                    offset++;
                    lengthBytesRead++;
                    if (lengthBytesRead == LENGTH_BYTES && !tryBeginFrame()) {
                        refuse("announced a frame of " + Integer.toUnsignedString(nextFrameLength)
                                + " bytes, but the valid range is " + MIN_FRAME_BYTES + " to " + maxFrameBytes);
                        return;
                    }
                }
            }
            forward(isTrusted ? bytes : screen(bytes.drop(headerLength)));
        }

        private void forward(ByteString passed) {
            if (passed.isEmpty()) {
                pull(in);
            } else {
                // The header waits for the first frame, because Akka logs a stack trace if a connection ends within it.
                push(out, hasPassedFrame ? passed : connectionHeader().concat(passed));
                hasPassedFrame = true;
            }
        }

        private ByteString connectionHeader() {
            return ByteString.fromArray(MAGIC).concat(ByteString.fromInts(streamId));
        }

        /** Buffers bytes whose frame lengths are valid, and returns the frames that may pass. */
        private ByteString screen(ByteString bytes) {
            unscreened.add(bytes);
            var passed = ByteString.emptyByteString();
            skipOversizedFrame();
            while (unscreened.size() >= LENGTH_BYTES + MIN_FRAME_BYTES) {
                var start = unscreened.peek(LENGTH_BYTES + MIN_FRAME_BYTES);
                int size = LENGTH_BYTES + start.iterator().getInt(ByteOrder.LITTLE_ENDIAN);
                if (screen.isTrusted(ArteryEnvelope.uidOf(start.drop(LENGTH_BYTES)))) {
                    isTrusted = true;
                    releaseSlot();
                    return passed.concat(unscreened.take(unscreened.size()));
                } else if (size > MAX_SCREENED_BYTES) {
                    bytesToSkip = size;
                    skipOversizedFrame();
                } else if (unscreened.size() < size) {
                    break;
                } else {
                    var frame = unscreened.take(size);
                    if (screen.admits(frame.drop(LENGTH_BYTES), streamId == CONTROL_STREAM, isRetry)) {
                        passed = passed.concat(frame);
                    }
                }
            }
            return passed;
        }

        /** Discards the buffered part of an oversized frame. If more of that frame is to come, the buffer is then empty. */
        private void skipOversizedFrame() {
            bytesToSkip -=
                    unscreened.take(Math.min(bytesToSkip, unscreened.size())).size();
        }

        /** Consumes the next byte of the connection's header, and returns whether it is valid. */
        private boolean readHeaderByte(byte next) {
            int index = headerBytesRead++;
            streamId = next; // the last byte of the header
            return index < MAGIC.length ? next == MAGIC[index] : next >= 1 && next <= maxStreamId;
        }

        /** Starts the frame whose length has just been read. Returns false if that length is out of range. */
        private boolean tryBeginFrame() {
            if (nextFrameLength < MIN_FRAME_BYTES || nextFrameLength > maxFrameBytes) {
                return false;
            }
            frameBytesLeft = nextFrameLength;
            nextFrameLength = 0;
            lengthBytesRead = 0;
            return true;
        }

        private void refuse(String reason) {
            onRefused.accept(reason);
            failStage(new FramingException(reason));
        }
    }
}
