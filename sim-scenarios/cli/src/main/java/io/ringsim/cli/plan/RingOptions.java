package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.file.Replications;
import io.ringsim.file.ScenarioReader;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Suggestion;
import io.ringsim.nodetool.CassandraVersion;
import io.ringsim.nodetool.ClusterFiles;
import io.ringsim.nodetool.ImportedCluster;
import io.ringsim.nodetool.ImportedRing;
import io.ringsim.nodetool.InputFileType;
import io.ringsim.nodetool.RingFiles;
import io.ringsim.plan.Imports;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ConfigurationGenerator;
import io.ringsim.scenario.generate.ScenarioRing;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that describe a ring's partitioner and keyspaces, and the code that loads the ring with them. */
final class RingOptions {
    @Option(
            names = "--with",
            paramLabel = "FILE",
            description =
                    "A cassandra.yaml, or the output of DESCRIBE KEYSPACE, df, ls -l of the data files, or nodetool tablestats, listsnapshots, status or version."
                            + " The type is detected. Can be repeated.")
    private List<String> with = new ArrayList<>();

    @Option(
            names = "--profile",
            paramLabel = "VERSION",
            completionCandidates = Profiles.class,
            description =
                    "The Cassandra version: 0.6, 2.1, 3.11, 4.0, 4.1 or 5.0, or ringsim (default: the version that the input shows, otherwise 5.0).")
    private String profile = "";

    @Option(
            names = "--status",
            paramLabel = "FILE",
            description =
                    "Output of nodetool status, taken at the same time as the ring. Supplies loads, host IDs and up/down status.")
    private String status = "";

    @Option(
            names = "--partitioner",
            paramLabel = "NAME",
            description = "The partitioner (default: inferred from the tokens).")
    private String partitioner = "";

    @Option(
            names = {"-k", "--keyspace"},
            paramLabel = "NAME",
            description = "A keyspace. Can be repeated, with one --replication for each keyspace.")
    private List<String> keyspaces = new ArrayList<>();

    @Option(
            names = "--replication",
            paramLabel = "CLASS:RF",
            description = "The replication of the keyspace: SimpleStrategy:3, NetworkTopologyStrategy:dc1=3,dc2=2,"
                    + " NetworkTopologyStrategy:3 (in each datacenter), OldNetworkTopologyStrategy:3, or the map that"
                    + " DESCRIBE prints (default: inferred from Owns).")
    private List<String> replications = new ArrayList<>();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "The random seed for tokens that the ring file does not specify (default: the scenario's seed, or 42).")
    private Optional<Long> seed = Optional.empty();

    Optional<Partitioner> partitioner() {
        return partitioner.isEmpty() ? Optional.empty() : Optional.of(Arguments.partitioner(partitioner));
    }

    /** Returns the profile that {@code --profile} selects. A release such as 4.1.3 selects 4.1. */
    Optional<Profile> profile() {
        return profile.isEmpty()
                ? Optional.empty()
                : Optional.of(Profile.of(profile.replaceFirst("^(\\d+\\.\\d+)\\.\\d+$", "$1"))
                        .orElseThrow(() -> BadInputException.in(
                                "--profile", "'" + profile + "' is not known", "use " + Profile.names())));
    }

    /** Rejects the options that supplement nodetool output, when the input is something else. */
    void requireNoSupplements(String reason) {
        if (!with.isEmpty() || !status.isEmpty()) {
            throw BadInputException.in(with.isEmpty() ? "--status" : "--with", reason, "omit the option");
        }
    }

    /** Returns the shell arguments with which {@code plan} loads the same ring. */
    String arguments(String file) {
        var words = new ArrayList<String>();
        BiConsumer<String, List<String>> add = (option, values) -> values.stream()
                .filter(value -> !value.isEmpty())
                .forEach(value -> words.add(option + " " + ShellWord.quoted(value)));
        add.accept("--ring", List.of(file));
        add.accept("--status", List.of(status));
        add.accept("--with", with);
        add.accept("--keyspace", keyspaces);
        add.accept("--replication", replications);
        add.accept("--profile", List.of(profile));
        add.accept("--partitioner", List.of(partitioner));
        return String.join(" ", words);
    }

    /**
     * Returns the keyspaces defined by the options alone, without reading a ring file.
     *
     * @param datacenters the datacenter of each member, with one entry per member
     */
    private List<Keyspace> keyspacesOver(List<String> datacenters) {
        Map<String, Integer> nodes = new LinkedHashMap<>();
        datacenters.forEach(datacenter -> nodes.merge(datacenter, 1, Integer::sum));
        return keyspacesFromOptions(nodes);
    }

    long seedOr(long fallback) {
        return seed.orElse(fallback);
    }

    long seed() {
        return seedOr(Scenario.DEFAULT_SEED);
    }

    /** Reads the ring, with the keyspaces that the options define or that can be inferred from the file. */
    LoadedRing read(String file, Shell shell) {
        Source source = shell.read(file);
        return InputFileType.of(source) == InputFileType.SCENARIO
                ? fromScenario(source, file, shell)
                : fromNodetool(source, file, shell);
    }

    private LoadedRing fromScenario(Source source, String file, Shell shell) {
        requireNoSupplements("the scenario already defines its data");
        if (!partitioner.isEmpty()) {
            throw BadInputException.in(
                    "--partitioner", "the scenario already defines its partitioner", "omit the option");
        }
        Path folder =
                Optional.ofNullable(Path.of(file).toAbsolutePath().getParent()).orElse(Path.of("."));
        var problems = new Problems();
        Scenario written =
                ScenarioReader.read(source, folder, List.of(), problems).requireRing();
        Scenario scenario = ConfigurationGenerator.of(written, seed.orElse(written.seed()));
        shell.warn(problems.warnings());
        ScenarioRing ring = ScenarioRing.of(scenario, seed.orElse(scenario.seed()));
        RingView view = RingView.of(ring.design().ring());
        List<Keyspace> named =
                replications.isEmpty() ? selectedKeyspaces(ring.design().keyspaces()) : keyspacesFromOptions(view);
        return new LoadedRing(
                source.name(),
                view,
                named,
                Optional.empty(),
                Optional.empty(),
                profile().orElse(scenario.profile()),
                Optional.empty(),
                Optional.of(scenario),
                Optional.of(ring));
    }

    private List<Keyspace> selectedKeyspaces(List<Keyspace> available) {
        if (keyspaces.isEmpty()) {
            return available;
        }
        var selected = new ArrayList<Keyspace>();
        for (String name : keyspaces) {
            selected.add(available.stream()
                    .filter(keyspace -> keyspace.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> BadInputException.in(
                            "--keyspace",
                            "the scenario has no keyspace " + name,
                            Suggestion.remedy(
                                    name, available.stream().map(Keyspace::name).toList()))));
        }
        return selected;
    }

    private LoadedRing fromNodetool(Source source, String file, Shell shell) {
        List<String> names = Stream.concat(Stream.of(status).filter(name -> !name.isEmpty()), with.stream())
                .toList();
        if (Collections.frequency(names, "-") + (file.equals("-") ? 1 : 0) > 1) {
            throw BadInputException.in(
                    status.equals("-") ? "--status" : "--with",
                    "two files cannot both read standard input",
                    "save one of them to a file");
        }
        var others = new ArrayList<>(names.stream().map(shell::read).toList());
        Optional<Source> second = others.stream()
                .filter(other -> !status.isEmpty() || InputFileType.of(other).describesRing())
                .findFirst();
        second.ifPresent(others::remove);
        boolean secondHasTokens = InputFileType.of(source) == InputFileType.STATUS
                && second.filter(other -> InputFileType.of(other) != InputFileType.STATUS)
                        .isPresent();
        ImportedRing reported = secondHasTokens
                ? RingFiles.read(second.orElseThrow(), Optional.of(source), partitioner())
                : RingFiles.read(source, second, partitioner());
        shell.warn(reported.warnings());
        var files = ClusterFiles.read(others, reported, keyspaces, Imports.settings());
        var detected = CassandraVersion.of(reported, files);
        Profile chosen = profile().or(() -> Profile.of(detected.profile())).orElseThrow();
        try {
            var cluster = new ImportedCluster(
                    source.name(),
                    partitioner.isEmpty() ? files.withPartitioner(reported) : reported,
                    files,
                    new ImportedCluster.Choices(
                            keyspaces,
                            explicitKeyspaces(reported, files),
                            chosen.tokenAllocator().isPresent(),
                            seed()));
            return new LoadedRing(
                    source.name(),
                    cluster.ring().view(),
                    cluster.keyspaces(),
                    Optional.of(cluster.ring()),
                    Optional.of(cluster),
                    chosen,
                    profile.isEmpty() ? Optional.of(detected.describe()) : Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        } catch (IllegalArgumentException invalid) {
            throw BadInputException.in(source.name(), String.valueOf(invalid.getMessage()), "", invalid);
        }
    }

    /** Returns the keyspaces of {@code --replication}. Without {@code --keyspace}, it applies to every keyspace in the files. */
    private List<Keyspace> explicitKeyspaces(ImportedRing ring, ClusterFiles files) {
        if (replications.isEmpty()) {
            if (keyspaces.size() > 1 && files.keyspaceNames().isEmpty()) {
                throw BadInputException.in(
                        "--keyspace",
                        "several keyspaces are given without --replication",
                        "add one --replication per keyspace");
            }
            return List.of();
        }
        List<Keyspace> configured = keyspacesOver(ring.members().stream()
                .map(node -> node.location().datacenter())
                .toList());
        return keyspaces.isEmpty() && !files.keyspaceNames().isEmpty()
                ? files.keyspaceNames().stream()
                        .map(name -> new Keyspace(name, configured.get(0).replication()))
                        .toList()
                : configured;
    }

    /** Pairs each {@code --keyspace} with the {@code --replication} at the same position. */
    private List<Keyspace> keyspacesFromOptions(RingView view) {
        return keyspacesOver(view.ring().nodes().stream()
                .map(node -> view.location(node).datacenter())
                .toList());
    }

    private List<Keyspace> keyspacesFromOptions(Map<String, Integer> nodes) {
        if (keyspaces.isEmpty() && replications.size() > 1) {
            throw BadInputException.in(
                    "--keyspace",
                    "several --replication options are given without --keyspace",
                    "add one --keyspace per --replication");
        }
        if (!keyspaces.isEmpty() && keyspaces.size() != replications.size()) {
            throw BadInputException.in(
                    "--replication",
                    keyspaces.size() + " keyspaces but " + replications.size() + " --replication options are given",
                    "use one --replication per --keyspace");
        }
        var problems = new Problems();
        var named = new ArrayList<Keyspace>();
        for (int i = 0; i < replications.size(); i++) {
            String name = keyspaces.isEmpty() ? ImportedCluster.DEFAULT_KEYSPACE : keyspaces.get(i);
            if (named.stream().anyMatch(keyspace -> keyspace.name().equals(name))) {
                problems.add(Problem.error("--keyspace", name + " is given twice", "specify each keyspace only once"));
                continue;
            }
            keyspace(name, replications.get(i), nodes, problems).ifPresent(named::add);
        }
        problems.throwIfAny();
        return named;
    }

    private static Optional<Keyspace> keyspace(
            String name, String replication, Map<String, Integer> nodes, Problems problems) {
        try {
            KeyspaceSpec.Replication spec = Replications.parse(replication, nodes.keySet());
            ReplicationStrategy strategy = Replications.strategy(spec);
            tooFewNodes(strategy, nodes)
                    .ifPresent(message -> problems.add(
                            Problem.error("--replication " + replication, message, "lower the replication factor")));
            return Optional.of(new Keyspace(name, strategy));
        } catch (IllegalArgumentException invalid) {
            problems.add(Problem.error("--replication " + replication, String.valueOf(invalid.getMessage()), ""));
            return Optional.empty();
        }
    }

    private static Optional<String> tooFewNodes(ReplicationStrategy strategy, Map<String, Integer> nodes) {
        if (!Replications.isPerDatacenter(strategy)) {
            int memberCount =
                    nodes.values().stream().mapToInt(Integer::intValue).sum();
            return strategy.replicationFactor() > memberCount
                    ? Optional.of(
                            strategy.replicationFactor() + " replicas, but the ring has " + memberCount + " members")
                    : Optional.empty();
        }
        for (Map.Entry<String, Integer> datacenter : nodes.entrySet()) {
            int factor = strategy.replicationFactor(datacenter.getKey());
            if (factor > datacenter.getValue()) {
                return Optional.of(factor + " replicas, but " + datacenter.getKey() + " has " + datacenter.getValue()
                        + " members");
            }
        }
        return Optional.empty();
    }

    /** Throws {@link BadInputException} if the ring has no known keyspace. */
    static void requireKeyspaces(LoadedRing ring) {
        if (ring.keyspaces().isEmpty()) {
            throw ring.described().isPresent()
                    ? BadInputException.in(
                            ring.file(), "the replicas match no known replication strategy", "use --replication")
                    : BadInputException.in(
                            "--replication",
                            ring.file() + " does not contain replication settings",
                            "add them, for example --keyspace shop --replication SimpleStrategy:3");
        }
    }

    /** Prints what was read and assumed to standard error, for commands whose output has no place for it. */
    static void printNotes(LoadedRing ring, Shell shell) {
        ring.taken().forEach(line -> shell.printErr("Read " + line + "."));
        if (!ring.assumptions().isEmpty()) {
            shell.printErr("Assumed: " + String.join("; ", ring.assumptions()) + ".");
        }
        ring.warnings().forEach(warning -> shell.printErr("Warning: " + warning));
    }

    /** The values of {@code --profile}, for shell completion. */
    static final class Profiles implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(Profile.values()).map(Profile::toString).iterator();
        }
    }
}
