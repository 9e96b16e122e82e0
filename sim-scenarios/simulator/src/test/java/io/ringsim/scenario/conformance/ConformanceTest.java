package io.ringsim.scenario.conformance;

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
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares simulated runs with the recordings of real Cassandra 5.0.5 rings in {@code recordings/}, whose README
 * describes the files. A recording agrees if at most two of the seeds 1 to 20 disagree.
 */
@Tag("seeds")
class ConformanceTest {
    private static final int SEEDS = 20;
    private static final int DISAGREEING_MAX = 2;

    /** Without the nightly tests, so many agreeing seeds are enough for a recording that is expected to agree. */
    private static final int AGREEING_ENOUGH = 2;

    private static final Path ROOT = Path.of(System.getProperty("ringsim.root"));
    private static final List<Recording> RECORDINGS =
            Recording.all().stream().filter(Recording::isRecorded).toList();
    private static final Comparison COMPARISON = new Comparison(RECORDINGS, List.of());

    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestTier.choose(4, SEEDS));
    }

    static List<String> names() {
        return RECORDINGS.stream().map(Recording::name).toList();
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("names")
    void theFirstSeedsAgreeUnlessTheFidelityPageListsTheRecording(String name) throws IOException {
        assertAsListed(name, AGREEING_ENOUGH);
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("names")
    void eighteenOfTwentySeedsAgreeUnlessTheFidelityPageListsTheRecording(String name) throws IOException {
        assertAsListed(name, SEEDS - DISAGREEING_MAX);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"join-in-a-rack", "join-with-compaction", "move"})
    void aRecordingThatIsListedForAPeakAgreesInAllElse(String name) {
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
    void theRepairThatIsListedForItsReadTimeoutsAgreesInAllElse(long seed) {
        assertThat(COMPARISON.disagreements(Recording.named("repair-with-a-replica-down"), seed))
                .allSatisfy(pair -> {
                    assertThat(pair.real().name()).isEqualTo("read: timeout");
                    assertThat(pair.simulated().number())
                            .isBetween(1.0, pair.real().number());
                });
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

    /** Runs the seeds in order, until the result is certain or enough of them agree with an unlisted recording. */
    private static void assertAsListed(String name, int enough) throws IOException {
        boolean isListed = listedAsDisagreeing().contains(name);
        int needed = isListed ? SEEDS - DISAGREEING_MAX : enough;
        var recording = Recording.named(name);
        var disagreeing = new ArrayList<String>();
        int agreeing = 0;
        for (int seed = 1; agreeing < needed && disagreeing.size() <= DISAGREEING_MAX; seed++) {
            var differences = COMPARISON.disagreements(recording, seed);
            if (differences.isEmpty()) {
                agreeing++;
            } else {
                disagreeing.add("seed " + seed + ": " + differences);
            }
        }

        if (isListed) {
            assertThat(agreeing)
                    .as("%s agrees; remove it from fidelity.md", name)
                    .isLessThan(needed);
        } else {
            assertThat(disagreeing)
                    .as("%s does not agree; fix the model, or list it in fidelity.md", name)
                    .hasSizeLessThanOrEqualTo(DISAGREEING_MAX);
        }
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

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/benchmarks.md"})
    void thePagesCountTheRecordingsThatAgree(String page) throws IOException {
        var listed = listedAsDisagreeing();
        var all = new ArrayList<>(names());
        all.addAll(DiskRecording.names());
        int agreeing = all.size() - listed.size();

        assertThat(listed).doesNotHaveDuplicates().isSubsetOf(all);
        assertThat(Files.readAllLines(ROOT.resolve(page)))
                .filteredOn(line -> line.contains("that agree with the simulation"))
                .singleElement()
                .asString()
                .endsWith("| " + agreeing + " of " + all.size() + " |");
    }

    /** A quantity must disagree that agrees with the right setting, so that a listed recording proves something too. */
    @Tag("full")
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
