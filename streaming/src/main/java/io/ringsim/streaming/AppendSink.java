package io.ringsim.streaming;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.stream.Attributes;
import akka.stream.Inlet;
import akka.stream.SinkShape;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import io.ringsim.data.TableId;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.IncomingContent;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.StreamStore.IoFailed;
import io.ringsim.storage.StreamStore.Receive;
import io.ringsim.storage.StreamStore.Receiving;
import io.ringsim.storage.disk.CorruptFile;
import io.ringsim.storage.sstable.ContentReceiver;
import io.ringsim.streaming.DataChannelSource.Begin;
import io.ringsim.streaming.DataChannelSource.Element;
import io.ringsim.streaming.DataChannelSource.Part;
import io.ringsim.streaming.StreamMessage.File;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import scala.runtime.BoxedUnit;

/**
 * Appends the bytes read from a data channel to the files being received. Demands more input only after each write,
 * which propagates backpressure to the sender's disk. Notifies the session when a file is complete or corrupt.
 */
final class AppendSink extends GraphStage<SinkShape<Element>> {
    private final Inlet<Element> in = Inlet.create("AppendSink.in");
    private final SinkShape<Element> shape = SinkShape.of(in);
    private final SessionId id;
    private final SessionWire wire;
    private final StreamLimits limits;
    private final ReadSizeHint readSize;
    private final ActorRef<LocalStore.Command> store;
    private final Consumer<StreamSession.Local> session;

    AppendSink(
            SessionId id,
            SessionWire wire,
            StreamLimits limits,
            ReadSizeHint readSize,
            ActorRef<LocalStore.Command> store,
            Consumer<StreamSession.Local> session) {
        this.id = id;
        this.wire = wire;
        this.limits = limits;
        this.readSize = readSize;
        this.store = store;
        this.session = session;
    }

    @Override
    public SinkShape<Element> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private interface Step {
        void run() throws IOException;
    }

    private final class Logic extends GraphStageLogic {
        private final FileReception reception = new FileReception(wire.peer(), limits, session);
        /** The write handle for each table, cached after the store's first reply. */
        private final SortedMap<TableId, IncomingContent> tables = new TreeMap<>();

        private @Nullable File current;
        private @Nullable ContentReceiver content;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    var element = grab(in);
                    if (element instanceof Begin begin) {
                        begin(begin.file());
                    } else if (element instanceof Part part) {
                        writing(() -> append(part));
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

        private void begin(File file) {
            current = file;
            var known = tables.get(file.table());
            if (known != null) {
                open(file, known);
                return;
            }
            var receiving = new ReceiveId(id.plan(), wire.peer(), id.index(), file.table());
            store.tell(new Receive(receiving, Adapter.toTyped(stageActor().ref())));
        }

        private void onOutcome(Object outcome) {
            if (outcome instanceof Receiving receiving && current != null) {
                tables.put(current.table(), receiving.content());
                open(current, receiving.content());
            } else if (outcome instanceof IoFailed failed) {
                failed(failed.reason());
            }
        }

        private void open(File file, IncomingContent table) {
            writing(() -> {
                var opened = table.file(file.sequence(), file.offset());
                readSize.set(opened.preferredReadSize());
                content = opened;
            });
        }

        /** Runs a write step and pulls the next element, or reports the failure to the session. */
        private void writing(Step step) {
            try {
                step.run();
                pull(in);
            } catch (IOException failed) {
                failed(String.valueOf(failed.getMessage()));
            }
        }

        private void failed(String reason) {
            session.accept(new StreamSession.ContentFailed("cannot write: " + reason));
        }

        private void append(Part part) throws IOException {
            try {
                if (reception.isIntact() && content != null) {
                    content.append(part.bytes());
                    readSize.set(content.preferredReadSize());
                }
            } catch (CorruptFile corrupt) {
                reception.markCorrupt(String.valueOf(corrupt.getMessage()));
            }
            if (reception.consumed(part.file(), part.end(), false)) {
                reception.discarded(part.file(), discardCorrupt(part.file()));
            }
        }

        /** Discards the corrupt part of a file, and returns the number of valid bytes that remain. */
        private long discardCorrupt(File file) throws IOException {
            var table = requireNonNull(tables.get(file.table()));
            if (limits.settings().resumeRetries()) {
                return table.rewind(file.sequence());
            }
            table.discard(file.sequence());
            return 0;
        }
    }
}
