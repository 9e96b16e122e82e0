package io.ringsim.check.exemption;

import io.ringsim.data.Amounts;
import io.ringsim.history.FaultHistory;
import io.ringsim.history.FaultHistory.Period;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.history.StreamHistory.Failure;
import io.ringsim.operation.OperationKind;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TopologyRules;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.fault.DiskFull;
import io.ringsim.spi.RangeStreamer.FailureCause;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rules under which a stream session may fail. Each rule needs a recorded fact about the failed session: no rule
 * grants a fixed grace period after a fault. Each method that is named after a cause, such as {@code brokenConnection},
 * implements one {@link Rule}. The <em>ends</em> of a session are its two nodes.
 *
 * @param sessions all sessions of the run, in the order of their ends
 * @param operations the operations of the run that have begun
 * @param usesDataChannels whether files go over TCP, where corruption also hits the handshake and the framing
 * @param sendsKeepAlives whether the profile has keep-alive messages
 * @param causesOfOutdatedRing the causes by which a session can fail because an end has an outdated ring
 * @param survivesSchemaChanges whether the profile promises that a session continues if one of its tables changes
 * @param mayLackRemovedRanges tests whether a node may have lacked the ranges of a removed node at a time
 */
public record StreamRules(
        FaultHistory faults,
        List<SessionRun> sessions,
        List<Operation> operations,
        boolean usesDataChannels,
        boolean sendsKeepAlives,
        Set<FailureCause> causesOfOutdatedRing,
        boolean survivesSchemaChanges,
        BiPredicate<NodeId, Duration> mayLackRemovedRanges) {
    /** The impacts that lose or delay any message on their links. */
    private static final Set<Impact> PACKET_IMPACTS =
            EnumSet.of(Impact.PARTITION, Impact.HOLD, Impact.LOSS, Impact.DELAY, Impact.BANDWIDTH);

    private static final Set<FailureCause> CAUSES_OF_BROKEN_CHANNEL =
            EnumSet.of(FailureCause.CONNECTION, FailureCause.STALLED, FailureCause.OTHER);

    /**
     * The time during which an operation ran.
     *
     * @param restarted the nodes whose process the operation restarts; empty unless it is a restart
     * @param aborted the nodes that replace the node which the operation removes
     */
    public record Operation(Duration started, Duration ended, List<NodeId> restarted, List<NodeId> aborted) {}

    /** Returns the exemption of the first rule that covers a failed session. */
    public Optional<Exemption> excuseFailure(Failure session) {
        return stoppedEnd(session)
                .or(() -> activeFault(session))
                .or(() -> brokenConnection(session))
                .or(() -> corruptTransfer(session))
                .or(() -> damagedFile(session))
                .or(() -> incompleteEnd(session))
                .or(() -> diskTooSmall(session))
                .or(() -> regainedRange(session))
                .or(() -> abortedReplacement(session))
                .or(() -> supersededAlter(session))
                .or(() -> yieldedRepair(session))
                .or(() -> outdatedRing(session))
                .or(() -> changedTable(session))
                .or(() -> noKeepAlive(session));
    }

    /** Returns why a bootstrap with consistent range movement need not stream a range from the replica that loses it. */
    public static Optional<Exemption> excuseAnySource(TopologyRules rules, int replicaCount, int factor) {
        return Rule.INCONSISTENT_MOVEMENT.when(
                !rules.has(Improvement.ALWAYS_STRICT_SOURCES) && replicaCount < factor,
                "the range has " + replicaCount + " of " + factor + " replicas");
    }

    /**
     * Excuses a session of which one end was stopped or being restarted. A session exists only in the memory of its two
     * processes, and an orderly restart already ends it when the node drains.
     */
    private Optional<Exemption> stoppedEnd(Failure session) {
        if (session.stoppedEnd().isPresent()) {
            return Optional.of(
                    Rule.STREAM_END_STOPPED.because(session.stoppedEnd().get() + " was not running"));
        }
        for (var operation : operationsRunningAt(session.failedAt())) {
            if (containsEndOf(operation.restarted(), session)) {
                return Optional.of(Rule.STREAM_END_STOPPED.because("an end was being restarted"));
            }
        }
        return Optional.empty();
    }

    /**
     * Excuses a session during which a fault acted on its link or an end. A session does not retry: it fails on a disk
     * error, a lost message, a reset or a timeout.
     */
    private Optional<Exemption> activeFault(Failure session) {
        return excuseByFault(
                Rule.FAULT_DURING_STREAM,
                fault -> wasActiveDuring(fault, session)
                        && (breaksConnection(fault, session) || breaksSession(fault, session)));
    }

    /**
     * Excuses a session whose connection had not worked since an earlier fault or restart. A connection can stay broken
     * after the fault has ended: TCP backs off for as long as the outage has lasted, and one end of a half-open
     * connection notices nothing until it sends. Only a message in each direction proves that the connection works.
     */
    private Optional<Exemption> brokenConnection(Failure session) {
        if (session.lostConnection().isEmpty()) {
            return Optional.empty();
        }
        var lost = session.lostConnection().get();
        if (lost.hasEndStoppedSince()) {
            return Optional.of(Rule.BROKEN_CONNECTION.because("the connection led to an earlier process"));
        }
        return excuseByFault(
                Rule.BROKEN_CONNECTION,
                fault -> fault.overlaps(lost.lastWorkedAt(), session.failedAt()) && breaksConnection(fault, session));
    }

    /**
     * Excuses a session whose data a fault corrupted in transit. The receiver requests corrupt data again, so corruption explains
     * only a failure that names corrupt data as its cause, or a broken data channel.
     */
    private Optional<Exemption> corruptTransfer(Failure session) {
        boolean hasBrokenChannel = usesDataChannels
                && !session.causes().isEmpty()
                && CAUSES_OF_BROKEN_CHANNEL.containsAll(session.causes());
        if (!session.causes().contains(FailureCause.CORRUPT_TRANSFER) && !hasBrokenChannel) {
            return Optional.empty();
        }
        return excuseByFault(Rule.CORRUPT_TRANSFER, fault -> corruptedContent(fault, session))
                .filter(any -> describeExcessRejections(session).isEmpty());
    }

    /** Returns both counts if a session has rejected more files than faults have damaged, and otherwise empty. */
    public Optional<String> describeExcessRejections(Failure session) {
        var corrupting = faults.all().stream()
                .filter(fault -> corruptedContent(fault, session))
                .toList();
        // A fault on packets does not count its matches.
        boolean isCounted = corrupting.stream().allMatch(Period::hasMatched);
        long damaged = corrupting.stream()
                .mapToLong(fault -> fault.matchCountIn(session.plan(), session.node(), session.peer()))
                .sum();
        return Optional.of("the receiver rejected " + Amounts.count(session.rejectedFiles(), "transfer")
                        + " as corrupt, but faults damaged " + (damaged == 0 ? "none" : "only " + damaged))
                .filter(any -> isCounted
                        && session.causes().contains(FailureCause.CORRUPT_TRANSFER)
                        && session.rejectedFiles() > damaged);
    }

    private static boolean corruptedContent(Period fault, Failure session) {
        if (fault.impact() == Impact.SENT_FILES) {
            return session.causes().contains(FailureCause.CORRUPT_TRANSFER)
                    && fault.startedAt().compareTo(session.failedAt()) <= 0
                    && fault.hasMatchedSince(session.openedAt())
                    && containsEndOf(fault.target().nodes(), session);
        }
        return fault.impact() == Impact.CORRUPTION
                && wasActiveDuring(fault, session)
                && fault.isOnLink(session.node(), session.peer());
    }

    /** Excuses the refusal of an end to send ranges that it has gained without their data. */
    private Optional<Exemption> incompleteEnd(Failure session) {
        return Stream.of(session.node(), session.peer())
                .filter(end -> session.causes().contains(FailureCause.CORRUPT_FILE)
                        && mayLackRemovedRanges.test(end, session.failedAt()))
                .findFirst()
                .map(DiskRules::missedRemoval);
    }

    /** Excuses a checksum failure if an end may have a file that a fault damaged at any earlier time. */
    private Optional<Exemption> damagedFile(Failure session) {
        if (!session.causes().contains(FailureCause.CORRUPT_FILE)
                && !session.causes().contains(FailureCause.CORRUPT_TRANSFER)) {
            return Optional.empty();
        }
        return excuseByFault(
                Rule.DAMAGED_FILE_STREAMED,
                fault -> fault.impact() == Impact.FILES
                        && fault.startedAt().compareTo(session.failedAt()) <= 0
                        && containsEndOf(holdersOfFiles(fault), session));
    }

    /**
     * Excuses a full disk. The scenario sets the capacity, so a disk can fill up without any fault. A disk that a fault
     * has filled must recover when the fault ends.
     */
    private Optional<Exemption> diskTooSmall(Failure session) {
        boolean wasFilledByFault = faults.anyMatch(fault -> fault.kind().equals(DiskFull.NAME)
                && fault.startedAt().compareTo(session.failedAt()) <= 0
                && containsEndOf(fault.target().nodes(), session));
        return Rule.DISK_TOO_SMALL.when(
                session.causes().contains(FailureCause.NO_SPACE) && !wasFilledByFault,
                "a disk had reached its capacity");
    }

    /**
     * Excuses a session that was rejected or cancelled although its own link worked. A fault on any link of an end can
     * keep ring changes from that end, or can get the end marked down and its join aborted. A fault that ended before
     * the session opened counts only if the ends still had different rings.
     */
    private Optional<Exemption> outdatedRing(Failure session) {
        if (session.isOutdatedSuccessor() && session.causes().contains(FailureCause.NOT_A_REPLICA)) {
            return Optional.of(Rule.OUTDATED_RING.because("the ring had changed since the broken session was planned"));
        } else if (Collections.disjoint(session.causes(), causesOfOutdatedRing)) {
            return Optional.empty();
        }
        var since = session.hadDifferentRings() ? startOfOperations(session) : session.openedAt();
        return excuseByFault(
                Rule.OUTDATED_RING, fault -> fault.overlaps(since, session.failedAt()) && hidesRing(fault, session));
    }

    /**
     * Excuses a session that failed because a concurrent operation made an end set aside its old copy of a range. The
     * session's files were selected before that, so they must not be added. The session's own operation cannot be the
     * cause, because its barrier waits until its own ranges have been set aside.
     */
    private Optional<Exemption> regainedRange(Failure session) {
        var since = startOfOperations(session);
        long concurrentCount = operations.stream()
                .filter(operation -> operation.started().compareTo(session.failedAt()) <= 0
                        && operation.ended().compareTo(since) >= 0)
                .count();
        return Rule.REGAINED_RANGE.when(
                session.causes().contains(FailureCause.RANGE_SUSPENDED) && concurrentCount > 1,
                "another operation made an end set aside a range of the session");
    }

    private Optional<Exemption> supersededAlter(Failure session) {
        boolean isOfAlter = sessions.stream()
                .filter(run -> run.plan().contains("-" + OperationKind.ALTER + "-"))
                .anyMatch(run -> run.node().equals(session.node())
                        && run.peer().equals(session.peer())
                        && run.started().compareTo(session.failedAt()) <= 0
                        && run.ended().compareTo(session.openedAt()) >= 0);
        // An alter can have failed while its change continues, so only one operation need still run.
        long earlierCount = operations.stream()
                .filter(operation -> operation.started().compareTo(session.failedAt()) <= 0)
                .count();
        boolean isOverlapped =
                earlierCount > 1 && !operationsRunningAt(session.failedAt()).isEmpty();
        return Rule.SUPERSEDED_ALTER.when(
                isOfAlter && session.causes().contains(FailureCause.CANCELLED) && isOverlapped,
                "another operation ended the change of replication, or changed the ring");
    }

    private Optional<Exemption> abortedReplacement(Failure session) {
        boolean isAborted = operations.stream()
                .anyMatch(removal -> removal.started().compareTo(session.failedAt()) <= 0
                        && containsEndOf(removal.aborted(), session));
        boolean hasLostRanges = session.causes().contains(FailureCause.CANCELLED)
                || session.causes().contains(FailureCause.NOT_A_REPLICA);
        return Rule.ABORTED_REPLACEMENT.when(
                isAborted && hasLostRanges, "the node that an end was replacing was removed");
    }

    /** Excuses a session of a repair that was cancelled after another operation had begun during that session. */
    private Optional<Exemption> yieldedRepair(Failure session) {
        boolean isOfRepair = session.plan().contains("-" + OperationKind.REPAIR + "-");
        boolean hasOperationBegun = operationsRunningAt(session.failedAt()).stream()
                .anyMatch(operation -> operation.started().compareTo(session.openedAt()) > 0);
        return Rule.YIELDED_REPAIR.when(
                isOfRepair && session.causes().contains(FailureCause.CANCELLED) && hasOperationBegun,
                "the repair yielded to another operation");
    }

    /** In Cassandra, a session fails if an end lacks one of its tables. [CassandraIncomingFile#read] */
    private Optional<Exemption> changedTable(Failure session) {
        if (survivesSchemaChanges) {
            return Optional.empty();
        }
        return session.changedTable()
                .map(table -> Rule.TABLE_CHANGED_DURING_STREAM.because(table + " was created, dropped or truncated"));
    }

    /** Before Cassandra 3.10, a session is silent while it waits for the throttle, and can time out (CASSANDRA-11841). */
    private Optional<Exemption> noKeepAlive(Failure session) {
        return Rule.NO_KEEP_ALIVE.when(
                !sendsKeepAlives && session.hasTimedOutAtThrottle(), "the content was waiting for the throttle");
    }

    private Optional<Exemption> excuseByFault(Rule rule, Predicate<Period> explains) {
        return faults.all().stream().filter(explains).findFirst().map(fault -> rule.because(fault.toString()));
    }

    private static boolean wasActiveDuring(Period fault, Failure session) {
        return fault.overlaps(session.openedAt(), session.failedAt());
    }

    private static boolean breaksConnection(Period fault, Failure session) {
        if (fault.impact() == Impact.PAUSED) {
            return containsEndOf(fault.target().nodes(), session);
        }
        boolean isOnPackets = PACKET_IMPACTS.contains(fault.impact()) || fault.impact() == Impact.RESET;
        return isOnPackets && fault.isOnLink(session.node(), session.peer());
    }

    private static boolean breaksSession(Period fault, Failure session) {
        if (fault.impact() == Impact.DISK) {
            return containsEndOf(fault.target().nodes(), session);
        }
        // A delay can cause a timeout only while its message is under way. No lost or repeated message fails a
        // checksum.
        boolean hasMatched = fault.delay().isZero()
                ? fault.hasMatched()
                : fault.hasMatchedSince(session.failedAt().minus(fault.delay()));
        return fault.impact() == Impact.STREAM_MESSAGES
                && hasMatched
                && !session.causes().contains(FailureCause.CORRUPT_TRANSFER)
                && fault.isOnLink(session.node(), session.peer());
    }

    /** Returns whether the fault disturbed the membership messages of an end, on any of its links. */
    private static boolean hidesRing(Period fault, Failure session) {
        var target = fault.target();
        if (fault.impact() == Impact.PAUSED || fault.impact() == Impact.STOPPED) {
            return containsEndOf(target.nodes(), session);
        }
        boolean losesGossip = PACKET_IMPACTS.contains(fault.impact())
                || (fault.impact() == Impact.MEMBERSHIP_MESSAGES && fault.hasMatched());
        // The links of a single group lead to all other nodes.
        return losesGossip && (target.groups().size() < 2 || containsEndOf(target.nodes(), session));
    }

    private static boolean containsEndOf(Collection<NodeId> nodes, Failure session) {
        return nodes.contains(session.node()) || nodes.contains(session.peer());
    }

    private List<Operation> operationsRunningAt(Duration time) {
        return operations.stream()
                .filter(operation -> operation.started().compareTo(time) <= 0
                        && operation.ended().compareTo(time) >= 0)
                .toList();
    }

    /** Returns the earliest start of the operations that were running when the session opened. */
    private Duration startOfOperations(Failure session) {
        return operationsRunningAt(session.openedAt()).stream()
                .map(Operation::started)
                .min(Comparator.naturalOrder())
                .orElse(session.openedAt());
    }

    /** Returns the nodes that may hold the damaged files: an SSTable that is streamed whole keeps its damage. */
    private Set<NodeId> holdersOfFiles(Period damage) {
        var holders = new HashSet<>(damage.target().nodes());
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
