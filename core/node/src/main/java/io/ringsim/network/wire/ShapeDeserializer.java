package io.ringsim.network.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.ResolvableDeserializer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Deserializes a record or value class from an array of its fields, in order. Skips the fields that a later release has
 * appended. If an earlier release wrote fewer fields, calls the constructor that takes only those.
 */
final class ShapeDeserializer extends JsonDeserializer<Object> implements ResolvableDeserializer {
    private static final int NESTING_MAX = 64;

    private final JavaType type;
    private final RecordShape shape;
    private final List<JsonDeserializer<Object>> deserializers = new ArrayList<>();

    ShapeDeserializer(JavaType type, RecordShape shape) {
        this.type = type;
        this.shape = shape;
    }

    @Override
    public boolean isCachable() {
        return true;
    }

    @Override
    public void resolve(DeserializationContext context) throws JsonMappingException {
        for (var partType : shape.partTypes(type, context.getTypeFactory())) {
            deserializers.add(context.findContextualValueDeserializer(partType, null));
        }
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
        checkNesting(in);
        if (!in.isExpectedStartArrayToken()) {
            throw JsonMappingException.from(in, typeName() + " is not an array of fields");
        }
        var values = new Object[shape.parts().size()];
        for (int i = 0; i < values.length; i++) {
            if (in.nextToken() == JsonToken.END_ARRAY) {
                var earlier = shape.findEarlierVersion(i);
                if (earlier.isEmpty()) {
                    throw missingFieldError(i, in);
                }
                return newInstance(earlier.get(), Arrays.copyOf(values, i), in);
            }
            values[i] = readField(i, in, context);
        }
        skipAddedFields(in);
        return newInstance(shape, values, in);
    }

    /** Skips to the end of the current array. Unlike {@code skipChildren}, limits the memory that nested input takes. */
    static void skipAddedFields(JsonParser in) throws IOException {
        int depth = 1;
        while (depth > 0) {
            var token = in.nextToken();
            if (token == null) {
                throw JsonMappingException.from(in, "the input ends within a record");
            } else if (token.isStructEnd()) {
                depth--;
            } else if (token.isStructStart()) {
                depth++;
            }
            if (depth > NESTING_MAX) {
                throw JsonMappingException.from(
                        in, "an unknown field is nested more than " + NESTING_MAX + " levels deep");
            }
        }
    }

    /**
     * Rejects deeply nested input, which could overflow the stack. Checking only records is enough, because every
     * recursive type contains one.
     */
    private void checkNesting(JsonParser in) throws JsonMappingException {
        int depth = 0;
        for (var level = in.getParsingContext(); !level.inRoot(); level = level.getParent()) {
            depth++;
        }
        if (depth > NESTING_MAX) {
            throw JsonMappingException.from(in, typeName() + " is nested more than " + NESTING_MAX + " levels deep");
        }
    }

    private Object readField(int index, JsonParser in, DeserializationContext context) throws IOException {
        var token = in.currentToken();
        boolean isMissing = token == null || token == JsonToken.VALUE_NULL;
        var value = isMissing ? null : deserializers.get(index).deserialize(in, context);
        if (value == null) {
            throw missingFieldError(index, in);
        }
        return value;
    }

    private JsonMappingException missingFieldError(int index, JsonParser in) {
        return JsonMappingException.from(
                in,
                typeName() + " is missing the field " + shape.parts().get(index).getName());
    }

    private Object newInstance(RecordShape writtenShape, Object[] values, JsonParser in) throws IOException {
        try {
            return writtenShape.newInstance(values);
        } catch (UnreadableException e) {
            throw JsonMappingException.from(in, typeName() + ": " + e.getMessage(), e);
        }
    }

    private String typeName() {
        return type.getRawClass().getSimpleName();
    }
}
