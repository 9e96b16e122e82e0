package io.ringsim.run;

import static io.ringsim.run.DatacentersCase.atTheEnd;
import static io.ringsim.run.RelationCase.FAILURES;
import static io.ringsim.run.RelationCase.MIB;
import static io.ringsim.run.RelationCase.OTHERS;
import static io.ringsim.run.RelationCase.STALLS;
import static io.ringsim.run.RelationCase.STREAMING;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.Limit;
import io.ringsim.history.ResourceUse;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.plan.Change;
import io.ringsim.plan.Forecast;
import io.ringsim.plan.LoadedRing;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.RingView;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.setup.Shortcut;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Relations that must hold in any scenario with size-only tables. A failure prints the scenario. */
@SuppressWarnings("EnumOrdinal")
class RelationsTest {
    private static final double DIFFERENTIAL = 0.1;
    private static final List<String> ALL =
            Stream.concat(STREAMING.stream(), OTHERS.stream()).toList();

    /** A rebuild is left out, because it changes no ownership. */
    private static final List<String> TOPOLOGY = STREAMING.subList(0, 5);

    @SuppressWarnings("ImmutableEnumChecker")
    enum Relation {
        BYTES(STREAMING, RelationsTest::bytesMovedAreTheGainedRanges),
        THROTTLE(STREAMING, RelationsTest::timeIsBytesOverTheThrottle),
        STALL(STREAMING, RelationsTest::aStallIsNotTheThrottle),
        HINTS(STREAMING, RelationsTest::hintsDrainAtTheirThrottle),
        ERRORS(STREAMING, RelationsTest::theErrorRateIsTheShareWithoutAQuorum),
        SENT(STREAMING, RelationsTest::bytesSentAreReceivedOrInFlight),
        LOADS(TOPOLOGY, RelationsTest::loadsReturnToOwnershipTimesData),
        LATER(ALL, ring -> changesNothing(ring, "timeline.0.at=2d")),
        IDLE_TABLE(ALL, ring -> changesNothing(ring, "keyspaces.ks.tables.idle={ data: 1MiB }")),
        EXPECTATION(
                ALL,
                ring -> changesNothing(
                        ring,
                        "expect=[{ metric: cpu.peak, max: 1000%, window: 5s }]",
                        "model.cpu={ cores: 8, per_request: 200us }")),
        SHORTCUTS(ALL, RelationsTest::noShortcutChangesTheAnswer),
        PLAN(STREAMING, RelationsTest::aPlanAgreesWithTheRun),
        TWICE_THE_DATA(STREAMING, RelationsTest::twiceTheDataStreamsTwiceAsLong),
        ADVICE(STREAMING, RelationsTest::theNamedSettingShortensTheOperation),
        MORE_DISK(STREAMING, RelationsTest::moreDiskIsNeverInsufficient),
        ROWS(STREAMING, RelationsTest::realRowsAgree),
        HOSTS(STREAMING, RelationsTest::wholeHostsAgree);

        private final List<String> operations;
        private final Consumer<RelationCase> assertion;

        Relation(List<String> operations, Consumer<RelationCase> assertion) {
            this.operations = operations;
            this.assertion = assertion;
        }

        void check(int seed) {
            var ring = new RelationCase(seed, operations);
            try {
                assertion.accept(ring);
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(this + " fails: " + failure.getMessage() + "\n" + ring.latest, failure);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BYTES", "SENT", "TWICE_THE_DATA"})
    void theCheapestRelationsHold(Relation relation) {
        relation.check(2000 + relation.ordinal());
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource(names = "HOSTS", mode = EnumSource.Mode.EXCLUDE)
    void eachRelationHolds(Relation relation) {
        relation.check(1000 + relation.ordinal());
    }

    @Tag("full")
    @Tag("agent")
    @Test
    void theMembershipModelAgreesWithWholeHosts() {
        Relation.HOSTS.check(1016);
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(0, 300);
    }

    @Tag("nightly")
    @Tag("agent")
    @ParameterizedTest
    @MethodSource("seeds")
    void theRelationsHoldInManyScenarios(int seed) {
        // Whole hosts are expensive, so they get few seeds.
        (seed < 295 ? Relation.values()[seed % Relation.HOSTS.ordinal()] : Relation.HOSTS).check(seed);
    }

    @SuppressWarnings("ImmutableEnumChecker")
    enum DatacentersRelation {
        LOCAL_ERRORS(RelationsTest::onlyTheClientsOfADatacenterFailWithIt),
        MOVED_CLIENTS(RelationsTest::movedClientsAreSplitAmongTheOtherDatacenters),
        MEAN(RelationsTest::theMeanIsTheWorkOverTheMembers),
        INCOMPLETE_READS(RelationsTest::readsMissDataOnlyIfAllTheirReplicasLackIt),
        STREAMED_SSTABLES(RelationsTest::streamedSSTablesDoNotSlowReads);

        private final Consumer<DatacentersCase> assertion;

        DatacentersRelation(Consumer<DatacentersCase> assertion) {
            this.assertion = assertion;
        }
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void eachRelationOfSeveralDatacentersHolds(DatacentersRelation relation) {
        relation.assertion.accept(new DatacentersCase(1000 + relation.ordinal()));
    }

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource
    void theRelationsOfSeveralDatacentersHoldInManyScenarios(DatacentersRelation relation) {
        for (int seed = 0; seed < 10; seed++) {
            relation.assertion.accept(new DatacentersCase(seed));
        }
    }

    // Several datacenters

    private static void onlyTheClientsOfADatacenterFailWithIt(DatacentersCase ring) {
        double share = ring.meanOverKeys(replicas -> replicas.containsAll(List.of(1, 2)) ? 1 : 0);

        ring.run(
                RunListener.SILENT,
                "data: 1GiB, " + ring.pick("reads", "writes") + ": 1k/s",
                List.of("fault: " + ring.pick("kill", "crash") + ", node: [n1, n2]"),
                atTheEnd("clients.error_rate", share / ring.datacenters, ""),
                atTheEnd("clients.error_rate", share, ", dc: dc1"),
                "{ failed_requests: 0, dc: dc2 }");
    }

    private static void movedClientsAreSplitAmongTheOtherDatacenters(DatacentersCase ring) {
        ring.run(
                RunListener.SILENT,
                "data: 1GiB, reads: 1k/s, consistency: " + ring.pick("LOCAL_ONE", "LOCAL_QUORUM"),
                List.of("do: move-clients, from: dc2", "fault: kill, node: dc2", "fault: kill, node: dc1"),
                atTheEnd("clients.error_rate", 1.0 / (ring.datacenters - 1), ""));
    }

    private static void theMeanIsTheWorkOverTheMembers(DatacentersCase ring) {
        boolean grows = ring.pick("grow", "shrink").equals("grow");
        int members = ring.nodes + (grows ? 1 : -1);

        // A read takes 200us on each of two replicas, which have 8 cores.
        ring.run(
                RunListener.SILENT,
                "data: 10MiB, reads: 10k/s",
                List.of(grows ? "do: bootstrap, node: n99, dc: dc1" : "do: decommission, node: n1"),
                atTheEnd("cpu.mean", 10_000 * 2 * 200e-6 / 8 / members, ""));
    }

    private static void readsMissDataOnlyIfAllTheirReplicasLackIt(DatacentersCase ring) {
        var steps = List.of(
                "do: bootstrap, node: n99, dc: dc1, auto_bootstrap: false, tokens: " + ring.addTokens(99, true));
        // Each replica of a key gets the same share of its reads.
        double share = ring.meanOverKeys(replicas -> replicas.contains(99) ? 1.0 / DatacentersCase.FACTOR : 0);

        var table = "data: 1GiB, reads: 10k/s, consistency: ";
        ring.run(
                RunListener.SILENT,
                table + "LOCAL_ONE",
                steps,
                atTheEnd("clients.incomplete_rate", share / ring.datacenters, ""));
        ring.run(RunListener.SILENT, table + "LOCAL_QUORUM", steps, "{ metric: clients.incomplete_reads, max: 0 }");
    }

    private static void streamedSSTablesDoNotSlowReads(DatacentersCase ring) {
        var visited = new TreeSet<Double>();
        var listener = new RunListener() {
            @Override
            public void onRing(RingInspector inspector) {
                inspector
                        .traffic()
                        .observe(() -> inspector.nodes().forEach(node -> visited.add(node.sstablesPerRead())));
            }
        };

        ring.run(
                listener,
                "data_per_node: 2GiB, reads: 10k/s, compaction: " + ring.pick("STCS", "LCS", "TWCS", "UCS"),
                List.of(ring.pick(
                        "do: bootstrap, node: n99, dc: dc1",
                        "do: decommission, node: n1",
                        "do: rebuild, node: n1, from: dc2")),
                "{ failed_requests: 0 }");

        assertThat(visited).as(ring.latest).containsExactly(1.0);
    }

    // Arithmetic

    private static void bytesMovedAreTheGainedRanges(RelationCase ring) {
        ring.addOperation();
        ring.maybeAddFault();
        var run = ring.run();

        double total = 0;
        for (var node : run.nodes()) {
            assertClose(
                    "bytes to " + node.node(), (double) node.bytesIn(), ring.gained(number(node)), ring.tolerance());
            total += ring.gained(number(node));
        }
        assertClose("bytes moved", metric(run, "streamed_bytes"), total, ring.tolerance());
    }

    /** The busy dc1 must not hide the rise in dc2, and neither the hardware nor the client rate may change a ratio. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "writes: 2k/s | 8 | 1",
                "reads: 2k/s, consistency: ALL | 1 | 1",
                "writes: ['hold(1k/s, 20s)', 'hold(3k/s, 1s)'] | 8 | 3"
            })
    void theLoadRatioOfEachDatacenterIsThatOfItsLargestOwnership(String traffic, int cores, double rateGrowth) {
        var text = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 }, dc2: { nodes: 6, num_tokens: 4 } } }
            keyspaces:
              ks: { replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 2 }, tables: { t: { data: 1MiB, %s } } }
            model: { cpu: { cores: %d } }
            timeline: [{ at: 30s, do: decommission, node: dc2, count: 2 }]
            """.formatted(traffic, cores);
        var scenario = ScenarioReader.read(Source.of("ratio", text), Path.of("."), List.of(), new Problems());
        var design = ScenarioRing.of(scenario, scenario.seed()).design();
        double before = design.ring().ownership(design.replicationOf("ks")).entrySet().stream()
                .filter(share ->
                        design.ring().location(share.getKey()).datacenter().equals("dc2"))
                .mapToDouble(share -> share.getValue())
                .max()
                .orElseThrow();

        var run = new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);

        double after = run.nodes().stream()
                .filter(node -> node.location().datacenter().equals("dc2"))
                .mapToDouble(RunResult.NodeRun::owns)
                .max()
                .orElseThrow();
        var load = run.load().orElseThrow();
        assertThat(after / before).isGreaterThan(1.3);
        assertThat(load.datacenters()).hasEntrySatisfying("dc1", dc1 -> assertClose("dc1", dc1.peak(), 1, 0.001));
        assertThat(load.datacenters())
                .hasEntrySatisfying("dc2", dc2 -> assertClose("dc2", dc2.end(), after / before, 0.001));
        assertClose("highest", load.highest(), rateGrowth * after / before, 0.001);
    }

    private static void timeIsBytesOverTheThrottle(RelationCase ring) {
        ring.addOperation();
        var run = ring.runWithOneThrottle();

        assertClose("streaming time", streamingSeconds(run), mostSent(run) / ring.throttle, 0.03);
        assertClose("throttled time", throttledSeconds(run), mostSent(run) / ring.throttle, 0.03);
    }

    private static void aStallIsNotTheThrottle(RelationCase ring) {
        ring.addOperation();
        ring.addFault(STALLS);
        var run = ring.runWithOneThrottle();

        assertClose("throttled time", throttledSeconds(run), mostSent(run) / ring.throttle, ring.tolerance());
    }

    private static void hintsDrainAtTheirThrottle(RelationCase ring) {
        int seconds = ring.pick(List.of(200, 300, 400));
        long rate = Math.round(1000 / ring.ownership(4));
        ring.traffic = ", consistency: ONE, writes: " + rate + "/s";
        ring.then(
                "fault: %s, node: n4, restart_after: %ds".formatted(ring.pick(List.of("kill", "crash")), seconds),
                "when: pending_hints.end < 1, do: wait");

        // A hint has 100 bytes more than its row. The coordinators share the throttle of 1 MiB/s.
        double bytes = rate * ring.ownership(4) * seconds * 1124;
        assertClose("drain time", metric(ring.run(), "pending_hints.drain_time_s"), bytes / MIB, ring.tolerance());
    }

    private static void theErrorRateIsTheShareWithoutAQuorum(RelationCase ring) {
        var down = List.of(ring.pick(List.of(1, 2, 3)), ring.pick(List.of(4, 5)));
        ring.traffic = ring.pick(List.of(", reads: 1k/s", ", writes: 1k/s"));
        ring.then(
                "fault: %s, node: [n%d, n%d]"
                        .formatted(ring.pick(List.of("kill", "crash", "lose-disk")), down.get(0), down.get(1)),
                "wait: 10m, do: wait");
        var run = ring.run("timeline.0.at=0s");

        double share = ring.share(token -> ring.replicas(ring.before, token).stream()
                        .filter(node -> !down.contains(node))
                        .count()
                <= ring.factor / 2);
        assertClose("error rate", metric(run, "clients.error_rate_percent"), 100 * share, ring.tolerance());
    }

    // Conservation

    private static void bytesSentAreReceivedOrInFlight(RelationCase ring) {
        ring.addOperation();
        ring.addFault(FAILURES);
        var run = ring.runToAnyVerdict();

        double received = metric(run, "streamed_bytes");
        double sent = metric(run, "streamed_out_bytes");
        double windows = 8.0 * MIB * run.operations().get(0).sessions().size();
        assertThat(received)
                .as("bytes before the fault")
                .isGreaterThan(0.3 * ring.gained(ring.receiver()) * (1 - ring.tolerance()));
        assertThat(sent - received).as("bytes in flight").isBetween(0.0, windows);
        assertClose(
                "received by the nodes",
                run.nodes().stream().mapToDouble(RunResult.NodeRun::bytesIn).sum(),
                received,
                ring.tolerance());
        assertClose(
                "sent by the nodes",
                run.nodes().stream().mapToDouble(RunResult.NodeRun::bytesOut).sum(),
                sent,
                ring.tolerance());
    }

    private static void loadsReturnToOwnershipTimesData(RelationCase ring) {
        ring.traffic = ", consistency: ONE, writes: ['hold(1024/s, 200s)', 'hold(0/s, 1s)']";
        ring.then(
                "fault: kill, node: n2, restart_after: 200s",
                "wait: 30s, when: pending_hints.end < 1, do: repair, node: n2");
        ring.addOperation();
        ring.then("do: cleanup, node: all");
        var hintWindow = ring.pick(List.of("0s", "1m", "3h"));
        var inspectors = new ArrayList<RingInspector>();
        var listener = new RunListener() {
            @Override
            public void onRing(RingInspector inspector) {
                inspectors.add(inspector);
            }
        };
        var run = ring.run(listener, "model.max_hint_window=" + hintWindow);

        assertThat(warnings(run)).doesNotContain(WarningKind.MISSED_WRITES);
        for (var node : run.nodes()) {
            if (ring.after.containsValue(number(node))) {
                // A repair streams duplicates. No step runs a major compaction, which would leave the union of the
                // SSTables.
                var disk = inspectors.get(0).node(node.node()).sizedDisk();
                long load = hintWindow.equals("3h")
                        ? node.load()
                        : disk.data(disk.store().tables().get(0).id()).bytes();
                assertClose(
                        "load of " + node.node(),
                        (double) load,
                        ring.ownership(number(node)) * (ring.data + 200 * MIB),
                        ring.tolerance());
            }
        }
    }

    // Invariance

    private static void changesNothing(RelationCase ring, String... overrides) {
        addOperationUnderReads(ring);

        assertSameAnswer(ring.run(), ring.run(overrides), ring.tolerance());
    }

    private static void noShortcutChangesTheAnswer(RelationCase ring) {
        addOperationUnderReads(ring);
        // Most shortcuts begin after ten minutes.
        var late = "timeline.0.at=12m";
        var run = ring.run(late);

        for (var shortcut : Shortcut.values()) {
            assertSameAnswer(run, ring.run(late, "model.shortcuts." + shortcut.key() + "=false"), ring.tolerance());
        }
    }

    private static void addOperationUnderReads(RelationCase ring) {
        ring.traffic = ", reads: " + ring.pick(List.of("2k/s", "10k/s", "20k/s"));
        ring.addOperation();
        ring.maybeAddFault();
    }

    private static void aPlanAgreesWithTheRun(RelationCase ring) {
        ring.addOperation();
        var run = ring.run();
        var scenario = ring.scenario();
        var start = ScenarioRing.of(scenario, scenario.seed());
        var loaded = new LoadedRing(
                "relation",
                RingView.of(start.design().ring()),
                start.design().keyspaces(),
                Optional.empty(),
                Optional.empty(),
                scenario.profile(),
                Optional.empty(),
                Optional.of(scenario),
                Optional.of(start),
                List.of());
        var action = (OperatorAction)
                scenario.timeline().get(scenario.timeline().size() - 1).action();
        var plan = Forecast.of(
                Change.operation(scenario, action),
                loaded,
                Forecast.Scope.CHANGE,
                (planned, listener, purpose, isReported) -> new RingRunner().run(planned, planned.seed(), listener));

        assertThat(plan.failures()).isEmpty();
        assertClose("bytes", (double) plan.totalBytes(), metric(run, "streamed_bytes"), 0.03);
        assertClose("duration", seconds(plan.duration().likely()), duration(run), 0.03);
        assertClose(
                "fullest disk",
                (double) plan.slowestPlan().facts().fullestDisk().orElseThrow().bytes(),
                metric(run, "disk_used.peak_bytes"),
                0.03);
    }

    // Direction

    private static void twiceTheDataStreamsTwiceAsLong(RelationCase ring) {
        ring.addOperation();
        double once = streamingSeconds(ring.runWithOneThrottle());
        ring.data *= 2;

        assertClose("streaming time", streamingSeconds(ring.runWithOneThrottle()), 2 * once, 0.03);
    }

    private static void theNamedSettingShortensTheOperation(RelationCase ring) {
        ring.addOperation();
        var scarce = "model."
                + ring.pick(List.of(
                        "stream_throughput_outbound=2MiB/s",
                        "disk.read=2MiB/s",
                        "disk.write=2MiB/s",
                        "network.bandwidth=2MiB/s",
                        "cpu.per_rewritten_mib=1s",
                        "ring_delay=3m"));
        var run = ring.run(scarce);

        var limit = run.operations().get(0).limits().get(0);
        var key = limit.setting().isEmpty()
                ? "model." + limit.kind().hardwareKeys().get(0)
                : limit.setting().replaceAll("[, ].*", "");
        var remedy = switch (limit.kind()) {
            case RING_DELAY, JOIN_DELAYS, REPLACE_DELAY -> key + "=15s";
            case REWRITING_THREADS -> key + "=1ms";
            case REWRITING_CORE, BUSY_CPU -> key + "=16";
            case BUSY_DISK -> "model.disk={ read: 1GiB/s, write: 1GiB/s }";
            default -> key + "=1GiB/s";
        };
        assertThat(duration(ring.run(scarce, remedy))).as(limit.describe()).isLessThan(0.97 * duration(run));
    }

    private static void moreDiskIsNeverInsufficient(RelationCase ring) {
        ring.addOperation();
        ring.then("do: cleanup, node: all");
        long required =
                ring.run().fullestDisk().orElseThrow().required().orElseThrow().bytes();

        var reasons = Stream.of(1.03, 1.2, 2.0)
                .map(factor -> ring.runToAnyVerdict("model.disk.capacity=" + (long) (factor * required) + "B")
                        .reason())
                .toList();
        assertThat(reasons).extracting(String::isEmpty).isSorted().endsWith(true);
        // Cassandra 5.0 refuses a stream that would fit only narrowly
        // (StreamSession#checkAvailableDiskSpaceAndCompactions).
        // Profile ringsim keeps 5 % of the free space, which only the smallest disk lacks.
        boolean lacksMargin =
                ring.profile.equals("ringsim") && reasons.getFirst().matches("(?s).*Not enough disk space for \\d.*");
        assertThat(reasons.stream().skip(lacksMargin ? 1 : 0))
                .allMatch(reason -> reason.isEmpty() || reason.contains("Not enough disk space for stream"));
    }

    // Differential

    private static void realRowsAgree(RelationCase ring) {
        ring.addOperation();
        ring.throttle = 64 * 1024;
        // The disk use of rows is sampled every second, so a compaction must be slow enough for its copy to be seen.
        var slow = "model.compaction_throughput=256KiB/s";
        ring.then("wait: 90s, do: wait");
        var initial = new ArrayList<RunResult.NodeRun>();
        var listener = new RunListener() {
            @Override
            public void onStart(List<RunResult.NodeRun> nodes) {
                initial.addAll(nodes);
            }
        };
        // Only rows have a commit log, whose default segments would be a large part of so small a disk.
        var rows = ring.run(
                listener,
                slow,
                "keyspaces.ks.tables.t={ rows: 4000, row: 4KiB }",
                "model.storage.commitlog_segment=64KiB");
        long data = initial.stream().mapToLong(RunResult.NodeRun::load).sum() / ring.factor;
        // Rows start in three equal SSTables.
        var sstables = Collections.nCopies(3, data * ring.factor / initial.size() / 3 + "B");
        var sized = ring.run(
                slow,
                "keyspaces.ks.tables.t={ compression_ratio: 0.6, sstables: %s, data: %dB }".formatted(sstables, data));

        assertSameMetrics(rows, sized, DIFFERENTIAL, "streamed_bytes", "operations.duration_s");
        // After a rebuild, the timing of the compactions decides how many duplicates their outputs hold.
        if (!ring.operation.equals("rebuild")) {
            assertSameMetrics(rows, sized, DIFFERENTIAL, "disk_used.end_bytes");
            assertThat(metric(rows, "disk_used.peak_bytes"))
                    .isLessThan((1 + DIFFERENTIAL) * metric(sized, "disk_used.peak_bytes"));
        }
        // The copies of rows can be smaller: a writer buffers 1 MiB, and each compaction has the whole throttle.
        var disk = sized.fullestDisk().orElseThrow();
        assertThat(metric(rows, "disk_used.peak_bytes"))
                .as("peak of the rows")
                .isGreaterThan(
                        (1 - DIFFERENTIAL) * disk.required().orElseThrow().bytes());
    }

    private static void wholeHostsAgree(RelationCase ring) {
        ring.profile = "ringsim";
        ring.addOperation();
        // The model leaves out the 4 s in which a new host joins Akka Cluster, so it cannot time a very short
        // operation.
        ring.data *= 2;

        assertSameAnswer(ring.run(), ring.run("membership=akka-cluster"), DIFFERENTIAL);
    }

    private static void assertSameAnswer(RunResult expected, RunResult actual, double tolerance) {
        assertSameMetrics(
                expected, actual, tolerance, "streamed_bytes", "operations.duration_s", "disk_used.peak_bytes");
        assertThat(warnings(actual)).isEqualTo(warnings(expected));
        assertThat(actual.resources())
                .zipSatisfy(
                        expected.resources(),
                        (one, other) -> assertThat(one.peak())
                                .as("peak of " + one.resource())
                                .isCloseTo(other.peak(), within(tolerance * other.peak() + samplingError(one))));
    }

    /**
     * Returns the error of a mean over 1 s, which may include one more compaction slice (16 MiB) or stream window (8 MiB).
     * A result also rounds it to four decimals.
     */
    private static double samplingError(ResourceUse use) {
        return 0.0001
                + switch (use.resource()) {
                    case CPU -> 16 * 0.025 / 8;
                    case DISK -> 16.0 / 400 + 16.0 / 300;
                    case NETWORK_IN, NETWORK_OUT -> 8 * MIB / 1.25e9;
                };
    }

    private static void assertSameMetrics(RunResult expected, RunResult actual, double tolerance, String... columns) {
        for (var column : columns) {
            assertClose(column, metric(actual, column), metric(expected, column), tolerance);
        }
    }

    private static void assertClose(String name, double actual, double expected, double tolerance) {
        assertThat(actual).as(name).isCloseTo(expected, within(tolerance * expected));
    }

    private static List<WarningKind> warnings(RunResult run) {
        return run.warnings().stream().map(Warning::kind).sorted().toList();
    }

    private static double metric(RunResult run, String column) {
        return requireNonNull(run.metrics().get(column), column);
    }

    private static double duration(RunResult run) {
        return metric(run, "operations.duration_s");
    }

    private static double streamingSeconds(RunResult run) {
        return run.operations().get(0).sessions().stream()
                .mapToDouble(session -> seconds(session.ended().minus(session.started())))
                .max()
                .orElseThrow();
    }

    private static double throttledSeconds(RunResult run) {
        return run.operations().get(0).limits().stream()
                .filter(Limit::isThrottle)
                .mapToDouble(limit -> seconds(limit.time()))
                .sum();
    }

    private static double mostSent(RunResult run) {
        return run.nodes().stream()
                .mapToDouble(RunResult.NodeRun::bytesOut)
                .max()
                .orElseThrow();
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }

    private static int number(RunResult.NodeRun node) {
        return Integer.parseInt(node.node().value().substring(1));
    }
}
