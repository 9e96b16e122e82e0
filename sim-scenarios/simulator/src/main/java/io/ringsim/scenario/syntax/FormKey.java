package io.ringsim.scenario.syntax;

import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import java.util.Optional;
import java.util.function.Function;

/**
 * One key of a mapping in a scenario file.
 *
 * @param fallback the value if the key is absent or invalid; empty for a required key
 * @param writesFallback whether the key is written even if its value equals the fallback
 * @param remedy what the error for a missing key advises
 */
public record FormKey<T>(String name, KeyType<T> type, Optional<T> fallback, boolean writesFallback, String remedy)
        implements Form<T> {
    public static <T> FormKey<T> required(String name, KeyType<T> type, String remedy) {
        return new FormKey<>(name, type, Optional.empty(), /* writesFallback= */ true, remedy);
    }

    /** Returns a key whose default is written out, so that a lock file does not depend on the defaults. */
    public static <T> FormKey<T> withDefault(String name, KeyType<T> type, T fallback) {
        return new FormKey<>(name, type, Optional.of(fallback), /* writesFallback= */ true, /* remedy= */ "");
    }

    /** Returns a key whose absence means the given value, for which it is not written. */
    public static <T> FormKey<T> optional(String name, KeyType<T> type, T valueIfAbsent) {
        return new FormKey<>(name, type, Optional.of(valueIfAbsent), /* writesFallback= */ false, /* remedy= */ "");
    }

    /** Returns a key without a default. */
    public static <T> FormKey<Optional<T>> optional(String name, KeyType<T> type) {
        return optional(name, type.map(Optional::of, Optional::orElseThrow), Optional.empty());
    }

    /** Returns the key of a component of a record, whose default is the value in {@code base}. */
    public static <R, T> Field<R, T> inherited(String name, KeyType<T> type, R base, Function<R, T> getter) {
        return withDefault(name, type, getter.apply(base)).asField(getter);
    }

    @Override
    public MappingSchema schema() {
        return fallback.isEmpty()
                ? MappingSchema.EMPTY.requiredKey(name, type.schema())
                : MappingSchema.EMPTY.optionalKey(name, type.schema());
    }

    @Override
    public Optional<T> read(Keys keys, ScenarioSymbols symbols) {
        if (fallback.isEmpty() && !keys.require(name, remedy)) {
            return Optional.empty();
        }
        return type.reader().read(keys, name, symbols).or(() -> fallback);
    }

    @Override
    public void write(T value, InlineYaml yaml) {
        if (writesFallback || !fallback.equals(Optional.of(value))) {
            yaml.put(name, type.format(value));
        }
    }
}
