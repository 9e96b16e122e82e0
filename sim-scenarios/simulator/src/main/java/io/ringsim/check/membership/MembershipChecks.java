package io.ringsim.check.membership;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.membership.Connectivity.Activity;
import io.ringsim.data.Amounts;
import io.ringsim.history.FaultHistory;
import io.ringsim.network.simulated.Latency;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Model;
import io.ringsim.setup.RingSettings;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the membership events of every node with what really happened to its peers and to the network.
 *
 * <p>While nothing changes, a wrong UP or DOWN mark only becomes more overdue. Marks are therefore judged at the last
 * moment: before the mark changes, before a fault or a node starts or ends, and at the end of the run. That needs no
 * timers, and does not change the schedule of the simulation.
 */
public final class MembershipChecks implements RingObserver {
    /** The 99th percentile of an exponential distribution is about this multiple of its mean. */
    private static final int EXPONENTIAL_P99_IN_MEANS = 5;

    private final RingInspector ring;
    private final InvariantChecks invariants;

    private final boolean isNetworkReliable;
    private final Connectivity connectivity;
    private final DetectionRules rules;

    /** The view of each running process. */
    private final SortedMap<NodeId, MembershipView> views = new TreeMap<>();

    /** The newest state of each node that any process has seen. */
    private final SortedMap<NodeId, Endpoint> latestStates = new TreeMap<>();

    /** The violations of failure detection so far, so that each is reported once. */
    private final SortedSet<String> reportedViolations = new TreeSet<>();

    private Duration reviewedAt = Duration.ZERO;
    private long stateUpdateCount;
    private long downMarkCount;
    private long detectionCount;

    public MembershipChecks(
            RingInspector ring, RingSettings settings, Model model, FaultHistory faults, InvariantChecks invariants) {
        var members = new TreeSet<>(ring.design().ring().nodes());
        this.ring = ring;
        this.invariants = invariants;

        this.rules = new DetectionRules(settings, members, faults);
        this.connectivity = rules.links();
        for (var node : members) {
            if (ring.node(node).isRunning()) {
                views.put(node, new MembershipView(members));
            } else {
                connectivity.setActivity(node, Activity.STOPPED, Duration.ZERO);
            }
        }
        this.isNetworkReliable = model.networks().noneMatch(this::isUnreliable);
        if (!isNetworkReliable) {
            connectivity.disturbAllLinks();
            var reason = "the network's own loss or latency can affect any heartbeat";
            invariants.skip(Check.REACHABLE_PEERS_ARE_UP, reason);
            invariants.skip(Check.UNREACHABLE_PEERS_ARE_DOWN, reason);
        }
        faults.addChangeObserver(this::reviewMarks);
    }

    private boolean isUnreliable(Model.Network network) {
        var slowest = Connectivity.max(highLatency(network.latency()), highLatency(network.interDcLatency()));
        return network.loss() > 0 || slowest.compareTo(rules.harmlessDelay()) > 0;
    }

    private static Duration highLatency(Latency latency) {
        if (latency instanceof Latency.Exponential exponential) {
            return exponential.mean().multipliedBy(EXPONENTIAL_P99_IN_MEANS);
        }
        if (latency instanceof Latency.LogNormal skewed) {
            return skewed.p99();
        }
        return latency instanceof Latency.Uniform uniform ? uniform.max() : latency.median();
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.ModeChanged changed) {
            updateActivity(changed.node(), now);
        }
    }

    @Override
    public void onProcessChanged(Duration now, NodeInspector node) {
        reviewMarks();
        var id = node.id();
        if (!node.isRunning()) {
            views.remove(id);
        } else {
            views.computeIfAbsent(id, any -> new MembershipView(Collections.emptySortedSet()));
        }
        updateActivity(id, now);
    }

    private void updateActivity(NodeId node, Duration now) {
        var activity = activityOf(node);
        if (activity != connectivity.activity(node)) {
            reviewMarks();
            connectivity.setActivity(node, activity, now);
        }
    }

    private Activity activityOf(NodeId node) {
        boolean isDraining = ring.isShuttingDown(node);
        if (views.get(node) == null) {
            return isDraining ? Activity.IDLE : Activity.STOPPED;
        }
        return isTakingPart(node) ? Activity.ACTIVE : Activity.IDLE;
    }

    /**
     * Returns whether a running node is in a state in which its peers should mark it up. The node's own mode is not
     * enough, because a peer can have announced the node's removal without the node's knowledge.
     */
    private boolean isTakingPart(NodeId node) {
        var mode = ring.node(node).mode();
        var state = latestStates.get(node);
        return mode != Mode.STARTING
                && !mode.hasLeft()
                && !ring.node(node).isPaused()
                && (state == null || state.status().canBeMarkedUp());
    }

    @Override
    public void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
        var view = views.get(node);
        if (view == null) {
            return; // the process has been killed, and its actor is about to stop
        }
        if (event instanceof Membership.EndpointsChanged changed) {
            changed.endpoints().forEach(endpoint -> onStateUpdate(node, view, endpoint, now));
        } else if (event instanceof Membership.PeersUp up) {
            for (var peer : up.peers()) {
                checkMark(node, view, peer);
                view.markUp(peer, Optional.ofNullable(latestStates.get(peer)), now);
            }
        } else if (event instanceof Membership.PeersDown down) {
            for (var peer : down.peers()) {
                checkMark(node, view, peer);
                view.markDown(peer, now);
                downMarkCount++;
                detectionCount += connectivity.unreachableSince(node, peer).isPresent() ? 1 : 0;
            }
        } else if (event instanceof Membership.EndpointRemoved removed) {
            onEviction(node, view, removed.node(), now);
        }
    }

    private void onEviction(NodeId observer, MembershipView view, NodeId peer, Duration now) {
        var violation = findWrongEviction(observer, view, peer, now)
                .map(problem -> Violation.of(ViolationKind.HEALTHY_NODE_EVICTED, problem, observer, peer));
        invariants.reportAlways(
                Check.HEALTHY_NODES_ARE_KEPT,
                CheckResult.of(/* examined= */ 1, violation.stream().toList()));
        checkMark(observer, view, peer);
        view.evict(peer);
    }

    private void onStateUpdate(NodeId observer, MembershipView view, Endpoint next, Duration now) {
        var node = next.node();
        stateUpdateCount++;
        checkStateOrder(observer, view, next, now);
        checkMark(observer, view, node);
        view.update(next, now);
        latestStates.merge(node, next, (latest, update) -> update.isNewerThan(latest) ? update : latest);
        updateActivity(node, now);
    }

    private void checkStateOrder(NodeId observer, MembershipView view, Endpoint next, Duration now) {
        var node = next.node();
        var last = view.endpoint(node);
        var problem = last.flatMap(state -> StateRegressions.findRegression(state, next, view.wasEvicted(node)));
        if (problem.isPresent()) {
            var message = observer + " saw " + node + " go from " + describe(last.orElseThrow()) + " to "
                    + describe(next) + " at " + Amounts.timestamp(now) + ", but " + problem.get();
            var violation = Violation.of(ViolationKind.STATE_WENT_BACK, message, observer, node);
            invariants.reportAlways(Check.STATE_NEVER_GOES_BACK, CheckResult.of(/* examined= */ 0, List.of(violation)));
        }
    }

    private static String describe(Endpoint state) {
        return state.status() + " (generation " + state.generation() + ", version " + state.version() + ")";
    }

    /**
     * Returns why the observer should not have evicted the node, or empty if the eviction is correct. A member may be
     * evicted only after it has left or lost its tokens; being unreachable is never enough. A joining node may be evicted
     * only if it is unreachable.
     */
    private Optional<String> findWrongEviction(NodeId observer, MembershipView view, NodeId node, Duration now) {
        var status = view.status(node);
        var eviction = observer + " evicted " + node + " at " + Amounts.timestamp(now) + ", but " + node;
        if (status.hasLeft() || hasLostTokens(node)) {
            return Optional.empty();
        }
        if (status.isBootstrapping()) {
            boolean isHealthy = (isFaultless() && connectivity.activity(node) == Activity.ACTIVE)
                    || rules.mustBeUp(observer, node, view.knownSince(node), now);
            return isHealthy ? Optional.of(eviction + " was joining, running and reachable") : Optional.empty();
        }
        return ring.node(node).disk().stage() == NodeRecord.Stage.COMPLETED
                ? Optional.of(eviction + " is a member that has not left, and was not removed or replaced")
                : Optional.empty();
    }

    /** Returns whether no heartbeat has been lost or delayed so far, and no process has ended. */
    private boolean isFaultless() {
        return connectivity.disturbances().isEmpty()
                && ring.nodes().stream().allMatch(candidate -> candidate.isRunning() && candidate.startCount() == 1);
    }

    /** Returns whether a removal or replacement of the node has begun, or another node has one of its tokens. */
    private boolean hasLostTokens(NodeId node) {
        var tokens = ring.node(node).tokens();
        return ring.operations().stream()
                        .anyMatch(operation -> operation.hasBegun()
                                && operation.deadNode().filter(node::equals).isPresent())
                || ring.nodes().stream()
                        .anyMatch(other -> !other.id().equals(node) && !Collections.disjoint(other.tokens(), tokens));
    }

    /**
     * Checks every DOWN mark, and the marks of all peers that may be unreachable. Does nothing if it has already run at
     * the current virtual time.
     */
    private void reviewMarks() {
        if (reviewedAt.equals(ring.now())) {
            return;
        }
        reviewedAt = ring.now();
        var suspects = connectivity.isAnyLinkBlocked() ? connectivity.nodes() : connectivity.stoppedNodes();
        views.forEach((observer, view) -> {
            view.downSinceByNode().keySet().forEach(peer -> checkMark(observer, view, peer));
            suspects.forEach(peer -> checkMark(observer, view, peer));
        });
    }

    /** Reports a violation if the observer's current UP or DOWN mark of the peer has been wrong for too long. */
    private void checkMark(NodeId observer, MembershipView view, NodeId peer) {
        if (observer.equals(peer) || !view.knows(peer) || connectivity.activity(observer) != Activity.ACTIVE) {
            return;
        }
        var now = ring.now();
        var downSince = view.downSinceByNode().get(peer);
        if (downSince == null) {
            rules.exceededDetectionTime(observer, peer, view.knownSince(peer), now)
                    .ifPresent(detectionTime -> reportLateDetection(observer, peer, detectionTime));
        } else if (!view.status(peer).isDead()
                && rules.mustBeUp(observer, peer, view.knownSince(peer), now)
                && !ring.node(peer).isDisplaced()) {
            reportWrongDownMark(observer, peer, downSince);
        }
    }

    private void reportLateDetection(NodeId observer, NodeId peer, Duration detectionTime) {
        var condition = connectivity.activity(peer) == Activity.STOPPED ? "stopped" : "unreachable";
        var since = connectivity.unreachableSince(observer, peer).orElseThrow();
        var message = observer + " still marked " + peer + " UP at " + Amounts.timestamp(ring.now()) + ", but " + peer
                + " had been " + condition + " since " + Amounts.timestamp(since) + ", and detection takes at most "
                + Amounts.duration(detectionTime);
        reportOnce(
                Check.UNREACHABLE_PEERS_ARE_DOWN,
                Violation.of(ViolationKind.DEAD_NODE_MARKED_UP, message, observer, peer));
    }

    private void reportWrongDownMark(NodeId observer, NodeId peer, Duration downSince) {
        var message = observer + " marked " + peer + " DOWN from " + Amounts.timestamp(downSince) + " until at least "
                + Amounts.timestamp(ring.now()) + ", but " + peer + " had by then been running and reachable for "
                + Amounts.duration(rules.spreadingTime()) + " or more";
        reportOnce(
                Check.REACHABLE_PEERS_ARE_UP,
                Violation.of(ViolationKind.LIVE_NODE_MARKED_DOWN, message, observer, peer));
    }

    private void reportOnce(Check check, Violation violation) {
        if (reportedViolations.add(check + " " + violation.nodes())) {
            invariants.reportAlways(check, CheckResult.of(/* examined= */ 0, List.of(violation)));
        }
    }

    /** Judges the marks that stand at the end of the run, and reports how much was examined. */
    public void finish() {
        reviewMarks();
        invariants.report(Check.STATE_NEVER_GOES_BACK, CheckResult.of(stateUpdateCount, List.of()));
        if (isNetworkReliable) {
            invariants.report(Check.REACHABLE_PEERS_ARE_UP, CheckResult.of(downMarkCount, List.of()));
            invariants.report(Check.UNREACHABLE_PEERS_ARE_DOWN, CheckResult.of(detectionCount, List.of()));
        }
    }
}
