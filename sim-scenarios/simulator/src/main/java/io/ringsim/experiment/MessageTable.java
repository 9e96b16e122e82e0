package io.ringsim.experiment;

import static io.ringsim.report.Markup.element;

import io.ringsim.file.MessageTrial;
import io.ringsim.file.Variant;
import io.ringsim.report.DataTable;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.HtmlParts;
import io.ringsim.report.Markup.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The trials of one scenario with {@code every_message}: a row for each message, and a column for each fault. */
public record MessageTable(String title, List<ScenarioResult> trials) {
    public static final String LEGEND = "ok: the run passed, and no attempt of an operation failed."
            + " retried: it passed, although an attempt failed."
            + " The amounts are the time and the bytes sent beyond the run as written; * marks the most expensive trials.";

    /** Returns one table for each scenario and combination of varied values that has trials. */
    static List<MessageTable> of(List<ScenarioResult> results) {
        var byTitle = new LinkedHashMap<String, List<ScenarioResult>>();
        for (var result : results) {
            if (Variant.isMessageTrial(result.variant())) {
                var others = new LinkedHashMap<>(result.variant());
                others.keySet().removeAll(List.of(Variant.MESSAGE, Variant.FAULT));
                byTitle.computeIfAbsent(Variant.label(result.scenario(), others), any -> new ArrayList<>())
                        .add(result);
            }
        }
        return byTitle.entrySet().stream()
                .map(table -> new MessageTable(table.getKey(), table.getValue()))
                .toList();
    }

    /** Returns the cost of each trial that has one, by its name. A table's title is the name of its run as written. */
    static Map<String, TrialCost> costsOf(List<ScenarioResult> results) {
        var costs = new HashMap<String, TrialCost>();
        for (var table : of(results)) {
            results.stream()
                    .filter(written -> written.name().equals(table.title))
                    .forEach(written -> costs.putAll(TrialCost.of(written, table.trials)));
        }
        return costs;
    }

    /** Returns the faults, in the order of their columns. */
    public List<String> faults() {
        return valuesOf(Variant.FAULT);
    }

    /** Returns a sentence on the trial that has cost the most time, and one on the trial that has cost the most bytes. */
    public List<String> describeMaxima() {
        return Stream.concat(
                        describeMaximum("time", cost -> cost.time().toMillis()).stream(),
                        describeMaximum("bytes", TrialCost::bytes).stream())
                .toList();
    }

    private Optional<String> describeMaximum(String noun, ToLongFunction<TrialCost> amount) {
        return trials.stream()
                .filter(trial -> trial.cost().stream().anyMatch(cost -> amount.applyAsLong(cost) > 0))
                .max(Comparator.comparingLong(
                        trial -> amount.applyAsLong(trial.cost().orElseThrow())))
                .map(trial -> "Most " + noun + ": " + headingOf(trial) + ", "
                        + trial.cost().orElseThrow() + ".");
    }

    private static String headingOf(ScenarioResult trial) {
        return trial.variant().get(Variant.FAULT) + " at " + trial.variant().get(Variant.MESSAGE);
    }

    /**
     * Returns the columns of some faults. {@code paint} decorates the text of a trial, and {@code link} returns the URI of
     * its report.
     */
    public DataTable<String> toTable(
            List<String> faults,
            BiFunction<ScenarioResult, String, String> paint,
            Function<ScenarioResult, Optional<String>> link) {
        var table = DataTable.of(valuesOf(Variant.MESSAGE)).text("Message", message -> message);
        for (String fault : faults) {
            Map<String, ScenarioResult> column = new LinkedHashMap<>();
            trials.stream()
                    .filter(trial -> fault.equals(trial.variant().get(Variant.FAULT)))
                    .forEach(trial -> column.put(trial.variant().getOrDefault(Variant.MESSAGE, ""), trial));
            Function<String, Optional<ScenarioResult>> trialAt = message -> Optional.ofNullable(column.get(message));
            table = table.text(
                            fault,
                            trialAt.andThen(trial -> trial.map(
                                            found -> paint.apply(found, (wordOf(found) + " " + costOf(found)).strip()))
                                    .orElse("-")))
                    .html((message, text) -> trialAt.apply(message)
                            .map(trial -> cell(trial, link.apply(trial)))
                            .orElse(element("td").text(text)));
        }
        return table;
    }

    private List<String> valuesOf(String key) {
        return trials.stream()
                .map(trial -> trial.variant().getOrDefault(key, ""))
                .distinct()
                .toList();
    }

    private static String wordOf(ScenarioResult trial) {
        if (trial.outcome() != ScenarioResult.Status.PASSED) {
            return trial.outcome().name();
        }
        if (MessageTrial.of(trial.variant()).orElseThrow().hasMissed(trial.warnings())) {
            return "not hit";
        }
        return trial.failedAttempts().isEmpty() ? "ok" : "retried";
    }

    private static String costOf(ScenarioResult trial) {
        return trial.cost().map(cost -> cost + (cost.expensive() ? " *" : "")).orElse("");
    }

    /** Returns a cell whose button opens the details above the table, so that no cell moves. */
    private static Element cell(ScenarioResult trial, Optional<String> report) {
        var passedStyle = trial.failedAttempts().isEmpty() ? "good" : "warned";
        var style = trial.outcome() == ScenarioResult.Status.PASSED ? passedStyle : "bad";
        var id = "trial-" + FolderFiles.digest(trial.name());
        var button = element("button", style)
                .with("type", "button")
                .with("popovertarget", id)
                .text(wordOf(trial) + " ")
                .add(element("small").text(costOf(trial)));
        boolean isExpensive = trial.cost().filter(TrialCost::expensive).isPresent();
        return element("td", isExpensive ? "trial expensive" : "trial")
                .add(button, details(trial, report).with("id", id).with("popover", "auto"));
    }

    /** Returns why attempts have failed, the command that repeats the run, and the way to its report. */
    private static Element details(ScenarioResult trial, Optional<String> report) {
        var reasons = trial.failures().isEmpty()
                ? trial.failedAttempts()
                : List.of(trial.failures().get(0).summary());
        var command = trial.command() + " --seed " + trial.seeds().replaceFirst("\\.\\..*", "");
        var toReport = report.map(uri -> element("a").with("href", uri).text("Open the run"))
                .orElse(element("span", "note")
                        .text("This run has no report. To keep one for each trial, add --keep 1 to the sweep."));
        return element("div")
                .add(element("h3").text(headingOf(trial) + ": " + wordOf(trial) + " " + costOf(trial)))
                .add(reasons.stream().map(element("p")::text).toList())
                .add(element("p").add(HtmlParts.command(command)), element("p").add(toReport));
    }
}
