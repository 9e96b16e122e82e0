package io.ringsim.yaml;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problems;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A reader of a YAML mapping that detects unknown keys. Not thread-safe.
 *
 * <p>There is no separate list of valid keys. Instead, every method that tests or reads a key marks that key as
 * requested, whether or not the mapping contains it, and {@link #finish} reports the keys that were never requested.
 * The {@code peek} and {@code place} methods do not mark keys. An invalid value is reported to the {@link Problems},
 * and is returned as empty.
 */
public final class Keys {
    private final Yaml.Mapping mapping;
    private final String path;
    private final Problems problems;
    private final Set<String> requestedKeys = new LinkedHashSet<>();

    /**
     * Creates a reader for a mapping.
     *
     * @param path the path shown in error messages, such as {@code datacenters.dc1}; empty for the root of the document
     */
    public Keys(Yaml.Mapping mapping, String path, Problems problems) {
        this.mapping = mapping;
        this.path = path;
        this.problems = problems;
    }

    /** Returns a reader for the value. Reports an error and returns empty if the value is not a mapping. */
    public static Optional<Keys> of(Yaml value, String path, Problems problems) {
        if (value instanceof Yaml.Mapping mapping) {
            return Optional.of(new Keys(mapping, path, problems));
        }
        var advice = value instanceof Yaml.Scalar word ? Suggestion.advice(word.text()) : Optional.<String>empty();
        problems.error(value.place(), path + " must be a mapping", advice.orElse("use key: value pairs"));
        return Optional.empty();
    }

    /** Returns a new reader in which the key has the given value, at the position of its current value. */
    public Keys with(String key, String text) {
        var entries = new LinkedHashMap<>(mapping.entries());
        entries.put(key, new Yaml.Entry(placeOf(key), Yaml.Scalar.ofText(placeOfValue(key), text)));
        return copy(entries);
    }

    /** Returns a new reader without the given keys. */
    public Keys without(List<String> keys) {
        var entries = new LinkedHashMap<>(mapping.entries());
        keys.forEach(entries::remove);
        return copy(entries);
    }

    private Keys copy(Map<String, Yaml.Entry> entries) {
        var copy = new Keys(new Yaml.Mapping(mapping.place(), entries), path, problems);
        copy.requestedKeys.addAll(requestedKeys);
        return copy;
    }

    public String path() {
        return path;
    }

    /** Returns the key's value without making the key known to {@link #finish}. */
    public Optional<Yaml> peek(String key) {
        return Optional.ofNullable(mapping.entries().get(key)).map(Yaml.Entry::value);
    }

    /** Like {@link #peek}, for a single value. Returns empty, without an error, for any other value. */
    public Optional<String> peekText(String key) {
        return peek(key).orElse(null) instanceof Yaml.Scalar scalar && hasText(scalar)
                ? Optional.of(scalar.text())
                : Optional.empty();
    }

    private static boolean hasText(Yaml.Scalar scalar) {
        return !scalar.isNull() && !scalar.text().isBlank();
    }

    public SourceSpan place() {
        return mapping.place();
    }

    /** Marks the key as requested, and returns whether the mapping contains it. */
    public boolean has(String key) {
        requestedKeys.add(key);
        return mapping.entries().containsKey(key);
    }

    /** Marks all given keys as requested, and returns those that the mapping contains. */
    public List<String> presentKeys(List<String> keys) {
        return keys.stream().filter(this::has).toList();
    }

    /** Marks the key as requested, and returns its value, or empty if the key is absent. */
    public Optional<Yaml> value(String key) {
        requestedKeys.add(key);
        return peek(key);
    }

    /** Returns the source location of the key, or of the mapping if the key is absent. */
    public SourceSpan placeOf(String key) {
        Yaml.Entry entry = mapping.entries().get(key);
        return entry == null ? mapping.place() : entry.key();
    }

    /** Returns the source location of the key's value, or of the mapping if the key is absent. */
    public SourceSpan placeOfValue(String key) {
        Yaml.Entry entry = mapping.entries().get(key);
        return entry == null ? mapping.place() : entry.value().place();
    }

    /** Returns true if the key is present, and reports an error otherwise. */
    public boolean require(String key, String remedy) {
        if (has(key)) {
            return true;
        }
        problems.error(mapping.place(), describeMissing(key), remedy);
        return false;
    }

    private String describeMissing(String key) {
        return key + " is missing" + inPath();
    }

    /** Returns the key's value as a string. */
    public Optional<String> text(String key) {
        return value(key).flatMap(value -> text(value, key, problems));
    }

    /**
     * Parses the key's value with the given function. An {@link IllegalArgumentException} from the function is reported
     * as an error.
     */
    public <T> Optional<T> read(String key, Function<String, T> parser) {
        return value(key).flatMap(value -> read(value, key, parser, problems));
    }

    public Optional<Boolean> bool(String key) {
        return read(key, Units::flag);
    }

    /** Returns a reader for the nested mapping under the key. */
    public Optional<Keys> map(String key) {
        return value(key).flatMap(value -> of(value, path.isEmpty() ? key : path + "." + key, problems));
    }

    /** Returns the items of the list under the key. A single value is treated as a list with one item. */
    public List<Yaml> list(String key) {
        return value(key).map(value -> items(value, key, problems)).orElse(List.of());
    }

    /** Visits every entry, for mappings whose keys are user-defined names. */
    public void forEach(BiConsumer<String, Yaml> consumer) {
        for (Map.Entry<String, Yaml.Entry> entry : mapping.entries().entrySet()) {
            requestedKeys.add(entry.getKey());
            consumer.accept(entry.getKey(), entry.getValue().value());
        }
    }

    public void error(String key, String message, String remedy) {
        problems.error(placeOfValue(key), message, remedy);
    }

    /** Reports an error at the position of the whole mapping. */
    public void error(String message, String remedy) {
        problems.error(place(), message, remedy);
    }

    /** Reports every key that was never requested as unknown. A misspelled key is not also reported as missing. */
    public void finish() {
        unreadKeys().forEach(key -> reportUnknown(key, requestedKeys));
    }

    /**
     * Reports a key that is not one of the valid keys, and suggests the closest valid key. If the suggested key was
     * reported as missing, that error is retracted.
     *
     * <p>A key that the same source already sets is not suggested. A key that another source sets may be suggested,
     * because a command-line option or an extending file can override it.
     */
    public void reportUnknown(String key, Collection<String> valid) {
        var source = placeOf(key).source();
        var usable = new ArrayList<>(valid);
        usable.removeIf(
                other -> peek(other).isPresent() && placeOf(other).source().equals(source));
        var intendedKey = Suggestion.findClosest(key, usable);
        intendedKey.ifPresent(suggestion -> problems.retract(place(), describeMissing(suggestion)));
        var remedy = intendedKey.isPresent()
                ? Suggestion.remedy(key, usable)
                : Suggestion.findClosest(key, valid)
                        .map(present -> "remove it, because " + present + " is already set")
                        .orElseGet(() -> Suggestion.remedy(key, valid));
        problems.error(placeOf(key), key + ": unknown key" + inPath(), remedy);
    }

    /** Returns the first key that has not been requested, and probably stands for one of the given keys. */
    public Optional<String> findMisspelled(Collection<String> keys) {
        return unreadKeys().stream()
                .filter(key -> Suggestion.findClosest(key, keys).isPresent())
                .findFirst();
    }

    /** Returns the keys that have not been requested, in the order of the file. */
    public List<String> unreadKeys() {
        return mapping.entries().keySet().stream()
                .filter(key -> !requestedKeys.contains(key))
                .toList();
    }

    private String inPath() {
        return path.isEmpty() ? "" : " in " + path;
    }

    /** Returns the items of a list. A single value is treated as a list with one item. */
    public static List<Yaml> items(Yaml value, String name, Problems problems) {
        if (value instanceof Yaml.Sequence sequence) {
            return sequence.items();
        }
        if (value instanceof Yaml.Mapping) {
            problems.error(value.place(), name + " must be a list", "use [a, b, c]");
            return List.of();
        }
        return List.of(value);
    }

    /** Returns the text of a scalar. Reports an error and returns empty if the value is blank or not a scalar. */
    public static Optional<String> text(Yaml value, String name, Problems problems) {
        if (!(value instanceof Yaml.Scalar scalar)) {
            problems.error(value.place(), name + " must be a single value", "use " + name + ": value");
            return Optional.empty();
        }
        if (!hasText(scalar)) {
            problems.error(value.place(), name + " is empty", "enter a value");
            return Optional.empty();
        }
        return Optional.of(scalar.text());
    }

    /** Parses a scalar. Reports an error and returns empty if the parser throws {@link IllegalArgumentException}. */
    public static <T> Optional<T> read(Yaml value, String name, Function<String, T> parser, Problems problems) {
        Optional<String> text = text(value, name, problems);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(parser.apply(text.get()));
        } catch (MalformedTextException invalid) {
            problems.error(value.place(), name + ": " + invalid.description(), invalid.remedy());
        } catch (IllegalArgumentException invalid) {
            problems.error(value.place(), name + ": " + invalid.getMessage(), "");
        }
        return Optional.empty();
    }

    /** Returns the values at a dotted {@link YamlPath}, without marking their keys as read. */
    public List<Yaml> peekAll(String dotted) {
        var path = YamlPath.dotted(dotted);
        return peek(path.keys().get(0)).stream().flatMap(path.rest()::valuesIn).toList();
    }
}
