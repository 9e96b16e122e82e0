package io.ringsim.cql.term;

import static io.ringsim.cql.response.CqlError.check;
import static io.ringsim.cql.response.CqlError.invalid;

import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.type.CqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The candidate functions for a call, operator or cast. The argument types and the expected result type select one
 * candidate, as in Cassandra's {@code FunctionResolver}.
 *
 * @param name the function name for error messages
 */
record Overloads(String name, Term term, List<CqlFunction> candidates) {
    /**
     * Selects the candidate that matches the arguments exactly, or else the only compatible candidate.
     *
     * @param expectedType the expected result type; empty in the selection clause of a SELECT
     * @throws io.ringsim.cql.response.CqlError if no candidate is compatible, or if the call is ambiguous
     */
    CqlFunction choose(TermCompiler terms, Optional<CqlType> expectedType) {
        if (candidates.size() == 1) {
            return checkArguments(candidates.get(0), terms);
        }
        var compatible = new ArrayList<CqlFunction>();
        for (var candidate : candidates) {
            boolean hasExpectedResult = expectedType
                    .map(type -> Assignability.of(candidate.result(), type).isAssignable())
                    .orElse(true);
            var match = hasExpectedResult ? match(candidate, terms) : Assignability.NONE;
            if (match == Assignability.EXACT) {
                return candidate;
            } else if (match.isAssignable()) {
                compatible.add(candidate);
            }
        }
        if (compatible.isEmpty()) {
            throw invalid(noMatchMessage());
        }
        return compatible.size() == 1
                ? compatible.get(0)
                : breakTie(compatible, expectedType).orElseThrow(() -> invalid(ambiguityMessage(compatible)));
    }

    private CqlFunction checkArguments(CqlFunction function, TermCompiler terms) {
        var argumentTerms = term.parts();
        var types = function.arguments();
        check(
                argumentTerms.size() == types.size(),
                "Invalid number of arguments in call to function system." + function.name() + ": " + types.size()
                        + " required but " + argumentTerms.size() + " provided");
        for (int i = 0; i < argumentTerms.size(); i++) {
            check(
                    terms.isAssignable(argumentTerms.get(i), types.get(i)),
                    "Type error: " + argumentTerms.get(i) + " cannot be passed as argument " + i
                            + " of function system." + function.name() + " of type " + types.get(i));
        }
        return function;
    }

    private Assignability match(CqlFunction candidate, TermCompiler terms) {
        var argumentTerms = term.parts();
        var match = argumentTerms.size() == candidate.arguments().size() ? Assignability.EXACT : Assignability.NONE;
        for (int i = 0; i < argumentTerms.size() && match.isAssignable(); i++) {
            match = match.and(
                    terms.match(argumentTerms.get(i), candidate.arguments().get(i)));
        }
        return match;
    }

    /**
     * Resolves an ambiguous arithmetic operation without bind markers by choosing the overload whose operands both have
     * the expected result type.
     */
    private Optional<CqlFunction> breakTie(List<CqlFunction> compatible, Optional<CqlType> expectedType) {
        boolean isOperationWithoutMarkers =
                term instanceof Term.Operation && term.parts().stream().noneMatch(Term.Marker.class::isInstance);
        if (!isOperationWithoutMarkers || expectedType.isEmpty()) {
            return Optional.empty();
        }
        return compatible.stream()
                .filter(candidate -> candidate.arguments().stream().allMatch(expectedType.get()::equals))
                .findFirst();
    }

    private String noMatchMessage() {
        return term instanceof Term.Operation operation
                ? "the '" + operation.operator() + "' operation is not supported between " + operands(operation)
                : "Invalid call to function " + name + ", none of its type signatures match (known type signatures: "
                        + signatures(candidates) + ")";
    }

    private String ambiguityMessage(List<CqlFunction> compatible) {
        if (term instanceof Term.Operation operation) {
            return "Ambiguous '" + operation.operator() + "' operation with args " + operands(operation)
                    + ": use type hint to disambiguate, example '(int) ?'";
        }
        return term instanceof Term.Negation
                ? "Ambiguous negation: use type casts to disambiguate"
                : "Ambiguous call to function " + name + " (can be matched by following signatures: "
                        + signatures(compatible) + "): use type casts to disambiguate";
    }

    private static String operands(Term.Operation operation) {
        return operation.parts().stream()
                .map(part -> part instanceof Term.Literal literal && literal.kind() == Term.Kind.NULL
                        ? "NULL"
                        : part.toString())
                .collect(Collectors.joining(" and "));
    }

    private static String signatures(List<CqlFunction> functions) {
        return functions.stream().map(CqlFunction::toString).collect(Collectors.joining(", "));
    }
}
