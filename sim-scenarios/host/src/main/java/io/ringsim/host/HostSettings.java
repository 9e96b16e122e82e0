package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.data.TableMetadata;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.host.disk.DirectorySettings;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Tuning;
import io.ringsim.operation.OperationSettings;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.streaming.channel.DataChannelSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;
import org.immutables.value.Value;

/**
 * The settings of a {@link RingHost}. {@link #create} reads them from the keys of {@code ringsim.host}.
 * Immutable and thread-safe.
 *
 * <pre>{@code
 * RingHost start(ActorSystem<?> system) {
 *     var settings = HostSettings.create(system).withNodes("shop", 3).withDirectory(Path.of("ring"));
 *     return Ring.get(system).init(settings);
 * }
 * }</pre>
 *
 * @param ring the settings that must be the same on all hosts of the ring
 * @param location the datacenter and rack of the nodes that {@code locations} does not list. If no rack is configured, it
 *     has the rack {@code r1}, and stands for the rack that the host chooses, also in a request to add a node
 * @param choosesRack whether no rack is configured
 * @param locations the datacenters and racks of individual nodes; empty by default
 * @param directory the data directory, with a subdirectory for each node
 * @param nodes the nodes of this host in name order, each with its initial tokens; an empty list lets the node choose
 * @param joining how new nodes join the ring
 * @param tuning the settings of each node's subsystems
 * @param channels the TCP channels for streamed files. If empty (the default), files are sent as messages, which is
 *     slower. Either all hosts of a ring have channels, or none does
 * @param warnings the thresholds for disk warnings
 * @param clients the CQL ports. If empty (the default), only actors in this process can write and read
 * @param role the Akka Cluster role of the members that store data. If empty (the default), every member may. Without a
 *     cluster, the host stores data whatever the role is
 */
@Value.Builder
@CopyStyle
public record HostSettings(
        @API(status = API.Status.INTERNAL) RingSettings ring,
        Location location,
        @API(status = API.Status.INTERNAL) boolean choosesRack,
        SortedMap<NodeId, Location> locations,
        Path directory,
        SortedMap<NodeId, List<Token>> nodes,
        @API(status = API.Status.INTERNAL) Joining joining,
        @API(status = API.Status.INTERNAL) Tuning tuning,
        Optional<DataChannelSettings> channels,
        @API(status = API.Status.INTERNAL) DiskWarnings warnings,
        @API(status = API.Status.INTERNAL) Optional<ClientPorts> clients,
        Optional<String> role) {
    /**
     * The settings that must be the same on all hosts of a ring. Immutable.
     *
     * @param cluster the name of the ring
     * @param keyspaces the keyspaces that exist from the start
     * @param schema the tables that exist from the start
     */
    @API(status = API.Status.INTERNAL)
    public record RingSettings(
            String cluster, Partitioner partitioner, List<Keyspace> keyspaces, List<TableMetadata> schema) {
        /** Copies the lists into unmodifiable ones. */
        public RingSettings {
            keyspaces = List.copyOf(keyspaces);
            schema = List.copyOf(schema);
        }
    }

    /**
     * The settings for nodes that have never been members of the ring. Immutable.
     *
     * <p>The nodes of the hosts that found a ring are members from the start. All other nodes join later. In an
     * application's cluster, the seeds are {@code akka.cluster.seed-nodes}. If there are none, or if they run no hosts,
     * set {@code initialHosts}. A host without a cluster founds its ring alone.
     *
     * @param bootstrap whether the nodes stream their data from other nodes ({@code auto_bootstrap}); with the rules of
     *     Cassandra, as under {@code storage-conf.xml}, the nodes of a seed never do
     * @param seed whether this host is a seed, and so one of the founders of a new ring, even if no seed list names it
     * @param tokens the number of tokens of each node, at least 1 ({@code num_tokens})
     * @param allocateFor the number of replicas per datacenter for which tokens are allocated, or 0 for random tokens
     *     ({@code allocate_tokens_for_local_replication_factor}, default 3)
     * @param retry the delay before a failed bootstrap is retried
     * @param replaced for each replacing node of this host, the dead node that it replaces, which is the node itself if
     *     its directory was lost. Ignored once the node is a member ({@code cassandra.replace_address_first_boot})
     * @param forcesReplacement whether those replacements continue without the replicas that are down
     * @param initialHosts how many hosts without a ring must meet to found one, or 0 if only {@link RingHost.Init} founds
     *     it. If empty (the default), all seeds must meet
     */
    @API(status = API.Status.INTERNAL)
    public record Joining(
            boolean bootstrap,
            boolean seed,
            int tokens,
            int allocateFor,
            Duration retry,
            SortedMap<NodeId, NodeId> replaced,
            boolean forcesReplacement,
            OptionalInt initialHosts) {
        /**
         * Copies the map into an unmodifiable one.
         *
         * @throws IllegalArgumentException if {@code tokens} is less than 1, or {@code allocateFor} or {@code initialHosts} is negative
         */
        public Joining {
            replaced = Collections.unmodifiableSortedMap(new TreeMap<>(replaced));
            if (tokens < 1) {
                throw new IllegalArgumentException("a node needs at least one token, not " + tokens);
            }
            if (allocateFor < 0) {
                throw new IllegalArgumentException("allocateFor must not be negative: " + allocateFor);
            }
            if (initialHosts.orElse(0) < 0) {
                throw new IllegalArgumentException("initialHosts must not be negative: " + initialHosts.getAsInt());
            }
        }

        /** {@return the defaults: bootstrap with 16 tokens, as in Cassandra, and a retry after 30 seconds} */
        public static Joining defaults() {
            return new Joining(
                    /* bootstrap= */ true,
                    /* seed= */ false,
                    Profile.RINGSIM.numTokens(),
                    CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR,
                    Duration.ofSeconds(30),
                    Collections.emptySortedMap(),
                    /* forcesReplacement= */ false,
                    OptionalInt.empty());
        }

        /**
         * Returns a copy with other token settings.
         *
         * @param count the number of tokens of each node, at least 1
         * @param replicas the number of replicas per datacenter for which tokens are allocated, or 0 for random tokens
         * @throws IllegalArgumentException if a value is out of range
         */
        public Joining withTokens(int count, int replicas) {
            return new Joining(bootstrap, seed, count, replicas, retry, replaced, forcesReplacement, initialHosts);
        }

        /** {@return a copy for a seed host, which takes part in founding a new ring} */
        public Joining asSeed() {
            return new Joining(
                    bootstrap, /* seed= */ true, tokens, allocateFor, retry, replaced, forcesReplacement, initialHosts);
        }

        /**
         * Returns a copy with the number of hosts that found the ring. Use the same number on all hosts.
         *
         * @param hosts more than half of the hosts that start without data, or 0 if only {@link RingHost.Init} founds the ring
         * @throws IllegalArgumentException if {@code hosts} is negative
         */
        public Joining withInitialHosts(int hosts) {
            return new Joining(
                    bootstrap, seed, tokens, allocateFor, retry, replaced, forcesReplacement, OptionalInt.of(hosts));
        }

        /**
         * Returns the dead node that a node replaces.
         *
         * @param node a node of this host
         * @return the dead node, or empty if the node replaces none
         */
        public Optional<NodeId> replaced(NodeId node) {
            return Optional.ofNullable(replaced.get(node));
        }
    }

    /**
     * The thresholds at which the host logs a warning about a node's disk. Immutable.
     *
     * @param freeBytes the free space, in bytes, at or below which to warn
     * @param sync the duration of a commit log fsync at or above which to warn
     */
    @API(status = API.Status.INTERNAL)
    public record DiskWarnings(long freeBytes, Duration sync) {
        /** {@return the defaults: 1 GiB and 1 second} */
        public static DiskWarnings defaults() {
            return new DiskWarnings(1L << 30, Duration.ofSeconds(1));
        }
    }

    /** Copies the maps into unmodifiable ones. */
    public HostSettings {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        locations = Collections.unmodifiableSortedMap(new TreeMap<>(locations));
    }

    /**
     * Returns the settings of a host whose nodes bootstrap with 16 allocated tokens each, with the defaults of
     * {@link Profile#RINGSIM}.
     *
     * @param ring the settings that all hosts share
     * @param host the name of the host; its nodes are named {@code host-1}, {@code host-2} and so on
     * @return the settings, without CQL ports and without channels for streamed files
     */
    @API(status = API.Status.INTERNAL)
    public static HostSettings of(RingSettings ring, String host, Location location, int nodes, Path directory) {
        return new HostSettings(
                ring,
                location,
                /* choosesRack= */ false,
                Collections.emptySortedMap(),
                directory,
                nodesWithoutTokens(host, nodes),
                Joining.defaults(),
                Tuning.defaults(),
                Optional.empty(),
                DiskWarnings.defaults(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * Reads {@code ringsim.host} from the configuration of an actor system. Blocks while it reads the password and TLS files
     * that the configuration names.
     *
     * @throws IllegalArgumentException with the file and line of every key that is invalid, unknown, or only has an effect
     *     in {@code ringsim node}
     */
    public static HostSettings create(ActorSystem<?> system) {
        return create(system, ConfigFactory.empty());
    }

    /**
     * Reads the settings as {@link #create(ActorSystem)} does, with other values for some keys.
     *
     * @param overrides keys of {@code ringsim.host} without that prefix, such as {@code ring-delay = 10s}
     * @throws IllegalArgumentException also if a key applies to the whole actor system: {@code request-timeout},
     *     {@code follow-cluster}, {@code remove-after}, {@code successor-timeout}, {@code in-memory} or {@code repair-interval}
     */
    public static HostSettings create(ActorSystem<?> system, Config overrides) {
        return HostKeys.readEmbedded(system, overrides);
    }

    /** {@return the name of the host: the name of its first node, without a suffix such as {@code -1}} */
    public String name() {
        return nodes.isEmpty() ? "" : nodes.firstKey().value().replaceFirst("-\\d+$", "");
    }

    /** {@return the settings that the host's directories are checked against} */
    @API(status = API.Status.INTERNAL)
    public DirectorySettings directorySettings() {
        var nodeLocations = new TreeMap<NodeId, Location>(nodes.comparator());
        nodes.keySet().forEach(node -> nodeLocations.put(node, locations.getOrDefault(node, location)));
        return new DirectorySettings(name(), ring.cluster(), ring.partitioner(), directory, nodeLocations, choosesRack);
    }

    /**
     * Returns a copy with other nodes, which choose their tokens and have the host's location.
     *
     * @param host the name of the host, unique in the ring; its nodes are named {@code host-1}, {@code host-2} and so on
     * @param count the number of nodes, at least 1
     * @throws IllegalArgumentException if the count is too small, or the name has other characters than letters, digits,
     *     '.', '_' and '-'
     */
    public HostSettings withNodes(String host, int count) {
        if (count < 1 || !DirectorySettings.isHostName(host)) {
            throw new IllegalArgumentException(
                    "a host needs a name of letters, digits, '.', '_' and '-', and at least one node, not '" + host
                            + "' and " + count);
        }
        return copy().locations(Collections.emptySortedMap())
                .nodes(nodesWithoutTokens(host, count))
                .build();
    }

    /**
     * {@return a copy with another data directory}
     *
     * @param changed the directory, which is created if it does not exist. A new host that listens beyond loopback does not
     *     start with a relative path
     */
    public HostSettings withDirectory(Path changed) {
        return copy().directory(changed).build();
    }

    /**
     * {@return a copy with another datacenter and rack}
     *
     * @param changed the location, which must not change once the nodes are members
     */
    public HostSettings withLocation(Location changed) {
        return copy().location(changed).choosesRack(false).build();
    }

    HostSettings choosingRack() {
        return copy().choosesRack(true).build();
    }

    /**
     * {@return a copy in which only the cluster members with a role store data}
     *
     * @param changed the role, the same on all members; an empty string lets every member store data
     */
    public HostSettings withRole(String changed) {
        return copy().role(Optional.of(changed).filter(name -> !name.isEmpty())).build();
    }

    private static SortedMap<NodeId, List<Token>> nodesWithoutTokens(String host, int count) {
        var nodes = new TreeMap<NodeId, List<Token>>();
        for (int i = 1; i <= count; i++) {
            nodes.put(new NodeId(host + "-" + i), List.of());
        }
        return nodes;
    }

    /** {@return a copy with other ring settings} */
    @API(status = API.Status.INTERNAL)
    public HostSettings with(RingSettings changed) {
        return copy().ring(changed).build();
    }

    /** {@return a copy with other settings for joining nodes} */
    @API(status = API.Status.INTERNAL)
    public HostSettings with(Joining changed) {
        return copy().joining(changed).build();
    }

    /** {@return a copy with other settings for all subsystems} */
    @API(status = API.Status.INTERNAL)
    public HostSettings with(Tuning changed) {
        return copy().tuning(changed).build();
    }

    /** {@return a copy with other storage engine settings} */
    @API(status = API.Status.INTERNAL)
    public HostSettings with(EngineSettings changed) {
        return with(tuning.with(changed));
    }

    /** {@return a copy with other settings for topology operations} */
    @API(status = API.Status.INTERNAL)
    public HostSettings with(OperationSettings changed) {
        return with(tuning.with(changed));
    }

    /** {@return a copy with other settings for client requests} */
    @API(status = API.Status.INTERNAL)
    public HostSettings with(CoordinatorSettings changed) {
        return with(tuning.with(changed));
    }

    /** {@return a copy with other thresholds for disk warnings} */
    @API(status = API.Status.INTERNAL)
    public HostSettings with(DiskWarnings changed) {
        return copy().warnings(changed).build();
    }

    /**
     * {@return a copy in which a node has fixed initial tokens}
     *
     * @param name a node of this host
     * @throws IllegalArgumentException if the host has no such node
     */
    public HostSettings withTokens(String name, List<Token> tokens) {
        var tokensByNode = new TreeMap<>(nodes);
        if (tokensByNode.replace(new NodeId(name), List.copyOf(tokens)) == null) {
            throw new IllegalArgumentException("this host has no node " + name + "; it has " + nodes.keySet());
        }
        return copy().nodes(tokensByNode).build();
    }

    /**
     * {@return a copy that streams files over dedicated TCP connections}
     *
     * @param settings the address and TLS settings of those connections
     */
    public HostSettings withChannels(DataChannelSettings settings) {
        return copy().channels(Optional.of(settings)).build();
    }

    /** {@return a copy that streams files as messages} */
    public HostSettings withoutChannels() {
        return copy().channels(Optional.empty()).build();
    }

    /** {@return a copy whose nodes accept CQL clients} */
    @API(status = API.Status.INTERNAL)
    public HostSettings with(ClientPorts ports) {
        return copy().clients(Optional.of(ports)).build();
    }

    private HostSettingsBuilder copy() {
        return new HostSettingsBuilder().from(this);
    }
}
