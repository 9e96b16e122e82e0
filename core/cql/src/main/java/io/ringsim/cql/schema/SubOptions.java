package io.ringsim.cql.schema;

import static io.ringsim.cql.response.CqlError.config;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The entries of a map-valued table option. Reading an entry consumes it, so the unknown ones remain. */
final class SubOptions {
    private final SortedMap<String, String> remaining;

    SubOptions(SortedMap<String, String> options) {
        remaining = new TreeMap<>(options);
    }

    Optional<String> take(String name) {
        return Optional.ofNullable(remaining.remove(name));
    }

    /** Parses a numeric entry. {@code error} returns the message for a text that the parser rejects. */
    <N> Optional<N> take(String name, Function<String, N> parser, Function<String, String> error) {
        return take(name).map(text -> {
            try {
                return parser.apply(text);
            } catch (NumberFormatException e) {
                throw config(error.apply(text), e);
            }
        });
    }

    /** Rejects an entry that does not match a regular expression. */
    void takeMatching(String name, String pattern, Function<String, String> error) {
        take(name).ifPresent(text -> require(text.matches(pattern), error.apply(text)));
    }

    List<String> remainingNames() {
        return List.copyOf(remaining.keySet());
    }

    /** Fails with CONFIG_ERROR unless the condition is true. */
    static void require(boolean condition, String message) {
        if (!condition) {
            throw config(message);
        }
    }
}
