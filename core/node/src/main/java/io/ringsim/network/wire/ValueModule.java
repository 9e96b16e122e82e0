package io.ringsim.network.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.ser.Serializers;
import io.ringsim.data.Bytes;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import io.ringsim.ring.Token;
import io.ringsim.schema.Schema;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The Jackson module that selects the serializer and deserializer for each type. See {@link WireCodec}. */
final class ValueModule extends Module {
    @Override
    public String getModuleName() {
        return "ringsim-values";
    }

    @Override
    public Version version() {
        return Version.unknownVersion();
    }

    @Override
    public void setupModule(SetupContext context) {
        context.addSerializers(new Writing());
        context.addDeserializers(new Reading());
    }

    /** Selects the serializer of a type. Null leaves the type to Jackson. */
    private static final class Writing extends Serializers.Base {
        @Override
        public @Nullable JsonSerializer<?> findSerializer(
                SerializationConfig config, JavaType type, BeanDescription bean) {
            var rawClass = type.getRawClass();
            if (Token.class.isAssignableFrom(rawClass)) {
                return new TokenSerializer();
            }
            if (rawClass == Bytes.class) {
                return new BytesSerializer();
            }
            if (rawClass == Partition.class) {
                return new PartitionForm.Serializer();
            }
            if (rawClass == TableId.class) {
                return new TableIdForm.Serializer();
            }
            if (rawClass == Duration.class) {
                return new DurationSerializer();
            }
            if (rawClass == Optional.class) {
                return new OptionalSerializer(type.containedTypeOrUnknown(0));
            }
            if (rawClass == Schema.Entry.class) {
                return new SchemaCachingWriter.EntrySerializer(
                        new ShapeSerializer(type, RecordShape.of(rawClass).orElseThrow()));
            }
            if (rawClass.isSealed() && !rawClass.isEnum()) {
                return new SealedSerializer();
            }
            return RecordShape.of(rawClass)
                    .map(shape -> new ShapeSerializer(type, shape))
                    .orElse(null);
        }
    }

    /** Selects the deserializer of a type. Null leaves the type to Jackson. */
    private static final class Reading extends Deserializers.Base {
        @Override
        public @Nullable JsonDeserializer<?> findBeanDeserializer(
                JavaType type, DeserializationConfig config, BeanDescription bean) {
            var rawClass = type.getRawClass();
            if (Token.class.isAssignableFrom(rawClass)) {
                return new TokenDeserializer();
            }
            if (rawClass == Bytes.class) {
                return new BytesDeserializer();
            }
            if (rawClass == Partition.class) {
                return new PartitionForm.Deserializer();
            }
            if (rawClass == TableId.class) {
                return new TableIdForm.Deserializer();
            }
            if (rawClass == Duration.class) {
                return new DurationDeserializer();
            }
            if (rawClass == Optional.class) {
                return new OptionalDeserializer(type.containedTypeOrUnknown(0));
            }
            if (rawClass.isSealed()) {
                return new SealedDeserializer(rawClass);
            }
            return RecordShape.of(rawClass)
                    .map(shape -> new ShapeDeserializer(type, shape))
                    .orElse(null);
        }

        @Override
        public JsonDeserializer<?> findEnumDeserializer(
                Class<?> type, DeserializationConfig config, BeanDescription bean) {
            return new ConstantDeserializer(type);
        }

        @Override
        public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
            return false;
        }
    }

    /**
     * Reads an enum constant by name. Jackson's own deserializer fails if jackson-databind is newer than jackson-annotations, as in
     * an application that declares the Cassandra driver before akka-serialization-jackson.
     */
    private static final class ConstantDeserializer extends JsonDeserializer<Object> {
        private final Class<?> type;
        private final Map<String, Object> byName = new TreeMap<>();

        ConstantDeserializer(Class<?> type) {
            this.type = type;
            for (var constant : type.getEnumConstants()) {
                byName.put(((Enum<?>) constant).name(), constant);
            }
        }

        @Override
        public boolean isCachable() {
            return true;
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            var constant = in.currentToken() == JsonToken.VALUE_STRING ? byName.get(in.getText()) : null;
            if (constant == null) {
                throw JsonMappingException.from(in, type.getSimpleName() + " has no constant '" + in.getText() + "'");
            }
            return constant;
        }
    }

    /** Writes a duration as nanoseconds. */
    private static final class DurationSerializer extends JsonSerializer<Duration> {
        @Override
        public void serialize(Duration duration, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeNumber(duration.toNanos());
        }
    }

    private static final class DurationDeserializer extends JsonDeserializer<Duration> {
        @Override
        public Duration deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return Duration.ofNanos(in.getLongValue());
        }
    }

    private static final class BytesSerializer extends JsonSerializer<Bytes> {
        @Override
        public void serialize(Bytes bytes, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeBinary(bytes.toArray());
        }
    }

    private static final class BytesDeserializer extends JsonDeserializer<Bytes> {
        @Override
        public boolean isCachable() {
            return true;
        }

        @Override
        public Bytes deserialize(JsonParser in, DeserializationContext context) throws IOException {
            if (in.currentToken() != JsonToken.VALUE_EMBEDDED_OBJECT) {
                throw JsonMappingException.from(in, "expected a byte string");
            }
            return Bytes.wrap(in.getBinaryValue());
        }
    }

    /** Writes an optional as an array of at most one element. */
    private static final class OptionalSerializer extends JsonSerializer<Optional<?>> {
        private final JavaType contentType;

        OptionalSerializer(JavaType contentType) {
            this.contentType = contentType;
        }

        @Override
        public void serialize(Optional<?> optional, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeStartArray(optional, optional.isPresent() ? 1 : 0);
            if (optional.isPresent()) {
                provider.findValueSerializer(contentType).serialize(optional.get(), out, provider);
            }
            out.writeEndArray();
        }
    }

    private static final class OptionalDeserializer extends JsonDeserializer<Optional<?>> {
        private final LazyDeserializer content;

        OptionalDeserializer(JavaType contentType) {
            this.content = new LazyDeserializer(contentType);
        }

        @Override
        public boolean isCachable() {
            return true;
        }

        @Override
        public Optional<?> deserialize(JsonParser in, DeserializationContext context) throws IOException {
            if (!in.isExpectedStartArrayToken()) {
                throw JsonMappingException.from(in, "an optional value is not an array");
            }
            if (in.nextToken() == JsonToken.END_ARRAY) {
                return Optional.empty();
            }
            var value = content.deserialize(in, context);
            if (in.nextToken() != JsonToken.END_ARRAY) {
                throw JsonMappingException.from(in, "an optional value has more than one element");
            }
            return Optional.of(value);
        }
    }
}
