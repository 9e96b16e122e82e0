package io.ringsim.cql.term;

import io.ringsim.cql.type.CqlType;
import io.ringsim.data.Bytes;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** One overload of a CQL function, with fixed argument and result types. */
record CqlFunction(String name, List<? extends CqlType> arguments, CqlType result, Body body) {
    /** The implementation of a function. It is not called if any argument is null; the result is then null. */
    @FunctionalInterface
    interface Body {
        Value call(List<Value> arguments, EvaluationScope scope);
    }

    CqlFunction {
        arguments = List.copyOf(arguments);
    }

    /** Returns a function of one argument that does not depend on the request. */
    static CqlFunction unary(String name, CqlType argument, CqlType result, UnaryOperator<Bytes> body) {
        return new CqlFunction(
                name,
                List.of(argument),
                result,
                (arguments, scope) -> Value.of(body.apply(arguments.get(0).bytes())));
    }

    /** Returns the signature in the format of Cassandra's error messages. */
    @Override
    public String toString() {
        return "system." + name
                + arguments.stream().map(CqlType::toString).collect(Collectors.joining(", ", " : (", ") -> ")) + result;
    }
}
