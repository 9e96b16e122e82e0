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
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Fetches one page of a SELECT. Reads the selected partitions one by one, or scans a token range, until the page is
 * full or the data is exhausted. The pager does not read ahead, so the page after a full page may be empty.
 *
 * <p>{@link #start} chooses among three sources of rows. A virtual table supplies its partitions at once. A query with
 * partition keys alternates between {@link #readPartition} and {@link #onRead}. A scan alternates between
 * {@link #readRange} and {@link #onPage}. All of them pass their rows to {@link #consumeRow}, which filters each row,
 * adds it to the result and moves the cursor. {@link #finishPage} turns the cursor into the client's paging state.
 */
final class QueryPager {
    /**
     * The number of rows to fetch per read when filtering or grouping means that not every row becomes a result row.
     */
    private static final int ROWS_PER_READ = 5_000;

    /** The size at which a page ends, even if it has fewer rows than the page size. The protocol allows short pages. */
    private static final long PAGE_BYTES = 8 << 20;

    /** The size at which a result fails, like Cassandra's {@code coordinator_read_size_fail_threshold}. */
    private static final long MAX_RESULT_BYTES = 32 << 20;

    private final SelectPlan plan;
    private final ExecutionOptions request;
    private final EvaluationScope scope;
    private final ResultSetBuilder results;
    private final TombstoneCount tombstones;
    private final Deque<PartitionQuery> pendingQueries = new ArrayDeque<>();
    private final int perPartitionLimit;
    private final int limit;
    private final Optional<NearestRows> nearestRows;
    private final int level;
    /** The number of result rows that LIMIT still allows, in this page and later ones. */
    private int remainingRows;

    private Optional<Cursor> cursor;

    /** The number of result rows from the cursor's partition, including those of earlier pages. */
    private int rowsInPartition;

    /** The row limit of the last indexed read, or 0 before the first. */
    private int lastIndexedReadLimit;

    /** The cap on the row limit of each read. It is lowered whenever the replicas reject a read as too large. */
    private int maxRowsPerRead = Integer.MAX_VALUE;

    /** The clustering of the last row that was added to the result from the partition being consumed. */
    private Optional<Bytes> lastAddedClustering = Optional.empty();

    /** The position of the last row that was examined. */
    private record Cursor(Bytes key, Optional<Bytes> clustering) {}

    QueryPager(SelectPlan plan, ExecutionOptions request) {
        this.plan = plan;
        this.request = request;
        this.scope = request.scope();
        long mark = scope.budget().usedBytes();
        plan.filtering().where().checkValues(scope);
        scope.budget().resetTo(mark);
        this.limit = evaluateLimit(plan.limits().total());
        checkCanPage();
        this.results = new ResultSetBuilder(
                plan.selection().withHiddenColumns(plan.ordering().sorting()), plan.groupBy());
        this.perPartitionLimit =
                plan.limits().isDistinct() ? 1 : evaluateLimit(plan.limits().perPartition());
        this.nearestRows =
                plan.ordering().vectorSearch().map(search -> new NearestRows(plan, request, limit, perPartitionLimit));
        this.level = nearestRows.map(NearestRows::level).orElse(request.level());
        var last = request.pagingState()
                .map(serialized -> PagingState.of(plan.table().id(), serialized));
        this.remainingRows = plan.ordering().sorting().isEmpty()
                ? last.map(PagingState::remaining).orElse(limit)
                : Integer.MAX_VALUE;
        this.cursor = last.map(state -> new Cursor(state.key(), state.clustering()));
        this.rowsInPartition = last.map(PagingState::rowsInPartition).orElse(0);
        this.tombstones = new TombstoneCount(plan, request, remainingRows);
    }

    /** Rejects paging if the rows of several partitions must be sorted together, unless the query selects nothing. */
    private void checkCanPage() {
        if (plan.ordering().sorting().isEmpty() || request.pageSize() == Integer.MAX_VALUE) {
            return;
        }
        boolean selectsNothing = plan.restrictions().keys(scope).isEmpty()
                || plan.restrictions().slices(scope).isEmpty();
        check(
                selectsNothing,
                "Cannot page queries with both ORDER BY and a IN restriction on the partition key; you must either"
                        + " remove the ORDER BY or the IN and sort client side, or disable paging for this query");
    }

    private int evaluateLimit(Optional<Expression> limit) {
        var value = limit.map(expression -> expression.compute(scope)).filter(computed -> !computed.isUnset());
        if (value.isEmpty()) {
            return Integer.MAX_VALUE;
        }
        check(!value.get().isNull(), "Invalid null value of limit");
        int rows = ValueText.intOf(value.get().bytes());
        check(rows > 0, "LIMIT must be strictly positive");
        return rows;
    }

    /** Returns the first step that fetches the page. */
    StatementStep start() {
        if (plan.virtual().isPresent()) {
            for (var partition : remainingPartitions(plan.virtual().get().get())) {
                if (!consumePartition(partition)) {
                    break;
                }
            }
            return finishPage(/* mayHaveMoreRows= */ true);
        }
        if (!plan.restrictions().hasKeys()) {
            return startScan();
        }
        enqueuePartitionQueries();
        return readNextOrFinish();
    }

    private StatementStep startScan() {
        var table = plan.table();
        var range = TokenBounds.of(table.partitioner(), plan.filtering().where().token(), scope)
                .range();
        if (range.isEmpty()) {
            return finishPage(/* mayHaveMoreRows= */ false);
        }
        var query = restrictToIndex(
                RangeQuery.all(table.id(), table.partitioner(), nextReadLimit()).restrictTo(range.get()));
        return readRange(cursor.isPresent() ? query.resumeAfter(rangePosition(cursor.get())) : query);
    }

    /**
     * Returns the selected partitions of a virtual table in result order, starting at the key at which the previous page
     * ended. That partition may no longer exist.
     */
    private List<Partition> remainingPartitions(List<Partition> allPartitions) {
        var from = cursor.map(Cursor::key);
        if (plan.restrictions().hasKeys()) {
            var byKey = new TreeMap<Bytes, Partition>();
            allPartitions.forEach(partition -> byKey.put(partition.key().bytes(), partition));
            return plan.restrictions().keys(scope).stream()
                    .dropWhile(key -> from.isPresent() && !from.get().equals(key))
                    .flatMap(key -> Stream.ofNullable(byKey.get(key)))
                    .toList();
        }
        if (from.isEmpty()) {
            return allPartitions;
        }
        var firstKey = KeyTokens.decorate(plan.table(), from.get());
        return allPartitions.stream()
                .dropWhile(partition -> partition.key().compareTo(firstKey) < 0)
                .toList();
    }

    /** Restricts a scan to the partitions that a secondary index finds, if one applies. The filters still apply. */
    private RangeQuery restrictToIndex(RangeQuery scan) {
        return plan.filtering()
                .where()
                .search()
                .map(search -> scan.withCandidates(search.candidates(scope)).withLimit(advanceIndexedReadLimit()))
                .orElse(scan);
    }

    /**
     * Sets and returns the row limit for the next indexed read. Most candidates match, so the first read asks only for the rows
     * that the page needs. Each further read asks for twice as many, up to {@link #ROWS_PER_READ}.
     */
    private int advanceIndexedReadLimit() {
        if (nearestRows.isPresent()) {
            return NearestRows.CHUNK;
        }
        int neededRows = plan.selection().isAggregate() ? ROWS_PER_READ : Math.min(request.pageSize(), remainingRows);
        lastIndexedReadLimit =
                Math.max(1, Math.min(ROWS_PER_READ, lastIndexedReadLimit == 0 ? neededRows : 2 * lastIndexedReadLimit));
        return lastIndexedReadLimit;
    }

    private RangeQuery.PagingPosition rangePosition(Cursor last) {
        return new RangeQuery.PagingPosition(
                KeyTokens.decorate(plan.table(), last.key()), last.clustering(), Math.max(1, rowsInPartition));
    }

    /** Charges a read to the statement. Each read has its own copy of the slices and columns. */
    static PartitionQuery chargeRead(PartitionQuery query, EvaluationScope scope) {
        long bytes = (long) StatementBudget.VALUE_BYTES * query.slices().size()
                + (long) Long.BYTES * query.columns().size();
        scope.budget().charge(MemoryBudget.REQUEST_BYTES + bytes, "the partitions and rows that it reads");
        return query;
    }

    /** Queues one query for each selected partition, starting at the position where the previous page ended. */
    private void enqueuePartitionQueries() {
        var slices = plan.restrictions().slices(scope);
        for (var bytes :
                slices.isEmpty() ? List.<Bytes>of() : plan.restrictions().keys(scope)) {
            check(!bytes.isEmpty(), "Key may not be empty");
            var key = KeyTokens.decorate(plan.table(), bytes);
            pendingQueries.add(chargeRead(plan.partitionQuery(key, slices), scope));
        }
        cursor.ifPresent(last -> {
            while (!pendingQueries.isEmpty()
                    && !pendingQueries.element().key().bytes().equals(last.key())) {
                pendingQueries.remove();
            }
            continueAfter(last);
        });
    }

    /**
     * Narrows the current partition's query to the rows after the last examined row, or drops the query if no rows can
     * remain.
     */
    private void continueAfter(Cursor last) {
        if (!pendingQueries.isEmpty()) {
            var currentQuery = pendingQueries.remove();
            last.clustering()
                    .filter(clustering -> !clustering.isEmpty())
                    .flatMap(clustering ->
                            currentQuery.resumeAfter(clustering, plan.table().metadata()))
                    .ifPresent(pendingQueries::addFirst);
        }
    }

    /**
     * Returns the row limit for the next read: the page size if every row becomes a result row, otherwise
     * {@link #ROWS_PER_READ}.
     */
    private int nextReadLimit() {
        if (nearestRows.isPresent()) {
            return NearestRows.CHUNK;
        }
        boolean isOneToOne = plan.filtering().filters().isEmpty()
                && !plan.table().hasDroppedColumns()
                && plan.groupBy().isEmpty()
                && !plan.selection().isAggregate()
                && perPartitionLimit == Integer.MAX_VALUE;
        return isOneToOne ? Math.min(request.pageSize(), remainingRows) : ROWS_PER_READ;
    }

    private StatementStep readNextOrFinish() {
        if (pendingQueries.isEmpty() || isFull()) {
            return finishPage(!pendingQueries.isEmpty() || mayHaveMore());
        }
        return readPartition();
    }

    private StatementStep readPartition() {
        int limit = Math.min(nextReadLimit(), maxRowsPerRead);
        var query = pendingQueries.element().withLimit(limit).withNowSeconds(request.nowSeconds());
        return new StatementStep.Ask<>(
                ReadOutcome.class,
                replyTo -> new ClientCommand.Read(query, ConsistencyCodes.levelOf(level), replyTo),
                outcome -> onRead(outcome, limit));
    }

    private StatementStep onRead(ReadOutcome outcome, int limit) {
        if (!(outcome instanceof ReadOutcome.Found found)) {
            lowerReadLimitOrThrow(outcome, limit);
            return readPartition();
        }
        var partition = found.partition();
        if (!consumeStored(partition, found.skippedTombstones(), found.replicas())) {
            return finishPage(/* mayHaveMoreRows= */ true);
        }
        long liveRowCount = partition.rows().stream()
                .filter(row -> row.isLive(request.nowSeconds()))
                .count();
        boolean isPartitionDone = liveRowCount < limit || perPartitionLimit <= rowsInPartition;
        if (isPartitionDone) {
            pendingQueries.remove();
            return readNextOrFinish();
        }
        if (isFinished()) {
            return finishPage(/* mayHaveMoreRows= */ true);
        }
        cursor.ifPresent(this::continueAfter);
        return pendingQueries.isEmpty() ? readNextOrFinish() : readPartition();
    }

    /** Lowers the row limit after a read that was too large for the replicas. Throws the error of any other failed read. */
    private void lowerReadLimitOrThrow(ReadOutcome outcome, int limit) {
        if (outcome instanceof ReadOutcome.ReadFailed failed && limit > 1) {
            for (var reason : failed.reasons().values()) {
                if (reason instanceof Rejection.ReadTooLarge large) {
                    maxRowsPerRead = Math.max(1, Math.min(limit, large.rows()) / 2);
                    return;
                }
            }
        }
        throw ConsistencyCodes.toError(outcome, request::addressOf);
    }

    private StatementStep readRange(RangeQuery requested) {
        var query = requested.withLimit(Math.min(requested.limit(), maxRowsPerRead));
        return new StatementStep.Ask<>(
                ReadOutcome.class,
                replyTo -> new ClientCommand.ReadRange(
                        query.withNowSeconds(request.nowSeconds()), ConsistencyCodes.levelOf(level), replyTo),
                outcome -> onPage(outcome, query));
    }

    private StatementStep onPage(ReadOutcome outcome, RangeQuery query) {
        if (!(outcome instanceof ReadOutcome.Page page)) {
            lowerReadLimitOrThrow(outcome, query.limit());
            return readRange(query);
        }
        for (var partition : page.partitions()) {
            if (!consumeStored(partition, /* skippedTombstones= */ 0, page.replicas())) {
                return finishPage(/* mayHaveMoreRows= */ true);
            }
        }
        if (page.next().isEmpty() || isFinished()) {
            return finishPage(/* mayHaveMoreRows= */ true);
        }
        boolean isIndexedScan = lastIndexedReadLimit > 0;
        return readRange(page.next().get().withLimit(isIndexedScan ? advanceIndexedReadLimit() : nextReadLimit()));
    }

    /**
     * Returns true if grouping or filtering makes it impossible to know, without fetching another page, whether all
     * rows have been read.
     */
    private boolean mayHaveMore() {
        return !plan.groupBy().isEmpty()
                || (!plan.filtering().filters().isEmpty()
                        && !plan.restrictions().hasKeyInRestriction());
    }

    /**
     * Returns true if the page cannot take another result row, because it has reached the page size, LIMIT or
     * {@link #PAGE_BYTES}. An aggregate without GROUP BY must see all rows, so its page is never full.
     */
    private boolean isFull() {
        boolean isSingleAggregate =
                plan.selection().isAggregate() && plan.groupBy().isEmpty();
        boolean isLarge = results.bytes() >= PAGE_BYTES && request.pageSize() != Integer.MAX_VALUE;
        return !isSingleAggregate && (results.size() >= request.pageSize() || remainingRows <= 0 || isLarge);
    }

    /**
     * Returns true if the page needs no further read. With GROUP BY, a full page still needs one, because its last group
     * may have more rows.
     */
    private boolean isFinished() {
        return isFull() && plan.groupBy().isEmpty();
    }

    /**
     * Adds the rows of a partition that was read from replicas to the page, and counts its tombstones. Cassandra stops
     * scanning when it reaches a limit, so the tombstones after that row are not counted. Returns false if the page
     * filled up before all rows were consumed.
     */
    private boolean consumeStored(Partition partition, int skippedTombstones, List<NodeId> replicas) {
        lastAddedClustering = Optional.empty();
        boolean isConsumed = consumePartition(partition);
        boolean isAtLimit = isFull() || (isCurrentPartition(partition) && rowsInPartition >= perPartitionLimit);
        boolean wasScanned = !isAtLimit || lastAddedClustering.isPresent();
        // Through an index, Cassandra reads only the matching rows, not the tombstones between them.
        if (wasScanned && !plan.filtering().usesIndex()) {
            tombstones.add(partition, skippedTombstones, isAtLimit ? lastAddedClustering : Optional.empty(), replicas);
        }
        return isConsumed;
    }

    /** Adds the rows of a partition to the page. Returns false if the page filled up before all rows were consumed. */
    private boolean consumePartition(Partition partition) {
        boolean isCurrentPartition = isCurrentPartition(partition);
        boolean hasNoVisibleRow = true;
        int rowCount = partition.rowCount();
        for (int i = 0; i < rowCount; i++) {
            var row = partition.row(plan.ordering().isReversed() ? rowCount - 1 - i : i);
            if (row.isLive(request.nowSeconds()) && !wasInEarlierPage(partition, row)) {
                boolean isVisible = plan.table().isLive(row, request.nowSeconds());
                hasNoVisibleRow &= !isVisible;
                if (!consumeRow(partition, row, isVisible)) {
                    return false;
                }
            }
        }
        boolean isStaticOnly = hasNoVisibleRow
                && !isCurrentPartition
                && plan.filtering().includesStaticOnlyPartitions()
                && plan.table().isLive(partition.staticRow(), request.nowSeconds());
        return !isStaticOnly || consumeRow(partition, Row.empty(Bytes.EMPTY), /* isVisible= */ true);
    }

    /** Returns true if the last examined row belongs to this partition. */
    private boolean isCurrentPartition(Partition partition) {
        return cursor.filter(last -> last.key().equals(partition.key().bytes())).isPresent();
    }

    /** Returns true if this row of a virtual table was already returned in an earlier page. */
    private boolean wasInEarlierPage(Partition partition, Row row) {
        if (plan.virtual().isEmpty() || !isCurrentPartition(partition)) {
            return false;
        }
        var lastClustering = cursor.flatMap(Cursor::clustering);
        if (lastClustering.isEmpty()) {
            return true;
        }
        int order = plan.table().order().compare(row.clustering(), lastClustering.get());
        return plan.ordering().isReversed() ? order >= 0 : order <= 0;
    }

    /**
     * Adds a row to the page, and returns false if the page is full. A row that is not visible to clients is skipped
     * like a row that fails a filter.
     */
    private boolean consumeRow(Partition partition, Row row, boolean isVisible) {
        // Intermediate values are released after each row, so only the result stays charged.
        long mark = scope.budget().usedBytes() - results.responseBytes();
        boolean isConsumed = examineRow(partition, row, isVisible);
        scope.budget().resetTo(mark);
        scope.budget().charge(results.responseBytes(), "its result");
        return isConsumed;
    }

    private boolean examineRow(Partition partition, Row row, boolean isVisible) {
        var rowScope = RowScope.of(scope, request.nowSeconds(), plan.table(), partition, row);
        boolean matches = isVisible && plan.filtering().filters().stream().allMatch(filter -> filter.accepts(rowScope));
        boolean startsResultRow = matches && results.startsNewRow(rowScope);
        if (startsResultRow && isFull()) {
            // The cursor and rowsInPartition still describe the previous row, so the next page starts with this one.
            return false;
        }
        if (!isCurrentPartition(partition)) {
            rowsInPartition = 0;
        }
        if (matches && nearestRows.isPresent()) {
            nearestRows.get().offer(rowScope);
        } else if (matches) {
            addToResult(rowScope, row, startsResultRow);
        }
        cursor = Optional.of(new Cursor(
                partition.key().bytes(),
                row.clustering().isEmpty() ? Optional.empty() : Optional.of(row.clustering())));
        return true;
    }

    /** Adds a matching row to the result, unless DISTINCT or the per-partition limit excludes the row. */
    private void addToResult(RowScope rowScope, Row row, boolean startsResultRow) {
        boolean isWithinLimit = !startsResultRow || rowsInPartition < perPartitionLimit;
        boolean isIncluded = plan.limits().isDistinct() ? rowsInPartition == 0 : isWithinLimit;
        if (isIncluded) {
            results.add(rowScope);
            checkResultSize();
            lastAddedClustering = Optional.of(row.clustering());
            if (startsResultRow || plan.limits().isDistinct()) {
                rowsInPartition++;
            }
            if (startsResultRow) {
                remainingRows--;
            }
        }
    }

    private void checkResultSize() {
        if (results.bytes() > MAX_RESULT_BYTES) {
            var message = "Operation failed - received 0 responses and 0 failures: READ_SIZE: the result exceeds "
                    + MAX_RESULT_BYTES + " bytes; enable paging, or select fewer columns";
            throw new CqlError(new ReadFailure(
                    message,
                    level,
                    /* received= */ 0,
                    /* blockFor= */ 1,
                    /* numFailures= */ 0,
                    Collections.emptyMap(),
                    /* dataPresent= */ false));
        }
    }

    /** Builds the response. It has a paging state only if the page is full and more rows may follow. */
    private StatementStep finishPage(boolean mayHaveMoreRows) {
        if (nearestRows.isPresent()) {
            return new StatementStep.Done(RowsResponse.of(
                    plan.columns(),
                    nearestRows.get().rows(),
                    Optional.empty(),
                    nearestRows.get().warnings()));
        }
        boolean hasNextPage = mayHaveMoreRows && remainingRows > 0 && isFull();
        var next = hasNextPage
                ? cursor.map(last -> new PagingState(last.key(), last.clustering(), remainingRows, rowsInPartition)
                        .toBuffer(plan.table().id()))
                : Optional.<ByteBuffer>empty();
        var rows = results.build(scope);
        var orderedRows = plan.ordering().sorting().isEmpty() ? rows : sortAndLimit(rows);
        return new StatementStep.Done(RowsResponse.of(plan.columns(), orderedRows, next, plan.warnings())
                .withWarnings(tombstones.finish()));
    }

    /**
     * Sorts the rows of all partitions by ORDER BY and applies LIMIT. The sort values follow the result columns in each
     * row, and are removed here.
     */
    private List<List<Value>> sortAndLimit(List<List<Value>> rows) {
        int columns = plan.columns().size();
        return rows.stream()
                .sorted(this::compareRows)
                .limit(limit)
                .map(row -> row.subList(0, columns))
                .toList();
    }

    private int compareRows(List<Value> left, List<Value> right) {
        int firstSortValue = plan.columns().size();
        int order = 0;
        for (int i = 0; i < plan.ordering().sorting().size() && order == 0; i++) {
            var column = plan.ordering().sorting().get(i);
            var leftValue = left.get(firstSortValue + i).bytes();
            var rightValue = right.get(firstSortValue + i).bytes();
            order = column.isDescending()
                    ? column.order().compare(rightValue, leftValue)
                    : column.order().compare(leftValue, rightValue);
        }
        return plan.ordering().isReversed() ? -order : order;
    }
}
