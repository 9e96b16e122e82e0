package io.ringsim.streaming;

import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.stage.AbstractGraphStageWithMaterializedValue;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import io.ringsim.network.wire.Malformed;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.channel.InboundChannel;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads file headers and content from a data channel, strictly on demand. The channel arrives through the materialized
 * callback. Blocks while no data is available.
 */
final class DataChannelSource
        extends AbstractGraphStageWithMaterializedValue<
                SourceShape<DataChannelSource.Element>, AsyncCallback<InboundChannel>> {
    /** An element read from the data channel. */
    sealed interface Element {}

    /** The start of a file. */
    record Begin(File file) implements Element {}

    /**
     * A part of a file's content.
     *
     * @param bytes the content; valid only until the next element is requested
     * @param end the file offset just past this part
     */
    record Part(File file, ByteBuffer bytes, long end) implements Element {
        boolean isLast() {
            return end == file.header().bytes();
        }
    }

    private final Outlet<Element> out = Outlet.create("DataChannelSource.out");
    private final SourceShape<Element> shape = SourceShape.of(out);
    private final SessionId id;
    private final SessionWire wire;
    private final ReadSizeHint readSize;
    private final Consumer<StreamSession.Local> session;

    DataChannelSource(SessionId id, SessionWire wire, ReadSizeHint readSize, Consumer<StreamSession.Local> session) {
        this.readSize = readSize;
        this.id = id;
        this.wire = wire;
        this.session = session;
    }

    @Override
    public SourceShape<Element> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, AsyncCallback<InboundChannel>> createLogicAndMaterializedValuePair(
            Attributes attributes) {
        var logic = new Logic();
        return Pair.create(logic, logic.inboundChannels);
    }

    private final class Logic extends GraphStageLogic {
        private final AsyncCallback<InboundChannel> inboundChannels = createAsyncCallback(this::onChannel);
        private @Nullable InboundChannel channel;
        private @Nullable File current;
        private long position;

        Logic() {
            super(shape);
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    pushNext();
                }
            });
        }

        private void onChannel(InboundChannel opened) {
            channel = opened;
            if (isAvailable(out)) {
                pushNext();
            }
        }

        private void pushNext() {
            if (channel == null) {
                return;
            }
            try {
                if (current == null) {
                    begin(channel);
                } else {
                    part(channel, current);
                }
            } catch (IOException broken) {
                session.accept(new StreamSession.ContentFailed("cannot receive content from " + wire.peer() + where()
                        + ": " + DataChannelContent.describe(broken)));
            } catch (Malformed e) {
                session.accept(new StreamSession.ContentFailed(
                        FailureCause.CORRUPT_TRANSFER,
                        wire.peer() + " sent a malformed file header: " + e.getMessage()));
            }
        }

        private String where() {
            return current == null
                    ? ""
                    : ", file " + current.sequence() + " of " + current.table() + " at offset " + position;
        }

        private void begin(InboundChannel from) throws IOException, Malformed {
            var length = new byte[Integer.BYTES];
            int first = read(from, length, 0, length.length);
            if (first == 0) {
                return; // end of stream: the session decides whether any files are missing
            }
            if (first < length.length) {
                throw new EOFException("the connection closed in the middle of a file header");
            }
            int rest = FileFrame.checkLength(ByteBuffer.wrap(length).getInt()) + Integer.BYTES;
            var frame = Arrays.copyOf(length, length.length + rest);
            if (read(from, frame, length.length, rest) < rest) {
                throw new EOFException("the connection closed in the middle of a file header");
            }
            var file = FileFrame.read(id, frame);
            current = file;
            position = file.offset();
            push(out, new Begin(file));
        }

        private int read(InboundChannel from, byte[] into, int offset, int count) throws IOException {
            int done = 0;
            while (done < count) {
                var some = from.read(count - done);
                if (!some.hasRemaining()) {
                    return done;
                }
                int length = some.remaining();
                some.get(into, offset + done, length);
                done += length;
            }
            return done;
        }

        private void part(InboundChannel from, File file) throws IOException {
            var bytes = from.read((int) Math.min(readSize.bytes(), file.header().bytes() - position));
            if (!bytes.hasRemaining()) {
                throw new EOFException("the connection closed");
            }
            position += bytes.remaining();
            var part = new Part(file, bytes, position);
            current = part.isLast() ? null : file;
            push(out, part);
        }

        @Override
        public void postStop() {
            if (channel != null) {
                DataChannelContent.close(channel);
            }
        }
    }
}
