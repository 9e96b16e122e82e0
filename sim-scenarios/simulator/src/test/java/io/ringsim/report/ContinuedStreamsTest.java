package io.ringsim.report;

import static io.ringsim.history.RunEvent.SessionEnded.State.COMPLETE;
import static io.ringsim.history.RunEvent.SessionEnded.State.FAILED;
import static io.ringsim.spi.SessionRecord.Outcome.DURABLE;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault.Injection;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the page of a stream of 8 KiB that breaks when 6 KiB are sent, 5 KiB have arrived and 4 KiB are acknowledged. The
 * second attempt fails before it is prepared, and the third completes.
 */
class ContinuedStreamsTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final String OPERATION = "decommission";
    private static final long KIB = 1024;

    private final StoredRun run = record();
    private final List<Play.PlayedSession> sessions = PlayedSessions.of(run, List.of());

    private static StoredRun record() {
        var nodes = Samples.grown(4, 1, 1, 1).initialNodes();
        var record = new RunRecord();
        record.onStart(nodes);
        List.of(
                        new RunEvent.OperationStarted(ofSeconds(1), N1, OPERATION, Optional.empty(), 1),
                        new RunEvent.SessionPrepared(ofSeconds(1), N1, OPERATION, "p", N2, 2, 8 * KIB, 0, 0, 1, 0, 0),
                        new RunEvent.FaultStarted(
                                ofSeconds(2), "reset", "n1", FaultTarget.parse("n1"), Impact.RESET, Injection.INSTANT),
                        end(2, 0, 6 * KIB, 0, List.of(1_000L, 0L, 2_000L, 4 * KIB)),
                        end(3, 1, 0, 0, List.of()),
                        new RunEvent.MessageSent(ofSeconds(5), N1, N2, "Prepare", "p", 0, 2, 0, "", "", 0, 2),
                        new RunEvent.SessionPrepared(
                                ofSeconds(5), N1, OPERATION, "p", N2, 2, 8 * KIB, 0, 0, 1, 2, 5 * KIB),
                        new RunEvent.FileEnded(ofSeconds(6), N1, N1, "ks.t", 0, "1", 4 * KIB, 0, DURABLE, 4 * KIB),
                        new RunEvent.FileEnded(ofSeconds(6), N1, N1, "ks.t", 1, "2", 4 * KIB, 1, DURABLE, KIB),
                        end(6, 2, 3 * KIB, 5 * KIB, List.of()))
                .forEach(record::onEvent);
        var result = RunResult.undecided("ring", 1, "", ofSeconds(60), nodes);
        return record.snapshot(
                result.withOperations(record.snapshot(result).recording().operations())
                        .withMetrics(Map.of("streamed_bytes", 8.0 * KIB)));
    }

    private static RunEvent end(int second, int attempt, long sent, long reused, List<Long> curve) {
        var state = reused > 0 ? COMPLETE : FAILED;
        var failure = state == FAILED ? "reset" : "";
        return new RunEvent.SessionEnded(
                ofSeconds(second),
                N1,
                OPERATION,
                "p",
                N2,
                state,
                failure,
                0,
                sent,
                0,
                0,
                0,
                curve,
                1,
                attempt,
                reused > 0 ? 1 : 0,
                reused);
    }

    @Test
    void theTimelineHasTheFaultFirstAndThenOnlyTheRemainder() {
        assertThat(Milestones.of(run, PlayedFaults.of(run, new PlayedRing(run)), /* isLive= */ true))
                .extracting(Play.Milestone::title)
                .containsSubsequence(
                        "n1 streams 8 KiB to n2",
                        "Connections are reset",
                        "The stream from n1 to n2 fails",
                        "The stream from n1 to n2 fails",
                        "n1 continues its stream to n2 with the remaining 3 KiB")
                .filteredOn(title -> title.startsWith("n1 streams"))
                .hasSize(1);
    }

    @Test
    void aSessionThatFailsBeforeItIsPreparedHasNoAmounts() {
        assertThat(PlayedSessions.describeFailedProgress(
                        run.recording().sessions().get(1)))
                .isEqualTo("No data had been offered");
    }

    @Test
    void eachSessionNamesItsPredecessorAndItsSuccessor() {
        assertThat(sessions)
                .extracting(Play.PlayedSession::outcome)
                .containsExactly(
                        "failed at 2s: reset; continued by op1-s2",
                        "failed at 3s: reset; attempt 2, continues op1-s1; continued by op1-s3",
                        "completed at 6s; attempt 3, continues op1-s2; reused 5 KiB, with 1 whole file");
    }

    @Test
    void theOfferAndTheFilesSayWhatIsReused() {
        assertThat(sessions.getLast().talk())
                .extracting(Play.Talk::text)
                .containsExactly("Prepare: offers 2 files; reused 5 KiB, with 1 whole file");
        assertThat(sessions.getLast().files())
                .extracting(Play.PlayedFile::outcome)
                .containsExactly("durable, reused", "durable, 1 KiB reused");
    }

    @Test
    void aBrokenSessionEndsWhereItsSuccessorStarts() {
        assertThat(sessions.getFirst().curve()).endsWith(5 * KIB);
        assertThat(sessions.getFirst().discarded()).isEqualTo(KIB);
        assertThat(sessions.getLast().curve()).containsExactly(5_000L, 5 * KIB, 6_000L, 8 * KIB);
    }

    @Test
    void theHeaderSaysHowMuchWasSentButNotReceived() {
        assertThat(Headline.of(run).toString()).containsSubsequence("Streamed", "9 KiB", "not received", "1 KiB");
    }
}
