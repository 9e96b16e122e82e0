package io.ringsim.run;

import io.ringsim.node.Launch;
import io.ringsim.node.Mode;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Failures;
import io.ringsim.operation.Join;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.TakeSnapshot;
import io.ringsim.operation.TokenChoice;
import io.ringsim.operation.TopologyProtocol;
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
import io.ringsim.spi.NodeRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The simulated operator, which sends the timeline's operation requests to the nodes. */
final class Operator {
    private final RunningRing ring;
    private final Map<NodeId, List<Token>> joinerTokens;
    private final Set<NodeId> nodesWithAllocatedTokens = new TreeSet<>();
    private final Set<NodeId> withdrawnNodes = new TreeSet<>();
    private final Supplier<TokenAllocator> allocatorFactory;
    private final Scenario scenario;

    /**
     * Creates the operator of a ring.
     *
     * @param joinerTokens the tokens of the nodes that will bootstrap
     * @param allocatorFactory chooses the tokens of the other nodes when they start
     */
    Operator(
            Scenario scenario,
            RunningRing ring,
            Map<NodeId, List<Token>> joinerTokens,
            Supplier<TokenAllocator> allocatorFactory) {
        this.scenario = scenario;
        this.ring = ring;
        this.joinerTokens = new TreeMap<>(joinerTokens);
        this.allocatorFactory = allocatorFactory;
        ring.starts()
                .setJoinFactory((node, tokens) -> rejoinRequest(
                        node, scenario.ring().numTokensIn(node.location().datacenter()), tokens));
    }

    /** Sends the request of a step to its node. If no node can receive it, the returned operation has been refused. */
    TrackedOperation begin(OperatorAction action) {
        return switch (action) {
            case OperatorAction.Requested removal when removal.isForcedRemoval() -> forceRemoval(removal);
            case OperatorAction.Requested eviction when eviction.evicts() -> requestFromPeer(eviction);
            case OperatorAction.Requested requested -> operate(action, node -> node.operate(requested.request()));
            case OperatorAction.Replace replace -> replace(replace, ring.find(replace.node()));
            case OperatorAction.Bootstrap bootstrap -> bootstrap(bootstrap, ring.find(bootstrap.node()));
            case OperatorAction.Rejoin(var join) ->
                operate(action, node -> node.operate(rejoinRequest(node, join.numTokens(), join.tokens())));
            case OperatorAction.Resume _ -> operate(action, node -> node.operate(node.resumeRequest()));
            case OperatorAction.JoinRing _ -> operate(action, RunningNode::endSurvey);
            case OperatorAction.DrainAndRestart restart ->
                operate(action, node -> node.drainAndRestart(restart.downtime()));
        };
    }

    /** Starts an operation on the node that the action applies to, unless that node does not exist or is down. */
    private TrackedOperation operate(OperatorAction action, Function<RunningNode, TrackedOperation> start) {
        var node = ring.find(action.node());
        if (node.isEmpty()) {
            return refuse(action, Cause.NOT_A_MEMBER, "node " + action.node() + " does not exist yet");
        }
        return node.get().isRunning() ? start.apply(node.get()) : refuseAsDown(action, action.node());
    }

    /** Returns the request with which a node that has had a place in the ring, or has tried to get one, joins anew. */
    private Request rejoinRequest(RunningNode node, int numTokens, List<Token> configured) {
        var tokens = configured.isEmpty() && node.disk().stage() == NodeRecord.Stage.IN_PROGRESS
                ? node.tokens()
                : configured;
        var join = new OperatorAction.Bootstrap(
                node.id(), node.location(), numTokens, tokens, ring.starts().optionsOf(node.id()));
        if (allocatesOwnTokens(join)) {
            return requestWithAllocation(join);
        }
        boolean asksMember = join.streams() && scenario.model().plugins().choosesTokenByLoad(scenario.profile());
        return join.request(Collections.singletonMap(node.id(), asksMember ? tokens : allocate(join)))
                .orElseThrow();
    }

    private TrackedOperation bootstrap(OperatorAction.Bootstrap bootstrap, Optional<RunningNode> existingNode) {
        if (existingNode.isPresent() && !existingNode.get().isRunning()) {
            return refuseAsDown(bootstrap, bootstrap.node());
        }
        if (allocatesOwnTokens(bootstrap)) {
            return existingNode
                    .orElseGet(() -> ring.add(bootstrap.node(), bootstrap.location(), List.of()))
                    .operate(requestWithAllocation(bootstrap));
        }
        try {
            assignTokens(bootstrap, existingNode);
        } catch (CassandraTokenAllocator.Rejected rejected) {
            return refuse(bootstrap, Cause.INVALID_REQUEST, String.valueOf(rejected.getMessage()));
        }
        return ring.node(bootstrap.node())
                .operate(bootstrap.request(joinerTokens).orElseThrow());
    }

    /** Adds a new node with its tokens, or allocates tokens again for a node whose bootstrap was refused. */
    private void assignTokens(OperatorAction.Bootstrap bootstrap, Optional<RunningNode> existingNode) {
        if (existingNode.isEmpty()) {
            ring.add(
                    bootstrap.node(),
                    bootstrap.location(),
                    joinerTokens.computeIfAbsent(bootstrap.node(), any -> allocate(bootstrap)));
        } else if (nodesWithAllocatedTokens.contains(bootstrap.node()) && wasRefused(existingNode.get())) {
            // A refused node has saved no tokens, and another node may have taken them since.
            existingNode.get().setTokens(allocate(bootstrap));
            joinerTokens.put(bootstrap.node(), existingNode.get().tokens());
        }
    }

    /**
     * Returns whether the operation's goal has been reached, regardless of the outcome of earlier attempts.
     *
     * @param members the token ring as seen by a running member
     */
    boolean isGoalReached(OperatorAction action, Optional<TokenRing> members) {
        Predicate<NodeId> isNonMember =
                node -> members.filter(tokenRing -> !tokenRing.isMember(node)).isPresent();
        if (action instanceof OperatorAction.Rejoin || action instanceof OperatorAction.JoinRing) {
            return ring.find(action.node())
                    .filter(RunningNode::isMember)
                    .filter(node -> !node.hasLostDisk())
                    .isPresent();
        }
        if (action.evicts()) {
            return isNonMember.test(action.node());
        }
        boolean isReplacedNodeGone = action instanceof OperatorAction.Replace replace
                && isAbandoned(replace.dead(), isNonMember)
                && isNonMember.test(replace.dead());
        if (isReplacedNodeGone || withdrawnNodes.contains(action.node()) || isAbandoned(action.node(), isNonMember)) {
            return true;
        }
        if (members.filter(tokenRing -> isCompletedMove(action, tokenRing)).isPresent()) {
            return true;
        }
        return ring.find(action.node())
                .filter(node -> isInTargetState(node, action))
                .isPresent();
    }

    /** Ends the retries of all operations on a new node that the operator has discarded. */
    void markWithdrawn(RunningNode node) {
        node.nodesInProcess().forEach(hosted -> withdrawnNodes.add(hosted.id()));
    }

    private static boolean isCompletedMove(OperatorAction action, TokenRing members) {
        return action instanceof OperatorAction.Requested requested
                && requested.request() instanceof Move move
                && members.isMember(move.node())
                && members.tokensOf(move.node()).contains(move.token());
    }

    private static boolean isInTargetState(RunningNode node, OperatorAction action) {
        if (action instanceof OperatorAction.Requested requested
                && requested.request() instanceof TakeSnapshot snapshot) {
            // The node may have stopped between taking the snapshot and replying.
            return node.hasSnapshot(snapshot.scope().name());
        }
        if (action instanceof OperatorAction.DrainAndRestart) {
            return !node.isPresent();
        }
        if (action instanceof OperatorAction.Bootstrap || action instanceof OperatorAction.Replace) {
            return node.mode() == Mode.NORMAL || node.mode() == Mode.DECOMMISSIONED;
        }
        return node.mode().hasLeft() || !node.isPresent();
    }

    /**
     * Returns whether no operation on a node can succeed any more. That is the case if a step removes the node, and the
     * node has either lost its disk, or is down and no longer a member.
     */
    private boolean isAbandoned(NodeId id, Predicate<NodeId> isNonMember) {
        boolean hasEvictionStep = scenario.timeline().stream()
                .anyMatch(step -> step.action() instanceof OperatorAction action
                        && action.evicts()
                        && action.node().equals(id));
        return hasEvictionStep
                && ring.find(id)
                        .filter(node -> node.hasLostDisk() || (!node.isRunning() && isNonMember.test(id)))
                        .isPresent();
    }

    /**
     * Starts a replacement: either restarts the dead node with an empty disk, or adds a new node with the dead node's
     * tokens.
     */
    private TrackedOperation replace(OperatorAction.Replace replace, Optional<RunningNode> existingNode) {
        if (ring.find(replace.dead()).isEmpty()) {
            return refuse(replace, Cause.NOT_A_MEMBER, "node " + replace.dead() + " does not exist yet");
        }
        ring.newTokens().setOrigin(replace.node(), Launch.TokenOrigin.REPLACED);
        if (replace.isSameNode()
                && existingNode.isPresent()
                && !existingNode.get().isRunning()) {
            existingNode.get().loseDisk();
            ring.starts().expectRequest(replace.node());
            existingNode.get().restart();
        }
        var node = existingNode.orElseGet(() -> ring.add(
                replace.node(), replace.location(), ring.node(replace.dead()).tokens()));
        var request = new Replace(node.id(), replace.dead(), node.location(), replace.force(), List.of());
        return node.isRunning() ? node.operate(request) : refuseAsDown(replace, node.id());
    }

    private TrackedOperation requestFromPeer(OperatorAction.Requested requested) {
        var coordinator = requested.by().isPresent()
                ? requested.by().flatMap(ring::find)
                : findIdleMemberExcept(requested.node());
        if (coordinator.isPresent() && coordinator.get().isRunning()) {
            return coordinator.get().operate(requested.request());
        }
        if (requested.by().equals(Optional.of(requested.node()))) {
            var reason = "by names " + requested.node() + ", the node to " + requested.name() + "; name a live member";
            return refuse(requested, Cause.INVALID_REQUEST, reason);
        }
        return requested
                .by()
                .map(node -> refuseAsDown(requested, node))
                .orElseGet(() ->
                        refuse(requested, Cause.NODE_DOWN, "no other member is available to coordinate the operation"));
    }

    /**
     * Forces a running removal on the node that coordinates it, and returns that removal, which reports the outcome. If
     * none is running, only the metadata log can start a forced one.
     */
    private TrackedOperation forceRemoval(OperatorAction.Requested force) {
        var coordinators = ring.nodes().stream()
                .filter(RunningNode::isRunning)
                .filter(node -> unfinishedOperationOf(node)
                        .filter(operation -> operation.hasRequestType(RemoveNode.class)
                                && operation.node().equals(force.node()))
                        .isPresent())
                .map(RunningNode::id)
                .toList();
        if (coordinators.isEmpty()) {
            return ring.settings().operations().topologyProtocol() == TopologyProtocol.LOG
                    ? requestFromPeer(force)
                    : refuse(force, Cause.INVALID_REQUEST, "No nodes to force removal on, call 'removenode' first");
        }
        var coordinator = force.by().orElse(coordinators.getFirst());
        if (!coordinators.contains(coordinator)) {
            var reason = "the removal of " + force.node() + " runs on " + coordinators.getFirst() + ", not on "
                    + coordinator + "; force it there";
            return refuse(force, Cause.INVALID_REQUEST, reason);
        }
        ring.node(coordinator).forceRemoval();
        return ring.node(coordinator).operation().orElseThrow();
    }

    /**
     * Returns whether the joining node chooses its tokens itself, with Cassandra's allocator. It then uses its own view
     * of the ring, which may lack other nodes that are joining.
     */
    private boolean allocatesOwnTokens(OperatorAction.Bootstrap join) {
        return join.tokens().isEmpty()
                && !scenario.profile().has(Improvement.DISTINCT_TOKENS)
                && scenario.model().plugins().usesCassandraAllocator(scenario.profile())
                && !ring.deployment().joinsAutomatically();
    }

    private Request requestWithAllocation(OperatorAction.Bootstrap join) {
        var plugins = scenario.model().plugins();
        int replicationFactor =
                plugins.allocateForReplicas().orElse(CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR);
        var choice = Optional.of(new TokenChoice(join.numTokens(), replicationFactor, plugins.allocateForKeyspace()));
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

    /**
     * Returns the tokens that the step lists. If it lists none, allocates tokens and records that they were allocated.
     */
    private List<Token> allocate(OperatorAction.Bootstrap join) {
        if (!join.tokens().isEmpty()) {
            return join.tokens();
        }
        nodesWithAllocatedTokens.add(join.node());
        var reserved = joinerTokens.entrySet().stream()
                .filter(joiner -> ring.find(joiner.getKey()).isEmpty())
                .flatMap(joiner -> joiner.getValue().stream())
                .toList();
        return ring.newTokens()
                .allocate(
                        allocatorFactory.get(),
                        join.node(),
                        join.location(),
                        join.numTokens(),
                        reserved,
                        node -> node.hasAbandonedJoin() || node.id().equals(join.node()));
    }

    private Optional<RunningNode> findIdleMemberExcept(NodeId dead) {
        return ring.nodes().stream()
                .filter(node -> node.isRunning() && node.mode() == Mode.NORMAL)
                .filter(node -> !node.id().equals(dead) && node.isIdle())
                .findFirst();
    }

    private static Optional<TrackedOperation> unfinishedOperationOf(RunningNode node) {
        return node.operation().filter(operation -> !operation.isDone());
    }

    private TrackedOperation refuseAsDown(OperatorAction action, NodeId down) {
        var refusal = new Operation.Refused(Failures.ofRefusal(Refusal.down(down), down));
        return TrackedOperation.refused(action.kind(), action.node(), ring, refusal);
    }

    private TrackedOperation refuse(OperatorAction action, Cause cause, String reason) {
        return TrackedOperation.refused(action.kind(), action.node(), ring, new Operation.Refused(cause, reason));
    }
}
