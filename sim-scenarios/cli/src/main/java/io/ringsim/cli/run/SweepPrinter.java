package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.ExperimentResult;
import io.ringsim.experiment.VariantResult;
import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunResult;
import io.ringsim.metric.SampleMean;
import io.ringsim.probe.Probe;
import io.ringsim.report.DataTable;
import io.ringsim.report.RunJson;
import io.ringsim.sweep.CheckCoverage;
import io.ringsim.sweep.FailureGroup;
import io.ringsim.sweep.SweepResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints the result of a sweep: the number of seeds per outcome, each distinct failure, and metrics over all seeds. */
final class SweepPrinter {
    private static final int GROUPS_SHOWN = 20;
    private static final int OTHER_SEEDS_SHOWN = 12;
    private static final int SEEDS_LISTED = 100;
    private static final int PROBES_SHOWN = 12;
    private static final String REQUESTS_NOTE =
            "Each retry counts here. clients.error_rate also counts the requests that found no node to connect to.\n\n";

    private final Shell shell;
    private final boolean isVerbose;
    private final VariantResult variant;
    private final SweepResult sweep;
    private final RunPrinter runs;

    SweepPrinter(Shell shell, boolean isVerbose, VariantResult variant, RunPrinter runs) {
        this.isVerbose = isVerbose;
        this.shell = shell;
        this.variant = variant;
        this.sweep = variant.totals();
        this.runs = runs;
    }

    /** Prints the number of seeds per outcome, and each distinct failure. */
    void printOutcomes() {
        shell.out().print(headline() + "\n" + failures());
    }

    /** Prints the outcomes with one line of coverage, and the failures last, so that they stay on the screen. */
    void printBriefly() {
        shell.out().print(headline() + checksLine() + failures());
    }

    private String checksLine() {
        var checks = sweep.checks();
        long everywhere =
                checks.stream().filter(check -> check.ran() == sweep.seeds()).count();
        long nowhere = checks.stream().filter(check -> check.ran() == 0).count();
        return "Checks: " + everywhere + " ran in every seed, "
                + (checks.size() - everywhere - nowhere) + " in some, " + nowhere
                + " did not run; --verbose lists checks, probes and metrics\n\n";
    }

    private String headline() {
        return variant.folder().label() + ": " + Amounts.count(sweep.seeds(), "seed") + ", "
                + ExperimentResult.outcomes(sweep::count, this::verdict) + "\n";
    }

    private String failures() {
        var text = new StringBuilder();
        var failures = sweep.failures();
        failures.stream().limit(GROUPS_SHOWN).forEach(group -> text.append(group(group, sweep.seeds())));
        if (failures.size() > GROUPS_SHOWN) {
            text.append("... and ")
                    .append(failures.size() - GROUPS_SHOWN)
                    .append(" more distinct failures; --format json lists all of them\n\n");
        }
        return text.toString();
    }

    /** Returns the word for an outcome. It is not green if a run has a warning. */
    String verdict(RunResult.Verdict outcome) {
        return outcome == RunResult.Verdict.PASSED && !variant.warnings().isEmpty()
                ? shell.terminal().paint(Color.YELLOW, RunJson.word(outcome))
                : shell.terminal().verdict(outcome);
    }

    /** Prints what the seeds covered, and the percentiles over all seeds. */
    void printCoverage() {
        var text = new StringBuilder(unreached(sweep.unreached(), isVerbose));
        if (!sweep.requests().isEmpty()) {
            text.append(requests(sweep)).append(REQUESTS_NOTE);
        }
        text.append(isVerbose ? CheckTables.ofSweep(sweep.checks()) : checksLine());
        var table = TextTable.of(DataTable.of(sweep.metrics())
                .text("", SweepResult.Metric::name)
                .number("p50", metric -> formatPercentile(metric, 50))
                .number("p90", metric -> formatPercentile(metric, 90))
                .number("p99", metric -> formatPercentile(metric, 99))
                .number("max", metric -> formatPercentile(metric, 100)));
        shell.out().print(shell.terminal().fit(text.append(sweep.metrics().isEmpty() ? "" : table + "\n")));
    }

    /** Lists the probes that no run reached; all of them and with descriptions only if {@code isVerbose}. */
    static String unreached(List<Probe> probes, boolean isVerbose) {
        if (probes.isEmpty()) {
            return "";
        }
        int all = Probe.values().length;
        var heading = "Probes: " + (all - probes.size()) + " of " + all + " reached. Not reached:";
        if (isVerbose) {
            return probes.stream()
                    .map(probe -> "\n  " + probe + ": " + probe.description())
                    .collect(Collectors.joining("", heading, "\n\n"));
        }
        var more = probes.size() > PROBES_SHOWN
                ? " and " + (probes.size() - PROBES_SHOWN) + " more, which --verbose lists"
                : "";
        return probes.stream()
                .limit(PROBES_SHOWN)
                .map(Probe::toString)
                .collect(Collectors.joining(", ", heading + " ", more + "\n\n"));
    }

    private static String requests(SweepResult sweep) {
        return TextTable.of(DataTable.of(sweep.requests())
                .text("Request", RequestCounts::kind)
                .count("Sent to a node", RequestCounts::sent)
                .percentage("Succeeded", counts -> (double) counts.succeeded() / counts.sent())
                .percentage("Had to succeed", counts -> (double) counts.required() / counts.sent())
                .count("Overload", RequestCounts::overloaded)
                .count("Contention", RequestCounts::contended));
    }

    private String group(FailureGroup group, int seeds) {
        var first = group.first();
        String which = group.seeds().size() == 1
                ? "seed " + first.seed()
                : group.seeds().size() + " of " + seeds + " seeds, first " + first.seed();
        return which + ": " + shell.terminal().verdict(first.outcome()) + ", " + first.summary() + "\n  "
                + variant.folder().replay(first)
                + "\n"
                + runs.explainCommand(first)
                        .filter(any -> variant.folder().holds(first))
                        .map(command -> "  " + command + "\n")
                        .orElse("")
                + others(group.seeds()) + "\n";
    }

    /** Lists the other seeds of a failure, so that a fix can be tested on them without another sweep. */
    private static String others(List<Long> seeds) {
        if (seeds.size() == 1) {
            return "";
        }
        return seeds.stream()
                .skip(1)
                .limit(OTHER_SEEDS_SHOWN)
                .map(String::valueOf)
                .collect(Collectors.joining(", ", "  also: ", seeds.size() - 1 > OTHER_SEEDS_SHOWN ? ", ...\n" : "\n"));
    }

    private static String formatPercentile(SweepResult.Metric metric, int percent) {
        long value = metric.percentiles().at(percent);
        return switch (metric.unit()) {
            case NANOSECONDS -> Amounts.duration(Duration.ofNanos(value));
            case BYTES -> Amounts.bytes(value);
            case COUNT -> Amounts.count(value);
        };
    }

    record SweepJson(
            String scenario,
            Map<String, String> variant,
            int seeds,
            long passed,
            long failed,
            long undecided,
            List<FailureJson> failures,
            List<String> warnings,
            List<String> unseen,
            List<RequestsJson> requests,
            List<CheckCoverage> checks,
            List<MetricJson> figures,
            Map<String, SampleMean> metrics) {}

    /** The counts of one kind of request, and the fraction that succeeded, from 0 to 1. */
    record RequestsJson(
            String kind,
            long sent,
            long succeeded,
            double successRate,
            long required,
            long overloaded,
            long contended) {
        static RequestsJson of(RequestCounts counts) {
            return new RequestsJson(
                    counts.kind(),
                    counts.sent(),
                    counts.succeeded(),
                    (double) counts.succeeded() / counts.sent(),
                    counts.required(),
                    counts.overloaded(),
                    counts.contended());
        }
    }

    record FailureJson(
            RunResult.Verdict outcome,
            Optional<String> headline,
            String reason,
            int count,
            List<Long> seeds,
            String replay) {}

    /** The percentiles are durations or numbers, depending on the unit of the metric. */
    record MetricJson(String name, int count, Object p50, Object p90, Object p99, Object max) {}

    SweepJson json(Map<String, SampleMean> means) {
        return new SweepJson(
                variant.folder().scenario().name(),
                variant.folder().variant().values(),
                sweep.seeds(),
                sweep.count(RunResult.Verdict.PASSED),
                sweep.count(RunResult.Verdict.FAILED),
                sweep.count(RunResult.Verdict.UNDECIDED),
                sweep.failures().stream().map(this::json).toList(),
                variant.warnings(),
                sweep.unreached().stream().map(Probe::toString).toList(),
                sweep.requests().stream().map(RequestsJson::of).toList(),
                sweep.checks(),
                sweep.metrics().stream().map(SweepPrinter::json).toList(),
                means);
    }

    private FailureJson json(FailureGroup group) {
        var first = group.first();
        var listed = group.seeds().stream().limit(SEEDS_LISTED).toList();
        return new FailureJson(
                first.outcome(),
                first.headline(),
                first.reason(),
                group.seeds().size(),
                listed,
                variant.folder().replay(first));
    }

    private static MetricJson json(SweepResult.Metric metric) {
        int count = metric.percentiles().values().size();
        return new MetricJson(
                metric.name(), count, json(metric, 50), json(metric, 90), json(metric, 99), json(metric, 100));
    }

    private static Object json(SweepResult.Metric metric, int percent) {
        long value = metric.percentiles().at(percent);
        return metric.unit() == SweepResult.Unit.NANOSECONDS ? Duration.ofNanos(value) : value;
    }
}
