package io.ringsim.sweep.cluster;

import akka.serialization.SerializerWithStringManifest;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import java.io.NotSerializableException;

/** The Akka serializer for {@link SweepMessage}. */
final class SweepSerializer extends SerializerWithStringManifest {
    private static final int IDENTIFIER = 0x52_53_57; // "RSW"; Akka reserves 0 to 40

    /** Wraps a message in its sealed type, so that the codec writes a type tag. */
    private record Any(SweepMessage message) {}

    private final WireCodec codec = new WireCodec(SweepSystem.MESSAGE_BYTES_MAX);

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        return "1";
    }

    @Override
    public byte[] toBinary(Object message) {
        return codec.write(new Any((SweepMessage) message));
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        try {
            return codec.read(Any.class, bytes).message();
        } catch (UnreadableException unreadable) {
            var failure = new NotSerializableException(unreadable.getMessage());
            failure.initCause(unreadable);
            throw failure;
        }
    }
}
