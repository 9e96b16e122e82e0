package io.ringsim.run;

import io.ringsim.check.AssertionCheck;
import io.ringsim.check.InvariantChecks;
import io.ringsim.check.RingInvariants;
import io.ringsim.check.availability.AvailabilityChecker;
import io.ringsim.check.availability.RingHealth;
import io.ringsim.check.client.ClientChecks;
import io.ringsim.check.client.WorkloadChecks;
import io.ringsim.check.exemption.ProtocolRules;
import io.ringsim.check.operation.HangDetector;
import io.ringsim.history.RunHistory;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunLog;
import io.ringsim.history.StreamHistory;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.Period;
import io.ringsim.node.Launch;
import io.ringsim.node.Subsystems;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.plugin.PluginException;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.CustomMetric;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.condition.MetricCondition;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.setup.TokenAllocation;
import io.ringsim.sim.FaultPlugin;
import io.ringsim.workload.Workload;
import io.ringsim.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The simulated ring of one run, and the objects that drive and observe it. All phases of a {@link RingRun} share them.
 * The order in which the constructor starts and subscribes them is part of the trace.
 */
final class RunParts {
    private record StartedStep(Duration at, StepProgress progress) {}

    final RunListener listener;
    final ScenarioRing start;
    final RunningRing ring;
    final RunSchedule agenda = new RunSchedule();
    final RunSchedule scheduledChecks = new RunSchedule();
    final RunLog log;
    final RingSampler sampler;
    final TrafficMeter traffic;
    final RunProgress progress;
    final ExpectationChecker checker;
    final FaultInjector faults;
    final ProbeLog probes;
    final SettlingTracker settling;
    final StepScheduler timeline;
    final InvariantChecks invariants;
    final AssertionCheck assertions = new AssertionCheck();
    final OperationDriver operations;
    final StepClient stepClient;
    final Statements statements;
    final RingWatchers watchers;
    final HangDetector hangs;
    final StreamHistory streams;
    final RunHistory history;
    final ClientChecks clients;
    private final MetricTable metrics;
    private final Workloads workloads;

    private final RingHealth health;
    private final List<StartedStep> startedSteps = new ArrayList<>();
    private Scenario scenario;
    private Optional<AvailabilityChecker> availability = Optional.empty();

    RunParts(Scenario writtenScenario, long seed, RunListener listener, UnaryOperator<Subsystems> subsystems) {
        this.scenario = ScenarioGenerator.of(writtenScenario, seed);
        this.listener = listener;
        int members = scenario.ring().nodes().size();
        var allocationProgress = RunListener.SetUp.ALLOCATING_TOKENS.reportingTo(listener, members);
        this.start = ScenarioRing.of(scenario, seed, allocationProgress).requireDataFits(scenario);
        this.ring = RunningRing.start(
                start.design(),
                start.settings(),
                SimulationSettings.defaults().seed(seed),
                start.layout(scenario),
                subsystems,
                emptyRing -> prepare(emptyRing, seed, allocationProgress));

        this.log = new RunLog(listener, ring);
        this.history = new RunHistory(
                ring, log.faults(), scenario.expect().stream().anyMatch(Expectation::allowsDocumentedLoss));
        ring.listen(history);
        this.workloads = new Workloads(ring, history.rings(), ProtocolRules.of(ring)::withExcuses);
        this.health = new RingHealth(history, scenario.model(), scenario.membership());
        this.streams = new StreamHistory(history, ring.deployment().usesDataChannels());
        this.faults = new FaultInjector(ring, agenda, log, scenario.model(), this::runPlugin);
        this.sampler = new RingSampler(ring, log.load(), log.gauges(), this::hasFaultOfRunningNodes);
        this.traffic = new TrafficMeter(scenario, ring, log, workloads, faults);
        this.progress = new RunProgress(ring, log, sampler, listener, assertions::endsRun);
        this.metrics = CustomMetric.tableOf(scenario.metrics());
        limitSamplingPeriod();

        this.probes = new ProbeLog(ring);
        this.settling = new SettlingTracker(ring, faults);
        this.invariants = new InvariantChecks(ring, log, scenario);
        this.hangs =
                new HangDetector(scenario, ring, log, settling::undisturbedSince, invariants, this::hasOpenSessions);
        this.clients = new ClientChecks(invariants, scenario.expect().stream().anyMatch(Expectation::allowsLostWrites));
        this.statements =
                new Statements(scenario, ring, history, workloads, log, invariants, health, this::availabilityChecker);
        ring.listen(statements.checks().observer());
        this.stepClient =
                new StepClient(ring, agenda, listener, scenario.clientTimeout(), statements.checks()::acknowledged);
        this.watchers = RingWatchers.of(scenario, ring, log, invariants);
        ring.network().observe(watchers.metadata());
        ring.network().observe(watchers.log());

        var joining = start.joiners().values().stream().flatMap(List::stream).toList();
        scenario.workloads().forEach(workload -> startClients(workload, joining));
        this.checker = new ExpectationChecker(
                scenario,
                ring,
                log,
                clients,
                statements.checks(),
                this::measurements,
                settling,
                invariants,
                hangs,
                probes);
        var operator = new Operator(scenario, ring, start.configuredTokens(scenario), this::tokenAllocator);
        this.operations = new OperationDriver(ring, operator, agenda, log, checker, settling, invariants, faults);
        this.timeline = new StepScheduler(scenario.timeline(), checker, log, agenda, settling, this::act);
        subscribeObservers();
    }

    /** Configures the ring before its first node starts. */
    private void prepare(RunningRing emptyRing, long seed, IntConsumer allocationProgress) {
        setTokenOrigins(emptyRing, scenario, seed, allocationProgress);
        emptyRing.observeStart(RunListener.SetUp.STARTING_NODES.reportingTo(
                listener, scenario.ring().nodes().size()));
        start.applyOverrides(scenario, emptyRing);
        emptyRing.useShortcuts(scenario.model().shortcuts());
        if (scenario.profile().operations().topologyProtocol() == TopologyProtocol.GOSSIP) {
            // Cassandra changes its schema without a majority, as when a dead datacenter is removed.
            emptyRing.excludeFromVoters(scenario.initiallyDown());
        }
        assertions.observe(emptyRing);
        listener.beforeStart(emptyRing);
    }

    private void subscribeObservers() {
        ring.listen(log);
        ring.listen(log.limits());
        ring.listen(sampler);
        ring.listen(health);
        ring.listen(streams);
        ring.listen(operations);
        ring.probes().observeSessions(streams::onStep);
        ring.network().observe(streams);
        ring.network().observe(log.sessions());
        ring.network().observe(log.limits());
        watchers.subscribe(ring, invariants);
    }

    /** A lock file lists generated tokens like configured ones, so they are recognized by generating them again. */
    private static void setTokenOrigins(RunningRing ring, Scenario scenario, long seed, IntConsumer progress) {
        var generated = generatedOrigin(scenario);
        var allocation =
                new TokenAllocation(TokenAllocation.RANDOM, scenario.ring().partitioner(), List.of(), seed);
        BiConsumer<NodeId, List<Token>> setOrigin = (node, tokens) -> {
            if (tokens.isEmpty()) {
                ring.newTokens().setOrigin(node, generated);
            } else if (allocation.areRandom(node, tokens)) {
                ring.newTokens().setOrigin(node, Launch.TokenOrigin.RANDOM);
            }
        };
        scenario.ring().nodes().forEach(member -> setOrigin.accept(member.node(), member.tokens()));
        scenario.bootstraps().forEach(joining -> setOrigin.accept(joining.node(), joining.tokens()));
        ScenarioRing.lockedAllocations(scenario, seed, progress)
                .forEach(node -> ring.newTokens().setOrigin(node, generated));
    }

    static Launch.TokenOrigin generatedOrigin(Scenario scenario) {
        var plugins = scenario.model().plugins();
        boolean isRandom = plugins.hasRandomTokens(scenario.profile())
                || (plugins.tokenAllocator().isEmpty()
                        && scenario.ring().partitioner().preservesOrder());
        return isRandom ? Launch.TokenOrigin.RANDOM : Launch.TokenOrigin.ALLOCATED;
    }

    /** Returns the allocator for a node that joins now. */
    TokenAllocator tokenAllocator() {
        var plugins = scenario.model().plugins();
        return plugins.newTokenAllocator(scenario.profile(), ring.keyspaces());
    }

    /** Returns the scenario, with the steps, workload and expectations that a test has added so far. */
    Scenario scenario() {
        return scenario;
    }

    /** Updates the record of the scenario, which the run saves for a replay. */
    void amend(Scenario amended) {
        scenario = amended;
    }

    /** Returns the judge of requests, unless the run has had neither a workload nor a statement. */
    Optional<AvailabilityChecker> availability() {
        return availability;
    }

    /** Returns the judge of requests. The first call creates it, so that a run without requests does not pay for it. */
    private AvailabilityChecker availabilityChecker() {
        if (availability.isEmpty()) {
            var judge = new AvailabilityChecker(ring, start.settings(), health, invariants);
            judge.networkObservers().forEach(ring.network()::observe);
            ring.listen(judge);
            availability = Optional.of(judge);
        }
        return availability.orElseThrow();
    }

    private boolean hasOpenSessions() {
        return !RingInvariants.holds(RingInvariants.nothingLeaks(ring, ring.openResources()));
    }

    private boolean hasFaultOfRunningNodes() {
        return faults.isActive(fault -> fault.crashed().isEmpty());
    }

    private void limitPeriod(Duration limit) {
        sampler.limitPeriod(limit);
        ring.limitIdleTick(limit.dividedBy(10)); // a sample waits for the next tick
    }

    /** Samples often enough for the expectations and conditions that look at a part of the run. */
    private void limitSamplingPeriod() {
        scenario.expect().forEach(expectation -> expectation.resolution().ifPresent(this::limitPeriod));
        for (var step : scenario.timeline()) {
            if (step.start().guard().orElse(null) instanceof MetricCondition condition
                    && condition.query(metrics).row().source() == MetricTable.Source.GAUGES) {
                limitPeriod(condition.interval());
                log.load().limitPeriod(condition.interval());
                ring.traffic().limitPeriod(condition.interval()); // Unlike an expectation, a step may change the run.
            }
        }
    }

    void sample(CustomMetric custom) {
        sampler.sample(custom, new PluginControl(this, PluginControl.Caller.READ_ONLY).ring());
    }

    /** Samples the state of the ring, and returns all that has been recorded for the metrics. */
    Measurements measurements() {
        sampler.sample();
        var requests = new ArrayList<>(List.of(statements.measured()));
        history.workloads().forEach(workload -> requests.add(workload.requests()));
        var measured = new ArrayList<Measurements.Operation>();
        for (var requested : log.requested()) {
            var operation = requested.operation();
            var period = new Period(operation.started(), operation.ended().orElse(ring.now()));
            var outcome = operation.outcome().map(Expectation.Outcome::of).orElse(Expectation.Outcome.UNFINISHED);
            measured.add(
                    new Measurements.Operation(requested.word(), period, outcome == Expectation.Outcome.COMPLETED));
        }
        return new Measurements(
                metrics,
                ring.now(),
                requests,
                traffic.requests(),
                changes(),
                settling.extension(),
                timeline.steps(),
                measured,
                log.limits().sessions(),
                log.limits().creditWaits(),
                log.gauges(),
                sampler.disks());
    }

    /** Returns the period of each step and operation. A fault without an end counts with its start. */
    List<Period> changes() {
        var periods = new ArrayList<Period>();
        startedSteps.forEach(
                step -> periods.add(new Period(step.at, step.progress.ended().orElse(step.at))));
        for (var requested : log.requested()) {
            var operation = requested.operation();
            periods.add(new Period(operation.started(), operation.ended().orElse(ring.now())));
        }
        return periods;
    }

    WorkloadChecks startClients(Workload workload, List<Token> joining) {
        var running = workloads.prepare(workload, joining);
        var started = new WorkloadChecks(history, running, joining, log::signal);
        history.rings().watch();
        running.start(started, started.sideWorkloads());
        history.add(running);

        if (!scenario.workloads().contains(workload)) {
            scenario = scenario.withWorkloads(Stream.concat(scenario.workloads().stream(), Stream.of(workload))
                    .toList());
        }
        clients.add(started);
        started.clients().listen(event -> log.onEvent(ring.now(), event));
        started.clients().observe(availabilityChecker());
        if (SamplingRules.allow(scenario, ring)) {
            // Such a fault can make a light workload heavy, so it counts as a step that is due now.
            started.clients().sample(() -> hasFaultOfRunningNodes() ? Optional.of(ring.now()) : agenda.next());
        }
        return started;
    }

    /** Hands a step to the object that executes its kind of action. */
    StepProgress act(Step step) {
        ring.steadyState().end();
        sampler.sampleAtBoundary();
        probes.onStep(step);
        var started = new StartedStep(ring.now(), execute(step));
        if (!(step.action() instanceof ClientStep.Wait)) {
            startedSteps.add(started);
        }
        return started.progress;
    }

    private StepProgress execute(Step step) {
        if (step.action() instanceof CqlStep statement) {
            return statements.start(statement, step.retry())::get;
        }
        if (step.action() instanceof SettingChange change) {
            return changeSettings(change);
        }
        if (step.action() instanceof ClientStep.Move move) {
            history.workloads().stream()
                    .filter(running -> move.moves(running.workload()))
                    .forEach(running -> running.moveTo(move.datacenter()));
        }
        if (step.action() instanceof ClientStep client) {
            return stepClient.start(client);
        }
        return step.action() instanceof Fault fault
                ? faults.start(fault)
                : operations.start(step, (OperatorAction) step.action());
    }

    /** Changes the nodes that nodetool could reach, and logs the result for each node. */
    private StepProgress changeSettings(SettingChange change) {
        var now = ring.now();
        var present = ring.nodes().stream().filter(RunningNode::isPresent).map(RunningNode::id);
        for (var id : change.nodes().isEmpty() ? present.toList() : change.nodes()) {
            var reached = ring.find(id).filter(node -> node.isRunning() && !node.isPaused());
            reached.ifPresent(node -> node.reconfigure(change.applyTo(node.tuningAt(now))));
            log.settingsChanged(id, change, reached.isPresent());
        }
        return () -> Optional.of(now);
    }

    private void runPlugin(FaultPlugin plugin) {
        plugin.inject(new PluginControl(this, PluginControl.Caller.FAULT));
    }

    /** Ends the run if a plug-in has crashed an actor. Otherwise a consequence, such as a hang, would be the verdict. */
    void rethrowPluginFailure() {
        for (var failure : ring.simulation().failures()) {
            var pluginFailure = PluginException.in(failure.cause());
            if (pluginFailure.isPresent()) {
                throw pluginFailure.get();
            }
        }
    }
}
