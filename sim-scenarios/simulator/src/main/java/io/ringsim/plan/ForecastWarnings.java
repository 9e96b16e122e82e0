package io.ringsim.plan;

import static io.ringsim.verdict.WarningKind.IDLE_PLUGIN;
import static io.ringsim.verdict.WarningKind.MISSING_DATA;
import static io.ringsim.verdict.WarningKind.NO_SPACE;
import static io.ringsim.verdict.WarningKind.OPERATION;
import static io.ringsim.verdict.WarningKind.UNCERTAIN_INPUT;

import io.ringsim.history.Risks;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives the warnings of a {@link Forecast} from its simulations. */
final class ForecastWarnings {
    private ForecastWarnings() {}

    /** Returns the warnings, not yet ranked. */
    static List<Warning> of(
            Rehearsal likely, List<Rehearsal> variations, Optional<Forecast.Samples> samples, LoadedRing ring) {
        var operations = likely.steps().stream().map(Plan::facts).toList();
        var warnings = new ArrayList<>(Risks.of(
                operations, likely.steps().get(0).before(), likely.lastStep().after()));
        warnings.addAll(retryWarnings(likely));
        warnings.addAll(
                Risks.numberedWarnings(UNCERTAIN_INPUT, "plan", uncertainties(likely, variations, samples, ring)));
        // The run's own warnings about operations are left out, because they also cover the steps that only prepare
        // the change.
        likely.result().warnings().stream()
                .filter(warning ->
                        warning.kind().origin() != WarningKind.Origin.CHANGE && warning.kind() != IDLE_PLUGIN)
                .filter(warning -> warning.kind() != WarningKind.ASSUMED_CLIENTS) // listed with the assumptions
                .forEach(warnings::add);
        if (!likely.works()) {
            return warnings;
        }

        warnings.addAll(repairWarnings(likely));
        if (likely.change().kind() != Change.Kind.SEQUENCE) {
            warnings.addAll(cleanupWarnings(likely));
        }
        return warnings;
    }

    private static List<Warning> retryWarnings(Rehearsal run) {
        var warnings = new ArrayList<Warning>();
        for (var step : run.steps()) {
            if (step.attempts() > 1) {
                var message = step.label() + " needs " + step.attempts()
                        + " attempts; its time and bytes include all of them";
                warnings.add(Warning.of(OPERATION, message, /* remedy= */ "", step.node())
                        .withSubject(step.label()));
            }
        }
        return warnings;
    }

    /** Warns of nodes that need a repair after the change, and of a lack of disk space for that repair. */
    private static List<Warning> repairWarnings(Rehearsal run) {
        var warnings = new ArrayList<Warning>();
        if (!run.nodesWithoutData().isEmpty()) {
            var message = "reads can miss data until rebuild or repair has run on "
                    + Forecast.formatNames(run.nodesWithoutData());
            warnings.add(new Warning(
                    MISSING_DATA,
                    "afterwards",
                    run.nodesWithoutData(),
                    /* severity= */ 0,
                    message,
                    "run no cleanup before that"));
        }
        run.repairShortage()
                .map(space -> Warning.of(NO_SPACE, space.describe(), /* remedy= */ "", space.node())
                        .withSubject("repair"))
                .ifPresent(warnings::add);
        return warnings;
    }

    private static List<Warning> cleanupWarnings(Rehearsal run) {
        var warnings = new ArrayList<Warning>();
        for (var shortage : run.shortages()) {
            if (run.isCleanup(shortage.step()) && !shortage.isSizeUnknown()) {
                warnings.add(Warning.of(NO_SPACE, shortage.describe(), /* remedy= */ "", shortage.node()));
            }
        }
        for (var plan : run.cleanup()) {
            if (!plan.verdict().works()) {
                var message = plan.label() + ": " + plan.reason();
                warnings.add(Warning.of(OPERATION, message, /* remedy= */ "", plan.node())
                        .withSubject(plan.label()));
            }
        }
        return warnings;
    }

    private static List<String> uncertainties(
            Rehearsal likely, List<Rehearsal> variations, Optional<Forecast.Samples> samples, LoadedRing ring) {
        var messages = new ArrayList<String>();
        for (NodeId joiningNode : ring.joiningNodes()) {
            if (likely.isReplacement(joiningNode)) {
                messages.add(joiningNode + " is joining; stop it, empty it, and then start it as the replacement");
            } else if (likely.isStuckJoining(joiningNode)) {
                messages.add("the join of " + joiningNode + " cannot complete while a source is down; stop that node"
                        + " and empty it first. Then start it as the replacement (plan replace --node " + joiningNode
                        + "), or let it join once no member is down");
            } else if (ring.isDown(joiningNode)) {
                messages.add(joiningNode
                        + " is joining but down; the plan assumes that it is started again, and joins first");
            }
        }
        for (int i = 0; i < variations.size(); i++) {
            var variation = variations.get(i);
            if (variation.works() != likely.works()) {
                var cost = "with " + (i == 0 ? "the lowest" : "the highest") + " cost of streaming";
                messages.add(
                        variation.works()
                                ? "the change works " + cost
                                : "the outcome depends on the timing: " + cost + ", "
                                        + variation.failures().get(0));
            }
        }
        samples.filter(spread -> spread.failing() > 0 && spread.failing() < spread.count())
                .ifPresent(spread -> messages.add("the outcome depends on the tokens: " + spread.failing() + " of "
                        + spread.count() + " samples fail"));
        return messages;
    }
}
