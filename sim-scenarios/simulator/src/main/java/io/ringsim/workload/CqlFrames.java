package io.ringsim.workload;

import akka.util.ByteString;
import io.ringsim.data.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The client's side of native protocol v4, for unprepared statements on tables whose columns have simple types. It
 * shares no code with the server, so that the two cannot agree on a mistake.
 */
final class CqlFrames {
    static final int HEADER_BYTES = 9;

    // The header has a version (1 byte), flags (1), a stream ID (2), an opcode (1) and the length of the body (4).
    private static final int FLAGS_OFFSET = 1;
    private static final int STREAM_OFFSET = 2;
    private static final int OPCODE_OFFSET = 4;
    private static final int LENGTH_OFFSET = 5;

    private static final int STARTUP_BYTES_MAX = 64;

    /** An upper bound on the size of a query's body without its statement and paging state. */
    private static final int QUERY_OVERHEAD_BYTES = 24;

    private static final int VERSION = 4;

    // The flags of a frame
    private static final int NO_FLAGS = 0x00;
    private static final int HAS_WARNINGS = 0x08;

    // Opcodes
    private static final int ERROR = 0x00;
    private static final int STARTUP = 0x01;
    private static final int QUERY = 0x07;
    private static final int RESULT = 0x08;

    // The flags of a query
    private static final int WITH_PAGE_SIZE = 0x04;
    private static final int WITH_PAGING_STATE = 0x08;
    private static final int WITH_TIMESTAMP = 0x20;

    // The kind of a result set, and the flags of its metadata
    private static final int ROWS = 2;
    private static final int ONE_TABLE = 0x01;
    private static final int HAS_MORE_PAGES = 0x02;

    private CqlFrames() {}

    static ByteString encodeStartup(int stream) {
        // The body is a string map with one entry.
        var body = ByteBuffer.allocate(STARTUP_BYTES_MAX).putShort((short) 1);
        for (var text : new String[] {"CQL_VERSION", "3.0.0"}) {
            body.putShort((short) text.length()).put(text.getBytes(StandardCharsets.UTF_8));
        }
        return frame(stream, STARTUP, body);
    }

    /** Returns the frame of a QUERY request. As with drivers, the client supplies the write timestamp, in microseconds. */
    static ByteString encodeQuery(int stream, String cql, int consistency, long timestamp, CqlRequest.Paging paging) {
        var text = cql.getBytes(StandardCharsets.UTF_8);
        int variableBytes = text.length + paging.state().map(Bytes::size).orElse(0);
        var body = ByteBuffer.allocate(variableBytes + QUERY_OVERHEAD_BYTES)
                .putInt(text.length)
                .put(text)
                .putShort((short) consistency);
        body.put((byte) (WITH_TIMESTAMP | WITH_PAGE_SIZE | (paging.state().isPresent() ? WITH_PAGING_STATE : 0)));
        body.putInt(paging.size());
        paging.state().ifPresent(state -> body.putInt(state.size()).put(state.toBuffer()));
        body.putLong(timestamp);
        return frame(stream, QUERY, body);
    }

    private static ByteString frame(int stream, int opcode, ByteBuffer body) {
        body.flip();
        var frame = ByteBuffer.allocate(HEADER_BYTES + body.remaining());
        frame.put((byte) VERSION).put((byte) NO_FLAGS).putShort((short) stream).put((byte) opcode);
        return ByteString.fromArrayUnsafe(
                frame.putInt(body.remaining()).put(body).array());
    }

    /** Returns the size of the frame that starts with the given header. */
    static int sizeOf(ByteString header) {
        return HEADER_BYTES
                + header.slice(LENGTH_OFFSET, HEADER_BYTES).toByteBuffer().getInt();
    }

    static int streamOf(ByteString frame) {
        return frame.slice(STREAM_OFFSET, OPCODE_OFFSET).toByteBuffer().getShort();
    }

    static CqlReply decodeResponse(ByteString frame) {
        var body = frame.drop(HEADER_BYTES).toByteBuffer();
        int warningCount = (frame.apply(FLAGS_OFFSET) & HAS_WARNINGS) == 0 ? 0 : body.getShort();
        for (int i = 0; i < warningCount; i++) {
            readString(body);
        }

        int opcode = frame.apply(OPCODE_OFFSET);
        if (opcode == ERROR) {
            return CqlReply.error(body.getInt(), readString(body));
        }
        return opcode == RESULT && body.getInt() == ROWS ? readRows(body) : CqlReply.DONE;
    }

    private static CqlReply readRows(ByteBuffer body) {
        int flags = body.getInt();
        int columnCount = body.getInt();
        Optional<Bytes> pagingState =
                (flags & HAS_MORE_PAGES) == 0 ? Optional.empty() : Optional.of(Bytes.read(body, body.getInt()));
        var columns = readColumnNames(body, columnCount, flags);

        var rows = new ArrayList<List<Bytes>>();
        int rowCount = body.getInt();
        for (int i = 0; i < rowCount; i++) {
            rows.add(readRow(body, columnCount));
        }
        return CqlReply.of(columns, new CqlRequest.Page(rows, pagingState));
    }

    /** Reads the values of a row. A null, which has a negative length, becomes an empty value. */
    private static List<Bytes> readRow(ByteBuffer body, int columnCount) {
        var values = new Bytes[columnCount];
        for (int i = 0; i < columnCount; i++) {
            values[i] = Bytes.read(body, Math.max(0, body.getInt()));
        }
        return List.of(values);
    }

    private static List<String> readColumnNames(ByteBuffer body, int count, int flags) {
        var columns = new ArrayList<String>();
        while (columns.size() < count) {
            // If all columns belong to one table, the table is named only before the first column.
            if (columns.isEmpty() || (flags & ONE_TABLE) == 0) {
                readString(body); // the keyspace
                readString(body); // the table
            }
            columns.add(readString(body));
            body.getShort(); // the type
        }
        return columns;
    }

    private static String readString(ByteBuffer body) {
        var bytes = new byte[Short.toUnsignedInt(body.getShort())];
        body.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
