package io.ringsim.console;

import io.ringsim.console.Target.Column;
import io.ringsim.console.Target.Reply;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints query results as a table, or in expanded form with one line per column. */
final class RowPrinter {
    /** The number of rows that are read before the column widths are computed. */
    private static final int PAGE = 100;

    private final PrintStream out;

    RowPrinter(PrintStream out) {
        this.out = out;
    }

    void print(Reply reply, boolean isExpanded) {
        var columns = reply.columns();
        var names = columns.stream().map(Column::name).toList();
        var isNumber =
                columns.stream().map(column -> CellText.isNumber(column.type())).toList();
        var widths = names.stream().map(String::length).collect(Collectors.toCollection(ArrayList::new));
        int count = 0;
        while (count == 0 || reply.rows().hasNext()) {
            var page = page(reply);
            if (isExpanded) {
                expanded(names, page, count);
            } else {
                table(names, isNumber, widths, page, count == 0);
            }
            count += page.size();
            if (page.isEmpty()) {
                break;
            }
        }
        out.println();
        out.println("(" + count + (count == 1 ? " row)" : " rows)"));
    }

    private static List<List<String>> page(Reply reply) {
        var page = new ArrayList<List<String>>();
        while (page.size() < PAGE && reply.rows().hasNext()) {
            var row = reply.rows().next();
            page.add(IntStream.range(0, row.size())
                    .mapToObj(i -> CellText.of(reply.columns().get(i).type(), row.get(i)))
                    .toList());
        }
        return page;
    }

    /** Prints a table as cqlsh prints a trace: the names are left-aligned, and the cells right-aligned. */
    void table(List<String> names, List<List<String>> rows) {
        var widths = IntStream.range(0, names.size())
                .mapToObj(i -> rows.stream()
                        .mapToInt(row -> row.get(i).length())
                        .reduce(names.get(i).length(), Math::max))
                .collect(Collectors.toCollection(ArrayList::new));
        table(names, Collections.nCopies(names.size(), false), widths, List.of(), true);
        rows.forEach(row -> line(row, Collections.nCopies(names.size(), true), widths));
    }

    private void table(
            List<String> names,
            List<Boolean> isNumber,
            List<Integer> widths,
            List<List<String>> rows,
            boolean isFirst) {
        for (var row : rows) {
            for (int i = 0; i < row.size(); i++) {
                widths.set(i, Math.max(widths.get(i), row.get(i).length()));
            }
        }
        if (isFirst) {
            out.println();
            line(names, isNumber, widths);
            out.println(widths.stream().map(width -> "-".repeat(width + 2)).collect(Collectors.joining("+")));
        }
        rows.forEach(row -> line(row, isNumber, widths));
    }

    private void line(List<String> cells, List<Boolean> isNumber, List<Integer> widths) {
        var line = new StringBuilder();
        for (int i = 0; i < cells.size(); i++) {
            var padding = " ".repeat(widths.get(i) - cells.get(i).length());
            line.append(i == 0 ? " " : " | ").append(isNumber.get(i) ? padding + cells.get(i) : cells.get(i) + padding);
        }
        out.println(line.toString().stripTrailing());
    }

    private void expanded(List<String> names, List<List<String>> rows, int before) {
        int width = names.stream().mapToInt(String::length).max().orElse(0);
        for (int i = 0; i < rows.size(); i++) {
            out.println();
            out.println("@ Row " + (before + i + 1));
            for (int j = 0; j < names.size(); j++) {
                var name = names.get(j);
                out.println(" " + name + " ".repeat(width - name.length()) + " | "
                        + rows.get(i).get(j));
            }
        }
    }
}
