package io.ringsim.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.Commands;
import io.ringsim.runtime.TestTier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

class HelpTextTest {
    private static final int WIDEST = 120;

    private static List<CommandLine> commands(int columns) {
        var terminal = new Terminal(true, true, columns, false);
        var shell = new Shell(System.out, System.err, System.in, terminal, () -> {
            throw new IllegalStateException();
        });
        return withThoseBelow(Commands.commandLine(shell)).toList();
    }

    private static Stream<CommandLine> withThoseBelow(CommandLine line) {
        return Stream.concat(
                Stream.of(line), line.getSubcommands().values().stream().flatMap(HelpTextTest::withThoseBelow));
    }

    private static String help(CommandLine command) {
        return command.getUsageMessage(Ansi.OFF);
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("\\s+")).filter(word -> !word.equals("\\")).toList();
    }

    static List<Integer> widths() {
        return TestTier.choose(List.of(60), List.of(60, 80, 100, 120, 200));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("widths")
    void linesFitTheTerminalAndNoWordIsBroken(int columns) {
        var widest = commands(WIDEST);
        var asked = commands(columns);

        for (int i = 0; i < asked.size(); i++) {
            var help = help(asked.get(i));
            assertThat(help.lines())
                    .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(Math.min(WIDEST, columns)));
            assertThat(words(help)).isEqualTo(words(help(widest.get(i))));
        }
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("widths")
    void aParagraphWrapsOnlyWhereItsLineIsFull(int columns) {
        for (var command : commands(columns)) {
            var lines = help(command).lines().dropWhile(line -> !line.isEmpty()).toList();
            for (int i = 1; i < lines.size(); i++) {
                var next = lines.get(i);
                if (!next.isEmpty()
                        && !next.startsWith(" ")
                        && !lines.get(i - 1).isEmpty()) {
                    assertThat(lines.get(i - 1) + " " + words(next).get(0))
                            .as(command.getCommandSpec().qualifiedName())
                            .hasSizeGreaterThan(Math.min(WIDEST, columns));
                }
            }
        }
    }

    @Test
    void aDescriptionStaysInItsColumnWhateverTheLengthOfItsOption() {
        for (int length = 1; length <= 40; length++) {
            var command = CommandSpec.create()
                    .name("ringsim")
                    .addOption(OptionSpec.builder("--o")
                            .paramLabel("X".repeat(length))
                            .type(String.class)
                            .description("word ".repeat(30))
                            .build())
                    .addOption(OptionSpec.builder("--twenty-characters2").build());
            var line = new CommandLine(command);
            HelpText.wrapAt(80, line);

            var columns = help(line)
                    .lines()
                    .filter(text -> text.contains("word"))
                    .map(text -> text.indexOf("word"))
                    .toList();

            assertThat(columns.subList(1, columns.size()))
                    .as("with a label of %d characters", length)
                    .containsOnly(columns.getFirst() + 2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 80, 100})
    void aWrappedExampleCanStillBeCopied(int columns) {
        var plan = commands(columns).stream()
                .filter(command -> command.getCommandSpec().qualifiedName().equals("ringsim plan decommission"))
                .findFirst()
                .orElseThrow();

        assertThat(help(plan).replaceAll(" \\\\\\R +", " "))
                .endsWith(
                        "ringsim plan decommission --ring examples/rings/two-datacenters.txt --free 2TiB --node 10.0.1.12"
                                + System.lineSeparator());
    }
}
