package io.ringsim.metric;

import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The time series of a quantity that the run samples. Each sample holds until the next one. Not thread-safe. */
public final class Gauge {
    /**
     * The value of a gauge from some time on.
     *
     * @param highest the value on the node that has the highest, or the value of the whole ring
     * @param node that node
     * @param mean the mean over the nodes that count for it
     */
    public record Sample(Duration at, double highest, Optional<NodeId> node, double mean) {}

    /** Reduces the values of the nodes at one time to a sample. */
    public static final class Tally {
        private double highest;
        private @Nullable NodeId node;
        private double sum;
        private int count;
        private boolean isStale;

        public void add(NodeId nodeId, double value) {
            addToHighest(nodeId, value);
            sum += value;
            count++;
        }

        /** Adds a node that does not count for the mean. */
        public void addToHighest(NodeId nodeId, double value) {
            if (node == null || value > highest) {
                highest = value;
                node = nodeId;
            }
        }

        /** Changes the value of a node that has been added. */
        public void replace(NodeId nodeId, double oldValue, double value) {
            isStale |= nodeId.equals(node) && value < oldValue;
            sum -= oldValue;
            count--;
            add(nodeId, value);
        }

        /** Returns whether the highest value has been lowered, so that all nodes have to be tallied again. */
        public boolean isStale() {
            return isStale;
        }

        public double highest() {
            return highest;
        }

        /** Adds the sample to a gauge, unless no node had a value. */
        public void addTo(Gauge gauge, Duration at) {
            if (node != null) {
                gauge.add(new Sample(at, highest, Optional.of(node), sum / Math.max(1, count)));
            }
        }
    }

    private final List<Sample> samples = new ArrayList<>();
    /**
     * Whether a sample is the mean of the interval that begins at its time. If so, a sample at the very end of a period
     * does not belong to that period.
     */
    private final boolean coversIntervals;

    private Function<List<Period>, Optional<Sample>> forecast = periods -> Optional.empty();

    /** The explanation that a metric reports if this gauge has no sample. */
    final String emptyReason;

    private Gauge(boolean coversIntervals, String emptyReason) {
        this.coversIntervals = coversIntervals;
        this.emptyReason = emptyReason;
    }

    /** Returns an empty gauge whose samples are the values at their instants. */
    public static Gauge ofLevel() {
        return ofLevel("the gauge has no sample in that time");
    }

    static Gauge ofLevel(String emptyReason) {
        return new Gauge(/* coversIntervals= */ false, emptyReason);
    }

    /** Returns an empty gauge whose samples are the means of the intervals that begin at their times. */
    public static Gauge ofIntervals() {
        return new Gauge(/* coversIntervals= */ true, "the run ended before the first sample");
    }

    /** Adds a sample of the whole ring, which must not be earlier than the previous one. */
    public void add(Duration at, double value) {
        add(new Sample(at, value, Optional.empty(), value));
    }

    private void add(Sample next) {
        var last = samples.isEmpty() ? null : samples.get(samples.size() - 1);
        boolean hasChanged = last == null || last.highest != next.highest || last.mean != next.mean;
        if (hasChanged) {
            samples.add(next);
        }
    }

    /** Returns the samples that hold at some time in the periods, in time order. */
    private List<Sample> samplesIn(List<Period> periods) {
        var selected = new ArrayList<Sample>();
        for (var period : periods) {
            int first = indexAt(period.from());
            int last = indexAt(coversIntervals ? period.until().minusNanos(1) : period.until());
            selected.addAll(samples.subList(Math.max(0, first), Math.max(first, last) + 1));
        }
        return selected;
    }

    /**
     * Sets a function that predicts the peak in some periods. {@link #peak} returns that prediction if it exceeds all
     * samples.
     */
    public void setForecast(Function<List<Period>, Optional<Sample>> peak) {
        forecast = peak;
    }

    /** Returns the earliest of the highest samples in the periods. */
    public Optional<Sample> peak(List<Period> periods) {
        return Stream.concat(samplesIn(periods).stream(), forecast.apply(periods).stream())
                .reduce((best, next) -> next.highest > best.highest ? next : best);
    }

    /** Returns the last sample in the periods. */
    public Optional<Sample> lastSample(List<Period> periods) {
        return samplesIn(periods).stream().reduce((earlier, later) -> later);
    }

    /** Returns the mean over the nodes and over the periods, or NaN if they have no sample. */
    public double mean(List<Period> periods) {
        double sum = 0;
        double seconds = 0;
        for (var period : periods) {
            int last = indexAt(period.until());
            for (int i = Math.max(0, indexAt(period.from())); i <= last; i++) {
                double heldSeconds = periodOfSample(i, period).seconds();
                sum += heldSeconds * samples.get(i).mean;
                seconds += heldSeconds;
            }
        }
        return seconds > 0
                ? sum / seconds
                : lastSample(periods).map(Sample::mean).orElse(Double.NaN);
    }

    /** Returns the parts of the periods in which the highest value was at least a threshold, in time order. */
    public List<Period> periodsAtLeast(double threshold, List<Period> periods) {
        var parts = new ArrayList<Period>();
        for (var period : periods) {
            int last = indexAt(period.until());
            for (int i = Math.max(0, indexAt(period.from())); i <= last; i++) {
                if (samples.get(i).highest >= threshold) {
                    parts.add(periodOfSample(i, period));
                }
            }
        }
        return Period.union(parts);
    }

    private Period periodOfSample(int index, Period period) {
        var until = index + 1 < samples.size() ? samples.get(index + 1).at : period.until();
        return new Period(samples.get(index).at, until).intersect(period);
    }

    /** Returns the index of the last sample at or before a time, or -1. */
    private int indexAt(Duration time) {
        return firstIndex(samples, sample -> sample.at.compareTo(time) > 0) - 1;
    }

    /**
     * Returns the index of the first item that matches, or the size of the list if none does. This is a binary search,
     * so all items after the first match must match too.
     */
    static <T> int firstIndex(List<T> items, Predicate<T> matches) {
        int low = 0;
        int high = items.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (matches.test(items.get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
