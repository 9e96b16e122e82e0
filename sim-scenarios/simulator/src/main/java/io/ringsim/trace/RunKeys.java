package io.ringsim.trace;

import io.ringsim.data.Key;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.process.RingInspector;
import io.ringsim.verdict.DataLocation;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The partition keys of a run. Resolves a key in every form in which a failure prints it:
 *
 * <ul>
 *   <li>its name, such as {@code k7} or {@code 0x0e4e01}; see {@link io.ringsim.verdict.DataLocation#name}
 *   <li>its bytes in hexadecimal, with or without {@code 0x}
 *   <li>its token, or {@code hex@token} as in the errors of the storage engine
 *   <li>a prefix that only one key has, such as {@code 0x0e4e} or {@code 0x0e4e...}
 * </ul>
 */
public final class RunKeys {
    private static final Pattern ELLIPSIS = Pattern.compile("(\\.\\.\\.|\u2026)$");

    /** The text that is easily copied along with a key: a leading "key", quotes, its table, its token and punctuation. */
    private static final Pattern SURROUNDINGS =
            Pattern.compile("(?:key )?['\"`]?(.+?)['\"`]?(?: of [\\w.]+)?(?:,? \\(?token .*)?(?:[,;:]|(?<!\\.)\\.)?");

    private static final int EXAMPLES = 3;

    private final List<Key> keys;

    RunKeys(Collection<Key> keys) {
        this.keys = List.copyOf(keys);
    }

    /** Returns the keys of the ring's initial rows and of the workloads that it has started. */
    public static RunKeys of(RingInspector ring) {
        return new RunKeys(ring.keys());
    }

    /**
     * Returns the key that the text names.
     *
     * @throws BadInputException if the run has no such key, or several keys start with the text
     */
    public Key parse(String text) {
        return find(text).orElseThrow(() -> BadInputException.in(text, "this run has no such key", remedy(text)));
    }

    /**
     * Returns the key that the text names, or empty if the run has no such key.
     *
     * @throws BadInputException if several keys start with the text
     */
    Optional<Key> find(String text) {
        var surrounded = SURROUNDINGS.matcher(text.strip());
        String bare = surrounded.matches() ? surrounded.group(1) : text;
        String lower = bare.toLowerCase(Locale.ROOT);
        return first(key -> DataLocation.name(key).equals(text))
                .or(() -> first(key -> DataLocation.name(key).equals(bare)))
                .or(() -> first(key -> hex(key).equals(lower) || hex(key).equals("0x" + lower)))
                .or(() -> first(key -> key.token().toString().equals(bare)))
                .or(() -> first(key -> key.toString().equals(bare) || ("0x" + key).equals(bare)))
                .or(() -> withPrefix(text, bare));
    }

    /** Returns the names of all keys. */
    List<String> names() {
        return keys.stream().map(DataLocation::name).toList();
    }

    /** Returns the names of a few keys, for an error message. */
    String examples() {
        return examples(keys);
    }

    private Optional<Key> first(Predicate<Key> filter) {
        return keys.stream().filter(filter).findFirst();
    }

    /** Resolves an abbreviation. Without dots, only hexadecimal is one: {@code k1} must not select {@code k10}. */
    private Optional<Key> withPrefix(String text, String bare) {
        String prefix = ELLIPSIS.matcher(bare).replaceFirst("");
        String lower = prefix.toLowerCase(Locale.ROOT);
        boolean hasDots = !prefix.equals(bare);
        var matching = keys.stream()
                .filter(key -> ((hasDots || lower.startsWith("0x")) && hex(key).startsWith(lower))
                        || (hasDots && hex(key).startsWith("0x" + lower))
                        || (hasDots && DataLocation.name(key).startsWith(prefix)))
                .toList();
        if (matching.size() > 1) {
            throw BadInputException.in(
                    text,
                    matching.size() + " keys of this run start with " + prefix,
                    "use a whole key, such as " + examples(matching));
        }
        return matching.stream().findFirst();
    }

    private String remedy(String text) {
        if (keys.isEmpty()) {
            return "its tables model only sizes; use a scenario whose tables have rows";
        }
        return Suggestion.closest(text, names())
                .map(name -> "did you mean " + name + "?")
                .orElseGet(() -> "use one of its " + keys.size() + " keys, such as " + examples());
    }

    private static String examples(List<Key> keys) {
        return keys.stream().limit(EXAMPLES).map(DataLocation::name).collect(Collectors.joining(", "));
    }

    private static String hex(Key key) {
        return "0x" + key.bytes().toHex();
    }
}
