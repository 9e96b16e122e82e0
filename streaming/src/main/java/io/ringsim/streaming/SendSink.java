package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.Inlet;
import akka.stream.SinkShape;
import akka.stream.stage.AbstractGraphStageWithMaterializedValue;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.File;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Sends pieces as chunk messages, with a header before each file, as far as the receiver's credit allows. Credit
 * arrives through the materialized callback.
 */
final class SendSink extends AbstractGraphStageWithMaterializedValue<SinkShape<Piece>, AsyncCallback<Long>> {
    private final Inlet<Piece> in = Inlet.create("SendSink.in");
    private final SinkShape<Piece> shape = SinkShape.of(in);
    private final SessionId id;
    private final SessionWire wire;
    private final StreamLimits limits;
    private final ActorRef<? super StreamSession.Command> session;

    SendSink(SessionId id, SessionWire wire, StreamLimits limits, ActorRef<? super StreamSession.Command> session) {
        this.id = id;
        this.wire = wire;
        this.limits = limits;
        this.session = session;
    }

    @Override
    public SinkShape<Piece> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, AsyncCallback<Long>> createLogicAndMaterializedValuePair(Attributes attributes) {
        var logic = new Logic();
        return Pair.create(logic, logic.grants);
    }

    private final class Logic extends GraphStageLogic {
        private final AsyncCallback<Long> grants = createAsyncCallback(this::onGrant);
        private final ProgressMeter progress = new ProgressMeter(limits);
        /** The piece that is waiting for credit, if any. */
        private final Queue<Piece> waiting = new ArrayDeque<>(1);

        private long granted;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    waiting.add(grab(in));
                    sendIfGranted();
                }
            });
        }

        @Override
        public void preStart() {
            pull(in);
        }

        private void onGrant(long bytes) {
            granted += bytes;
            sendIfGranted();
        }

        private void sendIfGranted() {
            var piece = waiting.peek();
            if (piece == null) {
                return;
            }
            long credit = limits.settings().chunks().creditFor(piece.length(), piece.isPaced());
            if (credit <= granted) {
                waiting.remove();
                granted -= credit;
                send(piece);
                pull(in);
            }
        }

        private void send(Piece piece) {
            var out = piece.file();
            var file = out.file();
            if (piece.isFirst()) {
                wire.send(new File(id, out.table(), out.sequence(), out.from(), out.header()));
            }
            wire.send(new Chunk(
                    id,
                    out.table(),
                    out.sequence(),
                    piece.offset(),
                    piece.length(),
                    piece.isPaced(),
                    piece.corrupt(),
                    piece.content()));
            if (progress.shouldReport(piece.end(), file.bytes(), piece.isPaced())) {
                session.tell(new StreamSession.FileSending(out.table(), file.sstable(), piece.end(), file.bytes()));
            }
        }
    }
}
