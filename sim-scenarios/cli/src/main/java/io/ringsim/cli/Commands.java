package io.ringsim.cli;

import static java.util.Objects.requireNonNull;

import io.ringsim.cli.host.AdminCommand;
import io.ringsim.cli.host.AdminParameterOptions;
import io.ringsim.cli.host.CqlCommand;
import io.ringsim.cli.host.DumpCommand;
import io.ringsim.cli.host.HashPasswordCommand;
import io.ringsim.cli.host.LiveCommand;
import io.ringsim.cli.host.NodeCommand;
import io.ringsim.cli.host.ServeCommand;
import io.ringsim.cli.host.UpCommand;
import io.ringsim.cli.plan.ImportCommand;
import io.ringsim.cli.plan.PlanCommand;
import io.ringsim.cli.plan.ProgressCommand;
import io.ringsim.cli.plan.ReplicasCommand;
import io.ringsim.cli.plan.RingCommand;
import io.ringsim.cli.plan.TokenCommand;
import io.ringsim.cli.run.CompareCommand;
import io.ringsim.cli.run.DiffCommand;
import io.ringsim.cli.run.ExplainCommand;
import io.ringsim.cli.run.InitCommand;
import io.ringsim.cli.run.ReplayCommand;
import io.ringsim.cli.run.ReportCommand;
import io.ringsim.cli.run.RunCommand;
import io.ringsim.cli.run.ShrinkCommand;
import io.ringsim.cli.run.SuiteCommand;
import io.ringsim.cli.run.TraceCommand;
import io.ringsim.cli.run.ValidateCommand;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.HelpText;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.file.PluginJars;
import io.ringsim.input.BadInputException;
import java.io.PrintWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Builds the picocli command line with all subcommands, and executes it. */
@Command(
        name = "ringsim",
        description = "RingSim is a deterministic simulation framework for Cassandra-style rings.",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "",
        footer = {
            "",
            "Exit codes: 0 passed; 1 a check failed or an operation was rejected; 2 invalid arguments or"
                    + " input; 3 inconclusive, a limit was reached; 4 the same seed produced a different trace; 5 port, disk or"
                    + " memory error; 70 internal error; 130 interrupted.",
            "",
            "Examples:",
            "  ringsim run bootstrap",
            "  ringsim init && ringsim run scenario.yaml",
            "  ringsim plan add --ring examples/cluster/status.txt --count 3",
            "  ringsim help run"
        })
public final class Commands {
    private static final int MIN_HELP_WIDTH = 60;
    private static final int MAX_HELP_WIDTH = 120;

    /** The commands for one task, which the help lists together. */
    private record Group(String heading, List<Class<?>> commands) {}

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Simulate",
                    List.of(
                            InitCommand.class,
                            RunCommand.class,
                            SuiteCommand.class,
                            ValidateCommand.class,
                            ServeCommand.class)),
            new Group(
                    "Examine a run",
                    List.of(
                            ReportCommand.class,
                            CompareCommand.class,
                            TraceCommand.class,
                            ExplainCommand.class,
                            ShrinkCommand.class,
                            ReplayCommand.class,
                            DiffCommand.class)),
            new Group(
                    "Plan a change to a Cassandra cluster",
                    List.of(
                            PlanCommand.class,
                            RingCommand.class,
                            ProgressCommand.class,
                            TokenCommand.class,
                            ReplicasCommand.class,
                            ImportCommand.class)),
            new Group("Develop against a local ring", List.of(UpCommand.class, CqlCommand.class)),
            new Group(
                    "Deploy and operate",
                    List.of(
                            NodeCommand.class,
                            AdminCommand.class,
                            LiveCommand.Status.class,
                            LiveCommand.Netstats.class,
                            LiveCommand.Info.class,
                            LiveCommand.Gossipinfo.class,
                            DumpCommand.class,
                            HashPasswordCommand.class)),
            new Group(
                    "Other",
                    List.of(HelpCommand.class, VersionCommand.class, CompletionCommand.class, BenchCommand.class)));

    private static final List<Class<?>> ALL =
            GROUPS.stream().flatMap(group -> group.commands().stream()).toList();

    /** The names of the available commands, for shell completion. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ALL.stream()
                    .filter(Commands::isAvailable)
                    .map(Commands::name)
                    .iterator();
        }
    }

    private Commands() {}

    /** Runs a command line and returns its exit code. */
    public static int execute(Shell shell, String... args) {
        CommandLine line = commandLine(shell, commandsFor(args), args);
        int exitCode = args.length == 0 ? line.execute("--help") : line.execute(args);
        line.getOut().flush();
        line.getErr().flush();
        shell.out().flush();
        return shell.out().checkError() && exitCode == ExitCode.OK ? ExitCode.ENVIRONMENT : exitCode;
    }

    /**
     * Returns only the subcommand that the first argument names, or all subcommands if it names none. Building all of
     * them takes longer than many commands take to run.
     */
    private static List<Class<?>> commandsFor(String... args) {
        var matching = ALL.stream()
                .filter(type -> args.length > 0 && name(type).equals(args[0]))
                .filter(type -> type != CompletionCommand.class && type != HelpCommand.class)
                .filter(Commands::isAvailable)
                .toList();
        return matching.isEmpty() ? ALL : matching;
    }

    private static String name(Class<?> type) {
        return type.getAnnotation(Command.class).name();
    }

    private static boolean isAvailable(Class<?> type) {
        return type != BenchCommand.class || BenchCommand.isAvailable();
    }

    public static CommandLine commandLine(Shell shell) {
        return commandLine(shell, ALL);
    }

    private static CommandLine commandLine(Shell shell, List<Class<?>> commands, String... args) {
        var factory = new Factory(shell);
        var line = new CommandLine(new Commands(), factory);
        for (var type : commands) {
            if (isAvailable(type)) {
                line.addSubcommand(new CommandLine(type, factory));
            }
        }
        if (commands.contains(PlanCommand.class)) {
            PlanCommand.addOperations(requireNonNull(line.getSubcommands().get("plan")), shell, args);
        }
        if (commands.contains(AdminCommand.class)) {
            AdminParameterOptions.addTo(
                    requireNonNull(line.getSubcommands().get("admin")).getCommandSpec());
        }

        configureExecution(line, shell);
        addPluginOption(line);
        configureHelp(line, shell.terminal());
        return line;
    }

    private static void configureExecution(CommandLine line, Shell shell) {
        line.setOut(new PrintWriter(shell.out(), true, StandardCharsets.UTF_8));
        line.setErr(new PrintWriter(shell.err(), true, StandardCharsets.UTF_8));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setAbbreviatedOptionsAllowed(false);
        line.setParameterExceptionHandler((error, arguments) -> CommandFailures.reportInvalidArguments(error, shell));
        line.setExecutionExceptionHandler(
                (failure, command, parsed) -> CommandFailures.report(failure, command, shell));
        line.setExecutionStrategy(parsed -> executeWithPlugins(parsed, shell));
    }

    private static void configureHelp(CommandLine line, Terminal terminal) {
        line.setColorScheme(
                CommandLine.Help.defaultColorScheme(terminal.outIsTerminal() && terminal.color() ? Ansi.ON : Ansi.OFF));
        addHelp(line);

        var plainList = requireNonNull(line.getHelpSectionMap().get(UsageMessageSpec.SECTION_KEY_COMMAND_LIST));
        line.getHelpSectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        help -> help.commandSpec().parent() == null ? groupedCommands(help) : plainList.render(help));
        listCommandsBeforeOptions(line);
        HelpText.wrapAt(Math.min(MAX_HELP_WIDTH, Math.max(MIN_HELP_WIDTH, terminal.columns())), line);
    }

    private static String groupedCommands(CommandLine.Help help) {
        int width = ALL.stream().mapToInt(type -> name(type).length()).max().orElseThrow() + 2;
        var text = new StringBuilder();
        for (var group : GROUPS) {
            text.append('\n').append(group.heading()).append(":\n");
            for (var type : group.commands()) {
                if (!isAvailable(type)) {
                    continue;
                }
                text.append("  ")
                        .append(help.colorScheme().commandText(name(type)))
                        .append(" ".repeat(width - name(type).length()))
                        .append(type.getAnnotation(Command.class).description()[0])
                        .append('\n');
            }
        }
        return text.toString();
    }

    private static void listCommandsBeforeOptions(CommandLine line) {
        var commands =
                List.of(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        var sections = new ArrayList<>(line.getHelpSectionKeys());
        sections.removeAll(commands);
        sections.addAll(sections.indexOf(UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING), commands);
        line.setHelpSectionKeys(sections);
    }

    /** Accepts {@code --plugin} before and after the name of any command. Only the top-level help lists it. */
    private static void addPluginOption(CommandLine line) {
        line.getCommandSpec()
                .addOption(OptionSpec.builder(PluginJars.OPTION)
                        .paramLabel("JAR")
                        .type(List.class)
                        .auxiliaryTypes(Path.class)
                        .description("Load the plug-ins in this jar. Repeatable, and also accepted after the command.")
                        .hidden(line.getParent() != null)
                        .build());
        line.getSubcommands().values().stream().distinct().forEach(Commands::addPluginOption);
    }

    private static int executeWithPlugins(ParseResult parsed, Shell shell) {
        var jars = new ArrayList<Path>();
        for (var level = parsed; level != null; level = level.subcommand()) {
            if (!level.unmatched().isEmpty()
                    && !level.commandSpec().subcommands().isEmpty()) {
                // With --help, picocli would ignore a misspelled command.
                throw new UnmatchedArgumentException(level.commandSpec().commandLine(), level.unmatched());
            }
            jars.addAll(level.matchedOptionValue(PluginJars.OPTION, List.<Path>of()));
        }
        try {
            return PluginJars.run(jars, () -> new CommandLine.RunLast().execute(parsed));
        } catch (BadInputException bad) {
            return CommandFailures.reportBadInput(bad, parsed.commandSpec().name(), shell);
        }
    }

    /** Adds {@code --help} and {@code -V} to a command and its subcommands. */
    private static void addHelp(CommandLine line) {
        line.getCommandSpec().mixinStandardHelpOptions(true);
        line.getCommandSpec().versionProvider(new VersionCommand.Provider());
        if (!line.getSubcommands().isEmpty()) {
            line.getCommandSpec().usageMessage().optionListHeading("%nOptions:%n");
        }
        line.getSubcommands().values().forEach(Commands::addHelp);
    }

    /** A picocli factory that passes the {@link Shell} to each command's constructor. */
    private record Factory(Shell shell) implements IFactory {
        @Override
        public <K> K create(Class<K> type) throws Exception {
            for (Constructor<?> constructor : type.getDeclaredConstructors()) {
                if (List.of(constructor.getParameterTypes()).equals(List.of(Shell.class))) {
                    try {
                        constructor.setAccessible(true);
                        return type.cast(constructor.newInstance(shell));
                    } catch (InvocationTargetException thrown) {
                        throw new IllegalStateException(thrown.getCause());
                    }
                }
            }
            return CommandLine.defaultFactory().create(type);
        }
    }
}
