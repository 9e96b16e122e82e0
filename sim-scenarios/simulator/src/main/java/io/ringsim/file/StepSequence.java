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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the keys that all steps share: the name, the trigger and the repetitions. It expands each item of
 * {@code timeline:} into one entry per node and repetition, so that everything after the parser sees only simple steps.
 */
final class StepSequence {
    private static final int ENTRIES_MAX = 10_000;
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
            .optionalKey("repeat", "{ \"type\": \"integer\", \"minimum\": 1, \"maximum\": " + ENTRIES_MAX + " }")
            .optionalKey("every", "time")
            .optionalKey("gap", "time");

    /**
     * The actions of one item.
     *
     * @param batches the batches run one after the other, and the actions of a batch start together
     * @param label the name of an item that has several entries and no name
     * @param gaps the delay before a batch, by its index, where that is not the item's {@code gap}
     */
    record Actions(
            List<List<Step.Action>> batches,
            String label,
            Optional<Duration> retry,
            boolean ifPresent,
            Map<Integer, Duration> gaps) {
        Actions(List<List<Step.Action>> batches, String label, Optional<Duration> retry, boolean ifPresent) {
            this(batches, label, retry, ifPresent, new TreeMap<>());
        }
    }

    private final Problems problems;
    private final List<Step> steps = new ArrayList<>();

    /** The item from which each of the {@link #steps} was expanded. */
    private final List<Keys> sources = new ArrayList<>();

    private final SortedSet<String> names = new TreeSet<>();
    private final int errorsBefore;

    StepSequence(List<Keys> items, Problems problems) {
        this.problems = problems;
        this.errorsBefore = problems.errors().size();
        items.forEach(item -> {
            if (item.value("name").orElse(null) instanceof Yaml.Scalar name) {
                names.add(name.text());
            }
        });
    }

    /** Returns the keys of the item's action. A plug-in may have an option that is a shared key only in other items. */
    static Keys actionKeys(Keys item) {
        var shared = new ArrayList<>(List.of("name", "at", "when", "after", "with", "repeat", WAIT_FOR_RING));
        item.present(List.copyOf(KEYS.keys().keySet()));
        if (item.has("after") || item.has("with") || item.has("when")) {
            shared.add("wait");
        }
        if (item.has("repeat")) {
            shared.addAll(List.of("every", "gap"));
        }
        return item.without(shared);
    }

    /** Appends the entries of an item. The condition and the actions are empty if they are invalid. */
    void add(Keys item, Optional<Condition> guard, Optional<Actions> actions) {
        var start = readStart(item, guard);
        var name = item.read("name", StepSequence::parseName);
        name.ifPresent(text -> Names.STEP.check(text, item.placeOfValue("name"), problems));
        int repeat =
                item.read("repeat", text -> Units.count(text, 1, ENTRIES_MAX)).orElse(1);
        if (start.isEmpty() || actions.isEmpty()) {
            return;
        }

        // For a plug-in, a shared key without effect is one of its options.
        var batches = actions.get().batches();
        boolean isPlugin = batches.get(0).get(0) instanceof CustomFault;
        if (!isPlugin) {
            rejectIdleKeys(item, actions.get());
        }
        var timing = isPlugin && !item.has("repeat") ? item.without(List.of("every", "gap")) : item;
        var every = timing.read("every", StepSequence::parsePositiveTime);
        var afterPrevious =
                new Step.After(Step.PREVIOUS, timing.read("gap", Units::time).orElse(Duration.ZERO), Optional.empty());

        long count = repeat * batches.stream().mapToLong(List::size).sum();
        if (count > 1 && steps.size() + count > ENTRIES_MAX) {
            item.error(
                    "repeat",
                    "the timeline expands to more than " + ENTRIES_MAX + " actions",
                    "use fewer repetitions or nodes");
            return;
        }
        if (count > 1 && name.isEmpty()) {
            name = Optional.of(claimUniqueName(actions.get().label()));
        }

        int first = steps.size();
        for (int round = 0; round < repeat; round++) {
            Step.Start trigger = round == 0 ? start.get() : startOfRepetition(round, name, every, afterPrevious);
            addRound(item, actions.get(), name, trigger, afterPrevious);
        }
        if (!item.bool(WAIT_FOR_RING).orElse(true)) {
            skipRingWaits(item, steps.subList(first, steps.size()));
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
        for (int batch = 0; batch < actions.batches().size(); batch++) {
            var gap = actions.gaps().get(batch);
            trigger = gap == null ? trigger : new Step.After(Step.PREVIOUS, gap, Optional.empty());
            for (var action : actions.batches().get(batch)) {
                steps.add(new Step(trigger, action, actions.retry(), name, actions.ifPresent()));
                sources.add(item);
                trigger = new Step.With(Step.PREVIOUS, Duration.ZERO, Optional.empty());
            }
            trigger = afterPrevious;
        }
    }

    private static void skipRingWaits(Keys item, List<Step> entries) {
        if (entries.stream().noneMatch(step -> step.start() instanceof Step.After)) {
            item.error(
                    WAIT_FOR_RING,
                    "the step does not wait for the end of another",
                    "use after: previous, or remove " + WAIT_FOR_RING);
        }
        entries.replaceAll(step -> step.start() instanceof Step.After after
                ? step.with(new Step.After(after.step(), after.delay(), after.guard(), false))
                : step);
    }

    private static void rejectIdleKeys(Keys item, Actions actions) {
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

    /** A rolling restart or a counted operation is a sequence even if it has a single node. */
    private static boolean hasConsecutiveActions(Keys item, Actions actions) {
        boolean hasSeveralBatches = actions.batches().size() - actions.gaps().size() > 1;
        if (hasSeveralBatches || TimelineReader.is(item, "do", TimelineReader.ROLLING_RESTART)) {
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
        for (int number = 2; !names.add(name); number++) {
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

    private Optional<Step.Start> readStart(Keys item, Optional<Condition> guard) {
        var triggerKeys = item.present(item.has("at") ? TRIGGER_KEYS : List.of("after", "with"));
        boolean lacksTrigger = triggerKeys.isEmpty() && !item.has("when");
        if (lacksTrigger && !isValid() && item.misspelled(TRIGGER_KEYS).isPresent()) {
            return Optional.empty(); // reported as an unknown key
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

    /** Returns the entries. Reports the first duplicate name, unknown name or cycle, unless an item was invalid. */
    List<Step> finish() {
        var order = new StepOrder(steps);
        for (int i = 0; i < steps.size() && isValid(); i++) {
            checkNames(i, order);
        }
        for (int i = 0; i < steps.size() && isValid(); i++) {
            if (order.earliestStart(i).isEmpty()) {
                reportCycle(i, order);
            }
        }
        return List.copyOf(steps);
    }

    List<Step> entries() {
        return List.copyOf(steps);
    }

    boolean isValid() {
        return problems.errors().size() == errorsBefore;
    }

    private void checkNames(int index, StepOrder order) {
        var step = steps.get(index);
        var item = sources.get(index);
        var parts = order.partsOf(index);
        boolean startsIndependently = index > parts.from() && !(step.start() instanceof Step.Relative);
        if (index >= parts.to() || startsIndependently) {
            item.error(
                    "name",
                    "a step named " + step.label() + " is already defined in "
                            + placeOf(parts.from()).describe(),
                    "give each step a unique name");
        } else if (step.start() instanceof Step.Relative relative
                && order.awaitedBy(index).isEmpty()) {
            var key = item.has("after") ? "after" : "with";
            if (relative.step().equals(Step.PREVIOUS)) {
                item.error(key, "the first step has no previous step", "use at: 10s");
            } else {
                item.error(
                        key,
                        "no step is named " + relative.step(),
                        Suggestion.remedy(
                                relative.step(),
                                Stream.concat(Stream.of(Step.PREVIOUS), names.stream())
                                        .toList()));
            }
        }
    }

    private void reportCycle(int from, StepOrder order) {
        var path = new ArrayList<Integer>();
        int index = from;
        while (!path.contains(index)) {
            path.add(index);
            var awaited = order.awaitedBy(index).orElseThrow();
            index = IntStream.range(awaited.from(), awaited.to())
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

    /** Returns the position of the item from which an entry was expanded. */
    SourceSpan placeOf(int index) {
        return sources.get(index).place();
    }
}
