package io.ringsim.check.exemption;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.TableId;
import io.ringsim.history.FaultHistory;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.history.StreamHistory.Failure;
import io.ringsim.history.StreamHistory.LostConnection;
import io.ringsim.intercept.ArrivingMessage;
import io.ringsim.network.MessageFilter.Effect;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.setup.RingSettings;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.StreamMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test has a session of n1 with n2 that opened at 100 s and failed at 160 s, in an operation that began at 70 s. */
class StreamRulesTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    private Duration now = Duration.ZERO;
    private final FaultHistory faults = new FaultHistory(() -> now);
    private final List<SessionRun> earlier = new ArrayList<>();
    private final List<StreamRules.Operation> otherOperations = new ArrayList<>();
    private List<NodeId> restarted = List.of();
    private Optional<NodeId> stoppedEnd = Optional.empty();
    private Optional<LostConnection> lostConnection = Optional.empty();
    private Optional<TableId> changedTable = Optional.empty();
    private boolean hadDifferentRings;
    private int rejectedFiles;
    private String plan = "plan";
    private boolean usesDataChannels;
    private boolean sendsKeepAlives = true;
    private boolean hasTimedOutAtThrottle;
    private boolean isCassandra = true;

    private Duration delay = Duration.ZERO;

    private FaultHistory.Period unmatchedFault(Impact impact, String text, int from, int until) {
        var target = FaultTarget.parse(text);
        var start = new RunEvent.FaultStarted(ofSeconds(from), "any", text, target, impact, Fault.Injection.LASTING);
        var period = faults.recordStart(start, target.links(), delay);
        now = ofSeconds(until);
        faults.recordCleared(period);
        return period;
    }

    private void fault(Impact impact, String target, int from, int until) {
        faults.recordMatch(unmatchedFault(impact, target, from, until));
    }

    private Optional<Rule> ruleFor(FailureCause... causes) {
        var operations = new ArrayList<>(otherOperations);
        operations.add(new StreamRules.Operation(ofSeconds(70), ofSeconds(160), restarted, List.of()));
        var failure = new Failure(
                plan,
                N1,
                N2,
                ofSeconds(100),
                ofSeconds(160),
                Set.of(causes),
                stoppedEnd,
                lostConnection,
                changedTable,
                hadDifferentRings,
                rejectedFiles,
                /* isOutdatedSuccessor= */ false,
                hasTimedOutAtThrottle);
        var protocol = isCassandra ? new GossipRules() : new LogRules(RingSettings.defaults());
        return new StreamRules(
                        faults,
                        earlier,
                        operations,
                        usesDataChannels,
                        sendsKeepAlives,
                        protocol.causesOfOutdatedRing(),
                        !isCassandra,
                        (node, time) -> false)
                .excuseFailure(failure)
                .map(Exemption::rule);
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, *, OTHER,",
        "REORDER, *, OTHER,",
        "REQUEST_MESSAGES, *, OTHER,",
        "PAUSED, n2, OTHER, FAULT_DURING_STREAM",
        "PAUSED, n9, OTHER,",
        "DISK, n2, OTHER, FAULT_DURING_STREAM",
        "DISK, n9, OTHER,",
        "PARTITION, n1 n3 | n2, OTHER, FAULT_DURING_STREAM",
        "PARTITION, n2 -> n1, OTHER, FAULT_DURING_STREAM",
        "PARTITION, n3 | n4, OTHER,",
        "PARTITION, n1 n2 | n3, OTHER,",
        "PARTITION, n1 n2 | n3, NOT_A_REPLICA, OUTDATED_RING",
        "PARTITION, n1 | n3, CANCELLED, OUTDATED_RING",
        "PARTITION, n3 | n4, CANCELLED,",
        "LOSS, *, OTHER, FAULT_DURING_STREAM",
        "STREAM_MESSAGES, n2, OTHER, FAULT_DURING_STREAM",
        "STREAM_MESSAGES, n9, OTHER,",
        "STREAM_MESSAGES, n2, CORRUPT_TRANSFER,",
        "MEMBERSHIP_MESSAGES, *, OTHER,",
        "MEMBERSHIP_MESSAGES, *, NOT_A_REPLICA, OUTDATED_RING",
        "CORRUPTION, *, CORRUPT_TRANSFER, CORRUPT_TRANSFER",
        "CORRUPTION, n3 | n4, CORRUPT_TRANSFER,",
        "CORRUPTION, *, CORRUPT_FILE,",
        "CORRUPTION, *, OTHER,",
        "SENT_FILES, n2, CORRUPT_TRANSFER, CORRUPT_TRANSFER",
        "SENT_FILES, n9, CORRUPT_TRANSFER,",
        "SENT_FILES, n2, CORRUPT_FILE,",
        "FILES, n2, CORRUPT_FILE, DAMAGED_FILE_STREAMED",
        "FILES, n2, CORRUPT_TRANSFER, DAMAGED_FILE_STREAMED",
        "FILES, n2, OTHER,",
        "FILES, n9, CORRUPT_FILE,",
    })
    void aFaultExplainsOnlyWhatItCanAffect(Impact impact, String target, FailureCause cause, Rule rule) {
        fault(impact, target, 90, 130);

        assertThat(ruleFor(cause)).isEqualTo(Optional.ofNullable(rule));
    }

    @ParameterizedTest
    @CsvSource({"PARTITION, 0, 99, false", "PARTITION, 0, 100, true", "LOSS, 160, 200, true", "LOSS, 161, 200, false"})
    void aFaultExplainsOnlyASessionThatWasOpenWhileItWasActive(Impact impact, int from, int until, boolean explains) {
        fault(impact, "*", from, until);

        assertThat(ruleFor(FailureCause.OTHER).isPresent()).isEqualTo(explains);
    }

    @ParameterizedTest
    @CsvSource({"29, false", "30, true"})
    void aDelayedMessageExplainsAFailureOnlyUntilItArrives(int seconds, boolean explains) {
        delay = ofSeconds(seconds);
        fault(Impact.STREAM_MESSAGES, "*", 90, 130);

        assertThat(ruleFor(FailureCause.STALLED).isPresent()).isEqualTo(explains);
    }

    @ParameterizedTest
    @CsvSource({
        "SENT_FILES, plan, n2, 2, true",
        "SENT_FILES, plan, n2, 3, false",
        "SENT_FILES, plan, n3, 1, false",
        "SENT_FILES, earlier, n2, 1, false",
        "CORRUPTION, plan, n2, 2, true",
        "CORRUPTION, plan, n2, 3, false"
    })
    void twoDamagedTransfersExplainTwoRejectionsInTheirOwnSession(
            Impact impact, String plan, String receiver, int rejections, boolean explains) {
        var fault = unmatchedFault(impact, "n1", 90, 130);
        var message =
                new ArrivingMessage(N1, new NodeId(receiver), new StreamMessage.Credit(new SessionId(plan, N1, 0), 1));
        faults.recordMatch(fault, message, Effect.CORRUPT);
        faults.recordMatch(fault, message, Effect.CORRUPT);
        rejectedFiles = rejections;

        assertThat(ruleFor(FailureCause.CORRUPT_TRANSFER).isPresent()).isEqualTo(explains);
    }

    @Test
    void corruptPacketsExplainAnyNumberOfRejections() {
        unmatchedFault(Impact.CORRUPTION, "*", 90, 130);
        rejectedFiles = 4;

        assertThat(ruleFor(FailureCause.CORRUPT_TRANSFER)).contains(Rule.CORRUPT_TRANSFER);
    }

    @Test
    void aFaultOnATypeOfMessageThatMetNoneExplainsNothing() {
        unmatchedFault(Impact.STREAM_MESSAGES, "*", 90, 130);

        assertThat(ruleFor(FailureCause.OTHER)).isEmpty();
    }

    @Test
    void anEarlierFaultExplainsALostConnectionOnlyUntilTheConnectionHasWorkedAgain() {
        fault(Impact.PARTITION, "n1 | n2", 10, 60);

        lostConnection = Optional.of(new LostConnection(ofSeconds(9), false));
        assertThat(ruleFor(FailureCause.OTHER)).contains(Rule.BROKEN_CONNECTION);

        lostConnection = Optional.of(new LostConnection(ofSeconds(61), false));
        assertThat(ruleFor(FailureCause.OTHER)).isEmpty();
    }

    @Test
    void onlyTheStopOrRestartOfAnEndExplainsAFailure() {
        restarted = List.of(new NodeId("n9"));
        assertThat(ruleFor(FailureCause.OTHER)).isEmpty();

        restarted = List.of(N2);
        assertThat(ruleFor(FailureCause.OTHER)).contains(Rule.STREAM_END_STOPPED);

        restarted = List.of();
        stoppedEnd = Optional.of(N1);
        assertThat(ruleFor(FailureCause.OTHER)).contains(Rule.STREAM_END_STOPPED);
    }

    @Test
    void corruptionCanBreakADataChannelButNotMakeANodeRejectRanges() {
        usesDataChannels = true;
        fault(Impact.CORRUPTION, "*", 90, 130);

        assertThat(ruleFor(FailureCause.OTHER)).contains(Rule.CORRUPT_TRANSFER);
        assertThat(ruleFor(FailureCause.OTHER, FailureCause.NOT_A_REPLICA)).isEmpty();
    }

    @Test
    void lostGossipBeforeTheSessionExplainsARejectionOnlyIfTheRingsStillDiffered() {
        fault(Impact.MEMBERSHIP_MESSAGES, "*", 60, 99);
        assertThat(ruleFor(FailureCause.NOT_A_REPLICA)).isEmpty();

        hadDifferentRings = true;
        assertThat(ruleFor(FailureCause.NOT_A_REPLICA)).contains(Rule.OUTDATED_RING);
    }

    @Test
    void lostGossipExplainsNoRejectionIfTheRingComesFromTheMetadataLog() {
        isCassandra = false;
        fault(Impact.MEMBERSHIP_MESSAGES, "*", 90, 130);

        assertThat(ruleFor(FailureCause.NOT_A_REPLICA)).isEmpty();
    }

    @Test
    void aChangedTableExplainsAFailureOnlyInTheCassandraProfiles() {
        changedTable = Optional.of(new TableId("shop", "orders"));
        assertThat(ruleFor(FailureCause.OTHER)).contains(Rule.TABLE_CHANGED_DURING_STREAM);

        isCassandra = false;
        assertThat(ruleFor(FailureCause.OTHER)).isEmpty();
    }

    @Test
    void damagedFilesExplainALaterFailureOfANodeThatReceivedThem() {
        fault(Impact.FILES, "n9", 1, 1);
        earlier.add(new SessionRun(
                N2, new NodeId("n9"), "COMPLETE", "", ofSeconds(2), ofSeconds(3), 0, 1, 0, 10, 0, "plan", 0, 0, 0));

        assertThat(ruleFor(FailureCause.CORRUPT_FILE)).contains(Rule.DAMAGED_FILE_STREAMED);
    }

    @Test
    void aDiskThatIsTooSmallNeedsNoFault() {
        assertThat(ruleFor(FailureCause.NO_SPACE)).contains(Rule.DISK_TOO_SMALL);
    }

    @Test
    void aRemovalExcusesOnlyTheCancelledSessionsOfTheReplacement() {
        otherOperations.add(
                new StreamRules.Operation(ofSeconds(80), ofSeconds(170), List.of(), List.of(new NodeId("n9"))));
        assertThat(ruleFor(FailureCause.CANCELLED)).isEmpty();

        otherOperations.add(new StreamRules.Operation(ofSeconds(80), ofSeconds(170), List.of(), List.of(N1)));
        assertThat(ruleFor(FailureCause.CANCELLED)).contains(Rule.ABORTED_REPLACEMENT);
        assertThat(ruleFor(FailureCause.OTHER)).isEmpty();
    }

    @Test
    void aRepairMayBeCancelledOnlyForAnOperationThatBeganDuringItsSession() {
        plan = "n1-1-repair-3";
        assertThat(ruleFor(FailureCause.CANCELLED)).isEmpty();

        otherOperations.add(new StreamRules.Operation(ofSeconds(160), ofSeconds(170), List.of(), List.of()));
        assertThat(ruleFor(FailureCause.CANCELLED)).contains(Rule.YIELDED_REPAIR);
        assertThat(ruleFor(FailureCause.OTHER)).isEmpty();

        plan = "n1-1-3";
        assertThat(ruleFor(FailureCause.CANCELLED)).isEmpty();
    }

    @Test
    void aTimeoutAtTheThrottleIsExcusedOnlyWithoutKeepAlives() {
        hasTimedOutAtThrottle = true;
        assertThat(ruleFor(FailureCause.CONNECTION)).isEmpty();

        sendsKeepAlives = false;
        assertThat(ruleFor(FailureCause.CONNECTION)).contains(Rule.NO_KEEP_ALIVE);

        hasTimedOutAtThrottle = false;
        assertThat(ruleFor(FailureCause.CONNECTION)).isEmpty();
    }

    @Test
    void aDiscardExcusesASessionOnlyBesideAnotherOperation() {
        otherOperations.add(new StreamRules.Operation(ofSeconds(10), ofSeconds(60), List.of(), List.of()));
        assertThat(ruleFor(FailureCause.RANGE_SUSPENDED)).isEmpty();

        otherOperations.add(new StreamRules.Operation(ofSeconds(80), ofSeconds(90), List.of(), List.of()));
        assertThat(ruleFor(FailureCause.RANGE_SUSPENDED)).contains(Rule.REGAINED_RANGE);
        assertThat(ruleFor(FailureCause.OTHER)).isEmpty();
    }
}
