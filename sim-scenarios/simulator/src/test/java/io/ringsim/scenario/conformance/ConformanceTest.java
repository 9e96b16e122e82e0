package io.ringsim.scenario.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ringsim.runtime.TestTier;
import io.ringsim.scenario.conformance.Comparison.Pair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares simulated runs with the recordings of real Cassandra 5.0.5 rings in {@code recordings/}, whose README
 * describes the files. A recording agrees if each of the seeds 1 to 20 does.
 */
@Tag("seeds")
class ConformanceTest {
    private static final int SEEDS = 20;
    private static final List<Integer> ALL_SEEDS =
            IntStream.rangeClosed(1, SEEDS).boxed().toList();

    /** The quantities of a recording, as a pattern of their names, of which at least one disagrees in each of the seeds. */
    private record Difference(String recording, String quantities, List<Integer> seeds) {
        boolean includes(String quantity) {
            return quantity.matches(quantities);
        }
    }

    /** The fidelity page has the reason for each difference. A change of the random sequence may change the seeds. */
    private static final List<Difference> DIFFERENCES = List.of(
            new Difference("altered-system-keyspace", "join n5: (wait before the ring delay|duration)", ALL_SEEDS),
            new Difference("altered-system-keyspace", "outage of n3: marked down after", List.of(4, 8)),
            new Difference("removed-node-returns", "removenode n1: bytes to n[12]", ALL_SEEDS),
            new Difference("conditional-writes-with-a-frozen-replica", "conditional write: errors", List.of(6)),
            new Difference("join-in-a-rack", "peak disk use of n6", ALL_SEEDS),
            new Difference("join-with-compaction", "peak disk use of n5", ALL_SEEDS),
            new Difference("move", "peak disk use of n2", ALL_SEEDS),
            new Difference("killed-decommission", ".*: (completed )?sessions|.*#2: bytes .*|rows .*", List.of(8, 11)),
            new Difference("killed-decommission", ".*: longest completed session|.*#2: duration", List.of(11)),
            new Difference("repair-with-a-replica-down", "read: timeout", List.of(4, 17, 19)),
            new Difference("removenode", "states of n4 at n1", ALL_SEEDS),
            new Difference("removenode", "read: timeout", List.of(1, 2, 4, 7, 10, 19)),
            new Difference("removenode", "read: errors", List.of(2)),
            new Difference("removenode", "removenode n1: bytes to n3", List.of(5, 7, 11, 12, 15, 20)),
            // Only in seed 10 does the race end as recorded.
            new Difference(
                    "two-joins",
                    "states .*",
                    ALL_SEEDS.stream().filter(seed -> seed != 10).toList()),
            new Difference("two-joins", "join n[67]: bytes of session 2 by size", ALL_SEEDS),
            new Difference("two-joins", "join n7: (?!bytes of session 2).*", List.of(5, 13, 14, 19, 20)),
            new Difference("two-joins", "join n6: (duration|longest completed session)", List.of(5, 13, 14, 19, 20)));

    private static final Path ROOT = Path.of(System.getProperty("ringsim.root"));
    private static final List<Recording> RECORDINGS =
            Recording.all().stream().filter(Recording::isRecorded).toList();
    private static final Comparison COMPARISON = new Comparison(RECORDINGS, List.of());

    static IntStream seeds() {
        return IntStream.rangeClosed(1, TestTier.count(SEEDS));
    }

    static List<String> names() {
        return RECORDINGS.stream().map(Recording::name).toList();
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("names")
    void eachSeedAgreesExceptForItsListedDifferences(String name) {
        var softly = new SoftAssertions();
        for (int seed : seeds().toArray()) {
            var pairs = COMPARISON.disagreements(Recording.named(name), seed);
            var unlisted = new ArrayList<>(namesOf(pairs));
            for (var listed : DIFFERENCES) {
                if (listed.recording().equals(name) && listed.seeds().contains(seed)) {
                    softly.assertThat(unlisted.removeIf(listed::includes))
                            .as("seed %d still disagrees in %s", seed, listed.quantities())
                            .isTrue();
                }
            }
            softly.assertThat(unlisted).as("seed %d: %s", seed, pairs).isEmpty();
        }
        softly.assertAll();
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"join-in-a-rack", "join-with-compaction", "move"})
    void aListedPeakIsAtMostAFifthTooLow(String name) {
        assertThat(COMPARISON.disagreements(Recording.named(name), 1))
                .singleElement()
                .satisfies(pair -> {
                    assertThat(pair.real().rule()).isEqualTo(Quantity.Rule.PEAK_DISK);
                    assertThat(pair.simulated().number() / pair.real().number()).isBetween(0.8, 1.0);
                });
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void theRepairWithAReplicaDownHasReadTimeoutsButNeverTooMany(long seed) {
        assertThat(COMPARISON.pairs(Recording.named("repair-with-a-replica-down"), seed))
                .filteredOn(pair -> pair.real().name().equals("read: timeout"))
                .singleElement()
                .matches(pair -> pair.simulated().number() > 0)
                .matches(pair ->
                        pair.agrees() || pair.simulated().number() < pair.real().number());
    }

    /** The dynamic snitch avoids the slower node, and therefore sends more reads to the replica that is then killed. */
    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("seeds")
    void theReadTimeoutsOfThatRepairAgreeIfTheRestartedNodeIsSlower(long seed) {
        var recording = Recording.named("repair-with-a-replica-down");
        var comparison = new Comparison(List.of(recording), List.of(), Duration.ofMillis(3));

        assertThat(comparison.disagreements(recording, seed)).isEmpty();
    }

    /** Returns the names in the first column of the page's table. */
    static List<String> listedAsDisagreeing() throws IOException {
        var page = Files.readString(ROOT.resolve("docs/reference/fidelity.md"));
        var section = page.split("\n### Recordings that do not agree\n", -1)[1].split("\n#", -1)[0];
        return Pattern.compile("(?m)^\\| `([\\w-]+)` \\| \\S")
                .matcher(section)
                .results()
                .map(row -> row.group(1))
                .toList();
    }

    @Test
    void theReadmeCountsTheRecordingsThatAgree() throws IOException {
        var listed = listedAsDisagreeing();
        var all = new ArrayList<>(names());
        all.addAll(DiskRecording.names());
        int agreeing = all.size() - listed.size();

        assertThat(listed).doesNotHaveDuplicates().isSubsetOf(all);
        assertThat(listed)
                .filteredOn(names()::contains)
                .hasSameElementsAs(
                        DIFFERENCES.stream().map(Difference::recording).toList());
        assertThat(ROOT.resolve("README.md"))
                .content(UTF_8)
                .contains("agrees with " + agreeing + " of " + all.size() + " [recordings]");
    }

    /** A quantity must disagree that agrees with the right setting, so that a listed recording proves something too. */
    @Tag("nightly")
    @ParameterizedTest
    @CsvSource({
        "model.max_hint_window=1s, hints",
        "model.stream_throughput_outbound=500KiB/s, replace removenode",
        "keyspaces.shop.replication.datacenter1=2, join decommission",
        "model.cpu.per_rewritten_mib=200ms, cleanup",
        "model.network.latency=30ms, freeze"
    })
    void aWrongSettingMakesRecordingsDisagree(String setting, String names) {
        var recordings = Stream.of(names.split(" ", -1)).map(Recording::named).toList();
        var withSetting = new Comparison(recordings, List.of(setting));

        for (var recording : recordings) {
            var right = namesOf(COMPARISON.disagreements(recording, 1));
            assertThat(namesOf(withSetting.disagreements(recording, 1)))
                    .as(recording.name())
                    .anyMatch(quantity -> !right.contains(quantity));
        }
    }

    private static List<String> namesOf(List<Pair> pairs) {
        return pairs.stream().map(pair -> pair.real().name()).toList();
    }

    @Test
    void theBytesAndTheOutcomeOfADecommissionAreDerivedFromItsLog() {
        var recording = Recording.named("decommission-with-a-node-down");

        assertThat(COMPARISON.pairs(recording, 1))
                .filteredOn(Pair::agrees)
                .extracting(pair -> pair.real().name() + " = " + pair.real().value())
                .contains(
                        "decommission n5: outcome = failed",
                        "decommission n5: bytes n5>n1 = 21.34 MiB",
                        "decommission n5 #2: outcome = completed",
                        "decommission n5 #2: sessions = n5>n4");
    }

    @Test
    void anUnknownLogLineIsAnError() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LineReader.read(0, "n1", "ERROR Gossiper - Something new"))
                .withMessageContaining("Something new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"seed", "timeline", "expect"})
    void aRingCannotChooseHowItIsSimulated(String key, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("ring.yaml"), key + ": 1");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Recording(folder))
                .withMessageContaining(key);
    }
}
