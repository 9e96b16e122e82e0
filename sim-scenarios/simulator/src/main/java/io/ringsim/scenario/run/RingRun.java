package io.ringsim.scenario.run;

import io.ringsim.check.Check;
import io.ringsim.check.CheckResult;
import io.ringsim.coordinator.HintSettings;
import io.ringsim.data.Amounts;
import io.ringsim.input.Units;
import io.ringsim.node.Launch;
import io.ringsim.node.Subsystems;
import io.ringsim.plugin.PluginException;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.ActorFailed;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.CustomInvariant;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Statement;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.check.DiskChecks;
import io.ringsim.scenario.check.HostChecks;
import io.ringsim.scenario.check.InvariantChecks;
import io.ringsim.scenario.check.MetadataChecks;
import io.ringsim.scenario.check.Quarantines;
import io.ringsim.scenario.check.RestoredRanges;
import io.ringsim.scenario.check.SendingRates;
import io.ringsim.scenario.check.StreamChecks;
import io.ringsim.scenario.check.StrictSources;
import io.ringsim.scenario.check.availability.AvailabilityChecker;
import io.ringsim.scenario.check.availability.RingHealth;
import io.ringsim.scenario.check.membership.MembershipChecks;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.scenario.log.EarlyEnd;
import io.ringsim.scenario.log.RequestCounts;
import io.ringsim.scenario.log.RunListener;
import io.ringsim.scenario.log.RunLog;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.scenario.statement.Statements;
import io.ringsim.sim.Invariant;
import io.ringsim.sim.MembershipKind;
import io.ringsim.sim.RingClients;
import io.ringsim.sim.RunningOperation;
import io.ringsim.sim.SimulatedNode;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.sim.TokenAllocation;
import io.ringsim.sim.UnreadableDisk;
import io.ringsim.storage.StoreNotOpened;
import io.ringsim.workload.Clients;
import io.ringsim.workload.History;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The execution of one scenario with one seed, from the first step to the verdict. A {@link ScriptedRun} adds the steps
 * of a Java test before it calls {@link #run}.
 */
final class RingRun implements AutoCloseable {
    /** The time allowed for the ring to settle after the last step. It exceeds the longest timeout of a node. */
    private static final Duration SETTLING_MAX = Duration.ofMinutes(30);

    /** The time allowed for gossip to spread the last step. It exceeds the gossip quarantine of a removed node. */
    private static final Duration GOSSIP_WAIT_MAX = Duration.ofMinutes(2);

    /** The time after the timeline for which a fault with {@code next:} still waits for its messages. */
    private static final Duration MESSAGE_WAIT_MAX = Duration.ofMinutes(1);

    private static final Duration MIN_GOSSIP_LAG = Duration.ofSeconds(30);

    private static final Duration SETTLING_STEP = Duration.ofSeconds(1);

    /** The time allowed for hint delivery, which is attempted every 10 s and waits for the failure detector. */
    private static final Duration HINTS_MAX = Duration.ofMinutes(5);

    private static final Duration HINTS_STEP = Duration.ofSeconds(5);

    /** The interval at which a run polls whether all nodes have seen a state change. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final String FAULT_AT_END = "a fault was still active at the end";

    private static final int TURNS_PER_REPORT = 5_000;

    private Scenario scenario;
    private final RunListener listener;
    private final ScenarioRing start;
    private final SimulatedRing ring;
    private final RunSchedule agenda = new RunSchedule();
    private final RunSchedule scheduledChecks = new RunSchedule();
    private final RunLog log;
    private final ExpectationChecker checker;
    private final FaultInjector faults;
    private final ProbeLog probes;
    private final SettlingTracker settling;
    private final MembershipChecks membership;
    private final Quarantines quarantines;
    private final StepScheduler timeline;
    private final InvariantChecks invariants;
    private final StrictSources sources;
    private final SendingRates sendingRates;
    private final OperationDriver operations;

    private final StepClient stepClient;
    private final Statements statements;
    private final HostChecks hosts;
    private final MetadataChecks metadata;
    private final HangDetector hangs;
    private final RingHealth health;
    private final List<RunClients> clients = new ArrayList<>();
    private Optional<AvailabilityChecker> availability = Optional.empty();
    private Optional<String> testFailure = Optional.empty();
    private boolean hasBegun;
    private boolean isOverdue;
    private boolean hasFinishedSteps;
    private boolean hasFinishedClients;
    private boolean areDisksDue;
    private int ended;
    private int turns;
    private Duration reportedAt = Duration.ZERO;

    /** Whether the listener has asked to stop the run. */
    private boolean isStopped;

    RingRun(Scenario written, long seed, RunListener listener, UnaryOperator<Subsystems> subsystems) {
        this.scenario = ScenarioGenerator.of(written, seed);
        this.listener = listener;
        int members = scenario.ring().members().size();
        var allocated = RunListener.SetUp.ALLOCATING_TOKENS.reportingTo(listener, members);
        this.start = ScenarioRing.of(scenario, seed, allocated);
        this.ring = SimulatedRing.start(
                start.design(),
                start.settings(),
                SimulationSettings.defaults().seed(seed),
                ScenarioRing.layout(scenario),
                subsystems,
                empty -> {
                    setTokenOrigins(empty, scenario, seed, allocated);
                    empty.observeStart(RunListener.SetUp.STARTING_NODES.reportingTo(listener, members));
                    start.applyOverrides(scenario, empty);
                    listener.beforeStart(empty);
                });
        this.log = new RunLog(listener, ring);
        this.stepClient = new StepClient(ring, agenda, listener, scenario.clientTimeout());
        this.health = new RingHealth(scenario);
        this.faults = new FaultInjector(ring, agenda, log, scenario.model(), health);
        this.probes = new ProbeLog(ring);
        this.settling = new SettlingTracker(ring, faults);
        this.invariants = new InvariantChecks(ring, log, scenario);
        this.hangs = new HangDetector(scenario, ring, log, settling, invariants);
        this.statements = new Statements(scenario, ring, log, invariants, () -> availability);
        this.hosts = new HostChecks(scenario, ring, log, invariants);
        this.metadata = new MetadataChecks(ring, invariants);
        var joining = start.joiners().values().stream().flatMap(List::stream).toList();
        scenario.workloads().forEach(workload -> startClients(workload, joining));
        this.checker = new ExpectationChecker(
                scenario, ring, log, this::ringClients, this::steps, settling, invariants, hangs, statements, probes);
        this.membership = new MembershipChecks(ring, start.settings(), scenario.model(), invariants);
        var gossip = start.settings().gossip();
        var quarantine = (ring.membership() == MembershipKind.GOSSIP
                        ? gossip.scaledToRingDelay(scenario.model().ringDelay())
                        : gossip)
                .timeouts()
                .quarantine();
        this.quarantines =
                new Quarantines(ring, log, quarantine.plus(scenario.model().ringDelay()));

        var operator = new Operator(ring, start.configuredTokens(scenario), this::tokenAllocator);
        this.operations = new OperationDriver(ring, operator, agenda, log, checker, settling, invariants, faults);

        this.sources = new StrictSources(
                ring, invariants, start.settings().operations().consistentRangeMovement());

        this.sendingRates = new SendingRates(ring);
        this.timeline = new StepScheduler(scenario.timeline(), checker, log, agenda, settling, this::act);
        ring.listen(log);
        ring.listen(operations);
        ring.listen(sources);
        ring.listen(quarantines);
        ring.listen(membership);
        ring.listen(hosts);
        ring.listen(metadata);
        ring.listen((now, event) -> areDisksDue |= log.restoresData(event));
        if (start.settings().operations().quorumSources()) {
            ring.listen(new RestoredRanges(ring, invariants));
        }
        faults.listen(membership::onFault);
        ring.network().observe(log.sessions());
        ring.network().observe(sendingRates);
    }

    /** A lock file lists generated tokens like configured ones, so they are recognized by generating them again. */
    private static void setTokenOrigins(SimulatedRing ring, Scenario scenario, long seed, IntConsumer progress) {
        var generated = generatedOrigin(scenario);
        var allocation =
                new TokenAllocation(TokenAllocation.RANDOM, scenario.ring().partitioner(), List.of(), seed);
        BiConsumer<NodeId, List<Token>> setOrigin = (node, tokens) -> {
            if (tokens.isEmpty()) {
                ring.setTokenOrigin(node, generated);
            } else if (allocation.areRandom(node, tokens)) {
                ring.setTokenOrigin(node, Launch.TokenOrigin.RANDOM);
            }
        };
        scenario.ring().nodes().forEach(member -> setOrigin.accept(member.node(), member.tokens()));
        scenario.bootstraps().forEach(joining -> setOrigin.accept(joining.node(), joining.tokens()));
        ScenarioRing.lockedAllocations(scenario, seed, progress).forEach(node -> ring.setTokenOrigin(node, generated));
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
        // Reading the current keyspaces runs the simulation, which could change the trace.
        var keyspaces = plugins.allocateForKeyspace().isPresent()
                ? ring.keyspaces()
                : start.design().keyspaces();
        return plugins.newTokenAllocator(scenario.profile(), keyspaces);
    }

    SimulatedRing ring() {
        return ring;
    }

    FaultInjector faults() {
        return faults;
    }

    RingHealth health() {
        return health;
    }

    /** Returns the scenario, with the steps, workload and expectations that a test has added so far. */
    Scenario scenario() {
        return scenario;
    }

    /** Updates the record of the timeline, from which the checks derive their exemptions. Executes no step. */
    void amend(Consumer<List<Step>> change) {
        var steps = new ArrayList<>(scenario.timeline());
        change.accept(steps);
        scenario = scenario.withTimeline(steps);
        hasFinishedSteps = false;
    }

    private List<RunResult.StepRun> steps() {
        return timeline.steps();
    }

    private List<RingClients> ringClients() {
        return clients.stream().map(RunClients::clients).toList();
    }

    RingClients startClients(Workload workload, List<Token> joining) {
        var started = RunClients.start(scenario, workload, joining, ring, log);
        if (!scenario.workloads().contains(workload)) {
            scenario = scenario.withWorkloads(Stream.concat(scenario.workloads().stream(), Stream.of(workload))
                    .toList());
        }
        clients.add(started);
        if (availability.isEmpty()) {
            invariants.clientsStarted();
            availability = Optional.of(AvailabilityChecker.watch(
                    started.clients().timelines(), ring, start.settings(), health, invariants));
        }
        started.clients().observe(availability.orElseThrow());
        hasFinishedClients = false;
        agenda.at(workload.duration().plus(hasBegun ? ring.now() : Duration.ZERO), () -> {});
        hasFinishedSteps = false;
        return started.clients();
    }

    /** Records an operation that a test has started as a step. */
    void started(OperatorAction action, RunningOperation operation) {
        var step = new Step(new Step.At(ring.now()), action);
        amend(steps -> steps.add(step));
        timeline.add(step, operation::ended);
        operations.startedByTest(action.name(), operation);
    }

    /** Ends the steps of a test, and returns the result. If the test has passed, the run first continues to its end. */
    RunResult runAfterTest(Optional<Throwable> thrown) {
        var expected = operations.checkDeferred(thrown);
        scenario = scenario.withExpect(
                Stream.concat(scenario.expect().stream(), expected.stream()).toList());
        testFailure = thrown.map(failure -> "the test failed: "
                + String.valueOf(failure instanceof AssertionError ? failure.getMessage() : failure)
                        .strip()
                        .replaceAll("\\s+", " "));
        return thrown.flatMap(this::abortIfFatal).orElseGet(this::run);
    }

    /**
     * Runs the scenario to the end. The caller fills in the wall-clock time. An exception in an actor, or an unreadable
     * disk, ends the run with a failed result instead of an exception, so that a sweep can continue and the run can be
     * replayed and shrunk.
     */
    RunResult run() {
        try {
            return execute();
        } catch (ActorFailed | PluginException | UnreadableDisk failure) {
            return abortIfFatal(failure).orElseThrow();
        }
    }

    private Optional<RunResult> abortIfFatal(Throwable failure) {
        if (failure instanceof ActorFailed || failure instanceof PluginException) {
            return Optional.of(abort(Check.NO_ACTOR_THROWS, rootCause(failure)));
        }
        return failure instanceof UnreadableDisk
                ? Optional.of(abort(Check.FILES_ARE_READABLE, String.valueOf(failure.getMessage())))
                : Optional.empty();
    }

    /** Schedules the timeline and the periodic checks. Only the first call has an effect. */
    void begin() {
        if (hasBegun) {
            return;
        }
        hasBegun = true;
        listener.onRing(ring);
        ring.runFor(Duration.ZERO);
        listener.onStart(nodes());
        log.began(scenario);
        timeline.begin();
        start.design().tables().stream()
                .flatMap(table -> Stream.of(
                        table.traffic().reads().length(),
                        table.traffic().writes().length()))
                .filter(stages -> !stages.isZero())
                .forEach(stages -> agenda.at(stages, () -> {}));
        checker.comparisonTimes().forEach(dueTime -> scheduledChecks.at(dueTime, () -> checker.compareViews(dueTime)));
        scenario.invariants().forEach(this::schedule);
        pollHangs();
    }

    /** Runs the timeline and its follow-up operations. Returns the limit that was reached first, if any. */
    Optional<EarlyEnd> finishSteps() {
        if (hasFinishedSteps) {
            return Optional.empty();
        }
        var limit = runTimeline(this::isOver, () -> false);
        while (limit.isEmpty() && !invariants.hasFatalViolation() && followUp()) {
            limit = runTimeline(this::isOver, () -> false);
        }
        hasFinishedSteps = limit.isEmpty();
        return limit;
    }

    /** Like {@link #finishSteps}, and then ends the workload. */
    Optional<EarlyEnd> finishWorkload() {
        var limit = finishSteps();
        ring.stopBackgroundTraffic();
        return limit.isEmpty() && !invariants.hasFatalViolation() ? finishClients() : limit;
    }

    /**
     * Runs the timeline until a condition is true or the timeout expires. Returns the limit that was reached first, if any.
     * A timeout counts as a pending step, because the caller may then unblock an operation that seems to hang.
     */
    Optional<EarlyEnd> runUntil(BooleanSupplier condition, Optional<Duration> within) {
        if (within.isEmpty()) {
            return runTimeline(condition, condition);
        }
        var end = ring.now()
                .plus(Collections.min(
                        List.of(within.get(), scenario.limits().virtual().plusNanos(1))));
        scheduledChecks.at(end, () -> {});
        settling.planned();
        try {
            return runTimeline(() -> condition.getAsBoolean() || ring.now().compareTo(end) >= 0, condition);
        } finally {
            settling.cancelled();
            if (!hasFinishedClients && ring.now().compareTo(end) >= 0) {
                // The clients of the recorded scenario must run as long as the test has let them.
                scenario = scenario.withWorkloads(scenario.workloads().stream()
                        .map(workload -> workload.duration().compareTo(end) < 0 ? workload.lasting(end) : workload)
                        .toList());
            }
        }
    }

    /** Returns the first violation, if a violation has ended the run. */
    Optional<String> fatalViolation() {
        return invariants.firstViolation().filter(any -> invariants.hasFatalViolation());
    }

    private RunResult execute() {
        begin();
        var limit = testFailure.isPresent()
                ? Optional.of(new EarlyEnd(EarlyEnd.Kind.TEST_FAILED, "the test failed"))
                : finishWorkload();
        if (limit.isEmpty() && !invariants.hasFatalViolation()) {
            limit = settle();
        }
        ring.flushStreams();
        membership.finish();
        availability.ifPresent(requests -> invariants.report(
                Check.CONDITIONAL_WRITES_ARE_LINEARIZABLE, CheckResult.of(requests.serialSuccesses(), List.of())));
        hangs.conclude();
        faults.close();
        log.sessions().close(ring.now());
        sources.finish();
        new StreamChecks(scenario, ring, log, invariants).check(sendingRates);
        clients.forEach(this::checkClients);
        var counts = Stream.concat(
                        availability.stream().flatMap(judged -> judged.counts().stream()), statements.check().stream())
                .toList();
        var histories = ringClients().stream().map(RingClients::history).toList();
        if (!histories.isEmpty()) {
            listener.onHistory(histories);
        }
        rethrowPluginFailure();
        return conclude(limit, histories, counts);
    }

    /**
     * Runs the timeline and the checks. Returns the limit if one was reached first.
     *
     * @param isFinished whether to return; evaluated after each step, check and logged event
     * @param wakeUp whether to evaluate {@code isFinished} now; evaluated after each turn of an actor
     */
    private Optional<EarlyEnd> runTimeline(BooleanSupplier isFinished, BooleanSupplier wakeUp) {
        while (true) {
            if (timeline.hasProbeTrigger()) {
                timeline.poll(); // first, because the checks below may run the simulation
            }
            sources.poll();
            agenda.runDue(ring.now());
            scheduledChecks.runDue(ring.now());
            operations.checkEnded();
            timeline.poll();
            operations.checkEnded(); // those that were rejected at once
            for (var mover : log.takeMovers()) {
                if (scenario.model().tuning().operations().isTopologyLogged()
                        || (faults.isFaultFreeFor(gossipLag())
                                && !hasRestartedRecently()
                                && !quarantines.mayBeQuarantined(mover))) {
                    invariants.checkAlways(Invariant.pendingRangesAreKnown(mover));
                } else {
                    invariants.skip(Check.PENDING_RANGES_ARE_KNOWN, "a recent fault may have delayed gossip");
                }
                invariants.checkAlways(Invariant.writesReachAllReplicas());
            }
            clients.stream().filter(RunClients::hasFindings).forEach(this::checkClients);
            if (areDisksDue) {
                areDisksDue = false;
                clients.forEach(some -> some.checkDisks(invariants));
            }
            if (invariants.hasFatalViolation() || isFinished.getAsBoolean()) {
                return Optional.empty();
            }
            var limit = limitReached();
            if (limit.isPresent()) {
                return limit;
            }
            ended = ring.endedOperations();
            log.clearNewEvents();
            ring.runUntil(() -> wantsAttention() || wakeUp.getAsBoolean(), untilNext());
        }
    }

    /** Looks for hanging operations, incomplete indexes and missed deadlines, now and periodically. */
    private void pollHangs() {
        rethrowPluginFailure();
        hangs.poll();
        new DiskChecks(scenario.model(), ring, log, invariants).checkIndexes();
        isOverdue = scenario.expect().stream().anyMatch(expectation -> expectation.isOverdue(checker));
        scheduledChecks.at(ring.now().plus(HangDetector.INTERVAL), this::pollHangs);
    }

    /** Ends the run if a plug-in has crashed an actor. Otherwise a consequence, such as a hang, would be the verdict. */
    private void rethrowPluginFailure() {
        for (var failure : ring.simulation().failures()) {
            var ofPlugin = PluginException.in(failure.cause());
            if (ofPlugin.isPresent()) {
                throw ofPlugin.get();
            }
        }
    }

    private void schedule(CustomInvariant custom) {
        custom.every()
                .ifPresent(interval -> scheduledChecks.at(ring.now().plus(interval), () -> {
                    new PluginDriver(Optional.empty()).call(ring, () -> invariants.check(custom));
                    schedule(custom);
                }));
    }

    private boolean hasRestartedRecently() {
        var since = ring.now().minus(gossipLag());
        return ring.operations().stream()
                .anyMatch(any ->
                        any.isRestart() && any.ended().orElseGet(ring::now).compareTo(since) >= 0);
    }

    private boolean wantsAttention() {
        return stepClient.poll()
                || statements.poll()
                || afterTurn()
                || keepPace()
                || log.hasNewEvents()
                || ring.endedOperations() > ended
                || timeline.hasLivenessTrigger()
                || (probes.takeNewVisits() && timeline.hasProbeTrigger());
    }

    /** Counts a turn of an actor, and reports progress every few thousand turns; returns whether it did. */
    private boolean afterTurn() {
        log.afterTurn();
        if (++turns < TURNS_PER_REPORT) {
            return false;
        }
        turns = 0;
        reportProgress();
        return true;
    }

    /** Reports progress if the listener's pace requires it. Returns whether the listener has stopped the run. */
    private boolean keepPace() {
        if (ring.now().minus(reportedAt).compareTo(listener.pace()) >= 0) {
            reportProgress();
        }
        return isStopped;
    }

    private void reportProgress() {
        reportedAt = ring.now();
        var underway = ring.unfinishedOperations().stream().map(this::underway).toList();
        var progress = new RunListener.Progress(
                ring.now(),
                ring.simulation().trace().events(),
                underway,
                log.sessions().activeStreams());
        isStopped |= !listener.onProgress(progress);
    }

    private RunListener.Underway underway(RunningOperation operation) {
        long bytes = operation.progress().bytes();
        long total = operation.progress().total();
        var elapsed = ring.now().minus(operation.progress().began().orElse(ring.now()));
        var remaining = bytes == 0 || total == 0
                ? Duration.ZERO
                : Duration.ofNanos((long) (elapsed.toNanos() * ((double) (total - bytes) / bytes)));
        return new RunListener.Underway(operation.name(), operation.node(), operation.step(), bytes, total, remaining);
    }

    private Duration untilNext() {
        var limits = Stream.of(deadline(), Optional.of(scenario.limits().virtual()))
                .flatMap(Optional::stream)
                .filter(limit -> limit.compareTo(ring.now()) > 0);
        var plans = Stream.of(agenda.next(), scheduledChecks.next()).flatMap(Optional::stream);
        var next = Stream.concat(limits, plans).min(Comparator.naturalOrder()).orElseThrow();
        var left = next.minus(ring.now());
        return (isGossipSpreading() || settling.isAnyHostJoining()) && left.compareTo(POLL_INTERVAL) > 0
                ? POLL_INTERVAL
                : left;
    }

    /** Returns whether a node has reached a state that a step waits for, but not all peers have seen it yet. */
    private boolean isGossipSpreading() {
        return timeline.isWaitingForRing()
                || timeline.conditions().stream().anyMatch(condition -> condition.isImminent(checker));
    }

    private boolean isOver() {
        boolean busy = ring.unfinishedOperations().stream().anyMatch(operation -> !hangs.hangs(operation));
        return agenda.isEmpty()
                && statements.isIdle()
                && !timeline.isWaitingForRing()
                && !settling.isAnyHostJoining()
                && !busy
                && (timeline.conditions().isEmpty() || !mayStillTrigger());
    }

    /** Returns whether a state change is still spreading, or a restarted node is still starting up. */
    private boolean mayStillTrigger() {
        return isGossipSpreading() || settling.isAnyNodeRestarting() || mayStillBeMarked();
    }

    /** Returns whether a step waits for the failure detectors, and they have not had their time yet. */
    private boolean mayStillBeMarked() {
        var detection = RingHealth.detectionTime(scenario.model()).multipliedBy(2);
        return timeline.conditions().stream().anyMatch(Condition::isAboutLiveness)
                && settling.undisturbedSince()
                        .filter(since -> since.plus(detection).compareTo(ring.now()) < 0)
                        .isEmpty();
    }

    private Optional<EarlyEnd> limitReached() {
        if (isStopped) {
            return Optional.of(EarlyEnd.INTERRUPTED);
        }
        if (deadline().filter(end -> ring.now().compareTo(end) >= 0).isPresent()) {
            return Optional.of(EarlyEnd.limit("the ring did not settle"));
        }
        if (isOverdue) {
            return Optional.of(EarlyEnd.limit("the deadline of an expectation passed"));
        }
        if (ring.now().compareTo(scenario.limits().virtual()) >= 0) {
            return Optional.of(EarlyEnd.limit("the limit of "
                    + Units.formatDuration(scenario.limits().virtual()) + " of virtual time was reached"));
        }
        if (clients.stream().anyMatch(RunClients::isAtLimit)) {
            return Optional.of(EarlyEnd.limit("the limit of " + Amounts.count(Clients.REQUESTS_MAX, "request")
                    + " (a workload's requests: key replaces it) was reached"));
        }
        if (ring.simulation().trace().events() >= scenario.limits().events()) {
            return Optional.of(
                    EarlyEnd.limit("the limit of " + scenario.limits().events() + " events was reached"));
        }
        return Optional.empty();
    }

    /**
     * Waits for gossip to spread the last step, then schedules the follow-up operations. Returns false if there are
     * none.
     */
    private boolean followUp() {
        awaitMessageFaults();
        var end = within(GOSSIP_WAIT_MAX);
        while (ring.now().compareTo(end) < 0
                && settling.faultFreeSince().isPresent()
                && !settling.isAgreed()
                && !isStopped) {
            scheduledChecks.runDue(ring.now());
            ring.runUntil(this::isInterrupted, SETTLING_STEP);
        }
        return operations.followUp();
    }

    /** Waits a limited time for the faults with {@code next:} to match their messages, and then ends them. */
    private void awaitMessageFaults() {
        if (faults.isActive(Fault::awaitsMessages)) {
            ring.runUntil(() -> !faults.isActive(Fault::awaitsMessages) || isInterrupted(), MESSAGE_WAIT_MAX);
            faults.end(Fault::awaitsMessages);
        }
    }

    /** Stops the workload, reads all keys a final time, and checks the client invariants. */
    private Optional<EarlyEnd> finishClients() {
        if (clients.isEmpty() || hasFinishedClients) {
            return Optional.empty();
        }
        hasFinishedClients = true;
        var running = clients.stream().filter(some -> !some.clients().isDone()).toList();
        running.forEach(some -> some.clients().stop());
        ring.runUntil(
                () -> running.stream().allMatch(some -> some.clients().isStopped()) || isInterrupted(),
                RunClients.FINISHING_MAX);
        Optional<EarlyEnd> limit = Optional.empty();
        for (var some : running) {
            limit = limit.or(() -> finishClients(some));
        }
        return limit;
    }

    private Optional<EarlyEnd> finishClients(RunClients stopped) {
        var workloadClients = stopped.clients();
        if (!awaitHints(workloadClients)) {
            return Optional.of(EarlyEnd.INTERRUPTED);
        }
        invariants.check(Invariant.acknowledgedWritesAreDurable(workloadClients));
        invariants.check(Invariant.repairsReachReplicas(workloadClients));
        invariants.check(Invariant.snapshotsAreComplete(workloadClients));
        if (!hasCoordinator()) {
            ring.runUntil(() -> hasCoordinator() || isInterrupted(), MIN_GOSSIP_LAG);
        }
        var finishing = ring.now();
        workloadClients.finish();
        ring.runUntil(() -> workloadClients.isDone() || isInterrupted(), RunClients.FINISHING_MAX);
        if (isStopped) {
            return Optional.of(EarlyEnd.INTERRUPTED);
        }
        checkClients(stopped);
        invariants.report(
                Check.REQUESTS_ARE_ANSWERED,
                CheckResult.of(
                        workloadClients.history().attempts().size(),
                        workloadClients.isDone()
                                ? workloadClients.unanswered()
                                : List.of("the final reads did not finish")));
        if (workloadClients.isDone()) {
            availability.orElseThrow().checkFinalReads(workloadClients.history(), finishing);
        } else {
            invariants.skip(Check.FINAL_READS_SUCCEED, "the final reads did not finish");
        }
        invariants.check(Invariant.readsRepairReplicas(workloadClients));
        return Optional.empty();
    }

    /**
     * Waits for hint delivery, if hints alone can bring all replicas up to date. Returns false if the run was
     * interrupted.
     */
    private boolean awaitHints(RingClients workloadClients) {
        var hints = scenario.tunings().map(tuning -> tuning.requests().hints()).toList();
        if (hints.stream().allMatch(any -> any.window().isZero())
                || settling.faultFreeSince().isEmpty()) {
            var reason = settling.faultFreeSince().isEmpty() ? FAULT_AT_END : "hinted handoff is disabled";
            invariants.skip(Check.WRITES_REACH_REPLICAS, reason);
            if (workloadClients.workload().mix().batches() > 0) {
                invariants.skip(Check.BATCHES_ARE_ATOMIC, reason);
            }
            return true;
        }

        // Delivery takes longer in proportion to a lower throttle.
        long slowdown = hints.stream()
                .filter(any -> any.bytesPerSecond() > 0)
                .mapToLong(any -> HintSettings.defaults().bytesPerSecond() / any.bytesPerSecond())
                .max()
                .orElse(1);
        var end = ring.now().plus(HINTS_MAX.multipliedBy(Math.max(1, slowdown)));
        var firstFault = operations.hasStoppedNodes() ? Optional.of(Duration.ZERO) : RunClients.firstFault(scenario);
        var arrive = Invariant.replicasGetEveryWrite(workloadClients, firstFault, RunClients.hasOnlyCrashes(scenario));
        var whole = Invariant.batchesAreAtomic(workloadClients);
        while (ring.now().compareTo(end) < 0
                && !(arrive.violations(ring).isEmpty() && whole.violations(ring).isEmpty())
                && !isStopped) {
            ring.runUntil(this::isInterrupted, HINTS_STEP);
        }
        if (isStopped) {
            return false; // hints may still be on their way
        }
        invariants.check(arrive);
        invariants.check(whole);
        return true;
    }

    private void checkClients(RunClients workloadClients) {
        workloadClients.report(invariants);
    }

    private boolean hasCoordinator() {
        return ring.nodes().stream().anyMatch(SimulatedNode::acceptsClients);
    }

    private boolean isInterrupted() {
        afterTurn();
        return isStopped;
    }

    /** Waits for the ring to settle, then checks the end-of-run invariants. */
    private Optional<EarlyEnd> settle() {
        var end = within(SETTLING_MAX);
        while (ring.now().compareTo(end) < 0) {
            scheduledChecks.runDue(ring.now());
            if (settling.isAgreed()
                    && Invariant.requestsEnd().violations(ring).isEmpty()
                    && Invariant.nothingLeaks().violations(ring).isEmpty()) {
                break;
            }
            ring.runUntil(this::isInterrupted, SETTLING_STEP);
            if (isStopped) {
                return Optional.of(EarlyEnd.INTERRUPTED);
            }
        }
        if (settling.faultFreeSince().isPresent()) {
            statements.finish(time -> !ring.runUntil(this::isInterrupted, time));
            metadata.finish(time -> !ring.runUntil(this::isInterrupted, time));
            // After its response, a read waits for late replicas.
            ring.runUntil(
                    () -> isInterrupted()
                            || Invariant.requestsEnd().violations(ring).isEmpty(),
                    scenario.clientTimeout());
            if (isStopped) {
                return Optional.of(EarlyEnd.INTERRUPTED);
            }
            invariants.check(Invariant.livenessIsKnown());
        } else {
            statements.skipFinish(FAULT_AT_END);
            List.of(Check.LIVENESS_IS_KNOWN, Check.VOTERS_ARE_MEMBERS, Check.SCHEMAS_AGREE)
                    .forEach(check -> invariants.skip(check, FAULT_AT_END));
        }
        for (var invariant : List.of(
                Invariant.viewsAgree(),
                Invariant.replicasHoldTheirRanges(),
                Invariant.bytesAreConserved(),
                Invariant.sessionsAgree(),
                Invariant.membershipMatchesOperations(),
                Invariant.requestsEnd(),
                Invariant.nothingLeaks())) {
            invariants.check(invariant);
        }
        hosts.finish(settling.faultFreeSince().isPresent());
        var disks = new DiskChecks(scenario.model(), ring, log, invariants);
        disks.checkCleanups(faults.faultFreeSince());
        disks.checkFiles();
        disks.checkIndexes();
        scenario.invariants().forEach(invariants::check);
        return Optional.empty();
    }

    /**
     * Returns how long gossip may lag after a fault, until the nodes that lost contact have rediscovered each other.
     */
    private Duration gossipLag() {
        var delay = scenario.model().ringDelay();
        return delay.compareTo(MIN_GOSSIP_LAG) > 0 ? delay : MIN_GOSSIP_LAG;
    }

    /** Executes an action that a test has requested. */
    void runInteractive(Step.Action action) {
        var step = new Step(new Step.At(ring.now()), action);
        timeline.add(step, act(step));
        agenda.runDue(ring.now());
    }

    private StepProgress act(Step step) {
        if (step.action() instanceof Statement statement) {
            return statements.start(statement, step.retry())::get;
        }
        if (step.action() instanceof SettingChange change) {
            return changeSettings(change);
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
        var present = ring.nodes().stream().filter(SimulatedNode::isPresent).map(SimulatedNode::id);
        for (var id : change.nodes().isEmpty() ? present.toList() : change.nodes()) {
            var reached = ring.find(id).filter(node -> node.isRunning() && !node.isPaused());
            reached.ifPresent(node -> node.reconfigure(change.applyTo(node.tuningAt(now))));
            log.settingsChanged(id, change, reached.isPresent());
        }
        return () -> Optional.of(now);
    }

    /** Returns the time after the given delay, or the settling deadline if that is earlier. */
    private Duration within(Duration time) {
        var most = ring.now().plus(time);
        return deadline().filter(due -> due.compareTo(most) < 0).orElse(most);
    }

    /**
     * Returns the time by which the ring must have settled. Empty if the scenario sets no limit, a fault is active or a
     * step is pending.
     */
    private Optional<Duration> deadline() {
        return scenario.expect().stream()
                .flatMap(expectation -> expectation.settlesWithin().stream())
                .min(Comparator.naturalOrder())
                .flatMap(time -> settling.faultFreeSince().map(time.plusNanos(1)::plus));
    }

    /**
     * Returns the result of a run that has ended.
     *
     * @param limit the limit that ended it early, if any
     */
    private RunResult conclude(Optional<EarlyEnd> limit, List<History> histories, List<RequestCounts> counts) {
        var findings = checker.findings();
        var nodes = nodes();
        invariants.report(
                Check.NO_ACTOR_THROWS, CheckResult.of(ring.simulation().trace().events(), exceptions()));
        invariants.report(Check.FILES_ARE_READABLE, CheckResult.of(ring.storesRows() ? nodes.size() : 0, List.of()));
        var earlyEnd = limit.or(() -> invariants.hasFatalViolation()
                ? Optional.of(new EarlyEnd(EarlyEnd.Kind.CHECK_FAILED, "a check failed"))
                : Optional.empty());
        var expectations = findings.stream()
                .map(finding -> RunResult.ExpectationRun.of(finding, earlyEnd.map(EarlyEnd::reason)))
                .toList();
        var failure = failureReason(expectations).or(() -> limit.isPresent() ? Optional.empty() : untriggeredStep());
        var reason = failure.or(() -> limit.map(reached -> reached.reason() + open(findings)));
        var verdict = failure.isPresent()
                ? RunResult.Verdict.FAILED
                : limit.isPresent() ? RunResult.Verdict.UNDECIDED : RunResult.Verdict.PASSED;
        return result(
                verdict,
                reason.orElse(""),
                earlyEnd,
                invariants.results(earlyEnd.map(EarlyEnd::reason)),
                expectations,
                nodes,
                availability.isEmpty() && statements.measured().isEmpty()
                        ? Optional.empty()
                        : Optional.of(RunResult.ClientsRun.of(
                                Stream.concat(
                                                histories.stream().flatMap(history -> history.requests().stream()),
                                                statements.measured().stream())
                                        .toList(),
                                timeline.steps(),
                                counts)));
    }

    /** Abandons the simulation, whose nodes cannot be queried any more, and returns a result in which this check failed. */
    private RunResult abort(Check check, String detail) {
        invariants.report(check, CheckResult.of(1, List.of(detail)));
        clients.forEach(this::checkClients);
        var earlyEnd = new EarlyEnd(EarlyEnd.Kind.CHECK_FAILED, "the simulation was abandoned");
        var checked = invariants.results(Optional.of(earlyEnd.reason()));
        var result = result(
                RunResult.Verdict.FAILED,
                check.title() + ": " + detail,
                Optional.of(earlyEnd),
                checked,
                checker.skipAll(earlyEnd.reason()),
                List.of(),
                Optional.empty());
        ring.simulation().leave();
        return result;
    }

    private RunResult result(
            RunResult.Verdict verdict,
            String reason,
            Optional<EarlyEnd> earlyEnd,
            List<RunResult.InvariantRun> checked,
            List<RunResult.ExpectationRun> expectations,
            List<RunResult.NodeRun> nodes,
            Optional<RunResult.ClientsRun> clients) {
        return new RunResult(
                scenario.name(),
                ring.seed(),
                Optional.of(scenario.profile().toString()),
                Optional.of(scenario.membership().toString()),
                verdict,
                reason,
                ring.now(),
                Duration.ZERO,
                ring.simulation().trace().events(),
                String.format("%016x", ring.simulation().trace().hash()),
                log.operations(ring.now(), operations::isExpected),
                checked,
                expectations,
                traffic(),
                log.faults(),
                timeline.steps(),
                nodes,
                clients,
                log.resources(),
                log.backlogs(),
                earlyEnd,
                start.isBalanced() ? Optional.of("balanced") : Optional.empty(),
                probes.counts());
    }

    /**
     * Describes the exceptions of actors that no parent watches, such as those of client requests. A store that cannot
     * be opened is a modelled fault.
     */
    private List<String> exceptions() {
        return ring.simulation().failures().stream()
                .filter(failure -> !ring.hasHosts() || failure.actor().contains("/user")) // Akka restarts its own
                .filter(failure -> Stream.iterate(failure.cause(), Objects::nonNull, Throwable::getCause)
                        .noneMatch(StoreNotOpened.class::isInstance))
                .map(failure -> rootCause(failure.cause()))
                .distinct()
                .toList();
    }

    /** Describes the root cause of an exception and its topmost RingSim stack frame. */
    private static String rootCause(Throwable failure) {
        var ofPlugin = PluginException.in(failure).map(Throwable::getMessage);
        if (ofPlugin.isPresent()) {
            return ofPlugin.get();
        }
        var cause = failure;
        for (var deeper = failure.getCause(); deeper != null; deeper = deeper.getCause()) {
            cause = deeper;
        }
        var place = Stream.of(cause.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.ringsim."))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        return cause + place;
    }

    private Optional<String> failureReason(List<RunResult.ExpectationRun> expectations) {
        var unmet = expectations.stream()
                .filter(RunResult.ExpectationRun::failsRun)
                .map(expectation -> expectation.name() + ": " + expectation.detail())
                .findFirst();
        return testFailure
                .or(ring::backgroundFailure)
                .or(invariants::firstViolation)
                .or(() -> unmet);
    }

    private Optional<String> untriggeredStep() {
        return timeline.untriggered().map(trigger -> "a step was never triggered: " + trigger);
    }

    private static String open(List<Expectation.Finding> findings) {
        var names = findings.stream()
                .filter(Expectation.Finding::isOpen)
                .map(Expectation.Finding::name)
                .collect(Collectors.joining("; "));
        return names.isEmpty() ? "" : " before it was decided whether " + names;
    }

    private SortedMap<String, Long> traffic() {
        var counters = new TreeMap<String, Long>();
        ring.network().traffic().total().forEach((kind, amount) -> {
            counters.put("messages." + kind, amount.messages());
            counters.put("bytes." + kind, amount.bytes());
        });
        return counters;
    }

    /** Returns the current state of all nodes. */
    private List<RunResult.NodeRun> nodes() {
        var members = checker.members();
        var owned = members.map(this::ownership).orElseGet(TreeMap::new);
        return ring.nodes().stream()
                .map(node -> new RunResult.NodeRun(
                        node.id(),
                        node.location(),
                        members.filter(any -> any.isMember(node.id()))
                                .map(any -> any.tokensOf(node.id()))
                                .orElse(List.of()),
                        node.mode().toString(),
                        node.isRunning(),
                        node.disk().bytes(),
                        ring.streams().bytesIn(node.id()),
                        ring.streams().bytesOut(node.id()),
                        owned.getOrDefault(node.id(), 0.0)))
                .toList();
    }

    /**
     * Returns the effective ownership in the first keyspace, or the primary range ownership if there is no keyspace.
     */
    private SortedMap<NodeId, Double> ownership(TokenRing members) {
        return ring.keyspaces().stream()
                .findFirst()
                .map(keyspace -> members.ownership(keyspace.replication()))
                .orElseGet(members::ownership);
    }

    @Override
    public void close() {
        ring.close();
    }
}
