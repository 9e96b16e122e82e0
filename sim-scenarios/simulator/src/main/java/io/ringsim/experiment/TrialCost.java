package io.ringsim.experiment;

import io.ringsim.data.Amounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a trial of {@code every_message} has cost beyond the run as written. Either amount can be negative.
 *
 * @param time the additional time from the start of the first operation to the end of the last, in whole milliseconds
 * @param bytes the additional bytes that stream sessions have sent
 * @param expensive whether the time is at least half of the longest in its table, and more than twice the median
 */
public record TrialCost(Duration time, long bytes, boolean expensive) {
    private static final String SECONDS = "operations.duration_s";
    private static final String BYTES = "streamed_out_bytes";

    /** Returns the costs by the names of the trials. A trial has a cost only if it and the run as written have passed. */
    static Map<String, TrialCost> of(ScenarioResult written, List<ScenarioResult> trials) {
        var measured = trials.stream()
                .filter(trial -> isMeasured(written) && isMeasured(trial))
                .toList();
        var sortedMillis = measured.stream()
                .map(trial -> extraMillis(trial, written))
                .sorted()
                .toList();

        var costs = new LinkedHashMap<String, TrialCost>();
        for (var trial : measured) {
            long millis = extraMillis(trial, written);
            long median = sortedMillis.get((sortedMillis.size() - 1) / 2);
            boolean isExpensive = 2 * millis >= sortedMillis.getLast() && millis > 2 * Math.max(0, median);
            long bytes = Math.round(difference(BYTES, trial, written));
            costs.put(trial.name(), new TrialCost(Duration.ofMillis(millis), bytes, isExpensive));
        }
        return costs;
    }

    private static boolean isMeasured(ScenarioResult run) {
        return run.hasPassedChecks() && run.metrics().containsKey(SECONDS);
    }

    private static long extraMillis(ScenarioResult trial, ScenarioResult written) {
        return Math.round(1_000 * difference(SECONDS, trial, written));
    }

    private static double difference(String column, ScenarioResult trial, ScenarioResult written) {
        return trial.metrics().getOrDefault(column, 0.0) - written.metrics().getOrDefault(column, 0.0);
    }

    /** Formats the amounts that are not zero: {@code +10m30s +221 KiB}. */
    @Override
    public String toString() {
        var amounts = new ArrayList<String>();
        if (!time.isZero()) {
            amounts.add((time.isPositive() ? "+" : "") + Amounts.duration(time));
        }
        if (bytes != 0) {
            amounts.add((bytes > 0 ? "+" : "") + Amounts.bytes(bytes));
        }
        return String.join(" ", amounts);
    }
}
