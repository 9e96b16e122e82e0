package io.ringsim.run;

import io.ringsim.check.client.WorkloadChecks;
import io.ringsim.hardware.UnreadableDiskException;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.plugin.PluginException;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.runtime.ActorFailedException;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Heal;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A run whose steps come from Java code. Each call on {@link #ring} becomes a step of a {@link RingRun}, so the checks,
 * the settling and the result are those of a scenario file. The steps are recorded in {@link #scenario}.
 */
public final class ScriptedRun implements RingControl, AutoCloseable {
    private static final Duration SMALLEST_DURATION = Duration.ofNanos(1);

    /** A step of the test, its index in the timeline, and the faults that it started. */
    private record Injection(int index, Duration at, Step.Action action, List<FaultInjector.ActiveFault> started) {}

    private final RingRun run;
    private final RunParts parts;
    private final RunningRing ring;
    private final SimulatedRing handle;
    private final List<Injection> injections = new ArrayList<>();
    private final Map<NodeId, AddedNode> added = new TreeMap<>();

    /** The operations whose outcome the test has seen. */
    private final Set<TrackedOperation> seenOperations = new LinkedHashSet<>();

    /** The operation whose outcome each error has reported. A test that ends with the error has not accepted the outcome. */
    private final IdentityHashMap<Throwable, TrackedOperation> operationsByError = new IdentityHashMap<>();

    /** The exception after which the simulation cannot continue, even if the test has caught it. */
    private Optional<Throwable> fatalError = Optional.empty();

    /** Whether the last wait was ended by its condition, possibly between two events of the same instant. */
    private boolean wasConditionMet;

    private boolean hasEnded;

    public ScriptedRun(Scenario scenario, long seed, RunListener listener) {
        // The steps of a test are not known in advance, so any of them may observe a request or a file.
        var scenarioWithProfile = scenario.withProfileFor(seed);
        run = new RingRun(
                scenarioWithProfile.withModel(scenarioWithProfile.model().withEveryRequestAndFile()),
                seed,
                listener,
                UnaryOperator.identity());
        parts = run.parts();
        ring = parts.ring;
        handle = new RingHandle(this, () -> {});
    }

    /** Returns the ring for the test. Closing it has no effect, because the caller ends the run with {@link #finish}. */
    public SimulatedRing ring() {
        return handle;
    }

    /** Returns the scenario with the steps so far. */
    public Scenario scenario() {
        return parts.scenario();
    }

    /** Ends the run, and returns its result. Unless the test has failed, the ring first settles. */
    public RunResult finish(Optional<Throwable> testFailure) {
        hasEnded = true;
        testFailure.map(thrown -> operationsByError.get(thrown)).ifPresent(seenOperations::remove);
        return run.runAfterTest(testFailure.or(() -> fatalError), seenOperations::contains);
    }

    /** Implements {@link SimulatedRing#close} for a ring that no test framework manages. */
    void closeStandalone() {
        if (hasEnded) {
            return;
        }
        try (this) {
            seenOperations.addAll(ring.unfinishedOperations());
            var heal = new Heal();
            boolean canContinue = fatalError.isEmpty() && run.fatalViolation().isEmpty();
            if (canContinue && parts.faults.isActive(heal::ends)) {
                inject(heal);
            }
            var result = finish(Optional.empty());
            if (result.outcome() != RunResult.Verdict.PASSED) {
                throw new AssertionError(result.reason() + " (seed " + result.seed() + ")");
            }
        }
    }

    @Override
    public RunParts parts() {
        return parts;
    }

    /** Also forgets the added nodes that have started since the previous call. */
    @Override
    public Map<NodeId, AddedNode> addedNodes() {
        added.keySet().removeIf(node -> ring.find(node).isPresent());
        return added;
    }

    @Override
    public ScriptedRun requireScriptedRun(String action) {
        return this;
    }

    @Override
    public void onOutcomeSeen(TrackedOperation operation, Optional<Throwable> error) {
        seenOperations.add(operation);
        error.ifPresent(thrown -> operationsByError.put(thrown, operation));
    }

    @Override
    public boolean runUntil(BooleanSupplier condition, Optional<Duration> within) {
        wasConditionMet = false;
        advance(() -> run.runUntil(() -> pollCondition(condition), within));
        return wasConditionMet;
    }

    private boolean pollCondition(BooleanSupplier condition) {
        wasConditionMet = wasConditionMet || condition.getAsBoolean();
        return wasConditionMet;
    }

    /** Runs until all steps have ended and the nodes have had time to agree. */
    void finishSteps() {
        advance(run::finishSteps);
    }

    /** Finishes the steps, stops the clients, and reads every key a final time. */
    void finishClients() {
        advance(run::finishWorkload);
    }

    /** Executes a phase of the run, and throws if a violation or a limit has ended the run. */
    private void advance(Supplier<Optional<EarlyEnd>> phase) {
        begin();
        Optional<EarlyEnd> limit;
        try {
            limit = phase.get();
        } catch (ActorFailedException | PluginException | UnreadableDiskException failure) {
            fatalError = Optional.of(failure);
            throw failure;
        }
        var problem = run.fatalViolation().or(() -> limit.map(EarlyEnd::reason));
        if (problem.isPresent()) {
            throw createFailure(problem.get());
        }
    }

    private void begin() {
        requireRunning();
        run.begin();
    }

    private void requireRunning() {
        if (hasEnded) {
            throw new IllegalStateException("the run has ended, because its ring was closed or its test has failed");
        }
    }

    /**
     * Advances to a point at which a step with {@code at:} could start, so that the recorded scenario repeats the run.
     * A wait for a condition can end between two events of one instant, which a scenario file cannot express.
     */
    private void advanceToStepTime() {
        begin();
        if (wasConditionMet) {
            runUntil(() -> false, Optional.of(SMALLEST_DURATION));
        }
    }

    @Override
    public Consumer<Duration> inject(Fault fault) {
        return execute(List.of(fault));
    }

    @Override
    public Consumer<Duration> inject(String keys) {
        return execute(parts.parseActions(keys));
    }

    @Override
    public void changeSettings(String keys) {
        execute(parts.parseActions(keys));
    }

    /** Adds the actions to the timeline, and executes them now. Returns the action that ends their faults after a delay. */
    Consumer<Duration> execute(List<Step.Action> actions) {
        advanceToStepTime();
        var executed = actions.stream().map(this::execute).toList();
        return delay -> executed.forEach(injection -> end(injection, delay));
    }

    private Injection execute(Step.Action action) {
        var at = ring.now();
        int index = scenario().timeline().size();
        var faultsBefore = parts.faults.activeFaults();
        run.amendTimeline(timeline -> timeline.add(new Step(new Step.At(at), action)));
        run.runInteractive(action);
        var started = parts.faults.activeFaults().stream()
                .filter(fault -> !faultsBefore.contains(fault))
                .toList();
        var injection = new Injection(index, at, action, started);
        injections.add(injection);
        return injection;
    }

    /** Ends a fault after a delay, and records its duration in its step. */
    private void end(Injection injection, Duration delay) {
        advanceToStepTime();
        var faultDuration = ring.now().plus(delay).minus(injection.at());
        var boundedFault =
                ((Fault) injection.action()).withDuration(faultDuration.isZero() ? SMALLEST_DURATION : faultDuration);
        for (var fault : injection.started()) {
            if (parts.faults.activeFaults().contains(fault)) {
                run.amendTimeline(timeline ->
                        timeline.set(injection.index(), new Step(new Step.At(injection.at()), boundedFault)));
                parts.faults.end(fault, delay);
            }
        }
    }

    @Override
    public FaultInjector injector() {
        advanceToStepTime();
        return parts.faults;
    }

    @Override
    public void clear(Predicate<Fault> filter) {
        requireRunning();
        for (var injection : injections) {
            if (injection.action() instanceof Fault fault && filter.test(fault)) {
                end(injection, Duration.ZERO);
            }
        }
        parts.faults.endFaults(filter); // those of the scenario's own timeline
    }

    /** Adds a node with the tokens that a bootstrap step would give it. */
    void add(NodeId node, Location location, boolean isRackFixed) {
        requireRunning();
        added.put(node, new AddedNode(node, location, defaultTokens(node, location), isRackFixed));
    }

    /** Returns the tokens that a bootstrap step would give a node; none if the node asks a member for its token. */
    List<Token> defaultTokens(NodeId node, Location location) {
        int count = requireDatacenter(location.datacenter()).numTokens();
        ring.newTokens().setOrigin(node, RingLauncher.originOfGeneratedTokens(scenario()));
        boolean asksForToken =
                scenario().model().plugins().choosesTokenByLoad(scenario().profile());
        return asksForToken ? List.of() : allocate(parts.newTokenAllocator(), node, location, count);
    }

    /** Returns unused tokens for a node. The other nodes that have yet to join count as members. */
    List<Token> allocate(TokenAllocator allocator, NodeId node, Location location, int count) {
        var allocation = ring.newTokens().newAllocation(allocator, any -> false);
        // A scenario file lists each token once, so not even the tokens of a node that has left are free.
        ring.nodes().forEach(other -> allocation.reserve(other.tokens()));
        for (var other : addedNodes().values()) {
            if (!other.id().equals(node)) {
                allocation.add(other.id(), other.location(), other.tokens());
            }
        }
        return allocation.allocate(node, location, count);
    }

    /** Returns a datacenter of the scenario. The saved scenario could not be read if it named any other. */
    RingSpec.Datacenter requireDatacenter(String name) {
        var spec = scenario().ring();
        return spec.datacenters().stream()
                .filter(declared -> declared.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "unknown datacenter " + name + "; " + spec.remedyForDatacenter(name)));
    }

    /**
     * Starts an operation, or refuses a request that no step can express.
     *
     * @param receiver the node that runs the request; by default its own node, or any member if that node is dead
     */
    TrackedOperation operate(Request request, Optional<NodeId> receiver) {
        begin();
        var steps = new RequestSteps(this, request, receiver);
        var refusal = steps.refusal();
        if (refusal.isPresent()) {
            return parts.operations.refuseForTest(request, refusal.get());
        }
        OperatorAction action;
        try {
            action = steps.toAction();
        } catch (IllegalArgumentException invalid) {
            var reason = String.valueOf(invalid.getMessage());
            return parts.operations.refuseForTest(
                    request, new Operation.Refused(Operation.Cause.INVALID_REQUEST, reason));
        }
        return start(action);
    }

    /** Adds an operation to the timeline, and starts it in the same way as a replay of the recorded scenario would. */
    TrackedOperation start(OperatorAction action) {
        advanceToStepTime();
        ring.steadyState().end();
        if (action instanceof OperatorAction.Bootstrap join && join.tokens().isEmpty()) {
            ring.add(join.node(), join.location(), List.of()); // The node asks a member for its token.
        }
        return run.start(action);
    }

    WorkloadChecks startClients(Workload workload) {
        requireRunning();
        for (var other : scenario().workloads()) {
            var conflict = workload.conflictWith(other);
            if (conflict.isPresent()) {
                throw new IllegalStateException(conflict.get() + "; give each workload its own name and keys");
            }
        }
        workload.datacenter().ifPresent(this::requireDatacenter);
        return run.startClients(workload);
    }

    @Override
    public void close() {
        hasEnded = true;
        boolean hadFailed = run.fatalViolation().isPresent();
        run.close();
        if (!hadFailed && run.fatalViolation().isPresent()) {
            throw new AssertionError(run.fatalViolation().get() + " (while the ring closed, seed " + ring.seed() + ")");
        }
    }
}
