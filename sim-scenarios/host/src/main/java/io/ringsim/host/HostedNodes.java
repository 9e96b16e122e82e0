package io.ringsim.host;

import akka.actor.typed.ActorRef;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.host.topology.HostJoin;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.NodeRecord.Stage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The actors and the last known states of a host's nodes. Only the {@link HostActor} uses this class.
 *
 * <p>A node that is not a member joins in one of two ways. The host joins its configured nodes by itself, through a
 * {@link HostJoin}. A node that a caller has added, or whose join was cancelled, joins only on a caller's request.
 */
final class HostedNodes {
    /** The modes in which a node coordinates requests, in order of preference. */
    private static final List<Mode> COORDINATING_MODES = List.of(Mode.NORMAL, Mode.MOVING, Mode.LEAVING);

    private final SortedMap<NodeId, HostedNode> hostedNodes = new TreeMap<>();
    private final SortedMap<NodeId, ActorRef<Node.Command>> actors = new TreeMap<>();
    private final SortedMap<NodeId, Node.State> states = new TreeMap<>();
    private final SortedMap<NodeId, Request> operations = new TreeMap<>();
    /** The running nodes that are not members, and that have not been passed to a {@link HostJoin} yet. */
    private final SortedSet<NodeId> newNodes = new TreeSet<>();
    /** The nodes that were added and have not stopped since. The caller's request bootstraps them, not {@link HostJoin}. */
    private final SortedSet<NodeId> added = new TreeSet<>();

    /** The nodes that a {@link JoinCancellation} is restarting. */
    private final SortedSet<NodeId> cancelling = new TreeSet<>();
    /** The running nodes that do not join until they are resumed. */
    private final SortedSet<NodeId> cancelled = new TreeSet<>();

    /** The stores that rejected requests when they were last sampled. */
    private final SortedMap<NodeId, HostMetrics.Store> impairedStores = new TreeMap<>();

    private final boolean isEmbedded;

    HostedNodes(Collection<NodeId> nodes, boolean isEmbedded) {
        this.isEmbedded = isEmbedded;
        nodes.forEach(node -> hostedNodes.put(node, HostedNode.of(node)));
    }

    List<HostedNode> all() {
        return List.copyOf(hostedNodes.values());
    }

    /** Returns all nodes, with the problems of their stores and CQL servers added. */
    List<HostedNode> allWithProblems(StoreProblems stores) {
        return all().stream()
                .map(node -> node.plusProblem(stores.describe(node.node()))
                        .plusProblem(node.cqlProblem().orElse("")))
                .toList();
    }

    List<NodeId> runningNodes() {
        return List.copyOf(actors.keySet());
    }

    /** Returns the actors of the running nodes, except those whose join was cancelled or whose addition was refused. */
    SortedMap<NodeId, ActorRef<Node.Command>> actors() {
        var remaining = new TreeMap<>(actors);
        cancelled.forEach(remaining::remove);
        for (var node : all()) {
            if (node.mode() == Mode.STARTING && canRetryAddition(node.node())) {
                remaining.remove(node.node());
            }
        }
        return remaining;
    }

    /** Returns the nodes that are stopped, drained or have left. */
    List<NodeId> outOfServiceNodes() {
        return all().stream()
                .filter(node -> !node.takesPart())
                .map(HostedNode::node)
                .toList();
    }

    /** Returns the actors of all running nodes. */
    SortedMap<NodeId, ActorRef<Node.Command>> allActors() {
        return Collections.unmodifiableSortedMap(actors);
    }

    Optional<ActorRef<Node.Command>> actor(NodeId node) {
        return Optional.ofNullable(actors.get(node));
    }

    boolean has(NodeId node) {
        return hostedNodes.containsKey(node);
    }

    void add(NodeId node) {
        added.add(node);
    }

    /** Returns whether a node was added, and is still outside the ring after its bootstrap was refused or failed. */
    boolean canRetryAddition(NodeId node) {
        var current = hostedNodes.get(node);
        boolean isJoinedByCaller = added.contains(node) || cancelled.contains(node);
        boolean isRunningOutsideRing = current != null && current.running() && current.isOutsideRing();
        return isJoinedByCaller && isRunningOutsideRing && !operations.containsKey(node);
    }

    /**
     * Records the latest state of a running node. Clears the node's {@code awaitsVote} flag once the node is a voter of
     * the metadata log, or is not needed as one. Only a restart sets the flag again, because otherwise a single vacancy
     * among the voters would make every host without a voter unready.
     */
    void recordState(Node.State state, String host) {
        if (actors.containsKey(state.node())) {
            states.put(state.node(), state);
            if (state.mode() == Mode.NORMAL) {
                update(
                        state.node(),
                        node -> node.withAwaitsVote(node.awaitsVote() && Readiness.isDueToVote(state, host)));
            }
        }
    }

    /** Returns the latest state of a node, or empty if the node is not running or has sent none yet. */
    Optional<Node.State> state(NodeId node) {
        return Optional.ofNullable(states.get(node));
    }

    /** Records a sample of the stores, and returns whether it may have changed the {@link #view}. */
    boolean recordStoreMetrics(SortedMap<NodeId, HostMetrics.Store> stores) {
        boolean wasImpaired = !impairedStores.isEmpty();
        impairedStores.clear();
        impairedStores.putAll(stores);
        impairedStores
                .values()
                .removeIf(store -> !StoreProblems.rejectsWrites(store)
                        && store.quarantined().isEmpty());
        return wasImpaired || !impairedStores.isEmpty();
    }

    /**
     * Returns this host's nodes that have not left the ring, and all peers that any of them marks up. The local nodes
     * learn of a change in liveness one after another, but this union changes only once.
     */
    SortedSet<NodeId> upNodes() {
        var up = new TreeSet<NodeId>();
        for (var state : states.values()) {
            if (!state.mode().hasLeft()) {
                up.add(state.node());
                up.addAll(state.knowledge().up());
            }
        }
        return up;
    }

    /** Returns the view of a running member of the ring, or empty if this host has none. */
    Optional<RingView> ringView() {
        return states.values().stream()
                .filter(state -> COORDINATING_MODES.contains(state.mode()))
                .map(state -> state.knowledge().view())
                .findFirst();
    }

    HostView view(RingHost.Phase phase) {
        Optional<HostView.Member> coordinator =
                phase == RingHost.Phase.RUNNING ? chooseCoordinator() : Optional.empty();
        var managedNodes =
                all().stream().filter(node -> isJoinedByHost(node.node())).toList();
        return new HostView(phase, managedNodes, coordinator, List.copyOf(actors.values()));
    }

    /** Returns the member with the best mode, and among those the one that sees the most nodes up. */
    private Optional<HostView.Member> chooseCoordinator() {
        var preference = Comparator.comparingInt((Node.State state) -> COORDINATING_MODES.indexOf(state.mode()))
                .thenComparingInt(state -> -state.knowledge().up().size());
        return states.values().stream()
                .filter(HostedNodes::canCoordinate)
                .min(preference)
                .map(state ->
                        new HostView.Member(actor(state.node()).orElseThrow(), state, new TreeMap<>(impairedStores)));
    }

    private static boolean canCoordinate(Node.State state) {
        return COORDINATING_MODES.contains(state.mode())
                && state.knowledge().view().ring().isMember(state.node());
    }

    private boolean isJoinedByHost(NodeId node) {
        return !added.contains(node) && !cancelled.contains(node) && !cancelling.contains(node);
    }

    void recordStarted(NodeId node, ActorRef<Node.Command> actor) {
        actors.put(node, actor);
        hostedNodes.put(node, HostedNode.of(node).withRunning(true).withAwaitsVote(true));
    }

    /** Returns whether a node runs, and has not yet reported the state that it loaded from disk. */
    boolean isLoading(NodeId node) {
        var current = hostedNodes.get(node);
        return current != null && current.running() && current.generation() == 0;
    }

    void recordStartFailure(NodeId node, String reason) {
        hostedNodes.put(node, HostedNode.of(node).withProblem(Optional.of(reason)));
    }

    /**
     * Records the state that a node has loaded from disk.
     *
     * @param isAddedReplacement whether a caller has added the node to replace a member. Such a node never joins by itself: the
     *     member may be back, and must not be replaced at its next outage
     */
    void recordLoaded(NodeId node, NodeRecord record, boolean isAddedReplacement) {
        if (record.stage() == Stage.NEEDS_BOOTSTRAP || record.stage() == Stage.IN_PROGRESS) {
            if (cancelling.contains(node)) {
                cancelled.add(node);
                setProblem(node, Optional.of("its join was cancelled; " + resumeHint(node)));
            } else if (isAddedReplacement && added.add(node)) {
                setProblem(node, Optional.of("it has not replaced the dead node; request the replacement again"));
            } else if (!added.contains(node)) {
                newNodes.add(node);
            }
        }
        update(node, current -> current.withGeneration(record.generation()));
    }

    private String resumeHint(NodeId node) {
        return isEmbedded
                ? "request it again"
                : "run ringsim admin resume --node " + ShellWord.quote(node.value()) + ", or restart the host";
    }

    /** Returns whether all running nodes have reported the state that they loaded from disk. */
    boolean allRecordsLoaded() {
        return hostedNodes.keySet().stream().noneMatch(this::isLoading);
    }

    boolean anyState(Predicate<Node.State> condition) {
        return states.values().stream().anyMatch(condition);
    }

    /** Removes and returns, in name order, the running nodes that are waiting to be joined by the host. */
    List<HostJoin.Candidate> takeNewNodes(Function<NodeId, Request> joinRequestOf) {
        var candidates = new ArrayList<HostJoin.Candidate>();
        actors.forEach((node, actor) -> {
            if (newNodes.remove(node)) {
                candidates.add(new HostJoin.Candidate(actor, joinRequestOf.apply(node)));
            }
        });
        return candidates;
    }

    /** Starts to cancel the join of a node. Returns the reason if that is not possible. */
    Optional<String> beginCancellation(NodeId node) {
        if (!has(node)) {
            return Optional.of(unavailableReason(node) + ". Cancel a join on the node's own host; if that host is down,"
                    + " the others drop the join after a minute");
        }
        var refusal = notJoiningReason(node);
        if (refusal.isEmpty()) {
            cancelling.add(node);
        }
        return refusal;
    }

    boolean isCancelling(NodeId node) {
        return cancelling.contains(node);
    }

    void endCancellation(NodeId node) {
        cancelling.remove(node);
    }

    /** Makes a node whose join was cancelled a new node again. Returns the reason if that is not possible. */
    Optional<String> resume(NodeId node) {
        var refusal = notJoiningReason(node);
        if (refusal.isPresent()) {
            return refusal;
        } else if (!clearCancelled(node)) {
            return Optional.of("the join of " + node + " is not cancelled");
        }
        newNodes.add(node);
        return Optional.empty();
    }

    private boolean clearCancelled(NodeId node) {
        boolean wasCancelled = cancelled.remove(node);
        if (wasCancelled) {
            setProblem(node, Optional.empty());
        }
        return wasCancelled;
    }

    private Optional<String> notJoiningReason(NodeId node) {
        var current = hostedNodes.get(node);
        if (cancelling.contains(node)) {
            return Optional.of("the join of " + node + " is being cancelled");
        } else if (current == null || !current.running()) {
            return Optional.of(unavailableReason(node));
        }
        return current.isOutsideRing()
                ? Optional.empty()
                : Optional.of(node + " is " + current.mode() + ", and is not joining");
    }

    void setProblem(NodeId node, Optional<String> description) {
        update(node, current -> current.withProblem(description));
    }

    /** Records why clients cannot reach a node; empty means that they can. */
    void setCqlProblem(NodeId node, Optional<String> reason) {
        update(node, current -> current.withClosed(reason));
    }

    /** Returns the current mode of each node that is past STARTING. */
    List<Node.ModeChanged> modes() {
        return all().stream()
                .filter(node -> node.mode() != Mode.STARTING)
                .map(node -> new Node.ModeChanged(node.node(), node.mode()))
                .toList();
    }

    void onEvent(Node.Event event) {
        if (event instanceof Node.ModeChanged changed) {
            clearCancelled(changed.node()); // an Operate command can make the node join, too
            update(changed.node(), current -> current.withMode(changed.mode()));
        } else if (event instanceof Node.Diverged diverged) {
            setProblem(diverged.node(), Optional.of(diverged.reason()));
        } else if (event instanceof Node.OperationProgressed progress) {
            operations.put(progress.node(), progress.request());
            if (progress.event() instanceof Operation.Step step) {
                update(progress.node(), current -> current.withActivity(progress.operation() + ": " + step.text()));
            } else if (progress.event() instanceof Operation.Ended) {
                operations.remove(progress.node());
                update(progress.node(), current -> current.withActivity(""));
            }
        }
    }

    /** Records that an actor has terminated. Returns its node, or empty if the actor was not a node. */
    Optional<NodeId> recordStopped(ActorRef<?> actor) {
        var node = actors.entrySet().stream()
                .filter(entry -> entry.getValue().equals(actor))
                .map(Map.Entry::getKey)
                .findFirst();
        node.ifPresent(this::markStopped);
        return node;
    }

    private void markStopped(NodeId node) {
        actors.remove(node);
        states.remove(node);
        operations.remove(node);
        newNodes.remove(node);
        added.remove(node);
        clearCancelled(node);
        update(node, current -> current.withRunning(false));
    }

    /** Returns the node that runs an operation: its subject, or the first other member if the subject is a dead node. */
    Optional<ActorRef<Node.Command>> executorOf(Request request) {
        return request.isRunByAnotherNode()
                ? actorsOf(node -> node.mode() == Mode.NORMAL && !node.node().equals(request.node())).stream()
                        .findFirst()
                : actor(request.node());
    }

    /** Returns whether a node's start made it a member: completed, failed with the reason, or empty while that is undecided. */
    Optional<Operation.Outcome> startOutcome(NodeId node) {
        var state = hostedNodes.get(node);
        if (state == null || !state.running()) {
            return Optional.of(new Operation.Failed(unavailableReason(node), List.of()));
        }
        return switch (state.mode()) {
            case STARTING, JOINING -> state.problemDescription().map(reason -> new Operation.Failed(reason, List.of()));
            case NORMAL, MOVING, LEAVING -> Optional.of(new Operation.Completed(List.of()));
            case DECOMMISSIONED, DRAINING, DRAINED ->
                Optional.of(new Operation.Failed(node + " is " + state.mode(), List.of()));
        };
    }

    /** Forces the completion of every removal that a node of this host coordinates. */
    Operation.Outcome forceRemoval() {
        var removing = actorsOf(node -> operations.get(node.node()) instanceof RemoveNode);
        removing.forEach(node -> node.tell(new Node.ForceRemoval()));
        return removing.isEmpty()
                ? new Operation.Refused("No nodes to force removal on, start the removal without force first")
                : new Operation.Completed(List.of());
    }

    private List<ActorRef<Node.Command>> actorsOf(Predicate<HostedNode> filter) {
        var chosen = new ArrayList<ActorRef<Node.Command>>();
        actors.forEach((node, actor) -> {
            if (Optional.ofNullable(hostedNodes.get(node)).filter(filter).isPresent()) {
                chosen.add(actor);
            }
        });
        return chosen;
    }

    /** Returns why a node cannot take requests: it is unknown, or not running. */
    String unavailableReason(NodeId node) {
        var current = hostedNodes.get(node);
        if (current == null) {
            return "this host has no node " + node + "; it has " + hostedNodes.keySet();
        }
        return node + " is not running"
                + current.problem().map(reason -> ": " + reason).orElse("");
    }

    /** Returns why the first stopped node is not running, or empty if all nodes are running. */
    Optional<String> firstUnavailableReason() {
        return hostedNodes.values().stream()
                .filter(node -> !node.running())
                .findFirst()
                .map(node -> unavailableReason(node.node()));
    }

    private void update(NodeId node, UnaryOperator<HostedNode> change) {
        hostedNodes.computeIfPresent(node, (any, current) -> change.apply(current));
    }
}
