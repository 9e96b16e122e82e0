package io.ringsim.cli.terminal;

import io.ringsim.report.Json;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output formats of the {@code --format} option. */
public enum Format {
    TEXT,
    JSON,
    NDJSON,
    CSV;

    /** Returns a value as JSON with a trailing newline: indented for {@link #JSON}, otherwise on one line. */
    public String json(Object document) {
        return json(document, List.of(document));
    }

    /** Returns the indented document for {@link #JSON}, and one line of JSON per row for any other format. */
    public String json(Object document, List<?> rows) {
        return this == JSON
                ? Json.pretty(document)
                : rows.stream().map(row -> Json.compact(row) + "\n").collect(Collectors.joining());
    }

    /** The names of the formats, for shell completion. */
    public static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(values())
                    .map(format -> format.name().toLowerCase(Locale.ROOT))
                    .iterator();
        }
    }
}
