package io.ringsim.cql.term;

import static io.ringsim.cql.answer.CqlError.check;
import static io.ringsim.cql.answer.CqlError.invalid;

import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.Elements;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.TupleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.cql.type.VectorType;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Makes expressions of lists, sets, maps, tuples, vectors and user types. */
final class Collections {
    private final Terms terms;

    Collections(Terms terms) {
        this.terms = terms;
    }

    static boolean isOne(Term term) {
        return term instanceof Term.ListOf
                || term instanceof Term.SetOf
                || term instanceof Term.MapOf
                || term instanceof Term.TupleOf;
    }

    Expression of(Term term, Receiver receiver) {
        var type = receiver.type();
        if (term instanceof Term.ListOf list && type instanceof ListType listType) {
            return elements(
                    receiver, "list", list.elements(), listType.element(), values -> Elements.toCollection(values, 1));
        } else if (term instanceof Term.ListOf list && type instanceof VectorType vector) {
            return vector(receiver, list.elements(), vector);
        } else if (term instanceof Term.SetOf set && type instanceof SetType setType) {
            return elements(receiver, "set", set.elements(), setType.element(), values -> {
                var sorted = new TreeSet<>(setType.element());
                sorted.addAll(values);
                return Elements.toCollection(sorted, 1);
            });
        } else if (term instanceof Term.SetOf set && set.elements().isEmpty() && type instanceof MapType) {
            return Expression.of(type, scope -> Value.of(Elements.toCollection(List.of(), 2)));
        } else if (term instanceof Term.MapOf map && type instanceof MapType mapType) {
            return map(receiver, map.entries(), mapType);
        } else if (term instanceof Term.MapOf map && type instanceof UserType user) {
            return fields(receiver, map.entries(), user);
        } else if (term instanceof Term.TupleOf tuple && type instanceof TupleType tupleType) {
            return tuple(receiver, tuple.fields(), tupleType);
        } else if (term instanceof Term.TupleOf brackets && brackets.fields().size() == 1) {
            return terms.of(brackets.fields().get(0), receiver);
        }
        check(
                !(term instanceof Term.ListOf),
                "Unexpected receiver type '" + type + "'; only list and vector are expected");
        boolean isOfFields =
                term instanceof Term.MapOf map && map.entries().get(0).key() instanceof Term.ColumnOf;
        throw invalid("Invalid " + (isOfFields ? "user type" : what(term)) + " literal for " + receiver.name()
                + " of type " + type);
    }

    private static String what(Term term) {
        return term instanceof Term.SetOf ? "set" : term instanceof Term.MapOf ? "map" : "tuple type";
    }

    private Expression elements(
            Receiver receiver, String what, List<Term> elements, CqlType type, Function<List<Bytes>, Bytes> compose) {
        for (var element : elements) {
            check(
                    terms.fits(element, type),
                    "Invalid " + what + " literal for " + receiver.name() + ": value " + element + " is not of type "
                            + type);
        }
        var parts = elements.stream()
                .map(element -> terms.of(element, new Receiver("value(" + receiver.name() + ")", type)))
                .toList();
        return Expression.of(receiver.type(), scope -> Value.of(compose.apply(values(parts, scope))));
    }

    private static List<Bytes> values(List<Expression> parts, Scope scope) {
        var values = new ArrayList<Bytes>(parts.size());
        for (var part : parts) {
            values.add(notNull(part.compute(scope)));
        }
        return values;
    }

    private static Bytes notNull(Value value) {
        check(!value.isUnset(), "unset value is not supported inside collections");
        check(!value.isNull(), "null is not supported inside collections");
        return value.bytes();
    }

    private Expression vector(Receiver receiver, List<Term> elements, VectorType type) {
        check(
                elements.size() == type.dimension(),
                "Invalid vector literal for " + receiver.name() + " of type " + type + "; expected " + type.dimension()
                        + " elements, but given " + elements.size());
        for (var element : elements) {
            check(
                    !(element instanceof Term.Literal literal) || literal.kind() != Term.Kind.NULL,
                    "null is not supported inside vectors");
        }
        return elements(receiver, "vector", elements, type.element(), type::toValue);
    }

    private Expression map(Receiver receiver, List<Term.Entry> entries, MapType type) {
        var keys = new ArrayList<Expression>();
        var values = new ArrayList<Expression>();
        for (var entry : entries) {
            var wrong = "Invalid map literal for " + receiver.name() + ": ";
            check(terms.fits(entry.key(), type.key()), wrong + "key " + entry.key() + " is not of type " + type.key());
            check(
                    terms.fits(entry.value(), type.value()),
                    wrong + "value " + entry.value() + " is not of type " + type.value());
            keys.add(terms.of(entry.key(), new Receiver("key(" + receiver.name() + ")", type.key())));
            values.add(terms.of(entry.value(), new Receiver("value(" + receiver.name() + ")", type.value())));
        }
        return Expression.of(type, scope -> {
            var sorted = new TreeMap<Bytes, Bytes>(type.key());
            for (int i = 0; i < keys.size(); i++) {
                sorted.put(
                        notNull(keys.get(i).compute(scope)),
                        notNull(values.get(i).compute(scope)));
            }
            var parts = new ArrayList<Bytes>();
            sorted.forEach((key, value) -> parts.addAll(List.of(key, value)));
            return Value.of(Elements.toCollection(parts, 2));
        });
    }

    private Expression fields(Receiver receiver, List<Term.Entry> entries, UserType type) {
        var fields = new ArrayList<Expression>();
        for (var field : type.fields()) {
            fields.add(Expression.of(field.type(), scope -> Value.NULL));
        }
        for (var entry : entries) {
            int index = entry.key() instanceof Term.ColumnOf name ? type.indexOf(name.name()) : -1;
            check(index >= 0, "Unknown field '" + entry.key() + "' in value of user defined type " + type.name());
            var field = type.fields().get(index);
            check(
                    terms.fits(entry.value(), field.type()),
                    "Invalid user type literal for " + receiver.name() + ": field " + field.name() + " is not of type "
                            + field.type());
            fields.set(
                    index, terms.of(entry.value(), new Receiver(receiver.name() + "." + field.name(), field.type())));
        }
        return Expression.of(type, scope -> Value.of(Elements.toTuple(optionals(fields, scope))));
    }

    private static List<Optional<Bytes>> optionals(List<Expression> fields, Scope scope) {
        return fields.stream().map(field -> field.compute(scope).toOptional()).toList();
    }

    private Expression tuple(Receiver receiver, List<Term> fields, TupleType type) {
        var wrong = "Invalid tuple literal for " + receiver.name() + ": ";
        check(
                fields.size() <= type.fields().size(),
                wrong + "too many elements. Type " + type + " expects "
                        + type.fields().size() + " but got " + fields.size());
        var parts = new ArrayList<Expression>();
        for (int i = 0; i < fields.size(); i++) {
            var field = type.fields().get(i);
            check(terms.fits(fields.get(i), field), wrong + "component " + i + " is not of type " + field);
            parts.add(terms.of(fields.get(i), new Receiver(receiver.name() + "[" + i + "]", field)));
        }
        return Expression.of(type, scope -> Value.of(Elements.toTuple(optionals(parts, scope))));
    }

    /** Whether the parts fit, as far as that is seen without the values. */
    boolean fits(Term term, CqlType type) {
        if (term instanceof Term.ListOf list) {
            return (type instanceof ListType of && all(list.elements(), of.element()))
                    || (type instanceof VectorType vector && all(list.elements(), vector.element()));
        } else if (term instanceof Term.SetOf set) {
            return (type instanceof SetType of && all(set.elements(), of.element()))
                    || (type instanceof MapType && set.elements().isEmpty());
        } else if (term instanceof Term.TupleOf tuple) {
            return type instanceof TupleType of
                    && tuple.fields().size() <= of.fields().size();
        }
        return type instanceof MapType || type instanceof UserType;
    }

    private boolean all(List<Term> elements, CqlType type) {
        return elements.stream().allMatch(element -> terms.fits(element, type));
    }
}
