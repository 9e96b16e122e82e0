package io.ringsim.cql.statement;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.RunningSum;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An aggregate function call in a SELECT: its result type, argument and kind. */
record Aggregate(CqlType type, Expression argument, Kind kind) {
    enum Kind {
        COUNT,
        SUM,
        AVG,
        MIN,
        MAX
    }

    /** The numeric types, in the order in which Cassandra's error message lists them. */
    private static final List<SimpleType> NUMBERS = List.of(
            SimpleType.DOUBLE,
            SimpleType.SMALLINT,
            SimpleType.DECIMAL,
            SimpleType.TINYINT,
            SimpleType.INT,
            SimpleType.VARINT,
            SimpleType.FLOAT,
            SimpleType.COUNTER,
            SimpleType.BIGINT);

    private static final Expression ONE = Expression.of(SimpleType.BIGINT, scope -> Value.of(Bytes.ofLong(1)));

    static Aggregate countRows() {
        return new Aggregate(SimpleType.BIGINT, ONE, Kind.COUNT);
    }

    /** Returns the kind of the aggregate function with this name, or empty if the function is not an aggregate. */
    static Optional<Kind> findKind(String function) {
        return Stream.of(Kind.values())
                .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(function))
                .findFirst();
    }

    static Aggregate of(Kind kind, Term.Call call, Expression argument) {
        if (kind == Kind.COUNT) {
            return new Aggregate(SimpleType.BIGINT, argument, kind);
        } else if (kind == Kind.MIN || kind == Kind.MAX) {
            return new Aggregate(argument.type(), argument, kind);
        }
        if (!(argument.type() instanceof SimpleType type) || !NUMBERS.contains(type)) {
            var name = call.function();
            throw CqlError.invalid("Invalid call to function " + name
                    + ", none of its type signatures match (known type signatures: "
                    + NUMBERS.stream()
                            .map(numberType -> "system." + name + " : (" + numberType + ") -> " + numberType)
                            .collect(Collectors.joining(", "))
                    + ")");
        }
        return new Aggregate(type, argument, kind);
    }

    /** The state of the aggregate for one group, updated row by row. */
    final class Accumulator {
        private final RunningSum sum = new RunningSum(type instanceof SimpleType number ? number : SimpleType.BIGINT);
        /** The minimum or maximum so far. Stays null for the other kinds. */
        private Value extreme = Value.NULL;

        private long count;

        void add(EvaluationScope row) {
            // Intermediate values are released after each row, so only the accumulator's own state is charged.
            long mark = row.budget().usedBytes();
            add(kind == Kind.SUM || kind == Kind.AVG ? argument.computeArgument(row) : argument.compute(row));
            row.budget().resetTo(mark);
            row.budget().charge(sum.heapBytes() + extreme.bytes().size(), "aggregates");
        }

        private void add(Value next) {
            if (!next.isPresent()) {
                return;
            }
            count++;
            if (kind == Kind.SUM || kind == Kind.AVG) {
                sum.add(next.bytes());
            } else if (kind != Kind.COUNT && isNewExtreme(next)) {
                extreme = next;
            }
        }

        private boolean isNewExtreme(Value next) {
            if (!extreme.isPresent()) {
                return true;
            }
            int order = type.compare(next.bytes(), extreme.bytes());
            return kind == Kind.MIN ? order < 0 : order > 0;
        }

        Value result() {
            return switch (kind) {
                case COUNT -> Value.of(Bytes.ofLong(count));
                case SUM -> Value.of(sum.total());
                case AVG -> Value.of(sum.average());
                case MIN, MAX -> extreme;
            };
        }
    }
}
