package io.ringsim.cli.run;

import io.ringsim.cli.terminal.LauncherAgent;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.file.Experiment;
import io.ringsim.file.ExperimentReader;
import io.ringsim.file.ScenarioDirectory;
import io.ringsim.file.ScenarioReader;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.StoredRun;
import io.ringsim.scenario.Scenario;
import io.ringsim.storage.disk.PlatformFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Loads scenarios from files by path, and built-in scenarios by name. */
public final class ScenarioFiles {
    private static final String SUITE_PREFIX = "suites/";

    private ScenarioFiles() {}

    /** Reads a scenario file or a built-in scenario. The name {@code -} reads standard input. */
    public static Scenario read(String name, List<String> overrides, Problems problems, Shell shell) {
        return LauncherAgent.installFor(locateAndRead(
                name, shell, (source, folder) -> ScenarioReader.read(source, folder, overrides, problems)));
    }

    /** Reads all variants of a scenario file or a built-in scenario. */
    static Experiment readExperiment(
            String name, List<String> overrides, List<String> varied, Problems problems, Shell shell) {
        return locateAndRead(
                        name,
                        shell,
                        (source, folder) -> ExperimentReader.read(source, folder, overrides, varied, problems))
                .mapScenarios(LauncherAgent::installFor);
    }

    /**
     * Returns the scenario files of a directory, or the scenarios of a built-in suite, or else just the name.
     *
     * @throws BadInputException if a directory has no scenario file
     */
    static List<String> expand(String name) {
        var builtIn = Suites.members(name);
        if (!Files.isDirectory(Path.of(name))) {
            return builtIn;
        }
        var files = ScenarioDirectory.list(Path.of(name)).stream()
                .map(PlatformFiles::withSlashes)
                .toList();
        if (files.isEmpty() && Suites.source(withoutPrefix(builtIn.get(0))).isEmpty()) {
            throw BadInputException.in(
                    name,
                    "the directory has no scenario file",
                    "add a .yaml file; run folders and names that begin with '_' or '.' are skipped");
        }
        return files.isEmpty() ? builtIn : files;
    }

    /**
     * Returns the names without the base files, which other scenarios extend and which a shell pattern can match by
     * accident. Prints a note for each omitted file. Returns all names if all of them are base files.
     */
    static List<String> withoutBases(List<String> names, Shell shell) {
        var bases = new ArrayList<String>();
        var scenarios = new ArrayList<String>();
        for (String name : names) {
            if (ScenarioReader.isBase(Path.of(name)) && !Files.isDirectory(Path.of(name))) {
                bases.add(name);
            } else {
                scenarios.add(name);
            }
        }
        if (scenarios.isEmpty()) {
            return names;
        }
        bases.forEach(base -> shell.printErr(base + ": a base, which is read only through the files that extend it"));
        return scenarios;
    }

    /** Returns the scenario of a stored run. */
    static Scenario read(StoredRun stored) {
        System.getProperties().putIfAbsent("ringsim.log", "OFF"); // the nodes did not log in the original run either
        return LauncherAgent.installFor(ScenarioReader.read(stored.lockFile()));
    }

    /**
     * Passes the text of a file or of a built-in scenario to the reader, along with the directory for relative paths. A
     * file takes precedence over a built-in scenario of the same name.
     */
    private static <T> T locateAndRead(String name, Shell shell, BiFunction<Source, Path, T> reader) {
        Path file = FolderFiles.followLatest(Path.of(name));
        Optional<Source> suite = Suites.source(withoutPrefix(name));
        // A directory with the same name may just hold earlier runs of the built-in scenario.
        boolean isFile = Files.exists(file) && !Files.isDirectory(file);
        if (suite.isPresent() && !isFile) {
            return reader.apply(suite.get(), Path.of("."));
        }
        boolean hasExtension = name.matches(".*\\.[A-Za-z]+");
        boolean looksLikeBuiltIn = !name.equals("-") && !file.isAbsolute() && !hasExtension;
        if (looksLikeBuiltIn && !Files.exists(file)) {
            throw BadInputException.in(
                    name,
                    "no such file or built-in scenario",
                    Files.exists(Path.of(name + ".yaml"))
                            ? "did you mean " + name + ".yaml?"
                            : Source.remedy(file, Suites.remedy(withoutPrefix(name))));
        }
        Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(Path.of("."));
        return reader.apply(shell.read(name), folder);
    }

    private static String withoutPrefix(String name) {
        return name.startsWith(SUITE_PREFIX) ? name.substring(SUITE_PREFIX.length()) : name;
    }
}
