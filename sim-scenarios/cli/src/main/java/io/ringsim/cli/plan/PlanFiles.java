package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Outputs;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.scenario.Scenario;
import io.ringsim.yaml.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files that {@code plan} writes. The constructor throws {@link BadInputException} for invalid options.
 *
 * @param scenarioFile the value of {@code --output}; empty if the option is absent
 * @param reportParent the value of {@code --out}
 */
record PlanFiles(String scenarioFile, boolean overwrite, Optional<String> reportParent, boolean omitsReport) {
    PlanFiles {
        Outputs.requireYaml("--output", scenarioFile);
        if (omitsReport && reportParent.isPresent()) {
            throw BadInputException.in("--out", "--no-report writes no run folder", "omit one of them");
        }
        if (scenarioFile.equals("-")) {
            throw BadInputException.in("--output", "standard output carries the plan", "name a file");
        }
        boolean outputExists = !scenarioFile.isEmpty() && Files.exists(Path.of(scenarioFile));
        if (outputExists && !overwrite) {
            throw BadInputException.in(
                    scenarioFile, "the file already exists", "choose another file, or add --overwrite");
        }
    }

    /** Returns the parent directory of the run folder, or empty if no report is to be written. */
    Optional<Path> reportDirectory() {
        return omitsReport ? Optional.empty() : Optional.of(Path.of(reportParent.orElse("out")));
    }

    /** Writes the scenario to the file of {@code --output}, if that option is given. */
    void maybeWriteScenario(Shell shell, Scenario scenario) {
        if (scenarioFile.isEmpty()) {
            return;
        }
        var document = ScenarioWriter.toTree(scenario);
        // Parsing the document rejects a scenario that "ringsim run" would reject later.
        ScenarioReader.read(document, "the scenario for " + scenarioFile, List.of(), new Problems());
        Outputs.write(Path.of(scenarioFile), YamlText.print(document), overwrite);
        shell.printErr("Wrote " + scenarioFile + ". To simulate it: ringsim run " + ShellWord.quote(scenarioFile));
    }
}
