package io.ringsim.runtime.commandline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildToolTest {
    private static String replay(Path module, Map<String, String> properties) {
        return new BuildTool(name -> properties.getOrDefault(name, ""), module)
                .replayCommand(Map.Entry.class, "works", 7);
    }

    private static Path module(Path root, String... files) throws IOException {
        var module = Files.createDirectory(root.resolve("my app"));
        for (var file : files) {
            Files.createFile(root.resolve(file));
        }
        return module;
    }

    @Test
    void mavenGetsAProperty(@TempDir Path root) throws IOException {
        var maven = Map.of("surefire.test.class.path", "classes");

        assertThat(replay(root, maven)).isEqualTo("mvn test -Dtest='Map$Entry#works' -Dringsim.seed=7");
        assertThat(replay(module(root, "mvnw", "pom.xml", "my app/pom.xml"), maven))
                .isEqualTo(
                        "./mvnw test -Dtest='Map$Entry#works' -Dsurefire.failIfNoSpecifiedTests=false -Dringsim.seed=7");
    }

    @Test
    void gradleGetsAnEnvironmentVariableAndRerunsItsTask(@TempDir Path root) throws IOException {
        var gradle = Map.of("org.gradle.test.worker", "1", "org.gradle.internal.worker.tmpdir", "build/tmp/slow/work");

        assertThat(replay(module(root, "gradlew", "settings.gradle.kts"), gradle))
                .isEqualTo("RINGSIM_SEED=7 ./gradlew -p 'my app' slow --tests 'java.util.Map$Entry.works' --rerun");
    }

    @Test
    void otherPropertiesArePassedLikeTheSeed(@TempDir Path root) {
        var gradle = new BuildTool(name -> name.equals("org.gradle.test.worker") ? "1" : "", root);

        assertThat(gradle.replayCommand(Map.class, "works", 7, List.of(Map.entry("ringsim.scenario", "a b.yaml"))))
                .startsWith("RINGSIM_SEED=7 RINGSIM_SCENARIO='a b.yaml' gradle test ");
    }

    @Test
    void sbtRunsTheSuite(@TempDir Path root) {
        assertThat(replay(root, Map.of("sun.java.command", "sbt.ForkMain 4000")))
                .isEqualTo("RINGSIM_SEED=7 sbt 'testOnly java.util.Map$Entry'");
    }

    @Test
    void anyOtherRunnerGetsTheJvmOption(@TempDir Path root) {
        assertThat(replay(root, Map.of())).isEqualTo("run Map$Entry#works with the JVM option -Dringsim.seed=7");
    }
}
