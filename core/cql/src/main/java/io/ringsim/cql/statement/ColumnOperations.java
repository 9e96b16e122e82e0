package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;
import static io.ringsim.cql.response.CqlError.invalid;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.Relation.Part;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.Statement.Change;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Receiver;
import io.ringsim.cql.term.TermCompiler;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.TupleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import java.util.function.Consumer;

/** Prepares the operations that INSERT, UPDATE and DELETE apply to a column, a collection element or a field. */
final class ColumnOperations {
    /**
     * A change to one column.
     *
     * @param requiresRead whether the operation requires a read before the write
     */
    record Operation(Column column, boolean requiresRead, Consumer<RowBuilder> change) {}

    private final CqlTable table;
    private final TermCompiler terms;

    ColumnOperations(CqlTable table, TermCompiler terms) {
        this.table = table;
        this.terms = terms;
    }

    Operation of(Statement.Assignment assignment) {
        var column = table.column(assignment.column());
        check(!column.isPrimaryKey(), "PRIMARY KEY part " + column.name() + " found in SET part");
        if (!assignment.part().isAll()) {
            return part(column, assignment);
        }
        boolean isSet = assignment.change() == Change.SET;
        if (column.type() == SimpleType.COUNTER) {
            return counter(column, assignment);
        }
        check(
                isSet || column.type().isMultiCell() || !isCollection(column.type()),
                "Invalid operation (" + assignment + ") for frozen collection column " + column.name());
        check(
                isSet || isCollection(column.type()),
                "Invalid operation (" + assignment + ") for "
                        + (column.type() instanceof TupleType ? "tuple" : "non counter") + " column " + column.name());
        return switch (assignment.change()) {
            case SET -> {
                var value = terms.of(assignment.value(), Receiver.of(column));
                yield new Operation(column, false, builder -> builder.set(column, value.compute(builder.scope())));
            }
            case ADD -> {
                var value = column.type() instanceof MapType
                        ? ofMap("addition has to be a map", assignment.value(), Receiver.of(column))
                        : terms.of(assignment.value(), Receiver.of(column));
                yield new Operation(column, false, builder -> builder.add(column, value.compute(builder.scope())));
            }
            case PREPEND -> {
                check(
                        column.type() instanceof ListType,
                        "Invalid operation (" + column.name() + " = " + assignment.value() + " - " + column.name()
                                + ") for non list column " + column.name());
                var value = terms.of(assignment.value(), Receiver.of(column));
                yield new Operation(column, false, builder -> builder.prepend(column, value.compute(builder.scope())));
            }
            case SUBTRACT -> {
                var type = column.type() instanceof MapType map ? new SetType(map.key(), false) : column.type();
                var receiver = new Receiver(column.name(), type);
                var value = column.type() instanceof MapType
                        ? ofMap("substraction has to be a set", assignment.value(), receiver)
                        : terms.of(assignment.value(), receiver);
                yield new Operation(
                        column,
                        column.type() instanceof ListType,
                        builder -> builder.subtract(column, value.compute(builder.scope())));
            }
        };
    }

    private Expression ofMap(String rule, Term value, Receiver receiver) {
        boolean isInvalid = value instanceof Term.ListLiteral
                || (value instanceof Term.SetLiteral set
                        && !set.elements().isEmpty()
                        && receiver.type() instanceof MapType)
                || (value instanceof Term.MapLiteral && receiver.type() instanceof SetType);
        check(!isInvalid, "Value for a map " + rule + ", but was: '" + value + "'");
        return terms.of(value, receiver);
    }

    private static boolean isCollection(CqlType type) {
        return type instanceof ListType || type instanceof SetType || type instanceof MapType;
    }

    /** Prepares a counter increment or decrement. The cell holds the delta, which the node adds to the counter. */
    private Operation counter(Column column, Statement.Assignment assignment) {
        check(
                assignment.change() == Change.ADD || assignment.change() == Change.SUBTRACT,
                "Cannot set the value of counter column " + column.name()
                        + " (counters can only be incremented/decremented, not set)");
        var delta = terms.of(assignment.value(), Receiver.of(column)).emptyAsNull();
        int sign = assignment.change() == Change.ADD ? 1 : -1;
        return new Operation(column, false, builder -> {
            var value = delta.compute(builder.scope());
            check(!value.isNull(), "Invalid null value for counter increment/decrement");
            if (value.isPresent()) {
                builder.incrementCounter(column, sign * value.bytes().longAt(0));
            }
        });
    }

    private Operation part(Column column, Statement.Assignment assignment) {
        return assignment.part().field().isPresent() ? setField(column, assignment) : setElement(column, assignment);
    }

    private Operation setField(Column column, Statement.Assignment assignment) {
        var fieldName = assignment.part().field().orElseThrow();
        var user = userType(column, assignment.toString());
        int index = user.indexOf(fieldName);
        check(index >= 0, "UDT column " + column.name() + " does not have a field named " + fieldName);
        var value = terms.of(
                assignment.value(),
                new Receiver(
                        column.name() + "." + fieldName,
                        user.fields().get(index).type()));
        return new Operation(column, false, builder -> {
            var field = value.compute(builder.scope());
            if (field.isNull()) {
                builder.deleteElement(column, MultiCellValues.field(index));
            } else if (field.isPresent()) {
                builder.element(column, MultiCellValues.field(index), field.bytes());
            }
        });
    }

    private Operation setElement(Column column, Statement.Assignment assignment) {
        var type = column.type();
        check(
                type.isMultiCell() || !isCollection(type),
                "Invalid operation (" + assignment + ") for frozen collection column " + column.name());
        check(
                type instanceof ListType || type instanceof MapType,
                "Invalid operation (" + assignment + ") for " + (type instanceof SetType ? "set" : "non collection")
                        + " column " + column.name());
        var element = type instanceof MapType map ? map.value() : ((ListType) type).element();
        var key = key(column, assignment.part());
        var value = terms.of(assignment.value(), new Receiver("value(" + column.name() + ")", element));
        return new Operation(column, type instanceof ListType, builder -> {
            var place = type instanceof ListType
                    ? at(builder, column, key, "set an element on")
                    : given(key, builder, "map key");
            var newValue = value.compute(builder.scope());
            if (newValue.isNull()) {
                builder.deleteElement(column, place);
            } else if (newValue.isPresent()) {
                builder.element(column, place, newValue.bytes());
            }
        });
    }

    private static UserType userType(Column column, String text) {
        if (!(column.type() instanceof UserType user)) {
            throw invalid("Invalid operation (" + text + ") for non-UDT column " + column.name());
        }
        check(column.type().isMultiCell(), "Invalid operation (" + text + ") for frozen UDT column " + column.name());
        return user;
    }

    private Expression key(Column column, Part part) {
        return terms.of(part.key().orElseThrow(), keyReceiver(column));
    }

    private static Receiver keyReceiver(Column column) {
        if (column.type() instanceof MapType map) {
            return new Receiver("key(" + column.name() + ")", map.key());
        } else if (column.type() instanceof SetType set) {
            return new Receiver("value(" + column.name() + ")", set.element());
        }
        return new Receiver(
                (column.type() instanceof ListType ? "idx(" : "key(") + column.name() + ")", SimpleType.INT);
    }

    private static Bytes at(RowBuilder builder, Column column, Expression index, String attempt) {
        return builder.at(column, ValueText.intOf(given(index.emptyAsNull(), builder, "value for list index")), attempt)
                .element();
    }

    private static Bytes given(Expression place, RowBuilder builder, String name) {
        var value = place.compute(builder.scope());
        check(value.isPresent(), "Invalid " + (value.isNull() ? "null " : "unset ") + name);
        return value.bytes();
    }

    Operation of(Statement.Deletion deletion) {
        var column = table.column(deletion.column());
        check(
                !column.isPrimaryKey(),
                "Invalid identifier " + column.name() + " for deletion (should not be a PRIMARY KEY part)");
        if (deletion.part().isAll()) {
            return new Operation(column, false, builder -> builder.delete(column));
        } else if (deletion.part().field().isPresent()) {
            var field = deletion.part().field().get();
            check(
                    column.type() instanceof UserType,
                    "Invalid field deletion operation for non-UDT column " + column.name());
            check(
                    column.type().isMultiCell(),
                    "Frozen UDT column " + column.name() + " does not support field deletions");
            int index = userType(column, column.name() + "." + field).indexOf(field);
            check(index >= 0, "UDT column " + column.name() + " does not have a field named " + field);
            return new Operation(column, false, builder -> builder.deleteElement(column, MultiCellValues.field(index)));
        }
        check(
                isCollection(column.type()) && column.type().isMultiCell(),
                "Invalid deletion operation for " + (isCollection(column.type()) ? "frozen" : "non")
                        + " collection column " + column.name());
        var key = key(column, deletion.part());
        boolean isList = column.type() instanceof ListType;
        boolean isMap = column.type() instanceof MapType;
        var keyDescription = isMap ? "map key" : "set element";
        return new Operation(column, isList, builder -> {
            if (isMap || !key.compute(builder.scope()).isUnset()) {
                builder.deleteElement(
                        column,
                        isList
                                ? at(builder, column, key, "delete an element from")
                                : given(key, builder, keyDescription));
            }
        });
    }

    /** Prepares the assignment of one column in an INSERT. */
    Operation of(Column column, Term term) {
        var value = terms.of(term, Receiver.of(column));
        return new Operation(column, false, builder -> builder.set(column, value.compute(builder.scope())));
    }
}
