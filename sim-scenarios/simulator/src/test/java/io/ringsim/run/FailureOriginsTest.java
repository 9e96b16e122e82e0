package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failure names the step that has caused it before the node's observation, and its remedy works. */
@Tag("full")
class FailureOriginsTest {
    private static final String RING = """
            ringsim: 1
            profile: "%s"
            ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
            keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 60, row: 1KiB } } } }
            model: { stream_throughput_outbound: 5KiB/s, ring_delay: 5s }
            """;

    private static RunResult run(String profile, String timeline, String expectations) {
        return runText(RING.formatted(profile) + "timeline: [" + timeline + "]\nexpect: [" + expectations + "]\n");
    }

    private static RunResult runWithoutSuccessors(String profile, String timeline) {
        var ring = RING.formatted(profile).replace("model: {", "model: { stream_resume_timeout: 0s,");
        return runText(ring + "timeline: [" + timeline + "]\n");
    }

    private static RunResult runText(String text) {
        var scenario = ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    private static RunResult run(String timeline) {
        return run("ringsim", timeline, "");
    }

    private static String bootstrap(String keys) {
        return "{ at: 1s, do: bootstrap, node: n5" + keys + " }";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ringsim | COMPLETE | dropped COMPLETE from n. to n5 at [1-9][0-9.]+s; n5 failed while it waited for the Complete of n., although n. had ended the session",
                "ringsim | FILE     | dropped FILE of file 0 of shop.orders from n. to n5 at [1-9][0-9.]+s; n5 failed while it waited for the next file of n.",
                "4.1     | FILE     | dropped FILE of file 0 of shop.orders from n. to n5 at [1-9][0-9.]+s; n5 failed while it waited for the next file of n.",
                "2.1     | FILE     | dropped FILE of file 0 of shop.orders from n. to n5 at [1-9][0-9.]+s; n5 failed while it waited for the next file of n."
            })
    void aDroppedMessageIsNamedWithItsStepAndARetryOvercomesIt(String profile, String type, String headline) {
        var fault = "{ at: 500ms, name: drop, fault: loss, message: " + type + ", to: n5, next: 1 }, ";

        var failed = runWithoutSuccessors(profile, fault + bootstrap(""));

        assertThat(failed.summary()).matches("bootstrap n5 failed: step drop \\(loss\\) " + headline);
        assertThat(failed.remedy()).contains("add retry: 30s to bootstrap n5");
        assertThat(runWithoutSuccessors(profile, fault + bootstrap(", retry: 30s"))
                        .reason())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kill, node: n2                    | restart_after | kill at 2s ended the process of n2",
                "disk-full, node: n2               | for           | disk-full at 2s hit n2",
                "partition, between: [n2, n4]      | for           | partition at 2s blocked the link between n4 and n2"
            })
    void aFaultThatNeverEndsNeedsAnEnd(String fault, String key, String headline) {
        var timeline = "{ at: 1s, do: decommission, node: n4%s }, { at: 2s, fault: " + fault + "%s }";

        var failed = run(timeline.formatted("", ""));

        assertThat(failed.summary()).startsWith("decommission n4 failed: " + headline);
        assertThat(failed.remedy())
                .get()
                .asString()
                .matches("add " + key + ": 1m to \\S+ at 2s, and retry: 30s to decommission n4");
        assertThat(run(timeline.formatted(", retry: 30s", ", " + key + ": 1m")).reason())
                .isEmpty();
    }

    @Test
    void aStepThatHasRetryIsNotAskedForIt() {
        var failed = run("{ at: 1s, do: decommission, node: n4, retry: 30s }, { at: 2s, fault: disk-full, node: n2 }");

        assertThat(failed.remedy()).contains("add for: 1m to disk-full at 2s");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kill, node: n5, restart_after: 10s }, { after: previous, wait: 5s, do: resume, node: n5 | a later step has made up for it; add",
                "lose-disk, node: n5 | if the failure is intended, add"
            })
    void aFailureThatWasOvercomeOrCannotBeNeedsItsExpectation(String steps, String advice) {
        var timeline = bootstrap("") + ", { when: n5 has received 50%, fault: " + steps + " }";
        var expectation = "{ operation: bootstrap n5, outcome: failed }";

        var failed = run(timeline);

        assertThat(failed.summary()).endsWith("ended the process of n5");
        assertThat(failed.remedy()).contains(advice + " " + expectation + " to expect");
        assertThat(run("ringsim", timeline, expectation).reason()).isEmpty();
    }

    @Test
    void missingDataNeedsARepairAndItsExpectation() {
        var timeline =
                "{ at: 1s, fault: crash, node: n3 }, { at: 1s, fault: kill, node: n2, restart_after: 2m }, { at: 1m, do: remove, node: n3 }";
        var repair = "{ after: previous, do: repair, node: [n2], retry: 30s }";
        var expectation = "{ operation: remove n3, outcome: incomplete }";

        var failed = run("4.1", timeline, "");

        assertThat(failed.remedy()).contains("add " + repair + " to the timeline, and " + expectation + " to expect");
        assertThat(run("4.1", timeline + ", " + repair, expectation).reason()).isEmpty();
    }

    @Test
    void aReplacementWhoseSourceIsReplacedTooNeedsForce() {
        var text = RING.formatted("ringsim").replace("nodes: 4", "nodes: 5") + """
                timeline:
                  - { at: 1s, fault: kill, node: [n2, n3] }
                  - { at: 30s, do: replace, dead: n2, node: n7%s }
                  - { after: previous, do: replace, dead: n3, node: n8, force: true }
                expect: [{ operation: replace n8, outcome: %s }%s]
                """;
        var expectations = ", { operation: replace n7, outcome: incomplete }, { documented_data_loss: true }";

        assertThat(runText(text.formatted("", "incomplete", "")).remedy())
                .get()
                .asString()
                .contains("add force: true to replace n7");
        assertThat(runText(text.formatted(", force: true", "completed", expectations))
                        .reason())
                .isEmpty();
    }

    @Test
    void aChangeThatAnotherRefusesNeedsARetry() {
        var text = RING.formatted("4.1").replace("5KiB/s", "200B/s") + "timeline: [" + bootstrap("")
                + ", { when: n5 streams, do: bootstrap, node: n6%s }]";

        assertThat(runText(text.formatted("")).remedy()).contains("add retry: 30s to bootstrap n6");
        assertThat(runText(text.formatted(", retry: 30s")).reason()).isEmpty();
    }

    @Test
    void aDiskThatIsTooSmallNeedsALargerOne() {
        var text = RING.formatted("ringsim")
                        .replace("rows: 60, row: 1KiB", "data_per_node: 2GiB")
                        .replace("5KiB/s", "25MiB/s, disk: { capacity: %s }")
                + "timeline: [{ at: 1s, do: decommission, node: n4 }]";

        assertThat(runText(text.formatted("2400MiB")).remedy()).contains("use larger disks (model.disk.capacity)");
        assertThat(runText(text.formatted("10GiB")).reason()).isEmpty();
    }

    @Test
    void aHangNamesItsSessionItsStateAndItsTimeout() {
        var ring = RING.formatted("4.1")
                .replace("rows: 60, row: 1KiB", "data_per_node: 2GiB")
                .replace("5KiB/s", "25MiB/s");

        var run = runText(
                ring + "timeline: [" + bootstrap("") + ", { at: 2s, fault: loss, message: CHUNK, from: n1, to: n5 }]");

        assertThat(run.summary())
                .contains("loss dropped CHUNK of file 0 of shop.orders from n1 to n5")
                .contains("the session of n5 with n1 is STREAMING at 0 B of ", "would time out at 12h");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "corrupt-file, node: n1, files: 4                        | damaged only 3 of 4 files",
                "bit-rot, node: n3, files: 4                             | damaged only 3 of 4 files",
                "delay, latency: 1s, message: FILE, next: 4, for: 1m     | matched only 3 of 4 messages"
            })
    void aFaultThatDoesLessThanItIsAskedToSaysSo(String fault, String warning) {
        var run = run("{ at: 1s, fault: " + fault
                + " }, { at: 1s, do: stream-ranges, node: n1, target: n2, keyspace: shop }");

        assertThat(run.warnings()).anyMatch(found -> found.message().contains(warning));
    }

    @Test
    void aNodeThatIsWipedAfterItHasLeftIsNotToBeReplaced() {
        var run = run(
                "{ at: 1s, do: decommission, node: n4 }, { after: previous, fault: lose-disk, node: n4, restart_after: 5s }, { after: previous, wait: 1m, do: wait }");

        assertThat(run.reason()).isEmpty();
        assertThat(run.warnings()).noneMatch(warning -> warning.remedy().contains("replace"));
    }
}
