package io.ringsim.network.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import java.io.IOException;

/** Serializes a value of a sealed type as an array of its subtype name and its content. */
final class SealedSerializer extends JsonSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
        var kind = value.getClass();
        out.writeStartArray(value, 2);
        out.writeString(kind.getSimpleName());
        provider.findValueSerializer(kind).serialize(value, out, provider);
        out.writeEndArray();
    }
}
