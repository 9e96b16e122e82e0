package io.ringsim.history;

import static io.ringsim.scenario.Impact.BANDWIDTH;
import static io.ringsim.scenario.Impact.CORRUPTION;
import static io.ringsim.scenario.Impact.DELAY;
import static io.ringsim.scenario.Impact.DISK;
import static io.ringsim.scenario.Impact.FILES;
import static io.ringsim.scenario.Impact.HOLD;
import static io.ringsim.scenario.Impact.LOSS;
import static io.ringsim.scenario.Impact.MEMBERSHIP_MESSAGES;
import static io.ringsim.scenario.Impact.PARTITION;
import static io.ringsim.scenario.Impact.PAUSED;
import static io.ringsim.scenario.Impact.REQUEST_MESSAGES;
import static io.ringsim.scenario.Impact.RESET;
import static io.ringsim.scenario.Impact.SENT_FILES;
import static io.ringsim.scenario.Impact.STOPPED;
import static io.ringsim.scenario.Impact.STREAM_MESSAGES;

import io.ringsim.data.Amounts;
import io.ringsim.history.FaultHistory.Hit;
import io.ringsim.history.FaultHistory.Period;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.scenario.fault.DiskFull;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the fault that has most likely caused a failure, among those that have touched its nodes. Immutable.
 *
 * @param nodes the nodes of the failure
 * @param peers the nodes to which the links of {@code nodes} matter
 * @param plan the stream plan, if the failure is that of a session between the two nodes
 */
public record FaultSearch(
        Cause cause, List<NodeId> nodes, List<NodeId> peers, Duration from, Duration until, Optional<String> plan) {
    private static final List<Impact> OUTAGES =
            List.of(STOPPED, PAUSED, PARTITION, HOLD, MEMBERSHIP_MESSAGES, LOSS, DELAY, BANDWIDTH);

    private static final List<Impact> INTERRUPTIONS = List.of(
            STOPPED,
            STREAM_MESSAGES,
            RESET,
            PAUSED,
            PARTITION,
            HOLD,
            DISK,
            LOSS,
            BANDWIDTH,
            DELAY,
            CORRUPTION,
            REQUEST_MESSAGES,
            MEMBERSHIP_MESSAGES);

    /** Returns the impacts that can lead to the cause, the likeliest first. */
    private List<Impact> suspectedImpacts() {
        return switch (cause) {
            case DISK_FULL, DISK_FAILED -> List.of(DISK);
            case CORRUPT_REPLICA, NO_HEALTHY_REPLICA -> List.of(FILES);
            case CORRUPT_TRANSFER -> List.of(CORRUPTION, SENT_FILES, FILES);
            case NODE_DOWN, NO_SOURCE, MISSING_DATA -> plan.isPresent() ? INTERRUPTIONS : OUTAGES;
            case UNREACHABLE, STALLED, METADATA_REJECTED, RING_MISMATCH -> INTERRUPTIONS;
            case OTHER -> plan.isPresent() ? INTERRUPTIONS : List.of(STOPPED);
            default -> List.of();
        };
    }

    /** Returns the likeliest fault. Of several with one impact, that is the last, and an earlier loss of a disk counts least, after a delayed message. */
    public Optional<Period> findIn(FaultHistory faults) {
        var impacts = suspectedImpacts();
        return faults.all().stream()
                .filter(fault -> impacts.contains(fault.impact()) && hasTouched(fault))
                .min(Comparator.comparing((Period fault) -> fault.impact() == STOPPED && !fault.overlaps(from, until))
                        .thenComparing(FaultSearch::isDelayOfMessage)
                        .thenComparingInt(fault -> impacts.indexOf(fault.impact()))
                        .thenComparing(Period::startedAt, Comparator.reverseOrder()));
    }

    private static boolean isDelayOfMessage(Period fault) {
        return fault.hasMatched() && !fault.delay().isZero();
    }

    private boolean hasTouched(Period fault) {
        if (fault.startedAt().compareTo(until) > 0) {
            return false;
        }
        boolean isOnNode = nodes.stream().anyMatch(fault::isOn);
        return switch (fault.impact()) {
            case FILES -> isOnNode;
            case SENT_FILES -> isOnNode && fault.hasMatchedSince(from);
            case STOPPED ->
                isOnNode && (fault.overlaps(from, until) || fault.kind().equals(Crash.Kind.LOSE_DISK.word()));
            case PAUSED -> isOnNode && fault.overlaps(from, until);
            case DISK ->
                isOnNode
                        && fault.overlaps(from, until)
                        && (cause != Cause.DISK_FULL || fault.kind().equals(DiskFull.NAME));
            case STREAM_MESSAGES -> hitOf(fault).isPresent();
            case REQUEST_MESSAGES, MEMBERSHIP_MESSAGES ->
                fault.overlaps(from, until) && hitOf(fault).isPresent();
            default ->
                fault.overlaps(from, until)
                        && nodes.stream()
                                .anyMatch(node -> peers.stream()
                                        .anyMatch(peer -> !peer.equals(node) && fault.isOnLink(node, peer)));
        };
    }

    private Optional<Hit> hitOf(Period fault) {
        return fault.hits()
                .filter(hit -> hit.at().compareTo(until) <= 0 && isRelated(hit))
                .findFirst();
    }

    private boolean isRelated(Hit hit) {
        return hit.session()
                .map(session ->
                        plan.equals(Optional.of(session.plan())) && nodes.containsAll(List.of(hit.from(), hit.to())))
                .orElseGet(() -> nodes.contains(hit.from()) || nodes.contains(hit.to()));
    }

    /** Returns the step of a fault, and what it did: {@code loss dropped COMPLETE from n2 to n5 at 3.1s}. */
    public String describe(Period fault) {
        return hitOf(fault)
                .map(hit -> fault.name() + " " + hit.text() + " at " + Amounts.timestamp(hit.at()))
                .orElseGet(() -> fault.step() + " " + effectOf(fault));
    }

    private String effectOf(Period fault) {
        var node = nodes.stream().filter(fault::isOn).findFirst().orElse(nodes.get(0));
        var link = plan.isPresent() ? "the link between " + nodes.get(0) + " and " + nodes.get(1) : "links of " + node;
        return switch (fault.impact()) {
            case STOPPED -> "ended the process of " + node;
            case PAUSED -> "paused " + node;
            case DISK -> "hit " + node;
            case FILES -> "damaged SSTables of " + node;
            case SENT_FILES -> "damaged files that " + node + " sent";
            case CORRUPTION -> "damaged content on " + link;
            case PARTITION, HOLD -> "blocked " + link;
            case RESET -> "reset " + link;
            case LOSS -> "dropped packets on " + link;
            default -> "slowed " + link;
        };
    }
}
