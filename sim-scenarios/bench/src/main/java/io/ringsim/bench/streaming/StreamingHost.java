package io.ringsim.bench.streaming;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.SpawnProtocol;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.data.TableMetadata;
import io.ringsim.network.remote.HostNetwork;
import io.ringsim.network.remote.HostNetworkSettings;
import io.ringsim.network.remote.Hosts;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.Storage;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.streaming.Streamer;
import io.ringsim.streaming.StreamingSettings;
import io.ringsim.streaming.Throughput;
import io.ringsim.streaming.channel.DataChannelSettings;
import io.ringsim.streaming.channel.DataChannels;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * A host whose nodes store and stream rows with real files and sockets, without joining a ring. The host has its own
 * actor system on a free loopback port, through which its nodes reach the nodes of other hosts.
 */
public final class StreamingHost implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ActorSystem<SpawnProtocol.Command> system;
    private final HostNetwork network;
    private final DataChannels channels;
    private final Settings settings;

    /**
     * The settings that all nodes of a host share.
     *
     * @param akka the configuration of the actor system; the settings that a host requires take precedence
     * @param streaming the streaming settings; the throughput is set per node
     * @param content the settings of the data channels on which the nodes receive file content
     */
    public record Settings(
            Config akka,
            List<TableMetadata> schema,
            EngineSettings engine,
            StreamingSettings streaming,
            HostNetworkSettings network,
            DataChannelSettings content) {
        /** The default host timeout. On a busy machine, a JVM that has just started can be silent for many seconds. */
        static final Duration HOST_TIMEOUT = Duration.ofMinutes(1);

        private static final HostNetworkSettings NETWORK = new HostNetworkSettings(
                Duration.ofSeconds(1), HOST_TIMEOUT, /* window= */ 1024, /* queueBytesMax= */ 256L << 20);

        private static final int HEARTBEATS_PER_TIMEOUT = 5;

        public Settings {
            schema = List.copyOf(schema);
        }

        /** Returns settings with profile 4.1 that listen on free loopback ports. */
        public static Settings of(Config akka, List<TableMetadata> schema, EngineSettings engine) {
            return new Settings(
                    akka, schema, engine, StreamingSettings.profile41(), NETWORK, DataChannelSettings.at("127.0.0.1"));
        }

        /** Returns settings in which a peer host is considered unreachable after being silent for the given time. */
        public Settings withHostTimeout(Duration timeout) {
            var hosts = new HostNetworkSettings(
                    timeout.dividedBy(HEARTBEATS_PER_TIMEOUT), timeout, network.window(), network.queueBytesMax());
            return new Settings(akka, schema, engine, streaming, hosts, content);
        }

        /** Returns settings in which a stream session fails after its connection has been idle for the given time. */
        public Settings withSessionTimeout(Duration timeout) {
            var sessions = new StreamingSettings.Timeouts(
                    timeout,
                    timeout.dividedBy(HEARTBEATS_PER_TIMEOUT),
                    streaming.timeouts().streamTransferTaskTimeout());
            return new Settings(akka, schema, engine, streaming.withTimeouts(sessions), network, content);
        }

        public Settings withDataChannels(DataChannelSettings dataChannels) {
            return new Settings(akka, schema, engine, streaming, network, dataChannels);
        }
    }

    /** A running node, and the parent actor that stops it. */
    public record Node(
            NodeId id,
            ActorRef<Stop> parent,
            ActorRef<LocalStore.Command> store,
            ActorRef<RangeStreamer.Command> streamer,
            StorageEngine engine) {}

    /** The message that stops a node. */
    public enum Stop {
        INSTANCE
    }

    private StreamingHost(
            ActorSystem<SpawnProtocol.Command> system, HostNetwork network, DataChannels channels, Settings settings) {
        this.settings = settings;
        this.system = system;
        this.network = network;
        this.channels = channels;
    }

    /**
     * Starts a host.
     *
     * @throws UncheckedIOException if the host cannot bind its port
     */
    public static StreamingHost start(Hosts hosts, Settings settings) {
        LoggerFactory.getILoggerFactory(); // initialize SLF4J before many threads log concurrently
        var config = ConfigFactory.parseString("""
            akka.actor.provider = remote
            akka.remote.warn-about-direct-use = off
            akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            """)
                .withFallback(HostNetwork.recommendedConfig())
                .withFallback(settings.akka())
                .resolve();
        var system = ActorSystem.create(SpawnProtocol.create(), "ringsim", config);
        try {
            var network = HostNetwork.create(system, hosts, settings.network());
            return new StreamingHost(system, network, DataChannels.open(settings.content()), settings);
        } catch (IOException e) {
            system.terminate();
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the address of the host's actor system. */
    public Address address() {
        return system.address();
    }

    /** Returns the port on which the data channels listen. The port advertised to peers may differ. */
    public int contentPort() {
        return channels.port();
    }

    /** Starts a node on the directory, and blocks until its store is open. */
    public Node startNode(String name, Path directory, Throughput throughput) {
        var id = new NodeId(name);
        var engine = new CompletableFuture<StorageEngine>();
        var storeRef = new CompletableFuture<ActorRef<LocalStore.Command>>();
        var streamer = new CompletableFuture<ActorRef<RangeStreamer.Command>>();
        var parent = spawn(Behaviors.<Stop>setup(context -> {
            var store = context.spawn(Storage.create(storageSetup(directory, engine)), "store");
            storeRef.complete(store);
            var streaming = settings.streaming().withThroughput(throughput);
            var setup = new Streamer.Setup(
                    id, streaming, network, store, /* isRemote= */ peer -> false, system.ignoreRef());
            streamer.complete(context.spawn(Streamer.create(setup.with(channels)), "streamer"));
            return Behaviors.receiveMessage(stop -> Behaviors.stopped());
        }));
        // The reply shows that the streamer has started.
        countSessions(streamer.join());
        return new Node(id, parent, storeRef.join(), streamer.join(), engine.join());
    }

    private int countSessions(ActorRef<RangeStreamer.Command> streamer) {
        return AskPattern.<RangeStreamer.Command, Streamer.Sessions>ask(
                        streamer, Streamer.GetSessions::new, TIMEOUT, system.scheduler())
                .toCompletableFuture()
                .join()
                .open();
    }

    /**
     * Returns the node's total number of open sessions, SSTable references and partially received files. The total is 0
     * when nothing is streaming.
     */
    public int countOpenResources(Node node) {
        var files = AskPattern.<LocalStore.Command, Maintenance.OpenResources>ask(
                        node.store(), Maintenance.GetOpenResources::new, TIMEOUT, system.scheduler())
                .toCompletableFuture()
                .join();
        return countSessions(node.streamer()) + files.references() + files.temporaries();
    }

    /** Starts a stream plan on the node, and returns a future of the plan's result. */
    public CompletableFuture<RangeStreamer.Finished> stream(
            Node node, String plan, List<Transfer> transfers, Consumer<? super RangeStreamer.Event> observer) {
        var result = new CompletableFuture<RangeStreamer.Finished>();
        var listener = spawn(Behaviors.<RangeStreamer.Event>receiveMessage(event -> {
            observer.accept(event);
            if (event instanceof RangeStreamer.Finished finished) {
                result.complete(finished);
                return Behaviors.stopped();
            }
            return Behaviors.same();
        }));
        node.streamer().tell(new RangeStreamer.Stream(plan, "Bootstrap", transfers, listener));
        return result;
    }

    private Storage.Setup storageSetup(Path directory, CompletableFuture<StorageEngine> engine) throws IOException {
        var blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        return new Storage.Setup(
                RealDisk.at(directory),
                /* diskTime= */ () -> 0,
                Partitioner.MURMUR3,
                settings.schema(),
                settings.engine(),
                new SSTableWriter.Options(blocking::execute, /* portable= */ false),
                /* cql= */ any -> "",
                engine::complete);
    }

    /** Spawns an actor in the host's actor system. */
    public <T> ActorRef<T> spawn(Behavior<T> behavior) {
        return AskPattern.<SpawnProtocol.Command, ActorRef<T>>ask(
                        system,
                        replyTo -> new SpawnProtocol.Spawn<>(behavior, "", Props.empty(), replyTo),
                        TIMEOUT,
                        system.scheduler())
                .toCompletableFuture()
                .join();
    }

    /** Stops a node, and blocks until its store is closed. */
    public void stop(Node node) {
        network.detach(node.id());
        var stopped = new CompletableFuture<Boolean>();
        spawn(Behaviors.<Boolean>setup(context -> {
            context.watchWith(node.parent(), true);
            node.parent().tell(Stop.INSTANCE);
            return Behaviors.receiveMessage(isTerminated -> {
                stopped.complete(isTerminated);
                return Behaviors.stopped();
            });
        }));
        stopped.join();
    }

    @Override
    public void close() {
        try {
            channels.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
