package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.japi.Pair;
import akka.stream.ActorAttributes;
import akka.stream.Materializer;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.RunnableGraph;
import akka.stream.javadsl.Source;
import akka.stream.stage.AsyncCallback;
import io.ringsim.data.TableId;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.Piece.Outgoing;
import io.ringsim.streaming.StreamMessage.Listening;
import io.ringsim.streaming.channel.DataChannels;
import io.ringsim.streaming.channel.InboundChannel;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers file content over data channels: one for everything a session sends, and one for everything it receives.
 * The stream elements do not own their bytes: they are file regions to send, or reusable buffers filled when the disk signals
 * demand.
 *
 * <p>Each stream blocks a thread of the send or receive dispatcher while it waits for its channel or disk. Closing the
 * channel unblocks the thread.
 */
final class DataChannelContent implements SessionContent {
    private static final int MAX_PIECE_BYTES = 4 << 20;

    private static final Duration PEER_REASON_WAIT = Duration.ofMillis(500);

    private static final String SEND_DISPATCHER = "ringsim.streaming.send-dispatcher";
    private static final String RECEIVE_DISPATCHER = "ringsim.streaming.receive-dispatcher";
    private static final Logger LOG = LoggerFactory.getLogger(DataChannelContent.class);

    private final SessionId id;
    private final SessionWire wire;
    private final String selection;
    private final StreamLimits limits;
    private final DataChannels channels;
    private final ActorRef<LocalStore.Command> store;
    private final ActorContext<StreamSession.Command> context;
    private final Receiving receiving = new Receiving();
    /** Suppresses notifications after close, because the streams then fail on their closed channels. */
    private volatile boolean closed;

    private @Nullable Materializer materializer;
    private volatile DataChannels.@Nullable Connector opening;
    private @Nullable Pair<AsyncCallback<Outgoing>, AsyncCallback<Listening>> sending;

    /** The receiving side. Synchronized, because the inbound channel may connect at any time and on any thread. */
    private static final class Receiving {
        private DataChannels.@Nullable Registration registration;
        private @Nullable InboundChannel channel;
        private boolean closed;

        private synchronized DataChannels.Registration expect(
                DataChannels channels, AsyncCallback<InboundChannel> inboundChannels) {
            var expected = channels.expect(opened -> arrived(opened, inboundChannels));
            registration = expected;
            return expected;
        }

        private synchronized void arrived(InboundChannel opened, AsyncCallback<InboundChannel> inboundChannels) {
            if (closed) {
                abort(opened);
            } else {
                channel = opened;
                inboundChannels.invoke(opened);
            }
        }

        private synchronized void close() {
            closed = true;
            if (registration != null) {
                registration.close();
            }
            if (channel != null) {
                abort(channel);
            }
        }

        private static void abort(InboundChannel channel) {
            DataChannelContent.close(channel::abort);
        }
    }

    private DataChannelContent(
            SessionId id,
            SessionWire wire,
            String selection,
            StreamLimits limits,
            DataChannels channels,
            ActorRef<LocalStore.Command> store,
            ActorContext<StreamSession.Command> context) {
        this.id = id;
        this.wire = wire;
        this.selection = selection;
        this.limits = limits;
        this.channels = channels;
        this.store = store;
        this.context = context;
    }

    static SessionContent.Factory over(DataChannels channels, StreamLimits limits, ActorRef<LocalStore.Command> store) {
        return (context, id, wire, selection) ->
                new DataChannelContent(id, wire, selection, limits, channels, store, context);
    }

    /** Closes a resource, and only logs a failure. */
    static void close(Closeable resource) {
        try {
            resource.close();
        } catch (IOException failed) {
            LOG.debug("cannot close a streaming resource", failed);
        }
    }

    /** Returns the exception's message, or its class name if it has no message. */
    static String describe(IOException failed) {
        var message = failed.getMessage();
        return message == null ? failed.getClass().getSimpleName() : message;
    }

    @Override
    public void begin(boolean sends, boolean receives) {
        if (!sends && !receives) {
            return;
        }
        var created = Materializer.createMaterializer(context);
        materializer = created;
        if (sends) {
            try {
                var channel = channels.newConnector();
                opening = channel;
                sending = sendingGraph(channel).run(created);
            } catch (IOException e) {
                context.getSelf().tell(new StreamSession.ContentFailed("cannot open a connection: " + describe(e)));
            }
        }
        // If the node stops, the session's PostStop waits for its children, and so for a stream that is blocked on a
        // silent peer.
        context.spawnAnonymous(Behaviors.receive(Void.class)
                .onSignal(PostStop.class, stop -> {
                    closeChannels();
                    return Behaviors.same();
                })
                .build());
        if (receives) {
            var registration = receiving.expect(channels, receivingGraph().run(created));
            var at = registration.address();
            wire.send(new Listening(id, at.host(), at.port(), registration.key()));
        }
    }

    /**
     * Returns the granularity of throttling, reads and progress reports: at most one second of data at the lowest rate
     * limit. With larger pieces, a throttled stream would alternate between bursts and pauses that look like a stall.
     */
    private int pieceBytes() {
        return (int) Math.min(MAX_PIECE_BYTES, limits.throttles().limits().lowest(wire.toOtherDatacenter()));
    }

    private RunnableGraph<Pair<AsyncCallback<Outgoing>, AsyncCallback<Listening>>> sendingGraph(
            DataChannels.Connector channel) {
        return Source.fromGraph(new FileSource(Pacer.NONE, wire, limits.throttles()))
                .via(new ThrottleStage(limits.clock(), limits.throttles(), wire.toOtherDatacenter()))
                .toMat(new DataChannelSink(id, selection, channel, limits, store, this::tell), Keep.both())
                .withAttributes(ActorAttributes.dispatcher(SEND_DISPATCHER));
    }

    private RunnableGraph<AsyncCallback<InboundChannel>> receivingGraph() {
        var readSize = new ReadSizeHint(pieceBytes());
        return Source.fromGraph(new DataChannelSource(id, wire, readSize, this::tellAfterPeerReason))
                .toMat(new AppendSink(id, wire, limits, readSize, store, this::tell), Keep.left())
                .withAttributes(ActorAttributes.dispatcher(RECEIVE_DISPATCHER));
    }

    @Override
    public void send(TableId table, int sequence, long offset, StreamableFile file) {
        if (sending != null) {
            sending.first().invoke(new Outgoing(table, sequence, offset, file, pieceBytes()));
        }
    }

    @Override
    public void onMessage(StreamMessage message) {
        if (!(message instanceof Listening listening)) {
            context.getSelf()
                    .tell(new StreamSession.ProtocolViolated(
                            "sent content over the messaging network, but this node expects a data channel"));
        } else if (sending != null) {
            sending.second().invoke(listening);
        }
    }

    @Override
    public boolean usesDataChannel() {
        return true;
    }

    /**
     * Delays a failure report briefly. A failing sender closes its data channel and sends the actual cause over the
     * messaging network, and that cause is the better reason to report.
     */
    private void tellAfterPeerReason(StreamSession.Local message) {
        if (message instanceof StreamSession.ContentFailed && !closed) {
            var system = context.getSystem();
            system.scheduler().scheduleOnce(PEER_REASON_WAIT, () -> tell(message), system.executionContext());
        } else {
            tell(message);
        }
    }

    private void tell(StreamSession.Local message) {
        if (!closed) {
            context.getSelf().tell(message);
        }
    }

    @Override
    public void close() {
        closeChannels();
        if (materializer != null) {
            materializer.shutdown();
        }
    }

    /** Unblocks the streams. Thread-safe. */
    private void closeChannels() {
        closed = true;
        receiving.close();
        var outbound = opening;
        if (outbound != null) {
            close(outbound);
        }
    }
}
