package io.ringsim.sweep;

import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.scenario.log.RunResult.FaultRun;
import io.ringsim.scenario.log.RunResult.OperationRun;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A rare situation that a sweep with faults should cover. If no seed reaches it, the code that handles it has not been
 * tested.
 */
@SuppressWarnings("ImmutableEnumChecker") // the predicates are stateless
public enum CoveragePoint {
    FILE_SENT_AGAIN(
            "a file retry",
            run -> operations(run)
                    .flatMap(operation -> operation.sessions().stream())
                    .anyMatch(session -> session.retries() > 0)),
    SESSION_FAILED(
            "a failed stream session",
            run -> operations(run)
                    .flatMap(operation -> operation.sessions().stream())
                    .anyMatch(session -> !session.failure().isEmpty())),
    OPERATION_REFUSED(
            "a refused operation",
            run -> operations(run).anyMatch(operation -> operation.outcome() == Outcome.REFUSED)),
    COMPLETED_LATER(
            "an operation that failed and then completed on retry",
            run -> anyTwo(
                    run.operations(),
                    (first, second) -> isSame(first, second)
                            && first.outcome() == Outcome.FAILED
                            && second.outcome() == Outcome.COMPLETED)),
    CRASH_WHILE_DATA_MOVES(
            "a node crash during an operation",
            run -> operations(run)
                    .anyMatch(operation -> run.faults().stream()
                            .anyMatch(fault -> isCrash(fault)
                                    && fault.started().compareTo(operation.started()) > 0
                                    && fault.started().compareTo(operation.ended()) <= 0))),
    SEVERAL_DOWN(
            "several nodes down at the same time",
            run -> anyTwo(
                    run.faults().stream().filter(CoveragePoint::isCrash).toList(),
                    (first, second) -> !first.target().equals(second.target()) && overlap(first, second))),
    FAULTS_TOGETHER(
            "two kinds of fault at the same time",
            run -> anyTwo(
                    run.faults(), (first, second) -> !first.fault().equals(second.fault()) && overlap(first, second)));

    private final String description;
    private final Predicate<RunResult> isReached;

    CoveragePoint(String description, Predicate<RunResult> isReached) {
        this.description = description;
        this.isReached = isReached;
    }

    boolean isReachedBy(RunResult run) {
        return isReached.test(run);
    }

    private static Stream<OperationRun> operations(RunResult run) {
        return run.operations().stream();
    }

    private static boolean isCrash(FaultRun fault) {
        return fault.impact() == Impact.STOPPED || fault.impact() == Impact.DOWN;
    }

    private static boolean isSame(OperationRun first, OperationRun second) {
        return first.operation().equals(second.operation()) && first.node().equals(second.node());
    }

    private static boolean overlap(FaultRun first, FaultRun second) {
        return first.started().compareTo(second.ended()) < 0 && second.started().compareTo(first.ended()) < 0;
    }

    private static <T> boolean anyTwo(List<T> all, BiPredicate<T, T> both) {
        for (int i = 0; i < all.size(); i++) {
            for (int j = i + 1; j < all.size(); j++) {
                if (both.test(all.get(i), all.get(j))) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return description;
    }
}
