package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.report.DataTable.Column;
import io.ringsim.report.Markup.Element;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Renders a {@link DataTable} as HTML. A first column of text holds the row headers. */
public final class HtmlTable {
    private HtmlTable() {}

    public static <R> Element of(String caption, DataTable<R> table) {
        return of(caption, table, row -> "");
    }

    /** Renders a table whose rows have the given CSS classes. */
    static <R> Element of(String caption, DataTable<R> table, Function<R, String> classes) {
        var heads = table.columns().stream()
                .map(column -> cell("th", column).with("scope", "col").text(column.heading()))
                .toList();
        var rows = table.rows().stream()
                .map(row -> row(row, table.columns(), classes.apply(row)))
                .toList();
        return element("div", "wide")
                .with("role", "group")
                .with("tabindex", 0)
                .with("aria-label", caption)
                .add(element("table")
                        .add(element("caption").text(caption))
                        .add(element("thead").add(element("tr").add(heads)))
                        .add(element("tbody").add(rows)));
    }

    /**
     * Renders at most {@code limit} rows.
     *
     * @param total the number of rows that exist, which the caption states
     * @param noun the singular word for a row, such as {@code event}
     * @param file the file that has all rows, to which the caption refers if rows are omitted
     */
    static <R> Element ofFirstRows(int limit, long total, String noun, String file, DataTable<R> table) {
        var rows = table.rows().stream().limit(limit).toList();
        var totalText = Amounts.count(total, noun);
        return of(
                rows.size() < total
                        ? "The first " + rows.size() + " of " + totalText + "; see " + file + " for all"
                        : totalText,
                new DataTable<>(rows, table.columns(), table.fields()));
    }

    private static <R> Element row(R row, List<Column<R>> columns, String classes) {
        var cells = IntStream.range(0, columns.size()).mapToObj(index -> cell(row, columns.get(index), index == 0));
        return (classes.isEmpty() ? element("tr") : element("tr", classes)).add(cells.toList());
    }

    private static <R> Element cell(R row, Column<R> column, boolean isFirst) {
        String text = column.text().apply(row);
        var plain = isFirst && !column.isNumber() ? element("th").with("scope", "row") : cell("td", column);
        return column.html().map(html -> html.apply(row, text)).orElseGet(() -> plain.text(text));
    }

    private static Element cell(String tag, Column<?> column) {
        return column.isNumber() ? element(tag, "number") : element(tag);
    }
}
