package io.ringsim.scenario.expectation;

import io.ringsim.input.MalformedText;
import io.ringsim.input.Suggestion;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.sim.RunningOperation;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Expects an operation on a node to end with the given outcome, or to hang if the outcome is {@code unfinished}.
 *
 * @param operation the name, as returned by {@link OperatorAction#name()}
 * @param within the time limit, measured from the start of the operation
 */
public record OperationEnds(String operation, NodeId node, Outcome outcome, Optional<Duration> within)
        implements Expectation {
    static final String KEY = "operation";

    private static final List<Outcome> POSSIBLE = List.of(Outcome.values());
    static final ExpectationKind KIND = new ExpectationKind(
            KEY,
            MappingSchema.EMPTY
                    .requiredKey(KEY, "operation")
                    .requiredKey(
                            "outcome",
                            MappingSchema.enumOf(
                                    POSSIBLE.stream().map(Outcome::word).toList()))
                    .optionalKey("within", "time"),
            OperationEnds::read);

    static Optional<OperationEnds> read(ExpectationKeys keys) {
        var within = keys.within();
        Optional<Outcome> outcome = keys.keys().require("outcome", "use outcome: completed")
                ? keys.keys().read("outcome", OperationEnds::outcome)
                : Optional.empty();
        var words = keys.keys().read(KEY, OperationEnds::operation);
        if (words.isEmpty() || outcome.isEmpty()) {
            return Optional.empty();
        }
        if (outcome.get() == Outcome.UNFINISHED && within.isPresent()) {
            keys.keys()
                    .error(
                            "within",
                            "an unfinished operation has no end to limit",
                            "use outcome: unfinished without within");
            return Optional.empty();
        }
        var name = words.get()[0];
        var subject = new Yaml.Scalar(keys.keys().placeOfValue(KEY), words.get()[1], false, false, false);
        var node = keys.known().node(subject, KEY);
        if (node.isPresent()
                && !keys.known().isInInvalidStep(node.get().value())
                && keys.timeline().stream().noneMatch(step -> OperatorAction.matches(step, name, node.get()))) {
            keys.keys()
                    .error(
                            KEY,
                            "no step runs " + name + " " + node.get(),
                            "add the operation to the timeline, or change the expectation");
            return Optional.empty();
        }
        return node.map(id -> new OperationEnds(name, id, outcome.get(), within));
    }

    private static String[] operation(String text) {
        var words = text.strip().split("\\s+", -1);
        if (words.length != 2 || !OperatorAction.NAMES.contains(words[0])) {
            throw new MalformedText(
                    "'" + text + "' is not an operation followed by a node",
                    Suggestion.closest(words[0], OperatorAction.NAMES)
                            .map(word -> "use " + word + " n7")
                            .orElse("use bootstrap n7"));
        }
        return words;
    }

    private static Outcome outcome(String text) {
        return POSSIBLE.stream()
                .filter(outcome -> outcome.word().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new MalformedText(
                        "'" + text + "' is not a valid outcome",
                        Suggestion.remedy(
                                text, POSSIBLE.stream().map(Outcome::word).toList())));
    }

    @Override
    public void write(InlineYaml expectation) {
        expectation.text(KEY, operation + " " + node).put("outcome", outcome.word());
        TimeLimits.write(expectation, within);
    }

    @Override
    public boolean expectsOutcome(String ended, NodeId on, Outcome as) {
        return ended.equals(operation) && on.equals(node) && as == outcome;
    }

    @Override
    public Premise premise() {
        return outcome != Outcome.COMPLETED ? Premise.TIMELINE : within.isPresent() ? Premise.RING : Premise.NONE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var name = operation + " " + node + " is " + outcome.word() + TimeLimits.format(within);
        var attempts = run.startedOperations(operation, node);
        for (var attempt : attempts) {
            if (endedAsExpected(attempt, run)) {
                return new Finding(name, true, false, describe(attempt, run)).since(attempt.ended());
            }
        }
        if (attempts.isEmpty() && run.planned(operation, node) == 0) {
            return new Finding(name, true, false, "left out, because " + node + " was not in the ring");
        }
        boolean isOpen = attempts.size() < run.planned(operation, node)
                || attempts.stream()
                        .anyMatch(attempt -> !attempt.isDone() && !TimeLimits.isLate(duration(attempt, run), within));
        var detail =
                attempts.isEmpty() ? "the operation never started" : describe(attempts.get(attempts.size() - 1), run);
        return new Finding(name, false, isOpen, detail).since(decisionTime(attempts));
    }

    @Override
    public boolean isOverdue(Observations run) {
        return run.startedOperations(operation, node).stream()
                        .anyMatch(attempt -> TimeLimits.isLate(duration(attempt, run), within))
                && !run.isRetried(operation, node)
                && evaluate(run).hasFailed();
    }

    /** Returns the time at which the last attempt ended or exceeded its time limit. */
    private Optional<Duration> decisionTime(List<RunningOperation> attempts) {
        return attempts.stream()
                .reduce((first, second) -> second)
                .flatMap(last -> last.ended()
                        .filter(end -> !TimeLimits.isLate(end.minus(last.started()), within))
                        .or(() -> within.map(last.started()::plus)));
    }

    private boolean endedAsExpected(RunningOperation attempt, Observations run) {
        if (outcome == Outcome.UNFINISHED) {
            return run.hangs(attempt);
        }
        return attempt.outcome().filter(end -> Outcome.of(end) == outcome).isPresent()
                && !TimeLimits.isLate(duration(attempt, run), within);
    }

    private static String describe(RunningOperation attempt, Observations run) {
        return attempt.outcome()
                .map(end -> Outcome.of(end).word() + " after " + TimeLimits.format(duration(attempt, run))
                        + (end.reason().isEmpty() ? "" : ": " + end.reason()))
                .orElseGet(() -> "the operation did not finish: " + attempt.step());
    }

    private static Duration duration(RunningOperation attempt, Observations run) {
        return attempt.ended().orElse(run.ring().now()).minus(attempt.started());
    }
}
