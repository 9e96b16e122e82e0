package io.ringsim.forecast;

import io.ringsim.host.Profile;
import io.ringsim.input.BadInput;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.UnsafeRecover;
import io.ringsim.plan.Estimate;
import io.ringsim.plan.Plan;
import io.ringsim.plan.PlanVerdict;
import io.ringsim.plan.Risks;
import io.ringsim.plan.Topology;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.plan.TimelinePlan;
import io.ringsim.scenario.plan.TimelinePlan.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The prediction for a whole change.
 *
 * @param cleanup the cleanups that follow the last step
 * @param samples the spread of the results, if tokens are random or fitted
 */
public record Forecast(
        Change change,
        List<Entry> steps,
        List<Plan> cleanup,
        Topology before,
        Topology after,
        Optional<Samples> samples,
        List<String> warnings,
        List<String> notes) {
    private static final int MAX_SAMPLES = 51;
    private static final int MIN_SAMPLES = 3;
    private static final int MAX_ITEMS = 20;

    /** Divided by the square root of a plan's size, this is its number of samples: about 20 for one join with 256 tokens. */
    private static final int SAMPLE_BUDGET = 2_000;

    public record Durations(Duration low, Duration likely, Duration high) {}

    public record Spread<T>(T lowest, T median, T highest) {
        static <T extends Comparable<T>> Spread<T> of(List<T> values) {
            var sorted = values.stream().sorted().toList();
            return new Spread<>(sorted.get(0), sorted.get(sorted.size() / 2), sorted.get(sorted.size() - 1));
        }

        public String format(Function<T, String> text) {
            return text.apply(lowest) + " / " + text.apply(median) + " / " + text.apply(highest);
        }
    }

    public record Samples(
            int count, int failing, Spread<Long> totalBytes, Spread<Duration> duration, Spread<Double> balance) {}

    public static Forecast of(Change change, LoadedRing ring) {
        TimelinePlan plan = change.plan(change.scenario().seed());
        List<Entry> steps = change.reported(plan);
        if (steps.isEmpty()) {
            throw BadInput.in(
                    ring.file(),
                    "the timeline has no operation to plan",
                    "add one, or name it: ringsim plan add --ring FILE");
        }
        Profile profile = change.scenario().profile();
        if (profile != Profile.RINGSIM
                && steps.stream().anyMatch(step -> step.plan().operation() instanceof UnsafeRecover)) {
            throw BadInput.in(
                    ring.file(),
                    "Cassandra " + profile + " has no " + OperationKind.UNSAFE_RECOVER,
                    "use replace or remove for lost nodes, or profile ringsim for a ring of RingSim hosts");
        }
        Topology before = steps.get(0).plan().before();
        Topology after = plan.end().topology();
        var warnings = new LinkedHashSet<String>();
        var notes = new LinkedHashSet<String>();
        for (var step : steps) {
            step.plan()
                    .warnings()
                    .forEach(warning ->
                            warnings.add((steps.size() > 1 ? step.plan().label() + ": " : "") + warning));
            // The runbook repeats the advice for each bootstrap.
            notes.addAll(
                    step.plan().operation() instanceof Bootstrap || change.kind() == Change.Kind.SEQUENCE
                            ? List.of()
                            : step.plan().notes());
        }
        var cleanup = works(steps) ? plan.finalCleanup() : List.<Plan>of();
        if (works(steps)) {
            warnings.addAll(Risks.ofResult(before, after));
            notes.addAll(before.ring().equals(after.ring()) ? List.of() : Risks.unevenRacks(after));
            cleanup.stream()
                    .filter(each -> !each.verdict().works())
                    .forEach(each -> warnings.add(each.label() + ": " + each.reason()));
            if (!plan.unfilled().isEmpty()
                    && steps.stream().anyMatch(step -> !step.plan().unfilled().isEmpty())) {
                warnings.add("reads can miss data until rebuild or repair has run on " + names(plan.unfilled()));
            }
        }
        if (!plan.unplanned().isEmpty()) {
            warnings.add("only ringsim run shows the effect of these faults: " + String.join(", ", plan.unplanned()));
        }
        change.scenario().unplannedLoad().ifPresent(notes::add);
        var samples = samples(change, ring, steps);
        samples.filter(all -> all.failing > 0 && all.failing < all.count)
                .ifPresent(all -> warnings.add(
                        "the outcome depends on the tokens: " + all.failing + " of " + all.count + " samples fail"));
        return new Forecast(change, steps, cleanup, before, after, samples, List.copyOf(warnings), List.copyOf(notes));
    }

    private static Optional<Samples> samples(Change change, LoadedRing ring, List<Entry> first) {
        var rings = ring.samples();
        if (!change.hasRandomTokens() && rings.size() == 1) {
            return Optional.empty();
        }
        long work = first.stream()
                .map(Entry::plan)
                .mapToLong(plan -> plan.before().ring().size()
                        + 10L
                                * plan.peers().stream()
                                        .mapToInt(Plan.PeerPlan::ranges)
                                        .sum())
                .sum();
        int count = (int) Math.min(
                change.hasRandomTokens() ? MAX_SAMPLES : rings.size(),
                Math.max(MIN_SAMPLES, SAMPLE_BUDGET / Math.sqrt((double) work)));
        var bytes = new ArrayList<Long>();
        var durations = new ArrayList<Duration>();
        var balances = new ArrayList<Double>();
        int failing = 0;
        for (int i = 0; i < count; i++) {
            var steps = i == 0
                    ? first
                    : change.reported(
                            change.on(rings.get(i % rings.size()).view().ring())
                                    .plan(change.scenario().seed() + i));
            bytes.add(totalBytes(steps));
            durations.add(time(steps, Estimate::likely));
            balances.add(steps.get(steps.size() - 1).plan().after().rackSkew());
            failing += works(steps) ? 0 : 1;
        }
        return Optional.of(new Samples(count, failing, Spread.of(bytes), Spread.of(durations), Spread.of(balances)));
    }

    private static boolean works(List<Entry> steps) {
        return steps.stream().allMatch(step -> step.plan().verdict().works());
    }

    public List<Plan> plans() {
        return steps.stream().map(Entry::plan).toList();
    }

    /** Returns the first step that does not work. */
    public Optional<Plan> failure() {
        return Stream.concat(plans().stream(), ownCleanup().stream())
                .filter(plan -> !plan.verdict().works())
                .findFirst();
    }

    /** Returns the cleanups that are part of the change, and not only advice. */
    private List<Plan> ownCleanup() {
        return change.kind() == Change.Kind.SEQUENCE ? cleanup : List.of();
    }

    public PlanVerdict verdict() {
        return failure().map(Plan::verdict).orElse(warnings.isEmpty() ? PlanVerdict.WILL_WORK : PlanVerdict.WITH_RISKS);
    }

    public Plan slowest() {
        return Collections.max(
                plans(), Comparator.comparing(plan -> plan.estimate().likely()));
    }

    /** Returns the topology with the most dead members that any step runs in. */
    public Topology during() {
        return Collections.max(
                plans().stream()
                        .flatMap(plan -> Stream.of(plan.before(), plan.after()))
                        .toList(),
                Comparator.comparingLong(topology -> topology.down().stream()
                        .filter(topology.ring()::isMember)
                        .count()));
    }

    public long totalBytes() {
        return totalBytes(steps);
    }

    private static long totalBytes(List<Entry> steps) {
        return steps.stream().mapToLong(step -> step.plan().totalBytes()).sum();
    }

    public Durations duration() {
        return new Durations(time(steps, Estimate::low), time(steps, Estimate::likely), time(steps, Estimate::high));
    }

    /** Returns the time during which some step runs. Overlaps count once, and pauses do not count. */
    private static Duration time(List<Entry> steps, Function<Estimate, Duration> which) {
        double millis = 0;
        Duration covered = Duration.ZERO;
        for (var step : steps) {
            var estimate = step.plan().estimate();
            if (step.end().compareTo(covered) > 0) {
                double share = (double) step.end().minus(covered).toMillis()
                        / Math.max(1, estimate.low().toMillis());
                millis += Math.min(1, share) * which.apply(estimate).toMillis();
                covered = step.end();
            }
        }
        return Duration.ofMillis(Math.round(millis));
    }

    /** Returns the likely time to clean up one node after another. */
    public Duration cleanupTime() {
        return cleanup.stream().map(plan -> plan.estimate().likely()).reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns the bytes that the final cleanup frees on each node. */
    public SortedMap<NodeId, Long> freed() {
        var freed = new TreeMap<NodeId, Long>();
        for (Plan plan : plans()) {
            plan.cleanup().forEach((node, bytes) -> freed.merge(node, bytes, Long::sum));
            if (plan.operation() instanceof Cleanup && plan.verdict().works()) {
                freed.remove(plan.operation().node());
            }
        }
        freed.entrySet().removeIf(each -> each.getValue() == 0 || !after.ring().isMember(each.getKey()));
        return freed;
    }

    /** Returns the change as a scenario that declares the new racks and datacenters, and has time to finish. */
    public Scenario scenario() {
        Scenario planned = Change.followedBy(
                change.scenario(),
                ownCleanup().stream()
                        .map(plan -> new OperatorAction.Requested(plan.operation()))
                        .toList());
        var datacenters = new LinkedHashMap<String, RingSpec.Datacenter>();
        planned.ring().datacenters().forEach(dc -> datacenters.put(dc.name(), dc));
        for (var joining : planned.bootstraps()) {
            var place = joining.location();
            datacenters.merge(
                    place.datacenter(),
                    new RingSpec.Datacenter(place.datacenter(), List.of(place.rack()), joining.numTokens(), List.of()),
                    (old, added) -> new RingSpec.Datacenter(
                            old.name(),
                            Stream.concat(old.racks().stream(), added.racks().stream())
                                    .distinct()
                                    .toList(),
                            old.numTokens(),
                            old.nodes()));
        }
        long days = duration().high().plus(cleanupTime()).multipliedBy(2).toDays();
        return planned.withRing(planned.ring().withDatacenters(List.copyOf(datacenters.values())))
                .withLimits(new Limits(
                        planned.limits().virtual().plusDays(days),
                        planned.limits().events()));
    }

    static String names(List<NodeId> nodes) {
        return String.join(", ", abridged(nodes.stream().map(NodeId::value).toList()));
    }

    /** Returns the first items of a list, followed by the number of the others if there are any. */
    public static List<String> abridged(List<String> all) {
        return all.size() <= MAX_ITEMS
                ? all
                : Stream.concat(all.stream().limit(MAX_ITEMS), Stream.of("and " + (all.size() - MAX_ITEMS) + " more"))
                        .toList();
    }
}
