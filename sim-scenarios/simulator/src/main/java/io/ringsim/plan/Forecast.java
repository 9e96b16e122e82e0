package io.ringsim.plan;

import io.ringsim.balance.Topology;
import io.ringsim.history.EmptySources;
import io.ringsim.history.Risks;
import io.ringsim.history.RunText;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.nodetool.ImportedCluster;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The prediction for a whole change, from one simulation of its scenario. On request, further simulations vary the
 * uncertain inputs: the cost of streaming, and the tokens.
 *
 * @param likely the simulation with the inputs as given
 * @param variations the simulations with the lowest and then the highest cost of streaming; empty unless requested
 * @param samples the spread of the results, if requested and the tokens are random or fitted
 * @param failures why the change fails, whatever the unknown inputs are
 * @param doubts why the change fails for some values of the unknown inputs
 * @param unknowns the outcomes that were not simulated, and could differ from the verdict
 * @param remedy the forecast of a change that avoids the failure of this one, if RingSim knows such a change
 * @param onSmallerDisks the forecast for the smaller reading of an ambiguous df, if the verdict depends on the reading
 */
public record Forecast(
        Rehearsal likely,
        List<Rehearsal> variations,
        Optional<Samples> samples,
        List<Rehearsal.Failure> failures,
        List<Doubt> doubts,
        List<Warning> warnings,
        List<String> notes,
        List<String> unknowns,
        Optional<Forecast> remedy,
        Optional<Forecast> onSmallerDisks) {
    private static final int MAX_SAMPLES = 7;
    private static final int MIN_SAMPLES = 3;
    private static final int MAX_LISTED_ITEMS = 20;

    /**
     * Limits the number of samples for large changes. One sample costs the number of steps times the number of tokens in
     * the ring, where a small ring counts as {@link #MIN_COUNTED_TOKENS} tokens.
     */
    private static final int SAMPLE_BUDGET = 7_000;

    private static final int MIN_COUNTED_TOKENS = 1_000;

    /** The factor for disks that must not fill. It is the same for all, so that the same disk is the fullest. */
    private static final double DISK_ENLARGEMENT = 1e5;

    /** How much a forecast simulates. Each scope includes the scopes that are declared before it. */
    public enum Scope {
        /** One simulation, which ends with the change. */
        CHANGE,
        /** The simulation continues with the cleanups. */
        CLEANUPS,
        /** Further simulations have other costs of streaming, and other tokens. */
        VARIATIONS
    }

    /**
     * A reason for the verdict {@link PlanVerdict#DEPENDS}.
     *
     * @param inputs the inputs that would decide, each with its option and the command that prints it
     */
    public record Doubt(String reason, List<String> inputs) {}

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
        var likely = simulateWithinBounds(change, ring, scope, runner);
        var remedy = withSourceDatacenter(likely)
                .or(() -> withoutStuckJoins(change, likely))
                .map(other -> forecastRemedy(other, ring, scope, runner));
        return fromLikelyRun(change, likely, notes, remedy, ring, scope, runner);
    }

    /**
     * Simulates the change, and bounds its disk space. If a guess has filled a disk and stopped the change, the later
     * steps and the runbook need a second simulation, whose disks never fill.
     */
    private static Rehearsal simulateWithinBounds(
            Change change, LoadedRing ring, Scope scope, Rehearsal.Runner runner) {
        var model = change.scenario().model();
        var disk = model.disk();
        var first = Rehearsal.simulateReported(change, scope, runner, "the change");
        var bounded = first.boundedOn(disk, ring);
        if (!first.isStoppedByFullDisk() || !isOpen(bounded)) {
            return bounded;
        }
        // The cast leaves an unknown capacity unknown.
        var capacities = new TreeMap<>(disk.capacities());
        capacities.replaceAll((node, bytes) -> (long) (bytes * DISK_ENLARGEMENT));
        var endless = model.withDisk(
                new Model.Disk(disk.read(), disk.write(), (long) (disk.capacity() * DISK_ENLARGEMENT), capacities));
        var whole = Rehearsal.simulateUnreported(
                        change.withScenario(change.scenario().withModel(endless)), scope, runner, "the later steps")
                .boundedOn(disk, ring);
        return whole.works() && isOpen(whole) ? whole : bounded;
    }

    private static boolean isOpen(Rehearsal run) {
        var shortages = run.decidingShortages().stream()
                .filter(shortage -> !shortage.isSizeUnknown())
                .toList();
        return !shortages.isEmpty() && shortages.stream().noneMatch(DiskBounds.Shortage::isCertain);
    }

    /**
     * Returns a doubt for each contradiction in the inputs or, without any, one for the disks of known size that may be
     * too small. A further doubt covers the disks of unknown size.
     */
    private static List<Doubt> diskDoubts(Rehearsal run, LoadedRing ring) {
        var doubts = new ArrayList<Doubt>();
        ring.contradictions()
                .forEach(found -> doubts.add(
                        new Doubt(found.description(), List.of(found.input().toString()))));
        var byUnknownSize =
                run.decidingShortages().stream().collect(Collectors.partitioningBy(DiskBounds.Shortage::isSizeUnknown));
        var known = byUnknownSize.getOrDefault(false, List.of());
        if (doubts.isEmpty() && !known.isEmpty()) {
            doubts.add(new Doubt(describeWorst(known), new DiskBounds(run, run.diskSizes(), ring).missingInputs()));
        }
        var unknown = byUnknownSize.getOrDefault(true, List.of());
        if (!unknown.isEmpty()) {
            doubts.add(new Doubt(describeWorst(unknown), missingSizes(unknown, run, ring)));
        }
        return doubts;
    }

    /** Describes the disk that lacks the most space in the worst case, and names the others. */
    private static String describeWorst(List<DiskBounds.Shortage> shortages) {
        var worst = Collections.max(
                shortages,
                Comparator.comparingDouble(shortage -> shortage.need().high() / Math.max(1, shortage.capacity())));
        var others = shortages.stream()
                .map(DiskBounds.Shortage::node)
                .filter(node -> !node.equals(worst.node()))
                .distinct()
                .toList();
        return worst.describe() + (others.isEmpty() ? "" : " (likewise " + RunText.listNames(others) + ")");
    }

    /** Returns the inputs that give the sizes of the disks. If df describes some nodes, names the others. */
    private static List<String> missingSizes(List<DiskBounds.Shortage> shortages, Rehearsal run, LoadedRing ring) {
        if (ring.imported().isEmpty()) {
            return List.of("disk size (model.disk.capacity in the scenario, or --free SIZE): df -h");
        }
        var members = shortages.stream()
                .map(DiskBounds.Shortage::node)
                .filter(run.initialBytes()::containsKey)
                .distinct()
                .sorted()
                .toList();
        if (ring.disks().isEmpty()) {
            return List.of(ImportedCluster.Unknown.FREE_SPACE.toString());
        }
        return List.of(
                members.isEmpty()
                        ? "free space of the new nodes (--free new=SIZE): df -h"
                        : "free space of " + formatNames(members) + " (--with df.txt): df -h");
    }

    private static Forecast forecastRemedy(Change remedy, LoadedRing ring, Scope scope, Rehearsal.Runner runner) {
        var notes = new LinkedHashSet<String>();
        Change change = remedy.simplify(notes::add);
        var likely = Rehearsal.simulateUnreported(change, scope, runner, "the remedy");
        return fromLikelyRun(change, likely, notes, /* remedy= */ Optional.empty(), ring, scope, runner);
    }

    /** Runs the further simulations that the scope asks for, and returns the forecast. */
    private static Forecast fromLikelyRun(
            Change change,
            Rehearsal likely,
            Set<String> simplifications,
            Optional<Forecast> remedy,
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

        var warnings = new ArrayList<>(Warning.mergeAndRank(ForecastWarnings.of(likely, variations, samples, ring)));
        remedy.ifPresent(other -> warnings.addAll(other.warnings()));
        return new Forecast(
                likely,
                variations,
                samples,
                likely.failures(),
                diskDoubts(likely, ring),
                sortByRank(warnings),
                List.copyOf(notes),
                unknowns,
                remedy,
                /* onSmallerDisks= */ Optional.empty());
    }

    /**
     * Returns this forecast with the findings of the same change on smaller disks. Call this if df could be -h or -H,
     * and the change works with the former: a change that fails on the larger disks also fails on the smaller ones.
     */
    public Forecast withSmallerDisks(Change smaller, LoadedRing ring, Rehearsal.Runner runner) {
        var other = of(
                smaller,
                ring,
                Scope.CLEANUPS,
                (scenario, listener, purpose, isReported) ->
                        runner.run(scenario, listener, "df -H", /* isReported= */ false));
        String condition = "if the sizes are of df -H, ";
        if (other.verdict().works()) {
            var kinds = warnings.stream().map(Warning::kind).toList();
            var added = other.warnings.stream()
                    .filter(warning -> !kinds.contains(warning.kind()))
                    .map(warning -> warning.withPrefix(condition));
            return withFindings(
                    failures, doubts, Stream.concat(warnings.stream(), added).toList());
        }
        var doubt = new Doubt(
                condition + other.reason().orElseThrow(),
                List.of("units of df (put its command above its output): df -h or df -H"));
        return new Forecast(
                likely,
                variations,
                samples,
                failures,
                List.of(doubt),
                warnings,
                notes,
                unknowns,
                remedy,
                Optional.of(other));
    }

    public Forecast withFindings(
            List<Rehearsal.Failure> allFailures, List<Doubt> allDoubts, List<Warning> allWarnings) {
        var ranked = sortByRank(allWarnings);
        return new Forecast(
                likely, variations, samples, allFailures, allDoubts, ranked, notes, unknowns, remedy, onSmallerDisks);
    }

    private static List<Warning> sortByRank(List<Warning> warnings) {
        return warnings.stream().distinct().sorted(Warning.BY_RANK).toList();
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
        var kinds = OperatorAction.kindsOf(scenario.timeline());
        if (kinds.isEmpty()) {
            throw BadInputException.in(
                    ring.file(),
                    "the timeline has no operation to plan",
                    "add one, or name it: ringsim plan add --ring FILE");
        }
        if (kinds.contains(OperationKind.UNSAFE_RECOVER) && scenario.profile() != Profile.RINGSIM) {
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
        var action = new OperatorAction.Requested(rebuild.get().from(source.get()));
        return Optional.of(run.change().withSubject(action));
    }

    /** Returns the remedy for a change that fails beside joins that cannot complete: the change without those joins. */
    private static Optional<Change> withoutStuckJoins(Change change, Rehearsal run) {
        var joins = change.joinsInProgress().stream()
                .filter(join -> run.isStuckJoining(join.node().orElseThrow()))
                .toList();
        return run.works() || joins.isEmpty() ? Optional.empty() : Optional.of(change.withoutSteps(joins));
    }

    private static List<String> advice(Rehearsal run) {
        var notes = new ArrayList<String>();
        List<Plan> steps = run.change().kind() == Change.Kind.SEQUENCE ? List.of() : run.steps();
        for (var step : steps) {
            // The advice for a bootstrap is left out, because the runbook already gives it for each new node.
            boolean isStreamedAlter = step.operation().hasRequestType(Alter.class)
                    && !step.operation().hasEffect(Effect.SKIPS_STREAMING);
            if (step.verdict().works() && !step.operation().hasRequestType(Bootstrap.class) && !isStreamedAlter) {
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

    public PlanVerdict verdict() {
        if (!failures.isEmpty()) {
            return failures.get(0).verdict();
        }
        return doubts.isEmpty() ? PlanVerdict.ofRisks(warnings) : PlanVerdict.DEPENDS;
    }

    /** Returns the verdict on one of the {@link #plans}. */
    public PlanVerdict verdictOf(Plan step) {
        boolean mayLackSpace = likely.shortages().stream()
                .anyMatch(shortage ->
                        shortage.step().facts().index() == step.facts().index());
        boolean mayFail = mayLackSpace
                || onSmallerDisks.filter(other -> !other.completes(step)).isPresent();
        return mayFail && step.verdict().works() ? PlanVerdict.DEPENDS : step.verdict();
    }

    /** Returns whether a step of another forecast of the same change certainly works in this one. */
    private boolean completes(Plan step) {
        return plans().stream()
                .anyMatch(own -> own.facts().index() == step.facts().index()
                        && verdictOf(own).works());
    }

    /** Returns what the verdict assumes about the disks of new nodes, and about the cleanups that are only advice. */
    public List<String> diskAssumptions(LoadedRing ring) {
        var assumptions = new ArrayList<>(likely.diskSizes().assumptions(plans(), ring));
        var cleanups = likely.shortages().stream()
                .filter(shortage -> shortage.isSizeUnknown() && likely.isCleanup(shortage.step()))
                .toList();
        if (!cleanups.isEmpty() && change().kind() != Change.Kind.SEQUENCE) {
            assumptions.add("the cleanups afterwards have room; check it with df -h: " + describeWorst(cleanups));
        }
        return assumptions;
    }

    /** Returns the doubts that decide the verdict. A change that fails anyway has none. */
    public List<Doubt> openDoubts() {
        return failures.isEmpty() ? doubts : List.of();
    }

    /** Returns the first failure or else the first doubt, with its subject; empty if the change works. */
    public Optional<String> reason() {
        return Stream.concat(
                        failures.stream().map(Object::toString), doubts.stream().map(Doubt::reason))
                .findFirst();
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
