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
    private List<String> supplementFiles = new ArrayList<>();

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
    private String statusFile = "";

    @Option(
            names = "--partitioner",
            paramLabel = "NAME",
            description = "The partitioner (default: inferred from the tokens).")
    private String partitioner = "";

    @Option(
            names = {"-k", "--keyspace"},
            paramLabel = "NAME",
            description = "A keyspace. Can be repeated, with one --replication for each keyspace.")
    private List<String> keyspaceNames = new ArrayList<>();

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
        if (profile.isEmpty()) {
            return Optional.empty();
        }
        Optional<Profile> selected = Profile.of(profile.replaceFirst("^(\\d+\\.\\d+)\\.\\d+$", "$1"));
        if (selected.isEmpty()) {
            throw BadInputException.in("--profile", "'" + profile + "' is not known", "use " + Profile.names());
        }
        return selected;
    }

    /** Rejects the options that supplement nodetool output, when the input is something else. */
    void requireNoSupplements(String reason) {
        if (!supplementFiles.isEmpty() || !statusFile.isEmpty()) {
            throw BadInputException.in(supplementFiles.isEmpty() ? "--status" : "--with", reason, "omit the option");
        }
    }

    /** Returns the shell arguments with which {@code plan} loads the same ring. */
    String arguments(String file) {
        var words = new ArrayList<String>();
        addArguments(words, "--ring", List.of(file));
        addArguments(words, "--status", List.of(statusFile));
        addArguments(words, "--with", supplementFiles);
        addArguments(words, "--keyspace", keyspaceNames);
        addArguments(words, "--replication", replications);
        addArguments(words, "--profile", List.of(profile));
        addArguments(words, "--partitioner", List.of(partitioner));
        return String.join(" ", words);
    }

    private static void addArguments(List<String> words, String option, List<String> values) {
        for (String value : values) {
            if (!value.isEmpty()) {
                words.add(option + " " + ShellWord.quote(value));
            }
        }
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
        var problems = new Problems();
        try {
            return InputFileType.of(source) == InputFileType.SCENARIO
                    ? fromScenario(source, file, problems)
                    : fromNodetool(source, file, shell, problems);
        } finally {
            shell.warn(problems.warnings()); // a warning can explain an error
        }
    }

    private LoadedRing fromScenario(Source source, String file, Problems problems) {
        requireNoSupplements("the scenario already defines its data");
        if (!partitioner.isEmpty()) {
            throw BadInputException.in(
                    "--partitioner", "the scenario already defines its partitioner", "omit the option");
        }
        Path folder =
                Optional.ofNullable(Path.of(file).toAbsolutePath().getParent()).orElse(Path.of("."));
        Scenario written =
                ScenarioReader.read(source, folder, List.of(), problems).requireRing();
        Scenario scenario = ConfigurationGenerator.generate(written, seed.orElse(written.seed()));
        ScenarioRing ring = ScenarioRing.of(scenario, seed.orElse(scenario.seed()));
        RingView view = RingView.of(ring.design().ring());
        List<Keyspace> ringKeyspaces = replications.isEmpty()
                ? selectedKeyspaces(ring.design().keyspaces())
                : keyspacesFromOptions(memberDatacenters(view), problems);
        return new LoadedRing(
                source.name(),
                view,
                ringKeyspaces,
                Optional.empty(),
                Optional.empty(),
                profile().orElse(scenario.profile()),
                Optional.empty(),
                Optional.of(scenario),
                Optional.of(ring),
                problems.warnings());
    }

    private List<Keyspace> selectedKeyspaces(List<Keyspace> available) {
        if (keyspaceNames.isEmpty()) {
            return available;
        }
        List<String> availableNames = available.stream().map(Keyspace::name).toList();
        var selected = new ArrayList<Keyspace>();
        for (String name : keyspaceNames) {
            int index = availableNames.indexOf(name);
            if (index < 0) {
                throw BadInputException.in(
                        "--keyspace", "the scenario has no keyspace " + name, Suggestion.remedy(name, availableNames));
            }
            selected.add(available.get(index));
        }
        return selected;
    }

    /** Reads the files of {@code --status} and {@code --with}, in that order, into a mutable list. */
    private List<Source> readSupplements(String file, Shell shell) {
        List<String> names = Stream.concat(
                        Stream.of(statusFile).filter(name -> !name.isEmpty()), supplementFiles.stream())
                .toList();
        int stdinReaders = Collections.frequency(names, "-") + (file.equals("-") ? 1 : 0);
        if (stdinReaders > 1) {
            throw BadInputException.in(
                    statusFile.equals("-") ? "--status" : "--with",
                    "two files cannot both read standard input",
                    "save one of them to a file");
        }
        return new ArrayList<>(names.stream().map(shell::read).toList());
    }

    /**
     * Reads one output of nodetool, or merges two outputs. The output that lists the tokens is the main file,
     * regardless of the order of the arguments, and the output of {@code nodetool status} supplements it.
     */
    private ImportedRing readRing(Source first, Optional<Source> second) {
        boolean secondHasTokens = InputFileType.of(first) == InputFileType.STATUS
                && second.isPresent()
                && InputFileType.of(second.get()) != InputFileType.STATUS;
        return secondHasTokens
                ? RingFiles.read(second.orElseThrow(), Optional.of(first), partitioner())
                : RingFiles.read(first, second, partitioner());
    }

    private LoadedRing fromNodetool(Source source, String file, Shell shell, Problems problems) {
        List<Source> supplements = readSupplements(file, shell);
        // The file of --status comes first in the list. Without that option, a file of --with can describe the ring.
        Optional<Source> secondRingFile = supplements.stream()
                .filter(supplement ->
                        !statusFile.isEmpty() || InputFileType.of(supplement).describesRing())
                .findFirst();
        secondRingFile.ifPresent(supplements::remove);
        ImportedRing reported = readRing(source, secondRingFile);
        reported.warnings().forEach(problems::add);

        var ringFiles =
                Stream.concat(Stream.of(source), secondRingFile.stream()).toList();
        var files = ClusterFiles.read(ringFiles, supplements, reported, keyspaceNames, Imports.settingChecks());
        var detectedVersion = CassandraVersion.of(reported, files);
        Profile selectedProfile =
                profile().or(() -> Profile.of(detectedVersion.profile())).orElseThrow();
        try {
            var cluster = new ImportedCluster(
                    source.name(),
                    partitioner.isEmpty() ? files.withPartitioner(reported) : reported,
                    files,
                    new ImportedCluster.Choices(
                            keyspaceNames,
                            explicitKeyspaces(reported, files, problems),
                            selectedProfile.tokenAllocator().isPresent(),
                            seed()));
            return new LoadedRing(
                    source.name(),
                    cluster.ring().view(),
                    cluster.keyspaces(),
                    Optional.of(cluster.ring()),
                    Optional.of(cluster),
                    selectedProfile,
                    profile.isEmpty() ? Optional.of(detectedVersion.describe()) : Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    problems.warnings());
        } catch (IllegalArgumentException invalid) {
            throw BadInputException.in(source.name(), String.valueOf(invalid.getMessage()), "", invalid);
        }
    }

    /**
     * Returns the keyspaces that {@code --replication} defines. Without {@code --keyspace}, the one replication applies
     * to every keyspace that the files name.
     */
    private List<Keyspace> explicitKeyspaces(ImportedRing ring, ClusterFiles files, Problems problems) {
        if (replications.isEmpty()) {
            if (keyspaceNames.size() > 1 && files.keyspaceNames().isEmpty()) {
                throw BadInputException.in(
                        "--keyspace",
                        "several keyspaces are given without --replication",
                        "add one --replication per keyspace");
            }
            return List.of();
        }
        List<Keyspace> configured = keyspacesFromOptions(
                ring.members().stream()
                        .map(node -> node.location().datacenter())
                        .toList(),
                problems);
        return keyspaceNames.isEmpty() && !files.keyspaceNames().isEmpty()
                ? files.keyspaceNames().stream()
                        .map(name -> new Keyspace(name, configured.get(0).replication()))
                        .toList()
                : configured;
    }

    private static List<String> memberDatacenters(RingView view) {
        return view.ring().nodes().stream()
                .map(node -> view.location(node).datacenter())
                .toList();
    }

    /**
     * Pairs each {@code --keyspace} with the {@code --replication} at the same position.
     *
     * @param datacenters the datacenter of each member, with one entry per member
     */
    private List<Keyspace> keyspacesFromOptions(List<String> datacenters, Problems problems) {
        if (keyspaceNames.isEmpty() && replications.size() > 1) {
            throw BadInputException.in(
                    "--keyspace",
                    "several --replication options are given without --keyspace",
                    "add one --keyspace per --replication");
        }
        if (!keyspaceNames.isEmpty() && keyspaceNames.size() != replications.size()) {
            throw BadInputException.in(
                    "--replication",
                    keyspaceNames.size() + " keyspaces but " + replications.size() + " --replication options are given",
                    "use one --replication per --keyspace");
        }
        var memberCounts = new LinkedHashMap<String, Integer>();
        datacenters.forEach(datacenter -> memberCounts.merge(datacenter, 1, Integer::sum));

        var ringKeyspaces = new ArrayList<Keyspace>();
        for (int i = 0; i < replications.size(); i++) {
            String name = keyspaceNames.isEmpty() ? ImportedCluster.DEFAULT_KEYSPACE : keyspaceNames.get(i);
            if (ringKeyspaces.stream().anyMatch(keyspace -> keyspace.name().equals(name))) {
                problems.add(Problem.error("--keyspace", name + " is given twice", "specify each keyspace only once"));
                continue;
            }
            parseKeyspace(name, replications.get(i), memberCounts, problems).ifPresent(ringKeyspaces::add);
        }
        problems.throwIfAny();
        return ringKeyspaces;
    }

    private static Optional<Keyspace> parseKeyspace(
            String name, String replication, Map<String, Integer> memberCounts, Problems problems) {
        try {
            KeyspaceSpec.Replication spec = Replications.parse(replication, memberCounts.keySet());
            ReplicationStrategy strategy = Replications.toStrategy(spec);
            for (String shortage :
                    Replications.findNodeShortages(strategy, memberCounts).values()) {
                problems.add(Problem.warning("--replication " + replication, shortage, Replications.SHORTAGE_REMEDY));
            }
            return Optional.of(new Keyspace(name, strategy));
        } catch (IllegalArgumentException invalid) {
            problems.add(Problem.error("--replication " + replication, String.valueOf(invalid.getMessage()), ""));
            return Optional.empty();
        }
    }

    /** Throws {@link BadInputException} if the ring has no known keyspace. */
    static void requireKeyspaces(LoadedRing ring) {
        if (ring.keyspaces().isEmpty()) {
            throw ring.describedReplicas().isPresent()
                    ? BadInputException.in(
                            ring.file(), "the replicas match no known replication strategy", "use --replication")
                    : BadInputException.in(
                            "--replication",
                            ring.file() + " does not contain replication settings",
                            "add them, for example --keyspace shop --replication SimpleStrategy:3");
        }
    }

    /**
     * Prints the summaries of the input files, the assumptions and the warnings to standard error, for commands whose
     * standard output has no place for them.
     */
    static void printNotes(LoadedRing ring, Shell shell) {
        ring.fileSummaries().forEach(line -> shell.printErr("Read " + line + "."));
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
