package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Receiver;
import io.ringsim.cql.term.TermCompiler;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.VectorType;
import java.util.List;
import java.util.Optional;

/**
 * A prepared {@code ORDER BY ... ANN OF}. The search is exact: the coordinator scores every row that matches the WHERE
 * clause, and keeps the best.
 */
record VectorSearch(SaiTerms terms, Expression target) {
    /**
     * Validates and prepares an ORDER BY clause, or returns empty if it has no ANN OF. Follows
     * {@code StatementRestrictions#addOrderingRestrictions}.
     */
    static Optional<VectorSearch> of(CqlTable table, List<Statement.Ordering> orderBy, TermCompiler valueTerms) {
        var searches = orderBy.stream()
                .filter(clause -> clause.nearestTo().isPresent())
                .toList();
        if (searches.isEmpty()) {
            return Optional.empty();
        }
        var ordering = searches.get(0);
        var column = table.column(ordering.column());
        var target = valueTerms.compile(ordering.nearestTo().orElseThrow(), Receiver.of(column));
        check(searches.size() == 1, "Cannot specify more than one ANN ordering");
        check(orderBy.size() == 1, "ANN ordering does not support any other ordering");
        check(!ordering.isDescending(), "Descending ANN ordering is not supported");
        check(
                column.type() instanceof VectorType vector && vector.element() == SimpleType.FLOAT,
                "ANN ordering is only supported on float vector indexes");
        var index = table.indexes().stream()
                .filter(candidate ->
                        candidate.isStorageAttached() && candidate.column().equals(column.name()))
                .findFirst()
                .orElseThrow(() -> CqlError.invalid("ANN ordering by vector requires the column to be indexed"));
        return Optional.of(new VectorSearch(new SaiTerms(column, index), target));
    }

    RelationShape shape() {
        return new RelationShape(List.of(terms.column()), RelationShape.Test.NEAREST, /* isTuple= */ false);
    }
}
