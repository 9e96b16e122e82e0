package io.ringsim.ring;

import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * The token allocator that Cassandra uses by default since 4.0. It chooses the same tokens as Cassandra's
 * {@code TokenAllocation#allocate}: they depend only on the ring, except that the first token of a datacenter is random.
 * Ranges of an order-preserving partitioner have no size, so all of its tokens are random. Immutable and thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class CassandraTokenAllocator implements TokenAllocator {
    /** The value of {@code allocate_tokens_for_local_replication_factor} in the cassandra.yaml that Cassandra ships. */
    public static final int DEFAULT_REPLICATION_FACTOR = 3;

    /** Returns the number of replicas in a datacenter. */
    private final Function<String, Integer> replicationFactorOf;

    /** Whether all nodes of the ring share data, as with {@link SimpleStrategy}. */
    private final boolean ignoresLocations;

    /** Whether to fall back to a simpler method where Cassandra fails; see {@link #lenient}. */
    private final boolean isLenient;

    /** A ring or keyspace for which Cassandra's allocator fails, so that the new node does not start. */
    public static final class Rejected extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private Rejected(String reason) {
            super(reason);
        }
    }

    private CassandraTokenAllocator(
            Function<String, Integer> replicationFactorOf, boolean ignoresLocations, boolean isLenient) {
        this.replicationFactorOf = replicationFactorOf;
        this.ignoresLocations = ignoresLocations;
        this.isLenient = isLenient;
    }

    /**
     * {@return the allocator of {@code allocate_tokens_for_local_replication_factor}}
     *
     * @param replicas the number of replicas in the new node's datacenter
     * @throws IllegalArgumentException if the number is less than 1
     */
    public static CassandraTokenAllocator forLocalReplicationFactor(int replicas) {
        if (replicas < 1) {
            throw new IllegalArgumentException("the replication factor must be at least 1, but is " + replicas);
        }
        return new CassandraTokenAllocator(
                datacenter -> replicas, /* ignoresLocations= */ false, /* isLenient= */ false);
    }

    /**
     * {@return the allocator of {@code allocate_tokens_for_keyspace}}
     *
     * @throws Rejected unless the strategy is SimpleStrategy or NetworkTopologyStrategy
     */
    public static CassandraTokenAllocator forKeyspace(ReplicationStrategy replication) {
        if (!(replication instanceof SimpleStrategy || replication instanceof NetworkTopologyStrategy)) {
            throw new Rejected("Token allocation does not support replication strategy " + replication.name());
        }
        return new CassandraTokenAllocator(
                replication::replicationFactor, replication instanceof SimpleStrategy, /* isLenient= */ false);
    }

    /**
     * {@return the allocator of {@code allocate_tokens_for_keyspace}}
     *
     * @throws Rejected if the keyspace does not exist, or its strategy is not supported
     */
    public static CassandraTokenAllocator forKeyspace(String name, List<Keyspace> keyspaces) {
        return forKeyspace(keyspaces.stream()
                .filter(keyspace -> keyspace.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Rejected("Problem opening token allocation keyspace " + name))
                .replication());
    }

    /**
     * {@return a copy that never throws {@link Rejected}} With too few racks, the copy balances the nodes as if the
     * datacenter had one rack.
     */
    public CassandraTokenAllocator lenient() {
        return new CassandraTokenAllocator(replicationFactorOf, ignoresLocations, /* isLenient= */ true);
    }

    @Override
    public String name() {
        return "cassandra";
    }

    @Override
    public List<Token> allocate(NewNode node) {
        return allocate(new GrowingRing(node.ring()), node.location(), node.numTokens(), node.random(), node::isTaken);
    }

    /**
     * {@return an immutable list of tokens for a new node, ascending}
     *
     * @param ring the ring without the new node; may be empty
     * @param count the number of tokens; at least 1
     * @param random the source of the first token of a datacenter
     * @throws Rejected if Cassandra would not start the node, usually because there are fewer racks than replicas
     */
    public List<Token> allocate(TokenRing ring, Location location, int count, RandomGenerator random) {
        return allocate(new GrowingRing(ring), location, count, random, token -> ring.holder(token) != null);
    }

    /**
     * {@return the tokens for the next node of a growing ring} The caller then adds the node to the ring.
     *
     * @param isTaken true for the tokens of the ring, and for reserved ones
     */
    public List<Token> allocate(
            GrowingRing ring, Location location, int count, RandomGenerator random, Predicate<Token> isTaken) {
        if (count < 1) {
            throw new IllegalArgumentException("num_tokens must be at least 1, but is " + count);
        }
        var tokens = new TreeSet<Token>();
        Predicate<Token> isFree = token -> !token.isMinimum() && !tokens.contains(token) && !isTaken.test(token);
        if (ring.partitioner().preservesOrder()) {
            while (tokens.size() < count) {
                var token = ring.partitioner().randomToken(random);
                if (isFree.test(token)) {
                    tokens.add(token);
                }
            }
            return List.copyOf(tokens);
        }
        for (var ideal : chooseIdealTokens(selectScope(ring, location), count, random)) {
            var token = ideal;
            // A token that is taken moves to the next free one, as in Cassandra's
            // TokenAllocation.StrategyAdapter#adjustForCrossDatacenterClashes.
            while (!isFree.test(token)) {
                token = TokenArithmetic.next(token);
            }
            tokens.add(token);
        }
        return List.copyOf(tokens);
    }

    /**
     * Selects the nodes that share data with the new node, as {@code TokenAllocation#createStrategy} does. With as many
     * racks as replicas, each rack holds exactly one replica, so the node's rack is balanced on its own.
     */
    private AllocationRing selectScope(GrowingRing ring, Location location) {
        int replicas = Math.max(1, replicationFactorOf.apply(location.datacenter()));
        if (ignoresLocations) {
            return ring.select(GrowingRing.Scope.RING, location, replicas);
        }
        var racks = ring.racksIn(location.datacenter());
        boolean joinsOneOfSeveralRacks = racks.size() > 1 && racks.contains(location);
        if (replicas > 1 && joinsOneOfSeveralRacks) {
            if (racks.size() == replicas) {
                return ring.select(GrowingRing.Scope.RACK, location, /* replicas= */ 1);
            } else if (racks.size() > replicas) {
                return ring.select(GrowingRing.Scope.DATACENTER_BY_RACK, location, replicas);
            } else if (!isLenient) {
                throw new Rejected("Token allocation failed: the number of racks " + racks.size() + " in datacenter "
                        + location.datacenter() + " is lower than its replication factor " + replicas + ".");
            }
        }
        return ring.select(GrowingRing.Scope.DATACENTER, location, replicas);
    }

    /**
     * Returns the tokens that balance the selected nodes best. They may collide with tokens outside the selection. A
     * ring with too few nodes or tokens to balance has its largest ranges split instead.
     */
    private List<Token> chooseIdealTokens(AllocationRing ring, int count, RandomGenerator random) {
        if (ring.nodes().size() < ring.replicas() || ring.vnodes().size() < count) {
            return RangeSplits.ofLargestRanges(ring, count, random);
        } else if (ring.replicas() > 1) {
            return new ReplicaBalancer(ring, count).allocate();
        }
        var tokens = RangeSplits.ofLargestNodes(ring, count);
        if (tokens.size() == count) {
            return tokens;
        } else if (isLenient) {
            return RangeSplits.ofLargestRanges(ring, count, random);
        }
        // Cassandra has no message here: NoReplicationTokenAllocator#addUnit throws NoSuchElementException.
        throw new Rejected("Token allocation failed: the nodes that own the most have too few ranges to split for "
                + count + " tokens.");
    }
}
