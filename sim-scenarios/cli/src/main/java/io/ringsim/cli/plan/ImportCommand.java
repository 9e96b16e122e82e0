package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Outputs;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Suggestion;
import io.ringsim.nodetool.CassandraVersion;
import io.ringsim.nodetool.CassandraYaml;
import io.ringsim.nodetool.ImportedCluster;
import io.ringsim.nodetool.NodeConfig;
import io.ringsim.plan.Imports;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.storageconf.StorageConf;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code import} command, which creates a scenario from nodetool output or a Cassandra configuration file. */
@Command(
        name = "import",
        description = "Creates a scenario from nodetool output or a Cassandra configuration file.",
        footer = {
            "",
            "Joining and leaving nodes start their operation at the beginning of the scenario. Nodes that are down are crashed.",
            "",
            "Examples:",
            "  ringsim import ring examples/cluster/status.txt --with examples/cluster/schema.cql -o imported.yaml",
            "  ringsim import storage-conf examples/internals/storage-conf.xml --nodes 5 -o old.yaml"
        })
public final class ImportCommand implements Callable<Integer> {
    private static final List<String> KINDS =
            List.of("ring", "status", "describering", "cassandra.yaml", "storage-conf");
    private static final int MIN_DEFAULT_NODES = 3;
    private static final int MAX_NODES = 100_000;

    private final Shell shell;

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            description = "The type of the file: ring, status, describering, cassandra.yaml or storage-conf.")
    private String kind = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The file to import; - reads standard input.")
    private String file = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "The scenario file to write (default: standard output).")
    private String outputFile = "";

    @Option(names = "--force", description = "Overwrites the output file if it exists.")
    private boolean force;

    @Option(names = "--name", paramLabel = "NAME", description = "The scenario's name (default: imported).")
    private String name = "imported";

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description =
                    "The number of nodes, when importing a configuration file (default: the number of seed nodes or replicas, at least"
                            + " 3).")
    private int requestedNodeCount;

    @Mixin
    private RingOptions ringOptions = new RingOptions();

    ImportCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        Outputs.requireYaml("--output", outputFile);
        var document = ScenarioWriter.toTree(importScenario());
        validate(document);
        String text = YamlText.print(document);
        if (outputFile.isEmpty() || outputFile.equals("-")) {
            shell.out().print(text);
        } else {
            Outputs.write(Path.of(outputFile), text, force);
            shell.printErr("Wrote " + outputFile + ".");
        }
        return ExitCode.OK;
    }

    /** Parses the generated scenario as the other commands do, so that none of them rejects it later. */
    private void validate(Yaml.Mapping document) {
        var problems = new Problems();
        Scenario scenario = ScenarioReader.read(document, "the scenario imported from " + file, List.of(), problems);
        shell.warn(problems.warnings());
        ScenarioRing.of(scenario, scenario.seed());
    }

    private Scenario importScenario() {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,99}")) {
            throw BadInputException.in(
                    "--name", "'" + name + "' is not a valid folder name", "use letters, digits, '.', '_' and '-'");
        }
        return switch (kind) {
            case "ring", "describering", "status" -> fromNodetool();
            case "cassandra.yaml" -> fromCassandraYaml();
            case "storage-conf" -> fromStorageConf();
            default ->
                throw BadInputException.in("KIND", "'" + kind + "' is not known", Suggestion.remedy(kind, KINDS));
        };
    }

    private Scenario fromCassandraYaml() {
        NodeConfig config = CassandraYaml.read(shell.read(file), Imports.settingChecks());
        var version = CassandraVersion.of(config);
        if (ringOptions.profile().isEmpty()) {
            shell.printErr("Assumed: " + version.describe() + ".");
        }
        if (!config.topology().allocationKeyspace().isEmpty()
                || !config.topology().defaultCompaction().isEmpty()) {
            shell.printErr(
                    "Note: allocate_tokens_for_keyspace and default_compaction need keyspaces; import a ring and pass this file with --with.");
        }
        return fromConfig(config, Profile.of(version.profile()).orElseThrow());
    }

    private Scenario fromStorageConf() {
        var problems = new Problems();
        NodeConfig config =
                StorageConf.read(Shell.nameOf(file), shell.readBytes(file, Source.MAX_SETTINGS_BYTES), problems);
        shell.warn(problems.warnings());
        return fromConfig(config, Profile.V0_6);
    }

    private Scenario fromNodetool() {
        if (requestedNodeCount != 0) {
            throw BadInputException.in("--nodes", "the file already lists the nodes", "omit the option");
        }
        LoadedRing loadedRing = ringOptions.read(file, shell);
        if (loadedRing.imported().isEmpty()) {
            throw BadInputException.in(file, "is already a scenario", "specify a file with nodetool output");
        }
        RingOptions.printNotes(loadedRing, shell);
        if (loadedRing.keyspaces().isEmpty()) {
            shell.printErr("Note: the scenario has no keyspace; add one with --keyspace and --replication.");
        } else if (!hasTableData(loadedRing) && loadedRing.loads().isEmpty()) {
            shell.printErr("Note: the file reports no load, so the nodes have no data; set data_per_node.");
        }
        if (loadedRing.unknowns().contains(ImportedCluster.Unknown.FREE_SPACE)) {
            shell.printErr("Note: a disk of unknown capacity never fills up; add --with df.txt for every node.");
        }
        return loadedRing.toScenario(name);
    }

    private static boolean hasTableData(LoadedRing loadedRing) {
        return loadedRing.tables().stream()
                .flatMap(table -> table.bytes().values().stream())
                .anyMatch(bytes -> bytes != 0);
    }

    private Scenario fromConfig(NodeConfig config, Profile fileProfile) {
        ringOptions.requireNoSupplements(
                "the option supplements nodetool output, but " + file + " is a configuration file");
        if (requestedNodeCount < 0 || requestedNodeCount > MAX_NODES) {
            throw BadInputException.in(
                    "--nodes", "'" + requestedNodeCount + "' is out of range", "use a number from 1 to " + MAX_NODES);
        }

        int nodeCount = requestedNodeCount > 0
                ? requestedNodeCount
                : Math.max(Math.max(MIN_DEFAULT_NODES, config.seeds().size()), config.maxReplicationFactor());
        Optional<Partitioner> explicitPartitioner = ringOptions.partitioner();
        Partitioner partitioner = explicitPartitioner.orElseGet(
                () -> config.partitioner().isEmpty() ? Partitioner.MURMUR3 : partitionerOf(config));
        Scenario scenario = Imports.scenario(
                name,
                ringOptions.profile().orElse(fileProfile),
                config,
                partitioner,
                parseInitialTokens(config, partitioner),
                nodeCount);
        printConfigNotes(config, fileProfile, scenario);
        return scenario;
    }

    private void printConfigNotes(NodeConfig config, Profile fileProfile, Scenario scenario) {
        if (!config.initialTokens().isEmpty()) {
            shell.printErr(
                    "Note: n1 has the initial tokens; those of the other nodes will be generated from the seed.");
        }
        if (fileProfile == Profile.V0_6 && scenario.model().tuning().engine().sync() instanceof SyncMode.Group) {
            shell.printErr(
                    "Note: CommitLogSync batch with a window is written as group(WINDOW), its name since Cassandra 4.0.");
        }
        Imports.noEffectWarnings(config, scenario.profile()).forEach(warning -> shell.printErr("Warning: " + warning));
        if (!config.withoutEffect().isEmpty()) {
            shell.printErr("Note: a scenario has no key for these settings: "
                    + String.join(", ", config.withoutEffect()) + ".");
        }
        if (scenario.keyspaces().isEmpty()) {
            shell.printErr("Note: the file defines no keyspace; add keyspaces to the scenario.");
        }
    }

    private List<Token> parseInitialTokens(NodeConfig config, Partitioner partitioner) {
        try {
            return config.initialTokens().stream().map(partitioner::parse).toList();
        } catch (IllegalArgumentException invalid) {
            throw BadInputException.in(
                    file,
                    "the initial token is invalid: " + invalid.getMessage(),
                    "use a token of " + partitioner.name(),
                    invalid);
        }
    }

    private Partitioner partitionerOf(NodeConfig config) {
        try {
            return Partitioner.forName(config.partitioner());
        } catch (IllegalArgumentException invalid) {
            throw BadInputException.in(
                    file, String.valueOf(invalid.getMessage()), "or select a partitioner with --partitioner", invalid);
        }
    }
}
