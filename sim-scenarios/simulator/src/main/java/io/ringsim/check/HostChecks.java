package io.ringsim.check;

import io.ringsim.data.Amounts;
import io.ringsim.history.FaultHistory;
import io.ringsim.history.RunLog;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.process.SimulatedHost;
import io.ringsim.process.WrongDirectories;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Scenario;
import io.ringsim.spi.StartupLog;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks what only whole hosts can get wrong: a second ring, a restart without a cause, their directories, and their readiness. */
public final class HostChecks implements RingObserver {
    /** How long after a disturbance a host may restart to rejoin. TCP can take two minutes to recover from a partition. */
    private static final Duration AFTERMATH = Duration.ofMinutes(4);

    /** The longest time from the creation of a cluster to the start of its first node. */
    private static final Duration JOIN_TIME = Duration.ofSeconds(10);

    /** The impacts that can make running hosts unreachable. */
    private static final Set<Impact> SEPARATING_IMPACTS = EnumSet.of(
            Impact.DOWN,
            Impact.PAUSED,
            Impact.PARTITION,
            Impact.HOLD,
            Impact.LOSS,
            Impact.DELAY,
            Impact.BANDWIDTH,
            Impact.REORDER,
            Impact.MEMBERSHIP_MESSAGES);

    private final Scenario scenario;
    private final RingInspector ring;
    private final RunLog log;
    private final InvariantChecks invariants;

    /** The first host that was seen with each ring identity. */
    private final Map<String, NodeId> identities = new LinkedHashMap<>();

    private final NavigableSet<Duration> startups = new TreeSet<>();

    public HostChecks(Scenario scenario, RingInspector ring, RunLog log, InvariantChecks invariants) {
        this.scenario = scenario;
        this.ring = ring;
        this.log = log;
        this.invariants = invariants;
    }

    @Override
    public void onStartupStep(StartupLog.Entry step) {
        startups.add(ring.now());
    }

    /** Two rings never merge, and a lost disk would erase the evidence, so each new member is checked at once. */
    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.ModeChanged changed && changed.mode() == Mode.NORMAL) {
            checkIdentity(ring.node(changed.node()));
        }
    }

    private void checkIdentity(NodeInspector node) {
        var identity = node.host().flatMap(SimulatedHost::ringIdentity);
        if (identity.isEmpty() || identities.containsKey(identity.get())) {
            return;
        }
        identities.put(identity.get(), node.id());
        if (identities.size() > 1) {
            var message = node + " belongs to a second ring; the identities are " + identities;
            var violation = Violation.of(ViolationKind.SECOND_RING, message, node.id());
            invariants.reportAlways(Check.HOSTS_FORM_ONE_RING, CheckResult.of(0, List.of(violation)));
        }
    }

    /** A DROP or TRUNCATE fails on a full disk if a node cannot store its vote, the chosen entry, or its tables. */
    @Override
    public void onMetadata(Duration now, NodeId id, MetadataStep step, SavedMetadata state) {
        var node = ring.node(id);
        boolean isWrite = step == MetadataStep.SAVED || step == MetadataStep.FAILED;
        if (!isWrite || !isRunningOnFullDisk(node)) {
            return;
        }
        var tally = new CheckTally().examined(1);
        if (step == MetadataStep.FAILED) {
            var message = id + " could not store the metadata of epoch " + state.epoch() + " on its full disk";
            tally.violation(
                    Violation.of(ViolationKind.METADATA_NOT_STORED, message, id).withEpochs(state.epoch()));
        }
        invariants.report(Check.FULL_DISKS_STORE_METADATA, tally.result());
    }

    private static boolean isRunningOnFullDisk(NodeInspector node) {
        return node.isRunning()
                && node.host().filter(host -> host.hasFullDisk(node.id())).isPresent();
    }

    @Override
    public void onProcessExit(Duration now, NodeInspector node, String reason) {
        if (!ring.hasHosts() || node.mode() == Mode.STARTING) {
            return;
        }
        var tally = new CheckTally().examined(1);
        if (!hasCauseToExit(node, now)) {
            var message = "the host of " + node + " " + reason + " at " + Amounts.timestamp(now) + ", without a cause";
            tally.violation(Violation.of(ViolationKind.HOST_EXITED, message, node.id()));
        }
        invariants.report(Check.HEALTHY_NODES_ARE_KEPT, tally.result());
    }

    private boolean hasCauseToExit(NodeInspector node, Duration now) {
        var since = now.minus(AFTERMATH);
        boolean mustRejoin =
                mayHaveTwoClusters() || node.sharingProcess().stream().allMatch(this::mayBeOutsideRing);
        return !scenario.model().isLossless()
                || log.faults().any(fault -> mayEndHosts(fault, mustRejoin, since, now))
                || ring.operations().stream()
                        .anyMatch(operation -> operation.isRestart()
                                && operation.ended().orElse(now).compareTo(since) >= 0);
    }

    /** Returns whether a host has started while it may have been unable to reach the others. */
    private boolean mayHaveTwoClusters() {
        return log.faults().all().stream()
                .filter(fault -> SEPARATING_IMPACTS.contains(fault.impact()))
                .anyMatch(
                        fault -> !startups.subSet(fault.started(), fault.ended().plus(JOIN_TIME))
                                .isEmpty());
    }

    private boolean mayBeOutsideRing(NodeInspector node) {
        return !node.ownsTokens()
                || node.mode().hasLeft()
                || ring.operations().stream()
                        .anyMatch(operation -> operation.dead().equals(Optional.of(node.id())));
    }

    /**
     * Returns whether a fault can have made a host exit. Being unreachable is no cause by itself.
     *
     * @param mustRejoin whether the host may find, once it is reachable again, that it is not in the cluster of the others
     */
    private static boolean mayEndHosts(FaultHistory.Period fault, boolean mustRejoin, Duration since, Duration now) {
        boolean isRecent = fault.ended().compareTo(since) >= 0;
        return switch (fault.impact()) {
            case FILES -> true;
            case STOPPED ->
                fault.started().compareTo(since) >= 0
                        || (isRecent && fault.ended().compareTo(now) < 0);
            case DISK -> isRecent;
            default -> isRecent && mustRejoin && SEPARATING_IMPACTS.contains(fault.impact());
        };
    }

    /**
     * Checks the hosts of a settled ring.
     *
     * @param isFaultFree whether no fault is active
     */
    public void finish(boolean isFaultFree) {
        checkDirectories();

        var hosts = firstNodeOfEachHost();
        if (!hosts.isEmpty()) {
            checkSingleRing(hosts);
            checkReadiness(hosts, isFaultFree);
        }
    }

    private void checkDirectories() {
        ring.nodes().stream()
                .flatMap(node -> node.host().stream())
                .distinct()
                .flatMap(host -> host.wrongDirectoryStarts().stream())
                .forEach(start -> invariants.reportAlways(Check.DIRECTORIES_ARE_CHECKED, checkRefusal(start)));
    }

    /** Returns one node for each host that is present and has started at least once. */
    private List<? extends NodeInspector> firstNodeOfEachHost() {
        if (!ring.hasHosts()) {
            return List.of();
        }
        return ring.nodes().stream()
                .filter(node -> node.isPresent() && node.starts() > 0)
                .filter(node -> node.sharingProcess().get(0).equals(node))
                .toList();
    }

    private void checkSingleRing(List<? extends NodeInspector> hosts) {
        hosts.forEach(this::checkIdentity);

        var tally = new CheckTally().examined(hosts.size());
        for (var node : hosts) {
            if (!ring.hasLostDisk(node.id())) {
                node.host()
                        .flatMap(SimulatedHost::refusal)
                        .map(reason -> hostViolation(ViolationKind.HOST_EXITED, node, "exits: " + reason))
                        .ifPresent(tally::violation);
            }
        }
        invariants.report(Check.HOSTS_FORM_ONE_RING, tally.result());
    }

    private void checkReadiness(List<? extends NodeInspector> hosts, boolean isFaultFree) {
        // A join that a step has requested has its own outcome.
        var members = hosts.stream()
                .filter(node -> node.ownsTokens() || !hasJoinStep(node))
                .toList();
        boolean hasFault = !isFaultFree || log.faults().any(fault -> fault.impact() == Impact.FILES);
        if (hasFault || members.stream().anyMatch(this::isOutOfService)) {
            invariants.skip(Check.HOSTS_ARE_READY, "a member is down or has a fault at the end");
            return;
        }

        var tally = new CheckTally().examined(members.size());
        for (var node : members) {
            node.host()
                    .flatMap(SimulatedHost::notReadyReason)
                    .map(reason -> hostViolation(ViolationKind.HOST_NOT_READY, node, "is not ready: " + reason))
                    .ifPresent(tally::violation);
        }
        invariants.report(Check.HOSTS_ARE_READY, tally.result());
    }

    private boolean hasJoinStep(NodeInspector node) {
        return scenario.bootstraps().stream().anyMatch(join -> join.node().equals(node.id()));
    }

    private boolean isOutOfService(NodeInspector node) {
        boolean staysDown = !node.isRunning() && !node.startsAgain();
        return staysDown || node.mode().hasLeft() || ring.hasLostDisk(node.id());
    }

    private static Violation hostViolation(ViolationKind kind, NodeInspector node, String problem) {
        return Violation.of(kind, "the host of " + node + " " + problem, node.id());
    }

    private static CheckResult checkRefusal(WrongDirectories.Start start) {
        var problem = "the host of " + start.node() + " starts with " + start.directory() + " in place of the "
                + (start.isOfNode() ? "node's" : "host's") + " directory";
        return CheckResult.of(
                1,
                start.isRefused()
                        ? List.of()
                        : List.of(Violation.of(ViolationKind.WRONG_DIRECTORY, problem, start.node())));
    }
}
