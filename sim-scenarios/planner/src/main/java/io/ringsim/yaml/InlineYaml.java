package io.ringsim.yaml;

import java.util.ArrayList;
import java.util.List;

/** Writes a YAML flow mapping, such as {@code { at: 10s, fault: heal }}. */
public final class InlineYaml {
    private final List<String> entries = new ArrayList<>();

    /** Adds an entry whose value is already valid YAML, such as a number, a size or a duration. */
    public InlineYaml put(String key, String yaml) {
        entries.add(key + ": " + yaml);
        return this;
    }

    /** Adds an entry with a string value, which is quoted if necessary. */
    public InlineYaml text(String key, String text) {
        return put(key, YamlText.quoted(text));
    }

    /** Returns each entry as {@code key: value}, in the order in which they were added. */
    public List<String> entries() {
        return List.copyOf(entries);
    }

    @Override
    public String toString() {
        return "{ " + String.join(", ", entries) + " }";
    }
}
