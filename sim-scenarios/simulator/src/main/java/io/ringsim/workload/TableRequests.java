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
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.workload.Attempt.Found;
import io.ringsim.workload.WorkloadRequest.Write;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
    public static final List<Bytes> NAMES = List.of(Bytes.utf8("a"), Bytes.utf8("b"), Bytes.utf8("c"));
    private static final Slice ALL_NAMES =
            new Slice(Position.before(NAMES.get(0)), Position.after(NAMES.get(NAMES.size() - 1)));

    public static final Bytes COLUMN = Bytes.utf8("value");
    public static final String MARK = "write ";
    private static final int WAYS_TO_DELETE = 4;
    private static final int WAYS_TO_READ = 5;

    // The positions of the columns in the result of a SELECT.
    private static final int KEY_INDEX = 0;
    private static final int CLUSTERING_INDEX = 1;
    private static final int VALUE_INDEX = 2;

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
                workload.keys().keys(workload.keyPrefix(), partitioner, tokens, random.fork("keys")),
                Math.max(Long.BYTES, (workload.valueBytes() + NAMES.size() - 1) / NAMES.size()));
    }

    /** Returns, for each key, the index of the preceding key in token order. */
    List<Integer> keysBefore() {
        var byToken = new TreeMap<Token, Integer>();
        IntStream.range(0, keys.size()).forEach(key -> byToken.put(keys.get(key).token(), key));
        return keys.stream()
                .map(key -> Objects.requireNonNullElseGet(byToken.lowerEntry(key.token()), byToken::lastEntry)
                        .getValue())
                .toList();
    }

    Node.Command command(WorkloadRequest request, ActorRef<RequestListener.Outcome> replyTo, long nowSeconds) {
        return request instanceof Write write
                ? command(write, replyTo, nowSeconds)
                : command((WorkloadRequest.Read) request, replyTo);
    }

    private Node.Command command(Write write, ActorRef<RequestListener.Outcome> replyTo, long nowSeconds) {
        var first = mutation(write, nowSeconds);
        if (write.together().isEmpty()) {
            return new ClientCommand.Write(first, write.level(), replyTo);
        }
        var mutations = new ArrayList<>(List.of(first));
        write.together().forEach(other -> mutations.add(mutation(other, nowSeconds)));
        return new ClientCommand.WriteBatch(mutations, true, write.level(), replyTo);
    }

    private Mutation mutation(Write write, long nowSeconds) {
        return Mutation.of(table, partitionUpdate(keys.get(write.key()), write.version(), nowSeconds));
    }

    private Node.Command command(WorkloadRequest.Read read, ActorRef<RequestListener.Outcome> replyTo) {
        var key = keys.get(read.key());
        if (read.from().isEmpty()) {
            return new ClientCommand.Read(values(key, read.number()), read.level(), replyTo);
        }
        var range = new TokenRange(keys.get(read.from().getAsInt()).token(), key.token());
        var query = new RangeQuery(
                table,
                range,
                Optional.empty(),
                List.of(ALL_NAMES),
                List.of(),
                Integer.MAX_VALUE,
                NAMES.size() * PAGE_KEYS.get((int) (read.number() % PAGE_KEYS.size())));
        return new ClientCommand.ReadRange(query, read.level(), replyTo);
    }

    /** Returns the request for the next page if a range read has not reached its key yet. */
    Optional<Node.Command> nextPage(
            WorkloadRequest request, RequestListener.Outcome outcome, ActorRef<RequestListener.Outcome> replyTo) {
        if (outcome instanceof ReadOutcome.Page page
                && find(keys.get(request.key()), page).isEmpty()) {
            return page.next().map(query -> new ClientCommand.ReadRange(query, request.level(), replyTo));
        }
        return Optional.empty();
    }

    /** Returns a query for the value rows of the key with the given index. It skips the markers, which keep growing. */
    public PartitionQuery values(int key) {
        return PartitionQuery.slice(table, keys.get(key), ALL_NAMES, Integer.MAX_VALUE);
    }

    /** Returns a query for the key's value rows. The request number selects one of several equivalent query forms. */
    private PartitionQuery values(Key key, long number) {
        return switch ((int) (number % WAYS_TO_READ)) {
            case 0 -> PartitionQuery.named(table, key, NAMES).of(List.of(COLUMN));
            case 1 -> new PartitionQuery(table, key, List.of(ALL_NAMES), List.of(), true, Integer.MAX_VALUE);
            case 2 -> PartitionQuery.slice(table, key, ALL_NAMES, NAMES.size());
            default -> PartitionQuery.slice(table, key, ALL_NAMES, Integer.MAX_VALUE);
        };
    }

    /** Returns the key by which a driver routes the request: that of its first statement, and none for a range read. */
    Optional<Key> routingKey(WorkloadRequest request) {
        return RequestType.of(request) == RequestType.SCAN ? Optional.empty() : Optional.of(keys.get(request.key()));
    }

    /** Returns the replicas of the request's key according to the coordinator's ring view. */
    KnownReplicas replicas(WorkloadRequest request, Contact contact) {
        var token = keys.get(request.key()).token();
        return new KnownReplicas(
                contact.changes(),
                request instanceof Write
                        ? contact.view().writeTargets(contact.replication(), token)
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
            var cell = Cell.live(COLUMN, timestamp, value(version.number(), valueBytes));
            var rows = rows(name -> Row.of(name, cell));
            rows.add(Row.of(mark(version.number()), Cell.live(COLUMN, timestamp, Bytes.EMPTY)));
            return Partition.of(key, rows);
        }
        var deletion = new Deletion(timestamp, nowSeconds);
        return switch ((int) (version.number() % WAYS_TO_DELETE)) {
            case 0 -> Partition.deleted(key, deletion);
            case 1 -> Partition.of(key, rows(name -> Row.deleted(name, deletion)));
            case 2 -> Partition.deleted(key, new RangeTombstone(ALL_NAMES, deletion));
            default -> Partition.of(key, rows(name -> Row.of(name, Cell.tombstone(COLUMN, timestamp, nowSeconds))));
        };
    }

    private static List<Row> rows(Function<Bytes, Row> row) {
        return NAMES.stream().map(row).collect(Collectors.toCollection(ArrayList::new));
    }

    private static Bytes mark(long number) {
        return Bytes.utf8(MARK + number);
    }

    /** Returns whether this deletion also removes the markers of earlier writes. */
    public static boolean deletesMarks(Version deletion) {
        return deletion.isDeletion() && deletion.number() % WAYS_TO_DELETE == 0;
    }

    /** Returns the numbers of the writes whose markers are live in the partition. */
    public static NavigableSet<Long> marks(Partition partition, long nowSeconds) {
        return partition.rows().stream()
                .filter(row -> row.isLive(nowSeconds) && !NAMES.contains(row.clustering()))
                .map(row -> Long.valueOf(row.clustering().toUtf8().substring(MARK.length())))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Encodes a write number as a value: the number, followed by padding derived from it. */
    private static Bytes value(long number, int valueBytes) {
        var value = ByteBuffer.allocate(valueBytes).putLong(number);
        while (value.hasRemaining()) {
            value.put((byte) (number + value.position()));
        }
        return Bytes.wrap(value.array());
    }

    /** Returns the number that a value encodes, or empty if it is not a number followed by that number's padding. */
    public static OptionalLong numberOf(Bytes value) {
        return value.size() >= Long.BYTES && value.equals(value(value.longAt(0), value.size()))
                ? OptionalLong.of(value.longAt(0))
                : OptionalLong.empty();
    }

    Attempt.Result result(WorkloadRequest request, RequestListener.Outcome outcome, long nowSeconds) {
        if (outcome instanceof WriteOutcome.Written written) {
            return new Attempt.Acknowledged(written.replicas());
        }
        if (outcome instanceof ReadOutcome.Found found) {
            return new Found(number(found.partition(), nowSeconds), found.replicas());
        }
        if (outcome instanceof ReadOutcome.Page page) {
            var partition = find(keys.get(request.key()), page);
            return new Found(
                    partition.map(stored -> number(stored, nowSeconds)).orElse(Found.NOTHING), page.replicas());
        }

        // A rejected batch may already have sent some of its writes.
        boolean isBatch = request instanceof Write write && !write.together().isEmpty();
        boolean isRejected = outcome instanceof Unavailable || outcome.result() == RequestListener.Result.REFUSED;
        return isRejected && !isBatch
                ? new Attempt.Refused(outcome.toString())
                : new Attempt.Indeterminate(outcome.toString());
    }

    private static Optional<Partition> find(Key key, ReadOutcome.Page page) {
        return page.partitions().stream()
                .filter(candidate -> candidate.key().equals(key))
                .findFirst();
    }

    /**
     * Decodes a partition to the number of the write whose value it holds, or {@link Found#NOTHING} or
     * {@link Found#UNKNOWN}.
     */
    public long number(Partition partition, long nowSeconds) {
        var values = partition.rows().stream()
                .filter(row -> NAMES.contains(row.clustering()))
                .flatMap(row -> row.cells().stream())
                .filter(cell -> cell.isLive(nowSeconds))
                .map(Cell::value)
                .toList();
        if (values.isEmpty()) {
            return Found.NOTHING;
        }
        var value = values.get(0);
        long number = value.size() == valueBytes ? value.longAt(0) : Found.UNKNOWN;
        boolean isWhole = values.equals(Collections.nCopies(NAMES.size(), value));
        return isWhole && number > 0 && value.equals(value(number, valueBytes)) ? number : Found.UNKNOWN;
    }

    /** Returns the CQL statements with the effect of a write. CQL sees the table as {@code (key, column1, value)}. */
    static Stream<String> cql(Mutation write) {
        return write.updates().stream().flatMap(update -> cql(update.table(), update.partition()).stream());
    }

    private static List<String> cql(TableId table, Partition update) {
        var key = blob(update.key().bytes());
        LongFunction<String> delete =
                timestamp -> "DELETE FROM " + quoted(table) + " USING TIMESTAMP " + timestamp + " WHERE key = " + key;
        var statements = new ArrayList<String>();
        if (!update.deletion().isLive()) {
            statements.add(delete.apply(update.deletion().markedForDeleteAt()));
        }
        for (var range : update.rangeTombstones()) {
            statements.add(delete.apply(range.deletion().markedForDeleteAt()) + " AND " + cql(List.of(range.slice())));
        }
        for (var row : update.rows()) {
            var name = blob(row.clustering());
            var cell = row.cell(COLUMN);
            long timestamp = cell.map(Cell::timestamp).orElse(row.deletion().markedForDeleteAt());
            if (cell.isPresent() && cell.get().isLive(0)) {
                statements.add("INSERT INTO " + quoted(table) + " (key, column1, value) VALUES (" + key + ", " + name
                        + ", " + blob(cell.get().value()) + ") USING TIMESTAMP " + timestamp);
            } else {
                statements.add(delete.apply(timestamp) + " AND column1 = " + name);
            }
        }
        return statements;
    }

    /** Returns the CQL statement of a partition read. */
    static String cql(PartitionQuery read) {
        return select(read.table(), read.slices()) + " AND key = "
                + blob(read.key().bytes()) + (read.reversed() ? " ORDER BY column1 DESC" : "") + " LIMIT "
                + read.limit();
    }

    /** Returns the CQL statement that reads all pages of a range, which must not wrap around. */
    static String cql(RangeQuery read) {
        return select(read.table(), read.slices()) + bound(">", read.range().left())
                + bound("<=", read.range().right()) + " ALLOW FILTERING";
    }

    private static String select(TableId table, List<Slice> slices) {
        return "SELECT key, column1, value FROM " + quoted(table) + " WHERE " + cql(slices);
    }

    /** Returns the restriction to one inclusive slice, or to several single rows. */
    private static String cql(List<Slice> slices) {
        var sliceStarts =
                slices.stream().map(slice -> blob(slice.from().clustering())).toList();
        return slices.size() > 1
                ? "column1 IN (" + String.join(", ", sliceStarts) + ")"
                : "column1 >= " + sliceStarts.get(0) + " AND column1 <= "
                        + blob(slices.get(0).to().clustering());
    }

    private static String bound(String operator, Token token) {
        var literal = tokenLiteral(token);
        return token.isMinimum() ? "" : " AND token(key) " + operator + " " + literal;
    }

    private static String tokenLiteral(Token token) {
        if (token instanceof Token.StringToken) {
            return "'" + token.toString().replace("'", "''") + "'";
        }
        return (token instanceof Token.BytesToken ? "0x" : "") + token;
    }

    /** Returns the partitions with the rows that the CQL statement of a read has returned, in token order. */
    static List<Partition> partitions(Partitioner partitioner, List<List<Bytes>> result) {
        var rows = new TreeMap<Key, List<Row>>();
        var byClustering = result.stream()
                .sorted(Comparator.comparing(row -> row.get(CLUSTERING_INDEX)))
                .toList();
        for (var row : byClustering) {
            rows.computeIfAbsent(Key.of(partitioner, row.get(KEY_INDEX)), any -> new ArrayList<>())
                    .add(Row.of(row.get(CLUSTERING_INDEX), Cell.live(COLUMN, 0, row.get(VALUE_INDEX))));
        }
        return rows.entrySet().stream()
                .map(entry -> Partition.of(entry.getKey(), entry.getValue()))
                .toList();
    }

    public static String quoted(TableId table) {
        return '"' + table.keyspace() + "\".\"" + table.table() + '"';
    }

    static String blob(Bytes bytes) {
        return "0x" + bytes.toHex();
    }
}
