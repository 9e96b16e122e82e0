package io.ringsim.network.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Deserializes a value of a sealed type from an array of its subtype name and its content. */
final class SealedDeserializer extends JsonDeserializer<Object> {
    private final Class<?> family;
    private final Map<String, LazyDeserializer> byName = new TreeMap<>();

    SealedDeserializer(Class<?> family) {
        this.family = family;
        Kinds.of(family).types().forEach(kind -> byName.put(kind.getSimpleName(), new LazyDeserializer(kind)));
    }

    @Override
    public boolean isCachable() {
        return true;
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
        if (!in.isExpectedStartArrayToken() || in.nextToken() != JsonToken.VALUE_STRING) {
            throw JsonMappingException.from(
                    in, family.getSimpleName() + " is not an array that starts with a subtype name");
        }
        var name = in.getText();
        var kind = byName.get(name);
        if (kind == null) {
            throw JsonMappingException.from(
                    in, family.getSimpleName() + " has no subtype '" + name + "' in this version");
        }
        in.nextToken();
        var value = kind.deserialize(in, context);
        if (value == null || in.nextToken() != JsonToken.END_ARRAY) {
            throw JsonMappingException.from(in, name + " is null or has trailing data");
        }
        return value;
    }
}
