package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the jar of {@code examples/scenario-tests}, whose classes are not on the class path. */
public class PluginOptionTest {
    private static final Path EXAMPLE = Path.of(System.getProperty("ringsim.root", "../.."), "examples/scenario-tests");
    private static final String SCENARIO =
            EXAMPLE.resolve("scenarios/short-partition.yaml").toString();

    /** Builds the jar in a folder, and returns its path. */
    public static String buildJar(Path folder) {
        var classes = folder.resolve("classes").toString();
        var jar = folder.resolve("plugins.jar").toString();
        var sources = EXAMPLE + "/src/main/java/com/example/";
        tool(
                "javac",
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                classes,
                sources + "FixedTimeoutDetector.java",
                sources + "AdaptiveRate.java",
                sources + "ResumeLater.java",
                sources + "EnoughNodesUp.java");
        tool("jar", "cf", jar, "-C", classes, ".", "-C", EXAMPLE + "/src/main/resources", ".");
        return jar;
    }

    private static void tool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private static CommandResult exits(int code, String... arguments) {
        var result = CommandResult.with(arguments);
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(code);
        return result;
    }

    @Tag("full")
    @Test
    void aScenarioWithPluginsIsValidatedSweptReplayedAndShrunk(@TempDir Path folder) {
        var plugin = "--plugin=" + buildJar(folder);
        var out = "--out=" + folder;
        var run = folder.resolve("latest").toString();
        var shrunk = folder.resolve("shrunk.yaml");

        exits(0, plugin, "validate", SCENARIO);
        exits(0, "run", SCENARIO, plugin, out, "--seeds=1..3");
        var failed = exits(1, "run", SCENARIO, plugin, out, "--set=model.failure_detector.timeout=4s");
        exits(0, "replay", run, plugin);
        exits(0, "shrink", run, plugin, "-o", shrunk.toString());

        assertThat(failed.out()).contains("enough-nodes-up", plugin.replace('=', ' '));
        assertThat(shrunk)
                .content()
                .contains("fixed-timeout", "enough-nodes-up")
                .doesNotContain("1GiB");
        assertThat(exits(2, "replay", run).err()).contains("'fixed-timeout' is not known", "--plugin");
    }

    @Tag("full")
    @Test
    void thePluginsFailureDetectorIsVariedAgainstTheBuiltInOne(@TempDir Path folder) {
        var jar = buildJar(folder);
        String[] sweep = {
            "run",
            SCENARIO,
            "--plugin=" + jar,
            "--out=" + folder,
            "--seeds=1..2",
            "--vary=model.failure_detector=phi-accrual,{name: fixed-timeout, timeout: 4s},{name: fixed-timeout, timeout: 12s}"
        };

        assertThat(exits(1, sweep).out())
                .containsPattern("phi-accrual +2 failed")
                .containsPattern("timeout: 4s} +2 failed")
                .containsPattern("timeout: 12s} +2 passed");
        assertThat(exits(1, sweep).err()).contains("reusing 6 of 6 results");
        tool("jar", "uf", jar, "-C", EXAMPLE.toString(), "pom.xml");
        assertThat(exits(1, sweep).err()).contains("not reusing 6 results");
    }

    @Test
    void aFileThatIsNotAPluginJarIsBadInput(@TempDir Path folder) {
        var plain = folder.resolve("plain.jar").toString();
        tool("jar", "cf", plain, "-C", EXAMPLE.toString(), "pom.xml");

        assertThat(exits(2, "validate", SCENARIO, "--plugin", "none.jar").err()).contains("none.jar: no such file");
        assertThat(exits(2, "validate", SCENARIO, "--plugin", SCENARIO).err()).contains("is not a readable jar");
        assertThat(exits(2, "validate", SCENARIO, "--plugin", plain).err()).contains("declares no plug-in");
    }
}
