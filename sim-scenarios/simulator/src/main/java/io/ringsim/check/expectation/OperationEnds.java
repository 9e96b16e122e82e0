package io.ringsim.check.expectation;

import static io.ringsim.check.expectation.ExpectationKind.key;

import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Expects an operation on a node to end with the given outcome, or to hang if the outcome is {@code unfinished}.
 *
 * @param operation the name, as returned by {@link OperatorAction#name()}
 * @param step the name of the only step whose attempts count
 * @param within the time limit, measured from the start of the operation
 * @param atFault a node that the failure must name
 * @param cause the cause that the failure must have
 * @param warning a text that a warning of the operation must contain
 */
public record OperationEnds(
        String operation,
        NodeId node,
        Optional<String> step,
        Outcome outcome,
        Optional<Duration> within,
        Optional<NodeId> atFault,
        Optional<Operation.Cause> cause,
        Optional<String> warning)
        implements Expectation {
    static final String KEY = "operation";

    private static final KeyType<Outcome> OUTCOME = KeyType.oneOf("outcome", List.of(Outcome.values()), Outcome::word);
    private static final KeyType<Operation.Cause> CAUSE =
            KeyType.oneOf("cause", List.of(Operation.Cause.values()), OperationEnds::wordOf);
    private static final Form<FailureKeys> FAILURE = Form.of(
            FailureKeys::new,
            FormKey.optional("at_fault", KeyType.NODE).asField(FailureKeys::atFault),
            FormKey.optional("cause", CAUSE).asField(FailureKeys::cause),
            FormKey.optional("warning", KeyType.of("word", text -> text, YamlText::quoteIfNeeded))
                    .asField(FailureKeys::warning));
    private static final Form<OperationEnds> FORM = Form.of(
            (subject, outcome, within, failure) -> new OperationEnds(
                    subject.operation(),
                    subject.node(),
                    subject.step(),
                    outcome,
                    within,
                    failure.atFault,
                    failure.cause,
                    failure.warning),
            key(KEY, OperationSubject.TYPE).asField(OperationEnds::subject),
            FormKey.required("outcome", OUTCOME, "use outcome: completed").asField(OperationEnds::outcome),
            TimeLimits.WITHIN.asField(OperationEnds::within),
            FAILURE.asField(ends -> new FailureKeys(ends.atFault, ends.cause, ends.warning)));

    static final ExpectationKind<OperationEnds> KIND = new ExpectationKind<>(
            OperationEnds.class,
            FORM.withCheck(OperationEnds::rejectTimeLimitIfUnfinished)
                    .withCheck(OperationEnds::rejectCauseWithoutFailure));

    private record FailureKeys(Optional<NodeId> atFault, Optional<Operation.Cause> cause, Optional<String> warning) {}

    /** Creates an expectation that accepts any step, any cause and any node at fault. */
    public OperationEnds(String operation, NodeId node, Outcome outcome, Optional<Duration> within) {
        this(operation, node, Optional.empty(), outcome, within, Optional.empty(), Optional.empty(), Optional.empty());
    }

    private OperationSubject subject() {
        return new OperationSubject(operation, node, step);
    }

    private static String wordOf(Operation.Cause cause) {
        return cause.name().toLowerCase(Locale.ROOT);
    }

    private static void rejectCauseWithoutFailure(Keys keys) {
        var outcome = keys.peekText("outcome").orElse("").toLowerCase(Locale.ROOT);
        if (keys.has("cause") && List.of("completed", "unfinished").contains(outcome)) {
            keys.error("cause", "the outcome " + outcome + " has no cause", "use outcome: failed, or remove cause");
        }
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
    public boolean coversStep(List<String> names) {
        return step.stream().allMatch(names::contains);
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
        var name = step.map(text -> text + ": ").orElse("")
                + title(operation, node, outcome)
                + cause.map(expected -> " with " + wordOf(expected)).orElse("")
                + atFault.map(culprit -> " because of " + culprit).orElse("")
                + warning.map(text -> " with the warning '" + text + "'").orElse("")
                + TimeLimits.format(within);
        var attempts = attemptsIn(run);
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
        boolean isOpen = run.startedOperations(operation, node).size() < run.plannedCount(operation, node)
                || run.pendingSteps().stream().anyMatch(pending -> OperatorAction.matches(pending, operation, node))
                || attempts.stream()
                        .anyMatch(attempt -> !attempt.isDone() && !TimeLimits.isLate(duration(attempt, run), within))
                || (!attempts.isEmpty() && mayBeRepeated(attempts.getLast(), run));
        var detail =
                attempts.isEmpty() ? "the operation never started" : describe(attempts.get(attempts.size() - 1), run);
        return new Finding(name, /* holds= */ false, isOpen, detail).withDecisionTime(decisionTime(attempts));
    }

    /** Returns whether another attempt may follow: the operator retries a step, and a node repeats its unfinished join. */
    private boolean mayBeRepeated(TrackedOperation last, Observations run) {
        boolean isJoinInTime = last.hasEffect(Effect.JOINS) && !TimeLimits.isLate(duration(last, run), within);
        boolean hasCompleted = last.outcome().map(Outcome::of).equals(Optional.of(Outcome.COMPLETED));
        return !hasCompleted && (isJoinInTime || run.isRetried(operation, node));
    }

    private List<TrackedOperation> attemptsIn(Observations run) {
        return run.startedOperations(operation, node).stream()
                .filter(attempt -> coversStep(run.stepNamesOf(attempt)))
                .toList();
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
        return attemptsIn(run).stream().anyMatch(attempt -> TimeLimits.isLate(duration(attempt, run), within))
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
                && failureOf(attempt)
                        .map(Operation.Failure::nodes)
                        .orElse(List.of())
                        .containsAll(atFault.stream().toList())
                && warning.stream()
                        .allMatch(text -> attempt.warnings().stream().anyMatch(given -> given.contains(text)))
                && (cause.isEmpty() || cause.equals(failureOf(attempt).map(Operation.Failure::cause)))
                && !TimeLimits.isLate(duration(attempt, run), within);
    }

    private static Optional<Operation.Failure> failureOf(TrackedOperation attempt) {
        return attempt.outcome().flatMap(FailedOperation::failureOf);
    }

    /** Describes an attempt. The cause of an outcome that is not the expected one belongs to the run's failure. */
    private String describe(TrackedOperation attempt, Observations run) {
        return attempt.outcome()
                .map(end -> Outcome.of(end).word() + " after " + TimeLimits.format(duration(attempt, run))
                        + FailedOperation.failureOf(end)
                                .filter(any -> Outcome.of(end) == outcome)
                                .map(failure -> (cause.isEmpty() ? "" : " with " + wordOf(failure.cause())) + ": "
                                        + run.originOfFailure(attempt)
                                                .map(FailedOperation.Origin::text)
                                                .orElseGet(() -> FailedOperation.describe(failure)))
                                .orElse(""))
                .orElseGet(() -> "the operation did not finish: " + attempt.describeStep());
    }

    private static Duration duration(TrackedOperation attempt, Observations run) {
        return attempt.endedAt().orElse(run.ring().now()).minus(attempt.startedAt());
    }
}
