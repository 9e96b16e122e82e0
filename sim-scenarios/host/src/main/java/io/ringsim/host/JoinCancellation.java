package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.StreamStore;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Cancels the join of one node.
 *
 * <ol>
 *   <li>Restart the node. That ends its operation, its streams and its retries in any step, and the state on its disk
 *       then decides whether it has become a member. The host does not let the restarted node join.
 *   <li>Withdraw the node's pending ranges, and wait for the peers to stop sending writes.
 *   <li>Delete the node's data. It misses deletions from now on, so its rows could come back with a later join.
 * </ol>
 *
 * <p>A node of a host never resumes a join across a restart. Its peers may have dropped its pending ranges in the
 * meantime, so the ranges that it had fetched could lack acknowledged writes.
 */
final class JoinCancellation {
    /**
     * The longest wait for the peers to learn that the join was withdrawn. It can be shorter than Cassandra's ring
     * delay, because the withdrawal is replicated at once instead of being gossiped.
     */
    private static final Duration PROPAGATION_DELAY_MAX = Duration.ofSeconds(4);

    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(30);

    /**
     * The node and the parts of its host.
     *
     * @param ended receives exactly one outcome, on the thread of this actor
     */
    record Setup(
            NodeId node,
            ActorRef<RingHost.Command> host,
            ClusterLayer layer,
            HostWiring wiring,
            Duration ringDelay,
            Consumer<Operation.Outcome> ended) {}

    sealed interface Command {}

    private record HostReplied(Operation.Outcome outcome) implements Command {}

    private record NodeFound(RingHost.Found found) implements Command {}

    private record StateChanged(Node.State state) implements Command {}

    private record CleanedUp(Maintenance.Result result) implements Command {}

    private enum Signal implements Command {
        PROPAGATED,
        ABORT_TIMED_OUT,
        NODE_STOPPED
    }

    private final ActorContext<Command> context;
    private final Setup setup;
    private final NodeId node;

    private JoinCancellation(ActorContext<Command> context, Setup setup) {
        this.context = context;
        this.setup = setup;
        this.node = setup.node();
    }

    /** Returns the actor, which accepts only the replies to its own requests. */
    static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context -> new JoinCancellation(context, setup).stopping());
    }

    private Behavior<Command> stopping() {
        setup.host()
                .tell(new RingHost.StopNode(node, context.messageAdapter(Operation.Outcome.class, HostReplied::new)));
        return commonHandlers()
                .onMessage(HostReplied.class, stopped -> restarting()) // a failed flush loses nothing that is needed
                .build();
    }

    private Behavior<Command> restarting() {
        setup.host()
                .tell(new RingHost.StartNode(node, context.messageAdapter(Operation.Outcome.class, HostReplied::new)));
        return commonHandlers()
                .onMessage(
                        HostReplied.class, started -> finding(started.outcome().reason()))
                .build();
    }

    /** Looks up the actor of the restarted node. Fails with the given problem if the node is not running. */
    private Behavior<Command> finding(String problem) {
        setup.host().tell(new RingHost.FindNode(node, context.messageAdapter(RingHost.Found.class, NodeFound::new)));
        return commonHandlers()
                .onMessage(
                        NodeFound.class,
                        reply -> reply.found().node().map(this::inspecting).orElseGet(() -> fail(problem)))
                .build();
    }

    /** Watches the node's state until the node has either become a member or aborted its join. */
    private Behavior<Command> inspecting(ActorRef<Node.Command> actor) {
        context.watchWith(actor, Signal.NODE_STOPPED);
        actor.tell(new Node.Watch(context.messageAdapter(Node.State.class, StateChanged::new)));
        context.scheduleOnce(ABORT_TIMEOUT, context.getSelf(), Signal.ABORT_TIMED_OUT);
        return Behaviors.receive(Command.class)
                .onMessageEquals(Signal.NODE_STOPPED, () -> fail(node + " stopped"))
                .onMessage(StateChanged.class, changed -> onState(changed.state()))
                .onMessageEquals(
                        Signal.ABORT_TIMED_OUT,
                        () -> fail("no majority of the voters has aborted the join of " + node
                                + " yet; start or reconnect them, and cancel it again"))
                .build();
    }

    private Behavior<Command> onState(Node.State state) {
        var stage = state.record().stage();
        if (stage != NodeRecord.Stage.NEEDS_BOOTSTRAP && stage != NodeRecord.Stage.IN_PROGRESS) {
            return finish(new Operation.Refused(node + " has already joined the ring; decommission it instead"));
        }
        var placement = state.knowledge().placementOf(node);
        boolean isReplacingItself = placement.isPresent() && placement.get().status() == Status.HIBERNATE;
        if (isReplacingItself) {
            return finish(
                    new Operation.Refused(
                            node
                                    + " is replacing its lost directory, which cannot be undone; let it finish, or stop and remove it"));
        }
        if (placement.isPresent() && state.knowledge().view().joining().containsKey(node)) {
            // The metadata log still lists the join. Either its final entry was already committed, and the node becomes
            // a member, or the node aborts the join. A later state shows which.
            return Behaviors.same();
        }
        setup.layer().withdrawJoin(node);
        if (stage == NodeRecord.Stage.NEEDS_BOOTSTRAP) {
            return complete(); // the node has received no data
        }
        var delay = setup.ringDelay().compareTo(PROPAGATION_DELAY_MAX) < 0 ? setup.ringDelay() : PROPAGATION_DELAY_MAX;
        context.scheduleOnce(delay, context.getSelf(), Signal.PROPAGATED);
        return commonHandlers()
                .onMessageEquals(Signal.PROPAGATED, () -> deleting(state))
                .build();
    }

    /** Deletes the node's kept files, and all of its data, by running a cleanup that keeps no ranges. */
    private Behavior<Command> deleting(Node.State state) {
        var noRanges = state.knowledge().keyspaces().stream()
                .map(keyspace -> new KeyspaceRanges(keyspace.name(), List.of()))
                .toList();
        var replyTo = context.messageAdapter(Maintenance.Result.class, CleanedUp::new);
        setup.wiring().storeOf(node).ifPresent(store -> {
            store.tell(new StreamStore.Forget(_ -> true));
            store.tell(new Maintenance.Cleanup(noRanges, replyTo));
        });
        return commonHandlers()
                .onMessage(CleanedUp.class, reply -> onCleanedUp(reply.result()))
                .build();
    }

    private Behavior<Command> onCleanedUp(Maintenance.Result result) {
        return result instanceof Maintenance.Failed failure
                ? fail("the join is cancelled, but " + node + " cannot delete the data that it received: "
                        + failure.reason() + "; cancel it again")
                : complete();
    }

    private BehaviorBuilder<Command> commonHandlers() {
        return Behaviors.receive(Command.class)
                .onMessageEquals(Signal.NODE_STOPPED, () -> fail(node + " stopped"))
                .onMessage(StateChanged.class, late -> Behaviors.same())
                .onMessageEquals(Signal.ABORT_TIMED_OUT, Behaviors::same);
    }

    private Behavior<Command> complete() {
        context.getLog().info("the join of {} is cancelled", node);
        return finish(new Operation.Completed(List.of()));
    }

    private Behavior<Command> fail(String reason) {
        return finish(new Operation.Failed(reason, List.of()));
    }

    private Behavior<Command> finish(Operation.Outcome outcome) {
        setup.ended().accept(outcome);
        return Behaviors.stopped();
    }
}
