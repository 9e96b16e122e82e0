package io.ringsim.file;

import io.ringsim.check.expectation.ScenarioMetrics;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Units;
import io.ringsim.operation.OperationKind;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.condition.Conditions;
import io.ringsim.scenario.condition.MetricCondition;
import io.ringsim.scenario.fault.Faults;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code timeline:}. Steps that add nodes are read first, because other steps and expectations may refer to those
 * nodes.
 */
final class TimelineReader {
    private static final String NODE = "node";
    private static final Duration SHORTEST_RETRY = Duration.ofSeconds(1);

    static final String ROLLING_RESTART = "rolling-restart";
    static final List<String> OPERATIONS = Stream.of(
                    OperatorAction.NAMES.stream(),
                    Stream.of(ROLLING_RESTART, SettingChange.NAME),
                    ClientStep.NAMES.stream(),
                    Stream.of(CqlStep.Kind.values()).map(CqlStep.Kind::word),
                    Faults.shapes().keySet().stream()
                            .filter(name -> Faults.keyOf(name).equals("do")))
            .flatMap(names -> names)
            .distinct()
            .toList();

    /** The entries that have been read, by the position of their item. */
    private final Map<SourceSpan, List<Step>> entries = new LinkedHashMap<>();

    private final ScenarioSymbols symbols;
    private final RingReader ringReader;
    private final JoinReader joinReader;
    private final ActionReader actionReader;

    TimelineReader(ScenarioSymbols symbols, RingReader ringReader) {
        this.symbols = symbols;
        this.ringReader = ringReader;
        this.joinReader = new JoinReader(symbols, ringReader);
        this.actionReader = new ActionReader(symbols);
    }

    List<Step> read(List<Yaml> items) {
        var keys = new ArrayList<Keys>();
        items.forEach(item -> Keys.of(item, "timeline", symbols.problems())
                .map(StepNames::normalized)
                .ifPresent(keys::add));
        var joinsByItem = readJoins(keys);

        var sequence = new StepSequence(keys, symbols.problems());
        for (Keys item : keys) {
            readItem(item, joinsByItem.get(item), sequence);
        }
        boolean hasInvalidJoin = joinsByItem.containsValue(List.of());
        if (hasInvalidJoin) {
            return sequence.entries();
        }

        var steps = sequence.finish();
        if (sequence.isValid()) {
            for (int i = 0; i < steps.size(); i++) {
                entries.computeIfAbsent(sequence.placeOf(i), any -> new ArrayList<>())
                        .add(steps.get(i));
            }
        }
        return steps;
    }

    /** Returns the batches of each bootstrap or replace item. An invalid item has no batch. */
    private Map<Keys, List<List<Step.Action>>> readJoins(List<Keys> items) {
        var joinsByItem = new LinkedHashMap<Keys, List<List<Step.Action>>>();
        for (Keys item : items) {
            var joins = new ArrayList<Step.Action>();
            if (runs(item, OperationKind.BOOTSTRAP)) {
                for (Keys step : NodeCount.joiners(item, symbols)) {
                    joinReader.readBootstrap(step).ifPresent(joins::add);
                }
            } else if (runs(item, OperationKind.REPLACE)) {
                joinReader.readReplace(item).ifPresent(joins::add);
            } else {
                continue;
            }
            joinsByItem.put(item, split(joins, Batching.BY_PROCESS));
        }
        return joinsByItem;
    }

    /**
     * Appends the entries of an item to the sequence.
     *
     * @param joins the batches of a bootstrap or replace item; null for any other item
     */
    private void readItem(Keys item, @Nullable List<List<Step.Action>> joins, StepSequence sequence) {
        int errors = symbols.problems().errorCount();
        var guard = item.read("when", text -> readCondition(text, item)).flatMap(condition -> condition);
        var step = StepSequence.actionKeys(item);
        Optional<Duration> retry =
                step.has("do") ? step.read("retry", TimelineReader::parseRetryDelay) : Optional.empty();
        var actions = joins == null ? readActions(step, retry, sequence) : finishJoins(item, step, joins, retry);
        sequence.add(item, guard, actions);

        boolean isInvalidJoin = joins != null && joins.isEmpty();
        if (isInvalidJoin || symbols.problems().errorCount() > errors) {
            symbols.invalidStep(item);
        }
    }

    /** Checks the remaining keys of a bootstrap or replace step. Returns empty if the step has no valid joins. */
    private static Optional<StepSequence.Actions> finishJoins(
            Keys item, Keys step, List<List<Step.Action>> joins, Optional<Duration> retry) {
        if (joins.isEmpty()) {
            // An error has ended the reading early, so these valid keys may be unread.
            step.present(List.of("node", "dc", "rack", "tokens", "num_tokens"));
        }
        step.finish();
        if (item.has("repeat")) {
            item.error("repeat", "a node can join only once", "use count: 3 in a bootstrap step");
        }
        return joins.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new StepSequence.Actions(joins, joins.get(0).get(0).name(), retry, false));
    }

    /** Reads the action of a step once for each node that the step targets. */
    private Optional<StepSequence.Actions> readActions(Keys item, Optional<Duration> retry, StepSequence sequence) {
        if (is(item, "do", SettingChange.NAME)) {
            return SettingChangeReader.read(
                            item, sequence.entries(), symbols, symbols.model().tuning(), ringReader.profile())
                    .map(action -> new StepSequence.Actions(List.of(List.of(action)), action.name(), retry, false));
        }
        var statement = CqlStepReader.kindOf(item);
        if (statement.isPresent()) {
            item.text("do");
            var cqlStep = CqlStepReader.read(statement.get(), item, symbols);
            item.finish();
            return cqlStep.map(
                    action -> new StepSequence.Actions(List.of(List.of(action)), action.name(), retry, false));
        }
        var batching = batchingOf(item);
        boolean isRolling = is(item, "do", ROLLING_RESTART);
        return selectNodes(item, isRolling, sequence).flatMap(selection -> {
            var batches = split(readAll(selection.steps()), batching);
            if (batches.isEmpty()) {
                return Optional.empty();
            }
            var name = isRolling ? ROLLING_RESTART : batches.get(0).get(0).name();
            var label = (name + " " + String.join(" ", nodeNames(item))).strip();
            return Optional.of(new StepSequence.Actions(batches, label, retry, selection.skipsAbsent()));
        });
    }

    /** How the operations of one step are divided into batches, which run one after the other. */
    private enum Batching {
        TOGETHER,
        BY_NODE,
        BY_PROCESS,
        BY_RACK
    }

    /** The keys of a step once for each of its nodes, and whether nodes that are absent are left out. */
    private record NodeSelection(List<Keys> steps, boolean skipsAbsent) {}

    private static Batching batchingOf(Keys step) {
        if (is(step, "do", ROLLING_RESTART)) {
            return step.read("by", TimelineReader::isByRack).orElse(false) ? Batching.BY_RACK : Batching.BY_PROCESS;
        }
        return runs(step, OperationKind.RESTART) ? Batching.TOGETHER : Batching.BY_NODE;
    }

    /** Expands a list or a group of nodes into one step per node or process. Returns empty after an error. */
    private Optional<NodeSelection> selectNodes(Keys item, boolean isRolling, StepSequence sequence) {
        boolean isCounted = NodeCount.limitsGroup(item);
        boolean hasNode = item.peek(NODE).isPresent();
        if (!hasNode && !isRolling && !isCounted) {
            return Optional.of(new NodeSelection(List.of(item), false));
        }

        boolean ifPresent = hasNode && item.bool("if_present").orElse(false);
        var step = hasNode ? item.without(List.of("if_present")) : item.with(NODE, "all");
        boolean hasGroup = nodeNames(step).stream().anyMatch(symbols::isGroup);
        if (isCounted && !hasGroup) {
            step.error(
                    NodeCount.KEY,
                    "count applies only to a datacenter, a rack or all nodes of a ring",
                    "remove count, and name the nodes");
            return Optional.empty();
        }

        boolean skipsAbsent = ifPresent || hasGroup; // a group may include nodes that have not joined yet
        var scope = Faults.scopeOf(
                step.peekText("fault").or(() -> step.peekText("do")).orElse(""));
        var target = step.peek(NODE).orElseThrow();
        boolean isList = hasGroup || target instanceof Yaml.Sequence;
        boolean takesList = scope == Faults.Scope.PROCESSES && !skipsAbsent;
        if (!isList || takesList) {
            return Optional.of(new NodeSelection(List.of(step), skipsAbsent));
        }
        return symbols.targets(target, NODE)
                .map(nodes -> isCounted ? NodeCount.take(step, nodes, sequence.entries(), symbols) : nodes)
                .map(nodes ->
                        scope == Faults.Scope.NODE ? nodes : symbols.processes().firstNodes(nodes))
                .map(nodes -> nodes.stream()
                        .map(node -> step.with(NODE, node.value()))
                        .toList())
                .map(steps -> new NodeSelection(steps, skipsAbsent));
    }

    private static List<String> nodeNames(Keys step) {
        return step.peek(NODE).stream()
                .flatMap(value -> value instanceof Yaml.Sequence list ? list.items().stream() : Stream.of(value))
                .map(value -> value instanceof Yaml.Scalar name ? name.text() : "")
                .toList();
    }

    /** Returns the action of each step, or none after an error. */
    private List<Step.Action> readAll(List<Keys> steps) {
        int errors = symbols.problems().errorCount();
        var actions = new ArrayList<Step.Action>();
        for (var step : steps) {
            var action = actionReader.read(step);
            step.finish();
            if (action.isEmpty() || symbols.problems().errorCount() > errors) {
                return List.of();
            }
            actions.add(action.get());
        }
        return actions;
    }

    /** Divides the actions into batches. Only operations are divided; other actions always run together. */
    private List<List<Step.Action>> split(List<Step.Action> actions, Batching batching) {
        Function<NodeId, ?> batchOf = switch (batching) {
            case TOGETHER -> node -> batching;
            case BY_NODE -> node -> node;
            case BY_PROCESS -> symbols.processes()::sharedWith;
            case BY_RACK -> symbols.locations()::get;
        };
        var batches = new LinkedHashMap<Object, List<Step.Action>>();
        for (var action : actions) {
            var batch = action instanceof OperatorAction operation ? batchOf.apply(operation.node()) : batching;
            batches.computeIfAbsent(batch, any -> new ArrayList<>()).add(action);
        }
        return List.copyOf(batches.values());
    }

    static boolean runs(Keys step, OperationKind kind) {
        return is(step, "do", kind.toString());
    }

    private static boolean isByRack(String text) {
        if (!text.equals("node") && !text.equals("rack")) {
            throw new MalformedTextException("'" + text + "' is neither node nor rack", "use by: node or by: rack");
        }
        return text.equals("rack");
    }

    private static Duration parseRetryDelay(String text) {
        var delay = Units.time(text);
        if (delay.compareTo(SHORTEST_RETRY) < 0) {
            throw new MalformedTextException(
                    "'" + text + "' is too short for a retry delay", "use retry: 30s, at least 1s");
        }
        return delay;
    }

    static boolean is(Keys step, String key, String text) {
        return step.value(key)
                .filter(value ->
                        value instanceof Yaml.Scalar scalar && scalar.text().equals(text))
                .isPresent();
    }

    private Optional<Condition> readCondition(String text, Keys step) {
        var comparison = MetricCondition.read(text);
        if (comparison.isPresent()) {
            // The name of a metric can include a later step.
            symbols.checkLater(() -> step.read("when", any -> {
                ScenarioMetrics.require(comparison.get().subject(), symbols);
                return ScenarioMetrics.requireCapacity(comparison.get().query(symbols.metrics()), symbols);
            }));
            return Optional.of(comparison.get());
        }
        String[] words = text.strip().split("\\s+", -1);
        String rest = String.join(" ", List.of(words).subList(1, words.length));

        Yaml subject = new Yaml.Scalar(step.placeOfValue("when"), words[0], false, false, false);
        var condition = Conditions.read(words[0], rest, text);
        return symbols.targets(subject, "when").map(condition);
    }

    /** Returns the checks of the steps that have been read. */
    TimelineChecks checks() {
        return new TimelineChecks(symbols, entries);
    }
}
