package io.ringsim.run;

import io.ringsim.check.RingInvariants;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.input.Suggestion;
import io.ringsim.intercept.Interception;
import io.ringsim.intercept.MessageAction;
import io.ringsim.intercept.RingMessage;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.Metric;
import io.ringsim.metric.TimeSeries;
import io.ringsim.node.Node;
import io.ringsim.operation.Request;
import io.ringsim.plugin.Plugin;
import io.ringsim.plugin.PluginException;
import io.ringsim.plugin.PluginWatchdog;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Simulation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.fault.Heal;
import io.ringsim.scenario.fault.InterceptedMessages;
import io.ringsim.scenario.fault.LinkOutage;
import io.ringsim.scenario.fault.Links;
import io.ringsim.sim.InjectedFault;
import io.ringsim.sim.Invariant;
import io.ringsim.sim.RingClients;
import io.ringsim.sim.RingListener;
import io.ringsim.sim.RunningOperation;
import io.ringsim.sim.SimulatedNode;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.streaming.SessionMessage;
import io.ringsim.workload.Workload;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The implementation of {@link SimulatedRing}. It reads from the ring directly, and passes waits and changes to its control. */
final class RingHandle implements SimulatedRing {
    private static final Duration AGREEMENT_TIMEOUT = Duration.ofMinutes(2);

    private final RingControl control;
    private final RunningRing ring;
    private final Runnable onClose;

    /**
     * The number of the caller's conditions and listeners that are executing. While one is, the simulation is in the
     * middle of an event, and must be neither advanced nor changed.
     */
    private int runningCallbackCount;

    private boolean hasWatcherFailed;

    RingHandle(RingControl control, Runnable onClose) {
        this.control = control;
        this.ring = control.parts().ring;
        this.onClose = onClose;
    }

    /** Returns the control, for a wait or a change. */
    RingControl control() {
        requireNoCallback();
        return control;
    }

    /**
     * Lets the nodes process the messages that have arrived, and returns the ring. Inside a callback the simulation
     * cannot run, so the messages stay pending.
     */
    private RingInspector upToDateRing() {
        if (runningCallbackCount == 0) {
            ring.deliverPending();
        }
        return ring;
    }

    private void requireNoCallback() {
        if (runningCallbackCount > 0) {
            throw new IllegalStateException(
                    "a condition or a listener cannot change the ring or wait; make the call after the wait has returned");
        }
    }

    private boolean runCallback(BooleanSupplier callback) {
        runningCallbackCount++;
        try {
            return callback.getAsBoolean();
        } finally {
            runningCallbackCount--;
        }
    }

    /**
     * Records that the caller has seen, and thus accepted, the outcome of an operation. A read from inside a callback
     * does not count, because a condition only polls the outcome.
     */
    void onOutcomeSeen(TrackedOperation operation) {
        if (runningCallbackCount == 0) {
            control.onOutcomeSeen(operation, Optional.empty());
        }
    }

    @Override
    public SimulatedNode add(String name) {
        var populatedDatacenters = datacenters().stream()
                .filter(dc -> countNodesIn(location -> location.datacenter().equals(dc.name())) > 0)
                .toList();
        if (populatedDatacenters.size() > 1) {
            throw new IllegalArgumentException(
                    "the ring has several datacenters; use add(\"" + name + "\", datacenter, rack)");
        }
        var datacenter = populatedDatacenters.get(0);
        var emptiestRack = Collections.min(
                datacenter.racks(),
                Comparator.comparingLong(rack -> countNodesIn(new Location(datacenter.name(), rack)::equals)));
        return add(name, new Location(datacenter.name(), emptiestRack), /* isRackFixed= */ false);
    }

    private List<RingSpec.Datacenter> datacenters() {
        return control.parts().scenario().ring().datacenters();
    }

    private long countNodesIn(Predicate<Location> isIncluded) {
        return nodes().stream().map(SimulatedNode::location).filter(isIncluded).count();
    }

    @Override
    public SimulatedNode add(String name, String datacenter, String rack) {
        return add(name, new Location(datacenter, rack), /* isRackFixed= */ true);
    }

    private SimulatedNode add(String name, Location location, boolean isRackFixed) {
        var id = new NodeId(name);
        var run = control().requireScriptedRun("add a node");
        var datacenterNames =
                datacenters().stream().map(RingSpec.Datacenter::name).toList();
        var spec = run.requireDatacenter(location.datacenter());
        if (!spec.racks().contains(location.rack())) {
            throw new IllegalArgumentException(
                    "unknown rack " + location.rack() + "; " + Suggestion.remedy(location.rack(), spec.racks()));
        }
        boolean isNodeName = ring.find(id).isPresent() || findAddedNode(id).isPresent();
        boolean isLocationName = datacenterNames.contains(name) || spec.racks().contains(name);
        if (isNodeName || isLocationName) {
            throw new IllegalArgumentException(name + " already exists; give the new node an unused name");
        }
        run.add(id, location, isRackFixed);
        return new NodeHandle(this, id);
    }

    @Override
    public SimulatedNode node(String name) {
        var id = new NodeId(name);
        return new NodeHandle(
                this, findAddedNode(id).isPresent() ? id : ring.node(id).id());
    }

    /** Returns a node that has started, even if it is down now. */
    Optional<RunningNode> findStartedNode(NodeId id) {
        return ring.find(id);
    }

    /** Returns a node that has been added, until it starts. */
    Optional<AddedNode> findAddedNode(NodeId id) {
        return Optional.ofNullable(control.addedNodes().get(id));
    }

    @Override
    public Collection<SimulatedNode> nodes() {
        var ids = new TreeSet<>(control.addedNodes().keySet());
        ring.nodes().forEach(node -> ids.add(node.id()));
        return ids.stream().<SimulatedNode>map(id -> new NodeHandle(this, id)).toList();
    }

    @Override
    public List<String> members() {
        return ring.members();
    }

    @Override
    public List<Node.State> nodeStates() {
        return upToDateRing().nodeStates();
    }

    @Override
    public List<Keyspace> keyspaces() {
        return upToDateRing().keyspaces();
    }

    @Override
    public List<RunningOperation> operations() {
        return ring.operations().stream().map(this::handleOf).toList();
    }

    @Override
    public RunningOperation operate(Request request) {
        return handleOf(runForOperation().operate(request, Optional.empty()));
    }

    ScriptedRun runForOperation() {
        return control().requireScriptedRun("start an operation");
    }

    RunningOperation handleOf(TrackedOperation operation) {
        return new OperationHandle(this, operation);
    }

    @Override
    public RingClients clients(ConsistencyLevel level) {
        if (!ring.design().hasRows()) {
            throw new IllegalStateException(
                    "clients need a table with rows, but this ring models only sizes; set rows(...)");
        }
        return run(Workload.on(ring.design().rowTables().get(0).id()).withConsistency(level, level));
    }

    @Override
    public RingClients clients() {
        var started = control.parts().clients.workloads();
        if (started.isEmpty()) {
            throw new IllegalStateException("the ring has no clients; start them with clients(QUORUM)");
        }
        return new ClientsHandle(this, started.get(0));
    }

    @Override
    public RingClients run(Workload workload) {
        // The lookup throws if the workload names an unknown coordinator.
        workload.policy().coordinators().forEach(coordinator -> node(coordinator.value()));
        return new ClientsHandle(
                this, control().requireScriptedRun("start clients").startClients(workload));
    }

    @Override
    public InjectedFault partition(List<String> one, List<String> other) {
        if (one.isEmpty() || other.isEmpty() || !Collections.disjoint(one, other)) {
            throw new IllegalArgumentException(
                    "a partition needs two disjoint groups of at least one node, but got " + one + " and " + other);
        }
        var links = new Links(List.of(partitionSide(one), partitionSide(other)), /* oneWay= */ false);
        return inject(new LinkOutage(LinkOutage.Kind.PARTITION, links, Optional.empty()));
    }

    private List<NodeId> partitionSide(List<String> names) {
        var ids = names.stream().distinct().map(name -> node(name).id()).toList();
        for (var id : ids) {
            var nodesOnHost = ring.find(id).map(RunningNode::nodesInProcess).orElse(List.of());
            if (!nodesOnHost.stream().map(RunningNode::id).allMatch(ids::contains)) {
                throw new IllegalArgumentException(
                        "the nodes of a host share its links; put all of " + nodesOnHost + " on one side");
            }
        }
        return ids;
    }

    InjectedFault inject(Fault fault) {
        return new FaultHandle(this, control().inject(fault));
    }

    @Override
    public InjectedFault inject(String kind, String options) {
        if (kind.equals(SettingChange.NAME)) {
            throw new IllegalArgumentException("set is not a fault; use ring.node(NAME).set(KEY, VALUE)");
        }
        return new FaultHandle(this, control().inject("fault: " + YamlText.quoteIfNeeded(kind) + ", " + options));
    }

    @Override
    public Interception intercept(Function<? super RingMessage, MessageAction> function) {
        return InterceptedMessages.inject(
                control().injector(),
                message -> callInEvent(() -> Objects.requireNonNull(
                                function.apply(message), "return MessageAction.PASS instead of null"))
                        .orElse(MessageAction.PASS));
    }

    @Override
    public void heal() {
        inject(new Heal());
    }

    @Override
    public boolean runUntil(BooleanSupplier condition, Duration within) {
        return runUntil(() -> runCallback(condition), Optional.of(within));
    }

    private boolean runUntil(BooleanSupplier condition, Optional<Duration> within) {
        if (within.isPresent() && within.get().isNegative()) {
            throw new IllegalArgumentException("cannot run for a negative time: " + within.get());
        }
        return control().runUntil(condition, within);
    }

    @Override
    public void await(String description, BooleanSupplier condition, Duration within) {
        await(description, () -> runCallback(condition), Optional.of(within));
    }

    /** Waits for a condition. Without a timeout, only a hanging operation or a limit of the run ends the wait. */
    void await(String description, BooleanSupplier condition, Optional<Duration> within) {
        var since = now();
        if (!runUntil(condition, within)) {
            throw control.createFailure("timed out after " + Amounts.duration(now().minus(since))
                    + " of virtual time, waiting for " + description);
        }
    }

    @Override
    public void settle() {
        control().requireScriptedRun("wait for the steps").finishSteps();
        var end = now().plus(AGREEMENT_TIMEOUT);
        while (now().compareTo(end) < 0 && !viewDifferences().isEmpty()) {
            runFor(Duration.ofSeconds(1));
        }
        expect(Invariant.viewsAgree());
    }

    @Override
    public void expect(Invariant... invariants) {
        for (var invariant : invariants) {
            var violations = invariant.violations(this);
            if (!violations.isEmpty()) {
                throw new AssertionError("invariant '" + invariant.name() + "' is violated at "
                        + Amounts.timestamp(now()) + " (seed " + seed() + "): " + String.join("; ", violations));
            }
        }
    }

    @Override
    public List<String> viewDifferences() {
        return RingInvariants.problems(RingInvariants.viewsAgree(upToDateRing()));
    }

    @Override
    public List<String> missingData() {
        return RingInvariants.problems(RingInvariants.replicasHoldTheirRanges(upToDateRing()));
    }

    @Override
    public List<String> foreignData() {
        return RingInvariants.problems(RingInvariants.onlyReplicasHoldData(upToDateRing()));
    }

    @Override
    public List<String> replicaDifferences() {
        return RingInvariants.problems(RingInvariants.replicasAgree(upToDateRing()));
    }

    @Override
    public double metric(String name) {
        var measurements = takeMeasurements();
        var reading = measurements
                .table()
                .require(name, OperatorAction.NAMES, measurements)
                .read(measurements);
        if (!reading.hasValue()) {
            throw new IllegalStateException(name + " has no value, because " + reading.detail());
        }
        return reading.value();
    }

    @Override
    public SortedMap<Duration, Double> metric(String name, Duration window) {
        if (window.toSeconds() < 1) {
            throw new IllegalArgumentException("the window must be at least 1s, but is " + Amounts.duration(window));
        }
        var measurements = takeMeasurements();
        var query = measurements.table().require(name, OperatorAction.NAMES, measurements);
        var values = TimeSeries.of(List.of(query), window, measurements)
                .values()
                .getOrDefault(query.metric().column(), List.of());
        var series = new TreeMap<Duration, Double>();
        for (int i = 0; i < values.size(); i++) {
            series.put(window.multipliedBy(i), values.get(i));
        }
        series.values().removeIf(value -> value.isNaN());
        return Collections.unmodifiableSortedMap(series);
    }

    @Override
    public Map<Metric, Double> metrics() {
        var measurements = takeMeasurements();
        return Collections.unmodifiableMap(measurements.table().values(measurements));
    }

    private Measurements takeMeasurements() {
        var measurements = control.parts().takeMeasurements();
        measurements.disks().replayAllVariants(); // the caller may compare any metric with a bound
        return measurements;
    }

    @Override
    public void listen(RingListener listener) {
        ring.listen((now, event) -> notifyListener(() -> listener.onEvent(now, event)));
    }

    @Override
    public void watchSessions(Consumer<? super SessionMessage> watcher) {
        requireNoCallback();
        ring.probes()
                .observeMessages(message -> callInEvent(() -> {
                    watcher.accept(message);
                    return message;
                }));
    }

    /**
     * Calls a watcher or an interception, and returns empty if it fails. The first failure is rethrown from a separate
     * event, so that it reaches the waiting test. If it were thrown here, it would only fail an actor.
     */
    private <T> Optional<T> callInEvent(Supplier<T> callback) {
        runningCallbackCount++;
        try {
            return Optional.of(
                    control instanceof PluginControl
                            ? PluginWatchdog.call("the callback of a plug-in", Plugin.class, callback)
                            : callback.get());
        } catch (RuntimeException | AssertionError failure) {
            if (!hasWatcherFailed) {
                hasWatcherFailed = true;
                simulation().events().schedule(0, () -> {
                    if (control instanceof PluginControl) {
                        throw new PluginException("the callback of a plug-in threw " + failure, failure);
                    }
                    throw failure;
                });
            }
            return Optional.empty();
        } finally {
            runningCallbackCount--;
        }
    }

    private void notifyListener(Runnable listener) {
        runCallback(() -> {
            listener.run();
            return true;
        });
    }

    @Override
    public Duration now() {
        return ring.now();
    }

    @Override
    public long seed() {
        return ring.seed();
    }

    @Override
    public Simulation simulation() {
        return ring.simulation();
    }

    @Override
    public void close() {
        onClose.run();
    }

    /** A fault, and the action that ends it after a delay. */
    private record FaultHandle(RingHandle ring, Consumer<Duration> endAfter) implements InjectedFault {
        @Override
        public void lasting(Duration duration) {
            if (duration.isNegative() || duration.isZero()) {
                throw new IllegalArgumentException(
                        "the duration of a fault must be positive, but is " + Amounts.duration(duration));
            }
            ring.requireNoCallback();
            endAfter.accept(duration);
        }

        @Override
        public void heal() {
            ring.requireNoCallback();
            endAfter.accept(Duration.ZERO);
        }
    }
}
