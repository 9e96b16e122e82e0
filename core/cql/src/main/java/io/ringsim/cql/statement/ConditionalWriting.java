package io.ringsim.cql.statement;

import static io.ringsim.cql.answer.CqlError.check;

import io.ringsim.coordinator.ConditionalOutcome;
import io.ringsim.coordinator.ReadOutcome;
import io.ringsim.coordinator.WriteOutcome;
import io.ringsim.cql.answer.CqlError;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.schema.Table;
import io.ringsim.cql.statement.Writing.Part;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.node.ClientCommand;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Writes to one partition that are done only if conditions hold: all of them, or none. */
final class ConditionalWriting {
    private static final String APPLIED = "[applied]";

    private final List<Part> parts;
    private final Execution request;
    private final Table table;
    private final boolean isBatch;
    private volatile Optional<CqlError> refusal = Optional.empty();

    private ConditionalWriting(List<Part> parts, Execution request, boolean isBatch) {
        this.parts = parts;
        this.request = request;
        this.table = parts.get(0).modification().table();
        this.isBatch = isBatch;
    }

    static StatementStep of(List<Part> parts, Execution request, boolean isBatch) {
        return new ConditionalWriting(parts, request, isBatch).ask();
    }

    private StatementStep ask() {
        check(
                Levels.isSerial(request.serial()),
                "Invalid consistency for conditional update. Must be one of SERIAL or LOCAL_SERIAL");
        check(
                !Levels.isSerial(request.level()),
                Levels.of(request.level())
                        + " is not supported as conditional update commit consistency. Use ANY if you"
                        + " mean \"make sure it is accepted but I don't care how many replicas commit it for non-SERIAL"
                        + " reads\"");
        var keys = new LinkedHashSet<Key>();
        parts.forEach(part -> keys.addAll(part.modification().keys(part.request())));
        check(
                parts.stream().allMatch(part -> part.modification().table().id().equals(table.id())),
                "Batch with conditions cannot span multiple tables");
        parts.forEach(part -> checkOneRow(part.modification()));
        check(keys.size() == 1, "Batch with conditions cannot span multiple partitions");
        checkNoContradiction();
        var read = PartitionQuery.all(table.id(), keys.iterator().next());
        return new StatementStep.Ask<>(
                ConditionalOutcome.class,
                replyTo -> new ClientCommand.WriteIf(
                        read, this::decide, Levels.of(request.serial()), Levels.of(request.level()), replyTo),
                this::after);
    }

    private void checkOneRow(Modification write) {
        var refusal = " is not supported with conditional "
                + (write.verb() == Modification.Verb.DELETE ? "deletions" : "updates");
        check(
                !write.access().isOfSeveralKeys(),
                isBatch
                        ? "Batch with conditions cannot span multiple partitions "
                        : "IN on the partition key" + refusal);
        check(
                write.access().prefix().stream().noneMatch(Restriction::isIn),
                "IN on the clustering key columns" + refusal);
    }

    /** One row of a batch has tests of its columns, or IF EXISTS, or IF NOT EXISTS. */
    private void checkNoContradiction() {
        var byRow = new TreeMap<Bytes, Optional<Boolean>>();
        for (var part : parts) {
            var write = part.modification();
            if (!write.conditions().isNone()) {
                var next = write.conditions().existence();
                var first = byRow.computeIfAbsent(
                        write.access().clusterings(part.request().scope()).get(0), any -> next);
                check(
                        first.equals(next),
                        first.isPresent() && next.isPresent()
                                ? "Cannot mix IF EXISTS and IF NOT EXISTS conditions for the same row"
                                : "Cannot mix IF conditions and IF NOT EXISTS for the same row");
            }
        }
    }

    /** As in Cassandra, what a conditional batch writes survives its own deletion of the partition. */
    private static long timestampOf(Modification write, long ballot) {
        boolean deletesPartition = write.verb() == Modification.Verb.DELETE
                && write.operations().isEmpty()
                && write.access().isOfPartitions();
        return deletesPartition ? ballot - 1 : ballot;
    }

    /** The node asks this while it decides; what is wrong with a condition is told afterwards. */
    private Optional<Mutation> decide(Partition current, long timestamp) {
        try {
            return changes(current, timestamp);
        } catch (CqlError wrong) {
            refusal = Optional.of(wrong);
            return Optional.empty();
        }
    }

    private Optional<Mutation> changes(Partition current, long timestamp) {
        if (parts.stream().anyMatch(part -> !holds(part, current))) {
            return Optional.empty();
        }
        var known = new TreeMap<Key, Partition>();
        known.put(current.key(), current);
        return parts.stream()
                .flatMap(
                        part -> part
                                .modification()
                                .changes(part.request(), timestampOf(part.modification(), timestamp), known)
                                .stream())
                .reduce((one, other) -> one.merge(other, table.metadata()))
                .map(changes -> Mutation.of(table.id(), changes));
    }

    private boolean holds(Part part, Partition current) {
        var row = rowOf(part, current);
        var scope = RowScope.of(
                part.request().scope(), request.nowSeconds(), table, current, row.orElse(Row.empty(Bytes.EMPTY)));
        return part.modification().conditions().hold(scope, row.isPresent());
    }

    /** The live row that a part is about; of one that is only about static columns, the partition's first, or what is static. */
    private Optional<Row> rowOf(Part part, Partition current) {
        var clusterings = part.modification().isOfStatics()
                ? List.<Bytes>of()
                : part.modification().access().clusterings(part.request().scope());
        if (!clusterings.isEmpty()) {
            return current.row(clusterings.get(0), table.order()).filter(row -> row.isLive(request.nowSeconds()));
        }
        return current.staticRow().isLive(request.nowSeconds())
                ? Optional.of(current.rows().stream()
                        .filter(row -> row.isLive(request.nowSeconds()))
                        .findFirst()
                        .orElse(Row.empty(Bytes.EMPTY)))
                : Optional.empty();
    }

    private StatementStep after(ConditionalOutcome outcome) {
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        if (!(outcome instanceof ConditionalOutcome.Decided decided)) {
            throw outcome instanceof WriteOutcome write ? Levels.error(write) : Levels.error((ReadOutcome) outcome);
        }
        var columns = new LinkedHashSet<Column>();
        var rows = new ArrayList<List<Value>>();
        if (!decided.applied()) {
            var tested = parts.stream()
                    .filter(part -> !part.modification().conditions().isNone())
                    .toList();
            columns.addAll(shown(tested));
            var found = new TreeMap<Bytes, Row>(table.order());
            tested.forEach(part -> rowOf(part, decided.current())
                    .or(() -> onlyStatics(decided.current()))
                    .ifPresent(row -> found.put(row.clustering(), row)));
            for (var row : found.values()) {
                var scope = RowScope.of(request.scope(), request.nowSeconds(), table, decided.current(), row);
                var values = new ArrayList<>(List.of(applied(false)));
                columns.forEach(column -> values.add(isRead(column) ? scope.column(column) : Value.NULL));
                rows.add(values);
            }
        }
        if (rows.isEmpty()) {
            columns.clear();
            rows.add(List.of(applied(decided.applied())));
        }
        var all = new ArrayList<ResultColumn>();
        all.add(new ResultColumn(table.id(), APPLIED, SimpleType.BOOLEAN));
        columns.forEach(column -> all.add(new ResultColumn(table.id(), column.name(), column.type())));
        return new StatementStep.Done(RowsAnswer.of(all, rows, Optional.empty(), List.of()));
    }

    /** Whether the column was looked at: those that rows have when rows are written, static ones when one of them is. */
    private boolean isRead(Column column) {
        return column.isPrimaryKey()
                || parts.stream()
                        .map(Part::modification)
                        .anyMatch(part -> part.conditions().columns().contains(column)
                                || (column.kind() == Kind.STATIC ? part.changesStatics() : part.isOfRows()));
    }

    /** Static values that were looked at are shown also when the row is not there. */
    private Optional<Row> onlyStatics(Partition current) {
        return table.columns(Kind.STATIC).stream()
                        .filter(this::isRead)
                        .flatMap(column -> current.staticRow().cells(column.id()).stream())
                        .anyMatch(cell -> cell.isLive(request.nowSeconds()))
                ? Optional.of(Row.empty(Bytes.EMPTY))
                : Optional.empty();
    }

    private static Value applied(boolean isApplied) {
        return Value.of(Bytes.of((byte) (isApplied ? 1 : 0)));
    }

    /** All columns where a row itself was in question, otherwise those that were tested; in a batch with the key. */
    private List<Column> shown(List<Part> tested) {
        if (tested.stream()
                .anyMatch(part -> part.modification().conditions().existence().isPresent())) {
            return table.columns();
        }
        var columns = new ArrayList<Column>();
        if (isBatch) {
            columns.addAll(table.partitionKey());
            columns.addAll(table.clustering());
        }
        for (boolean isStatic : List.of(false, true)) {
            tested.stream()
                    .flatMap(part -> part.modification().conditions().columns().stream())
                    .filter(column -> (column.kind() == Kind.STATIC) == isStatic)
                    .forEach(columns::add);
        }
        return columns;
    }
}
