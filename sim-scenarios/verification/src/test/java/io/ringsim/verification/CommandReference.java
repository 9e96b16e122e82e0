package io.ringsim.verification;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.Commands;
import io.ringsim.cli.terminal.HelpText;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.run.RingRunner;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Generates the command reference from the help. Options that several commands share are listed once. */
final class CommandReference {
    private static final int WIDTH = 110;

    /** Options that one class declares for several commands. */
    private record Group(String title, String declaredBy) {
        String link() {
            return "[" + title.toLowerCase(Locale.ROOT) + "](#"
                    + title.toLowerCase(Locale.ROOT).replace(' ', '-') + ")";
        }
    }

    private static final Group GLOBAL = new Group("Global options", "");
    private static final List<Group> GROUPS = List.of(
            GLOBAL,
            new Group("Output format", "OutputOptions"),
            new Group("Progress display", "ProgressOption"),
            new Group("Ring input", "RingOptions"),
            new Group("Plan options", "PlanOptions"),
            new Group("Ring to change", "ForRing"),
            new Group("Target node", "PlanFormCommand"),
            new Group("Names of new nodes", "Names"),
            new Group("Placement of new nodes", "NewNodeOptions"),
            new Group("Partition keys", "KeyOptions"),
            new Group("Host or stored run", "LiveCommand"),
            new Group("Admin TLS", "TrustOption"));

    private final List<CommandLine> commands = withSubcommands(Commands.commandLine(new Shell(
                    System.out, System.err, System.in, new Terminal(false, false, WIDTH, false), RingRunner::new)))
            .toList();

    /** The shared options that have been removed from the help of the commands, by name. */
    private final Map<Group, Map<String, OptionSpec>> shared = new LinkedHashMap<>();

    /** The command that has each of the other options, by the option's field. */
    private final Map<Object, String> owners = new LinkedHashMap<>();

    /** Returns the page. Can be called once, because it changes the commands. */
    StringBuilder page() {
        var page = new StringBuilder("""
            # Commands

            <!-- Generated from the commands' help by ReferencePagesTest. -->

            Each section has the help of one command, and links to the [options that it shares](#shared-options) with others.
            `./ringsim COMMAND --help` prints both. All commands accept the [global options](#global-options). See also the [exit codes](exit-codes.md).
            """);
        GROUPS.forEach(group -> shared.put(group, new LinkedHashMap<>()));
        commands.forEach(command -> page.append(section(command)));
        page.append("\n## Shared options\n");
        shared.forEach((group, options) -> page.append(section(group, options)));
        return page;
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().distinct().flatMap(CommandReference::withSubcommands));
    }

    private String section(CommandLine command) {
        var spec = command.getCommandSpec();
        var options = List.copyOf(spec.options());
        var links = GROUPS.stream()
                .filter(group -> !group.equals(GLOBAL))
                .filter(group ->
                        options.stream().anyMatch(option -> group(option).equals(Optional.of(group))))
                .map(Group::link)
                .collect(joining(", "));
        // The synopsis keeps the shared options that are required.
        options.stream().filter(option -> !option.required()).forEach(option -> moveIfShared(option, spec));
        var synopsis = command.getHelp().synopsis(0).strip();
        spec.usageMessage().customSynopsis(synopsis + (links.isEmpty() ? "" : " [SHARED OPTIONS]"));
        options.stream().filter(OptionSpec::required).forEach(option -> moveIfShared(option, spec));
        return "\n## " + spec.qualifiedName() + "\n\n" + block(command)
                + (links.isEmpty() ? "" : "\nShared options: " + links + ".\n");
    }

    private static String section(Group group, Map<String, OptionSpec> options) {
        assertThat(options).as(group.title()).isNotEmpty();
        var spec = CommandSpec.create();
        options.values().forEach(option -> spec.addOption(option.toBuilder().build()));
        var command = new CommandLine(spec).setHelpSectionKeys(List.of(UsageMessageSpec.SECTION_KEY_OPTION_LIST));
        HelpText.wrapAt(WIDTH, command);
        return "\n### " + group.title() + "\n\n" + block(command);
    }

    private void moveIfShared(OptionSpec option, CommandSpec command) {
        var group = group(option);
        if (group.isPresent()) {
            shared.computeIfAbsent(group.get(), any -> new LinkedHashMap<>()).putIfAbsent(option.longestName(), option);
            command.remove(option);
        } else if (option.userObject() instanceof Field field) {
            assertThat(owners.put(field, command.qualifiedName()))
                    .as("another command with %s; add its class to CommandReference.GROUPS", field)
                    .isNull();
        }
    }

    private static Optional<Group> group(OptionSpec option) {
        if (option.usageHelp() || option.versionHelp() || option.longestName().equals("--plugin")) {
            return Optional.of(GLOBAL);
        }
        return GROUPS.stream()
                .filter(group -> option.userObject() instanceof Field field
                        && group.declaredBy().equals(field.getDeclaringClass().getSimpleName()))
                .findFirst();
    }

    private static String block(CommandLine command) {
        return "```\n" + command.getUsageMessage(Ansi.OFF).replaceAll("(?m) +$", "") + "```\n";
    }
}
