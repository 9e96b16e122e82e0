package io.ringsim.check.statement;

import static io.ringsim.check.statement.TableHistory.isBefore;
import static io.ringsim.check.statement.TableHistory.violation;

import io.ringsim.history.StatementAttempt;
import io.ringsim.scenario.CqlStep.Kind;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.CqlReply.Status;
import java.util.stream.Stream;

/**
 * Checks that the schema changes of one table have survived, by the columns that the reads of the settled ring return.
 * {@link TableHistory} explains how a column identifies the request that added it.
 */
final class TableSchemaCheck {
    private final TableHistory history;

    TableSchemaCheck(TableHistory history) {
        this.history = history;
    }

    CheckResult check() {
        var violations = history.attempts().stream()
                .filter(attempt -> attempt.kind() == Kind.READ && !isBefore(attempt.start(), history.settledAt()))
                .flatMap(this::violationsOfSettledRead)
                .distinct()
                .toList();
        long examined = history.tableChanges().stream()
                .filter(attempt -> attempt.isAcknowledged() && attempt.kind() != Kind.TRUNCATE)
                .count();
        return CheckResult.of(examined, violations);
    }

    private Stream<Violation> violationsOfSettledRead(StatementAttempt read) {
        if (read.isAcknowledged()) {
            return schemaViolations(read);
        }
        return read.response().status() == Status.INVALID ? lostCreates() : Stream.empty();
    }

    /** Returns a violation for each acknowledged CREATE that no DROP can have undone, given that the table is missing. */
    private Stream<Violation> lostCreates() {
        return history.acknowledgedChanges(Kind.CREATE)
                .filter(create -> !history.mayHappen(Kind.DROP, create.start(), history.settledAt()))
                .map(create -> violation(
                        ViolationKind.SCHEMA_CHANGE_LOST,
                        history.tableName() + " is missing (" + create + " was acknowledged)",
                        create));
    }

    /** Compares the columns that a read saw with the DROP, CREATE and ALTER requests that preceded it. */
    private Stream<Violation> schemaViolations(StatementAttempt read) {
        var columns = read.response().columns();
        var creator = history.creatorOf(read).filter(StatementAttempt::mayHaveTakenEffect);
        if (creator.isEmpty()) {
            return Stream.of(violation(
                    ViolationKind.SCHEMA_CHANGE_INVENTED,
                    history.tableName() + " exists, but no accepted CREATE made it (its columns are " + columns + ")"));
        }
        var create = creator.get();
        var createdAt = history.latestCreationTime(create);
        var lostDrops = history.acknowledgedChanges(Kind.DROP)
                .filter(drop -> isBefore(createdAt, drop.start()))
                .map(drop -> violation(
                        ViolationKind.SCHEMA_CHANGE_LOST,
                        history.tableName() + " is back after it was dropped (" + drop + " was acknowledged)",
                        drop));
        var missingColumns = Stream.concat(
                        history.acknowledgedChanges(Kind.CREATE), history.acknowledgedChanges(Kind.ALTER))
                .filter(change -> !columns.contains(change.column()))
                .filter(change ->
                        isBefore(createdAt, change.start()) || !history.mayHappen(Kind.DROP, change.start(), createdAt))
                .map(change -> violation(
                        ViolationKind.SCHEMA_CHANGE_LOST,
                        history.tableName() + " lacks the column " + change.column() + " (" + change
                                + " was acknowledged)",
                        change));
        var inventedColumns = history.tableChanges().stream()
                .filter(change -> change.kind() == Kind.ALTER && columns.contains(change.column()))
                .filter(alter ->
                        !alter.mayHaveTakenEffect() || isBefore(history.latestEffectTime(alter), create.start()))
                .map(alter -> violation(
                        ViolationKind.SCHEMA_CHANGE_INVENTED,
                        history.tableName() + " has the column " + alter.column() + " (" + alter
                                + (alter.mayHaveTakenEffect() ? " changed an earlier table)" : " was rejected)"),
                        alter));
        return Stream.of(lostDrops, missingColumns, inventedColumns).flatMap(violations -> violations);
    }
}
