package io.ringsim.report;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.PackageVersion;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.introspect.VisibilityChecker;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.KeyspaceSpec.Replication;
import io.ringsim.verdict.CheckResult;
import java.io.IOException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Binds records to the JSON of all commands and run folders. Thread-safe.
 *
 * <p>A record is an object with its components in declaration order. An empty {@code Optional} is omitted. Durations
 * (ISO-8601), node names, fault targets and tokens are strings, enum constants are lower-case strings, and a token range is the array
 * {@code [left, right]}.
 *
 * <p>Writing must work with Jackson 2.11, because JUnit tests write reports with the Jackson of their Akka application.
 * Reading may use newer features, because only the commands read run folders, and they bundle their own Jackson.
 *
 * <p>Loading this class loads jackson-databind, so code that prints only text should not call it.
 */
public final class Json {
    private static final String RESTORE_ADVICE = "restore the file, or run the scenario again";

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .addModules(new Jdk8Module(), scalarModule())
            .annotationIntrospector(supportsRecords() ? new JacksonAnnotationIntrospector() : new RecordFields())
            .defaultPropertyInclusion(JsonInclude.Value.construct(Include.NON_ABSENT, Include.ALWAYS))
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS, MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    static {
        MAPPER.configOverride(TokenRange.class).setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.ARRAY));
    }

    private static final ObjectWriter INDENTED = MAPPER.writer(new Indented());

    private Json() {}

    /** Returns the value as indented JSON that ends with a line feed. */
    public static String pretty(Object value) {
        return write(INDENTED, value) + "\n";
    }

    /** Returns the value as one line of JSON, without a line feed. */
    public static String compact(Object value) {
        return write(MAPPER.writer(), value);
    }

    static ObjectNode toTree(Record value) {
        return MAPPER.valueToTree(value);
    }

    /** Reads a file that {@link #pretty} wrote. Throws {@link RunFolderException} if the file is damaged. */
    public static <T> T read(Source file, Class<T> type) {
        return bind(file.name(), parse(file.name(), file.text()), type);
    }

    /**
     * Parses one JSON document of a run folder.
     *
     * @param place the file, or file and line, for error messages
     * @throws RunFolderException if the text is not exactly one JSON value
     */
    static JsonNode parse(String place, String text) {
        return Parser.parse(place, text);
    }

    /**
     * Binds a parsed document to a record. Every component except an {@code Optional} is required, and unknown fields are
     * ignored.
     *
     * @param place the file, or file and line, for error messages
     * @throws RunFolderException if a field is missing, null or of the wrong type; the message gives its path
     */
    static <T> T bind(String place, JsonNode document, Class<T> type) {
        if (!document.isObject()) {
            throw RunFolderException.badInput(place, "should be an object", RESTORE_ADVICE);
        }
        try {
            return MAPPER.treeToValue(document, type);
        } catch (JsonProcessingException mismatch) {
            throw bindingError(place, document, mismatch);
        }
    }

    /** Follows the path of a binding error through the document, to distinguish a missing field from a wrong one. */
    private static RunFolderException bindingError(String file, JsonNode document, JsonProcessingException error) {
        var place = new StringBuilder(file);
        JsonNode value = document;
        List<JsonMappingException.Reference> path =
                error instanceof JsonMappingException mapping ? mapping.getPath() : List.of();
        for (var step : path) {
            String field = step.getFieldName();
            value = field == null ? value.path(step.getIndex()) : value.path(field);
            if (field != null && value.isMissingNode()) {
                return RunFolderException.badInput(place.toString(), "has no \"" + field + "\"", RESTORE_ADVICE);
            }
            place.append(field == null ? "[" + step.getIndex() + "]" : ": " + field);
        }

        String problem = "has an invalid value";
        if (value.isNull()) {
            problem = "should not be null";
        } else if (error instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
            problem = "should be " + describe(mismatch.getTargetType());
        }
        return RunFolderException.badInput(place.toString(), problem, RESTORE_ADVICE);
    }

    private static String describe(Class<?> type) {
        if (type.isEnum()) {
            return "one of " + List.of(type.getEnumConstants());
        }
        if (type == NodeId.class) {
            return "a node name";
        }
        return switch (type.getName()) {
            case "java.lang.String" -> "a string";
            case "int", "long", "java.lang.Long" -> "an integer";
            case "double" -> "a number";
            case "boolean" -> "true or false";
            case "java.time.Duration" -> "an ISO-8601 duration";
            default -> Collection.class.isAssignableFrom(type) ? "an array" : "an object";
        };
    }

    private static String write(ObjectWriter writer, Object value) {
        try {
            return writer.writeValueAsString(value);
        } catch (JsonProcessingException unbindable) {
            throw new IllegalArgumentException(value.getClass().getName() + " cannot be written as JSON", unbindable);
        }
    }

    /** Returns whether the Jackson on the class path is 2.12 or newer. */
    private static boolean supportsRecords() {
        return PackageVersion.VERSION.getMinorVersion() >= 12;
    }

    private static SimpleModule scalarModule() {
        return new SimpleModule()
                .addSerializer(Duration.class, ToStringSerializer.instance)
                .addSerializer(NodeId.class, ToStringSerializer.instance)
                .addSerializer(FaultTarget.class, ToStringSerializer.instance)
                .addDeserializer(FaultTarget.class, new FromString<>(FaultTarget.class, FaultTarget::parse))
                .addSerializer(Replication.class, ToStringSerializer.instance)
                .addDeserializer(Replication.class, new FromString<>(Replication.class, Replication::parse))
                .addSerializer(Token.class, ToStringSerializer.instance)
                .addSerializer(Enum.class, new LowerCase())
                .addSerializer(CheckResult.Status.class, ToStringSerializer.instance)
                .addDeserializer(
                        CheckResult.Status.class, new FromString<>(CheckResult.Status.class, CheckResult.Status::parse))
                .addDeserializer(String.class, new FromString<>(String.class, text -> text))
                .addDeserializer(Duration.class, new FromString<>(Duration.class, Duration::parse))
                .addDeserializer(NodeId.class, new FromString<>(NodeId.class, NodeId::new));
    }

    /**
     * Parses JSON within size limits. This is a separate class so that writing JSON does not load
     * {@link StreamReadConstraints}, which older versions of Jackson lack.
     */
    private static final class Parser {
        /** Bounds the memory that a parsed file can use. Each JSON token takes up to 100 bytes of heap in the tree. */
        private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
                .maxNestingDepth(100)
                .maxTokenCount(Source.MAX_BYTES / 32)
                .build();

        private static final JsonFactory FACTORY =
                JsonFactory.builder().streamReadConstraints(LIMITS).build();
        private static final ObjectReader READER =
                MAPPER.readerFor(JsonNode.class).with(FACTORY);

        static JsonNode parse(String place, String text) {
            try {
                return READER.readValue(text);
            } catch (StreamConstraintsException tooLarge) {
                throw RunFolderException.badInput(
                        place,
                        "exceeds a limit for JSON: "
                                + tooLarge.getOriginalMessage().replaceFirst(", from `.*`", ""),
                        RESTORE_ADVICE,
                        tooLarge);
            } catch (JsonProcessingException malformed) {
                throw RunFolderException.badInput(
                        place, "invalid or truncated JSON", "run the scenario again", malformed);
            }
        }
    }

    /** Writes the fields of records, which Jackson supports only since 2.12. */
    private static final class RecordFields extends JacksonAnnotationIntrospector {
        @Override
        public VisibilityChecker<?> findAutoDetectVisibility(AnnotatedClass type, VisibilityChecker<?> defaults) {
            return type.getRawType().isRecord()
                    ? defaults.withFieldVisibility(JsonAutoDetect.Visibility.ANY)
                    : super.findAutoDetectVisibility(type, defaults);
        }
    }

    /** Indents by two spaces, with no space before a colon or inside empty brackets. */
    private static final class Indented extends DefaultPrettyPrinter {
        private static final DefaultIndenter INDENTER = new DefaultIndenter("  ", "\n");

        Indented() {
            indentArraysWith(INDENTER);
            indentObjectsWith(INDENTER);
        }

        @Override
        public Indented createInstance() {
            return new Indented();
        }

        @Override
        public void writeObjectFieldValueSeparator(JsonGenerator json) throws IOException {
            json.writeRaw(": ");
        }

        @Override
        public void writeEndObject(JsonGenerator json, int entries) throws IOException {
            writeEnd(json, entries, '}');
        }

        @Override
        public void writeEndArray(JsonGenerator json, int values) throws IOException {
            writeEnd(json, values, ']');
        }

        private void writeEnd(JsonGenerator json, int items, char bracket) throws IOException {
            _nesting--;
            if (items > 0) {
                INDENTER.writeIndentation(json, _nesting);
            }
            json.writeRaw(bracket);
        }
    }

    /** Replaces {@code WRITE_ENUMS_TO_LOWERCASE}, which depends on the default locale. */
    private static final class LowerCase extends JsonSerializer<Object> {
        @Override
        public void serialize(Object constant, JsonGenerator json, SerializerProvider provider) throws IOException {
            json.writeString(((Enum<?>) constant).name().toLowerCase(Locale.ROOT));
        }
    }

    /** Accepts strings only. Jackson's own deserializers also convert numbers and booleans to text. */
    private static final class FromString<T> extends JsonDeserializer<T> {
        private final Class<T> type;
        private final Function<String, T> parse;

        FromString(Class<T> type, Function<String, T> parse) {
            this.type = type;
            this.parse = parse;
        }

        @Override
        public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
            if (!json.hasToken(JsonToken.VALUE_STRING)) {
                throw MismatchedInputException.from(json, type, "not a string");
            }
            try {
                return parse.apply(json.getText());
            } catch (IllegalArgumentException | DateTimeParseException invalid) {
                var mismatch = MismatchedInputException.from(json, type, invalid.getMessage());
                mismatch.initCause(invalid);
                throw mismatch;
            }
        }
    }
}
