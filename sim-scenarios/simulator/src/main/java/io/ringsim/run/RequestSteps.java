package io.ringsim.run;

import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.JoinRequest;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Refused;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.TokenChoice;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.yaml.InlineYaml;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Translates a request of a Java test into the action of a scenario file, so that the lock file repeats the request.
 *
 * @param receiver the node that the test has chosen to run the request, if any
 */
record RequestSteps(ScriptedRun run, Request request, Optional<NodeId> receiver) {
    private RunningRing ring() {
        return run.parts().ring;
    }

    /**
     * Returns why the request is invalid for the nodes that it names, or empty if it is valid. A scenario file with
     * such a request would be rejected, so the request cannot become a step.
     */
    Optional<Refused> refusal() {
        var node = request.node();
        if (!request.isRunByAnotherNode() && !receiver.orElse(node).equals(node)) {
            return refuse(Cause.INVALID_REQUEST, "the request is for " + node + ", not for " + receiver.orElseThrow());
        }

        boolean joins = request instanceof JoinRequest;
        var requiredNodes = joins ? request.deadNode().stream().toList() : List.of(node, receiver.orElse(node));
        for (var name : requiredNodes) {
            if (ring().find(name).isEmpty()) {
                return refuse(
                        Cause.NOT_A_MEMBER, name + " is not a node of the ring; check the name, or bootstrap it first");
            }
        }
        if (request instanceof Replace replace && !hasCrashed(replace.replaced())) {
            return refuse(
                    Cause.NODE_ALIVE, replace.replaced() + " has not crashed, and only a dead node can be replaced");
        }

        boolean isInitialMember = ring().design().ring().isMember(node);
        if (joins
                && isInitialMember
                && !replacesItself()
                && !rejoins()
                && ring().node(node).unfinishedJoin().isEmpty()) {
            return refuse(Cause.ALREADY_A_MEMBER, node + " has already joined the ring; use another name");
        }
        return tokenConflict();
    }

    private Optional<Refused> tokenConflict() {
        List<Token> tokens = request instanceof JoinRequest join ? join.tokens() : List.of();
        for (var other : ring().nodes()) {
            if (!other.id().equals(request.node()) && !Collections.disjoint(other.tokens(), tokens)) {
                return refuse(Cause.TOKEN_TAKEN, other + " has or had a token of the request; choose unused tokens");
            }
        }
        return Optional.empty();
    }

    private boolean hasCrashed(NodeId node) {
        return Fault.anyStepCrashes(run.scenario().timeline(), node)
                && !ring().node(node).isUp();
    }

    private static Optional<Refused> refuse(Cause cause, String reason) {
        return Optional.of(new Refused(cause, reason));
    }

    private boolean rejoins() {
        return request.deadNode().isEmpty()
                && ring().find(request.node()).filter(RunningNode::mayRejoin).isPresent();
    }

    private boolean replacesItself() {
        return request instanceof Replace replace && replace.replaced().equals(replace.node());
    }

    /**
     * Returns the action for a request that has no {@link #refusal}.
     *
     * @throws IllegalArgumentException if an option is invalid, or a scenario file cannot express it
     */
    OperatorAction toAction() {
        var existing = ring().find(request.node());
        if (request instanceof JoinRequest && existing.isPresent() && !replacesItself() && !rejoins()) {
            return resume(existing.get());
        }
        var action = translate();
        var keys = new InlineYaml()
                .text("do", action.name())
                .text("node", action.node().value());
        action.write(keys, run.scenario().ring());
        require(
                run.parts().parseActions(String.join(", ", keys.entries())).equals(List.of(action)),
                "a scenario has only the options " + keys + " of " + request + "; omit the others");
        return action;
    }

    /**
     * Returns the action that resumes the join of a node that has already started. A scenario has only one join step
     * for each node, so a further request must have the same options as the first.
     */
    private OperatorAction resume(RunningNode node) {
        var resumption = node.resumeRequest();
        boolean repeatsBootstrapWithoutTokens = request instanceof Bootstrap bootstrap
                && bootstrap.tokens().isEmpty()
                && bootstrap.location().equals(node.location())
                && resumption instanceof Bootstrap;
        require(
                repeatsBootstrapWithoutTokens || request.equals(resumption),
                node + " has already been started to join, with other options; resume that join, or use another name");
        return new OperatorAction.Resume(node.id(), Optional.empty());
    }

    private OperatorAction translate() {
        return switch (request) {
            case Replace replace -> {
                requireLocationOfAddedNode(replace.location());
                yield new OperatorAction.Replace(
                        replace.node(), replace.replaced(), replace.location(), replace.force());
            }
            case JoinRequest join -> translateJoin(join);
            // Every other request has a form, which defines its step.
            default -> new OperatorAction.Requested(request, receiver.filter(_ -> request.isRunByAnotherNode()));
        };
    }

    private OperatorAction translateJoin(JoinRequest join) {
        requireLocationOfAddedNode(join.location());
        var tokens = tokensOf(join);
        boolean streams = join instanceof Bootstrap;
        require(streams || !tokens.isEmpty(), join.node() + " has no tokens; give the tokens, or their number");
        var bootstrap =
                new OperatorAction.Bootstrap(join.node(), join.location(), Math.max(1, tokens.size()), tokens, streams);
        return rejoins() ? new OperatorAction.Rejoin(bootstrap) : bootstrap;
    }

    /**
     * Returns the tokens for the step of a join. A step can only use the allocator of its scenario, so if the request
     * chooses its own allocation, the tokens are allocated here and listed in the step.
     */
    private List<Token> tokensOf(JoinRequest join) {
        if (!join.tokens().isEmpty()) {
            return join.tokens();
        }
        return join.allocation()
                .map(choice -> allocate(choice, join.location()))
                .orElseGet(() -> run.defaultTokens(join.node(), join.location()));
    }

    private List<Token> allocate(TokenChoice choice, Location location) {
        var allocator = choice.keyspace()
                .map(name -> CassandraTokenAllocator.forKeyspace(name, ring().keyspaces()))
                .orElseGet(() -> CassandraTokenAllocator.forLocalReplicationFactor(choice.replicationFactor()));
        boolean isLenient = run.scenario().profile().has(Improvement.DISTINCT_TOKENS);
        return run.allocate(isLenient ? allocator.lenient() : allocator, request.node(), location, choice.count());
    }

    private void requireLocationOfAddedNode(Location requested) {
        var added = run.addedNodes().get(request.node());
        if (added != null && added.isRackFixed()) {
            require(
                    added.location().equals(requested),
                    added.id() + " is located in " + added.location() + ", not in " + requested);
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
