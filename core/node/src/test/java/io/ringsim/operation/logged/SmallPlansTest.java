package io.ringsim.operation.logged;

import static io.ringsim.operation.logged.PlanOracle.SPACING;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.metadata.RingTopology;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Move;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.logged.PlanOracle.Copy;
import io.ringsim.operation.logged.PlanOracle.Member;
import io.ringsim.operation.logged.PlanOracle.Placement;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.ReplicaHandover;
import io.ringsim.runtime.TestTier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks every small plan against the {@link PlanOracle}: each order of the nodes of one or two datacenters, each
 * replication, each set of nodes that are down, and each operation that streams. The nightly tier has up to six nodes, and
 * the factors 0 to 5.
 */
class SmallPlansTest {
    private static final int NODES_MAX = TestTier.choose(3, 6);
    private static final List<Integer> FACTORS = TestTier.choose(List.of(0, 3), List.of(0, 1, 2, 3, 4, 5));
    private static final OperationSettings SETTINGS = OperationSettings.defaults();

    /** The number of the node that joins or replaces. */
    private static final int NEW = 6;

    private static final List<NodeId> NAMES =
            IntStream.rangeClosed(0, NEW).mapToObj(id -> new NodeId("n" + id)).toList();

    /** The first example of each kind of violation. */
    private final SortedMap<String, String> violations = new TreeMap<>();

    private long planCount;

    @Test
    void aBootstrapKeepsTheShareOfEveryWrite() {
        checkEachRing(NODES_MAX, (before, ring) -> {
            for (long token : freeTokens(before)) {
                for (int datacenter = 0; datacenter < 2; datacenter++) {
                    var request = new Bootstrap(NAMES.get(NEW), location(datacenter), List.of(token(token)));
                    var after = with(before, new Member(NEW, datacenter, token));
                    boolean hasNoSource = before.replicas(0) == 0 && after.replicas(token) != 0;
                    check(request, ring, before, after, /* mayBeInvalid= */ hasNoSource);
                }
            }
        });
    }

    @Test
    void aDecommissionKeepsTheShareOfEveryWrite() {
        checkEachRing(NODES_MAX, (before, ring) -> {
            for (var member : before.members()) {
                var request = new Decommission(NAMES.get(member.id()), /* force= */ true);
                check(request, ring, before, without(before, member), /* mayBeInvalid= */ ring.size() == 1);
            }
        });
    }

    @Test
    void aMoveKeepsTheShareOfEveryWrite() {
        checkEachRing(NODES_MAX, (before, ring) -> {
            for (var member : before.members()) {
                for (long token : freeTokens(before)) {
                    var after = with(without(before, member), new Member(member.id(), member.datacenter(), token));
                    check(new Move(NAMES.get(member.id()), token(token)), ring, before, after, false);
                }
            }
        });
    }

    @Test
    void aRemovalKeepsTheShareOfEveryWrite() {
        checkEachRing(NODES_MAX, (before, ring) -> {
            for (var dead : before.members()) {
                var request = new RemoveNode(NAMES.get(dead.id()));
                for (var variant : List.of(request, request.withForce())) {
                    check(variant, ring, before, without(before, dead), /* mayBeInvalid= */ ring.size() == 1);
                }
            }
        });
    }

    @Test
    void aReplacementKeepsTheShareOfEveryWrite() {
        checkEachRing(NODES_MAX, (before, ring) -> {
            for (var dead : before.members()) {
                for (int datacenter = 0; datacenter < 2; datacenter++) {
                    var after = with(without(before, dead), new Member(NEW, datacenter, dead.token()));
                    boolean isElsewhere = datacenter != dead.datacenter();
                    for (int name : List.of(NEW, dead.id())) {
                        var request = new Replace(NAMES.get(name), NAMES.get(dead.id()), location(datacenter));
                        check(request, ring, before, after, /* mayBeInvalid= */ isElsewhere);
                        check(request.withForce(), ring, before, after, /* mayBeInvalid= */ isElsewhere);
                    }
                }
            }
        });
    }

    @Test
    void aChangeOfReplicationKeepsTheShareOfEveryWrite() {
        // The smallest ring that can drop a datacenter of three has four nodes.
        checkEachRing(Math.max(NODES_MAX, 4), (before, ring) -> {
            for (var factors : replications()) {
                var after = new Placement(before.members(), factors);
                if (after.replicas(0) != 0) {
                    checkAlter(ring, before, after);
                }
            }
        });
    }

    private void checkAlter(TokenRing ring, Placement before, Placement after) {
        int dropped = IntStream.range(0, 2)
                .filter(datacenter -> after.factors().size() > 1 && !after.hasFactorIn(datacenter))
                .map(before::nodesIn)
                .sum();
        for (int down : subsetsOf(nodesOf(before))) {
            var plan = new ReplicaHandover(ring, keyspace(before), strategy(after), node -> (mask(node) & down) == 0)
                    .plan(NAMES.getFirst());
            var oracle = new PlanOracle(before, after, /* dead= */ 0, down, down & dropped, /* isForced= */ false);
            judge(oracle, plan, /* mayWait= */ down != 0, /* incomplete= */ 0, () -> "alter");
        }
    }

    /**
     * Plans the request for each set of nodes that are down. With a dead node, each of them may also be lost.
     *
     * @param mayBeInvalid whether the request may be refused even if all nodes are up
     */
    private void check(Request request, TokenRing ring, Placement before, Placement after, boolean mayBeInvalid) {
        int dead = request.deadNode().map(SmallPlansTest::mask).orElse(0);
        boolean isForced = request instanceof Decommission || (dead != 0 && !request.awaitsReplicas());
        var planner = new ChangePlanner(SETTINGS, request);
        var self = request instanceof RemoveNode ? NAMES.get(NEW) : request.node();
        for (int down : subsetsOf(nodesOf(before) & ~mask(request.node()) & ~dead)) {
            for (int lost : subsetsOf(request.awaitsReplicas() ? down : 0)) {
                var knowledge = knowledge(ring, before, down | dead, lost);
                var alive = knowledge.alive(self);
                MovementPlan plan = planner.awaitedReplicas(knowledge, self)
                        .flatMap(AwaitedReplicas::sources)
                        .map(MovementPlan.class::cast)
                        .orElseGet(() -> planner.plan(knowledge, alive));
                int incomplete = 0;
                if (request instanceof RemoveNode) {
                    incomplete = mask(new AwaitedReplicas(request, knowledge, alive).downReceivers());
                } else if (plan instanceof RangeMovement movement) {
                    plan = asRunBy(self, movement, down);
                }
                var oracle = new PlanOracle(before, after, dead, down | dead, lost | dead, isForced);
                boolean mayWait = mayBeInvalid || (down != lost && (dead == 0 || !isForced));
                judge(oracle, plan, mayWait, incomplete, request::toString);
            }
        }
    }

    /** Returns the plan of a node that streams itself. Its barrier waits for the receivers, and it is an end of each stream. */
    private static MovementPlan asRunBy(NodeId node, RangeMovement movement, int down) {
        assertThat(movement.transfers().stream()
                        .filter(transfer ->
                                !transfer.from().equals(node) && !transfer.to().equals(node))
                        .count())
                .isZero();
        return movement.transfers().stream().anyMatch(transfer -> (mask(transfer.to()) & down) != 0)
                ? new Refusal(Refusal.Kind.NODE_DOWN, "a receiver is down")
                : movement;
    }

    private void judge(
            PlanOracle oracle, MovementPlan plan, boolean mayWait, int incomplete, Supplier<String> request) {
        planCount++;
        if (!(plan instanceof RangeMovement movement)) {
            if (!mayWait) {
                violations.computeIfAbsent("a needless refusal", any -> request.get() + " " + oracle + ": " + plan);
            }
            return;
        }
        for (long key = 0; key < (long) oracle.before().members().size() * SPACING; key += SPACING / 2) {
            var token = token(key);
            var copies = new ArrayList<Copy>();
            for (var transfer : movement.transfers()) {
                if (transfer.range().contains(token)) {
                    // A replacement with the name of the dead node is a new node.
                    int to = mask(transfer.to()) == oracle.dead() ? 1 << NEW : mask(transfer.to());
                    copies.add(new Copy(mask(transfer.from()), to));
                }
            }
            boolean isReported = movement.missing().stream()
                    .anyMatch(data -> data.ranges().stream().anyMatch(range -> range.contains(token)));
            oracle.violation(key, copies, isReported, incomplete)
                    .ifPresent(violation -> violations.computeIfAbsent(
                            violation, any -> "key " + token + " in " + request.get() + " " + oracle + ": " + plan));
        }
    }

    /** Runs the check on each ring with each replication. Bit i of a layout is the datacenter of node i. */
    private void checkEachRing(int nodesMax, BiConsumer<Placement, TokenRing> check) {
        for (int size = 1; size <= nodesMax; size++) {
            for (int layout : distinctLayouts(size)) {
                var members = IntStream.range(0, size)
                        .mapToObj(id -> new Member(id, (layout >> id) & 1, (long) id * SPACING))
                        .toList();
                var ring = TokenRing.empty(Partitioner.MURMUR3);
                for (var member : members) {
                    ring = ring.with(
                            NAMES.get(member.id()), location(member.datacenter()), List.of(token(member.token())));
                }
                for (var factors : replications()) {
                    check.accept(new Placement(members, factors), ring);
                }
            }
        }
        assertThat(violations).as("violations in %d plans", planCount).isEmpty();
        assertThat(planCount).isPositive();
    }

    /** Omits each layout that is another one, rotated or with the datacenters exchanged. */
    private static int[] distinctLayouts(int size) {
        int all = (1 << size) - 1;
        return IntStream.rangeClosed(0, all)
                .filter(layout -> IntStream.range(0, size)
                        .map(shift -> ((layout << shift) | (layout >> (size - shift))) & all)
                        .allMatch(rotated -> layout <= rotated && layout <= (rotated ^ all)))
                .toArray();
    }

    private static List<List<Integer>> replications() {
        var perDatacenter = FACTORS.stream().flatMap(first -> FACTORS.stream().map(second -> List.of(first, second)));
        return Stream.concat(FACTORS.stream().map(List::of), perDatacenter).toList();
    }

    private static int[] subsetsOf(int nodes) {
        return IntStream.rangeClosed(0, nodes)
                .filter(subset -> (subset & ~nodes) == 0)
                .toArray();
    }

    private static long[] freeTokens(Placement placement) {
        return LongStream.range(0, placement.members().size())
                .map(gap -> gap * SPACING + SPACING / 2)
                .toArray();
    }

    private static Placement with(Placement placement, Member member) {
        return new Placement(
                Stream.concat(placement.members().stream(), Stream.of(member)).toList(), placement.factors());
    }

    private static Placement without(Placement placement, Member member) {
        return new Placement(
                placement.members().stream()
                        .filter(other -> !other.equals(member))
                        .toList(),
                placement.factors());
    }

    /** Returns what a node knows if some nodes are down, and the lost ones among them are being removed. */
    private static RingKnowledge knowledge(TokenRing ring, Placement placement, int down, int lost) {
        var removals = namesOf(lost).stream()
                .map(node -> new Endpoint(
                        node,
                        ring.location(node),
                        /* generation= */ 1,
                        /* version= */ 0,
                        Status.REMOVING,
                        ring.tokensOf(node),
                        List.of(),
                        List.of(),
                        List.of(NAMES.get(NEW)),
                        /* schema= */ "",
                        /* load= */ 0))
                .map(state -> new RingTopology.NodePlacement(state, /* incarnation= */ 0, /* isSwitching= */ false))
                .toList();
        var topology = new RingTopology(1, 0, List.of(), removals, List.of(), List.of(), List.of(), List.of());
        return new RingKnowledge(
                RingView.of(ring),
                namesOf(nodesOf(placement) & ~down),
                new TreeMap<>(),
                /* ringDiscovered= */ true,
                List.of(keyspace(placement)),
                new TreeMap<>(),
                Optional.of(topology));
    }

    private static Keyspace keyspace(Placement placement) {
        return new Keyspace("shop", strategy(placement));
    }

    private static ReplicationStrategy strategy(Placement placement) {
        var factors = placement.factors();
        return factors.size() == 1
                ? new SimpleStrategy(factors.getFirst())
                : new NetworkTopologyStrategy(new TreeMap<>(Map.of("dc0", factors.get(0), "dc1", factors.get(1))));
    }

    private static int nodesOf(Placement placement) {
        return (1 << placement.members().size()) - 1;
    }

    private static SortedSet<NodeId> namesOf(int nodes) {
        var names = new TreeSet<>(NAMES);
        names.removeIf(node -> (mask(node) & nodes) == 0);
        return names;
    }

    private static int mask(Collection<NodeId> nodes) {
        return nodes.stream().mapToInt(SmallPlansTest::mask).sum();
    }

    private static int mask(NodeId node) {
        return 1 << (node.value().charAt(1) - '0');
    }

    private static Location location(int datacenter) {
        return new Location("dc" + datacenter, "r1");
    }

    private static Token token(long value) {
        return new Token.LongToken(value);
    }
}
