package io.ringsim.server;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import io.ringsim.host.HostedNode;
import io.ringsim.host.LiveRing;
import io.ringsim.host.RingHost;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Snapshots;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Wraps the ask pattern for threads outside the actor system that query or operate a {@link RingHost}. Methods that do
 * not return a future block, and throw {@link java.util.concurrent.CompletionException} on a timeout.
 */
record RingHostFacade(ActorSystem<RingHost.Command> host) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Effectively unlimited, because an operation can take arbitrarily long. */
    private static final Duration OPERATION_TIMEOUT = Duration.ofDays(30);

    RingHost.State state() {
        return ask(host, RingHost.GetState::new, TIMEOUT).join();
    }

    LiveRing ring(Partitioner partitioner) {
        var state = state();
        return new LiveRing(partitioner, state, LiveRing.source(state).flatMap(this::state));
    }

    /** Returns the state of a local node, including its view of the ring, or empty if the node is not running. */
    Optional<Node.State> state(NodeId node) {
        return ask(host, (ActorRef<RingHost.Found> replyTo) -> new RingHost.FindNode(node, replyTo), TIMEOUT)
                .join()
                .node()
                .map(actor -> ask(actor, Node.GetState::new, TIMEOUT).join());
    }

    CompletableFuture<Operation.Outcome> operate(Request request) {
        return ask(
                host,
                (ActorRef<Operation.Outcome> replyTo) -> new RingHost.Operate(request, replyTo),
                OPERATION_TIMEOUT);
    }

    /**
     * Cancels the joins of nodes, the last node first, so that none of them gets its turn in between. Stops at the first
     * outcome that is not {@code Completed}.
     */
    CompletableFuture<Operation.Outcome> cancelJoins(List<NodeId> nodes) {
        if (nodes.isEmpty()) {
            return CompletableFuture.completedFuture(new Operation.Refused("no node of this host is joining"));
        }
        var last = nodes.get(nodes.size() - 1);
        return ask(
                        host,
                        (ActorRef<Operation.Outcome> replyTo) -> new RingHost.CancelJoin(last, replyTo),
                        OPERATION_TIMEOUT)
                .thenCompose(outcome -> outcome instanceof Operation.Completed && nodes.size() > 1
                        ? cancelJoins(nodes.subList(0, nodes.size() - 1))
                        : CompletableFuture.completedFuture(outcome));
    }

    /** Returns the running nodes that are not members yet, in the order in which they join. */
    List<NodeId> joiningNodes() {
        return state().nodes().stream()
                .filter(node -> node.running() && (node.mode() == Mode.STARTING || node.mode() == Mode.JOINING))
                .map(HostedNode::node)
                .toList();
    }

    CompletableFuture<Operation.Outcome> resumeJoin(NodeId node) {
        return ask(
                host,
                (ActorRef<Operation.Outcome> replyTo) -> new RingHost.ResumeJoin(node, replyTo),
                OPERATION_TIMEOUT);
    }

    CompletableFuture<Operation.Outcome> init() {
        return ask(host, RingHost.Init::new, OPERATION_TIMEOUT);
    }

    CompletableFuture<Operation.Outcome> forceRemoval() {
        return ask(host, RingHost.ForceRemoval::new, TIMEOUT);
    }

    CompletableFuture<Operation.Outcome> leave(boolean force) {
        return ask(
                host, (ActorRef<Operation.Outcome> replyTo) -> new RingHost.Leave(force, replyTo), OPERATION_TIMEOUT);
    }

    Maintenance.Result maintain(NodeId node, RingHost.MaintenanceTask chore) {
        return ask(
                        host,
                        (ActorRef<Maintenance.Result> replyTo) -> new RingHost.Maintain(node, chore, replyTo),
                        OPERATION_TIMEOUT)
                .join();
    }

    Snapshots.SearchOutcome snapshots(NodeId node) {
        return ask(
                        host,
                        (ActorRef<Snapshots.SearchOutcome> replyTo) -> new RingHost.ListSnapshots(node, replyTo),
                        OPERATION_TIMEOUT)
                .join();
    }

    /** Runs operations one after the other, until one does not complete. Its reason then names its node. */
    CompletableFuture<Operation.Outcome> operateAll(List<Request> requests) {
        var first = requests.get(0);
        return operate(first).thenCompose(outcome -> {
            if (outcome instanceof Operation.Completed) {
                return requests.size() > 1
                        ? operateAll(requests.subList(1, requests.size()))
                        : CompletableFuture.completedFuture(outcome);
            }
            var reason = first.node() + ": " + outcome.reason();
            return CompletableFuture.completedFuture(
                    outcome instanceof Operation.Refused
                            ? new Operation.Refused(reason)
                            : new Operation.Failed(reason, outcome.sessions()));
        });
    }

    /** Starts a graceful shutdown of the host, after which the process exits with code 0. Does not block. */
    void stop() {
        HostProcess.stop(host);
    }

    RingHost.Drained drain() {
        return ask(host, RingHost.Drain::new, OPERATION_TIMEOUT).join();
    }

    private <C, A> CompletableFuture<A> ask(
            ActorRef<C> target, Function<ActorRef<A>, C> messageFactory, Duration timeout) {
        try {
            return AskPattern.ask(target, messageFactory, timeout, host.scheduler())
                    .toCompletableFuture();
        } catch (IllegalStateException terminated) { // the scheduler has shut down
            return CompletableFuture.failedFuture(terminated);
        }
    }
}
