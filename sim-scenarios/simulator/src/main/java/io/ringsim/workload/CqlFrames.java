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
    static final int HEADER = 9;

    private static final int VERSION = 4;
    private static final int HAS_WARNINGS = 0x08;

    private static final int ERROR = 0x00;
    private static final int STARTUP = 0x01;
    private static final int QUERY = 0x07;
    private static final int RESULT = 0x08;

    private static final int WITH_PAGE_SIZE = 0x04;
    private static final int WITH_PAGING_STATE = 0x08;
    private static final int WITH_TIMESTAMP = 0x20;
    private static final int ROWS = 2;
    private static final int ONE_TABLE = 0x01;
    private static final int HAS_MORE_PAGES = 0x02;

    private CqlFrames() {}

    static ByteString startup(int stream) {
        var body = ByteBuffer.allocate(64).putShort((short) 1);
        for (var text : new String[] {"CQL_VERSION", "3.0.0"}) {
            body.putShort((short) text.length()).put(text.getBytes(StandardCharsets.UTF_8));
        }
        return frame(stream, STARTUP, body);
    }

    /** Returns a request. As with drivers, the client supplies the write timestamp, in microseconds. */
    static ByteString query(int stream, String cql, int consistency, long timestamp, CqlRequest.Paging paging) {
        var text = cql.getBytes(StandardCharsets.UTF_8);
        int size = text.length + paging.state().map(Bytes::size).orElse(0);
        var body = ByteBuffer.allocate(size + 24).putInt(text.length).put(text).putShort((short) consistency);
        body.put((byte) (WITH_TIMESTAMP | WITH_PAGE_SIZE | (paging.state().isPresent() ? WITH_PAGING_STATE : 0)));
        body.putInt(paging.size());
        paging.state().ifPresent(state -> body.putInt(state.size()).put(state.toBuffer()));
        body.putLong(timestamp);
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

    static CqlReply response(ByteString frame) {
        var body = frame.drop(HEADER).toByteBuffer();
        for (int warnings = (frame.apply(1) & HAS_WARNINGS) == 0 ? 0 : body.getShort(); warnings > 0; warnings--) {
            string(body);
        }
        int opcode = frame.apply(4);
        if (opcode == ERROR) {
            return CqlReply.error(body.getInt(), string(body));
        }
        return opcode == RESULT && body.getInt() == ROWS ? rows(body) : CqlReply.DONE;
    }

    private static CqlReply rows(ByteBuffer body) {
        int flags = body.getInt();
        int count = body.getInt();
        var next =
                (flags & HAS_MORE_PAGES) == 0 ? Optional.<Bytes>empty() : Optional.of(Bytes.read(body, body.getInt()));
        var columns = new ArrayList<String>();
        while (columns.size() < count) {
            if (columns.isEmpty() || (flags & ONE_TABLE) == 0) {
                string(body); // the keyspace
                string(body); // the table
            }
            columns.add(string(body));
            body.getShort(); // the type
        }
        var rows = new ArrayList<List<Bytes>>();
        for (int left = body.getInt(); left > 0; left--) {
            rows.add(columns.stream()
                    .map(column -> Bytes.read(body, Math.max(0, body.getInt())))
                    .toList());
        }
        return CqlReply.of(columns, new CqlRequest.Page(rows, next));
    }

    private static String string(ByteBuffer body) {
        var bytes = new byte[Short.toUnsignedInt(body.getShort())];
        body.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
