package io.ringsim.cql.statement;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.TermCompiler;
import java.util.Optional;

/** A term context that allows only plain values, with no column references or table-specific functions. */
final class PlainValueContext implements TermCompiler.Context {
    @Override
    public Expression compileColumn(String name) {
        throw CqlError.invalid("Unexpected column name " + name);
    }

    @Override
    public Optional<Expression> compileContextFunction(Term.Call call, TermCompiler terms) {
        return Optional.empty();
    }

    @Override
    public Expression compileSelector(Term term, TermCompiler terms) {
        throw CqlError.invalid("Invalid value " + term);
    }
}
