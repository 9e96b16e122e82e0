package io.ringsim.cql.server;

import com.datastax.oss.protocol.internal.ProtocolConstants;
import com.datastax.oss.protocol.internal.request.Execute;
import com.datastax.oss.protocol.internal.response.result.DefaultRows;
import com.datastax.oss.protocol.internal.response.result.Rows;
import com.datastax.oss.protocol.internal.response.result.RowsMetadata;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.statement.Prepared;
import io.ringsim.cql.statement.ResultColumn;
import io.ringsim.data.Bytes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.function.Function;

/**
 * Builds the column metadata of PREPARED and ROWS responses, and decides when a client needs it.
 *
 * <p>After the columns, {@link RowsMetadata} takes the paging state, the partition key indexes and the new result
 * metadata id. Each of them is null if the response does not carry it.
 */
@SuppressWarnings("NullAway") // the native-protocol library uses null for absent metadata fields
final class ResultMetadata {
    private ResultMetadata() {}

    static Bytes md5(byte[] content) {
        try {
            return Bytes.wrap(MessageDigest.getInstance("MD5").digest(content));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }

    static RowsMetadata variables(Prepared statement) {
        var columns = new ArrayList<ResultColumn>();
        for (var variable : statement.variables()) {
            int index = columns.size();
            columns.add(new ResultColumn(statement.tableOf(index), variable.name(), variable.type()));
        }
        return new RowsMetadata(
                ResultColumn.specs(columns),
                null,
                statement.partitionKey().stream().mapToInt(Integer::intValue).toArray(),
                null);
    }

    static RowsMetadata columns(Prepared statement) {
        return statement.columns().isEmpty()
                ? new RowsMetadata(/* columnCount= */ 0, null, null, null)
                : new RowsMetadata(ResultColumn.specs(statement.columns()), null, null, null);
    }

    /** Returns the result metadata id: a digest of the result columns, including the fields of their types. */
    static Bytes idOf(Prepared statement) {
        var columns = columns(statement);
        boolean withPkIndices = false;
        var encoded = WireBuffer.ofSize(columns.encodedSize(withPkIndices, ProtocolConstants.Version.V5));
        columns.encode(encoded, new BufferCodec(), withPkIndices, ProtocolConstants.Version.V5);
        return md5(encoded.array());
    }

    /** Returns the response without the names and types of its columns. */
    static CqlResponse omitColumns(CqlResponse response) {
        return replaceMetadata(
                response, original -> new RowsMetadata(original.columnCount, original.pagingState, null, null));
    }

    /**
     * Adapts the metadata of an EXECUTE response. If the client's result metadata id is stale, the response gets the new
     * id. Otherwise, the columns are omitted if the client asked to skip them. If PREPARE announced no result columns,
     * as for a conditional write, the columns are always sent. See {@code ExecuteMessage#execute}.
     */
    static CqlResponse forClient(CqlResponse response, PreparedCache.Entry entry, Execute request) {
        if (entry.prepared().columns().isEmpty()) {
            return response;
        } else if (request.resultMetadataId != null && !entry.resultId().equals(Bytes.of(request.resultMetadataId))) {
            return replaceMetadata(
                    response,
                    original -> new RowsMetadata(
                            original.columnSpecs,
                            original.pagingState,
                            null,
                            entry.resultId().toArray()));
        }
        return request.options.skipMetadata ? omitColumns(response) : response;
    }

    private static CqlResponse replaceMetadata(CqlResponse response, Function<RowsMetadata, RowsMetadata> change) {
        return response.message() instanceof Rows rows
                ? new CqlResponse(
                        new DefaultRows(change.apply(rows.getMetadata()), rows.getData()), response.warnings())
                : response;
    }
}
