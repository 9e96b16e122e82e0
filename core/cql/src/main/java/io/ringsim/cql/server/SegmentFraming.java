package io.ringsim.cql.server;

import akka.util.ByteString;
import com.datastax.oss.protocol.internal.Compressor;
import com.datastax.oss.protocol.internal.CrcMismatchException;
import com.datastax.oss.protocol.internal.Segment;
import com.datastax.oss.protocol.internal.SegmentCodec;
import io.ringsim.cql.response.CqlError;
import io.ringsim.network.guard.ByteQueue;
import java.util.ArrayList;
import java.util.Optional;

/**
 * The segment framing of native protocol v5, which wraps frames in checksummed segments. A large frame spans several
 * segments.
 */
final class SegmentFraming {
    private static final int MAX_PAYLOAD_SIZE = 128 * 1024 - 1;

    private final SegmentCodec<WireBuffer> codec;
    private final int headerLength;
    private final ByteQueue buffered = new ByteQueue();

    SegmentFraming(Compressor<WireBuffer> compressor) {
        this.codec = new SegmentCodec<>(new BufferCodec(), compressor);
        this.headerLength = codec.headerLength() + SegmentCodec.CRC24_LENGTH;
    }

    void add(ByteString received) {
        buffered.add(received);
    }

    /**
     * Removes the next segment and returns its payload, or returns empty if the segment is incomplete.
     *
     * @throws CqlError if a checksum does not match; the rest of the stream is then unusable
     */
    Optional<ByteString> next() {
        if (buffered.size() < headerLength) {
            return Optional.empty();
        }
        try {
            var segmentHeader = codec.decodeHeader(toWireBuffer(buffered.peek(headerLength)));
            int end = headerLength + segmentHeader.payloadLength + SegmentCodec.CRC32_LENGTH;
            if (buffered.size() < end) {
                return Optional.empty();
            }
            var payload =
                    codec.decode(segmentHeader, toWireBuffer(buffered.take(end).drop(headerLength))).payload;
            return Optional.of(ByteString.fromArrayUnsafe(payload.read(payload.readableBytes())));
        } catch (CrcMismatchException e) {
            throw CqlError.protocol(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the number of buffered bytes that belong to an incomplete segment. */
    int bufferedBytes() {
        return buffered.size();
    }

    private static WireBuffer toWireBuffer(ByteString bytes) {
        return WireBuffer.of(bytes.toArray());
    }

    /** Wraps an encoded frame in one or more segments. */
    ByteString wrap(WireBuffer frame) {
        var parts = new ArrayList<Object>();
        boolean isSelfContained = frame.readableBytes() <= MAX_PAYLOAD_SIZE;
        while (frame.readableBytes() > 0) {
            codec.encode(
                    new Segment<>(frame.slice(Math.min(MAX_PAYLOAD_SIZE, frame.readableBytes())), isSelfContained),
                    parts);
        }
        int size = 0;
        for (var part : parts) {
            size += ((WireBuffer) part).readableBytes();
        }
        var joined = WireBuffer.ofSize(size);
        parts.forEach(part -> joined.writeReadable((WireBuffer) part));
        return ByteString.fromArrayUnsafe(joined.array());
    }
}
