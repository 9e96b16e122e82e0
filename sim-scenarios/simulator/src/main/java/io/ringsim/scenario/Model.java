package io.ringsim.scenario;

import io.ringsim.data.TableOptions;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.host.setting.Tuning;
import io.ringsim.network.simulated.Latency;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.SchedulingPolicy;
import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.setup.RingSettings;
import io.ringsim.setup.ServiceCosts;
import io.ringsim.setup.Shortcut;
import io.ringsim.streaming.StreamingSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The {@code model} section of a scenario. It has the settings that a real host would have too, and those that describe
 * the simulated hardware and the simulation itself.
 *
 * @param tuning the values of the {@link SettingTable}
 * @param gcGrace the minimum time for which the tables with rows keep tombstones
 * @param overrides the exceptions from the CPU, disk and network settings; a later one takes precedence
 * @param scheduling the order in which the actors run that are ready at the same instant
 * @param shortcuts the shortcuts that a run may take
 * @param statedKeys the hardware keys that the scenario file sets
 */
@Value.Builder
@CopyStyle
public record Model(
        Tuning tuning,
        Duration gossipInterval,
        double phiConvictThreshold,
        Network network,
        Disk disk,
        ServiceCosts costs,
        Duration gcGrace,
        ModelPlugins plugins,
        List<ModelOverride> overrides,
        SchedulingPolicy scheduling,
        Set<Shortcut> shortcuts,
        StatedKeys statedKeys)
        implements WithModel {
    /**
     * The names of some keys, such as {@code disk.read}. They distinguish a default from an equal value that a user has
     * set. They affect only messages, so all instances are equal, and a model equals its written form, which has every key.
     */
    public record StatedKeys(List<String> names) {
        public static final StatedKeys NONE = new StatedKeys(List.of());

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof StatedKeys;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    /**
     * The network between the nodes.
     *
     * @param bandwidth the bandwidth of each node's network interface, shared by all its links
     * @param loss the fraction of messages lost, from 0 to 1
     */
    public record Network(Latency latency, Latency interDcLatency, Rate bandwidth, double loss) {}

    /**
     * The disk of each node.
     *
     * @param capacity the capacity in bytes, or {@link #UNKNOWN}
     * @param capacities the capacities of the nodes whose disks differ
     */
    public record Disk(Rate read, Rate write, long capacity, SortedMap<NodeId, Long> capacities) {
        /** The capacity of a disk of unknown size, which never fills up in a run. */
        public static final long UNKNOWN = Long.MAX_VALUE;

        public Disk {
            capacities = Collections.unmodifiableSortedMap(new TreeMap<>(capacities));
        }

        public Disk(Rate read, Rate write, long capacity) {
            this(read, write, capacity, new TreeMap<>());
        }

        public long capacityOf(NodeId node) {
            return capacities.getOrDefault(node, capacity);
        }
    }

    /** Returns a copy for a run with steps that are not known in advance: each request and each file is sent by itself. */
    public Model withEveryRequestAndFile() {
        return without(Shortcut.SAMPLE_REQUESTS).without(Shortcut.BUNDLE_FILES);
    }

    /** Returns a copy in which a shortcut is off. */
    public Model without(Shortcut shortcut) {
        var keptShortcuts = EnumSet.allOf(Shortcut.class);
        keptShortcuts.retainAll(shortcuts);
        keptShortcuts.remove(shortcut);
        return withShortcuts(keptShortcuts);
    }

    public Duration ringDelay() {
        return tuning.operations().ringDelay();
    }

    /** Returns the streaming settings in effect. Limits for entire SSTables apply only if those are streamed. */
    public StreamingSettings streaming() {
        return tuning.streamingInEffect();
    }

    /** Returns the model with the overrides that apply to a node. A node without a location has none. */
    public Model forNode(NodeId node, @Nullable Location location) {
        return applyOverrides(override -> location != null && override.matches(node, location));
    }

    /**
     * Returns the settings of the links from one datacenter to another, or within one. Both latencies of the result apply
     * to these links, and its bandwidth is shared by all of them.
     */
    public Network links(String from, String to) {
        var latency = from.equals(to) ? network.latency() : network.interDcLatency();
        return withNetwork(new Network(latency, latency, Rate.UNLIMITED, network.loss()))
                .applyOverrides(override -> override.connects(from, to))
                .network();
    }

    private Model applyOverrides(Predicate<ModelOverride> applies) {
        var model = this;
        for (var override : overrides) {
            if (applies.test(override)) {
                model = override.change().apply(model);
            }
        }
        return model;
    }

    /** Returns the common network settings, followed by the result of applying each override to them. */
    public Stream<Network> networks() {
        return Stream.concat(
                Stream.of(network),
                overrides.stream().map(override -> override.change().apply(this).network()));
    }

    /** Returns whether no link loses messages without a fault. */
    public boolean isLossless() {
        return networks().allMatch(network -> network.loss() == 0);
    }

    /** Returns the default model of the profile, whose values are those of {@link RingSettings#of}. */
    public static Model defaults(Profile profile) {
        var settings = RingSettings.of(profile);
        var network = settings.network();
        var disk = settings.storage();
        return new Model(
                settings.tuning(),
                settings.gossip().interval(),
                settings.gossip().failureDetection().threshold(),
                new Network(
                        network.sameDatacenter().latency(),
                        network.betweenDatacenters().latency(),
                        new Rate(network.egress()),
                        network.sameDatacenter().loss()),
                new Disk(new Rate(disk.readBytesPerSecond()), new Rate(disk.writeBytesPerSecond()), disk.capacity()),
                settings.costs(),
                TableOptions.defaults().gcGrace(),
                ModelPlugins.NONE,
                List.of(),
                SchedulingPolicy.SEEDED,
                EnumSet.allOf(Shortcut.class),
                StatedKeys.NONE);
    }
}
