package io.ringsim.bench;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.report.DataTable;
import io.ringsim.workload.Percentiles;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Formats the results of a benchmark as a text table, CSV or JSON. */
final class BenchTable {
    private BenchTable() {}

    static DataTable<BenchResult> table(List<BenchResult> results) {
        return DataTable.of(results)
                .text("Case", BenchResult::name)
                .csv("case")
                .csv("unit", BenchResult::unit)
                .number("RingSim", BenchResult::value, BenchTable::format)
                .csv("ours", result -> toCsvCell(result.value()))
                .number("Baseline", BenchResult::baselineValue, BenchTable::format)
                .csv("reference", result -> toCsvCell(result.baselineValue()))
                .number(
                        "Ratio",
                        result -> result.isCompared() ? String.format(Locale.ROOT, "%.2f", result.ratio()) : "")
                .text("Unit", BenchResult::unit)
                .text("Baseline description", BenchResult::referenceName)
                .csv("reference_name")
                .csv("ratio", result -> toCsvCell(result.ratio()));
    }

    private static String format(double value) {
        if (Double.isNaN(value)) {
            return "";
        }
        return value >= 1_000 ? String.format(Locale.ROOT, "%,.0f", value) : String.format(Locale.ROOT, "%.3g", value);
    }

    static Printout of(Bench bench, List<BenchResult> results) {
        record Machine(int cores, long heapBytes, String java, String os) {}
        record Document(String schema, String name, Machine machine, List<Case> results) {}
        var machine = new Machine(
                Runtime.getRuntime().availableProcessors(),
                Runtime.getRuntime().maxMemory(),
                System.getProperty("java.version", "unknown"),
                System.getProperty("os.name", "unknown"));
        var cases = results.stream().map(BenchTable::asCase).toList();
        var document = new Document("ringsim/bench/1", bench.name(), machine, cases);
        var table = table(results);
        return new Printout(table, () -> TextTable.of(table), () -> document, () -> cases);
    }

    record Case(
            @JsonProperty("case") String name,
            String unit,
            double ours,
            Optional<Double> reference,
            Optional<String> referenceName,
            Optional<Double> ratio,
            Runs runs) {}

    /** The spread of a case's rounds. Each list holds the minimum, the median and the maximum, in that order. */
    record Runs(List<Double> ours, Optional<List<Double>> reference) {}

    /** Converts a result to its JSON form, which omits the baseline's fields if there is none. */
    private static Case asCase(BenchResult result) {
        var compared = Optional.of(result).filter(BenchResult::isCompared);
        var runs = new Runs(
                minMedianMax(result.ours()),
                compared.map(BenchResult::reference).map(BenchTable::minMedianMax));
        return new Case(
                result.name(),
                result.unit(),
                result.value(),
                compared.map(BenchResult::baselineValue),
                compared.map(BenchResult::referenceName),
                compared.map(BenchResult::ratio),
                runs);
    }

    private static List<Double> minMedianMax(Percentiles<Double> rounds) {
        return List.of(rounds.min(), rounds.median(), rounds.max());
    }

    private static String toCsvCell(double value) {
        return Double.isNaN(value) ? "" : Double.toString(value);
    }
}
