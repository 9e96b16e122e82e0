package io.ringsim.run;

import io.ringsim.node.Launch;
import io.ringsim.node.Mode;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Join;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Request;
import io.ringsim.operation.TakeSnapshot;
import io.ringsim.operation.TokenChoice;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The simulated operator, which sends the timeline's operation requests to the nodes. */
final class Operator {
    private final RunningRing ring;
    private final Map<NodeId, List<Token>> joinerTokens;
    private final Set<NodeId> nodesWithAllocatedTokens = new TreeSet<>();
    private final Supplier<TokenAllocator> allocator;
    private final Scenario scenario;

    /**
     * Creates the operator of a ring.
     *
     * @param joinerTokens the tokens of the nodes that will bootstrap
     * @param allocator chooses the tokens of the other nodes when they start
     */
    Operator(
            Scenario scenario,
            RunningRing ring,
            Map<NodeId, List<Token>> joinerTokens,
            Supplier<TokenAllocator> allocator) {
        this.scenario = scenario;
        this.ring = ring;
        this.joinerTokens = new TreeMap<>(joinerTokens);
        this.allocator = allocator;
    }

    TrackedOperation begin(OperatorAction operation) {
        if (operation instanceof OperatorAction.ForceRemoval force) {
            return forceRemoval(force);
        }
        if (operation instanceof OperatorAction.Requested requested
                && requested.request().isRunByAnotherNode()) {
            return requestFromPeer(requested);
        }

        var existing = find(operation.node());
        if (operation instanceof OperatorAction.Replace replace) {
            return replace(replace, existing);
        }
        if (existing.isPresent() && !existing.get().isRunning()) {
            return refused(
                    operation, Cause.NODE_DOWN, Refusal.down(operation.node()).reason());
        }
        if (existing.isEmpty() && !(operation instanceof OperatorAction.Bootstrap)) {
            return refused(operation, Cause.NOT_A_MEMBER, "node " + operation.node() + " does not exist yet");
        }
        if (operation instanceof OperatorAction.Bootstrap bootstrap) {
            return bootstrap(bootstrap, existing);
        }
        return operate(operation);
    }

    private TrackedOperation bootstrap(OperatorAction.Bootstrap bootstrap, Optional<RunningNode> existing) {
        if (allocatesItself(bootstrap)) {
            return existing.orElseGet(() -> ring.add(bootstrap.node(), bootstrap.location(), List.of()))
                    .operate(withAllocation(bootstrap));
        }
        try {
            assignTokens(bootstrap, existing);
        } catch (CassandraTokenAllocator.Rejected rejected) {
            return refused(bootstrap, Cause.INVALID_REQUEST, String.valueOf(rejected.getMessage()));
        }
        return operate(bootstrap);
    }

    /** Starts an operation on its own node, which must be running. */
    private TrackedOperation operate(OperatorAction operation) {
        var node = ring.node(operation.node());
        if (operation instanceof OperatorAction.DrainAndRestart restart) {
            return node.drainAndRestart(restart.downtime());
        }
        return node.operate(operation.request(joinerTokens).orElseGet(node::resumption));
    }

    /** Adds a new node with its tokens, or allocates tokens again for a node whose bootstrap was refused. */
    private void assignTokens(OperatorAction.Bootstrap bootstrap, Optional<RunningNode> existing) {
        if (existing.isEmpty()) {
            ring.add(
                    bootstrap.node(),
                    bootstrap.location(),
                    joinerTokens.computeIfAbsent(bootstrap.node(), any -> allocate(bootstrap)));
        } else if (nodesWithAllocatedTokens.contains(bootstrap.node()) && wasRefused(existing.get())) {
            // A refused node has saved no tokens, and another node may have taken them since.
            existing.get().setTokens(allocate(bootstrap));
            joinerTokens.put(bootstrap.node(), existing.get().tokens());
        }
    }

    /**
     * Returns whether the operation's goal has been reached, regardless of the outcome of earlier attempts.
     *
     * @param members the token ring as seen by a running member
     */
    boolean isDone(OperatorAction operation, Optional<TokenRing> members) {
        Predicate<NodeId> isOutside =
                node -> members.filter(tokenRing -> !tokenRing.isMember(node)).isPresent();
        if (operation.evicts()) {
            return isOutside.test(operation.node());
        }
        boolean isReplacedNodeGone = operation instanceof OperatorAction.Replace replace
                && isGivenUp(replace.dead(), isOutside)
                && isOutside.test(replace.dead());
        if (isReplacedNodeGone || isGivenUp(operation.node(), isOutside)) {
            return true;
        }
        if (members.filter(tokenRing -> isCompletedMove(operation, tokenRing)).isPresent()) {
            return true;
        }
        return find(operation.node())
                .filter(node -> isInTargetState(node, operation))
                .isPresent();
    }

    private static boolean isCompletedMove(OperatorAction operation, TokenRing members) {
        return operation instanceof OperatorAction.Requested requested
                && requested.request() instanceof Move move
                && members.isMember(move.node())
                && members.tokensOf(move.node()).contains(move.token());
    }

    private static boolean isInTargetState(RunningNode node, OperatorAction operation) {
        if (operation instanceof OperatorAction.Requested requested
                && requested.request() instanceof TakeSnapshot snapshot) {
            // The node may have stopped between taking the snapshot and replying.
            return node.hasSnapshot(snapshot.scope().name());
        }
        if (operation instanceof OperatorAction.DrainAndRestart) {
            return !node.isPresent();
        }
        if (operation instanceof OperatorAction.Bootstrap || operation instanceof OperatorAction.Replace) {
            return node.mode() == Mode.NORMAL || node.mode() == Mode.DECOMMISSIONED;
        }
        return node.mode().hasLeft() || !node.isPresent();
    }

    /** Returns whether the timeline removes a node, which has already lost its disk, or is down and no member. */
    private boolean isGivenUp(NodeId id, Predicate<NodeId> isOutside) {
        boolean isEvicted = scenario.timeline().stream()
                .anyMatch(step -> step.action() instanceof OperatorAction action
                        && action.evicts()
                        && action.node().equals(id));
        return isEvicted
                && find(id).filter(node -> node.hasLostDisk() || (!node.isRunning() && isOutside.test(id)))
                        .isPresent();
    }

    /**
     * Starts a replacement: either restarts the dead node with an empty disk, or adds a new node with the dead node's
     * tokens.
     */
    private TrackedOperation replace(OperatorAction.Replace replace, Optional<RunningNode> existing) {
        if (find(replace.dead()).isEmpty()) {
            return refused(replace, Cause.NOT_A_MEMBER, "node " + replace.dead() + " does not exist yet");
        }
        ring.newTokens().setOrigin(replace.node(), Launch.TokenOrigin.REPLACED);
        if (replace.isSameNode() && existing.isPresent() && !existing.get().isRunning()) {
            existing.get().loseDisk();
            existing.get().restart();
        }
        var node = existing.orElseGet(() -> ring.add(
                replace.node(), replace.location(), ring.node(replace.dead()).tokens()));
        return node.isRunning()
                ? node.replace(replace.dead().value())
                : refused(replace, Cause.NODE_DOWN, Refusal.down(node.id()).reason());
    }

    private TrackedOperation requestFromPeer(OperatorAction.Requested requested) {
        var coordinator =
                requested.by().isPresent() ? requested.by().flatMap(this::find) : anyMemberBut(requested.node());
        if (coordinator.isPresent() && coordinator.get().isRunning()) {
            return coordinator.get().operate(requested.request());
        }
        String reason = requested
                .by()
                .map(node -> Refusal.down(node).reason())
                .orElse("no other member is available to coordinate the operation");
        return refused(requested, Cause.NODE_DOWN, reason);
    }

    /** Forces the removal on the node that coordinates it. The original removal operation reports the outcome. */
    private TrackedOperation forceRemoval(OperatorAction.ForceRemoval force) {
        var coordinator = ring.nodes().stream()
                .filter(RunningNode::isRunning)
                .filter(node -> node.operation()
                        .filter(running -> running.is(RemoveNode.class)
                                && running.node().equals(force.node())
                                && !running.isDone())
                        .isPresent())
                .findFirst();
        coordinator.ifPresent(RunningNode::forceRemoval);
        return coordinator
                .flatMap(RunningNode::operation)
                .orElseGet(() ->
                        refused(force, Cause.INVALID_REQUEST, "No nodes to force removal on, call 'removenode' first"));
    }

    /** Returns whether the node runs Cassandra's allocator on its own view, in which other new nodes may be missing. */
    private boolean allocatesItself(OperatorAction.Bootstrap join) {
        return join.tokens().isEmpty()
                && !scenario.profile().has(Improvement.DISTINCT_TOKENS)
                && scenario.model().plugins().usesCassandraAllocator(scenario.profile())
                && !ring.deployment().joinsAutomatically();
    }

    private Request withAllocation(OperatorAction.Bootstrap join) {
        var plugins = scenario.model().plugins();
        int replicas = plugins.allocateForReplicas().orElse(CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR);
        var choice = Optional.of(new TokenChoice(join.numTokens(), replicas, plugins.allocateForKeyspace()));
        return join.streams()
                ? new Bootstrap(join.node(), join.location(), List.of(), choice)
                : new Join(join.node(), join.location(), List.of(), choice);
    }

    private static boolean wasRefused(RunningNode node) {
        return node.hasAbandonedJoin()
                && node.operation()
                        .flatMap(TrackedOperation::outcome)
                        .filter(Operation.Refused.class::isInstance)
                        .isPresent();
    }

    private List<Token> allocate(OperatorAction.Bootstrap join) {
        if (!join.tokens().isEmpty()) {
            return join.tokens();
        }
        nodesWithAllocatedTokens.add(join.node());
        var reserved = joinerTokens.entrySet().stream()
                .filter(joiner -> find(joiner.getKey()).isEmpty())
                .flatMap(joiner -> joiner.getValue().stream())
                .toList();
        return ring.newTokens()
                .allocate(
                        allocator.get(),
                        join.node(),
                        join.location(),
                        join.numTokens(),
                        reserved,
                        RunningNode::hasAbandonedJoin);
    }

    private Optional<RunningNode> anyMemberBut(NodeId dead) {
        return ring.nodes().stream()
                .filter(node -> node.isRunning()
                        && node.mode() == Mode.NORMAL
                        && !node.id().equals(dead)
                        && node.operation()
                                .filter(operation -> !operation.isDone())
                                .isEmpty())
                .findFirst();
    }

    private TrackedOperation refused(OperatorAction operation, Cause cause, String reason) {
        return TrackedOperation.refused(operation.name(), operation.node(), ring, new Operation.Refused(cause, reason));
    }

    private Optional<RunningNode> find(NodeId id) {
        return ring.find(id);
    }
}
