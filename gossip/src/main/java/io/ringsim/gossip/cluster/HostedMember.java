package io.ringsim.gossip.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.gossip.ListenerState;
import io.ringsim.gossip.MembershipTable;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The membership actor of one node on a host. It forwards the node's announcements to the {@link HostRegistry}, and
 * turns the registry's snapshots into events for the node's listener.
 */
final class HostedMember extends AbstractBehavior<HostedMember.Message>
        implements Membership.CommandHandler<Behavior<HostedMember.Message>> {
    sealed interface Message
            permits LocalCommand, MembershipSnapshot, Reannounce, RaiseGeneration, DiscoveryCompleted, Signal {}

    /** A command from the local node. */
    record LocalCommand(Membership.Command command) implements Message {}

    /** Another host has evicted this node at the given version. The node must announce a higher version to return. */
    record Reannounce(int version) implements Message {}

    /** The cluster remembers an earlier process of this node, which only the given generation supersedes. */
    record RaiseGeneration(int generation) implements Message {}

    /** The host has completed its initial read of the cluster's state. */
    enum DiscoveryCompleted implements Message {
        INSTANCE
    }

    private enum Signal implements Message {
        REGISTRY_GONE
    }

    private final ActorRef<HostRegistry.Command> registry;
    private final NodeIndex index;
    /** This node's index in {@link #index}. */
    private final int number;

    /** The node's membership listener; null until the Start command arrives. */
    private @Nullable ListenerState listener;

    private Endpoint self;
    private boolean hasAnnounced;

    static Behavior<Message> create(
            ActorRef<HostRegistry.Command> registry,
            NodeIndex index,
            NodeId node,
            Location location,
            int generation,
            String schema) {
        var self = new Endpoint(
                node, location, generation, /* version= */ 0, Status.BOOT, List.of(), List.of(), schema, /* load= */ 0);
        return Behaviors.setup(context -> new HostedMember(context, registry, index, self));
    }

    private HostedMember(
            ActorContext<Message> context, ActorRef<HostRegistry.Command> registry, NodeIndex index, Endpoint self) {
        super(context);
        this.registry = registry;
        this.index = index;
        this.number = index.getOrAssignNumber(self.node());
        this.self = self;
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder()
                .onMessage(LocalCommand.class, local -> local.command().accept(this))
                .onMessage(MembershipSnapshot.class, this::onSnapshot)
                .onMessage(Reannounce.class, this::onReannounce)
                .onMessage(RaiseGeneration.class, this::onRaiseGeneration)
                .onMessageEquals(DiscoveryCompleted.INSTANCE, this::onDiscoveryCompleted)
                .onMessageEquals(Signal.REGISTRY_GONE, Behaviors::stopped)
                .build();
    }

    @Override
    public Behavior<Message> onAnnounceRemoval(Membership.AnnounceRemoval removal) {
        registry.tell(new HostRegistry.AnnounceRemoval(removal, self.node()));
        return this;
    }

    @Override
    public Behavior<Message> onGetHeartbeat(Membership.GetHeartbeat request) {
        request.replyTo().tell(Membership.Heartbeat.UNKNOWN);
        return this;
    }

    @Override
    public Behavior<Message> onEvict(Membership.Evict eviction) {
        registry.tell(new HostRegistry.Evict(eviction.node()));
        return this;
    }

    @Override
    public Behavior<Message> onStop() {
        return Behaviors.stopped();
    }

    @Override
    public Behavior<Message> onStart(Membership.Start start) {
        listener = new ListenerState(start.listener(), index::node);
        getContext().watchWith(registry, Signal.REGISTRY_GONE);
        registry.tell(new HostRegistry.Register(
                self.node(),
                self.generation(),
                start.isNewcomer(),
                start.savedPeers(self),
                getContext().getSelf()));
        if (hasAnnounced) {
            updateEndpoint(self);
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounce(Membership.Announce announce) {
        boolean isChange = !hasAnnounced || announce.differsFrom(self);
        hasAnnounced = true;
        if (isChange) {
            updateEndpoint(announce.applyTo(self, self.version() + 1));
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceLoad(Membership.AnnounceLoad report) {
        if (report.load() != self.load()) {
            updateEndpoint(self.withLoad(self.version() + 1, report.load()));
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceSchema(Membership.AnnounceSchema announcement) {
        if (!announcement.schema().equals(self.schema())) {
            updateEndpoint(self.withSchema(self.version() + 1, announcement.schema()));
        }
        return this;
    }

    private Behavior<Message> onRaiseGeneration(RaiseGeneration raise) {
        if (listener != null && !self.status().isRemoval()) {
            listener.publishGeneration(raise.generation());
            updateEndpoint(self.withGeneration(raise.generation()));
        }
        return this;
    }

    private Behavior<Message> onReannounce(Reannounce eviction) {
        if (hasAnnounced && eviction.version() >= self.version()) {
            updateEndpoint(self.withLoad(eviction.version() + 1, self.load()));
        }
        return this;
    }

    /**
     * Updates the local endpoint, unless a peer has removed this node. Once the node has started and announced itself,
     * the change is also sent to the listener and to the registry.
     */
    private void updateEndpoint(Endpoint endpoint) {
        if (self.status().isRemoval()) {
            return;
        }
        self = endpoint;
        if (hasAnnounced && listener != null) {
            listener.publishLocal(number, endpoint);
            registry.tell(new HostRegistry.Announce(endpoint, getContext().getSelf()));
        }
    }

    private Behavior<Message> onDiscoveryCompleted() {
        if (listener != null) {
            listener.publishDiscoveryComplete();
        }
        return this;
    }

    /**
     * Sends a snapshot's changes to the listener. The snapshot's state of this node itself is sent in only two cases:
     * a peer has removed this node, or the state belongs to an earlier generation and this node has not announced
     * itself yet.
     */
    private Behavior<Message> onSnapshot(MembershipSnapshot snapshot) {
        if (listener != null) {
            maybeApplyOwnRemoval(snapshot.table());
            snapshot.changed().stream()
                    .filter(node -> node != number || hasEarlierGeneration(snapshot))
                    .forEach(listener::markChanged);
            listener.publishChanges(snapshot.table());
            var peers = (BitSet) snapshot.members().clone();
            peers.clear(number);
            listener.publishReachability(peers, snapshot.down());
            snapshot.evicted().stream().filter(node -> node != number).forEach(listener::publishRemoved);
        }
        return this;
    }

    /** Adopts the state that a peer wrote to remove this node, if there is one. */
    private void maybeApplyOwnRemoval(MembershipTable table) {
        var knownState = table.state(number);
        if (knownState == null || listener == null) {
            return;
        }
        if (knownState.endpoint().status().isRemoval() && knownState.endpoint().isNewerThan(self)) {
            self = knownState.endpoint();
            listener.publishLocal(number, self);
        }
    }

    private boolean hasEarlierGeneration(MembershipSnapshot snapshot) {
        var selfState = snapshot.table().state(number);
        return !hasAnnounced && selfState != null && selfState.generation() < self.generation();
    }
}
