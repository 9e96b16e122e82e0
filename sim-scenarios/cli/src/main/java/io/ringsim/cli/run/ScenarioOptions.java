package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.experiment.EveryMessage;
import io.ringsim.experiment.VariantFolder;
import io.ringsim.file.Experiment;
import io.ringsim.file.ExperimentReader;
import io.ringsim.file.Variant;
import io.ringsim.input.BadInputException;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Units;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.StoredRun;
import io.ringsim.runtime.commandline.SeedRange;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.storage.disk.PlatformFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code run} that decide what runs: the files, their settings and the seeds. */
final class ScenarioOptions {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE|DIR|SUITE",
            completionCandidates = Suites.Names.class,
            description = "Scenario files, directories to search for them, or names from suite list.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--seed", paramLabel = "N", description = "The random seed (default: the scenario's seed, or 42).")
    private Optional<Long> seed = Optional.empty();

    @Option(
            names = "--seeds",
            paramLabel = "A..B",
            description = "Runs a sweep: one run for each seed from A to B, inclusive.")
    private String seeds = "";

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Overrides a value, such as model.ring_delay=10s or timeline.0.at=1m.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--vary",
            paramLabel = "KEY=A,B,C",
            description =
                    "Runs each value with the same seeds. A value can be a range, such as 1..7 or 1GiB..9GiB:2GiB. Repeat it to run every combination.")
    private List<String> variedSettings = new ArrayList<>();

    @Option(names = "--until", paramLabel = "TIME", description = "Stops the run at this virtual time.")
    private String until = "";

    /** The experiment of one file, and the folder of each of its variants. */
    record Loaded(Experiment experiment, List<VariantFolder> variants) {
        String path() {
            return variants.get(0).file();
        }
    }

    /** The content of a file, and the warnings about it. */
    private record Read(Experiment experiment, List<Problem> warnings) {}

    /** Returns whether the arguments are anything but one scenario. */
    boolean isSuite() {
        return names.size() > 1 || !ScenarioFiles.expand(names.get(0)).equals(names);
    }

    /** Returns whether the only argument is the lock file of an earlier run. */
    boolean isReplay() {
        return names.size() == 1 && names.get(0).endsWith("scenario.lock.yaml");
    }

    /** Reads all variants of all files. Errors in any of them are reported together. */
    List<Loaded> load(Shell shell, Path out, boolean isDryRun) {
        if (!seeds.isEmpty() && seed.isPresent()) {
            throw BadInputException.in("--seeds", "--seed and --seeds cannot be combined", "omit one of them");
        }
        var errors = new LinkedHashSet<Problem>();
        var warnings = new LinkedHashSet<Problem>();
        var seenFiles = new HashSet<Path>();
        var files = new LinkedHashMap<String, Read>();
        var scenarioNames = new ScenarioNames();
        for (String name : ScenarioFiles.withoutBases(names, shell)) {
            for (String file : ScenarioFiles.expand(name)) {
                if (!seenFiles.add(ScenarioNames.absolute(file))) {
                    continue;
                }
                var problems = new Problems();
                try {
                    var experiment = withSeedsAndLimit(
                            ScenarioFiles.readExperiment(file, settings, variedSettings, problems, shell));
                    check(file, experiment, isDryRun);
                    var expanded = isDryRun
                            ? experiment
                            : EveryMessage.expand(
                                    file, experiment, shell.runner().get());
                    files.put(file, new Read(expanded, problems.warnings()));
                    scenarioNames.add(name, file, experiment.firstScenario().name());
                } catch (BadInputException bad) {
                    errors.addAll(bad.problems());
                }
                warnings.addAll(problems.warnings());
            }
        }
        shell.warn(List.copyOf(warnings));
        throwIfAny(errors);

        return scenarioNames.assignUniqueNames().entrySet().stream()
                .map(entry -> withFolders(out, entry.getKey(), entry.getValue(), files))
                .toList();
    }

    private static void throwIfAny(Set<Problem> errors) {
        var problems = new Problems();
        errors.forEach(error -> problems.add(withVaryRemedy(error)));
        problems.throwIfAny();
    }

    /** Gives the experiment of a file its final name, which determines the folders of its variants. */
    private Loaded withFolders(Path out, String file, String name, Map<String, Read> files) {
        var read = Objects.requireNonNull(files.get(file));
        var experiment = read.experiment().mapScenarios(scenario -> scenario.withName(name));
        var folders = experiment.variants().stream()
                .map(variant -> folder(out, file, variant, experiment.seedRange(), read.warnings()))
                .toList();
        return new Loaded(experiment, folders);
    }

    /** Applies {@code --seed}, {@code --seeds} and {@code --until}. Either seed option replaces the file's seed range. */
    private Experiment withSeedsAndLimit(Experiment written) {
        var range = seeds.isEmpty()
                ? written.seeds().filter(any -> seed.isEmpty())
                : Optional.of(Arguments.read("--seeds", seeds, ExperimentReader::parseSeedRange));
        var experiment = new Experiment(written.variants(), range, written.everyMessage())
                .mapScenarios(scenario -> seed.map(scenario::withSeed).orElse(scenario));
        if (until.isEmpty()) {
            return experiment;
        }
        Duration end = Arguments.read("--until", until, ScenarioOptions::endTime);
        return experiment.mapScenarios(scenario -> scenario.withLimits(
                scenario.limits().withTimeAndEvents(end, scenario.limits().events())));
    }

    private static void check(String file, Experiment experiment, boolean isDryRun) {
        if (experiment.runCount() > Experiment.MAX_RUNS) {
            throw BadInputException.in(
                    file, "the sweep has more than " + Experiment.MAX_RUNS + " runs", "use fewer seeds or values");
        }
        for (var variant : experiment.variants()) {
            if (!isDryRun) {
                variant.scenario().requireActivity(variant.label(file));
            }
            if (!variant.values().isEmpty()) {
                ValidateCommand.checkPlugins(variant.label(file), variant.scenario());
            }
        }
    }

    /** Suggests {@code --vary} for an error in a {@code --set} whose value looks like a comma-separated list. */
    private static Problem withVaryRemedy(Problem error) {
        return error.file().matches("--set [^\\[{(]*,.*")
                ? error.withWording(error.what(), "to compare several values, use --vary instead of --set")
                : error;
    }

    /** Returns the directory for the runs of a variant, together with the command that repeats them. */
    private VariantFolder folder(Path out, String file, Variant variant, SeedRange range, List<Problem> warnings) {
        String name = variant.scenario().name();
        var combinedSettings = new ArrayList<>(settings);
        for (String setting : variant.settings()) {
            if (!settings.contains(setting)) {
                combinedSettings.add(setting);
            }
        }
        String command = StoredRun.launcher() + " run " + ShellWord.quote(file)
                + combinedSettings.stream()
                        .map(setting -> " --set " + ShellWord.quote(setting))
                        .collect(Collectors.joining())
                + (until.isEmpty() ? "" : " --until " + ShellWord.quote(until))
                + StoredRun.pluginOptions();

        String directory = combinedSettings.isEmpty()
                ? variantOfLock(Path.of(file))
                : FolderFiles.variantName(combinedSettings, variant.scenario());
        return new VariantFolder(
                PlatformFiles.withSlashes(Path.of(file).normalize()),
                variant,
                range,
                out.resolve(FolderFiles.toDirectoryName(name)).resolve(directory),
                command,
                warnings);
    }

    /**
     * Returns the name of the variant directory that contains a lock file, or an empty string for any other file. The
     * replay of a variant is written to that directory, so that it does not replace the run of the unmodified scenario.
     */
    private static String variantOfLock(Path file) {
        if (!file.endsWith("scenario.lock.yaml")) {
            return "";
        }
        try {
            String name = String.valueOf(FolderFiles.followLatest(file)
                    .toRealPath()
                    .resolve("../..")
                    .normalize()
                    .getFileName());
            return FolderFiles.isVariantName(name) ? name : "";
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Duration endTime(String text) {
        Duration endTime = Units.time(text);
        if (endTime.isZero()) {
            throw new MalformedTextException("the time must be greater than zero", "use for example --until 1h");
        }
        return endTime;
    }
}
