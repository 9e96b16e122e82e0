package io.ringsim.check.availability;

import io.ringsim.check.exemption.Assessment;
import io.ringsim.check.exemption.Assessment.Standing;
import io.ringsim.check.exemption.RequestRules;
import io.ringsim.client.RequestListener.Result;
import io.ringsim.coordinator.Coordinator.SchemaBehind;
import io.ringsim.coordinator.StorageMessage;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.workload.RequestType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a request had to succeed, from the health of its coordinator and replicas and from the measured delays
 * of the network and the disks. The judge reports nothing: {@link AvailabilityChecker} acts on its judgements.
 */
final class RequestJudge {
    private final RingInspector ring;
    private final Assessor assessor;
    private final Speculations speculations;
    private final MessageDelays delays;
    private final MessageDelays metadataDelays;

    /** The time for which the settings hold each write back: its append delay, and the window of a group commit. */
    private final long writeDelayNanos;

    RequestJudge(RingInspector ring, RingSettings settings, Assessor assessor, Speculations speculations) {
        this.ring = ring;
        this.assessor = assessor;
        this.speculations = speculations;
        this.delays = new MessageDelays(StorageMessage.class, () -> ring.now().toNanos());
        this.metadataDelays =
                new MessageDelays(MetadataMessage.class, () -> ring.now().toNanos());
        var window = settings.engine().sync() instanceof SyncMode.Group group ? group.window() : Duration.ZERO;
        this.writeDelayNanos =
                window.plus(settings.engine().commitLog().appendDelay()).toNanos();
    }

    /** Returns the observers that measure message delays, which must be subscribed to the network. */
    List<NetworkObserver> networkObservers() {
        return List.of(delays, metadataDelays);
    }

    /**
     * Decides whether a request that has just ended had to succeed. The metrics also count the successful requests that
     * were allowed to fail, so a successful request is assumed to have waited for any unresponsive replica.
     *
     * @param isAnswered whether the coordinator responded before the client gave up
     */
    Judgement judge(SentRequest sent, Result result, boolean isAnswered) {
        var request = sent.request();
        if (!assessor.isHealthy(sent.coordinator(), sent.began())) {
            return Judgement.lacking("the coordinator was not healthy", Optional.empty());
        }
        if (request.kind() != RequestType.SCHEMA && !assessor.isTableKnown(request.table(), sent.began())) {
            return Judgement.lacking("a schema change of the table had not reached all nodes", Optional.empty());
        }
        var replicas = assess(sent);
        if (replicas.hasTooFewHealthy()) {
            var conviction = RequestRules.falseConviction(replicas);
            return conviction.isPresent()
                    ? Judgement.of(conviction, replicas)
                    : Judgement.lacking("too few replicas were healthy", Optional.of(replicas));
        }
        boolean hasTimedOut = result == Result.TIMEOUT;
        boolean mayHaveWaited =
                result == Result.OK || hasTimedOut || assessor.isForwarded(request, sent.coordinator(), sent.began());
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

    /** Assesses the replicas of a request by their faults alone, as if none of them had been too slow. */
    Assessment assess(SentRequest sent) {
        return assessor.assess(sent.request(), sent.coordinator(), sent.began(), (from, to) -> false);
    }

    /** Judges a timeout by the measured delays. A slow replica is overloaded, or is still recovering from a fault. */
    private Judgement judgeSpeed(SentRequest sent, Assessment replicas, Duration waited) {
        // A replica that is asked in place of a stalled one has only the time after the speculation delay.
        var speculation = ring.peekState(ring.node(sent.coordinator()))
                .flatMap(state -> speculations.delay(sent.request(), state, sent.began()))
                .filter(delay -> isAnyStalled(sent, replicas, delay));
        var available = waited.minus(speculation.orElse(Duration.ZERO));
        var measured = assessor.assess(
                sent.request(), sent.coordinator(), sent.began(), (from, to) -> isSlow(sent, from, to, available));
        boolean isCoordinatorSlow = isSlow(sent, sent.coordinator(), sent.coordinator(), available);
        var exemption = RequestRules.undetectedFault(measured, /* mayHaveWaited= */ true)
                .or(() -> RequestRules.overload(measured, isCoordinatorSlow));
        return Judgement.of(exemption, measured);
    }

    /** Returns whether a replica was faulty, or was held up for the given time by a fetch of the metadata log. */
    private boolean isAnyStalled(SentRequest sent, Assessment replicas, Duration time) {
        return !replicas.nodes(Standing.SUSPECT).isEmpty()
                || replicas.nodes(Standing.HEALTHY).stream()
                        .anyMatch(replica -> fetchNanos(sent, sent.coordinator(), replica) >= time.toNanos());
    }

    /**
     * Returns the network time of a fetch of the metadata log between two nodes, or 0 if they had the same topology. The
     * fetch has its own connection, which can still be backing off after a fault.
     */
    private long fetchNanos(SentRequest sent, NodeId coordinator, NodeId replica) {
        if (assessor.countTopologyChanges(coordinator, replica, sent.began()) == 0) {
            return 0;
        }
        // A request starts no fetch of its own if an earlier request has only just started one.
        long sinceNanos = sent.began().minus(SchemaBehind.MIN_INTERVAL).toNanos();
        return metadataDelays.longestDelayNanos(coordinator, replica, sinceNanos);
    }

    /**
     * Returns whether the measured delays of a replica's link and disk can add up to the given time. The disk time
     * counts twice, because the phases of a request can wait for different disks. The delay of a write counts
     * half per hop, because it occurs once per round trip.
     */
    boolean isSlow(SentRequest sent, NodeId coordinator, NodeId replica, Duration time) {
        var request = sent.request();
        double hops =
                (double) request.maxHops() * assessor.countSequentialRanges(request, sent.coordinator(), sent.began());
        // After each topology change, a node fetches the new metadata log entry (two hops) and the request is resent.
        long changes = assessor.countTopologyChanges(coordinator, replica, sent.began());
        hops += (request.maxHops() + 2.0) * changes;
        long linkNanos =
                delays.longestDelayNanos(coordinator, replica, sent.began().toNanos());
        long fetchNanos = fetchNanos(sent, coordinator, replica);
        long diskNanos = ring.node(replica).busyNanos() - sent.diskBusyNanos().getOrDefault(replica, 0L);
        return hops * (linkNanos + writeDelayNanos / 2.0) + 2.0 * diskNanos + fetchNanos >= time.toNanos();
    }

    /**
     * Returns whether the request has waited for at least one of the timeouts that its coordinator had meanwhile. Any
     * of them may apply, because a request can consist of several reads and writes, and timeouts can change at run
     * time.
     */
    private boolean hasOutlastedATimeout(SentRequest sent, Duration waited) {
        return ring.node(sent.coordinator()).tunings(sent.began(), ring.now()).values().stream()
                .map(tuning -> tuning.requests())
                .flatMap(limits -> Stream.of(
                        limits.writeRequestTimeout(), limits.readRequestTimeout(), limits.rangeRequestTimeout()))
                .anyMatch(timeout -> waited.compareTo(timeout) >= 0);
    }
}
