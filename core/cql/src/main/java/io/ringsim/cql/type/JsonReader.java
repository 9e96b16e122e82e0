package io.ringsim.cql.type;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.ringsim.cql.response.StatementBudget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Parses JSON into maps, lists, strings, booleans and numbers of the smallest sufficient class. Error messages name
 * these Java classes, as Cassandra's do. Only the API of jackson-core 2.11 is used, because Akka 2.6 depends on that
 * version.
 */
final class JsonReader {
    private static final int MAX_DEPTH = 500;
    /** Jackson 2.17 is the first version that reports the column at which an unexpected character starts. */
    private static final int START_COLUMN_MINOR_VERSION = 17;

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            // Keeps client-chosen names out of the shared symbol table.
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    /** Represents a JSON null inside an object or array. */
    enum Null {
        INSTANCE;

        @Override
        public String toString() {
            return "null";
        }
    }

    private JsonReader() {}

    /**
     * Returns the first value of the text, or empty if the value is null. Like Cassandra, ignores the rest of the text.
     *
     * @throws InvalidValueException if the text is not JSON, with Cassandra's message
     */
    static Optional<Object> read(String text) {
        StatementBudget.checkValueCount(StatementBudget.valueCount(text));
        try (var parser = JSON.createParser(text)) {
            try {
                if (parser.nextToken() == null) {
                    throw mismatch("No content to map due to end-of-input", text, /* column= */ 0);
                }
                return toOptional(readValue(parser, /* depth= */ 0));
            } catch (JsonProcessingException malformed) {
                throw new InvalidValueException(describe(malformed, parser, text), malformed);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    static Optional<Object> toOptional(Object value) {
        return value == Null.INSTANCE ? Optional.empty() : Optional.of(value);
    }

    private static Object readValue(JsonParser parser, int depth) throws IOException {
        var token = parser.currentToken();
        if (token.isStructStart() && depth == MAX_DEPTH) {
            throw new InvalidValueException("The JSON is nested more than " + MAX_DEPTH + " levels deep");
        }
        return switch (token) {
            case START_OBJECT -> {
                var map = new LinkedHashMap<String, Object>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    var name = parser.getText();
                    parser.nextToken();
                    map.put(name, readValue(parser, depth + 1));
                }
                yield map;
            }
            case START_ARRAY -> {
                var list = new ArrayList<Object>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    list.add(readValue(parser, depth + 1));
                }
                yield list;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> {
                ValueText.checkLength(parser.getText());
                yield parser.getNumberValue();
            }
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> Null.INSTANCE;
            default -> parser.getText();
        };
    }

    /** Returns the error that Cassandra gets from jackson-databind for JSON of the wrong shape. */
    static InvalidValueException mismatch(String problem, String text, int column) {
        return new InvalidValueException("com.fasterxml.jackson.databind.exc.MismatchedInputException: " + problem
                + formatLocation(text, /* line= */ 1, column));
    }

    /**
     * Formats a parse error like Cassandra. Cassandra's Jackson version reports the column after the offending input,
     * whereas newer versions report the column where it starts.
     */
    @SuppressWarnings("deprecation") // currentLocation() does not exist in Jackson 2.11
    private static String describe(JsonProcessingException error, JsonParser parser, String text) {
        var problem = error.getOriginalMessage()
                .replace(
                        "expected a value",
                        "expected a valid value (JSON String, Number, Array, Object or token 'null', 'true' or 'false')");
        var location = error.getLocation() == null || problem.startsWith("Unrecognized token")
                ? parser.getCurrentLocation()
                : error.getLocation();
        boolean reportsStartColumn =
                problem.startsWith("Unexpected c") && JSON.version().getMinorVersion() >= START_COLUMN_MINOR_VERSION;
        int shift = reportsStartColumn ? 1 : 0;
        return error.getClass().getName() + ": " + problem
                + formatLocation(text, location.getLineNr(), location.getColumnNr() + shift);
    }

    private static String formatLocation(String text, int line, int column) {
        return "\n at [Source: (String)\"" + text + "\"; line: " + line + ", column: " + column + "]";
    }
}
