package io.ringsim.streaming;

import static io.ringsim.streaming.StreamRing.ITEMS;
import static io.ringsim.streaming.StreamRing.ORDERS;
import static io.ringsim.streaming.StreamRing.node;
import static io.ringsim.streaming.StreamRing.range;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.RequestListener;
import io.ringsim.client.RequestMeter;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.network.Channel;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.FileIdentity;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.Complete;
import io.ringsim.streaming.StreamMessage.Credit;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamMessage.FileHeader;
import io.ringsim.streaming.StreamMessage.KeepAlive;
import io.ringsim.streaming.StreamMessage.Listening;
import io.ringsim.streaming.StreamMessage.Prepare;
import io.ringsim.streaming.StreamMessage.PrepareAck;
import io.ringsim.streaming.StreamMessage.PrepareSyn;
import io.ringsim.streaming.StreamMessage.PrepareSynAck;
import io.ringsim.streaming.StreamMessage.Received;
import io.ringsim.streaming.StreamMessage.Retry;
import io.ringsim.streaming.StreamMessage.SessionFailed;
import io.ringsim.streaming.StreamMessage.StreamInit;
import io.ringsim.streaming.StreamMessage.Summary;
import io.ringsim.streaming.StreamSession.Command;
import io.ringsim.streaming.StreamSession.Ended;
import io.ringsim.streaming.StreamSession.FilesSelected;
import io.ringsim.streaming.StreamSession.Report;
import io.ringsim.streaming.StreamSession.TableReceived;
import io.ringsim.streaming.StreamSession.TableSent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One end of a session in isolation, with a sample of every message that it can receive. */
final class SessionFixture {
    static final SessionId ID = new SessionId("p", node(1), 0);
    static final FileHeader HEADER =
            new FileHeader("nb-1-big-Data.db", List.of(range(0, 10)), 100, 90, 1, List.of(), FileIdentity.ZERO);
    static final StreamableFile FILE = new StreamableFile(
            ORDERS,
            "nb-1-big-Data.db",
            Coverage.of(List.of(range(0, 10))),
            100,
            90,
            1,
            SizedData.NONE,
            FileIdentity.ZERO);

    final List<StreamMessage> sent = new ArrayList<>();
    final List<SessionMessage> observed = new ArrayList<>();
    final TestInbox<LocalStore.Command> store = TestInbox.create();
    final TestInbox<Report> owner = TestInbox.create();
    final RecordedContent content = new RecordedContent();
    final SessionRecorder recorder;
    final BehaviorTestKit<Command> kit;
    long now;

    private SessionFixture(StreamingSettings settings, boolean initiator, Optional<StreamPlan.Session> plan) {
        var self = node(initiator ? 1 : 2);
        var peer = node(initiator ? 2 : 1);
        recorder = new SessionRecorder(ID, self, peer, observed::add);
        var setup = new StreamSession.Setup(
                ID,
                new SessionWire(
                        new SentMessages(), self, peer, false, recorder, /* isNumbered= */ false, new MessageNumbers()),
                "Bootstrap",
                settings,
                new NodePolicy(
                        StreamLimits.of(settings, new SetClock()),
                        new RequestMeter(RequestListener.NONE, new SetClock())),
                new SetClock(),
                store.getRef(),
                (context, id, wire, selection) -> content,
                ranges -> true,
                owner.getRef(),
                (step, end) -> {},
                () -> 0);
        kit = BehaviorTestKit.create(plan.map(session -> StreamSession.initiate(
                        setup,
                        session,
                        new RangeStreamer.Stream(
                                ID.plan(),
                                "Bootstrap",
                                session.transfers(),
                                TestInbox.<RangeStreamer.Event>create().getRef()),
                        Succession.NONE))
                .orElseGet(() -> StreamSession.follow(setup)));
    }

    static SessionFixture initiating(StreamingSettings settings, StreamPlan.Session plan) {
        return new SessionFixture(settings, true, Optional.of(plan));
    }

    static SessionFixture following(StreamingSettings settings) {
        return new SessionFixture(settings, false, Optional.empty());
    }

    List<Ended> outcomes() {
        return owner.getAllReceived().stream()
                .filter(Ended.class::isInstance)
                .map(Ended.class::cast)
                .toList();
    }

    /** Reports, as the transfer task does, that the only file of ORDERS is acknowledged. */
    void finishSending() {
        recorder.onMessage(Direction.SENT, new File(ID, ORDERS, 0, 0, HEADER));
        kit.run(new StreamSession.FileSent(ORDERS, 0));
        kit.run(new TableSent(ORDERS));
    }

    /** Reports, as the receive task does, that the only file of ITEMS is durable and then live. */
    void finishReceiving() {
        receiveFile();
        kit.run(new TableReceived(ITEMS));
    }

    /** Reports that the only file of ITEMS has started and is durable. */
    void receiveFile() {
        recorder.onMessage(Direction.RECEIVED, new File(ID, ITEMS, 0, 0, HEADER));
        kit.run(new StreamSession.FileReceived(ITEMS, 0));
    }

    /** Asserts that the session, whose only task is the commit of ITEMS, completes although the peer's end is gone. */
    void assertCommitsWithoutPeer(StreamingSettings settings) {
        sent.clear();
        kit.run(new SessionFailed(ID, FailureCause.CONNECTION, "n2 has no such session"));
        now += settings.timeouts().streamingSocketTimeout().toNanos();
        kit.run(StreamSession.Tick.INSTANCE);
        assertThat(outcomes()).isEmpty();
        assertThat(sent).isEmpty();

        kit.run(new TableReceived(ITEMS));
        assertThat(outcomes())
                .singleElement()
                .matches(ended -> ended.event().result().completed());
    }

    private final class SetClock implements Clock {
        @Override
        public long nanos() {
            return now;
        }

        @Override
        public Instant instant() {
            return Instant.EPOCH.plusNanos(now);
        }
    }

    private final class SentMessages implements Network {
        @Override
        public <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox) {}

        @Override
        public void detach(NodeId node) {}

        @Override
        public <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message) {
            sent.add((StreamMessage) message);
        }
    }

    /** A content transport that records calls and transfers nothing. */
    static final class RecordedContent implements SessionContent {
        final List<Object> reported = new ArrayList<>();

        @Override
        public void begin(List<TableId> sent, List<TableId> received) {
            reported.add("sends " + !sent.isEmpty() + ", receives " + !received.isEmpty());
        }

        @Override
        public FileQueue queueFor(TableId table) {
            return (sequence, offset, file) -> reported.add(file);
        }

        @Override
        public void onMessage(StreamMessage message) {
            reported.add(message);
        }

        @Override
        public boolean usesDataChannel() {
            return false;
        }

        @Override
        public void close() {
            reported.add("closed");
        }
    }

    static Map<Class<?>, Command> samples() {
        var samples = new LinkedHashMap<Class<?>, Command>();
        for (var sample : List.of(
                new StreamInit(ID, "Bootstrap", false),
                new Prepare(ID, List.of(), List.of(new Summary(ITEMS, 1, 100))),
                new PrepareSyn(ID, List.of(), List.of(new Summary(ITEMS, 1, 100))),
                new PrepareSynAck(ID, List.of(new Summary(ITEMS, 1, 100))),
                new PrepareAck(ID),
                new StreamMessage.Kept(ID, StreamMessage.Holdings.NONE),
                new StreamMessage.DiscardKept(ID),
                new StreamMessage.Numbered(StreamMessage.Numbered.Lane.CONTROL, 1, false, new PrepareAck(ID)),
                new StreamSession.KeptListed(StreamStore.Kept.NOTHING),
                new StreamSession.KeptFileDamaged(ITEMS, 0),
                new StreamMessage.StreamRequest(ID, "Bootstrap", List.of(), List.of(new Summary(ITEMS, 1, 100))),
                new StreamMessage.StreamInitiate(ID, "Bootstrap", List.of(new Summary(ITEMS, 1, 100))),
                new StreamMessage.StreamInitiateDone(ID),
                new StreamMessage.StreamFinished(ID, ORDERS, 0, false, 0),
                new File(ID, ITEMS, 0, 0, HEADER),
                new Chunk(ID, ITEMS, 0, 0, 100, false, false, Bytes.EMPTY),
                new Received(ID, ORDERS, 0),
                new Retry(ID, ORDERS, 0, 0),
                new Credit(ID, 1_000),
                new Listening(ID, "n1.example", 7_000, Bytes.utf8("key")),
                new Complete(ID),
                new SessionFailed(ID, FailureCause.OTHER, "enough"),
                new KeepAlive(ID, ""),
                new FilesSelected(List.of(FILE), new TreeMap<>()),
                new StreamSession.ConnectionLost("reset"),
                new StreamSession.Cancel("no more"),
                new StreamSession.FileProgressed(Direction.SENT, ORDERS, 0, 50),
                new StreamSession.FileArrived(ITEMS, 0, HEADER),
                new StreamSession.FileCorrupt(ITEMS, 0, "bits flipped", 0),
                new StreamSession.ContentFailed("disk on fire"),
                new StreamSession.ProtocolViolated("lied"),
                new StreamSession.FileSent(ORDERS, 0),
                new StreamSession.FileReceived(ITEMS, 0),
                new TableSent(ORDERS),
                new TableReceived(ITEMS),
                new StreamSession.RetryDue(new StreamMessage.Retry(ID, ITEMS, 0, 0)),
                StreamSession.RateDue.INSTANCE,
                new StreamSession.PolicyAnswered(Behaviors::same),
                new StreamSession.PolicyOverdue(0),
                StreamSession.Tick.INSTANCE)) {
            samples.put(sample.getClass(), sample);
        }
        return samples;
    }

    static Stream<Class<?>> leaves(Class<?> type) {
        var permitted = type.getPermittedSubclasses();
        return permitted == null ? Stream.of(type) : Stream.of(permitted).flatMap(SessionFixture::leaves);
    }
}
