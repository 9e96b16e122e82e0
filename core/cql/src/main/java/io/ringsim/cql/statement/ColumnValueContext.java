package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.invalid;

import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.TermCompiler;
import java.util.Optional;

/**
 * The term context for values in WHERE, SET, VALUES and IF clauses. It allows {@code token(...)}, but not column
 * references or aggregates.
 */
record ColumnValueContext(CqlTable table) implements TermCompiler.Context {

    @Override
    public Expression compileColumn(String name) {
        throw invalid("Unexpected column name " + name);
    }

    @Override
    public Optional<Expression> compileContextFunction(Term.Call call, TermCompiler terms) {
        if (Aggregate.findKind(call.function()).isPresent()) {
            throw invalid("Aggregation function are not supported in the where clause");
        }
        return call.function().equals("token")
                ? Optional.of(KeyTokens.compileTokenCall(table, terms, call.arguments()))
                : Optional.empty();
    }

    @Override
    public Expression compileSelector(Term term, TermCompiler terms) {
        throw invalid("Invalid value " + term);
    }
}
