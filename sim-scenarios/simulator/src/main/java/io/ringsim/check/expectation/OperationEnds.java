package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.operation.Operation;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Expects an operation on a node to end with the given outcome, or to hang if the outcome is {@code unfinished}.
 *
 * @param operation the name, as returned by {@link OperatorAction#name()}
 * @param within the time limit, measured from the start of the operation
 * @param atFault a node that the failure must name
 */
public record OperationEnds(
        String operation, NodeId node, Outcome outcome, Optional<Duration> within, Optional<NodeId> atFault)
        implements Expectation {
    static final String KEY = "operation";

    private static final KeyType<Subject> SUBJECT = new KeyType<>(
                    "operation", Subject::read, subject -> YamlText.quoteIfNeeded(subject.toString()))
            .withCheck(Subject::requireStep);
    private static final KeyType<Outcome> OUTCOME = KeyType.oneOf("outcome", List.of(Outcome.values()), Outcome::word);
    private static final Form<OperationEnds> FORM = Form.of(
            (subject, outcome, within, atFault) ->
                    new OperationEnds(subject.operation, subject.node, outcome, within, atFault),
            key(KEY, SUBJECT).asField(ends -> new Subject(ends.operation, ends.node)),
            FormKey.required("outcome", OUTCOME, "use outcome: completed").asField(OperationEnds::outcome),
            TimeLimits.WITHIN.asField(OperationEnds::within),
            FormKey.optional("at_fault", KeyType.NODE).asField(OperationEnds::atFault));
    static final ExpectationKind<OperationEnds> KIND =
            new ExpectationKind<>(OperationEnds.class, FORM.withCheck(OperationEnds::rejectTimeLimitIfUnfinished));

    /** Creates an expectation that accepts any node at fault. */
    public OperationEnds(String operation, NodeId node, Outcome outcome, Optional<Duration> within) {
        this(operation, node, outcome, within, Optional.empty());
    }

    /** An operation and its node: {@code bootstrap n7}. */
    private record Subject(String operation, NodeId node) {
        static Optional<Subject> read(Keys keys, String key, ScenarioSymbols symbols) {
            return keys.read(key, OperationEnds::parseWords).flatMap(words -> {
                // The name of the node is text: not null, a number or a boolean.
                var name = new Yaml.Scalar(
                        keys.placeOfValue(key),
                        words[1],
                        /* isNull= */ false,
                        /* isNumber= */ false,
                        /* isBoolean= */ false);
                return symbols.resolveNode(name, key).map(node -> new Subject(words[0], node));
            });
        }

        void requireStep(ScenarioSymbols symbols) {
            boolean isRun = symbols.timeline().stream().anyMatch(step -> OperatorAction.matches(step, operation, node));
            KeyType.require(
                    isRun || symbols.isInInvalidStep(node.value()),
                    "no step runs " + this,
                    "add the operation to the timeline, or change the expectation");
        }

        @Override
        public String toString() {
            return operation + " " + node;
        }
    }

    private static String[] parseWords(String text) {
        var words = text.strip().split("\\s+", -1);
        if (words.length != 2 || !OperatorAction.NAMES.contains(words[0])) {
            throw new MalformedTextException(
                    "'" + text + "' is not an operation followed by a node",
                    Suggestion.findClosest(words[0], OperatorAction.NAMES)
                            .map(word -> "use " + word + " n7")
                            .orElse("use bootstrap n7"));
        }
        return words;
    }

    private static void rejectTimeLimitIfUnfinished(Keys keys) {
        if (keys.has("within")
                && keys.peekText("outcome")
                        .filter("unfinished"::equalsIgnoreCase)
                        .isPresent()) {
            keys.error(
                    "within", "an unfinished operation has no end to limit", "use outcome: unfinished without within");
        }
    }

    @Override
    public boolean expectsOutcome(String actualOperation, NodeId actualNode, Outcome actualOutcome) {
        return actualOperation.equals(operation) && actualNode.equals(node) && actualOutcome == outcome;
    }

    @Override
    public Premise premise() {
        if (outcome != Outcome.COMPLETED) {
            return Premise.TIMELINE;
        }
        return within.isPresent() ? Premise.RING : Premise.NONE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var name = title(operation, node, outcome)
                + atFault.map(culprit -> " because of " + culprit).orElse("")
                + TimeLimits.format(within);
        var attempts = run.startedOperations(operation, node);
        for (var attempt : attempts) {
            if (endedAsExpected(attempt, run)) {
                return new Finding(name, /* holds= */ true, /* isOpen= */ false, describe(attempt, run))
                        .withDecisionTime(attempt.endedAt());
            }
        }
        if (attempts.isEmpty() && run.plannedCount(operation, node) == 0) {
            return new Finding(
                    name, /* holds= */ true, /* isOpen= */ false, "left out, because " + node + " was not in the ring");
        }
        boolean isOpen = attempts.size() < run.plannedCount(operation, node)
                || attempts.stream()
                        .anyMatch(attempt -> !attempt.isDone() && !TimeLimits.isLate(duration(attempt, run), within));
        var detail =
                attempts.isEmpty() ? "the operation never started" : describe(attempts.get(attempts.size() - 1), run);
        return new Finding(name, /* holds= */ false, isOpen, detail).withDecisionTime(decisionTime(attempts));
    }

    /** Returns the start of the name of an expectation, such as {@code bootstrap n7 fails}. */
    public static String title(String operation, NodeId node, Outcome outcome) {
        var verb = switch (outcome) {
            case COMPLETED -> "completes";
            case INCOMPLETE -> "leaves data missing";
            case FAILED -> "fails";
            case REFUSED -> "is refused";
            case UNFINISHED -> "does not finish";
        };
        return operation + " " + node + " " + verb;
    }

    @Override
    public boolean isOverdue(Observations run) {
        return run.startedOperations(operation, node).stream()
                        .anyMatch(attempt -> TimeLimits.isLate(duration(attempt, run), within))
                && !run.isRetried(operation, node)
                && evaluate(run).hasFailed();
    }

    /** Returns the time at which the last attempt ended or exceeded its time limit. */
    private Optional<Duration> decisionTime(List<TrackedOperation> attempts) {
        return attempts.stream()
                .reduce((first, second) -> second)
                .flatMap(last -> last.endedAt()
                        .filter(end -> !TimeLimits.isLate(end.minus(last.startedAt()), within))
                        .or(() -> within.map(last.startedAt()::plus)));
    }

    private boolean endedAsExpected(TrackedOperation attempt, Observations run) {
        if (outcome == Outcome.UNFINISHED) {
            return run.hangs(attempt);
        }
        return attempt.outcome().filter(end -> Outcome.of(end) == outcome).isPresent()
                && nodesAtFault(attempt).containsAll(atFault.stream().toList())
                && !TimeLimits.isLate(duration(attempt, run), within);
    }

    private static List<NodeId> nodesAtFault(TrackedOperation attempt) {
        return attempt.outcome()
                .flatMap(Operation.Outcome::failure)
                .map(Operation.Failure::nodes)
                .orElse(List.of());
    }

    /** Describes an attempt. The cause of an outcome that is not the expected one belongs to the run's failure. */
    private String describe(TrackedOperation attempt, Observations run) {
        return attempt.outcome()
                .map(end -> Outcome.of(end).word() + " after " + TimeLimits.format(duration(attempt, run))
                        + FailedOperation.failureOf(end)
                                .filter(any -> Outcome.of(end) == outcome)
                                .map(failure -> ": " + FailedOperation.describe(failure))
                                .orElse(""))
                .orElseGet(() -> "the operation did not finish: " + attempt.step());
    }

    private static Duration duration(TrackedOperation attempt, Observations run) {
        return attempt.endedAt().orElse(run.ring().now()).minus(attempt.startedAt());
    }
}
