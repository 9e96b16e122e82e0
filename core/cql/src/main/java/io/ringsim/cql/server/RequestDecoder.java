package io.ringsim.cql.server;

import com.datastax.oss.protocol.internal.Compressor;
import com.datastax.oss.protocol.internal.Frame;
import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.ProtocolConstants;
import com.datastax.oss.protocol.internal.ProtocolConstants.Opcode;
import com.datastax.oss.protocol.internal.ProtocolConstants.QueryFlag;
import com.datastax.oss.protocol.internal.request.AuthResponse;
import com.datastax.oss.protocol.internal.request.Batch;
import com.datastax.oss.protocol.internal.request.Execute;
import com.datastax.oss.protocol.internal.request.Options;
import com.datastax.oss.protocol.internal.request.Prepare;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.request.Register;
import com.datastax.oss.protocol.internal.request.Startup;
import com.datastax.oss.protocol.internal.request.query.QueryOptions;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.statement.ConsistencyCodes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes and validates one request frame, by the rules of Cassandra's {@code Message.Decoder} and message codecs. The
 * decoder of the native-protocol library accepts values that Cassandra rejects, and the reverse.
 */
@SuppressWarnings("NullAway") // the native-protocol library uses null for absent fields
final class RequestDecoder {
    private static final BufferCodec CODEC = new BufferCodec();
    private static final int RESPONSE = 0x80;
    private static final int COMPRESSED = 0x01;
    private static final int TRACING = 0x02;
    private static final int CUSTOM_PAYLOAD = 0x04;
    private static final int PREPARE_WITH_KEYSPACE = 0x01;

    /** The message types, indexed by opcode. */
    private static final List<String> TYPES = List.of(
            "ERROR",
            "STARTUP",
            "READY",
            "AUTHENTICATE",
            "CREDENTIALS",
            "OPTIONS",
            "SUPPORTED",
            "QUERY",
            "RESULT",
            "PREPARE",
            "EXECUTE",
            "REGISTER",
            "EVENT",
            "BATCH",
            "AUTH_CHALLENGE",
            "AUTH_RESPONSE",
            "AUTH_SUCCESS");

    private final int version;
    private final WireBuffer body;

    private RequestDecoder(int version, WireBuffer body) {
        this.version = version;
        this.body = body;
    }

    static Frame decode(WireBuffer frame, Compressor<WireBuffer> compressor) {
        int first = frame.read();
        int flags = frame.read();
        int stream = (short) CODEC.readUnsignedShort(frame);
        int opcode = frame.read();
        int length = CODEC.readInt(frame);
        if (length < 0) {
            throw CqlError.protocol("Invalid value for envelope header body length field: " + length);
        } else if (has(first, RESPONSE)) {
            throw wrongDirection("REQUEST", "RESPONSE", opcode);
        }
        var decoder = new RequestDecoder(first, has(flags, COMPRESSED) ? compressor.decompress(frame) : frame);
        var payload = has(flags, CUSTOM_PAYLOAD) ? decoder.payload() : Frame.NO_PAYLOAD;
        return Frame.forRequest(first, stream, has(flags, TRACING), payload, decoder.message(opcode));
    }

    /** Returns the name of a message type in the protocol specification. */
    static String nameOf(int opcode) {
        if (opcode < 0 || opcode >= TYPES.size()) {
            throw CqlError.protocol("Unknown opcode " + opcode);
        }
        return TYPES.get(opcode);
    }

    private static CqlError wrongDirection(String expected, String actual, int opcode) {
        return CqlError.protocol("Wrong protocol direction (expected " + expected + ", got " + actual + ") for opcode "
                + opcode + " (" + nameOf(opcode) + ")");
    }

    private static boolean has(int flags, int flag) {
        return (flags & flag) != 0;
    }

    private Map<String, ByteBuffer> payload() {
        if (version < 4) {
            throw CqlError.protocol("Received frame with CUSTOM_PAYLOAD flag for native protocol version < 4");
        }
        return map(() -> CODEC.readBytes(body));
    }

    private Message message(int opcode) {
        return switch (opcode) {
            case Opcode.STARTUP -> startup();
            case Opcode.OPTIONS -> Options.INSTANCE;
            case Opcode.AUTH_RESPONSE -> new AuthResponse(CODEC.readBytes(body));
            case Opcode.REGISTER -> new Register(CODEC.readStringList(body));
            case Opcode.QUERY -> new Query(CODEC.readLongString(body), pagedOptions());
            case Opcode.PREPARE ->
                new Prepare(
                        CODEC.readLongString(body),
                        version >= 5 && has(CODEC.readInt(body), PREPARE_WITH_KEYSPACE)
                                ? CODEC.readString(body)
                                : null);
            case Opcode.EXECUTE ->
                new Execute(
                        CODEC.readShortBytes(body), version >= 5 ? CODEC.readShortBytes(body) : null, pagedOptions());
            case Opcode.BATCH -> batch();
            default ->
                throw nameOf(opcode).equals("CREDENTIALS")
                        ? CqlError.protocol("Unsupported message")
                        : wrongDirection("RESPONSE", "REQUEST", opcode);
        };
    }

    private Startup startup() {
        var options = new TreeMap<String, String>();
        map(() -> CODEC.readString(body)).forEach((name, value) -> options.put(name.toUpperCase(Locale.ROOT), value));
        var cql = options.get(Startup.CQL_VERSION_KEY);
        if (cql == null) {
            throw CqlError.protocol("Missing value CQL_VERSION in STARTUP message");
        } else if (!cql.matches("\\d+\\.\\d+([-.+][-.+\\w]+)?")) {
            throw CqlError.protocol("Invalid version value: " + cql);
        } else if (cql.matches("[012]\\..*")) {
            throw CqlError.protocol(
                    "CQL version " + cql + " is not supported by the binary protocol (supported version are >= 3.0.0)");
        }
        return new Startup(options);
    }

    private Batch batch() {
        byte type = body.read();
        var statements = new ArrayList<Object>();
        var values = new ArrayList<List<ByteBuffer>>();
        for (int left = CODEC.readUnsignedShort(body); left > 0; left--) {
            byte kind = body.read();
            statements.add(
                    switch (kind) {
                        case 0 -> CODEC.readLongString(body);
                        case 1 -> CODEC.readShortBytes(body);
                        default ->
                            throw CqlError.protocol(
                                    "Invalid query kind in BATCH messages. Must be 0 or 1 but got " + kind);
                    });
            values.add(values());
        }
        var options = options();
        if (type < ProtocolConstants.BatchType.LOGGED || type > ProtocolConstants.BatchType.COUNTER) {
            throw CqlError.protocol("Invalid BATCH message type " + type);
        }
        return new Batch(
                options.flags,
                type,
                statements,
                values,
                options.consistency,
                options.serialConsistency,
                options.defaultTimestamp,
                options.keyspace,
                options.nowInSeconds);
    }

    private QueryOptions pagedOptions() {
        var options = options();
        if (options.pageSize == 0) {
            throw CqlError.protocol("The page size cannot be 0");
        }
        return options;
    }

    private QueryOptions options() {
        int level = level();
        int flags = version >= 5 ? CODEC.readInt(body) : body.read() & 0xFF;
        boolean hasValues = has(flags, QueryFlag.VALUES);
        boolean hasNames = has(flags, QueryFlag.VALUE_NAMES);
        return new QueryOptions(
                flags,
                level,
                hasValues && !hasNames ? values() : List.of(),
                hasValues && hasNames ? map(this::value) : Collections.emptyMap(),
                has(flags, QueryFlag.SKIP_METADATA),
                has(flags, QueryFlag.PAGE_SIZE) ? CODEC.readInt(body) : -1,
                has(flags, QueryFlag.PAGING_STATE) ? CODEC.readBytes(body) : null,
                has(flags, QueryFlag.SERIAL_CONSISTENCY) ? level() : ProtocolConstants.ConsistencyLevel.SERIAL,
                has(flags, QueryFlag.DEFAULT_TIMESTAMP) ? timestamp() : QueryOptions.NO_DEFAULT_TIMESTAMP,
                has(flags, QueryFlag.WITH_KEYSPACE) ? CODEC.readString(body) : null,
                has(flags, QueryFlag.NOW_IN_SECONDS) ? CODEC.readInt(body) : QueryOptions.NO_NOW_IN_SECONDS);
    }

    private int level() {
        int code = CODEC.readUnsignedShort(body);
        ConsistencyCodes.check(code);
        return code;
    }

    private long timestamp() {
        long micros = CODEC.readLong(body);
        if (micros == Long.MIN_VALUE) {
            throw CqlError.protocol("Out of bound timestamp, must be in [" + -Long.MAX_VALUE + ", " + Long.MAX_VALUE
                    + "] (got " + micros + ")");
        }
        return micros;
    }

    private List<ByteBuffer> values() {
        var values = new ArrayList<ByteBuffer>();
        for (int left = CODEC.readUnsignedShort(body); left > 0; left--) {
            values.add(value());
        }
        return values;
    }

    /** Reads a map with string keys. Of two entries with the same key, the first counts. */
    private <V> Map<String, V> map(Supplier<V> values) {
        var map = new LinkedHashMap<String, V>();
        for (int left = CODEC.readUnsignedShort(body); left > 0; left--) {
            var key = CODEC.readString(body);
            map.put(key, map.getOrDefault(key, values.get()));
        }
        return map;
    }

    /** Reads a bound value. Protocol v3 has no unset values. See {@code CBUtil#readBoundValue}. */
    private @Nullable ByteBuffer value() {
        body.countValue();
        int length = CODEC.readInt(body);
        if (length >= 0) {
            return ByteBuffer.wrap(body.read(length));
        } else if (length == -1 || version < 4) {
            return null;
        } else if (length == -2) {
            return ProtocolConstants.UNSET_VALUE;
        }
        throw CqlError.protocol("Invalid ByteBuf length " + length);
    }
}
