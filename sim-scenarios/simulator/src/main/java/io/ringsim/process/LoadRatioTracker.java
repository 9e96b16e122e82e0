package io.ringsim.process;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.TableId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Compares each routing of the background traffic with the first one, for the {@link LoadRatio}. Not thread-safe. */
final class LoadRatioTracker {
    /** A shorter state of the ring is no peak. For a moment, gossip shows a node that has left as unreachable. */
    private static final Duration PEAK_LENGTH_MIN = Duration.ofSeconds(5);

    private final RunningRing ring;
    private final Map<TableId, TrafficShares> firstShares = new TreeMap<>();
    private final Map<String, Double> latestRatios = new TreeMap<>();
    private final Map<String, Double> peakRatios = new TreeMap<>();
    private Duration ringChangedAt = Duration.ZERO;
    private double firstRate;
    private double highestRate;

    LoadRatioTracker(RunningRing ring) {
        this.ring = ring;
    }

    /**
     * Records a new routing.
     *
     * @param rate the requests per second that clients send to all tables
     */
    void record(Map<TableId, TrafficShares> shares, double rate, boolean hasRingChanged) {
        if (ring.now().minus(ringChangedAt).compareTo(PEAK_LENGTH_MIN) >= 0) {
            latestRatios.forEach((datacenter, ratio) -> peakRatios.merge(datacenter, ratio, Math::max));
        }
        ringChangedAt = hasRingChanged ? ring.now() : ringChangedAt;
        shares.forEach(firstShares::putIfAbsent);
        var before = busiestNodes(firstShares, shares);
        double busiestBefore = before.values().stream().reduce(0.0, Math::max);
        if (busiestBefore == 0) {
            return;
        }
        firstRate = firstRate > 0 ? firstRate : rate;
        highestRate = Math.max(highestRate, rate);
        busiestNodes(shares, shares).forEach((datacenter, requests) -> {
            double base = before.getOrDefault(datacenter, 0.0);
            if (base > 0 || requests > 0 || latestRatios.containsKey(datacenter)) {
                latestRatios.put(datacenter, requests / (base > 0 ? base : busiestBefore));
            }
        });
    }

    /** Returns the requests per second of each datacenter's busiest node, under one routing and the rates of another. */
    private Map<String, Double> busiestNodes(Map<TableId, TrafficShares> routing, Map<TableId, TrafficShares> rates) {
        var busiest = new TreeMap<String, Double>();
        for (var node : ring.nodes()) {
            double requests = 0;
            for (var table : firstShares.keySet()) {
                requests += requireNonNull(routing.get(table)).requestsOf(node.id(), requireNonNull(rates.get(table)));
            }
            busiest.merge(node.location().datacenter(), requests, Math::max);
        }
        return busiest;
    }

    Optional<LoadRatio> result() {
        var ratios = new TreeMap<String, LoadRatio.Ratio>();
        latestRatios.forEach((datacenter, end) -> ratios.put(
                datacenter, new LoadRatio.Ratio(end, Math.max(end, peakRatios.getOrDefault(datacenter, 0.0)))));
        return ratios.isEmpty() ? Optional.empty() : Optional.of(new LoadRatio(ratios, highestRate / firstRate));
    }
}
