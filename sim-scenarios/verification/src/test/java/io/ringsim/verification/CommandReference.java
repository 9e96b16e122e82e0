package io.ringsim.verification;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.Commands;
import io.ringsim.cli.terminal.HelpText;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.run.RingRunner;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Generates the command reference from the help, and from {@code command-uses.properties}, which adds to it. Options
 * that several commands share are listed once.
 */
final class CommandReference {
    private static final int WIDTH = 110;
    private static final String RUN = "A run folder, such as out/latest.";
    private static final String USES = "sim-scenarios/verification/src/test/resources/command-uses.properties";

    /** Options that one class declares for several commands. Without a label, commands do not link to them. */
    private record Group(String title, String declaredBy, String label) {
        String link() {
            return "[" + label + "](#" + title.toLowerCase(Locale.ROOT).replace(' ', '-') + ")";
        }
    }

    private static final Group GLOBAL = new Group("Global options", "", "");
    private static final List<Group> GROUPS = List.of(
            GLOBAL,
            new Group("Output format", "OutputOptions", "`--format`"),
            new Group("Progress display", "ProgressOption", "`--progress`"),
            new Group("Ring input", "RingOptions", "ring input"),
            new Group("Plan options", "PlanOptions", "plan options"),
            new Group("Ring to change", "ForRing", ""),
            new Group("Target node", "PlanFormCommand", ""),
            new Group("Names of new nodes", "NewNodeNames", "names"),
            new Group("Placement of new nodes", "NewNodeOptions", "placement"),
            new Group("Partition keys", "KeyOptions", "keys"),
            new Group("Host or stored run", "LiveCommand", "host or run"),
            new Group("Admin TLS", "TrustOption", "`--trust`"));

    /** A heading of the top-level help, and the first command below it. */
    private static final Pattern TASK = Pattern.compile("(?m)^(\\w.*):\\R  (\\S+)  ");

    private final CommandLine root = Commands.commandLine(
            new Shell(System.out, System.err, System.in, new Terminal(false, false, WIDTH, false), RingRunner::new));
    private final Properties uses = new Properties();

    /** The shared options that have been removed from the help of the commands, by name. */
    private final Map<Group, Map<String, OptionSpec>> shared = new LinkedHashMap<>();

    /** The command that has each of the other options, by the option's field. */
    private final Map<Object, String> owners = new LinkedHashMap<>();

    /** The first command that describes each of those options, by the option's name and meaning. */
    private final Map<String, CommandSpec> describers = new LinkedHashMap<>();

    /** Returns the page. Can be called once, because it changes the commands. */
    StringBuilder page() throws IOException {
        var page = new StringBuilder("""
            # Commands

            <!-- Generated from the commands' help and command-uses.properties by ReferencePagesTest. -->

            `./ringsim COMMAND --help` has examples. `RUN` is a run folder, such as `out/latest`.
            All commands accept the [global options](#global-options), and use the same [exit codes](exit-codes.md). A subcommand also accepts the shared options of its command.
            """);
        uses.load(new StringReader(Repository.read(USES)));
        GROUPS.forEach(group -> shared.put(group, new LinkedHashMap<>()));
        var tasks = TASK.matcher(root.getUsageMessage(Ansi.OFF))
                .results()
                .collect(toMap(task -> task.group(2), task -> task.group(1)));
        List.copyOf(root.getCommandSpec().options()).forEach(option -> moveIfShared(option, root.getCommandSpec()));
        for (var command : subcommands(root)) {
            if (tasks.containsKey(command.getCommandName())) {
                page.append("\n## " + tasks.get(command.getCommandName()) + "\n");
            }
            page.append(sections(command, List.of(GLOBAL)));
        }
        assertThat(uses).as("entries of %s without a command", USES).isEmpty();
        page.append("\n## Shared options\n");
        shared.forEach((group, options) -> page.append(section(group, options)));
        return page;
    }

    private static List<CommandLine> subcommands(CommandLine command) {
        return command.getSubcommands().values().stream().distinct().toList();
    }

    /** Returns the sections of a command and its subcommands, without links to the groups that it inherits. */
    private String sections(CommandLine command, List<Group> inherited) {
        var spec = command.getCommandSpec();
        var name = spec.qualifiedName();
        var options = List.copyOf(spec.options());
        var groups = GROUPS.stream()
                .filter(group ->
                        options.stream().anyMatch(option -> group(option).equals(Optional.of(group))))
                .toList();
        assertThat(groups).as("the shared options of " + name).containsAll(inherited);
        var links = groups.stream()
                .filter(group -> !inherited.contains(group) && !group.label().isEmpty())
                .map(Group::link)
                .collect(joining(", "));

        var key = spec.qualifiedName(".").substring("ringsim.".length());
        var use = uses.remove(key);
        var details = uses.remove(key + ".details");

        var synopsis = synopsis(command);
        options.forEach(option -> moveIfShared(option, spec));
        var ownOptions = new ArrayList<>(spec.options());
        var repeated = removeRepeated(ownOptions, spec);
        var text = new StringBuilder("\n### " + name + "\n\n")
                .append(String.join(" ", spec.usageMessage().description()))
                .append(use == null ? "" : " " + use)
                .append(details == null ? "" : " See " + details + ".")
                .append(links.isEmpty() ? "" : " Shared options: " + links + ".")
                .append(repeated)
                .append("\n\n")
                .append(block(synopsis + arguments(spec, ownOptions) + (details == null ? notes(spec) : "")));
        subcommands(command).forEach(subcommand -> text.append(sections(subcommand, groups)));
        return text.toString();
    }

    /** Returns the command with its parameters, its required options and its alternatives, unless it has none. */
    private static String synopsis(CommandLine command) {
        var spec = command.getCommandSpec();
        var words = new ArrayList<String>();
        spec.options().stream()
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> words.add(option.longestName() + "=" + option.paramLabel()));
        spec.argGroups().forEach(group -> words.add(group.synopsis()));
        var labels = command.getHelp().parameterLabelRenderer();
        for (var parameter : spec.positionalParameters()) {
            words.add(
                    labels.renderParameterLabel(parameter, Ansi.OFF, List.of()).toString());
        }
        return words.isEmpty() ? "" : "Usage: " + spec.qualifiedName() + " " + String.join(" ", words) + "\n";
    }

    /** Removes the options that an earlier command describes, and returns sentences that link to those commands. */
    private String removeRepeated(List<OptionSpec> options, CommandSpec command) {
        var namesByCommand = new LinkedHashMap<String, StringJoiner>();
        for (var option : List.copyOf(options)) {
            // The help of admin is that of plan, after the name of the operation.
            var meaning = String.join(" ", option.description()).replaceFirst("^For \\w+: ", "");
            var first = describers.putIfAbsent(option.longestName() + meaning.toLowerCase(Locale.ROOT), command);
            if (first != null && !option.required()) {
                options.remove(option);
                namesByCommand
                        .computeIfAbsent(first.qualifiedName(), any -> new StringJoiner(", "))
                        .add("`" + option.longestName() + "`");
            }
        }
        var sentences = new StringBuilder();
        namesByCommand.forEach((other, names) -> sentences.append(" As for [`" + other.substring("ringsim ".length())
                + "`](#" + other.replace(' ', '-') + "): " + names + "."));
        return sentences.toString();
    }

    private static String arguments(CommandSpec command, List<OptionSpec> options) {
        var help = new CommandLine.Help(command, CommandLine.Help.defaultColorScheme(Ansi.OFF));
        var parameters = command.positionalParameters().stream()
                .filter(parameter -> !List.of(parameter.description()).equals(List.of(RUN)))
                .toList();
        return help.parameterList(parameters) + help.optionListExcludingGroups(options);
    }

    /** Returns the notes of the help, without its examples. */
    private static String notes(CommandSpec spec) {
        return String.join("\n", spec.usageMessage().footer()).split("\n+(Examples?:\n|The examples )", 2)[0];
    }

    private static String section(Group group, Map<String, OptionSpec> options) {
        assertThat(options).as(group.title()).isNotEmpty();
        var spec = CommandSpec.create();
        options.values().forEach(option -> spec.addOption(option.toBuilder().build()));
        var command = new CommandLine(spec).setHelpSectionKeys(List.of(UsageMessageSpec.SECTION_KEY_OPTION_LIST));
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

    private static String block(String text) {
        if (text.isBlank()) {
            return "";
        }
        return block(new CommandLine(CommandSpec.create())
                .setHelpSectionKeys(List.of("text"))
                .setHelpSectionMap(Map.of("text", help -> text.replaceFirst("^\n+", ""))));
    }

    private static String block(CommandLine command) {
        HelpText.wrapAt(WIDTH, command);
        return "```\n" + command.getUsageMessage(Ansi.OFF).replaceAll("(?m) +$", "") + "```\n";
    }
}
