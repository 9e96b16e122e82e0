package io.ringsim.streaming;

import static io.ringsim.streaming.StreamRing.AN_HOUR;
import static io.ringsim.streaming.StreamRing.ITEMS;
import static io.ringsim.streaming.StreamRing.ORDERS;
import static io.ringsim.streaming.StreamRing.finished;
import static io.ringsim.streaming.StreamRing.move;
import static io.ringsim.streaming.StreamRing.node;
import static io.ringsim.streaming.StreamRing.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.TableId;
import io.ringsim.network.MessageFilter.Effect;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Event;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.spi.RangeStreamer.SessionResult;
import io.ringsim.spi.SessionRecord;
import io.ringsim.storage.sized.SizedTable;
import io.ringsim.storage.sized.StorageSettings;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.Numbered;
import io.ringsim.streaming.StreamMessage.SessionFailed;
import io.ringsim.streaming.StreamMessage.StreamInit;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A node replaces its broken sessions. Each source has 10 files of 10 MB in each table, and sends 1 MB per second. */
class ReplacedSessionsTest {
    private static final long TABLE_BYTES = 100_000_000;
    private static final long RATE = 1_000_000;
    private static final StreamingSettings SETTINGS =
            StreamingSettings.defaults().withThroughput(RATE, 0);

    /** Which end has the plan. */
    enum Initiator {
        RECEIVER,
        SENDER
    }

    private StreamRing ring = new StreamRing(1, SETTINGS, StorageSettings.defaults());
    private final NodeId source = node(1);
    private final NodeId receiver = node(2);

    @AfterEach
    void stopSimulation() {
        ring.close();
    }

    private void use(StreamingSettings settings) {
        ring.close();
        ring = new StreamRing(1, settings, StorageSettings.defaults());
    }

    private List<Event> start(Initiator initiator, TableId... tables) {
        ring.start(1, Stream.of(tables).map(id -> table(id, TABLE_BYTES, 10)).toArray(SizedTable[]::new));
        ring.start(2);
        return ring.stream(
                initiator == Initiator.SENDER ? source : receiver,
                "p",
                OptionalInt.of(0),
                move(source, receiver, 0, 1000));
    }

    private void runFor(long seconds) {
        ring.simulation.runFor(Duration.ofSeconds(seconds));
    }

    private void resetAfter(long seconds) {
        runFor(seconds);
        ring.network.reset(LinkSet.between(List.of(source), List.of(receiver)));
    }

    private static List<SessionRecord> sessions(List<Event> events) {
        return events.stream()
                .filter(SessionEnded.class::isInstance)
                .map(event -> ((SessionEnded) event).session())
                .toList();
    }

    private SessionResult resultOf(List<Event> events) {
        assertThat(ring.runUntilFinished(events, AN_HOUR)).isTrue();
        assertThat(finished(events).sessions()).hasSize(1);
        return finished(events).sessions().getFirst();
    }

    private long sentBytes() {
        return ring.wire.stream()
                .mapToLong(message -> message instanceof Chunk chunk ? chunk.length() : 0)
                .sum();
    }

    @ParameterizedTest
    @EnumSource
    void aResetCostsOnlyWhatWasInFlight(Initiator initiator) {
        var events = start(initiator, ORDERS);

        resetAfter(75);

        assertThat(resultOf(events).completed()).isTrue();
        assertThat(sessions(events))
                .extracting(session -> session.id().attempt())
                .containsExactly(0, 1);
        assertThat(sessions(events).getLast().reusedBytes()).isBetween(70 * RATE, 76 * RATE);
        assertThat(sentBytes() - sessions(events).getLast().totalBytes()).isBetween(0L, RATE);
        assertThat(ring.disk(receiver).store().bytes()).isEqualTo(TABLE_BYTES);
        ring.assertNothingOpen();
    }

    @ParameterizedTest
    @EnumSource
    void aCommittedTableIsSkippedAndProgressDoesNotFallBack(Initiator initiator) {
        var events = start(initiator, ITEMS, ORDERS);

        resetAfter(150);

        assertThat(resultOf(events).completed()).isTrue();
        var successor = sessions(events).getLast();
        assertThat(successor.sent().skippedBytes() + successor.received().skippedBytes())
                .isEqualTo(successor.totalBytes() / 2);
        assertThat(SessionRecord.withoutReplaced(sessions(events))).containsExactly(successor);
        assertThat(successor.progressBytes())
                .isEqualTo(sessions(events).getFirst().totalBytes());
        assertThat(successor.reusedBytes())
                .isGreaterThan(sessions(events).getFirst().progressBytes() - 2 * RATE);
        assertThat(ring.disk(receiver).store().bytes()).isEqualTo(2 * TABLE_BYTES);
    }

    @Test
    void theLastAttemptStartsTwoMinutesAfterTheBreakAndThePlanFailsWithTheFirstCause() {
        var events = start(Initiator.RECEIVER, ORDERS);
        runFor(30);
        var brokenAt = ring.simulation.now();

        ring.crash(source);
        var result = resultOf(events);

        assertThat(ring.simulation.now().minus(brokenAt)).isBetween(Duration.ofSeconds(120), Duration.ofSeconds(121));
        assertThat(sessions(events)).hasSizeBetween(8, 13);
        var first = new SessionEnded(sessions(events).getFirst(), List.of()).result();
        assertThat(result).usingRecursiveComparison().ignoringFields("failure").isEqualTo(first);
        assertThat(result.failure())
                .isEqualTo(
                        "%s, and %d successors got no further within stream_resume_timeout (2m)",
                        first.failure(), sessions(events).size() - 1);
    }

    @Test
    void progressStartsTheTimeAgain() {
        use(SETTINGS.withResumeTimeout(Duration.ofSeconds(5)));
        var events = start(Initiator.SENDER, ORDERS);

        for (int i = 0; i < 10; i++) {
            resetAfter(8);
        }

        assertThat(resultOf(events).completed()).isTrue();
        assertThat(sessions(events)).hasSize(11);
    }

    @Test
    void aTimeoutOfZeroReplacesNothingButTheNextPlanReusesTheFiles() {
        use(SETTINGS.withResumeTimeout(Duration.ZERO));
        var events = start(Initiator.RECEIVER, ORDERS);

        resetAfter(50);

        assertThat(resultOf(events).cause()).isEqualTo(FailureCause.CONNECTION);
        assertThat(sessions(events)).hasSize(1);
        assertThat(resultOf(ring.stream(receiver, "q", move(source, receiver, 0, 1000)))
                        .completed())
                .isTrue();
        assertThat(sentBytes()).isLessThan(TABLE_BYTES + RATE);
    }

    @ParameterizedTest
    @CsvSource({"RECEIVER, 1", "RECEIVER, 2", "SENDER, 1", "SENDER, 2"})
    void noSessionIsReplacedOnceEitherEndKnowsANewerRing(Initiator initiator, int informedNode) {
        var events = start(initiator, ORDERS);
        runFor(20);
        ring.tell(node(informedNode), new RangeStreamer.RingChanged(1, List.of()));

        resetAfter(1);

        assertThat(resultOf(events).cause()).isEqualTo(FailureCause.CONNECTION);
        assertThat(ring.disk(receiver).store().bytes()).isZero();
    }

    @Test
    void aCancellationEndsTheBackoffAndTheEndOfTheOperationDeletesThePeersFiles() {
        var events = start(Initiator.SENDER, ORDERS);
        resetAfter(50);
        ring.simulation.runFor(Duration.ofMillis(500));
        assertThat(ring.open(receiver).kept()).isPositive();

        ring.tell(source, new RangeStreamer.Cancel("p", "enough"));

        assertThat(resultOf(events).cause()).isEqualTo(FailureCause.CANCELLED);
        ring.tell(source, RangeStreamer.OperationOver.INSTANCE);
        runFor(5);
        assertThat(sessions(events)).hasSize(1);
        assertThat(ring.disk(receiver).usedBytes()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aSuccessorInheritsTheCountOfRetries(Initiator initiator) {
        use(SETTINGS.withMaxStreamingRetries(1));
        ring.corruptWritesLeft.put(receiver, 1);
        var events = start(initiator, ORDERS);

        resetAfter(35);
        ring.corruptWritesLeft.put(receiver, 1);

        assertThat(resultOf(events).cause()).isEqualTo(FailureCause.CORRUPT_TRANSFER);
        assertThat(sessions(events)).extracting(SessionRecord::retries).containsExactly(1, 0);
    }

    @Test
    void aFailureThatIsNoBreakFailsThePlanAtOnce() {
        var events = start(Initiator.RECEIVER, ORDERS);
        runFor(10);

        ring.disk(receiver).faults().setReadOnly(true);

        assertThat(resultOf(events).cause()).isEqualTo(FailureCause.DISK_ERROR);
        assertThat(sessions(events)).hasSize(1);
    }

    @Test
    void aLateOpeningOfAnEarlierAttemptIsRefused() {
        var events = start(Initiator.SENDER, ORDERS);
        resetAfter(10);
        runFor(5);
        var opening = new StreamInit(new SessionId("p", source, 0), "Bootstrap", /* forOutgoing= */ true);

        ring.tell(receiver, new Streamer.FromPeer(source, new Numbered(Numbered.Lane.CONTROL, 1, false, opening)));

        assertThat(resultOf(events).completed()).isTrue();
        assertThat(ring.wire)
                .contains(new SessionFailed(opening.session(), FailureCause.CONNECTION, "n2 has no such session"));
        ring.assertNothingOpen();
    }

    @Test
    void aLostSessionFailedIsNoticedAtOnceAndTheSuccessorFindsTheCause() {
        var events = start(Initiator.SENDER, ORDERS);
        runFor(10);
        var isLost = new AtomicBoolean();
        ring.network.filter((_, _, message) ->
                message instanceof SessionFailed && !isLost.getAndSet(true) ? Effect.DROP : Effect.PASS);

        ring.disk(receiver).faults().setReadOnly(true);

        assertThat(resultOf(events).cause()).isEqualTo(FailureCause.DISK_ERROR);
        assertThat(ring.simulation.now()).isLessThan(Duration.ofSeconds(20));
    }

    @Test
    void aPeerThatFallsSilentAfterAKeepAliveIsReplaced() {
        var events = start(Initiator.RECEIVER, ORDERS);
        runFor(10);
        ring.network.filter(
                (_, _, message) -> ((StreamMessage) message).session().attempt() == 0 ? Effect.DROP : Effect.PASS);
        runFor(10);
        ring.tell(
                receiver,
                new Streamer.FromPeer(source, new StreamMessage.KeepAlive(new SessionId("p", receiver, 0), "")));

        assertThat(resultOf(events).completed()).isTrue();
        assertThat(sessions(events)).hasSize(2);
    }

    @Test
    void aLowRateIsNoLoss() {
        use(SETTINGS.withThroughput(RATE / 25, 0));
        var events = start(Initiator.RECEIVER, ORDERS);

        assertThat(resultOf(events).completed()).isTrue();
        assertThat(sessions(events)).hasSize(1);
    }
}
