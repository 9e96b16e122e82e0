package io.ringsim.cql.statement;

import com.datastax.oss.protocol.internal.response.result.DefaultRows;
import com.datastax.oss.protocol.internal.response.result.RowsMetadata;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.term.Value;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Builds ROWS responses. */
public final class RowsResponse {
    /** A ROWS message that keeps the CQL types of its columns, for clients in the same process. */
    public static final class TypedRows extends DefaultRows {
        private final List<ResultColumn> columns;

        private TypedRows(List<ResultColumn> columns, Optional<ByteBuffer> next, Queue<List<ByteBuffer>> data) {
            super(metadata(columns, next), data);
            this.columns = columns;
        }

        public List<ResultColumn> columns() {
            return columns;
        }
    }

    private RowsResponse() {}

    /**
     * Returns a ROWS response with the given columns and rows.
     *
     * @param next the paging state of the next page; empty on the last page
     */
    public static CqlResponse of(
            List<ResultColumn> columns,
            Collection<List<Value>> rows,
            Optional<ByteBuffer> next,
            List<String> warnings) {
        var data = new ArrayDeque<List<ByteBuffer>>(rows.size());
        rows.forEach(row -> data.add(buffers(row)));
        return new CqlResponse(new TypedRows(columns, next, data), warnings);
    }

    @SuppressWarnings("NullAway") // a null paging state means that this is the last page
    private static RowsMetadata metadata(List<ResultColumn> columns, Optional<ByteBuffer> next) {
        return new RowsMetadata(ResultColumn.specs(columns), next.orElse(null), null, null);
    }

    @SuppressWarnings("NullAway") // the native-protocol library represents a CQL null as null
    private static List<ByteBuffer> buffers(List<Value> row) {
        var buffers = new ArrayList<@Nullable ByteBuffer>(row.size());
        for (var value : row) {
            buffers.add(value.isPresent() ? value.bytes().toBuffer() : null);
        }
        return (List<ByteBuffer>) buffers;
    }
}
