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
    record Operation(Column column, boolean requiresRead, Consumer<RowBuilder> change) {
        static Operation withoutRead(Column column, Consumer<RowBuilder> change) {
            return new Operation(column, /* requiresRead= */ false, change);
        }

        /** Returns the operation that replaces the column's whole value. */
        static Operation set(Column column, Expression value) {
            return withoutRead(column, builder -> builder.set(column, value.compute(builder.scope())));
        }
    }

    private final CqlTable table;
    private final TermCompiler terms;

    ColumnOperations(CqlTable table, TermCompiler terms) {
        this.table = table;
        this.terms = terms;
    }

    /** Prepares one assignment in the SET clause of an UPDATE. */
    Operation prepare(Statement.Assignment assignment) {
        var column = table.column(assignment.column());
        check(!column.isPrimaryKey(), "PRIMARY KEY part " + column.name() + " found in SET part");
        if (!assignment.part().isAll()) {
            return assignment.part().field().isPresent()
                    ? setField(column, assignment)
                    : setElement(column, assignment);
        }
        if (column.type() == SimpleType.COUNTER) {
            return prepareCounterUpdate(column, assignment);
        }
        if (assignment.change() != Change.SET) {
            checkMultiCellCollection(column, assignment);
        }
        return switch (assignment.change()) {
            case SET -> prepare(column, assignment.value());
            case ADD -> prepareAddition(column, assignment.value());
            case PREPEND -> preparePrepend(column, assignment.value());
            case SUBTRACT -> prepareSubtraction(column, assignment.value());
        };
    }

    private static void checkMultiCellCollection(Column column, Statement.Assignment assignment) {
        checkNotFrozenCollection(column, assignment);
        check(
                isCollection(column.type()),
                "Invalid operation (" + assignment + ") for "
                        + (column.type() instanceof TupleType ? "tuple" : "non counter") + " column " + column.name());
    }

    private static void checkNotFrozenCollection(Column column, Statement.Assignment assignment) {
        check(
                column.type().isMultiCell() || !isCollection(column.type()),
                "Invalid operation (" + assignment + ") for frozen collection column " + column.name());
    }

    private Operation prepareAddition(Column column, Term operand) {
        var value = column.type() instanceof MapType
                ? compileMapOperand("addition has to be a map", operand, Receiver.of(column))
                : terms.compile(operand, Receiver.of(column));
        return Operation.withoutRead(column, builder -> builder.add(column, value.compute(builder.scope())));
    }

    private Operation preparePrepend(Column column, Term operand) {
        check(
                column.type() instanceof ListType,
                "Invalid operation (" + column.name() + " = " + operand + " - " + column.name()
                        + ") for non list column " + column.name());
        var value = terms.compile(operand, Receiver.of(column));
        return Operation.withoutRead(column, builder -> builder.prepend(column, value.compute(builder.scope())));
    }

    private Operation prepareSubtraction(Column column, Term operand) {
        var type = column.type() instanceof MapType map ? new SetType(map.key(), /* isFrozen= */ false) : column.type();
        var receiver = new Receiver(column.name(), type);
        var value = column.type() instanceof MapType
                ? compileMapOperand("substraction has to be a set", operand, receiver)
                : terms.compile(operand, receiver);
        boolean requiresRead = column.type() instanceof ListType;
        return new Operation(column, requiresRead, builder -> builder.subtract(column, value.compute(builder.scope())));
    }

    /** Compiles the term that is added to or subtracted from a map, and rejects the wrong kind of collection literal. */
    private Expression compileMapOperand(String rule, Term value, Receiver receiver) {
        // The literal {} is parsed as a set, but is also an empty map.
        boolean isNonEmptySet =
                value instanceof Term.SetLiteral set && !set.elements().isEmpty();
        boolean isSetForMap = isNonEmptySet && receiver.type() instanceof MapType;
        boolean isMapForSet = value instanceof Term.MapLiteral && receiver.type() instanceof SetType;
        boolean isInvalid = value instanceof Term.ListLiteral || isSetForMap || isMapForSet;
        check(!isInvalid, "Value for a map " + rule + ", but was: '" + value + "'");
        return terms.compile(value, receiver);
    }

    private static boolean isCollection(CqlType type) {
        return type instanceof ListType || type instanceof SetType || type instanceof MapType;
    }

    /** Prepares a counter increment or decrement. The cell holds the delta, which the node adds to the counter. */
    private Operation prepareCounterUpdate(Column column, Statement.Assignment assignment) {
        check(
                assignment.change() == Change.ADD || assignment.change() == Change.SUBTRACT,
                "Cannot set the value of counter column " + column.name()
                        + " (counters can only be incremented/decremented, not set)");
        var delta = terms.compile(assignment.value(), Receiver.of(column)).emptyAsNull();
        boolean isIncrement = assignment.change() == Change.ADD;
        return Operation.withoutRead(column, builder -> {
            var value = delta.compute(builder.scope());
            check(!value.isNull(), "Invalid null value for counter increment/decrement");
            if (value.isPresent()) {
                long amount = value.bytes().longAt(0);
                builder.incrementCounter(column, isIncrement ? amount : negate(amount));
            }
        });
    }

    /** Returns the delta of a decrement, and rejects an overflow like Cassandra's {@code Constants.Substracter}. */
    private static long negate(long amount) {
        check(
                amount != Long.MIN_VALUE,
                "The negation of " + Long.MIN_VALUE
                        + " overflows supported counter precision (signed 8 bytes integer)");
        return -amount;
    }

    private Operation setField(Column column, Statement.Assignment assignment) {
        var fieldName = assignment.part().field().orElseThrow();
        var userType = requireMultiCellUserType(column, assignment.toString());
        int index = userType.indexOf(fieldName);
        check(index >= 0, "UDT column " + column.name() + " does not have a field named " + fieldName);
        var value = terms.compile(
                assignment.value(),
                new Receiver(
                        column.name() + "." + fieldName,
                        userType.fields().get(index).type()));
        return Operation.withoutRead(column, builder -> {
            var field = value.compute(builder.scope());
            if (field.isNull()) {
                builder.deleteElement(column, MultiCellValues.fieldPath(index));
            } else if (field.isPresent()) {
                builder.setElement(column, MultiCellValues.fieldPath(index), field.bytes());
            }
        });
    }

    private Operation setElement(Column column, Statement.Assignment assignment) {
        var type = column.type();
        checkNotFrozenCollection(column, assignment);
        check(
                type instanceof ListType || type instanceof MapType,
                "Invalid operation (" + assignment + ") for " + (type instanceof SetType ? "set" : "non collection")
                        + " column " + column.name());
        var element = type instanceof MapType map ? map.value() : ((ListType) type).element();
        var key = compileKey(column, assignment.part());
        var value = terms.compile(assignment.value(), new Receiver("value(" + column.name() + ")", element));
        return new Operation(
                column,
                /* requiresRead= */ type instanceof ListType,
                builder -> {
                    var path = type instanceof ListType
                            ? listElementPath(builder, column, key, "set an element on")
                            : requireBytes(key, builder, "map key");
                    var newValue = value.compute(builder.scope());
                    if (newValue.isNull()) {
                        builder.deleteElement(column, path);
                    } else if (newValue.isPresent()) {
                        builder.setElement(column, path, newValue.bytes());
                    }
                });
    }

    private static UserType requireMultiCellUserType(Column column, String text) {
        if (!(column.type() instanceof UserType userType)) {
            throw invalid("Invalid operation (" + text + ") for non-UDT column " + column.name());
        }
        check(column.type().isMultiCell(), "Invalid operation (" + text + ") for frozen UDT column " + column.name());
        return userType;
    }

    private Expression compileKey(Column column, Part part) {
        return terms.compile(part.key().orElseThrow(), keyReceiver(column));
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

    private static Bytes listElementPath(RowBuilder builder, Column column, Expression index, String attempt) {
        int position = ValueText.intOf(requireBytes(index.emptyAsNull(), builder, "value for list index"));
        return builder.listElementAt(column, position, attempt).element();
    }

    private static Bytes requireBytes(Expression key, RowBuilder builder, String name) {
        var value = key.compute(builder.scope());
        check(value.isPresent(), "Invalid " + (value.isNull() ? "null " : "unset ") + name);
        return value.bytes();
    }

    /** Prepares one entry in the column list of a DELETE. */
    Operation prepare(Statement.Deletion deletion) {
        var column = table.column(deletion.column());
        check(
                !column.isPrimaryKey(),
                "Invalid identifier " + column.name() + " for deletion (should not be a PRIMARY KEY part)");
        if (deletion.part().isAll()) {
            return Operation.withoutRead(column, builder -> builder.delete(column));
        } else if (deletion.part().field().isPresent()) {
            return deleteField(column, deletion.part().field().get());
        }
        return deleteElement(column, deletion.part());
    }

    private static Operation deleteField(Column column, String field) {
        check(
                column.type() instanceof UserType,
                "Invalid field deletion operation for non-UDT column " + column.name());
        check(column.type().isMultiCell(), "Frozen UDT column " + column.name() + " does not support field deletions");
        int index =
                requireMultiCellUserType(column, column.name() + "." + field).indexOf(field);
        check(index >= 0, "UDT column " + column.name() + " does not have a field named " + field);
        return Operation.withoutRead(
                column, builder -> builder.deleteElement(column, MultiCellValues.fieldPath(index)));
    }

    /** Prepares the deletion of an element. An unset list index or set element deletes nothing; an unset map key fails. */
    private Operation deleteElement(Column column, Part part) {
        check(
                isCollection(column.type()) && column.type().isMultiCell(),
                "Invalid deletion operation for " + (isCollection(column.type()) ? "frozen" : "non")
                        + " collection column " + column.name());
        var key = compileKey(column, part);
        boolean isList = column.type() instanceof ListType;
        boolean isMap = column.type() instanceof MapType;
        var keyDescription = isMap ? "map key" : "set element";
        return new Operation(
                column,
                /* requiresRead= */ isList,
                builder -> {
                    if (isMap || !key.compute(builder.scope()).isUnset()) {
                        var path = isList
                                ? listElementPath(builder, column, key, "delete an element from")
                                : requireBytes(key, builder, keyDescription);
                        builder.deleteElement(column, path);
                    }
                });
    }

    /** Prepares the assignment of one column in an INSERT. */
    Operation prepare(Column column, Term term) {
        return Operation.set(column, terms.compile(term, Receiver.of(column)));
    }
}
