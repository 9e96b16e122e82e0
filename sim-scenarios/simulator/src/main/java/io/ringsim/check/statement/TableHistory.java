package io.ringsim.check.statement;

import io.ringsim.check.CheckTally;
import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.RefillRules;
import io.ringsim.check.exemption.RequestRules;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import io.ringsim.history.StatementAttempt;
import io.ringsim.process.TrackedOperation;
import io.ringsim.scenario.CqlStep.Kind;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.CqlReply.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The requests to one table name, across drops, and the checks of their responses. Immutable.
 *
 * <p>A request takes effect between its start and its response. If its outcome is unknown, it takes effect never, or at
 * any time until the ring has settled. A response is a violation only if no such order explains it.
 */
final class TableHistory {
    /** The results of checking the reads. */
    record Reads(CheckResult writes, CheckResult deletes) {}

    private final String name;
    private final List<StatementAttempt> calls;
    private final List<StatementAttempt> changes;
    private final SortedMap<Integer, List<StatementAttempt>> mutations = new TreeMap<>();
    private final Duration settledAt;
    private final BiFunction<StatementAttempt, StatementAttempt, Optional<Exemption>> mayMiss;
    private final Function<StatementAttempt, List<TrackedOperation>> restores;

    /**
     * Selects the requests to a table.
     *
     * @param settledAt the time from which no request of unknown outcome takes effect
     * @param mayMiss returns why a read, its second argument, may miss an acknowledged write or delete
     * @param restores returns the loads of snapshots that have a write
     */
    TableHistory(
            TableId table,
            List<StatementAttempt> allCalls,
            Duration settledAt,
            BiFunction<StatementAttempt, StatementAttempt, Optional<Exemption>> mayMiss,
            Function<StatementAttempt, List<TrackedOperation>> restores) {
        this.restores = restores;
        this.name = table.toString();
        this.calls = allCalls.stream()
                .filter(call -> call.table().id().equals(table))
                .sorted(Comparator.comparing(StatementAttempt::number))
                .toList();
        this.changes = calls.stream().filter(call -> call.kind().changesTable()).toList();
        this.settledAt = settledAt;
        this.mayMiss = mayMiss;
        calls.stream()
                .filter(call -> call.kind().changesRows())
                .forEach(call -> mutations
                        .computeIfAbsent(call.key(), any -> new ArrayList<>())
                        .add(call));
    }

    /** Returns an acknowledged write or delete in the form in which the rules judge it. */
    static AcknowledgedWrite asWrite(StatementAttempt mutation) {
        var row = mutation.row().orElseThrow();
        return new AcknowledgedWrite(
                row.partition(),
                ConsistencyLevel.QUORUM,
                Optional.of(mutation.via()),
                mutation.start(),
                mutation.end(),
                List.of(),
                row.sentTo(),
                copy -> newest(copy) >= row.timestamp());
    }

    /** Returns the highest timestamp of a cell or a tombstone. */
    static long newest(Partition partition) {
        long newest = partition.deletion().markedForDeleteAt();
        for (var row : partition.rows()) {
            newest = Math.max(newest, row.deletion().markedForDeleteAt());
            for (var cell : row.cells()) {
                newest = Math.max(newest, cell.timestamp());
            }
        }
        return newest;
    }

    /** Returns the latest time at which a request can take effect. */
    private Duration deadline(StatementAttempt call) {
        return call.isAcknowledged() || isBefore(settledAt, call.end()) ? call.end() : settledAt;
    }

    private static boolean isBefore(Duration one, Duration other) {
        return one.compareTo(other) < 0;
    }

    private Stream<StatementAttempt> possibleChanges(Kind kind) {
        return changes.stream().filter(call -> call.kind() == kind && call.isPossible());
    }

    private Stream<StatementAttempt> acknowledgedChanges(Kind kind) {
        return possibleChanges(kind).filter(StatementAttempt::isAcknowledged);
    }

    /** Returns whether a request of this kind can have taken effect between the two times. */
    private boolean mayHappen(Kind kind, Duration from, Duration until) {
        return possibleChanges(kind)
                .anyMatch(call -> !isBefore(deadline(call), from) && !isBefore(until, call.start()));
    }

    /** Returns whether a DROP or TRUNCATE can have removed the effect of a write or delete. */
    boolean mayBeCleared(StatementAttempt mutation) {
        return mayHappen(Kind.TRUNCATE, mutation.start(), settledAt)
                || mayHappen(Kind.DROP, mutation.start(), settledAt);
    }

    /** Returns the CREATE of the table that a read saw. */
    private Optional<StatementAttempt> creatorOf(StatementAttempt read) {
        return changes.stream()
                .filter(call ->
                        call.kind() == Kind.CREATE && read.response().columns().contains(call.column()))
                .findFirst();
    }

    /** Returns the time by which a CREATE had taken effect, given that it did. */
    private Duration createdBy(StatementAttempt create) {
        return calls.stream()
                .filter(call -> call.response().columns().contains(create.column()))
                .map(StatementAttempt::end)
                .reduce(deadline(create), (one, other) -> isBefore(one, other) ? one : other);
    }

    /** Checks that each read returns the acknowledged writes, and no row that was deleted, dropped or truncated. */
    Reads checkReads() {
        var writes = new Findings(ViolationKind.STALE_READ, "misses acknowledged writes");
        var deletes = new Findings(ViolationKind.DELETED_VALUE_RETURNED, "returns deleted rows");
        for (var read : calls) {
            if (read.kind() != Kind.READ || !read.isAcknowledged()) {
                continue;
            }
            var rows = read.rows();
            var keys = new TreeSet<>(rows.keySet());
            keys.addAll(read.key() == StatementAttempt.ALL_KEYS ? mutations.keySet() : List.of(read.key()));
            var createdAt = creatorOf(read).map(this::createdBy).orElse(Duration.ZERO);
            keys.forEach(key -> checkRow(read, key, Optional.ofNullable(rows.get(key)), createdAt, writes, deletes));
            writes.endRead(read);
            deletes.endRead(read);
        }
        return new Reads(writes.tally.result(), deletes.tally.result());
    }

    private void checkRow(
            StatementAttempt read,
            int key,
            Optional<Integer> value,
            Duration createdAt,
            Findings writes,
            Findings deletes) {
        var earlier = mutations.getOrDefault(key, List.of()).stream()
                .filter(call -> mayBeVisible(call, read) && !isBefore(read.end(), call.start()))
                .toList();

        var source = earlier.stream()
                .filter(call -> call.kind() == Kind.WRITE && value.equals(Optional.of(call.number())))
                .findFirst();
        if (value.isPresent() && source.isEmpty()) {
            var message = "a read of " + name + " returns a value that no accepted write stored (" + read
                    + " returned v = " + value.get() + " for id " + key + ")";
            writes.tally.violation(violation(ViolationKind.UNWRITTEN_VALUE_READ, message, read)
                    .withKeys(List.of(String.valueOf(key))));
            return;
        }

        boolean wasCleared =
                earlier.stream().anyMatch(call -> clearedBy(call, read).isPresent());
        deletes.tally.examined(wasCleared ? 1 : 0);
        source.ifPresent(
                write -> clearedBy(write, read).ifPresent(clear -> checkReturned(write, clear, read, deletes)));

        var lastDue = earlier.stream()
                .filter(call -> call.isAcknowledged() && isDue(call, read, createdAt))
                .reduce((previous, later) -> later);
        if (lastDue.isPresent()) {
            var findings = lastDue.get().kind() == Kind.DELETE ? deletes : writes;
            checkIsVisible(lastDue.get(), read, source, earlier, findings);
        }
    }

    /**
     * Checks that a read shows the effect of a write or delete, or of a later one.
     *
     * @param source the write whose value the read returned; empty if it returned no row
     * @param earlier the writes and deletes of the row that the read may see
     */
    private void checkIsVisible(
            StatementAttempt required,
            StatementAttempt read,
            Optional<StatementAttempt> source,
            List<StatementAttempt> earlier,
            Findings findings) {
        boolean isCurrent = source.map(write -> write.number() >= required.number())
                .orElseGet(() -> earlier.stream()
                        .anyMatch(call -> call.kind() == Kind.DELETE && call.number() >= required.number()));
        var anomaly = required + " was acknowledged, but the read returns "
                + source.map(write -> "v = " + write.number()).orElse("no row");
        var exemption = isCurrent ? Optional.<Exemption>empty() : mayMiss.apply(required, read);
        if (exemption.isPresent()) {
            findings.tally.tolerate(findings.kind, read + ": " + anomaly, exemption.get());
            return;
        }
        findings.tally.examined(1);
        if (!isCurrent) {
            findings.add(required, anomaly);
        }
    }

    /** A request whose table is dropped while it waits for responses fails as invalid, but replicas had it until the drop. */
    private boolean mayBeVisible(StatementAttempt mutation, StatementAttempt read) {
        boolean isOvertaken = mutation.response().status() == Status.INVALID
                && isBefore(read.start(), mutation.end())
                && mayHappen(Kind.DROP, read.start(), mutation.end());
        return mutation.isPossible() || isOvertaken;
    }

    /** Returns the last DROP or TRUNCATE that certainly came between a write and a read. */
    private Optional<StatementAttempt> clearedBy(StatementAttempt write, StatementAttempt read) {
        return Stream.concat(acknowledgedChanges(Kind.DROP), acknowledgedChanges(Kind.TRUNCATE))
                .filter(clear -> write.kind() == Kind.WRITE
                        && isBefore(deadline(write), clear.start())
                        && isBefore(clear.end(), read.start()))
                .max(Comparator.comparing(StatementAttempt::start));
    }

    /** Reports a write that a read returns after a DROP or TRUNCATE, unless a snapshot with it was loaded in between. */
    private void checkReturned(
            StatementAttempt write, StatementAttempt clear, StatementAttempt read, Findings deletes) {
        var anomaly = write + " is returned after " + clear;
        restores.apply(write).stream()
                .filter(load -> !isBefore(read.end(), load.started())
                        && !isBefore(load.ended().orElse(read.end()), clear.start()))
                .findFirst()
                .ifPresentOrElse(
                        load -> deletes.tally.tolerate(deletes.kind, anomaly, RefillRules.restoredSnapshot(load)),
                        () -> deletes.add(write, anomaly));
    }

    /** Returns whether a write or delete took effect before a read, by itself or by a restore, and was not cleared since. */
    private boolean isDue(StatementAttempt mutation, StatementAttempt read, Duration createdAt) {
        Predicate<Duration> isKeptSince = time -> isBefore(createdAt, time)
                && !mayHappen(Kind.TRUNCATE, time, read.end())
                && !mayHappen(Kind.DROP, read.start(), read.end());
        boolean isRestored = restores.apply(mutation).stream()
                .anyMatch(load -> load.isCompleted()
                        && isBefore(load.ended().orElseThrow(), read.start())
                        && isKeptSince.test(load.started()));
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

        void add(StatementAttempt mutation, String anomaly) {
            if (reportedMutations.add(mutation.number())) {
                anomalies.add(anomaly);
                contradicted.add(mutation);
            }
        }

        void endRead(StatementAttempt read) {
            if (anomalies.isEmpty()) {
                return;
            }
            var message = "a read of " + name + " through " + read.via() + " at " + Amounts.timestamp(read.start())
                    + " " + symptom + " (" + Amounts.count(anomalies.size(), "row") + "; the first: " + anomalies.get(0)
                    + ")";
            var keys = contradicted.stream()
                    .map(call -> String.valueOf(call.key()))
                    .toList();
            tally.violation(violation(kind, message, read, contradicted.get(0)).withKeys(keys));
            anomalies.clear();
            contradicted.clear();
        }
    }

    /** Checks the table's definition, as the reads after the ring has settled show it, against the schema changes. */
    CheckResult checkSchema() {
        var violations = calls.stream()
                .filter(call -> call.kind() == Kind.READ && !isBefore(call.start(), settledAt))
                .flatMap(this::violationsOfSettledRead)
                .distinct()
                .toList();
        long examined = changes.stream()
                .filter(call -> call.isAcknowledged() && call.kind() != Kind.TRUNCATE)
                .count();
        return CheckResult.of(examined, violations);
    }

    private Stream<Violation> violationsOfSettledRead(StatementAttempt read) {
        if (read.isAcknowledged()) {
            return schemaViolations(read);
        }
        return read.response().status() == Status.INVALID ? lostCreates() : Stream.empty();
    }

    private Stream<Violation> lostCreates() {
        return acknowledgedChanges(Kind.CREATE)
                .filter(create -> !mayHappen(Kind.DROP, create.start(), settledAt))
                .map(create -> violation(
                        ViolationKind.SCHEMA_CHANGE_LOST,
                        name + " is missing (" + create + " was acknowledged)",
                        create));
    }

    private Stream<Violation> schemaViolations(StatementAttempt read) {
        var columns = read.response().columns();
        var creator = creatorOf(read).filter(StatementAttempt::isPossible);
        if (creator.isEmpty()) {
            return Stream.of(violation(
                    ViolationKind.SCHEMA_CHANGE_INVENTED,
                    name + " exists, but no accepted CREATE made it (its columns are " + columns + ")"));
        }
        var create = creator.get();
        var createdAt = createdBy(create);
        var undropped = acknowledgedChanges(Kind.DROP)
                .filter(drop -> isBefore(createdAt, drop.start()))
                .map(drop -> violation(
                        ViolationKind.SCHEMA_CHANGE_LOST,
                        name + " is back after it was dropped (" + drop + " was acknowledged)",
                        drop));
        var missing = Stream.concat(acknowledgedChanges(Kind.CREATE), acknowledgedChanges(Kind.ALTER))
                .filter(change -> !columns.contains(change.column()))
                .filter(change ->
                        isBefore(createdAt, change.start()) || !mayHappen(Kind.DROP, change.start(), createdAt))
                .map(change -> violation(
                        ViolationKind.SCHEMA_CHANGE_LOST,
                        name + " lacks the column " + change.column() + " (" + change + " was acknowledged)",
                        change));
        var foreign = changes.stream()
                .filter(change -> change.kind() == Kind.ALTER && columns.contains(change.column()))
                .filter(alter -> !alter.isPossible() || isBefore(deadline(alter), create.start()))
                .map(alter -> violation(
                        ViolationKind.SCHEMA_CHANGE_INVENTED,
                        name + " has the column " + alter.column() + " (" + alter
                                + (alter.isPossible() ? " changed an earlier table)" : " was rejected)"),
                        alter));
        return Stream.of(undropped, missing, foreign).flatMap(violations -> violations);
    }

    /**
     * The result of checking availability.
     *
     * @param required the requests that had to succeed
     */
    record Availability(List<StatementAttempt> required, CheckResult result) {}

    /**
     * Checks that the requests to a healthy ring succeeded. A request may fail while
     * another one changes the table. Schema changes may also fail while any other one is in progress.
     *
     * @param isDue selects the requests that had to succeed, as far as the health of the ring decides that
     * @param allCalls the requests to all tables
     */
    Availability checkAvailability(Predicate<StatementAttempt> isDue, List<StatementAttempt> allCalls) {
        var tally = new CheckTally();
        var allChanges =
                allCalls.stream().filter(call -> call.kind().changesTable()).toList();
        var required = new ArrayList<StatementAttempt>();
        for (var call : calls) {
            if (!isDue.test(call) || isRightlyInvalid(call)) {
                continue;
            }
            var rivals = call.kind().changesTable() ? allChanges : changes;
            var exemption = call.isAcknowledged() ? Optional.<Exemption>empty() : concurrentChange(call, rivals);
            if (exemption.isPresent()) {
                tally.tolerate(
                        ViolationKind.REQUEST_FAILED,
                        call + " failed: " + call.response().error(),
                        exemption.get());
            } else {
                required.add(call);
            }
        }
        var failed = required.stream().filter(call -> !call.isAcknowledged()).toList();
        if (!failed.isEmpty()) {
            tally.violation(violation(
                    ViolationKind.REQUEST_FAILED,
                    "requests to " + name + " fail (" + Amounts.count(failed.size(), "request") + "; the first: "
                            + failed.get(0) + ": " + failed.get(0).response().error() + ")",
                    failed.get(0)));
        }
        return new Availability(required, tally.examined(required.size()).result());
    }

    private static Violation violation(ViolationKind kind, String message, StatementAttempt... requests) {
        return Violation.of(kind, message)
                .withRequests(Stream.of(requests).map(StatementAttempt::ref).toList());
    }

    /** A CREATE is invalid if the table exists, and any other request if it does not. */
    private boolean isRightlyInvalid(StatementAttempt call) {
        return call.response().status() == Status.INVALID && (call.kind() == Kind.CREATE || !certainlyExists(call));
    }

    private boolean certainlyExists(StatementAttempt during) {
        return acknowledgedChanges(Kind.CREATE)
                .anyMatch(create ->
                        isBefore(create.end(), during.start()) && !mayHappen(Kind.DROP, create.start(), during.end()));
    }

    private static Optional<Exemption> concurrentChange(StatementAttempt call, List<StatementAttempt> conflicting) {
        return conflicting.stream()
                .filter(other -> other.number() != call.number())
                .flatMap(other ->
                        RequestRules.concurrentSchemaChange(call.start(), call.end(), other.start(), other.end())
                                .stream())
                .findFirst();
    }
}
