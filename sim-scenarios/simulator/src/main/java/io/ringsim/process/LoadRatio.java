package io.ringsim.process;

import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The declared requests that the busiest node serves as a replica, divided by those of the busiest node at the start.
 * Both sides of the ratio have the same client rates, so it depends only on the ring and on the routing, and on no
 * hardware. Immutable and thread-safe.
 *
 * @param datacenters the ratios of each datacenter that serves requests. A datacenter that served none at the start is
 *     compared with the busiest node of the whole ring.
 * @param rateGrowth the highest client rate of the run divided by the first rate above zero; at least 1
 */
public record LoadRatio(SortedMap<String, Ratio> datacenters, double rateGrowth) {
    /** A smaller difference between two ratios comes from rounding, or from the order of equally near replicas. */
    public static final double TOLERANCE = 0.01;

    /**
     * The ratios of one datacenter.
     *
     * @param end the ratio when the traffic ends
     * @param peak the highest ratio that has lasted for some seconds, or the end; faults and pending ranges count
     */
    public record Ratio(double end, double peak) {}

    public LoadRatio {
        datacenters = Collections.unmodifiableSortedMap(new TreeMap<>(datacenters));
    }

    /** Returns the highest ratio of any datacenter, multiplied by the growth of the client rate. */
    public double highest() {
        return rateGrowth
                * datacenters.values().stream().mapToDouble(Ratio::peak).max().orElse(1);
    }

    /** Returns a sentence without a full stop, such as {@code The busiest node serves 1.33 times today's requests}. */
    public String describe() {
        var text = new StringJoiner(", ", "The busiest node serves ", "");
        String unit = " times today's requests";
        for (var entry : datacenters.entrySet()) {
            var ratio = entry.getValue();
            String place = datacenters.size() > 1 ? " in " + entry.getKey() : "";
            boolean hasPeak = ratio.peak > Math.max(1, ratio.end) + TOLERANCE;
            String peak = hasPeak ? " (" + format(ratio.peak) + " at the peak)" : "";
            text.add(format(ratio.end) + unit + place + peak);
            unit = " times";
        }
        if (rateGrowth > 1 + TOLERANCE) {
            text.add(
                    "at equal client rates; the rate itself rises to " + format(rateGrowth) + " times its first value");
        }
        return text.toString();
    }

    private static String format(double ratio) {
        return String.format(Locale.ROOT, "%.2f", ratio);
    }
}
