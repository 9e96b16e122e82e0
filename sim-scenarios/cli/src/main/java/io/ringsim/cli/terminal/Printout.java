package io.ringsim.cli.terminal;

import io.ringsim.report.Csv;
import io.ringsim.report.DataTable;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The standard output of a command, in every {@link Format}. Only the requested format is computed.
 *
 * @param table the table that is printed as CSV
 * @param text computes the output in the text format
 * @param document computes the value that is printed as JSON
 * @param lines computes the values that are printed as NDJSON, one per line
 */
public record Printout(DataTable<?> table, Supplier<String> text, Supplier<?> document, Supplier<List<?>> lines) {
    /** Returns the output that consists of one table. JSON is an array of its rows, and NDJSON has a line for each. */
    public static Printout of(DataTable<?> table) {
        return new Printout(table, () -> TextTable.of(table), table::rows, table::rows);
    }

    public Printout withText(Supplier<String> other) {
        return new Printout(table, other, document, lines);
    }

    public Printout withDocument(Supplier<?> other) {
        return new Printout(table, text, other, lines);
    }

    /** Prints and flushes the output, so that it precedes later notes on standard error. */
    public void print(Shell shell, Format format) {
        shell.out()
                .print(
                        switch (format) {
                            case TEXT -> text.get();
                            case JSON -> format.json(document.get());
                            case NDJSON ->
                                lines.get().stream().map(format::json).collect(Collectors.joining());
                            case CSV -> Csv.of(table);
                        });
        shell.out().flush();
    }
}
