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
import io.ringsim.cli.terminal.FatalErrors;
import io.ringsim.cli.terminal.HelpText;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.file.PluginJars;
import io.ringsim.input.BadInputException;
import io.ringsim.run.WatchdogThread;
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
                    + " input; 3 undecided, as when a limit was reached; 4 the same seed produced a different trace;"
                    + " 5 port, disk or memory error; 70 internal error; 130 interrupted.",
            "",
            "Examples:",
            "  ringsim run bootstrap",
            "  ringsim init && ringsim run scenario.yaml",
            "  ringsim plan add --ring examples/cluster/status.txt --with examples/cluster/df.txt --count 3",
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

    private static final List<Class<?>> ALL_COMMANDS =
            GROUPS.stream().flatMap(group -> group.commands().stream()).toList();

    /** The names of the available commands, for shell completion. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ALL_COMMANDS.stream()
                    .filter(Commands::isAvailable)
                    .map(Commands::nameOf)
                    .iterator();
        }
    }

    private Commands() {}

    /** Runs a command line and returns its exit code. */
    public static int execute(Shell shell, String... args) {
        try {
            UndecodedInput.reject(List.of(args));
        } catch (BadInputException undecoded) {
            return CommandFailures.reportBadInput(undecoded, "ringsim", shell);
        }
        CommandLine commandLine = commandLine(shell, commandsFor(args), args);
        int exitCode = args.length == 0 ? commandLine.execute("--help") : commandLine.execute(args);
        commandLine.getOut().flush();
        commandLine.getErr().flush();
        shell.out().flush();
        boolean isOutputLost = shell.out().checkError();
        return isOutputLost && exitCode == ExitCode.OK ? ExitCode.ENVIRONMENT : exitCode;
    }

    /**
     * Returns the subcommand that the first argument names, or all subcommands if the argument names none. Building all
     * subcommands takes longer than many commands take to run.
     */
    private static List<Class<?>> commandsFor(String... args) {
        for (var type : ALL_COMMANDS) {
            boolean isNamed = args.length > 0 && nameOf(type).equals(args[0]);
            boolean needsOtherCommands = type == CompletionCommand.class || type == HelpCommand.class;
            if (isNamed && !needsOtherCommands && isAvailable(type)) {
                return List.of(type);
            }
        }
        return ALL_COMMANDS;
    }

    private static String nameOf(Class<?> type) {
        return type.getAnnotation(Command.class).name();
    }

    private static boolean isAvailable(Class<?> type) {
        return type != BenchCommand.class || BenchCommand.isAvailable();
    }

    /** Returns the command line with all available subcommands. */
    public static CommandLine commandLine(Shell shell) {
        return commandLine(shell, ALL_COMMANDS);
    }

    private static CommandLine commandLine(Shell shell, List<Class<?>> commands, String... args) {
        var factory = new Factory(shell);
        var commandLine = new CommandLine(new Commands(), factory);
        for (var type : commands) {
            if (isAvailable(type)) {
                commandLine.addSubcommand(new CommandLine(type, factory));
            }
        }
        if (commands.contains(PlanCommand.class)) {
            PlanCommand.addOperations(
                    requireNonNull(commandLine.getSubcommands().get("plan")), shell, args);
        }
        if (commands.contains(AdminCommand.class)) {
            AdminParameterOptions.addTo(
                    requireNonNull(commandLine.getSubcommands().get("admin")).getCommandSpec());
        }

        // These calls configure only the subcommands that exist, so they follow the registration of all subcommands.
        configureExecution(commandLine, shell);
        addPluginOption(commandLine);
        configureHelp(commandLine, shell.terminal());
        return commandLine;
    }

    private static void configureExecution(CommandLine commandLine, Shell shell) {
        commandLine.setOut(new PrintWriter(shell.out(), true, StandardCharsets.UTF_8));
        commandLine.setErr(new PrintWriter(shell.err(), true, StandardCharsets.UTF_8));
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setAbbreviatedOptionsAllowed(false);
        commandLine.setParameterExceptionHandler(
                (error, arguments) -> CommandFailures.reportInvalidArguments(error, shell));
        commandLine.setExecutionExceptionHandler(
                (failure, command, parsed) -> CommandFailures.report(failure, command, shell));
        commandLine.setExecutionStrategy(parsed -> executeWithPlugins(parsed, shell));
    }

    private static void configureHelp(CommandLine commandLine, Terminal terminal) {
        commandLine.setColorScheme(
                CommandLine.Help.defaultColorScheme(terminal.outIsTerminal() && terminal.color() ? Ansi.ON : Ansi.OFF));
        addHelp(commandLine);

        commandLine.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Commands::renderCommandGroups);
        listCommandsBeforeOptions(commandLine);
        HelpText.wrapAt(Math.min(MAX_HELP_WIDTH, Math.max(MIN_HELP_WIDTH, terminal.columns())), commandLine);
    }

    private static String renderCommandGroups(CommandLine.Help help) {
        int width = ALL_COMMANDS.stream()
                        .mapToInt(type -> nameOf(type).length())
                        .max()
                        .orElseThrow()
                + 2;
        var text = new StringBuilder();
        for (var group : GROUPS) {
            text.append('\n').append(group.heading()).append(":\n");
            for (var type : group.commands()) {
                if (!isAvailable(type)) {
                    continue;
                }
                text.append("  ")
                        .append(help.colorScheme().commandText(nameOf(type)))
                        .append(" ".repeat(width - nameOf(type).length()))
                        .append(type.getAnnotation(Command.class).description()[0])
                        .append('\n');
            }
        }
        return text.toString();
    }

    private static void listCommandsBeforeOptions(CommandLine commandLine) {
        var commands =
                List.of(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        var sections = new ArrayList<>(commandLine.getHelpSectionKeys());
        sections.removeAll(commands);
        sections.addAll(sections.indexOf(UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING), commands);
        commandLine.setHelpSectionKeys(sections);
    }

    /** Accepts {@code --plugin} before and after the name of any command. Only the top-level help lists it. */
    private static void addPluginOption(CommandLine commandLine) {
        commandLine
                .getCommandSpec()
                .addOption(OptionSpec.builder(PluginJars.OPTION)
                        .paramLabel("JAR")
                        .type(List.class)
                        .auxiliaryTypes(Path.class)
                        .description("Load the plug-ins in this jar. Repeatable, and also accepted after the command.")
                        .hidden(commandLine.getParent() != null)
                        .build());
        commandLine.getSubcommands().values().stream().distinct().forEach(Commands::addPluginOption);
    }

    /**
     * Executes the parsed command with the jars of all {@code --plugin} options loaded, and returns the exit code.
     * Rejects an unknown subcommand first.
     */
    private static int executeWithPlugins(ParseResult parsed, Shell shell) {
        var jars = new ArrayList<Path>();
        for (var level = parsed; level != null; level = level.subcommand()) {
            boolean hasSubcommands = !level.commandSpec().subcommands().isEmpty();
            if (hasSubcommands && !level.unmatched().isEmpty()) {
                // With --help, picocli would ignore a misspelled command.
                throw new UnmatchedArgumentException(level.commandSpec().commandLine(), level.unmatched());
            }
            jars.addAll(level.matchedOptionValue(PluginJars.OPTION, List.<Path>of()));
        }
        // A run has its own watchdog, and a host must keep serving. This one covers the rest, such as reading a
        // scenario.
        var command = parsed.asCommandLineList().getLast().getCommandSpec().userObject();
        boolean isWatched = !jars.isEmpty() && !(command instanceof NodeCommand || command instanceof UpCommand);
        try (var _ = isWatched ? WatchdogThread.watch(hang -> FatalErrors.haltAfter(hang, shell)) : null) {
            UndecodedInput.reject(parsed.expandedArgs()); // picocli decodes an @file as leniently as the JVM
            return PluginJars.run(jars, () -> new CommandLine.RunLast().execute(parsed));
        } catch (BadInputException badInput) {
            return CommandFailures.reportBadInput(badInput, parsed.commandSpec().name(), shell);
        }
    }

    /** Adds {@code --help} and {@code -V} to a command and its subcommands. */
    private static void addHelp(CommandLine commandLine) {
        commandLine.getCommandSpec().mixinStandardHelpOptions(true);
        commandLine.getCommandSpec().versionProvider(new VersionCommand.Provider());
        if (!commandLine.getSubcommands().isEmpty()) {
            commandLine.getCommandSpec().usageMessage().optionListHeading("%nOptions:%n");
        }
        commandLine.getSubcommands().values().forEach(Commands::addHelp);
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
