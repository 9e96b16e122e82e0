package io.ringsim.host;

import io.ringsim.node.Mode;
import io.ringsim.ring.NodeId;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A snapshot of one node of a host. Immutable.
 *
 * @param node the name of the node
 * @param running whether the node's actor is running
 * @param mode the node's mode; STARTING until the node reports another
 * @param generation the generation of this start; 0 until the store is open
 * @param activity the current step of the node's operation; empty if there is no operation
 * @param problem why the node is not running, why its last attempt to join failed, or what is wrong with its disk or
 *     tables
 * @param closed why clients cannot reach the node's CQL server; empty if they can, or if it has none
 * @param awaitsVote true from its start until the node is a voter of the metadata log, or is not needed as one
 */
public record HostedNode(
        NodeId node,
        boolean running,
        Mode mode,
        int generation,
        String activity,
        Optional<String> problem,
        Optional<String> closed,
        boolean awaitsVote) {
    static HostedNode of(NodeId node) {
        return new HostedNode(
                node,
                /* running= */ false,
                Mode.STARTING,
                /* generation= */ 0,
                /* activity= */ "",
                Optional.empty(),
                Optional.empty(),
                /* awaitsVote= */ false);
    }

    HostedNode withRunning(boolean isRunning) {
        return new HostedNode(node, isRunning, mode, generation, activity, problem, closed, awaitsVote);
    }

    HostedNode withMode(Mode newMode) {
        return new HostedNode(node, running, newMode, generation, activity, problem, closed, awaitsVote);
    }

    HostedNode withGeneration(int newGeneration) {
        return new HostedNode(node, running, mode, newGeneration, activity, problem, closed, awaitsVote);
    }

    HostedNode withActivity(String step) {
        return new HostedNode(node, running, mode, generation, step, problem, closed, awaitsVote);
    }

    HostedNode withProblem(Optional<String> newProblem) {
        return new HostedNode(node, running, mode, generation, activity, newProblem, closed, awaitsVote);
    }

    HostedNode withClosed(Optional<String> reason) {
        return new HostedNode(node, running, mode, generation, activity, problem, reason, awaitsVote);
    }

    HostedNode withAwaitsVote(boolean isAwaiting) {
        return new HostedNode(node, running, mode, generation, activity, problem, closed, isAwaiting);
    }

    /** {@return the node's name and its problem, or empty if it has no problem} */
    @API(status = API.Status.INTERNAL)
    public Optional<String> problemDescription() {
        return problem.map(reason -> node + ": " + reason);
    }

    /** Returns whether the node is running, and has neither left nor been drained. */
    boolean takesPart() {
        return running && !mode.hasLeft();
    }

    /** Returns whether the node has not become a member since it started. */
    boolean isOutsideRing() {
        return mode == Mode.STARTING || mode == Mode.JOINING;
    }

    /** Returns a copy with an additional problem. An empty string adds nothing. */
    HostedNode plusProblem(String text) {
        return text.isEmpty()
                ? this
                : withProblem(Optional.of(problem.map(earlier -> earlier + "; ").orElse("") + text));
    }

    /** {@return why clients cannot reach the node, or empty if they can or if the node is not meant to serve them} */
    @API(status = API.Status.INTERNAL)
    public Optional<String> cqlProblem() {
        return closed.filter(reason -> running && mode != Mode.DRAINING && !mode.hasLeft());
    }

    /** {@return whether the node is running, and either serves requests or has left the ring} */
    public boolean isSettled() {
        return running && (mode == Mode.NORMAL || mode == Mode.MOVING || mode.hasLeft());
    }
}
