package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.operation.RequestForms;
import io.ringsim.plan.Change;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code plan} command, which predicts the effects of a topology change. Each operation is a subcommand. */
@Command(
        name = "plan",
        description =
                "Simulates a topology change, says whether it will work, what it streams and how long it takes, and writes a runbook.",
        synopsisSubcommandLabel = "[OPERATION]",
        abbreviateSynopsis = true,
        footer = {
            "",
            "OPERATION is one of the commands above; ringsim plan OPERATION --help shows its options. Give either an operation or a scenario.",
            "",
            "The exit code is 1 if the change will fail or is refused, and 3 if that depends on an unknown input."
                    + " The likely duration is that of the simulation, whose report is in"
                    + " OUT/plan/SEED. The low and the high one are estimates for a lower and a higher CPU cost of"
                    + " rewriting rows; the plan's notes give that range.",
            "",
            "Examples:",
            "  ringsim plan add --ring examples/cluster/status.txt --with examples/cluster/df.txt --count 3",
            "  ringsim plan decommission --ring examples/cluster/status.txt --free 2TiB --node 10.0.1.12 --format json",
            "  ringsim plan examples/internals/join.yaml"
        })
public final class PlanCommand implements Callable<Integer> {
    /** The operations that have no subcommand. Scenarios and {@code admin} run them. */
    private static final List<String> WITHOUT_SUBCOMMAND = List.of(
            "flush",
            "compact",
            "drain",
            "assassinate",
            "unsafe-recover",
            "snapshot",
            "clear-snapshot",
            "load-snapshot",
            "stream-ranges");

    private final Shell shell;

    private String file = "";

    @Mixin
    private PlanOptions options = new PlanOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    PlanCommand(Shell shell) {
        this.shell = shell;
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "SCENARIO",
            description = "A scenario file whose timeline to plan; - reads standard input.")
    void setFile(String name) {
        if (WITHOUT_SUBCOMMAND.contains(name) && !Files.isRegularFile(Path.of(name))) {
            throw new ParameterException(
                    spec.commandLine(),
                    name + " is not an operation of plan; simulate it with the step 'do: " + name
                            + "' in a scenario, or run it on a host with ringsim admin " + name);
        }
        file = name;
    }

    @Override
    public Integer call() {
        boolean isMisspelledOperation = file.matches("[a-z][a-z-]*") && !Files.exists(Path.of(file));
        if (file.isEmpty() || isMisspelledOperation) {
            throw BadInputException.in(
                    "plan",
                    file.isEmpty()
                            ? "no operation or scenario file was given"
                            : "'" + file + "' is neither an operation nor a file",
                    Suggestion.remedy(file, List.copyOf(spec.subcommands().keySet())));
        }
        return new Planner(options, shell).plan(file, PlanCommand::planTimeline);
    }

    private static Change planTimeline(LoadedRing ring, Scenario base) {
        return new Change(
                "timeline",
                Change.Kind.TIMELINE,
                ring.scenario().isPresent() ? base : Change.presentStateOf(base),
                /* firstStepIndex= */ 0);
    }

    /**
     * Adds the subcommand that the arguments name, or all subcommands if the arguments name none. Building all
     * subcommands takes longer than simulating a small plan.
     */
    public static void addOperations(CommandLine plan, Shell shell, String... args) {
        var subcommands = new LinkedHashMap<String, Supplier<CommandSpec>>();
        List<PlanOptions.ChangeFactory> factories = List.of(
                new PlanSequenceCommands.Add(),
                new PlanSequenceCommands.Shrink(),
                new PlanSequenceCommands.AddDatacenter(),
                new PlanSequenceCommands.RemoveDatacenter(),
                new PlanBootstrapCommand(),
                new ReplaceCommand());
        for (var factory : factories) {
            String name = factory.getClass().getAnnotation(Command.class).name();
            subcommands.put(name, () -> CommandSpec.forAnnotatedObject(factory));
        }
        for (var form : RequestForms.ALL) {
            if (!WITHOUT_SUBCOMMAND.contains(form.name())) {
                subcommands.put(form.name(), () -> PlanFormCommand.spec(form));
            }
        }

        boolean hasPlanArguments = args.length > 1 && args[0].equals(plan.getCommandName());
        if (hasPlanArguments && subcommands.containsKey(args[1])) {
            subcommands.keySet().retainAll(List.of(args[1]));
        }
        subcommands.forEach(
                (name, operation) -> plan.addSubcommand(name, PlanOptions.ForRing.spec(shell, operation.get())));
    }

    /** The {@code plan replace} command. */
    @Command(
            name = "replace",
            description =
                    "Plans the replacement of a dead node by a new node that takes over its tokens (replace_address).",
            footer = {
                "",
                "The replaced node is assumed to be down unless the nodetool output shows it as up.",
                "",
                "Example:",
                "  ringsim plan replace --ring examples/rings/node-down.txt --with examples/cluster/df.txt --node 10.0.1.13 --dead 10.0.1.12"
            })
    static final class ReplaceCommand implements PlanOptions.ChangeFactory {

        @Option(names = "--node", required = true, paramLabel = "NODE", description = "The new node.")
        private String name = "";

        @Option(names = "--dead", required = true, paramLabel = "NODE", description = "The dead node to replace.")
        private String deadNodeName = "";

        @Option(
                names = "--dc",
                paramLabel = "NAME",
                description = "The new node's datacenter (default: that of the dead node).")
        private String dc = "";

        @Option(
                names = "--rack",
                paramLabel = "NAME",
                description = "The new node's rack (default: that of the dead node).")
        private String rack = "";

        @Override
        public Change of(LoadedRing ring, Scenario base) {
            NodeId dead =
                    PlanOptions.requireMember(ring, "--dead", Arguments.read("--dead", deadNodeName, NodeId::new));
            Location deadLocation = ring.view().location(dead);
            String datacenter = dc.isEmpty() ? deadLocation.datacenter() : datacenter(ring, "--dc", dc);
            NewNodeOptions.checkRackCase(
                    rack,
                    ring.view().ring().nodes().stream()
                            .map(ring.view()::location)
                            .filter(location -> location.datacenter().equals(datacenter))
                            .map(Location::rack)
                            .toList());
            var action = new OperatorAction.Replace(
                    Arguments.read("--node", name, NodeId::new),
                    dead,
                    new Location(datacenter, rack.isEmpty() ? deadLocation.rack() : rack));
            return singleOperation(ring, base, action, Optional.of(dead));
        }
    }

    /**
     * Returns the change that consists of one operation.
     *
     * @param dead the node that the operation replaces or removes. That node is assumed to be down, unless the input
     *     shows it as up or the scenario already has the operation.
     */
    static Change singleOperation(LoadedRing ring, Scenario base, OperatorAction action, Optional<NodeId> dead) {
        var assumedDownNode = dead.filter(node ->
                !ring.isUp(node) && base.findStep(action.name(), action.node()).isEmpty());
        return Change.operation(
                Change.withNodesDown(base, assumedDownNode.stream().toList()), action);
    }

    /** Returns the named datacenter or, for an empty name, the ring's only one. */
    static String datacenter(LoadedRing ring, String option, String name) {
        List<String> datacenters = ring.datacenters();
        if (name.isEmpty() && datacenters.size() > 1) {
            throw BadInputException.in(
                    option,
                    ring.file() + " has several datacenters",
                    "use " + option + " NAME: " + String.join(" or ", datacenters));
        }
        if (!name.isEmpty() && !datacenters.contains(name)) {
            throw BadInputException.in(
                    option,
                    "cannot find datacenter " + name + " in " + ring.file(),
                    Suggestion.remedy(name, datacenters));
        }
        return name.isEmpty() ? datacenters.get(0) : name;
    }

    /** Returns the value if it is between 1 and {@code max}, and throws {@link BadInputException} otherwise. */
    static int requireRange(String option, int value, int max) {
        if (value < 1 || value > max) {
            throw BadInputException.in(option, "'" + value + "' is out of range", "use a number from 1 to " + max);
        }
        return value;
    }
}
