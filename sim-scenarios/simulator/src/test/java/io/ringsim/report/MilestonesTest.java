package io.ringsim.report;

import static io.ringsim.spi.SessionRecord.Outcome.DURABLE;
import static io.ringsim.spi.SessionRecord.Outcome.RETRY_REQUESTED;
import static io.ringsim.spi.SessionRecord.Outcome.TRANSFERRED;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.history.RunActivity;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.node.Mode;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Fault.Injection;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.fault.Faults;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MilestonesTest {
    private static final NodeId N1 = new NodeId("n1");

    private final RunRecord record = new RunRecord();

    private void fault(String kind, Impact impact, String target, int from, int until) {
        var whom = FaultTarget.parse(target);
        record.onEvent(new RunEvent.FaultStarted(ofSeconds(from), kind, target, whom, impact, Injection.LASTING));
        record.onEvent(new RunEvent.FaultEnded(ofSeconds(until), kind, target, whom, Optional.empty()));
    }

    /** Returns the titles that follow the first, which is about the ring. */
    private List<String> titles() {
        return milestones(/* isLive= */ true).stream()
                .skip(1)
                .map(Play.Milestone::title)
                .toList();
    }

    private List<Play.Milestone> milestones(boolean isLive) {
        var nodes = Samples.grown(4, 1, 1, 1).initialNodes();
        record.onStart(nodes);
        var run = record.snapshot(RunResult.undecided("ring", 1, "", ofSeconds(60), nodes));
        return Milestones.of(run, PlayedFaults.of(run, new PlayedRing(run)), isLive);
    }

    @Test
    void aFailedStreamCountsItsAcknowledgedAndItsTransferredFiles() {
        var n2 = new NodeId("n2");
        var at = ofSeconds(2);
        var outcomes = List.of(DURABLE, TRANSFERRED, TRANSFERRED, RETRY_REQUESTED);
        var files = outcomes.stream()
                .map(outcome -> new RunEvent.FileEnded(at, N1, N1, "ks.t", 0, "1", 1024, 1, outcome, 0))
                .toList();
        var start = new RunEvent.SessionPrepared(at, N1, "move", "p", n2, 4, 4096, 4, 4096, 1, 0, 0);
        var session = new RunActivity.Session(0, "", start, Optional.empty(), List.of(0L, 0L), files);

        assertThat(PlayedSessions.describeFailedProgress(session))
                .isEqualTo("1 KiB of 8 KiB had been acknowledged, and another 2 KiB had been transferred");
    }

    @Test
    void anOperationOfNoLengthStartsBeforeItEnds() {
        record.onEvent(new RunEvent.OperationStarted(ofSeconds(1), N1, "flush", Optional.empty(), 1));
        record.onEvent(new RunEvent.OperationEnded(ofSeconds(1), N1, "flush", Outcome.COMPLETED, "", 1));

        assertThat(titles()).containsExactly("n1 starts a flush", "n1 has finished its flush");
    }

    @Test
    void aLiveEntryDoesNotChangeWhenAnotherNodeDetectsTheCrash() {
        fault("crash", Impact.STOPPED, "n1", 1, 50);
        record.onEvent(new RunEvent.LivenessChanged(ofSeconds(7), new NodeId("n2"), List.of(N1), List.of()));
        record.onEvent(new RunEvent.LivenessChanged(ofSeconds(8), new NodeId("n3"), List.of(N1), List.of()));

        assertThat(titles()).containsExactly("n1 crashes", "n2 marks n1 down", "n1 restarts");
    }

    @Test
    void theReportHasTheTimeOfAConvictionThatTheLivePageHasShown() {
        fault("crash", Impact.STOPPED, "n1", 1, 50);
        record.onEvent(new RunEvent.LivenessChanged(ofSeconds(7), new NodeId("n3"), List.of(N1), List.of()));
        record.onEvent(new RunEvent.LivenessChanged(ofSeconds(8), new NodeId("n2"), List.of(N1), List.of()));

        assertThat(milestones(/* isLive= */ false))
                .containsAll(milestones(/* isLive= */ true))
                .map(milestone -> milestone.t() + " " + milestone.title())
                .contains("7000 n3 marks n1 down", "8000 n2 and n3 have marked n1 down");
    }

    @Test
    void everyBuiltInFaultHasACaptionOfItsOwn() {
        var kinds = Faults.PLUGINS.reserved().stream()
                .filter(kind -> !List.of("start", "heal").contains(kind))
                .toList();
        for (int i = 0; i < kinds.size(); i++) {
            fault(kinds.get(i), Impact.NONE, "n1", i, i + 1);
        }

        assertThat(titles())
                .contains("n1 is killed", "n1 restarts")
                .noneMatch(title -> title.matches(".*(: |fault ends).*"));
    }

    @Test
    void aSessionInBothDirectionsIsAnExchange() {
        record.onEvent(new RunEvent.OperationStarted(ofSeconds(1), N1, "repair", Optional.empty(), 1));
        record.onEvent(new RunEvent.SessionPrepared(
                ofSeconds(2), N1, "repair", "p", new NodeId("n2"), 1, 3072, 1, 1024, 1, 0, 0));

        assertThat(titles()).contains("n1 and n2 exchange 4 KiB");
    }

    @Test
    void aRepeatedOperationThatReusesDataAnnouncesItsStreamOnce() {
        record.onEvent(new RunEvent.OperationStarted(ofSeconds(1), N1, "decommission", Optional.empty(), 1));
        record.onEvent(new RunEvent.SessionPrepared(
                ofSeconds(2), N1, "decommission", "p", new NodeId("n2"), 2, 4096, 0, 0, 1, 0, 1024));

        assertThat(titles())
                .filteredOn(title -> title.contains("stream"))
                .containsExactly("n1 continues its stream to n2 with the remaining 3 KiB");
    }

    @Test
    void aStartIsASentence() {
        record.onEvent(new RunEvent.OperationStarted(ofSeconds(1), N1, "start", Optional.empty(), 1));
        record.onEvent(new RunEvent.OperationEnded(ofSeconds(2), N1, "start", Outcome.COMPLETED, "", 1));

        assertThat(titles()).containsExactly("n1 is started", "n1 has started");
    }

    @Test
    void equalFaultsOnSeveralNodesAreOne() {
        fault("crash", Impact.STOPPED, "n1", 1, 5);
        fault("crash", Impact.STOPPED, "n2", 1, 5);
        fault("solar-flare", Impact.NONE, "n3", 9, 60);

        assertThat(titles()).containsExactly("n1 and n2 crash", "n1 and n2 restart", "solar flare: n3");
    }

    @Test
    void aOneWayPartitionNamesItsDirection() {
        fault("partition", Impact.PARTITION, "n2 -> n1", 1, 9);

        assertThat(titles()).containsExactly("Messages from n2 to n1 are blocked", "Messages from n2 to n1 pass again");
    }

    @Test
    void aNodeThatHasLeftEndsNoPartitionAndSuffersNoFault() {
        fault("partition", Impact.PARTITION, "n1 n2 | n3", 1, 9);
        record.onEvent(new RunEvent.StateChanged(ofSeconds(2), N1, Mode.DECOMMISSIONED));
        fault("slow-disk", Impact.DISK, "n1", 10, 20);

        assertThat(titles())
                .containsExactly(
                        "n1 and n2 are partitioned from n3",
                        "n1 and n2 are reconnected to n3",
                        "The slow-disk fault has no effect");
    }
}
