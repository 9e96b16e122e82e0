package io.ringsim.file;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Step;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlPath;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads a single step for a running scenario, with the syntax, defaults and errors of {@code timeline:}. */
public final class StepReader {
    private static final Yaml START = new Yaml.Flow("0s").withLocations("step");

    private StepReader() {}

    /** Returns whether a text is a step {@code do: set}, whether or not its other keys are valid. */
    public static boolean isSettingChange(String text) {
        var problems = new Problems();
        return Yaml.read(Source.of("step", text), problems)
                .flatMap(step -> Keys.of(step, "step", problems))
                .filter(keys -> TimelineReader.hasValue(keys, "do", SettingChange.NAME))
                .isPresent();
    }

    /**
     * Returns the actions of a step: one for each node if the step targets a group.
     *
     * @param text the step as a YAML mapping, without {@code at}
     * @param nodes the nodes that exist now
     * @throws IllegalArgumentException if the step is invalid
     */
    public static List<Step.Action> read(String text, Scenario scenario, List<RingSpec.Node> nodes) {
        var problems = new Problems();
        var parsedStep = Yaml.read(Source.of("step", text), problems);
        parsedStep.flatMap(yaml -> Keys.of(yaml, "step", problems)).ifPresent(StepReader::rejectTimelineKeys);
        requireValid(text, problems);
        var step = ((Yaml.Mapping) parsedStep.orElseThrow()).with(YamlPath.of("at"), START);

        var symbols = new ScenarioSymbols(problems);
        symbols.setRing(withNodes(scenario.ring(), nodes));
        symbols.setMembership(scenario.membership());
        symbols.setKeyspaces(scenario.keyspaces(), scenario.profile());
        if (!scenario.workloads().isEmpty()) {
            symbols.setWorkloads(scenario.workloads());
        }
        nodes.forEach(node -> symbols.addNode(node.node(), step.place()));
        symbols.setModel(scenario.model());

        var reader = new TimelineReader(
                symbols, new RingReader(symbols, scenario.profile(), /* isProfileOverridden= */ false));
        var timeline = reader.read(List.of(step));
        timeline.checks().checkNeeds(scenario.membership(), /* isOnlyProfile= */ true);
        requireValid(text, problems);
        return timeline.steps().stream().map(Step::action).toList();
    }

    private static void rejectTimelineKeys(Keys step) {
        for (var key : step.presentKeys(List.of("at", "name", "repeat", "if_present"))) {
            step.error(
                    key, key + " is available only in a timeline", "use a variable, a loop or a condition in the test");
        }
    }

    private static RingSpec withNodes(RingSpec ring, List<RingSpec.Node> nodes) {
        var datacenters = new ArrayList<RingSpec.Datacenter>();
        for (var dc : ring.datacenters()) {
            var localNodes = nodes.stream()
                    .filter(node -> node.location().datacenter().equals(dc.name()))
                    .toList();
            datacenters.add(new RingSpec.Datacenter(dc.name(), dc.racks(), dc.numTokens(), localNodes));
        }
        return ring.withDatacenters(datacenters);
    }

    /** Throws if any problem has been reported. A warning counts too, because it means that the step has no effect. */
    private static void requireValid(String text, Problems problems) {
        var messages = Stream.concat(problems.errors().stream(), problems.warnings().stream())
                .map(problem -> text + ": " + problem.what() + "; " + problem.remedy())
                .toList();
        if (!messages.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", messages));
        }
    }
}
