package io.ringsim.scenario.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.fixtures.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares simulated runs with the recordings of a real Cassandra 5.0.5 ring in {@code recordings/}, whose README
 * describes the files.
 */
class ConformanceTest {
    /** Shorter intervals depend on the machine of the recording. */
    private static final double TIMER_MIN = 5;

    /** The scenario that covers several recordings. */
    private static final String SERIES = "replica-down-with-hints";

    private static final Map<String, ObservedRun> RUNS = new HashMap<>();

    /** A line of the recording and its counterpart. {@code timer} says whether, and from where, the time is compared. */
    private record Milestone(String real, String simulated, String timer) {}

    @ParameterizedTest
    @ValueSource(strings = {"freeze-without-speculation", "dead-joiner"})
    void aRunAgreesWithItsRecording(String name) throws IOException {
        compare(name, name, 3);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill",
                "freeze",
                "graceful-restart",
                "join",
                "restarted-joiner",
                "decommission",
                "decommission-with-a-node-down",
                "rolling-restart",
                "conditional-writes-with-a-frozen-replica"
            })
    void theOtherRunsAgreeWithTheirRecordings(String name) throws IOException {
        compare(name, name, 3);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"replica-down-with-hints, 3", "repair-with-a-replica-down, 3", "replace, 3", "removenode, 6"})
    void aSeriesOfOutagesAgreesWithItsRecordings(String name, int errorFactor) throws IOException {
        compare(name, SERIES, errorFactor);
    }

    @Test
    void withoutSpeculationAllTimeoutsFallInTheFirstSecondsOfAFreeze() throws IOException {
        var name = "freeze-without-speculation";
        var real = ObservedRun.read(Golden.resource("recordings").resolve(name));
        double frozen = simulated(name).timesOf(List.of("fault: pause"))[0];

        assertThat(real.errors(List.of("read"), 8, Double.POSITIVE_INFINITY)).isEmpty();
        assertThat(simulated(name).errors(List.of("read"), frozen + 8, Double.POSITIVE_INFINITY))
                .isEmpty();
    }

    private static ObservedRun simulated(String scenario) {
        return RUNS.computeIfAbsent(
                scenario,
                any -> SimulatedRecorder.run(Golden.resource("recordings").resolve(scenario + "/scenario.yaml")));
    }

    private static void compare(String name, String scenario, int errorFactor) throws IOException {
        var folder = Golden.resource("recordings");
        var real = ObservedRun.read(folder.resolve(name));
        var simulated = simulated(scenario);
        var milestones = Files.readAllLines(folder.resolve(name + "/milestones.txt")).stream()
                .map(line -> line.split(" +\\| ", -1))
                .map(cells -> new Milestone(cells[0], cells[1], cells[2]))
                .toList();
        var expected = real.timesOf(milestones.stream().map(Milestone::real).toList());
        var actual =
                simulated.timesOf(milestones.stream().map(Milestone::simulated).toList());

        compareTimers(milestones, expected, actual);
        double end = actual[actual.length - 1] + 1;
        compareStates(real, simulated, actual[0], end);
        boolean isSeries = scenario.equals(SERIES);
        compareErrors(
                real, simulated, isSeries ? actual[0] - 1 : 0, isSeries ? end : Double.POSITIVE_INFINITY, errorFactor);
    }

    private static void compareTimers(List<Milestone> milestones, double[] expected, double[] actual) {
        for (int i = 1; i < milestones.size(); i++) {
            var kind = milestones.get(i).timer();
            if (kind.startsWith("timed")) {
                int from = kind.equals("timed from the first") ? 0 : i - 1;
                double real = expected[i] - expected[from];
                var timer = assertThat(actual[i] - actual[from])
                        .as("seconds until %s", milestones.get(i).real());
                if (real < TIMER_MIN) {
                    timer.isLessThan(TIMER_MIN);
                } else {
                    timer.isCloseTo(real, withinPercentage(20));
                }
            }
        }
    }

    /** A recording that begins with a status has polled it throughout. The others have only some of the states. */
    private static void compareStates(ObservedRun real, ObservedRun simulated, double from, double until) {
        boolean isPolled = real.lines().get(0).text().contains(ObservedRun.STATUS);
        for (var node : List.of("n1", "n2", "n3", "n4", "n5", "n6", "n7")) {
            var expected = real.statesOf(node, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
            var actual = simulated.statesOf(node, from, until);
            if (isPolled) {
                assertThat(actual).as("states of %s", node).isEqualTo(expected);
            } else if (!expected.isEmpty()) {
                assertThat(actual).as("states of %s", node).containsSubsequence(expected);
            }
        }
    }

    /** The number of errors depends on the tokens and on the snitch's scores, so it may differ by a factor. */
    private static void compareErrors(ObservedRun real, ObservedRun simulated, double from, double until, int factor) {
        var types = real.requests().stream()
                .map(ObservedRun.Requests::type)
                .distinct()
                .toList();
        var expected = real.errors(types, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
        var actual = simulated.errors(types, from, until);

        assertThat(types)
                .allMatch(type -> simulated.requests().stream()
                        .anyMatch(some -> some.type().equals(type)));
        assertThat(actual.keySet()).isEqualTo(expected.keySet());
        expected.forEach(
                (error, count) -> assertThat(actual.get(error)).as(error).isBetween(count / factor, count * factor));
    }
}
