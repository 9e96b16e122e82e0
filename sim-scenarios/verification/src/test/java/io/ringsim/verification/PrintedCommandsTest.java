package io.ringsim.verification;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.server.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands in the documentation with the launcher and the packaged jar. The {@code sh} blocks of a page run in
 * order, in one directory. A {@code text} block after one is its expected output, in which {@code ...} matches any part
 * of a line or, alone on a line, any lines.
 */
@Tag("packaged")
@Execution(ExecutionMode.CONCURRENT)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is a shell script")
class PrintedCommandsTest {
    private static final Path ROOT =
            Path.of(System.getProperty("ringsim.root", "..")).toAbsolutePath();
    private static final long TIMEOUT_SECONDS = 180;

    /** Shortens the ring delay and the benchmarks. */
    private static final String OPTIONS =
            "-XX:TieredStopAtLevel=1 -Xmn32m -Dringsim.host.ring-delay=1s -Dringsim.bench.quick=true";

    /** An example of each command that the pages name without one. */
    private static final String OTHERS = """
        nodetool ring > ring.txt
        ./ringsim ring ring.txt
        ./ringsim token --partitioner Murmur3Partitioner alice
        ./ringsim replicas --ring ring.txt --replication SimpleStrategy:2 alice
        ./ringsim import ring ring.txt --replication SimpleStrategy:2 -o imported.yaml
        ./ringsim run bootstrap --until 20s || [ $? = 3 ]
        ./ringsim report out/latest
        ./ringsim dump out || [ $? = 2 ]
        ./ringsim completion
        ./ringsim version
        """;

    /** Starts and operates a host as the deployment guide does, but from the packaged jar. */
    private static final String HOST = """
        cat > host1.conf << END
        akka.cluster.seed-node-timeout = 200ms
        ringsim.host {
          name = host1, port = 25520, seeds = ["127.0.0.1:25520"], data-directory = data, rack = r1, nodes = 4
          keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 3 }, tables = [orders] }
          admin { port = 7180, token-file = token }
        }
        END
        head -c 24 /dev/urandom | base64 > token; chmod 600 token
        ./ringsim node --config host1.conf 2> host1.log &
        until ./ringsim status --live 127.0.0.1:7180; do sleep 1; done
        ./ringsim admin decommission --live 127.0.0.1:7180 --node host1-4 --token-file token
        """;

    /**
     * Makes the directory look like a clone, with a nodetool that prints a captured ring. A background process that
     * remains at the end receives SIGTERM, and must exit cleanly. Status 127 means that the block has waited for it.
     */
    private static final String CHECKOUT = """
        set -eu
        trap 'if [ -n "${!:-}" ]; then kill "$!" 2> /dev/null || :; wait "$!" || case $? in 127 | 143) ;; *) exit 1 ;; esac; fi' EXIT
        captured=sim-scenarios/planner/src/test/resources/cassandra-5.0.5
        mkdir -p "$captured" docs examples
        cp '%1$s/'"$captured"/*.txt "$captured"
        cp -R '%1$s/docs/images' docs
        cp -R '%1$s/examples/internals' '%1$s/examples/cluster' examples
        cp '%1$s/pom.xml' .
        printf '#!/bin/sh\nexec "%1$s/ringsim" "$@"\n' > ringsim
        printf '#!/bin/sh\nsed s/datacenter1/dc1/ "%%s/$1-before.txt"\n' "$captured" > nodetool
        chmod +x ringsim nodetool
        """;

    private record Ran(String outcome, String out, String err) {}

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ringsim.verification.TourTest#pages")
    @ValueSource(
            strings = {
                "README.md",
                "docs/guides/plan-a-change.md",
                "docs/guides/write-a-scenario.md",
                "docs/guides/find-a-bug.md"
            })
    void commandsPrintWhatThePageShows(String page) throws IOException, InterruptedException {
        var blocks = Guide.read(page).blocks();
        for (var block : blocks) {
            if (!block.file().isEmpty()) {
                Files.writeString(folder.resolve(block.file()), block.text());
            }
        }
        for (int i = 0; i < blocks.size(); i++) {
            if (blocks.get(i).isCommands()) {
                var ran = run(Guide.shell(script(blocks.get(i).text())));

                assertWorked(ran);
                if (i + 1 < blocks.size() && blocks.get(i + 1).kind().equals("text")) {
                    assertThat(ran.out())
                            .matches(anythingForDots(blocks.get(i + 1).text()));
                }
            }
        }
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
    void theOtherCommandsWork() throws IOException, InterruptedException {
        assertWorked(run(Guide.shell(script(OTHERS))));
    }

    @Test
    void aScenarioOnAkkaClusterRunsAndReplays() throws IOException, InterruptedException {
        assertWorked(run(Guide.shell(script("""
            ./ringsim run story-leave story-join --set membership=akka-cluster
            ./ringsim replay out/story-join/*/42
            """))));
    }

    @Test
    void aHostRunsAndIsOperated() throws IOException, InterruptedException {
        assertWorked(run(Guide.shell(script(HOST))));
    }

    @Test
    void everyCommandIsRun() throws IOException {
        var named = Pattern.compile("`(?:\\./ringsim )?([a-z]+)(?: [^`]*)?`");
        var commands = Guide.read("docs/guides/plan-a-change.md")
                .page()
                .lines()
                .filter(line -> line.startsWith("| `./ringsim "))
                .map(line -> line.substring(0, line.indexOf("` |") + 1))
                .flatMap(cell -> named.matcher(cell).results())
                .map(found -> "./ringsim " + found.group(1))
                .filter(command -> !command.equals("./ringsim bench"))
                .toList();
        var run = new StringBuilder(OTHERS + HOST);
        for (var page : List.of(
                "README.md",
                "docs/guides/plan-a-change.md",
                "docs/guides/write-a-scenario.md",
                "docs/guides/find-a-bug.md")) {
            Guide.read(page).blocks().stream()
                    .filter(Guide.Block::isCommands)
                    .forEach(block -> run.append(block.text()));
        }

        assertThat(commands).hasSizeGreaterThan(10);
        assertThat(run.toString()).contains(commands);
    }

    static List<String> benchmarks() throws IOException {
        return Pattern.compile("\\./ringsim (bench [a-z]+(?: --slow-receiver)?)")
                .matcher(Guide.read("docs/benchmarks.md").page())
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @MethodSource("benchmarks")
    void measures(String benchmark) throws IOException, InterruptedException {
        var ran = run(List.of("sh", script("./ringsim " + benchmark).toString()));

        assertWorked(ran);
        assertThat(ran.out()).startsWith("Case");
    }

    private static void assertWorked(Ran ran) {
        assertThat(ran.outcome()).as(ran.out() + ran.err()).isEqualTo("exit code 0");
        assertThat(ran.out() + ran.err()).doesNotContain("\tat ");
    }

    private Path script(String commands) throws IOException {
        return Files.writeString(folder.resolve("script"), CHECKOUT.formatted(ROOT) + commands);
    }

    private Ran run(List<String> command) throws IOException, InterruptedException {
        var out = folder.resolve("out.txt");
        var err = folder.resolve("err.txt");
        var process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        process.environment().merge("PATH", folder + ":", (path, first) -> first + path);
        process.environment().put("RINGSIM_JAVA_OPTS", OPTIONS);
        var started = process.start();
        boolean ended = started.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        started.descendants().forEach(ProcessHandle::destroyForcibly);
        started.destroyForcibly();
        var outcome = ended ? "exit code " + started.exitValue() : "did not end within " + TIMEOUT_SECONDS + " s";
        return new Ran(outcome, Files.readString(out), Files.readString(err));
    }
}
