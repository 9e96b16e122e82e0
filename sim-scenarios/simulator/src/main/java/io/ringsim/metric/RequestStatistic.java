package io.ringsim.metric;

import java.util.Locale;

/** What a metric computes from a group of requests. */
public enum RequestStatistic {
    REQUESTS,
    THROUGHPUT,
    FAILED,
    ERROR_RATE,
    AVAILABILITY,
    OUTAGE,
    MEAN,
    P50(0.5),
    P95(0.95),
    P99(0.99),
    P999(0.999),
    MAX,
    STALE_READS,
    STALE_RATE,
    STALE_AGE,
    INCOMPLETE_READS,
    INCOMPLETE_RATE;

    private final double quantile;

    RequestStatistic() {
        this(0);
    }

    RequestStatistic(double quantile) {
        this.quantile = quantile;
    }

    /** Returns the quantile of a percentile, and 0 for any other statistic. */
    public double quantile() {
        return quantile;
    }

    /**
     * Returns whether a sample of the requests is insufficient for this statistic. A sample misses rare events. Within
     * one window, a sample has so few requests that only the statistics of failures are reliable.
     */
    public boolean needsEveryRequest(boolean isPerWindow) {
        return switch (this) {
            case FAILED, ERROR_RATE, AVAILABILITY, OUTAGE -> false;
            case P999, MAX, STALE_READS, STALE_AGE, INCOMPLETE_READS -> true;
            default -> isPerWindow;
        };
    }

    /** Returns whether this statistic is a latency, which declared traffic does not have. */
    public boolean isLatency() {
        return quantile > 0 || this == MEAN || this == MAX;
    }

    /** Returns whether this statistic changes if a request fails instead of succeeding, also for declared traffic. */
    public boolean countsErrors() {
        return switch (this) {
            case THROUGHPUT, FAILED, ERROR_RATE, AVAILABILITY, OUTAGE -> true;
            default -> false;
        };
    }

    boolean countsIncompleteReads() {
        return this == INCOMPLETE_READS || this == INCOMPLETE_RATE;
    }

    /** Returns the name of the metric of all requests. */
    String metricName() {
        return "clients." + name().toLowerCase(Locale.ROOT);
    }
}
