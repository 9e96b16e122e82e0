package io.ringsim.network.remote;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Bytes;
import io.ringsim.network.Inbox;
import io.ringsim.network.Letter;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a real host against a remote host that the test simulates frame by frame. */
@Tag("full")
class MessagingServiceTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final long THEIRS = 77;
    private static final String SERVICE = "ringsim-messaging-ring.1";

    private final ArteryHost host = ArteryHost.start();
    private final ArteryHost played = ArteryHost.start();
    private final TestProbe<Object> arrived = TestProbe.create(played.system());
    private final TestProbe<String> reported = TestProbe.create(host.system());
    private Optional<Address> hostOfB = Optional.of(played.address());
    private final HostNetwork network = host.network(node -> hostOfB);
    private final ActorRef<Frame> office;
    private final ActorRef<Frame> theirs;
    private final WireCodec codec = new WireCodec(1000);

    MessagingServiceTest() {
        ActorRef<Object> puppet = played.system()
                .systemActorOf(
                        Behaviors.receiveMessage(frame -> {
                            if (frame instanceof Frame.Batch batch) {
                                batch.envelopes().forEach(arrived.getRef()::tell);
                            } else {
                                arrived.getRef().tell(frame);
                            }
                            return Behaviors.same();
                        }),
                        SERVICE,
                        Props.empty());
        theirs = puppet.narrow();
        office = ActorRefResolver.get(played.system()).resolveActorRef(host.address() + "/system/" + SERVICE);
        network.attach(A, Letter.POST, new Inbox<>() {
            @Override
            public void onMessage(NodeId from, Letter message) {
                reported.getRef().tell(message.text());
            }

            @Override
            public void onConnectionLost(NodeId peer, String reason) {
                reported.getRef().tell("lost " + peer + ": " + reason);
            }
        });
        network.attach(
                A,
                Letter.RADIO,
                Inbox.ofDatagrams((from, letter) -> reported.getRef().tell(letter.text())));
    }

    @AfterEach
    void stop() {
        host.close();
        played.close();
    }

    @Test
    void numbersTheMessagesOfAConnection() {
        post("one");
        post("two");
        long line = answerHello();

        assertThat(line).isPositive();
        assertThat(next(Frame.Envelope.class).sequence()).isZero();
        assertThat(next(Frame.Envelope.class).sequence()).isOne();
        tell(line, 1, 0, "back");
        reported.expectMessage("back");
    }

    @Test
    void aSequenceGapBreaksTheConnectionOnceAndDropsLaterMessages() {
        long line = greet();

        tell(line, 1, 0, "zero");
        tell(line, 1, 2, "two");
        tell(line, 1, 3, "three");
        tell(line, 2, 0, "anew");

        reported.expectMessage("zero");
        reported.expectMessage("lost b: 1 messages from b to a were lost");
        reported.expectMessage("anew");
        assertThat(next(Frame.Reset.class))
                .isEqualTo(new Frame.Reset(THEIRS, 1, A, B, "post", "1 messages from b to a were lost"));
    }

    @Test
    void theMessagesOfABatchAreDeliveredAndCheckedOneByOne() {
        long line = greet();

        office.tell(new Frame.Batch(
                line,
                List.of(
                        letter(line, 1, 0, "zero"),
                        letter(line, 1, 1, "one"),
                        letter(line, 1, 3, "three"),
                        letter(line, 2, 0, "anew"))));

        reported.expectMessage("zero");
        reported.expectMessage("one");
        reported.expectMessage("lost b: 1 messages from b to a were lost");
        reported.expectMessage("anew");
    }

    @Test
    void aSingleMessageDoesNotWaitForAHeartbeat() {
        var hourly = new HostNetworkSettings(Duration.ofHours(1), Duration.ofHours(2), 8, 1 << 20);
        var sender = HostNetwork.create(host.system(), "quiet", node -> Optional.of(played.address()), hourly);
        var receiver = HostNetwork.create(played.system(), "quiet", node -> Optional.of(host.address()), hourly);
        receiver.attach(
                B,
                Letter.RADIO,
                Inbox.ofDatagrams((from, letter) -> reported.getRef().tell(letter.text())));

        for (var text : List.of("first", "second")) {
            sender.send(A, B, Letter.RADIO, Letter.of(text));

            reported.expectMessage(Duration.ofSeconds(20), text);
        }
    }

    @Test
    void messagesAreDeliveredOnTheDispatcherOfArtery() {
        network.attach(
                A,
                Letter.RADIO,
                Inbox.ofDatagrams((from, letter) ->
                        reported.getRef().tell(Thread.currentThread().getName())));

        office.tell(new Frame.Envelope(greet(), 0, 0, B, A, "radio", "Letter", body("fine")));

        assertThat(reported.receiveMessage()).contains("akka.remote.default-remote-dispatcher");
    }

    @Test
    void theHeartbeatRevealsTheLossOfTheLastMessage() {
        long line = greet();
        tell(line, 1, 0, "zero");

        office.tell(new Frame.Heartbeat(line, 2, 0, 0));

        reported.expectMessage("zero");
        assertThat(reported.receiveMessage())
                .startsWith("lost b: messages from akka://ring@")
                .endsWith("were lost");
        assertThat(next(Frame.Goodbye.class).connectionId()).isEqualTo(THEIRS);
    }

    @Test
    void aResetBreaksOnlyTheConnectionItNames() {
        post("one");
        long line = answerHello();
        long connection = next(Frame.Envelope.class).connection();

        office.tell(new Frame.Reset(line, connection + 1, B, A, "post", "wrong"));
        office.tell(new Frame.Reset(line, connection, B, A, "post", "right"));
        office.tell(new Frame.Reset(line, connection, B, A, "post", "again"));
        tell(line, connection, 0, "old");
        tell(line, connection + 1, 0, "anew");

        reported.expectMessage("lost b: right");
        reported.expectMessage("anew");
    }

    @Test
    void aNewConnectionOfThePeerEndsTheOldOne() {
        long line = greet();

        tell(line, 1, 0, "zero");
        tell(line, 2, 0, "anew");

        reported.expectMessage("zero");
        reported.expectMessage("lost b: b opened a new connection");
        reported.expectMessage("anew");
    }

    @Test
    void anUnknownMessageTypeBreaksBothEnds() {
        long line = greet();

        office.tell(new Frame.Envelope(line, 1, 0, B, A, "post", "Parcel", Bytes.EMPTY));

        reported.expectMessage("lost b: a rejected a message: channel post has no message type 'Parcel' on this host");
        assertThat(next(Frame.Reset.class).reason()).contains("Parcel");
    }

    @Test
    void anUnreadableBodyBreaksBothEnds() {
        long line = greet();

        office.tell(new Frame.Envelope(line, 1, 0, B, A, "post", "Letter", Bytes.of((byte) 1)));

        assertThat(reported.receiveMessage()).startsWith("lost b: a rejected a message: Letter is unreadable");
        assertThat(next(Frame.Reset.class).reason()).contains("Letter is unreadable");
    }

    @Test
    void anUnreadableDatagramIsIgnored() {
        long line = greet();

        office.tell(new Frame.Envelope(line, 0, 0, B, A, "radio", "Letter", Bytes.of((byte) 1)));
        office.tell(new Frame.Envelope(line, 0, 0, B, A, "nowhere", "Letter", Bytes.EMPTY));
        office.tell(new Frame.Envelope(line, 0, 0, B, A, "post", "Letter", Bytes.EMPTY));
        office.tell(new Frame.Envelope(line + 9, 0, 0, B, A, "radio", "Letter", body("wrong line")));
        office.tell(new Frame.Envelope(line, 0, 0, B, A, "radio", "Letter", body("fine")));

        reported.expectMessage("fine");
    }

    @Test
    void aChannelWithoutAnInboxIsReset() {
        long line = greet();

        office.tell(new Frame.Envelope(line, 1, 0, B, A, "nowhere", "Letter", body("x")));

        assertThat(next(Frame.Reset.class).reason()).isEqualTo("connection reset by a");
    }

    @Test
    void aRestartedHostLosesItsConnections() {
        long line = greet();
        tell(line, 1, 0, "zero");
        reported.expectMessage("zero");

        office.tell(new Frame.Hello(Frame.VERSION, THEIRS + 1, theirs));

        assertThat(reported.receiveMessage()).startsWith("lost b: akka://").endsWith("reconnected or restarted");
        assertThat(next(Frame.Goodbye.class).connectionId()).isEqualTo(THEIRS);
        assertThat(next(Frame.Welcome.class).number()).isNotEqualTo(line);
    }

    @Test
    void aHelloWithAnotherVersionIsRejected() {
        post("one");
        next(Frame.Hello.class);

        office.tell(new Frame.Hello(2, THEIRS, theirs));

        assertThat(next(Frame.Goodbye.class).reason())
                .contains("uses messaging protocol version " + Frame.VERSION + ", but the other host uses version 2");
    }

    @Test
    void aWelcomeWithAnotherVersionIsReported() {
        post("one");
        long line = next(Frame.Hello.class).number();

        office.tell(new Frame.Welcome(line, 2, THEIRS, theirs));

        assertThat(reported.receiveMessage())
                .startsWith("lost b: ")
                .contains("uses messaging protocol version " + Frame.VERSION + ", but the other host uses version 2");
    }

    @Test
    void aHostThatNeverRespondsTimesOut() {
        post("one");

        assertThat(reported.receiveMessage(Duration.ofSeconds(20)))
                .startsWith("lost b: " + played.address())
                .endsWith("sent no heartbeat for 1s");
    }

    @Test
    void aHostThatStopsSendingHeartbeatsTimesOut() {
        post("one");
        long line = answerHello();
        next(Frame.Envelope.class);

        assertThat(reported.receiveMessage(Duration.ofSeconds(20))).endsWith("sent no heartbeat for 1s");
        assertThat(next(Frame.Goodbye.class).connectionId()).isEqualTo(THEIRS);
        assertThat(line).isPositive();
    }

    @Test
    void atMostAWindowOfMessagesIsInFlight() {
        for (int i = 0; i < 20; i++) {
            post("p" + i);
        }
        long line = answerHello();

        for (int i = 0; i < 8; i++) {
            assertThat(next(Frame.Envelope.class).sequence()).isEqualTo(i);
        }
        assertThat(next(Frame.Heartbeat.class))
                .usingRecursiveComparison()
                .ignoringFields("clockMillis")
                .isEqualTo(new Frame.Heartbeat(THEIRS, 8, 0, 0));
        office.tell(new Frame.Heartbeat(line, 0, 3, 0));
        for (int i = 8; i < 11; i++) {
            assertThat(next(Frame.Envelope.class).sequence()).isEqualTo(i);
        }
        assertThat(next(Frame.Heartbeat.class))
                .usingRecursiveComparison()
                .ignoringFields("clockMillis")
                .isEqualTo(new Frame.Heartbeat(THEIRS, 11, 0, 0));
    }

    @Test
    void aHostThatDoesNotKeepUpIsLost() {
        var long1 = "x".repeat(100_000);
        for (int i = 0; i < 12; i++) {
            post(long1);
        }

        assertThat(reported.receiveMessage()).contains("bytes are queued for").endsWith("which is not keeping up");
    }

    @Test
    void aNodeThatNoHostRunsIsLostAtOnce() {
        hostOfB = Optional.empty();

        post("one");
        network.send(A, B, Letter.RADIO, Letter.of("unheard"));

        reported.expectMessage("lost b: no host is known to run b");
    }

    @Test
    void aNodeThatIsNoLongerKnownLosesItsConnectionOnce() {
        post("one");
        long line = answerHello();
        next(Frame.Envelope.class);
        hostOfB = Optional.empty();

        post("two");
        tell(line, 1, 0, "late");
        tell(line, 2, 0, "anew");

        reported.expectMessage("lost b: no host is known to run b");
        reported.expectMessage("anew");
        assertThat(next(Frame.Reset.class).connection()).isOne();
    }

    @Test
    void aMessageThatIsTooLargeLosesItsConnectionWithAdvice() {
        post("x".repeat(600_000));

        assertThat(reported.receiveMessage())
                .startsWith("lost b: Letter is 600")
                .endsWith("between hosts is 524288: request fewer rows per page");
    }

    @Test
    void aMessageLargerThanAFrameOfArteryArrives() {
        var text = "x".repeat(9_000_000);
        try (var one = ArteryHost.start();
                var other = ArteryHost.start()) {
            var sender = HostNetwork.create(
                    one.system(), node -> Optional.of(other.address()), HostNetworkSettings.defaults());
            var receiver = HostNetwork.create(
                    other.system(), node -> Optional.of(one.address()), HostNetworkSettings.defaults());
            receiver.attach(
                    B,
                    Letter.RADIO,
                    Inbox.ofDatagrams((from, letter) -> reported.getRef().tell(letter.text())));

            sender.send(A, B, Letter.RADIO, Letter.of(text));

            assertThat(reported.receiveMessage(Duration.ofSeconds(20))).isEqualTo(text);
        }
    }

    private void post(String text) {
        network.send(A, B, Letter.POST, Letter.of(text));
    }

    /** Completes the handshake as b's host, and returns the connection id that the real host assigned. */
    private long answerHello() {
        var hello = next(Frame.Hello.class);
        office.tell(new Frame.Welcome(hello.number(), Frame.VERSION, THEIRS, theirs));
        return hello.number();
    }

    /** Initiates the handshake as b's host, and returns the connection id that the real host assigned. */
    private long greet() {
        office.tell(new Frame.Hello(Frame.VERSION, THEIRS, theirs));
        return next(Frame.Welcome.class).number();
    }

    private void tell(long line, long connection, long sequence, String text) {
        office.tell(letter(line, connection, sequence, text));
    }

    private Frame.Envelope letter(long line, long connection, long sequence, String text) {
        return new Frame.Envelope(line, connection, sequence, B, A, "post", "Letter", body(text));
    }

    private Bytes body(String text) {
        return Bytes.wrap(codec.write(Letter.of(text)));
    }

    /** Returns the next frame of the given type, skipping handshake retries and heartbeats. */
    private <F extends Frame> F next(Class<F> kind) {
        while (true) {
            var frame = arrived.receiveMessage(Duration.ofSeconds(20));
            if (kind.isInstance(frame)) {
                return kind.cast(frame);
            }
            assertThat(frame).isInstanceOfAny(Frame.Hello.class, Frame.Heartbeat.class, Frame.Welcome.class);
        }
    }
}
