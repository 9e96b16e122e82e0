package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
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
import io.ringsim.spi.RangeStreamer.SessionResult;
import io.ringsim.streaming.StreamMessage.Opening;
import io.ringsim.streaming.StreamMessage.SessionFailed;
import io.ringsim.streaming.StreamMessage.StreamInit;
import io.ringsim.streaming.channel.DataChannels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A node's {@link RangeStreamer}. Owns all {@link StreamSession}s of the node, both those of its own plans and those
 * that peers initiated.
 *
 * <p>Routes each peer message to its session. A message for an unknown session, which has ended or was lost in a
 * restart, is answered with {@link SessionFailed}, so that the peer does not wait for a timeout.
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
     * @param messages receives the messages of all sessions, on the thread that sends or receives them; must not block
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
            Consumer<SessionMessage> messages) {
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
                    message -> {});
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
                    messages);
        }

        /** Returns a copy that accepts only the ranges that match the predicate. */
        public Setup withOwned(Predicate<KeyspaceRanges> ranges) {
            return new Setup(self, settings, network, store, isRemote, ranges, subscriber, channels, pacer, messages);
        }

        /** Returns a copy with the given pacer. */
        public Setup with(Pacer newPacer) {
            return new Setup(self, settings, network, store, isRemote, owned, subscriber, channels, newPacer, messages);
        }

        /** Returns a copy that reports the messages of its sessions. */
        public Setup withMessages(Consumer<SessionMessage> observer) {
            return new Setup(self, settings, network, store, isRemote, owned, subscriber, channels, pacer, observer);
        }
    }

    /** Requests the number of open sessions. */
    public record GetSessions(ActorRef<? super Sessions> replyTo) implements RangeStreamer.Extension {}

    public record Sessions(int open) {}

    /** Changes the limits of all sessions, including those in progress, like {@code nodetool setstreamthroughput}. */
    public record SetThroughput(Throughput limits) implements RangeStreamer.Extension {}

    record FromPeer(NodeId peer, StreamMessage message) implements RangeStreamer.Extension {}

    record ConnectionLost(NodeId peer, String reason) implements RangeStreamer.Extension {}

    /** Identifies a session on this node. */
    private record SessionKey(SessionId id, NodeId peer) {}

    /** A running plan of this node, with the results of its finished sessions. */
    private record RunningPlan(
            int sessionCount, ActorRef<? super RangeStreamer.Event> replyTo, List<SessionResult> results) {
        RunningPlan withResult(SessionResult result) {
            var newResults = new ArrayList<>(results);
            newResults.add(result);
            return new RunningPlan(sessionCount, replyTo, newResults);
        }

        boolean isFinished() {
            return results.size() == sessionCount;
        }
    }

    private final Setup setup;
    private final Consumer<SessionStep> stepObserver;
    private final Clock clock;
    private final Throttles throttles;
    private final SessionContent.Factory contentFactory;
    private final Map<SessionKey, ActorRef<StreamSession.Command>> sessions = new LinkedHashMap<>();
    private final Map<String, RunningPlan> plans = new LinkedHashMap<>();
    private int spawnCount;

    private Streamer(ActorContext<RangeStreamer.Command> context, Setup setup, Consumer<SessionStep> stepObserver) {
        super(context);
        this.stepObserver = stepObserver;
        this.setup = setup;
        this.clock = Clock.of(context.getSystem());
        var limits = StreamLimits.of(setup.settings(), clock);
        this.throttles = limits.throttles();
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
        return create(setup, step -> {});
    }

    /**
     * Creates a streamer whose sessions report their state changes.
     *
     * @param stepObserver called on the thread of each session; must not block
     */
    public static Behavior<RangeStreamer.Command> create(Setup setup, Consumer<SessionStep> stepObserver) {
        return Behaviors.setup(context -> new Streamer(context, setup, stepObserver));
    }

    @Override
    public Receive<RangeStreamer.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(FromPeer.class, this::onFromPeer)
                .onMessage(RangeStreamer.Stream.class, this::onStream)
                .onMessage(RangeStreamer.Cancel.class, this::onCancel)
                .onMessage(StreamSession.EventOccurred.class, this::onSessionEvent)
                .onMessage(StreamSession.Ended.class, this::onEnded)
                .onMessage(ConnectionLost.class, this::onConnectionLost)
                .onMessage(GetSessions.class, this::onGetSessions)
                .onMessage(SetThroughput.class, this::onSetThroughput)
                .build();
    }

    private Behavior<RangeStreamer.Command> onFromPeer(FromPeer envelope) {
        SessionMessage.of(setup.self(), envelope.peer(), RangeStreamer.Direction.RECEIVED, envelope.message())
                .ifPresent(setup.messages());
        return route(envelope);
    }

    /**
     * Delivers a message to its session, or spawns the follower if the message opens a session. The first StreamInit only
     * spawns the follower. An opening message of profile 0.6 is also delivered, because it is part of the handshake.
     */
    private Behavior<RangeStreamer.Command> route(FromPeer envelope) {
        var message = envelope.message();
        var key = new SessionKey(message.session(), envelope.peer());
        var session = sessions.get(key);
        if (session != null) {
            session.tell(message);
        } else if (message instanceof StreamInit init && init.forOutgoing()) {
            spawn(key, StreamSession.follow(setupOf(key, init.operation())));
        } else if (message instanceof Opening opening && opensSession(opening, envelope.peer())) {
            spawn(key, StreamSession.follow(setupOf(key, opening.operation())));
            route(envelope);
        } else if (!(message instanceof SessionFailed)) {
            Probe.SESSION_UNKNOWN.reach();
            var answer = new SessionFailed(
                    message.session(), FailureCause.CONNECTION, setup.self() + " has no such session");
            wireTo(envelope.peer()).send(answer);
        }
        return this;
    }

    /**
     * Returns true if the message opens a profile 0.6 session. A follower also sends StreamInitiate, so the sender must
     * be the initiator.
     */
    private static boolean opensSession(Opening message, NodeId peer) {
        return !(message instanceof StreamInit) && message.session().initiator().equals(peer);
    }

    private Behavior<RangeStreamer.Command> onStream(RangeStreamer.Stream stream) {
        boolean hasOneConnection = RangeStreamer.WITH_ONE_CONNECTION.contains(stream.operation());
        var plan = StreamPlan.of(
                setup.self(),
                stream.transfers(),
                hasOneConnection ? 1 : setup.settings().streamingConnectionsPerHost());
        var running = new RunningPlan(plan.sessions().size(), stream.replyTo(), List.of());
        if (plans.putIfAbsent(stream.plan(), running) != null) {
            throw new IllegalArgumentException(setup.self() + " is already streaming plan " + stream.plan());
        }
        for (var session : plan.sessions()) {
            var key = new SessionKey(new SessionId(stream.plan(), setup.self(), session.index()), session.peer());
            spawn(
                    key,
                    StreamSession.initiate(
                            setupOf(key, stream.operation()), session, stream.snapshot(), stream.tables()));
        }
        finishIfEnded(stream.plan());
        return this;
    }

    private Behavior<RangeStreamer.Command> onCancel(RangeStreamer.Cancel cancel) {
        for (var session : sessions.entrySet()) {
            SessionId id = session.getKey().id();
            if (isInitiatedLocally(id) && id.plan().equals(cancel.plan())) {
                session.getValue().tell(new StreamSession.Cancel(cancel.reason()));
            }
        }
        return this;
    }

    private Behavior<RangeStreamer.Command> onConnectionLost(ConnectionLost lost) {
        for (var session : sessions.entrySet()) {
            if (session.getKey().peer().equals(lost.peer())) {
                session.getValue().tell(new StreamSession.ConnectionLost(lost.reason()));
            }
        }
        return this;
    }

    private Behavior<RangeStreamer.Command> onEnded(StreamSession.Ended ended) {
        var session =
                sessions.remove(new SessionKey(ended.session(), ended.result().peer()));
        Assertion.SESSION_ENDS_ONCE.check(session != null, "session %s ended twice", ended.session());
        if (session == null) {
            return this;
        }
        getContext().stop(session);
        report(ended.session(), new RangeStreamer.SessionEnded(ended.session().plan(), ended.result()));
        if (isInitiatedLocally(ended.session())) {
            plans.computeIfPresent(ended.session().plan(), (any, running) -> running.withResult(ended.result()));
            finishIfEnded(ended.session().plan());
        }
        return this;
    }

    private Behavior<RangeStreamer.Command> onSessionEvent(StreamSession.EventOccurred occurred) {
        report(occurred.session(), occurred.event());
        return this;
    }

    private Behavior<RangeStreamer.Command> onSetThroughput(SetThroughput change) {
        throttles.setLimits(change.limits());
        return this;
    }

    private Behavior<RangeStreamer.Command> onGetSessions(GetSessions get) {
        get.replyTo().tell(new Sessions(sessions.size()));
        return this;
    }

    private void finishIfEnded(String plan) {
        var running = plans.get(plan);
        if (running != null && running.isFinished()) {
            plans.remove(plan);
            var finished = new RangeStreamer.Finished(plan, running.results());
            setup.subscriber().tell(finished);
            running.replyTo().tell(finished);
        }
    }

    private void report(SessionId session, RangeStreamer.Event event) {
        setup.subscriber().tell(event);
        var running = plans.get(session.plan());
        if (running != null && isInitiatedLocally(session)) {
            running.replyTo().tell(event);
        }
    }

    private boolean isInitiatedLocally(SessionId session) {
        return session.initiator().equals(setup.self());
    }

    private void spawn(SessionKey key, Behavior<StreamSession.Command> behavior) {
        sessions.put(key, getContext().spawn(behavior, "session-" + spawnCount++));
    }

    private StreamSession.Setup setupOf(SessionKey key, String operation) {
        return new StreamSession.Setup(
                key.id(),
                wireTo(key.peer()),
                operation,
                setup.settings(),
                clock,
                setup.store(),
                contentFactory,
                setup.owned(),
                getContext().getSelf(),
                stepObserver);
    }

    private SessionWire wireTo(NodeId peer) {
        return new SessionWire(
                setup.network(), setup.self(), peer, setup.isRemote().test(peer), setup.messages());
    }
}
