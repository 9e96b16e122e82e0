package io.ringsim.report;

import io.ringsim.metric.Metric;
import io.ringsim.metric.TimeSeries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The file {@code metrics.csv}: a row for each window, with its start in seconds and a column for each metric. */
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
    static TimeSeries read(String file, String text) {
        var rows = text.lines().map(line -> line.split(",", -1)).toList();
        Map<String, List<Double>> values = new LinkedHashMap<>();
        try {
            for (int column = 1; column < rows.get(0).length; column++) {
                var own = new ArrayList<Double>();
                for (var row : rows.subList(1, rows.size())) {
                    own.add(row[column].isEmpty() ? Double.NaN : Double.parseDouble(row[column]));
                }
                values.put(rows.get(0)[column], own);
            }
            return new TimeSeries(Duration.ofSeconds(rows.size() > 2 ? Long.parseLong(rows.get(2)[0]) : 1), values);
        } catch (NumberFormatException | IndexOutOfBoundsException damaged) {
            throw RunFolderException.badInput(file, "is not a table of numbers", "delete the file, or repeat the run");
        }
    }
}
