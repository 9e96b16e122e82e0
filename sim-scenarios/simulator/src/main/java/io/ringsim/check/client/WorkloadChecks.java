package io.ringsim.check.client;

import io.ringsim.check.CheckTally;
import io.ringsim.check.DataLocator;
import io.ringsim.check.InvariantChecks;
import io.ringsim.check.exemption.AcknowledgedWrite;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.ProtocolRules;
import io.ringsim.check.exemption.ReadRules;
import io.ringsim.check.exemption.ReplicaOverlap;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.history.RunHistory;
import io.ringsim.host.setting.Tuning;
import io.ringsim.operation.Cleanup;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.AttemptObserver;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.SideWorkload;
import io.ringsim.workload.TableRequests;
import io.ringsim.workload.Version;
import io.ringsim.workload.WorkloadRequest.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The checks of one workload's responses, and the search for acknowledged writes that were lost. Not thread-safe.
 *
 * <p>Each response is checked when it arrives, because the contents of the disks at that time decide whether a rule
 * excuses an anomaly, and whether a missed write is lost or the read was only stale.
 */
public final class WorkloadChecks implements AttemptObserver {
    private final RingInspector ring;
    private final RunHistory history;
    private final RunningWorkload clients;
    private final TableRequests table;
    private final ReadRules rules;
    private final ReplicaDisks replicas;
    private final RegisterWrites writes;
    private final QuorumCopies quorums;
    private final ConsistencyChecker registers;
    private final Map<ReplicationStrategy, ConsistencyLevelCheck> levelChecks = new HashMap<>();
    private final List<Anomaly> anomalies = new ArrayList<>();
    private final Set<Version> versionsWithoutQuorum = new HashSet<>();
    private final Runnable onAnomaly;
    private final int tokenCount;
    private int reportedAnomalyCount;
    private long reportedResponseCount;

    /**
     * Creates the checks of a workload.
     *
     * @param joiningTokens the tokens of the nodes that will join, which count towards the size of the ring
     * @param onAnomaly is called after each anomaly, and must not advance the simulation
     */
    public WorkloadChecks(RunHistory history, RunningWorkload clients, List<Token> joiningTokens, Runnable onAnomaly) {
        this.onAnomaly = onAnomaly;
        this.ring = history.ring();
        this.history = history;
        this.clients = clients;
        this.table = clients.table();
        var initialRing = ring.design().ring();
        this.tokenCount = initialRing.size() + joiningTokens.size();
        this.rules = new ReadRules(history);
        this.replicas = new ReplicaDisks(ring, history.rings());
        this.writes = new RegisterWrites(table, clients.workload().clients());
        this.quorums = new QuorumCopies(history, rules, replicas, writes);
        Supplier<ReplicaOverlap> overlap = () -> new ReplicaOverlap(List.of(replication()), initialRing);
        var names = table.keys().stream().map(DataLocation::nameOf).toList();
        this.registers = new ConsistencyChecker(names, overlap, new RegisterLosses());
    }

    /** Creates the workloads that generate their requests from the model that they check. */
    public List<SideWorkload> sideWorkloads() {
        var checks = new SideChecks(
                rules, replicas, (partition, anomaly) -> addAnomaly(partition, anomaly, Optional.empty()));
        var workload = clients.workload();
        var partitioner = ring.design().partitioner();
        var random = clients.random();
        var sideWorkloads = new ArrayList<SideWorkload>();
        if (workload.mix().adds() > 0) {
            sideWorkloads.add(
                    new CounterWorkload(workload, partitioner, random.fork("adders"), clients::contacts, checks));
        }
        if (workload.mix().queues() > 0) {
            var clock = ring.clock();
            sideWorkloads.add(new QueueWorkload(workload, partitioner, random.fork("queues"), clock, checks));
        }
        if (workload.mix().statements() > 0) {
            var model =
                    new TableModel(since -> ring.nodes().stream().allMatch(node -> node.hadCorrectClockSince(since)));
            var gcGrace = ring.design().rowTables().get(0).gcGrace();
            sideWorkloads.add(
                    new StatementWorkload(workload, partitioner, gcGrace, random.fork("statements"), model, checks));
        }
        return sideWorkloads;
    }

    private ReplicationStrategy replication() {
        return history.rings().replications().latestStrategy(table.table().keyspace());
    }

    public RunningWorkload clients() {
        return clients;
    }

    /** Returns the checks of what the replicas' disks hold now. */
    public ReplicaData replicaData() {
        return new ReplicaData(history, clients, writes);
    }

    @Override
    public void onBegan(Attempt attempt) {
        registers.onStart(attempt);
    }

    @Override
    public void onEnded(Attempt attempt, RingView view) {
        var partition = writes.partition(attempt.request().key());
        registers
                .onEnd(attempt, clients.isFinalRead(attempt))
                .ifPresent(finding -> addAnomaly(partition, finding.anomaly(), finding.missed()));
        registers
                .checkReadRepair(attempt, replica -> valueOn(replica, attempt))
                .ifPresent(violation -> addAnomaly(partition, Anomaly.of(violation), Optional.empty()));
        checkConsistencyLevel(attempt, partition.key(), view)
                .ifPresent(violation -> addAnomaly(partition, Anomaly.of(violation), Optional.empty()));
    }

    /**
     * Checks that enough replicas responded to an attempt. A coordinator plans a request again when the metadata log
     * changes the ring or the replication, so the check passes if it does for any state that the coordinator had
     * meanwhile.
     *
     * @param initialView the coordinator's view of the ring when the attempt began
     */
    private Optional<Violation> checkConsistencyLevel(Attempt attempt, Key key, RingView initialView) {
        var keyspace = table.table().keyspace();
        var violation = levelCheck(history.rings().replicationOn(attempt.coordinator(), keyspace))
                .check(attempt, key, initialView);
        if (violation.isEmpty()) {
            return violation;
        }
        for (var state : history.rings().timelines().statesSince(attempt.coordinator(), attempt.began())) {
            var view = ProtocolRules.of(ring)
                    .planningView(initialView, state.knowledge().view());
            var check = state.schema()
                    .keyspace(keyspace)
                    .map(definition -> levelCheck(definition.keyspace().replication()));
            if (check.isPresent() && check.get().check(attempt, key, view).isEmpty()) {
                return Optional.empty();
            }
        }
        return violation;
    }

    private ConsistencyLevelCheck levelCheck(ReplicationStrategy replication) {
        return levelChecks.computeIfAbsent(
                replication, any -> new ConsistencyLevelCheck(replication, ProtocolRules.of(ring)::ringsAfter));
    }

    /** Returns the value that a replica has for the key of a read, unless it may have lost or deleted the key since. */
    private OptionalLong valueOn(NodeId replica, Attempt read) {
        int key = read.request().key();
        var since = read.began();
        boolean mayHaveDeleted = ring.node(replica)
                .oldCopies()
                .beganSince(
                        since, table.table().keyspace(), table.keys().get(key).token());
        for (var operation : ring.operations()) {
            boolean isCleanupOfReplica = operation.hasRequestType(Cleanup.class)
                    && operation.hasBegun()
                    && operation.node().equals(replica);
            mayHaveDeleted |= isCleanupOfReplica
                    && operation.endedAt().orElseGet(ring::now).compareTo(since) >= 0;
        }
        if (mayHaveDeleted || !history.processes().wasResponsive(replica, since, ring.now())) {
            return OptionalLong.empty();
        }
        long now = ring.clock().instant().getEpochSecond();
        return replicas.disk(replica).read(table.valueQuery(key)).stream()
                .mapToLong(partition -> table.decodeWriteNumber(partition, now))
                .findFirst();
    }

    /**
     * Records an anomaly with the location of its key.
     *
     * @param missed the write that a read should have seen, if it is known
     */
    private void addAnomaly(PartitionId partition, Anomaly anomaly, Optional<Attempt> missed) {
        if (history.unjudged().contains(partition)) {
            return;
        }
        var locator = new DataLocator(ring, history.rings().latestRing(), replication(), partition.table());
        var location = locator.locate(partition.key());
        for (var replica : location.replicas()) {
            // The message already says which replicas the coordinator did not reach.
            if (missed.isEmpty() || !locator.isDueFromCoordinator(missed.get(), replica)) {
                var sources = ring.streams()
                        .sourcesOf(table.table().keyspace(), partition.key().token(), replica);
                location = location.withSender(sources, replica);
            }
        }
        anomalies.add(new Anomaly(anomaly.violation().withLocation(location), anomaly.exemption(), anomaly.isLoss()));
        onAnomaly.run();
    }

    /** Returns an unmodifiable view of the anomalies, in the order of their detection. */
    List<Anomaly> anomalies() {
        return Collections.unmodifiableList(anomalies);
    }

    /** Returns whether an anomaly has been found since the previous call of {@link #report}. */
    boolean hasUnreportedAnomalies() {
        return anomalies.size() > reportedAnomalyCount;
    }

    /**
     * Reports the responses that were checked and the anomalies that were found since the previous call.
     *
     * @param expectsLosses whether the scenario expects lost writes
     */
    void report(InvariantChecks invariants, boolean expectsLosses) {
        var reads = new CheckTally().addExamined(clients.successCount() - reportedResponseCount);
        var serial = new CheckTally();
        if (tokenCount > ConsistencyLevelCheck.TOKENS_MAX) {
            reads.skip("responding replicas are not counted in a ring of more than " + ConsistencyLevelCheck.TOKENS_MAX
                    + " tokens");
        }
        for (var anomaly : anomalies.subList(reportedAnomalyCount, anomalies.size())) {
            if (!isJudgedAtTheEnd(anomaly, expectsLosses)) {
                var tally = anomaly.violation().kind() == ViolationKind.NOT_LINEARIZABLE ? serial : reads;
                tally.add(anomaly.violation(), anomaly.exemption());
            }
        }
        reportedResponseCount = clients.successCount();
        reportedAnomalyCount = anomalies.size();
        invariants.reportAlways(Check.READS_ARE_CONSISTENT, reads.result());
        invariants.reportAlways(Check.CONDITIONAL_WRITES_ARE_LINEARIZABLE, serial.result());
    }

    /** Returns one violation for each acknowledged write that no replica has any more, even if a rule allows it. */
    public List<Violation> lostWrites() {
        return lostWrites(Anomaly::isLoss);
    }

    /** Returns the lost writes that {@link #report} leaves out. */
    List<Violation> unreportedLosses(boolean expectsLosses) {
        return lostWrites(anomaly -> isJudgedAtTheEnd(anomaly, expectsLosses));
    }

    /**
     * Returns whether an anomaly is a loss that the scenario expects or that a rule allows. Such a loss is reported
     * only at the end, so that the run continues and all lost writes are counted.
     */
    private static boolean isJudgedAtTheEnd(Anomaly anomaly, boolean expectsLosses) {
        return anomaly.isLoss() && (expectsLosses || anomaly.exemption().isPresent());
    }

    private List<Violation> lostWrites(Predicate<Anomaly> isIncluded) {
        var lost = new ArrayList<Violation>();
        for (var anomaly : anomalies()) {
            if (isIncluded.test(anomaly)) {
                var reason = anomaly.exemption().map(allowed -> " (" + allowed + ")");
                lost.add(anomaly.violation().withMessage(anomaly.violation().message() + reason.orElse("")));
            }
        }
        if (clients.isDone()) {
            lost.addAll(findLossesOnDisk());
        }
        return lost;
    }

    /** Records the last writes that a dead node has left on a minority, as a rule allows. */
    void checkQuorums() {
        lastWrites().forEach(attempt -> addLostQuorum(attempt, quorums.findExcusedLoss(attempt)));
    }

    /** Fails the run if a change that must keep the writes of a quorum on a majority has not done so. */
    void checkHandover() {
        liveAttempts().forEach(attempt -> addLostQuorum(attempt, quorums.findUnexcusedLoss(attempt)));
    }

    private void addLostQuorum(Attempt attempt, Optional<Anomaly> loss) {
        var write = (Write) attempt.request();
        if (loss.isPresent() && versionsWithoutQuorum.add(write.version())) {
            addAnomaly(writes.partition(write.key()), loss.get(), Optional.of(attempt));
        }
    }

    /** Returns the last acknowledged write of each key. */
    private Collection<Attempt> lastWrites() {
        var last = new TreeMap<Integer, Attempt>();
        for (var attempt : clients.history().attempts()) {
            if (attempt.result() instanceof Attempt.Acknowledged && attempt.request() instanceof Write) {
                last.put(attempt.request().key(), attempt);
            }
        }
        last.keySet().removeIf(key -> history.unjudged().contains(writes.partition(key)));
        return last.values();
    }

    /** Returns the last acknowledged write of each key, unless a deletion may have followed or its replicas are unknown. */
    public List<AcknowledgedWrite> liveWrites() {
        return liveAttempts().stream()
                .map(attempt -> writes.asVisibleWrite(((Write) attempt.request()).version(), attempt))
                .toList();
    }

    private List<Attempt> liveAttempts() {
        return lastWrites().stream()
                .filter(attempt -> writes.isSingleWrite(attempt) && !registers.mayBeDeleted(attempt))
                .toList();
    }

    /**
     * Finds the lost writes that no read has revealed, because no read had to see them or their keys were unreadable.
     */
    private List<Violation> findLossesOnDisk() {
        var locator = new DataLocator(ring, history.rings().latestRing(), replication(), table.table());
        var lost = new ArrayList<Violation>();
        for (var attempt : lastWrites()) {
            var version = ((Write) attempt.request()).version();
            var write = writes.asVisibleWrite(version, attempt);
            if (!registers.isLostOrDeleted(attempt) && !write.survives(history)) {
                var key = DataLocation.nameOf(write.partition().key());
                var message =
                        "no replica or hint has " + version + " of key " + key + ", which " + attempt.coordinator()
                                + " acknowledged at " + write.level() + " at " + Amounts.timestamp(attempt.ended());
                lost.add(Violation.of(ViolationKind.LOST_WRITE, message, attempt.coordinator())
                        .withRequests(List.of(attempt.ref()))
                        .withLocation(locator.locate(write.partition().key())));
            }
        }
        return lost;
    }

    /** Checks that each request got a response, and that the final reads have ended. */
    public CheckResult checkResponses() {
        var unfinished = Violation.of(ViolationKind.REQUEST_UNANSWERED, "the final reads did not finish");
        return CheckResult.of(
                clients.history().attempts().size(), clients.isDone() ? findUnansweredRequests() : List.of(unfinished));
    }

    /** Returns one violation for each request that got no response, unless its coordinator or its client gave up first. */
    public List<Violation> findUnansweredRequests() {
        var violations = new ArrayList<Violation>();
        for (var attempt : clients.history().attempts()) {
            var coordinator = attempt.coordinator();
            if (isUnanswered(attempt)) {
                var message = coordinator + " never responded to the request that client " + attempt.client()
                        + " sent at " + Amounts.timestamp(attempt.began());
                violations.add(Violation.of(ViolationKind.REQUEST_UNANSWERED, message, coordinator)
                        .withRequests(List.of(attempt.ref())));
            }
        }
        return violations;
    }

    private boolean isUnanswered(Attempt attempt) {
        return attempt.result() == Attempt.ClientTimeout.INSTANCE
                && history.processes().wasResponsive(attempt.coordinator(), attempt.began(), attempt.ended())
                && attempt.ended().minus(attempt.began()).compareTo(longestTimeout(attempt)) > 0;
    }

    private Duration longestTimeout(Attempt attempt) {
        return ring.node(attempt.coordinator()).tunings(attempt.began(), attempt.ended()).values().stream()
                .map(Tuning::requests)
                .flatMap(limits -> Stream.of(
                        limits.writeRequestTimeout(), limits.readRequestTimeout(), limits.rangeRequestTimeout()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Answers the questions of the registers from the rules and the disks. */
    private final class RegisterLosses implements Register.Losses {
        @Override
        public Optional<Exemption> excuseFailedWrite(Attempt write, Attempt earlierRead, Attempt read) {
            return rules.excuseFailedWrite(writes.partition(read.request().key()), write, earlierRead, read);
        }

        @Override
        public boolean mayHaveLostCopy(Register.Guaranteed guarantee) {
            return rules.mayHaveLostCopy(writes.asVisibleWrite(guarantee.version(), guarantee.proof()));
        }

        @Override
        public Optional<Exemption> excuseMiss(Register.Guaranteed guarantee, Attempt read) {
            var write = writes.asVisibleWrite(guarantee.version(), guarantee.proof());
            return rules.excuseMiss(write, Register.reachOf(read), Duration.ZERO, read.began(), read.ended());
        }

        @Override
        public boolean isOnAnyReplica(Register.Guaranteed guarantee) {
            var write = writes.asVisibleWrite(guarantee.version(), guarantee.proof());
            return replicas.anyHas(write.partition(), write.isIn());
        }
    }
}
