package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.ringsim.history.RunEvent;
import io.ringsim.node.Mode;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.KeyspaceSpec.Replication;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.SessionRecord;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventJsonTest {
    private static final Duration AT = Duration.ofMillis(12_500);
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");

    /**
     * An event, the part of its JSON line after {@code at} (with single quotes), and the part of its log line after the
     * time.
     */
    record Example(RunEvent event, String line, String text) {}

    static List<Example> examples() {
        return List.of(
                new Example(
                        new RunEvent.RequestSent(AT, N3, 1, "read", "k", "read k at ONE"),
                        "'kind':'request','node':'n3','action':'read','key':'k','request':'1','text':'read k at ONE'",
                        "n3 request 1: read k at ONE"),
                new Example(
                        new RunEvent.RequestEnded(AT, N3, 1, true, "no value from n1"),
                        "'kind':'response','node':'n3','request':'1','result':'no value from n1','succeeded':'true'",
                        "n3 request 1 succeeded: no value from n1"),
                new Example(
                        new RunEvent.HostChanged(AT, "host1", "loses power"),
                        "'kind':'host','change':'loses power','host':'host1'",
                        "ring host1 loses power"),
                new Example(
                        new RunEvent.StatementEnded(
                                AT, N3, Duration.ZERO, "TRUNCATE shop.t", Optional.empty(), "unknown", "timeout"),
                        "'kind':'statement','node':'n3','cql':'TRUNCATE shop.t','outcome':'unknown','result':'timeout','started':'PT0S'",
                        "n3 TRUNCATE shop.t: unknown (timeout)"),
                new Example(
                        new RunEvent.ScenarioStarted(
                                AT, "grow", "", "ks", Replication.parse("SimpleStrategy replication_factor:3")),
                        "'kind':'scenario','keyspace':'ks','name':'grow','replication':'SimpleStrategy replication_factor:3'",
                        "ring scenario (keyspace ks, name grow, replication SimpleStrategy replication_factor:3)"),
                new Example(
                        new RunEvent.StateChanged(AT, N3, Mode.JOINING, List.of("1", "2", "3"), "dc1", "r1"),
                        "'kind':'state','node':'n3','datacenter':'dc1','rack':'r1','state':'JOINING','tokens':'1 2 3'",
                        "n3 is JOINING (3 tokens)"),
                new Example(
                        new RunEvent.StateChanged(AT, N3, Mode.LEAVING),
                        "'kind':'state','node':'n3','state':'LEAVING'",
                        "n3 is LEAVING"),
                new Example(
                        new RunEvent.OperationStarted(AT, N3, "replace", Optional.of(N1), 2),
                        "'kind':'operation-started','node':'n3','dead':'n1','operation':'replace','operation_id':'2'",
                        "n3 replace started (dead n1)"),
                new Example(
                        new RunEvent.OperationStarted(AT, N3, "bootstrap", Optional.empty(), 0),
                        "'kind':'operation-started','node':'n3','operation':'bootstrap'",
                        "n3 bootstrap started"),
                new Example(
                        new RunEvent.StepReached(AT, N3, "bootstrap", "streaming"),
                        "'kind':'step','node':'n3','operation':'bootstrap','step':'streaming'",
                        "n3 bootstrap: streaming"),
                new Example(
                        new RunEvent.OperationEnded(AT, N3, "bootstrap", Outcome.FAILED, "n3 crashed", 0),
                        "'kind':'operation-ended','node':'n3','operation':'bootstrap','outcome':'failed','reason':'n3 crashed'",
                        "n3 bootstrap ended: failed (n3 crashed)"),
                new Example(
                        new RunEvent.SessionPrepared(AT, N3, "bootstrap", "p", N1, 0, 0, 2, 1_024, 0, 0, 0),
                        "'kind':'session-prepared','node':'n3','bytes_to_receive':'1024','files_to_receive':'2',"
                                + "'operation':'bootstrap','peer':'n1','plan':'p'",
                        "n3 bootstrap: session with n1 prepared (to receive 1 KiB, files to receive 2)"),
                new Example(
                        new RunEvent.SessionEnded(
                                AT,
                                N3,
                                "bootstrap",
                                "p",
                                N1,
                                RunEvent.SessionEnded.State.COMPLETE,
                                "",
                                0,
                                0,
                                0,
                                12 << 20,
                                0,
                                List.of(5L, 0L),
                                0,
                                0,
                                0,
                                0),
                        "'kind':'session-ended','node':'n3','bytes_received':'12582912','curve':'5 0',"
                                + "'operation':'bootstrap','peer':'n1','plan':'p','state':'COMPLETE'",
                        "n3 bootstrap: session with n1 ended: COMPLETE (received 12 MiB)"),
                new Example(
                        new RunEvent.FileProgressed(AT, N3, "p", N1, Direction.SENT, "f", 1_024, 2_048),
                        "'kind':'progress','node':'n3','bytes':'1024','direction':'SENT','file':'f','peer':'n1','plan':'p','total':'2048'",
                        "n3 progress (bytes 1 KiB, direction SENT, file f, peer n1, total 2048)"),
                new Example(
                        new RunEvent.MessageSent(AT, N1, N3, "File", "p", 0, 0, 1_024, "", "", 0, 0),
                        "'kind':'message','node':'n1','bytes':'1024','message':'File','plan':'p','to':'n3'",
                        "n1 message (bytes 1 KiB, message File, to n3)"),
                new Example(
                        new RunEvent.FaultStarted(
                                AT,
                                "partition",
                                "n1, n2 | n6",
                                FaultTarget.parse("n1 n2 | n6"),
                                Impact.PARTITION,
                                Fault.Injection.LASTING),
                        "'kind':'fault','detail':'n1, n2 | n6','fault':'partition','impact':'PARTITION',"
                                + "'injection':'LASTING','whom':'n1 n2 | n6'",
                        "ring fault: partition n1, n2 | n6"),
                new Example(
                        new RunEvent.FaultEnded(
                                AT, "crash", "n1", FaultTarget.of(N1), Optional.of(Duration.ofSeconds(1))),
                        "'kind':'fault-ended','detail':'n1','fault':'crash','since':'PT1S','whom':'n1'",
                        "ring fault ended: crash n1"),
                new Example(
                        new RunEvent.RequestsCounted(
                                AT, 5000, "east", "ONE", 7, 0, 0, 3, List.of(), List.of("800:6", "3008:1")),
                        "'kind':'requests','latencies':'800:6 3008:1','level':'ONE','longest_ms':'3','millis':'5000','succeeded':'7','workload':'east'",
                        "ring requests (latencies 800:6 3008:1, level ONE, longest ms 3, millis 5000, succeeded 7, workload east)"),
                new Example(
                        new RunEvent.LivenessChanged(AT, N3, List.of(N1, N2), List.of()),
                        "'kind':'liveness','node':'n3','down':'n1 n2'",
                        "n3 marks n1 n2 down"),
                new Example(
                        new RunEvent.MessageSent(AT, N3, N1, "Retry", "p", 0, 0, 0, "", "a.b file 0, SSTable 3", 1, 0),
                        "'kind':'message','node':'n3','file':'a.b file 0, SSTable 3','message':'Retry','plan':'p','retries':'1','to':'n1'",
                        "n3 asks n1 to resend a.b file 0, SSTable 3"),
                new Example(
                        new RunEvent.FileEnded(AT, N3, N1, "a.b", 0, "3", 1_024, 2, SessionRecord.Outcome.VISIBLE, 0),
                        "'kind':'file','node':'n3','attempts':'2','bytes':'1024','outcome':'VISIBLE','sender':'n1','sstable':'3','table':'a.b'",
                        "n3 file (attempts 2, bytes 1 KiB, outcome VISIBLE, sender n1, sstable 3, table a.b)"),
                new Example(
                        new RunEvent.FaultHit(
                                AT, N1, N3, "p", "loss at 1s dropped COMPLETE", Optional.empty(), "", 0, "", "", 0, 0),
                        "'kind':'fault-hit','node':'n1','plan':'p','text':'loss at 1s dropped COMPLETE','to':'n3'",
                        "n1 fault: loss at 1s dropped COMPLETE"),
                new Example(new RunEvent.LoadSampled(AT, N1, 0), "'kind':'node-load','node':'n1'", "n1 node load"),
                new Example(
                        new RunEvent.OwnershipChanged(AT, N1, 0.75),
                        "'kind':'ownership','node':'n1','owns':'0.75'",
                        "n1 ownership (owns 0.75)"),
                new Example(
                        new RunEvent.PendingChanged(AT, N1, List.of("-5", "0")),
                        "'kind':'pending','node':'n1','bounds':'-5 0'",
                        "n1 pending (bounds -5 0)"),
                new Example(
                        new RunEvent.BoundApplied(AT, "p99", "", "ONE", 0, List.of(Duration.ZERO, AT)),
                        "'kind':'bound','expectation':'p99','level':'ONE','periods':'PT0S PT12.5S'",
                        "ring bound (expectation p99, level ONE, periods PT0S PT12.5S)"),
                new Example(
                        new RunEvent.GossipSpread(AT, 0),
                        "'kind':'gossip'",
                        "ring topology change gossiped to all nodes"),
                new Example(
                        new RunEvent.Utilization(AT, new NodeId("n1"), 1000, 0, 40, 0, 0),
                        "'kind':'utilization','node':'n1','disk':'40','millis':'1000'",
                        "n1 utilization (disk 40, millis 1000)"),
                new Example(
                        new RunEvent.Backlog(AT, N1, 4096, 7),
                        "'kind':'backlog','node':'n1','compaction_bytes':'4096','hints':'7'",
                        "n1 backlog (compaction bytes 4096, hints 7)"),
                new Example(
                        new RunEvent.InvariantViolated(
                                AT,
                                "views agree",
                                Violation.of(ViolationKind.VIEWS_DIFFER, "n1 differs", new NodeId("n1"))),
                        "'kind':'violation','detail':'n1 differs','headline':'nodes disagree about the ring',"
                                + "'invariant':'views agree','nodes':'n1','problem':'VIEWS_DIFFER'",
                        "ring check failed: views agree: n1 differs"));
    }

    private static String line(String rest) {
        return ("{'at':'PT12.5S'," + rest + "}").replace('\'', '"');
    }

    private static RunEvent read(String line) {
        return EventJson.parseEvent("events.ndjson:1", Json.parse("events.ndjson:1", line));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void writesReadsAndDescribesAnEvent(Example example) {
        assertThat(EventJson.toLine(example.event())).isEqualTo(line(example.line()));
        assertThat(read(line(example.line()))).isEqualTo(example.event());
        assertThat(LogLine.of(example.event())).isEqualTo("12.5s " + example.text());
    }

    @Test
    void everyKindHasAnExample() {
        var kinds = Stream.of(RunEvent.class.getDeclaredClasses())
                .filter(type -> type.isRecord() && type != RunEvent.Untyped.class)
                .toList();

        assertThat(examples())
                .<Class<?>>extracting(example -> example.event().getClass())
                .containsAll(kinds);
    }

    @Test
    void describesAnUnknownKindByItsFields() {
        var event = read(line("'kind':'something-new','node':'n3','why':'a\\nb'"));

        assertThat(LogLine.of(event)).isEqualTo("12.5s n3 something new (why a b)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'kind':'load','disk':'many'",
                "'kind':'state','state':'NORMAL'",
                "'kind':'state','node':'n3','state':'NEW'"
            })
    void keepsALineWhoseFieldsDoNotFitItsKind(String rest) {
        var event = read(line(rest));

        assertThat(event).isInstanceOf(RunEvent.Untyped.class);
        assertThat(EventJson.toLine(event)).isEqualTo(line(rest));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"'kind':'node-load','node':'n3','bytes':'7#'", "'kind':'pending','node':'n3','bounds':'0 7#'"})
    void aDiffOfTwoSeedsIgnoresTheAmountsOfSamples(String rest) {
        assertThat(new EventLine(line(rest.replace('#', '1'))).withoutAmounts())
                .isEqualTo(new EventLine(line(rest.replace('#', '2'))).withoutAmounts());
    }

    @Test
    void rejectsALineWithoutAKind() {
        assertThatExceptionOfType(RunFolderException.class)
                .isThrownBy(() -> read(line("'node':'n3'")))
                .withMessageContaining("events.ndjson:1: has no \"kind\"");
    }
}
