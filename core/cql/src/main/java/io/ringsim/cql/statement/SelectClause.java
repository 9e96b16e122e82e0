package io.ringsim.cql.statement;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.TermCompiler;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.JsonValues;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.List;

/** The prepared selection of a SELECT, which computes the result values for a row or a group of rows. */
record SelectClause(List<ResultColumn> columns, List<Expression> expressions, List<Aggregate> aggregates) {
    static SelectClause of(
            CqlTable table, List<Statement.Selector> selectors, TermCompiler terms, SelectionContext context) {
        var columns = new ArrayList<ResultColumn>();
        var expressions = new ArrayList<Expression>();
        if (selectors.isEmpty()) {
            for (var column : table.columns()) {
                columns.add(new ResultColumn(table.id(), column.name(), column.type()));
                expressions.add(Expression.of(column.type(), scope -> scope.column(column)));
            }
        }
        for (var selector : selectors) {
            if (selector.term() instanceof Term.Literal) {
                throw SelectionContext.cannotInferType(selector.term());
            }
            var expression = terms.infer(selector.term());
            var name = nameOf(withoutRedundantCast(selector.term(), terms, expression.type()));
            columns.add(new ResultColumn(table.id(), selector.alias().orElse(name), expression.type()));
            expressions.add(expression);
        }
        return new SelectClause(columns, expressions, context.aggregates());
    }

    /** Returns the selection for SELECT JSON, which combines all columns into one JSON object. */
    SelectClause asJson(CqlTable table) {
        var json = Expression.of(SimpleType.TEXT, this::formatJson);
        return new SelectClause(
                List.of(new ResultColumn(table.id(), "[json]", SimpleType.TEXT)), List.of(json), aggregates);
    }

    private Value formatJson(EvaluationScope scope) {
        var members = new ArrayList<String>();
        for (int i = 0; i < columns.size(); i++) {
            var column = columns.get(i);
            var value = expressions.get(i).compute(scope);
            var json = value.isPresent() ? JsonValues.print(column.type(), value.bytes(), scope.budget()) : "null";
            members.add(JsonValues.formatKey(column.name()) + ": " + json);
        }
        return Value.of(Bytes.utf8("{" + String.join(", ", members) + "}"));
    }

    /**
     * Returns a selection that also computes the given columns, after the visible ones. The extra values are not sent
     * to the client.
     */
    SelectClause withHiddenColumns(List<Column> hidden) {
        var allExpressions = new ArrayList<>(expressions);
        hidden.forEach(column -> allExpressions.add(Expression.of(column.type(), scope -> scope.column(column))));
        return new SelectClause(columns, allExpressions, aggregates);
    }

    /** Removes a cast to the type that its operand already has, because such a cast does not appear in a column name. */
    private static Term withoutRedundantCast(Term term, TermCompiler terms, CqlType resultType) {
        if (term instanceof Term.Cast cast
                && resultType.equals(terms.infer(cast.term()).type())) {
            return cast.term();
        }
        return term;
    }

    /**
     * Returns the result column name that Cassandra gives a selector. Function names include their keyspace, with a few
     * exceptions such as {@code count}.
     */
    private static String nameOf(Term term) {
        if (term instanceof Term.Call call) {
            boolean isCount =
                    call.function().equals("count") && call.arguments().get(0) instanceof Term.Literal;
            return isCount ? "count" : term.toString();
        }
        return term.toString();
    }

    boolean isAggregate() {
        return !aggregates.isEmpty();
    }

    List<Value> evaluate(EvaluationScope scope) {
        var values = new ArrayList<Value>(expressions.size());
        for (var expression : expressions) {
            values.add(expression.compute(scope));
        }
        return values;
    }
}
