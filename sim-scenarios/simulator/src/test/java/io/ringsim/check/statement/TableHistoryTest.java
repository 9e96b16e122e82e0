package io.ringsim.check.statement;

import static io.ringsim.scenario.CqlStep.Kind.ALTER;
import static io.ringsim.scenario.CqlStep.Kind.CREATE;
import static io.ringsim.scenario.CqlStep.Kind.DELETE;
import static io.ringsim.scenario.CqlStep.Kind.DROP;
import static io.ringsim.scenario.CqlStep.Kind.READ;
import static io.ringsim.scenario.CqlStep.Kind.TRUNCATE;
import static io.ringsim.scenario.CqlStep.Kind.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.exemption.Rule;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.history.StatementAttempt;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.CqlStep.Kind;
import io.ringsim.workload.CqlReply;
import io.ringsim.workload.CqlReply.Status;
import io.ringsim.workload.CqlRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks doctored histories of one row. Request N starts at 10 N seconds, and takes one second. */
class TableHistoryTest {
    private static final int KEY = 7;
    private static final TableId TABLE = new TableId("shop", "t");

    private final List<StatementAttempt> calls = new ArrayList<>();
    private final List<StatementAttempt> excused = new ArrayList<>();
    private final StatementAttempt create = call(CREATE, Status.OK);

    private StatementAttempt call(Kind kind, Status status) {
        return call(kind, CqlReply.failed(status, "", ""));
    }

    private StatementAttempt call(Kind kind, CqlReply response) {
        int number = calls.size() + 1;
        var start = Duration.ofSeconds(10L * number);
        var call = new StatementAttempt(
                number,
                kind,
                new StatementAttempt.Table(TABLE, Optional.empty()),
                KEY,
                Optional.empty(),
                ConsistencyLevel.QUORUM,
                new NodeId("n1"),
                start,
                start.plusSeconds(1),
                response);
        calls.add(call);
        return call;
    }

    /** Adds a read that returns the effects of the given CREATE, ALTER and write requests. */
    private void read(StatementAttempt... visible) {
        var rows = Stream.of(visible)
                .filter(call -> call.kind() == WRITE)
                .map(write -> List.of(bytes(KEY), bytes(write.number())));
        var columns = Stream.of(visible).filter(call -> call.kind() != WRITE).map(StatementAttempt::column);
        call(
                READ,
                CqlReply.of(
                        Stream.concat(Stream.of("id", "v"), columns).toList(),
                        new CqlRequest.Page(rows.toList(), Optional.empty())));
    }

    private static Bytes bytes(int value) {
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
    }

    /** Returns the history of a ring that settled just before the last request. */
    private TableHistory history() {
        return new TableHistory(
                TABLE,
                calls,
                calls.get(calls.size() - 1).start().minusSeconds(1),
                (write, read) -> excused.contains(read)
                        ? Optional.of(Rule.LOST_DISK.because("n2 lost its disk"))
                        : Optional.empty(),
                write -> List.of());
    }

    private List<String> lost() {
        return history().checkReads().writes().messages();
    }

    private List<String> resurrected() {
        return history().checkReads().deletes().messages();
    }

    @Test
    void aMissingOrOlderValueIsALostWrite() {
        var first = call(WRITE, Status.OK);
        read(create);
        call(WRITE, Status.OK);
        read(create, first);

        assertThat(lost()).hasSize(2);
    }

    @Test
    void aWriteOrDeleteOfUnknownOutcomeMayOrMayNotTakeEffect() {
        var first = call(WRITE, Status.OK);
        var second = call(WRITE, Status.UNKNOWN);
        call(DELETE, Status.UNKNOWN);
        read(create, second);
        read(create);
        read(create, first);

        assertThat(lost()).isEmpty();
        assertThat(resurrected()).isEmpty();
    }

    @Test
    void aRejectedWriteMustNotTakeEffect() {
        read(create, call(WRITE, Status.REJECTED));

        assertThat(lost()).singleElement().asString().contains("no accepted write");
    }

    @Test
    void aRowMustNotReturnAfterADelete() {
        var write = call(WRITE, Status.OK);
        call(DELETE, Status.OK);
        read(create, write);

        assertThat(resurrected()).singleElement().asString().contains("DELETE FROM shop.t WHERE id = 7");
    }

    @Test
    void aRowMustNotReturnAfterATruncation() {
        var write = call(WRITE, Status.OK);
        call(TRUNCATE, Status.OK);
        read(create, write);

        assertThat(resurrected()).singleElement().asString().contains("after TRUNCATE");
    }

    @Test
    void anEarlierTruncationExplainsAMissingRowOnlyIfItsOutcomeIsUnknown() {
        call(TRUNCATE, Status.OK);
        call(WRITE, Status.OK);
        read(create);
        assertThat(lost()).hasSize(1);

        calls.set(
                1,
                calls.get(1).withResponse(calls.get(1).end(), CqlReply.failed(Status.UNKNOWN, "timeout", "timed out")));
        assertThat(lost()).isEmpty();
    }

    @Test
    void aDropOfUnknownOutcomeDoesNotExplainAMissingRowOfTheSameTable() {
        call(WRITE, Status.OK);
        call(DROP, Status.UNKNOWN);
        read(create);

        assertThat(lost()).hasSize(1);
    }

    @Test
    void aRecreatedTableHasNeitherTheRowsNorTheColumnsOfTheOldOne() {
        call(WRITE, Status.OK);
        call(ALTER, Status.OK);
        call(DROP, Status.UNKNOWN);
        read(call(CREATE, Status.UNKNOWN));

        assertThat(lost()).isEmpty();
        assertThat(history().checkSchema().messages()).isEmpty();
    }

    @Test
    void onlyTheReadsThatARuleExcusesMayMissAWrite() {
        call(WRITE, Status.OK);
        read(create);
        excused.add(calls.get(calls.size() - 1));
        assertThat(history().checkReads().writes().tolerated()).hasSize(1);
        assertThat(lost()).isEmpty();

        read(create);
        assertThat(lost()).hasSize(1);
    }

    @Test
    void acknowledgedSchemaChangesMustBeVisibleAndRejectedOnesMustNot() {
        var acknowledged = call(ALTER, Status.OK);
        var rejected = call(ALTER, Status.REJECTED);
        call(ALTER, Status.UNKNOWN);
        read(create, rejected);

        assertThat(history().checkSchema().messages())
                .satisfiesExactly(
                        first -> assertThat(first).contains("lacks the column " + acknowledged.column()),
                        second -> assertThat(second).contains("has the column " + rejected.column()));
    }

    @Test
    void aTableMustNotVanishWithoutADrop() {
        call(DROP, Status.REJECTED);
        call(READ, Status.INVALID);

        assertThat(history().checkSchema().messages())
                .singleElement()
                .asString()
                .contains("is missing");
    }

    @Test
    void onlyRequestsToAHealthyRingMustSucceed() {
        call(WRITE, Status.REJECTED);
        var write = call(WRITE, Status.UNKNOWN);

        var result = history().checkAvailability(write::equals, calls).result();

        assertThat(result.messages()).singleElement().asString().contains("1 request;", write.toString());
    }
}
