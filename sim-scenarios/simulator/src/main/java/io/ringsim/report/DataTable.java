package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.report.Markup.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * A table that can be rendered as terminal text, HTML or CSV. Text and HTML show the {@code columns}, whose values are
 * formatted and aligned. CSV shows the {@code fields}, whose values are not formatted. An empty {@code Optional} is an
 * empty cell in every format.
 *
 * <p>A table is immutable, and is built by chaining calls that each return a new table. {@link #csv(String)} and
 * {@link #html} refer to the column that was added last, so they follow it directly:
 * {@code table.bytes("Sent", Row::sent).csv("sent_bytes")}.
 */
public record DataTable<R>(List<R> rows, List<Column<R>> columns, List<Field<R>> fields) {
    /**
     * A column of text and HTML.
     *
     * @param value returns the value before formatting
     * @param html creates the HTML cell from the row and the formatted value; empty for a plain cell
     */
    public record Column<R>(
            String heading,
            boolean isNumber,
            Function<R, ?> value,
            Function<R, String> text,
            Optional<BiFunction<R, String, Element>> html) {}

    /** A column of CSV. */
    public record Field<R>(String name, Function<R, ?> value) {}

    public DataTable {
        rows = List.copyOf(rows);
        columns = List.copyOf(columns);
        fields = List.copyOf(fields);
    }

    /** Returns a table without columns. */
    public static <R> DataTable<R> of(List<R> rows) {
        return new DataTable<>(rows, List.of(), List.of());
    }

    /** Adds a left-aligned column. */
    public DataTable<R> text(String heading, Function<R, ?> value) {
        return addColumn(
                new Column<>(heading, /* isNumber= */ false, value, value.andThen(Csv::text), Optional.empty()));
    }

    /** Adds a right-aligned column whose values need no further formatting. */
    public DataTable<R> number(String heading, Function<R, ?> value) {
        return number(heading, value, Csv::text);
    }

    /** Adds a right-aligned column with a custom format. */
    public <V> DataTable<R> number(String heading, Function<R, V> value, Function<? super V, String> format) {
        return addColumn(new Column<>(heading, /* isNumber= */ true, value, value.andThen(format), Optional.empty()));
    }

    public DataTable<R> count(String heading, ToLongFunction<R> count) {
        return number(heading, count::applyAsLong, (Long value) -> Amounts.count(value));
    }

    public DataTable<R> bytes(String heading, ToLongFunction<R> bytes) {
        return number(heading, bytes::applyAsLong, Amounts::bytes);
    }

    /** Adds a column of fractions, in which 1 is 100%. */
    public DataTable<R> percentage(String heading, ToDoubleFunction<R> fraction) {
        return number(heading, fraction::applyAsDouble, Amounts::percentage);
    }

    public DataTable<R> duration(String heading, Function<R, Duration> duration) {
        return number(heading, duration, Amounts::duration);
    }

    /** Adds a column of virtual times since the start of a run. */
    public DataTable<R> timestamp(String heading, Function<R, Duration> time) {
        return number(heading, time, Amounts::timestamp);
    }

    /** Adds a CSV field that has the unformatted values of the column that was added last. */
    public DataTable<R> csv(String name) {
        return csv(name, lastColumn().value());
    }

    /** Adds a CSV field that has no corresponding column in text and HTML. */
    public DataTable<R> csv(String name, Function<R, ?> value) {
        return new DataTable<>(rows, columns, append(fields, new Field<>(name, value)));
    }

    /** Replaces the HTML cells of the last column. The function receives the row and the formatted value. */
    public DataTable<R> html(BiFunction<R, String, Element> cell) {
        var last = lastColumn();
        return new DataTable<>(rows, columns.subList(0, columns.size() - 1), fields)
                .addColumn(new Column<>(last.heading(), last.isNumber(), last.value(), last.text(), Optional.of(cell)));
    }

    /** Removes the columns that have one of these headings. */
    public DataTable<R> withoutColumns(String... headings) {
        var remainingColumns =
                columns.stream().filter(column -> !List.of(headings).contains(column.heading()));
        return new DataTable<>(rows, remainingColumns.toList(), fields);
    }

    private Column<R> lastColumn() {
        return columns.get(columns.size() - 1);
    }

    private DataTable<R> addColumn(Column<R> column) {
        return new DataTable<>(rows, append(columns, column), fields);
    }

    private static <T> List<T> append(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
