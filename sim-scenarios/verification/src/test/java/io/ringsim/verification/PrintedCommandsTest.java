package io.ringsim.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.ringsim.server.ChildProcess;
import io.ringsim.server.Guide;
import io.ringsim.server.HostLogs;
import io.ringsim.server.ShellScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands in the documentation with the packaged jar. The README and hosts use the launcher, and the other
 * commands share a {@link WarmJvm}. The {@code sh} blocks of a page run in
 * order, in one directory. A {@code text} block after one is its expected output, in which {@code ...} matches any part
 * of a line or, alone on a line, any lines.
 */
@Tag("packaged")
@Execution(ExecutionMode.CONCURRENT)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is a shell script")
@ExtendWith(HostLogs.class)
class PrintedCommandsTest {
    private static final Path ROOT =
            Path.of(System.getProperty("ringsim.root", "..")).toAbsolutePath();

    /** Keeps the JVMs small, and shortens the benchmarks. */
    private static final String OPTIONS = "-XX:TieredStopAtLevel=1 -Xmn32m -Dringsim.bench.quick=true";

    /** An example of each command that the pages name without one. */
    static final String OTHERS = """
        cp examples/cluster/three-node-ring.txt ring.txt
        ./ringsim ring ring.txt
        ./ringsim token --partitioner Murmur3Partitioner alice
        ./ringsim replicas --ring ring.txt --replication SimpleStrategy:2 alice
        ./ringsim import ring ring.txt --replication SimpleStrategy:2 -o imported.yaml
        ./ringsim run bootstrap --until 20s || [ $? = 3 ]
        ./ringsim report out/latest
        ./ringsim dump out || [ $? = 2 ]
        ./ringsim completion
        ./ringsim help run
        ./ringsim init
        ./ringsim version
        """;

    /** Starts and operates a host as the deployment guide does, but from the packaged jar. */
    static final String HOST = """
        cat > host1.conf << END
        ringsim.host {
          name = host1, port = 25520, seeds = ["127.0.0.1:25520"], data-directory = data, rack = r1, nodes = 4
          keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 3 }, tables = [orders] }
          admin { port = 7180, token-file = token }
        }
        END
        head -c 24 /dev/urandom | base64 > token; chmod 600 token
        ./ringsim node --config host1.conf 2> host1.log &
        until curl -fs 127.0.0.1:7180/ready && [ "$(./ringsim status --live 127.0.0.1:7180 | grep -c '^UN')" = 4 ]; do sleep 1; done
        ./ringsim admin decommission --live 127.0.0.1:7180 --node host1-4 --token-file token
        """;

    /**
     * Gives the directory the sample inputs, as the archive has them, and the root pom. A background process that
     * remains at the end receives SIGTERM, and must exit cleanly. Status 127 means that the block has waited for it.
     */
    private static final String CHECKOUT = """
        trap 'if [ -n "${!:-}" ]; then jobs -p > jobs.txt; kill "$!" $(grep -vx "$!" jobs.txt) 2> /dev/null || :; wait "$!" || case $? in 127 | 143) ;; *) exit 1 ;; esac; fi' EXIT
        mkdir -p docs examples
        cp -R '%1$s/docs/images' docs
        cp '%1$s/pom.xml' .
        for input in cluster deployment design experiments internals recipes tutorial faults.yaml join-and-leave.yaml join.yaml scale-in.yaml; do cp -R '%1$s/examples/'$input examples; done
        """;

    /** The pages whose commands all start their own JVM. */
    private static final List<String> WITH_LAUNCHER =
            List.of("README.md", "docs/guides/test-whole-hosts.md", "docs/guides/test-an-application.md");

    /** The files of {@code docs/images} that the commands of a page draw, into {@code out}. */
    private static final Map<String, List<String>> DIAGRAMS = Map.of(
            "README.md", List.of("session.svg"),
            "docs/design/topology.md", List.of("design-bootstrap.svg", "design-stale-write.svg"),
            "docs/design/requests.md", List.of("design-requests.svg"));

    @TempDir
    private static Path jvmHome;

    private static WarmJvm jvm;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @BeforeAll
    static void startJvm() throws IOException, InterruptedException {
        jvm = new WarmJvm(ROOT, jvmHome);
    }

    @AfterAll
    static void stopJvm() {
        jvm.stop();
    }

    static Stream<String> pages() {
        return Stream.concat(
                Stream.of(
                        "docs/guides/tutorial.md",
                        "docs/reference/fidelity.md",
                        "docs/guides/find-a-bug.md",
                        "docs/guides/plan-a-change.md",
                        "README.md",
                        "docs/guides/write-a-scenario.md",
                        "docs/guides/test-whole-hosts.md",
                        "docs/guides/run-a-suite.md",
                        "docs/reference/faults.md",
                        "docs/reference/timeline.md",
                        "docs/reference/run-metrics.md",
                        "docs/guides/run-an-experiment.md",
                        "docs/guides/test-an-application.md",
                        "docs/design/topology.md",
                        "docs/design/requests.md",
                        "docs/gallery.md"),
                TourTest.pages().stream());
    }

    /** Returns the pages whose path matches the regular expression {@code -Dringsim.pages}, by default all. */
    private static Stream<String> selectedPages() {
        var selected = pages().filter(
                        Pattern.compile(System.getProperty("ringsim.pages", "")).asPredicate())
                .toList();
        assertThat(selected).as("the pages that match -Dringsim.pages").isNotEmpty();
        return selected.stream();
    }

    static Stream<String> coldPages() {
        return selectedPages().filter(WITH_LAUNCHER::contains);
    }

    static Stream<String> warmPages() {
        return selectedPages().filter(page -> !WITH_LAUNCHER.contains(page));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("coldPages")
    void theLauncherPrintsWhatThePageShows(String page) throws IOException {
        check(page);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("warmPages")
    @ResourceLock("jvm")
    void commandsPrintWhatThePageShows(String page) throws IOException {
        folder = jvm.emptyDirectory();
        check(page);
    }

    private void check(String page) throws IOException {
        var blocks = Guide.read(page).blocks();
        for (var block : blocks) {
            if (!block.file().isEmpty()) {
                Files.writeString(folder.resolve(block.file()), block.text());
            }
        }
        for (int i = 0; i < blocks.size(); i++) {
            if (blocks.get(i).isCommands()) {
                var ran = run(blocks.get(i).text());

                if (i + 1 < blocks.size() && blocks.get(i + 1).kind().equals("text")) {
                    assertThat(ran.out())
                            .matches(anythingForDots(blocks.get(i + 1).text()));
                }
            } else if (blocks.get(i).kind().equals("python")) {
                runPython(blocks.get(i).text());
            }
        }
        for (var diagram : DIAGRAMS.getOrDefault(page, List.of())) {
            assertThat(folder.resolve("out/" + diagram))
                    .as("a diagram of %s; docs/images/refresh.sh draws it", page)
                    .hasSameBinaryContentAs(ROOT.resolve("docs/images/" + diagram));
        }
    }

    private void runPython(String program) throws IOException {
        var probe = new ProcessBuilder("sh", "-c", "/usr/bin/python3 -c 'import cassandra.cluster'");
        assumeThat(ChildProcess.start("python3", probe).awaitExit())
                .as("the exit code of importing Cassandra's Python driver")
                .isZero();
        Files.writeString(folder.resolve("program.py"), program);

        run("/usr/bin/python3 program.py");
    }

    private static Pattern anythingForDots(String shown) {
        return Pattern.compile(shown.lines()
                .map(line -> line.equals("...") ? "(?s:.*)" : anythingWithin(line) + "\n")
                .collect(Collectors.joining()));
    }

    private static String anythingWithin(String line) {
        return Stream.of(line.split("\\.\\.\\.", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    }

    @Test
    @ResourceLock("jvm")
    void theOtherCommandsWork() throws IOException {
        folder = jvm.emptyDirectory();
        run(OTHERS);
    }

    @Tag("nightly")
    @Test
    void aScenarioOnAkkaClusterRunsAndReplays() throws IOException {
        run("""
            ./ringsim run story-leave story-join --set membership=akka-cluster
            ./ringsim replay out/story-join/*/42
            """);
    }

    @Test
    void aHostRunsAndIsOperated() throws IOException {
        run(HOST);
    }

    /** Returns the benchmarks of the page in the nightly tier, and otherwise the first. */
    static List<String> benchmarks() throws IOException {
        return Pattern.compile("\\./ringsim (bench [a-z]+)")
                .matcher(Guide.read("docs/benchmarks.md").page())
                .results()
                .map(found -> found.group(1))
                .distinct()
                .limit(Boolean.getBoolean("ringsim.all-seeds") ? Long.MAX_VALUE : 1)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("benchmarks")
    void measures(String benchmark) throws IOException {
        assertThat(run("./ringsim " + benchmark).out()).startsWith("Case");
    }

    private ShellScript.Output run(String commands) throws IOException {
        var ran = ShellScript.run(folder, OPTIONS, WarmJvm.CLIENT, CHECKOUT.formatted(ROOT) + commands);
        assertThat(ran.out() + ran.err()).doesNotContain("\tat ");
        return ran;
    }
}
