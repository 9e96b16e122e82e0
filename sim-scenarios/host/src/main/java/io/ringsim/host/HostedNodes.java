package io.ringsim.host;

import akka.actor.typed.ActorRef;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.host.topology.HostJoin;
import io.ringsim.metadata.RingFormat;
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

/** The actors and the last known states of a host's nodes. */
final class HostedNodes {
    /** The modes in which a node coordinates requests, in order of preference. */
    private static final List<Mode> COORDINATING = List.of(Mode.NORMAL, Mode.MOVING, Mode.LEAVING);

    private final SortedMap<NodeId, HostedNode> hostedNodes = new TreeMap<>();
    private final SortedMap<NodeId, ActorRef<Node.Command>> actors = new TreeMap<>();
    private final SortedMap<NodeId, Node.State> states = new TreeMap<>();
    private final SortedMap<NodeId, Request> operations = new TreeMap<>();
    private final SortedSet<NodeId> newNodes = new TreeSet<>();
    /** The nodes that were added and have not stopped since. The caller's request bootstraps them, not {@link HostJoin}. */
    private final SortedSet<NodeId> added = new TreeSet<>();

    /** The nodes that a {@link JoinCancellation} is restarting. */
    private final SortedSet<NodeId> cancelling = new TreeSet<>();
    /** The running nodes that do not join until they are resumed. */
    private final SortedSet<NodeId> cancelled = new TreeSet<>();

    /** The stores that rejected requests when they were last sampled. */
    private final SortedMap<NodeId, HostMetrics.Store> impaired = new TreeMap<>();

    private final boolean isEmbedded;

    HostedNodes(Collection<NodeId> nodes, boolean isEmbedded) {
        this.isEmbedded = isEmbedded;
        nodes.forEach(node -> hostedNodes.put(node, HostedNode.of(node)));
    }

    List<HostedNode> all() {
        return List.copyOf(hostedNodes.values());
    }

    /** Returns all nodes, with the problems of their stores and CQL servers added. */
    List<HostedNode> all(StoreProblems stores) {
        return all().stream()
                .map(node ->
                        node.and(stores.of(node.node())).and(node.cqlProblem().orElse("")))
                .toList();
    }

    /** Returns the latest state of each running node. */
    List<Node.State> states() {
        return List.copyOf(states.values());
    }

    List<NodeId> running() {
        return List.copyOf(actors.keySet());
    }

    /** Returns the actors of the running nodes, except those whose join was cancelled or whose addition was refused. */
    SortedMap<NodeId, ActorRef<Node.Command>> actors() {
        var remaining = new TreeMap<>(actors);
        cancelled.forEach(remaining::remove);
        all().stream()
                .filter(node -> node.mode() == Mode.STARTING && canRetryAddition(node.node()))
                .forEach(node -> remaining.remove(node.node()));
        return remaining;
    }

    /** Returns the nodes that are stopped, drained or have left. */
    List<NodeId> outOfService() {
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
        return (added.contains(node) || cancelled.contains(node))
                && !operations.containsKey(node)
                && current != null
                && current.running()
                && current.isOutsideRing();
    }

    /** Only a node that starts waits for its vote. Otherwise one vacancy would make all hosts without a voter unready. */
    void observe(Node.State state, String host) {
        if (actors.containsKey(state.node())) {
            states.put(state.node(), state);
            if (state.mode() == Mode.NORMAL) {
                change(
                        state.node(),
                        node -> node.awaitingVote(node.awaitsVote() && Readiness.isDueToVote(state, host)));
            }
        }
    }

    /** Records a sample of the stores, and returns whether it may have changed the {@link #view}. */
    boolean observe(SortedMap<NodeId, HostMetrics.Store> stores) {
        boolean wasImpaired = !impaired.isEmpty();
        impaired.clear();
        impaired.putAll(stores);
        impaired.values()
                .removeIf(store -> !StoreProblems.rejectsWrites(store)
                        && store.quarantined().isEmpty());
        return wasImpaired || !impaired.isEmpty();
    }

    /**
     * Returns the nodes that take part in the ring on this host, and those that any of them marks up. The nodes of a host
     * learn of a change one after another, but this set changes only once.
     */
    SortedSet<NodeId> up() {
        var up = new TreeSet<NodeId>();
        states.values().stream().filter(state -> !state.mode().hasLeft()).forEach(state -> {
            up.add(state.node());
            up.addAll(state.knowledge().up());
        });
        return up;
    }

    /** Returns the view of a running member of the ring, or empty if this host has none. */
    Optional<RingView> ringView() {
        return states.values().stream()
                .filter(state -> COORDINATING.contains(state.mode()))
                .map(state -> state.knowledge().view())
                .findFirst();
    }

    /** Returns the highest agreed format that a running node knows. */
    int ringFormat() {
        return states.values().stream()
                .mapToInt(state -> state.record().metadata().format())
                .max()
                .orElse(RingFormat.FIRST);
    }

    HostView view(RingHost.Phase phase) {
        var coordinator = states.values().stream()
                .filter(state -> phase == RingHost.Phase.RUNNING && COORDINATING.contains(state.mode()))
                .filter(state -> state.knowledge().view().ring().isMember(state.node()))
                .min(Comparator.comparing((Node.State state) -> COORDINATING.indexOf(state.mode()))
                        .thenComparing(state -> -state.knowledge().up().size()))
                .map(state -> new HostView.Member(actor(state.node()).orElseThrow(), state, new TreeMap<>(impaired)));
        return new HostView(
                phase,
                all().stream()
                        .filter(node -> !added.contains(node.node())
                                && !cancelled.contains(node.node())
                                && !cancelling.contains(node.node()))
                        .toList(),
                coordinator,
                List.copyOf(actors.values()));
    }

    void started(NodeId node, ActorRef<Node.Command> actor) {
        actors.put(node, actor);
        hostedNodes.put(node, HostedNode.of(node).running(true).awaitingVote(true));
    }

    /** Returns whether a node runs, and has not yet reported the state that it loaded from disk. */
    boolean isLoading(NodeId node) {
        var current = hostedNodes.get(node);
        return current != null && current.running() && current.generation() == 0;
    }

    void failedToStart(NodeId node, String reason) {
        hostedNodes.put(node, HostedNode.of(node).with(Optional.of(reason)));
    }

    /**
     * Records the state that a node has loaded from disk.
     *
     * @param isAddedReplacement whether a caller has added the node to replace a member. Such a node never joins by itself: the
     *     member may be back, and must not be replaced at its next outage
     */
    void recordLoaded(NodeId node, NodeRecord record, boolean isAddedReplacement) {
        boolean isNew = record.stage() == Stage.NEEDS_BOOTSTRAP || record.stage() == Stage.IN_PROGRESS;
        if (isNew && cancelling.contains(node)) {
            cancelled.add(node);
            problem(
                    node,
                    Optional.of("its join was cancelled; "
                            + (isEmbedded
                                    ? "request it again"
                                    : "run ringsim admin resume --node " + ShellWord.quoted(node.value())
                                            + ", or restart the host")));
        } else if (isNew && isAddedReplacement && added.add(node)) {
            problem(node, Optional.of("it has not replaced the dead node; request the replacement again"));
        } else if (isNew && !added.contains(node)) {
            newNodes.add(node);
        }
        change(node, current -> current.withGeneration(record.generation()));
    }

    /** Returns whether all running nodes have reported the state that they loaded from disk. */
    boolean allRecordsLoaded() {
        return hostedNodes.keySet().stream().noneMatch(this::isLoading);
    }

    /** Returns, in order, the running nodes that were not members when they started. Each start is returned once. */
    List<HostJoin.Candidate> takeNewNodes(Function<NodeId, Request> joining) {
        var candidates = new ArrayList<HostJoin.Candidate>();
        actors.forEach((node, actor) -> {
            if (newNodes.remove(node)) {
                candidates.add(new HostJoin.Candidate(actor, joining.apply(node)));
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
        } else if (!endCancelled(node)) {
            return Optional.of("the join of " + node + " is not cancelled");
        }
        newNodes.add(node);
        return Optional.empty();
    }

    private boolean endCancelled(NodeId node) {
        boolean wasCancelled = cancelled.remove(node);
        if (wasCancelled) {
            problem(node, Optional.empty());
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

    void problem(NodeId node, Optional<String> description) {
        change(node, current -> current.with(description));
    }

    /** Records why clients cannot reach a node; empty means that they can. */
    void closed(NodeId node, Optional<String> reason) {
        change(node, current -> current.closed(reason));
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
            endCancelled(changed.node()); // an Operate command can make the node join, too
            change(changed.node(), current -> current.with(changed.mode()));
        } else if (event instanceof Node.Diverged diverged) {
            problem(diverged.node(), Optional.of(diverged.reason()));
        } else if (event instanceof Node.OperationProgressed moved) {
            operations.put(moved.node(), moved.request());
            if (moved.event() instanceof Operation.Step step) {
                change(moved.node(), current -> current.withActivity(moved.operation() + ": " + step.text()));
            } else if (moved.event() instanceof Operation.Ended) {
                operations.remove(moved.node());
                change(moved.node(), current -> current.withActivity(""));
            }
        }
    }

    /** Records that an actor has terminated. Returns its node, or empty if the actor was not a node. */
    Optional<NodeId> stopped(ActorRef<?> actor) {
        var node = actors.entrySet().stream()
                .filter(entry -> entry.getValue().equals(actor))
                .map(Map.Entry::getKey)
                .findFirst();
        node.ifPresent(stoppedNode -> {
            actors.remove(stoppedNode);
            states.remove(stoppedNode);
            operations.remove(stoppedNode);
            newNodes.remove(stoppedNode);
            added.remove(stoppedNode);
            endCancelled(stoppedNode);
            change(stoppedNode, current -> current.running(false));
        });
        return node;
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

    private void change(NodeId node, UnaryOperator<HostedNode> update) {
        hostedNodes.computeIfPresent(node, (any, current) -> update.apply(current));
    }
}
