package io.ringsim.network.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.network.Inbox;
import io.ringsim.network.Letter;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests two real hosts, one of which stops or restarts. */
@Timeout(120)
class RestartTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    private final ArteryHost first = ArteryHost.start();
    private ArteryHost second = ArteryHost.start();
    private final Address secondAddress = second.address();
    private final TestProbe<String> reported = TestProbe.create(first.system());
    private final HostNetwork network = first.network(this::hostOf);

    private Optional<Address> hostOf(NodeId node) {
        return Optional.of(node.equals(A) ? first.address() : secondAddress);
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    @Test
    void closingANetworkImmediatelyNotifiesBothEnds() {
        var other = meet();

        other.close();

        var ends = List.of(next(), next());
        assertThat(ends)
                .containsExactlyInAnyOrder(
                        "a lost b: the messaging service of " + secondAddress + " stopped",
                        "b lost a: the messaging service of " + secondAddress + " stopped");
    }

    @Tag("full")
    @Test
    void reconnectsToTheSuccessorOfAStoppedHost() {
        meet();

        second.close();

        assertThat(nextOf("a")).startsWith("a lost b: ");

        second = ArteryHost.startAt(secondAddress);
        meet();
    }

    @Tag("full")
    @Test
    void oldConnectionsBreakBeforeARestartedHostsMessagesArrive() {
        meet();
        second.close();
        second = ArteryHost.startAt(secondAddress);
        var successor = second.network(this::hostOf);
        successor.attach(B, Letter.POST, inbox(B));

        successor.send(B, A, Letter.POST, Letter.of("risen"));

        assertThat(nextOf("a")).startsWith("a lost b: ");
        assertThat(nextOf("a")).isEqualTo("a<-b risen");
    }

    @Test
    void aClosedNetworkCanBeCreatedAgainImmediatelyAndLeavesNoActor() {
        for (int i = 0; i < 10; i++) {
            meet().close();
            second.network(this::hostOf).close();
        }

        reported.awaitAssert(
                Duration.ofSeconds(20),
                () -> assertThat(second.system().printTree()).doesNotContain("ringsim"));
    }

    @Test
    void closingANetworkTwiceDoesNotFreeTheNameOfItsSuccessor() {
        network.close();
        first.network(this::hostOf);

        network.close();

        assertThatThrownBy(() -> first.network(this::hostOf)).hasMessageContaining("'ring' is already open");
    }

    @Test
    void networksWithDifferentNamesAreIndependent() {
        var sender = HostNetwork.create(first.system(), "ring-2", this::hostOf, HostNetworkSettings.defaults());
        HostNetwork.create(second.system(), "ring-2", this::hostOf, HostNetworkSettings.defaults())
                .attach(B, Letter.POST, inbox(new NodeId("other")));
        meet().close();

        sender.send(A, B, Letter.POST, Letter.of("to"));

        assertThat(nextOf("other")).isEqualTo("other<-a to");
    }

    @Test
    void aSystemWithoutArteryIsRejected() {
        var local = ActorSystem.create(Behaviors.empty(), "alone");
        try {
            assertThatThrownBy(
                            () -> HostNetwork.create(local, node -> Optional.empty(), HostNetworkSettings.defaults()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("alone does not have Artery enabled");
        } finally {
            local.terminate();
        }
    }

    /** Exchanges messages between a and b in both directions. Node a resends if its connection is lost. */
    private HostNetwork meet() {
        var other = second.network(this::hostOf);
        network.attach(A, Letter.POST, inbox(A));
        other.attach(B, Letter.POST, inbox(B));
        network.send(A, B, Letter.POST, Letter.of("to"));
        for (var text = next(); !text.equals("b<-a to"); text = next()) {
            if (text.startsWith("a lost b")) {
                network.send(A, B, Letter.POST, Letter.of("to"));
            }
        }
        other.send(B, A, Letter.POST, Letter.of("fro"));
        var reply = nextOf("a");
        while (reply.startsWith("a lost b")) {
            reply = nextOf("a"); // a late notice about the previous network
        }
        assertThat(reply).isEqualTo("a<-b fro");
        return other;
    }

    private String nextOf(String node) {
        var text = next();
        while (!text.startsWith(node)) {
            text = next();
        }
        return text;
    }

    private String next() {
        return reported.receiveMessage(Duration.ofSeconds(20));
    }

    private Inbox<Letter> inbox(NodeId node) {
        var ref = reported.getRef();
        return new Inbox<>() {
            @Override
            public void onMessage(NodeId from, Letter message) {
                ref.tell(node + "<-" + from + " " + message.text());
            }

            @Override
            public void onConnectionLost(NodeId peer, String reason) {
                ref.tell(node + " lost " + peer + ": " + reason);
            }
        };
    }
}
