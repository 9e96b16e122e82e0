package io.ringsim.check;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.fault.ConnectionReset;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * Finds stream sessions whose failure no injected fault explains. A retry of the operation would otherwise hide such
 * failures.
 */
final class FailedStreams {
    /** The time that a session may take to detect a broken connection after the fault has ended. */
    private static final Duration DETECTION_DELAY = Duration.ofSeconds(30);

    /** The longest retransmission timeout of TCP on Linux. */
    private static final Duration BACKOFF_MAX = Duration.ofMinutes(2);

    /**
     * A failed session, and the causes that its two ends found.
     *
     * @param usedDataChannel whether files went over TCP, where corruption also hits the handshake and the framing
     * @param isRingFromGossip whether the ends may have had different rings, which a progress barrier rules out
     */
    record Failure(SessionRun session, Set<FailureCause> causes, boolean usedDataChannel, boolean isRingFromGossip) {}

    private FailedStreams() {}

    /**
     * Returns one violation per unexplained failure. A disk whose capacity is too small needs no fault.
     *
     * @param sessions all sessions, in the order of their ends
     */
    static List<Violation> withoutCause(List<Failure> failures, List<SessionRun> sessions, List<FaultRun> faults) {
        return failures.stream()
                .filter(failure -> !failure.causes().contains(FailureCause.NO_SPACE))
                .filter(failure -> faults.stream()
                        .noneMatch(fault ->
                                isInTime(fault, failure.session(), faults) && explains(fault, failure, sessions)))
                .map(FailedStreams::violation)
                .toList();
    }

    private static Violation violation(Failure failure) {
        var session = failure.session();
        var message = "the stream session of " + session.node() + " with " + session.peer() + " failed at "
                + Amounts.timestamp(session.ended()) + ", but no fault affected it: " + session.failure();
        return Violation.of(ViolationKind.STREAM_FAILED, message, session.node(), session.peer())
                .withCause(new TreeSet<>(failure.causes()).toString());
    }

    /**
     * Returns whether the fault can have caused the failure, by its impact and its target. Corrupt data is
     * requested again, so corruption explains only a session that failed on corrupt data, or whose data channel broke.
     */
    private static boolean explains(FaultRun fault, Failure failure, List<SessionRun> sessions) {
        var session = failure.session();
        var causes = failure.causes();
        var target = fault.target();
        return switch (fault.impact()) {
            case NONE, REORDER, REQUEST_MESSAGES -> false;
            case STOPPED, DOWN, PAUSED, DISK -> takesPart(target.nodes(), session);
            case FILES ->
                (causes.contains(FailureCause.CORRUPT_FILE) || causes.contains(FailureCause.CORRUPT_TRANSFER))
                        && takesPart(holdersOfFiles(target, sessions), session);
            case CORRUPTION ->
                (causes.contains(FailureCause.CORRUPT_TRANSFER)
                                || (failure.usedDataChannel() && causes.equals(EnumSet.of(FailureCause.OTHER))))
                        && isOnLink(target, session);
            case RESET -> isOnLink(target, session) && wasOpenAt(fault, failure);
            case STREAM_MESSAGES -> isOnLink(target, session);
            case PARTITION, HOLD, LOSS, DELAY, BANDWIDTH ->
                isOnLink(target, session) || mayHaveOutdatedView(target, failure);
            case MEMBERSHIP_MESSAGES -> mayHaveOutdatedView(target, failure);
        };
    }

    /**
     * Damaged files stay damaged. TCP backs off exponentially, so after a partition heals a connection may stay silent
     * for as long as the partition lasted, counted from the first of several on that link.
     */
    private static boolean isInTime(FaultRun fault, SessionRun session, List<FaultRun> all) {
        var first = all.stream()
                .filter(other -> other.impact() == Impact.PARTITION && isOnLink(other.target(), session))
                .map(FaultRun::started)
                .map(start -> Collections.max(List.of(start, fault.ended().minus(BACKOFF_MAX))))
                .reduce(fault.started(), BinaryOperator.minBy(Comparator.naturalOrder()));
        var lasted = fault.ended().minus(first);
        var delay =
                fault.impact() == Impact.PARTITION && lasted.compareTo(DETECTION_DELAY) > 0 ? lasted : DETECTION_DELAY;
        return fault.started().compareTo(session.ended()) <= 0
                && (fault.impact() == Impact.FILES || fault.ended().plus(delay).compareTo(session.started()) >= 0);
    }

    private static boolean wasOpenAt(FaultRun reset, Failure failure) {
        var lag = failure.usedDataChannel() ? ConnectionReset.RECONNECTION_OF_HOSTS : Duration.ZERO;
        return failure.session().started().compareTo(reset.started().plus(lag)) <= 0;
    }

    private static boolean takesPart(Collection<NodeId> nodes, SessionRun session) {
        return nodes.contains(session.node()) || nodes.contains(session.peer());
    }

    private static boolean isOnLink(FaultTarget target, SessionRun session) {
        var links = target.links();
        return links.contains(session.node(), session.peer()) || links.contains(session.peer(), session.node());
    }

    /**
     * A fault on any link of a participant can keep gossip about the ring from it, or get it removed from the ring. The session
     * is then rejected or cancelled, although its own link works.
     */
    private static boolean mayHaveOutdatedView(FaultTarget target, Failure failure) {
        return ((failure.isRingFromGossip() && failure.causes().contains(FailureCause.NOT_A_REPLICA))
                        || failure.causes().contains(FailureCause.CANCELLED))
                && (target.groups().size() < 2 || takesPart(target.nodes(), failure.session()));
    }

    /** Returns the nodes that may hold files of the target: an SSTable that is streamed whole keeps its damage. */
    private static Set<NodeId> holdersOfFiles(FaultTarget target, List<SessionRun> sessions) {
        var holders = new HashSet<>(target.nodes());
        for (var session : sessions) {
            if (session.bytesReceived() > 0 && holders.contains(session.peer())) {
                holders.add(session.node());
            }
            if (session.bytesSent() > 0 && holders.contains(session.node())) {
                holders.add(session.peer());
            }
        }
        return holders;
    }
}
