package io.ringsim.process;

import io.ringsim.node.Mode;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.sized.SizedDisk;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Predicate;

/**
 * The hints of one table's background writes for one replica. Each update of the traffic changes only the number of
 * hints. The data that the hints stand for is brought in line with those numbers by {@link #flush}. Not thread-safe.
 */
final class HintBacklog {
    /** A coordinator, and the disk with its hints. */
    private record Holder(RunningNode node, SizedDisk disk) {
        boolean hasLostHints() {
            return !node.ownsTokens() || !disk.equals(node.sizedDisk());
        }
    }

    private final Map<Holder, Double> counts = new LinkedHashMap<>();
    private SizedData data = SizedData.NONE;
    private long secondsDown;

    // The four counters below restart at each flush.
    private double missedWrites;

    private double storedHints;
    private double deliveredHints;
    private double discardedHints;

    private double count() {
        return counts.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    SizedData data() {
        return data;
    }

    void forEachHolder(ObjDoubleConsumer<NodeId> consumer) {
        counts.forEach((holder, count) -> consumer.accept(holder.node.id(), count));
    }

    /** Stores hints for the writes that the replica misses in the coming seconds, as far as the hint window allows. */
    void storeMissedWrites(RunningNode coordinator, double perSecond, long seconds, Duration window) {
        double hints = perSecond * Math.max(0, Math.min(seconds, window.toSeconds() - secondsDown));
        missedWrites += perSecond * seconds;
        storedHints += hints;
        if (hints > 0) {
            counts.merge(new Holder(coordinator, coordinator.sizedDisk()), hints, Double::sum);
        }
    }

    /** Advances the time for which the replica has been down, which the hint window limits. */
    void trackDowntime(long seconds, boolean isDown) {
        secondsDown = isDown ? secondsDown + seconds : 0;
    }

    /** Delivers a share of the hints of the coordinators that reach the replica, and returns their number. */
    double deliver(double share, Predicate<NodeId> reachesReplica) {
        double hints = removeHints(share, holder -> reachesReplica.test(holder.node.id()));
        deliveredHints += hints;
        return hints;
    }

    /**
     * Discards the hints that can never be delivered, and moves those of decommissioned nodes.
     *
     * @param isReplica false if the target has left the ring
     * @param successor a member that takes over hints
     */
    void applyMembershipChanges(boolean isReplica, RunningNode successor) {
        double transferred = removeHints(/* share= */ 1, holder -> holder.node.mode() == Mode.DECOMMISSIONED);
        if (transferred > 0) {
            counts.merge(new Holder(successor, successor.sizedDisk()), transferred, Double::sum);
        }
        discardedHints += removeHints(/* share= */ 1, holder -> !isReplica || holder.hasLostHints());
    }

    private double removeHints(double share, Predicate<Holder> isSelected) {
        double removed = 0;
        for (var entry : counts.entrySet()) {
            if (isSelected.test(entry.getKey())) {
                removed += share * entry.getValue();
                entry.setValue((1 - share) * entry.getValue());
            }
        }
        counts.values().removeIf(count -> count == 0);
        return removed;
    }

    /**
     * Applies the counters since the last flush to the data: keeps the hinted part of the data that the replica has
     * missed, drops the data of discarded hints, and removes and returns the data of delivered hints.
     */
    SizedData flush(SizedData missedData) {
        data = data.plus(missedData.first(storedHints == 0 ? 0 : storedHints / missedWrites));
        takeData(discardedHints, deliveredHints + count());
        var deliveredData = takeData(deliveredHints, count());
        missedWrites = 0;
        storedHints = 0;
        deliveredHints = 0;
        discardedHints = 0;
        return deliveredData;
    }

    /** Removes and returns the part of the data that belongs to some hints, given the number of hints that remain. */
    private SizedData takeData(double hints, double remaining) {
        var part = hints == 0 ? SizedData.NONE : data.first(hints / (hints + remaining));
        data = data.minus(part);
        return part;
    }
}
