package io.ringsim.cql.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.ProtocolConstants;
import com.datastax.oss.protocol.internal.ProtocolConstants.ConsistencyLevel;
import com.datastax.oss.protocol.internal.ProtocolConstants.DataType;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.request.AuthResponse;
import com.datastax.oss.protocol.internal.request.Batch;
import com.datastax.oss.protocol.internal.request.Execute;
import com.datastax.oss.protocol.internal.request.Prepare;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.request.Register;
import com.datastax.oss.protocol.internal.request.Startup;
import com.datastax.oss.protocol.internal.request.query.QueryOptions;
import com.datastax.oss.protocol.internal.response.Error;
import com.datastax.oss.protocol.internal.response.result.Prepared;
import com.datastax.oss.protocol.internal.response.result.RawType;
import com.datastax.oss.protocol.internal.response.result.Rows;
import io.ringsim.cql.syntax.CqlScript;
import io.ringsim.cql.type.Elements;
import io.ringsim.data.Bytes;
import io.ringsim.runtime.TestTier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes the server with random mutations of the statements in {@code valid.cql}, of their bound values and of frames.
 * SERVER_ERROR indicates a bug, so no request may receive it. For a longer run, use
 * {@code -Dringsim.mutations.rounds=500 -Dringsim.mutations.seed=2}.
 */
class MutatedRequestsTest {
    private static final int ROUNDS = Integer.getInteger("ringsim.mutations.rounds", TestTier.count(30));
    private static final Pattern TOKEN = Pattern.compile("'[^']*'|[\\w.]+|\\S");
    private static final Pattern CONSTANT = Pattern.compile("'.*|\\d.*|\\?");
    private static final List<String> CONSTANTS = List.of(
            "0",
            "-1",
            "2147483648",
            "-9223372036854775808",
            "99999999999999999999",
            "1e400",
            "NaN",
            "-Infinity",
            "null",
            "?",
            "''",
            "'yes'",
            "'1.2.3'",
            "'\u00e9'",
            "'" + "x".repeat(70_000) + "'",
            "\" \"",
            "0x",
            "0xff",
            "0x00000001",
            "[]",
            "{}",
            "(null)",
            "-1d",
            "2000000000mo",
            "99999999999999999999h",
            "blobAsInt(0x)",
            "blobAsDecimal(0x00000001)",
            "intAsBlob(1)");
    private static final List<String> VALUES = List.of(
            "",
            "00",
            "ff",
            "0001",
            "00000000",
            "00000001",
            "ffffffff",
            "7fc00000",
            "ff800000",
            "0000000001",
            "7fffffff01",
            "020202",
            "0000000000000001",
            "8000000000000000",
            "7fffffffffffffff",
            "fff0000000000000",
            "00000001ffffffff",
            "00000000000010008000000000000000",
            "61".repeat(70_000));

    private final Random random = new Random(Long.getLong("ringsim.mutations.seed", 1));
    private final SimulatedConnection client = new SimulatedConnection();
    private final List<String> statements = new ArrayList<>();
    private final List<String> serverErrors = new ArrayList<>();
    private int accepted;
    private int rejected;

    @BeforeEach
    void executeTheValidStatements() throws IOException {
        try (var file = Objects.requireNonNull(getClass().getResourceAsStream("valid.cql"))) {
            statements.addAll(CqlScript.of(new String(file.readAllBytes(), StandardCharsets.UTF_8))
                    .statements());
        }
        for (var statement : statements) {
            var response = client.ask(statement.contains("?") ? new Prepare(statement) : new Query(statement));
            assertThat(response).as(statement).isNotInstanceOf(Error.class);
        }
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void aMutatedStatementNeverGetsAServerError() {
        var words = statements.stream()
                .flatMap(text -> tokens(text).stream())
                .distinct()
                .toList();
        for (int round = 0; round < ROUNDS; round++) {
            statements.forEach(statement -> execute(mutate(statement, words)));
        }

        assertNoServerError();
    }

    @Test
    void randomBoundValuesNeverGetAServerError() {
        for (int round = 0; round < ROUNDS; round++) {
            statements.stream()
                    .filter(text -> !text.matches("(?s)(CREATE|ALTER|DROP) .*"))
                    .forEach(this::execute);
        }

        assertNoServerError();
    }

    @Test
    void aMutatedFrameNeverGetsAServerError() {
        var one = ByteBuffer.wrap(new byte[] {0, 0, 0, 1});
        var options = SimulatedConnection.options(ConsistencyLevel.ONE, List.of(one), 1, one);
        var insert = "INSERT INTO scalars (k) VALUES (?)";
        var requests = List.of(
                new Startup(),
                new AuthResponse(one),
                new Register(List.of("STATUS_CHANGE")),
                new Prepare(insert),
                new Query(insert, options),
                new Execute(new byte[16], options),
                batch(insert, one));
        for (int round = 0; round < 10 * ROUNDS; round++) {
            for (var request : requests) {
                var frame = SimulatedConnection.encode(request);
                int place = random.nextInt(4) == 0
                        ? pick(List.of(1, 4))
                        : random.nextInt(FrameSplitter.HEADER_BYTES, frame.length);
                frame[place] = (byte) (random.nextBoolean() ? random.nextInt(-2, 16) : random.nextInt());
                count(Bytes.wrap(frame).toHex(), client.ask(frame));
            }
        }

        assertNoServerError();
    }

    @SuppressWarnings("NullAway") // a null keyspace means that the request does not set one
    private static Batch batch(String statement, ByteBuffer value) {
        return new Batch(
                ProtocolConstants.BatchType.LOGGED,
                List.of(statement),
                List.of(List.of(value)),
                ConsistencyLevel.ONE,
                ConsistencyLevel.SERIAL,
                1,
                null,
                QueryOptions.NO_NOW_IN_SECONDS);
    }

    private void assertNoServerError() {
        assertThat(serverErrors).isEmpty();
        assertThat(accepted).as("accepted requests").isGreaterThan(ROUNDS);
        assertThat(rejected).as("rejected requests").isGreaterThan(ROUNDS);
    }

    private static List<String> tokens(String statement) {
        return TOKEN.matcher(statement).results().map(MatchResult::group).toList();
    }

    /** Mutates a statement. Prefers to change constants and names, because the parser rejects most other changes. */
    private String mutate(String statement, List<String> words) {
        var places = TOKEN.matcher(statement).results().toList();
        var place = pick(places);
        for (int tries = random.nextInt(8); tries > 0 && !place.group().matches("(?s)[a-z0-9'?].*"); tries--) {
            place = pick(places);
        }
        var token = place.group();
        var replacement = switch (random.nextInt(6)) {
            case 0 -> pick(words);
            case 1 -> pick(CONSTANTS);
            case 2 ->
                new StringBuilder(token)
                        .insert(random.nextInt(token.length()), pick(List.of("9", ".", "-", "e9", "\"", "99999999999")))
                        .toString();
            default ->
                CONSTANT.matcher(token).matches()
                        ? pick(CONSTANTS)
                        : pick(places).group();
        };
        return statement.substring(0, place.start()) + replacement + statement.substring(place.end());
    }

    private void execute(String statement) {
        if (count(statement, client.ask(new Prepare(statement))) instanceof Prepared prepared) {
            var values = new ArrayList<@Nullable ByteBuffer>();
            var description = new StringBuilder(statement);
            for (var variable : prepared.variablesMetadata.columnSpecs) {
                var value = value(variable.type);
                int kind = random.nextInt(30);
                values.add(kind == 0 ? null : kind == 1 ? ProtocolConstants.UNSET_VALUE : value.toBuffer());
                description.append(' ').append(kind == 0 ? "null" : kind == 1 ? "unset" : "0x" + value.toHex());
            }
            int level = random.nextInt(8) == 0 ? random.nextInt(12) : ConsistencyLevel.ONE;
            int pageSize = random.nextInt(-1, 3);
            ByteBuffer state = null;
            for (int page = 0; page == 0 || (page < 3 && state != null); page++) {
                var request = new Execute(
                        prepared.preparedQueryId, SimulatedConnection.options(level, values, pageSize, state));
                state = count(description.toString(), client.ask(request)) instanceof Rows rows
                        ? rows.getMetadata().pagingState
                        : null;
            }
        }
    }

    /** Returns a random value that usually has the type's structure and size, so that it passes validation. */
    private Bytes value(RawType type) {
        if (random.nextInt(25) == 0) {
            return Bytes.hex(pick(VALUES));
        } else if (type instanceof RawType.RawList list) {
            return Elements.serializeCollection(List.of(value(list.elementType), value(list.elementType)), 1);
        } else if (type instanceof RawType.RawSet set) {
            return Elements.serializeCollection(List.of(value(set.elementType), value(set.elementType)), 1);
        } else if (type instanceof RawType.RawMap map) {
            return Elements.serializeCollection(List.of(value(map.keyType), value(map.valueType)), 2);
        } else if (type instanceof RawType.RawTuple tuple) {
            return fields(tuple.fieldTypes);
        } else if (type instanceof RawType.RawUdt user) {
            return fields(List.copyOf(user.fields.values()));
        }
        var digits = switch (type.id) {
            case DataType.BOOLEAN, DataType.TINYINT -> "..";
            case DataType.SMALLINT -> "....";
            case DataType.INT, DataType.FLOAT, DataType.DATE, DataType.INET -> ".{8}|";
            case DataType.BIGINT, DataType.COUNTER, DataType.DOUBLE, DataType.TIME, DataType.TIMESTAMP -> ".{16}|";
            case DataType.UUID, DataType.TIMEUUID -> ".{32}|";
            case DataType.DECIMAL -> ".{8,16}|";
            case DataType.VARCHAR, DataType.ASCII -> "[01236]*";
            case DataType.CUSTOM ->
                ((RawType.RawCustom) type).className.contains("Vector") ? ".{16}" : "020202|00000000";
            default -> ".{0,32}";
        };
        return Bytes.hex(pick(VALUES.stream()
                .filter(Pattern.compile(digits).asMatchPredicate())
                .toList()));
    }

    private Bytes fields(List<RawType> types) {
        return Elements.serializeTuple(types.subList(0, random.nextInt(types.size() + 1)).stream()
                .map(type -> random.nextInt(8) == 0 ? Optional.<Bytes>empty() : Optional.of(value(type)))
                .toList());
    }

    private Message count(String request, Message response) {
        if (response instanceof Error error) {
            rejected++;
            if (error.code == ErrorCode.SERVER_ERROR) {
                serverErrors.add((error.message + " for " + request).replaceAll("(..)\\1{99,}+", "$1..."));
            }
        } else {
            accepted++;
        }
        return response;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
