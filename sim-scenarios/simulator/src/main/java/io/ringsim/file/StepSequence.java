package io.ringsim.file;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problems;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.StepOrder;
import io.ringsim.scenario.fault.CustomFault;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the keys that all steps share: the name, the trigger and the repetitions. It expands each item of
 * {@code timeline:} into one {@link Step} per node and repetition, so that the code after the parser sees only steps
 * with a single action.
 */
final class StepSequence {
    private static final int MAX_STEPS = 10_000;
    private static final List<String> TRIGGER_KEYS = List.of("at", "when", "after", "with");

    static final String WAIT_FOR_RING = "wait_for_ring";

    /** The schema of the shared keys. */
    static final MappingSchema KEYS = MappingSchema.EMPTY
            .optionalKey("name", "word")
            .optionalKey("at", "time")
            .optionalKey("after", "word")
            .optionalKey("with", "word")
            .optionalKey("wait", "time")
            .optionalKey(WAIT_FOR_RING, "flag")
            .optionalKey("repeat", "{ \"type\": \"integer\", \"minimum\": 1, \"maximum\": " + MAX_STEPS + " }")
            .optionalKey("every", "time")
            .optionalKey("gap", "time");

    /**
     * The actions of one item.
     *
     * @param batches the batches run one after the other, and the actions of a batch start together
     * @param label the default name of the steps, which is used if the item has no name and expands to several steps
     * @param retry the delay after which a failed action is tried again
     * @param ifPresent whether an action is left out if its node is not in the ring
     */
    record Actions(List<List<Step.Action>> batches, String label, Optional<Duration> retry, boolean ifPresent) {
        static Actions single(Step.Action action, Optional<Duration> retry) {
            return new Actions(List.of(List.of(action)), action.name(), retry, /* ifPresent= */ false);
        }
    }

    private final Problems problems;
    private final List<Step> steps = new ArrayList<>();

    /** The item from which each of the {@link #steps} was expanded. */
    private final List<Keys> sourceItems = new ArrayList<>();

    private final SortedSet<String> stepNames = new TreeSet<>();
    /** The number of errors that had been reported when this sequence was created. */
    private final int errorsBefore;

    StepSequence(List<Keys> items, Problems problems) {
        this.problems = problems;
        this.errorsBefore = problems.errors().size();
        for (Keys item : items) {
            if (item.value("name").orElse(null) instanceof Yaml.Scalar name) {
                stepNames.add(name.text());
            }
        }
    }

    /**
     * Marks the shared keys as known, and returns the item without them. The keys {@code wait}, {@code every} and
     * {@code gap} are kept if the item has no trigger or repetition that uses them, because a plug-in may have options
     * with these names.
     */
    static Keys actionKeys(Keys item) {
        var sharedKeys = new ArrayList<>(List.of("name", "at", "when", "after", "with", "repeat", WAIT_FOR_RING));
        KnownKeys.mark(item, List.copyOf(KEYS.keys().keySet()));
        if (item.has("after") || item.has("with") || item.has("when")) {
            sharedKeys.add("wait");
        }
        if (item.has("repeat")) {
            sharedKeys.addAll(List.of("every", "gap"));
        }
        return item.without(sharedKeys);
    }

    /**
     * Reads the shared keys of an item, and appends its steps unless its trigger or its actions are invalid.
     *
     * @param guard the condition of {@code when}; empty if the item has none, or if it is invalid
     * @param actions empty if the actions are invalid
     */
    void add(Keys item, Optional<Condition> guard, Optional<Actions> actions) {
        var start = readStart(item, guard);
        var name = item.read("name", StepSequence::parseName);
        name.ifPresent(text -> Names.STEP.check(text, item.placeOfValue("name"), problems));
        int repeat =
                item.read("repeat", text -> Units.count(text, 1, MAX_STEPS)).orElse(1);
        if (start.isPresent() && actions.isPresent()) {
            expand(item, actions.get(), start.get(), name, repeat);
        }
    }

    /** Appends one step for each action and repetition. An item with several steps gets a name if it has none. */
    private void expand(Keys item, Actions actions, Step.Start start, Optional<String> declaredName, int repeat) {
        // If the action is a plug-in, a shared key that has no effect on the timing is passed to it as an option.
        var batches = actions.batches();
        boolean isPlugin = batches.get(0).get(0) instanceof CustomFault;
        if (!isPlugin) {
            rejectIneffectiveKeys(item, actions);
        }
        var timingKeys = isPlugin && !item.has("repeat") ? item.without(List.of("every", "gap")) : item;
        var every = timingKeys.read("every", StepSequence::parsePositiveTime);
        var afterPrevious = new Step.After(
                Step.PREVIOUS, timingKeys.read("gap", Units::time).orElse(Duration.ZERO), Optional.empty());

        long stepCount = repeat * batches.stream().mapToLong(List::size).sum();
        if (stepCount > 1 && steps.size() + stepCount > MAX_STEPS) {
            item.error(
                    "repeat",
                    "the timeline expands to more than " + MAX_STEPS + " actions",
                    "use fewer repetitions or nodes");
            return;
        }
        boolean needsName = stepCount > 1 && declaredName.isEmpty();
        Optional<String> name = needsName ? Optional.of(claimUniqueName(actions.label())) : declaredName;

        int firstIndex = steps.size();
        for (int round = 0; round < repeat; round++) {
            Step.Start trigger = round == 0 ? start : startOfRepetition(round, name, every, afterPrevious);
            addRound(item, actions, name, trigger, afterPrevious);
        }
        if (!item.bool(WAIT_FOR_RING).orElse(true)) {
            disableRingWaits(item, steps.subList(firstIndex, steps.size()));
        }
    }

    private static Step.Start startOfRepetition(
            int round, Optional<String> name, Optional<Duration> every, Step.Start afterPrevious) {
        return every.isEmpty()
                ? afterPrevious
                : new Step.With(name.orElseThrow(), every.get().multipliedBy(round), Optional.empty());
    }

    /** Appends one repetition of an item. The actions of a batch start together. */
    private void addRound(
            Keys item, Actions actions, Optional<String> name, Step.Start start, Step.Start afterPrevious) {
        var trigger = start;
        for (var batch : actions.batches()) {
            for (var action : batch) {
                steps.add(new Step(trigger, action, actions.retry(), name, actions.ifPresent()));
                sourceItems.add(item);
                trigger = new Step.With(Step.PREVIOUS, Duration.ZERO, Optional.empty());
            }
            trigger = afterPrevious;
        }
    }

    /** Applies {@code wait_for_ring: false} by replacing those steps of an item that wait for the end of another. */
    private static void disableRingWaits(Keys item, List<Step> itemSteps) {
        if (itemSteps.stream().noneMatch(step -> step.start() instanceof Step.After)) {
            item.error(
                    WAIT_FOR_RING,
                    "the step does not wait for the end of another",
                    "use after: previous, or remove " + WAIT_FOR_RING);
        }
        itemSteps.replaceAll(step -> step.start() instanceof Step.After after
                ? step.with(new Step.After(after.step(), after.delay(), after.guard(), /* waitsForRing= */ false))
                : step);
    }

    private static void rejectIneffectiveKeys(Keys item, Actions actions) {
        if (item.has("wait") && item.has("at")) {
            item.error("wait", "wait needs after, with or when", "use after: previous, or remove wait");
        }
        if (item.has("every") && !item.has("repeat")) {
            item.error("every", "every needs repeat", "use repeat: 3");
        }
        if (!hasConsecutiveActions(item, actions) && item.has("gap")) {
            item.error(
                    "gap",
                    "the step has no consecutive actions to leave a gap between",
                    "use gap with rolling-restart, or with repeat in place of every");
        }
    }

    /**
     * Returns whether the actions of an item run one after the other, so that {@code gap} applies. A rolling restart and
     * an operation with {@code count} qualify even if they target a single node.
     */
    private static boolean hasConsecutiveActions(Keys item, Actions actions) {
        boolean hasSeveralBatches = actions.batches().size() > 1;
        if (hasSeveralBatches || TimelineReader.isRollingRestart(item)) {
            return true;
        }
        var firstBatch = actions.batches().get(0);
        boolean isSingleOperation = firstBatch.size() == 1 && firstBatch.get(0) instanceof OperatorAction;
        if (isSingleOperation && item.peek(NodeCount.KEY).isPresent()) {
            return true;
        }
        return item.has("repeat") && !item.has("every");
    }

    private static Duration parsePositiveTime(String text) {
        var time = Units.time(text);
        if (time.toMillis() == 0) {
            throw new MalformedTextException(text + " is too short", "use at least 1ms");
        }
        return time;
    }

    private String claimUniqueName(String label) {
        var name = label;
        for (int number = 2; !stepNames.add(name); number++) {
            name = label + " (" + number + ")";
        }
        return name;
    }

    private static String parseName(String text) {
        if (text.equals(Step.PREVIOUS)) {
            throw new MalformedTextException("'previous' is reserved for the preceding step", "choose another name");
        }
        return text;
    }

    /**
     * Reads the trigger of an item, or returns empty after an error. The key {@code when} is a trigger by itself, may
     * accompany {@code after} or {@code with} as a guard, and conflicts with {@code at}.
     */
    private Optional<Step.Start> readStart(Keys item, Optional<Condition> guard) {
        var triggerKeys = item.presentKeys(item.has("at") ? TRIGGER_KEYS : List.of("after", "with"));
        boolean lacksTrigger = triggerKeys.isEmpty() && !item.has("when");
        if (lacksTrigger && !isValid() && item.findMisspelled(TRIGGER_KEYS).isPresent()) {
            return Optional.empty(); // the misspelled trigger has already been reported as an unknown key
        }
        if (lacksTrigger || triggerKeys.size() > 1) {
            problems.error(
                    item.place(),
                    triggerKeys.isEmpty()
                            ? "the step has neither at nor when nor after"
                            : "the step has both " + triggerKeys.get(0) + " and " + triggerKeys.get(1),
                    "use at: 10s or when: \"n7 is NORMAL\" or after: previous");
            return Optional.empty();
        }
        if (item.has("at")) {
            return item.read("at", Units::time).map(Step.At::new);
        }
        var wait = item.read("wait", Units::time).orElse(Duration.ZERO);
        if (triggerKeys.isEmpty()) {
            return guard.map(condition -> new Step.When(condition, wait));
        }
        return item.text(triggerKeys.get(0))
                .map(other ->
                        item.has("after") ? new Step.After(other, wait, guard) : new Step.With(other, wait, guard));
    }

    /** Reports the first duplicate name, unknown name or cycle among the steps, unless an item was invalid. */
    void checkReferences() {
        var order = new StepOrder(steps);
        for (int i = 0; i < steps.size() && isValid(); i++) {
            checkNames(i, order);
        }
        for (int i = 0; i < steps.size() && isValid(); i++) {
            if (order.earliestStart(i).isEmpty()) {
                reportCycle(i, order);
            }
        }
    }

    /** Returns the steps that have been appended so far. */
    List<Step> steps() {
        return List.copyOf(steps);
    }

    /** Returns the steps, grouped by the position in the file of the item from which they were expanded. */
    Map<SourceSpan, List<Step>> stepsByItem() {
        var stepsByItem = new LinkedHashMap<SourceSpan, List<Step>>();
        for (int i = 0; i < steps.size(); i++) {
            stepsByItem.computeIfAbsent(placeOf(i), any -> new ArrayList<>()).add(steps.get(i));
        }
        return stepsByItem;
    }

    /** Returns whether no error has been reported since this sequence was created. */
    boolean isValid() {
        return problems.errors().size() == errorsBefore;
    }

    /** Reports a step that reuses the name of an unrelated step, or that waits for a step that does not exist. */
    private void checkNames(int index, StepOrder order) {
        var step = steps.get(index);
        var item = sourceItems.get(index);
        // Steps may share a name only if they are adjacent, and all but the first start relative to another step.
        var parts = order.partsOf(index);
        boolean startsIndependently = index > parts.from() && !(step.start() instanceof Step.Relative);
        if (index >= parts.to() || startsIndependently) {
            item.error(
                    "name",
                    "a step named " + step.label() + " is already defined in "
                            + placeOf(parts.from()).describe(),
                    "give each step a unique name");
        } else if (step.start() instanceof Step.Relative relative
                && order.stepsAwaitedBy(index).isEmpty()) {
            var key = item.has("after") ? "after" : "with";
            if (relative.step().equals(Step.PREVIOUS)) {
                item.error(key, "the first step has no previous step", "use at: 10s");
            } else {
                item.error(
                        key,
                        "no step is named " + relative.step(),
                        Suggestion.remedy(
                                relative.step(),
                                Stream.concat(Stream.of(Step.PREVIOUS), stepNames.stream())
                                        .toList()));
            }
        }
    }

    /** Follows the awaited steps from a step that can never start until one repeats, and reports that cycle. */
    private void reportCycle(int from, StepOrder order) {
        var path = new ArrayList<Integer>();
        int index = from;
        while (!path.contains(index)) {
            path.add(index);
            var awaitedRange = order.stepsAwaitedBy(index).orElseThrow();
            index = IntStream.range(awaitedRange.from(), awaitedRange.to())
                    .filter(other -> order.earliestStart(other).isEmpty())
                    .findFirst()
                    .orElseThrow();
        }
        path.add(index);
        var cycle = path.stream()
                .skip(path.indexOf(index))
                .map(stepIndex -> steps.get(stepIndex).label())
                .collect(Collectors.joining(" -> "));
        problems.error(
                placeOf(index), "the steps wait for each other in a cycle: " + cycle, "start one of them with at: 10s");
    }

    /** Returns the position of the item from which a step was expanded. */
    private SourceSpan placeOf(int index) {
        return sourceItems.get(index).place();
    }
}
