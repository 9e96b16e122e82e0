package io.ringsim.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.server.ChildProcess;
import io.ringsim.server.HostLogs;
import io.ringsim.server.ShellScript;
import io.ringsim.server.TestHosts;
import io.ringsim.server.TestPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the archive from a path with spaces, without Maven, the sources or the JDK's development modules. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the tests are shell scripts")
@ExtendWith(HostLogs.class)
class ArchiveTest {
    private static final String NAME = System.getProperty("ringsim.archive");
    private static final Path RELEASE = Path.of(System.getProperty("ringsim.root"), "sim-scenarios/target/release");
    private static final String JRE = "--limit-modules java.se,jdk.httpserver,jdk.jfr,jdk.management,jdk.unsupported";

    /** The only programs on the PATH. */
    private static final String PROGRAMS =
            "cat chmod cksum cut dirname find grep gzip ln ls mkdir mv readlink rm sed sleep tar";

    @TempDir
    private static Path temporary;

    private static Path home;

    @BeforeAll
    static void unpack() throws Exception {
        var bin = Files.createDirectory(temporary.resolve("bin"));
        for (var program : PROGRAMS.split(" ", -1)) {
            var installed = Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                    .map(directory -> Path.of(directory, program))
                    .filter(Files::isExecutable)
                    .findFirst();
            Files.createSymbolicLink(bin.resolve(program), installed.orElseThrow());
        }
        home = Files.createDirectories(temporary.resolve("my tools").resolve(NAME));
        run("tar -xzf '%s' -C ..".formatted(RELEASE.resolve(NAME + ".tar.gz")));
    }

    @Test
    void runsAScenario() throws Exception {
        assertThat(run("./ringsim run bootstrap")).contains("bootstrap: passed");
        assertThat(home.resolve("out/bootstrap/42/report.html")).isNotEmptyFile();
    }

    @Test
    void runsAnExperiment() throws Exception {
        run("./ringsim run story-join --vary model.ring_delay=10s,30s --seeds 1..2");

        assertThat(home.resolve("out/story-join/experiment.html")).isNotEmptyFile();
    }

    @Test
    void plansAChange() throws Exception {
        assertThat(
                        run(
                                "./ringsim plan add --ring examples/cluster/status.txt --with examples/cluster/df.txt --count 3"))
                .contains("Verdict: will work");
    }

    @Test
    void startsARingThatAnswersAQuery() throws Exception {
        assertThat(run("""
            ./ringsim up --port %1$d > up.out &
            pids=$!
            until [ -s up.out ]; do sleep 1; done
            ./ringsim cql 127.0.0.1:%1$d -e "SELECT rpc_address FROM system.local"
            """.formatted(TestPorts.reserve()))).contains("rpc_address", "(1 row");
    }

    @Tag("nightly")
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "each host needs its own loopback address")
    void threeHostsFormARingAndReplicateAWrite() throws Exception {
        assertThat(run("""
            for i in 1 2 3; do
              cat > host$i.conf << END
              ringsim.host {
                name = host$i, listen-address = "127.0.0.$i", data-directory = data/host$i
                port = %1$d, cql-port = %2$d, admin { address = "127.0.0.$i", port = %3$d }
                seeds = ["127.0.0.1:%1$d", "127.0.0.2:%1$d", "127.0.0.3:%1$d"]
                keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 3 }, tables = [orders] }
              }
            END
              RINGSIM_JAVA_OPTS="$RINGSIM_JAVA_OPTS %4$s" ./ringsim node --config host$i.conf 2> ../host$i.log & pids="$pids $!"
            done
            for i in 1 2 3; do
              until grep -qs 'listening for CQL' ../host$i.log; do sleep 1; done
            done
            for i in 1 2 3; do
              until [ "$(./ringsim status --live 127.0.0.$i:%3$d | grep -c '^UN')" = 3 ]; do sleep 1; done
            done
            ./ringsim cql 127.0.0.1:%2$d -e "CREATE TABLE shop.notes (id int PRIMARY KEY, note text);
              CONSISTENCY ALL; INSERT INTO shop.notes (id, note) VALUES (1, 'green tea')"
            ./ringsim cql 127.0.0.3:%2$d -e "SELECT note FROM shop.notes"
            cat ../host?.log
            """.formatted(
                                TestPorts.reserve(),
                                TestPorts.reserve(),
                                TestPorts.reserve(),
                                String.join(" ", TestHosts.OPTIONS))))
                .contains("green tea");
    }

    @Test
    void theLauncherWorksThroughASymbolicLink() throws Exception {
        assertThat(run("ln -s \"$PWD/ringsim\" ../link; cd ..; ./link version"))
                .contains(NAME.substring("ringsim-".length()));
    }

    @Test
    void theLauncherAcceptsTheUsersCollectorAndCdpath() throws Exception {
        assertThat(run("cd ..; CDPATH=. RINGSIM_JAVA_OPTS=-XX:+UseG1GC " + NAME + "/ringsim help"))
                .contains("Usage");
    }

    /** The copy has no space in its path, because a JDK may archive no class of such a jar. */
    @Tag("nightly")
    @Test
    void theFirstRunCreatesTheClassArchiveInTheUsersCacheAfterItsResult() throws Exception {
        // The fake nice keeps the normal priority. At a lower one, concurrent tests can starve the job for minutes.
        assertThat(run("""
            mkdir -p ../../plain/lib && ln ringsim ../../plain && ln lib/ringsim.jar ../../plain/lib && cd ../../plain
            mkdir fakes && printf '%s\\n' '#!/bin/sh' 'echo "nice was used" > nice.log' 'exec "$@"' > fakes/nice
            chmod +x fakes/nice && export PATH="$PWD/fakes:$PATH"
            export XDG_CACHE_HOME="$PWD/../cache" RINGSIM_JAVA_OPTS=-Xlog:class+load
            ./ringsim run bootstrap | grep -e 'bootstrap: passed' -e 'cli.Commands source'
            ls ../cache/ringsim | grep -c 'jsa$' || :
            until ls ../cache/ringsim | grep 'jsa$'; do sleep 1; done
            cat nice.log
            ./ringsim version | grep 'cli.Commands source'
            RINGSIM_CDS=off ./ringsim version | grep 'cli.Commands source'
            """))
                .containsSubsequence(
                        "source: file:",
                        "passed (profile ringsim, seed 42)\n0\n",
                        "nice was used",
                        "source: shared objects file",
                        "source: file:");
    }

    @Test
    void theLauncherRejectsAnOldJava() throws Exception {
        var java = Files.createDirectories(home.resolveSibling("old/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho 'openjdk version \"24.0.2\" 2025-07-15' >&2\n");

        assertThat(run("chmod +x ../old/bin/java; JAVA_HOME=../old ./ringsim version || echo \"exit code $?\""))
                .contains("is Java 24.0.2; install Java 25 or newer", "exit code 5");
    }

    @ParameterizedTest
    @CsvSource({
        "run bootstrap, false",
        "run examples/experiments/bootstrap-throughput.yaml, false",
        "trace out/latest n1 PREPARE, false",
        "run chaos --seeds 1..9, true",
        "--plugin my.jar run bootstrap --vary=profile=4.1, true",
        "shrink out/latest, true"
    })
    void theLauncherUsesTheOptimizingCompilerOnlyForSweeps(String arguments, boolean isOptimized) throws Exception {
        var bin = Files.createDirectories(home.resolveSibling("echo/bin"));
        Files.writeString(bin.resolve("java"), "#!/bin/sh\necho \"$@\"\n");

        var options = run("chmod +x ../echo/bin/java; RINGSIM_JAVA_OPTS= JAVA_HOME=../echo ./ringsim " + arguments);

        assertThat(options.contains("TieredStopAtLevel=1")).as(options).isEqualTo(!isOptimized);
    }

    @Test
    void theLauncherRejectsAJavaHomeWithoutJava() throws Exception {
        assertThat(run("JAVA_HOME=nowhere ./ringsim version || echo \"exit code $?\""))
                .contains("JAVA_HOME is nowhere, which has no bin/java", "exit code 5");
    }

    @Test
    void aSuggestedCommandNamesALauncherOnThePathWithoutADirectory() throws Exception {
        assertThat(run("PATH=$PWD:$PATH; cd examples; ringsim run join.yaml --seeds 1..2 --until 20s || :"))
                .contains("ringsim run out/join/1/")
                .doesNotContain("/ringsim run");
    }

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/README.md", "docs/zh/README.md"})
    void aReadmeLinksOnlyToFilesOfTheArchive(String name) throws IOException {
        var page = home.resolve(name);
        var links = Pattern.compile("]\\(([^):#]+)[)#]").matcher(Files.readString(page));

        assertThat(links.results().map(link -> page.resolveSibling(link.group(1))))
                .isNotEmpty()
                .allSatisfy(target -> assertThat(target).exists());
    }

    @Test
    void theZipHasTheSameFiles() throws IOException {
        try (var zip = FileSystems.newFileSystem(RELEASE.resolve(NAME + ".zip"));
                var files = Files.walk(zip.getPath(NAME))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.mismatch(file, home.resolveSibling(file.toString())))
                        .as("%s", file)
                        .isEqualTo(-1);
            }
            assertThat(Files.readString(zip.getPath(NAME, "ringsim.cmd"))).startsWith("@echo off\r\n");
            assertThat(Files.readString(zip.getPath(NAME, "completion/ringsim.bash")))
                    .contains("_picocli_ringsim_run");
            assertThat(Files.readString(zip.getPath(NAME, "examples/deployment/Dockerfile")))
                    .contains("COPY lib/ringsim.jar");
        }
    }

    @Test
    void theChecksumsCoverTheArchivesAndTheSbom() throws Exception {
        var expected = new ArrayList<String>();
        for (var file : List.of(NAME + ".cdx.json", NAME + ".tar.gz", NAME + ".zip")) {
            var digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(RELEASE.resolve(file)));
            expected.add(HexFormat.of().formatHex(digest) + "  " + file);
        }

        assertThat(Files.readAllLines(RELEASE.resolve("SHA256SUMS"))).isEqualTo(expected);
    }

    @Test
    void everyDependencyHasTheTextOfItsLicense() throws IOException {
        var sbom = new ObjectMapper().readTree(home.resolve(NAME + ".cdx.json").toFile());

        assertThat(sbom.path("components"))
                .filteredOn(component ->
                        !component.path("licenses").findValuesAsText("id").contains("Apache-2.0"))
                .extracting(component -> component.path("name").asText())
                .contains("asm", "uplot")
                .allMatch(name -> Files.isDirectory(home.resolve("licenses/" + name))
                        || Files.exists(
                                home.resolve("licenses/" + name.replaceFirst("^logback-.*", "EPL-2.0") + ".txt")));
    }

    /** Runs a script in the unpacked directory, kills the processes in {@code $pids}, and returns all output. */
    private static String run(String script) throws IOException {
        var log = temporary.resolve("script.log");
        var builder = new ProcessBuilder(
                        "/bin/sh",
                        "-ec",
                        "trap '[ -z \"$pids\" ] || kill -9 $pids; wait' EXIT\n" + ShellScript.FAIL_FAST + script)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        var environment = builder.environment();
        environment.clear();
        environment.put("PATH", temporary.resolve("bin").toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("RINGSIM_JAVA_OPTS", JRE + " -XX:TieredStopAtLevel=1");
        assertThat(ChildProcess.start("the script", builder).awaitExit())
                .as(script)
                .isZero();
        var output = Files.readString(log);
        assertThat(output).doesNotContain("\tat ", "SLF4J", "WARNING:");
        return output;
    }
}
