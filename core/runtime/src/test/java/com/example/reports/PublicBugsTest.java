package com.example.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("agent")
@Tag("nightly")
class PublicBugsTest {
    private static final String REPORTS = "core/runtime/src/test/java/com/example/reports/PublicBugs.md";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hubConsumerMissesElements          | BroadcastHub.*push\\(1\\)
            resourceIsClosedDuringARead        | unfoldResourceSourceAsync: stops.*unfoldResourceSourceAsync: its task runs
            terminatedOvertakesTheLastMessage  | far@10.0.0.1/worker -> boss@10.0.0.2 +Terminated.*far@10.0.0.1/worker -> boss@10.0.0.2 +result
            poisonPillOvertakesStashedCommands | idle  \\(timer.*passivator +-> cart +PoisonPill.*DEAD LETTER
            """)
    void theReportShowsTheCause(String bug, String cause) throws IOException {
        var report = DocumentedReports.of(PublicBugs.class, bug);

        DocumentedReports.check(REPORTS, "PublicBugs#" + bug, report);
        assertThat(report).containsPattern("(?s)" + cause).doesNotContain("Interest", "remote-");
    }

    @Test
    void theReportOfAStaleTimeoutShowsThePauseAndTheException() throws IOException {
        assumeTrue(DocumentedReports.isDocumentedVersion(), "later versions fix this bug");

        theReportShowsTheCause(
                "cancelledReceiveTimeoutArrives",
                "fails with one pause: .*ReceiveTimeout.*NullPointerException.*FAILED");
    }
}
