package io.ringsim.file;

import io.ringsim.input.BadInput;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes a scenario in short form, omitting empty lists and the {@code model:} settings that equal the defaults of its
 * profile.
 */
public final class BriefScenario {
    private static final String MODEL = "model:";
    private static final Set<String> EMPTY = new TreeSet<>(List.of("timeline: []", "expect: []"));

    private BriefScenario() {}

    /** Returns YAML that parses to the same scenario. */
    public static String write(Scenario scenario) {
        var lines = ScenarioWriter.write(scenario)
                .lines()
                .filter(line -> !EMPTY.contains(line))
                .toList();
        var model = model(lines);
        int place = Math.max(0, lines.indexOf(MODEL));
        var others = new ArrayList<>(lines.subList(0, place));
        others.addAll(lines.subList(place + model.size(), lines.size()));
        others.addAll(place, without(model, defaults(others)));
        return String.join("\n", others) + "\n";
    }

    /** Returns the lines of the {@code model:} section, starting with its heading. */
    private static List<String> model(List<String> lines) {
        int begin = lines.indexOf(MODEL);
        if (begin < 0) {
            return List.of();
        }
        int end = begin + 1;
        while (end < lines.size() && lines.get(end).startsWith("  ")) {
            end++;
        }
        return lines.subList(begin, end);
    }

    /**
     * Returns the {@code model:} lines that the scenario would have by default, or an empty list if the scenario is
     * invalid without its own section.
     */
    private static List<String> defaults(List<String> others) {
        try {
            var plain = ScenarioReader.read(
                    Source.of("brief.yaml", String.join("\n", others)), Path.of("."), List.of(), new Problems());
            return model(ScenarioWriter.write(plain).lines().toList());
        } catch (BadInput invalid) {
            return List.of();
        }
    }

    /** Returns the lines that differ from the defaults, with their section headings. */
    private static List<String> without(List<String> model, List<String> defaults) {
        var kept = new ArrayList<String>();
        var section = "";
        var inSection = "";
        for (int i = 0; i < model.size(); i++) {
            var line = model.get(i);
            section = line.endsWith(":") ? line : line.startsWith("    ") ? section : "";
            if (line.endsWith(":") || (i < defaults.size() && line.equals(defaults.get(i)))) {
                continue;
            }
            if (kept.isEmpty()) {
                kept.add(MODEL);
            }
            if (!section.isEmpty() && !section.equals(MODEL) && !section.equals(inSection)) {
                kept.add(section);
                inSection = section;
            }
            kept.add(line);
        }
        return kept;
    }
}
