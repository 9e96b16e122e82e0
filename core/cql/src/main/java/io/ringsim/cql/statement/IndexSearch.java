package io.ringsim.cql.statement;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Expression;
import io.ringsim.data.Candidates;
import io.ringsim.data.TableIndex;
import java.util.List;
import java.util.Optional;

/**
 * A relation that a secondary index can answer.
 *
 * @param values the value to find; for a map entry, the key and the value
 */
record IndexSearch(TableIndex index, List<Expression> values) {
    /** Returns the search for a relation on a part of a column, or empty if that part has no index. */
    static Optional<IndexSearch> of(CqlTable table, Column column, IndexedColumn.Target part, Expression... values) {
        var indexNames = table.indexes().stream()
                .filter(index -> index.column().equals(column.name()) && index.target() == part)
                .map(IndexedColumn::name)
                .toList();
        for (var name : indexNames) {
            for (var stored : table.metadata().indexed()) {
                if (stored.name().equals(name)) {
                    return Optional.of(new IndexSearch(stored, List.of(values)));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the index lookup for one request. The caller must already have rejected null and unset values. */
    Candidates candidates(EvaluationScope request) {
        var operands =
                values.stream().map(value -> value.compute(request).bytes()).toList();
        return new Candidates.Indexed(index, index.term(operands));
    }
}
