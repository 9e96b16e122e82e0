package io.ringsim.check.availability;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.availability.Assessment.Standing;
import io.ringsim.client.RequestListener.Outcome;
import io.ringsim.client.RequestListener.Result;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.deployment.RingObserver;
import io.ringsim.deployment.RunningRing;
import io.ringsim.history.RequestCounts;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.CheckTally;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Clients;
import io.ringsim.workload.CqlRequest;
import io.ringsim.workload.History;
import io.ringsim.workload.NodeTimelines;
import io.ringsim.workload.RequestObserver;
import io.ringsim.workload.RequestType;
import java.time.Duration;
import java.util.Collections;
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
 * <p>Some failures are tolerated although enough replicas were healthy, and each is reported: a modelled disk or link
 * was measurably too slow, Paxos requests competed, or the failure detector was wrong during a fault.
 */
public final class AvailabilityChecker implements RequestObserver, RingObserver {
    /** Whether a request had to succeed and, if not, why. */
    private enum Verdict {
        REQUIRED(""),
        FAULTY_COORDINATOR("the coordinator was not healthy"),
        TOO_FEW("too few replicas were healthy"),
        UNKNOWN_TABLE("a schema change of the table had not reached all nodes"),
        FALSE_CONVICTION("a fault on other links made the coordinator mark a healthy replica down"),
        FAULTY_REPLICA("the coordinator may have waited for a replica that was faulty but not marked down"),
        OVERLOAD("modelled overload: a CPU, disk or link was too slow for the timeout"),
        CONTENTION("Paxos contention: another request competed for the partition");

        private final String reason;

        Verdict(String reason) {
            this.reason = reason;
        }
    }

    /**
     * A request that has been sent.
     *
     * @param diskTimes the busy time of each node's disk when the request was sent, in nanoseconds
     */
    private record Sent(
            ObservedRequest call,
            NodeId coordinator,
            Duration began,
            Map<NodeId, Long> diskTimes,
            Optional<Contention.Round> round,
            boolean isFinalRead) {}

    /** The verdict on a request, and the health of the replicas on which it rests. */
    private record Judgement(Verdict verdict, Optional<Assessment> replicas) {}

    private record Failure(Duration began, Verdict verdict, Violation violation) {}

    /** A saturated ring fails most requests. The client metrics count them all, but a result cannot describe each. */
    private static final int LISTED_MAX = 1_000;

    private final Map<Verdict, Integer> tolerated = new EnumMap<>(Verdict.class);
    private final RunningRing ring;
    private final InvariantChecks invariants;
    private final RingHealth health;
    private final Assessor assessor;
    private final Speculations speculations;
    private final MessageDelays delays;

    /** The requests of the last read timeout, and the one before them, by their start. */
    private final TreeMap<Duration, Sent> recent = new TreeMap<>();

    private Duration longestReadTimeout = Duration.ZERO;
    private final long syncDelayNanos;
    private final Map<Key, Contention> contention = new HashMap<>();
    private final Map<String, Failure> lastFailedReads = new HashMap<>();
    private final Map<RequestType, RequestCounts> counts = new EnumMap<>(RequestType.class);

    private AvailabilityChecker(
            RunningRing ring,
            RingSettings settings,
            RingHealth health,
            NodeTimelines timelines,
            InvariantChecks invariants) {
        this.ring = ring;
        this.invariants = invariants;
        this.health = health;
        this.speculations = new Speculations(ring);
        this.assessor = new Assessor(ring, health, timelines, speculations);
        this.delays = new MessageDelays(() -> ring.now().toNanos());
        this.syncDelayNanos = settings.engine().sync() instanceof SyncMode.Group group
                ? group.window().toNanos()
                : 0;
    }

    /** Creates the observer for the requests of all workloads. */
    public static AvailabilityChecker watch(
            NodeTimelines timelines,
            RunningRing ring,
            RingSettings settings,
            RingHealth health,
            InvariantChecks invariants) {
        var availability = new AvailabilityChecker(ring, settings, health, timelines, invariants);
        ring.network().observe(availability.delays);
        ring.listen(availability);

        return availability;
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

    /** Returns the test, to be made when a statement to rows ends, of whether it had to succeed. Reports nothing. */
    public Predicate<Outcome> requirement(NodeId coordinator, CqlRequest statement) {
        var sent = begin(ObservedRequest.of(statement, ring.design().partitioner()), coordinator, false);
        return outcome -> judge(sent, outcome.result(), true).verdict() == Verdict.REQUIRED;
    }

    private Sent begin(ObservedRequest call, NodeId coordinator, boolean isFinalRead) {
        var diskTimes = new HashMap<NodeId, Long>();
        ring.nodes().forEach(node -> diskTimes.put(node.id(), node.busyNanos()));
        var round = call.kind().usesPaxos()
                ? Optional.of(contention(call).began(ring.now()))
                : Optional.<Contention.Round>empty();
        var sent = new Sent(call, coordinator, ring.now(), diskTimes, round, isFinalRead);
        recent.put(ring.now(), sent);
        longestReadTimeout = Collections.max(
                List.of(longestReadTimeout, timeouts(coordinator, ring.now()).readRequestTimeout()));
        Optional.ofNullable(recent.floorKey(ring.now().minus(longestReadTimeout)))
                .ifPresent(oldest -> recent.headMap(oldest).clear());
        return sent;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {}

    /** Speculative retry and the dynamic snitch hide a silent replica from the clients, so each one is judged here. */
    @Override
    public void onReadExpired(NodeId coordinator, NodeId replica, Duration waited) {
        var began = ring.now().minus(waited);
        var earlier = recent.floorEntry(began);
        if (earlier != null
                && waited.compareTo(timeouts(coordinator, began)
                                .readRequestTimeout()
                                .dividedBy(2))
                        >= 0
                && assessor.areHealthy(coordinator, replica, earlier.getKey())
                && !isSlow(earlier.getValue(), coordinator, replica, waited)
                && !isSlow(earlier.getValue(), coordinator, coordinator, waited)) {
            var violation = Violation.of(
                    ViolationKind.REPLICA_SILENT,
                    replica + " did not respond to a read of " + coordinator + " (sent at " + Amounts.timestamp(began)
                            + "), although both were healthy",
                    replica,
                    coordinator);
            invariants.reportAlways(Check.REQUESTS_SUCCEED, CheckResult.of(1, List.of(violation)));
        }
    }

    private Contention contention(ObservedRequest call) {
        return contention.computeIfAbsent(call.keys().get(0), any -> new Contention());
    }

    private CoordinatorSettings timeouts(NodeId coordinator, Duration time) {
        return ring.node(coordinator).tuningAt(time).requests();
    }

    private Duration writeTimeout(Sent sent) {
        return timeouts(sent.coordinator(), sent.began()).writeRequestTimeout();
    }

    /** A request can consist of reads and writes, each of which has the timeout that applied at its own start. */
    private boolean hasOutlastedATimeout(Sent sent, Duration waited) {
        return ring.node(sent.coordinator()).tunings(sent.began(), ring.now()).values().stream()
                .map(tuning -> tuning.requests())
                .flatMap(limits -> Stream.of(
                        limits.writeRequestTimeout(), limits.readRequestTimeout(), limits.rangeRequestTimeout()))
                .anyMatch(timeout -> waited.compareTo(timeout) >= 0);
    }

    private void onEnd(Sent sent, Optional<Outcome> outcome) {
        var result = outcome.map(Outcome::result).orElse(Result.TIMEOUT);
        var judgement = judge(sent, result, outcome.isPresent());
        speculations.ended(sent.call(), sent.coordinator(), ring.now().minus(sent.began()));
        var verdict = judgement.verdict();
        var kind = sent.call().kind();
        if (!sent.isFinalRead()) {
            count(sent, result, verdict);
        }
        var until = outcome.isPresent() ? ring.now() : ring.now().plus(writeTimeout(sent));
        sent.round().ifPresent(round -> contention(sent.call()).ended(round, until));
        if (result != Result.OK) {
            onFailure(sent, verdict, describe(sent, judgement, outcome));
        } else if (verdict == Verdict.REQUIRED) {
            invariants.report(Check.REQUESTS_SUCCEED, CheckResult.of(1, List.of()));
        }
        if (result == Result.OK && kind == RequestType.CONDITIONAL) {
            invariants.report(
                    Check.CONDITIONAL_WRITES_PROGRESS,
                    contention(sent.call()).decided(sent.round().orElseThrow()));
        }
    }

    private void count(Sent sent, Result result, Verdict verdict) {
        var kind = sent.call().kind();
        var one = new RequestCounts(
                kind.toString(),
                1,
                result == Result.OK ? 1 : 0,
                verdict == Verdict.REQUIRED ? 1 : 0,
                verdict == Verdict.OVERLOAD ? 1 : 0,
                verdict == Verdict.CONTENTION ? 1 : 0);
        counts.merge(kind, one, RequestCounts::plus);
    }

    private void onFailure(Sent sent, Verdict verdict, Violation failure) {
        var call = sent.call();
        var result = switch (verdict) {
            case REQUIRED -> CheckResult.of(1, List.of(failure));
            case FALSE_CONVICTION, FAULTY_REPLICA, OVERLOAD, CONTENTION ->
                tolerated.merge(verdict, 1, Integer::sum) > LISTED_MAX
                        ? CheckResult.skipped("only the first " + Amounts.count(LISTED_MAX)
                                + " failures are listed for the reason: " + verdict.reason)
                        : new CheckTally()
                                .tolerate(failure.message(), verdict.reason)
                                .result();
            case FAULTY_COORDINATOR, TOO_FEW, UNKNOWN_TABLE ->
                CheckResult.skipped("requests failed while " + verdict.reason);
        };
        invariants.reportAlways(Check.REQUESTS_SUCCEED, result);
        // A competitor whose message was dropped or delayed can have won the round and still not be decided.
        if (verdict == Verdict.CONTENTION
                && call.kind() == RequestType.CONDITIONAL
                && !health.isAnyRequestDisturbed(sent.began().minus(writeTimeout(sent)))) {
            invariants.reportAlways(
                    Check.CONDITIONAL_WRITES_PROGRESS, contention(call).timedOut(sent.began(), failure));
        }
        if (call.kind() == RequestType.READ) {
            lastFailedReads.put(Clients.name(call.keys().get(0)), new Failure(sent.began(), verdict, failure));
        }
    }

    private Judgement judge(Sent sent, Result result, boolean isAnswered) {
        var call = sent.call();
        if (!assessor.isHealthy(sent.coordinator(), sent.began())) {
            return new Judgement(Verdict.FAULTY_COORDINATOR, Optional.empty());
        }
        if (!assessor.isKnown(call.table(), sent.began())) {
            return new Judgement(Verdict.UNKNOWN_TABLE, Optional.empty());
        }
        var replicas = assessor.assess(call, sent.coordinator(), sent.began(), (from, to) -> false);
        if (replicas.hasTooFew()) {
            return new Judgement(
                    replicas.hasTooFewWithConvicted() ? Verdict.TOO_FEW : Verdict.FALSE_CONVICTION,
                    Optional.of(replicas));
        }
        // A faulty replica explains a timeout but no other error, unless it leads the request.
        boolean mayHaveWaited = result == Result.OK
                || result == Result.TIMEOUT
                || assessor.isForwarded(call, sent.coordinator(), sent.began());
        if (!replicas.isRequired() && mayHaveWaited) {
            return new Judgement(Verdict.FAULTY_REPLICA, Optional.of(replicas));
        }
        if (result != Result.TIMEOUT) {
            return new Judgement(Verdict.REQUIRED, Optional.of(replicas));
        }
        var waited = ring.now().minus(sent.began());
        if (!isAnswered || hasOutlastedATimeout(sent, waited)) {
            // A replica that is asked in place of a faulty one has only the rest of the time.
            var available = waited.minus(speculations
                    .delay(call, sent.coordinator(), sent.began())
                    .filter(any -> !replicas.nodes(Standing.SUSPECT).isEmpty())
                    .orElse(Duration.ZERO));
            var measured = assessor.assess(
                    call, sent.coordinator(), sent.began(), (from, to) -> isSlow(sent, from, to, available));
            if (!measured.isRequired() || isSlow(sent, sent.coordinator(), sent.coordinator(), available)) {
                boolean isRecovering = measured.nodes(Standing.OVERLOADED).isEmpty() && !measured.isRequired();
                return new Judgement(isRecovering ? Verdict.FAULTY_REPLICA : Verdict.OVERLOAD, Optional.of(measured));
            }
        }
        boolean isContended = sent.round().filter(Contention.Round::isContended).isPresent();
        return new Judgement(isContended ? Verdict.CONTENTION : Verdict.REQUIRED, Optional.of(replicas));
    }

    /**
     * Returns whether the measured delays of a replica's link and disk can add up to the given time. The
     * disk counts twice, because the phases of a request can wait for different disks.
     */
    private boolean isSlow(Sent sent, NodeId coordinator, NodeId replica, Duration time) {
        var call = sent.call();
        double hops = (double) call.hops() * assessor.steps(call, sent.coordinator(), sent.began());
        // After a change of the topology, a node fetches the entry and the request is sent again.
        hops += (call.hops() + 2.0) * assessor.topologyChanges(coordinator, replica, sent.began());
        long link = delays.longest(coordinator, replica, sent.began().toNanos());
        long disk = ring.node(replica).busyNanos() - sent.diskTimes().getOrDefault(replica, 0L);
        return hops * (link + syncDelayNanos / 2.0) + 2.0 * disk >= time.toNanos();
    }

    /** Describes a failed request. */
    private Violation describe(Sent sent, Judgement judgement, Optional<Outcome> outcome) {
        var replicas = judgement.replicas().map(some -> "; " + some).orElse("");
        var message =
                sent.call() + " through " + sent.coordinator() + " failed (sent at " + Amounts.timestamp(sent.began())
                        + " for " + sent.call().subject() + replicas + ") after "
                        + Amounts.duration(ring.now().minus(sent.began())) + ": "
                        + outcome.map(Outcome::toString).orElse("no response");
        return Violation.of(ViolationKind.REQUEST_FAILED, message, sent.coordinator())
                .withCause(
                        sent.call().kind() + " " + outcome.map(Outcome::result).orElse(Result.TIMEOUT))
                .withRequests(List.of(new RequestRef(sent.coordinator(), sent.began())))
                .withKeys(sent.call().keys().stream().map(Clients::name).toList());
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
                tally.tolerate("key " + key + " was not read", "no member was running");
            } else if (last.verdict() == Verdict.REQUIRED) {
                tally.examined(1).violation(last.violation());
            } else {
                tally.tolerate(last.violation().message(), last.verdict().reason);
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
