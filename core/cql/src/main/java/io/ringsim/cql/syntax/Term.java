package io.ringsim.cql.syntax;

import io.ringsim.cql.type.CqlName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The syntax tree of a CQL expression. {@code toString} returns the form that Cassandra uses in result column names and
 * error messages.
 */
public sealed interface Term {
    enum Kind {
        STRING,
        INTEGER,
        FLOAT,
        BOOLEAN,
        DURATION,
        UUID,
        HEX,
        NULL
    }

    /** A literal constant. The text of a string literal excludes the quotes. */
    record Literal(Kind kind, String text) implements Term {
        @Override
        public List<Term> parts() {
            return List.of();
        }

        @Override
        public String toString() {
            return kind == Kind.STRING ? "'" + text + "'" : text;
        }
    }

    /** A bind marker. Its index is the marker's zero-based token position, which orders the markers of a statement. */
    record Marker(int index, Optional<String> name) implements Term {
        @Override
        public List<Term> parts() {
            return List.of();
        }

        @Override
        public String toString() {
            return name.map(markerName -> ":" + markerName).orElse("?");
        }
    }

    record ColumnRef(String name) implements Term {
        @Override
        public List<Term> parts() {
            return List.of();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    record ListLiteral(List<Term> elements) implements Term {
        @Override
        public List<Term> parts() {
            return elements;
        }

        @Override
        public String toString() {
            return join("[", elements, "]");
        }
    }

    record SetLiteral(List<Term> elements) implements Term {
        @Override
        public List<Term> parts() {
            return elements;
        }

        @Override
        public String toString() {
            return join("{", elements, "}");
        }
    }

    /** A map literal, or a user-defined type literal whose keys are field names. */
    record MapLiteral(List<Entry> entries) implements Term {
        @Override
        public List<Term> parts() {
            // A field name is parsed like a column reference, but is not one.
            return entries.stream()
                    .flatMap(entry -> entry.key() instanceof ColumnRef
                            ? Stream.of(entry.value())
                            : Stream.of(entry.key(), entry.value()))
                    .toList();
        }

        @Override
        public String toString() {
            return join("{", entries, "}");
        }
    }

    record Entry(Term key, Term value) {
        @Override
        public String toString() {
            return key + ": " + value;
        }
    }

    record TupleLiteral(List<Term> fields) implements Term {
        @Override
        public List<Term> parts() {
            return fields;
        }

        @Override
        public String toString() {
            return join("(", fields, ")");
        }
    }

    /** A function call. */
    record Call(Optional<String> keyspace, String function, List<Term> arguments) implements Term {
        @Override
        public List<Term> parts() {
            return arguments;
        }

        @Override
        public String toString() {
            boolean isCellMetadata = List.of("writetime", "maxwritetime", "ttl").contains(function);
            return (isCellMetadata ? "" : keyspace.orElse("system") + ".") + function + join("(", arguments, ")");
        }
    }

    /** The {@code count(*)} selector. */
    record CountRows() implements Term {
        @Override
        public List<Term> parts() {
            return List.of();
        }

        @Override
        public String toString() {
            return "count";
        }
    }

    /** A binary arithmetic operation: {@code + - * / %}. */
    record Operation(char operator, Term left, Term right) implements Term {
        @Override
        public List<Term> parts() {
            return List.of(left, right);
        }

        @Override
        public String toString() {
            return left + " " + operator + " " + right;
        }
    }

    record Negation(Term term) implements Term {
        @Override
        public List<Term> parts() {
            return List.of(term);
        }

        @Override
        public String toString() {
            return "-" + term;
        }
    }

    /** A term with a type hint, such as {@code (int) 1}. */
    record Typed(TypeName type, Term term) implements Term {
        @Override
        public List<Term> parts() {
            return List.of(term);
        }

        @Override
        public String toString() {
            return "(" + type + ")" + term;
        }
    }

    record Cast(Term term, TypeName type) implements Term {
        @Override
        public List<Term> parts() {
            return List.of(term);
        }

        @Override
        public String toString() {
            return "cast(" + term + " as " + type + ")";
        }
    }

    /** A field of a user-defined type, such as {@code address.city}. */
    record Field(Term target, String name) implements Term {
        @Override
        public List<Term> parts() {
            return List.of(target);
        }

        @Override
        public String toString() {
            return target + "." + CqlName.quoteIfNeeded(name);
        }
    }

    /** An element of a collection, such as {@code scores['a']}. */
    record Element(Term collection, Term key) implements Term {
        @Override
        public List<Term> parts() {
            return List.of(collection, key);
        }

        @Override
        public String toString() {
            return collection + "[" + key + "]";
        }
    }

    /** A range of a collection, such as {@code scores['a'..'c']}. An empty bound is open. */
    record Slice(Term collection, Optional<Term> from, Optional<Term> to) implements Term {
        @Override
        public List<Term> parts() {
            return Stream.of(Optional.of(collection), from, to)
                    .flatMap(Optional::stream)
                    .toList();
        }

        @Override
        public String toString() {
            return collection + "[" + from.map(Term::toString).orElse("") + ".."
                    + to.map(Term::toString).orElse("") + "]";
        }
    }

    /** Returns the direct subterms. */
    List<Term> parts();

    /** Adds the names of all columns that the term references to {@code names}. */
    static void collectColumns(Term term, Set<String> names) {
        if (term instanceof ColumnRef column) {
            names.add(column.name());
        }
        term.parts().forEach(part -> collectColumns(part, names));
    }

    private static String join(String open, List<?> parts, String close) {
        return parts.stream().map(Object::toString).collect(Collectors.joining(", ", open, close));
    }
}
