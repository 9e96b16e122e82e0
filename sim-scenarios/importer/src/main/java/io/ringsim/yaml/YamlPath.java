package io.ringsim.yaml;

import java.util.List;
import java.util.stream.Stream;

/** The keys that lead to values of a document. A key may contain a dot. Immutable. */
public record YamlPath(List<String> keys) {
    /** Matches every key and every item, except in {@link Yaml.Mapping#with}. */
    public static final String ANY = "*";

    public YamlPath {
        keys = List.copyOf(keys);
    }

    public static YamlPath of(String... keys) {
        return new YamlPath(List.of(keys));
    }

    /** Returns the path of keys that are separated by dots. */
    public static YamlPath dotted(String keys) {
        return of(keys.split("\\.", -1));
    }

    YamlPath child(String key) {
        return new YamlPath(Stream.concat(keys.stream(), Stream.of(key)).toList());
    }

    YamlPath rest() {
        return new YamlPath(keys.subList(1, keys.size()));
    }

    boolean startsWith(String key) {
        return keys.get(0).equals(ANY) || keys.get(0).equals(key);
    }

    /** Returns the values at this path, in the order of the document. */
    public Stream<Yaml> valuesIn(Yaml parent) {
        if (keys.isEmpty()) {
            return Stream.of(parent);
        }
        if (parent instanceof Yaml.Mapping mapping) {
            return mapping.entries().entrySet().stream()
                    .filter(entry -> startsWith(entry.getKey()))
                    .flatMap(entry -> rest().valuesIn(entry.getValue().value()));
        }
        return parent instanceof Yaml.Sequence list && startsWith(ANY)
                ? list.items().stream().flatMap(rest()::valuesIn)
                : Stream.empty();
    }
}
