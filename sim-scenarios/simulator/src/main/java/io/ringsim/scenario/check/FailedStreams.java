package io.ringsim.scenario.check;

import io.ringsim.scenario.fault.Verb;
import io.ringsim.scenario.log.RunResult.FaultRun;
import io.ringsim.scenario.log.RunResult.SessionRun;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds stream sessions whose failure no injected fault explains. A retry of the operation would otherwise hide such
 * failures.
 */
final class FailedStreams {
    /** The time that a session may take to detect a broken connection after the fault has ended. */
    private static final Duration DETECTION_DELAY = Duration.ofSeconds(30);

    /** The faults that streaming must tolerate without failing. */
    private static final Set<String> TOLERATED = new TreeSet<>(List.of("duplicate", "reorder"));

    /** The single-node faults. Their detail text starts with the node's name. */
    private static final Set<String> NODE_FAULTS =
            new TreeSet<>(List.of("crash", "restart", "pause", "slow-disk", "stuck-disk", "hung-disk", "disk-full"));

    private static final List<String> VERB_FAULTS = List.of("drop-message", "delay-message", "duplicate-message");

    /** A part of the remedy that ends every error about a damaged SSTable. */
    private static final String DAMAGED_SSTABLE = "restore the SSTable";

    /** The errors of a disk whose configured capacity is too small, which needs no fault. */
    private static final List<String> DISK_TOO_SMALL =
            List.of("No space left on device", "Not enough disk space for stream");

    private FailedStreams() {}

    /** Returns one violation message per unexplained failure. */
    static List<String> withoutCause(List<SessionRun> sessions, List<FaultRun> faults) {
        return sessions.stream()
                .filter(session -> session.state().equals("FAILED"))
                .filter(session -> DISK_TOO_SMALL.stream().noneMatch(session.failure()::contains))
                .filter(session -> faults.stream().noneMatch(fault -> explains(fault, session)))
                .map(session -> "the stream session of " + session.node() + " with " + session.peer() + " failed at "
                        + session.ended().toMillis() / 1_000.0 + "s, but no fault affected it: " + session.failure())
                .toList();
    }

    /**
     * Returns whether the fault can have caused the failure. Corrupt data is requested again, so corruption explains
     * only a session that failed on damaged data, however much later. With rows, {@code corrupt-file} damages an SSTable
     * on disk; {@link DiskChecks#checkFiles} checks which nodes may have one.
     */
    private static boolean explains(FaultRun fault, SessionRun session) {
        if (fault.started().compareTo(session.ended()) > 0
                || TOLERATED.contains(fault.fault())
                || targetsOtherNode(fault, session)
                || targetsOtherMessages(fault)) {
            return false;
        }
        return fault.fault().startsWith("corrupt")
                ? session.failure().contains("corrupt")
                        || (fault.fault().equals("corrupt-file")
                                && session.failure().contains(DAMAGED_SSTABLE))
                : fault.ended().plus(detectionDelay(fault)).compareTo(session.started()) >= 0;
    }

    /** The detail text of a fault on a type of message starts with the verb. */
    private static boolean targetsOtherMessages(FaultRun fault) {
        if (!VERB_FAULTS.contains(fault.fault())) {
            return false;
        }
        var verb = Verb.parse(fault.detail().split(" ", 2)[0]);
        return !verb.isStreaming() && !verb.isMembership();
    }

    private static boolean targetsOtherNode(FaultRun fault, SessionRun session) {
        var node = fault.detail().split("[, ]", 2)[0];
        return NODE_FAULTS.contains(fault.fault())
                && !node.equals(session.node().value())
                && !node.equals(session.peer().value());
    }

    /**
     * TCP backs off exponentially, so after a partition heals a connection may stay silent for as long as the partition
     * lasted.
     */
    private static Duration detectionDelay(FaultRun fault) {
        var lasted = fault.ended().minus(fault.started());
        return fault.fault().equals("partition") && lasted.compareTo(DETECTION_DELAY) > 0 ? lasted : DETECTION_DELAY;
    }
}
