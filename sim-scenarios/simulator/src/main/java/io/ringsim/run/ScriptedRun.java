package io.ringsim.run;

import io.ringsim.deployment.InjectedFault;
import io.ringsim.deployment.RingDriver;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.file.StepReader;
import io.ringsim.file.StepText;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Units;
import io.ringsim.operation.Request;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.Workload;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A run whose steps come from Java code. Each call on {@link #ring} becomes a step of a {@link RingRun}, so the checks,
 * the settling and the result are those of a scenario file. The steps are recorded in {@link #scenario}.
 */
public final class ScriptedRun implements RingDriver, AutoCloseable {
    private static final Duration INSTANT = Duration.ofNanos(1);

    /** A step of the test, its index in the timeline, and the faults that it started. */
    private record Injection(
            String keys, int index, Duration at, Step.Action action, List<FaultInjector.ActiveFault> started) {}

    private final RingRun run;
    private final RunParts parts;
    private final RunningRing ring;
    private final List<Injection> injections = new ArrayList<>();

    /** Whether the last wait was ended by its condition, possibly between two events of the same instant. */
    private boolean wasConditionMet;

    public ScriptedRun(Scenario scenario, long seed, RunListener listener) {
        run = new RingRun(scenario, seed, listener, UnaryOperator.identity());
        parts = run.parts();
        ring = parts.ring;
        ring.driveWith(this);
    }

    public RunningRing ring() {
        return ring;
    }

    /** Returns the scenario with the steps so far. */
    public Scenario scenario() {
        return parts.scenario();
    }

    /** Ends the run, and returns its result. Unless the test has failed, the ring first settles. */
    public RunResult finish(Optional<Throwable> testFailure) {
        ring.driveWith(null);
        return run.runAfterTest(testFailure);
    }

    @Override
    public boolean isTest() {
        return true;
    }

    @Override
    public boolean runUntil(BooleanSupplier condition, Optional<Duration> within) {
        wasConditionMet = false;
        advance(() -> run.runUntil(() -> isMet(condition), within));
        return wasConditionMet;
    }

    private boolean isMet(BooleanSupplier condition) {
        wasConditionMet = wasConditionMet || condition.getAsBoolean();
        return wasConditionMet;
    }

    @Override
    public void settle() {
        advance(run::finishSteps);
    }

    @Override
    public void finishClients() {
        advance(run::finishWorkload);
    }

    /** Executes a phase of the run, and throws if a violation or a limit has ended the run. */
    private void advance(Supplier<Optional<EarlyEnd>> phase) {
        run.begin();
        var limit = phase.get();
        var problem = run.fatalViolation().or(() -> limit.map(EarlyEnd::reason));
        if (problem.isPresent()) {
            throw ring.failure(problem.get(), activeFaults());
        }
    }

    /** Moves to a point that {@code at:} can name, so that the recorded scenario repeats the run. */
    private void beforeStep() {
        run.begin();
        if (wasConditionMet) {
            runUntil(() -> false, Optional.of(INSTANT));
        }
    }

    @Override
    public InjectedFault step(String keys) {
        var actions = read(keys);
        beforeStep();
        var parts = actions.stream().map(this::inject).toList();
        return new InjectedFault(ring, delay -> parts.forEach(part -> end(part, delay)));
    }

    private Injection inject(Step.Action action) {
        var keys = new StepText(scenario().ring()).keysOf(action);
        var at = ring.now();
        int index = scenario().timeline().size();
        var before = parts.faults.active();
        run.amend(timeline -> timeline.add(new Step(new Step.At(at), action)));
        run.runInteractive(action);
        var started = parts.faults.active().stream()
                .filter(fault -> !before.contains(fault))
                .toList();
        var injection = new Injection(keys, index, at, action, started);
        injections.add(injection);
        return injection;
    }

    /** Ends a fault after a delay, and records its duration in its step. */
    private void end(Injection injection, Duration delay) {
        FaultInjector.requireAdjustable(injection.action());
        beforeStep();
        var lasted = ring.now().plus(delay).minus(injection.at());
        var key = injection.action() instanceof Fault fault ? fault.durationKey() : "for";
        var limited = read(injection.keys(), key + "=" + Units.formatDuration(lasted.isZero() ? INSTANT : lasted))
                .get(0);
        for (var fault : injection.started()) {
            if (parts.faults.active().contains(fault)) {
                run.amend(timeline -> timeline.set(injection.index(), new Step(new Step.At(injection.at()), limited)));
                parts.faults.end(fault, delay);
            }
        }
    }

    @Override
    public void clear(String kind, NodeId node) {
        Predicate<Fault> matches =
                fault -> fault.name().equals(kind) && fault.target().equals(FaultTarget.of(node));
        for (var injection : injections) {
            if (injection.action() instanceof Fault fault && matches.test(fault)) {
                end(injection, Duration.ZERO);
            }
        }
        parts.faults.end(matches); // those of the scenario's own timeline
    }

    @Override
    public RingNode add(NodeId node, Optional<Location> location) {
        if (location.isEmpty() && scenario().ring().datacenters().size() > 1) {
            throw new IllegalArgumentException(
                    "the ring has several datacenters; use add(\"" + node + "\", datacenter, rack)");
        }
        var place = location.map(
                in -> ", dc: " + YamlText.quoted(in.datacenter()) + ", rack: " + YamlText.quoted(in.rack()));
        var join = (OperatorAction.Bootstrap)
                read("do: bootstrap, node: " + YamlText.quoted(node.value()) + place.orElse(""))
                        .get(0);
        boolean asksForToken =
                scenario().model().plugins().choosesTokenByLoad(scenario().profile());
        ring.setTokenOrigin(node, RunParts.generatedOrigin(scenario()));
        return add(
                node,
                join.location(),
                asksForToken
                        ? List.of()
                        : ring.newTokens(
                                parts.tokenAllocator(),
                                node,
                                join.location(),
                                join.numTokens(),
                                List.of(),
                                any -> false));
    }

    @Override
    public RingNode add(NodeId node, Location location, List<Token> tokens) {
        beforeStep();
        parts.health.added(node);
        return ring.add(node, location, tokens);
    }

    @Override
    public RingOperation operate(RingNode node, Request request) {
        var action = RequestSteps.of(request, node.id(), scenario());
        StepReader.requireCompatible(
                List.of(new Step(new Step.At(ring.now()), action)), scenario().workloads());
        beforeStep();
        var operation = node.operate(request);
        run.started(action, operation);
        return operation;
    }

    @Override
    public RingOperation restart(RingNode node, Duration downtime) {
        beforeStep();
        var operation = node.drainAndRestart(downtime);
        run.started(new OperatorAction.DrainAndRestart(node.id(), downtime), operation);
        return operation;
    }

    @Override
    public RunningWorkload startClients(Workload workload, List<Token> joining) {
        for (var other : scenario().workloads()) {
            workload.conflictWith(other).ifPresent(conflict -> {
                throw new IllegalStateException(conflict + "; give each workload its own name and keys");
            });
        }
        StepReader.requireCompatible(scenario().timeline(), List.of(workload));
        return run.startClients(workload, joining);
    }

    @Override
    public List<String> activeFaults() {
        return parts.faults.active().stream().map(Object::toString).toList();
    }

    private List<Step.Action> read(String keys, String... overrides) {
        var nodes = ring.nodes().stream()
                .map(node -> new RingSpec.Node(
                        node.id(), node.location(), node.tokens().size(), node.tokens()))
                .toList();
        return StepReader.read(keys, List.of(overrides), scenario(), nodes);
    }

    @Override
    public void close() {
        ring.driveWith(null);
        run.close();
    }
}
