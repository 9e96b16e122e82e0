package io.ringsim.network.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.ResolvableSerializer;
import io.ringsim.schema.Definition;
import io.ringsim.schema.Schema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A writer for successive values that contain almost the same schema. It returns the same bytes as {@link
 * WireCodec#write}, but encodes a {@link Schema.Entry} only if it differs from the previous entry of that name.
 * Thread-safe.
 */
public final class SchemaCachingWriter {
    private final Map<Definition.Name, Encoded> encodedEntries = new ConcurrentHashMap<>();
    private final AtomicLong encodings = new AtomicLong();

    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    private record Encoded(Schema.Entry entry, byte[] bytes) {}

    /**
     * Serializes a value.
     *
     * @throws IllegalArgumentException if the value or a nested value is not serializable
     */
    public byte[] write(Object value) {
        var output = new Output();
        WireCodec.writeTo(output, value);
        return output.toByteArray();
    }

    /** Returns how often an entry has been encoded. */
    long encodings() {
        return encodings.get();
    }

    private final class Output extends ByteArrayOutputStream {
        void writeEntry(Schema.Entry entry, ShapeSerializer fields, JsonGenerator out, SerializerProvider provider)
                throws IOException {
            out.flush();
            int start = count;
            var encoded = encodedEntries.get(entry.name());
            if (encoded != null && encoded.entry().equals(entry)) {
                // The generator counts the elements of an array, so it gets a placeholder, which is then overwritten.
                out.writeNull();
                out.flush();
                count = start;
                writeBytes(encoded.bytes());
            } else {
                encodings.incrementAndGet();
                fields.serialize(entry, out, provider);
                out.flush();
                encodedEntries.put(entry.name(), new Encoded(entry, Arrays.copyOfRange(buf, start, count)));
            }
        }
    }

    /** Serializes a schema entry like any other record, through the cache if the output has one. */
    static final class EntrySerializer extends JsonSerializer<Schema.Entry> implements ResolvableSerializer {
        private final ShapeSerializer fields;

        EntrySerializer(ShapeSerializer fields) {
            this.fields = fields;
        }

        @Override
        public void resolve(SerializerProvider provider) throws JsonMappingException {
            fields.resolve(provider);
        }

        @Override
        public void serialize(Schema.Entry entry, JsonGenerator out, SerializerProvider provider) throws IOException {
            if (out.getOutputTarget() instanceof Output output) {
                output.writeEntry(entry, fields, out, provider);
            } else {
                fields.serialize(entry, out, provider);
            }
        }
    }
}
