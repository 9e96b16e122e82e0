package io.ringsim.scenario.hosts;

import io.ringsim.check.Check;
import io.ringsim.check.CheckResult;
import io.ringsim.check.CheckTally;
import io.ringsim.data.Amounts;
import io.ringsim.input.Units;
import io.ringsim.runtime.ActorFailed;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.scenario.HostStep;
import io.ringsim.scenario.HostStep.Statement.Kind;
import io.ringsim.scenario.HostsSpec;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.expectation.ClientThreshold;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.scenario.log.EarlyEnd;
import io.ringsim.scenario.log.RequestCounts;
import io.ringsim.scenario.log.RunEvent;
import io.ringsim.scenario.log.RunListener;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.sim.SimulatedHosts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The execution of one scenario of complete hosts with one seed.
 *
 * <p>After the timeline, the run acts as an operator would: it starts the members that are down, replaces those that
 * lost their disk, and repairs the ring if streaming was incomplete. It then waits until the hosts agree, waits for the
 * hints, and reads every table through every host. The clients' responses are checked last, when all of them are known.
 */
public final class HostsRun {
    private static final Duration TICK = Duration.ofSeconds(1);

    /** The default of {@code settles_within}. TCP can take two minutes to recover from a partition. */
    private static final Duration SETTLING_MAX = Duration.ofMinutes(10);

    /** The time that a host which started with an empty disk gets to join by itself, once the others serve. */
    private static final Duration EMPTY_HOST_MAX = Duration.ofSeconds(30);

    /** A node delivers its hints to one replica every 10 s. */
    private static final Duration HINT_PERIOD = Duration.ofSeconds(10);

    /** The table that proves that the settled ring accepts schema changes and writes. Users cannot choose this name. */
    private static final String PROBE = "Probe";

    /** Ends the run before all checks are done. */
    private static final class Abort extends RuntimeException {
        private final String reason;

        private Abort(String reason) {
            super(reason, null, false, false);
            this.reason = reason;
        }
    }

    private final Scenario scenario;
    private final HostsSpec spec;
    private final long seed;
    private final RunListener listener;
    private final Simulation simulation;
    private final Agenda agenda;
    private final HostsLog log;
    private final Fleet fleet;
    private final HostClients clients;
    private final HostOperator operator;
    private final HostTimeline steps;
    private final RingAgreement agreement;
    private final List<String> tables;
    private final Map<Check, CheckTally> tallies = new EnumMap<>(Check.class);
    private final List<Call> required = new ArrayList<>();
    private Optional<String> firstViolation = Optional.empty();
    private Optional<Duration> settled = Optional.empty();
    private Optional<Duration> settlingTook = Optional.empty();

    private HostsRun(Scenario scenario, HostsSpec spec, long seed, RunListener listener, SimulatedHosts machines) {
        this.scenario = scenario;
        this.spec = spec;
        this.seed = seed;
        this.listener = listener;
        this.simulation = machines.simulation();
        this.agenda = new Agenda(simulation);
        this.log = new HostsLog(spec, simulation::now);
        this.fleet = new Fleet(spec, machines, agenda, log);
        this.clients = new HostClients(simulation, agenda, fleet, log);
        this.operator = new HostOperator(fleet, agenda, log);
        this.steps = new HostTimeline(
                scenario.timeline(),
                agenda,
                step -> step.action() instanceof HostStep.Statement statement
                        ? clients.run(statement, step.retry())
                        : operator.run((HostStep.Control) step.action()));
        this.agreement = new RingAgreement(fleet);
        this.tables = scenario.timeline().stream()
                .map(Step::action)
                .filter(HostStep.Statement.class::isInstance)
                .map(action -> ((HostStep.Statement) action).table())
                .distinct()
                .toList();
    }

    /**
     * Runs a scenario that has hosts. The caller fills in the wall-clock time.
     *
     * @throws IllegalStateException if the Java agent is not loaded
     */
    public static RunResult run(Scenario written, long seed, RunListener listener) {
        var scenario = ScenarioGenerator.of(written, seed);
        var spec = scenario.ring().hosts().orElseThrow();
        var machines = SimulatedHosts.of(
                SimulationSettings.defaults().seed(seed).strict(true),
                spec.numbers().stream()
                        .map(number -> Host.config(spec, number, false))
                        .toList());
        try {
            return new HostsRun(scenario, spec, seed, listener, machines).run();
        } finally {
            machines.simulation().leave();
        }
    }

    private RunResult run() {
        Optional<String> earlyEnd = Optional.empty();
        try {
            runTimeline();
            settle();
            awaitHints();
            readEverything();
            checkStillAgrees();
        } catch (Abort end) {
            earlyEnd = Optional.of(end.reason);
        } catch (ActorFailed failure) {
            earlyEnd = Optional.of("a host failed"); // the simulation has recorded the exception
        }
        checkActors();
        checkResponses(earlyEnd.isEmpty());
        log.countRequests();
        log.flush(listener);
        return result(earlyEnd);
    }

    private void runTimeline() {
        listener.onHosts(simulation.clock());
        listener.onStart(List.of());
        log.add(new RunEvent.ScenarioStarted(
                Duration.ZERO,
                scenario.name(),
                scenario.description(),
                HostsSpec.KEYSPACE,
                KeyspaceSpec.Replication.parse(
                        "NetworkTopologyStrategy " + HostsSpec.DATACENTER + ":" + HostsSpec.REPLICATION_FACTOR)));
        steps.begin();
        spec.clients().ifPresent(load -> agenda.at(load.every(), () -> clients.runRandomly(load, tables)));
        do {
            while (!agenda.isEmpty() || !clients.isIdle()) {
                tick();
            }
        } while (steps.waiting().isPresent()
                && await(() -> !agenda.isEmpty(), agenda.now().plus(SETTLING_MAX)));
        steps.waiting().ifPresent(label -> {
            report(
                    Check.OPERATIONS_COMPLETE,
                    CheckResult.of(1, List.of(label + " waits for a step that did not finish")));
            throw new Abort("a step was never triggered");
        });
    }

    private void tick() {
        agenda.runUntil(agenda.now().plus(TICK));
        fleet.tick();
        operator.tick();
        clients.tick();
        steps.poll();
        agreement.split().ifPresent(violation -> {
            report(Check.HOSTS_FORM_ONE_RING, CheckResult.of(1, List.of(violation)));
            throw new Abort("the ring has split");
        });
        log.flush(listener);
        var limits = scenario.limits();
        long events = simulation.trace().events();
        if (!listener.onProgress(new RunListener.Progress(agenda.now(), events, List.of(), List.of()))) {
            throw new Abort("interrupted");
        } else if (agenda.now().compareTo(limits.virtual()) >= 0) {
            throw new Abort("the limit of " + Units.formatDuration(limits.virtual()) + " of virtual time was reached");
        } else if (events >= limits.events()) {
            throw new Abort("the limit of " + limits.events() + " events was reached");
        }
    }

    /** Runs until the condition holds, or until the given time. Returns whether it holds. */
    private boolean await(BooleanSupplier condition, Duration end) {
        while (!condition.getAsBoolean()) {
            if (agenda.now().compareTo(end) >= 0) {
                return false;
            }
            tick();
        }
        return true;
    }

    private Optional<Duration> settlesWithin() {
        return scenario.expect().stream()
                .flatMap(expectation -> expectation.settlesWithin().stream())
                .min(Comparator.naturalOrder());
    }

    private void settle() {
        var began = agenda.now();
        var end = began.plus(settlesWithin().orElse(SETTLING_MAX));
        operator.startAll();
        Predicate<Host> isEmpty = host -> host.isWiped() && !host.replacesItself();
        if (fleet.members().stream().anyMatch(isEmpty)) {
            await(() -> fleet.members().stream().allMatch(isEmpty.or(Host::isServing)), end);
            await(
                    () -> fleet.members().stream().noneMatch(isEmpty),
                    agenda.now().plus(EMPTY_HOST_MAX));
            fleet.members().stream().filter(isEmpty).forEach(Host::kill);
        }
        boolean isSettled = await(
                () -> {
                    operator.startAll();
                    return operator.isIdle()
                            && fleet.isHealthy()
                            && agrees()
                            && notReady().isEmpty();
                },
                end);
        boolean hasAgreed = agrees();
        agreement.check().forEach(this::report);
        report(Check.OPERATIONS_COMPLETE, operator.result());
        if (!isSettled) {
            if (hasAgreed && operator.result().violations().isEmpty()) {
                var reason = notReady().orElse("the ring has not been healthy for " + Amounts.duration(Fleet.RECOVERY));
                report(Check.HEALTHY_RING_IS_AVAILABLE, CheckResult.of(1, List.of(reason)));
            }
            throw new Abort("the ring did not settle");
        }
        settled = Optional.of(agenda.now());
        settlingTook = Optional.of(agenda.now().minus(began));
    }

    private boolean agrees() {
        return agreement.check().values().stream()
                .allMatch(result -> result.violations().isEmpty());
    }

    private Optional<String> notReady() {
        for (var host : fleet.members()) {
            var reason = host.notReadyReason();
            if (reason.isPresent()) {
                return Optional.of(host + " is not ready (" + reason.get() + ")");
            }
        }
        return Optional.empty();
    }

    private void awaitHints() {
        var histories = histories();
        var owed = new OwedWrites(
                fleet,
                clients.mutations(),
                table -> Optional.ofNullable(histories.get(table)).orElseThrow(),
                agenda.now());
        for (int round = 0; round < 6 + spec.count() * spec.nodes() && !owed.areDelivered(); round++) {
            owed.poll();
            await(owed::areDelivered, agenda.now().plus(HINT_PERIOD));
        }
        report(Check.HINTS_ARE_DELIVERED, owed.result());
    }

    /** Writes to a new table through every node, and then reads every table through every host and from every replica. */
    private void readEverything() {
        var nodes =
                fleet.members().stream().flatMap(host -> host.nodes().stream()).toList();
        clients.send(Kind.CREATE, PROBE, Call.ALL_KEYS, nodes.get(0));
        awaitResponses();
        await(() -> false, agenda.now().plus(TableHistory.SPREADING).plus(TICK));
        nodes.forEach(node -> clients.send(Kind.WRITE, PROBE, nodes.indexOf(node), node));
        awaitResponses();
        var all = new ArrayList<>(tables);
        all.add(PROBE);
        for (var host : fleet.members()) {
            all.forEach(table ->
                    clients.send(Kind.READ, table, Call.ALL_KEYS, host.nodes().get(0)));
        }
        awaitResponses();
        all.forEach(table -> clients.readFromAllReplicas(table, nodes.get(0)));
        awaitResponses();
    }

    /** The last schema change may have completed an earlier one of unknown outcome, so the hosts must agree again. */
    private void checkStillAgrees() {
        if (!await(this::agrees, agenda.now().plus(Fleet.RECOVERY))) {
            agreement.check().forEach(this::report);
        }
    }

    private void awaitResponses() {
        while (!clients.isIdle()) {
            tick();
        }
    }

    private SortedMap<String, TableHistory> histories() {
        var calls = clients.calls();
        var histories = new TreeMap<String, TableHistory>();
        calls.forEach(call -> histories.computeIfAbsent(
                call.table(),
                table -> new TableHistory(table, calls, settled.orElse(agenda.now()), operator.losses())));
        return histories;
    }

    private void checkActors() {
        var failures = simulation.failures().stream()
                .filter(failure -> failure.actor().contains("/user"))
                .map(failure ->
                        failure.cause() + " (in " + failure.actor() + " at " + Amounts.timestamp(failure.at()) + ")")
                .toList();
        report(Check.NO_ACTOR_THROWS, CheckResult.of(simulation.trace().events(), failures));
    }

    private void checkResponses(boolean isComplete) {
        var histories = histories().values();
        var reads = histories.stream().map(TableHistory::checkReads).toList();
        reads.forEach(results -> report(Check.NO_WRITE_IS_LOST, results.writes()));
        reads.forEach(results -> report(Check.NO_DELETED_ROW_RETURNS, results.deletes()));
        if (isComplete) {
            histories.forEach(table -> report(Check.SCHEMA_CHANGES_SURVIVE, table.checkSchema()));
        }
        var recovery = Amounts.duration(Fleet.RECOVERY);
        report(
                Check.HEALTHY_RING_IS_AVAILABLE,
                CheckResult.skipped("requests during a fault, or before the ring has been healthy for " + recovery));
        var periods = fleet.healthyPeriods();
        var calls = clients.calls();
        for (var table : histories) {
            var availability = table.checkAvailability(periods, calls);
            required.addAll(availability.required());
            report(Check.HEALTHY_RING_IS_AVAILABLE, availability.result());
            var early = new CheckTally();
            table.checkAvailability(fleet.recoveryPeriods(), calls)
                    .result()
                    .messages()
                    .forEach(failure -> early.tolerate(failure, "the ring had been healthy for less than " + recovery));
            report(Check.HEALTHY_RING_IS_AVAILABLE, early.result());
        }
        log.skipped().forEach(step -> report(Check.OPERATIONS_COMPLETE, CheckResult.skipped(step)));
    }

    private void report(Check check, CheckResult result) {
        tallies.computeIfAbsent(check, any -> new CheckTally()).add(result);
        for (var violation : result.messages()) {
            log.add(new RunEvent.InvariantViolated(agenda.now(), check.title(), violation));
            if (firstViolation.isEmpty() && !isExpectedToFail(check)) {
                firstViolation = Optional.of(check.title() + ": " + violation);
            }
        }
    }

    private boolean isExpectedToFail(Check check) {
        return scenario.expect().stream().anyMatch(expected -> expected.allowsViolationOf(check.title()));
    }

    private RunResult result(Optional<String> earlyEnd) {
        var checks = new ArrayList<RunResult.InvariantRun>();
        for (var check : Check.ofHosts()) {
            var result = tallies.getOrDefault(check, new CheckTally()).result();
            if (result.status() == CheckResult.Status.NOT_APPLICABLE && earlyEnd.isPresent()) {
                result = CheckResult.skipped("the run ended early: " + earlyEnd.get());
            }
            checks.add(
                    RunResult.InvariantRun.of(check, result.examined() > 0 ? 1 : 0, result, isExpectedToFail(check)));
        }
        // A violation ends a run with a verdict. Otherwise an early end is due to a limit.
        var limit = earlyEnd.filter(reason -> reason.equals("interrupted") || reason.startsWith("the limit"));
        var expectations = expectations(checks, limit.isPresent());
        for (var expectation : scenario.expect()) {
            if (expectation instanceof ClientThreshold threshold) {
                expectations.add(RunResult.ExpectationRun.of(
                        threshold.evaluate(log.requests(), steps.steps(), earlyEnd.isEmpty()), earlyEnd));
            }
        }
        var failure = firstViolation.or(() -> expectations.stream()
                .filter(RunResult.ExpectationRun::failsRun)
                .map(expectation -> expectation.name() + ": " + expectation.detail())
                .findFirst());
        var verdict = failure.isPresent()
                ? RunResult.Verdict.FAILED
                : limit.isPresent() ? RunResult.Verdict.UNDECIDED : RunResult.Verdict.PASSED;
        var network = new TreeMap<String, Long>();
        network.put("bytes.TCP", simulation.network().bytes());
        return new RunResult(
                scenario.name(),
                seed,
                Optional.of(scenario.profile().toString()),
                Optional.of(scenario.membership().toString()),
                verdict,
                failure.or(() -> limit).orElse(""),
                agenda.now(),
                Duration.ZERO,
                simulation.trace().events(),
                String.format("%016x", simulation.trace().hash()),
                log.operations(),
                checks,
                expectations,
                network,
                log.faults(),
                steps.steps(),
                log.nodes(fleet),
                Optional.of(RunResult.ClientsRun.of(log.requests(), steps.steps(), counts())),
                List.of(),
                limit.map(reached -> reached.equals(EarlyEnd.INTERRUPTED.reason())
                        ? EarlyEnd.INTERRUPTED
                        : EarlyEnd.limit(reached)));
    }

    private List<RunResult.ExpectationRun> expectations(List<RunResult.InvariantRun> checks, boolean isCutShort) {
        var expectations = new ArrayList<RunResult.ExpectationRun>();
        for (var check : checks) {
            boolean hasFailed = !check.violations().isEmpty();
            if (check.expected() && (hasFailed || !isCutShort)) {
                var otherwise =
                        check.status() == CheckResult.Status.PASSED ? "the check passed" : "the check examined nothing";
                expectations.add(new RunResult.ExpectationRun(
                        "the check '" + check.name() + "' fails",
                        hasFailed,
                        hasFailed ? check.violations().get(0) : otherwise,
                        Optional.empty()));
            }
        }
        // A ring that settles too late fails the check that explains why.
        settlesWithin()
                .ifPresent(limit -> settlingTook.ifPresent(took -> expectations.add(new RunResult.ExpectationRun(
                        "the ring settles within " + Units.formatDuration(limit) + " of the last step",
                        true,
                        "took " + Amounts.duration(took),
                        settled))));
        return expectations;
    }

    private List<RequestCounts> counts() {
        var counts = new EnumMap<Kind, RequestCounts>(Kind.class);
        for (var call : clients.calls()) {
            if (clients.failedWithoutTable(call) && !required.contains(call)) {
                continue;
            }
            var one = new RequestCounts(call.kind().word(), 1, call.isAcknowledged() ? 1 : 0, 0, 0, 0);
            counts.merge(call.kind(), one, RequestCounts::plus);
        }
        required.forEach(call ->
                counts.merge(call.kind(), new RequestCounts(call.kind().word(), 0, 0, 1, 0, 0), RequestCounts::plus));
        return List.copyOf(counts.values());
    }
}
