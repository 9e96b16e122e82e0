package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.Shell;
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
import java.util.Objects;
import java.util.Optional;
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
            description = "Overrides a scenario value, for example model.ring_delay=10s or timeline.0.at=1m.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--vary",
            paramLabel = "KEY=A,B,C",
            description =
                    "Runs a sweep: one variant for each value, all with the same seeds. A value can be a range: 1..7, or 100GiB..200GiB:20GiB with a step. Repeat it to run every combination.")
    private List<String> varied = new ArrayList<>();

    @Option(names = "--until", paramLabel = "TIME", description = "Stops the run at this virtual time.")
    private String until = "";

    /** The experiment of one file, and the folder of each of its variants. */
    record Loaded(Experiment experiment, List<VariantFolder> variants) {
        String path() {
            return variants.get(0).file();
        }
    }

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
        var seen = new HashSet<Path>();
        var experiments = new LinkedHashMap<String, Experiment>();
        var naming = new ScenarioNames();
        for (String name : ScenarioFiles.withoutBases(names, shell)) {
            for (String file : ScenarioFiles.expand(name)) {
                if (!seen.add(ScenarioNames.absolute(file))) {
                    continue;
                }
                var problems = new Problems();
                try {
                    var experiment = adjusted(ScenarioFiles.readExperiment(file, settings, varied, problems, shell));
                    check(file, experiment, isDryRun);
                    experiments.put(file, experiment);
                    naming.add(name, file, experiment.first().name());
                } catch (BadInputException bad) {
                    errors.addAll(bad.problems());
                }
                warnings.addAll(problems.warnings());
            }
        }
        shell.warn(List.copyOf(warnings));
        var problems = new Problems();
        errors.stream().map(ScenarioOptions::suggestingVary).forEach(problems::add);
        problems.throwIfAny();
        var loaded = new ArrayList<Loaded>();
        naming.unique().forEach((file, name) -> {
            var experiment = Objects.requireNonNull(experiments.get(file)).map(scenario -> scenario.withName(name));
            loaded.add(new Loaded(
                    experiment,
                    experiment.variants().stream()
                            .map(variant -> folder(out, file, variant, experiment.seedRange()))
                            .toList()));
        });
        return loaded;
    }

    private Experiment adjusted(Experiment written) {
        var range = seeds.isEmpty()
                ? written.seeds().filter(any -> seed.isEmpty())
                : Optional.of(Arguments.read("--seeds", seeds, ExperimentReader::seedRange));
        var experiment = new Experiment(written.variants(), range)
                .map(scenario -> seed.map(scenario::withSeed).orElse(scenario));
        if (until.isEmpty()) {
            return experiment;
        }
        Duration end = Arguments.read("--until", until, ScenarioOptions::endTime);
        return experiment.map(scenario -> scenario.withLimits(
                scenario.limits().with(end, scenario.limits().events())));
    }

    private static void check(String file, Experiment experiment, boolean isDryRun) {
        if (experiment.runs() > Experiment.MAX_RUNS) {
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

    private static Problem suggestingVary(Problem error) {
        return error.file().matches("--set [^\\[{(]*,.*")
                ? error.reworded(error.what(), "to compare several values, use --vary instead of --set")
                : error;
    }

    private VariantFolder folder(Path out, String file, Variant variant, SeedRange range) {
        String name = variant.scenario().name();
        var combinedSettings = new ArrayList<>(settings);
        variant.settings().stream()
                .filter(setting -> !settings.contains(setting))
                .forEach(combinedSettings::add);
        String command = StoredRun.launcher() + " run " + ShellWord.quoted(file)
                + combinedSettings.stream()
                        .map(setting -> " --set " + ShellWord.quoted(setting))
                        .collect(Collectors.joining())
                + (until.isEmpty() ? "" : " --until " + ShellWord.quoted(until))
                + StoredRun.pluginOptions();

        String directory = combinedSettings.isEmpty()
                ? variantOfLock(Path.of(file))
                : FolderFiles.variantName(combinedSettings, variant.scenario());
        return new VariantFolder(
                PlatformFiles.withSlashes(Path.of(file).normalize()),
                variant,
                range,
                out.resolve(FolderFiles.name(name)).resolve(directory),
                command);
    }

    /** Returns the variant directory of a lock file, or an empty name. Repeating a variant must not replace the plain run. */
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
