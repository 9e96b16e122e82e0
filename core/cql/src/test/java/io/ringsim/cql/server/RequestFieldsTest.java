package io.ringsim.cql.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.request.Execute;
import com.datastax.oss.protocol.internal.request.Prepare;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.request.query.QueryOptions;
import com.datastax.oss.protocol.internal.response.Error;
import com.datastax.oss.protocol.internal.response.result.Prepared;
import com.datastax.oss.protocol.internal.response.result.Rows;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The expected responses follow the message codecs of Cassandra 5.0.5. */
class RequestFieldsTest {
    private final SimulatedConnection client = new SimulatedConnection();

    @AfterEach
    void close() {
        client.close();
    }

    private void assertRejected(String header, String body, String message) {
        var content = body.replace(" ", "");
        var frame = header.replace(" ", "") + HexFormat.of().toHexDigits(content.length() / 2) + content;
        var error = (Error) client.ask(HexFormat.of().parseHex(frame));

        assertThat(error.code).isEqualTo(ErrorCode.PROTOCOL_ERROR);
        assertThat(error.message).startsWith(message);
    }

    @Test
    void invalidFieldsAreProtocolErrors() {
        var query = "04 00 0001 07";
        assertRejected("84 00 0001 05", "", "Wrong protocol direction (expected REQUEST, got RESPONSE)");
        assertRejected("04 00 0001 02", "", "Wrong protocol direction (expected RESPONSE, got REQUEST)");
        assertRejected("04 00 0001 20", "", "Unknown opcode 32");
        assertRejected("03 04 0001 05", "0000", "Received frame with CUSTOM_PAYLOAD flag");
        assertRejected("04 00 0001 01", "0000", "Missing value CQL_VERSION");
        assertRejected("04 00 0001 0d", "03 0000 0001 00", "Invalid BATCH message type 3");
        assertRejected("04 00 0001 0d", "00 0001 02", "Invalid query kind");
        assertRejected(query, "00000001 ff 0001 00", "Cannot decode string as UTF8: 'ff'");
        assertRejected(query, "00000000 0001 04 00000000", "The page size cannot be 0");
        assertRejected(query, "00000000 0001 10 0063", "Unknown code 99");
        assertRejected(query, "00000000 0001 20 8000000000000000", "Out of bound timestamp");
        assertRejected(query, "00000000 0001 01 0001 fffffffd", "Invalid ByteBuf length -3");
    }

    @SuppressWarnings("NullAway") // the native-protocol library uses null for an absent option
    private static QueryOptions skippingMetadata(String name) {
        return new QueryOptions(
                1,
                List.of(),
                Collections.singletonMap(name, ByteBuffer.allocate(4)),
                true,
                -1,
                null,
                QueryOptions.DEFAULT.serialConsistency,
                QueryOptions.NO_DEFAULT_TIMESTAMP,
                null,
                QueryOptions.NO_NOW_IN_SECONDS);
    }

    private byte[] prepare(String text) {
        return ((Prepared) client.ask(new Prepare(text))).preparedQueryId;
    }

    private Message execute(byte[] id) {
        return client.ask(new Execute(id, skippingMetadata("a")));
    }

    @Test
    void metadataIsSkippedUnlessPrepareCouldNotAnnounceIt() {
        client.execute("CREATE TABLE t (a int PRIMARY KEY)");
        var select = "SELECT * FROM t WHERE a = ?";

        assertThat(((Rows) execute(prepare(select))).getMetadata().columnSpecs).isEmpty();
        assertThat(((Rows) client.ask(new Query(select, skippingMetadata("a")))).getMetadata().columnSpecs)
                .isEmpty();
        assertThat(((Rows) execute(prepare("DELETE FROM t WHERE a = ? IF EXISTS"))).getMetadata().columnSpecs)
                .hasSize(1);
    }

    @Test
    void aMarkerWithoutANamedValueIsRejected() {
        client.execute("CREATE TABLE t (a int PRIMARY KEY, b int)");

        assertThat(((Error) execute(prepare("UPDATE t SET b = :b WHERE a = :a"))).message)
                .isEqualTo("there were 2 markers(?) in CQL but 1 bound variables");
    }

    private void assertInvalidates(boolean expected, String... changes) {
        var ids = Stream.of(
                        "SELECT * FROM t WHERE a = ?",
                        "DELETE FROM k.t WHERE a = ?",
                        "BEGIN BATCH DELETE FROM t WHERE a = ? APPLY BATCH")
                .map(this::prepare)
                .toList();
        client.execute(changes);
        for (var id : ids) {
            assertThat(execute(id) instanceof Error error ? error.code : -1)
                    .as(changes[0])
                    .isEqualTo(expected ? ErrorCode.UNPREPARED : -1);
        }
    }

    @Test
    void onlyChangesThatAffectAStatementInvalidateIt() {
        var create = "CREATE TABLE t (a int PRIMARY KEY, v int, u list<frozen<used>>)";
        client.execute("CREATE TYPE used (x int)", "CREATE TYPE unused (x int)", create);

        assertInvalidates(false, "ALTER TABLE t WITH comment = 'new'");
        assertInvalidates(false, "CREATE TABLE other (a int PRIMARY KEY)", "ALTER TYPE unused ADD y int");
        assertInvalidates(false, "TRUNCATE t", "ALTER KEYSPACE k WITH durable_writes = false");
        assertInvalidates(true, "DROP TABLE t", create);
        assertInvalidates(true, "ALTER TABLE t ADD b text");
        assertInvalidates(true, "ALTER TYPE used ADD y int");
        assertInvalidates(true, "CREATE INDEX i ON t (v)", "DROP INDEX i");
        assertInvalidates(true, "ALTER TABLE t WITH default_time_to_live = 5");
        assertInvalidates(true, "ALTER TABLE t WITH gc_grace_seconds = 5");
        assertInvalidates(true, "DROP KEYSPACE k");
    }
}
