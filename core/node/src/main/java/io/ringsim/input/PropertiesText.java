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
            var lines = Source.readText(file, Source.MAX_SETTINGS_BYTES).lines().toList();
            int first = 0;
            while (first < lines.size()) {
                int end = endOfEntry(lines, first);
                parseEntry(file, first + 1, String.join("\n", lines.subList(first, end)), entries, problems);
                first = end;
            }
        } catch (IOException unreadable) {
            problems.add(Problem.error(file.toString(), "cannot be read", remedy));
        }
        return entries;
    }

    /** Returns the index after the last line of the entry that starts at {@code first}. A comment cannot be continued. */
    private static int endOfEntry(List<String> lines, int first) {
        int end = first + 1;
        if (isComment(lines.get(first))) {
            return end;
        }
        while (end < lines.size() && isContinued(lines.get(end - 1))) {
            end++;
        }
        return end;
    }

    private static boolean isComment(String line) {
        var text = line.strip();
        return text.startsWith("#") || text.startsWith("!");
    }

    /** Returns whether the line ends with an unescaped backslash. */
    private static boolean isContinued(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private static void parseEntry(Path file, int line, String text, List<Entry> entries, Problems problems)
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
