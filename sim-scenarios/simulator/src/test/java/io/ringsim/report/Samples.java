package io.ringsim.report;

import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.ExpectationRun;
import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.history.RunResult.InvariantRun;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.metric.TimeSeries;
import io.ringsim.node.Mode;
import io.ringsim.report.player.Recording;
import io.ringsim.report.player.RunRecorder;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Fault.Injection;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Synthetic runs for report tests, generated from a seed. */
final class Samples {
    private static final long GIB = 1L << 30;

    private Samples() {}

    /** Returns a run in which nodes join one after another and an initial node leaves, while faults are injected. */
    static StoredRun grown(int nodes, int joining, int tokens, long seed) {
        var random = new Random(seed);
        var before = new ArrayList<NodeRun>();
        for (int i = 1; i <= nodes; i++) {
            before.add(node(i, tokens, "NORMAL", 400 * GIB, 3.0 / nodes, random));
        }
        var after = new ArrayList<>(before.subList(1, before.size()));
        IntStream.rangeClosed(nodes + 1, nodes + joining)
                .forEach(i -> after.add(node(i, tokens, "NORMAL", 290 * GIB, 3.0 / (nodes + joining), random)));
        var operations = new ArrayList<OperationRun>();
        Duration start = Duration.ofSeconds(10);
        for (int i = nodes + 1; i <= nodes + joining; i++) {
            operations.add(operation("bootstrap", new NodeId("n" + i), before, start, random));
            start = operations.get(operations.size() - 1).ended().plusSeconds(20);
        }
        operations.add(operation("decommission", before.get(0).node(), after, start, random));
        Duration end = operations.get(operations.size() - 1).ended().plusSeconds(60);
        var faults = List.of(
                fault("partition", "n2 | n7", "n2 | n7", Impact.PARTITION, 9, 17),
                fault("bit-rot", "n3, 1 file", "n3", Impact.FILES, 12, 12),
                fault("crash", "n4", "n4", Impact.STOPPED, 60, 65));
        var result = RunResult.of("grow-while-a-peer-flaps", seed, Verdict.PASSED)
                .withProfile(Optional.of("ringsim"))
                .withMembership(Optional.of("cluster"))
                .withVirtualTime(end)
                .withWallTime(Duration.ofMillis(3_217))
                .withEvents(1_204_331)
                .withTraceHash("6b1f0c9a77e2d35480aa41f2c9be07d1")
                .withOperations(operations)
                .withInvariants(List.of(
                        invariant("every session ends in one outcome", 48, List.of()),
                        invariant("at rest all views agree", 12, List.of())))
                .withExpectations(List.of(
                        ExpectationRun.of("n7 is NORMAL within 9h", true, "after 2h41m"),
                        ExpectationRun.of("every key is on its replicas", true, "20,000 keys compared")))
                .withNetwork(new TreeMap<>(Map.of(
                        "file bytes",
                        3_412L * GIB,
                        "messages.chunk",
                        81_223L,
                        "gossip bytes",
                        9_812_331L,
                        "messages.gossip",
                        17L)))
                .withFaults(faults)
                .withNodes(after);
        var events = events(result);
        return new StoredRun(
                result,
                before,
                recording(events, result.virtualTime()),
                TimeSeries.EMPTY,
                events.subList(0, Math.min(events.size(), RunRecord.MAX_LISTED_EVENTS)),
                events.size(),
                Path.of("out/grow/42"),
                Optional.empty(),
                Map.of());
    }

    private static FaultRun fault(String name, String detail, String target, Impact impact, int from, int until) {
        var injection = from == until ? Injection.INSTANT : Injection.LASTING;
        return new FaultRun(
                name,
                detail,
                Duration.ofMinutes(from),
                Duration.ofMinutes(until),
                FaultTarget.parse(target),
                impact,
                injection);
    }

    static StoredRun generated(long seed) {
        var random = new Random(seed);
        return grown(2 + random.nextInt(5), 1 + random.nextInt(3), 1 + random.nextInt(8), seed);
    }

    static StoredRun failed(StoredRun run) {
        var old = run.result();
        var operations = new ArrayList<>(old.operations());
        var first = operations.get(0);
        var sessions = new ArrayList<>(first.sessions());
        var broken = sessions.get(0);
        String failure = "n2 never answered Prepare";
        sessions.set(
                0,
                new SessionRun(
                        broken.node(),
                        broken.peer(),
                        "FAILED",
                        failure,
                        broken.started(),
                        broken.ended(),
                        0,
                        3,
                        0,
                        GIB,
                        3,
                        "plan",
                        0,
                        0,
                        0));
        operations.set(
                0,
                new OperationRun(
                        first.operation(),
                        first.node(),
                        Outcome.FAILED,
                        false,
                        "1 of 6 sessions failed",
                        first.started(),
                        first.ended(),
                        sessions,
                        Optional.empty(),
                        List.of(),
                        Optional.empty()));
        var result = RunResult.of(old.scenario(), old.seed(), Verdict.FAILED)
                .withProfile(Optional.of("ringsim"))
                .withMembership(Optional.of("cluster"))
                .withReason("n7 did not become NORMAL within 9h")
                .withVirtualTime(old.virtualTime())
                .withWallTime(old.wallTime())
                .withEvents(old.events())
                .withTraceHash(old.traceHash())
                .withOperations(operations)
                .withInvariants(List.of(invariant("at rest all views agree", 12, List.of("n2 still sees n7 JOINING"))))
                .withExpectations(
                        List.of(ExpectationRun.of("n7 is NORMAL within 9h", false, "it is JOINING at the end")))
                .withNetwork(old.network())
                .withFaults(old.faults())
                .withNodes(old.nodes());
        return new StoredRun(
                result,
                run.initialNodes(),
                run.recording(),
                TimeSeries.EMPTY,
                run.events(),
                run.eventCount(),
                run.folder(),
                run.plan(),
                run.variant());
    }

    /** Names with characters that are special in at least one report format. */
    static List<String> hostileNames() {
        return List.of(
                "<script>alert('1')</script>,\"a\nb\"",
                "]]>--><!--&amp;&#0;",
                "a,b;\"c\",\r\n=1+1",
                "\u0000\u0001\u001b[31m\u202e\ud800",
                "\\u0022}],\\",
                "../../etc/passwd",
                "{{x}} $(rm -rf) `id` %n %s",
                "\u8282\u70b9 \u00e9 \ud83d\ude00");
    }

    /** Returns a run in which every name attempts to inject markup into a report. */
    static StoredRun hostile(String name) {
        var node = new NodeId(name.replaceAll("\\s", "~"));
        var there = new NodeRun(
                node, new Location(name, name), List.of(new Token.StringToken(name)), name, true, 1, 2, 3, 0.5);
        var session = new SessionRun(
                node, node, name, name, Duration.ZERO, Duration.ofSeconds(1), 1, 2, 3, 4, 5, name, 0, 0, 0);
        var operation = new OperationRun(
                name,
                node,
                Outcome.FAILED,
                false,
                name,
                Duration.ZERO,
                Duration.ofSeconds(1),
                List.of(session),
                Optional.empty(),
                List.of(),
                Optional.empty());
        var result = RunResult.of(name, -1, Verdict.FAILED)
                .withProfile(Optional.of("ringsim"))
                .withMembership(Optional.of("cluster"))
                .withReason(name)
                .withVirtualTime(Duration.ofSeconds(2))
                .withWallTime(Duration.ofMillis(1))
                .withEvents(1)
                .withTraceHash(name)
                .withOperations(List.of(operation))
                .withInvariants(List.of(invariant(name, 1, List.of(name))))
                .withExpectations(List.of(ExpectationRun.of(name, false, name)))
                .withNetwork(new TreeMap<>(Map.of(name, 1L)))
                .withFaults(List.of(new FaultRun(
                        name,
                        name,
                        Duration.ZERO,
                        Duration.ofSeconds(1),
                        FaultTarget.of(node),
                        Impact.NONE,
                        Injection.LASTING)))
                .withNodes(List.of(there));
        var at = Duration.ofSeconds(1);
        var events = List.<RunEvent>of(
                new RunEvent.Untyped(at, name, Optional.of(node), new TreeMap<>(Map.of(name, name, "kind_", name))),
                new RunEvent.OperationStarted(at, node, name, Optional.of(node), 0),
                new RunEvent.OperationEnded(at, node, name, Outcome.FAILED, name, 0),
                new RunEvent.FaultStarted(at, name, name, FaultTarget.of(node), Impact.NONE, Injection.LASTING),
                new RunEvent.InvariantViolated(
                        at,
                        name,
                        Violation.of(ViolationKind.CUSTOM_INVARIANT, name).withSubject(name)));
        return new StoredRun(
                result,
                List.of(there),
                recording(events, result.virtualTime()),
                TimeSeries.EMPTY,
                events,
                events.size(),
                Path.of("out"),
                Optional.empty(),
                Map.of());
    }

    private static NodeRun node(int i, int tokens, String state, long load, double owns, Random random) {
        List<Token> generated = Stream.generate(random::nextLong)
                .limit(tokens)
                .map(value -> (Token) new LongToken(value))
                .toList();
        return new NodeRun(
                new NodeId("n" + i),
                new Location("dc1", "r" + (1 + i % 3)),
                generated,
                state,
                true,
                (long) (load * (0.9 + random.nextDouble() / 5)),
                random.nextInt(300) * GIB,
                random.nextInt(300) * GIB,
                owns * (0.9 + random.nextDouble() / 5));
    }

    private static OperationRun operation(
            String operation, NodeId node, List<NodeRun> peers, Duration start, Random random) {
        var sessions = new ArrayList<SessionRun>();
        boolean joins = operation.equals("bootstrap");
        Duration streaming = start.plusSeconds(60);
        Duration end = streaming;
        for (var peer : peers) {
            long bytes = random.nextInt(100) * GIB / 4;
            int files = 1 + random.nextInt(40);
            Duration ended = streaming.plusSeconds(60 + bytes / (6 << 20));
            end = end.compareTo(ended) > 0 ? end : ended;
            sessions.add(new SessionRun(
                    node,
                    peer.node(),
                    "COMPLETE",
                    "",
                    streaming,
                    ended,
                    joins ? 0 : files,
                    joins ? files : 0,
                    joins ? 0 : bytes,
                    joins ? bytes : 0,
                    random.nextInt(10) == 0 ? 1 : 0,
                    "plan",
                    0,
                    0,
                    0));
        }
        return new OperationRun(
                operation,
                node,
                Outcome.COMPLETED,
                true,
                "",
                start,
                end.plusSeconds(2),
                sessions,
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    private static List<RunEvent> events(RunResult run) {
        var events = new ArrayList<RunEvent>();
        for (var operation : run.operations()) {
            var node = operation.node();
            events.add(new RunEvent.OperationStarted(
                    operation.started(), node, operation.operation(), Optional.empty(), 0));
            for (var session : operation.sessions()) {
                events.add(new RunEvent.SessionEnded(
                        session.ended(),
                        node,
                        operation.operation(),
                        "",
                        session.peer(),
                        RunEvent.SessionEnded.State.valueOf(session.state()),
                        "",
                        0,
                        0,
                        0,
                        session.bytesReceived(),
                        0,
                        List.of(),
                        0,
                        0,
                        0,
                        0));
            }
            events.add(state(operation, run));
        }
        return events;
    }

    private static RunEvent state(OperationRun operation, RunResult run) {
        if (operation.operation().equals("decommission")) {
            return new RunEvent.StateChanged(operation.ended(), operation.node(), Mode.DECOMMISSIONED);
        }
        var joined = run.nodes().stream()
                .filter(node -> node.node().equals(operation.node()))
                .findFirst()
                .orElseThrow();
        var tokens = joined.tokens().stream().map(Token::toString).toList();
        return new RunEvent.StateChanged(operation.ended(), operation.node(), Mode.NORMAL, tokens, "", "");
    }

    private static Recording recording(List<RunEvent> events, Duration end) {
        var recorder = new RunRecorder();
        events.forEach(recorder::onEvent);
        return recorder.recording(end);
    }

    static InvariantRun invariant(String name, long checks, List<String> violations) {
        var findings = violations.stream()
                .map(text -> Violation.of(ViolationKind.RANGE_MISSING, text))
                .toList();
        var status = CheckResult.of(checks, findings).status();
        return new InvariantRun(name, status, checks, checks, "view", "", false, false, findings, List.of());
    }
}
