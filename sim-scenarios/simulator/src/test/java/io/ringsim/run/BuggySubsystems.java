package io.ringsim.run;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.RequestListener;
import io.ringsim.coordinator.StorageMessage;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.Channel;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.node.ExposedState;
import io.ringsim.node.Subsystems;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.RangeStreamer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Node subsystems that are wrapped to introduce one {@link Bug}. */
final class BuggySubsystems implements Subsystems {
    /** The state that a bug keeps for one node. */
    static final class BugState {
        private final NodeId node;
        private final Map<String, Integer> counts = new TreeMap<>();
        private final Set<NodeId> down = new TreeSet<>();
        private final Map<NodeId, Status> statuses = new TreeMap<>();

        private BugState(NodeId node) {
            this.node = node;
        }

        private void observe(Membership.Event event) {
            if (event instanceof Membership.PeersDown peers) {
                down.addAll(peers.peers());
            } else if (event instanceof Membership.PeersUp peers) {
                peers.peers().forEach(down::remove);
            } else if (event instanceof Membership.EndpointsChanged changed) {
                changed.endpoints().forEach(endpoint -> statuses.put(endpoint.node(), endpoint.status()));
            }
        }

        /** A node gets no state of an initial member until that state changes. */
        boolean marksAnyPeerDown() {
            return down.stream().anyMatch(peer -> statuses.getOrDefault(peer, Status.NORMAL) == Status.NORMAL);
        }

        boolean knowsAnyJoiningPeer() {
            return statuses.containsValue(Status.BOOT);
        }

        boolean is(NodeId other) {
            return node.equals(other);
        }

        int count(String what) {
            return counts.merge(what, 1, Integer::sum);
        }

        boolean has(String what) {
            return counts.containsKey(what);
        }
    }

    private final Bug bug;
    private final Subsystems well;
    private final Map<NodeId, BugState> memories = new TreeMap<>();
    private final Map<String, Inbox<? extends WireMessage>> inboxes = new TreeMap<>();

    BuggySubsystems(Bug bug, Subsystems well) {
        this.bug = bug;
        this.well = well;
    }

    private BugState memory(NodeId node) {
        return memories.computeIfAbsent(node, BugState::new);
    }

    @Override
    public boolean resumesJoinAfterRestart() {
        return well.resumesJoinAfterRestart();
    }

    @Override
    public void expose(NodeId self, ExposedState state) {
        well.expose(self, state);
    }

    @Override
    public void onMetadata(NodeId node, MetadataStep step, SavedMetadata state) {
        well.onMetadata(node, step, state);
    }

    private static <M> ActorRef<M> between(
            ActorContext<?> context, Class<M> type, ActorRef<M> next, BiConsumer<M, Consumer<M>> bug) {
        return context.spawnAnonymous(relay(type, next::tell, bug));
    }

    private static <M> Behavior<M> relay(Class<M> type, Consumer<M> next, BiConsumer<M, Consumer<M>> bug) {
        return Behaviors.receive(type)
                .onAnyMessage(message -> {
                    bug.accept(message, next);
                    return Behaviors.same();
                })
                .build();
    }

    @Override
    public ActorRef<LocalStore.Command> spawnStore(ActorContext<?> node, NodeId self) {
        return between(
                node,
                LocalStore.Command.class,
                well.spawnStore(node, self),
                (command, next) -> bug.store(memory(self), command, next));
    }

    @Override
    public ActorRef<Membership.Command> spawnMembership(ActorContext<?> node, Self self) {
        var membership = well.spawnMembership(node, self);
        return node.spawnAnonymous(Behaviors.setup(context -> relay(
                Membership.Command.class,
                membership::tell,
                (command, next) ->
                        bug.membership(memory(self.node()), intercept(context, self.node(), command), next))));
    }

    private Membership.Command intercept(ActorContext<?> context, NodeId node, Membership.Command command) {
        if (!(command instanceof Membership.Start start)) {
            return command;
        }
        ActorRef<Membership.Event> listener =
                context.spawnAnonymous(relay(Membership.Event.class, start.listener()::tell, (event, next) -> {
                    memory(node).observe(event);
                    bug.event(memory(node), event, next);
                }));
        return new Membership.Start(listener, start.isNewcomer(), start.savedMembers());
    }

    @Override
    public ActorRef<RangeStreamer.Command> spawnStreamer(
            ActorContext<?> node,
            Self self,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super RangeStreamer.Event> watcher) {
        return between(
                node, RangeStreamer.Command.class, well.spawnStreamer(node, self, store, watcher), bug::streamer);
    }

    @Override
    public Network network() {
        var network = well.network();
        return new Network() {
            @Override
            public <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox) {
                inboxes.put(node + " " + channel.name(), inbox);
                network.attach(node, channel, inbox);
            }

            @Override
            public void detach(NodeId node) {
                network.detach(node);
            }

            @Override
            public <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message) {
                var bare = StorageMessage.unstamped(message);
                if (!bug.isLost(memory(from), bare, answer -> answer(from, to, channel, answer))) {
                    network.send(
                            from,
                            to,
                            channel,
                            bug == Bug.SENDS_NO_EPOCH ? channel.type().cast(bare) : message);
                }
            }
        };
    }

    @SuppressWarnings("unchecked")
    private <M extends WireMessage> void answer(NodeId asker, NodeId asked, Channel<M> channel, WireMessage answer) {
        var inbox = (Inbox<M>) inboxes.get(asker + " " + channel.name());
        if (inbox != null) {
            inbox.onMessage(asked, channel.type().cast(answer));
        }
    }

    @Override
    public RequestListener requestListener() {
        return well.requestListener();
    }
}
