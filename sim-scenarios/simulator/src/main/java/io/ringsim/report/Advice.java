package io.ringsim.report;

import io.ringsim.history.RunResult;
import io.ringsim.operation.Operation;
import io.ringsim.report.Answer.Line;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The remedies, warnings and caveats of a run. The terminal and the HTML report both show every line, so a new kind of
 * advice belongs here.
 *
 * @param remedies the changes to the scenario that overcome its failure; they follow the verdict
 * @param caveats the warnings and the limits of the model; they follow the {@link Answer}
 */
public record Advice(List<Line> remedies, List<Line> caveats) {
    private static final List<WarningKind> VALIDATION_KINDS =
            List.of(WarningKind.IDLE_PLUGIN, WarningKind.UNCERTAIN_INPUT);

    public static Advice of(RunResult run) {
        var remedy = run.failure().flatMap(any -> run.remedy()).map(text -> Line.info("Remedy", text));
        var caveats = new ArrayList<Line>();
        otherWarnings(run).forEach(warning -> caveats.add(Line.warning("Risk", warning.toString())));
        CalibrationCaveat.of(run).ifPresent(caveat -> caveats.add(Line.info("Model", caveat)));
        return new Advice(remedy.stream().toList(), List.copyOf(caveats));
    }

    /** Returns the warnings that the terminal has printed before the run, when it validated the scenario. */
    static List<Line> ofValidation(RunResult run) {
        return run.warnings().stream()
                .filter(warning -> VALIDATION_KINDS.contains(warning.kind()))
                .map(warning -> Line.warning("Input", warning.toString()))
                .toList();
    }

    /** Returns the warnings that the run's first line, its {@link Answer} and the validation do not already show. */
    private static List<Warning> otherWarnings(RunResult run) {
        Optional<String> shownResource =
                Answer.longestOverload(run).map(overload -> overload.resource().label());
        return run.warnings().stream()
                .filter(warning -> switch (warning.kind()) {
                    case LOST_WRITES, MINORITY_WRITES, FULL_DISK -> false;
                    case INCOMPLETE_READS, ASSUMED_CLIENTS -> false;
                    case NO_SPACE ->
                        run.failedOperation()
                                .filter(failed -> failed.failure().cause() == Operation.Cause.DISK_FULL
                                        && failed.failure().nodes().containsAll(warning.nodes()))
                                .isEmpty();
                    case FAILED_REQUESTS -> run.worstMinute().isEmpty();
                    case OVERLOAD -> !shownResource.equals(Optional.of(warning.subject()));
                    case HIGH_UTILIZATION -> shownResource.isEmpty();
                    default -> !VALIDATION_KINDS.contains(warning.kind());
                })
                .toList();
    }
}
