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
 * <p>A starting node first fetches the ring's state from a seed or a peer without joining gossip (the shadow
 * round). It then sends its own Syn, and peers request its state when they see it in the digests.
 */
final class Gossiper extends AbstractBehavior<Gossiper.Message>
        implements Membership.CommandHandler<Behavior<Gossiper.Message>> {
    sealed interface Message permits LocalCommand, Received, EchoReplied, Signal {}

    /** A command from the local node. */
    record LocalCommand(Membership.Command command) implements Message {}

    record Received(NodeId from, GossipMessage message) implements Message {}

    /**
     * An Echo reply from the node with the given index.
     *
     * @param code the {@link Generation#base} of the generation to which the Echo was sent
     */
    record EchoReplied(int node, int code) implements Message {}

    enum Signal implements Message {
        /** A gossip round is due. */
        ROUND,
        /** The first round after {@linkplain QuietRounds skipped rounds} is due. */
        RESTART,
        /** The shadow round's Syns are due to be sent again. */
        SHADOW,
        /** The delay for which a stopping node keeps gossiping has elapsed. */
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
    private final QuietRounds.Member quietRoundsMember;
    private final boolean isPreloaded;
    /** The node's membership listener; null until the Start command arrives. */
    private @Nullable ListenerState listener;

    /** The shadow round in progress; null if there is none, and always once the node has joined gossip. */
    private @Nullable ShadowRound shadowRound;

    /** Whether the first round has run. Before that, an Ack can only be a late reply to a shadow round. */
    private boolean hasSentSyn;

    /** Whether this node has learned that a peer removed it. A removed node makes no further announcements. */
    private boolean isRemoved;

    static Behavior<Message> create(
            Gossip gossip, GossipSettings settings, NodeId node, Location location, int generation, String schema) {
        var initialEndpoint = new Endpoint(
                node, location, generation, /* version= */ 0, Status.BOOT, List.of(), List.of(), schema, /* load= */ 0);
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new Gossiper(context, timers, gossip, settings, initialEndpoint)));
    }

    private Gossiper(
            ActorContext<Message> context,
            TimerScheduler<Message> timers,
            Gossip gossip,
            GossipSettings settings,
            Endpoint initialEndpoint) {
        super(context);
        context.setLoggerName(Gossiper.class);
        int startCount = initialEndpoint.generation();
        this.timers = timers;
        this.gossip = gossip;
        this.settings = settings;
        this.node = initialEndpoint.node();
        this.random = gossip.forkRandom(node + " " + startCount);
        this.otherSeeds = settings.seedsExcept(node);
        this.format = settings.rules().wire();
        this.isPreloaded = gossip.preloadedRing(node, startCount).isPresent();

        // Skipped rounds must be applied before this node changes the directory.
        gossip.quietRounds().onChange();
        var directory = gossip.directory();
        int number = directory.getOrAssignNumber(node);
        if (isPreloaded) {
            this.incarnation = directory.latestGeneration(number, startCount).orElseThrow();
            this.self = LocalState.ofPreloadedNode(incarnation, initialEndpoint, settings);
        } else {
            this.incarnation = directory.beginGeneration(node, startCount, gossip.epochSeconds());
            this.self = new LocalState(incarnation, initialEndpoint, settings.rules(), settings.timeouts());
            this.self.addInitialStates();
        }
        this.view = new PeerVersions(number, settings.failureDetection(), directory.capacity());
        this.peers = new PeerStates(gossip, settings, node, view, this::scheduleEchoReply);
        this.quietRoundsMember = new QuietRounds.Member(incarnation, view, peers);
        gossip.quietRounds().add(node, quietRoundsMember);
        gossip.addView(node, view);
        recordStateChange();
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder()
                .onMessage(LocalCommand.class, this::onCommand)
                .onMessage(Received.class, this::onReceived)
                .onMessage(EchoReplied.class, this::onEchoReplied)
                .onMessageEquals(Signal.RESTART, this::onResumeRounds)
                .onMessageEquals(Signal.ROUND, this::onRound)
                .onMessageEquals(Signal.SHADOW, this::continueShadowRound)
                .onMessageEquals(Signal.STOP, this::onShutdownDelayElapsed)
                .onSignal(PostStop.class, stopped -> onPostStop())
                .build();
    }

    private Behavior<Message> onCommand(LocalCommand local) {
        gossip.quietRounds().onChange();
        return local.command().accept(this);
    }

    @Override
    public Behavior<Message> onGetHeartbeat(Membership.GetHeartbeat request) {
        int peer = gossip.directory().getOrAssignNumber(request.node());
        int received = view.codes[peer];
        int issued = Math.max(received, gossip.directory().lastGeneration(peer).code());
        request.replyTo().tell(new Membership.Heartbeat(received, issued));
        return this;
    }

    @Override
    public Behavior<Message> onEvict(Membership.Evict command) {
        peers.evict(gossip.directory().getOrAssignNumber(command.node()));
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
        if (isPreloaded) {
            peers.preload(gossip.preloadedRing(node, incarnation.startCount).orElseThrow());
            startGossiping(Duration.ofNanos(random.nextLong(settings.interval().toNanos())));
            return this;
        }

        peers.addSavedMembers(start.savedMembers());
        var savedMembers = start.savedMembers().stream().map(Endpoint::node).toList();
        var round = new ShadowRound(settings, node, start.isNewcomer(), savedMembers, gossip.nanos());
        boolean isRequired = switch (settings.rules().shadowRound()) {
            case NEVER -> false;
            case FIRST_START -> start.isNewcomer();
            case EVERY_START -> true;
        };
        if (isRequired && round.hasTargets()) {
            shadowRound = round;
            return continueShadowRound();
        }
        startGossiping(settings.interval());
        return this;
    }

    /** Joins gossip: starts the rounds, and replies to Echo requests from now on. */
    private void startGossiping(Duration firstRoundDelay) {
        shadowRound = null;
        gossip.onStarted(incarnation);
        publishDiscoveryComplete();
        timers.cancel(Signal.SHADOW);
        timers.startTimerWithFixedDelay(Signal.ROUND, Signal.ROUND, firstRoundDelay, settings.interval());
    }

    private Behavior<Message> onResumeRounds() {
        timers.startTimerWithFixedDelay(Signal.ROUND, settings.interval());
        return onRound();
    }

    /**
     * Sends the shadow round's empty Syns, and schedules a retry. If the shadow round has timed out, a node
     * that may start alone joins gossip instead, and any other node starts the shadow round again.
     */
    private Behavior<Message> continueShadowRound() {
        if (shadowRound == null) {
            return this;
        }
        if (shadowRound.hasTimedOut(gossip.nanos())) {
            if (shadowRound.mayStartAlone()) {
                startGossiping(settings.interval());
                return this;
            }
            Probe.SHADOW_ROUND_REPEATED.reach();
            getContext().getLog().warn("{}: {}; retrying", node, shadowRound.failureMessage());
            shadowRound.restart(gossip.nanos());
        }
        shadowRound.nextTargets().forEach(target -> sendSyn(target, Digests.NONE));
        timers.startSingleTimer(Signal.SHADOW, settings.timeouts().shadowRetry());
        return this;
    }

    @Override
    public Behavior<Message> onAnnounce(Membership.Announce announce) {
        var current = self.endpoint();
        boolean isChange = !self.isAnnounced() || announce.differsFrom(current);
        if (isChange && !isRemoved) {
            self.announce(announce.applyTo(current, current.version() + 1), gossip.epochMillis());
            recordStateChange();
            maybePublishLocal();
            if (shadowRound != null && shadowRound.isHeldBack()) {
                startGossiping(settings.interval());
            }
            if (announce.status() == Status.SHUTDOWN) {
                maybeSendShutdown();
            }
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceLoad(Membership.AnnounceLoad report) {
        if (report.load() != self.endpoint().load() && !isRemoved) {
            self.updateLoad(report.load());
            recordStateChange();
            maybePublishLocal();
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceSchema(Membership.AnnounceSchema announcement) {
        if (!announcement.schema().equals(self.endpoint().schema()) && !isRemoved) {
            self.updateSchema(announcement.schema());
            recordStateChange();
            maybePublishLocal();
        }
        return this;
    }

    @Override
    public Behavior<Message> onAnnounceRemoval(Membership.AnnounceRemoval removal) {
        var directory = gossip.directory();
        int dead = directory.getOrAssignNumber(removal.dead());
        int copyCode = dead < view.codes.length ? view.codes[dead] : 0;
        var knownEndpoint =
                copyCode == 0 ? null : directory.stateAt(dead, copyCode).endpoint();
        removal.applyTo(Optional.ofNullable(knownEndpoint), node)
                .flatMap(deadState -> directory.addRemovalGeneration(
                        dead, copyCode, deadState, self.removalStates(deadState, gossip.epochMillis())))
                .ifPresent(peers::applyRemoval);
        return this;
    }

    /**
     * Checks whether the delta shows that a peer has removed this node. If so, reports the removal state to the
     * listener. That state supersedes anything that this node could announce.
     */
    private void maybeApplyOwnRemoval(Delta delta) {
        int code = delta.entryOf(view.self);
        if (!isRemoved && code > incarnation.code()) {
            var endpoint = gossip.directory().stateAt(view.self, code).endpoint();
            if (endpoint != null && endpoint.status().isRemoval() && listener != null) {
                isRemoved = true;
                listener.publishLocal(view.self, endpoint);
            }
        }
    }

    private void maybePublishLocal() {
        if (listener != null && self.isAnnounced()) {
            listener.publishLocal(view.self, self.endpoint());
        }
    }

    /** Publishes a local state change to the directory and to this node's own view. */
    private void recordStateChange() {
        gossip.directory().onStateChanged(incarnation);
        view.codes[view.self] = incarnation.code();
    }

    /**
     * Announces the shutdown if this node is a member, and keeps gossiping briefly so that peers receive it. Other
     * nodes stop without an announcement.
     */
    @Override
    public Behavior<Message> onStop() {
        var state = incarnation.latestState();
        boolean isActiveMember = state.isMember() && !state.isDeadState() && !state.isShutdown();
        if (isActiveMember && !isRemoved && settings.rules().announcesShutdown()) {
            var current = self.endpoint();
            self.announce(
                    current.withStatus(current.version() + 1, Status.SHUTDOWN, current.tokens(), current.movingTo()),
                    gossip.epochMillis());
            recordStateChange();
            maybeSendShutdown();
        }
        timers.startSingleTimer(Signal.STOP, settings.timeouts().shutdown());
        return this;
    }

    private void maybeSendShutdown() {
        if (settings.rules().announcesShutdown()) {
            var message = new GossipMessage.Shutdown(format.envelopeBytes());
            peers.livePeers().forEach(peer -> send(gossip.directory().node(peer), message));
        }
    }

    /** Stops this actor, and replaces its inbox with one that discards gossip. */
    private Behavior<Message> onShutdownDelayElapsed() {
        gossip.network().attach(node, GossipMessage.CHANNEL, Inbox.ofDatagrams((from, message) -> {}));
        gossip.onStopped(incarnation);
        return Behaviors.stopped();
    }

    private Behavior<Message> onPostStop() {
        gossip.quietRounds().remove(node, quietRoundsMember);
        gossip.removeView(node, view);
        gossip.onStopped(incarnation);
        return this;
    }

    /** Runs one gossip round: advances the heartbeat, sends Syns, and checks the status of peers. */
    private Behavior<Message> onRound() {
        var actor = getContext().getSelf();
        if (gossip.quietRounds().maybeSuspendRounds(() -> actor.tell(Signal.RESTART))) {
            timers.cancel(Signal.ROUND);
            return this;
        }
        incarnation.advanceHeartbeat(1);
        view.grow(gossip.directory().capacity());
        view.codes[view.self] = incarnation.code();
        sendSyns();
        hasSentSyn = true;
        peers.runStatusCheck();
        return this;
    }

    /** Sends the Syns of one round: to a live node, and with some probability to an unreachable node and a seed. */
    private void sendSyns() {
        Digests digests = null; // copied from the view at most once, and only if a Syn is sent
        int liveCount = view.liveCount();
        boolean liveWasSeed = false;
        if (liveCount > 0) {
            digests = view.digests();
            var target = gossip.directory().node(view.randomLivePeer(random));
            liveWasSeed = otherSeeds.contains(target);
            sendSyn(target, digests);
        }

        int unreachableCount = peers.unreachablePeers().size();
        if (Targets.triesUnreachable(random, liveCount, unreachableCount)) {
            var candidates = peers.unreachableTargets();
            if (!candidates.isEmpty()) {
                digests = digests == null ? view.digests() : digests;
                sendSyn(gossip.directory().node(random.pick(candidates)), digests);
            }
        }

        if (Targets.triesSeed(random, liveCount, unreachableCount, otherSeeds.size(), liveWasSeed)) {
            digests = digests == null ? view.digests() : digests;
            sendSyn(random.pick(otherSeeds), digests);
        }
    }

    private void sendSyn(NodeId to, Digests digests) {
        var partitioner = settings.rules().checksPartitioner() ? settings.partitioner() : "";
        long bytes = format.synBytes(settings.clusterName(), partitioner, digests.count);
        send(to, new GossipMessage.Syn(settings.clusterName(), partitioner, digests, bytes));
    }

    /** Returns the reason to ignore a Syn, or empty if the Syn is acceptable. */
    private Optional<String> rejectionReason(GossipMessage.Syn syn) {
        if (!syn.clusterName().equals(settings.clusterName())) {
            return Optional.of("its cluster name is '" + syn.clusterName() + "', not '" + settings.clusterName() + "'");
        }
        boolean comparesPartitioners =
                settings.rules().checksPartitioner() && !syn.partitioner().isEmpty();
        if (comparesPartitioners && !syn.partitioner().equals(settings.partitioner())) {
            return Optional.of("its partitioner is " + syn.partitioner() + ", not " + settings.partitioner());
        }
        return Optional.empty();
    }

    private Behavior<Message> onReceived(Received received) {
        var message = received.message();
        if (message instanceof GossipMessage.Syn syn) {
            onSyn(received.from(), syn);
        } else if (message instanceof GossipMessage.Ack ack) {
            onAck(received.from(), ack);
        } else if (message instanceof GossipMessage.Ack2 ack2 && shadowRound == null) {
            maybeApplyOwnRemoval(ack2.delta());
            peers.apply(ack2.delta());
        } else if (message instanceof GossipMessage.Shutdown && shadowRound == null) {
            peers.onShutdown(gossip.directory().getOrAssignNumber(received.from()));
        }
        return this;
    }

    private void onSyn(NodeId from, GossipMessage.Syn syn) {
        var rejectionReason = rejectionReason(syn);
        if (rejectionReason.isPresent()) {
            getContext().getLog().warn("{} ignores gossip from {}: {}", node, from, rejectionReason.get());
        } else if (shadowRound != null) {
            // An empty Ack informs a peer in its shadow round that this node is in a shadow round too.
            if (syn.digests().isEmpty()) {
                sendAck(from, Delta.EMPTY);
            }
        } else {
            view.grow(gossip.directory().capacity());
            sendAck(
                    from,
                    syn.digests().isEmpty()
                            ? gossip.exchange().buildShadowAck(view)
                            : gossip.exchange().buildAck(view, syn.digests()));
        }
    }

    private void sendAck(NodeId to, Delta delta) {
        send(to, new GossipMessage.Ack(delta, format.ackBytes(delta)));
    }

    private void onAck(NodeId from, GossipMessage.Ack ack) {
        maybeApplyOwnRemoval(ack.delta());
        if (shadowRound != null) {
            if (!shadowRound.isHeldBack()) {
                onShadowReply(shadowRound, from, ack.delta());
            }
        } else if (hasSentSyn) {
            peers.apply(ack.delta());
            var delta = gossip.exchange().buildAck2(view, ack.delta());
            send(from, new GossipMessage.Ack2(delta, format.ack2Bytes(delta)));
        }
    }

    /**
     * Handles a reply to the shadow round. If the reply completes the round, the node joins gossip, unless it is
     * {@linkplain ShadowRound#holdBackIfNeeded held back}. Before that, the listener receives the state that the ring
     * has of an earlier generation of this node, unless the node has already announced a status.
     */
    private void onShadowReply(ShadowRound round, NodeId from, Delta delta) {
        boolean isComplete = round.onReply(from, /* hasStates= */ delta.states() > 0);
        if (!isComplete) {
            return;
        }
        int code = self.isAnnounced() ? 0 : delta.entryOf(view.self);
        boolean isEarlierGeneration = code > 0 && code < incarnation.base;
        var earlierState = isEarlierGeneration ? gossip.directory().stateAt(view.self, code) : EndpointState.EMPTY;
        if (listener != null && earlierState.endpoint() != null) {
            listener.publishLocal(view.self, earlierState.endpoint());
        }
        round.holdBackIfNeeded(earlierState);
        if (!round.isHeldBack()) {
            startGossiping(settings.interval());
            return;
        }
        timers.cancel(Signal.SHADOW);
        publishDiscoveryComplete();
    }

    private void publishDiscoveryComplete() {
        if (listener != null) {
            listener.publishDiscoveryComplete();
        }
    }

    /** Schedules the delivery of an Echo reply. */
    private void scheduleEchoReply(int peer, int code, long delayNanos) {
        var actor = getContext().getSelf();
        gossip.schedule(delayNanos, () -> actor.tell(new EchoReplied(peer, code)));
    }

    private Behavior<Message> onEchoReplied(EchoReplied reply) {
        peers.onEchoReply(reply.node(), reply.code());
        return this;
    }

    private void send(NodeId to, GossipMessage message) {
        gossip.quietRounds().onSent(message);
        gossip.network().send(node, to, GossipMessage.CHANNEL, message);
    }
}
