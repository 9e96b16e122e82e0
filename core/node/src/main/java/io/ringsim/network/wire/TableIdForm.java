package io.ringsim.network.wire;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.ringsim.data.TableId;
import java.io.IOException;

/** The serialized form of a table id: an array of the two names and, unless it is initial, the incarnation. */
final class TableIdForm {
    private static final int NAME_FIELDS = 2;
    private static final int INCARNATION_FIELDS = 3;

    private TableIdForm() {}

    static final class Serializer extends JsonSerializer<TableId> {
        @Override
        public void serialize(TableId id, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeStartArray(id, id.isInitial() ? NAME_FIELDS : NAME_FIELDS + INCARNATION_FIELDS);
            out.writeString(id.keyspace());
            out.writeString(id.table());
            if (!id.isInitial()) {
                out.writeNumber(id.incarnation().created());
                out.writeNumber(id.incarnation().truncations());
                out.writeNumber(id.incarnation().tag());
            }
            out.writeEndArray();
        }
    }

    static final class Deserializer extends JsonDeserializer<TableId> {
        @Override
        public boolean isCachable() {
            return true;
        }

        @Override
        public TableId deserialize(JsonParser in, DeserializationContext context) throws IOException {
            check(in, in.isExpectedStartArrayToken());
            var initialId = new TableId(readNextName(in), readNextName(in));
            if (in.nextToken() == JsonToken.END_ARRAY) {
                return initialId;
            }
            int created = readCurrentInt(in);
            in.nextToken();
            int truncations = readCurrentInt(in);
            in.nextToken();
            int tag = readCurrentInt(in);
            ShapeDeserializer.skipAddedFields(in);
            return initialId.withIncarnation(new TableId.Incarnation(created, truncations, tag));
        }

        private static String readNextName(JsonParser in) throws IOException {
            check(in, in.nextToken() == JsonToken.VALUE_STRING && !in.getText().isBlank());
            return in.getText();
        }

        private static int readCurrentInt(JsonParser in) throws IOException {
            check(in, in.currentToken() == JsonToken.VALUE_NUMBER_INT);
            return in.getIntValue();
        }

        private static void check(JsonParser in, boolean isValid) throws JsonMappingException {
            if (!isValid) {
                throw JsonMappingException.from(in, "TableId is not an array of two names and an optional incarnation");
            }
        }
    }
}
