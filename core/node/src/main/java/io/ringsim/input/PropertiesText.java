package io.ringsim.input;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** Parses a {@code .properties} file. Unlike {@link Properties}, preserves entry order and line numbers. */
public final class PropertiesText {
    /** A property and the number of the line on which it starts. */
    public record Entry(String key, String value, int line) {}

    private PropertiesText() {}

    /**
     * Returns the entries in file order, including duplicates.
     *
     * @param remedy the fix to suggest if the file cannot be read
     */
    public static List<Entry> read(Path file, String remedy, Problems problems) {
        var entries = new ArrayList<Entry>();
        try {
            var lines = Source.text(file, Source.MAX_SETTINGS_BYTES).lines().toList();
            int next = 0;
            while (next < lines.size()) {
                int first = next++;
                var text = new StringBuilder(lines.get(first));
                while (!isComment(lines.get(first)) && continues(lines.get(next - 1)) && next < lines.size()) {
                    text.append('\n').append(lines.get(next++));
                }
                add(file, first + 1, text.toString(), entries, problems);
            }
        } catch (IOException unreadable) {
            problems.add(Problem.error(file.toString(), "cannot be read", remedy));
        }
        return entries;
    }

    private static boolean isComment(String line) {
        var text = line.strip();
        return text.startsWith("#") || text.startsWith("!");
    }

    /** Returns whether the line ends with an unescaped backslash. */
    private static boolean continues(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private static void add(Path file, int line, String text, List<Entry> entries, Problems problems)
            throws IOException {
        var parsed = new Properties();
        try {
            parsed.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            problems.add(Problem.error(
                    file.toString(),
                    line,
                    "\\u must be followed by four hexadecimal digits",
                    "use \\\\ for a backslash"));
        }
        parsed.stringPropertyNames().forEach(key -> entries.add(new Entry(key, parsed.getProperty(key, ""), line)));
    }
}
