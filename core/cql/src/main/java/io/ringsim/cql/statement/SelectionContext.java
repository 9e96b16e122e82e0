package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;
import static io.ringsim.cql.response.CqlError.invalid;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Receiver;
import io.ringsim.cql.term.TermCompiler;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.Elements;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The term context of a SELECT's selection clause. In addition to ordinary terms, it allows columns, their elements and
 * fields, {@code writetime} and {@code ttl}, and aggregates.
 */
final class SelectionContext implements TermCompiler.Context {
    private final CqlTable table;
    private final List<Aggregate> aggregates = new ArrayList<>();

    SelectionContext(CqlTable table) {
        this.table = table;
    }

    List<Aggregate> aggregates() {
        return aggregates;
    }

    @Override
    public boolean isSelection() {
        return true;
    }

    @Override
    public Expression column(String name) {
        var column = table.column(name);
        return Expression.of(column.type(), scope -> scope.column(column));
    }

    private Expression aggregate(Aggregate aggregate) {
        int index = aggregates.size();
        aggregates.add(aggregate);
        return Expression.of(aggregate.type(), scope -> scope.aggregate(index));
    }

    @Override
    public Optional<Expression> special(Term.Call call, TermCompiler terms) {
        var name = call.function();
        if (!call.keyspace().orElse("system").equals("system")) {
            return Optional.empty();
        } else if (name.equals("writetime") || name.equals("ttl") || name.equals("maxwritetime")) {
            return Optional.of(written(name, call, terms));
        } else if (name.equals("token")) {
            return Optional.of(KeyTokens.of(table, terms, call.arguments()));
        }
        return Aggregate.named(name).map(kind -> {
            check(
                    call.arguments().size() == 1,
                    kind == Aggregate.Kind.COUNT
                            ? "Invalid number of arguments in call to function system.count: 1 required but "
                                    + call.arguments().size() + " provided"
                            : "Invalid number of arguments for function system." + name + "(any)");
            boolean countsRows =
                    kind == Aggregate.Kind.COUNT && call.arguments().get(0) instanceof Term.Literal;
            check(
                    call.arguments().stream().noneMatch(SelectionContext::isAggregate),
                    "aggregate functions cannot be used as arguments of aggregate functions");
            return aggregate(
                    countsRows
                            ? Aggregate.countRows()
                            : Aggregate.of(
                                    kind, call, terms.infer(call.arguments().get(0))));
        });
    }

    private static boolean isAggregate(Term term) {
        return term instanceof Term.CountRows
                || (term instanceof Term.Call call
                        && (Aggregate.named(call.function()).isPresent()
                                || call.arguments().stream().anyMatch(SelectionContext::isAggregate)));
    }

    private Expression written(String function, Term.Call call, TermCompiler terms) {
        if (call.arguments().size() != 1) {
            throw CqlError.syntax(function + " expects exactly one column as its argument");
        }
        var argument = call.arguments().get(0);
        if (argument instanceof Term.Field field
                && field.of() instanceof Term.ColumnRef whole
                && table.column(whole.name()).type() instanceof UserType user
                && user.indexOf(field.name()) >= 0) {
            return writtenField(function, nonKeyColumn(function, whole), user.indexOf(field.name()));
        }
        if (argument instanceof Term.Element element && element.of() instanceof Term.ColumnRef whole) {
            return writtenElement(function, nonKeyColumn(function, whole), element, terms);
        }
        if (!(argument instanceof Term.ColumnRef of)) {
            terms.infer(argument); // throws a more specific error if the argument itself is invalid

            throw CqlError.unsupported(call.toString());
        }
        var column = nonKeyColumn(function, of);
        var type = function.equals("ttl") ? SimpleType.INT : SimpleType.BIGINT;
        if (column.type().isMultiCell() && !function.equals("maxwritetime")) {
            return Expression.of(new ListType(type, false), scope -> {
                var cellTimes = scope.cellTimes(column);
                return cellTimes.isEmpty()
                        ? Value.NULL
                        : Value.of(Elements.toList(cellTimes.stream()
                                .map(cellTime -> time(function, cellTime).toOptional())
                                .toList()));
            });
        }
        return Expression.of(
                type,
                scope -> scope.cellTimes(column).stream()
                        .reduce((latest, other) -> latest.timestamp() > other.timestamp() ? latest : other)
                        .map(cellTime -> time(function, cellTime))
                        .orElse(Value.NULL));
    }

    /**
     * Resolves the column argument of {@code writetime} or {@code ttl}. Rejects primary key columns, which have no
     * timestamp or TTL.
     */
    private Column nonKeyColumn(String function, Term.ColumnRef named) {
        var column = table.column(named.name());
        check(
                !column.isPrimaryKey(),
                "Cannot use selection function " + function + " on PRIMARY KEY part " + column.name());
        return column;
    }

    /**
     * Prepares {@code writetime} or {@code ttl} of a UDT field. All fields of a frozen value share the timestamp and
     * TTL of its single cell.
     */
    private static Expression writtenField(String function, Column column, int index) {
        return Expression.of(function.equals("ttl") ? SimpleType.INT : SimpleType.BIGINT, scope -> {
            var cellTimes = scope.cellTimes(column);
            var fields = Elements.ofTuple(scope.column(column).bytes());
            if (index >= fields.size() || fields.get(index).isEmpty()) {
                return Value.NULL;
            }
            long before = fields.subList(0, index).stream()
                    .filter(Optional::isPresent)
                    .count();
            return time(function, cellTimes.get(column.type().isMultiCell() ? (int) before : 0));
        });
    }

    private Expression writtenElement(String function, Column column, Term.Element element, TermCompiler terms) {
        var key = terms.of(element.key(), key(element.of(), column.type()));
        int partsPerElement = column.type().parts().size();
        return Expression.of(function.equals("ttl") ? SimpleType.INT : SimpleType.BIGINT, scope -> {
            var parts = Elements.ofCollection(scope.column(column).bytes(), partsPerElement);
            var cellTimes = scope.cellTimes(column);
            int index = Elements.indexOf(
                    parts, partsPerElement, key.type(), key.compute(scope).bytes());
            if (index < 0 || cellTimes.isEmpty()) {
                return Value.NULL;
            }
            return time(function, cellTimes.get(column.type().isMultiCell() ? index / partsPerElement : 0));
        });
    }

    private static Receiver key(Term of, CqlType type) {
        return new Receiver((type instanceof SetType ? "value(" : "key(") + of + ")", keyType(of, type));
    }

    private static Value time(String function, EvaluationScope.CellTimes written) {
        if (!function.equals("ttl")) {
            return Value.of(Bytes.ofLong(written.timestamp()));
        }
        return written.ttl() == 0 ? Value.NULL : Value.of(ValueText.ofInt(written.ttl()));
    }

    @Override
    public Expression part(Term term, TermCompiler terms) {
        if (term instanceof Term.CountRows) {
            return aggregate(Aggregate.countRows());
        } else if (term instanceof Term.Field field) {
            return field(field, terms);
        } else if (term instanceof Term.Element element) {
            return element(element, terms);
        } else if (term instanceof Term.Slice slice) {
            return slice(slice, terms);
        }
        throw invalid("Cannot infer type for term " + term + " in selection clause (try using a cast to force a type)");
    }

    private Expression field(Term.Field field, TermCompiler terms) {
        var of = terms.infer(field.of());
        if (!(of.type() instanceof UserType type)) {
            throw invalid("Invalid field selection: " + field.of() + " of type " + of.type() + " is not a user type");
        }
        int index = type.indexOf(field.name());
        check(index >= 0, field.of() + " of type " + type + " has no field " + field.name());
        return Expression.of(type.fields().get(index).type(), scope -> {
            var fields = Elements.ofTuple(of.compute(scope).bytes());
            return index < fields.size() ? Value.of(fields.get(index)) : Value.NULL;
        });
    }

    private Expression element(Term.Element element, TermCompiler terms) {
        var of = terms.infer(element.of());
        var error = " value for element selection on " + element.of();
        var key = terms.of(element.key(), key(element.of(), of.type()))
                .rejectUnset("Invalid unset" + error)
                .rejectNull("Invalid null" + error);
        boolean isMap = of.type() instanceof MapType;
        return Expression.of(valueType(of.type()), scope -> {
            var wanted = key.compute(scope).bytes();
            var parts = Elements.ofCollection(of.compute(scope).bytes(), isMap ? 2 : 1);
            int index = Elements.indexOf(parts, isMap ? 2 : 1, key.type(), wanted);
            if (index < 0) {
                return Value.NULL;
            }
            return Value.of(parts.get(isMap ? index + 1 : index));
        });
    }

    private static CqlType keyType(Term of, CqlType type) {
        if (type instanceof MapType map) {
            return map.key();
        } else if (type instanceof SetType set) {
            return set.element();
        }
        check(
                !(type instanceof ListType),
                "Element selection is only allowed on sets and maps, but " + of + " is a list");
        throw invalid("Invalid element selection: " + of + " is of type " + type + " is not a collection");
    }

    private static CqlType valueType(CqlType type) {
        return type instanceof MapType map ? map.value() : ((SetType) type).element();
    }

    private Expression slice(Term.Slice slice, TermCompiler terms) {
        var of = terms.infer(slice.of());
        check(
                !(of.type() instanceof ListType),
                "Slice selection is only allowed on sets and maps, but " + slice.of() + " is a list");
        check(
                of.type() instanceof SetType || of.type() instanceof MapType,
                "Invalid slice selection: " + slice.of() + " of type " + of.type() + " is not a collection");
        var type = keyType(slice.of(), of.type());
        var receiver = key(slice.of(), of.type());
        var error = "Invalid null value for slice selection on " + slice.of();
        var from = slice.from().map(term -> terms.of(term, receiver).rejectNull(error));
        var to = slice.to().map(term -> terms.of(term, receiver).rejectNull(error));
        int partsPerElement = of.type() instanceof MapType ? 2 : 1;
        return Expression.of(of.type().frozen(), scope -> {
            var value = of.compute(scope);
            if (!value.isPresent()) {
                return Value.NULL;
            }
            var parts = Elements.ofCollection(value.bytes(), partsPerElement);
            var lowest = from.flatMap(end -> end.compute(scope).toOptional());
            var highest = to.flatMap(end -> end.compute(scope).toOptional());
            var selected = new ArrayList<Bytes>();
            for (int i = 0; i < parts.size(); i += partsPerElement) {
                var key = parts.get(i);
                if (lowest.filter(end -> type.compare(key, end) < 0).isEmpty()
                        && highest.filter(end -> type.compare(key, end) > 0).isEmpty()) {
                    selected.addAll(parts.subList(i, i + partsPerElement));
                }
            }
            return selected.isEmpty() && of.type().isMultiCell()
                    ? Value.NULL
                    : Value.of(Elements.toCollection(selected, partsPerElement));
        });
    }
}
