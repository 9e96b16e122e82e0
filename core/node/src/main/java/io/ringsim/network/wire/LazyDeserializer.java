package io.ringsim.network.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** The deserializer of a type, looked up at its first use, because each lookup inspects annotations. Thread-safe. */
final class LazyDeserializer {
    private final Type type;
    private volatile @Nullable JsonDeserializer<Object> cached;

    LazyDeserializer(Type type) {
        this.type = type;
    }

    Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
        var deserializer = cached;
        if (deserializer == null) {
            deserializer =
                    context.findRootValueDeserializer(context.getTypeFactory().constructType(type));
            cached = deserializer;
        }
        return deserializer.deserialize(in, context);
    }
}
