package io.ringsim.ring;

import java.util.Arrays;
import java.util.TreeMap;

/**
 * Chooses the replicas in one datacenter: the next nodes on the ring that are in distinct racks. A rack is reused only
 * as often as the replication factor exceeds the number of racks; further nodes in used racks are skipped. Nodes and
 * tokens are identified by index and position, as defined in {@link TokenRing}.
 */
final class DatacenterPlacement {
    private static final int OTHER_DATACENTER = -1;

    private final TokenRing ring;

    /** The ring positions of this datacenter's tokens, ascending. */
    private final int[] positions;

    /** For each ring position, the index in {@link #positions} of the first token at or after it. */
    private final int[] firstIndexByPosition;

    /** The rack number of each node, or {@link #OTHER_DATACENTER}. */
    private final int[] rackByNode;

    private final int replicas;

    /** The number of replicas that may go to a rack that already has one. */
    private final int allowedRackRepeats;

    DatacenterPlacement(TokenRing ring, String datacenter, int factor) {
        this.ring = ring;
        rackByNode = new int[ring.nodes().size()];
        var rackNumbers = new TreeMap<String, Integer>();
        int nodeCount = 0;
        for (int index = 0; index < rackByNode.length; index++) {
            var location = ring.locationAt(index);
            rackByNode[index] = OTHER_DATACENTER;
            if (location.datacenter().equals(datacenter)) {
                rackByNode[index] = rackNumbers.computeIfAbsent(location.rack(), any -> rackNumbers.size());
                nodeCount++;
            }
        }
        replicas = Math.min(factor, nodeCount);
        allowedRackRepeats = factor - rackNumbers.size();
        positions = findPositions();
        firstIndexByPosition = findFirstIndices();
    }

    private int[] findPositions() {
        var ringPositions = new int[ring.size()];
        int count = 0;
        for (int position = 0; position < ringPositions.length; position++) {
            if (rackByNode[ring.ownerAt(position)] != OTHER_DATACENTER) {
                ringPositions[count++] = position;
            }
        }
        return Arrays.copyOf(ringPositions, count);
    }

    private int[] findFirstIndices() {
        var byPosition = new int[ring.size()];
        int next = 0;
        for (int position = 0; position < byPosition.length; position++) {
            byPosition[position] = next;
            if (next < positions.length && positions[next] == position) {
                next++;
            }
        }
        return byPosition;
    }

    /** Returns the number of replicas of each token in this datacenter. */
    int replicas() {
        return replicas;
    }

    /** Walks the ring clockwise from a position, and returns the replicas that this datacenter has for it. */
    Walk walkFrom(int position) {
        var walk = new Walk();
        int repeatsLeft = allowedRackRepeats;
        for (int index = firstIndexByPosition[position]; walk.chosen.count() < replicas; index++) {
            index = index < positions.length ? index : 0;
            int next = positions[index];
            int owner = ring.ownerAt(next);
            boolean isRackUsed = walk.hasRack(rackByNode[owner]);
            if (isRackUsed) {
                if (repeatsLeft <= 0 || walk.chosen.contains(owner)) {
                    continue;
                }
                repeatsLeft--;
            }
            walk.add(owner, next >= position ? next - position : next - position + ring.size());
        }
        return walk;
    }

    /**
     * The chosen nodes in ring order, each with its distance from the start of the walk, counted in tokens. {@link
     * TopologyPlacement} merges the walks of several datacenters by taking the nearest node each time.
     */
    final class Walk {
        private final NodeIndexSet chosen = new NodeIndexSet(replicas);
        private final int[] distances = new int[replicas];
        private int takenCount;

        private boolean hasRack(int rack) {
            for (int i = 0; i < chosen.count(); i++) {
                if (rackByNode[chosen.get(i)] == rack) {
                    return true;
                }
            }
            return false;
        }

        private void add(int owner, int distance) {
            distances[chosen.count()] = distance;
            chosen.add(owner);
        }

        /**
         * Returns the distance of the node that {@link #take} returns next, or {@link Integer#MAX_VALUE} if no node is
         * left.
         */
        int distance() {
            return takenCount < distances.length ? distances[takenCount] : Integer.MAX_VALUE;
        }

        int take() {
            return chosen.get(takenCount++);
        }

        int[] toArray() {
            return chosen.toArray();
        }
    }
}
