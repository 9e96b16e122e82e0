package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ringsim.cli.CommandResult;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.file.Variant;
import io.ringsim.report.Browser;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the cells of {@code every_message} in JSON, the terminal and Chromium. All tests share one sweep. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class MessageCellsTest {
    private static final String RECEIVED = "RECEIVED of file 0 of shop.orders from n2 to n1";
    private static final String FILE = "FILE of file 0 of shop.orders from n1 to n2";
    private static final String PREPARE = "PREPARE from n1 to n2";

    private Path out = Path.of("");
    private String printed = "";
    private List<ScenarioResult> rows = List.of();

    @BeforeAll
    void sweep(@TempDir Path folder) {
        out = folder;
        var result = CommandResult.with(
                "run",
                "every-message/bootstrap",
                "--set",
                "every_message=[loss, delay, kill-receiver]",
                "--set",
                EveryMessageTest.ONE_SMALL_FILE,
                "--keep",
                "1",
                "--out",
                out.toString());
        assertThat(result.exitCode()).as(result.out()).isZero();
        printed = result.out();
        rows = SuiteResult.read(out).scenarios();
    }

    private ScenarioResult trial(String fault, String message) {
        return rows.stream()
                .filter(row -> row.variant().equals(Map.of(Variant.FAULT, fault, Variant.MESSAGE, message)))
                .findFirst()
                .orElseThrow();
    }

    private static double metric(ScenarioResult row, String column) {
        return Objects.requireNonNull(row.metrics().get(column));
    }

    @Test
    void aDelayCostsItsLengthAndNoBytes() {
        var cost = trial("delay", PREPARE).cost().orElseThrow();

        assertThat(cost.time()).isCloseTo(Duration.ofSeconds(5), Duration.ofMillis(50));
        assertThat(cost.bytes()).isZero();
        assertThat(cost.expensive()).isFalse();
        assertThat(rows.getFirst().cost()).isEmpty();
    }

    @Test
    void aLostReceivedCostsABackoffAndNoBytes() {
        var cost = trial("loss", RECEIVED).cost().orElseThrow();

        assertThat(cost.time()).isCloseTo(Duration.ofSeconds(1), Duration.ofMillis(50));
        assertThat(cost.bytes()).isZero();
        assertThat(cost.expensive()).isFalse();
    }

    @Test
    void aKilledJoinerCostsASecondAttemptAndItsUnfinishedFileAndStandsOut() {
        var retriedFile = FILE + " (skip 1)";
        var cost = trial("kill-receiver", retriedFile).cost().orElseThrow();
        double fileBytes = metric(rows.getFirst(), "streamed_bytes") / 2; // the run as written sends its file twice

        assertThat(cost.time()).isGreaterThan(Duration.ofSeconds(10));
        assertThat((double) cost.bytes()).isCloseTo(fileBytes, within(1.0));
        assertThat(cost.expensive()).isTrue();
        assertThat(printed)
                .containsPattern(Pattern.quote(retriedFile) + " .* retried " + Pattern.quote(cost + " *"))
                .contains("Most time: kill-receiver at ", "Most bytes: ");
    }

    @Test
    void aCellOpensInPlaceCopiesItsCommandAndLeadsToItsMessage() throws Exception {
        var program = Browser.find();
        assumeTrue(program.isPresent(), "needs Chromium");
        var killed = trial("kill-receiver", FILE);
        try (var page = Browser.start(program.get(), Files.createDirectory(out.resolve("profile")))) {
            page.resize(1_280, 800);
            page.open(out.resolve("every-message-bootstrap/experiment.html").toUri());
            page.evaluate("[...document.querySelectorAll('tr')].find(row => row.cells[0].textContent === '" + FILE
                    + "').querySelector('td.expensive > button').id = 'cell'");
            var layout = "[...document.querySelectorAll('td.trial')].map(td => [td.offsetLeft, td.offsetTop]).join()";
            var before = page.evaluate(layout);

            page.click("cell");
            page.evaluate("navigator.clipboard.writeText = async text => { window.copied = text; };"
                    + " document.querySelector(':popover-open .copy').click()");

            assertThat(page.evaluate(layout)).isEqualTo(before);
            assertThat(page.evaluate("cell.textContent.trim()").asText())
                    .isEqualTo("retried " + killed.cost().orElseThrow() + " *");
            assertThat(page.evaluate("window.copied").asText()).isEqualTo(killed.command() + " --seed 42");

            page.open(URI.create(page.evaluate("document.querySelector(':popover-open a').href")
                    .asText()));
            var killedAt = assertOpensAt(page, "kill-receiver");
            for (var fault : List.of("delay", "loss")) {
                page.open(out.toUri()
                        .resolve(Objects.requireNonNull(
                                trial(fault, FILE).reports().get(42L))));
                assertThat(assertOpensAt(page, fault)).isEqualTo(killedAt);
            }
            assertThat(page.errors()).isEmpty();
        }
    }

    /** Returns the time on the report's clock. */
    private static String assertOpensAt(Browser page, String fault) throws Exception {
        assertThat(page.evaluate("document.getElementById('caption').textContent.trim()")
                        .asText())
                .isEqualTo("Trial: " + fault + " at " + FILE);
        assertThat(page.evaluate("document.getElementById('session-title').textContent")
                        .asText())
                .contains("op1-s1");
        return page.evaluate("document.getElementById('clock').textContent").asText();
    }
}
