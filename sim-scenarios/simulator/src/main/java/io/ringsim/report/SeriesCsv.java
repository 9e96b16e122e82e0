package io.ringsim.report;

import io.ringsim.metric.DiskRow;
import io.ringsim.metric.Metric;
import io.ringsim.metric.TimeSeries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The file {@code metrics.csv}: a row for each window, with its start in seconds and a column for each metric. Also {@code disks.csv}. */
final class SeriesCsv {
    private static final double DECIMALS = 1e6;

    private SeriesCsv() {}

    static String write(TimeSeries series) {
        var text = new StringBuilder("start_s");
        series.values().keySet().forEach(column -> text.append(',').append(column));
        int windows =
                series.values().values().stream().mapToInt(List::size).max().orElse(0);
        for (int i = 0; i < windows; i++) {
            text.append('\n').append(i * series.window().toSeconds());
            for (var values : series.values().values()) {
                text.append(',')
                        .append(
                                values.get(i).isNaN()
                                        ? ""
                                        : Metric.plain(Math.rint(values.get(i) * DECIMALS) / DECIMALS));
            }
        }
        return text.append('\n').toString();
    }

    /** Reads the text that {@link #write} returns. */
    static TimeSeries read(String file, String text, List<DiskRow> disks) {
        var rows = text.lines().map(line -> line.split(",", -1)).toList();
        Map<String, List<Double>> values = new LinkedHashMap<>();
        try {
            for (int column = 1; column < rows.get(0).length; column++) {
                var columnValues = new ArrayList<Double>();
                for (var row : rows.subList(1, rows.size())) {
                    columnValues.add(row[column].isEmpty() ? Double.NaN : Double.parseDouble(row[column]));
                }
                values.put(rows.get(0)[column], columnValues);
            }
            return new TimeSeries(
                    Duration.ofSeconds(rows.size() > 2 ? Long.parseLong(rows.get(2)[0]) : 1), values, disks);
        } catch (NumberFormatException | IndexOutOfBoundsException damaged) {
            throw RunFolderException.badInput(
                    file, "is not a table of numbers", "delete the file, or repeat the run", damaged);
        }
    }

    static String writeDisks(List<DiskRow> rows) {
        var table = DataTable.of(rows)
                .csv("node", DiskRow::node)
                .csv("start_ms", DiskRow::millis)
                .csv("capacity_bytes", DiskRow::capacity)
                .csv("used_bytes", DiskRow::used);
        for (var part : DiskRow.PARTS) {
            table = table.csv(part + "_bytes", row -> row.parts().get(DiskRow.PARTS.indexOf(part)));
        }
        return Csv.of(table);
    }

    /** Reads the text that {@link #writeDisks} returns. */
    static List<DiskRow> readDisks(String file, String text) {
        try {
            return text.lines()
                    .skip(1)
                    .map(line -> List.of(line.split(",", -1)))
                    .map(row -> new DiskRow(
                            row.get(0),
                            Long.parseLong(row.get(1)),
                            Long.parseLong(row.get(2)),
                            row.subList(4, 4 + DiskRow.PARTS.size()).stream()
                                    .map(Long::valueOf)
                                    .toList()))
                    .toList();
        } catch (NumberFormatException | IndexOutOfBoundsException damaged) {
            throw RunFolderException.badInput(
                    file, "is not a table of numbers", "delete the file, or repeat the run", damaged);
        }
    }
}
