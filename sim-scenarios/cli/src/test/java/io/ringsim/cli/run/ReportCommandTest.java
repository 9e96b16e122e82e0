package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.Commands;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.report.RunFolder;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    @BeforeEach
    void storeARun() {
        var result = RunResult.of("quiet", 7, Verdict.PASSED)
                .withProfile(Optional.of("ringsim"))
                .withMembership(Optional.of("cluster"))
                .withVirtualTime(Duration.ofSeconds(9))
                .withWallTime(Duration.ofMillis(3))
                .withEvents(12)
                .withTraceHash("abc");
        try (var folder = RunFolder.open(directory.resolve("out"), "quiet", 7, "")) {
            folder.finish(result);
        }
    }

    @Test
    void writesEveryRequestedFile() {
        assertThat(report("-o", file("x.html"), "-o", file("x.json"), "-o", file("x.csv"), "-o", file("x.xml")))
                .isZero();

        assertThat(Path.of(file("x.html"))).content().contains("Passed");
        assertThat(Path.of(file("x.json"))).content().contains("ringsim/run/1");
        assertThat(Path.of(file("x.csv"))).content().startsWith("id,node,operation,peers");
        assertThat(Path.of(file("x.xml"))).content().contains("<testsuite ");
        assertThat(out.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void printsTheReportWhenNoFileIsGiven() {
        assertThat(report()).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("quiet: passed", "Report: " + directory.resolve("out/quiet/7/report.html"));
    }

    @Test
    void printsTheVerdictAsItIsStored() throws Exception {
        assertThat(report("--format", "json")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo(Files.readString(directory.resolve("out/quiet/7/verdict.json")));
    }

    @Test
    void rejectsInvalidArgumentsAndWritesNothing() {
        assertThat(report("-o", file("x.html"), "-o", file("x.pdf"))).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("x.pdf", ".html, .svg, .json, .csv, .xml");
        assertThat(Path.of(file("x.html"))).doesNotExist();
        assertThat(command("report", file("nowhere"))).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("nowhere: does not exist; specify a run folder");
        assertThat(report("-o", file("no/such/directory/x.html"))).isEqualTo(ExitCode.ENVIRONMENT);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("choose another directory")
                .doesNotContain("\tat ");
    }

    @Test
    void aRunThatDiedHasNoReportPathAndNoEmptyTable() {
        try (var unfinished = RunFolder.open(directory.resolve("out"), "died", 7, "")) {
            assertThat(report()).isZero();
            assertThat(out.toString(StandardCharsets.UTF_8))
                    .contains("Not checked   all invariants", "No HTML report in " + unfinished.path())
                    .doesNotContain("report.html", "Detail");
        }
    }

    private int report(String... options) {
        var args = new ArrayList<>(
                List.of("report", directory.resolve("out/latest").toString()));
        args.addAll(List.of(options));
        return command(args.toArray(new String[0]));
    }

    private int command(String... args) {
        var shell = new Shell(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                InputStream.nullInputStream(),
                Terminal.NONE,
                () -> {
                    throw new AssertionError("nothing runs");
                });
        return Commands.execute(shell, args);
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }
}
