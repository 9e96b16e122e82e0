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
    private final Map<NodeId, List<Token>> joiners;
    private final Set<NodeId> allocated = new TreeSet<>();
    private final Supplier<TokenAllocator> allocator;
    private final Scenario scenario;

    /**
     * Creates the operator of a ring.
     *
     * @param joiners the tokens of the nodes that will bootstrap
     * @param allocator chooses the tokens of the other nodes when they start
     */
    Operator(
            Scenario scenario, RunningRing ring, Map<NodeId, List<Token>> joiners, Supplier<TokenAllocator> allocator) {
        this.scenario = scenario;
        this.ring = ring;
        this.joiners = new TreeMap<>(joiners);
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
            if (allocatesItself(bootstrap)) {
                return existing.orElseGet(() -> ring.add(bootstrap.node(), bootstrap.location(), List.of()))
                        .operate(withAllocation(bootstrap));
            }
            try {
                assignTokens(bootstrap, existing);
            } catch (CassandraTokenAllocator.Rejected rejected) {
                return refused(operation, Cause.INVALID_REQUEST, String.valueOf(rejected.getMessage()));
            }
        }
        var node = ring.node(operation.node());
        if (operation instanceof OperatorAction.DrainAndRestart restart) {
            return node.drainAndRestart(restart.downtime());
        }
        return node.operate(operation.request(joiners).orElseGet(node::resumption));
    }

    /** Adds a new node with its tokens, or allocates tokens again for a node whose bootstrap was refused. */
    private void assignTokens(OperatorAction.Bootstrap bootstrap, Optional<RunningNode> existing) {
        if (existing.isEmpty()) {
            ring.add(
                    bootstrap.node(),
                    bootstrap.location(),
                    joiners.computeIfAbsent(bootstrap.node(), any -> allocate(bootstrap)));
        } else if (allocated.contains(bootstrap.node()) && wasRefused(existing.get())) {
            // A refused node has saved no tokens, and another node may have taken them since.
            existing.get().setTokens(allocate(bootstrap));
            joiners.put(bootstrap.node(), existing.get().tokens());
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
        if (isGivenUp(operation.node(), isOutside)
                || (operation instanceof OperatorAction.Replace replace
                        && isGivenUp(replace.dead(), isOutside)
                        && isOutside.test(replace.dead()))) {
            return true;
        }
        if (operation instanceof OperatorAction.Requested requested
                && requested.request() instanceof TakeSnapshot snapshot) {
            // The node may have stopped between taking the snapshot and replying.
            return find(operation.node())
                    .filter(node -> node.hasSnapshot(snapshot.scope().name()))
                    .isPresent();
        }
        if (operation instanceof OperatorAction.DrainAndRestart) {
            return find(operation.node()).filter(node -> !node.isPresent()).isPresent();
        }
        if (operation instanceof OperatorAction.Requested requested
                && requested.request() instanceof Move move
                && members.filter(ring -> ring.isMember(move.node())
                                && ring.tokensOf(move.node()).contains(move.token()))
                        .isPresent()) {
            return true;
        }
        var mode = find(operation.node()).map(RunningNode::mode);
        boolean joins = operation instanceof OperatorAction.Bootstrap || operation instanceof OperatorAction.Replace;
        return joins
                ? mode.filter(current -> current == Mode.NORMAL || current == Mode.DECOMMISSIONED)
                        .isPresent()
                : find(operation.node())
                        .filter(node -> node.mode().hasLeft() || !node.isPresent())
                        .isPresent();
    }

    /** Returns whether the timeline removes a node, which has already lost its disk, or is down and no member. */
    private boolean isGivenUp(NodeId id, Predicate<NodeId> isOutside) {
        return scenario.timeline().stream()
                        .anyMatch(step -> step.action() instanceof OperatorAction action
                                && action.evicts()
                                && action.node().equals(id))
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
        var by = requested.by().isPresent() ? requested.by().flatMap(this::find) : anyMemberBut(requested.node());
        return by.filter(RunningNode::isRunning)
                .map(node -> node.operate(requested.request()))
                .orElseGet(() -> refused(
                        requested,
                        Cause.NODE_DOWN,
                        requested
                                .by()
                                .map(node -> Refusal.down(node).reason())
                                .orElse("no other member is available to coordinate the operation")));
    }

    /** Forces the removal on the node that coordinates it. The original removal operation reports the outcome. */
    private TrackedOperation forceRemoval(OperatorAction.ForceRemoval force) {
        var removing = ring.nodes().stream()
                .filter(RunningNode::isRunning)
                .filter(node -> node.operation()
                        .filter(running -> running.is(RemoveNode.class)
                                && running.node().equals(force.node())
                                && !running.isDone())
                        .isPresent())
                .findFirst();
        removing.ifPresent(RunningNode::forceRemoval);
        return removing.flatMap(RunningNode::operation)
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
        allocated.add(join.node());
        var reserved = joiners.entrySet().stream()
                .filter(later -> find(later.getKey()).isEmpty())
                .flatMap(later -> later.getValue().stream())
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
