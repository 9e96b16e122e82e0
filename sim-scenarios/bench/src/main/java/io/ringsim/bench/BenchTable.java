package io.ringsim.bench;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.report.Csv;
import io.ringsim.workload.Percentiles;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Formats the results of a benchmark as a text table, CSV or JSON. */
final class BenchTable {
    private BenchTable() {}

    static TextTable text(List<BenchResult> results) {
        var table = new TextTable("Case", ">RingSim", ">Baseline", ">Ratio", "Unit", "Baseline description");
        results.forEach(result -> table.row(cells(result).toArray(String[]::new)));
        return table;
    }

    private static List<String> cells(BenchResult result) {
        return List.of(
                result.name(),
                format(result.value()),
                format(result.baselineValue()),
                result.isCompared() ? String.format(Locale.ROOT, "%.2f", result.ratio()) : "",
                result.unit(),
                result.referenceName());
    }

    private static String format(double value) {
        if (Double.isNaN(value)) {
            return "";
        }
        return value >= 1_000 ? String.format(Locale.ROOT, "%,.0f", value) : String.format(Locale.ROOT, "%.3g", value);
    }

    static String csv(List<BenchResult> results) {
        var csv = new Csv("case", "unit", "ours", "reference", "reference_name", "ratio");
        results.forEach(result -> csv.row(
                result.name(),
                result.unit(),
                number(result.value()),
                number(result.baselineValue()),
                result.referenceName(),
                number(result.ratio())));
        return csv.toString();
    }

    static String json(Bench bench, List<BenchResult> results, Format format) {
        record Machine(int cores, long heapBytes, String java, String os) {}
        record Document(String schema, String name, Machine machine, List<Case> results) {}
        var machine = new Machine(
                Runtime.getRuntime().availableProcessors(),
                Runtime.getRuntime().maxMemory(),
                System.getProperty("java.version", "unknown"),
                System.getProperty("os.name", "unknown"));
        var cases = results.stream().map(BenchTable::asCase).toList();
        return format.json(new Document("ringsim/bench/1", bench.name(), machine, cases), cases);
    }

    record Case(
            @JsonProperty("case") String name,
            String unit,
            double ours,
            Optional<Double> reference,
            Optional<String> referenceName,
            Optional<Double> ratio,
            Runs runs) {}

    /** The minimum, median and maximum of the rounds. */
    record Runs(List<Double> ours, Optional<List<Double>> reference) {}

    private static Case asCase(BenchResult result) {
        var compared = Optional.of(result).filter(BenchResult::isCompared);
        var runs = new Runs(
                spread(result.ours()), compared.map(BenchResult::reference).map(BenchTable::spread));
        return new Case(
                result.name(),
                result.unit(),
                result.value(),
                compared.map(BenchResult::baselineValue),
                compared.map(BenchResult::referenceName),
                compared.map(BenchResult::ratio),
                runs);
    }

    private static List<Double> spread(Percentiles<Double> rounds) {
        return List.of(rounds.min(), rounds.median(), rounds.max());
    }

    private static String number(double value) {
        return Double.isNaN(value) ? "" : Double.toString(value);
    }
}
