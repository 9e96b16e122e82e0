package io.ringsim.spi;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership.Command;
import io.ringsim.spi.Membership.DiscoveryCompleted;
import io.ringsim.spi.Membership.EndpointRemoved;
import io.ringsim.spi.Membership.EndpointsChanged;
import io.ringsim.spi.Membership.Event;
import io.ringsim.spi.Membership.PeersDown;
import io.ringsim.spi.Membership.PeersUp;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An ideal membership implementation for tests. Announcements reach all nodes immediately, and the test decides which
 * nodes are down. One instance represents the cluster; {@link #of} creates the actor of one node.
 */
public final class FakeMembership {
    private final SortedMap<NodeId, Endpoint> endpoints = new TreeMap<>();
    private final SortedMap<NodeId, ActorRef<? super Event>> listeners = new TreeMap<>();
    private final SortedSet<NodeId> down = new TreeSet<>();
    private final SortedSet<NodeId> cutOff = new TreeSet<>();

    /** Creates the membership actor for one start of a node. */
    public Behavior<Command> of(NodeId node, Location location, int generation, String schema) {
        var self = new Endpoint(node, location, generation, 0, Status.BOOT, List.of(), List.of(), schema, 0);
        return Behaviors.setup(context -> new Member(context, this, self));
    }

    /** Adds a node that has no actor to every view, and marks it up. */
    public synchronized void know(Endpoint endpoint) {
        publish(endpoint);
    }

    /** Marks the node down on all other nodes. */
    public synchronized void down(NodeId node) {
        if (endpoints.containsKey(node) && down.add(node)) {
            tellOthers(node, new PeersDown(List.of(node)));
        }
    }

    /** Marks the node up on all other nodes. */
    public synchronized void up(NodeId node) {
        if (down.remove(node)) {
            tellOthers(node, new PeersUp(List.of(node)));
        }
    }

    /** Evicts the node from all views, as if it had timed out. */
    public synchronized void forget(NodeId node) {
        if (endpoints.remove(node) != null) {
            down.remove(node);
            tellOthers(node, new EndpointRemoved(node));
        }
    }

    /** Isolates the node from its next start on. Its listener then receives only its own announcements. */
    public synchronized void cutOff(NodeId node) {
        cutOff.add(node);
    }

    /** Returns the last state that the node announced. */
    public synchronized Optional<Endpoint> endpoint(NodeId node) {
        return Optional.ofNullable(endpoints.get(node));
    }

    private synchronized void join(NodeId node, ActorRef<? super Event> listener) {
        if (cutOff.contains(node)) {
            return;
        }
        listeners.put(node, listener);
        if (!endpoints.isEmpty()) {
            listener.tell(new EndpointsChanged(List.copyOf(endpoints.values())));
        }
        var up = endpoints.keySet().stream()
                .filter(peer -> !peer.equals(node) && !down.contains(peer))
                .toList();
        if (!up.isEmpty()) {
            listener.tell(new PeersUp(up));
        }
        listener.tell(DiscoveryCompleted.INSTANCE);
    }

    private synchronized void publish(Endpoint endpoint) {
        var node = endpoint.node();
        if (cutOff.contains(node)) {
            return;
        }
        if (isSpokenFor(endpoint)) {
            return;
        }
        boolean isNew = endpoints.put(node, endpoint) == null;
        tellOthers(node, new EndpointsChanged(List.of(endpoint)));
        if (!endpoint.status().canBeMarkedUp()) {
            down(node);
            return;
        }
        if (isNew) {
            tellOthers(node, new PeersUp(List.of(node)));
        }
        up(node);
    }

    private synchronized void speakFor(Membership.AnnounceRemoval removal, NodeId by) {
        removal.applyTo(endpoint(removal.dead()), by).ifPresent(dead -> {
            endpoints.put(dead.node(), dead);
            listeners.values().forEach(listener -> listener.tell(new EndpointsChanged(List.of(dead))));
            down(dead.node());
        });
    }

    /** Returns whether another node has announced a newer state for this endpoint. */
    private synchronized boolean isSpokenFor(Endpoint endpoint) {
        return endpoint(endpoint.node())
                .filter(known -> known.status().isRemoval() && known.isNewerThan(endpoint))
                .isPresent();
    }

    private synchronized void leave(NodeId node) {
        listeners.remove(node);
        down(node);
    }

    private void tellOthers(NodeId node, Event event) {
        listeners.forEach((peer, listener) -> {
            if (!peer.equals(node)) {
                listener.tell(event);
            }
        });
    }

    private static final class Member extends AbstractBehavior<Command> {
        private final FakeMembership world;
        private Endpoint self;
        private Optional<ActorRef<? super Event>> listener = Optional.empty();

        Member(ActorContext<Command> context, FakeMembership world, Endpoint self) {
            super(context);
            this.world = world;
            this.self = self;
        }

        @Override
        public Receive<Command> createReceive() {
            return newReceiveBuilder()
                    .onMessage(Membership.Start.class, this::onStart)
                    .onMessage(Membership.Announce.class, this::onAnnounce)
                    .onMessage(Membership.AnnounceRemoval.class, removal -> {
                        world.speakFor(removal, self.node());
                        return this;
                    })
                    .onMessage(Membership.AnnounceLoad.class, this::onReport)
                    .onMessage(Membership.AnnounceSchema.class, this::onKnow)
                    .onMessage(Membership.Evict.class, this::onForget)
                    .onMessageEquals(Membership.Stop.INSTANCE, Behaviors::stopped)
                    .onSignal(PostStop.class, signal -> onPostStop())
                    .build();
        }

        private Behavior<Command> onStart(Membership.Start start) {
            listener = Optional.of(start.listener());
            world.join(self.node(), start.listener());
            return this;
        }

        private Behavior<Command> onAnnounce(Membership.Announce announce) {
            self = announce.applyTo(self, self.version() + 1);
            say();
            return this;
        }

        private Behavior<Command> onReport(Membership.AnnounceLoad report) {
            self = self.withLoad(self.version() + 1, report.load());
            if (!self.tokens().isEmpty()) {
                say();
            }
            return this;
        }

        private Behavior<Command> onKnow(Membership.AnnounceSchema known) {
            self = self.withSchema(self.version() + 1, known.schema());
            if (!self.tokens().isEmpty()) {
                say();
            }
            return this;
        }

        private Behavior<Command> onForget(Membership.Evict lost) {
            if (!lost.node().equals(self.node())) {
                world.forget(lost.node());
            }
            return this;
        }

        private Behavior<Command> onPostStop() {
            world.leave(self.node());
            return this;
        }

        private void say() {
            if (world.isSpokenFor(self)) {
                return;
            }
            listener.ifPresent(own -> own.tell(new EndpointsChanged(List.of(self))));
            world.publish(self);
        }
    }

    /** Withholds a node's state from the nodes that start later, without telling the running ones. */
    public synchronized void hide(NodeId node) {
        endpoints.remove(node);
    }
}
