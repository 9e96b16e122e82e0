package io.ringsim.check.statement;

import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingObserver;
import io.ringsim.deployment.RunningRing;
import io.ringsim.history.RunResult;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Statement;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Decides whether a ring was healthy enough for a statement at QUORUM to have to succeed. */
final class Health implements RingObserver {
    /** How long nothing must have changed before statements must succeed. Longer than detecting a failed host. */
    static final Duration RECOVERY = Duration.ofSeconds(30);

    /** The impacts that can fail a statement while they last. A stopped node is judged by itself. */
    private static final Set<Impact> DISTURBING =
            EnumSet.complementOf(EnumSet.of(Impact.NONE, Impact.STOPPED, Impact.CORRUPTION, Impact.STREAM_MESSAGES));

    private final RunningRing ring;
    private final Supplier<List<RunResult.FaultRun>> faults;

    /** The times at which the process of each node started, ended, paused or resumed. */
    private final SortedMap<NodeId, NavigableSet<Duration>> interruptions = new TreeMap<>();

    private Duration lastChange = RECOVERY.negated();

    /**
     * Creates the judge of a ring.
     *
     * @param faults returns the faults so far; those that are active end now
     */
    Health(RunningRing ring, Supplier<List<RunResult.FaultRun>> faults) {
        this.ring = ring;
        this.faults = faults;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.ModeChanged) {
            lastChange = now;
        }
    }

    @Override
    public void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
        if (event instanceof Membership.PeersUp || event instanceof Membership.PeersDown) {
            lastChange = now;
        }
    }

    @Override
    public void onProcessChanged(Duration now, RingNode node) {
        lastChange = now;
        interruptions.computeIfAbsent(node.id(), any -> new TreeSet<>()).add(now);
    }

    /**
     * Returns whether, since {@link #RECOVERY} before the given time, no node has changed its mode, process or marks, and
     * no fault has affected a running node or a link.
     */
    boolean isSteadySince(Duration time) {
        var since = time.minus(RECOVERY);
        return lastChange.compareTo(since) <= 0
                && faults.get().stream()
                        .noneMatch(fault -> DISTURBING.contains(fault.impact())
                                && fault.ended().compareTo(since) >= 0);
    }

    /**
     * Returns whether a call that has just ended had to succeed. The ring must have been steady and without faults,
     * except that one process may be down for good if there are three replicas. TRUNCATE needs all nodes.
     */
    boolean requires(Call call) {
        var nodes = ring.nodes().stream()
                .filter(node ->
                        node.isPresent() && (node.starts() > 0 || !node.tokens().isEmpty()))
                .toList();
        var absent = nodes.stream().filter(node -> !node.isRunning()).toList();
        boolean canSpareOne = call.kind() != Statement.Kind.TRUNCATE
                && ring.design().keyspaces().stream()
                        .allMatch(keyspace -> keyspace.replication()
                                        .replicationFactor(ring.design().ring())
                                >= 3)
                && nodes.stream().map(RingNode::sharingProcess).distinct().count() >= 3;
        return isSteadySince(call.start())
                && ring.find(call.via()).filter(RingNode::isUp).isPresent()
                && nodes.stream()
                        .allMatch(node ->
                                node.isRunning() ? node.mode() == Mode.NORMAL && node.isUp() : node.ownsTokens())
                && (absent.isEmpty()
                        || (canSpareOne && absent.get(0).sharingProcess().containsAll(absent)))
                && faults.get().stream().noneMatch(fault -> fault.impact() == Impact.FILES);
    }

    /** Returns whether the process or the disk of a node had a fault in a period. */
    boolean wasImpaired(NodeId node, Duration from, Duration until) {
        return hadDiskFault(node, from, until)
                || !interruptions
                        .getOrDefault(node, Collections.emptyNavigableSet())
                        .subSet(from, true, until, true)
                        .isEmpty();
    }

    /** Returns whether any fault or restart began at or before the given time. */
    boolean hadAnyFault(Duration until) {
        return faults.get().stream().anyMatch(fault -> fault.started().compareTo(until) <= 0)
                || ring.operations().stream()
                        .anyMatch(operation ->
                                operation.isRestart() && operation.started().compareTo(until) <= 0);
    }

    boolean hadDiskFault(NodeId node, Duration from, Duration until) {
        return faults.get().stream()
                .anyMatch(fault -> fault.target().nodes().contains(node)
                        && fault.started().compareTo(until) <= 0
                        && (fault.impact() == Impact.FILES
                                || (fault.impact() == Impact.DISK
                                        && fault.ended().compareTo(from) >= 0)));
    }
}
