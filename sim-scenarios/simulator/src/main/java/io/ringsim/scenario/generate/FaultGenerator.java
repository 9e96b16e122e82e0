package io.ringsim.scenario.generate;

import io.ringsim.operation.OperationKind;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.condition.Reaches;
import io.ringsim.scenario.fault.FaultDraw;
import io.ringsim.scenario.fault.Faults;
import io.ringsim.scenario.fault.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Generates the random faults of a run: a subset of the kinds, their frequency and their maximum duration. A ring is
 * most vulnerable during and just after an operation, so many faults are placed there, and half of those target the
 * operation's node.
 */
final class FaultGenerator {
    /** An operation that does not sleep for the ring delay is likely to be running for this fraction of the period. */
    private static final int WINDOWS_PER_SPAN = 10;

    private static final int MAX_MEAN_FAULTS = 10;
    /** The probability of a run without faults. Stricter checks apply to such a run. */
    private static final double NO_FAULT_PROBABILITY = 0.1;

    private static final double DURING_OPERATIONS = 0.5;
    /**
     * The window after an operation's start in which faults are placed, in ring delays. A node waits for the ring delay
     * before it streams.
     */
    private static final int DELAYS = 4;

    private static final double FULL_DISK = 0.2;
    private static final double BROKEN_LINK = 0.25;
    private static final int MAX_PROBES = 10;
    private static final double AT_WINDOWS = 0.75;
    private static final double AT_OPERATED_NODE = 0.7;

    /** The short states of any running node in which a fault does the most harm. */
    private static final List<Probe> WINDOWS = List.of(
            Probe.ENTRY_PROPOSED,
            Probe.VOTE_CAST,
            Probe.VOTE_SYNCED,
            Probe.VOTE_SENT,
            Probe.ENTRY_LEARNED,
            Probe.SCHEMA_SAVED,
            Probe.READ_REPAIR_SENT,
            Probe.BATCH_LOGGED,
            Probe.COUNTER_APPLIED,
            Probe.PAXOS_PROPOSED,
            Probe.PAXOS_APPLIED,
            Probe.HINT_CREATED,
            Probe.MEMTABLE_SWITCHED,
            Probe.MEMTABLE_FLUSHED,
            Probe.COMPACTION_STARTED,
            Probe.INDEX_CREATED,
            Probe.TABLE_DROPPING,
            Probe.SEGMENT_DISCARDED);

    /** The kinds that end a window at once. Three of four faults at probes have one of them. */
    private static final List<String> ABRUPT = List.of("crash", "crash", "reset", "partition");

    private static final double ABRUPT_SHARE = 0.75;

    /** The steps of each protocol that a lasting fault can block. Dropped mutations make the replicas differ, so they count twice. */
    private static final List<List<Verb>> PROTOCOLS = List.of(
            List.of(Verb.MUTATION),
            List.of(Verb.MUTATION),
            List.of(Verb.METADATA_PROMISE, Verb.METADATA_PROPOSE, Verb.METADATA_ACCEPT, Verb.METADATA_COMMIT),
            List.of(
                    Verb.PAXOS_PROPOSE,
                    Verb.PAXOS_PROPOSE_RSP,
                    Verb.PAXOS_COMMIT,
                    Verb.BATCH_REMOVE,
                    Verb.MUTATION_RSP));

    /** The messages whose delay keeps requests and changes in flight for long enough to race with each other. */
    private static final List<List<Verb>> SLOW_CLASSES = List.of(
            List.of(Verb.MUTATION, Verb.MUTATION_RSP, Verb.BATCH_STORE, Verb.COUNTER_MUTATION),
            List.of(Verb.READ, Verb.READ_RSP, Verb.RANGE_SLICE, Verb.RANGE_RSP),
            List.of(Verb.PAXOS_PREPARE, Verb.PAXOS_PROPOSE, Verb.PAXOS_PROPOSE_RSP, Verb.PAXOS_COMMIT),
            List.of(Verb.METADATA_COMMIT, Verb.METADATA_FETCHED, Verb.METADATA_REACHED, Verb.CHUNK));

    private static final Duration SHORTEST = RandomSteps.Pace.MIN_DURATION;

    /**
     * The kinds that replace a share of the generated faults, from random numbers of their own. Adding a kind here leaves
     * the other faults of a seed as they are, so that seeds which once found a bug keep their timelines.
     */
    private static final List<String> SUBSTITUTES = List.of("bandwidth", "reset");

    /** A time during or shortly after an operation, and the operation's node. */
    private record During(Duration moment, NodeId node) {}

    private final Scenario scenario;
    private final Randomness random;

    FaultGenerator(Scenario scenario, Randomness random) {
        this.scenario = scenario;
        this.random = random;
    }

    /** Generates the fault steps. */
    List<Step> generate(RandomSteps settings) {
        if (settings.pace().isEmpty() && random.withProbability(NO_FAULT_PROBABILITY)) {
            return List.of();
        }
        var regular = settings.kinds().stream()
                .filter(kind -> !SUBSTITUTES.contains(kind))
                .toList();
        var kinds = FaultChoices.subset(regular.isEmpty() ? settings.kinds() : regular, random);
        var substitution = random.fork("substitutes");
        var substitutes = settings.kinds().stream()
                .filter(kind -> SUBSTITUTES.contains(kind) && !regular.isEmpty() && substitution.nextBoolean())
                .toList();
        var span = settings.span();
        double gap = settings.pace()
                .map(pace -> (double) pace.every().toMillis())
                .orElseGet(() -> (double) span.toMillis() / (1 + random.nextInt(MAX_MEAN_FAULTS)));
        var shortest = settings.pace().map(RandomSteps.Pace::shortest).orElse(SHORTEST);
        var longest = settings.pace()
                .map(RandomSteps.Pace::longest)
                .orElseGet(() -> FaultChoices.duration(SHORTEST, span, random));
        var steps = new ArrayList<Step>();
        for (var at = nextStart(settings.from(), gap);
                settings.until().minus(at).compareTo(SHORTEST) > 0;
                at = nextStart(at, gap)) {
            var during =
                    random.withProbability(DURING_OPERATIONS) ? duringOperation(settings) : Optional.<During>empty();
            var begin = during.map(During::moment).orElse(at);
            var left = settings.until().minus(begin);
            var max = longest.compareTo(left) < 0 ? longest : left;
            var duration = FaultChoices.duration(shortest.compareTo(max) < 0 ? shortest : max, max, random);
            Function<Randomness, FaultDraw> faultDraw = source -> new FaultDraw(
                    scenario,
                    begin,
                    duration,
                    left,
                    during.map(During::node).filter(any -> source.withProbability(0.5)),
                    source);
            var fault = Faults.generate(random.pick(kinds), faultDraw.apply(random));
            int choice = substitution.nextInt(substitutes.size() + kinds.size());
            if (choice < substitutes.size()) {
                fault = Faults.generate(substitutes.get(choice), faultDraw.apply(substitution));
            }
            fault.ifPresent(action -> steps.add(new Step(new Step.At(begin), action)));
        }
        if (settings.pace().isEmpty()) {
            steps.addAll(lasting(settings));
            steps.addAll(slowClasses(settings));
            steps.addAll(atRandomProbes(settings));
            steps.addAll(onHandoffs(settings));
        }
        return steps;
    }

    /** Picks the start of the next fault. The gaps are exponentially distributed. */
    private Duration nextStart(Duration previous, double meanGapMillis) {
        return previous.plusMillis((long) (meanGapMillis * random.nextExponential()));
    }

    /** Generates the faults that last for a large part of the run, and leave most requests unaffected. */
    private List<Step> lasting(RandomSteps settings) {
        var steps = new ArrayList<Step>();
        var third = settings.span().dividedBy(3);
        for (var verbs : PROTOCOLS) {
            if (third.compareTo(SHORTEST) > 0 && random.nextBoolean()) {
                var at = RandomChoices.between(settings.from(), settings.from().plus(third), random);
                var duration = RandomChoices.between(third.dividedBy(3), third.multipliedBy(2), random);
                Faults.generateLasting(
                                verbs,
                                settings.kinds(),
                                new FaultDraw(scenario, at, duration, duration, Optional.empty(), random))
                        .ifPresent(fault -> steps.add(new Step(new Step.At(at), fault)));
            }
        }
        var linkRandom = random.fork("link");
        if (settings.kinds().contains("partition")
                && third.compareTo(SHORTEST) > 0
                && linkRandom.withProbability(BROKEN_LINK)) {
            var at = RandomChoices.between(settings.from(), settings.from().plus(third), linkRandom);
            steps.add(new Step(
                    new Step.At(at),
                    Faults.generateBrokenLink(
                            new FaultDraw(scenario, at, third, third, Optional.empty(), linkRandom))));
        }
        // A replica with a full disk serves reads, and rejects writes and read repairs.
        if (settings.kinds().contains("disk-full")
                && third.compareTo(SHORTEST) > 0
                && random.withProbability(FULL_DISK)) {
            var at = RandomChoices.between(settings.from(), settings.from().plus(third), random);
            Faults.generate("disk-full", new FaultDraw(scenario, at, third, third, Optional.empty(), random))
                    .ifPresent(fault -> steps.add(new Step(new Step.At(at), fault)));
        }
        return steps;
    }

    /** Generates faults that give a leaving node hints, and keep it from transferring them. */
    private List<Step> onHandoffs(RandomSteps settings) {
        boolean hasDecommission = OperatorAction.kindsOf(scenario.timeline()).contains(OperationKind.DECOMMISSION);
        if (!hasDecommission || !random.nextBoolean()) {
            return List.of();
        }
        var losses = settings.kinds().stream().filter("message-loss"::equals).toList();
        var whole =
                new FaultDraw(scenario, settings.from(), settings.span(), settings.span(), Optional.empty(), random);
        return Stream.of(Verb.MUTATION, Verb.HINT)
                .flatMap(verb -> Faults.generateLasting(List.of(verb), losses, whole).stream())
                .map(fault -> new Step(new Step.At(settings.from()), fault))
                .toList();
    }

    /** Generates delays of some types of message, for the whole period. */
    private List<Step> slowClasses(RandomSteps settings) {
        var steps = new ArrayList<Step>();
        var delays = settings.kinds().stream().filter("message-delay"::equals).toList();
        var whole =
                new FaultDraw(scenario, settings.from(), settings.span(), settings.span(), Optional.empty(), random);
        for (var verbs : SLOW_CLASSES) {
            if (random.nextBoolean()) {
                Faults.generateLasting(verbs, delays, whole)
                        .ifPresent(fault -> steps.add(new Step(new Step.At(settings.from()), fault)));
            }
        }
        return steps;
    }

    /** Generates faults that wait for probes. Many of them never start. */
    private List<Step> atRandomProbes(RandomSteps settings) {
        var steps = new ArrayList<Step>();
        for (int left = random.nextInt(MAX_PROBES); left > 0; left--) {
            var probe = random.pick(random.withProbability(AT_WINDOWS) ? WINDOWS : List.of(Probe.values()));
            var earliest = RandomChoices.between(
                    settings.from(), settings.from().plus(settings.until()).dividedBy(2), random);
            atProbe(settings, probe, random.pick(scenario.nodes()), earliest).ifPresent(steps::add);
        }
        for (var step : scenario.timeline()) {
            if (step.action() instanceof OperatorAction operation && random.nextBoolean()) {
                var node = random.withProbability(AT_OPERATED_NODE) ? operation.node() : random.pick(scenario.nodes());
                atProbe(
                                settings,
                                random.pick(windowsOf(operation)),
                                node,
                                step.start().earliest())
                        .ifPresent(steps::add);
            }
        }
        return steps;
    }

    private static List<Probe> windowsOf(OperatorAction operation) {
        return switch (operation.kind()) {
            case FLUSH, RESTART -> List.of(Probe.MEMTABLE_SWITCHED, Probe.MEMTABLE_FLUSHED);
            case CLEANUP -> List.of(Probe.CLEANUP_STARTED);
            case REPAIR -> List.of(Probe.REPAIR_MISMATCH, Probe.FILE_RECEIVED);
            case REBUILD -> List.of(Probe.FILE_RECEIVED, Probe.FILES_ADDED);
            default ->
                List.of(
                        Probe.DISCARD_STARTED,
                        Probe.CHANGE_RECORDED,
                        Probe.FILE_RECEIVED,
                        Probe.FILES_ADDED,
                        Probe.CHANGE_STREAMED,
                        Probe.READS_SWITCHED);
        };
    }

    /** Generates a fault that starts when the node first reaches the probe from the given time on, and ends in time. */
    private Optional<Step> atProbe(RandomSteps settings, Probe probe, NodeId node, Duration earliest) {
        var abrupt = ABRUPT.stream().filter(settings.kinds()::contains).toList();
        var kind = random.pick(!abrupt.isEmpty() && random.withProbability(ABRUPT_SHARE) ? abrupt : settings.kinds());
        return duration(settings, earliest).flatMap(duration -> {
            var trigger = new Reaches(
                    node.value(),
                    List.of(node),
                    probe,
                    earliest,
                    Optional.of(settings.until().minus(duration)));
            return Faults.generate(
                            kind, new FaultDraw(scenario, earliest, duration, duration, Optional.of(node), random))
                    .map(fault -> new Step(new Step.When(trigger), fault));
        });
    }

    /** Picks a duration of at most half the time that is left. Returns empty if no fault may start at the given time. */
    private Optional<Duration> duration(RandomSteps settings, Duration start) {
        var longest = settings.until().minus(start).dividedBy(2);
        return start.compareTo(settings.from()) < 0 || longest.compareTo(SHORTEST) < 0
                ? Optional.empty()
                : Optional.of(FaultChoices.duration(SHORTEST, longest, random));
    }

    /** Picks a time at which an operation is likely to be streaming, or its node to be in one of its states. */
    private Optional<During> duringOperation(RandomSteps settings) {
        var begins = scenario.timeline().stream()
                .filter(step -> step.action() instanceof OperatorAction && step.start() instanceof Step.At)
                .toList();
        if (begins.isEmpty()) {
            return Optional.empty();
        }
        var operation = random.pick(begins);
        var begin = ((Step.At) operation.start()).time();
        var settleWait = scenario.model().tuning().operations().gossipSettleWait();
        var window = scenario.model().tuning().operations().topologyProtocol() == TopologyProtocol.LOG
                ? settings.span().dividedBy(WINDOWS_PER_SPAN)
                : scenario.model().ringDelay().multipliedBy(DELAYS).plus(settleWait.multipliedBy(DELAYS));
        var moment = RandomChoices.between(begin, begin.plus(window), random);
        return NodeStage.pick(List.of(operation), scenario.model().tuning().operations(), random)
                .filter(any -> random.nextBoolean())
                .map(visit -> new During(visit.at(), visit.node()))
                .or(() -> Optional.of(new During(moment, ((OperatorAction) operation.action()).node())))
                .filter(during -> during.moment().compareTo(settings.from()) >= 0)
                .filter(during -> settings.until().minus(during.moment()).compareTo(SHORTEST) > 0);
    }
}
