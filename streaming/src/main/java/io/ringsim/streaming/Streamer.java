package io.ringsim.streaming;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.client.RequestListener;
import io.ringsim.client.RequestMeter;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.storage.KeptFile;
import io.ringsim.storage.StreamStore;
import io.ringsim.streaming.StreamMessage.DiscardKept;
import io.ringsim.streaming.StreamMessage.Numbered;
import io.ringsim.streaming.StreamMessage.Opening;
import io.ringsim.streaming.StreamMessage.SessionFailed;
import io.ringsim.streaming.StreamMessage.StreamInit;
import io.ringsim.streaming.channel.DataChannels;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A node's {@link RangeStreamer}. Owns all {@link StreamSession}s of the node, both those of its own plans and those
 * that peers initiated.
 *
 * <p>Routes each peer message to its session. A message for an unknown session, which has ended or was lost in a
 * restart, is answered with {@link SessionFailed}, so that the peer does not wait for a timeout.
 *
 * <p>A session that breaks fails. Its {@link RunningPlan} may then start a successor, which reuses what the receiver has kept.
 */
public final class Streamer extends AbstractBehavior<RangeStreamer.Command> {
    /**
     * The dependencies and settings of a streamer.
     *
     * @param isRemote tests whether a peer is in another datacenter
     * @param owned tests whether the node owns the ranges or has them pending; a session that requests or sends other
     *     ranges is rejected ({@code reject_out_of_token_range_requests})
     * @param subscriber receives the events of all sessions, including those that peers initiated
     * @param channels the data channels for file content; if empty, content goes over the messaging network
     * @param pacer paces the chunks of size-only tables, which use the messaging network even if there are data channels
     * @param messages receives the messages and outcomes of all sessions, on the thread that sends or receives them; must not block
     * @param requests the node's client requests, for its {@link StreamPolicy}; if empty, the policy sees none
     * @param rateLimit receives, when the streamer starts, the gauge of the node's rate
     */
    public record Setup(
            NodeId self,
            StreamingSettings settings,
            Network network,
            ActorRef<LocalStore.Command> store,
            Predicate<NodeId> isRemote,
            Predicate<KeyspaceRanges> owned,
            ActorRef<? super RangeStreamer.Event> subscriber,
            Optional<DataChannels> channels,
            Pacer pacer,
            Consumer<SessionMessage> messages,
            Optional<RequestMeter> requests,
            Consumer<RateGauge> rateLimit) {
        /** Creates a setup that sends content over the messaging network and accepts all ranges. */
        public Setup(
                NodeId self,
                StreamingSettings settings,
                Network network,
                ActorRef<LocalStore.Command> store,
                Predicate<NodeId> isRemote,
                ActorRef<? super RangeStreamer.Event> subscriber) {
            this(
                    self,
                    settings,
                    network,
                    store,
                    isRemote,
                    ranges -> true,
                    subscriber,
                    Optional.empty(),
                    Pacer.NONE,
                    message -> {},
                    Optional.empty(),
                    gauge -> {});
        }

        /** Returns a copy that sends content over data channels. */
        public Setup with(DataChannels dataChannels) {
            return new Setup(
                    self,
                    settings,
                    network,
                    store,
                    isRemote,
                    owned,
                    subscriber,
                    Optional.of(dataChannels),
                    pacer,
                    messages,
                    requests,
                    rateLimit);
        }

        /** Returns a copy that accepts only the ranges that match the predicate. */
        public Setup withOwned(Predicate<KeyspaceRanges> ranges) {
            return new Setup(
                    self,
                    settings,
                    network,
                    store,
                    isRemote,
                    ranges,
                    subscriber,
                    channels,
                    pacer,
                    messages,
                    requests,
                    rateLimit);
        }

        /** Returns a copy with the given pacer. */
        public Setup with(Pacer newPacer) {
            return new Setup(
                    self,
                    settings,
                    network,
                    store,
                    isRemote,
                    owned,
                    subscriber,
                    channels,
                    newPacer,
                    messages,
                    requests,
                    rateLimit);
        }

        /** Returns a copy that reports the messages of its sessions. */
        public Setup withMessages(Consumer<SessionMessage> observer) {
            return new Setup(
                    self,
                    settings,
                    network,
                    store,
                    isRemote,
                    owned,
                    subscriber,
                    channels,
                    pacer,
                    observer,
                    requests,
                    rateLimit);
        }

        /** Returns a copy whose policy sees the node's client requests. */
        public Setup withRequests(RequestMeter meter) {
            return new Setup(
                    self,
                    settings,
                    network,
                    store,
                    isRemote,
                    owned,
                    subscriber,
                    channels,
                    pacer,
                    messages,
                    Optional.of(meter),
                    rateLimit);
        }

        /** Returns a copy that exposes the node's current rate limit. */
        public Setup withRateLimit(Consumer<RateGauge> observer) {
            return new Setup(
                    self,
                    settings,
                    network,
                    store,
                    isRemote,
                    owned,
                    subscriber,
                    channels,
                    pacer,
                    messages,
                    requests,
                    observer);
        }
    }

    /** A message that this streamer accepts in addition to those of every {@link RangeStreamer}. */
    sealed interface Message extends RangeStreamer.Extension
            permits GetSessions, SetThroughput, FromPeer, ConnectionLost, SuccessorDue, StreamSession.Report {}

    /** Requests the number of open sessions. */
    public record GetSessions(ActorRef<? super Sessions> replyTo) implements Message {}

    public record Sessions(int open) {}

    /** Changes the limits of all sessions, including those in progress, like {@code nodetool setstreamthroughput}. */
    public record SetThroughput(Throughput limits) implements Message {}

    record FromPeer(NodeId peer, StreamMessage message) implements Message {}

    record ConnectionLost(NodeId peer, String reason) implements Message {}

    /** Identifies a session on this node. */
    private record SessionKey(SessionId id, NodeId peer) {}

    /** An open end. It has a part of a plan if this node is the initiator. */
    private record OpenSession(
            ActorRef<StreamSession.Command> actor, SessionWire wire, Optional<RunningPlan.Part> part) {}

    /** Signals that the backoff of a part has ended. */
    private record SuccessorDue(RunningPlan.Part part) implements Message {}

    private final Setup setup;
    private final BiConsumer<SessionStep, SessionRecorder> stepObserver;
    private final Clock clock;
    private final Throttles throttles;
    private final NodePolicy policy;
    private final SessionContent.Factory contentFactory;
    private final Map<SessionKey, OpenSession> sessions = new LinkedHashMap<>();
    private final Map<String, RunningPlan> plans = new LinkedHashMap<>();
    private final FollowedSessions followed = new FollowedSessions();

    /** The first attempts of the sessions of this node's operations that send files, until they have completed. */
    private final Set<SessionKey> keptByPeers = new LinkedHashSet<>();

    /** The version of the newest ring that the node knows. The sessions read it. */
    private volatile int ringVersion;

    private int spawnCount;

    private Streamer(
            ActorContext<RangeStreamer.Command> context,
            Setup setup,
            BiConsumer<SessionStep, SessionRecorder> stepObserver) {
        super(context);
        this.stepObserver = stepObserver;
        this.setup = setup;
        this.clock = Clock.of(context.getSystem());
        var limits = StreamLimits.of(setup.settings(), clock);
        this.throttles = limits.throttles();
        this.policy =
                new NodePolicy(limits, setup.requests().orElseGet(() -> new RequestMeter(RequestListener.NONE, clock)));
        setup.rateLimit().accept(policy);
        this.contentFactory = newTransport(setup, limits);
        setup.network()
                .attach(
                        setup.self(),
                        SessionWire.CHANNEL,
                        Inbox.of(context.getSelf(), FromPeer::new, ConnectionLost::new));
    }

    private static SessionContent.Factory newTransport(Setup setup, StreamLimits limits) {
        var chunks = ChunkedContent.factory(limits, setup.pacer(), setup.store());
        if (setup.channels().isEmpty()) {
            return chunks;
        }
        var channels = DataChannelContent.factory(setup.channels().get(), limits, setup.store());
        return setup.pacer().equals(Pacer.NONE)
                ? channels
                : MixedContent.of(channels, chunks, setup.pacer()::isSizeOnly);
    }

    /** Creates the streamer, which attaches itself to the node's streaming channel. */
    public static Behavior<RangeStreamer.Command> create(Setup setup) {
        return create(setup, (step, recorder) -> {});
    }

    /**
     * Creates a streamer whose sessions report their state changes.
     *
     * @param stepObserver called on the thread of each session, with the recorder of that end; must not block
     */
    public static Behavior<RangeStreamer.Command> create(
            Setup setup, BiConsumer<SessionStep, SessionRecorder> stepObserver) {
        return Behaviors.setup(context -> new Streamer(context, setup, stepObserver));
    }

    @Override
    public Receive<RangeStreamer.Command> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::onCommand).build();
    }

    private Behavior<RangeStreamer.Command> onCommand(RangeStreamer.Command command) {
        switch (command) {
            case RangeStreamer.Stream stream -> onStream(stream);
            case RangeStreamer.Cancel cancel -> onCancel(cancel);
            case RangeStreamer.RingChanged ring -> onRingChanged(ring);
            case RangeStreamer.OperationOver _ -> onOperationOver();
            case RangeStreamer.Repaired repaired -> onRepaired(repaired);
            case Message message -> onOwnMessage(message);
            case RangeStreamer.Extension _ -> {
                return Behaviors.unhandled();
            }
        }
        return this;
    }

    private void onOwnMessage(Message message) {
        switch (message) {
            case FromPeer envelope -> route(envelope);
            case SuccessorDue due -> onSuccessorDue(due);
            case StreamSession.EventOccurred(var session, var event) -> report(session, event);
            case StreamSession.Ended ended -> onEnded(ended);
            case ConnectionLost lost -> onConnectionLost(lost);
            case GetSessions get -> get.replyTo().tell(new Sessions(sessions.size()));
            case SetThroughput change -> throttles.setLimits(change.limits());
        }
    }

    /**
     * Delivers a message to its session, or spawns the follower if the message opens a session. The first StreamInit only
     * spawns the follower. An opening message of profile 0.6 is also delivered, because it is part of the handshake.
     */
    private void route(FromPeer envelope) {
        var message = (StreamMessage) envelope.message().payload();
        var key = new SessionKey(message.session(), envelope.peer());
        var session = sessions.get(key);
        if (message instanceof DiscardKept) {
            forgetOperationOf(envelope.peer());
        } else if (session != null) {
            deliver(envelope, session);
        } else if (message instanceof StreamInit init && init.forOutgoing() && !followed.isKnown(key.id())) {
            follow(key, init, envelope);
        } else if (message instanceof Opening opening && opensSession(opening, envelope.peer())) {
            spawn(key, opening.operation(), Optional.empty(), StreamSession::follow);
            route(envelope);
        } else if (!(message instanceof SessionFailed) && !isLateProbe(envelope.message())) {
            Probe.SESSION_UNKNOWN.reach();
            var answer = new SessionFailed(
                    message.session(), FailureCause.CONNECTION, setup.self() + " has no such session");
            setup.network().send(setup.self(), envelope.peer(), SessionWire.CHANNEL, answer);
        }
    }

    /** Returns whether a message only probes a session that has ended here, as the last one of each peer does. */
    private boolean isLateProbe(StreamMessage message) {
        return message instanceof Numbered numbered
                && numbered.isProbe()
                && (isInitiatedLocally(message.session()) || followed.isKnown(message.session()));
    }

    /** Spawns a follower, and ends its predecessor. The store lets the follower wait for the predecessor's work. */
    private void follow(SessionKey key, StreamInit init, FromPeer envelope) {
        var session = spawn(key, init.operation(), Optional.empty(), StreamSession::follow);
        if (envelope.message() instanceof Numbered numbered) {
            session.wire().numbers().onArrival(numbered);
            followed.open(key.id(), clock.now())
                    .map(predecessor -> sessions.get(new SessionKey(predecessor, key.peer())))
                    .ifPresent(
                            open -> open.actor().tell(new StreamSession.ConnectionLost("it has opened a successor")));
        }
    }

    private void deliver(FromPeer envelope, OpenSession session) {
        var message = (StreamMessage) envelope.message().payload();
        // The cause of a failure counts even after a gap.
        if (message instanceof SessionFailed
                || !(envelope.message() instanceof Numbered numbered)
                || isNext(numbered, session)) {
            session.wire().recorder().onMessage(RangeStreamer.Direction.RECEIVED, message);
            session.actor().tell(message);
        }
    }

    /** Returns whether the session must handle the message. Fails the session if an earlier message is missing. */
    private static boolean isNext(Numbered numbered, OpenSession session) {
        return switch (session.wire().numbers().onArrival(numbered)) {
            case IN_ORDER -> !numbered.isProbe();
            case REPEATED -> {
                Probe.STREAM_MESSAGE_REPEATED.reachIf(!numbered.isProbe());
                yield false;
            }
            case AFTER_GAP -> {
                Probe.STREAM_MESSAGE_MISSED.reach();
                var reason = "a message from " + session.wire().peer() + " was lost";
                session.actor().tell(new StreamSession.ContentFailed(FailureCause.CONNECTION, reason));
                yield false;
            }
        };
    }

    /**
     * Returns true if the message opens a profile 0.6 session. A follower also sends StreamInitiate, so the sender must
     * be the initiator.
     */
    private static boolean opensSession(Opening message, NodeId peer) {
        return !(message instanceof StreamInit) && message.session().initiator().equals(peer);
    }

    private void onStream(RangeStreamer.Stream stream) {
        boolean hasOneConnection = RangeStreamer.WITH_ONE_CONNECTION.contains(stream.operation());
        var plan = StreamPlan.of(
                setup.self(),
                stream.transfers(),
                hasOneConnection ? 1 : setup.settings().streamingConnectionsPerHost());
        var running = new RunningPlan(stream, plan, setup.settings());
        if (plans.putIfAbsent(stream.plan(), running) != null) {
            throw new IllegalArgumentException(setup.self() + " is already streaming plan " + stream.plan());
        }
        running.onRingVersion(ringVersion);
        running.parts().forEach(this::initiate);
        finishIfEnded(running);
    }

    private void initiate(RunningPlan.Part part) {
        var stream = part.stream();
        var succession = part.succession();
        var id = new SessionId(stream.plan(), setup.self(), part.transfers.index(), succession.attempt());
        if (setup.settings().resumesStreams()
                && stream.ringVersion().isPresent()
                && !part.transfers.offers().isEmpty()) {
            keptByPeers.add(new SessionKey(id.withAttempt(0), part.transfers.peer()));
        }
        spawn(
                new SessionKey(id, part.transfers.peer()),
                stream.operation(),
                Optional.of(part),
                end -> StreamSession.initiate(end, part.transfers, stream, succession));
    }

    private void onSuccessorDue(SuccessorDue due) {
        if (due.part().tryResume()) {
            Probe.SESSION_REPLACED.reach();
            initiate(due.part());
        }
    }

    private void onCancel(RangeStreamer.Cancel cancel) {
        for (var session : sessions.entrySet()) {
            SessionId id = session.getKey().id();
            if (isInitiatedLocally(id) && id.plan().equals(cancel.plan())) {
                session.getValue().actor().tell(new StreamSession.Cancel(cancel.reason()));
            }
        }
        var running = plans.get(cancel.plan());
        if (running != null) {
            running.onCancelled(setup.self(), cancel.reason());
            finishIfEnded(running);
        }
    }

    private void onRingChanged(RangeStreamer.RingChanged ring) {
        ringVersion = ring.version();
        for (var running : List.copyOf(plans.values())) {
            running.onRingVersion(ring.version());
            finishIfEnded(running);
        }
        forget(file -> !file.origin().isRepair()
                && file.origin().ringVersion() < ring.version()
                && !ring.changing().contains(file.origin().initiator()));
    }

    private void onOperationOver() {
        keptByPeers.forEach(session ->
                setup.network().send(setup.self(), session.peer(), SessionWire.CHANNEL, new DiscardKept(session.id())));
        keptByPeers.clear();
        forgetOperationOf(setup.self());
    }

    private void forgetOperationOf(NodeId node) {
        forget(file -> !file.origin().isRepair() && file.origin().initiator().equals(node));
    }

    private void onRepaired(RangeStreamer.Repaired repaired) {
        forget(file -> file.origin().isRepair() && file.liesIn(repaired.ranges()));
    }

    private void forget(Predicate<KeptFile> isUseless) {
        setup.store().tell(new StreamStore.Forget(isUseless));
    }

    private void onConnectionLost(ConnectionLost lost) {
        for (var session : sessions.entrySet()) {
            if (session.getKey().peer().equals(lost.peer())) {
                session.getValue().actor().tell(new StreamSession.ConnectionLost(lost.reason()));
            }
        }
    }

    private void onEnded(StreamSession.Ended ended) {
        var session =
                sessions.remove(new SessionKey(ended.session(), ended.event().peer()));
        Assertion.SESSION_ENDS_ONCE.check(session != null, "session %s ended twice", ended.session());
        if (session == null) {
            return;
        }
        getContext().stop(session.actor());
        report(ended.session(), ended.event());
        session.part().ifPresent(part -> onOwnSessionEnded(part, ended));
    }

    private void onOwnSessionEnded(RunningPlan.Part part, StreamSession.Ended ended) {
        var record = ended.event().session();
        // A successor without files has not told its peer so.
        if (record.failure().isEmpty()
                && (record.id().attempt() == 0 || record.sent().totalFiles() > 0)) {
            keptByPeers.remove(new SessionKey(ended.session().withAttempt(0), part.transfers.peer()));
        }
        part.onEnded(ended.event(), clock.now())
                .ifPresent(backoff ->
                        getContext().scheduleOnce(backoff, getContext().getSelf(), new SuccessorDue(part)));
        finishIfEnded(requireNonNull(plans.get(ended.session().plan())));
    }

    private void finishIfEnded(RunningPlan running) {
        running.finished().ifPresent(finished -> {
            plans.remove(finished.plan());
            setup.subscriber().tell(finished);
            running.stream().replyTo().tell(finished);
        });
    }

    private void report(SessionId session, RangeStreamer.Event event) {
        setup.subscriber().tell(event);
        var running = plans.get(session.plan());
        if (running != null && isInitiatedLocally(session)) {
            running.stream().replyTo().tell(event);
        }
    }

    private boolean isInitiatedLocally(SessionId session) {
        return session.initiator().equals(setup.self());
    }

    private OpenSession spawn(
            SessionKey key,
            String operation,
            Optional<RunningPlan.Part> part,
            Function<StreamSession.Setup, Behavior<StreamSession.Command>> session) {
        var wire = new SessionWire(
                setup.network(),
                setup.self(),
                key.peer(),
                setup.isRemote().test(key.peer()),
                new SessionRecorder(key.id(), setup.self(), key.peer(), setup.messages()),
                setup.settings().resumesStreams(),
                new MessageNumbers());
        var end = new StreamSession.Setup(
                key.id(),
                wire,
                operation,
                setup.settings(),
                policy,
                clock,
                setup.store(),
                contentFactory,
                setup.owned(),
                getContext().getSelf(),
                stepObserver,
                () -> ringVersion);
        var open = new OpenSession(getContext().spawn(session.apply(end), "session-" + spawnCount++), wire, part);
        sessions.put(key, open);
        return open;
    }
}
