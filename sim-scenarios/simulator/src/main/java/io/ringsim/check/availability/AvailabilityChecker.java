package io.ringsim.check.availability;

import io.ringsim.check.CheckTally;
import io.ringsim.check.InvariantChecks;
import io.ringsim.check.exemption.Assessment;
import io.ringsim.check.exemption.Assessment.Standing;
import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.RequestRules;
import io.ringsim.check.exemption.Rule;
import io.ringsim.client.RequestListener.Outcome;
import io.ringsim.client.RequestListener.Result;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.coordinator.StorageMessage;
import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.history.RequestCounts;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.node.Node;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.CqlRequest;
import io.ringsim.workload.History;
import io.ringsim.workload.RequestObserver;
import io.ringsim.workload.RequestType;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that a request succeeds if its coordinator and enough replicas are up, mutually reachable and healthy. Each
 * request is judged when it ends, so the check also applies while other nodes are down or partitioned.
 *
 * <p>This is the only judge of that question, for the requests of workloads and for the statements of steps. {@link
 * RequestRules} has the failures that are tolerated although enough replicas were healthy.
 */
public final class AvailabilityChecker implements RequestObserver, RingObserver {
    /**
     * A request that has been sent.
     *
     * @param diskTimes the busy time of each node's disk when the request was sent, in nanoseconds
     */
    private record SentRequest(
            ObservedRequest call,
            NodeId coordinator,
            Duration began,
            Map<NodeId, Long> diskTimes,
            Optional<Contention.Round> round,
            boolean isFinalRead) {
        SentRequest needing(List<Need> votes) {
            return new SentRequest(call.needing(votes), coordinator, began, diskTimes, round, isFinalRead);
        }
    }

    /**
     * Whether a request had to succeed and, if not, why.
     *
     * @param shortage what the request lacked, so that nothing was promised for it
     * @param exemption the rule under which it was allowed to fail although it lacked nothing
     */
    private record Judgement(Optional<String> shortage, Optional<Exemption> exemption, Optional<Assessment> replicas) {
        static Judgement lacking(String shortage, Optional<Assessment> replicas) {
            return new Judgement(Optional.of(shortage), Optional.empty(), replicas);
        }

        static Judgement of(Optional<Exemption> exemption, Assessment replicas) {
            return new Judgement(Optional.empty(), exemption, Optional.of(replicas));
        }

        boolean isRequired() {
            return shortage.isEmpty() && exemption.isEmpty();
        }

        boolean isUnder(Rule rule) {
            return exemption.isPresent() && exemption.get().rule() == rule;
        }
    }

    private record Failure(Duration began, Judgement judgement, Violation violation) {}

    /** A saturated ring fails most requests. The client metrics count them all, but a result cannot describe each. */
    private static final int LISTED_MAX = 1_000;

    private final Map<Rule, Integer> toleratedFailures = new EnumMap<>(Rule.class);
    private final RingInspector ring;
    private final InvariantChecks invariants;
    private final RingHealth health;
    private final Assessor assessor;
    private final Speculations speculations;
    private final MessageDelays delays;
    private final MessageDelays metadataDelays;

    /** The requests of the last read timeout, and the one before them, by their start. */
    private final TreeMap<Duration, SentRequest> recentRequests = new TreeMap<>();

    private Duration longestReadTimeout = Duration.ZERO;
    private final long syncDelayNanos;
    private final Map<Key, Contention> contention = new HashMap<>();
    private final Map<String, Failure> lastFailedReads = new HashMap<>();
    private final Map<RequestType, RequestCounts> counts = new EnumMap<>(RequestType.class);

    public AvailabilityChecker(
            RingInspector ring, RingSettings settings, RingHealth health, InvariantChecks invariants) {
        this.ring = ring;
        this.invariants = invariants;
        this.health = health;
        this.speculations = new Speculations(ring);
        this.assessor = new Assessor(ring, health, health.recordAllStates(), speculations);
        this.delays = new MessageDelays(StorageMessage.class, () -> ring.now().toNanos());
        this.metadataDelays =
                new MessageDelays(MetadataMessage.class, () -> ring.now().toNanos());
        this.syncDelayNanos = settings.engine().sync() instanceof SyncMode.Group group
                ? group.window().toNanos()
                : 0;
    }

    /** Returns the observers of the network that the run must subscribe, like this one to the ring. */
    public List<NetworkObserver> networkObservers() {
        return List.of(delays, metadataDelays);
    }

    @Override
    public Pending onRequest(NodeId coordinator, Node.Command command, boolean isFinalRead) {
        var sent = begin(ObservedRequest.of(command), coordinator, isFinalRead);
        return outcome -> onEnd(sent, outcome);
    }

    @Override
    public Pending onStatement(NodeId coordinator, CqlRequest statement) {
        if (statement.type() == RequestType.SCHEMA || !ring.node(coordinator).acceptsClients()) {
            return Pending.NONE;
        }
        var sent = begin(ObservedRequest.of(statement, ring.design().partitioner()), coordinator, false);
        return outcome -> onEnd(sent, outcome);
    }

    /**
     * Returns the test, to be made when the statement of a step ends, of whether it had to succeed. The test reports a
     * failure that a rule tolerates. The caller reports the others, because only it knows which tables should exist.
     *
     * @param statement the statement; a TRUNCATE has the level ALL
     */
    public Predicate<Outcome> requirement(NodeId coordinator, CqlRequest statement) {
        if (ring.find(coordinator).filter(NodeInspector::acceptsClients).isEmpty()) {
            return outcome -> false;
        }
        var sent = begin(ObservedRequest.of(statement, ring.design().partitioner()), coordinator, false);
        var votesAtStart = assessor.votes(coordinator);
        return outcome -> {
            // A process that ends fails its open statements before its timeline shows the end.
            if (!ring.node(coordinator).isRunning()) {
                return false;
            }
            boolean usesLog =
                    statement.type() == RequestType.SCHEMA || !assessor.isKnown(statement.table(), sent.began());
            return isRequiredOfStep(
                    usesLog ? sent.needing(votesAtStart).needing(assessor.votes(coordinator)) : sent, outcome);
        };
    }

    /**
     * A step sends few requests, so on a ring at rest it must succeed whenever enough nodes are healthy: neither the speed
     * of the model nor a node that lacks the table excuses it.
     */
    private boolean isRequiredOfStep(SentRequest sent, Outcome outcome) {
        var judgement = judge(sent, outcome.result(), true);
        if (judgement.isRequired()) {
            return true;
        }
        boolean isAtRest = assessor.isHealthy(sent.coordinator(), sent.began()) && health.isAtRestSince(sent.began());
        if (isAtRest && !assess(sent).hasTooFew()) {
            return true;
        }
        if (outcome.result() != Result.OK) {
            onFailure(sent, judgement, describe(sent, judgement, Optional.of(outcome)));
        }
        return false;
    }

    private SentRequest begin(ObservedRequest call, NodeId coordinator, boolean isFinalRead) {
        var diskTimes = new HashMap<NodeId, Long>();
        ring.nodes().forEach(node -> diskTimes.put(node.id(), node.busyNanos()));
        var round = call.kind().usesPaxos()
                ? Optional.of(contention(call).began(ring.now()))
                : Optional.<Contention.Round>empty();
        var sent = new SentRequest(call, coordinator, ring.now(), diskTimes, round, isFinalRead);
        addToRecentRequests(sent);
        return sent;
    }

    private void addToRecentRequests(SentRequest sent) {
        recentRequests.put(sent.began(), sent);
        var readTimeout = timeouts(sent.coordinator(), sent.began()).readRequestTimeout();
        if (readTimeout.compareTo(longestReadTimeout) > 0) {
            longestReadTimeout = readTimeout;
        }
        var oldestNeeded = recentRequests.floorKey(sent.began().minus(longestReadTimeout));
        if (oldestNeeded != null) {
            recentRequests.headMap(oldestNeeded).clear();
        }
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {}

    /** Speculative retry and the dynamic snitch hide a silent replica from the clients, so each one is judged here. */
    @Override
    public void onReadExpired(NodeId coordinator, NodeId replica, Duration waited) {
        var began = ring.now().minus(waited);
        var earlier = recentRequests.floorEntry(began);
        if (earlier == null) {
            return;
        }
        var halfTimeout = timeouts(coordinator, began).readRequestTimeout().dividedBy(2);
        if (waited.compareTo(halfTimeout) < 0 || !assessor.areHealthy(coordinator, replica, earlier.getKey())) {
            return;
        }
        var request = earlier.getValue();
        if (isSlow(request, coordinator, replica, waited) || isSlow(request, coordinator, coordinator, waited)) {
            return;
        }

        var message = replica + " did not respond to a read of " + coordinator + " (sent at " + Amounts.timestamp(began)
                + "), although both were healthy";
        var violation = Violation.of(ViolationKind.REPLICA_SILENT, message, replica, coordinator);
        invariants.reportAlways(Check.REQUESTS_SUCCEED, CheckResult.of(1, List.of(violation)));
    }

    private Contention contention(ObservedRequest call) {
        return contention.computeIfAbsent(call.keys().get(0), any -> new Contention());
    }

    private CoordinatorSettings timeouts(NodeId coordinator, Duration time) {
        return ring.node(coordinator).tuningAt(time).requests();
    }

    private Duration writeTimeout(SentRequest sent) {
        return timeouts(sent.coordinator(), sent.began()).writeRequestTimeout();
    }

    /** A request can consist of reads and writes, each of which has the timeout that applied at its own start. */
    private boolean hasOutlastedATimeout(SentRequest sent, Duration waited) {
        return ring.node(sent.coordinator()).tunings(sent.began(), ring.now()).values().stream()
                .map(tuning -> tuning.requests())
                .flatMap(limits -> Stream.of(
                        limits.writeRequestTimeout(), limits.readRequestTimeout(), limits.rangeRequestTimeout()))
                .anyMatch(timeout -> waited.compareTo(timeout) >= 0);
    }

    private void onEnd(SentRequest sent, Optional<Outcome> outcome) {
        var result = outcome.map(Outcome::result).orElse(Result.TIMEOUT);
        var judgement = judge(sent, result, outcome.isPresent());
        speculations.ended(sent.call(), sent.coordinator(), ring.now().minus(sent.began()));
        var kind = sent.call().kind();
        if (!sent.isFinalRead()) {
            count(sent, result, judgement);
        }
        var until = outcome.isPresent() ? ring.now() : ring.now().plus(writeTimeout(sent));
        sent.round().ifPresent(round -> contention(sent.call()).ended(round, until));
        if (result != Result.OK) {
            onFailure(sent, judgement, describe(sent, judgement, outcome));
        } else if (judgement.isRequired()) {
            invariants.report(Check.REQUESTS_SUCCEED, CheckResult.of(1, List.of()));
        }
        if (result == Result.OK && kind == RequestType.CONDITIONAL) {
            invariants.report(
                    Check.CONDITIONAL_WRITES_PROGRESS,
                    contention(sent.call()).decided(sent.round().orElseThrow()));
        }
    }

    private void count(SentRequest sent, Result result, Judgement judgement) {
        var kind = sent.call().kind();
        var increment = new RequestCounts(
                kind.toString(),
                1,
                result == Result.OK ? 1 : 0,
                judgement.isRequired() ? 1 : 0,
                judgement.isUnder(Rule.OVERLOAD) ? 1 : 0,
                judgement.isUnder(Rule.PAXOS_CONTENTION) ? 1 : 0);
        counts.merge(kind, increment, RequestCounts::plus);
    }

    private void onFailure(SentRequest sent, Judgement judgement, Violation failure) {
        var call = sent.call();
        invariants.reportAlways(Check.REQUESTS_SUCCEED, resultOf(judgement, failure));
        // A competitor whose message was dropped or delayed can have won the round and still not be decided.
        if (judgement.isUnder(Rule.PAXOS_CONTENTION)
                && call.kind() == RequestType.CONDITIONAL
                && !health.isAnyRequestDisturbed(sent.began().minus(writeTimeout(sent)))) {
            invariants.reportAlways(
                    Check.CONDITIONAL_WRITES_PROGRESS, contention(call).timedOut(sent.began(), failure));
        }
        if (call.kind() == RequestType.READ) {
            lastFailedReads.put(DataLocation.name(call.keys().get(0)), new Failure(sent.began(), judgement, failure));
        }
    }

    private CheckResult resultOf(Judgement judgement, Violation failure) {
        if (judgement.shortage().isPresent()) {
            return CheckResult.skipped(
                    "requests failed while " + judgement.shortage().get());
        }
        if (judgement.exemption().isEmpty()) {
            return CheckResult.of(1, List.of(failure));
        }
        var exemption = judgement.exemption().get();
        if (toleratedFailures.merge(exemption.rule(), 1, Integer::sum) > LISTED_MAX) {
            return CheckResult.skipped("only the first " + Amounts.count(LISTED_MAX)
                    + " failures are listed for the reason: " + exemption);
        }
        return new CheckTally()
                .tolerate(failure.kind(), failure.message(), exemption)
                .result();
    }

    private Assessment assess(SentRequest sent) {
        return assessor.assess(sent.call(), sent.coordinator(), sent.began(), (from, to) -> false);
    }

    /** Judges a request that has just ended. One that succeeded is judged as if it had waited, for the metrics. */
    private Judgement judge(SentRequest sent, Result result, boolean isAnswered) {
        var call = sent.call();
        if (!assessor.isHealthy(sent.coordinator(), sent.began())) {
            return Judgement.lacking("the coordinator was not healthy", Optional.empty());
        }
        if (call.kind() != RequestType.SCHEMA && !assessor.isKnown(call.table(), sent.began())) {
            return Judgement.lacking("a schema change of the table had not reached all nodes", Optional.empty());
        }
        var replicas = assess(sent);
        if (replicas.hasTooFew()) {
            var conviction = RequestRules.falseConviction(replicas);
            return conviction.isPresent()
                    ? Judgement.of(conviction, replicas)
                    : Judgement.lacking("too few replicas were healthy", Optional.of(replicas));
        }
        boolean hasTimedOut = result == Result.TIMEOUT;
        boolean mayHaveWaited =
                result == Result.OK || hasTimedOut || assessor.isForwarded(call, sent.coordinator(), sent.began());
        var undetected = RequestRules.undetectedFault(replicas, mayHaveWaited);
        if (undetected.isPresent()) {
            return Judgement.of(undetected, replicas);
        }
        var waited = ring.now().minus(sent.began());
        if (hasTimedOut && (!isAnswered || hasOutlastedATimeout(sent, waited))) {
            var bySpeed = judgeSpeed(sent, replicas, waited);
            if (!bySpeed.isRequired()) {
                return bySpeed;
            }
        }
        boolean isContended = sent.round().filter(Contention.Round::isContended).isPresent();
        return Judgement.of(RequestRules.paxosContention(hasTimedOut, isContended), replicas);
    }

    /** Judges a timeout by the measured delays. A slow replica is overloaded, or is still recovering from a fault. */
    private Judgement judgeSpeed(SentRequest sent, Assessment replicas, Duration waited) {
        // A replica that is asked in place of a faulty one has only the rest of the time.
        var speculation = replicas.nodes(Standing.SUSPECT).isEmpty()
                ? Optional.<Duration>empty()
                : ring.peek(ring.node(sent.coordinator()))
                        .flatMap(state -> speculations.delay(sent.call(), state, sent.began()));
        var available = waited.minus(speculation.orElse(Duration.ZERO));
        var measured = assessor.assess(
                sent.call(), sent.coordinator(), sent.began(), (from, to) -> isSlow(sent, from, to, available));
        boolean isCoordinatorSlow = isSlow(sent, sent.coordinator(), sent.coordinator(), available);
        var exemption = RequestRules.undetectedFault(measured, true)
                .or(() -> RequestRules.overload(measured, isCoordinatorSlow));
        return Judgement.of(exemption, measured);
    }

    /**
     * Returns whether the measured delays of a replica's link and disk can add up to the given time. The
     * disk counts twice, because the phases of a request can wait for different disks.
     */
    private boolean isSlow(SentRequest sent, NodeId coordinator, NodeId replica, Duration time) {
        var call = sent.call();
        double hops = (double) call.hops() * assessor.steps(call, sent.coordinator(), sent.began());
        // After a change of the topology, a node fetches the entry and the request is sent again.
        long changes = assessor.topologyChanges(coordinator, replica, sent.began());
        hops += (call.hops() + 2.0) * changes;
        long link = delays.longest(coordinator, replica, sent.began().toNanos());
        // The fetch has its own connection, which can still be backing off after a fault.
        long fetch = changes == 0
                ? 0
                : metadataDelays.longest(coordinator, replica, sent.began().toNanos());
        long disk = ring.node(replica).busyNanos() - sent.diskTimes().getOrDefault(replica, 0L);
        return hops * (link + syncDelayNanos / 2.0) + 2.0 * disk + fetch >= time.toNanos();
    }

    /** Describes a failed request. */
    private Violation describe(SentRequest sent, Judgement judgement, Optional<Outcome> outcome) {
        var replicas = judgement.replicas().map(assessment -> "; " + assessment).orElse("");
        var message =
                sent.call() + " through " + sent.coordinator() + " failed (sent at " + Amounts.timestamp(sent.began())
                        + " for " + sent.call().subject() + replicas + ") after "
                        + Amounts.duration(ring.now().minus(sent.began())) + ": "
                        + outcome.map(Outcome::toString).orElse("no response");
        return Violation.of(ViolationKind.REQUEST_FAILED, message, sent.coordinator())
                .withCause(
                        sent.call().kind() + " " + outcome.map(Outcome::result).orElse(Result.TIMEOUT))
                .withRequests(List.of(new RequestRef(sent.coordinator(), sent.began())))
                .withKeys(sent.call().keys().stream().map(DataLocation::name).toList());
    }

    /**
     * Checks that the final reads have read every key.
     *
     * @param since the time at which the final reads were started
     */
    public void checkFinalReads(History history, Duration since) {
        var tally = new CheckTally()
                .examined((long) history.keys().size() - history.unread().size());
        for (var key : history.unread()) {
            var last = lastFailedReads.get(key);
            if (last == null || last.began().compareTo(since) < 0) {
                var exemption = RequestRules.unreadableKey(Optional.of("no member was running"));
                tally.tolerate(ViolationKind.REQUEST_FAILED, "key " + key + " was not read", exemption.orElseThrow());
                continue;
            }
            var exemption =
                    RequestRules.unreadableKey(last.judgement().shortage()).or(last.judgement()::exemption);
            if (exemption.isPresent()) {
                tally.add(last.violation(), exemption);
            } else {
                tally.examined(1).violation(last.violation());
            }
        }
        invariants.report(Check.FINAL_READS_SUCCEED, tally.result());
    }

    /** Returns the number of conditional writes and serial reads that have succeeded. */
    public long serialSuccesses() {
        return counts.entrySet().stream()
                .filter(entry -> entry.getKey() == RequestType.CONDITIONAL || entry.getKey() == RequestType.SERIAL_READ)
                .mapToLong(entry -> entry.getValue().succeeded())
                .sum();
    }

    /** Returns the outcomes of the requests so far, for each kind that was sent. Final reads are left out. */
    public List<RequestCounts> counts() {
        return List.copyOf(counts.values());
    }
}
