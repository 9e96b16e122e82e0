package io.ringsim.scenario.generate;

import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.scenario.fault.Start;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Generates the random operations of a run. All of them can succeed in some order, and a rejected or failed operation
 * is retried. At most one node loses its data, because the data need not survive a greater loss without a repair.
 */
public final class OperationGenerator {
    /** The operations that can be generated. */
    public static final List<String> KINDS =
            List.of("bootstrap", "decommission", "replace", "remove", "repair", "cleanup");

    /** The operations that do not change the topology. */
    private static final List<String> MAINTENANCE = List.of("repair", "cleanup");

    private static final int MAX_TOPOLOGY_CHANGES = 3;
    private static final Duration RETRY = Duration.ofSeconds(20);
    /** The longest time between a node's crash and its removal or replacement. */
    private static final Duration DEAD_MAX = Duration.ofSeconds(40);

    /** The time that seeds which start together need to found their ring. */
    private static final Duration FOUNDING = Duration.ofSeconds(15);

    private final Scenario scenario;
    private final Randomness random;
    /** The members after all operations generated so far have completed. The first node of a host stands for all. */
    private final List<RingSpec.Node> members;

    /** The hosts of {@code hosts:} that have not joined. */
    private final Deque<RingSpec.Node> spareHosts;

    private final List<Step> steps = new ArrayList<>();
    private final List<ReplicationStrategy> replications;
    private int nodeCount;
    private boolean hasLostData;

    OperationGenerator(Scenario scenario, Randomness random) {
        this.scenario = scenario;
        this.random = random;
        var ring = scenario.ring();
        this.members = new ArrayList<>(
                ring.members().stream().filter(this::isFirstOfProcess).toList());
        this.spareHosts = new ArrayDeque<>(ring.nodes().stream()
                .skip(ring.members().size())
                .filter(this::isFirstOfProcess)
                .toList());
        this.nodeCount = scenario.nodes().size();
        this.replications = scenario.keyspaces().stream()
                .map(keyspace -> ReplicationStrategy.of(
                        keyspace.replication().className(),
                        keyspace.replication().options()))
                .toList();
    }

    /** Generates the operation steps. */
    List<Step> generate(RandomSteps settings) {
        var listed = settings.kinds().stream().filter(KINDS::contains).toList();
        var kinds = listed.isEmpty() ? listed : FaultChoices.subset(listed, random);
        var changes = kinds.stream().filter(kind -> !MAINTENANCE.contains(kind)).toList();
        var times = new ArrayList<Duration>();
        for (int i = 0; i <= random.nextInt(MAX_TOPOLOGY_CHANGES) && !changes.isEmpty(); i++) {
            times.add(RandomChoices.between(settings.from(), settings.until(), random));
        }
        times.stream().sorted().forEach(at -> generate(random.pick(changes), at));
        kinds.stream().filter(MAINTENANCE::contains).forEach(kind -> addMaintenance(kind, settings));
        return steps;
    }

    /** Schedules a repair or cleanup on a random subset of the nodes that are members throughout the run. */
    private void addMaintenance(String kind, RandomSteps settings) {
        for (var node : scenario.ring().members()) {
            if (members.contains(node) && random.withProbability(0.5)) {
                add(
                        RandomChoices.between(settings.from(), settings.until(), random),
                        node,
                        id -> new OperatorAction.Requested(
                                kind.equals("repair") ? new Repair(id, RepairOptions.ALL) : new Cleanup(id)));
            }
        }
    }

    private void generate(String kind, Duration at) {
        switch (kind) {
            case "bootstrap" -> bootstrap(at);
            case "decommission" ->
                pick(true).ifPresent(node -> {
                    members.remove(node);
                    add(at, node, id -> new OperatorAction.Requested(new Decommission(id, false)));
                });
            case "replace" ->
                crashThen(
                        at,
                        false,
                        (dead, id) -> new OperatorAction.Replace(
                                id, scenario.ring().hosts().isPresent() ? id : dead.node(), dead.location()));
            case "remove" -> crashThen(at, true, (dead, id) -> new OperatorAction.Requested(new RemoveNode(id)));
            default -> throw new IllegalArgumentException("unsupported random operation: " + kind);
        }
    }

    private void bootstrap(Duration at) {
        var joining =
                scenario.ring().hosts().isPresent() ? Optional.ofNullable(spareHosts.poll()) : Optional.of(newNode());
        joining.ifPresent(node -> {
            members.add(node);
            add(at, node, id -> new OperatorAction.Bootstrap(id, node.location(), node.numTokens(), List.of(), true));
        });
    }

    private RingSpec.Node newNode() {
        var datacenter = random.pick(scenario.ring().datacenters());
        var id = newName();
        return new RingSpec.Node(
                id,
                new Location(datacenter.name(), random.pick(datacenter.racks())),
                datacenter.numTokens(),
                List.of());
    }

    private boolean isFirstOfProcess(RingSpec.Node node) {
        return scenario.ring().sharingProcess(node.node()).get(0).equals(node.node());
    }

    /**
     * Crashes a member permanently, and schedules its removal or replacement. Does nothing if a member has already lost
     * its data.
     */
    private void crashThen(Duration at, boolean leaves, BiFunction<RingSpec.Node, NodeId, OperatorAction> operation) {
        var candidate = hasLostData || mayBeFounding(at) ? Optional.<RingSpec.Node>empty() : pick(leaves);
        candidate.filter(node -> scenario.ring().members().contains(node)).ifPresent(dead -> {
            hasLostData = true;
            members.remove(dead);
            steps.add(new Step(
                    new Step.At(at), new Crash(scenario.ring().sharingProcess(dead.node()), Optional.empty())));
            var id = leaves || scenario.ring().hosts().isPresent() || random.withProbability(0.5)
                    ? dead.node()
                    : newName();
            var subject = new RingSpec.Node(id, dead.location(), dead.numTokens(), dead.tokens());
            if (!leaves) {
                members.add(subject);
            }
            add(RandomChoices.between(at, at.plus(DEAD_MAX), random), subject, each -> operation.apply(dead, each));
        });
    }

    /** A ring is never founded if a seed dies first. Faults can delay seeds that start one by one for any time. */
    private boolean mayBeFounding(Duration at) {
        return scenario.ring().hosts().isPresent()
                && (at.compareTo(FOUNDING) < 0
                        || scenario.timeline().stream()
                                .anyMatch(step -> step.action() instanceof Start
                                        && !step.start().equals(new Step.At(Duration.ZERO))));
    }

    /** Adds an operation for each node in the process of the given one. */
    private void add(Duration at, RingSpec.Node first, Function<NodeId, OperatorAction> operation) {
        scenario.ring()
                .sharingProcess(first.node())
                .forEach(node -> steps.add(new Step(new Step.At(at), operation.apply(node), Optional.of(RETRY))));
    }

    private NodeId newName() {
        var name = new NodeId("n" + ++nodeCount);
        return scenario.nodes().contains(name) ? newName() : name;
    }

    /** Picks a random member. If the member is to leave, enough nodes must remain for the replication factor. */
    private Optional<RingSpec.Node> pick(boolean leaves) {
        var candidates =
                members.stream().filter(node -> !leaves || isSpare(node)).toList();
        return candidates.isEmpty() ? Optional.empty() : Optional.of(random.pick(candidates));
    }

    private boolean isSpare(RingSpec.Node node) {
        var datacenter = node.location().datacenter();
        long near = members.stream()
                .filter(other -> other.location().datacenter().equals(datacenter))
                .count();
        var rules = scenario.profile().operations().rules();
        boolean keepsSystemReplicas = !rules.checksReplicationFactor()
                || rules.systemKeyspaces().stream()
                        .allMatch(
                                system -> members.size() > system.replication().replicationFactor());
        return keepsSystemReplicas
                && replications.stream().allMatch(replication -> near > replication.replicationFactor(datacenter));
    }
}
