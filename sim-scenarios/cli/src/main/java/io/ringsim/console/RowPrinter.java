package io.ringsim.console;

import io.ringsim.console.Target.Column;
import io.ringsim.console.Target.Reply;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints query results as a table, or in expanded form with one line per column. */
final class RowPrinter {
    /** The number of rows that are read before the column widths are computed. */
    private static final int PAGE_SIZE = 100;

    private final PrintStream out;

    RowPrinter(PrintStream out) {
        this.out = out;
    }

    /** Prints the rows as a table, page by page. A later page can widen the columns. */
    void printTable(Reply reply) {
        var columns = reply.columns();
        var names = columns.stream().map(Column::name).toList();
        IntPredicate isNumeric = column -> CellText.isNumber(columns.get(column).type());
        int[] widths = widthsOf(names);

        int rowCount = 0;
        do {
            var page = readPage(reply);
            widen(widths, page);
            if (rowCount == 0) {
                printHeader(names, isNumeric, widths);
            }
            page.forEach(row -> printLine(row, isNumeric, widths));
            rowCount += page.size();
        } while (rowCount > 0 && reply.rows().hasNext());
        printRowCount(rowCount);
    }

    /** Prints each row with one line per column. */
    void printExpanded(Reply reply) {
        var names = reply.columns().stream().map(Column::name).toList();
        int rowCount = 0;
        do {
            var page = readPage(reply);
            printExpandedPage(names, page, rowCount);
            rowCount += page.size();
        } while (rowCount > 0 && reply.rows().hasNext());
        printRowCount(rowCount);
    }

    private void printRowCount(int rowCount) {
        out.println();
        out.println("(" + rowCount + (rowCount == 1 ? " row)" : " rows)"));
    }

    private static List<List<String>> readPage(Reply reply) {
        var page = new ArrayList<List<String>>();
        while (page.size() < PAGE_SIZE && reply.rows().hasNext()) {
            var row = reply.rows().next();
            page.add(IntStream.range(0, row.size())
                    .mapToObj(i -> CellText.of(reply.columns().get(i).type(), row.get(i)))
                    .toList());
        }
        return page;
    }

    /** Prints a table as cqlsh prints a trace: the names are left-aligned, and the cells right-aligned. */
    void printTrace(List<String> names, List<List<String>> rows) {
        int[] widths = widthsOf(names);
        widen(widths, rows);
        printHeader(names, column -> false, widths);
        rows.forEach(row -> printLine(row, column -> true, widths));
    }

    private static int[] widthsOf(List<String> names) {
        return names.stream().mapToInt(String::length).toArray();
    }

    /** Increases the width of each column to that of its longest cell. */
    private static void widen(int[] widths, List<List<String>> rows) {
        for (var row : rows) {
            for (int i = 0; i < row.size(); i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
    }

    private void printHeader(List<String> names, IntPredicate isRightAligned, int[] widths) {
        out.println();
        printLine(names, isRightAligned, widths);
        // Each cell has a space on both sides.
        out.println(
                IntStream.of(widths).mapToObj(width -> "-".repeat(width + 2)).collect(Collectors.joining("+")));
    }

    private void printLine(List<String> cells, IntPredicate isRightAligned, int[] widths) {
        var line = new StringBuilder();
        for (int i = 0; i < cells.size(); i++) {
            var cell = cells.get(i);
            var padding = " ".repeat(widths[i] - cell.length());
            line.append(i == 0 ? " " : " | ").append(isRightAligned.test(i) ? padding + cell : cell + padding);
        }
        out.println(line.toString().stripTrailing());
    }

    private void printExpandedPage(List<String> names, List<List<String>> rows, int precedingRows) {
        int width = names.stream().mapToInt(String::length).max().orElse(0);
        for (int i = 0; i < rows.size(); i++) {
            out.println();
            out.println("@ Row " + (precedingRows + i + 1));
            for (int j = 0; j < names.size(); j++) {
                var name = names.get(j);
                out.println(" " + name + " ".repeat(width - name.length()) + " | "
                        + rows.get(i).get(j));
            }
        }
    }
}
