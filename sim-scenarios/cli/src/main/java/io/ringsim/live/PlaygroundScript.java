package io.ringsim.live;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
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
import java.util.function.Consumer;

/**
 * The scenario of a playground session, to which the user's actions are added as steps. It has no random parts.
 *
 * @param steps the text of each step of the timeline, as a file has it
 */
record PlaygroundScript(Scenario scenario, List<String> steps) {
    private static final YamlPath TIMELINE = YamlPath.of("timeline");
    private static final List<String> RELATIVE_KEYS = List.of("after", "with");

    private static final Duration LONGEST_SESSION = Duration.ofDays(365);

    /** Effectively no limit. */
    private static final long UNLIMITED_EVENTS = Long.MAX_VALUE / 2;

    private PlaygroundScript(Scenario scenario) {
        this(
                scenario,
                stepsIn(ScenarioWriter.toTree(scenario)).stream()
                        .map(Yaml::inline)
                        .toList());
    }

    private static List<Yaml> stepsIn(Yaml.Mapping document) {
        return new ArrayList<>(
                YamlPath.of("timeline", YamlPath.ANY).valuesIn(document).toList());
    }

    /** Generates the random steps once, so that added steps do not change them. */
    static PlaygroundScript of(Scenario source, long seed) {
        var scenario = ScenarioGenerator.generate(source, seed).withSeed(seed);
        // Sampling is disabled because it ends some time before each step. With sampling, adding a step would change
        // the part of the run that the user has already seen.
        return new PlaygroundScript(scenario.withModel(scenario.model().withEveryRequestAndFile()));
    }

    /**
     * Returns the script with a further step. A step without a trigger starts now, and one with only {@code when} waits
     * for its condition from now on.
     *
     * @param text a line of a file's timeline, with or without its dash and its braces
     * @param startsNow whether {@code after} or {@code with} is replaced, because the step that it names is in the past
     * @throws BadInputException if the scenario reader rejects the step, or if its time has passed
     */
    PlaygroundScript withStep(Duration now, String text, boolean startsNow) {
        var step = parse(text);
        if (startsNow) {
            for (var key : RELATIVE_KEYS) {
                step = step.without(YamlPath.of(key));
            }
        }
        var keys = step.entries().keySet();
        var at = "at: " + Units.formatDuration(now);
        var added = new ArrayList<Yaml>();
        if (keys.contains("at") || RELATIVE_KEYS.stream().anyMatch(keys::contains)) {
            added.add(step);
        } else if (keys.contains("when") || (startsNow && keys.contains("wait"))) {
            // The condition may have been true earlier, and at cannot be combined with it.
            added.add(new Yaml.Flow("{ " + at + ", do: wait }"));
            added.add(step.with(YamlPath.of("with"), new Yaml.Flow(Step.PREVIOUS)));
        } else {
            added.add(step.with(YamlPath.of("at"), new Yaml.Flow(Units.formatDuration(now))));
        }
        var extended = edit(now, timeline -> timeline.addAll(added));
        if (extended.lastStep().start() instanceof Step.At start && start.time().compareTo(now) < 0) {
            throw BadInputException.in(
                    "step", Units.formatDuration(start.time()) + " has passed", "omit at, or use " + at + " or later");
        }
        return extended;
    }

    private static Yaml.Mapping parse(String text) {
        var line = text.strip().replaceFirst("^-\\s+", "");
        var problems = new Problems();
        var parsed = Yaml.read(Source.of("step", line.startsWith("{") ? line : "{ " + line + "\n }"), problems);
        problems.throwIfAny();
        if (line.lines().count() != 1 || !(parsed.orElse(null) instanceof Yaml.Mapping step)) {
            throw BadInputException.in("step", "a step must be one line", "use a step such as fault: crash, node: n1");
        }
        return step;
    }

    /**
     * Returns the script without the first step that has the given text.
     *
     * @throws BadInputException if there is no such step, or if another step or an expectation depends on it
     */
    PlaygroundScript withoutStep(Duration now, String text) {
        int index = steps.indexOf(text);
        if (index < 0) {
            throw BadInputException.in("step", "the timeline has no such step", "choose one from the list");
        }
        var timeline = scenario.timeline();
        if (index + 1 < timeline.size() && followsPrevious(timeline.get(index + 1))) {
            throw BadInputException.in(
                    "step", "the next step starts relative to this one", "first remove " + steps.get(index + 1));
        }
        // The step that only marks the time of the click goes with the step that waits for a condition.
        boolean hasMarker = index > 0
                && timeline.get(index).start() instanceof Step.With
                && followsPrevious(timeline.get(index))
                && timeline.get(index - 1).action() instanceof ClientStep.Wait
                && timeline.get(index - 1).name().isEmpty();
        return edit(
                now,
                items -> items.subList(hasMarker ? index - 1 : index, index + 1).clear());
    }

    private static boolean followsPrevious(Step step) {
        return step.start() instanceof Step.Relative relative && relative.step().equals(Step.PREVIOUS);
    }

    /** Changes the timeline, and reads it as part of the whole scenario, so that it is validated against the ring. */
    private PlaygroundScript edit(Duration now, Consumer<List<Yaml>> change) {
        var document = ScenarioWriter.toTree(scenarioWithLimitsFrom(now, /* events= */ 0));
        var timeline = stepsIn(document);
        change.accept(timeline);
        var edited = document.with(TIMELINE, new Yaml.Sequence(Yaml.GENERATED, timeline));
        Scenario parsed = ScenarioReader.read(edited, "step", List.of(), new Problems());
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
