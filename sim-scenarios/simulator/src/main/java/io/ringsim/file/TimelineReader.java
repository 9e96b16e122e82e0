package io.ringsim.file;

import io.ringsim.check.expectation.ScenarioMetrics;
import io.ringsim.data.Amounts;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Units;
import io.ringsim.operation.FormValues;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Processes;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.condition.Conditions;
import io.ringsim.scenario.condition.MetricCondition;
import io.ringsim.scenario.fault.Faults;
import io.ringsim.scenario.fault.Start;
import io.ringsim.setup.MembershipKind;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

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
    private final RingReader rings;

    private final Map<String, Integer> rackSizes = new LinkedHashMap<>();

    TimelineReader(ScenarioSymbols symbols, RingReader rings) {
        this.symbols = symbols;
        this.rings = rings;

        symbols.ring().nodes().forEach(node -> rackSizes.merge(node.location().toString(), 1, Integer::sum));
    }

    List<Step> read(List<Yaml> items) {
        var keys = new ArrayList<Keys>();
        items.forEach(item -> Keys.of(item, "timeline", symbols.problems())
                .map(StepNames::normalized)
                .ifPresent(keys::add));
        var joining = new LinkedHashMap<Keys, List<List<Step.Action>>>();
        for (Keys step : keys) {
            if (runs(step, OperationKind.BOOTSTRAP)) {
                joining.put(
                        step, batches(NodeCount.joiners(step, symbols).stream().map(this::bootstrap)));
            } else if (runs(step, OperationKind.REPLACE)) {
                joining.put(step, batches(Stream.of(replace(step))));
            }
        }
        var sequence = new StepSequence(keys, symbols.problems());
        for (Keys item : keys) {
            int errors = symbols.problems().errorCount();
            var guard = item.read("when", text -> condition(text, item)).flatMap(condition -> condition);
            var step = StepSequence.actionKeys(item);
            Optional<Duration> retry = step.has("do") ? step.read("retry", TimelineReader::retry) : Optional.empty();
            var joins = joining.get(item);
            sequence.add(
                    item,
                    guard,
                    joins == null ? actions(step, retry, sequence) : finishJoins(item, step, joins, retry));
            if (symbols.problems().errorCount() > errors || List.of().equals(joins)) {
                symbols.invalidStep(item);
            }
        }
        if (joining.containsValue(List.of())) {
            return sequence.entries();
        }
        var steps = sequence.finish();
        for (int i = 0; i < steps.size() && sequence.isValid(); i++) {
            entries.computeIfAbsent(sequence.placeOf(i), any -> new ArrayList<>())
                    .add(steps.get(i));
        }
        return steps;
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

    /** Returns the valid actions, in one batch for each process. */
    private List<List<Step.Action>> batches(Stream<Optional<? extends OperatorAction>> joins) {
        return split(joins.<Step.Action>flatMap(Optional::stream).toList(), Batching.BY_PROCESS);
    }

    /** Reads the action of a step once for each node that the step targets. */
    private Optional<StepSequence.Actions> actions(Keys written, Optional<Duration> retry, StepSequence earlier) {
        if (is(written, "do", SettingChange.NAME)) {
            return SettingChangeReader.read(
                            written, earlier.entries(), symbols, symbols.model().tuning(), rings.profile())
                    .map(action -> new StepSequence.Actions(List.of(List.of(action)), action.name(), retry, false));
        }
        var statement = CqlStepReader.kindOf(written);
        if (statement.isPresent()) {
            written.text("do");
            var read = CqlStepReader.read(statement.get(), written, symbols);
            written.finish();
            return read.map(action -> new StepSequence.Actions(List.of(List.of(action)), action.name(), retry, false));
        }
        var batching = batchingOf(written);
        boolean isRolling = is(written, "do", ROLLING_RESTART);
        return selectNodes(written, isRolling, earlier).flatMap(selection -> {
            var batches = split(readAll(selection.steps()), batching);
            if (batches.isEmpty()) {
                return Optional.empty();
            }
            var name = isRolling ? ROLLING_RESTART : batches.get(0).get(0).name();
            var label = (name + " " + String.join(" ", nodeNames(written))).strip();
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

    /** Returns empty after an error. */
    private Optional<NodeSelection> selectNodes(Keys written, boolean isRolling, StepSequence earlier) {
        boolean isCounted = NodeCount.limitsGroup(written);
        boolean hasNode = written.peek(NODE).isPresent();
        if (!hasNode && !isRolling && !isCounted) {
            return Optional.of(new NodeSelection(List.of(written), false));
        }
        boolean ifPresent = hasNode && written.bool("if_present").orElse(false);
        var step = hasNode ? written.without(List.of("if_present")) : written.with(NODE, "all");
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
                .map(nodes -> isCounted ? NodeCount.take(step, nodes, earlier.entries(), symbols) : nodes)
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
            var action = action(step);
            step.finish();
            if (action.isEmpty() || symbols.problems().errorCount() > errors) {
                return List.of();
            }
            actions.add(action.get());
        }
        return actions;
    }

    /** Actions that are no operations always run together. */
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

    private static boolean runs(Keys step, OperationKind kind) {
        return is(step, "do", kind.toString());
    }

    private static boolean isByRack(String text) {
        if (!text.equals("node") && !text.equals("rack")) {
            throw new MalformedTextException("'" + text + "' is neither node nor rack", "use by: node or by: rack");
        }
        return text.equals("rack");
    }

    private static Duration retry(String text) {
        var after = Units.time(text);
        if (after.compareTo(SHORTEST_RETRY) < 0) {
            throw new MalformedTextException(
                    "'" + text + "' is too short for a retry delay", "use retry: 30s, at least 1s");
        }
        return after;
    }

    static boolean is(Keys step, String key, String text) {
        return step.value(key)
                .filter(value ->
                        value instanceof Yaml.Scalar scalar && scalar.text().equals(text))
                .isPresent();
    }

    private Optional<OperatorAction.Bootstrap> bootstrap(Keys step) {
        boolean streams = step.bool("auto_bootstrap").orElse(true);
        if (!step.require("node", "use node: n7, or count: 3")) {
            return Optional.empty();
        }
        Optional<NodeId> node = step.read("node", NodeId::new);
        Optional<Location> location = location(step, node, Optional.empty());
        if (node.isEmpty()) {
            return Optional.empty();
        }
        if (symbols.isGroup(node.get().value())) {
            step.error(
                    "node",
                    node.get() + " is a group of nodes",
                    "give the joining node an unused name, and use dc and rack");
            return Optional.empty();
        }
        if (symbols.isMember(node.get())) {
            step.error("node", node.get() + " is already a member of the ring", "give the joining node an unused name");
            return Optional.empty();
        }
        if (!symbols.addNode(node.get(), step.placeOfValue("node"))) {
            return Optional.empty();
        }
        location.ifPresent(place -> symbols.locate(node.get(), place));
        List<Token> tokens = rings.tokens(step, node.get(), symbols.ring().partitioner());
        int count = tokens.isEmpty()
                ? rings.numTokens(step, location.map(this::defaultTokens).orElse(1))
                : rings.checkTokenCount(step, tokens.size());
        return location.map(place -> new OperatorAction.Bootstrap(node.get(), place, count, tokens, streams));
    }

    /** Reads a replace step. If {@code node} is omitted, the replacement takes the name of the dead node. */
    private Optional<OperatorAction.Replace> replace(Keys step) {
        if (!step.require("dead", "use dead: n3")) {
            return Optional.empty();
        }
        Optional<NodeId> dead = step.value("dead").flatMap(value -> symbols.node(value, "dead"));
        boolean hasName = step.value("node").isPresent();
        Optional<NodeId> node = hasName ? step.read("node", NodeId::new) : dead;
        if (dead.isEmpty() || node.isEmpty()) {
            return Optional.empty();
        }
        var old = Optional.ofNullable(symbols.locations().get(dead.get()));
        var place = step.has("dc") || step.has("rack") ? location(step, node, old) : old;
        if (place.isEmpty()) {
            return Optional.empty();
        }
        if (node.equals(dead) && !place.equals(old)) {
            step.error("dead", "a node that replaces itself keeps its location", "name a new node with node:");
            return Optional.empty();
        }
        if (!node.equals(dead) && !symbols.addNode(node.get(), step.placeOfValue("node"))) {
            return Optional.empty();
        }
        symbols.locate(node.get(), place.get());
        return Optional.of(new OperatorAction.Replace(node.get(), dead.get(), place.get()));
    }

    private int defaultTokens(Location location) {
        return symbols.ring().datacenters().stream()
                .filter(datacenter -> datacenter.name().equals(location.datacenter()))
                .findFirst()
                .orElseThrow()
                .numTokens();
    }

    /**
     * Returns the datacenter and rack of a joining node. The datacenter may be omitted if only one has nodes, and the
     * rack defaults to that of the node's host, or for a new host to the rack with the fewest nodes.
     *
     * @param replaced the location of the node that it replaces, which gives the defaults
     */
    private Optional<Location> location(Keys step, Optional<NodeId> node, Optional<Location> replaced) {
        Optional<String> dc = step.text("dc").or(() -> replaced.map(Location::datacenter));
        List<RingSpec.Datacenter> datacenters = symbols.ring().datacenters().stream()
                .filter(datacenter -> dc.isPresent() || !datacenter.nodes().isEmpty())
                .toList();
        Optional<String> rack = step.text("rack");
        if (datacenters.isEmpty()) {
            return Optional.empty();
        }
        if (dc.isEmpty() && datacenters.size() > 1) {
            step.require(
                    "dc", "the ring has several datacenters, so use dc: " + String.join(" or ", symbols.datacenters()));
            return Optional.empty();
        }
        Optional<RingSpec.Datacenter> datacenter = datacenters.stream()
                .filter(candidate -> dc.isEmpty() || candidate.name().equals(dc.get()))
                .findFirst();
        if (datacenter.isEmpty()) {
            step.error(
                    "dc",
                    "unknown datacenter " + dc.orElseThrow(),
                    symbols.ring().remedyForDatacenter(dc.orElseThrow()));
            return Optional.empty();
        }
        List<String> racks = datacenter.get().racks();
        if (rack.isPresent() && !racks.contains(rack.get())) {
            step.error(
                    "rack",
                    "unknown rack " + rack.get() + " in " + datacenter.get().name(),
                    RingReader.remedyForRack(rack.get(), racks));
            return Optional.empty();
        }
        var location = new Location(
                datacenter.get().name(),
                rack.or(() -> replaced.map(Location::rack).filter(racks::contains))
                        .or(() -> node.flatMap(
                                id -> rackOfHost(id, datacenter.get().name())))
                        .orElseGet(() -> emptiest(datacenter.get().name(), racks)));
        rackSizes.merge(location.toString(), 1, Integer::sum);
        return Optional.of(location);
    }

    /** Returns the rack of a node declared earlier in the datacenter whose name belongs to the same host. */
    private Optional<String> rackOfHost(NodeId node, String datacenter) {
        int nodesPerHost = symbols.ring().hosting().nodesPerHost();
        if (nodesPerHost == 1) {
            return Optional.empty();
        }
        var host = Processes.firstOnHost(node, nodesPerHost);
        for (var other : symbols.locations().entrySet()) {
            if (other.getValue().datacenter().equals(datacenter)
                    && Processes.firstOnHost(other.getKey(), nodesPerHost).equals(host)) {
                return Optional.of(other.getValue().rack());
            }
        }
        return Optional.empty();
    }

    private String emptiest(String datacenter, List<String> racks) {
        String best = racks.get(0);
        for (String rack : racks) {
            if (size(datacenter, rack) < size(datacenter, best)) {
                best = rack;
            }
        }
        return best;
    }

    private int size(String datacenter, String rack) {
        return rackSizes.getOrDefault(new Location(datacenter, rack).toString(), 0);
    }

    private Optional<? extends Step.Action> action(Keys step) {
        List<String> kinds = step.present(List.of("do", "fault"));
        if (kinds.size() != 1) {
            symbols.problems()
                    .error(
                            step.place(),
                            kinds.isEmpty() ? "the step has neither do nor fault" : "the step has both do and fault",
                            kinds.isEmpty() ? "use do: bootstrap or fault: crash" : "split it into two steps");
            step.forEach((key, value) -> {});
            return Optional.empty();
        }
        for (String name : ClientStep.NAMES) {
            if (is(step, "do", name)) {
                return ClientStepReader.read(name, step, symbols);
            }
        }
        if (kinds.get(0).equals("fault")) {
            return fault(step);
        }
        var name = step.text("do").orElse("");
        if (Faults.keyOf(name).equals("do")) {
            if (step.has("retry")) {
                step.error("retry", "a " + name + " step cannot be retried", "remove retry");
            }
            return Faults.read(name, step, symbols);
        }
        return operation(step);
    }

    private Optional<? extends Fault> fault(Keys step) {
        Optional<String> name = step.text("fault");
        var operation = name.flatMap(StepNames::operationFor);
        if (name.isPresent() && operation.isPresent()) {
            step.error(
                    "fault",
                    "fault '" + name.get() + "' is not known",
                    "use do: " + operation.get()
                            + (operation.get().equals("restart") ? ", or do: start for a node that is down" : ""));
            step.forEach((key, value) -> {});
            return Optional.empty();
        }
        return name.flatMap(kind -> Faults.read(kind, step, symbols));
    }

    private Optional<OperatorAction> operation(Keys step) {
        Optional<String> name = step.text("do");
        if (name.isEmpty()) {
            return Optional.empty();
        }
        if (runs(step, OperationKind.RESTART) || name.get().equals(ROLLING_RESTART)) {
            var down = step.read("down", Units::time).orElse(OperatorAction.DrainAndRestart.DEFAULT_DOWNTIME);
            return node(step).map(node -> new OperatorAction.DrainAndRestart(node, down));
        }
        if (!OperatorAction.NAMES.contains(name.get())) {
            step.error("do", "operation '" + name.get() + "' is not known", StepNames.operationRemedy(name.get()));
            step.forEach((key, value) -> {});
            return Optional.empty();
        }
        if (runs(step, OperationKind.REMOVE) && step.bool("force").orElse(false)) {
            return node(step).map(OperatorAction.ForceRemoval::new);
        }
        var form = RequestForms.named(name.get());
        return form.isPresent() ? readRequest(step, form.get()) : resume(step);
    }

    private Optional<OperatorAction> resume(Keys step) {
        var key = "reset_bootstrap_progress";
        var reset = step.bool(key);
        if (reset.isPresent() && !symbols.membership().keepsJoinProgress()) {
            step.error(key, "a host discards the progress of a join at every start", "remove " + key);
        } else if (reset.isPresent() && !symbols.model().tuning().operations().resumable()) {
            step.error(key, "this profile saves no progress of a join", "use profile 3.11 or later, or remove " + key);
        }
        return node(step).map(node -> new OperatorAction.Resume(node, reset));
    }

    /** Reads an operation and the fields that its form defines. */
    private Optional<OperatorAction> readRequest(Keys step, RequestForm form) {
        Optional<NodeId> by = form.isRunByAnotherNode()
                ? step.value("by").flatMap(value -> symbols.node(value, "by"))
                : Optional.empty();
        Optional<NodeId> node = node(step);
        var formValues = new FormValues(
                symbols.ring().partitioner(),
                symbols.datacenters(),
                runs(step, OperationKind.ALTER) ? symbols.alterableKeyspaces() : symbols.keyspaceNames());
        var values = new TreeMap<String, String>();
        boolean isValid = true;
        for (var field : form.fields()) {
            if (field.isRequired()) {
                isValid &= step.require(field.name(), "use " + field.name() + ": " + field.example());
            }
            boolean isGiven = step.value(field.name()).isPresent();
            Optional<String> value = step.read(field.name(), text -> {
                if (field.kind() == RequestForm.Kind.DATACENTER) {
                    field.items(text).forEach(symbols::datacenter);
                }
                return formValues.validate(field, text);
            });
            value.filter(text -> field.kind() != RequestForm.Kind.FLAG || text.equals("true"))
                    .ifPresent(text -> values.put(field.name(), text));
            isValid &= value.isPresent() == isGiven;
        }
        return isValid
                ? node.map(id -> new OperatorAction.Requested(formValues.read(form, id, values), values, by))
                : Optional.empty();
    }

    private Optional<NodeId> node(Keys step) {
        return step.require("node", "use node: n1")
                ? step.value("node").flatMap(value -> symbols.node(value, "node"))
                : Optional.empty();
    }

    private Optional<Condition> condition(String text, Keys step) {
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

    /** Reports an error for each step that waits for a state that no other step causes. */
    void check(List<Step> timeline) {
        checkNewHosts();
        for (var item : entries.entrySet()) {
            Step step = item.getValue().get(0);
            (startsFounder(step) ? Optional.<String>empty() : problem(step, timeline))
                    .ifPresent(problem -> symbols.problems()
                            .error(
                                    item.getKey(),
                                    problem,
                                    step.action() instanceof CqlStep
                                            ? "correct the table name, or add a step with do: create"
                                            : "correct the node name, or add the missing step"));
        }
    }

    private boolean startsFounder(Step step) {
        return step.action() instanceof Start start
                && symbols.ring().hosting().isFounding()
                && symbols.isMember(start.node());
    }

    /** Reports the nodes that share a new host but do not join with it. A host starts once, with one configuration. */
    private void checkNewHosts() {
        var processes = symbols.processes();
        var latestJoins = new HashMap<List<NodeId>, Step>();
        Step previous = null;
        for (var entry : entries.entrySet()) {
            for (var step : entry.getValue()) {
                if (addsNode(step)) {
                    var host = processes.sharedWith(step.node().orElseThrow());
                    var mate = latestJoins.put(host, step);
                    if (mate != null && !joinTogether(mate, step, mate.equals(previous))) {
                        var problem = "the nodes " + host + " share a host, so they must join together and alike";
                        var remedy = "add them in one bootstrap step with count: " + host.size()
                                + ", or use with: previous; or give this node a higher number";
                        symbols.problems().error(entry.getKey(), problem, remedy);
                    }
                }
                previous = step;
            }
        }
    }

    private static boolean addsNode(Step step) {
        return step.action() instanceof OperatorAction.Bootstrap
                || (step.action() instanceof OperatorAction.Replace replace && !replace.isSameNode());
    }

    private static boolean joinTogether(Step first, Step second, boolean areAdjacent) {
        boolean startTogether = second.start() instanceof Step.Relative relative
                ? areAdjacent && relative.equals(new Step.With(Step.PREVIOUS, Duration.ZERO, Optional.empty()))
                : second.start().equals(first.start());
        if (first.action() instanceof OperatorAction.Bootstrap bootstrap
                && second.action() instanceof OperatorAction.Bootstrap other) {
            return startTogether
                    && bootstrap.numTokens() == other.numTokens()
                    && bootstrap.streams() == other.streams();
        }
        return startTogether && first.action().name().equals(second.action().name());
    }

    /**
     * Reports the faults that can have no effect under the membership. A message of another model of membership is only
     * a warning, because the lock file of a scenario with several profiles has one profile and all steps.
     *
     * @param isOnlyProfile whether the membership is that of every run of the scenario
     */
    void checkNeeds(MembershipKind membership, boolean isOnlyProfile) {
        entries.forEach((place, steps) -> {
            if (steps.get(0).action() instanceof Fault fault) {
                fault.unmetNeed(membership).ifPresent(need -> {
                    var problem =
                            fault.name() + " can have no effect with membership " + membership + ": " + need.reason();
                    if (!need.dependsOnProfile(membership)) {
                        symbols.problems().error(place, problem, need.remedy());
                    } else if (isOnlyProfile) {
                        symbols.problems().warning(place, problem, need.remedy());
                    }
                });
            }
        });
    }

    /** Warns about each item whose time is later than the limit of virtual time. */
    void checkTimes(Duration limit) {
        entries.forEach((place, steps) -> {
            if (steps.stream()
                    .anyMatch(step ->
                            step.start() instanceof Step.At at && at.time().compareTo(limit) > 0)) {
                symbols.problems()
                        .warning(
                                place,
                                "the run ends at its limit of " + Amounts.duration(limit)
                                        + " before it reaches this step",
                                "use an earlier time, or raise limits.virtual");
            }
        });
    }

    private static Optional<String> problem(Step step, List<Step> timeline) {
        // A step on several nodes is valid if it can affect one of them.
        var parts = step.name().isEmpty()
                ? Stream.of(step)
                : timeline.stream().filter(other -> other.name().equals(step.name()));
        boolean isIdle = parts.allMatch(part -> part.action().problem(timeline).isPresent());
        return step.start()
                .guard()
                .flatMap(condition -> condition.problem(timeline))
                .or(() -> step.action().problem(timeline).filter(any -> isIdle));
    }
}
