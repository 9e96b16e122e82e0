package io.ringsim.verification;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.Commands;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.run.RingRunner;
import io.ringsim.server.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/** Checks the commands of all pages without running them, including those in prose and those that are too slow to run. */
class PageCommandsTest {
    /** Run by DeploymentGuideTest, StorageConfGuideTest and TlsGuideTest. */
    private static final List<String> DEPLOYMENT_GUIDES = List.of(
            "docs/guides/deploy.md",
            "docs/guides/operate.md",
            "docs/guides/secure.md",
            "docs/reference/storage-conf.md");

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)[^\n]*\n(.*?)^```");
    private static final String WORD = "(?:\"[^\"]*\"|'[^']*'|[^\\s\"'|&;<>()])++";

    /** A program where a shell expects one, and its arguments up to an operator, a redirection or a comment. */
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?:^ *|\\./|\\(|(?:[|&;]|--|=\\S+|until) )(ringsim|mvn)((?: +(?!2>|#)" + WORD + ")+)");

    private static final List<String> FILES = Repository.files().toList();
    private static final CommandLine PARSER = Commands.commandLine(
            new Shell(System.out, System.err, System.in, new Terminal(false, false, 110, false), RingRunner::new));

    /** Returns all pages but the command reference, whose blocks are help texts. */
    static Stream<String> pages() {
        return PagesTest.pages().filter(page -> !page.equals("docs/reference/commands.md"));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyCommandIsValid(String page) {
        assertThat(problems(Repository.read(page))).as(page).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "`ringsim rnu`",
                "`ringsim node --cnofig`",
                "`./ringsim trace RUN --wrie`",
                "`./ringsim run examples/none.yaml`",
                "```console\nA=b ringsim node 2> log\n```",
                "```\n./ringsim run a \\\n  --sedes 1\n```",
                "`mvn verify -Pfull,none`",
                "`mvn test -pl none`",
                "`mvn test -f examples/cluster`",
                "`mvn test -pl storage -Dtest=PagesTest`",
                "`mvn test -Dtest=PagesTest#missingMethod`"
            })
    void anInvalidCommandIsFound(String markdown) {
        assertThat(problems(markdown)).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("pages")
    void aPageWithExecutableBlocksIsRun(String page) throws IOException {
        if (!page.startsWith("docs/zh/")
                && Guide.read(page).blocks().stream()
                        .anyMatch(block -> block.kind().matches("sh|python"))) {
            assertThat(pagesThatRun())
                    .as("add the page to PrintedCommandsTest, or mark the blocks that cannot run as console")
                    .contains(page);
        }
    }

    @Test
    void everySubcommandIsRun() throws IOException {
        var scripts = Guide.read(pagesThatRun()).blocks().stream()
                .filter(Guide.Block::isCommands)
                .map(Guide.Block::text)
                .collect(joining("", PrintedCommandsTest.OTHERS, PrintedCommandsTest.HOST));

        assertThat(PARSER.getSubcommands().values())
                .map(CommandLine::getCommandName)
                .filteredOn(name -> !scripts.contains("ringsim " + name))
                .as("the commands that only their own tests run")
                .isSubsetOf("bench", "serve");
    }

    private static String[] pagesThatRun() {
        return Stream.concat(PrintedCommandsTest.pages(), DEPLOYMENT_GUIDES.stream())
                .toArray(String[]::new);
    }

    private static List<String> problems(String markdown) {
        var inBlocks = BLOCK.matcher(markdown)
                .results()
                .filter(block -> block.group(1).matches("sh|console|"))
                .flatMap(block -> problems(block.group(2), false));
        var inProse =
                find("`([^`\n]+)`", BLOCK.matcher(markdown).replaceAll("")).flatMap(code -> problems(code, true));
        return Stream.concat(inBlocks, inProse).toList();
    }

    private static Stream<String> problems(String script, boolean isProse) {
        return COMMAND.matcher(script.replace("\\\n", " ")).results().flatMap(command -> {
            var words = find("(" + WORD + ")", command.group(2))
                    .map(word -> word.replaceAll("[\"']", ""))
                    .toList();
            var problems = command.group(1).equals("mvn")
                    ? mavenProblems(String.join(" ", words))
                    : ringsimProblems(words, isProse);
            return problems.stream().map(problem -> command.group() + ": " + problem);
        });
    }

    /** Prose may omit required arguments, and may have a placeholder in place of a subcommand. */
    private static List<String> ringsimProblems(List<String> words, boolean isProse) {
        try {
            PARSER.parseArgs(words.stream()
                    .takeWhile(word -> !(isProse && word.matches("COMMAND|OPERATION|KIND")))
                    .toArray(String[]::new));
        } catch (ParameterException invalid) {
            boolean isOnlyIncomplete = invalid instanceof MissingParameterException
                    && invalid.getCommandLine().getUnmatchedArguments().isEmpty();
            if (!isProse || !isOnlyIncomplete) {
                return List.of(String.valueOf(invalid.getMessage()));
            }
        }
        return words.stream()
                .filter(word -> word.startsWith("examples/") && !Files.exists(Repository.ROOT.resolve(word)))
                .map(file -> "no file " + file)
                .toList();
    }

    private static List<String> mavenProblems(String arguments) {
        var problems = new ArrayList<String>();
        var modules = values("(?:-pl|-f) ", arguments).toList();
        modules.stream()
                .filter(module -> !FILES.contains(module + "/pom.xml"))
                .forEach(module -> problems.add("no module " + module));
        values("-P ?", arguments)
                .filter(profile -> !anyFileContains(".*pom\\.xml", "<id>" + profile + "</id>"))
                .forEach(profile -> problems.add("no profile " + profile));
        values("-Dtest=", arguments).forEach(test -> {
            var name = test.split("#", 2);
            var tests = "(" + String.join("|", modules) + ").*/src/test/.*";
            boolean exists = name.length > 1
                    ? anyFileContains(tests + "\\.java", "class " + name[0] + " ", " " + name[1] + "(")
                    : anyFileContains(tests + "/" + name[0].replaceAll("\\*+", ".*") + "\\.java");
            if (!exists) {
                problems.add("no test " + test);
            }
        });
        return problems;
    }

    private static boolean anyFileContains(String pathPattern, String... texts) {
        return FILES.stream()
                .filter(Pattern.compile(pathPattern).asMatchPredicate())
                .anyMatch(file -> Stream.of(texts).allMatch(Repository.read(file)::contains));
    }

    private static Stream<String> values(String option, String arguments) {
        return find("(?:^| )" + option + "(\\S+)", arguments).flatMap(list -> Stream.of(list.split(",", -1)));
    }

    private static Stream<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1));
    }
}
