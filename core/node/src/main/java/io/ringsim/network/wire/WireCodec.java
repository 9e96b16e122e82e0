package io.ringsim.network.wire;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serializes values to CBOR and back. Thread-safe.
 *
 * <p>Class and field names are not written:
 * <ul>
 *   <li>A <em>record</em> is written as an array of its components. A reader skips the components after those that it
 *       knows. If the array is shorter, the reader calls the constructor that takes only those components, which supplies the
 *       defaults. A record can therefore gain components at its end, if it keeps its previous constructor.
 *   <li>A <em>value class</em> is a final class with one constructor whose parameter names match its fields. It is
 *       written like a record. To gain a field, it must become a record.
 *   <li>A value whose declared type is <em>sealed</em> is written as an array of its subtype's simple name and its
 *       content.
 *   <li>Tokens, table ids and bytes have compact custom formats, a partition is written as its content, and an {@code Optional} is
 *       an array of at most one element. Other JDK types (numbers, strings, enums, lists, maps, arrays) use Jackson's
 *       default format.
 *   <li>Null values are not allowed.
 * </ul>
 *
 * <p>This package uses only the API of Jackson 2.11, the version that Akka 2.6 brings into an application. It therefore
 * enforces its limits itself: {@code StreamReadConstraints} exists since Jackson 2.15.
 */
public final class WireCodec {
    /** Shared by all codecs, because a mapper builds the serializers of each type by reflection. */
    private static final ObjectMapper MAPPER = CBORMapper.builder()
            .addModule(new ValueModule())
            .enable(MapperFeature.USE_STATIC_TYPING)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    private static final Map<Class<?>, ObjectWriter> WRITERS = new ConcurrentHashMap<>();
    private static final Map<Class<?>, ObjectReader> READERS = new ConcurrentHashMap<>();

    private final int valueBytesMax;

    /**
     * Creates a codec.
     *
     * @param valueBytesMax the size, in bytes, of the largest value that {@link #read} accepts
     */
    public WireCodec(int valueBytesMax) {
        this.valueBytesMax = valueBytesMax;
    }

    /**
     * Serializes a value. Deserialize the result with the value's runtime class.
     *
     * @throws IllegalArgumentException if the value or a nested value is not serializable; the message names it
     */
    public byte[] write(Object value) {
        try {
            return writerFor(value).writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw unwritable(value, e);
        }
    }

    static void writeTo(ByteArrayOutputStream out, Object value) {
        try {
            writerFor(value).writeValue(out, value);
        } catch (JsonProcessingException e) {
            throw unwritable(value, e);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static ObjectWriter writerFor(Object value) {
        return WRITERS.computeIfAbsent(value.getClass(), type -> MAPPER.writerFor(type));
    }

    private static IllegalArgumentException unwritable(Object value, JsonProcessingException cause) {
        return new IllegalArgumentException(
                value.getClass().getName() + " cannot be written: " + cause.getOriginalMessage(), cause);
    }

    /**
     * Deserializes a value.
     *
     * @throws UnreadableException if the bytes do not encode the given type, or its constructor rejects the fields
     */
    public <T> T read(Class<T> type, byte[] bytes) throws UnreadableException {
        if (bytes.length > valueBytesMax) {
            throw new UnreadableException(type.getSimpleName() + " is unreadable: it has " + bytes.length
                    + " bytes, and the limit is " + valueBytesMax);
        }
        T value;
        try {
            value = READERS.computeIfAbsent(type, valueType -> MAPPER.readerFor(valueType))
                    .readValue(bytes);
        } catch (JsonProcessingException e) {
            throw new UnreadableException(type.getSimpleName() + " is unreadable: " + e.getOriginalMessage(), e);
        } catch (IOException | RuntimeException e) {
            // The input is untrusted, so any parser exception means bad input rather than a bug.
            throw new UnreadableException(type.getSimpleName() + " is unreadable: " + e, e);
        }
        if (value == null) {
            throw new UnreadableException(type.getSimpleName() + " is unreadable: it is null");
        }
        return value;
    }
}
