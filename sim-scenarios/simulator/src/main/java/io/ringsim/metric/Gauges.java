package io.ringsim.metric;

import io.ringsim.hardware.NodeBacklog;
import io.ringsim.hardware.NodeResource;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The gauges of one run. A gauge that the run does not sample stays empty. Not thread-safe. */
public final class Gauges {
    /** The utilization, in percent, from which a resource counts as saturated. */
    public static final double SATURATED = 98;

    public final Gauge diskBytes = new Gauge(false);
    public final Gauge diskPercent = new Gauge(false);
    public final Gauge balance = new Gauge(false);

    /** The most live copies that any range lacks. */
    public final Gauge missingReplicas = new Gauge(false);

    /** 1 while hints are pending although no fault keeps them from their targets, otherwise 0. */
    public final Gauge drainingHints = new Gauge(false);

    private final Map<NodeResource, Gauge> utilization = new EnumMap<>(NodeResource.class);
    private final Map<NodeBacklog, Gauge> backlogs = new EnumMap<>(NodeBacklog.class);
    final SortedMap<String, Gauge> skews = new TreeMap<>();
    private final SortedMap<String, Gauge> plugins = new TreeMap<>();

    /** Returns the utilization of a resource, in percent. */
    public Gauge of(NodeResource resource) {
        return utilization.computeIfAbsent(resource, any -> new Gauge(true));
    }

    public Gauge of(NodeBacklog backlog) {
        return backlogs.computeIfAbsent(backlog, any -> new Gauge(false));
    }

    public Gauge skewOf(String keyspace) {
        return skews.computeIfAbsent(keyspace, any -> new Gauge(false));
    }

    public Gauge ofPlugin(String name) {
        return plugins.computeIfAbsent(name, any -> new Gauge(false));
    }
}
