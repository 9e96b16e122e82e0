package io.ringsim.streaming;

import static java.util.Objects.requireNonNull;

import akka.NotUsed;
import akka.actor.typed.ActorRef;
import akka.japi.Pair;
import akka.stream.ActorAttributes;
import akka.stream.BoundedSourceQueue;
import akka.stream.javadsl.Source;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.storage.OutgoingContent;
import io.ringsim.storage.StreamStore.IoFailed;
import io.ringsim.storage.StreamStore.Open;
import io.ringsim.storage.StreamStore.Opened;
import io.ringsim.storage.sstable.ContentSource;
import io.ringsim.streaming.Piece.Outgoing;
import io.ringsim.streaming.StreamMessage.Listening;
import io.ringsim.streaming.StreamSession.ContentFailed;
import io.ringsim.streaming.channel.DataChannels;
import io.ringsim.streaming.channel.OutboundChannel;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The stream that writes files from disk to a data channel, with a header frame before each file. Blocks while it
 * connects, and while the channel is full.
 */
final class DataChannelSender {
    private static final String DISPATCHER = "ringsim.streaming.send-dispatcher";

    private final SessionStreams streams;
    private final ProgressMeter progress;
    private final CompletableFuture<Listening> address = new CompletableFuture<>();
    private final BoundedSourceQueue<Outgoing> files;

    // Used only by the stream, which sets them before it writes a piece.
    private @Nullable OutboundChannel channel;
    private @Nullable OutgoingContent content;
    private @Nullable ContentSource file;

    /** Starts the stream. Its files wait until the store has opened the content and the channel is connected. */
    DataChannelSender(SessionStreams streams, DataChannels.Connector connector) {
        this.streams = streams;
        this.progress = new ProgressMeter(streams.limits);
        streams.closing().thenRun(() -> DataChannelContent.close(connector));
        var opened = Source.single(streams.selection).via(new AskStage<>(this::open, this::onOpened));
        var connected = Source.completionStage(address).map(at -> connect(connector, at));
        this.files = streams.run(SessionStreams.<Outgoing>queue()
                .prepend(opened.zip(connected).mapConcat(ready -> List.<Outgoing>of()))
                .flatMapConcat(DataChannelSender::pieces)
                .mapAsync(1, streams::throttle)
                .map(this::write)
                .to(streams.end(() -> {}))
                .withAttributes(ActorAttributes.dispatcher(DISPATCHER)));
    }

    void offer(Outgoing outgoing) {
        files.offer(outgoing);
    }

    void onListening(Listening at) {
        if (!address.complete(at)) {
            streams.tell(new StreamSession.ProtocolViolated("sent its data channel address twice"));
        }
    }

    private static Source<Piece, NotUsed> pieces(Outgoing outgoing) {
        return Source.unfold(
                Optional.of(Piece.first(outgoing)), next -> next.map(piece -> Pair.create(piece.next(), piece)));
    }

    private boolean open(String selection, ActorRef<Object> replyTo) {
        streams.store.tell(new Open(selection, replyTo));
        return true;
    }

    private String onOpened(String selection, Object outcome) {
        if (outcome instanceof IoFailed failed) {
            throw new SessionStreams.Failure(ContentFailed.cannot("read", failed));
        }
        content = ((Opened) outcome).content();
        return selection;
    }

    private Listening connect(DataChannels.Connector connector, Listening at) {
        try {
            channel = connector.connect(new DataChannels.Address(at.host(), at.port()), at.key());
            return at;
        } catch (IOException failed) {
            throw new SessionStreams.Failure(new ContentFailed(DataChannelContent.describe(failed)));
        }
    }

    private Piece write(Piece piece) {
        var out = piece.file();
        var to = requireNonNull(channel);
        try {
            if (piece.isFirst()) {
                file = requireNonNull(content).file(out.table(), out.file().sstable());
                var announcement = out.announcement(streams.id);
                streams.wire.report(Direction.SENT, announcement);
                to.write(FileFrame.write(announcement));
            }
            requireNonNull(file).transfer(piece.offset(), piece.length(), to);
        } catch (IOException failed) {
            var reason = "cannot send " + out.file().sstable() + " of " + out.table() + " at offset " + piece.offset()
                    + ": " + DataChannelContent.describe(failed);
            throw new SessionStreams.Failure(
                    new ContentFailed(IoFailed.reading(failed).cause(), reason));
        }
        if (progress.shouldReport(piece.end(), out.file().bytes(), false)) {
            streams.tell(piece.progress());
        }
        return piece;
    }
}
