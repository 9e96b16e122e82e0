package io.ringsim.plan;

import io.ringsim.balance.Topology;
import io.ringsim.history.EmptySources;
import io.ringsim.history.Risks;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.verdict.Warning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The prediction for a whole change, from one simulation of its scenario. On request, further simulations vary the
 * uncertain inputs: the cost of streaming, and the tokens.
 *
 * @param likely the simulation with the inputs as given
 * @param variations the simulations with the lowest and then the highest cost of streaming; empty unless requested
 * @param samples the spread of the results, if requested and the tokens are random or fitted
 * @param unknowns the outcomes that were not simulated, and could differ from the verdict
 * @param remedy the forecast of a change that avoids the failure of this one, if RingSim knows such a change
 */
public record Forecast(
        Rehearsal likely,
        List<Rehearsal> variations,
        Optional<Samples> samples,
        List<Warning> warnings,
        List<String> notes,
        List<String> unknowns,
        Optional<Forecast> remedy) {
    private static final int MAX_SAMPLES = 7;
    private static final int MIN_SAMPLES = 3;
    private static final int MAX_LISTED_ITEMS = 20;

    /**
     * Limits the number of samples for large changes. One sample costs the number of steps times the number of tokens in
     * the ring, where a small ring counts as {@link #MIN_COUNTED_TOKENS} tokens.
     */
    private static final int SAMPLE_BUDGET = 7_000;

    private static final int MIN_COUNTED_TOKENS = 1_000;

    /** How much a forecast simulates. Each scope includes the scopes that are declared before it. */
    public enum Scope {
        /** One simulation, which ends with the change. */
        CHANGE,
        /** The simulation continues with the cleanups. */
        CLEANUPS,
        /** Further simulations have other costs of streaming, and other tokens. */
        VARIATIONS
    }

    /** The most likely duration, and the range that the uncertain cost of streaming allows. */
    public record Durations(Duration low, Duration likely, Duration high) {
        /**
         * Returns the range that covers the simulated durations and the estimates for both ends of {@link RewriteCost}.
         * Concurrent steps are delayed at the same time, so the sum of their delays is scaled by the ratio of the
         * elapsed time to the sum of their durations.
         */
        static Durations of(Duration likely, List<Plan> steps, List<Duration> variedDurations) {
            double totalMillis = steps.stream()
                    .mapToDouble(step -> step.duration().toMillis())
                    .sum();
            var durations = new ArrayList<>(variedDurations);
            for (var cost : RewriteCost.values()) {
                long delayMillis = steps.stream()
                        .mapToLong(step -> step.delayAt(cost).toMillis())
                        .sum();
                durations.add(likely.plusMillis((long) (delayMillis * (likely.toMillis() / Math.max(1, totalMillis)))));
            }
            return new Durations(Collections.min(durations), likely, Collections.max(durations));
        }
    }

    /** The distribution of one result over the samples. */
    public record Spread<T>(T lowest, T median, T highest) {
        static <T extends Comparable<T>> Spread<T> of(List<Rehearsal> runs, Function<Rehearsal, T> value) {
            var sorted = runs.stream().map(value).sorted().toList();
            return new Spread<>(sorted.get(0), sorted.get(sorted.size() / 2), sorted.get(sorted.size() - 1));
        }

        public String format(Function<T, String> text) {
            return text.apply(lowest) + " / " + text.apply(median) + " / " + text.apply(highest);
        }
    }

    /**
     * The results of several simulations of the change, each with different tokens.
     *
     * @param count the number of simulations
     * @param failing the number of simulations in which the change does not work
     */
    public record Samples(
            int count, int failing, Spread<Long> totalBytes, Spread<Duration> duration, Spread<Double> balance) {
        static Samples of(List<Rehearsal> runs) {
            return new Samples(
                    runs.size(),
                    (int) runs.stream().filter(run -> !run.works()).count(),
                    Spread.of(runs, Rehearsal::totalBytes),
                    Spread.of(runs, Rehearsal::duration),
                    Spread.of(runs, run -> run.lastStep().after().rackSkew()));
        }
    }

    /**
     * Simulates a change, and blocks until all runs have ended.
     *
     * @throws BadInputException if the change has no operation, or its simulation reaches a limit
     * @throws java.util.concurrent.CancellationException if a run is interrupted
     */
    public static Forecast of(Change requestedChange, LoadedRing ring, Scope scope, Rehearsal.Runner runner) {
        requireOperations(requestedChange.scenario(), ring);
        var notes = new LinkedHashSet<String>();
        Change change = requestedChange.simplify(notes::add);
        var likely = Rehearsal.simulateReported(change, scope, runner, "the change");
        var forecast = fromLikelyRun(change, likely, notes, ring, scope, runner);
        return withSourceDatacenter(likely)
                .map(remedy -> forecast.withRemedy(forecastRemedy(remedy, ring, scope, runner)))
                .orElse(forecast);
    }

    private static Forecast forecastRemedy(Change remedy, LoadedRing ring, Scope scope, Rehearsal.Runner runner) {
        var notes = new LinkedHashSet<String>();
        Change change = remedy.simplify(notes::add);
        var likely = Rehearsal.simulateUnreported(change, scope, runner, "the remedy");
        return fromLikelyRun(change, likely, notes, ring, scope, runner);
    }

    /** Runs the further simulations that the scope asks for, and returns a forecast without a remedy. */
    private static Forecast fromLikelyRun(
            Change change,
            Rehearsal likely,
            Set<String> simplifications,
            LoadedRing ring,
            Scope scope,
            Rehearsal.Runner runner) {
        boolean isVaried = scope == Scope.VARIATIONS;
        var variations = isVaried ? simulateVariations(change, likely, runner) : List.<Rehearsal>of();
        var samples = isVaried ? sampleTokens(change, likely, ring, runner) : Optional.<Samples>empty();
        var unknowns = isVaried ? List.<String>of() : unknowns(change, ring);
        var notes = new LinkedHashSet<>(simplifications);
        notes.addAll(assumptions(change, likely, scope));
        notes.addAll(advice(likely));

        var warnings =
                sortByRank(Warning.mergeAndRank(ForecastWarnings.of(likely, variations, samples, ring)).stream());
        return new Forecast(likely, variations, samples, warnings, List.copyOf(notes), unknowns, Optional.empty());
    }

    private Forecast withRemedy(Forecast remedyForecast) {
        var allWarnings = sortByRank(Stream.concat(warnings.stream(), remedyForecast.warnings().stream()));
        return new Forecast(likely, variations, samples, allWarnings, notes, unknowns, Optional.of(remedyForecast));
    }

    private static List<Warning> sortByRank(Stream<Warning> warnings) {
        return warnings.distinct().sorted(Warning.BY_RANK).toList();
    }

    /** Simulates the lowest and the highest cost of streaming, unless the change fails regardless of timing. */
    private static List<Rehearsal> simulateVariations(Change change, Rehearsal likely, Rehearsal.Runner runner) {
        if (!likely.works() && !change.dependsOnTiming()) {
            return List.of();
        }
        return List.of(
                Rehearsal.simulateUnreported(
                        change.withRewriteCost(RewriteCost.LOW), Scope.CHANGE, runner, "low estimate"),
                Rehearsal.simulateUnreported(
                        change.withRewriteCost(RewriteCost.HIGH), Scope.CHANGE, runner, "high estimate"));
    }

    private static List<String> assumptions(Change change, Rehearsal likely, Scope scope) {
        var notes = new ArrayList<String>();
        if (likely.works()) {
            notes.add(RewriteCost.NOTE
                    + (scope == Scope.VARIATIONS
                            ? ", and include the variations that work"
                            : "; they are not simulated"));
        }
        if (change.isLarge() && likely.cleanup().size() > 1) {
            notes.add("the simulation cleans up all nodes at once, and the plan adds up their times");
        }
        if (change.kind() == Change.Kind.TIMELINE && !likely.cleanup().isEmpty()) {
            notes.add("the verdict assumes that the cleanups, which the timeline lacks, follow its last operation");
        }
        return notes;
    }

    private static List<String> unknowns(Change change, LoadedRing ring) {
        var unknowns = new ArrayList<String>();
        if (change.hasRandomTokens() || ring.hasFittedTokens()) {
            unknowns.add("whether other tokens change the verdict, since these are "
                    + (change.hasRandomTokens() ? "random" : "fitted"));
        }
        if (change.dependsOnTiming()) {
            unknowns.add(
                    "whether slower or faster steps change the verdict, given the traffic, faults or concurrent steps");
        }
        return List.copyOf(unknowns);
    }

    private static void requireOperations(Scenario scenario, LoadedRing ring) {
        var actions = scenario.timeline().stream()
                .map(Step::action)
                .filter(OperatorAction.class::isInstance)
                .toList();
        if (actions.isEmpty()) {
            throw BadInputException.in(
                    ring.file(),
                    "the timeline has no operation to plan",
                    "add one, or name it: ringsim plan add --ring FILE");
        }
        boolean hasUnsafeRecover =
                actions.stream().anyMatch(action -> action.name().equals(OperationKind.UNSAFE_RECOVER.toString()));
        if (hasUnsafeRecover && scenario.profile() != Profile.RINGSIM) {
            throw BadInputException.in(
                    ring.file(),
                    "Cassandra " + scenario.profile() + " has no " + OperationKind.UNSAFE_RECOVER,
                    "use replace or remove for lost nodes, or profile ringsim for a ring of RingSim hosts");
        }
    }

    /**
     * Returns the remedy for a rebuild that has streamed from empty nodes: the same rebuild, with the datacenter that has
     * the data as its source. Returns empty for any other change.
     */
    private static Optional<Change> withSourceDatacenter(Rehearsal run) {
        Plan last = run.lastStep();
        var rebuild = last.operation().request(Rebuild.class);
        var source = last.facts().emptySources().flatMap(EmptySources::datacenter);
        if (rebuild.isEmpty() || source.isEmpty() || run.change().kind() != Change.Kind.OPERATION) {
            return Optional.empty();
        }
        var action = OperatorAction.Requested.of(
                new Rebuild(last.node(), source, rebuild.get().keyspace()));
        return Optional.of(run.change().withSubject(action));
    }

    private static List<String> advice(Rehearsal run) {
        var notes = new ArrayList<String>();
        List<Plan> steps = run.change().kind() == Change.Kind.SEQUENCE ? List.of() : run.steps();
        for (var step : steps) {
            // The advice for a bootstrap is left out, because the runbook already gives it for each new node.
            if (step.verdict().works() && !step.operation().hasRequestType(Bootstrap.class)) {
                step.operation().request(Request.class).ifPresent(request -> notes.addAll(request.notes()));
            }
        }
        Topology after = run.lastStep().after();
        if (run.works() && !run.steps().get(0).before().ring().equals(after.ring())) {
            notes.addAll(Risks.unevenRacks(after));
        }
        return notes;
    }

    /** Simulates the change with other tokens. Returns empty if all tokens are known. */
    private static Optional<Samples> sampleTokens(
            Change change, Rehearsal likely, LoadedRing ring, Rehearsal.Runner runner) {
        var rings = ring.samples();
        int costPerSample = change.scenario().timeline().size()
                * Math.max(MIN_COUNTED_TOKENS, ring.view().ring().size());
        int sampleCount = Math.min(
                change.hasRandomTokens() ? MAX_SAMPLES : Math.min(MAX_SAMPLES, rings.size()),
                Math.max(MIN_SAMPLES, SAMPLE_BUDGET / costPerSample));
        var runs = new ArrayList<>(List.of(likely));
        for (int i = 1; i < sampleCount; i++) {
            var changeOnOtherTokens = change.withTokensAndSeed(
                    rings.get(i % rings.size()).view().ring(), change.scenario().seed() + i);
            runs.add(Rehearsal.simulateUnreported(
                    changeOnOtherTokens, Scope.CLEANUPS, runner, "sample " + (i + 1) + " of " + sampleCount));
        }
        return sampleCount == 1 ? Optional.empty() : Optional.of(Samples.of(runs));
    }

    /** Returns the change as it was simulated, with its cleanups. */
    public Change change() {
        return likely.change();
    }

    /** Returns the operations that the command asks about, in the order of their start. */
    public List<Plan> plans() {
        return likely.steps();
    }

    /** Returns the cleanups that follow the last step and complete. */
    public List<Plan> cleanupPlans() {
        return likely.cleanup().stream().filter(plan -> plan.verdict().works()).toList();
    }

    public Topology before() {
        return plans().get(0).before();
    }

    public Topology after() {
        return likely.lastStep().after();
    }

    public List<Rehearsal.Failure> failures() {
        return likely.failures();
    }

    public PlanVerdict verdict() {
        return failures().isEmpty()
                ? PlanVerdict.ofRisks(warnings)
                : failures().get(0).verdict();
    }

    public Plan slowestPlan() {
        return Collections.max(plans(), Comparator.comparing(Plan::duration));
    }

    /** Returns the topology with the most dead members that any step runs in. */
    public Topology worstTopology() {
        return Collections.max(
                plans().stream()
                        .flatMap(plan -> Stream.of(plan.before(), plan.after()))
                        .toList(),
                Comparator.comparingInt(topology -> topology.down().size()));
    }

    public long totalBytes() {
        return likely.totalBytes();
    }

    public Durations duration() {
        return Durations.of(
                likely.duration(),
                plans(),
                variations.stream()
                        .filter(run -> run.works() && likely.works())
                        .map(Rehearsal::duration)
                        .toList());
    }

    /** Returns the durations of the step with the given index in {@link #plans}. */
    public Durations duration(int stepIndex) {
        var variedDurations = new ArrayList<Duration>();
        for (var run : variations) {
            boolean hasSameSteps = run.steps().size() == plans().size();
            if (run.works() && likely.works() && hasSameSteps) {
                variedDurations.add(run.steps().get(stepIndex).duration());
            }
        }
        return Durations.of(plans().get(stepIndex).duration(), List.of(plans().get(stepIndex)), variedDurations);
    }

    /** Returns the time to clean up one node after another. */
    public Duration cleanupTime() {
        return cleanupPlans().stream().map(Plan::duration).reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns the bytes that the final cleanup frees on each node. */
    public SortedMap<NodeId, Long> freedBytes() {
        var freed = new TreeMap<NodeId, Long>();
        cleanupPlans().forEach(plan -> freed.put(plan.node(), plan.facts().freed()));
        freed.values().removeIf(bytes -> bytes == 0);
        return freed;
    }

    static String formatNames(List<NodeId> nodes) {
        return String.join(", ", abridge(nodes.stream().map(NodeId::value).toList()));
    }

    /** Returns the first items of a list, followed by the number of the others if there are any. */
    public static List<String> abridge(List<String> items) {
        return items.size() <= MAX_LISTED_ITEMS
                ? items
                : Stream.concat(
                                items.stream().limit(MAX_LISTED_ITEMS),
                                Stream.of("and " + (items.size() - MAX_LISTED_ITEMS) + " more"))
                        .toList();
    }
}
