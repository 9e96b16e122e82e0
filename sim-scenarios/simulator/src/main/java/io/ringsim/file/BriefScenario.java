package io.ringsim.file;

import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.scenario.Scenario;
import io.ringsim.yaml.BlockYaml;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlPath;
import io.ringsim.yaml.YamlText;
import java.util.List;
import java.util.Optional;

/**
 * Writes a scenario in short form, omitting empty lists and the {@code model:} settings that equal the defaults of its
 * profile.
 */
public final class BriefScenario {
    private static final YamlPath MODEL = YamlPath.of("model");

    private BriefScenario() {}

    /** Returns YAML that parses to the same scenario. */
    public static String write(Scenario scenario) {
        var emptyLists = new BlockYaml();
        emptyLists.list("timeline", List.of(), Object::toString);
        emptyLists.list("expect", List.of(), Object::toString);
        var fullDocument = ScenarioWriter.toTree(scenario).minus(emptyLists.toTree());
        // The defaults are found by reading the scenario without its model. The full document is the fallback if that
        // read fails, or if omitting a setting changes the scenario because its default depends on another setting.
        var briefDocument = read(fullDocument.without(MODEL))
                .map(defaultScenario -> Yaml.Mapping.EMPTY.with(
                        MODEL, ScenarioWriter.toTree(defaultScenario).child("model")))
                .map(fullDocument::minus)
                .filter(document -> read(document).equals(read(fullDocument)));
        return YamlText.print(briefDocument.orElse(fullDocument));
    }

    private static Optional<Scenario> read(Yaml.Mapping document) {
        try {
            return Optional.of(ScenarioReader.read(document, "brief", List.of(), new Problems()));
        } catch (BadInputException invalid) {
            return Optional.empty();
        }
    }
}
