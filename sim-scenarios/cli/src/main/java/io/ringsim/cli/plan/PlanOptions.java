package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.TableId;
import io.ringsim.host.Profile;
import io.ringsim.input.BadInput;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.Request;
import io.ringsim.plan.PlanRequest;
import io.ringsim.plan.PlanResult;
import io.ringsim.plan.Planner;
import io.ringsim.plan.RejectedPlan;
import io.ringsim.plan.Speeds;
import io.ringsim.plan.TableSize;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.ring.movement.SourceChoice;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.ModelPlugins;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options shared by all {@code plan} subcommands. */
final class PlanOptions {
    private static final String TABLE = "data";

    @Option(
            names = "--ring",
            required = true,
            paramLabel = "FILE",
            description = "Output of nodetool ring or describering, or a scenario file; - reads standard input.")
    private String file = "";

    @Option(
            names = "--node",
            required = true,
            paramLabel = "NODE",
            description = "The node that the operation applies to.")
    private String node = "";

    @Mixin
    private RingOptions ring = new RingOptions();

    @Option(
            names = "--load",
            paramLabel = "SIZE",
            description =
                    "The data size per node, for example 420GiB (default: the load that nodetool reports). Repeat it for each keyspace.")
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

    @Mixin
    private OutputOptions output = new OutputOptions();

    /** Creates the request to plan from the loaded ring and the {@code --node} argument. */
    @FunctionalInterface
    interface RequestFactory {
        Request of(LoadedRing ring, NodeId node);
    }

    long seed() {
        return ring.seed();
    }

    int run(Shell shell, RequestFactory command) {
        LoadedRing loaded = ring.read(file, shell);
        RingOptions.requireKeyspaces(loaded);
        var id = Arguments.read("--node", node, NodeId::new);
        Request operation = command.of(loaded, id);
        var notes = new ArrayList<String>();
        PlanResult result = Planner.plan(request(loaded, operation, notes));
        new PlanPrinter(shell, output.format(), loaded, notes).print(result, operation);
        return result instanceof RejectedPlan ? ExitCode.FAILED : ExitCode.OK;
    }

    private PlanRequest request(LoadedRing loaded, Request operation, List<String> notes) {
        Profile version = version(loaded);
        var dead = new ArrayList<NodeId>();
        for (String name : down) {
            dead.add(requireKnown(loaded, "--down", Arguments.read("--down", name, NodeId::new)));
        }
        var step = loaded.scenario().flatMap(scenario -> scenario.step(operation.name(), operation.node()));
        loaded.scenario()
                .ifPresent(scenario -> dead.addAll(step.map(scenario::downAt).orElseGet(scenario::initiallyDown)));
        if (step.isEmpty()) {
            operation.dead().filter(gone -> !loaded.isUp(gone)).ifPresent(dead::add);
        }
        var choice = new SourceChoice(
                strict.orElseGet(() -> ScenarioRing.isStrict(version, model(loaded, version))),
                peer -> !dead.contains(peer) && !loaded.isDown(peer),
                Proximity.BY_LOCATION,
                model(loaded, version).plugins().newSourcePolicy(),
                version.operations().rules());
        return new PlanRequest(
                loaded.view(),
                loaded.keyspaces(),
                tables(loaded, notes),
                operation,
                OperationSettings.defaults().withSingleSource().withRingDelay(ringDelay(model(loaded, version))),
                choice,
                ScenarioRing.sizes(version),
                loaded.scenario()
                        .map(scenario -> scenario.model().disk().capacity())
                        .orElse(0L),
                speeds(loaded, version));
    }

    private Profile version(LoadedRing loaded) {
        return loaded.profile();
    }

    private static Model model(LoadedRing loaded, Profile version) {
        return loaded.scenario().map(Scenario::model).orElse(Model.defaults(version));
    }

    private Speeds speeds(LoadedRing loaded, Profile version) {
        Model model = model(loaded, version);
        return new Speeds(
                rate("--throughput", throughput, model.streaming().throughput().bytesPerSecond()),
                rate(
                        "--inter-dc-throughput",
                        interDcThroughput,
                        model.streaming().interDcThroughput().bytesPerSecond()),
                rate("--bandwidth", bandwidth, model.network().bandwidth().bytesPerSecond()),
                rate("--disk-read", diskRead, model.disk().read().bytesPerSecond()),
                rate("--disk-write", diskWrite, model.disk().write().bytesPerSecond()));
    }

    private Duration ringDelay(Model model) {
        return ringDelay.isEmpty() ? model.ringDelay() : Arguments.read("--ring-delay", ringDelay, Units::time);
    }

    private static long rate(String option, String text, long fallback) {
        return text.isEmpty() ? fallback : Arguments.read(option, text, Units::rate);
    }

    private List<TableSize> tables(LoadedRing loaded, List<String> notes) {
        if (sstables < 0) {
            throw BadInput.in(
                    "--sstables",
                    "'" + sstables + "' is not a valid number of SSTables",
                    "use a positive number, for example --sstables 8");
        }
        if (loaded.scenarioRing().isPresent()) {
            if (!loads.isEmpty() || sstables > 0) {
                throw BadInput.in(
                        loads.isEmpty() ? "--sstables" : "--load",
                        "the scenario already defines its data",
                        "omit the option");
            }
            loaded.scenario().flatMap(Scenario::unplannedLoad).ifPresent(notes::add);
            return loaded.scenarioRing().get().design().sizes().stream()
                    .map(table -> new TableSize(table.id(), table.bytes(), table.sstables()))
                    .toList();
        }
        var loadsOf = new PlanLoads(loaded, notes);
        var tables = new ArrayList<TableSize>();
        List<Keyspace> keyspaces = loaded.keyspaces();
        if (!loads.isEmpty() && loads.size() != keyspaces.size()) {
            throw BadInput.in(
                    "--load",
                    loads.size() + " loads for " + keyspaces.size() + " keyspaces",
                    "use one --load per keyspace");
        }
        for (int i = 0; i < keyspaces.size(); i++) {
            SortedMap<NodeId, Long> bytes = loads.isEmpty()
                    ? loadsOf.reported(keyspaces.get(i), keyspaces.size())
                    : PlanLoads.uniform(loaded, Arguments.read("--load", loads.get(i), PlanOptions::size));
            tables.add(new TableSize(new TableId(keyspaces.get(i).name(), TABLE), bytes, sstables));
        }
        sstablesNote(tables, notes);
        return tables;
    }

    private static long size(String text) {
        boolean digits = !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return Units.size(digits ? text + "B" : text);
    }

    private void sstablesNote(List<TableSize> tables, List<String> notes) {
        var counts = new TreeMap<Integer, Integer>();
        tables.forEach(
                table -> table.bytes().keySet().forEach(on -> counts.merge(table.sstablesOn(on), 1, Integer::sum)));
        if (sstables == 0 && !counts.isEmpty() && tables.stream().anyMatch(PlanOptions::hasData)) {
            notes.add("each node is assumed to have "
                    + (counts.firstKey().equals(counts.lastKey())
                            ? counts.firstKey() + ""
                            : counts.firstKey() + " to " + counts.lastKey())
                    + " SSTables; use --sstables to override this");
        }
    }

    private static boolean hasData(TableSize table) {
        return table.bytes().values().stream().anyMatch(bytes -> bytes > 0);
    }

    /** Returns the node if it is a member or is joining, and throws {@link BadInput} otherwise. */
    static NodeId requireKnown(LoadedRing loaded, String option, NodeId node) {
        if (loaded.locations().containsKey(node)) {
            return node;
        }
        List<String> names =
                loaded.locations().keySet().stream().map(NodeId::value).toList();
        throw BadInput.in(
                option,
                "cannot find node " + node + " in " + loaded.file(),
                names.size() <= 12 || Suggestion.closest(node.value(), names).isPresent()
                        ? Suggestion.remedy(node.value(), names)
                        : "the ring has " + names.size() + " nodes");
    }

    /** Returns the node if it is a member, and throws {@link BadInput} if it is unknown or still joining. */
    static NodeId requireMember(LoadedRing loaded, String option, NodeId node) {
        requireKnown(loaded, option, node);
        if (!loaded.view().ring().isMember(node)) {
            throw BadInput.in(option, node + " is still joining", "wait until its bootstrap has completed");
        }
        return node;
    }

    /** Returns the token allocator that the ring's scenario selects, or else the random one. */
    TokenAllocator tokenAllocator(LoadedRing loaded) {
        return loaded.scenario()
                .map(scenario -> scenario.model().plugins())
                .orElse(ModelPlugins.NONE)
                .newTokenAllocator(version(loaded), loaded.keyspaces());
    }
}
