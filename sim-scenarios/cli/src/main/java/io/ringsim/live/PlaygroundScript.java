package io.ringsim.live;

import io.ringsim.check.expectation.Expectations;
import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The scenario of a playground session, to which the user's actions are added as steps. It has no random parts.
 *
 * <p>A step may name a node or a state that no step brings yet. A scenario with such a step is invalid, so the step
 * <em>waits</em> outside the timeline, and enters it together with the step that it needs.
 *
 * @param steps the text of each step of the timeline, as a file has it
 * @param waiting the text of each waiting step, as the user has entered it
 */
record PlaygroundScript(Scenario scenario, List<String> steps, List<String> waiting) {
    private static final YamlPath TIMELINE = YamlPath.of("timeline");
    private static final YamlPath AT = YamlPath.of("at");
    private static final YamlPath WITH = YamlPath.of("with");
    private static final YamlPath WHEN = YamlPath.of("when");

    /** Matches the errors of the scenario reader that a further step can resolve. PlaygroundScriptTest has each of them. */
    private static final Pattern MISSING_STEP = Pattern.compile("unknown node .*|.*no step (?!is named).*");

    private static final String REMOVE_DEPENDENT = "remove that step first";
    private static final Duration LONGEST_SESSION = Duration.ofDays(365);

    /** Effectively no limit. */
    private static final long UNLIMITED_EVENTS = Long.MAX_VALUE / 2;

    /**
     * The result of adding an entry.
     *
     * @param steps the steps to which the entry expands; empty if it waits
     */
    record Addition(PlaygroundScript script, List<Step> steps) {}

    private PlaygroundScript(Scenario scenario, List<String> waiting) {
        this(
                scenario,
                stepsIn(ScenarioWriter.toTree(scenario)).stream()
                        .map(Yaml::inline)
                        .toList(),
                List.copyOf(waiting));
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
        return new PlaygroundScript(scenario.withModel(scenario.model().withEveryRequestAndFile()), List.of());
    }

    /**
     * Adds an entry, followed by the waiting steps that it makes valid.
     *
     * @param text a line of a file's timeline, with or without its dash and its braces
     * @param startsNow whether {@code after} or {@code with} is replaced, because the step that it names is in the past
     * @throws BadInputException if the scenario reader rejects the entry, or if its time has passed
     */
    Addition add(Duration now, String text, boolean startsNow) {
        var entry = parse(text);
        var passed = passedTime(entry, now).map(Units::formatDuration);
        if (passed.isPresent()) {
            throw BadInputException.in(
                    "step",
                    passed.get() + " has passed",
                    "omit at, or use at: " + Units.formatDuration(now) + " or later");
        }
        PlaygroundScript extended;
        try {
            extended = append(now, entry, startsNow);
        } catch (BadInputException invalid) {
            for (var problem : invalid.problems()) {
                if (!mayWait(entry, problem)) {
                    throw BadInputException.in("step", problem.what(), problem.remedy(), invalid);
                }
            }
            var longer = new ArrayList<>(waiting);
            longer.add(text.strip());
            return new Addition(new PlaygroundScript(scenario, longer), List.of());
        }
        var added = extended.scenario.timeline().subList(steps.size(), extended.steps.size());
        var start = Collections.max(List.of(now, added.getFirst().start().earliest()));
        return new Addition(extended.withReadySteps(start), added);
    }

    /** Returns the entry's {@code at} if it is before a time. No step of an entry starts before its {@code at}. */
    private static Optional<Duration> passedTime(Yaml.Mapping entry, Duration now) {
        return Keys.of(entry, "step", new Problems())
                .flatMap(keys -> keys.read("at", Units::time))
                .filter(at -> at.compareTo(now) < 0);
    }

    /** Returns whether an entry with this error may wait. A fault's unknown target is a typo, unless it is the next node. */
    private boolean mayWait(Yaml.Mapping entry, Problem problem) {
        boolean isTypo = problem.path().contains("node") && !problem.what().endsWith(" " + unusedName());
        return needsStep(problem) && (has(entry, "when") || (has(entry, "fault") && !isTypo));
    }

    private static boolean needsStep(Problem problem) {
        return MISSING_STEP.matcher(problem.what()).matches();
    }

    private static boolean has(Yaml.Mapping entry, String key) {
        return entry.entries().containsKey(key);
    }

    /** Moves each waiting step that has become valid to the timeline, where it starts no earlier than the given time. */
    private PlaygroundScript withReadySteps(Duration start) {
        for (var text : waiting) {
            var entry = parse(text);
            var timely = passedTime(entry, start).isPresent() ? entry.without(AT) : entry;
            PlaygroundScript extended;
            try {
                extended = withoutWaiting(text).append(start, timely, /* startsNow= */ true);
            } catch (BadInputException invalid) {
                for (var problem : invalid.problems()) {
                    if (!needsStep(problem)) {
                        throw BadInputException.in(
                                "step", problem.what(), "first remove the waiting step " + text, invalid);
                    }
                }
                continue;
            }
            return extended.withReadySteps(start);
        }
        return this;
    }

    private PlaygroundScript withoutWaiting(String text) {
        var shorter = new ArrayList<>(waiting);
        shorter.remove(text);
        return new PlaygroundScript(scenario, shorter);
    }

    /** Appends an entry. Without a trigger it starts now, and with only {@code when} it waits for its condition from now on. */
    private PlaygroundScript append(Duration now, Yaml.Mapping entry, boolean startsNow) {
        boolean isRelative = has(entry, "after") || has(entry, "with");
        if (has(entry, "at") || (isRelative && !startsNow)) {
            return edit(now, timeline -> timeline.add(entry));
        }
        var step = entry.without(WITH).without(YamlPath.of("after"));
        var at = new Yaml.Flow(Units.formatDuration(now));
        if (!has(entry, "when") && !(isRelative && has(entry, "wait"))) {
            return edit(now, timeline -> timeline.add(step.with(AT, at)));
        }
        // The condition may have been true earlier, and at cannot be combined with it, so a marker step has the time.
        var marker = Yaml.Mapping.EMPTY.with(YamlPath.of("do"), new Yaml.Flow("wait"));
        var previous = new Yaml.Flow(Step.PREVIOUS);
        var items = new ArrayList<>(List.of(marker.with(AT, at), step.with(WITH, previous)));
        if (!isRelative && has(entry, "wait")) {
            // Next to with, the delay would precede the condition, so a second marker has the condition.
            var condition = WHEN.valuesIn(entry).findFirst().orElseThrow();
            items.add(items.removeLast().without(WHEN));
            items.add(1, marker.with(WITH, previous).with(WHEN, condition));
        }
        return edit(now, timeline -> timeline.addAll(items));
    }

    private static Yaml.Mapping parse(String text) {
        var line = text.strip().replaceFirst("^-\\h+", "");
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
        if (waiting.contains(text)) {
            return withoutWaiting(text);
        }
        int index = steps.indexOf(text);
        if (index < 0) {
            throw BadInputException.in("step", "the timeline has no such step", "choose one from the list");
        }
        var timeline = scenario.timeline();
        if (index + 1 < timeline.size() && followsPrevious(timeline.get(index + 1))) {
            throw BadInputException.in("step", describeDependent(index + 1), REMOVE_DEPENDENT);
        }
        int first = firstMarkerOf(index);
        try {
            return edit(now, items -> items.subList(first, index + 1).clear());
        } catch (BadInputException invalid) {
            // The script was valid, so the part that has the error depends on the removed step.
            var path = invalid.problems().getFirst().path();
            if (path.size() > 1 && path.getFirst().equals("timeline")) {
                int shifted = Integer.parseInt(path.get(1));
                int dependent = shifted < first ? shifted : shifted + index + 1 - first;
                throw BadInputException.in("step", describeDependent(dependent), REMOVE_DEPENDENT, invalid);
            }
            throw path.isEmpty() ? invalid : neededBySection(path, invalid);
        }
    }

    /** Returns the index of the first step that only marks the trigger of the given step, or else the given index. */
    private int firstMarkerOf(int index) {
        var timeline = scenario.timeline();
        boolean hasMarker = index > 0
                && timeline.get(index).start() instanceof Step.With
                && followsPrevious(timeline.get(index))
                && timeline.get(index - 1).action() instanceof ClientStep.Wait
                && timeline.get(index - 1).name().isEmpty();
        return hasMarker ? firstMarkerOf(index - 1) : index;
    }

    private String describeDependent(int index) {
        return "the step " + steps.get(index) + " depends on this one";
    }

    private BadInputException neededBySection(List<String> path, BadInputException cause) {
        var section = path.getFirst();
        var dependent = section.equals("expect")
                ? "the expectation " + Expectations.format(scenario.expect().get(Integer.parseInt(path.get(1))))
                : String.join(".", path);
        return BadInputException.in(
                "step",
                dependent + " depends on this step",
                "remove it from " + section + ": in the scenario file",
                cause);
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
        return new PlaygroundScript(scenario.withTimeline(parsed.timeline()), waiting);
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

    /** Returns the waiting steps as comments for the end of a scenario file. */
    String waitingAsComments() {
        return waiting.stream()
                .map(text -> "# Left out, because no step brings its node or state: " + text + "\n")
                .collect(Collectors.joining());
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
