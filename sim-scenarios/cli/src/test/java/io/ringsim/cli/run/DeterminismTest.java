package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioDirectory;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.run.RingRunner;
import io.ringsim.runtime.OtherJvm;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares runs between two JDKs, with different locales, time zones and processor counts. */
@Tag("nightly")
class DeterminismTest {
    private static final int CHAOS_SEEDS = 30;
    private static final int HOSTS_SEEDS = 4;

    /** The main class of the child JVMs. It calls the library, because the command sets the default locale. */
    static final class Runs {
        public static void main(String[] arguments) {
            for (long seed = 1; seed <= CHAOS_SEEDS; seed++) {
                print(suite("chaos"), seed);
            }
            for (long seed = 1; seed <= HOSTS_SEEDS; seed++) {
                print(suite("hosts"), seed);
            }
            var shipped = new ArrayList<Scenario>();
            for (String suite : new Suites.Names()) {
                Suites.members(suite).forEach(name -> shipped.add(suite(name)));
            }
            for (String path : List.of(
                    "faults.yaml",
                    "join-and-leave.yaml",
                    "join.yaml",
                    "large-ring.yaml",
                    "scale-in.yaml",
                    "experiments",
                    "internals",
                    "recipes",
                    "tutorial")) {
                ScenarioDirectory.list(Path.of(arguments[0], path))
                        .forEach(file -> shipped.add(ScenarioReader.read(file)));
            }
            for (Scenario scenario : shipped) {
                print(scenario, scenario.seed());
            }
        }

        private static Scenario suite(String name) {
            return ScenarioReader.read(Suites.source(name).orElseThrow(), Path.of(""), List.of(), new Problems());
        }

        private static void print(Scenario scenario, long seed) {
            var run = new RingRunner().run(scenario, seed, RunListener.SILENT);
            System.out.println(scenario.name() + ", seed " + seed + ": " + run.outcome() + ", trace " + run.traceHash()
                    + ", metrics " + new TreeMap<>(run.metrics()).hashCode());
        }
    }

    @Test
    void chaosHostsAndTheShippedScenariosHaveTheSameTraceHashesAndMetricsOnAnotherJdk() {
        Path otherJdk = OtherJvm.otherJavaHome()
                .orElseThrow(() -> new AssertionError("there is no second JDK; set RINGSIM_OTHER_JAVA_HOME"));

        // Turkish changes the case of "i", and Arabic the digits. Chatham is 12 hours and 45 minutes from UTC.
        var other = CompletableFuture.supplyAsync(() -> runOn(otherJdk, "tr", "TR", "Pacific/Chatham", 7));
        var runs = runOn(OtherJvm.thisJavaHome(), "ar", "EG", "America/Los_Angeles", 1);

        assertThat(runs)
                .hasSizeGreaterThan(CHAOS_SEEDS + HOSTS_SEEDS + Suites.names().size());
        assertThat(other.join()).containsExactlyElementsOf(runs);
    }

    private static List<String> runOn(Path jdk, String language, String country, String timeZone, int processors) {
        var options = List.of(
                "-XX:TieredStopAtLevel=4",
                "-javaagent:" + System.getProperty("ringsim.agent.jar"),
                "-Dlogback.configurationFile=logback.xml",
                "-Duser.language=" + language,
                "-Duser.country=" + country,
                "-Duser.timezone=" + timeZone,
                "-XX:ActiveProcessorCount=" + processors);
        return OtherJvm.run(jdk, options, Runs.class, System.getProperty("ringsim.root") + "/examples");
    }
}
