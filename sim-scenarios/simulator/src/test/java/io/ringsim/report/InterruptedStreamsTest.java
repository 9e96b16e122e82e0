package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.Limit;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a run accounts for the time of an interrupted stream, and how its report shows the interruption. */
@Tag("full")
class InterruptedStreamsTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
        model: { stream_resume_timeout: 0s }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables: { orders: { rows: 100, row: 1KiB } }
        """;
    private static final String JOIN = "{ at: 1s, do: bootstrap, node: n5 }";
    private static final String LOST_FILE = "{ at: 0s, fault: loss, message: FILE, from: n1, skip: 1, next: 1 }";

    @TempDir
    Path out = Path.of("");

    private Path folder = Path.of("");

    private RunResult run(String... steps) {
        var text = RING + "timeline: [" + String.join(", ", steps) + "]";
        var scenario = ScenarioReader.read(Source.of("test.yaml", text), out, List.of(), new Problems());
        try (var kept = RunFolder.open(out, scenario.name(), 42, "")) {
            var run = new RingRunner().run(scenario, 42, kept);
            kept.finish(run);
            folder = kept.path();
            return run;
        }
    }

    private Play.PlayedSession failedSession() {
        var stored = RunFolderReader.read(folder);
        return PlayedSessions.of(stored, List.of()).stream()
                .filter(session -> session.outcome().startsWith("failed"))
                .findFirst()
                .orElseThrow();
    }

    private List<String> milestones() {
        var stored = RunFolderReader.read(folder);
        return Milestones.of(stored, PlayedFaults.of(stored, new PlayedRing(stored)), /* isLive= */ false).stream()
                .map(Play.Milestone::title)
                .toList();
    }

    @Test
    void theStallOfAnEarlierAttemptIsTheFirstLimit() {
        var run = run(
                "{ at: 0s, fault: loss, message: COMPLETE, to: n4, next: 1 }",
                "{ at: 0s, fault: loss, message: KEEP_ALIVE, for: 1m }", // so that no probe reveals the loss
                "{ at: 1s, do: decommission, node: n4, retry: 10s }");

        var whole = OperationLimits.slowestOperation(run).orElseThrow();
        assertThat(run.operations()).hasSize(2);
        assertThat(whole.started()).isEqualTo(run.operations().getFirst().started());
        assertThat(whole.mainLimits())
                .extracting(Limit::kind)
                .containsExactly(Limit.Kind.FAILED_SESSION, Limit.Kind.NEXT_ATTEMPT);
        assertThat(whole.mainLimits().getLast().time()).isEqualTo(Duration.ofSeconds(10));
        assertThat(OperationLimits.describe(whole, run))
                .matches(
                        "\\d\\d% stalled stream with n\\d, until its session failed; \\d+% wait for the next attempt; during loss .*");
    }

    @Test
    void theWaitBetweenTwoAttemptsIsALimit() {
        var run = run(LOST_FILE, "{ at: 1s, do: bootstrap, node: n5, retry: 5m }");

        assertThat(OperationLimits.describe(
                        OperationLimits.slowestOperation(run).orElseThrow(), run))
                .matches("100% wait for the next attempt; during loss .*");
    }

    @Test
    void aLostFileIsListedAsLostBeforeItsConsequences() {
        var run = run(LOST_FILE, JOIN);

        var session = failedSession();
        assertThat(run.operations().getFirst().reason()).matches("loss dropped FILE of file 1 .* at 1\\.\\d+s.*");
        assertThat(session.talk().stream().map(Play.Talk::text).filter(text -> text.startsWith("shop.orders file 1")))
                .singleElement()
                .asString()
                .endsWith("(lost)");
        assertThat(session.talk())
                .extracting(Play.Talk::text)
                .containsSubsequence("loss dropped FILE of file 1 of shop.orders from n1 to n5", "SessionFailed");
        assertThat(session.files())
                .filteredOn(file -> file.sequence() == 1)
                .extracting(Play.PlayedFile::outcome)
                .containsExactly("lost");
        assertThat(milestones().stream().dropWhile(title -> !title.matches("n1.* stream .* to n5")))
                .containsSubsequence(
                        "The File from n1 to n5 is lost", "Message loss ends", "The stream from n1 to n5 fails");
    }

    @Test
    void theLastRetryPrecedesTheFailureWhoseReasonIsDrawnOnce() {
        run("{ at: 0s, fault: corrupt-file, node: n1, file: 1, times: 4 }", JOIN);

        assertThat(milestones().stream().dropWhile(title -> !title.equals("The stream from n1 to n5 fails")))
                .isNotEmpty()
                .doesNotContain("n5 detects a corrupt file");
        assertThat(failedSession().talk())
                .filteredOn(row -> row.text().contains("too many retries"))
                .hasSize(1);
    }

    @Test
    void theDiagramEndsALostMessageInACross() throws Exception {
        var program = Browser.find();
        assumeTrue(program.isPresent(), "Chromium is not on the PATH");
        run(LOST_FILE, JOIN);

        try (var tab = Browser.start(program.get(), Files.createDirectory(out.resolve("profile")))) {
            tab.resize(1_280, 900);
            tab.open(
                    folder.resolve("report.html"),
                    "#at=1.5&session=" + failedSession().id());

            assertThat(tab.errors()).isEmpty();
            assertThat(tab.evaluate("[...document.querySelectorAll('.row:has(.lost)')].map(row => row.textContent)"))
                    .singleElement()
                    .satisfies(row -> assertThat(row.asText()).contains("shop.orders file 1", "(lost)"));
        }
    }
}
