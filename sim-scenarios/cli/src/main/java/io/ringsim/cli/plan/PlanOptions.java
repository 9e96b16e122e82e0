package io.ringsim.cli.plan;

import static io.ringsim.host.setting.SettingTable.CONSISTENT_RANGE_MOVEMENT;
import static io.ringsim.host.setting.SettingTable.ENTIRE_INTER_DC_THROUGHPUT;
import static io.ringsim.host.setting.SettingTable.ENTIRE_THROUGHPUT;
import static io.ringsim.host.setting.SettingTable.INTER_DC_THROUGHPUT;
import static io.ringsim.host.setting.SettingTable.RING_DELAY;
import static io.ringsim.host.setting.SettingTable.STREAM_THROUGHPUT;

import io.ringsim.balance.Topology;
import io.ringsim.cli.run.PlanRunner;
import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Outputs;
import io.ringsim.cli.terminal.ProgressOption;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.experiment.Boundary;
import io.ringsim.file.RequestRates;
import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.plan.Change;
import io.ringsim.plan.Forecast;
import io.ringsim.plan.ImportedTables;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.generate.ConfigurationGenerator;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.setup.TableTraffic;
import io.ringsim.storage.sized.Compaction;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import io.ringsim.yaml.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options shared by all {@code plan} subcommands. */
final class PlanOptions {
    /** The name in {@code --free} for the nodes that the plan adds. */
    private static final String NEW_NODES = "new";

    @Mixin
    private RingOptions ring = new RingOptions();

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
    private int sstables;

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
    private List<String> down = new ArrayList<>();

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
    private List<String> free = new ArrayList<>();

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
            names = "--variations",
            description =
                    "Also simulates a low and a high cost of streaming and, if they are uncertain, other tokens. Takes several times as long.")
    private boolean simulatesVariations;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The parent directory of the run folder with the HTML report (default: out).")
    private Optional<String> out = Optional.empty();

    @Option(names = "--no-report", description = "Writes no run folder.")
    private boolean omitsReport;

    @Mixin
    private ProgressOption progress = new ProgressOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    /** Whether no count of {@code --count max} has passed. */
    private boolean hasSearchFailed;

    /** Creates the change to plan from the loaded ring, and from its scenario with all options applied. */
    @FunctionalInterface
    interface ChangeFactory {
        Change of(LoadedRing ring, Scenario base);

        /** Returns the changes of 1, 2 and more nodes if the user asks for the largest that works; otherwise none. */
        default List<Change> counts(LoadedRing ring, Scenario base) {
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
            if (command.parent().commandLine().getParseResult().matchedArgs().stream()
                    .anyMatch(argument -> !argument.hidden())) {
                throw BadInputException.in("plan", "there are arguments before " + command.name(), "put them after it");
            }
            return options.run(shell, file, (ring, base) -> {
                RingOptions.requireKeyspaces(ring);
                var counts = factory.counts(ring, base);
                return counts.isEmpty() ? factory.of(ring, base) : options.largestThatWorks(counts, ring, shell);
            });
        }
    }

    int run(Shell shell, String file, ChangeFactory factory) {
        checkOutputs();
        LoadedRing loaded = ring.read(file, shell);
        Change change = factory.of(loaded, base(loaded));
        var runner = new PlanRunner(
                shell,
                progress.style(shell.terminal()),
                omitsReport ? Optional.empty() : Optional.of(Path.of(out.orElse("out"))));
        var scope = simulatesVariations ? Forecast.Scope.VARIATIONS : Forecast.Scope.CLEANUPS;
        Forecast forecast;
        try (runner) {
            forecast = Forecast.of(change.with(withFreeSpace(change.scenario(), loaded)), loaded, scope, runner);
        }
        if (!scenarioFile.isEmpty()) {
            write(shell, forecast.change().scenario());
        }
        var unknowns = new ArrayList<>(unknowns(loaded));
        forecast.unknowns().forEach(outcome -> unknowns.add(outcome + " (--variations)"));
        new PlanPrinter(forecast, loaded, assumptions(loaded, change), unknowns, runner.report(), shell.terminal())
                .print(shell, output.format());
        return forecast.verdict().works() && !hasSearchFailed ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Simulates every change, and prints the boundary. Returns the first change if none works. */
    private Change largestThatWorks(List<Change> changes, LoadedRing loaded, Shell shell) {
        var largest = changes.get(0);
        var trials = new ArrayList<Boundary.Trial>();
        List<Step> simulated = List.of();
        Optional<String> failure = Optional.empty();
        try (var runner = new PlanRunner(shell, progress.style(shell.terminal()), Optional.empty())) {
            for (var change : changes) {
                // A change that begins with the steps of one that has failed fails too.
                if (failure.isEmpty()
                        || Collections.indexOfSubList(change.scenario().timeline(), simulated) != 0) {
                    simulated = change.scenario().timeline();
                    var forecast = Forecast.of(
                            change.with(withFreeSpace(change.scenario(), loaded)),
                            loaded,
                            Forecast.Scope.CLEANUPS,
                            runner);
                    failure = forecast.failures().stream()
                            .findFirst()
                            .map(Object::toString)
                            .or(() -> forecast.warnings().stream()
                                    .filter(warning -> warning.kind() == WarningKind.FAILED_REQUESTS)
                                    .findFirst()
                                    .map(Warning::message));
                }
                trials.add(new Boundary.Trial(Integer.toString(trials.size() + 1), failure));
                largest = failure.isEmpty() ? change : largest;
            }
        }
        (output.format() == Format.TEXT ? shell.out() : shell.err()).print(Boundary.of("count", trials) + "\n\n");
        hasSearchFailed = trials.stream().allMatch(trial -> trial.failure().isPresent());
        return largest;
    }

    /** Rejects the output options before the simulations take their time. */
    private void checkOutputs() {
        Outputs.requireYaml("--output", scenarioFile);
        if (omitsReport && out.isPresent()) {
            throw BadInputException.in("--out", "--no-report writes no run folder", "omit one of them");
        }
        if (scenarioFile.equals("-")) {
            throw BadInputException.in("--output", "standard output carries the plan", "name a file");
        }
        if (!scenarioFile.isEmpty() && Files.exists(Path.of(scenarioFile)) && !overwrite) {
            throw BadInputException.in(
                    scenarioFile, "the file already exists", "choose another file, or add --overwrite");
        }
    }

    private void write(Shell shell, Scenario scenario) {
        var document = ScenarioWriter.toTree(scenario);
        // Reject here what run would reject later.
        ScenarioReader.read(document, "the scenario for " + scenarioFile, List.of(), new Problems());
        Outputs.write(Path.of(scenarioFile), YamlText.print(document), overwrite);
        shell.printErr("Wrote " + scenarioFile + ". To simulate it: ringsim run " + ShellWord.quoted(scenarioFile));
    }

    /** Cassandra compares the rack names of two remote nodes ({@code AbstractNetworkTopologySnitch#compareEndpoints}). */
    private static boolean reusesRackNames(LoadedRing loaded, Change change) {
        var racks = loaded.locations().values().stream().distinct().toList();
        for (var step : change.scenario().timeline()) {
            if (step.action() instanceof OperatorAction.Bootstrap join
                    && !loaded.datacenters().contains(join.location().datacenter())
                    && isOneOfSeveral(join.location().rack(), racks)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a datacenter has a rack of this name, and another rack. */
    private static boolean isOneOfSeveral(String rack, List<Location> racks) {
        return racks.stream()
                .anyMatch(
                        other -> !other.rack().equals(rack) && racks.contains(new Location(other.datacenter(), rack)));
    }

    private List<String> assumptions(LoadedRing loaded, Change change) {
        var assumptions = new ArrayList<>(loaded.assumptions());
        if (loaded.imported().isPresent() && loads.isEmpty() && loaded.loads().isEmpty()) {
            assumptions.add("no load is known, so all sizes are 0: use --status or --load");
        }
        assumptions.addAll(tableAssumptions(change.scenario()));
        if (loaded.scenario()
                .filter(original -> !original.timeline().stream()
                        .map(Step::label)
                        .allMatch(label -> change.scenario().timeline().stream()
                                .anyMatch(step -> step.label().equals(label))))
                .isPresent()) {
            assumptions.add(
                    "the scenario's state at time 0; to include its timeline, add the steps to it and run ringsim plan FILE");
        }
        if (loaded.imported().isPresent() && !change.scenario().hasBackgroundTraffic()) {
            assumptions.add("no client traffic (--reads, --writes)");
        }
        if (change.scenario().keyspaces().stream()
                .flatMap(keyspace -> keyspace.tables().stream())
                .anyMatch(KeyspaceSpec.Table::needsCleanup)) {
            assumptions.add(
                    "the ring's history is unknown, so cleanup rewrites every SSTable; it skips those with nothing to drop");
        }
        if (reusesRackNames(loaded, change)) {
            assumptions.add(
                    "the new datacenter reuses rack names, so a rebuild prefers the sources of the same rack (--rack)");
        }
        if (loaded.profile() == Profile.RINGSIM) {
            assumptions.add("profile ringsim; the runbook shows the commands of Cassandra 4.1");
        }
        return assumptions;
    }

    private static List<String> tableAssumptions(Scenario scenario) {
        var assumptions = new LinkedHashSet<String>();
        for (var table : scenario.keyspaces().stream()
                .flatMap(keyspace -> keyspace.tables().stream())
                .toList()) {
            boolean isListed = scenario.ring().nodes().stream()
                    .noneMatch(node -> table.filesOf(node.node()).sstables().isEmpty());
            if (table.dataPerNode() > 0 && !isListed) {
                assumptions.add(
                        "the SSTables are " + table.shape().compaction().layout() + ", estimated from the load");
            }
            boolean hasWrites = table.traffic().writes().peak() > 0;
            if (hasWrites && table.shape().ttl().isZero()) {
                assumptions.add("writes to a table without a default TTL never expire");
            }
            if (hasWrites && table.shape().compressionRatio() == 0) {
                assumptions.add("writes to a table without a compression ratio are not compressed");
            }
        }
        return List.copyOf(assumptions);
    }

    private List<String> unknowns(LoadedRing loaded) {
        return loaded.unknowns().stream()
                .filter(unknown -> switch (unknown) {
                    case FREE_SPACE -> free.stream().allMatch(value -> value.contains("="));
                    case COMPACTION -> compaction.isEmpty();
                    case THROUGHPUT -> !setsThroughput();
                    case REPLICATION, LOADS, TABLE_SIZES, SSTABLE_SIZES, SNAPSHOTS, ROWS -> true;
                })
                .map(Object::toString)
                .toList();
    }

    private Scenario base(LoadedRing loaded) {
        Scenario written = loaded.toScenario("plan");
        long seed = ring.seedOr(written.seed());
        Scenario scenario = ScenarioGenerator.of(withOverrides(ConfigurationGenerator.of(written, seed)), seed)
                .withSeed(seed);
        return Change.withDown(
                scenario.withModel(model(scenario.model())).withKeyspaces(withTraffic(keyspaces(loaded, scenario))),
                down.stream()
                        .map(name -> requireMember(loaded, "--down", Arguments.read("--down", name, NodeId::new)))
                        .toList());
    }

    private boolean setsThroughput() {
        return !throughput.isEmpty() || overrides(STREAM_THROUGHPUT.name());
    }

    private boolean overrides(String key) {
        return overrides.stream().anyMatch(set -> set.startsWith("model." + key + "="));
    }

    /** Rejects an option that is a short form of a {@code --set} that was also given. */
    private void requireNoOverride(String option, String key) {
        if (overrides(key)) {
            throw BadInputException.in(option, "--set model." + key + " sets the same value", "omit one of them");
        }
    }

    /** Applies {@code --set} with the reader of scenarios, so that a plan accepts and rejects the same values as a run. */
    private Scenario withOverrides(Scenario scenario) {
        if (overrides.isEmpty()) {
            return scenario;
        }
        for (String override : overrides) {
            if (!override.startsWith("model.")) {
                throw BadInputException.in(
                        "--set " + override,
                        "a plan can override only the keys of model",
                        "use for example --set model.ring_delay=10s");
            }
        }
        var document = ScenarioWriter.toTree(scenario);
        return scenario.withModel(ScenarioReader.read(document, "the scenario of the plan", overrides, new Problems())
                .model());
    }

    /** Applies the options that are short forms of {@code --set}. */
    private Model model(Model model) {
        var tuning = with(model.tuning(), STREAM_THROUGHPUT, "--throughput", throughput);
        tuning = with(tuning, INTER_DC_THROUGHPUT, "--inter-dc-throughput", interDcThroughput);
        tuning = withEntire(tuning, ENTIRE_THROUGHPUT, "--entire-sstable-throughput", entireThroughput);
        tuning = withEntire(
                tuning, ENTIRE_INTER_DC_THROUGHPUT, "--entire-sstable-inter-dc-throughput", entireInterDcThroughput);
        tuning = with(tuning, RING_DELAY, "--ring-delay", ringDelay);
        tuning = with(
                tuning,
                CONSISTENT_RANGE_MOVEMENT,
                "--strict",
                strict.map(String::valueOf).orElse(""));
        var network = model.network();
        var disk = model.disk();
        return model.withTuning(tuning)
                .withNetwork(new Model.Network(
                        network.latency(),
                        network.interDcLatency(),
                        rate("--bandwidth", "network.bandwidth", bandwidth, network.bandwidth()),
                        network.loss()))
                .withDisk(new Model.Disk(
                        rate("--disk-read", "disk.read", diskRead, disk.read()),
                        rate("--disk-write", "disk.write", diskWrite, disk.write()),
                        disk.capacity(),
                        disk.capacities()));
    }

    private <T> Tuning with(Tuning tuning, Setting<T> setting, String option, String text) {
        if (text.isEmpty()) {
            return tuning;
        }
        requireNoOverride(option, setting.name());
        return setting.with(tuning, Arguments.read(option, text, setting::parse));
    }

    private Tuning withEntire(Tuning tuning, Setting<Optional<Long>> limit, String option, String text) {
        if (text.isEmpty()) {
            return tuning;
        }
        if (limit.get(tuning).isEmpty()) {
            throw BadInputException.in(
                    option,
                    "entire SSTables have no limit of their own in this profile",
                    "use --throughput, or --profile 4.1 or 5.0");
        }
        requireNoOverride(option, limit.name());
        return limit.with(tuning, Optional.of(Arguments.read(option, text, Units::rate)));
    }

    private Rate rate(String option, String key, String text, Rate fallback) {
        if (text.isEmpty()) {
            return fallback;
        }
        requireNoOverride(option, key);
        return new Rate(Arguments.read(option, text, Units::rate));
    }

    /** Returns the selected keyspaces and the system keyspaces, with the sizes and compaction that the options give. */
    private List<KeyspaceSpec> keyspaces(LoadedRing loaded, Scenario scenario) {
        if (sstables != 0) {
            PlanCommand.requireRange("--sstables", sstables, 100_000);
        }
        if (loaded.scenario().isPresent() && (!loads.isEmpty() || sstables > 0)) {
            throw BadInputException.in(
                    loads.isEmpty() ? "--sstables" : "--load",
                    "the scenario already defines its data",
                    "omit the option");
        }
        if (!loads.isEmpty() && loads.size() != loaded.keyspaces().size()) {
            throw BadInputException.in(
                    "--load",
                    loads.size() + " loads for " + loaded.keyspaces().size() + " keyspaces",
                    "use one --load per keyspace");
        }
        var specs = new LinkedHashMap<String, KeyspaceSpec>();
        for (Keyspace keyspace : loaded.keyspaces()) {
            var replication = new KeyspaceSpec.Replication(
                    keyspace.replication().name(), keyspace.replication().options());
            var declared = scenario.keyspaces().stream()
                    .filter(spec -> spec.name().equals(keyspace.name()))
                    .findFirst()
                    .orElse(new KeyspaceSpec(keyspace.name(), replication, List.of()));
            var load = loads.stream()
                    .skip(specs.size())
                    .findFirst()
                    .map(text -> Arguments.read("--load", text, PlanOptions::size));
            specs.put(
                    declared.name(),
                    new KeyspaceSpec(
                            declared.name(),
                            loaded.scenario().isPresent() ? replication : declared.replication(),
                            load.map(bytes -> withLoad(declared.tables(), bytes)).orElse(declared.tables()).stream()
                                    .map(this::withLayout)
                                    .toList(),
                            declared.rowTables()));
        }
        scenario.keyspaces().stream()
                .filter(spec -> Topology.isSystem(spec.name()))
                .forEach(spec -> specs.putIfAbsent(spec.name(), spec));
        return List.copyOf(specs.values());
    }

    /** Divides a mean load among the tables in proportion to their sizes. The one byte gives equal shares to empty tables. */
    private static List<KeyspaceSpec.Table> withLoad(List<KeyspaceSpec.Table> tables, long load) {
        double scale = load
                / tables.stream()
                        .mapToDouble(table -> table.dataPerNode() + 1.0)
                        .sum();
        var scaled = new ArrayList<KeyspaceSpec.Table>();
        for (var table : tables) {
            long bytes = Math.round(scale * (table.dataPerNode() + 1));
            var shape = table.shape();
            long largest = Math.min(bytes, (long) Math.ceil(scale * shape.maxSSTableBytes()));
            scaled.add(table.withDataPerNode(bytes)
                    .withExceptions(new TreeMap<>())
                    .mapFiles(files -> files.mapSizes(size -> (long) Math.ceil(scale * size)))
                    .withShape(shape.withMaxSSTableBytes(largest)));
        }
        return scaled;
    }

    /** Applies {@code --compaction} and {@code --sstables}, which replace what is known about the SSTables. */
    private KeyspaceSpec.Table withLayout(KeyspaceSpec.Table table) {
        var shape = table.shape();
        var strategy = compaction.isEmpty()
                ? shape.compaction()
                : Compaction.named(compaction)
                        .orElseThrow(() -> BadInputException.in(
                                "--compaction", "'" + compaction + "' is not known", "use STCS, TWCS, LCS or UCS"));
        if (strategy.isSharded() != shape.compaction().isSharded() || (sstables > 0 && !strategy.isSharded())) {
            var replaced = shape.withCompaction(strategy)
                    .withSstables(strategy.isSharded() ? 0 : sstables)
                    .withShardBytes(0)
                    .withMaxSSTableBytes(sstables > 0 ? 0 : shape.maxSSTableBytes());
            return table.withShape(replaced).mapFiles(files -> files.withSSTables(List.of()));
        }
        return table.name().equals(ImportedTables.SMALL_TABLES)
                ? table
                : table.withShape(shape.withCompaction(strategy));
    }

    /** Applies {@code --reads} and {@code --writes}, which the size-only tables share in proportion to their sizes. */
    private List<KeyspaceSpec> withTraffic(List<KeyspaceSpec> keyspaces) {
        if (reads.isEmpty() && writes.isEmpty()) {
            if (!row.isEmpty()) {
                throw BadInputException.in("--row", "there is no traffic", "add --reads or --writes");
            }
            return keyspaces;
        }
        var tables = keyspaces.stream()
                .flatMap(keyspace -> keyspace.tables().stream())
                .toList();
        String option = reads.isEmpty() ? "--writes" : "--reads";
        if (tables.isEmpty()
                || !tables.stream().allMatch(table -> table.traffic().isIdle())) {
            throw BadInputException.in(
                    option,
                    "the scenario has its own traffic, or no size-only table",
                    "omit the option, and use reads: and writes: in the scenario");
        }
        var readRate = Arguments.read("--reads", reads.isEmpty() ? "0/s" : reads, RequestRates::parse);
        var writeRate = Arguments.read("--writes", writes.isEmpty() ? "0/s" : writes, RequestRates::parse);
        int bytes = row.isEmpty() ? TableTraffic.NONE.rowBytes() : Arguments.read("--row", row, RequestRates::rowBytes);
        // The one byte gives equal shares to tables that are all empty.
        double total =
                tables.stream().mapToDouble(table -> table.dataPerNode() + 1.0).sum();
        UnaryOperator<KeyspaceSpec.Table> loaded = table -> {
            DoubleUnaryOperator share = rate -> rate * (table.dataPerNode() + 1.0) / total;
            return table.withTraffic(
                    new TableTraffic(readRate.map(share), writeRate.map(share), bytes, TableTraffic.NONE.level()));
        };
        return keyspaces.stream().map(keyspace -> keyspace.mapTables(loaded)).toList();
    }

    /** Applies {@code --free}, and the free space of df to {@code --load} as far as the disk has it. A disk's capacity is its node's data plus the free space. */
    private Scenario withFreeSpace(Scenario scenario, LoadedRing loaded) {
        boolean keepsFreeSpace = !loads.isEmpty() && !loaded.disks().isEmpty() && !overrides("disk.capacity");
        if (free.isEmpty() && !keepsFreeSpace) {
            return scenario;
        }
        var names = scenario.nodes().stream().map(NodeId::value).toList();
        var freeBytes = new TreeMap<String, Long>();
        for (String text : free) {
            String name = text.substring(0, Math.max(0, text.indexOf('=')));
            if (!name.isEmpty() && !name.equals(NEW_NODES) && !names.contains(name)) {
                throw BadInputException.in("--free", "cannot find node " + name, Suggestion.remedy(name, names));
            }
            if (freeBytes.put(name, Arguments.read("--free", text.substring(text.indexOf('=') + 1), PlanOptions::size))
                    != null) {
                throw BadInputException.in(
                        "--free", "'" + text + "' repeats an earlier value", "give one size per node");
            }
        }
        var disk = scenario.model().disk();
        var capacities = new TreeMap<>(disk.capacities());
        var design = ScenarioRing.of(scenario, scenario.seed()).design();
        var members = design.ring();
        for (NodeId node : scenario.nodes()) {
            Stream.of(node.value(), members.isMember(node) ? "" : NEW_NODES, "")
                    .filter(freeBytes::containsKey)
                    .findFirst()
                    .map(freeBytes::get)
                    .or(() -> Optional.ofNullable(loaded.disks().get(node))
                            .filter(any -> keepsFreeSpace && members.isMember(node))
                            .map(df -> Math.min(df.free(), df.capacity() - design.initialBytes(node))))
                    .ifPresent(bytes -> capacities.put(node, Math.max(1, design.initialBytes(node) + bytes)));
        }
        return scenario.withModel(
                scenario.model().withDisk(new Model.Disk(disk.read(), disk.write(), disk.capacity(), capacities)));
    }

    private static long size(String text) {
        boolean digits = !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return Units.size(digits ? text + "B" : text);
    }

    /** Returns the node if it is a member or is joining, and throws {@link BadInputException} otherwise. */
    private static NodeId requireKnown(LoadedRing loaded, String option, NodeId node) {
        if (loaded.locations().containsKey(node)) {
            return node;
        }
        List<String> names =
                loaded.locations().keySet().stream().map(NodeId::value).toList();
        throw BadInputException.in(
                option,
                "cannot find node " + node + " in " + loaded.file(),
                names.size() <= 12 || Suggestion.closest(node.value(), names).isPresent()
                        ? Suggestion.remedy(node.value(), names)
                        : "the ring has " + names.size() + " nodes");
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
