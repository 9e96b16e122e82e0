package io.ringsim.scenario.hosts;

import akka.util.ByteString;
import io.ringsim.scenario.hosts.Response.Status;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.TreeMap;

/**
 * The client's side of native protocol v4, for unprepared statements on tables whose columns are all {@code int}. It
 * shares no code with the server, so that the two cannot agree on a mistake.
 */
final class CqlFrames {
    static final int HEADER = 9;
    static final int QUORUM = 4;
    static final int ALL = 5;

    private static final int VERSION = 4;
    private static final int HAS_WARNINGS = 0x08;

    private static final int ERROR = 0x00;
    private static final int STARTUP = 0x01;
    private static final int QUERY = 0x07;
    private static final int RESULT = 0x08;

    private static final int WITH_TIMESTAMP = 0x20;
    private static final int ROWS = 2;
    private static final int ONE_TABLE = 0x01;
    private static final int HAS_MORE_PAGES = 0x02;

    private static final int UNAVAILABLE = 0x1000;
    private static final int OVERLOADED = 0x1001;
    private static final int IS_BOOTSTRAPPING = 0x1002;
    private static final int WRITE_TIMEOUT = 0x1100;
    private static final int READ_TIMEOUT = 0x1200;
    private static final int INVALID = 0x2200;
    private static final int ALREADY_EXISTS = 0x2400;

    private CqlFrames() {}

    static ByteString startup(int stream) {
        var body = ByteBuffer.allocate(64).putShort((short) 1);
        for (var text : new String[] {"CQL_VERSION", "3.0.0"}) {
            body.putShort((short) text.length()).put(text.getBytes(StandardCharsets.UTF_8));
        }
        return frame(stream, STARTUP, body);
    }

    /** Returns a request without paging. As with drivers, the client supplies the write timestamp, in microseconds. */
    static ByteString query(int stream, String cql, int consistency, long timestamp) {
        var text = cql.getBytes(StandardCharsets.UTF_8);
        var body = ByteBuffer.allocate(text.length + 16).putInt(text.length).put(text);
        body.putShort((short) consistency).put((byte) WITH_TIMESTAMP).putLong(timestamp);
        return frame(stream, QUERY, body);
    }

    private static ByteString frame(int stream, int opcode, ByteBuffer body) {
        body.flip();
        var frame = ByteBuffer.allocate(HEADER + body.remaining());
        frame.put((byte) VERSION).put((byte) 0).putShort((short) stream).put((byte) opcode);
        return ByteString.fromArrayUnsafe(
                frame.putInt(body.remaining()).put(body).array());
    }

    /** Returns the size of the frame that starts with the given header. */
    static int sizeOf(ByteString header) {
        return HEADER + header.slice(5, HEADER).toByteBuffer().getInt();
    }

    static int streamOf(ByteString frame) {
        return frame.slice(2, 4).toByteBuffer().getShort();
    }

    static Response response(ByteString frame) {
        var body = frame.drop(HEADER).toByteBuffer();
        for (int warnings = (frame.apply(1) & HAS_WARNINGS) == 0 ? 0 : body.getShort(); warnings > 0; warnings--) {
            string(body);
        }
        int opcode = frame.apply(4);
        if (opcode == ERROR) {
            int code = body.getInt();
            return Response.of(status(code), errorKind(code), string(body));
        }
        return opcode == RESULT && body.getInt() == ROWS ? rows(body) : Response.DONE;
    }

    private static String errorKind(int code) {
        return switch (code) {
            case UNAVAILABLE -> "unavailable";
            case WRITE_TIMEOUT, READ_TIMEOUT -> "timeout";
            case INVALID, ALREADY_EXISTS, OVERLOADED, IS_BOOTSTRAPPING -> "refused";
            default -> "failure";
        };
    }

    private static Status status(int code) {
        return switch (code) {
            case INVALID, ALREADY_EXISTS -> Status.INVALID;
            case UNAVAILABLE, OVERLOADED, IS_BOOTSTRAPPING -> Status.REJECTED;
            default -> Status.UNKNOWN;
        };
    }

    private static Response rows(ByteBuffer body) {
        int flags = body.getInt();
        if ((flags & HAS_MORE_PAGES) != 0) {
            return Response.of(Status.UNKNOWN, "the result is paged, although the client did not ask for pages");
        }
        var columns = new ArrayList<String>();
        for (int left = body.getInt(); left > 0; left--) {
            if (columns.isEmpty() || (flags & ONE_TABLE) == 0) {
                string(body); // the keyspace
                string(body); // the table
            }
            columns.add(string(body));
            body.getShort(); // the type
        }
        var rows = new TreeMap<Integer, Integer>();
        for (int left = body.getInt(); left > 0; left--) {
            var values = new int[columns.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = body.getInt() < 0 ? 0 : body.getInt();
            }
            rows.put(values[columns.indexOf("id")], values[columns.indexOf("v")]);
        }
        return new Response(Status.OK, "", "", columns, rows);
    }

    private static String string(ByteBuffer body) {
        var bytes = new byte[Short.toUnsignedInt(body.getShort())];
        body.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
