package io.ringsim.check.statement;

import static io.ringsim.check.statement.TableHistory.isBefore;
import static io.ringsim.check.statement.TableHistory.violation;

import io.ringsim.check.CheckTally;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.RefillRules;
import io.ringsim.check.statement.TableHistory.Reads;
import io.ringsim.data.Amounts;
import io.ringsim.history.StatementAttempt;
import io.ringsim.process.TrackedOperation;
import io.ringsim.scenario.CqlStep.Kind;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.CqlReply.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the rows that the reads of one table returned. {@link TableHistory} defines the terms.
 * An instance accumulates its findings, so it serves for one call of {@link #check}.
 */
final class TableReadCheck {
    private final TableHistory history;
    private final BiFunction<StatementAttempt, StatementAttempt, Optional<Exemption>> excuseMiss;
    private final Function<StatementAttempt, List<TrackedOperation>> findRestores;
    private final Findings writes = new Findings(ViolationKind.STALE_READ, "misses acknowledged writes");
    private final Findings deletes = new Findings(ViolationKind.DELETED_VALUE_RETURNED, "returns deleted rows");

    TableReadCheck(
            TableHistory history,
            BiFunction<StatementAttempt, StatementAttempt, Optional<Exemption>> excuseMiss,
            Function<StatementAttempt, List<TrackedOperation>> findRestores) {
        this.history = history;
        this.excuseMiss = excuseMiss;
        this.findRestores = findRestores;
    }

    Reads check() {
        for (var read : history.attempts()) {
            if (read.kind() != Kind.READ || !read.isAcknowledged()) {
                continue;
            }
            var rows = read.rows();
            var keys = new TreeSet<>(rows.keySet());
            keys.addAll(
                    read.key() == StatementAttempt.ALL_KEYS
                            ? history.mutationsByKey().keySet()
                            : List.of(read.key()));
            var createdAt =
                    history.creatorOf(read).map(history::latestCreationTime).orElse(Duration.ZERO);
            keys.forEach(key -> checkRow(read, key, Optional.ofNullable(rows.get(key)), createdAt));
            writes.reportAnomaliesOf(read);
            deletes.reportAnomaliesOf(read);
        }
        return new Reads(writes.tally.result(), deletes.tally.result());
    }

    /**
     * Checks one row of a read. The value must come from a write, must not have been cleared, and must be at least as new
     * as the last mutation that the read is required to see.
     *
     * @param value the value that the read returned; empty if it returned no row for the key
     * @param createdAt the time by which the table that the read saw had been created
     */
    private void checkRow(StatementAttempt read, int key, Optional<Integer> value, Duration createdAt) {
        var visibleMutations = history.mutationsByKey().getOrDefault(key, List.of()).stream()
                .filter(attempt -> mayBeVisible(attempt, read) && !isBefore(read.end(), attempt.start()))
                .toList();

        var source = visibleMutations.stream()
                .filter(attempt -> attempt.kind() == Kind.WRITE && value.equals(Optional.of(attempt.number())))
                .findFirst();
        if (value.isPresent() && source.isEmpty()) {
            var message = "a read of " + history.tableName() + " returns a value that no accepted write stored (" + read
                    + " returned v = " + value.get() + " for id " + key + ")";
            writes.tally.addViolation(violation(ViolationKind.UNWRITTEN_VALUE_READ, message, read)
                    .withKeys(List.of(String.valueOf(key))));
            return;
        }

        boolean wasCleared = visibleMutations.stream()
                .anyMatch(attempt -> findClearBetween(attempt, read).isPresent());
        deletes.tally.addExamined(wasCleared ? 1 : 0);
        source.ifPresent(
                write -> findClearBetween(write, read).ifPresent(clear -> checkReturnedAfterClear(write, clear, read)));

        var lastRequired = visibleMutations.stream()
                .filter(attempt -> attempt.isAcknowledged() && mustBeVisible(attempt, read, createdAt))
                .reduce((previous, later) -> later);
        if (lastRequired.isPresent()) {
            var findings = lastRequired.get().kind() == Kind.DELETE ? deletes : writes;
            checkIsVisible(lastRequired.get(), read, source, visibleMutations, findings);
        }
    }

    /**
     * Checks that a read shows the effect of a write or delete, or of a later one.
     *
     * @param source the write whose value the read returned; empty if it returned no row
     * @param visibleMutations the writes and deletes of the row that the read may see
     */
    private void checkIsVisible(
            StatementAttempt required,
            StatementAttempt read,
            Optional<StatementAttempt> source,
            List<StatementAttempt> visibleMutations,
            Findings findings) {
        boolean isCurrent = source.map(write -> write.number() >= required.number())
                .orElseGet(() -> visibleMutations.stream()
                        .anyMatch(attempt -> attempt.kind() == Kind.DELETE && attempt.number() >= required.number()));
        var anomaly = required + " was acknowledged, but the read returns "
                + source.map(write -> "v = " + write.number()).orElse("no row");
        var exemption = isCurrent ? Optional.<Exemption>empty() : excuseMiss.apply(required, read);
        if (exemption.isPresent()) {
            findings.tally.tolerate(findings.kind, read + ": " + anomaly, exemption.get());
            return;
        }
        findings.tally.addExamined(1);
        if (!isCurrent) {
            findings.add(required, anomaly);
        }
    }

    /**
     * Returns whether a read may see a mutation. A mutation fails as invalid if its table is dropped while it waits for
     * the replicas, but a concurrent read can still have seen it before the drop.
     */
    private boolean mayBeVisible(StatementAttempt mutation, StatementAttempt read) {
        boolean mayBeSeenBeforeDrop = mutation.response().status() == Status.INVALID
                && isBefore(read.start(), mutation.end())
                && history.mayHappen(Kind.DROP, read.start(), mutation.end());
        return mutation.mayHaveTakenEffect() || mayBeSeenBeforeDrop;
    }

    /** Returns the last DROP or TRUNCATE that certainly came between a write and a read. */
    private Optional<StatementAttempt> findClearBetween(StatementAttempt write, StatementAttempt read) {
        return Stream.concat(history.acknowledgedChanges(Kind.DROP), history.acknowledgedChanges(Kind.TRUNCATE))
                .filter(clear -> write.kind() == Kind.WRITE
                        && isBefore(history.latestEffectTime(write), clear.start())
                        && isBefore(clear.end(), read.start()))
                .max(Comparator.comparing(StatementAttempt::start));
    }

    /** Reports a write that a read returns after a DROP or TRUNCATE, unless a snapshot with it was loaded in between. */
    private void checkReturnedAfterClear(StatementAttempt write, StatementAttempt clear, StatementAttempt read) {
        var anomaly = write + " is returned after " + clear;
        findRestores.apply(write).stream()
                .filter(load -> !isBefore(read.end(), load.startedAt())
                        && !isBefore(load.endedAt().orElse(read.end()), clear.start()))
                .findFirst()
                .ifPresentOrElse(
                        load -> deletes.tally.tolerate(
                                deletes.kind, anomaly, RefillRules.restoredSnapshotExemption(load)),
                        () -> deletes.add(write, anomaly));
    }

    /**
     * Returns whether a read is required to see a mutation. The mutation must have ended before the read began, and no
     * clear can have followed either the mutation or the load of a snapshot that contains it.
     */
    private boolean mustBeVisible(StatementAttempt mutation, StatementAttempt read, Duration createdAt) {
        Predicate<Duration> isKeptSince = time -> isBefore(createdAt, time)
                && !history.mayHappen(Kind.TRUNCATE, time, read.end())
                && !history.mayHappen(Kind.DROP, read.start(), read.end());
        boolean isRestored = findRestores.apply(mutation).stream()
                .anyMatch(load -> load.isCompleted()
                        && isBefore(load.endedAt().orElseThrow(), read.start())
                        && isKeptSince.test(load.startedAt()));
        return isBefore(mutation.end(), read.start()) && (isRestored || isKeptSince.test(mutation.start()));
    }

    /** Collects the anomalies of one read into one violation. Each write or delete is reported once. */
    private final class Findings {
        private final CheckTally tally = new CheckTally();
        private final SortedSet<Integer> reportedMutations = new TreeSet<>();
        private final List<String> anomalies = new ArrayList<>();
        private final List<StatementAttempt> contradicted = new ArrayList<>();
        private final ViolationKind kind;
        private final String symptom;

        private Findings(ViolationKind kind, String symptom) {
            this.kind = kind;
            this.symptom = symptom;
        }

        /** Notes an anomaly of the read that is being checked, unless the mutation was already reported. */
        void add(StatementAttempt mutation, String anomaly) {
            if (reportedMutations.add(mutation.number())) {
                anomalies.add(anomaly);
                contradicted.add(mutation);
            }
        }

        /** Adds one violation for the anomalies that have been noted since the previous read, and forgets them. */
        void reportAnomaliesOf(StatementAttempt read) {
            if (anomalies.isEmpty()) {
                return;
            }
            var message = "a read of " + history.tableName() + " through " + read.via() + " at "
                    + Amounts.timestamp(read.start())
                    + " " + symptom + " (" + Amounts.count(anomalies.size(), "row") + "; the first: " + anomalies.get(0)
                    + ")";
            var keys = contradicted.stream()
                    .map(attempt -> String.valueOf(attempt.key()))
                    .toList();
            tally.addViolation(
                    violation(kind, message, read, contradicted.get(0)).withKeys(keys));
            anomalies.clear();
            contradicted.clear();
        }
    }
}
