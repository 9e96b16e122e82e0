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
 *
 * <p>The generations of a node occupy disjoint, ascending ranges of {@linkplain Generation version codes}. A
 * <em>synthetic</em> generation is one that a peer creates to announce the removal of a dead node. Removals and restarts
 * can happen without knowledge of each other, so this class leaves gaps between the ranges, into which a generation can
 * be inserted later.
 */
final class Directory {
    /**
     * The number of version codes left free before and after a synthetic generation. The gap before it is for a restart
     * of the removed node, which must sort before the removal. The gap after it is for further removal states that
     * peers announce before the restarted node announces anything.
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

    /**
     * For each node, the lowest {@linkplain Generation version code} that includes its latest application states. A
     * gossiper that has this code or a higher one can lack only heartbeats.
     */
    private int[] heartbeatOnlyFrom = new int[PeerVersions.BLOCK_SIZE];

    /** Returns the index of a node, and assigns the next free index if the node has none yet. */
    int getOrAssignNumber(NodeId node) {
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
     * Starts a new generation of a node, which normally sorts after all its existing generations. If peers have already
     * removed the node under this start count or a later one, the new generation is instead inserted before their
     * synthetic generation and shares its generation number, so that the removal supersedes the restart.
     *
     * @param epochSeconds the wall-clock time
     */
    Generation beginGeneration(NodeId node, int startCount, long epochSeconds) {
        int number = getOrAssignNumber(node);
        var incarnations = generations.get(number);
        int index = incarnations.size();
        while (index > 0 && isRemovalSince(incarnations.get(index - 1), startCount)) {
            index--;
        }

        int generation = (int) epochSeconds;
        int base = 1;
        if (index > 0) {
            var previous = incarnations.get(index - 1);
            base = previous.endCode() + (previous.isSynthetic() ? SYNTHETIC_MARGIN : 0);
            if (index == incarnations.size()) {
                generation = StateOrder.nextGeneration(previous.generation, epochSeconds);
                base += SYNTHETIC_GENERATIONS * previous.codeCount();
            } else {
                generation = incarnations.get(index).generation;
            }
        }

        var incarnation = create(number, startCount, generation, base);
        incarnations.add(index, incarnation);
        heartbeatOnlyFrom[number] = Math.max(heartbeatOnlyFrom[number], base);
        return incarnation;
    }

    private static boolean isRemovalSince(Generation incarnation, int startCount) {
        return incarnation.isSynthetic() && incarnation.startCount >= startCount;
    }

    /**
     * Creates a synthetic generation, one above the dead node's last, in which a peer announces the node's removal. It
     * is inserted before any generation that the node has started since. Returns empty if no version codes are left for
     * it.
     *
     * @param copyCode the version code of the peer's copy of the dead node's state
     */
    Optional<Generation> addRemovalGeneration(
            int number, int copyCode, Endpoint dead, SortedMap<ApplicationState, String> removalStates) {
        var incarnations = generations.get(number);
        int index = incarnations.size();
        while (incarnations.get(index - 1).startCount > dead.generation()) {
            index--;
        }
        var previous = incarnations.get(index - 1);
        boolean isLast = index == incarnations.size();
        boolean hasFreeCodes = isLast || incarnations.get(index).base >= previous.endCode() + 2 * previous.codeCount();
        if (!hasFreeCodes) {
            return Optional.empty();
        }
        var copiedIncarnation = incarnation(number, copyCode);
        int base = previous.endCode() + (isLast ? SYNTHETIC_MARGIN : 0);
        var incarnation = create(number, dead.generation(), previous.generation + 1, base);
        incarnation.initRemoval(
                copiedIncarnation.stateAt(copyCode), copiedIncarnation.versionOf(copyCode), dead, removalStates);
        incarnations.add(index, incarnation);
        onStateChanged(incarnation);
        return Optional.of(incarnation);
    }

    /**
     * Records that a node's application states changed, so that older copies no longer take the heartbeat-only fast
     * path.
     */
    void onStateChanged(Generation incarnation) {
        if (incarnation.equals(lastGeneration(incarnation.number))) {
            heartbeatOnlyFrom[incarnation.number] = incarnation.heartbeatOnlyFrom();
        }
    }

    private Generation create(int number, int startCount, int generation, int base) {
        long duplicateIndex = generations.get(number).stream()
                .filter(other -> other.generation == generation)
                .count();
        return new Generation(number, node(number), startCount, generation, (int) duplicateIndex, base);
    }

    /** Returns the generation of a node that has this generation number and {@link Generation#duplicateIndex}. */
    Optional<Generation> find(int number, int generation, int duplicateIndex) {
        var incarnations = generations.get(number);
        for (int index = incarnations.size() - 1; index >= 0; index--) {
            var candidate = incarnations.get(index);
            if (candidate.generation == generation && candidate.duplicateIndex == duplicateIndex) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    Generation lastGeneration(int number) {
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
    EndpointState stateAt(int number, int code) {
        return incarnation(number, code).stateAt(code);
    }

    /**
     * Returns the first version code at which the node, in the endpoint's generation, was a member with the endpoint's
     * tokens.
     */
    OptionalInt codeOf(Endpoint member) {
        return generations.get(getOrAssignNumber(member.node())).stream()
                .filter(incarnation -> !incarnation.isSynthetic() && incarnation.startCount == member.generation())
                .flatMapToInt(incarnation -> incarnation.codeOfMember(member.tokens()).stream())
                .findFirst();
    }

    /** Returns the node's latest generation, if it has the given start count. */
    Optional<Generation> latestGeneration(int number, int startCount) {
        if (generations.get(number).isEmpty()) {
            return Optional.empty();
        }
        var latest = lastGeneration(number);
        return latest.startCount == startCount ? Optional.of(latest) : Optional.empty();
    }
}
