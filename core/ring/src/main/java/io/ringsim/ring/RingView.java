package io.ringsim.ring;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One node's view of the ring: its members, and the nodes that are joining, leaving or moving. Corresponds to
 * Cassandra's {@code TokenMetadata}. Immutable and thread-safe.
 *
 * <p>The nodes of a simulation mostly apply the same updates to equal views, so this class lets them share that work.
 * All views that derive from one call of {@link #of} or {@link #empty} are interned, and so are their rings: equal
 * values are the same instance. Each instance caches the views that recent updates led to, and the values that are
 * derived from it, such as its pending ranges.
 */
@API(status = API.Status.INTERNAL)
public final class RingView {
    /**
     * The size of the transition cache. Even when a thousand nodes receive updates in different orders, they pass
     * through few distinct views.
     */
    private static final int MAX_CACHED_TRANSITIONS = 64;

    /**
     * A list of updates and the view that results from it. The list is compared by identity, because the nodes of a
     * simulation pass the same instance.
     */
    private record Transition(List<Endpoint> updates, RingView to) {}

    /** The cache key of {@link #withAltering}. */
    private record Altering(List<Keyspace> targets) {}

    private final TokenRing ring;
    private final SortedMap<NodeId, List<Token>> joining;
    private final SortedSet<NodeId> leaving;
    private final SortedMap<NodeId, Token> moving;
    private final SortedMap<NodeId, Location> joinerLocations;
    private final SortedMap<NodeId, NodeId> replacing;
    private final SortedMap<NodeId, Integer> generations;
    private final SortedMap<String, ReplicationStrategy> altering;

    // The remaining fields are caches, and are no part of the view's value.
    private final ConcurrentHashMap<ReplicationStrategy, PendingRanges> pendingByStrategy = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Object, RingView> transitions = new ConcurrentHashMap<>();

    /**
     * The canonical instances of the views and rings that derive from the same first view. All those views share this
     * map, and synchronize on it.
     */
    private final Map<Object, WeakReference<Object>> interned;

    private final ConcurrentHashMap<Keyspace, Map<NodeId, List<TokenRange>>> gainsByKeyspace =
            new ConcurrentHashMap<>();

    private volatile @Nullable Transition lastTransition;

    /**
     * For each node, the last update that was found to leave this view unchanged. The nodes of a simulation pass the
     * same instance to the same view, so only the first of them has to compare the tokens.
     */
    private final Map<NodeId, Endpoint> noOpUpdates = new ConcurrentHashMap<>();

    private volatile @Nullable Transition lastGenerationsTransition;
    private volatile @Nullable SortedMap<NodeId, TokenRing> futureRings;
    private volatile @Nullable List<Endpoint> members;
    private volatile @Nullable TokenRing ringAfterAllLeft;
    private int hash;

    private RingView(RingViewBuilder builder, Map<Object, WeakReference<Object>> interned) {
        this.interned = interned;
        ring = builder.ring;
        joining = Collections.unmodifiableSortedMap(builder.joining);
        leaving = Collections.unmodifiableSortedSet(builder.leaving);
        moving = Collections.unmodifiableSortedMap(builder.moving);
        joinerLocations = Collections.unmodifiableSortedMap(builder.joinerLocations);
        replacing = Collections.unmodifiableSortedMap(builder.replacing);
        generations = Collections.unmodifiableSortedMap(builder.generations);
        altering = builder.altering;
    }

    /** {@return a view without nodes} */
    public static RingView empty(Partitioner partitioner) {
        return of(TokenRing.empty(partitioner));
    }

    /** {@return a view with the members of a ring and no topology changes in progress} */
    public static RingView of(TokenRing ring) {
        return new RingView(new RingViewBuilder(ring), new WeakHashMap<>());
    }

    /**
     * Applies an endpoint state. Intermediate states may have been skipped, and a state from an earlier generation is
     * ignored.
     *
     * <p>If two nodes claim a token, the node with the higher generation gets it; on a tie, the current owner keeps it.
     * A node that loses its last token is no longer a member. A node that bootstraps at a token in use is ignored,
     * unless it replaces the member with exactly those tokens. In that case the view contains both nodes, and the
     * replacement gets the tokens when it becomes NORMAL, regardless of generations.
     */
    public RingView withEndpoint(Endpoint endpoint) {
        return withAll(List.of(endpoint));
    }

    /**
     * {@return the view after applying endpoint states in order, as by {@link #withEndpoint(Endpoint)}}
     *
     * @param endpoints the new states; the caller must not modify the list afterwards
     */
    @SuppressWarnings("ReferenceEquality")
    public RingView withAll(List<Endpoint> endpoints) {
        var transition = lastTransition;
        if (transition != null && transition.updates() == endpoints) {
            return transition.to();
        }
        if (endpoints.stream().allMatch(this::isNoOp)) {
            return this;
        }
        var changes = endpoints.stream().map(RingChange::of).toList();
        var next = applyChange(changes, builder -> builder.applyAll(changes));
        lastTransition = new Transition(endpoints, next);
        return next;
    }

    /**
     * Returns whether an update only repeats what this view knows about a NORMAL member, as the frequent load reports
     * do. A positive result is cached in {@link #noOpUpdates}.
     */
    @SuppressWarnings("ReferenceEquality")
    private boolean isNoOp(Endpoint endpoint) {
        var node = endpoint.node();
        if (noOpUpdates.get(node) == endpoint) {
            return true;
        }
        boolean isNoOp = isNormalInKnownGeneration(endpoint)
                && !isLeavingOrMoving(node)
                && ring.hasMember(node, endpoint.location(), endpoint.tokens());
        if (isNoOp) {
            noOpUpdates.put(node, endpoint);
        }
        return isNoOp;
    }

    private boolean isNormalInKnownGeneration(Endpoint endpoint) {
        return endpoint.status() == Status.NORMAL
                && Integer.valueOf(endpoint.generation()).equals(generations.get(endpoint.node()));
    }

    private boolean isLeavingOrMoving(NodeId node) {
        return leaving.contains(node) || moving.containsKey(node);
    }

    /**
     * Finds the members of an earlier view that are missing from this view because other nodes took all of their
     * tokens. Further updates about these nodes can be ignored.
     *
     * @param earlier the view before the updates
     * @param updates the updates that led to this view; the nodes that they describe are not reported
     * @return an immutable, sorted list of the displaced nodes
     */
    @SuppressWarnings("ReferenceEquality")
    public List<NodeId> displacedSince(RingView earlier, List<Endpoint> updates) {
        if (this == earlier || ring == earlier.ring) {
            return List.of();
        }
        return earlier.ring.membersNotIn(ring.nodes()).stream()
                .filter(node -> !knows(node))
                .filter(node ->
                        updates.stream().noneMatch(endpoint -> endpoint.node().equals(node)))
                .toList();
    }

    /** {@return a view without any state of the given node} */
    public RingView without(NodeId node) {
        return applyChange(node, builder -> builder.forget(node));
    }

    /** Returns a view that forgets some nodes, and then applies the given states in order. */
    public RingView withReplaced(List<NodeId> forgotten, List<Endpoint> states) {
        var changes = states.stream().map(RingChange::of).toList();
        return applyChange(List.of(forgotten, changes), builder -> {
            forgotten.forEach(builder::forget);
            builder.applyAll(changes);
        });
    }

    /**
     * Returns a view in which each known node has the higher of its current generation and its generation in the given
     * states. All other fields of the states are ignored.
     */
    @SuppressWarnings("ReferenceEquality")
    public RingView withGenerations(List<Endpoint> endpoints) {
        var transition = lastGenerationsTransition;
        if (transition != null && transition.updates() == endpoints) {
            return transition.to();
        }
        var raisedGenerations = new TreeMap<NodeId, Integer>();
        for (var endpoint : endpoints) {
            if (endpoint.generation() > generation(endpoint.node()) && knows(endpoint.node())) {
                raisedGenerations.merge(endpoint.node(), endpoint.generation(), Math::max);
            }
        }
        var next = raisedGenerations.isEmpty()
                ? this
                : applyChange(raisedGenerations, builder -> builder.generations.putAll(raisedGenerations));
        lastGenerationsTransition = new Transition(endpoints, next);
        return next;
    }

    /** Returns a view in which each known node has the higher of its generations in this view and in the other view. */
    public RingView withGenerationsOf(RingView other) {
        return applyChange(
                other,
                builder -> builder.generations.replaceAll(
                        (node, generation) -> Math.max(generation, other.generation(node))));
    }

    /** Returns a view in which exactly these keyspaces are changing their replication, each to the given one. */
    public RingView withAltering(List<Keyspace> targets) {
        var byName = new TreeMap<String, ReplicationStrategy>();
        targets.forEach(target -> byName.put(target.name(), target.replication()));
        return byName.equals(altering)
                ? this
                : applyChange(
                        new Altering(targets), builder -> builder.altering = Collections.unmodifiableSortedMap(byName));
    }

    /**
     * Returns the interned view that results from a change, and computes it only if it is not cached.
     *
     * @param cacheKey a value that identifies the change. Each kind of change uses a key of a different shape, so that
     *     the keys of different kinds do not collide
     */
    private RingView applyChange(Object cacheKey, Consumer<RingViewBuilder> change) {
        var next = transitions.get(cacheKey);
        if (next == null) {
            var builder = new RingViewBuilder(this);
            change.accept(builder);
            builder.ring = intern(TokenRing.class, builder.ring);
            var view = new RingView(builder, interned);
            next = view.equals(this) ? this : intern(RingView.class, view);
            if (transitions.size() >= MAX_CACHED_TRANSITIONS) {
                transitions.clear();
            }
            transitions.put(cacheKey, next);
        }
        return next;
    }

    private <T> T intern(Class<T> type, T value) {
        synchronized (interned) {
            var canonical = interned.computeIfAbsent(value, WeakReference::new).get();
            return canonical == null ? value : type.cast(canonical);
        }
    }

    /**
     * {@return the ring of members} Includes leaving and moving nodes at their current tokens, but not joining nodes.
     */
    public TokenRing ring() {
        return ring;
    }

    /**
     * {@return an immutable list of the members, in the form that a node saves across restarts} Each member is NORMAL
     * at its current tokens, with its known generation and version 0, so that any later update supersedes it.
     */
    public List<Endpoint> members() {
        var cached = members;
        if (cached == null) {
            // Every node passes this list to List.copyOf when it saves its state. That call would copy the result of
            // Stream.toList each time, but returns a result of List.copyOf as it is.
            cached = List.copyOf(
                    ring.members().stream().map(this::toSavedEndpoint).toList());
            members = cached;
        }
        return cached;
    }

    private Endpoint toSavedEndpoint(TokenRing.Member member) {
        return new Endpoint(
                member.node(),
                member.location(),
                generation(member.node()),
                /* version= */ 0,
                Status.NORMAL,
                member.tokens(),
                /* movingTo= */ List.of(),
                /* schema= */ "",
                /* load= */ 0);
    }

    /** {@return an unmodifiable map from each bootstrapping node to its future tokens} */
    public SortedMap<NodeId, List<Token>> joining() {
        return joining;
    }

    /** {@return an unmodifiable map from each replacement node to the dead member that it replaces} */
    public SortedMap<NodeId, NodeId> replacing() {
        return replacing;
    }

    /** {@return an unmodifiable set of the members that are being decommissioned or removed} */
    public SortedSet<NodeId> leaving() {
        return leaving;
    }

    /** {@return an unmodifiable map from each moving member to its target token} */
    public SortedMap<NodeId, Token> moving() {
        return moving;
    }

    /** {@return an unmodifiable map from each keyspace that is changing its replication to the new one} */
    public SortedMap<String, ReplicationStrategy> altering() {
        return altering;
    }

    /** {@return the known generation of a member or joining node, or 0 for any other node} */
    public int generation(NodeId node) {
        return generations.getOrDefault(node, 0);
    }

    /** {@return whether a node is a member or is joining} */
    public boolean knows(NodeId node) {
        return joinerLocations.containsKey(node) || ring.isMember(node);
    }

    /**
     * {@return the datacenter and rack of a member or joining node}
     *
     * @throws IllegalArgumentException if the node is neither a member nor joining
     */
    public Location location(NodeId node) {
        var location = joinerLocations.get(node);
        return location != null ? location : ring.location(node);
    }

    /** {@return the ranges that nodes will gain from the topology changes in progress} */
    public PendingRanges pendingRanges(ReplicationStrategy strategy) {
        return PendingRanges.of(this, strategy);
    }

    /**
     * {@return an immutable list of the nodes that receive a write: the natural replicas, then the pending replicas}
     */
    public List<NodeId> writeTargets(ReplicationStrategy strategy, Token token) {
        var natural = strategy.replicas(ring, token);
        var gaining = pendingRanges(strategy).pendingReplicas(token);
        if (gaining.isEmpty()) {
            return natural;
        }
        var targets = new LinkedHashSet<>(natural);
        targets.addAll(gaining);
        return List.copyOf(targets);
    }

    /** Returns the nodes that receive a write to a keyspace, including those that a change of its replication adds. */
    public List<NodeId> writeTargets(Keyspace keyspace, Token token) {
        var targets = writeTargets(keyspace.replication(), token);
        var target = altering.get(keyspace.name());
        return target == null
                ? targets
                : Stream.concat(targets.stream(), target.replicas(ring, token).stream())
                        .distinct()
                        .toList();
    }

    /** Returns where a keyspace has its replicas after each change in progress, if only that change completes. */
    public List<ReplicatedRing> futureRings(Keyspace keyspace) {
        var target = altering.get(keyspace.name());
        if (target == null && futureRings().isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        futureRings().values().stream()
                                .map(future -> new ReplicatedRing(future, keyspace.replication())),
                        Stream.ofNullable(target).map(replication -> new ReplicatedRing(ring, replication)))
                .toList();
    }

    /** Returns, for each node that joins, leaves or moves, the ring that results if only its change completes. */
    public SortedMap<NodeId, TokenRing> futureRings() {
        var cached = futureRings;
        if (cached == null) {
            var rings = new TreeMap<NodeId, TokenRing>();
            joining.forEach((node, tokens) -> rings.put(node, ring.withTakeover(node, location(node), tokens)));
            moving.forEach((node, token) -> rings.put(node, ring.withTakeover(node, location(node), List.of(token))));
            leaving.forEach(node -> rings.put(node, ring.without(node)));
            cached = Collections.unmodifiableSortedMap(rings);
            futureRings = cached;
        }
        return cached;
    }

    /** Returns the ranges of a keyspace that a node replicates after one of the changes in progress, but not now. */
    public List<TokenRange> futureRangesOf(NodeId node, Keyspace keyspace) {
        return gainsByKeyspace.computeIfAbsent(keyspace, this::computeGains).getOrDefault(node, List.of());
    }

    private Map<NodeId, List<TokenRange>> computeGains(Keyspace keyspace) {
        var changes = new ArrayList<ReplicaChange>();
        for (var future : futureRings().values()) {
            changes.addAll(ReplicaChange.between(ring, future, keyspace.replication()));
        }
        var target = altering.get(keyspace.name());
        if (target != null) {
            changes.addAll(ReplicaChange.between(ring, keyspace.replication(), target));
        }
        var byNode = new TreeMap<NodeId, List<TokenRange>>();
        for (var change : changes) {
            for (var node : change.gaining()) {
                byNode.computeIfAbsent(node, any -> new ArrayList<>()).add(change.range());
            }
        }
        return byNode;
    }

    /** {@return the ring without the leaving members} */
    public TokenRing ringAfterAllLeft() {
        var cached = ringAfterAllLeft;
        if (cached == null) {
            cached = ring.without(leaving);
            ringAfterAllLeft = cached;
        }
        return cached;
    }

    /** {@return an unmodifiable map from each bootstrapping node to its location} */
    public SortedMap<NodeId, Location> joinerLocations() {
        return joinerLocations;
    }

    SortedMap<NodeId, Integer> generations() {
        return generations;
    }

    PendingRanges cachedPendingRanges(ReplicationStrategy strategy) {
        var cached = pendingByStrategy.get(strategy);
        return cached != null
                ? cached
                : pendingByStrategy.computeIfAbsent(strategy, replication -> PendingRanges.compute(this, replication));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof RingView view
                        && hashCode() == view.hashCode()
                        && joining.equals(view.joining)
                        && leaving.equals(view.leaving)
                        && moving.equals(view.moving)
                        && joinerLocations.equals(view.joinerLocations)
                        && replacing.equals(view.replacing)
                        && generations.equals(view.generations)
                        && altering.equals(view.altering)
                        && ring.equals(view.ring));
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = Objects.hash(ring, joining, leaving, moving, generations);
        }
        return hash;
    }

    @Override
    public String toString() {
        return ring + ", joining " + joining.keySet() + ", leaving " + leaving + ", moving " + moving.keySet();
    }
}
