package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.server.AdminParameters;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CommandsTest {
    static Stream<List<String>> everyCommand() {
        var shell = new Shell(System.out, System.err, System.in, Terminal.NONE, () -> {
            throw new IllegalStateException();
        });
        var all = new ArrayList<List<String>>();
        collect(Commands.commandLine(shell), List.of(), all);
        return all.stream();
    }

    private static void collect(CommandLine line, List<String> path, List<List<String>> all) {
        all.add(path);
        line.getSubcommands().forEach((name, sub) -> {
            var longer = new ArrayList<>(path);
            longer.add(name);
            collect(sub, longer, all);
        });
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("everyCommand")
    void everyCommandHasHelpWithAnExample(List<String> path) {
        var args = new ArrayList<>(path);
        args.add("--help");
        CommandResult ran = CommandResult.with(args.toArray(String[]::new));

        assertThat(ran.exitCode()).isZero();
        assertThat(ran.out()).contains("Usage: ringsim").contains("Example");
        assertThat(ran.err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-V", "--version"})
    void printsItsVersion(String option) {
        assertThat(CommandResult.with(option).out()).startsWith("ringsim ");
        assertThat(CommandResult.with("token", option).out()).startsWith("ringsim ");
    }

    @Test
    void invalidArgumentsAreNamedAndExitWithTwo() {
        CommandResult command = CommandResult.with("tokn", "x");
        CommandResult option = CommandResult.with("token", "--partitoner", "Murmur3Partitioner", "x");
        CommandResult missing = CommandResult.with("replicas", "x");
        CommandResult nothing = CommandResult.with("suite");
        CommandResult format =
                CommandResult.with("token", "--partitioner", "Murmur3Partitioner", "--format", "xml", "x");

        assertThat(command.err()).contains("tokn").contains("token");
        assertThat(option.err()).contains("--partitoner").contains("--partitioner");
        assertThat(missing.err()).contains("--ring");
        assertThat(format.err()).contains("xml");
        assertThat(List.of(command, option, missing, nothing, format)).allSatisfy(ran -> {
            assertThat(ran.exitCode()).isEqualTo(2);
            assertThat(ran.out()).isEmpty();
            assertThat(ran.err()).doesNotContain("\tat ").contains("--help");
        });
    }

    @Test
    void anInternalErrorIsReportedWithItsStackTrace(@TempDir Path folder) {
        CommandResult ran = CommandResult.with(
                (scenario, seed, listener) -> {
                    throw new IllegalStateException("a screw is loose");
                },
                "",
                "run",
                "bootstrap",
                "--out",
                folder.toString());

        assertThat(ran.exitCode()).isEqualTo(70);
        assertThat(ran.err())
                .contains("internal error. Please report this bug")
                .contains("a screw is loose")
                .contains("\tat ");
        assertThat(ran.out()).isEmpty();
    }

    @Test
    void helpListsTheCommandsByTaskAndReachesSubcommands() {
        assertThat(CommandResult.with()).isEqualTo(CommandResult.with("help"));
        assertThat(CommandResult.with().out())
                .containsSubsequence("Simulate:", "  run ", "Deploy and operate:", "  node ");
        assertThat(CommandResult.with("help", "plan", "add")).isEqualTo(CommandResult.with("plan", "add", "--help"));
    }

    @Test
    void theHelpOfRunGroupsItsOptionsByTaskOnTwoScreens() {
        var help = CommandResult.with("run", "--help").out();

        assertThat(help).containsSubsequence("Select scenarios:", "--tag", "Compare with a baseline:", "--tolerance");
        assertThat(help.lines()).hasSizeLessThanOrEqualTo(64);
    }

    @Test
    void theHelpOfPlanListsItsOperationsBeforeItsOptions() {
        assertThat(CommandResult.with("plan", "--help").out().split("\nOptions:\n", -1))
                .satisfiesExactly(
                        first -> assertThat(first).contains("  decommission ").doesNotContain("--"),
                        second -> assertThat(second).contains("--profile"));
    }

    @Test
    void theHelpOfAdminDescribesEveryOperation() {
        var operations = CommandResult.with("admin", "--help")
                .out()
                .lines()
                .dropWhile(line -> !line.startsWith("Operations on"))
                .takeWhile(line -> !line.startsWith("Examples"))
                .filter(line -> line.matches("  \\w.*"))
                .flatMap(line -> Stream.of(line.strip().replaceFirst("  .*", "").split(",? ")));

        assertThat(operations).containsAll(AdminParameters.byOperation().keySet());
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "rnu, run",
        "hlep run, help",
        "rnu --help, run",
        "help rnu, run",
        "suite lsit, list",
        "plan decomission --ring x, decommission",
        "run bootstrap --sed=1, --seed",
        "replicas --rnig x a, --ring",
        "up --vnodes 4, --num-tokens",
        "plan add --ring x --racks a, --rack",
        "node --confg x, --config",
        "admin stpo --live 127.0.0.1:1, stop",
        "run cassandra-pitfals, cassandra-pitfalls",
        "run stress/dsks, stress/disks",
        "run two-joins-2.1, cassandra-pitfalls/two-joins-2.1"
    })
    void aTypoGetsASuggestion(String line, String meant) {
        var ran = CommandResult.with(line.split(" "));

        assertThat(ran.err()).contains("did you mean " + meant + "?");
        assertThat(ran.exitCode()).isEqualTo(2);
    }

    static Stream<String> examplesWithFiles() {
        return everyCommand()
                .filter(path -> !path.isEmpty()
                        && List.of("plan", "ring", "replicas", "token", "validate")
                                .contains(path.get(0)))
                .map(path -> CommandResult.with((String.join(" ", path) + " --help").split(" "))
                        .out())
                .flatMap(help -> help.replaceAll(" \\\\\\R +", " ").lines())
                .filter(line -> line.startsWith("  ringsim ") && !line.matches(".*([<>]|--live).*"));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("examplesWithFiles")
    void theExamplesThatOnlyReadFilesRunAsPrinted(String example) {
        var ran = CommandResult.with(Stream.of(example.strip().split(" "))
                .skip(1)
                .map(word -> word.startsWith("examples/") ? "../../" + word : word)
                .toArray(String[]::new));

        assertThat(ran.exitCode()).as("%s%n%s", example, ran).isZero();
    }

    @Tag("full")
    @Test
    void theScenarioThatInitWritesPassesWithoutAFailedRequest(@TempDir Path folder) {
        var file = folder.resolve("my first ring.yaml").toString();
        CommandResult.with("init", file);

        assertThat(CommandResult.with("run", file, "-v", "--out", folder.toString())
                        .out())
                .startsWith("my-first-ring: passed")
                .containsPattern("\\b([\\d,]+) of \\1 requests succeeded")
                .containsPattern("during bootstrap n5 +\\d{2,} ");
    }

    @Test
    void initWritesAValidScenarioAndOverwritesNothing(@TempDir Path folder) throws IOException {
        var file = folder.resolve("my first ring.yaml");
        CommandResult.with("init", file.toString());

        assertThat(folder.resolve(Files.readAllLines(file).get(0).replace("# yaml-language-server: $schema=", "")))
                .isNotEmptyFile();
        assertThat(CommandResult.with("validate", file.toString()).exitCode()).isZero();

        Files.writeString(file, "edited");
        assertThat(CommandResult.with("init", file.toString()).exitCode()).isEqualTo(2);
        assertThat(file).hasContent("edited");
    }

    @ParameterizedTest
    @CsvSource({
        "ring:, rign:",
        "datacenters:, datacentres:",
        "nodes:, nods:",
        "keyspaces:, keyspace:",
        "rows: 500, rows: 500M",
        "tables:, tabels:",
        "row:, rwo:",
        "class:, clas:"
    })
    void oneMistakeInAScenarioIsOneError(String right, String wrong, @TempDir Path folder) throws IOException {
        var file = folder.resolve("a.yaml");
        CommandResult.with("init", file.toString());

        assertThat(CommandResult.piped(Files.readString(file).replace(right, wrong), "validate", "-")
                        .err())
                .contains(": 1 error");
    }

    @Test
    void aSecondDocumentInAScenarioIsNamed() {
        assertThat(CommandResult.piped("ringsim: 1\n---\nringsim: 1\n", "validate", "-")
                        .err())
                .contains(":3:1: a second YAML document begins here");
    }

    @ParameterizedTest
    @ValueSource(strings = {"serve --port", "up --port", "up --port 0 --admin-port"})
    void aBusyPortIsOneSentenceThatNamesItsOption(String line) throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var ran = CommandResult.with((line + " " + taken.getLocalPort()).split(" "));

            assertThat(ran.err()).hasLineCount(1).contains("choose another" + line.substring(line.lastIndexOf(' ')));
            assertThat(ran.exitCode()).isEqualTo(5);
        }
    }

    @Tag("full")
    @Test
    void aWrappedOutOfMemoryErrorIsNotReportedAsABug(@TempDir Path folder) {
        var ran = CommandResult.with(
                (scenario, seed, listener) -> {
                    throw new IllegalStateException(new OutOfMemoryError("Java heap space"));
                },
                "",
                "run",
                "bootstrap",
                "--seeds",
                "1..2",
                "--out",
                folder.toString());

        assertThat(ran.err()).contains("RINGSIM_JAVA_OPTS=-Xmx").doesNotContain("\tat ");
        assertThat(ran.exitCode()).isEqualTo(5);
    }

    @Test
    void printsVersionsAndCompletion() {
        assertThat(CommandResult.with("version").out()).containsPattern("Akka    2\\.[0-9]+\\.[0-9]+\n");
        assertThat(CommandResult.with("version", "--format", "json")
                        .json()
                        .get("java")
                        .asText())
                .isEqualTo(System.getProperty("java.version"));
        assertThat(CommandResult.with("completion").out()).contains("bootstrap").contains("complete ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bench", "bench runtime", "bench plan", "bench --help", "help bench"})
    void benchSaysWhereItRunsIfTheBenchmarksAreMissing(String line) {
        var ran = CommandResult.with(line.split(" "));

        assertThat(ran.err()).contains("run ./ringsim bench in a checkout");
        assertThat(ran.exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "completion"})
    void benchIsNotListedIfTheBenchmarksAreMissing(String command) {
        assertThat(CommandResult.with(command).out()).doesNotContain("bench");
    }

    @Test
    void completionOffersSuitesWithFilesAndTheValuesOfOptions() {
        assertThat(CommandResult.with("completion").out())
                .contains(
                        "FILEDIRSUITE_pos_param_args=(\"bootstrap\"",
                        "${positionals} $( compgen -f",
                        "NAME_pos_param_args=(\"bootstrap\"",
                        "FORMAT_option_args=(\"text\" \"json\"",
                        "STYLE_option_args=(\"auto\"",
                        "COMMAND_pos_param_args=(\"init\" \"run\"",
                        "VERSION_option_args=(\"ringsim\" \"0.6\"")
                .doesNotContain("\"JSON\"");
    }
}
