package io.ringsim.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.fixtures.Golden;
import io.ringsim.runtime.OtherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the events, the loop steps and the allocated bytes of the {@link GuardedCases} with the recorded ones. It measures no time. */
@Tag("nightly")
class SlowdownGuardTest {
    private static final String UPDATE =
            "mvn test -pl sim-scenarios/cli -am -Dtest=SlowdownGuardTest -Dringsim.golden=write";

    /** One number of a case, and the percentage by which it may grow. */
    private record Cost(long value, long tolerance) {
        boolean exceeds(Cost other) {
            return 100 * value > (100 + tolerance) * other.value;
        }
    }

    @Test
    void everyCaseCostsAboutWhatIsRecorded(@TempDir Path directory) throws IOException {
        var file = Golden.resource("guard/costs.txt");
        var measured = measure(directory);
        if (System.getProperty("ringsim.golden", "").equals("write")) {
            Files.writeString(file, measured);
        }

        var differences = differences(Files.readString(file), measured);

        assertThat(differences)
                .withFailMessage(
                        "The costs differ from %s:%n  %s%nIf the change is intended, update the file with:%n  %s",
                        file, String.join("\n  ", differences), UPDATE)
                .isEmpty();
        assertThat(events(measured, "bootstrap")).isLessThanOrEqualTo(40_000);
        assertThat(events(measured, "bootstrap-10x")).isLessThanOrEqualTo(2 * events(measured, "bootstrap"));
        assertThat(events(measured, "two-days")).isLessThanOrEqualTo(200_000);
        assertThat(requireNonNull(parse(measured).get("grow-under-load, loop steps"))
                        .value())
                .isLessThanOrEqualTo(1_000_000);
    }

    @Test
    void aChangeWithinTheToleranceIsAccepted() {
        assertThat(differences("a 100 200 1,000 25%", "a 125 250 800 25%")).isEmpty();
    }

    @Test
    void aLargerChangeInEitherDirectionIsReported() {
        assertThat(differences("a 100 200 1,000 25%", "a 126 400 790 25%"))
                .containsExactly(
                        "a, allocated bytes: recorded 1,000, measured 790 (-21%)",
                        "a, events: recorded 100, measured 126 (+26%)",
                        "a, loop steps: recorded 200, measured 400 (+100%)");
    }

    @Test
    void aMissingAndAStaleCaseAreReported() {
        assertThat(differences("old 1 2 3 25%", "new 1 2 3 25%"))
                .contains("new, events: not recorded", "old, events: recorded, but there is no such case");
    }

    /**
     * Runs the cases in a new JVM, so that earlier tests, assertions and JaCoCo have no effect. {@link OtherJvm} turns
     * off the optimizing compiler, whose escape analysis removes allocations at unpredictable times. The small heap
     * gives compressed references on every machine.
     */
    private static String measure(Path directory) throws IOException {
        var table = directory.resolve("costs.txt");
        var options = List.of(
                "-Xmx1g",
                "-javaagent:" + System.getProperty("ringsim.agent.jar"),
                "-Dlogback.configurationFile=logback.xml", // the command's, not that of the tests
                "-Dringsim.root=" + System.getProperty("ringsim.root"));
        OtherJvm.run(OtherJvm.thisJavaHome(), options, GuardedCases.class, table.toString());
        return Files.readString(table);
    }

    /** Also reports a number that has fallen, because its old value would hide a later slowdown. */
    private static List<String> differences(String recordedTable, String measuredTable) {
        var recorded = parse(recordedTable);
        var measured = parse(measuredTable);
        var names = new TreeSet<>(recorded.keySet());
        names.addAll(measured.keySet());
        var differences = new ArrayList<String>();
        for (var name : names) {
            var before = recorded.get(name);
            var now = measured.get(name);
            if (before == null) {
                differences.add(name + ": not recorded");
            } else if (now == null) {
                differences.add(name + ": recorded, but there is no such case");
            } else if (now.exceeds(before) || before.exceeds(now)) {
                double percent = 100.0 * (now.value() - before.value()) / before.value();
                differences.add(String.format(
                        Locale.ROOT,
                        "%s: recorded %,d, measured %,d (%+.0f%%)",
                        name,
                        before.value(),
                        now.value(),
                        percent));
            }
        }
        return differences;
    }

    /** Returns the numbers of a table, with keys such as {@code chaos, events}. */
    private static SortedMap<String, Cost> parse(String table) {
        var costs = new TreeMap<String, Cost>();
        for (var line : table.lines().toList()) {
            if (!line.isBlank() && !line.startsWith("#")) {
                var columns = line.replaceAll("[,%]", "").split(" +", -1);
                long tolerance = Long.parseLong(columns[4]);
                costs.put(columns[0] + ", events", new Cost(Long.parseLong(columns[1]), tolerance));
                costs.put(columns[0] + ", loop steps", new Cost(Long.parseLong(columns[2]), tolerance));
                costs.put(columns[0] + ", allocated bytes", new Cost(Long.parseLong(columns[3]), tolerance));
            }
        }
        return costs;
    }

    private static long events(String table, String name) {
        return requireNonNull(parse(table).get(name + ", events")).value();
    }
}
