package io.ringsim.deployment;

import io.ringsim.data.TableId;
import io.ringsim.host.HostSettings.Tuning;
import io.ringsim.host.Profile;
import io.ringsim.host.Setting;
import io.ringsim.host.SettingTable;
import io.ringsim.input.MalformedText;
import io.ringsim.input.Suggestion;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.runtime.SeedRun;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.RingSettings;
import io.ringsim.setup.TokenAllocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * Builds a simple {@link RunningRing}: nodes n1, n2, ... spread over racks r1 to r3 of datacenter dc1, and one
 * keyspace {@code ks} with one table {@code t}. Obtain a builder from {@link RunningRing#of}. Not thread-safe.
 */
public final class RingBuilder {
    private static final int RACKS = 3;
    private static final TableId TABLE = new TableId("ks", "t");

    private final int nodes;
    private final Map<String, String> values = new TreeMap<>();
    private Partitioner partitioner = Profile.RINGSIM.partitioner();
    private int tokens = Profile.RINGSIM.numTokens();
    private Profile profile = Profile.RINGSIM;
    private boolean hasRandomTokens;
    private int replicationFactor = 3;
    private long bytesPerNode = 1L << 30;
    private int sstables = 8;
    private int rows;
    private int rowBytes;
    private long seed = SeedRun.current().map(run -> run.settings().seed()).orElse(42L);
    private RingSettings settings = RingSettings.defaults();

    RingBuilder(int nodes) {
        if (nodes < 1) {
            throw new IllegalArgumentException("a ring needs at least one node, but got " + nodes);
        }
        this.nodes = nodes;
    }

    /** Sets the replication factor of the keyspace, which uses SimpleStrategy. The default is 3. */
    public RingBuilder replicating(int factor) {
        replicationFactor = factor;
        return this;
    }

    /** Sets the number of tokens per node ({@code num_tokens}). The default is 16. */
    public RingBuilder tokens(int perNode) {
        tokens = perNode;
        return this;
    }

    /**
     * Generates all tokens from the seed. By default, profile {@code ringsim} and profiles 4.0 and later use Cassandra's
     * token allocator, or evenly spaced tokens for more than 1,000 initial members.
     */
    public RingBuilder randomTokens() {
        hasRandomTokens = true;
        return this;
    }

    /** Sets the partitioner. The default is Murmur3. */
    public RingBuilder partitioner(Partitioner other) {
        partitioner = other;
        return this;
    }

    /**
     * Sets the amount of size-only data on each node. The default is 1 GiB in 8 SSTables. Ignored if {@link #rows} is
     * set.
     *
     * @param bytes the bytes per node
     * @param inSSTables the number of SSTables per node
     */
    public RingBuilder data(long bytes, int inSSTables) {
        bytesPerNode = bytes;
        sstables = inSSTables;
        return this;
    }

    /**
     * Makes the table store real rows instead of only sizes. Client reads and workloads need real rows.
     *
     * @param count the number of rows in the whole table
     * @param bytesEach the size of each row's value, in bytes
     */
    public RingBuilder rows(int count, int bytesEach) {
        rows = count;
        rowBytes = bytesEach;
        return this;
    }

    /**
     * Sets the random seed, which determines the whole run. The default is the seed of the running
     * {@code @SimulationTest}, or else 42.
     */
    public RingBuilder seed(long other) {
        seed = other;
        return this;
    }

    /**
     * Sets the subsystem settings and the token allocator to those of a profile. The number of tokens and the partitioner
     * remain unchanged.
     *
     * @param name the name in scenario files, such as {@code 4.1}; the default is {@code ringsim}
     * @throws IllegalArgumentException if the profile is unknown
     */
    public RingBuilder profile(String name) {
        profile = Profile.of(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        "profile '" + name + "' is not known; use one of " + Profile.names()));
        return settings(RingSettings.of(profile));
    }

    /**
     * Sets a setting of all nodes, whatever the profile is, as in {@code set("model.ring_delay", "10s")}. The network,
     * the hardware and plug-ins are set through {@code RingScenario}.
     *
     * @param key the key of a scenario file
     * @param value the value, with its unit; {@link #start} checks it
     * @throws IllegalArgumentException if the key is not a setting of a node
     */
    public RingBuilder set(String key, String value) {
        var known = SettingTable.all().stream().map(RingBuilder::keyOf).toList();
        if (!known.contains(key)) {
            throw new IllegalArgumentException(
                    "'" + key + "' is not a setting of a node, and other keys need a RingScenario; "
                            + Suggestion.remedy(key, known));
        }
        values.put(key, value);
        return this;
    }

    private static String keyOf(Setting<?> setting) {
        return "model." + setting.name();
    }

    /** Sets the subsystem settings. The default is {@link RingSettings#defaults}. */
    @API(status = API.Status.INTERNAL)
    public RingBuilder settings(RingSettings other) {
        settings = other;
        return this;
    }

    /**
     * Starts the ring, and runs the simulation until all members are NORMAL.
     *
     * @return the running ring, which the caller must close
     * @throws IllegalArgumentException if a value of {@link #set} is invalid, or has no effect with the profile
     * @throws IllegalStateException if the members do not come up
     */
    public RunningRing start() {
        var ring = RunningRing.start(
                design(),
                values.isEmpty() ? settings : settings.tuned(tuning()),
                SimulationSettings.defaults().seed(seed));
        ring.allocateTokensWith(allocator());
        return ring;
    }

    private Tuning tuning() {
        var tuning = settings.tuning();
        for (var setting : SettingTable.all()) {
            var key = keyOf(setting);
            try {
                tuning = values.containsKey(key) ? setting.read(values.get(key), tuning, profile) : tuning;
            } catch (MalformedText invalid) {
                throw new IllegalArgumentException(
                        key + ": " + invalid.description() + "; " + invalid.remedy(), invalid);
            } catch (Setting.NoEffect unused) {
                throw new IllegalArgumentException(unused.description(key) + "; " + unused.remedy(), unused);
            }
        }
        return tuning;
    }

    private TokenAllocator allocator() {
        return hasRandomTokens ? TokenAllocation.RANDOM : TokenAllocation.defaultOf(profile);
    }

    RingDesign design() {
        var allocation = TokenAllocation.ofInitialRing(allocator(), partitioner, List.of(), seed);
        var members = new ArrayList<RingDesign.Member>();
        var bytes = new TreeMap<NodeId, Long>();
        var demands = IntStream.rangeClosed(1, nodes)
                .mapToObj(i -> new TokenAllocation.Demand(new NodeId("n" + i), location(i), tokens))
                .toList();
        allocation.balanceIfLarge(demands);
        for (var demand : demands) {
            var node = demand.node();
            members.add(new RingDesign.Member(
                    node, demand.location(), allocation.allocate(node, demand.location(), tokens)));
            bytes.put(node, bytesPerNode);
        }
        var options = new TreeMap<String, String>();
        options.put("replication_factor", Integer.toString(replicationFactor));
        return new RingDesign(
                partitioner,
                members,
                List.of(new Keyspace("ks", ReplicationStrategy.of("SimpleStrategy", options))),
                rows > 0 ? List.of() : List.of(new RingDesign.Table(TABLE, bytes, sstables)),
                rows > 0 ? List.of(new RingDesign.RowTable(TABLE, rows, rowBytes)) : List.of());
    }

    static Location location(int number) {
        return new Location("dc1", "r" + ((number - 1) % RACKS + 1));
    }
}
