package io.ringsim.host.internals;

import akka.remote.artery.ArteryTransport;
import akka.util.ByteString;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The parsed header of an Artery frame, in the layout of Akka's {@code EnvelopeBuffer}. The sender, the recipient and
 * the manifest are each either a literal, which may be the empty string, or an index into a compression table, which is
 * represented as an empty {@code Optional}.
 *
 * @param uid the uid of the sending actor system
 */
record ArteryEnvelope(
        long uid,
        int serializer,
        Optional<String> sender,
        Optional<String> recipient,
        Optional<String> manifest,
        ByteString payload) {
    static final int HEADER_BYTES = 28;

    private static final int UID_OFFSET = 4;
    private static final int HAS_METADATA = 1;
    private static final int COMPRESSED = 0xFF000000;
    private static final int MAX_LITERAL_BYTES = 1024;

    static long uidOf(ByteString frame) {
        return frame.drop(UID_OFFSET).iterator().getLong(ByteOrder.LITTLE_ENDIAN);
    }

    /** Parses a frame without its length, or returns empty if it is malformed. */
    static Optional<ArteryEnvelope> parse(ByteString frame) {
        var bytes = frame.asByteBuffer().slice().order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.get() != ArteryTransport.HighestVersion()) {
            return Optional.empty();
        }
        boolean hasMetadata = (bytes.get() & HAS_METADATA) != 0;
        long uid = bytes.position(UID_OFFSET).getLong();
        int serializer = bytes.getInt();
        int senderTag = bytes.getInt();
        int recipientTag = bytes.getInt();
        int manifestTag = bytes.getInt();
        try {
            if (hasMetadata) {
                int length = bytes.getInt();
                // Skips the metadata. For a negative length, position(-1) throws, which rejects the frame.
                bytes.position(length < 0 ? -1 : bytes.position() + length);
            }
            var sender = readLiteral(senderTag, bytes);
            var recipient = readLiteral(recipientTag, bytes);
            var manifest = readLiteral(manifestTag, bytes);
            return Optional.of(
                    new ArteryEnvelope(uid, serializer, sender, recipient, manifest, frame.drop(bytes.position())));
        } catch (BufferUnderflowException | IllegalArgumentException truncated) {
            return Optional.empty();
        }
    }

    private static Optional<String> readLiteral(int tag, ByteBuffer bytes) {
        if ((tag & COMPRESSED) != 0) {
            return Optional.empty();
        }
        int length = Short.toUnsignedInt(bytes.getShort());
        if (length > MAX_LITERAL_BYTES) {
            throw new IllegalArgumentException("a literal of " + length + " bytes");
        }
        var text = new byte[length];
        bytes.get(text);
        return Optional.of(new String(text, StandardCharsets.US_ASCII));
    }

    boolean hasRecipient() {
        return !recipient.equals(Optional.of(""));
    }

    boolean isCompressed() {
        return sender.isEmpty() || recipient.isEmpty() || manifest.isEmpty();
    }
}
