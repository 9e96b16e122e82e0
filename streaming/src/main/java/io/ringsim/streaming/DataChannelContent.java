package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.TableId;
import io.ringsim.spi.LocalStore;
import io.ringsim.streaming.Piece.Outgoing;
import io.ringsim.streaming.StreamMessage.Listening;
import io.ringsim.streaming.StreamSession.ContentFailed;
import io.ringsim.streaming.channel.DataChannels;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers file content over data channels: one for everything a session sends, and one for everything it receives.
 * The stream elements do not own their bytes. An outgoing element only names a region of a file, and an incoming element
 * refers to a reusable buffer, which is refilled when the disk signals demand.
 *
 * <p>Each stream blocks a thread of the send or receive dispatcher while it waits for its channel or disk. Closing the
 * channel unblocks the thread.
 */
final class DataChannelContent implements SessionContent {
    private static final int CHUNKS_PER_PIECE = 4;
    private static final int MAX_PIECE_BYTES = 4 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(DataChannelContent.class);

    private final ActorContext<StreamSession.Command> context;
    private final SessionStreams streams;
    private final DataChannels channels;
    private @Nullable DataChannelSender sender;

    private DataChannelContent(
            ActorContext<StreamSession.Command> context, SessionStreams streams, DataChannels channels) {
        this.context = context;
        this.streams = streams;
        this.channels = channels;
    }

    static SessionContent.Factory factory(
            DataChannels channels, StreamLimits limits, ActorRef<LocalStore.Command> store) {
        return (context, id, wire, selectionId) -> new DataChannelContent(
                context, new SessionStreams(context, id, wire, selectionId, limits, store), channels);
    }

    /** Closes a resource, and only logs a failure. */
    static void close(Closeable resource) {
        try {
            resource.close();
        } catch (IOException failure) {
            LOG.debug("cannot close a streaming resource", failure);
        }
    }

    /** Returns the exception's message, or its class name if it has no message. */
    static String describe(IOException failure) {
        var message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : message;
    }

    @Override
    public void begin(List<TableId> sent, List<TableId> received) {
        if (sent.isEmpty() && received.isEmpty()) {
            return;
        }
        if (!sent.isEmpty()) {
            try {
                sender = new DataChannelSender(streams, channels.newConnector());
            } catch (IOException e) {
                streams.tell(new ContentFailed("cannot open a connection: " + describe(e)));
            }
        }
        unblockStreamsOnStop();
        if (!received.isEmpty()) {
            new DataChannelReceiver(streams, pieceBytes()).start(channels);
        }
    }

    /**
     * Spawns a child that unblocks the streams when it is stopped. The session's own PostStop comes too late: it waits for
     * all children, and so for a stream that is blocked on a silent peer.
     */
    private void unblockStreamsOnStop() {
        context.spawnAnonymous(Behaviors.receive(Void.class)
                .onSignal(PostStop.class, stop -> {
                    streams.unblock();
                    return Behaviors.same();
                })
                .build());
    }

    /** Returns the size of the largest piece. A policy changes the rate often, and so needs smaller pieces. */
    private int pieceBytes() {
        var settings = streams.limits.settings();
        int chunks = settings.hasPolicyPlugin() ? 1 : CHUNKS_PER_PIECE;
        return Math.min(MAX_PIECE_BYTES, chunks * settings.chunks().bytesMax());
    }

    @Override
    public FileQueue queueFor(TableId table) {
        var started = sender;
        if (started == null) {
            // The channel could not be opened, which fails the session.
            return (sequence, offset, file) -> {};
        }
        return (sequence, offset, file) -> started.offer(new Outgoing(table, sequence, offset, file, pieceBytes()));
    }

    @Override
    public void onMessage(StreamMessage message) {
        if (!(message instanceof Listening listening)) {
            streams.tell(new StreamSession.ProtocolViolated(
                    "sent content over the messaging network, but this node expects a data channel"));
        } else if (sender != null) {
            sender.onListening(listening);
        }
    }

    @Override
    public boolean usesDataChannel() {
        return true;
    }

    @Override
    public void close() {
        streams.close();
    }
}
