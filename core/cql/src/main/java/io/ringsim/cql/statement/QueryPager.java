package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import com.datastax.oss.protocol.internal.response.error.ReadFailure;
import io.ringsim.client.ReadOutcome;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.network.MemoryBudget;
import io.ringsim.node.ClientCommand;
import io.ringsim.ring.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Fetches one page of a SELECT. Reads the selected partitions one by one, or scans a token range, until the page is
 * full or the data is exhausted. The pager does not read ahead, so the page after a full page may be empty.
 */
final class QueryPager {
    /**
     * The number of rows to fetch per read when filtering or grouping means that not every row becomes a result row.
     */
    private static final int CHUNK = 5_000;

    /** The size at which a page ends, even if it has fewer rows than the page size. The protocol allows short pages. */
    private static final long PAGE_BYTES = 8 << 20;

    /** The size at which a result fails, like Cassandra's {@code coordinator_read_size_fail_threshold}. */
    private static final long MAX_RESULT_BYTES = 32 << 20;

    private final SelectPlan plan;
    private final ExecutionOptions request;
    private final EvaluationScope scope;
    private final ResultSetBuilder groups;
    private final TombstoneCount tombstones;
    private final Deque<PartitionQuery> partitions = new ArrayDeque<>();
    private final int perPartition;
    private final int limit;
    private final Optional<NearestRows> nearest;
    private final int level;
    private int remaining;
    private Optional<Cursor> cursor;
    private int inPartition;
    /** The row limit of the last indexed read, or 0 before the first. */
    private int indexedChunk;

    /** The row limit that keeps a read within the replicas' limit in bytes, as far as it is known. */
    private int maxChunk = Integer.MAX_VALUE;

    /** The clustering of the last row that was added to the result from the partition being consumed. */
    private Optional<Bytes> lastTaken = Optional.empty();

    /** The position of the last row that was examined. */
    private record Cursor(Bytes key, Optional<Bytes> clustering) {}

    QueryPager(SelectPlan plan, ExecutionOptions request) {
        this.plan = plan;
        this.request = request;
        this.scope = request.scope();
        long mark = scope.budget().used();
        plan.where().checkValues(scope);
        scope.budget().resetTo(mark);
        this.limit = limit(plan.limit());
        check(
                plan.sorting().isEmpty()
                        || request.pageSize() == Integer.MAX_VALUE
                        || plan.restrictions().keys(scope).isEmpty()
                        || plan.restrictions().slices(scope).isEmpty(),
                "Cannot page queries with both ORDER BY and a IN restriction on the partition key; you must either"
                        + " remove the ORDER BY or the IN and sort client side, or disable paging for this query");
        this.groups = new ResultSetBuilder(plan.selection().withHiddenColumns(plan.sorting()), plan.groupBy());
        this.perPartition = plan.isDistinct() ? 1 : limit(plan.perPartitionLimit());
        this.nearest = plan.vectorSearch().map(search -> new NearestRows(plan, request, limit, perPartition));
        this.level = nearest.map(NearestRows::level).orElse(request.level());
        var last = request.pagingState()
                .map(serialized -> PagingState.of(plan.table().id(), serialized));
        this.remaining =
                plan.sorting().isEmpty() ? last.map(PagingState::remaining).orElse(limit) : Integer.MAX_VALUE;
        this.cursor = last.map(state -> new Cursor(state.key(), state.clustering()));
        this.inPartition = last.map(PagingState::inPartition).orElse(0);
        this.tombstones = new TombstoneCount(plan, request, remaining);
    }

    private int limit(Optional<Expression> limit) {
        var value = limit.map(expression -> expression.compute(scope)).filter(computed -> !computed.isUnset());
        if (value.isEmpty()) {
            return Integer.MAX_VALUE;
        }
        check(!value.get().isNull(), "Invalid null value of limit");
        int rows = ValueText.intOf(value.get().bytes());
        check(rows > 0, "LIMIT must be strictly positive");
        return rows;
    }

    StatementStep next() {
        if (plan.virtual().isPresent()) {
            for (var partition : remainingPartitions(plan.virtual().get().get())) {
                if (!consume(partition)) {
                    break;
                }
            }
            return done(true);
        }
        if (!plan.restrictions().hasKeys()) {
            return TokenBounds.of(plan.table().partitioner(), plan.where().token(), scope)
                    .range()
                    .map(range -> RangeQuery.all(plan.table().id(), plan.table().partitioner(), chunk())
                            .within(range))
                    .map(this::indexed)
                    .map(query ->
                            cursor.map(last -> query.from(rangePosition(last))).orElse(query))
                    .map(this::read)
                    .orElseGet(() -> done(false));
        }
        queryPartitions();
        return readNext();
    }

    /**
     * Returns the selected partitions of a virtual table in result order, starting at the key at which the previous page
     * ended. That partition may no longer exist.
     */
    private List<Partition> remainingPartitions(List<Partition> allPartitions) {
        var from = cursor.map(Cursor::key);
        if (plan.restrictions().hasKeys()) {
            return plan.restrictions().keys(scope).stream()
                    .dropWhile(key -> from.isPresent() && !from.get().equals(key))
                    .flatMap(key -> allPartitions.stream()
                            .filter(partition -> partition.key().bytes().equals(key)))
                    .toList();
        }
        return from.map(key -> KeyTokens.decorate(plan.table(), key))
                .map(key -> allPartitions.stream()
                        .dropWhile(partition -> partition.key().compareTo(key) < 0)
                        .toList())
                .orElse(allPartitions);
    }

    /** Restricts a scan to the partitions that a secondary index finds, if one applies. The filters still apply. */
    private RangeQuery indexed(RangeQuery scan) {
        return plan.where()
                .search()
                .map(search -> scan.among(search.candidates(scope)).withLimit(nextIndexedChunk()))
                .orElse(scan);
    }

    /**
     * Returns the row limit for the next indexed read. Most candidates match, so the first read asks only for the rows
     * that the page needs. Each further read asks for twice as many, up to {@link #CHUNK}.
     */
    private int nextIndexedChunk() {
        if (nearest.isPresent()) {
            return NearestRows.CHUNK;
        }
        int wanted = plan.selection().isAggregate() ? CHUNK : Math.min(request.pageSize(), remaining);
        indexedChunk = Math.max(1, Math.min(CHUNK, indexedChunk == 0 ? wanted : 2 * indexedChunk));
        return indexedChunk;
    }

    private RangeQuery.PagingPosition rangePosition(Cursor last) {
        return new RangeQuery.PagingPosition(
                KeyTokens.decorate(plan.table(), last.key()), last.clustering(), Math.max(1, inPartition));
    }

    /** Charges a read to the statement. Each read has its own copy of the slices and columns. */
    static PartitionQuery charged(PartitionQuery query, EvaluationScope scope) {
        long bytes = (long) StatementBudget.VALUE_BYTES * query.slices().size()
                + 8L * query.columns().size();
        scope.budget().charge(MemoryBudget.REQUEST_BYTES + bytes, "the partitions and rows that it reads");
        return query;
    }

    private void queryPartitions() {
        var slices = plan.restrictions().slices(scope);
        for (var bytes :
                slices.isEmpty() ? List.<Bytes>of() : plan.restrictions().keys(scope)) {
            check(!bytes.isEmpty(), "Key may not be empty");
            var key = KeyTokens.decorate(plan.table(), bytes);
            partitions.add(charged(plan.partitionQuery(key, slices), scope));
        }
        cursor.ifPresent(last -> {
            while (!partitions.isEmpty() && !partitions.element().key().bytes().equals(last.key())) {
                partitions.remove();
            }
            continueAfter(last);
        });
    }

    /**
     * Narrows the current partition's query to the rows after the last examined row, or drops the query if no rows can
     * remain.
     */
    private void continueAfter(Cursor last) {
        if (!partitions.isEmpty()) {
            var currentQuery = partitions.remove();
            last.clustering()
                    .filter(clustering -> !clustering.isEmpty())
                    .flatMap(clustering ->
                            currentQuery.after(clustering, plan.table().metadata()))
                    .ifPresent(partitions::addFirst);
        }
    }

    /**
     * Returns the row limit for the next read: the page size if every row becomes a result row, otherwise
     * {@link #CHUNK}.
     */
    private int chunk() {
        if (nearest.isPresent()) {
            return NearestRows.CHUNK;
        }
        boolean isOneToOne = plan.filters().isEmpty()
                && !plan.table().hasDroppedColumns()
                && plan.groupBy().isEmpty()
                && !plan.selection().isAggregate()
                && perPartition == Integer.MAX_VALUE;
        return isOneToOne ? Math.min(request.pageSize(), remaining) : CHUNK;
    }

    private StatementStep readNext() {
        if (partitions.isEmpty() || isFull()) {
            return done(!partitions.isEmpty() || mayHaveMore());
        }
        return readPartition();
    }

    private StatementStep readPartition() {
        int limit = Math.min(chunk(), maxChunk);
        var query = partitions.element().withLimit(limit).at(request.nowSeconds());
        return new StatementStep.Ask<>(
                ReadOutcome.class,
                replyTo -> new ClientCommand.Read(query, ConsistencyCodes.of(level), replyTo),
                outcome -> onRead(outcome, limit));
    }

    private StatementStep onRead(ReadOutcome outcome, int limit) {
        if (!(outcome instanceof ReadOutcome.Found found)) {
            shrinkChunk(outcome, limit);
            return readPartition();
        }
        var partition = found.partition();
        if (!consumeStored(partition, found.replicas())) {
            return done(true);
        }
        long live = partition.rows().stream()
                .filter(row -> row.isLive(request.nowSeconds()))
                .count();
        if (live < limit || perPartition <= inPartition) {
            partitions.remove();
            return readNext();
        }
        if (isFinished()) {
            return done(true);
        }
        cursor.ifPresent(this::continueAfter);
        return partitions.isEmpty() ? readNext() : readPartition();
    }

    /** Lowers the row limit after a read that was too large for the replicas. Throws the error of any other failed read. */
    private void shrinkChunk(ReadOutcome outcome, int limit) {
        if (outcome instanceof ReadOutcome.ReadFailed failed && limit > 1) {
            for (var reason : failed.reasons().values()) {
                if (reason instanceof Rejection.ReadTooLarge large && large.rows() > 0) {
                    maxChunk = Math.max(1, Math.min(limit, large.rows()) / 2);
                    return;
                }
            }
        }
        throw ConsistencyCodes.error(outcome, request::addressOf);
    }

    private StatementStep read(RangeQuery wanted) {
        var query = wanted.withLimit(Math.min(wanted.limit(), maxChunk));
        return new StatementStep.Ask<>(
                ReadOutcome.class,
                replyTo -> new ClientCommand.ReadRange(
                        query.at(request.nowSeconds()), ConsistencyCodes.of(level), replyTo),
                outcome -> onPage(outcome, query));
    }

    private StatementStep onPage(ReadOutcome outcome, RangeQuery query) {
        if (!(outcome instanceof ReadOutcome.Page page)) {
            shrinkChunk(outcome, query.limit());
            return read(query);
        }
        for (var partition : page.partitions()) {
            if (!consumeStored(partition, page.replicas())) {
                return done(true);
            }
        }
        if (page.next().isEmpty() || isFinished()) {
            return done(true);
        }
        return read(page.next().get().withLimit(indexedChunk > 0 ? nextIndexedChunk() : chunk()));
    }

    /**
     * Returns true if grouping or filtering makes it impossible to know, without fetching another page, whether all
     * rows have been read.
     */
    private boolean mayHaveMore() {
        return !plan.groupBy().isEmpty()
                || (!plan.filters().isEmpty() && !plan.restrictions().hasKeyInRestriction());
    }

    private boolean isFull() {
        boolean isWhole = plan.selection().isAggregate() && plan.groupBy().isEmpty();
        boolean isLarge = groups.bytes() >= PAGE_BYTES && request.pageSize() != Integer.MAX_VALUE;
        return !isWhole && (groups.size() >= request.pageSize() || remaining <= 0 || isLarge);
    }

    /** Returns whether the page needs no further read. The last group may continue in the next read. */
    private boolean isFinished() {
        return isFull() && plan.groupBy().isEmpty();
    }

    /** Consumes a partition, and counts its tombstones as far as Cassandra would have scanned it. */
    private boolean consumeStored(Partition partition, List<NodeId> replicas) {
        lastTaken = Optional.empty();
        boolean isConsumed = consume(partition);
        boolean isAtLimit = isFull() || (isCurrentPartition(partition) && inPartition >= perPartition);
        // Through an index, Cassandra reads only the matching rows, not the tombstones between them.
        if (!plan.usesIndex() && (!isAtLimit || lastTaken.isPresent())) {
            tombstones.add(partition, isAtLimit ? lastTaken : Optional.empty(), replicas);
        }
        return isConsumed;
    }

    /** Adds the rows of a partition to the page. Returns false if the page filled up before all rows were consumed. */
    private boolean consume(Partition partition) {
        boolean isCurrentPartition = isCurrentPartition(partition);
        boolean isEmpty = true;
        int count = partition.rowCount();
        for (int i = 0; i < count; i++) {
            var row = partition.row(plan.isReversed() ? count - 1 - i : i);
            if (row.isLive(request.nowSeconds()) && !wasInEarlierPage(partition, row)) {
                boolean isVisible = plan.table().isLive(row, request.nowSeconds());
                isEmpty &= !isVisible;
                if (!consume(partition, row, isVisible)) {
                    return false;
                }
            }
        }
        boolean isStatic = isEmpty
                && !isCurrentPartition
                && plan.includesStaticOnlyPartitions()
                && plan.table().isLive(partition.staticRow(), request.nowSeconds());
        return !isStatic || consume(partition, Row.empty(Bytes.EMPTY), true);
    }

    /** Returns true if the last examined row belongs to this partition. */
    private boolean isCurrentPartition(Partition partition) {
        return cursor.filter(last -> last.key().equals(partition.key().bytes())).isPresent();
    }

    /** Returns true if this row of a virtual table was already returned in an earlier page. */
    private boolean wasInEarlierPage(Partition partition, Row row) {
        return plan.virtual().isPresent()
                && isCurrentPartition(partition)
                && cursor.flatMap(Cursor::clustering)
                        .map(last -> plan.table().order().compare(row.clustering(), last))
                        .map(order -> plan.isReversed() ? order >= 0 : order <= 0)
                        .orElse(true);
    }

    /**
     * Adds a row to the page, and returns false if the page is full. A row that is not visible to clients is skipped
     * like a row that fails a filter.
     */
    private boolean consume(Partition partition, Row row, boolean isVisible) {
        // Of all that is computed for a row, only the result remains.
        long mark = scope.budget().used() - groups.responseBytes();
        boolean isConsumed = evaluate(partition, row, isVisible);
        scope.budget().resetTo(mark);
        scope.budget().charge(groups.responseBytes(), "its result");
        return isConsumed;
    }

    private boolean evaluate(Partition partition, Row row, boolean isVisible) {
        var read = RowScope.of(scope, request.nowSeconds(), plan.table(), partition, row);
        boolean matches = isVisible && plan.filters().stream().allMatch(filter -> filter.accepts(read));
        boolean begins = matches && groups.startsNewRow(read);
        if (begins && isFull()) {
            return false; // the next page resumes after the previous row, with the row count of that row's partition
        }
        if (!isCurrentPartition(partition)) {
            inPartition = 0;
        }
        if (matches && nearest.isPresent()) {
            nearest.get().offer(read);
        } else if (matches) {
            take(read, row, begins);
        }
        cursor = Optional.of(new Cursor(
                partition.key().bytes(),
                row.clustering().isEmpty() ? Optional.empty() : Optional.of(row.clustering())));
        return true;
    }

    /** Adds a matching row to the result, unless DISTINCT or the per-partition limit excludes the row. */
    private void take(RowScope read, Row row, boolean begins) {
        boolean isTaken = plan.isDistinct() ? inPartition == 0 : !begins || inPartition < perPartition;
        if (isTaken) {
            groups.add(read);
            checkResultSize();
            lastTaken = Optional.of(row.clustering());
            inPartition += begins || plan.isDistinct() ? 1 : 0;
            remaining -= begins ? 1 : 0;
        }
    }

    private void checkResultSize() {
        if (groups.bytes() > MAX_RESULT_BYTES) {
            var message = "Operation failed - received 0 responses and 0 failures: READ_SIZE: the result exceeds "
                    + MAX_RESULT_BYTES + " bytes; enable paging, or select fewer columns";
            throw new CqlError(new ReadFailure(message, level, 0, 1, 0, Collections.emptyMap(), false));
        }
    }

    private StatementStep done(boolean hasMore) {
        if (nearest.isPresent()) {
            return new StatementStep.Done(RowsResponse.of(
                    plan.columns(),
                    nearest.get().rows(),
                    Optional.empty(),
                    nearest.get().warnings()));
        }
        var next = hasMore && remaining > 0 && isFull()
                ? cursor.map(last -> new PagingState(last.key(), last.clustering(), remaining, inPartition)
                        .toBuffer(plan.table().id()))
                : Optional.<ByteBuffer>empty();
        var rows = groups.rows(scope);
        return new StatementStep.Done(
                RowsResponse.of(plan.columns(), plan.sorting().isEmpty() ? rows : sorted(rows), next, plan.warnings())
                        .withWarnings(tombstones.finish()));
    }

    /**
     * Sorts the rows of all partitions by ORDER BY and applies LIMIT. The sort values follow the result columns in each
     * row, and are removed here.
     */
    private List<List<Value>> sorted(List<List<Value>> rows) {
        int columns = plan.columns().size();
        Comparator<List<Value>> order = (row, other) -> {
            int result = 0;
            for (int i = 0; i < plan.sorting().size() && result == 0; i++) {
                var column = plan.sorting().get(i);
                var before = row.get(columns + i).bytes();
                var after = other.get(columns + i).bytes();
                result = column.isDescending()
                        ? column.order().compare(after, before)
                        : column.order().compare(before, after);
            }
            return plan.isReversed() ? -result : result;
        };
        return rows.stream()
                .sorted(order)
                .limit(limit)
                .map(row -> row.subList(0, columns))
                .toList();
    }
}
