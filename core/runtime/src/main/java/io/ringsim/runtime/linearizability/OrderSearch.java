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

    /**
     * The number of steps that storing one state counts as, so that a single limit bounds both time and memory. A step
     * is one attempt to apply a call.
     */
    static final int STEPS_PER_STATE = 25;

    /** The number of comparisons with earlier visits of a position that count as one step. */
    private static final int COMPARISONS_PER_STEP = 4;
    /**
     * The priority that a node loses for each optional call that it uses. The search thus undoes about this many
     * required calls before it tries one more optional call.
     */
    private static final int BACKTRACKING_DEPTH = 10;

    /**
     * The required calls that have taken effect, and the state after them.
     *
     * @param nextIndex the index of the first required call that has not taken effect
     * @param appliedAhead the later required calls that have already taken effect; bit {@code i} stands for the call at
     *     {@code nextIndex + i}
     */
    private record Position<S>(int nextIndex, BitSet appliedAhead, S state) {}

    /**
     * An entry of the search queue. Each position is queued first to try the required calls, and then again with a
     * lower priority to try the optional calls.
     *
     * @param usedOptional the indexes of the optional calls that were applied to reach the position
     * @param followsOptional whether the last applied call was optional
     * @param triesOptional whether this entry tries the optional calls rather than the required ones
     * @param priority the rank in the queue; the highest is taken first
     * @param id the step count when the entry was queued; at equal priority, the newest entry is taken first
     */
    private record Node<S>(
            Position<S> position,
            BitSet usedOptional,
            boolean followsOptional,
            boolean triesOptional,
            int priority,
            long id) {}

    private final Specification<S, C> model;
    private final List<RecordedCall<C>> requiredCalls;
    /**
     * For each required call, the indexes of the calls that may take effect while it is the first pending call: the
     * call itself, and the later required calls that start before it ends.
     */
    private final List<List<Integer>> candidatesByIndex = new ArrayList<>();

    private final List<RecordedCall<C>> optionalCalls = new ArrayList<>(); // equal calls are adjacent
    private final List<Integer> groupEnds = new ArrayList<>(); // the exclusive end of each run of equal calls
    /** For each position, the sets of optional calls with which it has been reached. This map is never iterated. */
    private final Map<Position<S>, List<BitSet>> visited = new HashMap<>(); // never iterated

    private final PriorityQueue<Node<S>> queue = new PriorityQueue<>(Comparator.<Node<S>>comparingInt(Node::priority)
            .thenComparingLong(Node::id)
            .reversed());
    private final Set<@Nullable Object> allowedResults = new LinkedHashSet<>();
    /** The first node that has reached the highest {@code nextIndex} so far. */
    private Node<S> furthestNode;

    private long steps;

    final Verdict verdict;

    /**
     * Runs a search.
     *
     * @param requiredCalls calls in the order of their ends
     * @param ungroupedCalls the optional calls, in the order of their starts
     */
    OrderSearch(
            Specification<S, C> model,
            List<RecordedCall<C>> requiredCalls,
            List<RecordedCall<C>> ungroupedCalls,
            long maxSteps) {
        this.model = model;
        this.requiredCalls = requiredCalls;
        indexConcurrentCalls();
        groupEqualCalls(ungroupedCalls);

        maybeEnqueue(new Position<>(0, new BitSet(), model.initial()), new BitSet(), /* followsOptional= */ false);
        furthestNode = queue.element();
        verdict = run(maxSteps);

        // The caller keeps this object to write a report, which needs neither of these large collections.
        visited.clear();
        queue.clear();
    }

    private void indexConcurrentCalls() {
        for (int call = 0; call < requiredCalls.size(); call++) {
            candidatesByIndex.add(new ArrayList<>());
            for (int i = call; i >= 0 && requiredCalls.get(call).startsBeforeEndOf(requiredCalls.get(i)); i--) {
                candidatesByIndex.get(i).add(call);
            }
        }
    }

    private void groupEqualCalls(List<RecordedCall<C>> ungroupedCalls) {
        var groups = new LinkedHashMap<C, List<RecordedCall<C>>>();
        for (var call : ungroupedCalls) {
            groups.computeIfAbsent(call.call(), any -> new ArrayList<>()).add(call);
        }
        for (var group : groups.values()) {
            optionalCalls.addAll(group);
            groupEnds.add(optionalCalls.size());
        }
    }

    private Verdict run(long maxSteps) {
        while (!queue.isEmpty()) {
            var node = queue.remove();
            if (node.position.nextIndex > furthestNode.position.nextIndex) {
                furthestNode = node;
                allowedResults.clear();
            }
            if (node.position.nextIndex == requiredCalls.size()) {
                return Verdict.LINEARIZABLE;
            }
            if (steps > maxSteps) {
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

    /**
     * Queues a successor of the node for each required call that can take effect next with its recorded result. Then
     * queues the node again to try the optional calls, unless a read could be applied. Also collects the {@link
     * #allowedResults()} for a report.
     */
    private void tryRequired(Node<S> node) {
        var position = node.position;
        var candidates = new ArrayList<Integer>();
        for (int index : candidatesByIndex.get(position.nextIndex)) {
            if (position.appliedAhead.get(index - position.nextIndex)) {
                continue;
            }
            steps++;
            var call = requiredCalls.get(index);
            Object result = model.result(position.state, call.call());
            boolean isAtStuckCall = index == stuckIndex() && position.nextIndex == index;
            if (isAtStuckCall) {
                allowedResults.add(result);
            }
            if (Objects.equals(result, call.result())) {
                // A read leaves the state unchanged, so applying it first rules out no order of the other calls.
                if (model.onlyReads(call.call(), result)) {
                    applyRequired(node, index);
                    return;
                }
                if (candidates.stream()
                        .noneMatch(other -> requiredCalls.get(other).hasSameCallAndResult(call))) {
                    candidates.add(0, index); // the queue prefers the node that was added last
                }
            }
        }
        candidates.forEach(index -> applyRequired(node, index));
        if (!optionalCalls.isEmpty()) {
            steps++;
            int priority = node.priority - BACKTRACKING_DEPTH;
            queue.add(new Node<>(
                    position, node.usedOptional, node.followsOptional, /* triesOptional= */ true, priority, steps));
        }
    }

    private void applyRequired(Node<S> node, int index) {
        var position = node.position;
        var appliedCalls = (BitSet) position.appliedAhead.clone();
        appliedCalls.set(index - position.nextIndex);
        int prefixLength = appliedCalls.nextClearBit(0);
        var state = model.nextState(position.state, requiredCalls.get(index).call());
        var appliedAhead = appliedCalls.get(prefixLength, appliedCalls.length());
        maybeEnqueue(
                new Position<>(position.nextIndex + prefixLength, appliedAhead, state),
                node.usedOptional,
                /* followsOptional= */ false);
    }

    /** Queues a successor of the node for each optional call that can take effect next and changes the state. */
    private void tryOptional(Node<S> node) {
        var position = node.position;
        int start = 0;
        for (int end : groupEnds) {
            // Of each group of equal calls, only the unused call that started first is tried.
            int index = node.usedOptional.nextClearBit(start);
            start = end;
            if (index >= end || !optionalCalls.get(index).startsBeforeEndOf(requiredCalls.get(position.nextIndex))) {
                continue;
            }
            var call = optionalCalls.get(index).call();
            if (node.followsOptional && model.overwrites(call)) {
                continue;
            }
            steps++;
            var state = model.nextState(position.state, call);
            if (!Objects.equals(state, position.state)) {
                var usedOptional = (BitSet) node.usedOptional.clone();
                usedOptional.set(index);
                maybeEnqueue(
                        new Position<>(position.nextIndex, position.appliedAhead, state),
                        usedOptional,
                        /* followsOptional= */ true);
            }
        }
    }

    /** Queues a node, unless its position was reached before with a subset of its optional calls. */
    private void maybeEnqueue(Position<S> position, BitSet usedOptional, boolean followsOptional) {
        var earlierVisits = visited.computeIfAbsent(position, any -> new ArrayList<>(1));
        steps += earlierVisits.size() / COMPARISONS_PER_STEP;
        var unused = (BitSet) usedOptional.clone();
        unused.flip(0, optionalCalls.size());
        for (var other : earlierVisits) {
            boolean isSubsetOfUsed = !other.intersects(unused);
            if (isSubsetOfUsed) {
                return;
            }
        }
        earlierVisits.add(usedOptional);
        steps += STEPS_PER_STATE;
        int priority = position.nextIndex
                + position.appliedAhead.cardinality()
                - BACKTRACKING_DEPTH * usedOptional.cardinality();
        queue.add(new Node<>(position, usedOptional, followsOptional, /* triesOptional= */ false, priority, steps));
    }

    long steps() {
        return steps;
    }

    /**
     * Returns the length of the longest prefix of the required calls that the search could order. Unless the calls are
     * linearizable, this is the index of the call at which the search got stuck.
     */
    int stuckIndex() {
        return furthestNode.position.nextIndex;
    }

    /**
     * Returns the results that the model allowed for the call at {@link #stuckIndex}, in the orders that were tried.
     */
    Set<@Nullable Object> allowedResults() {
        return allowedResults;
    }

    /** Returns the state at the end of the order that was found. */
    S finalState() {
        return furthestNode.position.state;
    }

    /** Returns the optional calls in the order that was found, or an empty list if there is no such order. */
    List<RecordedCall<C>> usedCalls() {
        return verdict == Verdict.LINEARIZABLE
                ? furthestNode.usedOptional.stream()
                        .mapToObj(optionalCalls::get)
                        .toList()
                : List.of();
    }
}
