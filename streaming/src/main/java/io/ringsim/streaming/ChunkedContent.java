package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.japi.Pair;
import akka.stream.Materializer;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.RunnableGraph;
import akka.stream.javadsl.Source;
import akka.stream.stage.AsyncCallback;
import io.ringsim.data.TableId;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.Piece.Outgoing;
import io.ringsim.streaming.StreamMessage.Credit;
import io.ringsim.streaming.StreamMessage.Listening;
import org.jspecify.annotations.Nullable;

/**
 * Transfers file content as chunks over the messaging network. A session runs at most one Akka stream for sending and
 * one for receiving.
 *
 * <p>The sending stream splits files into pieces, reads them from disk, throttles them, and sends them as credit
 * allows. The receiving stream passes the chunks to the store, which verifies and writes them; the disk's demand becomes the sender's credit.
 */
final class ChunkedContent implements SessionContent {
    private final SessionId id;
    private final SessionWire wire;
    private final String selection;
    private final StreamLimits limits;
    private final Pacer pacer;
    private final ActorRef<LocalStore.Command> store;
    private final ActorContext<StreamSession.Command> context;
    private @Nullable Materializer materializer;
    private @Nullable Pair<AsyncCallback<Outgoing>, AsyncCallback<Long>> sending;
    private @Nullable AsyncCallback<StreamMessage> receiving;

    private ChunkedContent(
            SessionId id,
            SessionWire wire,
            String selection,
            StreamLimits limits,
            Pacer pacer,
            ActorRef<LocalStore.Command> store,
            ActorContext<StreamSession.Command> context) {
        this.id = id;
        this.wire = wire;
        this.selection = selection;
        this.limits = limits;
        this.pacer = pacer;
        this.store = store;
        this.context = context;
    }

    static SessionContent.Factory over(StreamLimits limits, Pacer pacer, ActorRef<LocalStore.Command> store) {
        return (context, id, wire, selection) -> new ChunkedContent(id, wire, selection, limits, pacer, store, context);
    }

    @Override
    public void begin(boolean sends, boolean receives) {
        if (!sends && !receives) {
            return;
        }
        var created = Materializer.createMaterializer(context);
        materializer = created;
        if (sends) {
            sending = sendingGraph().run(created);
        }
        if (receives) {
            receiving = receivingGraph().run(created);
        }
    }

    @Override
    public void send(TableId table, int sequence, long offset, StreamableFile file) {
        if (sending == null) {
            throw new IllegalStateException(id + ": the sending stream was not started");
        }
        int chunkBytes = limits.settings().chunks().bytesFor(file.bytes());
        sending.first().invoke(new Outgoing(table, sequence, offset, file, chunkBytes));
    }

    @Override
    public void onMessage(StreamMessage message) {
        if (message instanceof Credit credit) {
            if (sending != null) {
                sending.second().invoke(credit.bytes());
            }
        } else if (message instanceof Listening) {
            context.getSelf()
                    .tell(new StreamSession.ProtocolViolated(
                            "expects content on a data channel, but this node has no data channels"));
        } else if (receiving != null) {
            receiving.invoke(message);
        }
    }

    @Override
    public boolean usesDataChannel() {
        return false;
    }

    @Override
    public void close() {
        if (materializer != null) {
            materializer.shutdown();
        }
    }

    private RunnableGraph<Pair<AsyncCallback<Outgoing>, AsyncCallback<Long>>> sendingGraph() {
        return Source.fromGraph(new FileSource(pacer, wire, limits.throttles()))
                .via(new ReadStage(store, selection, context.getSelf()))
                .via(new ThrottleStage(limits.clock(), limits.throttles(), wire.toOtherDatacenter()))
                .toMat(new SendSink(id, wire, limits, context.getSelf()), Keep.both());
    }

    private RunnableGraph<AsyncCallback<StreamMessage>> receivingGraph() {
        return Source.fromGraph(new ChunkSource(id, wire, limits.settings().chunks(), context.getSelf()))
                .toMat(new WriteSink(id, wire, limits, store, context.getSelf()), Keep.left());
    }
}
