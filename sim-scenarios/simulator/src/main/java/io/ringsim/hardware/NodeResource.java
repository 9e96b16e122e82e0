package io.ringsim.hardware;

import java.util.Locale;

/** A resource of a simulated node, for which requests, streams, compaction and hints compete. */
public enum NodeResource {
    /** All cores together. */
    CPU("CPU"),
    /** The disk's time, not its space. */
    DISK("disk"),
    /** The receiving side of the network interface. */
    NETWORK_IN("network in"),
    /** The sending side of the network interface. */
    NETWORK_OUT("network out");

    private final String label;

    NodeResource(String label) {
        this.label = label;
    }

    /** {@return the name in tables and messages} */
    public String label() {
        return label;
    }

    /** {@return the first part of the names of the resource's metrics, such as {@code cpu} in {@code cpu.peak}} */
    public String metricPrefix() {
        return this == DISK ? "disk_busy" : name().toLowerCase(Locale.ROOT);
    }
}
