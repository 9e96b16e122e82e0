package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.experiment.VariantFolder;
import io.ringsim.input.BadInput;
import io.ringsim.input.MalformedText;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Units;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.StoredRun;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.file.Experiment;
import io.ringsim.scenario.file.ExperimentReader;
import io.ringsim.scenario.file.Variant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code run} that decide what runs: the files, their settings and the seeds. */
final class ScenarioOptions {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE|SUITE",
            completionCandidates = Suites.Names.class,
            description = "Scenario files, or names from suite list.")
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
                    "Runs a sweep: one variant for each value, all with the same seeds. Repeat it to run every combination.")
    private List<String> varied = new ArrayList<>();

    @Option(names = "--until", paramLabel = "TIME", description = "Stops the run at this virtual time.")
    private String until = "";

    /** The experiment of one file, and the folder of each of its variants. */
    record Loaded(Experiment experiment, List<VariantFolder> variants) {}

    /** Reads all variants of all files. Errors in any of them are reported together. */
    List<Loaded> load(Shell shell, Path out, boolean isDryRun) {
        if (!seeds.isEmpty() && seed.isPresent()) {
            throw BadInput.in("--seeds", "--seed and --seeds cannot be combined", "omit one of them");
        }
        var errors = new LinkedHashSet<Problem>();
        var files = names.stream().flatMap(any -> Suites.members(any).stream()).toList();
        var experiments = new ArrayList<Experiment>();
        for (String file : files) {
            var problems = new Problems();
            try {
                var experiment = adjusted(ScenarioFiles.readExperiment(file, settings, varied, problems, shell));
                check(file, experiment, isDryRun);
                experiments.add(experiment);
            } catch (BadInput bad) {
                errors.addAll(bad.problems());
            }
            shell.warn(problems.warnings());
        }
        var all = new Problems();
        errors.stream().map(ScenarioOptions::suggestingVary).forEach(all::add);
        all.throwIfAny();
        var loaded = new ArrayList<Loaded>();
        for (var experiment : experiments) {
            String file = files.get(loaded.size());
            boolean isAmbiguous = experiments.stream()
                            .filter(other -> other.first()
                                    .name()
                                    .equalsIgnoreCase(experiment.first().name()))
                            .count()
                    > 1;
            loaded.add(new Loaded(
                    experiment,
                    experiment.variants().stream()
                            .map(variant -> folder(out, file, variant, isAmbiguous))
                            .toList()));
        }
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
        return experiment.map(
                scenario -> scenario.with(new Limits(end, scenario.limits().events())));
    }

    private static void check(String file, Experiment experiment, boolean isDryRun) {
        if (experiment.runs() > Experiment.MAX_RUNS) {
            throw BadInput.in(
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
                ? new Problem(
                        error.file(),
                        error.line(),
                        error.column(),
                        error.length(),
                        false,
                        error.what(),
                        "to compare several values, use --vary instead of --set",
                        error.text())
                : error;
    }

    private VariantFolder folder(Path out, String file, Variant variant, boolean isAmbiguous) {
        String name = variant.scenario().name();
        var all = new ArrayList<>(settings);
        all.addAll(variant.settings());
        String command = StoredRun.launcher() + " run " + StoredRun.quoted(file)
                + all.stream()
                        .map(setting -> " --set " + StoredRun.quoted(setting))
                        .collect(Collectors.joining()) + (until.isEmpty() ? "" : " --until " + StoredRun.quoted(until))
                + StoredRun.pluginOptions();
        if (isAmbiguous) {
            all.add("file=" + Path.of(file).getFileName());
        }
        String directory =
                all.isEmpty() ? variantOfLock(Path.of(file)) : FolderFiles.variantName(all, variant.scenario());
        return new VariantFolder(
                isAmbiguous ? file : name,
                variant,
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
            throw new MalformedText("the time must be greater than zero", "use for example --until 1h");
        }
        return endTime;
    }
}
