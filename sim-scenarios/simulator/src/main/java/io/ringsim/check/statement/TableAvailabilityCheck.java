package io.ringsim.check.statement;

import static io.ringsim.check.statement.TableHistory.isBefore;
import static io.ringsim.check.statement.TableHistory.violation;

import io.ringsim.check.CheckTally;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.RequestRules;
import io.ringsim.check.statement.TableHistory.Availability;
import io.ringsim.data.Amounts;
import io.ringsim.history.StatementAttempt;
import io.ringsim.scenario.CqlStep.Kind;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.CqlReply.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks that the requests to one table succeeded, unless the ring was unhealthy or a schema change interfered. */
final class TableAvailabilityCheck {
    private final TableHistory history;

    TableAvailabilityCheck(TableHistory history) {
        this.history = history;
    }

    /** Implements {@link TableHistory#checkAvailability}. */
    Availability check(Predicate<StatementAttempt> wasRingHealthy, List<StatementAttempt> allAttempts) {
        var tally = new CheckTally();
        var allChanges = allAttempts.stream()
                .filter(attempt -> attempt.kind().changesTable())
                .toList();
        var required = new ArrayList<StatementAttempt>();
        for (var attempt : history.attempts()) {
            if (!wasRingHealthy.test(attempt) || isRightlyInvalid(attempt)) {
                continue;
            }
            var conflictingChanges = attempt.kind().changesTable() ? allChanges : history.tableChanges();
            var exemption = attempt.isAcknowledged()
                    ? Optional.<Exemption>empty()
                    : concurrentChange(attempt, conflictingChanges);
            if (exemption.isPresent()) {
                tally.tolerate(
                        ViolationKind.REQUEST_FAILED,
                        attempt + " failed: " + attempt.response().error(),
                        exemption.get());
            } else {
                required.add(attempt);
            }
        }
        var failedAttempts =
                required.stream().filter(attempt -> !attempt.isAcknowledged()).toList();
        if (!failedAttempts.isEmpty()) {
            tally.addViolation(violation(
                    ViolationKind.REQUEST_FAILED,
                    "requests to " + history.tableName() + " fail (" + Amounts.count(failedAttempts.size(), "request")
                            + "; the first: " + failedAttempts.get(0) + ": "
                            + failedAttempts.get(0).response().error() + ")",
                    failedAttempts.get(0)));
        }
        return new Availability(required, tally.addExamined(required.size()).result());
    }

    /**
     * Returns whether a request was rejected as invalid for a legitimate reason. A CREATE may be rejected because the table
     * exists, and any other request may be rejected unless the table certainly existed.
     */
    private boolean isRightlyInvalid(StatementAttempt attempt) {
        return attempt.response().status() == Status.INVALID
                && (attempt.kind() == Kind.CREATE || !certainlyExists(attempt));
    }

    private boolean certainlyExists(StatementAttempt attempt) {
        return history.acknowledgedChanges(Kind.CREATE)
                .anyMatch(create -> isBefore(create.end(), attempt.start())
                        && !history.mayHappen(Kind.DROP, create.start(), attempt.end()));
    }

    private static Optional<Exemption> concurrentChange(StatementAttempt attempt, List<StatementAttempt> conflicting) {
        return conflicting.stream()
                .filter(other -> other.number() != attempt.number())
                .flatMap(other ->
                        RequestRules.concurrentSchemaChange(attempt.start(), attempt.end(), other.start(), other.end())
                                .stream())
                .findFirst();
    }
}
