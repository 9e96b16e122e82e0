package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ringsim.file.ScenarioReader;
import io.ringsim.fixtures.Golden;
import io.ringsim.fixtures.Pasting;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.scenario.Scenario;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fuzzes the commands with malformed files. A command must exit with 0, 1 or 2, give a reason, and print no stack
 * trace. The other commands must accept what {@code import} writes. {@code -Dringsim.cases=100000} runs more cases.
 */
@Tag("full")
class BadInputTest {
    private static final int CASES = Integer.getInteger("ringsim.cases", TestTier.count(300));
    private static final String FILE = "FILE";

    /** Creates the file INJECTED in a shell, whether it is unquoted, in single quotes or in double quotes. */
    private static final String SHELL_CODE = "$(>INJECTED)'$(>INJECTED)'";

    private static final List<String> REPLICATED = List.of("-k", "shop", "--replication", "SimpleStrategy:1");
    private static final String PLAN = "plan bootstrap --replication SimpleStrategy:2 --node n9 --ring ";

    private static final List<String> COMMANDS = List.of(
            "ring FILE",
            "ring " + CommandResult.captured("ring-joining.txt") + " --status FILE",
            PLAN + FILE,
            PLAN + CommandResult.captured("ring-joining.txt") + " --status FILE",
            "replicas --replication SimpleStrategy:1 alice --ring FILE",
            "replicas --replication SimpleStrategy:1 --keys FILE --ring " + CommandResult.captured("ring-before.txt"),
            "token --partitioner RandomPartitioner --hex --keys FILE",
            "token --partitioner OrderPreservingPartitioner --keys FILE",
            "import ring FILE",
            "import status FILE",
            "import describering FILE",
            "import cassandra.yaml FILE",
            "import storage-conf FILE",
            "node --check --config FILE",
            "validate FILE",
            "run --dry-run FILE");

    @TempDir
    private Path folder = Path.of("");

    /** All sample input files of the tests. */
    private static List<Path> files() throws IOException {
        var files = new ArrayList<Path>();
        for (String name : List.of("operators", "cassandra-5.0.5", "config", "scenarios/good")) {
            try (Stream<Path> some = Files.list(Golden.resource(name))) {
                some.sorted().forEach(files::add);
            }
        }
        return files;
    }

    private void check(String command, Path file, String what) throws IOException {
        var args = new ArrayList<String>();
        for (String word : command.split(" ", -1)) {
            args.add(word.equals(FILE) ? file.toString() : word);
        }
        boolean imports = command.startsWith("import");
        if (imports && !command.contains("-conf") && !command.contains("yaml")) {
            args.addAll(REPLICATED);
        }
        CommandResult ran = CommandResult.with(args.toArray(String[]::new));

        assertThat(ran.exitCode()).as("%s of %s%n%s", command, what, ran.err()).isIn(0, 1, 2);
        assertThat(ran.out() + ran.err()).as(what).doesNotContain("\033");
        if (ran.exitCode() == 2) {
            assertThat(ran.err()).as(what).containsPattern("input.txt|--[a-z]+").doesNotContain("\tat ");
            assertThat(ran.out()).as("%s of %s", command, what).isEmpty();
        } else if (imports) {
            usable(ran.out(), command + " of " + what);
        }
    }

    private void usable(String scenario, String what) throws IOException {
        Path file = folder.resolve("scenario.yaml");
        Files.writeString(file, scenario);
        CommandResult validated = CommandResult.with("validate", file.toString());
        CommandResult tried = CommandResult.with("run", "--dry-run", file.toString());

        assertThat(validated.exitCode()).as("%s%n%s", what, validated.err()).isZero();
        assertThat(tried.exitCode()).as("%s%n%s", what, tried.err()).isZero();

        Scenario read = ScenarioReader.read(file);
        var plan = new ArrayList<>(List.of("plan", "bootstrap", "--node", "another", "--ring", file.toString()));
        plan.addAll(List.of("--dc", read.ring().datacenters().get(0).name()));
        plan.addAll(read.keyspaces().isEmpty() ? REPLICATED : List.of());
        CommandResult planned = CommandResult.with(plan.toArray(String[]::new));

        assertThat(planned.exitCode()).as("%s%n%s", what, planned.err()).isIn(0, 1);
    }

    @Test
    void hostileTextInAnyWordOfAScenarioIsData() throws Exception {
        String scenario = """
            ringsim: 1
            name: "a"
            description: "b"
            tags: ["c"]
            profile: "4.1"
            ring: { datacenters: { "dc1": { racks: ["r1"], num_tokens: 1, nodes: { "n1": {}, "n2": {}, "n3": {} } } } }
            keyspaces:
              "shop": { replication: { class: "NetworkTopologyStrategy", "dc1": 2 }, tables: { "t": { data_per_node: "1MiB" } } }
            timeline: [{ at: "0s", fault: "crash", node: "n3" }]
            """;
        checkEveryWord(scenario, "[\\w.]+(?=\")", "\\e[2J\\n>INJECTED");
    }

    @Test
    void hostileTextInAnyWordOfNodetoolOutputIsData() throws Exception {
        checkEveryWord("""
            Datacenter: dc1
            --  Address  Load   Tokens  Owns   Host ID                               Rack
            UN  n1       1 MiB  1       66.7%  7a97c643-6564-42a9-b8a1-abcd1a6916c7  r1
            UN  n2       1 MiB  1       66.7%  8ca59966-66ce-4b36-8512-bd1311072231  r1
            DN  n3       1 MiB  1       66.7%  0f1099c6-c3e1-4258-bd72-4452ccea71ff  r1
            """, "\\S+", "\033]0;title\007");
    }

    /** Appends hostile text to each word in turn, and runs the commands of the resulting runbooks. */
    private void checkEveryWord(String text, String wordPattern, String controlCharacters) throws Exception {
        var words = Pattern.compile(wordPattern).matcher(text);
        var commands = new TreeSet<String>();
        for (String word : words.results().map(MatchResult::group).distinct().toList()) {
            for (String suffix : List.of(SHELL_CODE, controlCharacters)) {
                String hostile = words.replaceAll(
                        match -> Matcher.quoteReplacement(match.group().equals(word) ? word + suffix : match.group()));
                Path input = Files.writeString(folder.resolve("input.txt"), hostile);
                for (String command : List.of("validate FILE", "run --dry-run FILE", "ring FILE")) {
                    check(command, input, hostile);
                }
                String dead = word.equals("n3") ? word + suffix : "n3";
                for (String change : List.of(
                        "add-datacenter --dc dc2 --count 2",
                        "remove --node " + dead,
                        "replace --node n4 --dead " + dead)) {
                    var plan = CommandResult.piped(
                            hostile, ("plan " + change + " --free 9TiB --format json --ring -").split(" "));
                    assertThat(plan.exitCode()).as(plan.err()).isIn(0, 1, 2);
                    plan.json()
                            .findValues("commands")
                            .forEach(lines -> lines.forEach(line -> commands.add(line.asText())));
                }
            }
        }
        assertThat(commands).anyMatch(command -> command.contains("INJECTED"));
        for (String command : commands) {
            runWithoutPrograms(command);
            assertThat(folder.resolve("INJECTED")).as(command).doesNotExist();
        }
    }

    private String runWithoutPrograms(String command) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "needs Bash");
        var bash = new ProcessBuilder("/bin/bash", "-c", "PATH=/nonexistent; " + command)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        return new String(bash.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "#a", "~", "a b", "it's", "\"`id`\\", SHELL_CODE, "'\n\033\u202e1"})
    void aShellReadsAQuotedArgumentUnchanged(String text) throws IOException {
        assertThat(runWithoutPrograms("printf '[%s]' " + ShellWord.quote(text))).isEqualTo("[" + text + "]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3cret", "name: a\npassword: s3cret", "s3cret: [", "- s3cret"})
    void aScenarioCannotPrintAnotherFile(String content) throws IOException {
        Files.writeString(folder.resolve("other.txt"), content);
        for (String key : List.of("extends: other.txt", "import: { nodetool_status: other.txt }")) {
            Path scenario = Files.writeString(folder.resolve("a.yaml"), "ringsim: 1\n" + key);
            assertThat(CommandResult.with("validate", scenario.toString()).err())
                    .contains("other.txt")
                    .doesNotContain("s3cret");
        }
    }

    @Test
    void mangledInputNeverCausesAnInternalError() throws IOException {
        List<Path> files = files();
        Path input = folder.resolve("input.txt");
        for (int i = 0; i < CASES; i++) {
            var random = Randomness.of(i);
            Path file = files.get(random.nextInt(files.size()));
            String other = Files.readString(files.get(random.nextInt(files.size())));
            String text = Pasting.harmful(Files.readString(file), other, random);
            Files.writeString(input, text);
            check(COMMANDS.get(random.nextInt(COMMANDS.size())), input, "case " + i + ", " + file.getFileName());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "\0\0\0",
                "\uFEFF",
                "{",
                "[]",
                "- - -",
                "a: &a [*a]",
                "ringsim: 1",
                "<Storage>",
                "<!DOCTYPE x><x/>",
                "Datacenter: \n==========\nAddress  Rack  Status State   Load  Owns  Token\n",
                "Datacenter: dc1\n==========\nAddress  Rack  Status State   Load  Owns  Token\n\n",
                "--  Address  Load  Tokens  Owns  Host ID  Rack\nUN",
                "TokenRange(start_token:1, end_token:2",
                "TokenRange:\n\tTokenRange(start_token:1, end_token:1, endpoints:[], rpc_endpoints:[], endpoint_details:[])",
                "lorem ipsum dolor sit amet"
            })
    void filesOfTheWrongTypeNeverCauseAnInternalError(String text) throws IOException {
        Path input = folder.resolve("input.txt");
        Files.writeString(input, text, StandardCharsets.UTF_8);
        for (String command : COMMANDS) {
            check(command, input, text);
        }
    }
}
