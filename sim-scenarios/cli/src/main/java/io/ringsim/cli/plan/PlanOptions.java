package io.ringsim.cli.plan;

import static io.ringsim.host.setting.SettingTable.CONSISTENT_RANGE_MOVEMENT;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.ProgressOption;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.plan.Change;
import io.ringsim.plan.Forecast;
import io.ringsim.plan.LoadedRing;
import io.ringsim.plan.MeasuredLoad;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ConfigurationGenerator;
import io.ringsim.scenario.generate.ScenarioGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options shared by all {@code plan} subcommands, with the methods that validate them and apply them to a scenario.
 * {@link Planner} runs the command.
 */
final class PlanOptions {
    /** The largest ring whose node names an error message lists. */
    private static final int MAX_LISTED_NODES = 12;

    @Mixin
    private RingOptions ringOptions = new RingOptions();

    @Option(
            names = "--load",
            paramLabel = "SIZE",
            description =
                    "The mean data size per node, for example 420GiB (default: the load that nodetool reports). Repeat it for each keyspace.")
    private List<String> loads = new ArrayList<>();

    @Option(
            names = "--sstables",
            paramLabel = "N",
            description = "The number of SSTables per node (default: estimated for size-tiered compaction).")
    private int sstableCount;

    @Option(
            names = "--strict",
            negatable = true,
            fallbackValue = "true",
            description = {
                "Streams each range from the replica that loses it (consistent range movement). --no-strict uses the nearest replica",
                "(default: the scenario's setting, otherwise --strict for every profile except 0.6)."
            })
    private Optional<Boolean> strict = Optional.empty();

    @Option(names = "--down", split = ",", paramLabel = "NODE", description = "Nodes to treat as down.")
    private List<String> downNodeNames = new ArrayList<>();

    @Option(
            names = "--throughput",
            paramLabel = "RATE",
            description = "The value of stream_throughput_outbound, for example 24MiB/s.")
    private String throughput = "";

    @Option(
            names = "--inter-dc-throughput",
            paramLabel = "RATE",
            description = "The value of inter_dc_stream_throughput_outbound, for example 24MiB/s.")
    private String interDcThroughput = "";

    @Option(
            names = "--entire-sstable-throughput",
            paramLabel = "RATE",
            description = "The value of entire_sstable_stream_throughput_outbound (4.1 and later).")
    private String entireThroughput = "";

    @Option(
            names = "--entire-sstable-inter-dc-throughput",
            paramLabel = "RATE",
            description = "The value of entire_sstable_inter_dc_stream_throughput_outbound (4.1 and later).")
    private String entireInterDcThroughput = "";

    @Option(
            names = "--compaction",
            paramLabel = "NAME",
            description = "The compaction strategy of all tables: STCS, TWCS, LCS or UCS.")
    private String compaction = "";

    @Option(
            names = "--free",
            split = ",",
            paramLabel = "SIZE",
            description =
                    "The free disk space of every node. NODE=SIZE sets that of one node, and new=SIZE that of the new nodes (default: unknown).")
    private List<String> freeSpaceValues = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Also writes the plan as a scenario (.yaml) for ringsim run.")
    private String scenarioFile = "";

    @Option(names = "--overwrite", description = "Overwrites the output file if it exists.")
    private boolean overwrite;

    @Option(
            names = "--bandwidth",
            paramLabel = "RATE",
            description = "The network bandwidth of each node (default: 10Gbit/s).")
    private String bandwidth = "";

    @Option(
            names = "--disk-read",
            paramLabel = "RATE",
            description = "The disk read throughput of each node (default: 400MiB/s).")
    private String diskRead = "";

    @Option(
            names = "--disk-write",
            paramLabel = "RATE",
            description = "The disk write throughput of each node (default: 300MiB/s).")
    private String diskWrite = "";

    @Option(
            names = "--ring-delay",
            paramLabel = "TIME",
            description = "The ring delay, as set by cassandra.ring_delay_ms (default: 30s).")
    private String ringDelay = "";

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Overrides a value of the scenario's model, for example model.compaction_throughput=16MiB/s.")
    private List<String> overrides = new ArrayList<>();

    @Option(
            names = "--reads",
            paramLabel = "RATE",
            description = "The client reads of the whole cluster, for example 20k/s (default: none).")
    private String reads = "";

    @Option(
            names = "--writes",
            paramLabel = "RATE",
            description = "The client writes of the whole cluster, each of which adds a row (default: none).")
    private String writes = "";

    @Option(
            names = "--row",
            paramLabel = "SIZE",
            description = "The bytes of each of the --reads and --writes (default: 1KiB).")
    private String row = "";

    @Option(
            names = "--cpu-utilization",
            paramLabel = "PERCENT",
            description = "The CPU utilization of the busiest node under today's traffic, for example 40%%.")
    private Optional<String> cpuUtilization = Optional.empty();

    @Option(
            names = "--disk-utilization",
            paramLabel = "PERCENT",
            description = "The share of the time in which the busiest disk is busy under today's traffic.")
    private Optional<String> diskUtilization = Optional.empty();

    @Option(
            names = "--variations",
            description =
                    "Also simulates a low and a high cost of streaming and, if they are uncertain, other tokens. Takes several times as long.")
    private boolean simulatesVariations;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The parent directory of the run folder with the HTML report (default: out).")
    private Optional<String> reportParent = Optional.empty();

    @Option(names = "--no-report", description = "Writes no run folder.")
    private boolean omitsReport;

    @Mixin
    private ProgressOption progress = new ProgressOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    /** Creates the change to plan from the loaded ring, and from its scenario with all options applied. */
    @FunctionalInterface
    interface ChangeFactory {
        Change of(LoadedRing ring, Scenario base);

        /**
         * Returns the changes to try for {@code --count max}: the change of one node, of two nodes, and so on. Returns
         * an empty list if the user did not ask for a search.
         */
        default List<Change> candidates(LoadedRing ring, Scenario base) {
            return List.of();
        }
    }

    /** A subcommand of {@code plan}: these options, {@code --ring}, and the options of one operation. */
    @Command
    static final class ForRing implements Callable<Integer> {
        private final Shell shell;
        private final ChangeFactory factory;

        @Option(
                names = "--ring",
                required = true,
                paramLabel = "FILE",
                description =
                        "Output of nodetool status, ring or describering, or a scenario file; - reads standard input.")
        private String file = "";

        @Mixin
        private PlanOptions options = new PlanOptions();

        @Spec
        private CommandSpec command = CommandSpec.create();

        private ForRing(Shell shell, ChangeFactory factory) {
            this.shell = shell;
            this.factory = factory;
        }

        /** Returns the subcommand for an operation, whose user object must be a {@link ChangeFactory}. */
        static CommandSpec spec(Shell shell, CommandSpec operation) {
            return CommandSpec.forAnnotatedObject(new ForRing(shell, (ChangeFactory) operation.userObject()))
                    .addMixin("operation", operation);
        }

        @Override
        public Integer call() {
            var parentArguments =
                    command.parent().commandLine().getParseResult().matchedArgs();
            if (parentArguments.stream().anyMatch(argument -> !argument.hidden())) {
                throw BadInputException.in("plan", "there are arguments before " + command.name(), "put them after it");
            }
            return new Planner(options, shell).planOperation(file, factory);
        }
    }

    LoadedRing readRing(String file, Shell shell) {
        return ringOptions.read(file, shell);
    }

    /** Returns the files to write, and throws {@link BadInputException} if their options are invalid. */
    PlanFiles files() {
        return new PlanFiles(scenarioFile, overwrite, reportParent, omitsReport);
    }

    Forecast.Scope scope() {
        return simulatesVariations ? Forecast.Scope.VARIATIONS : Forecast.Scope.CLEANUPS;
    }

    ProgressOption progress() {
        return progress;
    }

    Format format() {
        return output.format();
    }

    /** Returns the values of {@code --load}, one for each keyspace. */
    List<String> loads() {
        return loads;
    }

    /** Returns the measured utilization, and throws {@link BadInputException} if the scenario has no traffic to scale. */
    MeasuredLoad measuredLoad(Scenario scenario) {
        if ((cpuUtilization.isPresent() || diskUtilization.isPresent()) && !scenario.hasBackgroundTraffic()) {
            throw BadInputException.in(
                    cpuUtilization.isPresent() ? "--cpu-utilization" : "--disk-utilization",
                    "there is no traffic",
                    "add today's --reads and --writes");
        }
        return new MeasuredLoad(
                cpuUtilization.map(text -> Arguments.read("--cpu-utilization", text, Units::fraction)),
                diskUtilization.map(text -> Arguments.read("--disk-utilization", text, Units::fraction)));
    }

    /** Returns the facts that neither the ring's files nor the options supply. */
    List<String> unknowns(LoadedRing loaded, Scenario planned) {
        return loaded.unknowns().stream()
                .filter(unknown -> switch (unknown) {
                    case FREE_SPACE ->
                        loaded.view().ring().nodes().stream()
                                .anyMatch(node -> planned.model().disk().capacityOf(node) == Model.Disk.UNKNOWN);
                    case COMPACTION -> compaction.isEmpty();
                    case THROUGHPUT -> !throughputLimits().setsStreamThroughput(modelOverrides());
                    case REPLICATION, LOADS, TABLE_SIZES, SSTABLE_SIZES, SNAPSHOTS, ROWS, SNITCH -> true;
                })
                .map(Object::toString)
                .toList();
    }

    /** Returns the scenario of the ring before the change, with the options applied. */
    Scenario baseScenario(LoadedRing loaded) {
        Scenario written = loaded.toScenario("plan");
        long seed = ringOptions.seedOr(written.seed());
        Scenario configured = modelOverrides().withOverrides(ConfigurationGenerator.generate(written, seed));
        Scenario generated = ScenarioGenerator.generate(configured, seed).withSeed(seed);

        Scenario scenario = generated.withModel(withModelOptions(generated.model()));
        var keyspaces = new DataLayout(loads, sstableCount, compaction).keyspaces(loaded, generated);
        scenario = scenario.withKeyspaces(new ClientTraffic(reads, writes, row).applyTo(keyspaces));
        scenario = modelOverrides().withoutDefaultRequestCosts(scenario);

        List<NodeId> downNodes = downNodeNames.stream()
                .map(name -> requireMember(loaded, "--down", Arguments.read("--down", name, NodeId::new)))
                .toList();
        return Change.withNodesDown(loaded.withPresentTokens(scenario), downNodes);
    }

    /** Applies the options that are short forms of {@code --set}. */
    private Model withModelOptions(Model model) {
        ModelOverrides modelOverrides = modelOverrides();
        Tuning tuning = throughputLimits().applyTo(model.tuning(), modelOverrides);
        tuning = modelOverrides.withRingDelay(tuning);
        tuning = modelOverrides.withSetting(
                tuning,
                CONSISTENT_RANGE_MOVEMENT,
                "--strict",
                strict.map(String::valueOf).orElse(""));
        return modelOverrides.withHardware(model.withTuning(tuning));
    }

    private ModelOverrides modelOverrides() {
        return new ModelOverrides(overrides, bandwidth, diskRead, diskWrite, ringDelay);
    }

    private ThroughputLimits throughputLimits() {
        return new ThroughputLimits(throughput, interDcThroughput, entireThroughput, entireInterDcThroughput);
    }

    FreeSpace freeSpace() {
        return new FreeSpace(freeSpaceValues, !loads.isEmpty(), modelOverrides().setsKey("disk.capacity"));
    }

    /** Parses a size. A number without a unit counts bytes. */
    static long parseSize(String text) {
        boolean isNumber = !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return Units.size(isNumber ? text + "B" : text);
    }

    /** Throws {@link BadInputException} unless the node is a member or is joining. */
    private static void requireKnown(LoadedRing loaded, String option, NodeId node) {
        if (loaded.locations().containsKey(node)) {
            return;
        }
        List<String> names =
                loaded.locations().keySet().stream().map(NodeId::value).toList();
        boolean hasShortRemedy = names.size() <= MAX_LISTED_NODES
                || Suggestion.findClosest(node.value(), names).isPresent();
        throw BadInputException.in(
                option,
                "cannot find node " + node + " in " + loaded.file(),
                hasShortRemedy ? Suggestion.remedy(node.value(), names) : "the ring has " + names.size() + " nodes");
    }

    /** Returns the node if it is a member, and throws {@link BadInputException} if it is unknown or still joining. */
    static NodeId requireMember(LoadedRing loaded, String option, NodeId node) {
        requireKnown(loaded, option, node);
        if (!loaded.view().ring().isMember(node)) {
            throw BadInputException.in(option, node + " is still joining", "wait until its bootstrap has completed");
        }
        return node;
    }
}
