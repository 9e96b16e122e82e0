package io.ringsim.runtime.linearizability;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The search for an order of calls that a {@link Specification} allows, by the algorithm of Wing and Gong with Lowe's
 * memoization. Every required call must take effect between its start and its end, with its result. An optional call
 * may take effect at any time after its start, with any result, or never.
 *
 * <p>Optional calls never expire, so they cause most of the cost. These rules limit the cost, and lose no order:
 *
 * <ul>
 *   <li>A node is dropped if its position was reached before with a subset of its optional calls.
 *   <li>Of equal calls, the optional call that started first, or the required call that ends first, is tried.
 *   <li>An optional call is skipped if it leaves the state unchanged, or overwrites another optional call.
 *   <li>Optional calls are tried only after the search has backtracked without them.
 * </ul>
 */
final class OrderSearch<S, C> {
    enum Verdict {
        LINEARIZABLE,
        VIOLATED,
        UNDECIDED
    }

    /** A step is an attempt to apply a call. A stored state counts as this many, so one limit bounds time and memory. */
    static final int STEPS_PER_STATE = 25;

    private static final int COMPARISONS_PER_STEP = 4;
    private static final int BACKTRACKING = 10; // the number of calls to undo before trying one more optional call

    /**
     * The required calls that have taken effect, and the state after them.
     *
     * @param next the index of the first call that has not taken effect
     * @param ahead the later calls that have, by their distance from {@code next}
     */
    private record Position<S>(int next, BitSet ahead, S state) {}

    /**
     * A position, and the optional calls that were used to reach it. A node is queued first to try the required calls, and
     * then again with a lower priority to try the optional calls.
     */
    private record Node<S>(
            Position<S> position, BitSet used, boolean followsOptional, boolean triesOptional, int priority, long id) {}

    private final Specification<S, C> model;
    private final List<RecordedCall<C>> required;
    private final List<List<Integer>> concurrent =
            new ArrayList<>(); // each call, and the later calls that may precede it
    private final List<RecordedCall<C>> optional = new ArrayList<>(); // equal calls are adjacent
    private final List<Integer> groupEnds = new ArrayList<>();
    private final Map<Position<S>, List<BitSet>> visited = new HashMap<>(); // never iterated
    private final PriorityQueue<Node<S>> queue = new PriorityQueue<>(Comparator.<Node<S>>comparingInt(Node::priority)
            .thenComparingLong(Node::id)
            .reversed());
    private final Set<@Nullable Object> allowed = new LinkedHashSet<>();
    private Node<S> furthest;
    private long steps;

    final Verdict verdict;

    /**
     * Runs a search.
     *
     * @param required calls in the order of their ends
     * @param others the optional calls, in the order of their starts
     */
    OrderSearch(
            Specification<S, C> model, List<RecordedCall<C>> required, List<RecordedCall<C>> others, long stepsMax) {
        this.model = model;
        this.required = required;
        for (int call = 0; call < required.size(); call++) {
            concurrent.add(new ArrayList<>());
            for (int i = call; i >= 0 && required.get(call).startsBeforeEndOf(required.get(i)); i--) {
                concurrent.get(i).add(call);
            }
        }
        var groups = new LinkedHashMap<C, List<RecordedCall<C>>>();
        others.forEach(call ->
                groups.computeIfAbsent(call.call(), any -> new ArrayList<>()).add(call));
        for (var group : groups.values()) {
            optional.addAll(group);
            groupEnds.add(optional.size());
        }
        visit(new Position<>(0, new BitSet(), model.initial()), new BitSet(), false);
        furthest = queue.element();
        verdict = run(stepsMax);
        visited.clear();
        queue.clear();
    }

    private Verdict run(long stepsMax) {
        while (!queue.isEmpty()) {
            var node = queue.remove();
            if (node.position.next > furthest.position.next) {
                furthest = node;
                allowed.clear();
            }
            if (node.position.next == required.size()) {
                return Verdict.LINEARIZABLE;
            }
            if (steps > stepsMax) {
                return Verdict.UNDECIDED;
            }
            int hash = Objects.hashCode(node.position.state);
            if (node.triesOptional) {
                tryOptional(node);
            } else {
                tryRequired(node);
            }
            if (hash != Objects.hashCode(node.position.state)) {
                throw new IllegalStateException("the model has modified a state; it must return a modified copy");
            }
        }
        return Verdict.VIOLATED;
    }

    private void tryRequired(Node<S> node) {
        var at = node.position;
        var candidates = new ArrayList<Integer>();
        for (int index : concurrent.get(at.next)) {
            if (at.ahead.get(index - at.next)) {
                continue;
            }
            steps++;
            var call = required.get(index);
            Object result = model.result(at.state, call.call());
            if (index == furthest.position.next && at.next == index) {
                allowed.add(result);
            }
            if (Objects.equals(result, call.result())) {
                if (model.onlyReads(call.call(), result)) { // taking a read at once excludes no other call
                    take(node, index);
                    return;
                }
                if (candidates.stream().noneMatch(other -> required.get(other).isLike(call))) {
                    candidates.add(0, index); // the queue prefers the node that was added last
                }
            }
        }
        candidates.forEach(index -> take(node, index));
        if (!optional.isEmpty()) {
            queue.add(new Node<>(at, node.used, node.followsOptional, true, node.priority - BACKTRACKING, ++steps));
        }
    }

    private void take(Node<S> node, int index) {
        var at = node.position;
        var done = (BitSet) at.ahead.clone();
        done.set(index - at.next);
        int passed = done.nextClearBit(0);
        var state = model.nextState(at.state, required.get(index).call());
        visit(new Position<>(at.next + passed, done.get(passed, done.length()), state), node.used, false);
    }

    private void tryOptional(Node<S> node) {
        var at = node.position;
        int start = 0;
        for (int end : groupEnds) {
            int index = node.used.nextClearBit(start);
            start = end;
            if (index >= end || !optional.get(index).startsBeforeEndOf(required.get(at.next))) {
                continue;
            }
            var call = optional.get(index).call();
            if (node.followsOptional && model.overwrites(call)) {
                continue;
            }
            steps++;
            var state = model.nextState(at.state, call);
            if (!Objects.equals(state, at.state)) {
                var used = (BitSet) node.used.clone();
                used.set(index);
                visit(new Position<>(at.next, at.ahead, state), used, true);
            }
        }
    }

    private void visit(Position<S> position, BitSet used, boolean followsOptional) {
        var earlier = visited.computeIfAbsent(position, any -> new ArrayList<>(1));
        steps += earlier.size() / COMPARISONS_PER_STEP;
        var unused = (BitSet) used.clone();
        unused.flip(0, optional.size());
        for (var other : earlier) {
            if (!other.intersects(unused)) {
                return;
            }
        }
        earlier.add(used);
        steps += STEPS_PER_STATE;
        int priority = position.next + position.ahead.cardinality() - BACKTRACKING * used.cardinality();
        queue.add(new Node<>(position, used, followsOptional, false, priority, steps));
    }

    long steps() {
        return steps;
    }

    /** Returns the index of the first required call that no order has included together with all calls before it. */
    int stuckAt() {
        return furthest.position.next;
    }

    /** Returns the results with which the search would have got past {@link #stuckAt}. */
    Set<@Nullable Object> allowedResults() {
        return allowed;
    }

    /** Returns the state at the end of the order that was found. */
    S finalState() {
        return furthest.position.state;
    }

    /** Returns the optional calls in the order that was found, or an empty list if there is no such order. */
    List<RecordedCall<C>> usedCalls() {
        return verdict == Verdict.LINEARIZABLE
                ? furthest.used.stream().mapToObj(optional::get).toList()
                : List.of();
    }
}
