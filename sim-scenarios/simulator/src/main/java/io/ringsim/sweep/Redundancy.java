package io.ringsim.sweep;

import io.ringsim.operation.Alter;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.generate.ScenarioRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The shortages of a scenario: the amounts by which it exceeds what its replication is designed to survive. Fewer
 * nodes, other tokens or a missing bootstrap can leave a keyspace with too few replicas, or make several replicas of
 * one range crash. A smaller scenario with a greater shortage could fail without any bug.
 */
final class Redundancy {
    /** The greatest size that each shortage reaches during the timeline, keyed by its description. */
    private final SortedMap<String, Integer> shortages = new TreeMap<>();

    private final Scenario scenario;
    private final List<Keyspace> keyspaces;

    /** The nodes that are replaced or removed, or that crash without a restart. */
    private final Set<NodeId> lostNodes = new TreeSet<>();

    /** The lost nodes, and the nodes that crash and restart. */
    private final Set<NodeId> crashedNodes = new TreeSet<>();

    /** Follows the ring through the topology changes of the timeline, with the tokens of the scenario's seed. */
    Redundancy(Scenario scenario) {
        this.scenario = scenario;
        var initialRing = ScenarioRing.of(scenario, scenario.seed());
        this.keyspaces = initialRing.design().keyspaces();
        for (var step : scenario.timeline()) {
            Recoveries.deadMemberOf(step).ifPresent(lostNodes::add);
            if (step.action() instanceof Fault fault) {
                crashedNodes.addAll(fault.crashedNodes());
                lostNodes.addAll(fault.restartAfter().isEmpty() ? fault.crashedNodes() : List.of());
            }
        }
        crashedNodes.addAll(lostNodes);

        var ring = initialRing.design().ring();
        recordShortages(ring);
        for (var step : sortedByTime(scenario.timeline())) {
            var next = ringAfter(step, ring, initialRing);
            if (!next.equals(ring)) {
                ring = next;
                recordShortages(ring);
            }
        }
    }

    /** Returns the description of a shortage that is greater than in the other scenario. */
    Optional<String> findShortageWorseThan(Redundancy other) {
        return shortages.entrySet().stream()
                .filter(shortage -> shortage.getValue() > other.shortages.getOrDefault(shortage.getKey(), 0))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Sorts the steps by time. A step with a condition follows the step that precedes it in the timeline. */
    private static List<Step> sortedByTime(List<Step> timeline) {
        record Timed(Duration at, Step step) {}
        var timed = new ArrayList<Timed>();
        var last = Duration.ZERO;
        for (var step : timeline) {
            last = step.start() instanceof Step.At at ? at.time() : last;
            timed.add(new Timed(last, step));
        }
        return timed.stream()
                .sorted(Comparator.comparing(Timed::at))
                .map(Timed::step)
                .toList();
    }

    /**
     * Returns the ring after a step. A replacement leaves the ring unchanged: the name of the dead node stands for its
     * successor, which has the same ranges.
     */
    private static TokenRing ringAfter(Step step, TokenRing ring, ScenarioRing initialRing) {
        if (step.action() instanceof OperatorAction.Bootstrap joining) {
            var tokens = initialRing.joiners().getOrDefault(joining.node(), List.of());
            boolean isFree = !tokens.isEmpty() && tokens.stream().allMatch(token -> ring.holder(token) == null);
            return isFree ? ring.with(joining.node(), joining.location(), tokens) : ring;
        }
        return step.action() instanceof OperatorAction.Requested requested
                        && requested.request().kind().has(Effect.LEAVES)
                ? ring.without(requested.node())
                : ring;
    }

    private void recordShortages(TokenRing ring) {
        recordShortage("no member remains", ring.size() == 0 ? 1 : 0);
        for (var keyspace : keyspaces) {
            recordNodeShortages(keyspace, ring);
            // A range tolerates the failure of one replica, so only further failures count as a shortage.
            if (crashedNodes.size() > 1) {
                for (var replicas : keyspace.replication().replicas(ring).values()) {
                    recordShortage(
                            "more replicas of a range of " + keyspace.name() + " are lost",
                            countAmong(replicas, lostNodes) - 1);
                    recordShortage(
                            "more replicas of a range of " + keyspace.name() + " crash",
                            countAmong(replicas, crashedNodes) - 1);
                }
            }
        }
    }

    private void recordNodeShortages(Keyspace keyspace, TokenRing ring) {
        String shortage = keyspace.name() + " has fewer nodes than replicas";
        var replication = keyspace.replication();
        int alteredReplicas = alteredFactor(keyspace);
        recordShortage(
                shortage,
                Math.max(alteredReplicas, replication.replicationFactor(ring))
                        - ring.nodes().size());
        for (var datacenter : scenario.ring().datacenters()) {
            if (replication.options().containsKey(datacenter.name())) {
                long nodeCount = ring.nodes().stream()
                        .map(ring::location)
                        .map(Location::datacenter)
                        .filter(datacenter.name()::equals)
                        .count();
                recordShortage(
                        shortage + " in " + datacenter.name(),
                        Math.max(alteredReplicas, replication.replicationFactor(datacenter.name())) - (int) nodeCount);
            }
        }
    }

    /** Returns the highest replication factor that a step sets for the keyspace, or 0. */
    private int alteredFactor(Keyspace keyspace) {
        int highest = 0;
        for (var step : scenario.timeline()) {
            if (step.action() instanceof OperatorAction.Requested requested
                    && requested.request() instanceof Alter alter
                    && alter.keyspace().orElse(keyspace.name()).equals(keyspace.name())) {
                highest = Math.max(highest, alter.replicas());
            }
        }
        return highest;
    }

    private static int countAmong(List<NodeId> replicas, Set<NodeId> nodes) {
        return (int) replicas.stream().filter(nodes::contains).count();
    }

    private void recordShortage(String shortage, int size) {
        shortages.merge(shortage, Math.max(0, size), Math::max);
    }
}
