package io.ringsim.host.cluster;

import akka.actor.ExtendedActorSystem;
import akka.serialization.SerializerWithStringManifest;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import java.io.NotSerializableException;

/** The Akka serializer of {@link HostGreeting}. */
final class GreetingSerializer extends SerializerWithStringManifest {
    private static final int IDENTIFIER = 0x52_47_52; // "RGR"; Akka reserves 0 to 40
    private static final int BYTES_MAX = 4 << 20;

    private final WireCodec codec = new WireCodec(BYTES_MAX);

    GreetingSerializer(ExtendedActorSystem system) {}

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object greeting) {
        return "G";
    }

    @Override
    public byte[] toBinary(Object greeting) {
        return codec.write(greeting);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        try {
            return codec.read(HostGreeting.class, bytes);
        } catch (UnreadableException unreadable) {
            var failure = new NotSerializableException("malformed HostGreeting: " + unreadable.getMessage());
            failure.initCause(unreadable);
            throw failure;
        }
    }
}
