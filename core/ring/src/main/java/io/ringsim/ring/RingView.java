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
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One node's view of the ring: its members, and the nodes that are joining, leaving or moving. Corresponds to
 * Cassandra's {@code TokenMetadata}. Immutable and thread-safe.
 *
 * <p>Equal views that derive from the same first view are one instance, and so are their rings. Recent transitions are
 * cached, and derived values are computed once per instance, so the nodes of a simulation share that work.
 */
@API(status = API.Status.INTERNAL)
public final class RingView {
    /**
     * The size of the transition cache. Even when a thousand nodes receive updates in different orders, they pass
     * through few distinct views.
     */
    private static final int MAX_CACHED_TRANSITIONS = 64;

    private record Transition(List<Endpoint> updates, RingView to) {}

    private final TokenRing ring;
    private final SortedMap<NodeId, List<Token>> joining;
    private final SortedSet<NodeId> leaving;
    private final SortedMap<NodeId, Token> moving;
    private final SortedMap<NodeId, Location> joiners;
    private final SortedMap<NodeId, NodeId> replacing;
    private final SortedMap<NodeId, Integer> generations;
    private final ConcurrentHashMap<ReplicationStrategy, PendingRanges> pending = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Object, RingView> transitions = new ConcurrentHashMap<>();

    /** The views and rings in use that derive from the same first view. */
    private final Map<Object, WeakReference<Object>> interned;

    private final ConcurrentHashMap<ReplicationStrategy, Map<NodeId, List<TokenRange>>> gains =
            new ConcurrentHashMap<>();

    private volatile @Nullable Transition last;

    /** The last update of each node that changed nothing. The nodes of a simulation share a view and its updates. */
    private final Map<NodeId, Endpoint> unchanged = new ConcurrentHashMap<>();

    private volatile @Nullable Transition lastGenerations;
    private volatile @Nullable SortedMap<NodeId, TokenRing> futureRings;
    private volatile @Nullable List<Endpoint> members;
    private volatile @Nullable TokenRing remaining;
    private int hash;

    private RingView(RingViewBuilder builder, Map<Object, WeakReference<Object>> interned) {
        this.interned = interned;
        ring = builder.ring;
        joining = Collections.unmodifiableSortedMap(builder.joining);
        leaving = Collections.unmodifiableSortedSet(builder.leaving);
        moving = Collections.unmodifiableSortedMap(builder.moving);
        joiners = Collections.unmodifiableSortedMap(builder.joiners);
        replacing = Collections.unmodifiableSortedMap(builder.replacing);
        generations = Collections.unmodifiableSortedMap(builder.generations);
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
    public RingView with(Endpoint endpoint) {
        return withAll(List.of(endpoint));
    }

    /**
     * {@return the view after applying endpoint states in order, as by {@link #with(Endpoint)}}
     *
     * @param endpoints the new states; the caller must not modify the list afterwards
     */
    @SuppressWarnings("ReferenceEquality")
    public RingView withAll(List<Endpoint> endpoints) {
        var transition = last;
        if (transition != null && transition.updates() == endpoints) {
            return transition.to();
        }
        if (endpoints.stream().allMatch(this::isUnchanged)) {
            return this;
        }
        var changes = endpoints.stream().map(RingChange::of).toList();
        var next = changed(changes, builder -> builder.applyAll(changes));
        last = new Transition(endpoints, next);
        return next;
    }

    /** A fast path for the most common updates, load reports and repeats, which leave a member unchanged. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isUnchanged(Endpoint endpoint) {
        var node = endpoint.node();
        if (unchanged.get(node) == endpoint) {
            return true;
        }
        boolean isUnchanged = endpoint.status() == Status.NORMAL
                && Integer.valueOf(endpoint.generation()).equals(generations.get(node))
                && !leaving.contains(node)
                && !moving.containsKey(node)
                && ring.has(node, endpoint.location(), endpoint.tokens());
        if (isUnchanged) {
            unchanged.put(node, endpoint);
        }
        return isUnchanged;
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
        return changed(node, builder -> builder.forget(node));
    }

    /** Returns a view that forgets some nodes, and then applies the given states in order. */
    public RingView withReplaced(List<NodeId> forgotten, List<Endpoint> states) {
        var changes = states.stream().map(RingChange::of).toList();
        return changed(List.of(forgotten, changes), builder -> {
            forgotten.forEach(builder::forget);
            builder.applyAll(changes);
        });
    }

    /** Returns a view that takes only the generations of its nodes from the states, unless they are lower. */
    @SuppressWarnings("ReferenceEquality")
    public RingView withGenerations(List<Endpoint> endpoints) {
        var transition = lastGenerations;
        if (transition != null && transition.updates() == endpoints) {
            return transition.to();
        }
        var raised = new TreeMap<NodeId, Integer>();
        for (var endpoint : endpoints) {
            if (endpoint.generation() > generation(endpoint.node()) && knows(endpoint.node())) {
                raised.merge(endpoint.node(), endpoint.generation(), Math::max);
            }
        }
        var next = raised.isEmpty() ? this : changed(raised, builder -> builder.generations.putAll(raised));
        lastGenerations = new Transition(endpoints, next);
        return next;
    }

    /** Returns a view that takes the generations of its nodes from another view, unless they are lower. */
    public RingView withGenerationsOf(RingView other) {
        return changed(
                other,
                builder -> builder.generations.replaceAll(
                        (node, generation) -> Math.max(generation, other.generation(node))));
    }

    /** Returns the result of a change, which is cached under the key. */
    private RingView changed(Object key, Consumer<RingViewBuilder> change) {
        var next = transitions.get(key);
        if (next == null) {
            var builder = new RingViewBuilder(this);
            change.accept(builder);
            builder.ring = intern(TokenRing.class, builder.ring);
            var view = new RingView(builder, interned);
            next = view.equals(this) ? this : intern(RingView.class, view);
            if (transitions.size() >= MAX_CACHED_TRANSITIONS) {
                transitions.clear();
            }
            transitions.put(key, next);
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
            // Every node copies the list into its record, which costs nothing only for a result of List.copyOf.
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
                0,
                Status.NORMAL,
                member.tokens(),
                List.of(),
                "",
                0);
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

    /** {@return the known generation of a member or joining node, or 0 for any other node} */
    public int generation(NodeId node) {
        return generations.getOrDefault(node, 0);
    }

    /** {@return whether a node is a member or is joining} */
    public boolean knows(NodeId node) {
        return joiners.containsKey(node) || ring.isMember(node);
    }

    /**
     * {@return the datacenter and rack of a member or joining node}
     *
     * @throws IllegalArgumentException if the node is neither a member nor joining
     */
    public Location location(NodeId node) {
        var location = joiners.get(node);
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
        var gaining = pendingRanges(strategy).pending(token);
        if (gaining.isEmpty()) {
            return natural;
        }
        var targets = new LinkedHashSet<>(natural);
        targets.addAll(gaining);
        return List.copyOf(targets);
    }

    /** Returns, for each node that joins, leaves or moves, the ring that results if only its change completes. */
    public SortedMap<NodeId, TokenRing> futureRings() {
        var cached = futureRings;
        if (cached == null) {
            var rings = new TreeMap<NodeId, TokenRing>();
            joining.forEach((node, tokens) -> rings.put(node, ring.takenOverBy(node, location(node), tokens)));
            moving.forEach((node, token) -> rings.put(node, ring.takenOverBy(node, location(node), List.of(token))));
            leaving.forEach(node -> rings.put(node, ring.without(node)));
            cached = Collections.unmodifiableSortedMap(rings);
            futureRings = cached;
        }
        return cached;
    }

    /** Returns the ranges that a node replicates in one of the {@link #futureRings}, but not in the current ring. */
    public List<TokenRange> futureRangesOf(NodeId node, ReplicationStrategy strategy) {
        return gains.computeIfAbsent(strategy, this::computeGains).getOrDefault(node, List.of());
    }

    private Map<NodeId, List<TokenRange>> computeGains(ReplicationStrategy strategy) {
        var byNode = new TreeMap<NodeId, List<TokenRange>>();
        for (var future : futureRings().values()) {
            for (var change : ReplicaChange.between(ring, future, strategy)) {
                change.gaining()
                        .forEach(node -> byNode.computeIfAbsent(node, any -> new ArrayList<>())
                                .add(change.range()));
            }
        }
        return byNode;
    }

    /** {@return the ring without the leaving members} */
    public TokenRing ringAfterAllLeft() {
        var cached = remaining;
        if (cached == null) {
            cached = ring.without(leaving);
            remaining = cached;
        }
        return cached;
    }

    /** {@return an unmodifiable map from each bootstrapping node to its location} */
    public SortedMap<NodeId, Location> joiners() {
        return joiners;
    }

    SortedMap<NodeId, Integer> generations() {
        return generations;
    }

    PendingRanges cached(ReplicationStrategy strategy) {
        var cached = pending.get(strategy);
        return cached != null
                ? cached
                : pending.computeIfAbsent(strategy, replication -> PendingRanges.compute(this, replication));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof RingView view
                        && hashCode() == view.hashCode()
                        && joining.equals(view.joining)
                        && leaving.equals(view.leaving)
                        && moving.equals(view.moving)
                        && joiners.equals(view.joiners)
                        && replacing.equals(view.replacing)
                        && generations.equals(view.generations)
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
