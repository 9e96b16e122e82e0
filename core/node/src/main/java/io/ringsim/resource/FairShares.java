package io.ringsim.resource;

import static java.util.Objects.requireNonNull;

import io.ringsim.resource.Capacity.Use;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Divides resources among paced transfers by max-min fairness. The transfers that a resource limits get equal shares of its
 * time, as in the queue of a disk, so cheap reads do not wait for slow writes. {@link Capacity} defines paced and unpaced
 * transfers. Not thread-safe.
 */
public final class FairShares {
    /** Rates that differ by less than this factor stop rising together. */
    private static final double EQUALITY_FACTOR = 1 + 1e-9;

    /** The time of a resource that is not allocated yet, and the transfers whose rates still rise. */
    private static final class Remainder {
        private double share;
        private int transfers;

        /** Whether one of these transfers is limited elsewhere, and so leaves a part of its share to the others. */
        private boolean hasSurplus;

        double rateAt(Use use) {
            return use.nanosPerByte() > 0
                    ? Math.max(0, share) / transfers / use.nanosPerByte()
                    : Double.POSITIVE_INFINITY;
        }
    }

    private final LongConsumer onChange;
    private final Map<Capacity, Remainder> remainders = new LinkedHashMap<>();

    /**
     * Creates an allocator without transfers.
     *
     * @param onChange receives the delay in nanoseconds within which {@link #allocate} must be called again
     */
    public FairShares(LongConsumer onChange) {
        this.onChange = onChange;
    }

    /**
     * Replaces all transfers, and returns the rate of each paced one in bytes per nanosecond.
     *
     * @param paced the resources of each paced transfer, of which at least one must have a positive cost
     * @param unpaced the resources of each transfer that queues its own work
     */
    public double[] allocate(long now, List<List<Use>> paced, List<List<Use>> unpaced) {
        replaceTransfers(now, paced, unpaced);

        var rates = new double[paced.size()];
        var rising = new BitSet();
        rising.set(0, rates.length);
        while (!rising.isEmpty()) {
            int[] transfers = rising.stream().toArray();
            countTransfers(paced, transfers);
            for (int transfer : transfers) {
                rates[transfer] = highestRate(paced.get(transfer));
                for (var use : paced.get(transfer)) {
                    remainderOf(use).hasSurplus |= use.nanosPerByte() > 0 && !isLimitedBy(use, rates[transfer]);
                }
            }

            for (int transfer : finalTransfers(paced, transfers, rates)) {
                rising.clear(transfer);
                paced.get(transfer).forEach(use -> consume(use, rates[transfer]));
            }
        }
        return rates;
    }

    /** Registers the transfers with their resources, and makes all the available time of these resources unallocated. */
    private void replaceTransfers(long now, List<List<Use>> paced, List<List<Use>> unpaced) {
        remainders.keySet().forEach(capacity -> capacity.release(now));
        remainders.clear();
        for (var uses : paced) {
            for (var use : uses) {
                remainders.computeIfAbsent(use.capacity(), any -> new Remainder());
                use.capacity().addPaced(onChange);
                if (use.until() < Long.MAX_VALUE) {
                    onChange.accept(use.until() - now);
                }
            }
        }
        for (var uses : unpaced) {
            for (var use : uses) {
                if (remainders.containsKey(use.capacity())) {
                    use.capacity().addUnpaced();
                }
            }
        }
        for (var entry : remainders.entrySet()) {
            entry.getValue().share = entry.getKey().availableShare(now);
        }
    }

    /** Counts the transfers with the given indexes on each resource that they need. */
    private void countTransfers(List<List<Use>> paced, int[] transfers) {
        for (var remainder : remainders.values()) {
            remainder.transfers = 0;
            remainder.hasSurplus = false;
        }
        for (int transfer : transfers) {
            for (var use : paced.get(transfer)) {
                remainderOf(use).transfers += use.nanosPerByte() > 0 ? 1 : 0;
            }
        }
    }

    /** Returns the transfers that fill a resource, or else the slowest one, because the limits then depend on each other. */
    private int[] finalTransfers(List<List<Use>> paced, int[] transfers, double[] rates) {
        int[] filling = Arrays.stream(transfers)
                .filter(transfer -> paced.get(transfer).stream()
                        .anyMatch(use -> !remainderOf(use).hasSurplus && isLimitedBy(use, rates[transfer])))
                .toArray();
        int slowest = Arrays.stream(transfers)
                .reduce((one, other) -> rates[other] < rates[one] ? other : one)
                .orElseThrow();
        return filling.length > 0 ? filling : new int[] {slowest};
    }

    private boolean isLimitedBy(Use use, double rate) {
        return remainderOf(use).rateAt(use) <= rate * EQUALITY_FACTOR;
    }

    /**
     * Returns the additional rate, in bytes per nanosecond, that the given resources could still carry.
     *
     * @param uses resources of a transfer that was paced in the last call of {@link #allocate}
     */
    public double spareRate(List<Use> uses) {
        double rate = Double.POSITIVE_INFINITY;
        for (var use : uses) {
            if (use.nanosPerByte() > 0) {
                rate = Math.min(rate, Math.max(0, remainderOf(use).share) / use.nanosPerByte());
            }
        }
        return rate;
    }

    /** Returns the rate at which a transfer has used up its share of one of its resources. */
    private double highestRate(List<Use> uses) {
        double rate = Double.POSITIVE_INFINITY;
        for (var use : uses) {
            rate = Math.min(rate, remainderOf(use).rateAt(use));
        }
        return rate;
    }

    private void consume(Use use, double rate) {
        remainderOf(use).share -= rate * use.nanosPerByte();
        use.capacity().addLoad(rate * use.nanosPerByte());
    }

    private Remainder remainderOf(Use use) {
        return requireNonNull(remainders.get(use.capacity()));
    }
}
