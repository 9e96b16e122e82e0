package io.ringsim.plan;

import static io.ringsim.verdict.WarningKind.IDLE_PLUGIN;
import static io.ringsim.verdict.WarningKind.MISSING_DATA;
import static io.ringsim.verdict.WarningKind.NO_SPACE;
import static io.ringsim.verdict.WarningKind.OPERATION;
import static io.ringsim.verdict.WarningKind.UNCERTAIN_INPUT;

import io.ringsim.history.Risks;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.Comparator;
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

    private static String describeStuckJoin(NodeId joiner, Failure failure, Rehearsal run, LoadedRing ring) {
        boolean lacksSource = failure.cause() == Cause.NODE_DOWN || failure.cause() == Cause.NO_SOURCE;
        var text = "the join of " + joiner + " cannot complete"
                + (lacksSource ? " while a source is down" : ": " + FailedOperation.describe(failure))
                + "; stop that node and empty it first. ";
        var before = run.steps().getFirst().before();
        var deadNodes =
                before.down().stream().filter(before.ring()::isMember).sorted().toList();
        if (deadNodes.isEmpty()) {
            boolean isDisturbed = failure.cause() == Cause.RANGES_MOVING || failure.cause() == Cause.CONCURRENT_CHANGE;
            return text + (isDisturbed ? "Or wait until it has joined, and plan again" : "Then plan its join again");
        }
        var location = run.change().scenario().bootstraps().stream()
                .filter(join -> join.node().equals(joiner))
                .findFirst()
                .orElseThrow()
                .location();
        var replacement = deadNodes.stream()
                .filter(dead -> before.ring().location(dead).datacenter().equals(location.datacenter()))
                .max(Comparator.comparing(dead -> before.ring().location(dead).equals(location)))
                .map(dead -> "start it as the replacement (" + replaceCommand(joiner, dead, ring) + "), or ");
        return text + "Then " + replacement.orElse("") + "let it join once no member is down";
    }

    /** Returns the command without its input files. A node that those show as up needs {@code --down} again. */
    private static String replaceCommand(NodeId joiner, NodeId dead, LoadedRing ring) {
        var name = ShellWord.quote(dead.value());
        return "plan replace --node " + ShellWord.quote(joiner.value()) + " --dead " + name
                + (ring.isUp(dead) ? " --down " + name : "");
    }

    private static List<String> uncertainties(
            Rehearsal likely, List<Rehearsal> variations, Optional<Forecast.Samples> samples, LoadedRing ring) {
        var messages = new ArrayList<String>();
        for (NodeId joiningNode : ring.joiningNodes()) {
            if (likely.isReplacement(joiningNode)) {
                messages.add(joiningNode + " is joining; stop it, empty it, and then start it as the replacement");
            } else if (likely.isStuckJoining(joiningNode)) {
                likely.joinFailure(joiningNode)
                        .ifPresent(failure -> messages.add(describeStuckJoin(joiningNode, failure, likely, ring)));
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
