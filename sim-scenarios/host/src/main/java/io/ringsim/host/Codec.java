package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializers;
import io.ringsim.cql.type.CqlValue;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Converts the keys or the values of a {@link Table} to bytes and back. Equal keys must have equal bytes, on all members
 * and in all versions of the application. Immutable and thread-safe.
 *
 * <p>Every codec fits a {@code blob} column. A request fails as {@code INVALID} if a codec does not fit its column. With
 * {@link #bytes} and {@link #of}, the bytes must be a valid value of the column's type.
 */
public final class Codec<T> {
    /** A value of {@link #serialized} starts with the serializer's id and the manifest's length. The manifest and the payload follow. */
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private final BiFunction<ActorSystem<?>, T, byte[]> encoder;
    private final BiFunction<ActorSystem<?>, byte[], T> decoder;

    private final List<SimpleType> columnTypes;

    private Codec(
            BiFunction<ActorSystem<?>, T, byte[]> encoder,
            BiFunction<ActorSystem<?>, byte[], T> decoder,
            SimpleType... columnTypes) {
        this.columnTypes = List.of(columnTypes);
        this.encoder = encoder;
        this.decoder = decoder;
    }

    /**
     * Returns a custom codec. The functions must be thread-safe. If one throws, the request fails with that exception.
     *
     * @param encoder converts an object to bytes
     * @param decoder converts those bytes back
     */
    public static <T> Codec<T> of(Function<T, byte[]> encoder, Function<byte[], T> decoder) {
        return new Codec<>((system, value) -> encoder.apply(value), (system, bytes) -> decoder.apply(bytes));
    }

    /** {@return the codec for strings in UTF-8, which is also the format of CQL's {@code text}} */
    public static Codec<String> utf8() {
        return new Codec<>(
                (system, text) -> text.getBytes(StandardCharsets.UTF_8),
                (system, bytes) -> new String(bytes, StandardCharsets.UTF_8),
                SimpleType.TEXT,
                SimpleType.ASCII,
                SimpleType.BLOB);
    }

    /** {@return the codec for longs in 8 big-endian bytes, which is also the format of CQL's {@code bigint}} */
    public static Codec<Long> longs() {
        return new Codec<>(
                (system, number) -> Bytes.ofLong(number).toArray(),
                (system, bytes) -> decodeLong(bytes),
                SimpleType.BIGINT,
                SimpleType.COUNTER,
                SimpleType.TIMESTAMP,
                SimpleType.TIME,
                SimpleType.BLOB);
    }

    private static long decodeLong(byte[] bytes) {
        if (bytes.length != Long.BYTES) {
            throw new RingException(
                    RingException.Kind.INVALID, "a long has 8 bytes, but the stored value has " + bytes.length);
        }
        return Bytes.wrap(bytes).longAt(0);
    }

    /** {@return the codec that stores byte arrays as they are} */
    public static Codec<byte[]> bytes() {
        return of(bytes -> bytes, bytes -> bytes);
    }

    /**
     * Returns a codec that uses the serializer which {@code akka.actor.serialization-bindings} binds to the class of each
     * object. As in Akka Persistence, the serializer's id and manifest are stored too, so subtypes and migrations work. A
     * request fails as {@code INVALID} if there is no binding. Use it for values: a migration would change the bytes of a key.
     *
     * @param type the class, or a supertype of the classes, of the objects
     */
    public static <T> Codec<T> serialized(Class<T> type) {
        return new Codec<>(Codec::serialize, (system, bytes) -> type.cast(deserialize(system, bytes)), SimpleType.BLOB);
    }

    static byte[] serialize(ActorSystem<?> system, Object value) {
        var serialization = SerializationExtension.get(system);
        var serialized = serialization.serialize(value);
        if (serialized.isFailure()) {
            throw new RingException(
                    RingException.Kind.INVALID,
                    "cannot serialize " + value.getClass().getName()
                            + "; check its entry in akka.actor.serialization-bindings: "
                            + serialized.failed().get().getMessage());
        }
        var serializer = serialization.findSerializerFor(value);
        var manifest = Serializers.manifestFor(serializer, value).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HEADER_BYTES + manifest.length + serialized.get().length)
                .putInt(serializer.identifier())
                .putInt(manifest.length)
                .put(manifest)
                .put(serialized.get())
                .array();
    }

    static Object deserialize(ActorSystem<?> system, byte[] bytes) {
        var stored = Bytes.wrap(bytes);
        int manifestLength = bytes.length < HEADER_BYTES ? -1 : stored.intAt(Integer.BYTES);
        if (manifestLength < 0 || manifestLength > bytes.length - HEADER_BYTES) {
            throw new RingException(
                    RingException.Kind.INVALID,
                    "the stored value was not written by Codec.serialized; use the codec that wrote it");
        }
        return SerializationExtension.get(system)
                .deserialize(
                        Arrays.copyOfRange(bytes, HEADER_BYTES + manifestLength, bytes.length),
                        stored.intAt(0),
                        stored.slice(HEADER_BYTES, manifestLength).toUtf8())
                .get();
    }

    /** Returns the types of the columns that this codec fits, or an empty list if it fits all. */
    List<SimpleType> columnTypes() {
        return columnTypes;
    }

    CqlValue encode(ActorSystem<?> system, T value) {
        return CqlValue.of(Objects.requireNonNull(
                encoder.apply(system, Objects.requireNonNull(value, "keys and values must not be null")),
                "the codec returned null"));
    }

    Optional<T> decode(ActorSystem<?> system, CqlValue cell) {
        return cell instanceof CqlValue.Scalar scalar
                ? Optional.of(decoder.apply(system, scalar.bytes().toArray()))
                : Optional.empty();
    }

    /** Decodes a value that may later be passed to {@link Table#replace}, and records its bytes if its type may lack {@code equals}. */
    Optional<T> decodeValue(ActorSystem<?> system, CqlValue cell) {
        var decoded = decode(system, cell);
        decoded.filter(value -> !isPlain(value))
                .ifPresent(value -> DecodedValues.add(
                        value, ((CqlValue.Scalar) cell).bytes().toArray()));
        return decoded;
    }

    private static boolean isPlain(Object value) {
        return value instanceof String || value instanceof Long || value instanceof byte[];
    }

    /**
     * Returns whether a stored cell holds the expected value, although its bytes differ from the encoding of that value.
     * The application's {@code equals} never decides, because it may compare nothing but an id.
     */
    boolean isSameValue(ActorSystem<?> system, CqlValue.Scalar stored, T expected, CqlValue encodedExpected) {
        T current = decode(system, stored).orElseThrow();
        T wanted = decode(system, encodedExpected).orElseThrow(); // a copy that the caller cannot have modified
        var currentNow = encode(system, current);
        var wantedNow = encode(system, wanted);
        if (currentNow.equals(encodedExpected) || currentNow.equals(wantedNow)) {
            return true;
        }
        boolean variesPerCall =
                !currentNow.equals(encode(system, decode(system, stored).orElseThrow()));
        boolean isRepeatable = !variesPerCall && wantedNow.equals(encodedExpected);
        return (isPlain(current) && Objects.deepEquals(current, wanted))
                || (!isRepeatable
                        && DecodedValues.wasDecodedFrom(expected, stored.bytes().toArray()));
    }
}
