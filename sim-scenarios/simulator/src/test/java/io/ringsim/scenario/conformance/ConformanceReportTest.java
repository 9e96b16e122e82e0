package io.ringsim.scenario.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.scenario.conformance.Comparison.Pair;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * The command that prints each comparison, and writes the prediction of a folder that is not recorded yet. The README
 * of {@code recordings/} describes its properties.
 */
@Tag("seeds")
class ConformanceReportTest {
    private static final String ROW = "  %-50s %24s %24s %8s %7s  %s%n";

    @Test
    @EnabledIfSystemProperty(named = "ringsim.recordings", matches = ".+")
    void everySelectedRecordingIsReported() throws IOException {
        var pattern =
                System.getProperty("ringsim.recordings", "").replace(',', '|').replace("*", ".*");
        var selected = Recording.all().stream()
                .filter(recording -> recording.name().matches(pattern))
                .toList();
        var override = System.getProperty("ringsim.recordings.set", "");
        var comparison = new Comparison(selected, override.isEmpty() ? List.of() : List.of(override));
        int seeds = Integer.getInteger("ringsim.recordings.seeds", 3);

        assertThat(selected).as("recordings named %s", pattern).isNotEmpty();
        for (var recording : selected) {
            System.out.println(
                    recording.isRecorded()
                            ? report(recording, comparison, seeds)
                            : predict(recording, comparison, seeds));
        }
    }

    private static String report(Recording recording, Comparison comparison, int seeds) {
        var runs = LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> comparison.pairs(recording, seed))
                .toList();
        var predictions = new HashMap<String, String>();
        Recording.rows(recording.prediction(), 2).forEach(row -> predictions.put(row.get(0), row.get(1)));
        long agreeing = runs.stream().filter(ConformanceReportTest::allAgree).count();
        var text = new StringBuilder(recording.name() + " agrees in " + agreeing + " of " + seeds + " seeds\n");
        text.append(String.format(Locale.ROOT, ROW, "quantity", "Cassandra", "RingSim", "error", "agrees", ""));
        for (int i = 0; i < runs.get(0).size(); i++) {
            int index = i;
            var pairs = runs.stream().map(run -> run.get(index)).toList();
            var real = pairs.get(0).real();
            var simulated = typical(pairs.stream().map(Pair::simulated).toList());
            var notes = new ArrayList<String>();
            pairs.stream()
                    .filter(pair -> !pair.agrees())
                    .findFirst()
                    .ifPresent(pair -> notes.add("DIFFERS: " + pair.simulated().value()));
            var predicted = predictions.get(real.name());
            if (predicted != null) {
                boolean isNumber = predicted.matches("[\\d.]+ \\w+");
                var error = isNumber ? real.errorOf(Double.parseDouble(predicted.split(" ", -1)[0])) : "";
                notes.add(("predicted " + predicted + " " + error).strip());
            }
            var share = pairs.stream().filter(Pair::agrees).count() + "/" + seeds;
            var error = real.errorOf(simulated.number());
            text.append(String.format(
                    Locale.ROOT,
                    ROW,
                    real.name(),
                    real.value(),
                    simulated.value(),
                    error,
                    share,
                    String.join("; ", notes)));
        }
        return text.toString();
    }

    private static boolean allAgree(List<Pair> pairs) {
        return pairs.stream().allMatch(Pair::agrees);
    }

    private static String predict(Recording recording, Comparison comparison, int seeds) throws IOException {
        var all = LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> comparison.simulated(recording, seed))
                .flatMap(List::stream)
                .toList();
        var text = new StringBuilder("quantity,value\n");
        for (var name : all.stream().map(Quantity::name).distinct().toList()) {
            var values = all.stream().filter(any -> any.name().equals(name)).toList();
            text.append(name).append(',').append(typical(values).value()).append('\n');
        }
        Files.writeString(recording.prediction(), text);
        return "wrote " + recording.prediction() + "\n" + text;
    }

    /** Returns the median of numbers, or the text of the first seed. */
    private static Quantity typical(List<Quantity> values) {
        var first = values.get(0);
        var numbers =
                values.stream().filter(Quantity::isNumber).map(Quantity::number).toList();
        return numbers.isEmpty() ? first : Quantity.of(first.name(), first.rule(), Observations.median(numbers));
    }
}
