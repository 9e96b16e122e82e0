package io.ringsim.host.internals;

import akka.stream.scaladsl.Framing.FramingException;
import akka.util.ByteString;
import java.nio.charset.StandardCharsets;

/**
 * A validator of the header and the frame lengths of one inbound Artery connection. It buffers no frames. A chunk may
 * end anywhere in the header or in a frame. Not thread-safe.
 */
final class FramingValidator {
    /** The size of the little-endian length that precedes each frame. */
    static final int LENGTH_BYTES = Integer.BYTES;

    /** The size of the header of an envelope, which is the smallest possible frame. */
    static final int MIN_FRAME_BYTES = ArteryEnvelope.HEADER_BYTES;

    /** The magic bytes that start a connection. The stream id follows them. */
    private static final byte[] MAGIC = "AKKA".getBytes(StandardCharsets.US_ASCII);

    private static final int HEADER_BYTES = MAGIC.length + 1;
    private static final int CONTROL_STREAM = 1;

    private final int maxStreamId;
    private final int maxFrameBytes;
    private ByteString header = ByteString.emptyByteString();
    private int frameBytesLeft;
    private int lengthBytesRead;

    /** The length of the next frame, as far as its bytes have been read. */
    private int nextFrameLength;

    FramingValidator(int maxStreamId, int maxFrameBytes) {
        this.maxStreamId = maxStreamId;
        this.maxFrameBytes = maxFrameBytes;
    }

    /**
     * Validates the next chunk, and returns it without the bytes of the connection's header.
     *
     * @throws FramingException if the header or a frame length is invalid; the message says what the peer did
     */
    ByteString validate(ByteString chunk) {
        int headerLength = Math.min(chunk.length(), HEADER_BYTES - header.length());
        for (int i = 0; i < headerLength; i++) {
            readHeaderByte(chunk.apply(i));
        }
        int offset = headerLength;
        while (offset < chunk.length()) {
            if (frameBytesLeft > 0) {
                int frameBytes = Math.min(frameBytesLeft, chunk.length() - offset);
                frameBytesLeft -= frameBytes;
                offset += frameBytes;
            } else {
                readLengthByte(chunk.apply(offset));
                offset++;
            }
        }
        return chunk.drop(headerLength);
    }

    /** Returns the connection's header, as far as it has been read. */
    ByteString header() {
        return header;
    }

    /** Returns whether the header is complete and names Artery's control stream. */
    boolean isControlStream() {
        return header.length() == HEADER_BYTES && header.apply(MAGIC.length) == CONTROL_STREAM;
    }

    private void readHeaderByte(byte next) {
        boolean isStreamId = header.length() == MAGIC.length;
        boolean isValid = isStreamId ? next >= CONTROL_STREAM && next <= maxStreamId : next == MAGIC[header.length()];
        if (!isValid) {
            throw new FramingException("did not start with Artery's header");
        }
        header = header.concat(ByteString.fromInts(next));
    }

    private void readLengthByte(byte next) {
        nextFrameLength |= Byte.toUnsignedInt(next) << (Byte.SIZE * lengthBytesRead);
        lengthBytesRead++;
        if (lengthBytesRead < LENGTH_BYTES) {
            return;
        }
        if (nextFrameLength < MIN_FRAME_BYTES || nextFrameLength > maxFrameBytes) {
            throw new FramingException("announced a frame of " + Integer.toUnsignedString(nextFrameLength)
                    + " bytes, but the valid range is " + MIN_FRAME_BYTES + " to " + maxFrameBytes);
        }
        frameBytesLeft = nextFrameLength;
        nextFrameLength = 0;
        lengthBytesRead = 0;
    }
}
