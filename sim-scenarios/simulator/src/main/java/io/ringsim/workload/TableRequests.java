package io.ringsim.workload;

import akka.actor.typed.ActorRef;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.client.Unavailable;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Position;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.RangeTombstone;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.workload.Attempt.Found;
import io.ringsim.workload.WorkloadRequest.Write;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Translates workload requests into node commands, and their outcomes into attempt results. Each key has three rows,
 * which every write sets to the same value. The rows share the workload's value size.
 *
 * <p>Each write also adds a marker: a separate row that no client reads or overwrites. A later write or a read repair
 * therefore cannot hide that a replica missed a write.
 *
 * @param valueBytes the size of the value of one row
 */
public record TableRequests(TableId table, List<Key> keys, int valueBytes) {
    /** The clustering values of the rows that hold a key's value. */
    public static final List<Bytes> VALUE_ROWS = List.of(Bytes.utf8("a"), Bytes.utf8("b"), Bytes.utf8("c"));

    private static final Slice VALUE_SLICE =
            new Slice(Position.before(VALUE_ROWS.get(0)), Position.after(VALUE_ROWS.get(VALUE_ROWS.size() - 1)));

    public static final Bytes COLUMN = Bytes.utf8("value");

    /** The start of a marker's clustering value, which ends with the number of its write. */
    public static final String MARKER_PREFIX = "write ";

    // A deletion and a read each have several equivalent forms. The request number, modulo these counts, selects one.
    private static final int WAYS_TO_DELETE = 4;
    private static final int WAYS_TO_READ = 5;

    /** The page sizes of range reads, in keys. */
    private static final List<Integer> PAGE_KEYS = List.of(2, 5, 300);

    public TableRequests {
        keys = List.copyOf(keys);
    }

    /**
     * Creates the translator for a workload.
     *
     * @param tokens the node tokens on which keys may lie
     */
    static TableRequests of(Workload workload, Partitioner partitioner, List<Token> tokens, Randomness random) {
        return new TableRequests(
                workload.table(),
                workload.keys().generateKeys(workload.keyPrefix(), partitioner, tokens, random.fork("keys")),
                Math.max(Long.BYTES, (workload.valueBytes() + VALUE_ROWS.size() - 1) / VALUE_ROWS.size()));
    }

    /** Returns, for each key, the index of the preceding key in token order. */
    List<Integer> predecessorIndexes() {
        var byToken = new TreeMap<Token, Integer>();
        for (int i = 0; i < keys.size(); i++) {
            byToken.put(keys.get(i).token(), i);
        }
        return keys.stream()
                .map(key -> Objects.requireNonNullElseGet(byToken.lowerEntry(key.token()), byToken::lastEntry)
                        .getValue())
                .toList();
    }

    /** Returns the command that carries a request to its coordinator. */
    Node.Command toCommand(WorkloadRequest request, ActorRef<RequestListener.Outcome> replyTo, long nowSeconds) {
        return request instanceof Write write
                ? writeCommand(write, replyTo, nowSeconds)
                : readCommand((WorkloadRequest.Read) request, replyTo);
    }

    private Node.Command writeCommand(Write write, ActorRef<RequestListener.Outcome> replyTo, long nowSeconds) {
        var first = mutation(write, nowSeconds);
        if (write.together().isEmpty()) {
            return new ClientCommand.Write(first, write.level(), replyTo);
        }
        var mutations = new ArrayList<>(List.of(first));
        write.together().forEach(other -> mutations.add(mutation(other, nowSeconds)));
        return new ClientCommand.WriteBatch(mutations, /* logged= */ true, write.level(), replyTo);
    }

    private Mutation mutation(Write write, long nowSeconds) {
        return Mutation.of(table, partitionUpdate(keys.get(write.key()), write.version(), nowSeconds))
                .datedAt(nowSeconds);
    }

    private Node.Command readCommand(WorkloadRequest.Read read, ActorRef<RequestListener.Outcome> replyTo) {
        var key = keys.get(read.key());
        if (read.from().isEmpty()) {
            return new ClientCommand.Read(valueQuery(key, read.number()), read.level(), replyTo);
        }
        var range = new TokenRange(keys.get(read.from().getAsInt()).token(), key.token());
        int pageRows = VALUE_ROWS.size() * PAGE_KEYS.get((int) (read.number() % PAGE_KEYS.size()));
        var query = new RangeQuery(
                table, range, Optional.empty(), List.of(VALUE_SLICE), List.of(), Integer.MAX_VALUE, pageRows);
        return new ClientCommand.ReadRange(query, read.level(), replyTo);
    }

    /** Returns the request for the next page if a range read has not reached its key yet. */
    Optional<Node.Command> nextPage(
            WorkloadRequest request, RequestListener.Outcome outcome, ActorRef<RequestListener.Outcome> replyTo) {
        if (outcome instanceof ReadOutcome.Page page
                && findPartition(keys.get(request.key()), page).isEmpty()) {
            return page.next().map(query -> new ClientCommand.ReadRange(query, request.level(), replyTo));
        }
        return Optional.empty();
    }

    /** Returns a query for the value rows of the key with the given index. It skips the markers, which keep growing. */
    public PartitionQuery valueQuery(int key) {
        return PartitionQuery.slice(table, keys.get(key), VALUE_SLICE, Integer.MAX_VALUE);
    }

    /** Returns a query for the key's value rows. The request number selects one of several equivalent query forms. */
    private PartitionQuery valueQuery(Key key, long number) {
        return switch ((int) (number % WAYS_TO_READ)) {
            case 0 -> PartitionQuery.forClusterings(table, key, VALUE_ROWS).withColumns(List.of(COLUMN));
            case 1 ->
                new PartitionQuery(
                        table, key, List.of(VALUE_SLICE), List.of(), /* reversed= */ true, Integer.MAX_VALUE);
            case 2 -> PartitionQuery.slice(table, key, VALUE_SLICE, VALUE_ROWS.size());
            default -> PartitionQuery.slice(table, key, VALUE_SLICE, Integer.MAX_VALUE);
        };
    }

    /** Returns the key by which a driver routes the request. A batch uses its first key, and a range read has none. */
    Optional<Key> routingKey(WorkloadRequest request) {
        return RequestType.of(request) == RequestType.SCAN ? Optional.empty() : Optional.of(keys.get(request.key()));
    }

    /** Returns the replicas of the request's key according to the coordinator's ring view. */
    KnownReplicas knownReplicas(WorkloadRequest request, Contact contact) {
        var token = keys.get(request.key()).token();
        return new KnownReplicas(
                contact.changes(),
                request instanceof Write
                        ? contact.view().writeTargets(new Keyspace(table.keyspace(), contact.replication()), token)
                        : contact.replication().replicas(contact.view().ring(), token),
                contact.unknownMembers());
    }

    /**
     * Builds the partition update of a write. A deletion uses a partition, row, range or cell tombstone; all look the
     * same to a reader.
     */
    private Partition partitionUpdate(Key key, Version version, long nowSeconds) {
        long timestamp = version.timestamp();
        if (!version.isDeletion()) {
            var cell = Cell.live(COLUMN, timestamp, encodeValue(version.number(), valueBytes));
            var rows = valueRows(name -> Row.of(name, cell));
            rows.add(Row.of(markerName(version.number()), Cell.live(COLUMN, timestamp, Bytes.EMPTY)));
            return Partition.of(key, rows);
        }
        var deletion = new Deletion(timestamp, nowSeconds);
        return switch ((int) (version.number() % WAYS_TO_DELETE)) {
            case 0 -> Partition.deleted(key, deletion);
            case 1 -> Partition.of(key, valueRows(name -> Row.deleted(name, deletion)));
            case 2 -> Partition.deleted(key, new RangeTombstone(VALUE_SLICE, deletion));
            default ->
                Partition.of(key, valueRows(name -> Row.of(name, Cell.tombstone(COLUMN, timestamp, nowSeconds))));
        };
    }

    private static List<Row> valueRows(Function<Bytes, Row> row) {
        return VALUE_ROWS.stream().map(row).collect(Collectors.toCollection(ArrayList::new));
    }

    private static Bytes markerName(long number) {
        return Bytes.utf8(MARKER_PREFIX + number);
    }

    /** Returns whether a deletion uses a partition tombstone, which also removes the markers of earlier writes. */
    public static boolean deletesMarkers(Version deletion) {
        return deletion.isDeletion() && deletion.number() % WAYS_TO_DELETE == 0;
    }

    /** Returns the numbers of the writes whose markers are live in the partition. */
    public static NavigableSet<Long> liveMarkers(Partition partition, long nowSeconds) {
        return partition.rows().stream()
                .filter(row -> row.isLive(nowSeconds) && !VALUE_ROWS.contains(row.clustering()))
                .map(row -> Long.valueOf(row.clustering().toUtf8().substring(MARKER_PREFIX.length())))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Encodes a write number as a value: the number, followed by padding derived from it. */
    private static Bytes encodeValue(long number, int valueBytes) {
        var value = ByteBuffer.allocate(valueBytes).putLong(number);
        while (value.hasRemaining()) {
            value.put((byte) (number + value.position()));
        }
        return Bytes.wrap(value.array());
    }

    /** Returns the number that a value encodes, or empty if it is not a number followed by that number's padding. */
    public static OptionalLong decodeValue(Bytes value) {
        return value.size() >= Long.BYTES && value.equals(encodeValue(value.longAt(0), value.size()))
                ? OptionalLong.of(value.longAt(0))
                : OptionalLong.empty();
    }

    /** Converts the outcome of a request into the result that its client sees. */
    Attempt.Result toResult(WorkloadRequest request, RequestListener.Outcome outcome, long nowSeconds) {
        if (outcome instanceof WriteOutcome.Written written) {
            return new Attempt.Acknowledged(written.replicas());
        }
        if (outcome instanceof ReadOutcome.Found found) {
            return new Found(decodeWriteNumber(found.partition(), nowSeconds), found.replicas());
        }
        if (outcome instanceof ReadOutcome.Page page) {
            var partition = findPartition(keys.get(request.key()), page);
            return new Found(
                    partition
                            .map(stored -> decodeWriteNumber(stored, nowSeconds))
                            .orElse(Found.NOTHING),
                    page.replicas());
        }

        // A rejected batch may already have sent some of its writes.
        boolean isBatch = request instanceof Write write && !write.together().isEmpty();
        boolean isRejected = outcome instanceof Unavailable || outcome.result() == RequestListener.Result.REFUSED;
        return isRejected && !isBatch
                ? new Attempt.Refused(outcome.toString())
                : new Attempt.Indeterminate(outcome.toString());
    }

    private static Optional<Partition> findPartition(Key key, ReadOutcome.Page page) {
        return page.partitions().stream()
                .filter(candidate -> candidate.key().equals(key))
                .findFirst();
    }

    /**
     * Decodes a partition to the number of the write whose value it holds, or {@link Found#NOTHING} or
     * {@link Found#UNKNOWN}.
     */
    public long decodeWriteNumber(Partition partition, long nowSeconds) {
        var values = partition.rows().stream()
                .filter(row -> VALUE_ROWS.contains(row.clustering()))
                .flatMap(row -> row.cells().stream())
                .filter(cell -> cell.isLive(nowSeconds))
                .map(Cell::value)
                .toList();
        if (values.isEmpty()) {
            return Found.NOTHING;
        }
        var value = values.get(0);
        long number = value.size() == valueBytes ? value.longAt(0) : Found.UNKNOWN;
        boolean isInAllRows = values.equals(Collections.nCopies(VALUE_ROWS.size(), value));
        if (!isInAllRows || number <= 0) {
            return Found.UNKNOWN;
        }
        return value.equals(encodeValue(number, valueBytes)) ? number : Found.UNKNOWN;
    }

    /** Returns the name of a table as CQL, with its keyspace and in quotes. */
    public static String quotedName(TableId table) {
        return '"' + table.keyspace() + "\".\"" + table.table() + '"';
    }
}
