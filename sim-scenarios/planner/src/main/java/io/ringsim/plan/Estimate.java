package io.ringsim.plan;

import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.sized.StorageSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The estimated duration of an operation. All peers stream concurrently, so the bottleneck determines the duration. The
 * bottleneck is a sender's stream throttle, network or disk, or a receiver's network, disk or CPU.
 *
 * @param low the duration if the operation has the bottleneck to itself
 * @param likely the duration if a tenth of the bottleneck's capacity is lost to per-file overhead, compaction and other
 *     traffic
 * @param high the duration if half of that capacity is lost
 * @param waits the operation's fixed delays, such as the ring delay, which all three durations include
 * @param settings the settings that must be raised to halve the streaming time, the bottleneck first; empty if hardware
 *     is the bottleneck
 */
public record Estimate(
        Duration low, Duration likely, Duration high, Duration waits, String limitedBy, List<Limit> settings) {
    static final Estimate NONE =
            new Estimate(Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO, "", List.of());

    private static final double LIKELY_SHARE = 0.9;
    private static final double HIGH_SHARE = 0.5;

    public Estimate {
        settings = List.copyOf(settings);
    }

    /** A resource of a node that limits throughput. */
    public enum Resource {
        STREAM("outbound", "stream_throughput_outbound"),
        INTER_DC("outbound to other datacenters", "inter_dc_stream_throughput_outbound"),
        ENTIRE("entire SSTables outbound", "entire_sstable_stream_throughput_outbound"),
        ENTIRE_INTER_DC("entire SSTables to other datacenters", "entire_sstable_inter_dc_stream_throughput_outbound"),
        COMPACTION("compaction", "compaction_throughput"),
        NETWORK_OUT("network", ""),
        NETWORK_IN("network", ""),
        LINK("link between datacenters", ""),
        DISK_READ("disk read", ""),
        DISK_WRITE("disk write", ""),
        CPU("CPU, rewriting rows at", ""),
        CORE("CPU, rewriting the rows of one session at", "");

        private final String text;
        private final String setting;

        Resource(String text, String setting) {
            this.text = text;
            this.setting = setting;
        }

        /** Returns the name in cassandra.yaml since 4.1, or an empty string for hardware. */
        public String setting() {
            return setting;
        }
    }

    /** A node's resource with its rate. */
    public record Limit(NodeId node, Resource resource, long bytesPerSecond) {
        @Override
        public String toString() {
            return node + " " + resource.text + " " + Amounts.bytes(bytesPerSecond) + "/s";
        }
    }

    /** Returns the estimate for a named delay, and the given seconds of work on each resource. */
    static Estimate of(String delayName, Duration waits, Map<Limit, Double> seconds) {
        var slowestFirst = new ArrayList<>(seconds.entrySet());
        slowestFirst.sort(Map.Entry.<Limit, Double>comparingByValue().reversed());
        double slowest = slowestFirst.isEmpty() ? 0 : slowestFirst.get(0).getValue();
        var causes = new ArrayList<String>();
        if (slowest < waits.toMillis() / 1e3) {
            causes.add(delayName + " " + Amounts.duration(waits));
        }
        slowestFirst.stream()
                .limit(1)
                .forEach(first -> causes.add(first.getKey().toString()));
        var settings = new LinkedHashMap<Resource, Limit>();
        slowestFirst.stream()
                .takeWhile(each -> each.getValue() > slowest / 2
                        && !each.getKey().resource.setting.isEmpty())
                .forEach(each -> settings.putIfAbsent(each.getKey().resource, each.getKey()));
        return new Estimate(
                waits.plus(seconds(slowest)),
                waits.plus(seconds(slowest / LIKELY_SHARE)),
                waits.plus(seconds(slowest / HIGH_SHARE)),
                waits,
                String.join(", then ", causes),
                List.copyOf(settings.values()));
    }

    Estimate plusDowntime(Duration downtime) {
        return new Estimate(
                low.plus(downtime),
                likely.plus(downtime),
                high.plus(downtime),
                waits.plus(downtime),
                "drain, then down for " + Amounts.duration(downtime),
                settings);
    }

    /** Returns the seconds of work that streams cause on each limited resource ({@code StreamManager.StreamRateLimiter}). */
    static Map<Limit, Double> work(
            List<Plan.PeerPlan> peers,
            Function<NodeId, Speeds> speedsOf,
            Function<NodeId, StorageSettings> disks,
            Predicate<Plan.PeerPlan> isRemote) {
        var work = new LinkedHashMap<Limit, Double>();
        for (var peer : peers) {
            var speeds = speedsOf.apply(peer.from());
            var receiver = speedsOf.apply(peer.to());
            var whole = speeds.entire().orElse(speeds.streams());
            long entire = speeds.entire().isPresent() ? peer.entireBytes() : 0;
            add(work, new Limit(peer.from(), Resource.STREAM, speeds.streams().outbound()), peer.bytes() - entire);
            add(work, new Limit(peer.from(), Resource.ENTIRE, whole.outbound()), entire);
            if (isRemote.test(peer)) {
                add(
                        work,
                        new Limit(
                                peer.from(), Resource.INTER_DC, speeds.streams().interDc()),
                        peer.bytes() - entire);
                add(work, new Limit(peer.from(), Resource.ENTIRE_INTER_DC, whole.interDc()), entire);
            }
            add(work, new Limit(peer.from(), Resource.NETWORK_OUT, speeds.bandwidth()), peer.bytes());
            add(
                    work,
                    new Limit(
                            peer.from(),
                            Resource.DISK_READ,
                            disks.apply(peer.from()).readBytesPerSecond()),
                    peer.bytes());
            add(work, new Limit(peer.to(), Resource.NETWORK_IN, receiver.bandwidth()), peer.bytes());
            add(
                    work,
                    new Limit(
                            peer.to(),
                            Resource.DISK_WRITE,
                            disks.apply(peer.to()).writeBytesPerSecond()),
                    peer.bytes());
            long sections = peer.bytes() - peer.entireBytes();
            add(work, new Limit(peer.to(), Resource.CPU, receiver.rewriting() * receiver.cores()), sections);
            if (receiver.rewriting() > 0 && sections > 0) {
                work.merge(
                        new Limit(peer.to(), Resource.CORE, receiver.rewriting()),
                        (double) sections / receiver.rewriting(),
                        Math::max);
            }
        }
        // A session sends one file at a time, so its two kinds of files add up although their limits are separate.
        for (var peer : peers) {
            var speeds = speedsOf.apply(peer.from());
            if (speeds.entire().isEmpty()) {
                continue;
            }
            var whole = speeds.entire().get();
            var session = new LinkedHashMap<Limit, Double>();
            add(
                    session,
                    new Limit(peer.from(), Resource.STREAM, speeds.streams().outbound()),
                    peer.bytes() - peer.entireBytes());
            add(session, new Limit(peer.from(), Resource.ENTIRE, whole.outbound()), peer.entireBytes());
            double both =
                    session.values().stream().mapToDouble(Double::doubleValue).sum();
            session.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .ifPresent(slower -> work.merge(slower.getKey(), both, Math::max));
        }
        return work;
    }

    static void add(Map<Limit, Double> work, Limit limit, long bytes) {
        if (limit.bytesPerSecond > 0 && bytes > 0) {
            work.merge(limit, (double) bytes / limit.bytesPerSecond, Double::sum);
        }
    }

    private static Duration seconds(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1e3));
    }
}
