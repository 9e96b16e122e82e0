package io.ringsim.cli.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A plain-text table. Each column is as wide as its widest value, and columns are separated by two spaces. */
public final class TextTable {
    private final List<List<String>> rows = new ArrayList<>();
    private final List<Boolean> right = new ArrayList<>();

    /**
     * Creates a table with a header row.
     *
     * @param columns the column names; the prefix {@code >} right-aligns a column
     */
    public TextTable(String... columns) {
        var names = new ArrayList<String>();
        for (String column : columns) {
            right.add(column.startsWith(">"));
            names.add(column.startsWith(">") ? column.substring(1) : column);
        }
        rows.add(names);
    }

    public TextTable row(String... values) {
        rows.add(List.of(values));
        return this;
    }

    /** Removes the last column, and returns this table. */
    public TextTable withoutLastColumn() {
        right.remove(right.size() - 1);
        rows.replaceAll(row -> row.subList(0, right.size()));
        return this;
    }

    @Override
    public String toString() {
        var text = new StringBuilder();
        int[] widths = IntStream.range(0, right.size()).map(this::width).toArray();
        for (List<String> row : rows) {
            var line = new StringBuilder();
            for (int i = 0; i < row.size(); i++) {
                String padding = " ".repeat(widths[i] - Color.strip(row.get(i)).length());
                line.append(right.get(i) ? padding + row.get(i) : row.get(i) + padding)
                        .append("  ");
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    private int width(int column) {
        return rows.stream()
                .mapToInt(row -> Color.strip(row.get(column)).length())
                .max()
                .orElse(0);
    }
}
