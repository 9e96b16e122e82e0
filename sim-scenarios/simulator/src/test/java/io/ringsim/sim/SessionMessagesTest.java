package io.ringsim.sim;

import static io.ringsim.streaming.SessionMessage.Type.COMPLETE;
import static io.ringsim.streaming.SessionMessage.Type.FILE;
import static io.ringsim.streaming.SessionMessage.Type.PREPARE;
import static io.ringsim.streaming.SessionMessage.Type.RECEIVED;
import static io.ringsim.streaming.SessionMessage.Type.RETRY;
import static io.ringsim.streaming.SessionMessage.Type.SESSION_COMPLETED;
import static io.ringsim.streaming.SessionMessage.Type.SESSION_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.operation.StreamRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.streaming.SessionMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionMessagesTest {
    private static RingBuilder oneFile(String profile) {
        return SimulatedRing.ofNodes(3)
                .profile(profile)
                .set("keyspaces.ks.tables.t", "{ data_per_node: 10MiB, sstables: 1 }");
    }

    private static RingBuilder withoutSuccessors(RingBuilder builder) {
        return builder.set("model.stream_resume_timeout", "0s");
    }

    private static List<SessionMessage> stream(SimulatedRing ring) {
        var messages = new ArrayList<SessionMessage>();
        ring.watchSessions(messages::add);
        ring.operate(StreamRanges.of("n1", "n2", "ks")).await();
        return messages;
    }

    private static List<SessionMessage.Type> types(List<SessionMessage> messages, String node, Direction direction) {
        return messages.stream()
                .filter(message -> message.node().value().equals(node) && message.direction() == direction)
                .filter(message -> !isOutcome(message))
                .map(SessionMessage::type)
                .toList();
    }

    private static boolean isOutcome(SessionMessage message) {
        return message.type() == SESSION_COMPLETED || message.type() == SESSION_FAILED;
    }

    /** Asserts that the last report of each end is the given outcome, and that there is no other outcome. */
    private static void assertBothEndWith(SessionMessage.Type outcome, List<SessionMessage> messages) {
        for (var node : List.of("n1", "n2")) {
            assertThat(messages)
                    .filteredOn(message -> message.node().value().equals(node))
                    .last()
                    .extracting(SessionMessage::type)
                    .isEqualTo(outcome);
        }
        assertThat(messages).filteredOn(SessionMessagesTest::isOutcome).hasSize(2);
    }

    private static void assertBothEndsReport(RingBuilder builder, boolean hasComplete) {
        try (var ring = builder.start()) {
            var messages = stream(ring);
            ring.runFor(Duration.ofSeconds(1));

            assertThat(types(messages, "n1", Direction.SENT)).startsWith(PREPARE, FILE);
            assertThat(types(messages, "n2", Direction.RECEIVED)).isEqualTo(types(messages, "n1", Direction.SENT));
            assertThat(types(messages, "n1", Direction.RECEIVED).contains(COMPLETE))
                    .isEqualTo(hasComplete);
            assertThat(types(messages, "n1", Direction.RECEIVED)).contains(RECEIVED);
            assertBothEndWith(SESSION_COMPLETED, messages);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "0.6", "2.1", "3.11", "4.0", "4.1", "5.0"})
    void bothEndsReportTheirMessagesInEachProfile(String profile) {
        boolean hasComplete = !profile.equals("0.6");
        assertBothEndsReport(oneFile(profile), hasComplete);
        assertBothEndsReport(SimulatedRing.ofNodes(3).profile(profile).rows(20), hasComplete);
    }

    @Test
    void aLostFileFailsTheSessionAtBothEndsAndBlamesNeither() {
        try (var ring =
                withoutSuccessors(SimulatedRing.ofNodes(3).rows(120, 4000)).start()) {
            var messages = new ArrayList<SessionMessage>();
            ring.watchSessions(messages::add);
            ring.inject("loss", "message: FILE, next: 1");

            var outcome = ring.operate(StreamRanges.of("n1", "n2", "ks")).awaitFailure();

            assertBothEndWith(SESSION_FAILED, messages);
            assertThat(messages.get(messages.size() - 1).failure()).contains("a message from n1 was lost");
            assertThat(outcome.sessions().get(0).atFault()).map(NodeId::value).containsExactly("n2", "n1");
        }
    }

    private static void assertAKilledEndReportsItsOutcome(RingBuilder builder) {
        try (var ring = withoutSuccessors(builder)
                .set("model.stream_throughput_outbound", "1MiB/s")
                .start()) {
            var messages = new ArrayList<SessionMessage>();
            ring.watchSessions(messages::add);
            var stream = ring.operate(StreamRanges.of("n1", "n2", "ks"));
            stream.awaitPercent(30);

            ring.inject("kill", "node: n2");
            stream.awaitFailure();

            assertBothEndWith(SESSION_FAILED, messages);
            assertThat(messages).map(SessionMessage::toString).contains("n2 failed its session with n1: n2 stopped");
        }
    }

    @Test
    void aKilledEndReportsItsOutcome() {
        assertAKilledEndReportsItsOutcome(oneFile("ringsim"));
    }

    @Test
    void theFailureOfAWatcherIsThrownByTheWait() {
        var failure = new AssertionError("unexpected message");

        assertThatThrownBy(() -> {
                    try (var ring = oneFile("ringsim").start()) {
                        ring.watchSessions(message -> {
                            throw failure;
                        });
                        stream(ring);
                    }
                })
                .isSameAs(failure);
    }

    @Tag("agent")
    @Tag("full")
    @Test
    void wholeHostsReportTheirMessages() {
        assertBothEndsReport(oneFile("ringsim").set("membership", "akka-cluster"), true);
        assertBothEndsReport(SimulatedRing.ofNodes(3).rows(20).set("membership", "akka-cluster"), true);
        assertAKilledEndReportsItsOutcome(oneFile("ringsim").set("membership", "akka-cluster"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "0.6", "2.1"})
    void aCorruptFileIsSentAgain(String profile) {
        try (var ring = oneFile(profile).start()) {
            ring.inject("corrupt-file", "node: n1");

            assertThat(stream(ring))
                    .filteredOn(message -> message.direction() == Direction.SENT)
                    .map(SessionMessage::type)
                    .containsSubsequence(PREPARE, FILE, RETRY, FILE);
        }
    }

    @Test
    void aWatcherDoesNotChangeTheRun() {
        try (var watched = oneFile("ringsim").start();
                var unwatched = oneFile("ringsim").start()) {
            watched.watchSessions(message -> assertThatIllegalStateException().isThrownBy(watched::heal));
            assertThat(stream(watched)).isNotEmpty();
            unwatched.operate(StreamRanges.of("n1", "n2", "ks")).await();

            assertThat(watched.simulation().trace().hash())
                    .isEqualTo(unwatched.simulation().trace().hash());
        }
    }
}
