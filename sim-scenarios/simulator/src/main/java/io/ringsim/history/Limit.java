package io.ringsim.history;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The resource or wait that has determined a part of an operation's duration. Resources that were about equally busy
 * have the same time.
 *
 * @param node the node whose resource or setting it is
 * @param bytesPerSecond the rate of that resource, or 0 if it has none
 * @param time the part of the operation's duration
 */
@JsonIgnoreProperties(value = "setting", allowGetters = true)
public record Limit(Kind kind, NodeId node, long bytesPerSecond, Duration time) {
    /**
     * The kinds of limits. Each has a description, in which {@code %s} stands for the node, and a remedy, which is a
     * verb and a setting. Both parts of the remedy are empty unless an operator can change that setting. A limit of
     * the hardware has the keys below {@code model} that describe this hardware.
     *
     * <p>The order of the constants matters. The four stream throttles come first (see {@link Limit#isThrottle}). The
     * kinds before {@link #BUSY_DISK} are measured for the streams alone, and take precedence over the saturation of a
     * node by all its work.
     */
    public enum Kind {
        THROTTLE("stream throttle of %s", "raise", "model.stream_throughput_outbound"),
        INTER_DC_THROTTLE("inter-DC stream throttle of %s", "raise", "model.inter_dc_stream_throughput_outbound"),
        ENTIRE_THROTTLE("entire-SSTable throttle of %s", "raise", "model.entire_sstable_stream_throughput_outbound"),
        ENTIRE_INTER_DC_THROTTLE(
                "inter-DC entire-SSTable throttle of %s",
                "raise", "model.entire_sstable_inter_dc_stream_throughput_outbound"),
        REWRITING_CORE(
                "one core of %s per stream, rewriting rows",
                "raise", "model.streaming_connections_per_host", "cpu.per_rewritten_mib"),
        REWRITING_THREADS("receiving threads of %s, each rewriting rows", "", "", "cpu.per_rewritten_mib"),
        COPYING_CORE("one core of %s per stream", "", "", "cpu.per_streamed_mib"),
        LINK("bandwidth of the link to %s", "", ""),
        NETWORK_OUT("network interface of %s, sending", "", "", "network.bandwidth"),
        NETWORK_IN("network interface of %s, receiving", "", "", "network.bandwidth"),
        DISK_READ("disk of %s, reading", "", "", "disk.read"),
        DISK_WRITE("disk of %s, writing", "", "", "disk.write"),
        LATENCY(
                "round trips and losses of the link to %s",
                "raise", "model.stream_window", "network.latency", "network.inter_dc_latency"),
        BUSY_DISK("saturated disk of %s", "", "", "disk.read", "disk.write", "disk.iops"),
        BUSY_CPU("saturated CPU of %s", "", "", "cpu.cores"),
        BUSY_NETWORK("saturated network interface of %s", "", "", "network.bandwidth"),
        SESSION_OVERHEAD("round trips of sessions and files; no resource was saturated", "", ""),
        COMPACTION_THROTTLE("compaction throttle of %s", "raise", "model.compaction_throughput"),
        DISK_COPY("disk of %s, rewriting SSTables", "", "", "disk.read", "disk.write"),
        CLEANUP_CORES("one core of %s per SSTable, rewriting rows", "", "", "cpu.per_rewritten_mib"),
        VALIDATION("Merkle tree validation", "", "", "disk.read"),
        RING_DELAY("ring delay", "lower", "model.ring_delay"),
        JOIN_DELAYS(
                "ring delay and waits for gossip to settle", "lower", "model.ring_delay and model.gossip_settle_wait"),
        REPLACE_DELAY("replace delay and ring delay", "lower", "model.replace_delay and model.ring_delay"),
        FIXED_DELAY("fixed wait of the protocol", "", ""),
        DOWNTIME("drain, downtime and start-up of %s", "lower", "the key down: of the step"),
        STALL("stalled by a fault at %s", "", ""),
        POLICY("rate of the stream policy of %s", "change", "model.stream_policy"),
        FAILED_SESSION("stalled stream with %s, until its session failed", "", ""),
        RESUMPTION("wait to resume the stream with %s", "", ""),
        NEXT_ATTEMPT("wait for the next attempt", "", ""),
        COORDINATION("waiting for other nodes or the disk", "", "");

        private final String text;
        private final String verb;
        private final String setting;

        @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
        private final List<String> hardwareKeys;

        Kind(String text, String verb, String setting, String... hardwareKeys) {
            this.text = text;
            this.verb = verb;
            this.setting = setting;
            this.hardwareKeys = List.of(hardwareKeys);
        }

        public List<String> hardwareKeys() {
            return hardwareKeys;
        }
    }

    /** Returns a limit that has no rate. Its time is zero until {@link #withTime} sets it. */
    static Limit of(Kind kind, NodeId node) {
        return of(kind, node, /* bytesPerSecond= */ 0);
    }

    /** Returns a limit with a rate. Its time is zero until {@link #withTime} sets it. */
    static Limit of(Kind kind, NodeId node, long bytesPerSecond) {
        return new Limit(kind, node, bytesPerSecond, Duration.ZERO);
    }

    /** Returns the setting with which an operator can shorten this time, or an empty string if there is none. */
    @JsonProperty
    public String setting() {
        return kind.setting;
    }

    /** Returns whether the limit is a throughput setting, which nodetool can change while the node runs. */
    @JsonIgnore
    public boolean isThrottle() {
        return kind.compareTo(Kind.ENTIRE_INTER_DC_THROTTLE) <= 0 || kind == Kind.COMPACTION_THROTTLE;
    }

    /** Returns a text such as {@code stream throttle of n2 at 24 MiB/s}. */
    public String cause() {
        return kind.text.replace("%s", node.value())
                + (bytesPerSecond == 0 ? "" : " at " + Amounts.bytes(bytesPerSecond) + "/s");
    }

    /** Returns the cause without its node and its details, for a table: {@code stream throttle}. */
    public String briefCause() {
        // Removes the mention of the node, a trailing clause about rewriting, and anything after ";" or "and".
        return kind.text
                .replaceAll(" (of|to) %s|, (each )?rewriting.*| with %s.*|;.*| and .*", "")
                .replace("%s", node.value());
    }

    /** Returns the cause, and its remedy if it has one: {@code stream throttle of n2 at 24 MiB/s (raise ...)}. */
    public String describe() {
        return cause() + (kind.setting.isEmpty() ? "" : " (" + kind.verb + " " + kind.setting + ")");
    }

    /**
     * Returns this limit for an operation in which more connections per host give more receiving threads. If those
     * threads are the limit, the result recommends more connections.
     */
    Limit withConnectionsAsRemedy() {
        return kind == Kind.REWRITING_THREADS ? new Limit(Kind.REWRITING_CORE, node, bytesPerSecond, time) : this;
    }

    /** Adds up the times of each resource or wait, and returns those that took any time, the longest first. */
    static List<Limit> sum(List<Limit> limits) {
        var times = new LinkedHashMap<Limit, Duration>();
        limits.forEach(limit -> times.merge(limit.withTime(Duration.ZERO), limit.time(), Duration::plus));
        return times.entrySet().stream()
                .map(total -> total.getKey().withTime(total.getValue()))
                .filter(limit -> limit.time().isPositive())
                .sorted(Comparator.comparing(Limit::time).reversed())
                .toList();
    }

    Limit withTime(Duration newTime) {
        return new Limit(kind, node, bytesPerSecond, newTime);
    }
}
