package io.ringsim.yaml;

import java.util.List;
import java.util.regex.Pattern;

/** Writes YAML line by line. */
public final class YamlText {
    private static final int WIDTH = 100;
    private static final Pattern PLAIN =
            Pattern.compile("[A-Za-z_][A-Za-z0-9_./+-]*( [A-Za-z0-9_./+-]+)*|[0-9]+[A-Za-z][A-Za-z0-9/]*");
    private static final List<String> RESERVED_WORDS = List.of("true", "false", "null", "yes", "no", "on", "off", "~");

    private final StringBuilder text = new StringBuilder();

    /** Appends a {@code key: value} line. The value is not quoted. */
    public YamlText line(int depth, String key, String value) {
        text.append("  ".repeat(depth)).append(key).append(':');
        if (!value.isEmpty()) {
            text.append(' ').append(value);
        }
        text.append('\n');
        return this;
    }

    /** Appends a mapping under a key, with one line for each entry. */
    public YamlText block(int depth, String key, InlineYaml mapping) {
        line(depth, key, "");
        mapping.entries()
                .forEach(entry ->
                        text.append("  ".repeat(depth + 1)).append(entry).append('\n'));
        return this;
    }

    /** Appends a list item. The value is not quoted. */
    public YamlText item(int depth, String value) {
        text.append("  ".repeat(depth)).append("- ").append(value).append('\n');
        return this;
    }

    /** Returns the string as a YAML scalar: plain if that is unambiguous, and quoted otherwise. */
    public static String quoted(String value) {
        if (PLAIN.matcher(value).matches() && !RESERVED_WORDS.contains(value.toLowerCase(java.util.Locale.ROOT))) {
            return value;
        }
        var quoted = new StringBuilder("\"");
        value.chars().forEach(c -> {
            if (c == '"' || c == '\\') {
                quoted.append('\\').append((char) c);
            } else if (Character.isISOControl(c)) {
                quoted.append(String.format("\\u%04x", c));
            } else {
                quoted.append((char) c);
            }
        });
        return quoted.append('"').toString();
    }

    /** Returns a flow sequence, wrapped over several lines if it is long. */
    public static String list(int depth, List<String> items) {
        var list = new StringBuilder("[");
        int column = depth * 2;
        for (int i = 0; i < items.size(); i++) {
            String item = items.get(i) + (i + 1 < items.size() ? "," : "");
            if (column + item.length() > WIDTH) {
                list.append('\n').append("  ".repeat(depth + 1));
                column = depth * 2;
            } else if (i > 0) {
                list.append(' ');
            }
            list.append(item);
            column += item.length() + 1;
        }
        return list.append(']').toString();
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
