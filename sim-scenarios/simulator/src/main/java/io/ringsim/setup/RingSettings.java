package io.ringsim.setup;

import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.gossip.cassandra.GossipSettings;
import io.ringsim.gossip.cassandra.WireFormat;
import io.ringsim.gossip.simulated.ClusterSettings;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.host.setting.Tuning;
import io.ringsim.network.simulated.NetworkSettings;
import io.ringsim.operation.OperationSettings;
import io.ringsim.ring.Improvement;
import io.ringsim.runtime.SchedulingPolicy;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.storage.sized.StorageSettings;
import io.ringsim.streaming.StreamingSettings;
import java.util.List;

/**
 * The settings of all subsystems of a simulated ring. Start from {@link #defaults} and change parts with the
 * {@code with} methods. Immutable and thread-safe.
 *
 * @param policy the order in which the simulation runs actors that are ready at the same time
 * @param tuning the settings of each node's subsystems, which a host has too. A crash can lose acknowledged writes unless
 *     the commit log is fsynced before the acknowledgement
 * @param membership the membership protocol
 * @param cluster the settings of the Akka Cluster model; used only with {@link MembershipKind#CLUSTER}
 * @param gossip the gossip settings, whose timeouts the ring scales to its ring delay; used only with
 *     {@link MembershipKind#GOSSIP}
 * @param storage the speed and capacity of the disks, and the size model of size-only tables
 * @param network the latency, loss and bandwidth of the network
 * @param costs the CPU of each node, and the cost of requests and streams
 */
public record RingSettings(
        SchedulingPolicy policy,
        Tuning tuning,
        MembershipKind membership,
        ClusterSettings cluster,
        GossipSettings gossip,
        StorageSettings storage,
        NetworkSettings network,
        ServiceCosts costs) {
    /** {@return the default settings, which are those of {@link Profile#RINGSIM} and of a scenario file} */
    public static RingSettings defaults() {
        return of(Profile.RINGSIM);
    }

    /**
     * Returns the settings of a profile. A scenario file that names the profile has the same defaults.
     *
     * @param profile the profile; the Cassandra versions use their gossip, and {@link Profile#RINGSIM} uses the model of
     *     the cluster layer
     */
    public static RingSettings of(Profile profile) {
        var membership = profile.has(Improvement.CLUSTER_LAYER) ? MembershipKind.CLUSTER : MembershipKind.GOSSIP;
        // The receiver of 0.6 stores the files that the sender has split (IncomingStreamReader#read).
        var costs = profile == Profile.V0_6 ? ServiceCosts.DEFAULTS.withoutRewriting() : ServiceCosts.DEFAULTS;
        return new RingSettings(
                SchedulingPolicy.SEEDED,
                tuningOf(profile),
                membership,
                ClusterSettings.defaults(List.of()),
                gossipOf(profile),
                storageOf(profile),
                NetworkSettings.defaults(),
                costs);
    }

    private static Tuning tuningOf(Profile profile) {
        var engine = profile.withImprovements(EngineSettings.simulated())
                .withSync(profile.commitLogSync())
                .withStreamEntireSSTables(profile.streamsEntireSSTables());
        var tuning = new Tuning(engine, profile.streaming(), profile.operations(), profile.requests());
        return SettingTable.COMPACTION_THROUGHPUT.with(tuning, profile.compactionThroughput());
    }

    /**
     * Returns the gossip settings without seeds, which the ring adds. The releases since 3.11 differ in their wire format, and
     * in the number of ring delays after which they evict a silent joining node.
     */
    private static GossipSettings gossipOf(Profile profile) {
        String release = profile + ".0";
        return switch (profile) {
            case V0_6 -> GossipSettings.profile06(List.of());
            case V2_1 -> GossipSettings.profile21(List.of());
            case V3_11 -> GossipSettings.ofRelease(release, WireFormat.V2_1, /* failedBootstrapDelays= */ 1, List.of());
            case V4_0 -> GossipSettings.ofRelease(release, WireFormat.V4_1, /* failedBootstrapDelays= */ 2, List.of());
            case V5_0 -> GossipSettings.ofRelease(release, WireFormat.V4_1, /* failedBootstrapDelays= */ 10, List.of());
            case V4_1, RINGSIM -> GossipSettings.profile41(List.of());
        };
    }

    private static StorageSettings storageOf(Profile profile) {
        var defaults = StorageSettings.defaults();
        return defaults.withModel(defaults.model().withEntireSSTables(profile.streamsEntireSSTables()))
                .withCleanupBytesPerSecond(profile.compactionThroughput())
                .withChecksStreamSpace(profile.isAtLeast(Profile.V5_0))
                .withRejectsOversizedStreams(profile.has(Improvement.REJECTS_OVERSIZED_STREAMS));
    }

    /** {@return the settings of topology operations, such as the ring delay} */
    public OperationSettings operations() {
        return tuning.operations();
    }

    /** {@return the coordinator settings for client requests, such as timeouts and hints} */
    public CoordinatorSettings requests() {
        return tuning.requests();
    }

    /** {@return the streaming settings} */
    public StreamingSettings streaming() {
        return tuning.streaming();
    }

    /** {@return the storage engine settings for row tables} */
    public EngineSettings engine() {
        return tuning.engine();
    }

    /**
     * Returns a copy with the tuning that a user has configured, and with the storage settings that follow from it.
     * Consistent range movement stays off if these settings have it off.
     */
    public RingSettings withUserTuning(Tuning other) {
        var operations = other.operations();
        boolean isStrict = operations().consistentRangeMovement() && operations.consistentRangeMovement();
        var newTuning = other.with(other.streamingInEffect()).with(operations.withConsistentRangeMovement(isStrict));
        var newStorage = storage.withCleanupBytesPerSecond(
                        other.engine().compaction().throughput())
                .withModel(storage.model().withEntireSSTables(other.engine().streamEntireSSTables()));
        return with(newTuning).with(newStorage);
    }

    /** {@return a copy with the given settings of each node's subsystems} */
    public RingSettings with(Tuning other) {
        return new RingSettings(policy, other, membership, cluster, gossip, storage, network, costs);
    }

    /** {@return a copy with the given scheduling policy} */
    public RingSettings with(SchedulingPolicy other) {
        return new RingSettings(other, tuning, membership, cluster, gossip, storage, network, costs);
    }

    /** {@return a copy with the given operation settings} */
    public RingSettings with(OperationSettings other) {
        return with(tuning.with(other));
    }

    /** {@return a copy with the given settings of the Akka Cluster model} */
    public RingSettings with(ClusterSettings other) {
        return new RingSettings(policy, tuning, membership, other, gossip, storage, network, costs);
    }

    /** {@return a copy with the given membership protocol} */
    public RingSettings with(MembershipKind other) {
        return new RingSettings(policy, tuning, other, cluster, gossip, storage, network, costs);
    }

    /** {@return a copy with the given gossip settings} */
    public RingSettings with(GossipSettings other) {
        return new RingSettings(policy, tuning, membership, cluster, other, storage, network, costs);
    }

    /** {@return a copy with the given streaming settings} */
    public RingSettings with(StreamingSettings other) {
        return with(tuning.with(other));
    }

    /** {@return a copy with the given disk settings} */
    public RingSettings with(StorageSettings other) {
        return new RingSettings(policy, tuning, membership, cluster, gossip, other, network, costs);
    }

    /** {@return a copy whose storage engine uses the given commit log sync mode} */
    public RingSettings with(SyncMode other) {
        return with(tuning.with(engine().withSync(other)));
    }

    /** {@return a copy with the given network settings} */
    public RingSettings with(NetworkSettings other) {
        return new RingSettings(policy, tuning, membership, cluster, gossip, storage, other, costs);
    }

    /** {@return a copy with the given CPU and service costs} */
    public RingSettings with(ServiceCosts other) {
        return new RingSettings(policy, tuning, membership, cluster, gossip, storage, network, other);
    }
}
