package io.ringsim.host.internals;

import static io.ringsim.host.internals.FramingValidator.LENGTH_BYTES;
import static io.ringsim.host.internals.FramingValidator.MIN_FRAME_BYTES;

import akka.util.ByteString;
import io.ringsim.network.guard.ByteQueue;
import java.nio.ByteOrder;

/**
 * A filter that discards the frames of one connection that a {@link FrameGuard.Screen} does not admit. From the first
 * frame of a trusted peer, all bytes pass without being buffered. Not thread-safe.
 */
final class FrameFilter {
    /** The size above which the frames of a peer that is not trusted are discarded. */
    private static final int MAX_SCREENED_BYTES = 128 << 10;

    private final FrameGuard.Screen screen;
    private final Runnable onTrusted;
    /** The bytes that do not yet form a complete frame. */
    private final ByteQueue buffer = new ByteQueue();
    /** The remaining bytes of a frame that exceeds {@link #MAX_SCREENED_BYTES}. */
    private int bytesToSkip;

    private boolean isTrusted;

    /** Creates a filter that runs {@code onTrusted} once, at the first frame of a trusted peer. */
    FrameFilter(FrameGuard.Screen screen, Runnable onTrusted) {
        this.screen = screen;
        this.onTrusted = onTrusted;
    }

    /**
     * Consumes the next output of a {@link FramingValidator}, and returns the bytes that may pass. The flags are those of
     * {@link FrameGuard.Screen#admits}.
     */
    ByteString filter(ByteString chunk, boolean isControl, boolean isRetry) {
        if (isTrusted) {
            return chunk;
        }
        buffer.add(chunk);
        skipOversizedFrame();
        var admittedFrames = ByteString.emptyByteString();
        while (buffer.size() >= LENGTH_BYTES + MIN_FRAME_BYTES) {
            var prefix = buffer.peek(LENGTH_BYTES + MIN_FRAME_BYTES);
            int size = LENGTH_BYTES + prefix.iterator().getInt(ByteOrder.LITTLE_ENDIAN);
            if (screen.isTrusted(ArteryEnvelope.uidOf(prefix.drop(LENGTH_BYTES)))) {
                isTrusted = true;
                onTrusted.run();
                return admittedFrames.concat(buffer.take(buffer.size()));
            } else if (size > MAX_SCREENED_BYTES) {
                bytesToSkip = size;
                skipOversizedFrame();
            } else if (buffer.size() < size) {
                break;
            } else {
                var frame = buffer.take(size);
                if (screen.admits(frame.drop(LENGTH_BYTES), isControl, isRetry)) {
                    admittedFrames = admittedFrames.concat(frame);
                }
            }
        }
        return admittedFrames;
    }

    /** Discards the buffered part of an oversized frame. If more of that frame is to come, the buffer is then empty. */
    private void skipOversizedFrame() {
        bytesToSkip -= buffer.take(Math.min(bytesToSkip, buffer.size())).size();
    }
}
