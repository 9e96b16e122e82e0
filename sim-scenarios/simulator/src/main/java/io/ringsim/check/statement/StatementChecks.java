package io.ringsim.check.statement;

import static java.util.Objects.requireNonNull;

import io.ringsim.check.CheckTally;
import io.ringsim.check.InvariantChecks;
import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.ReadRules;
import io.ringsim.check.exemption.ReplicaOverlap;
import io.ringsim.check.exemption.ReplicaRules;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunHistory;
import io.ringsim.history.StatementAttempt;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.CqlStep;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the responses to the timeline's CQL statements, and the data that their writes have left on the replicas. An
 * <em>attempt</em> is one execution of a statement. Not thread-safe.
 *
 * <p>{@link #checkDelivery} and {@link #checkSchemas} examine the final state of the ring, and so must follow
 * {@link #onSettled}. If the ring cannot settle, the run calls {@link #skipSettled} instead.
 */
public final class StatementChecks {
    private final RunHistory history;
    private final StepWrites stepWrites;
    private final RingInspector ring;
    private final InvariantChecks invariants;
    private final ReadRules readRules;
    private final Restores restores;

    /** The numbers of the attempts that had to succeed. */
    private final BitSet requiredAttempts = new BitSet();

    /** The acknowledged writes that each replica has not been seen to have. */
    private final SortedMap<NodeId, List<StatementAttempt>> undeliveredWrites = new TreeMap<>();

    private Optional<Duration> settledAt = Optional.empty();
    private long owedDeliveryCount;
    private boolean judgesLostWrites = true;

    public StatementChecks(RunHistory history, InvariantChecks invariants, List<CqlStep> steps) {
        this.stepWrites = new StepWrites(
                history, table -> steps.stream().map(CqlStep::table).anyMatch(table::equals));
        this.history = history;
        this.ring = history.ring();
        this.invariants = invariants;
        this.readRules = new ReadRules(history);
        this.restores = new Restores(history);
    }

    /** Returns the observer that the run must subscribe. */
    public RingObserver observer() {
        return restores;
    }

    /** Records that an attempt had to succeed, because its coordinator and its replicas were healthy. */
    public void require(StatementAttempt attempt) {
        requiredAttempts.set(attempt.number());
    }

    /**
     * Records that the ring has had time to settle, so that no attempt of unknown outcome takes effect any more.
     * Also determines which acknowledged writes each replica must eventually have.
     *
     * @param isSteady whether the nodes have stopped changing their modes and their UP or DOWN marks; if not, a
     *     violation is reported
     */
    public void onSettled(boolean isSteady) {
        if (!isSteady) {
            var message = "nodes still change their modes or marks at " + Amounts.timestamp(ring.now())
                    + ", long after the last fault";
            invariants.report(
                    Check.REQUESTS_SUCCEED,
                    CheckResult.of(1, List.of(Violation.of(ViolationKind.RING_UNSTEADY, message))));
        }
        settledAt = Optional.of(ring.now());
        var tableHistories = tableHistories();
        var keyspaces = ring.keyspaces();
        for (var write : attempts()) {
            boolean isAcknowledgedMutation = write.kind().changesRows() && write.isAcknowledged();
            if (isAcknowledgedMutation
                    && !requireNonNull(tableHistories.get(write.table().id())).mayBeCleared(write)) {
                for (var replica : replicasOwed(write, keyspaces)) {
                    undeliveredWrites
                            .computeIfAbsent(replica, any -> new ArrayList<>())
                            .add(write);
                    owedDeliveryCount++;
                }
            }
        }
    }

    /**
     * Returns the current replicas that must eventually have a write. Changing the replication of a keyspace streams no
     * data, so after such a change only the replicas to which the write was sent must have it.
     */
    private List<NodeId> replicasOwed(StatementAttempt write, List<Keyspace> keyspaces) {
        var row = write.row().orElseThrow();
        var rings = history.rings();
        var replicas = new ArrayList<NodeId>();
        for (var keyspace : keyspaces) {
            if (keyspace.name().equals(row.partition().table().keyspace())) {
                replicas.addAll(rings.replicas(
                        rings.latestRing(),
                        keyspace.replication(),
                        row.partition().key()));
                if (!keyspace.replication().equals(row.replication())) {
                    replicas.retainAll(row.sentTo());
                }
            }
        }
        return replicas;
    }

    /** Checks that the replicas of a settled ring have every acknowledged write. Call this until hints are delivered. */
    public CheckResult checkDelivery() {
        var rules = new ReplicaRules(history);
        var tally = new CheckTally().addExamined(owedDeliveryCount);
        undeliveredWrites.forEach((replica, writes) -> {
            var node = ring.node(replica);
            if (!node.isRunning() || node.hasLostDisk()) {
                tally.addExamined(-writes.size()).skip(replica + " is down");
                return;
            }
            writes.removeIf(write -> isStoredOn(node, TableHistory.asWrite(write)));
            reportUndelivered(replica, writes, rules, tally);
        });
        return tally.result();
    }

    private static void reportUndelivered(
            NodeId replica, List<StatementAttempt> writes, ReplicaRules rules, CheckTally tally) {
        var missing = new ArrayList<StatementAttempt>();
        for (var write : writes) {
            var exemption = rules.excuseMissedWrite(TableHistory.asWrite(write), replica);
            if (exemption.isPresent()) {
                tally.tolerate(ViolationKind.WRITE_NOT_DELIVERED, replica + " lacks " + write, exemption.get());
            } else {
                missing.add(write);
            }
        }
        if (!missing.isEmpty()) {
            var hazard = rules.findHazard(TableHistory.asWrite(missing.get(0)), replica);
            tally.addViolation(undeliveredViolation(
                    replica, missing, hazard.map(cause -> "; " + cause).orElse("")));
        }
    }

    public StepWrites stepWrites() {
        return stepWrites;
    }

    /** Returns the acknowledged writes that no later request can have removed. */
    public List<AcknowledgedWrite> liveWrites() {
        return Stream.concat(lastWrites().stream().map(TableHistory::asWrite), stepWrites.live().stream())
                .toList();
    }

    /** Returns the attempts that have ended, followed by the open ones. */
    private Stream<StatementAttempt> allAttempts() {
        return Stream.concat(history.statements().stream(), history.openStatements().stream());
    }

    /** Returns the attempts whose tables are still judged. */
    private List<StatementAttempt> attempts() {
        return allAttempts()
                .filter(attempt -> !history.unjudged().contains(attempt.table().id()))
                .toList();
    }

    /** Reports the data that is no longer judged to the checks that would have judged it. */
    public void reportUnjudged() {
        history.unjudged()
                .describe()
                .ifPresent(
                        reason -> Stream.of(Check.RANGES_ARE_HELD, Check.READS_ARE_CONSISTENT, Check.WRITES_ARE_DURABLE)
                                .forEach(check -> invariants.skip(check, reason)));
    }

    private List<StatementAttempt> lastWrites() {
        var last = new LinkedHashMap<PartitionId, StatementAttempt>();
        attempts().forEach(attempt -> attempt.row().ifPresent(row -> last.put(row.partition(), attempt)));
        var tableHistories = tableHistories();
        return last.values().stream()
                .filter(attempt -> attempt.kind() == CqlStep.Kind.WRITE && attempt.isAcknowledged())
                .filter(attempt -> !requireNonNull(
                                tableHistories.get(attempt.table().id()))
                        .mayBeCleared(attempt))
                .toList();
    }

    /**
     * Stops judging the writes that no replica has, and reports them as not checked. Call this if the run ends before
     * steps or messages that could restore or replace them.
     */
    public void skipLostWrites() {
        int missingCount = lostWrites().size();
        judgesLostWrites = false;
        if (missingCount > 0) {
            invariants.skip(
                    Check.WRITES_ARE_DURABLE,
                    "no replica had " + Amounts.count(missingCount, "acknowledged write")
                            + ", which the rest of the run could have restored or replaced");
        }
    }

    /** Returns a violation for each row whose last change is an acknowledged write that no replica has. */
    public List<Violation> lostWrites() {
        if (!judgesLostWrites) {
            return List.of();
        }
        var lost = new ArrayList<Violation>();
        for (var attempt : lastWrites()) {
            if (!TableHistory.asWrite(attempt).survives(history)) {
                lost.add(Violation.of(ViolationKind.LOST_WRITE, "no replica has " + attempt, attempt.via())
                        .withRequests(List.of(attempt.ref())));
            }
        }
        var lastLost = new LinkedHashMap<PartitionId, Violation>();
        for (var write : stepWrites.live()) {
            if (!write.survives(history)) {
                var coordinator = write.coordinator().orElseThrow();
                var message = "no replica or hint has the value of key "
                        + DataLocation.nameOf(write.partition().key()) + ", which " + coordinator + " acknowledged at "
                        + write.level() + " at " + Amounts.timestamp(write.ended());
                lastLost.put(write.partition(), Violation.of(ViolationKind.LOST_WRITE, message, coordinator));
            }
        }
        lost.addAll(lastLost.values());
        return List.copyOf(lost);
    }

    private static boolean isStoredOn(NodeInspector node, AcknowledgedWrite write) {
        return ((RowsNodeDisk) node.disk())
                .readServedCopy(write.partition())
                .filter(write.isIn())
                .isPresent();
    }

    private static Violation undeliveredViolation(NodeId replica, List<StatementAttempt> writes, String cause) {
        var message = replica + " never receives writes that it missed (" + Amounts.count(writes.size(), "write")
                + "; the first: " + writes.get(0) + ")" + cause;
        return Violation.of(ViolationKind.WRITE_NOT_DELIVERED, message, replica)
                .withRequests(List.of(writes.get(0).ref()))
                .withKeys(writes.stream()
                        .map(write -> String.valueOf(write.key()))
                        .distinct()
                        .toList());
    }

    /** Checks the definitions of the tables, as the reads since {@link #onSettled} show them. */
    public void checkSchemas() {
        tableHistories()
                .values()
                .forEach(table -> invariants.report(Check.SCHEMA_CHANGES_SURVIVE, table.checkSchema()));
    }

    /** Records that the checks of a settled ring cannot be made. */
    public void skipSettled(String reason) {
        if (!history.statements().isEmpty()) {
            invariants.skip(Check.WRITES_REACH_REPLICAS, reason);
            invariants.skip(Check.SCHEMA_CHANGES_SURVIVE, reason);
        }
    }

    /**
     * Checks the consistency of the reads and the availability of all statements. Call this method when the run has
     * ended. An attempt that is still open may have taken effect, and need not succeed.
     *
     * @return for each kind of statement, how many attempts were sent, succeeded, and had to succeed
     */
    public List<RequestCounts> checkResponses() {
        var attempts = history.statements();
        var counts = new TreeMap<CqlStep.Kind, RequestCounts>();
        for (var attempt : attempts) {
            int succeeded = attempt.isAcknowledged() ? 1 : 0;
            counts.merge(
                    attempt.kind(),
                    countsOf(attempt, /* sent= */ 1, succeeded, /* required= */ 0),
                    RequestCounts::plus);
        }
        var withOpenAttempts = allAttempts().toList();
        for (var table : tableHistories().values()) {
            var reads = table.checkReads();
            invariants.report(Check.READS_ARE_CONSISTENT, reads.writes());
            invariants.report(Check.READS_ARE_CONSISTENT, reads.deletes());
            var availability =
                    table.checkAvailability(attempt -> requiredAttempts.get(attempt.number()), withOpenAttempts);
            invariants.report(Check.REQUESTS_SUCCEED, availability.result());
            for (var attempt : availability.required()) {
                counts.merge(
                        attempt.kind(),
                        countsOf(attempt, /* sent= */ 0, /* succeeded= */ 0, /* required= */ 1),
                        RequestCounts::plus);
            }
        }
        if (requiredAttempts.cardinality() < attempts.size()) {
            invariants.skip(Check.REQUESTS_SUCCEED, "statements whose coordinator or replicas were not healthy");
        }
        return List.copyOf(counts.values());
    }

    private static RequestCounts countsOf(StatementAttempt attempt, int sent, int succeeded, int required) {
        var kind = attempt.kind().word() + " statement";
        return new RequestCounts(kind, sent, succeeded, required, /* overloaded= */ 0, /* contended= */ 0);
    }

    private SortedMap<TableId, TableHistory> tableHistories() {
        var attempts = attempts();
        var tableHistories = new TreeMap<TableId, TableHistory>();
        for (var attempt : attempts) {
            tableHistories.computeIfAbsent(
                    attempt.table().id(),
                    table -> new TableHistory(
                            table,
                            attempts,
                            settledAt.orElse(ring.now()),
                            this::excuseMiss,
                            restores::loadsContaining));
        }
        return tableHistories;
    }

    private Optional<Exemption> excuseMiss(StatementAttempt mutation, StatementAttempt read) {
        var reader = new ReplicaOverlap.Reach(read.level(), /* datacenter= */ "");
        return readRules.excuseMiss(TableHistory.asWrite(mutation), reader, Duration.ZERO, read.start(), read.end());
    }
}
