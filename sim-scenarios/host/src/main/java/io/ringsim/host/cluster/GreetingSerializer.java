package io.ringsim.host.cluster;

import akka.actor.ExtendedActorSystem;
import akka.serialization.SerializerWithStringManifest;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;

/**
 * The Akka serializer of {@link HostGreeting}. The manifest is the format version of all messages between hosts. Every
 * version must start the bytes with the sender's address (modified UTF-8) and {@code isAnswer} (one byte), so that hosts
 * of different versions can name and refuse each other.
 */
final class GreetingSerializer extends SerializerWithStringManifest {
    /** Raise this with every incompatible change of a message between hosts. */
    static final int VERSION = 8;

    /** The first version that starts with the sender's address. */
    private static final int WITH_SENDER = 3;

    private static final int IDENTIFIER = 0x52_47_52; // "RGR"; Akka reserves 0 to 40
    private static final int BYTES_MAX = 4 << 20;

    /**
     * A greeting in another format version.
     *
     * @param from the sender's address, or an empty string if its version does not reveal it
     */
    record OtherVersion(String from, boolean isAnswer, int version) implements ClusterFormation.Command {
        String description() {
            return (from.isEmpty() ? "a host" : from) + " uses "
                    + (version > VERSION ? "the newer" : "the older") + " message format " + version
                    + ", and this host supports only format " + VERSION + "; upgrade RingSim on "
                    + (version > VERSION ? "this host" : "that host");
        }
    }

    private final WireCodec codec = new WireCodec(BYTES_MAX);

    GreetingSerializer(ExtendedActorSystem system) {}

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object greeting) {
        return Integer.toString(VERSION);
    }

    @Override
    public byte[] toBinary(Object message) {
        var greeting = (HostGreeting) message;
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeUTF(greeting.from());
            out.writeBoolean(greeting.isAnswer());
            out.write(codec.write(greeting));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int version = Integer.parseInt(manifest);
            if (version < WITH_SENDER) {
                return new OtherVersion("", true, version);
            }
            var from = in.readUTF();
            boolean isAnswer = in.readBoolean();
            return version == VERSION
                    ? codec.read(HostGreeting.class, in.readAllBytes())
                    : new OtherVersion(from, isAnswer, version);
        } catch (IOException | UnreadableException | NumberFormatException garbled) {
            throw new NotSerializableException("malformed HostGreeting: " + garbled.getMessage());
        }
    }
}
