package io.ringsim.scenario.syntax;

import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The keys with which a scenario file describes a value: one {@link FormKey}, or several that make up a record.
 *
 * <p>A form reads all its keys, whatever errors the earlier ones have, so that a file's errors are reported at once.
 * Forms are immutable.
 */
public interface Form<T> {
    MappingSchema schema();

    /**
     * Reads the value, and reports the errors of its keys. Returns empty if the errors leave no value. A present result
     * does not imply valid keys, because an invalid key may fall back to its default.
     */
    Optional<T> read(Keys keys, ScenarioSymbols symbols);

    /** Adds the keys from which {@link #read} returns an equal value. */
    void write(T value, InlineYaml yaml);

    /** Returns a mapping with only the keys of this form. */
    default InlineYaml write(T value) {
        var yaml = new InlineYaml();
        write(value, yaml);
        return yaml;
    }

    /** Reads a form that has a default for each of its keys. */
    default T readOrDefault(Keys keys, ScenarioSymbols symbols) {
        return read(keys, symbols).orElseThrow();
    }

    /** Reads a whole mapping, and reports its other keys as unknown. */
    default Optional<T> readAll(Keys keys, ScenarioSymbols symbols) {
        var value = read(keys, symbols);
        keys.finish();
        return value;
    }

    /** Returns this form as a part of a record, whose component the getter returns. */
    default <R> Field<R, T> asField(Function<R, T> getter) {
        return new Field<>(this, getter);
    }

    /** Returns a form with the same keys, whose values are converted after reading and before writing. */
    default <R> Form<R> map(Function<T, R> to, Function<R, T> from) {
        return Builder.of(List.of(asField(from)))
                .build((keys, symbols) -> read(keys, symbols).map(to));
    }

    /** Returns a form whose schema has another constraint, such as {@link MappingSchema#exactlyOne}. */
    default Form<T> withSchemaRule(String rule) {
        return new Custom<>(schema().where(rule), this::read, this::write);
    }

    /** Returns a form that also runs a check of several keys, which reports its own errors. */
    default Form<T> withCheck(Consumer<Keys> check) {
        Reader<T> reader = (keys, symbols) -> {
            check.accept(keys);
            return read(keys, symbols);
        };
        return new Custom<>(schema(), reader, this::write);
    }

    /** Returns the form of a record with two parts. The keys are written in the order of the arguments. */
    static <R, A, B> Form<R> of(BiFunction<A, B, R> factory, Field<R, A> a, Field<R, B> b) {
        return Builder.of(List.of(a, b)).build((keys, symbols) -> {
            var first = a.form().read(keys, symbols);
            var second = b.form().read(keys, symbols);
            return first.flatMap(firstValue -> second.map(secondValue -> factory.apply(firstValue, secondValue)));
        });
    }

    /** Returns the form of a record with three parts. */
    static <R, A, B, C> Form<R> of(Factory3<A, B, C, R> factory, Field<R, A> a, Field<R, B> b, Field<R, C> c) {
        return of((pair, third) -> factory.create(pair.getKey(), pair.getValue(), third), a.and(b), c);
    }

    /** Returns the form of a record with four parts. For more, use a {@link Builder}. */
    static <R, A, B, C, D> Form<R> of(
            Factory4<A, B, C, D, R> factory, Field<R, A> a, Field<R, B> b, Field<R, C> c, Field<R, D> d) {
        return of(
                (pair, third, fourth) -> factory.create(pair.getKey(), pair.getValue(), third, fourth), a.and(b), c, d);
    }

    /** The constructor of a record with three parts. */
    interface Factory3<A, B, C, R> {
        R create(A a, B b, C c);
    }

    /** The constructor of a record with four parts. */
    interface Factory4<A, B, C, D, R> {
        R create(A a, B b, C c, D d);
    }

    /** The implementation of {@link Form#read}. */
    interface Reader<T> {
        Optional<T> read(Keys keys, ScenarioSymbols symbols);
    }

    /** The keys of one component of a record. */
    record Field<R, T>(Form<T> form, Function<R, T> getter) {
        private <U> Field<R, Map.Entry<T, U>> and(Field<R, U> next) {
            Form<Map.Entry<T, U>> pairForm =
                    of(Map::entry, form.asField(Map.Entry::getKey), next.form.asField(Map.Entry::getValue));
            return pairForm.asField(record -> Map.entry(getter.apply(record), next.getter.apply(record)));
        }
    }

    /** A form that is assembled from a schema, a reader and a writer. */
    record Custom<T>(MappingSchema schema, Reader<T> reader, BiConsumer<T, InlineYaml> writer) implements Form<T> {
        @Override
        public Optional<T> read(Keys keys, ScenarioSymbols symbols) {
            return reader.read(keys, symbols);
        }

        @Override
        public void write(T value, InlineYaml yaml) {
            writer.accept(value, yaml);
        }
    }

    /** Collects the schema and the writer of a record that has many keys, or keys that depend on each other. */
    final class Builder<R> {
        private MappingSchema schema = MappingSchema.EMPTY;
        private BiConsumer<R, InlineYaml> writer = (record, yaml) -> {};

        private static <R> Builder<R> of(List<Field<R, ?>> fields) {
            var builder = new Builder<R>();
            fields.forEach(builder::add);
            return builder;
        }

        /** Adds the keys of a component, and returns them for use in the reader. */
        public <T> Form<T> add(Field<R, T> field) {
            return addIf(record -> true, field);
        }

        /** Like {@link #add}, for keys that are written only for some records. */
        public <T> Form<T> addIf(Predicate<R> isWritten, Field<R, T> field) {
            writer = writer.andThen((record, yaml) -> {
                if (isWritten.test(record)) {
                    field.form().write(field.getter().apply(record), yaml);
                }
            });
            return addShorthand(field.form());
        }

        /** Like {@link #add}, for keys that are read but never written, because other keys express the same value. */
        public <T> Form<T> addShorthand(Form<T> form) {
            schema = schema.and(form.schema());
            return form;
        }

        /** Returns the form. The reader must read every key that was added. */
        public Form<R> build(Reader<R> reader) {
            return new Custom<>(schema, reader, writer);
        }
    }
}
