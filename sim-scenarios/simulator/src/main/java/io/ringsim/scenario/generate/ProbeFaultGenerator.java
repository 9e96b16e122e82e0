package io.ringsim.scenario.generate;

import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.RandomSteps.Pace;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.condition.Reaches;
import io.ringsim.scenario.fault.FaultDraw;
import io.ringsim.scenario.fault.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Generates faults that start when a node reaches a {@link Probe}. Many never start, because the node does not reach it. */
final class ProbeFaultGenerator {
    private static final int MAX_PROBES = 10;
    private static final double CRITICAL_PROBE_PROBABILITY = 0.75;
    private static final double OPERATED_NODE_PROBABILITY = 0.7;
    private static final double ABRUPT_KIND_PROBABILITY = 0.75;

    /** The probes that mark the brief states in which a fault does the most harm. They need no operation. */
    private static final List<Probe> CRITICAL_PROBES = List.of(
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

    /** The kinds that interrupt a node at once. A crash is listed twice to double its weight. */
    private static final List<String> ABRUPT_KINDS = List.of("crash", "crash", "reset", "partition");

    private final Scenario scenario;
    private final RandomSteps settings;
    private final Randomness random;

    ProbeFaultGenerator(Scenario scenario, RandomSteps settings, Randomness random) {
        this.scenario = scenario;
        this.settings = settings;
        this.random = random;
    }

    /** Generates faults at random probes, and at the probes of about half of the timeline's operations. */
    List<Step> generate() {
        var steps = new ArrayList<Step>();
        var midpoint = settings.from().plus(settings.until()).dividedBy(2);
        for (int remaining = random.nextInt(MAX_PROBES); remaining > 0; remaining--) {
            var probe = random.pick(
                    random.withProbability(CRITICAL_PROBE_PROBABILITY) ? CRITICAL_PROBES : List.of(Probe.values()));
            var earliest = RandomChoices.pickTime(settings.from(), midpoint, random);
            generateFaultAt(probe, random.pick(scenario.nodes()), earliest).ifPresent(steps::add);
        }

        for (var step : scenario.timeline()) {
            if (step.action() instanceof OperatorAction operation && random.nextBoolean()) {
                var node = random.withProbability(OPERATED_NODE_PROBABILITY)
                        ? operation.node()
                        : random.pick(scenario.nodes());
                var probe = random.pick(probesOf(operation));
                generateFaultAt(probe, node, step.start().earliest()).ifPresent(steps::add);
            }
        }
        return steps;
    }

    private static List<Probe> probesOf(OperatorAction operation) {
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

    /**
     * Generates a fault that starts when the node first reaches the probe from the given time on. The fault lasts for at
     * most half of the rest of the period. Returns empty if the time is before the period, or too close to its end.
     */
    private Optional<Step> generateFaultAt(Probe probe, NodeId node, Duration earliest) {
        var kind = pickKind();
        var maxDuration = settings.until().minus(earliest).dividedBy(2);
        if (earliest.compareTo(settings.from()) < 0 || maxDuration.compareTo(Pace.MIN_DURATION) < 0) {
            return Optional.empty();
        }

        var duration = FaultChoices.duration(Pace.MIN_DURATION, maxDuration, random);
        var deadline = settings.until().minus(duration);
        var trigger = new Reaches(node.value(), List.of(node), probe, earliest, Optional.of(deadline));
        var draw = new FaultDraw(scenario, earliest, duration, duration, Optional.of(node), random);
        return Faults.generate(kind, draw).map(fault -> new Step(new Step.When(trigger), fault));
    }

    private String pickKind() {
        var abruptKinds =
                ABRUPT_KINDS.stream().filter(settings.kinds()::contains).toList();
        boolean isAbrupt = !abruptKinds.isEmpty() && random.withProbability(ABRUPT_KIND_PROBABILITY);
        return random.pick(isAbrupt ? abruptKinds : settings.kinds());
    }
}
