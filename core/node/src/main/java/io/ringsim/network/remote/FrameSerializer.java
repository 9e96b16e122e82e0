package io.ringsim.network.remote;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.ByteBufferSerializer;
import akka.serialization.SerializerWithStringManifest;
import io.ringsim.data.Bytes;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import io.ringsim.ring.NodeId;
import java.nio.BufferOverflowException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;

/**
 * The Akka serializer for frames. Writes the protocol version, the host connection number, then the fields in order.
 *
 * <p>The first two values and the handshake frames have the same layout in every version, and later versions may only
 * append to them. This lets a host report a version mismatch to any peer. Deserialization never throws: malformed input
 * yields {@link Frame.Unreadable}.
 */
final class FrameSerializer extends SerializerWithStringManifest implements ByteBufferSerializer {
    private static final int IDENTIFIER = 0x52_50_4F; // "RPO"; Akka reserves 0 to 40
    private static final int INITIAL_BUFFER_BYTES = 512;
    private static final long UTF8_BYTES_PER_CHAR = 3;

    /** The most that an envelope's two numbers and five lengths take as varints. */
    private static final int ENVELOPE_NUMBERS_BYTES = 2 * 10 + 5 * 5;

    // The manifests of the frame types.
    private static final String ENVELOPE = "M";
    private static final String BATCH = "B";
    private static final String FRAGMENT = "F";
    private static final String HEARTBEAT = "P";
    private static final String RESET = "R";
    private static final String HELLO = "H";
    private static final String WELCOME = "W";
    private static final String GOODBYE = "G";

    private final ExtendedActorSystem system;

    FrameSerializer(ExtendedActorSystem system) {
        this.system = system;
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object frame) {
        return switch (frame) {
            case Frame.Envelope _ -> ENVELOPE;
            case Frame.Batch _ -> BATCH;
            case Frame.Fragment _ -> FRAGMENT;
            case Frame.Heartbeat _ -> HEARTBEAT;
            case Frame.Reset _ -> RESET;
            case Frame.Hello _ -> HELLO;
            case Frame.Welcome _ -> WELCOME;
            case Frame.Goodbye _ -> GOODBYE;
            default -> throw new IllegalArgumentException("frame type cannot be serialized: " + frame);
        };
    }

    @Override
    public byte[] toBinary(Object frame) {
        var message = frame instanceof Frame.Fragment fragment ? fragment.piece() : frame;
        int capacity = INITIAL_BUFFER_BYTES
                + (message instanceof Frame.Envelope envelope ? envelope.body().size() : 0);
        while (true) {
            var buffer = ByteBuffer.allocate(capacity);
            try {
                toBinary(frame, buffer);
                return Arrays.copyOf(buffer.array(), buffer.position());
            } catch (BufferOverflowException tooSmall) {
                capacity *= 2;
            }
        }
    }

    @Override
    public void toBinary(Object object, ByteBuffer out) {
        var frame = (Frame) object;
        out.put((byte) Frame.VERSION);
        Varint.put(out, frame.connectionId());
        switch (frame) {
            case Frame.Envelope envelope -> putEnvelope(out, envelope);
            case Frame.Batch batch -> {
                Varint.put(out, batch.envelopes().size());
                batch.envelopes().forEach(envelope -> putEnvelope(out, envelope));
            }
            case Frame.Fragment fragment -> {
                Varint.put(out, fragment.message());
                Varint.put(out, fragment.offset());
                Varint.put(out, fragment.total());
                putEnvelope(out, fragment.piece());
            }
            case Frame.Heartbeat heartbeat -> {
                Varint.put(out, heartbeat.sent());
                Varint.put(out, heartbeat.received());
                out.putLong(heartbeat.clockMillis());
            }
            case Frame.Reset reset -> {
                Varint.put(out, reset.connection());
                putText(out, reset.from().value());
                putText(out, reset.to().value());
                putText(out, reset.channel());
                putText(out, reset.reason());
            }
            case Frame.Hello hello -> putHandshake(out, hello.version(), hello.number(), hello.service());
            case Frame.Welcome welcome -> putHandshake(out, welcome.version(), welcome.number(), welcome.service());
            case Frame.Goodbye goodbye -> putText(out, goodbye.reason());
            default -> throw new IllegalArgumentException("frame type cannot be serialized: " + frame);
        }
    }

    private static void putEnvelope(ByteBuffer out, Frame.Envelope envelope) {
        Varint.put(out, envelope.connection());
        Varint.put(out, envelope.sequence());
        putText(out, envelope.from().value());
        putText(out, envelope.to().value());
        putText(out, envelope.channel());
        putText(out, envelope.kind());
        Varint.put(out, envelope.body());
    }

    /** Returns an upper bound of the bytes that an envelope adds to a frame. */
    static long maxSizeOf(Frame.Envelope envelope) {
        int characters = envelope.from().value().length()
                + envelope.to().value().length()
                + envelope.channel().length()
                + envelope.kind().length();
        return ENVELOPE_NUMBERS_BYTES
                + UTF8_BYTES_PER_CHAR * characters
                + envelope.body().size();
    }

    private static Frame.Batch getBatch(long connectionId, ByteBuffer in) throws MalformedException {
        var envelopes = new ArrayList<Frame.Envelope>();
        for (long left = Varint.get(in); left != 0; left--) {
            envelopes.add(getEnvelope(connectionId, in));
        }
        return new Frame.Batch(connectionId, envelopes);
    }

    private static Frame.Envelope getEnvelope(long connectionId, ByteBuffer in) throws MalformedException {
        return new Frame.Envelope(
                connectionId,
                Varint.get(in),
                Varint.get(in),
                new NodeId(getText(in)),
                new NodeId(getText(in)),
                getText(in),
                getText(in),
                Varint.getBytes(in));
    }

    private void putHandshake(ByteBuffer out, int version, long number, ActorRef<Frame> service) {
        Varint.put(out, version);
        Varint.put(out, number);
        putText(out, resolver().toSerializationFormat(service));
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
        return fromBinary(ByteBuffer.wrap(bytes), manifest);
    }

    @Override
    public Object fromBinary(ByteBuffer in, String manifest) {
        long connectionId = Frame.NO_CONNECTION_ID;
        try {
            int version = in.get();
            connectionId = Varint.get(in);
            if (version != Frame.VERSION && !isVersionIndependent(manifest)) {
                return new Frame.Unreadable(
                        connectionId, "a frame has version " + version + ", expected " + Frame.VERSION);
            }
            return read(connectionId, in, manifest);
        } catch (BufferUnderflowException tooShort) {
            return new Frame.Unreadable(connectionId, "frame '" + manifest + "' is truncated");
        } catch (MalformedException | IllegalArgumentException e) {
            return new Frame.Unreadable(connectionId, "frame '" + manifest + "' is malformed: " + e.getMessage());
        }
    }

    private static boolean isVersionIndependent(String manifest) {
        return manifest.equals(HELLO) || manifest.equals(WELCOME) || manifest.equals(GOODBYE);
    }

    private Frame read(long connectionId, ByteBuffer in, String manifest) throws MalformedException {
        return switch (manifest) {
            case ENVELOPE -> getEnvelope(connectionId, in);
            case BATCH -> getBatch(connectionId, in);
            case FRAGMENT ->
                new Frame.Fragment(Varint.get(in), Varint.get(in), Varint.get(in), getEnvelope(connectionId, in));
            case HEARTBEAT -> new Frame.Heartbeat(connectionId, Varint.get(in), Varint.get(in), in.getLong());
            case RESET ->
                new Frame.Reset(
                        connectionId,
                        Varint.get(in),
                        new NodeId(getText(in)),
                        new NodeId(getText(in)),
                        getText(in),
                        getText(in));
            case HELLO -> new Frame.Hello((int) Varint.get(in), Varint.get(in), resolveService(getText(in)));
            case WELCOME ->
                new Frame.Welcome(connectionId, (int) Varint.get(in), Varint.get(in), resolveService(getText(in)));
            case GOODBYE -> new Frame.Goodbye(connectionId, getText(in));
            default -> new Frame.Unreadable(connectionId, "unknown frame type '" + manifest + "'");
        };
    }

    private ActorRef<Frame> resolveService(String path) {
        var protocol = system.provider().getDefaultAddress().protocol();
        if (!path.startsWith(protocol + "://")) {
            throw new IllegalArgumentException("'" + path + "' is not an actor path");
        }
        ActorRef<Frame> service = resolver().resolveActorRef(path);
        if (service.path().address().hasLocalScope()) {
            throw new IllegalArgumentException("'" + path + "' is not an actor on another host");
        }
        return service;
    }

    private ActorRefResolver resolver() {
        return ActorRefResolver.get(Adapter.toTyped(system));
    }

    private static void putText(ByteBuffer out, String text) {
        Varint.put(out, Bytes.utf8(text));
    }

    private static String getText(ByteBuffer in) throws MalformedException {
        return Varint.getBytes(in).toUtf8();
    }
}
