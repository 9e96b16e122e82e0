package io.ringsim.live;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The scenario of a playground session, to which the user's actions are added as steps. It has no random parts. */
record PlaygroundScript(Scenario scenario) {
    private static final Duration LONGEST_SESSION = Duration.ofDays(365);

    /** Effectively no limit. */
    private static final long UNLIMITED_EVENTS = Long.MAX_VALUE / 2;

    /** Generates the random steps once, so that added steps do not change them. */
    static PlaygroundScript of(Scenario source, long seed) {
        var scenario = ScenarioGenerator.generate(source, seed).withSeed(seed);
        // Sampling is disabled because it ends some time before each step. With sampling, adding a step would change
        // the part of the run that the user has already seen.
        return new PlaygroundScript(scenario.withModel(scenario.model().withoutSampling()));
    }

    /**
     * Returns the script with a further step.
     *
     * @param stepYaml the step without its trigger, such as {@code fault: crash, node: n1}
     * @throws BadInputException if the scenario reader rejects the step
     */
    PlaygroundScript withStep(Duration at, String stepYaml) {
        if (stepYaml.lines().count() != 1) {
            throw BadInputException.in("step", "a step must be one line", "use a step such as fault: crash, node: n1");
        }

        // The step is parsed as part of the whole scenario, so that the reader validates it against the ring.
        var document = ScenarioWriter.toTree(scenarioWithLimitsFrom(at, /* events= */ 0));
        var steps = new ArrayList<>(
                YamlPath.of("timeline", YamlPath.ANY).valuesIn(document).toList());
        steps.add(new Yaml.Flow("{ at: " + Units.formatDuration(at) + ", " + stepYaml + " }"));
        var editedDocument = document.with(YamlPath.of("timeline"), new Yaml.Sequence(Yaml.GENERATED, steps));
        Scenario parsed = ScenarioReader.read(editedDocument, "step", List.of(), new Problems());
        return new PlaygroundScript(scenario.withTimeline(parsed.timeline()));
    }

    /** Returns the scenario that runs while the user watches. */
    Scenario openEndedScenario() {
        return scenarioUntil(LONGEST_SESSION, UNLIMITED_EVENTS);
    }

    /** Returns a scenario that runs at least until the given time. Its limits count from that time and event count. */
    Scenario scenarioUntil(Duration time, long events) {
        var steps = new ArrayList<>(scenario.timeline());
        steps.add(new Step(new Step.At(time), new ClientStep.Wait()));
        return scenarioWithLimitsFrom(time, events).withTimeline(steps);
    }

    private Scenario scenarioWithLimitsFrom(Duration time, long events) {
        var limits = scenario.limits();
        Duration timeLimit = limits.virtual().plusMinutes(time.toMinutes() + 1);
        // If the scenario's own limit is so high that the sum overflows, that limit is kept.
        long eventLimit = Math.max(limits.events(), limits.events() + events);
        return scenario.withLimits(limits.withTimeAndEvents(timeLimit, eventLimit));
    }

    Step lastStep() {
        return scenario.timeline().get(scenario.timeline().size() - 1);
    }

    boolean hasStepsAfter(Duration time) {
        return scenario.timeline().stream()
                .anyMatch(
                        step -> step.start() instanceof Step.At at && at.time().compareTo(time) > 0);
    }

    /** Returns a node name that neither the ring nor a step uses. */
    String unusedName() {
        var usedIds = scenario.nodes();
        int number = usedIds.size() + 1;
        while (usedIds.contains(new NodeId("n" + number))) {
            number++;
        }
        return "n" + number;
    }
}
