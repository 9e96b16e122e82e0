package io.ringsim.coordinator;

import io.ringsim.client.TraceStep;
import io.ringsim.data.Bytes;
import io.ringsim.data.Candidates;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.paxos.PaxosState;
import io.ringsim.paxos.Proposal;
import java.util.List;

/** Estimates serialized sizes in bytes, approximating the format of Cassandra 2.1. */
final class WireSizes {
    /** The size of the length prefix of a name or a key. */
    private static final int LENGTH = 2;
    /** The size of the element count of a collection. */
    private static final int COUNT = 4;

    private static final int BALLOT = 16;
    /** The size of the markers that say whether the two bounds of a slice are inclusive. */
    private static final int SLICE_BOUND_FLAGS = 2;

    private static final int TABLE_ID = 16;
    /** The size of a deletion time: timestamp and local deletion time. */
    private static final int DELETION = 12;
    /** The overhead of a cell: flags, timestamp and value length. */
    private static final int CELL = 13;
    /** The size of a TTL and its expiration time. */
    private static final int EXPIRY = 8;
    /** The overhead of a query: flags, reversed, limit, slice count, column count and timestamp. */
    private static final int QUERY = 26;

    /** The size of a token: type, length and the Murmur3Partitioner value. */
    private static final int TOKEN = 13;

    private WireSizes() {}

    /** Returns the size of a trace. Each event has a node, two times, an activity text and a thread name. */
    static long of(String session, List<TraceStep> steps) {
        return session.length()
                + steps.stream()
                        .mapToLong(step -> 2L * Long.BYTES
                                + step.node().value().length()
                                + step.activity().length()
                                + step.thread().length())
                        .sum();
    }

    static long of(Mutation mutation) {
        long bytes = LENGTH + mutation.keyspace().length() + of(mutation.key().bytes()) + COUNT;
        for (var update : mutation.updates()) {
            bytes += TABLE_ID + of(update.partition());
        }
        return bytes;
    }

    /** Returns the size of a table id, a ballot and the partition key. */
    static long ofPaxos(Key key) {
        return TABLE_ID + BALLOT + of(key.bytes());
    }

    static long of(Key key, Proposal<Mutation> proposal) {
        return ofPaxos(key) + proposal.value().map(WireSizes::of).orElse(0L);
    }

    static long of(PaxosState<Mutation> state) {
        long bytes = 1; // whether the promise was granted
        for (var proposal : List.of(state.accepted(), state.committed())) {
            bytes += proposal.flatMap(Proposal::value).map(WireSizes::of).orElse(0L);
        }
        return bytes;
    }

    static long of(PartitionQuery query) {
        return ofQuery(query.table(), query.slices(), query.columns())
                + of(query.key().bytes());
    }

    static long of(RangeQuery query) {
        return ofQuery(query.table(), query.slices(), query.columns())
                + 2L * TOKEN
                + query.candidates().map(WireSizes::ofCandidates).orElse(0L);
    }

    private static long ofCandidates(Candidates candidates) {
        if (candidates instanceof Candidates.Listed listed) {
            return listed.keys().stream().mapToLong(key -> of(key.bytes())).sum();
        }
        var indexName = ((Candidates.Indexed) candidates).index().name();
        return (long) LENGTH + indexName.length() + Long.BYTES;
    }

    private static long ofQuery(TableId table, List<Slice> slices, List<Bytes> columns) {
        long bytes = (long) QUERY
                + LENGTH
                + table.keyspace().length()
                + LENGTH
                + table.table().length();
        for (var slice : slices) {
            bytes += of(slice);
        }
        for (var column : columns) {
            bytes += of(column);
        }
        return bytes;
    }

    static long of(Partition partition) {
        long bytes = of(partition.key().bytes()) + DELETION + COUNT + of(partition.staticRow());
        for (int i = 0; i < partition.rowCount(); i++) {
            bytes += of(partition.row(i));
        }
        for (var range : partition.rangeTombstones()) {
            bytes += of(range.slice()) + DELETION;
        }
        return bytes;
    }

    private static long of(Row row) {
        if (row.isEmpty()) {
            return 0;
        }
        long bytes = of(row.clustering()) + of(row.deletion());
        if (!row.liveness().isEmpty()) {
            bytes += CELL + (row.liveness().isExpiring() ? EXPIRY : 0);
        }
        for (int i = 0; i < row.size(); i++) {
            var cell = row.cell(i);
            bytes += LENGTH + CELL + cell.dataSize() + (cell.isExpiring() ? EXPIRY : 0);
        }
        return bytes;
    }

    private static long of(Deletion deletion) {
        return deletion.isLive() ? 0 : DELETION;
    }

    private static long of(Slice slice) {
        return of(slice.from().clustering()) + of(slice.to().clustering()) + SLICE_BOUND_FLAGS;
    }

    private static long of(Bytes bytes) {
        return (long) LENGTH + bytes.size();
    }
}
