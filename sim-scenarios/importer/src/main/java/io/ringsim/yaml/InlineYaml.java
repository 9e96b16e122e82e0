package io.ringsim.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Writes a YAML flow mapping, such as {@code { at: 10s, fault: heal }}. */
public final class InlineYaml {
    private final Map<String, String> entries = new LinkedHashMap<>();

    /** Adds an entry whose value is already valid YAML, such as a number, a size or a duration. */
    public InlineYaml put(String key, String yaml) {
        entries.put(key, yaml);
        return this;
    }

    /** Adds an entry with a string value, which is quoted if necessary. */
    public InlineYaml text(String key, String text) {
        return put(key, YamlText.quoteIfNeeded(text));
    }

    void forEach(BiConsumer<String, String> action) {
        entries.forEach(action);
    }

    /** Returns each entry as {@code key: value}, in the order in which they were added. */
    public List<String> entries() {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .toList();
    }

    @Override
    public String toString() {
        return "{ " + String.join(", ", entries()) + " }";
    }
}
