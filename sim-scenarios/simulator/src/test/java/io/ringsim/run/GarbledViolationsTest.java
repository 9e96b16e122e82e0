package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.experiment.SweepWarnings;
import io.ringsim.explain.HistoryRecorder;
import io.ringsim.explain.KeyHistory;
import io.ringsim.explain.MetadataRecorder;
import io.ringsim.explain.Offender;
import io.ringsim.file.BriefScenario;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import io.ringsim.sweep.Shrinker;
import io.ringsim.sweep.SweepResult;
import io.ringsim.sweep.TrialExecutor;
import io.ringsim.verdict.Violation;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that no decision depends on the text of a violation, warning or refusal. Each case runs twice: normally, and in a second copy of the
 * simulator's classes in which their constructors replace every message with its hash.
 */
@Tag("nightly")
class GarbledViolationsTest {
    private static final String RING = """
            ringsim: 1
            profile: "4.1"
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 3, row: 20B } } }
            """;

    private static URLClassLoader garbled;

    @BeforeAll
    static void loadAGarblingSimulator(@TempDir Path classes) throws IOException {
        garble("verdict/Violation.java", "public Violation {", "message", classes);
        garble("verdict/Warning.java", "public Warning {", "message", classes);
        garble("history/RunResult.java", "public OperationRun {", "reason", classes);
        garbled = new ChildFirstLoader(classes.toUri().toURL(), placeOf(Violation.class), placeOf(Readers.class));
    }

    /** Compiles a copy of a file whose constructor replaces a text. Equal reasons of operations become different. */
    private static void garble(String file, String constructor, String text, Path classes) throws IOException {
        var path =
                Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/java/io/ringsim", file);
        var source = Files.readString(path);
        assertThat(source).contains(constructor);
        var hashed = text.equals("reason") ? "new Object()" : text;
        var patched = Files.writeString(
                classes.resolve(path.getFileName()),
                source.replace(constructor, constructor + text + " = Integer.toHexString(" + hashed + ".hashCode());"));
        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        patched.toString(),
                        "-d",
                        classes.toString());
        assertThat(status).isZero();
    }

    @AfterAll
    static void closeTheLoader() throws IOException {
        garbled.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            deleted value     | a deleted value returned                                | named
            undelivered write | a replica never received an acknowledged write          | shrunk
            counter           | a counter missed acknowledged increments                | decisive
            conditional write | conditional writes or serial reads contradicted each other | named
            metadata          | two nodes committed different metadata for one epoch    | named
            refusal           | UNMATCHED_FAULT                                         | shrunk
            warnings          | LOST_WRITES                                             | MISSING_DATA
            expectation       | an expectation was not met: n2 is LEFT                  | shrunk
            """)
    void garblingChangesNoVerdictExcerptGroupOrShrunkScenario(String name, String headline, String evidence)
            throws ReflectiveOperationException {
        var plain = new Readers().apply(name);
        var other = decide(garbled.loadClass(Readers.class.getName()), name);

        assertThat(plain.get("decisions")).contains(headline, evidence);
        assertThat(other.get("text")).isNotEqualTo(plain.get("text"));
        assertThat(other.get("decisions")).isEqualTo(plain.get("decisions"));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, String> decide(Class<?> readers, String name) throws ReflectiveOperationException {
        return ((Function<String, Map<String, String>>) readers.getConstructor().newInstance()).apply(name);
    }

    private static URL placeOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    /** Runs a case, and describes what the readers of its violations decide. Only JDK types cross the class loaders. */
    public static final class Readers implements Function<String, Map<String, String>> {
        private static final int SEEDS = 2;

        @Override
        public Map<String, String> apply(String name) {
            return switch (name) {
                case "deleted value" -> decisions(new RingRunner(), read("""
                        model: { max_hint_window: 0s, storage: { gc_grace: 1s } }
                        workload: { clients: 1, rate: 2/s, mix: { writes: 30%, deletes: 30% }, keys: { count: 30 }, for: 2m, equal_timestamps: 1%, clock_skew: 2s }
                        timeline: [{ at: 40s, fault: crash, node: n3, restart_after: 50s }]
                        """), false);
                case "undelivered write" -> decisions(new RingRunner(), read("""
                        model: { commitlog_sync: batch, max_hint_window: 1s, ring_delay: 5s }
                        workload: { clients: 1, rate: 1/s, mix: { writes: 100% }, keys: { count: 1 }, for: 30s, equal_timestamps: 1%, clock_skew: 2s }
                        timeline: [{ at: 1s, fault: crash, node: n3, restart_after: 29s }]
                        """), true);
                case "counter" -> decisions(buggy(Bug.LOSES_INCREMENTS), read("""
                        workload: { clients: 1, rate: 8/s, mix: { statements: 100% }, keys: { count: 1 }, for: 20s, equal_timestamps: 1%, clock_skew: 2s }
                        """), false);
                case "conditional write" -> decisions(buggy(Bug.FORGETS_ITS_PROMISES), read("""
                        workload: { clients: 6, rate: 100/s, mix: { writes: 10%, adds: 100% }, keys: { count: 1 }, for: 10s, equal_timestamps: 1%, clock_skew: 2s }
                        """), false);
                case "metadata" ->
                    decisions(
                            buggy(Bug.COUNTS_VOTES_THAT_WERE_REQUESTED),
                            (Scenario) MetadataChecksTest.plantedBugs()
                                    .findFirst()
                                    .orElseThrow()
                                    .get()[2],
                            false);
                case "refusal" -> decisions(new RingRunner(), read("""
                    timeline:
                      - { at: 0s, fault: loss, message: HINT, for: 1s }
                      - { at: 5s, do: remove, node: n2 }
                    """), true);
                case "warnings" -> decisions(new RingRunner(), read("""
                    workload: { rate: 5/s, mix: { writes: 100% }, requests: 20 }
                    timeline:
                      - { at: 5s, fault: crash, node: all, restart_after: 1s }
                      - { at: 20s, do: bootstrap, node: n4 }
                      - { after: previous, fault: kill, node: n3 }
                      - { after: previous, wait: 40s, do: assassinate, node: n3 }
                    """), false);
                default -> decisions(new RingRunner(), read("""
                        timeline: [{ at: 1s, do: flush, node: n1 }]
                        expect: [{ node: n2, state: LEFT }]
                        """), true);
            };
        }

        private static Scenario read(String yaml) {
            return ScenarioReader.read(Source.of("test.yaml", RING + yaml), Path.of(""), List.of(), new Problems());
        }

        private static RingRunner buggy(Bug bug) {
            return new RingRunner(parts -> new BuggySubsystems(bug, parts));
        }

        private static Map<String, String> decisions(RingRunner runner, Scenario scenario, boolean shrinks) {
            var lines = new ArrayList<String>();
            var sweep = new SweepResult();
            var warnings = new SweepWarnings();
            for (int seed = 1; seed <= SEEDS; seed++) {
                var run = runner.run(scenario, seed, RunListener.SILENT);
                sweep.add(run);
                warnings.add(run, scenario);
                lines.add(run.outcome() + " " + run.traceHash() + " " + Offender.first(run));
                run.invariants()
                        .forEach(check -> lines.add(
                                check.status() + " " + check.findings().size()));
            }
            sweep.failures()
                    .forEach(group ->
                            lines.add(group.seeds() + " " + group.first().headline()));
            warnings.rankedWarnings()
                    .forEach(warning -> lines.add(warning.group() + " " + warning.nodes() + " " + warning.severity()));
            var failed = sweep.failures().get(0).first();
            for (var event : excerpt(runner, scenario, failed)) {
                event.focus()
                        .ifPresent(focus ->
                                lines.add(focus + " " + event.at() + " " + event.node() + " " + event.event()));
            }
            if (shrinks) {
                var shrunk = Shrinker.shrink(
                                scenario.withSeed(failed.seed()),
                                new TrialExecutor(() -> runner, 1, () -> false),
                                progress -> {})
                        .orElseThrow();
                lines.add("shrunk in " + shrunk.runs() + " runs to " + BriefScenario.write(shrunk.scenario()));
            }
            return Map.of("text", failed.summary() + failed.reason(), "decisions", String.join("\n", lines));
        }

        private static List<KeyHistory.Entry> excerpt(RingRunner runner, Scenario scenario, RunResult failed) {
            if (Offender.hasFailedWithoutOffender(failed)) {
                var recorder = new MetadataRecorder();
                return recorder.log(runner.run(scenario, failed.seed(), recorder))
                        .events();
            }
            var recorder = new HistoryRecorder(failed, "", "");
            return recorder.history(runner.run(scenario, failed.seed(), recorder))
                    .events();
        }
    }

    /** Defines its own copy of every class that its URLs have. */
    private static final class ChildFirstLoader extends URLClassLoader {
        ChildFirstLoader(URL... urls) {
            super(urls, GarbledViolationsTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (findResource(name.replace('.', '/') + ".class") == null) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                var loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }
    }
}
