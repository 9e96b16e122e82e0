package io.ringsim.testkit;

import io.ringsim.experiment.EveryMessage;
import io.ringsim.file.Experiment;
import io.ringsim.file.ExperimentReader;
import io.ringsim.file.LoggedWarnings;
import io.ringsim.file.ScenarioDirectory;
import io.ringsim.file.Variant;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import io.ringsim.report.FolderFiles;
import io.ringsim.run.RingRunner;
import io.ringsim.runtime.commandline.BuildTool;
import io.ringsim.runtime.commandline.SeedRange;
import io.ringsim.runtime.commandline.SweepProperties;
import io.ringsim.runtime.junit.SeededTests;
import io.ringsim.scenario.Scenario;
import io.ringsim.storage.disk.PlatformFiles;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Scenario files as dynamic tests, one for each file, variant and seed. Obtain it from {@link RingScenario#files}. Immutable and
 * thread-safe.
 *
 * <pre>{@code
 * public @TestFactory java.util.stream.Stream<DynamicTest> scenarios() {
 *     return RingScenario.files("src/test/scenarios").seeds(20).tests();
 * }
 * }</pre>
 *
 * <p>The system properties {@code ringsim.seed} and {@code ringsim.seeds} select seeds as for a {@link RingTest}, and
 * {@code ringsim.scenario} selects one file by its path. Each can also be an environment variable, such as
 * {@code RINGSIM_SCENARIO}.
 */
public final class ScenarioFolder {
    private static final String FILE_PROPERTY = "ringsim.scenario";

    /** One variant and seed of a scenario file. {@code name} is the file's path within the folder. */
    private record Case(Path file, String name, Variant variant, long seed) {}

    private final Path folder;
    private final Optional<SeedRange> seeds;

    ScenarioFolder(Path folder, Optional<SeedRange> seeds) {
        this.folder = folder;
        this.seeds = seeds;
    }

    /**
     * Returns a copy that runs each file with the seeds from 1 to {@code count}. By default, a file runs with its
     * {@code seed} or {@code seeds}.
     *
     * @throws IllegalArgumentException if the count is less than 1
     */
    public ScenarioFolder seeds(int count) {
        return new ScenarioFolder(folder, Optional.of(new SeedRange(1, RingScenario.requirePositive("seeds", count))));
    }

    /**
     * Returns the tests, ordered by path and seed. An invalid file gives one test that fails with all its errors.
     *
     * @return the tests, to be returned from a {@code @TestFactory} method
     * @throws IllegalArgumentException if the folder or the selected file is missing, or the folder has no scenario file
     * @throws UncheckedIOException if the folder cannot be listed
     */
    public Stream<DynamicTest> tests() {
        var factory = TestMethod.nextExecutionOfCaller(ScenarioFolder.class);
        var selectedFile = property(FILE_PROPERTY).map(name -> toAbsolute(Path.of(name)));
        if (selectedFile.isPresent() && !Files.isRegularFile(selectedFile.get())) {
            throw new IllegalArgumentException(selectedFile.get() + " is not a file; correct -D" + FILE_PROPERTY);
        }
        return listFiles().stream()
                .filter(file -> selectedFile.map(toAbsolute(file)::equals).orElse(true))
                .flatMap(file -> testsOf(file, factory));
    }

    private List<Path> listFiles() {
        if (!Files.exists(folder)) {
            throw new IllegalArgumentException(
                    toAbsolute(folder) + " does not exist; give the path of a folder with scenario files");
        }
        var files = ScenarioDirectory.list(folder);
        if (files.isEmpty()) {
            throw new IllegalArgumentException(
                    toAbsolute(folder) + " has no .yaml or .yml file; add a scenario, or correct the path");
        }
        return files;
    }

    private Stream<DynamicTest> testsOf(Path file, TestMethod factory) {
        var name = file.equals(folder)
                ? String.valueOf(file.getFileName())
                : PlatformFiles.withSlashes(folder.relativize(file));
        Experiment experiment;
        try {
            experiment = LoggedWarnings.read(problems -> ExperimentReader.read(
                            Source.read(file), toAbsolute(file.resolve("..")), List.of(), List.of(), problems))
                    .mapScenarios(scenario -> scenario.requireActivity(file.toString()));
        } catch (BadInputException invalid) {
            return Stream.of(DynamicTest.dynamicTest(name, () -> {
                throw new AssertionError(invalid.getMessage());
            }));
        }

        var selected = SeededTests.selectedSeeds(ScenarioFolder::property);
        boolean isSingleSeed = selected.filter(range -> range.count() == 1).isPresent();
        var range = selected.or(() -> seeds).orElse(experiment.seedRange());
        var seeded = new Experiment(experiment.variants(), Optional.of(range), experiment.everyMessage());
        return EveryMessage.expand(file.toString(), seeded, new RingRunner()).variants().stream()
                .flatMap(variant -> range.stream()
                        .mapToObj(seed -> testOf(new Case(file, name, variant, seed), factory, isSingleSeed)));
    }

    private static DynamicTest testOf(Case testCase, TestMethod factory, boolean keepsReport) {
        var variant = testCase.variant();
        return DynamicTest.dynamicTest(variant.label(testCase.name()) + ", seed " + testCase.seed(), () -> {
            var properties = List.of(Map.entry(FILE_PROPERTY, testCase.file().toString()));
            var command =
                    BuildTool.current().replayCommand(factory.type(), factory.name(), testCase.seed(), properties);
            var reports = factory.folder()
                    .resolve(testCase.name())
                    .resolve(FolderFiles.variantName(variant.settings(), variant.scenario()));
            run(variant.scenario(), testCase.seed(), new TestReport(reports, command, keepsReport));
        });
    }

    private static void run(Scenario scenario, long seed, TestReport report) {
        report.startTimer();
        report.requirePassed(
                scenario, report.runWithSeedDetails(seed, () -> new RingRunner().run(scenario, seed, report)));
    }

    private static Path toAbsolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static Optional<String> property(String name) {
        return SweepProperties.system().value(name);
    }
}
