package io.ringsim.network.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.ResolvableSerializer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Serializes a record or value class as an array of its fields, in order. */
final class ShapeSerializer extends JsonSerializer<Object> implements ResolvableSerializer {
    private final JavaType type;
    private final RecordShape shape;
    private final List<JsonSerializer<Object>> serializers = new ArrayList<>();

    ShapeSerializer(JavaType type, RecordShape shape) {
        this.type = type;
        this.shape = shape;
    }

    @Override
    public void resolve(SerializerProvider provider) throws JsonMappingException {
        for (var partType : shape.partTypes(type, provider.getTypeFactory())) {
            serializers.add(provider.findValueSerializer(partType, null));
        }
    }

    @Override
    public void serialize(Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
        int count = shape.parts().size();

        out.writeStartArray(value, count);
        for (int i = 0; i < count; i++) {
            writeField(value, i, out, provider);
        }
        out.writeEndArray();
    }

    private void writeField(Object value, int index, JsonGenerator out, SerializerProvider provider)
            throws IOException {
        var part = shape.part(value, index);
        if (part == null) {
            provider.reportMappingProblem(
                    "%s of %s is null", shape.parts().get(index).getName(), value);
        }
        serializers.get(index).serialize(part, out, provider);
    }
}
