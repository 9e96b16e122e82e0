package io.ringsim.run;

import io.ringsim.check.AssertionCheck;
import io.ringsim.check.InvariantChecks;
import io.ringsim.check.RingInvariants;
import io.ringsim.check.StreamChecks;
import io.ringsim.check.availability.AvailabilityChecker;
import io.ringsim.check.availability.RingHealth;
import io.ringsim.check.client.ClientChecks;
import io.ringsim.check.client.WorkloadChecks;
import io.ringsim.check.exemption.ProtocolRules;
import io.ringsim.check.operation.HangDetector;
import io.ringsim.data.TableId;
import io.ringsim.file.StepReader;
import io.ringsim.history.RunHistory;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunLog;
import io.ringsim.history.StreamHistory;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.Period;
import io.ringsim.node.Subsystems;
import io.ringsim.plugin.PluginException;
import io.ringsim.process.MissingData;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.scenario.CustomMetric;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.sim.FaultPlugin;
import io.ringsim.workload.Workload;
import io.ringsim.workload.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The simulated ring of one run, and the objects that drive and observe it. All phases of a {@link RingRun} share them.
 *
 * <p>The order in which the constructor creates and subscribes these objects determines the order in which they see
 * events and schedule tasks. Changing it changes the trace of every run.
 */
final class RunParts {
    final RunListener listener;
    final ScenarioRing initialRing;
    final RunningRing ring;

    // The objects that execute the timeline.

    /** The pending steps, retries and ends of faults. The timeline is not over before this schedule is empty. */
    final RunSchedule agenda = new RunSchedule();

    final StepScheduler timeline;
    final StepDispatcher dispatcher;
    final OperationDriver operations;
    final FaultInjector faults;
    final StepClient stepClient;
    final Statements statements;
    private final Workloads workloads;

    // The objects that record the run.

    final RunLog log;
    final RunHistory history;
    final StreamHistory streams;
    final ProbeLog probes;
    final RingSampler sampler;
    final TrafficMeter traffic;
    final RunProgress progress;
    final SettlingTracker settling;
    final MetricTable metrics;

    // The objects that check the run.

    /** The periodic checks and samples, which do not prolong the timeline. */
    final RunSchedule scheduledChecks = new RunSchedule();

    final ExpectationChecker checker;
    final InvariantChecks invariants;
    final AssertionCheck assertions = new AssertionCheck();
    final RingWatchers watchers;
    final HangDetector hangs;
    final ClientChecks clients;
    private final RingHealth health;

    private Scenario scenario;
    private Optional<AvailabilityChecker> availability = Optional.empty();

    RunParts(Scenario writtenScenario, long seed, RunListener listener, UnaryOperator<Subsystems> subsystems) {
        this.scenario = ScenarioGenerator.generate(writtenScenario, seed);
        this.listener = listener;
        var launcher = new RingLauncher(scenario, seed, listener);
        this.initialRing = launcher.initialRing();
        this.ring = launcher.start(subsystems, assertions);

        this.log = new RunLog(listener, ring);
        this.history = new RunHistory(
                ring, log.faults(), scenario.expect().stream().anyMatch(Expectation::allowsDocumentedLoss));
        ring.listen(history);
        this.workloads =
                new Workloads(ring, history.rings(), ProtocolRules.of(ring)::withRelevantViewAge, this::missingData);
        this.health = new RingHealth(history, scenario.model(), scenario.membership());
        this.streams = new StreamHistory(history, ring.deployment().usesDataChannels());
        this.faults = new FaultInjector(ring, agenda, log, scenario.model(), this::runPlugin);
        this.sampler = new RingSampler(ring, log.load(), log.gauges(), this::hasFaultOfRunningNodes);
        this.traffic = new TrafficMeter(scenario, ring, log, workloads, faults);
        this.progress = new RunProgress(ring, log, sampler, listener, assertions::endsRun);
        this.metrics = CustomMetric.tableOf(scenario.metrics());
        sampler.limitPeriodFor(scenario, metrics);

        this.probes = new ProbeLog(ring);
        this.settling = new SettlingTracker(ring, faults);
        this.invariants = new InvariantChecks(ring, log, scenario);
        this.hangs = new HangDetector(
                scenario,
                ring,
                log,
                settling::undisturbedSince,
                invariants,
                this::hasOpenSessions,
                new FailureOrigins(this)::describeHang);
        this.clients = new ClientChecks(invariants, scenario.expect().stream().anyMatch(Expectation::allowsLostWrites));
        this.statements = new Statements(
                scenario, ring, history, workloads, log, invariants, health, this::getOrCreateAvailabilityChecker);
        ring.listen(statements.checks().observer());
        this.stepClient = new StepClient(
                ring,
                agenda,
                listener,
                scenario.clientTimeout(),
                statements.checks().stepWrites(),
                log.operationLog());
        stepClient.addKeysOf(scenario.timeline());
        this.watchers = RingWatchers.of(scenario, ring, log, invariants);
        ring.network().observe(watchers.metadata());
        ring.network().observe(watchers.log());

        var joiningTokens =
                initialRing.joiners().values().stream().flatMap(List::stream).toList();
        scenario.workloads().forEach(workload -> startClients(workload, joiningTokens));
        this.checker = new ExpectationChecker(this);
        var operator = new Operator(scenario, ring, initialRing.configuredTokens(scenario), this::newTokenAllocator);
        this.operations =
                new OperationDriver(ring, operator, agenda, log, checker, settling, invariants, faults, hangs);
        this.dispatcher = new StepDispatcher(this);
        this.timeline = new StepScheduler(scenario.timeline(), checker, log, agenda, settling, dispatcher::start);
        subscribeObservers();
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

    StreamChecks streamChecks() {
        return new StreamChecks(scenario, ring, log, streams, invariants);
    }

    /** Returns the allocator for a node that joins now. */
    TokenAllocator newTokenAllocator() {
        var plugins = scenario.model().plugins();
        return plugins.newTokenAllocator(scenario.profile(), ring.keyspaces());
    }

    /** Returns the scenario, with the steps, workload and expectations that a test has added so far. */
    Scenario scenario() {
        return scenario;
    }

    /** Updates the record of the scenario, which the run saves for a replay. */
    void setScenario(Scenario amended) {
        scenario = amended;
    }

    /** Returns the availability checker, unless the run has had neither a workload nor a statement. */
    Optional<AvailabilityChecker> availability() {
        return availability;
    }

    /** Returns the availability checker. The first call creates it, so that a run without requests does not pay for it. */
    private AvailabilityChecker getOrCreateAvailabilityChecker() {
        if (availability.isEmpty()) {
            var newChecker = new AvailabilityChecker(ring, initialRing.settings(), health, invariants);
            newChecker.networkObservers().forEach(ring.network()::observe);
            ring.listen(newChecker);
            availability = Optional.of(newChecker);
        }
        return availability.orElseThrow();
    }

    private MissingData missingData(TableId table) {
        return sampler.missingData(table);
    }

    private boolean hasOpenSessions() {
        return !RingInvariants.holds(RingInvariants.nothingLeaks(ring, ring.queryOpenResources()));
    }

    private boolean hasFaultOfRunningNodes() {
        return faults.isActive(fault -> fault.crashedNodes().isEmpty());
    }

    /** Records the current value of a plug-in's metric. */
    void sampleCustomMetric(CustomMetric custom) {
        sampler.sample(custom, new PluginControl(this, PluginControl.Caller.READ_ONLY).ring());
    }

    /** Samples the state of the ring, and returns all that has been recorded for the metrics. */
    Measurements takeMeasurements() {
        sampler.sample();
        var requests = new ArrayList<>(List.of(statements.measuredRequests()));
        history.workloads().forEach(workload -> requests.add(workload.requests()));
        // The start of a process is no change of the ring, and must not extend the measured duration.
        var measuredOperations = log.requested().stream()
                .filter(requested -> !requested.operation().isStart())
                .map(this::measure)
                .toList();
        return new Measurements(
                metrics,
                ring.now(),
                requests,
                traffic.requests(),
                dispatcher.changePeriods(),
                settling.extension(),
                timeline.stepRuns(),
                measuredOperations,
                log.limits().sessions(),
                log.limits().creditWaits(),
                log.gauges(),
                sampler.disks());
    }

    private Measurements.Operation measure(RunLog.RequestedOperation requested) {
        var operation = requested.operation();
        var period = new Period(operation.startedAt(), operation.endedAt().orElse(ring.now()));
        var outcome = operation.outcome().map(Expectation.Outcome::of).orElse(Expectation.Outcome.UNFINISHED);
        return new Measurements.Operation(requested.name(), period, outcome == Expectation.Outcome.COMPLETED);
    }

    /**
     * Starts the clients of a workload and their checks, and adds the workload to the scenario if it is new.
     *
     * @param joiningTokens the tokens of the nodes that will bootstrap
     */
    WorkloadChecks startClients(Workload workload, List<Token> joiningTokens) {
        var runningWorkload = workloads.prepare(workload, joiningTokens);
        var checks = new WorkloadChecks(history, runningWorkload, joiningTokens, log::signalNewEvent);
        history.rings().startWatching();
        runningWorkload.start(checks, checks.sideWorkloads());
        history.add(runningWorkload);

        if (!scenario.workloads().contains(workload)) {
            scenario = scenario.withWorkloads(Stream.concat(scenario.workloads().stream(), Stream.of(workload))
                    .toList());
        }
        clients.add(checks);
        checks.clients().listen(event -> log.onEvent(ring.now(), event));
        checks.clients().observe(getOrCreateAvailabilityChecker());
        if (SamplingRules.allowsSampling(scenario, ring)) {
            // A fault on running nodes can make a light workload expensive. It is therefore treated like a step that is
            // due now, during which the clients send every request.
            checks.clients()
                    .enableSampling(() -> hasFaultOfRunningNodes() ? Optional.of(ring.now()) : agenda.nextDueTime());
        }
        return checks;
    }

    private void runPlugin(FaultPlugin plugin) {
        plugin.inject(new PluginControl(this, PluginControl.Caller.FAULT));
    }

    /**
     * Throws the exception of a plug-in that has crashed an actor, if there is one. Otherwise the run would report a
     * consequence of the crash, such as a hang, as its failure.
     */
    void rethrowPluginFailure() {
        for (var failure : ring.simulation().failures()) {
            var pluginFailure = PluginException.findInCauses(failure.cause());
            if (pluginFailure.isPresent()) {
                throw pluginFailure.get();
            }
        }
    }

    /** Returns the actions of a step, given as the keys of a timeline entry without {@code at}. */
    List<Step.Action> parseActions(String keys) {
        return parseStep("{ " + keys + " }");
    }

    /** Like {@link #parseActions}, for a whole YAML mapping. */
    List<Step.Action> parseStep(String step) {
        var nodes = ring.nodes().stream()
                .map(node -> new RingSpec.Node(
                        node.id(), node.location(), node.tokens().size(), node.tokens()))
                .toList();
        return StepReader.read(step, scenario(), nodes);
    }
}
