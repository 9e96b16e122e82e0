package io.ringsim.gossip.cassandra;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;

/**
 * Assigns an index to each node of a ring, and stores the state history of each of its generations. The history is
 * stored once for all gossipers; each gossiper's {@link PeerVersions} records how much of it that gossiper has seen.
 */
final class Directory {
    /**
     * The version codes reserved before and after a synthetic generation. Those before it are for a later restart that
     * sorts earlier. Those after it are for further removal states that peers announce before the restarted node
     * announces anything.
     */
    private static final int SYNTHETIC_MARGIN = 1 << 20;

    /**
     * The number of synthetic generations for which codes are reserved before each real one. Peers may remove a node
     * without ever learning that it has restarted.
     */
    private static final int SYNTHETIC_GENERATIONS = 8;

    private final Map<NodeId, Integer> numbers = new HashMap<>();
    private final List<NodeId> nodes = new ArrayList<>();
    private final List<List<Generation>> generations = new ArrayList<>();

    /** For each node, the lowest {@linkplain Generation version code} that differs from the latest state only in the heartbeat. */
    private int[] heartbeatOnlyFrom = new int[PeerVersions.BLOCK];

    int number(NodeId node) {
        var existingNumber = numbers.get(node);
        if (existingNumber != null) {
            return existingNumber;
        }
        int next = nodes.size();
        numbers.put(node, next);
        nodes.add(node);
        generations.add(new ArrayList<>());
        if (next == heartbeatOnlyFrom.length) {
            heartbeatOnlyFrom = Arrays.copyOf(heartbeatOnlyFrom, PeerVersions.capacityFor(next + 1));
        }
        return next;
    }

    NodeId node(int number) {
        return nodes.get(number);
    }

    int size() {
        return nodes.size();
    }

    /** Returns the array length that a {@link PeerVersions} needs. */
    int capacity() {
        return heartbeatOnlyFrom.length;
    }

    int[] heartbeatOnlyFrom() {
        return heartbeatOnlyFrom;
    }

    /**
     * Starts a new generation of a node, higher than its previous one. If peers have already removed the node under
     * this start count or a later one, the new generation sorts before their removal state.
     *
     * @param epochSeconds the wall-clock time
     */
    Generation begin(NodeId node, int start, long epochSeconds) {
        int number = number(node);
        var incarnations = generations.get(number);
        int index = incarnations.size();
        while (index > 0 && incarnations.get(index - 1).isSynthetic() && incarnations.get(index - 1).start >= start) {
            index--;
        }
        int generation = (int) epochSeconds;
        int base = 1;
        if (index > 0) {
            var last = incarnations.get(index - 1);
            generation = index < incarnations.size()
                    ? incarnations.get(index).generation
                    : StateOrder.nextGeneration(last.generation, epochSeconds);
            base = last.end()
                    + (last.isSynthetic() ? SYNTHETIC_MARGIN : 0)
                    + (index == incarnations.size() ? SYNTHETIC_GENERATIONS * last.span() : 0);
        }
        var incarnation = create(number, start, generation, base);
        incarnations.add(index, incarnation);
        heartbeatOnlyFrom[number] = Math.max(heartbeatOnlyFrom[number], base);
        return incarnation;
    }

    /**
     * Creates a synthetic generation, one above the dead node's last, in which a peer announces the node's removal. It
     * is inserted before any generation that the node has started since. Returns empty if no version codes are left for
     * it.
     *
     * @param copy the version code of the peer's copy of the dead node's state
     */
    Optional<Generation> addRemovalGeneration(
            int number, int copy, Endpoint dead, SortedMap<ApplicationState, String> removalStates) {
        var incarnations = generations.get(number);
        int index = incarnations.size();
        while (incarnations.get(index - 1).start > dead.generation()) {
            index--;
        }
        var last = incarnations.get(index - 1);
        boolean isLast = index == incarnations.size();
        if (!isLast && incarnations.get(index).base < last.end() + 2 * last.span()) {
            return Optional.empty();
        }
        var copiedIncarnation = incarnation(number, copy);
        int base = last.end() + (isLast ? SYNTHETIC_MARGIN : 0);
        var incarnation = create(number, dead.generation(), last.generation + 1, base);
        incarnation.initRemoval(copiedIncarnation.at(copy), copiedIncarnation.versionOf(copy), dead, removalStates);
        incarnations.add(index, incarnation);
        stateChanged(incarnation);
        return Optional.of(incarnation);
    }

    /**
     * Records that a node's application states changed, so that older copies no longer take the heartbeat-only fast
     * path.
     */
    void stateChanged(Generation incarnation) {
        if (incarnation.equals(last(incarnation.number))) {
            heartbeatOnlyFrom[incarnation.number] = incarnation.heartbeatOnlyFrom();
        }
    }

    private Generation create(int number, int start, int generation, int base) {
        long duplicate = generations.get(number).stream()
                .filter(other -> other.generation == generation)
                .count();
        return new Generation(number, node(number), start, generation, (int) duplicate, base);
    }

    /** Returns the generation that a serialized message names. */
    Optional<Generation> find(int number, int generation, int duplicate) {
        var incarnations = generations.get(number);
        for (int index = incarnations.size() - 1; index >= 0; index--) {
            var candidate = incarnations.get(index);
            if (candidate.generation == generation && candidate.duplicate == duplicate) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    private Generation last(int number) {
        var incarnations = generations.get(number);
        return incarnations.get(incarnations.size() - 1);
    }

    /** Returns the generation that a version code belongs to. */
    Generation incarnation(int number, int code) {
        var incarnations = generations.get(number);
        int index = incarnations.size() - 1;
        while (index > 0 && incarnations.get(index).base > code) {
            index--;
        }
        return incarnations.get(index);
    }

    /** Returns the endpoint state at a version code. */
    EndpointState at(int number, int code) {
        return incarnation(number, code).at(code);
    }

    /**
     * Returns the first version code at which the node, in the endpoint's generation, was a member with the endpoint's
     * tokens.
     */
    OptionalInt codeOf(Endpoint member) {
        return generations.get(number(member.node())).stream()
                .filter(incarnation -> !incarnation.isSynthetic() && incarnation.start == member.generation())
                .flatMapToInt(incarnation -> incarnation.codeOfMember(member.tokens()).stream())
                .findFirst();
    }

    /** Returns the node's latest generation, if it has the given start count. */
    Optional<Generation> latestGeneration(int number, int start) {
        var incarnations = generations.get(number);
        return incarnations.isEmpty() || last(number).start != start ? Optional.empty() : Optional.of(last(number));
    }
}
