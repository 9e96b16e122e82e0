package io.ringsim.file;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.Step;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads a single step for a running scenario, with the syntax, defaults and errors of {@code timeline:}. */
public final class StepReader {
    private StepReader() {}

    /**
     * Returns the actions of a step: one for each node if the step targets a group.
     *
     * @param keys the keys of the step without {@code at}, in YAML flow style without braces
     * @param nodes the nodes that exist now
     * @throws IllegalArgumentException if the step is invalid
     */
    public static List<Step.Action> read(String keys, Scenario scenario, List<RingSpec.Node> nodes) {
        var problems = new Problems();
        var parsedStep = Yaml.read(Source.of("step", "{ at: 0s, " + keys + " }"), problems);
        requireValid(keys, problems);
        var step = parsedStep.orElseThrow();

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
        Keys.of(step, "step", problems).ifPresent(StepReader::rejectTimelineKeys);
        var timeline = reader.read(List.of(step));
        timeline.checks().checkNeeds(scenario.membership(), /* isOnlyProfile= */ true);
        requireValid(keys, problems);
        return timeline.steps().stream().map(Step::action).toList();
    }

    private static void rejectTimelineKeys(Keys step) {
        for (var key : step.presentKeys(List.of("name", "repeat", "if_present"))) {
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
    private static void requireValid(String keys, Problems problems) {
        var messages = Stream.concat(problems.errors().stream(), problems.warnings().stream())
                .map(problem -> "{ " + keys + " }: " + problem.what() + "; " + problem.remedy())
                .toList();
        if (!messages.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", messages));
        }
    }
}
