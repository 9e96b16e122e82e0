package io.ringsim.gossip.cassandra;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.gossip.ListenerState;
import io.ringsim.network.Inbox;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The actor that runs Cassandra's gossip for one node. In each round it advances its heartbeat and sends its digests
 * (Syn) to a random live node, and possibly to an unreachable node and a seed. The peer replies with its newer states
 * and requests the ones it lacks (Ack), which this node then sends (Ack2). {@link PeerStates} processes the received
 * states.
 *
 * <p>A starting node first fetches the ring's state from a seed without joining gossip (the shadow round). It then
 * sends its own Syn, and peers request its state when they see it in the digests.
 */
final class Gossiper extends AbstractBehavior<Gossiper.Message>
        implements Membership.CommandHandler<Behavior<Gossiper.Message>> {
    sealed interface Message permits LocalCommand, Received, EchoReplied, Signal {}

    /** A command from the local node. */
    record LocalCommand(Membership.Command command) implements Message {}

    record Received(NodeId from, GossipMessage message) implements Message {}

    /** An Echo reply from a node. The code identifies the generation that was probed. */
    record EchoReplied(int node, int code) implements Message {}

    enum Signal implements Message {
        ROUND,
        /** The first round after {@linkplain QuietRounds skipped ones}. */
        RESTART,
        SHADOW,
        STOP
    }

    private final TimerScheduler<Message> timers;
    private final Gossip gossip;
    private final GossipSettings settings;
    private final NodeId node;
    private final Randomness random;
    private final List<NodeId> otherSeeds;
    private final WireFormat format;
    private final Generation incarnation;
    private final PeerStates peers;
    private final PeerVersions view;
    private final LocalState self;
    private final QuietRounds.Member member;
    private final boolean isPreloaded;
    private @Nullable ListenerState listener;
    private @Nullable ShadowRound shadow;
    private boolean hasSentSyn;
    private boolean isRemoved;

    static Behavior<Message> create(
            Gossip gossip, GossipSettings settings, NodeId node, Location location, int generation, String schema) {
        var self = new Endpoint(node, location, generation, 0, Status.BOOT, List.of(), List.of(), schema, 0);
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new Gossiper(context, timers, gossip, settings, self)));
    }

    private Gossiper(
            ActorContext<Message> context,
            TimerScheduler<Message> timers,
            Gossip gossip,
            GossipSettings settings,
            Endpoint self) {
        super(context);
        this.timers = timers;
        this.gossip = gossip;
        this.settings = settings;
        this.node = self.node();
        this.random = gossip.forkRandom(node + " " + self.generation());
        this.otherSeeds = settings.seedsExcept(node);
        this.format = settings.rules().wire();
        this.isPreloaded = gossip.preloadedRing(node, self.generation()).isPresent();
        gossip.quiet().onChange();
        var directory = gossip.directory();
        int number = directory.number(node);
        if (isPreloaded) {
            this.incarnation =
                    directory.latestGeneration(number, self.generation()).orElseThrow();
            this.self = LocalState.resumed(incarnation, self, settings);
        } else {
            this.incarnation = directory.begin(node, self.generation(), gossip.epochSeconds());
            this.self = new LocalState(incarnation, self, settings.rules(), settings.timeouts());
            this.self.addInitialStates();
        }
        this.view = new PeerVersions(number, settings.failureDetection(), directory.capacity());
        this.peers = new PeerStates(gossip, settings, node, view, this::echo);
        this.member = new QuietRounds.Member(incarnation, view, peers);
        gossip.quiet().add(node, member);
        gossip.addView(node, view);
        stateChanged();
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder()
                .onMessage(LocalCommand.class, this::onCommand)
                .onMessage(Received.class, this::onReceived)
                .onMessage(EchoReplied.class, this::onEchoReplied)
                .onMessageEquals(Signal.RESTART, this::onRestart)
                .onMessageEquals(Signal.ROUND, this::onRound)
                .onMessageEquals(Signal.SHADOW, this::onShadow)
                .onMessageEquals(Signal.STOP, this::onShutdownDelayElapsed)
                .onSignal(PostStop.class, stopped -> onPostStop())
                .build();
    }

    private Behavior<Message> onCommand(LocalCommand local) {
        gossip.quiet().onChange();
        return local.command().accept(this);
    }

    @Override
    public Behavior<Message> onEvict(Membership.Evict forgotten) {
        peers.evict(gossip.directory().number(forgotten.node()));
        return this;
    }

    @Override
    public Behavior<Message> onStart(Membership.Start start) {
        var directory = gossip.directory();
        listener = new ListenerState(start.listener(), directory::node);
        peers.setListener(listener);
        var actor = getContext().getSelf();
        gossip.network()
                .attach(
                        node,
                        GossipMessage.CHANNEL,
                        Inbox.ofDatagrams((from, message) -> actor.tell(new Received(from, message))));
        if (!isPreloaded) {
            peers.remember(start.savedMembers());
        }
        if (isPreloaded) {
            peers.preload(gossip.preloadedRing(node, incarnation.start).orElseThrow());
            startGossiping(Duration.ofNanos(random.nextLong(settings.interval().toNanos())));
        } else if (!otherSeeds.isEmpty() && settings.rules().shadowRound() != GossipSettings.ShadowRound.NEVER) {
            shadow = new ShadowRound(settings, node, start.isNewcomer(), gossip.nanos());
            return onShadow();
        } else {
            startGossiping(settings.interval());
        }
        return this;
    }

    /** Joins gossip: starts the rounds, and replies to Echo requests from now on. */
    private void startGossiping(Duration firstRound) {
        shadow = null;
        gossip.started(incarnation);
        discoveryComplete();
        timers.cancel(Signal.SHADOW);
        timers.startTimerWithFixedDelay(Signal.ROUND, Signal.ROUND, firstRound, settings.interval());
    }

    private Behavior<Message> onRestart() {
        timers.startTimerWithFixedDelay(Signal.ROUND, settings.interval());
        return onRound();
    }

    /** Sends the shadow round's empty Syn to the seeds, and schedules a retry. */
    private Behavior<Message> onShadow() {
        if (shadow == null) {
            return this;
        }
        if (shadow.hasTimedOut(gossip.nanos())) {
            if (shadow.mayStartAlone()) {
                startGossiping(settings.interval());
                return this;
            }
            Probe.SHADOW_ROUND_REPEATED.reach();
            getContext().getLog().warn("{}: {}; retrying", node, shadow.failure());
            shadow.restart(gossip.nanos());
        }
        otherSeeds.forEach(seed -> sendSyn(seed, Digests.NONE));
        timers.startSingleTimer(Signal.SHADOW, settings.timeouts().shadowRetry());
        return this;
    }

    @Override
    public Behavior<Message> onAnnounce(Membership.Announce announce) {
        var last = self.endpoint();
        boolean isChange = !self.isAnnounced() || announce.differsFrom(last);
        if (isChange && !isRemoved) {
            self.announce(announce.after(last, last.version() + 1), gossip.epochMillis());
            stateChanged();
            publishLocal();
            if (shadow != null && shadow.isHeldBack()) {
                startGossiping(settings.interval());
            }
            if (announce.status() == Status.SHUTDOWN) {
                sendShutdown();
            }
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceLoad(Membership.AnnounceLoad report) {
        if (report.load() != self.endpoint().load() && !isRemoved) {
            self.updateLoad(report.load());
            stateChanged();
            publishLocal();
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceSchema(Membership.AnnounceSchema announcement) {
        if (!announcement.schema().equals(self.endpoint().schema()) && !isRemoved) {
            self.updateSchema(announcement.schema());
            stateChanged();
            publishLocal();
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceRemoval(Membership.AnnounceRemoval removal) {
        var directory = gossip.directory();
        int dead = directory.number(removal.dead());
        int copy = dead < view.codes.length ? view.codes[dead] : 0;
        var knownEndpoint = copy == 0 ? null : directory.at(dead, copy).endpoint();
        removal.after(Optional.ofNullable(knownEndpoint), node)
                .flatMap(deadState -> directory.addRemovalGeneration(
                        dead, copy, deadState, self.removalStates(deadState, gossip.epochMillis())))
                .ifPresent(peers::applyRemoval);
        return this;
    }

    /** Checks a delta for this node's own removal. The removal state supersedes anything that this node announces. */
    private void checkOwnRemoval(Delta delta) {
        int code = delta.of(view.self);
        if (!isRemoved && code > incarnation.code()) {
            var endpoint = gossip.directory().at(view.self, code).endpoint();
            if (endpoint != null && endpoint.status().isRemoval() && listener != null) {
                isRemoved = true;
                listener.publishLocal(view.self, endpoint);
            }
        }
    }

    private void publishLocal() {
        if (listener != null && self.isAnnounced()) {
            listener.publishLocal(view.self, self.endpoint());
        }
    }

    /** Publishes a local state change to the directory and to this node's own view. */
    private void stateChanged() {
        gossip.directory().stateChanged(incarnation);
        view.codes[view.self] = incarnation.code();
    }

    /**
     * Announces the shutdown if this node is a member, and keeps gossiping briefly so that peers receive it. Other
     * nodes stop without an announcement.
     */
    @Override
    public Behavior<Message> onStop() {
        boolean isSilent = isRemoved
                || !settings.rules().announcesShutdown()
                || !incarnation.latest().isMember()
                || incarnation.latest().isDeadState()
                || incarnation.latest().isShutdown();
        if (!isSilent) {
            var last = self.endpoint();
            self.announce(
                    last.with(last.version() + 1, Status.SHUTDOWN, last.tokens(), last.movingTo()),
                    gossip.epochMillis());
            stateChanged();
            sendShutdown();
        }
        timers.startSingleTimer(Signal.STOP, settings.timeouts().shutdown());
        return this;
    }

    private void sendShutdown() {
        if (settings.rules().announcesShutdown()) {
            var message = new GossipMessage.Shutdown(format.envelope());
            peers.live().forEach(peer -> send(gossip.directory().node(peer), message));
        }
    }

    private Behavior<Message> onShutdownDelayElapsed() {
        gossip.network().attach(node, GossipMessage.CHANNEL, Inbox.ofDatagrams((from, message) -> {}));
        gossip.stopped(incarnation);
        return Behaviors.stopped();
    }

    private Behavior<Message> onPostStop() {
        gossip.quiet().remove(node, member);
        gossip.removeView(node, view);
        gossip.stopped(incarnation);
        return this;
    }

    /** Runs one gossip round: advances the heartbeat, sends Syns, and checks the status of peers. */
    private Behavior<Message> onRound() {
        var actor = getContext().getSelf();
        if (gossip.quiet().skipsRound(() -> actor.tell(Signal.RESTART))) {
            timers.cancel(Signal.ROUND);
            return this;
        }
        incarnation.beat(1);
        view.grow(gossip.directory().capacity());
        view.codes[view.self] = incarnation.code();
        sendSyns();
        hasSentSyn = true;
        peers.check();
        return this;
    }

    /** Sends the Syns of one round: to a live node, and with some probability to an unreachable node and a seed. */
    private void sendSyns() {
        Digests digests = null;
        int live = view.liveCount();
        boolean liveWasSeed = false;
        if (live > 0) {
            digests = view.digests();
            var target = gossip.directory().node(view.randomLive(random));
            liveWasSeed = otherSeeds.contains(target);
            sendSyn(target, digests);
        }
        int unreachable = peers.unreachable().size();
        if (Targets.triesUnreachable(random, live, unreachable)) {
            var candidates = peers.unreachableTargets();
            if (!candidates.isEmpty()) {
                digests = digests == null ? view.digests() : digests;
                sendSyn(gossip.directory().node(random.pick(candidates)), digests);
            }
        }
        if (Targets.triesSeed(random, live, unreachable, otherSeeds.size(), liveWasSeed)) {
            digests = digests == null ? view.digests() : digests;
            sendSyn(random.pick(otherSeeds), digests);
        }
    }

    private void sendSyn(NodeId to, Digests digests) {
        var partitioner = settings.rules().checksPartitioner() ? settings.partitioner() : "";
        long bytes = format.syn(settings.clusterName(), partitioner, digests.count);
        send(to, new GossipMessage.Syn(settings.clusterName(), partitioner, digests, bytes));
    }

    /** Returns why this node rejects the Syn; empty if it accepts it. */
    private String rejectionReason(GossipMessage.Syn syn) {
        if (!syn.clusterName().equals(settings.clusterName())) {
            return "its cluster name is '" + syn.clusterName() + "', not '" + settings.clusterName() + "'";
        }
        boolean checks =
                settings.rules().checksPartitioner() && !syn.partitioner().isEmpty();
        if (checks && !syn.partitioner().equals(settings.partitioner())) {
            return "its partitioner is " + syn.partitioner() + ", not " + settings.partitioner();
        }
        return "";
    }

    private Behavior<Message> onReceived(Received received) {
        var message = received.message();
        if (message instanceof GossipMessage.Syn syn) {
            onSyn(received.from(), syn);
        } else if (message instanceof GossipMessage.Ack ack) {
            onAck(received.from(), ack);
        } else if (message instanceof GossipMessage.Ack2 ack2 && shadow == null) {
            checkOwnRemoval(ack2.delta());
            peers.apply(ack2.delta());
        } else if (message instanceof GossipMessage.Shutdown && shadow == null) {
            peers.shutDown(gossip.directory().number(received.from()));
        }
        return this;
    }

    private void onSyn(NodeId from, GossipMessage.Syn syn) {
        var rejectionReason = rejectionReason(syn);
        if (!rejectionReason.isEmpty()) {
            getContext().getLog().warn("{} ignores gossip from {}: {}", node, from, rejectionReason);
        } else if (shadow != null) {
            if (syn.digests().isEmpty()) {
                sendAck(from, Delta.EMPTY);
            }
        } else {
            view.grow(gossip.directory().capacity());
            sendAck(
                    from,
                    syn.digests().isEmpty()
                            ? gossip.exchange().everything(view)
                            : gossip.exchange().answer(view, syn.digests()));
        }
    }

    private void sendAck(NodeId to, Delta delta) {
        send(to, new GossipMessage.Ack(delta, format.ack(delta)));
    }

    private void onAck(NodeId from, GossipMessage.Ack ack) {
        checkOwnRemoval(ack.delta());
        if (shadow != null) {
            if (!shadow.isHeldBack() && shadow.onReply(from, ack.delta().states() > 0)) {
                onShadowReply(shadow, ack.delta());
            }
        } else if (hasSentSyn) {
            peers.apply(ack.delta());
            var delta = gossip.exchange().requested(view, ack.delta());
            send(from, new GossipMessage.Ack2(delta, format.ack2(delta)));
        }
    }

    /**
     * Ends the shadow round. Reports the node's state from a previous generation to the listener, unless the node has
     * already announced a status.
     */
    private void onShadowReply(ShadowRound round, Delta delta) {
        int code = self.isAnnounced() ? 0 : delta.of(view.self);
        var earlier =
                code > 0 && code < incarnation.base ? gossip.directory().at(view.self, code) : EndpointState.EMPTY;
        if (listener != null && earlier.endpoint() != null) {
            listener.publishLocal(view.self, earlier.endpoint());
        }
        if (!round.holdsBack(earlier)) {
            startGossiping(settings.interval());
            return;
        }
        timers.cancel(Signal.SHADOW);
        discoveryComplete();
    }

    private void discoveryComplete() {
        if (listener != null) {
            listener.publishDiscoveryComplete();
        }
    }

    /** Schedules the delivery of an Echo reply. */
    private void echo(int peer, int code, long after) {
        var actor = getContext().getSelf();
        gossip.schedule(after, () -> actor.tell(new EchoReplied(peer, code)));
    }

    private Behavior<Message> onEchoReplied(EchoReplied reply) {
        peers.onEchoReply(reply.node(), reply.code());
        return this;
    }

    private void send(NodeId to, GossipMessage message) {
        gossip.quiet().onSent(message);
        gossip.network().send(node, to, GossipMessage.CHANNEL, message);
    }
}
