package io.ringsim.streaming;

import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.stage.AbstractGraphStageWithMaterializedValue;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import io.ringsim.data.Bytes;
import io.ringsim.streaming.Piece.Outgoing;
import java.util.ArrayDeque;
import java.util.Queue;

/** Splits files into pieces on demand, of the length that the {@link Pacer} chooses or else of the chunk size. Files are queued through the materialized callback and emitted in order. */
final class FileSource extends AbstractGraphStageWithMaterializedValue<SourceShape<Piece>, AsyncCallback<Outgoing>> {
    private final Outlet<Piece> out = Outlet.create("FileSource.out");
    private final SourceShape<Piece> shape = SourceShape.of(out);
    private final Pacer pacer;
    private final SessionWire wire;
    private final Throttles throttles;

    FileSource(Pacer pacer, SessionWire wire, Throttles throttles) {
        this.pacer = pacer;
        this.wire = wire;
        this.throttles = throttles;
    }

    @Override
    public SourceShape<Piece> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, AsyncCallback<Outgoing>> createLogicAndMaterializedValuePair(Attributes attributes) {
        var logic = new Logic();
        return Pair.create(logic, logic.files);
    }

    private final class Logic extends GraphStageLogic {
        private final AsyncCallback<Outgoing> files = createAsyncCallback(this::onFile);
        private final AsyncCallback<Long> paced = createAsyncCallback(length -> emit(length, true));
        private final Queue<Outgoing> waiting = new ArrayDeque<>();
        private long offset;
        private long streamBytes;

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
        public void postStop() {
            pacer.close(this);
        }

        private void onFile(Outgoing file) {
            streamBytes += file.file().bytes();
            waiting.add(file);
            if (waiting.size() == 1) {
                offset = file.from();
                if (isAvailable(out)) {
                    pushNext();
                }
            }
        }

        private void pushNext() {
            var file = waiting.peek();
            if (file == null) {
                return;
            }
            var rest = new Pacer.Rest(
                    this,
                    wire.self(),
                    wire.peer(),
                    file.file(),
                    offset,
                    offset == file.from(),
                    file.chunkBytes(),
                    streamBytes,
                    now -> throttles.of(file.file(), wire.toOtherDatacenter()).stream()
                            .map(throttle -> throttle.use(now))
                            .toList());
            if (!pacer.pace(rest, paced::invoke)) {
                emit(Math.min(rest.bytes(), file.chunkBytes()), false);
            }
        }

        private void emit(long length, boolean isPaced) {
            var file = waiting.element();
            push(out, new Piece(file, offset, length, isPaced, Bytes.EMPTY, false));
            offset += length;
            if (offset == file.file().bytes()) {
                waiting.remove();
                offset = waiting.isEmpty() ? 0 : waiting.element().from();
            }
        }
    }
}
