package io.ringsim.ring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The members of a ring, with their tokens and locations. Immutable and thread-safe.
 *
 * <p>In this class, a <em>position</em> is an offset into the sorted tokens, and an <em>index</em> is an offset into
 * the sorted nodes. Replicas are computed on first use and cached.
 */
public final class TokenRing {
    /** Stands for no node in an array of indices. */
    private static final int NO_INDEX = -1;

    /**
     * A ring member with its location and tokens.
     *
     * @param tokens all tokens of the node
     */
    public record Member(NodeId node, Location location, List<Token> tokens) {
        /** Creates the member with an immutable copy of the list. */
        public Member {
            tokens = List.copyOf(tokens);
        }
    }

    private final Partitioner partitioner;
    private final List<NodeId> nodes;
    private final List<Location> locations;
    private final SortedTokens tokens;

    /** The index of the owner of each position. */
    private final int[] owners;

    // The remaining fields are caches, and are no part of the ring's value.
    private final ConcurrentHashMap<ReplicationStrategy, ReplicasByPosition> replicas = new ConcurrentHashMap<>();
    private volatile @Nullable ReplicasByPosition lastUsedReplicas;
    private final IdentityHashMap<List<NodeId>, List<NodeId>> absentMembersByList = new IdentityHashMap<>(2);
    private volatile int @Nullable [][] positionsByOwner;
    private volatile Map.@Nullable Entry<NodeId, TokenRing> lastRemoval;
    private int hash;

    private TokenRing(
            Partitioner partitioner, List<NodeId> nodes, List<Location> locations, SortedTokens tokens, int[] owners) {
        this.partitioner = partitioner;
        this.nodes = Collections.unmodifiableList(nodes);
        this.locations = Collections.unmodifiableList(locations);
        this.tokens = tokens;
        this.owners = owners;
    }

    /** {@return a ring without nodes} */
    public static TokenRing empty(Partitioner partitioner) {
        return of(partitioner, List.of());
    }

    /**
     * {@return a ring with the given members}
     *
     * @param members the members, in any order
     * @throws IllegalArgumentException if a token is claimed twice or belongs to another partitioner, or if a node
     *     appears twice or has no tokens
     */
    public static TokenRing of(Partitioner partitioner, Collection<Member> members) {
        var sorted = members.stream().sorted(Comparator.comparing(Member::node)).toList();
        var allTokens = new ArrayList<Token>();
        for (int index = 0; index < sorted.size(); index++) {
            var member = sorted.get(index);
            if (index > 0 && sorted.get(index - 1).node().equals(member.node())) {
                throw new IllegalArgumentException(member.node() + " is in the ring twice");
            }
            requireTokens(partitioner, member.node(), member.tokens());
            allTokens.addAll(member.tokens());
        }
        var tokens = SortedTokens.of(partitioner, allTokens);
        return new TokenRing(
                partitioner,
                sorted.stream().map(Member::node).toList(),
                sorted.stream().map(Member::location).toList(),
                tokens,
                findOwners(sorted, tokens));
    }

    /** Returns the index of the member that owns each position, and rejects tokens that are claimed twice. */
    private static int[] findOwners(List<Member> members, SortedTokens tokens) {
        var owners = new int[tokens.size()];
        Arrays.fill(owners, NO_INDEX);
        for (int index = 0; index < members.size(); index++) {
            var member = members.get(index);
            for (var token : member.tokens()) {
                int position = tokens.find(token);
                if (owners[position] != NO_INDEX) {
                    throw claimedTwice(token, members.get(owners[position]).node(), member.node());
                }
                owners[position] = index;
            }
        }
        return owners;
    }

    private static void requireTokens(Partitioner partitioner, NodeId node, Collection<Token> tokens) {
        if (tokens.isEmpty()) {
            throw new IllegalArgumentException(node + " has no tokens");
        }
        for (var token : tokens) {
            if (!partitioner.owns(token)) {
                throw new IllegalArgumentException(
                        "token " + token + " of " + node + " is not a valid token for " + partitioner.name());
            }
        }
    }

    private static IllegalArgumentException claimedTwice(Token token, NodeId first, NodeId second) {
        return new IllegalArgumentException(
                first.equals(second)
                        ? first + " claims token " + token + " twice"
                        : "token " + token + " is claimed by both " + first + " and " + second);
    }

    /**
     * {@return a ring in which a node has exactly the given location and tokens}
     *
     * @param node the node to add or update
     * @throws IllegalArgumentException if there are no tokens, or a token belongs to another node or partitioner
     */
    public TokenRing with(NodeId node, Location location, Collection<Token> ownedTokens) {
        requireTokens(partitioner, node, ownedTokens);
        var added = new TreeSet<>(ownedTokens).toArray(new Token[0]);
        if (isMember(node)) {
            return hasMember(node, location, Arrays.asList(added))
                    ? this
                    : without(node).with(node, location, ownedTokens);
        }

        int index = -indexOf(node) - 1;
        var insertionPoints = new int[added.length];
        for (int i = 0; i < insertionPoints.length; i++) {
            int position = tokens.find(added[i]);
            if (position >= 0) {
                throw claimedTwice(added[i], nodes.get(owners[position]), node);
            }
            insertionPoints[i] = -position - 1;
        }

        var allNodes = new ArrayList<>(nodes);
        allNodes.add(index, node);
        var allLocations = new ArrayList<>(locations);
        allLocations.add(index, location);
        return new TokenRing(
                partitioner,
                allNodes,
                allLocations,
                tokens.insert(added, insertionPoints),
                ownersWith(index, insertionPoints));
    }

    /**
     * Returns the owner of each position after a node has been inserted.
     *
     * @param nodeIndex the index of the new node. The indices of the later nodes increase by one
     * @param insertionPoints for each token of the new node, the current position before which it is inserted;
     *     ascending
     */
    private int[] ownersWith(int nodeIndex, int[] insertionPoints) {
        var merged = new int[owners.length + insertionPoints.length];
        int insertedCount = 0;
        for (int position = 0; position < owners.length; position++) {
            while (insertedCount < insertionPoints.length && insertionPoints[insertedCount] == position) {
                merged[position + insertedCount] = nodeIndex;
                insertedCount++;
            }
            merged[position + insertedCount] = owners[position] >= nodeIndex ? owners[position] + 1 : owners[position];
        }
        Arrays.fill(merged, owners.length + insertedCount, merged.length, nodeIndex);
        return merged;
    }

    /**
     * Returns a ring in which the node has taken the tokens from their owners. An owner left without tokens is removed.
     */
    @API(status = API.Status.INTERNAL)
    public TokenRing withTakeover(NodeId node, Location location, Collection<Token> takenTokens) {
        var ring = this;
        for (var token : takenTokens) {
            var owner = ring.holder(token);
            if (owner != null && !owner.equals(node)) {
                var remaining = new TreeSet<>(ring.tokensOf(owner));
                remaining.removeAll(takenTokens);
                ring = remaining.isEmpty() ? ring.without(owner) : ring.with(owner, ring.location(owner), remaining);
            }
        }
        return ring.with(node, location, takenTokens);
    }

    /**
     * {@return a ring without the given node}
     *
     * @param node the node to remove; ignored if it is not a member
     */
    public TokenRing without(NodeId node) {
        // Every node plans a removal, and the nodes of a simulation share their ring.
        var cached = lastRemoval;
        if (cached == null || !cached.getKey().equals(node)) {
            cached = Map.entry(node, without(List.of(node)));
            lastRemoval = cached;
        }
        return cached.getValue();
    }

    /**
     * {@return a ring without the given nodes}
     *
     * @param leavers the nodes to remove; non-members are ignored
     */
    @API(status = API.Status.INTERNAL)
    public TokenRing without(Collection<NodeId> leavers) {
        if (leavers.stream().noneMatch(this::isMember)) {
            return this;
        }
        // Maps the index of each node to its index in the new ring, or to NO_INDEX if the node leaves.
        var newIndices = new int[nodes.size()];
        for (var leaver : leavers) {
            int index = indexOf(leaver);
            if (index >= 0) {
                newIndices[index] = NO_INDEX;
            }
        }

        var keptNodes = new ArrayList<NodeId>();
        var keptLocations = new ArrayList<Location>();
        for (int index = 0; index < newIndices.length; index++) {
            if (newIndices[index] != NO_INDEX) {
                newIndices[index] = keptNodes.size();
                keptNodes.add(nodes.get(index));
                keptLocations.add(locations.get(index));
            }
        }

        int[] keptPositions = IntStream.range(0, owners.length)
                .filter(position -> newIndices[owners[position]] != NO_INDEX)
                .toArray();
        int[] keptOwners = IntStream.of(keptPositions)
                .map(position -> newIndices[owners[position]])
                .toArray();
        return new TokenRing(partitioner, keptNodes, keptLocations, tokens.select(keptPositions), keptOwners);
    }

    /** {@return the partitioner of the ring} */
    public Partitioner partitioner() {
        return partitioner;
    }

    /** {@return an unmodifiable list of the nodes, sorted by name} */
    public List<NodeId> nodes() {
        return nodes;
    }

    /** {@return a new list of the members with their tokens, sorted by node name} */
    public List<Member> members() {
        var ownedTokens = new ArrayList<List<Token>>();
        nodes.forEach(node -> ownedTokens.add(new ArrayList<>()));
        for (int position = 0; position < owners.length; position++) {
            ownedTokens.get(owners[position]).add(tokens.get(position));
        }
        var members = new ArrayList<Member>();
        for (int index = 0; index < nodes.size(); index++) {
            members.add(new Member(nodes.get(index), locations.get(index), ownedTokens.get(index)));
        }
        return members;
    }

    /** {@return whether a node is in the ring} */
    public boolean isMember(NodeId node) {
        return indexOf(node) >= 0;
    }

    /** Returns whether the node is a member with exactly this location and these tokens. */
    boolean hasMember(NodeId node, Location location, List<Token> ownedTokens) {
        var currentTokens = tokensOf(node);
        if (currentTokens.isEmpty() || !location(node).equals(location)) {
            return false;
        }
        return currentTokens.equals(ownedTokens)
                || currentTokens.equals(ownedTokens.stream().sorted().toList());
    }

    /**
     * {@return the datacenter and rack of a member}
     *
     * @throws IllegalArgumentException if the node is not in the ring
     */
    public Location location(NodeId node) {
        int index = indexOf(node);
        if (index < 0) {
            throw new IllegalArgumentException(node + " is not in the ring");
        }
        return locations.get(index);
    }

    /** {@return an immutable, sorted list of the datacenters that have nodes} */
    public List<String> datacenters() {
        return locations.stream().map(Location::datacenter).distinct().sorted().toList();
    }

    /** {@return an unmodifiable list of all tokens, ascending} */
    public List<Token> tokens() {
        return tokens.asList();
    }

    /** {@return an immutable list of a node's tokens, ascending; empty if the node is not in the ring} */
    public List<Token> tokensOf(NodeId node) {
        return IntStream.of(positionsOf(indexOf(node))).mapToObj(tokens::get).toList();
    }

    /**
     * {@return the owner of the first ring token at or after a token, wrapping around at the end}
     *
     * @param token any token
     * @throws IllegalStateException if the ring is empty
     */
    public NodeId owner(Token token) {
        return nodes.get(owners[position(token)]);
    }

    /**
     * {@return the range between two adjacent ring tokens that contains a token}
     *
     * @param token any token
     * @throws IllegalStateException if the ring is empty
     */
    @API(status = API.Status.INTERNAL)
    public TokenRange primaryRange(Token token) {
        return range(position(token));
    }

    /** {@return an immutable list of all primary ranges, sorted by right bound} */
    public List<TokenRange> ranges() {
        return IntStream.range(0, owners.length).mapToObj(this::range).toList();
    }

    /** {@return an unmodifiable map of the fraction of the ring, from 0 to 1, in each node's primary ranges} */
    public SortedMap<NodeId, Double> ownership() {
        return shares(position -> new int[] {owners[position]});
    }

    /**
     * {@return an unmodifiable map of the fraction of the ring, from 0 to 1, that each node replicates} This value is
     * nodetool's "Owns (effective)".
     */
    public SortedMap<NodeId, Double> ownership(ReplicationStrategy strategy) {
        return shares(Placement.of(strategy, this));
    }

    /** Returns each node's fraction of the ring under the given placement. */
    private SortedMap<NodeId, Double> shares(Placement placement) {
        var shares = new double[nodes.size()];
        var rangeFractions = partitioner.ownedFractions(tokens());
        for (int position = 0; position < rangeFractions.length; position++) {
            for (int index : placement.replicasAt(position)) {
                shares[index] += rangeFractions[position];
            }
        }
        var byNode = new TreeMap<NodeId, Double>();
        for (int index = 0; index < shares.length; index++) {
            byNode.put(nodes.get(index), shares[index]);
        }
        return Collections.unmodifiableSortedMap(byNode);
    }

    /** Returns the position of the first ring token at or after the given token. */
    int position(Token token) {
        if (owners.length == 0) {
            throw new IllegalStateException("the ring is empty");
        }
        int searchResult = tokens.find(token);
        int position = searchResult >= 0 ? searchResult : -searchResult - 1;
        return position == owners.length ? 0 : position;
    }

    /** Returns the primary range that ends at the token at a position. */
    TokenRange range(int position) {
        return new TokenRange(tokens.get(position == 0 ? owners.length - 1 : position - 1), tokens.get(position));
    }

    /** {@return the node that has exactly this token, or null if there is none} */
    @Nullable
    @API(status = API.Status.INTERNAL)
    public NodeId holder(Token token) {
        int position = tokens.find(token);
        return position >= 0 ? nodes.get(owners[position]) : null;
    }

    /** {@return the number of tokens in the ring} */
    @API(status = API.Status.INTERNAL)
    public int size() {
        return owners.length;
    }

    /** Returns the index of the node that owns the token at a position. */
    int ownerAt(int position) {
        return owners[position];
    }

    Location locationAt(int index) {
        return locations.get(index);
    }

    /** Returns the node's index, or {@code -(insertion point) - 1} if the node is not in the ring. */
    int indexOf(NodeId node) {
        return Collections.binarySearch(nodes, node);
    }

    /** Returns the ascending positions of a node's tokens, or none if the index is negative. The array is shared. */
    int[] positionsOf(int index) {
        var cached = positionsByOwner;
        if (cached == null) {
            cached = groupPositionsByOwner();
            positionsByOwner = cached;
        }
        return index < 0 ? new int[0] : cached[index];
    }

    private int[][] groupPositionsByOwner() {
        var counts = new int[nodes.size()];
        for (int owner : owners) {
            counts[owner]++;
        }
        int[][] byOwner = Arrays.stream(counts).mapToObj(int[]::new).toArray(int[][]::new);
        for (int position = owners.length - 1; position >= 0; position--) {
            int owner = owners[position];
            counts[owner]--;
            byOwner[owner][counts[owner]] = position;
        }
        return byOwner;
    }

    /**
     * Returns the members that are not in a sorted list of nodes. The result is cached by the identity of the list,
     * because the nodes of a simulation pass the same instance.
     */
    synchronized List<NodeId> membersNotIn(List<NodeId> sorted) {
        return absentMembersByList.computeIfAbsent(
                sorted,
                any -> nodes.stream()
                        .filter(node -> Collections.binarySearch(sorted, node) < 0)
                        .toList());
    }

    /** Returns the replica cache of a strategy. Repeated calls with the same strategy instance skip the hash lookup. */
    ReplicasByPosition replicas(ReplicationStrategy strategy) {
        var last = lastUsedReplicas;
        if (last == null || !last.isOf(strategy)) {
            last = replicas.computeIfAbsent(strategy, replication -> new ReplicasByPosition(this, replication));
            lastUsedReplicas = last;
        }
        return last;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof TokenRing ring
                        && hashCode() == ring.hashCode()
                        && partitioner.equals(ring.partitioner)
                        && nodes.equals(ring.nodes)
                        && locations.equals(ring.locations)
                        && Arrays.equals(owners, ring.owners)
                        && tokens().equals(ring.tokens()));
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = Objects.hash(nodes, Arrays.hashCode(owners), tokens());
        }
        return hash;
    }

    @Override
    public String toString() {
        return nodes.size() + " nodes with " + owners.length + " tokens in total (" + partitioner.name() + ")";
    }
}
