package io.ringsim.node;

import akka.actor.typed.ActorRef;
import io.ringsim.coordinator.Coordinator;
import io.ringsim.operation.Operation;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership;
import io.ringsim.spi.NodeRecord.Stage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes a node's {@link Mode}, from its start until it is out of service. Runs on the node's actor. */
final class NodeLifecycle {
    private final NodeWiring node;
    private final LocalNodeState state;
    private @Nullable ActorRef<LoadBroadcast.Command> loadBroadcast;
    private boolean isSurveyStarted;

    NodeLifecycle(NodeWiring node) {
        this.node = node;
        this.state = node.state;
    }

    /** Starts to discover the ring, unless the node was decommissioned or removed. */
    void start() {
        var record = state.record();
        if (record.stage() == Stage.DECOMMISSIONED || record.stage() == Stage.REMOVED) {
            logRemoval();
            become(record.stage() == Stage.REMOVED ? Mode.DRAINED : Mode.DECOMMISSIONED);
            return;
        }
        var listener = node.context.messageAdapter(Membership.Event.class, Node.WrappedMembershipEvent::new);
        node.membership.tell(new Membership.Start(listener, !record.isMember(), record.peers()));
        loadBroadcast =
                node.context.spawn(LoadBroadcast.create(node.settings, node.store, node.membership), "load-broadcast");
        node.startup.onLoadBroadcastStarted();
    }

    /**
     * Logs the end of discovery. A former member then announces NORMAL, to resume its place in the ring. In write survey
     * mode it stays STARTING ({@code StorageService#joinTokenRing}), but its peers still use it as a replica.
     */
    void onDiscoveryCompleted() {
        node.startup.onRingDiscovered(state.knowledge());
        if (state.record().isMember()) {
            isSurveyStarted = node.settings.operations().writeSurvey();
            node.membership.tell(
                    new Membership.Announce(Status.NORMAL, state.record().tokens(), List.of()));
        }
    }

    /** Returns whether the node is a member that has started in write survey mode, and waits for a request to join. */
    boolean isMemberInSurvey() {
        return isSurveyStarted && state.mode() == Mode.STARTING;
    }

    /** Follows the status that gossip reports for this node. */
    void onEndpointChanged(Endpoint endpoint) {
        var next = state.modeAfter(endpoint).orElse(null);
        if (next == Mode.DRAINED) {
            onRemovedByPeer();
        } else if (next != null && !(next == Mode.NORMAL && isMemberInSurvey())) {
            become(next);
        }
    }

    /** Leaves gossip if the operation has decommissioned or drained the node. */
    void onOperationEnded() {
        if (state.record().stage() == Stage.DECOMMISSIONED) {
            node.membership.tell(Membership.Stop.INSTANCE);
        } else if (state.isDraining()) {
            drain();
        }
    }

    /**
     * Takes this node out of service, after another node removed it as dead. In the Cassandra profiles that lasts only
     * until the next start, because {@code StorageService#handleStateRemoving} saves nothing.
     */
    void onRemovedByPeer() {
        drain();
        if (node.settings.operations().rules().has(Improvement.EVICTED_NODES_STAY_OUT)) {
            logRemoval();
            state.save(state.record().with(Stage.REMOVED));
        }
        if (state.knowledge().topology().isPresent()) {
            // The node's hints may be the only copies of the writes that it took while it was cut off.
            node.coordinator.tell(new Coordinator.RingChanged(state.ringSnapshot()));
        }
        node.operations.tell(new Operation.Cancel(node.self + " was removed from the ring by another node"));
    }

    /** Stops participating in the ring and serving requests. Keeps the saved ring state. */
    void drain() {
        become(Mode.DRAINED);
        state.setKnowledge(state.knowledge().withView(state.knowledge().view().without(node.self)));
        node.membership.tell(Membership.Stop.INSTANCE);
    }

    void become(Mode next) {
        if (next == state.mode()) {
            return;
        }
        node.startup.onModeChanged(next, state.record(), state.knowledge());
        state.become(next);
        if (next.hasLeft() && loadBroadcast != null) {
            node.context.stop(loadBroadcast);
        }
    }

    private void logRemoval() {
        var message = "{} is no longer a member of the ring, and cannot rejoin with its data. To join as a new node,"
                + " move its directory aside and restart it";
        node.context.getLog().warn(message, node.self);
    }
}
