package io.ringsim.cli.terminal;

import io.ringsim.report.Json;
import java.util.Iterator;
import java.util.Locale;
import java.util.stream.Stream;

/** The output formats of the {@code --format} option. */
public enum Format {
    TEXT,
    JSON,
    NDJSON,
    CSV;

    /** Returns a value as JSON with a trailing newline: indented for {@link #JSON}, otherwise on one line. */
    public String json(Object document) {
        return this == JSON ? Json.pretty(document) : Json.compact(document) + "\n";
    }

    /** Returns whether the format consists of rows, and so has no place for notes or a summary. */
    public boolean hasOnlyRows() {
        return this == CSV || this == NDJSON;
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
