package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.Inlet;
import akka.stream.SinkShape;
import akka.stream.stage.AbstractGraphStageWithMaterializedValue;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.OutgoingContent;
import io.ringsim.storage.StreamStore.IoFailed;
import io.ringsim.storage.StreamStore.Open;
import io.ringsim.storage.StreamStore.Opened;
import io.ringsim.storage.sstable.ContentSource;
import io.ringsim.streaming.Piece.Outgoing;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamMessage.Listening;
import io.ringsim.streaming.channel.DataChannels;
import io.ringsim.streaming.channel.OutboundChannel;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import scala.runtime.BoxedUnit;

/**
 * Writes file pieces from disk to a data channel, with a header frame before each file. Connects once the peer's
 * address arrives through the materialized callback. Blocks while the channel is full.
 */
final class DataChannelSink
        extends AbstractGraphStageWithMaterializedValue<SinkShape<Piece>, AsyncCallback<Listening>> {
    private final Inlet<Piece> in = Inlet.create("DataChannelSink.in");
    private final SinkShape<Piece> shape = SinkShape.of(in);
    private final SessionId id;
    private final String selection;
    private final DataChannels.Connector opening;
    private final StreamLimits limits;
    private final ActorRef<LocalStore.Command> store;
    private final Consumer<StreamSession.Local> session;

    DataChannelSink(
            SessionId id,
            String selection,
            DataChannels.Connector opening,
            StreamLimits limits,
            ActorRef<LocalStore.Command> store,
            Consumer<StreamSession.Local> session) {
        this.id = id;
        this.selection = selection;
        this.opening = opening;
        this.limits = limits;
        this.store = store;
        this.session = session;
    }

    @Override
    public SinkShape<Piece> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, AsyncCallback<Listening>> createLogicAndMaterializedValuePair(Attributes attributes) {
        var logic = new Logic();
        return Pair.create(logic, logic.addresses);
    }

    private final class Logic extends GraphStageLogic {
        private final AsyncCallback<Listening> addresses = createAsyncCallback(this::onListening);
        private final ProgressMeter progress = new ProgressMeter(limits);
        private @Nullable OutboundChannel channel;
        private @Nullable OutgoingContent content;
        /** The file that is currently being sent. */
        private @Nullable ContentSource file;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    send(grab(in));
                }
            });
        }

        @Override
        public void preStart() {
            getStageActor(message -> {
                onOutcome(message._2());
                return BoxedUnit.UNIT;
            });
            store.tell(new Open(selection, Adapter.toTyped(stageActor().ref())));
        }

        private void onListening(Listening at) {
            if (channel != null) {
                session.accept(new StreamSession.ProtocolViolated("sent its data channel address twice"));
                return;
            }
            try {
                channel = opening.connect(new DataChannels.Address(at.host(), at.port()), at.key());
                begin();
            } catch (IOException failed) {
                session.accept(new StreamSession.ContentFailed(DataChannelContent.describe(failed)));
            }
        }

        private void onOutcome(Object outcome) {
            if (outcome instanceof Opened opened) {
                content = opened.content();
                begin();
            } else if (outcome instanceof IoFailed failed) {
                session.accept(StreamSession.ContentFailed.cannot("read", failed));
            }
        }

        /** Starts pulling once the channel is connected and the store has opened the content. */
        private void begin() {
            if (channel != null && content != null) {
                pull(in);
            }
        }

        private void send(Piece piece) {
            var out = piece.file();
            try {
                if (piece.isFirst()) {
                    open(out);
                }
                if (file != null && channel != null) {
                    file.transfer(piece.offset(), piece.length(), channel);
                }
            } catch (IOException failed) {
                session.accept(new StreamSession.ContentFailed(
                        IoFailed.reading(failed).cause(),
                        "cannot send "
                                + out.file().sstable() + " of " + out.table() + " at offset " + piece.offset() + ": "
                                + DataChannelContent.describe(failed)));
                return;
            }
            if (progress.shouldReport(piece.end(), out.file().bytes(), false)) {
                session.accept(new StreamSession.FileSending(
                        out.table(),
                        out.file().sstable(),
                        piece.end(),
                        out.file().bytes()));
            }
            pull(in);
        }

        private void open(Outgoing out) throws IOException {
            if (content != null && channel != null) {
                file = content.file(out.table(), out.file().sstable());
                channel.write(FileFrame.write(new File(id, out.table(), out.sequence(), out.from(), out.header())));
            }
        }

        @Override
        public void postStop() {
            DataChannelContent.close(opening);
        }
    }
}
