package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.stream.Attributes;
import akka.stream.Inlet;
import akka.stream.SinkShape;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.StreamStore.ChunkWritten;
import io.ringsim.storage.StreamStore.Corrupt;
import io.ringsim.storage.StreamStore.Discard;
import io.ringsim.storage.StreamStore.IoFailed;
import io.ringsim.storage.StreamStore.Rewind;
import io.ringsim.storage.StreamStore.Rewound;
import io.ringsim.storage.StreamStore.Write;
import io.ringsim.streaming.StreamMessage.File;
import java.util.ArrayDeque;
import java.util.Queue;
import scala.runtime.BoxedUnit;

/**
 * Writes received chunks to disk one at a time. Demands the next chunk only after each write, which propagates
 * backpressure to the sender's disk. Notifies the session when a file is complete or corrupt.
 */
final class WriteSink extends GraphStage<SinkShape<ReceivedChunk>> {
    private final Inlet<ReceivedChunk> in = Inlet.create("WriteSink.in");
    private final SinkShape<ReceivedChunk> shape = SinkShape.of(in);
    private final SessionId id;
    private final SessionWire wire;
    private final StreamLimits limits;
    private final ActorRef<LocalStore.Command> store;
    private final ActorRef<? super StreamSession.Command> session;

    WriteSink(
            SessionId id,
            SessionWire wire,
            StreamLimits limits,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super StreamSession.Command> session) {
        this.id = id;
        this.wire = wire;
        this.limits = limits;
        this.store = store;
        this.session = session;
    }

    @Override
    public SinkShape<ReceivedChunk> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        private final FileReception reception = new FileReception(wire.peer(), limits, session::tell);
        /** The chunk that is being written, if any. */
        private final Queue<ReceivedChunk> writing = new ArrayDeque<>(1);

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    var arrival = grab(in);
                    if (arrival.chunk().corrupt()) {
                        reception.markCorrupt("checksum mismatch");
                    }
                    if (reception.isIntact()) {
                        write(arrival);
                    } else {
                        consumed(arrival);
                    }
                }
            });
        }

        @Override
        public void preStart() {
            getStageActor(message -> {
                onOutcome(message._2());
                return BoxedUnit.UNIT;
            });
            pull(in);
        }

        private void write(ReceivedChunk arrival) {
            writing.add(arrival);
            var file = arrival.file();
            var chunk = arrival.chunk();
            store.tell(new Write(
                    receiving(file),
                    file.sequence(),
                    chunk.offset(),
                    chunk.length(),
                    chunk.content(),
                    file.header().isEntire(),
                    chunk.isPaced(),
                    Adapter.toTyped(stageActor().ref())));
        }

        private void onOutcome(Object outcome) {
            var arrival = writing.remove();
            if (outcome instanceof ChunkWritten) {
                consumed(arrival);
            } else if (outcome instanceof Corrupt corrupt) {
                reception.markCorrupt(corrupt.reason());
                consumed(arrival);
            } else if (outcome instanceof Rewound rewound) {
                reception.discarded(arrival.file(), rewound.offset());
                pull(in);
            } else if (outcome instanceof IoFailed failed) {
                session.tell(StreamSession.ContentFailed.cannot("write", failed));
            }
        }

        private void consumed(ReceivedChunk arrival) {
            var file = arrival.file();
            if (!reception.consumed(file, arrival.end(), arrival.chunk().isPaced())) {
                pull(in);
            } else if (limits.settings().resumeRetries()) {
                writing.add(arrival);
                store.tell(new Rewind(
                        receiving(file),
                        file.sequence(),
                        Adapter.toTyped(stageActor().ref())));
            } else {
                store.tell(new Discard(receiving(file), file.sequence()));
                reception.discarded(file, 0);
                pull(in);
            }
        }

        private ReceiveId receiving(File file) {
            return new ReceiveId(id.plan(), wire.peer(), id.index(), file.table());
        }
    }
}
