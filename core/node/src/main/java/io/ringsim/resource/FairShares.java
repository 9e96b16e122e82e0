package io.ringsim.resource;

import static java.util.Objects.requireNonNull;

import io.ringsim.resource.Capacity.Use;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Divides resources among paced transfers by max-min fairness: all rates rise together, and each rate stops rising when
 * one of the resources of its transfer is full. The rates equal the mean throughput that the transfers would get by sending
 * chunks of equal size through FIFO queues. {@link Capacity} defines paced and unpaced transfers. Not thread-safe.
 */
public final class FairShares {
    /** Rates that differ by less than this factor stop rising together. */
    private static final double EQUALITY_FACTOR = 1 + 1e-9;

    /** The time of a resource that is not allocated yet, and the cost of the transfers whose rates still rise. */
    private static final class Remainder {
        private double share;
        private double nanosPerByte;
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
            sumCosts(paced, transfers);

            double lowestRate = Double.POSITIVE_INFINITY;
            for (int transfer : transfers) {
                rates[transfer] = highestRate(paced.get(transfer));
                lowestRate = Math.min(lowestRate, rates[transfer]);
            }

            // The slowest transfers have filled a resource, so their rates are final.
            for (int transfer : transfers) {
                if (rates[transfer] <= lowestRate * EQUALITY_FACTOR) {
                    rising.clear(transfer);
                    paced.get(transfer).forEach(use -> consume(use, rates[transfer]));
                }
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

    /** Sets the cost of each resource to the total of the transfers with the given indexes. */
    private void sumCosts(List<List<Use>> paced, int[] transfers) {
        for (var remainder : remainders.values()) {
            remainder.nanosPerByte = 0;
        }
        for (int transfer : transfers) {
            for (var use : paced.get(transfer)) {
                remainderOf(use).nanosPerByte += use.nanosPerByte();
            }
        }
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

    /** Returns the rate at which the first of the resources is full, if all rates that still rise are equal. */
    private double highestRate(List<Use> uses) {
        double rate = Double.POSITIVE_INFINITY;
        for (var use : uses) {
            var remainder = remainderOf(use);
            if (use.nanosPerByte() > 0) {
                rate = Math.min(rate, Math.max(0, remainder.share) / remainder.nanosPerByte);
            }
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
