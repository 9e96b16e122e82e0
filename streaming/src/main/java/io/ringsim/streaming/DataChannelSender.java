package io.ringsim.streaming;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.stream.ActorAttributes;
import akka.stream.BoundedSourceQueue;
import akka.stream.javadsl.Source;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.FailureCause;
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

    // Used only by the stream. Its preparation sets the channel and the content before any file is emitted, and the
    // first piece of each file sets the current file.
    private @Nullable OutboundChannel channel;
    private @Nullable OutgoingContent content;
    private @Nullable ContentSource currentFile;

    /** Starts the stream. Its files wait until the store has opened the content and the channel is connected. */
    DataChannelSender(SessionStreams streams, DataChannels.Connector connector) {
        this.streams = streams;
        this.progress = new ProgressMeter(streams.limits);
        streams.limits.throttles().onDataChannel();
        streams.closing().thenRun(() -> DataChannelContent.close(connector));
        var opened = Source.single(streams.selectionId).via(new AskStage<>(this::open, this::onOpened));
        var connected = Source.completionStage(address).map(listening -> connect(connector, listening));
        // This source emits nothing. It only holds back the files until both preparations have completed.
        var preparation = opened.zip(connected).mapConcat(ready -> List.<Outgoing>of());
        this.files = streams.run(SessionStreams.<Outgoing>queue()
                .prepend(preparation)
                .map(Piece::first)
                .via(new AskStage<>(this::awaitThrottles, (piece, allowed) -> (Piece) allowed, Piece::next))
                .map(this::write)
                .to(streams.endSink(() -> {}))
                .withAttributes(ActorAttributes.dispatcher(DISPATCHER)));
    }

    void offer(Outgoing outgoing) {
        files.offer(outgoing);
    }

    void onListening(Listening listening) {
        if (!address.complete(listening)) {
            streams.tell(new StreamSession.ProtocolViolated("sent its data channel address twice"));
        }
    }

    /**
     * Replies with the piece when it may be sent, shortened to one second of data at the lowest rate. With larger pieces, a
     * throttled stream would alternate between bursts and pauses that look like a stall.
     */
    private boolean awaitThrottles(Piece piece, ActorRef<Object> replyTo) {
        long rate = streams.limits.throttles().lowestRate(streams.wire.toOtherDatacenter());
        streams.throttle(rate == 0 ? piece : piece.limitedTo(rate))
                .thenAccept(
                        allowed -> replyTo.tell(allowed.limitedTo(lowestLimit()))); // it may have been cut meanwhile
        return true;
    }

    private long lowestLimit() {
        return streams.limits.throttles().limits().lowestLimit(streams.wire.toOtherDatacenter());
    }

    private boolean open(String selectionId, ActorRef<Object> replyTo) {
        streams.store.tell(new Open(selectionId, replyTo));
        return true;
    }

    private String onOpened(String selectionId, Object outcome) {
        if (outcome instanceof IoFailed failure) {
            throw new SessionStreams.Failure(ContentFailed.cannot("read", failure));
        }
        content = ((Opened) outcome).content();
        return selectionId;
    }

    private Listening connect(DataChannels.Connector connector, Listening listening) {
        try {
            channel = connector.connect(new DataChannels.Address(listening.host(), listening.port()), listening.key());
            return listening;
        } catch (IOException failure) {
            throw new SessionStreams.Failure(
                    new ContentFailed(FailureCause.CONNECTION, DataChannelContent.describe(failure)));
        }
    }

    private Piece write(Piece piece) {
        var outgoing = piece.file();
        var connectedChannel = requireNonNull(channel);
        try {
            if (piece.isFirst()) {
                currentFile = requireNonNull(content)
                        .file(outgoing.table(), outgoing.file().sstable());
                var announcement = outgoing.announcement(streams.id);
                streams.wire.recorder().onMessage(Direction.SENT, announcement);
                connectedChannel.write(FileFrame.write(announcement));
            }
            // The receiver can have a part of the piece, or end the session, before the call returns.
            streams.wire
                    .recorder()
                    .onContent(Direction.SENT, outgoing.table(), outgoing.sequence(), piece.offset(), piece.length());
            requireNonNull(currentFile).transfer(piece.offset(), piece.length(), connectedChannel);
        } catch (IOException failure) {
            var reason = "cannot send " + outgoing.file().sstable() + " of " + outgoing.table() + " at offset "
                    + piece.offset() + ": " + DataChannelContent.describe(failure);
            // One call reads the file and writes to the channel, so only corruption is known to be local.
            boolean isCorrupt = IoFailed.of(failure).cause() == FailureCause.CORRUPT_FILE;
            throw new SessionStreams.Failure(
                    new ContentFailed(isCorrupt ? FailureCause.CORRUPT_FILE : FailureCause.CONNECTION, reason),
                    failure);
        }
        if (progress.tryClaimReport(piece.end(), outgoing.file().bytes(), /* isPaced= */ false)) {
            streams.tell(piece.progress());
        }
        return piece;
    }
}
