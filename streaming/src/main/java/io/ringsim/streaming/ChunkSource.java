package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.stage.AbstractGraphStageWithMaterializedValue;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.Credit;
import io.ringsim.streaming.StreamMessage.File;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Emits the received {@link Chunk}s of each {@link File}; the messages arrive through the materialized callback. Grants
 * the sender more credit as the disk consumes chunks, so the buffered bytes never exceed the window.
 */
final class ChunkSource
        extends AbstractGraphStageWithMaterializedValue<SourceShape<ReceivedChunk>, AsyncCallback<StreamMessage>> {
    /**
     * Credit is granted once half the window is consumed. This needs few messages and keeps the other half in flight.
     */
    private static final int CREDITS_PER_WINDOW = 2;

    private final Outlet<ReceivedChunk> out = Outlet.create("ArrivalSource.out");
    private final SourceShape<ReceivedChunk> shape = SourceShape.of(out);
    private final SessionId id;
    private final SessionWire wire;
    private final StreamingSettings.Chunks chunks;
    private final ActorRef<? super StreamSession.Command> session;

    ChunkSource(
            SessionId id,
            SessionWire wire,
            StreamingSettings.Chunks chunks,
            ActorRef<? super StreamSession.Command> session) {
        this.id = id;
        this.wire = wire;
        this.chunks = chunks;
        this.session = session;
    }

    @Override
    public SourceShape<ReceivedChunk> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, AsyncCallback<StreamMessage>> createLogicAndMaterializedValuePair(
            Attributes attributes) {
        var logic = new Logic();
        return Pair.create(logic, logic.messages);
    }

    private final class Logic extends GraphStageLogic {
        private final AsyncCallback<StreamMessage> messages = createAsyncCallback(this::onMessage);
        private final Queue<ReceivedChunk> waiting = new ArrayDeque<>();
        private @Nullable File current;
        private long expectedOffset;
        private long consumed;

        Logic() {
            super(shape);
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    pushNext();
                }
            });
        }

        @Override
        public void preStart() {
            wire.send(new Credit(id, chunks.windowBytes()));
        }

        private void onMessage(StreamMessage message) {
            if (message instanceof Chunk chunk) {
                onChunk(chunk);
            } else if (message instanceof File file) {
                onFile(file);
            }
        }

        private void onFile(File file) {
            if (current != null) {
                violated("file " + file.sequence() + " of " + file.table() + " started before the previous file ended");
                return;
            }
            current = file;
            expectedOffset = file.offset();
        }

        private void onChunk(Chunk chunk) {
            var file = current;
            if (file == null
                    || !chunk.table().equals(file.table())
                    || chunk.sequence() != file.sequence()
                    || chunk.offset() != expectedOffset
                    || chunk.length() > file.header().bytes() - expectedOffset) {
                violated("chunk at offset " + chunk.offset() + " of file " + chunk.sequence() + " of " + chunk.table()
                        + " is out of sequence");
                return;
            }
            var arrival = new ReceivedChunk(file, chunk);
            expectedOffset = arrival.end();
            current = arrival.isLast() ? null : file;
            waiting.add(arrival);
            if (isAvailable(out)) {
                pushNext();
            }
        }

        private void pushNext() {
            var arrival = waiting.poll();
            if (arrival == null) {
                return;
            }
            push(out, arrival);
            consumed +=
                    chunks.creditFor(arrival.chunk().length(), arrival.chunk().isPaced());
            if (consumed >= chunks.windowBytes() / CREDITS_PER_WINDOW) {
                wire.send(new Credit(id, consumed));
                consumed = 0;
            }
        }

        private void violated(String description) {
            session.tell(
                    new StreamSession.ContentFailed(wire.peer() + " violated the stream protocol: " + description));
        }
    }
}
