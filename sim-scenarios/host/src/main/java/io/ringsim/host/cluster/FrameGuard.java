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

    /** Half of the interval at which Artery repeats a handshake. */
    private static final Duration RETRY_AGE = Duration.ofMillis(500);

    /** The size of the little-endian length that precedes each frame. */
    private static final int LENGTH = Integer.BYTES;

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
         * @param isRetry whether the connection has been open for a while, as that of a host that repeats its handshake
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
    private final int streams;
    private final int maxFrameBytes;
    private final Duration headerTimeout;
    private final Screen screen;
    private final Consumer<String> refused;
    private final ConnectionSlots screened = new ConnectionSlots(MAX_SCREENED_CONNECTIONS);

    /**
     * Creates a stage for all connections of a port.
     *
     * @param streams the highest stream id: 2, or 3 if the stream for large messages is enabled
     * @param maxFrameBytes the maximum frame size in bytes
     * @param headerTimeout the time within which a connection must deliver its first acceptable frame
     * @param refused receives the reason when a connection is closed
     */
    FrameGuard(int streams, int maxFrameBytes, Duration headerTimeout, Screen screen, Consumer<String> refused) {
        this.streams = streams;
        this.screen = screen;
        this.maxFrameBytes = maxFrameBytes;
        this.headerTimeout = headerTimeout;
        this.refused = refused;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Connection();
    }

    private final class Connection extends TimerGraphStageLogic {
        private final ByteQueue unscreened = new ByteQueue();
        private ConnectionSlots.@Nullable Slot slot;
        private int bytesToSkip;
        private int stream;
        private boolean isRetry;
        private boolean isTrusted;
        private boolean hasPassedFrame;
        private int headerBytesRead;
        private long left; // bytes remaining in the current frame
        private int lengthBytes;
        private int length;

        private Connection() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    if (isClosed(out)) {
                        completeStage();
                    } else {
                        check(grab(in));
                    }
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    if (failure instanceof SSLException && !hasPassedFrame) {
                        refused.accept("failed the TLS handshake (" + failure.getMessage() + ")");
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
            var evicted = this.<String>createAsyncCallback(this::refuse);
            slot = screened.add("", () -> evicted.invoke("was the oldest of too many connections from unknown peers"));
            scheduleOnce(MAGIC, headerTimeout);
            scheduleOnce(RETRY_AGE, RETRY_AGE);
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
            isRetry = true;
            if (key == MAGIC && !hasPassedFrame) {
                refuse("completed no handshake within " + Amounts.duration(headerTimeout));
            }
        }

        private void check(ByteString bytes) {
            int header = Math.min(bytes.length(), HEADER_BYTES - headerBytesRead);
            int at = 0;
            while (at < bytes.length()) {
                if (headerBytesRead < HEADER_BYTES) {
                    if (!isHeaderByte(bytes.apply(at++))) {
                        refuse("did not start with Artery's header");
                        return;
                    }
                } else if (left > 0) {
                    long passed = Math.min(left, bytes.length() - at);
                    left -= passed;
                    at += (int) passed;
                } else {
                    length |= (bytes.apply(at++) & 0xff) << (Byte.SIZE * lengthBytes++);
                    if (lengthBytes == LENGTH && !beginFrame()) {
                        refuse("announced a frame of " + Integer.toUnsignedString(length)
                                + " bytes, but the valid range is " + MIN_FRAME_BYTES + " to " + maxFrameBytes);
                        return;
                    }
                }
            }
            forward(isTrusted ? bytes : screen(bytes.drop(header)));
        }

        private void forward(ByteString passed) {
            if (passed.isEmpty()) {
                pull(in);
            } else {
                // The header waits for the first frame, because Akka logs a stack trace if a connection ends within it.
                push(
                        out,
                        hasPassedFrame
                                ? passed
                                : ByteString.fromArray(MAGIC)
                                        .concat(ByteString.fromInts(stream))
                                        .concat(passed));
                hasPassedFrame = true;
            }
        }

        /** Buffers bytes whose frame lengths are valid, and returns the frames that may pass. */
        private ByteString screen(ByteString bytes) {
            unscreened.add(bytes);
            var passed = ByteString.emptyByteString();
            while (skip() && unscreened.size() >= LENGTH + MIN_FRAME_BYTES) {
                var start = unscreened.peek(LENGTH + MIN_FRAME_BYTES);
                int size = LENGTH + start.iterator().getInt(ByteOrder.LITTLE_ENDIAN);
                if (screen.isTrusted(ArteryEnvelope.uidOf(start.drop(LENGTH)))) {
                    isTrusted = true;
                    releaseSlot();
                    return passed.concat(unscreened.take(unscreened.size()));
                } else if (size > MAX_SCREENED_BYTES) {
                    bytesToSkip = size;
                } else if (unscreened.size() < size) {
                    break;
                } else {
                    var frame = unscreened.take(size);
                    if (screen.admits(frame.drop(LENGTH), stream == CONTROL_STREAM, isRetry)) {
                        passed = passed.concat(frame);
                    }
                }
            }
            return passed;
        }

        /** Discards the buffered part of an oversized frame. Returns true if no part of it has yet to arrive. */
        private boolean skip() {
            bytesToSkip -=
                    unscreened.take(Math.min(bytesToSkip, unscreened.size())).size();
            return bytesToSkip == 0;
        }

        private boolean isHeaderByte(byte next) {
            int place = headerBytesRead++;
            stream = next; // the last byte of the header
            return place < MAGIC.length ? next == MAGIC[place] : next >= 1 && next <= streams;
        }

        private boolean beginFrame() {
            if (length < MIN_FRAME_BYTES || length > maxFrameBytes) {
                return false;
            }
            left = length;
            length = 0;
            lengthBytes = 0;
            return true;
        }

        private void refuse(String reason) {
            refused.accept(reason);
            failStage(new FramingException(reason));
        }
    }
}
