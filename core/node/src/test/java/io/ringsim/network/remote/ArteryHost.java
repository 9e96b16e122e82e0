package io.ringsim.network.remote;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A test host with its own Artery transport on a free local port. */
public final class ArteryHost implements AutoCloseable {
    /** Short heartbeat settings, so that tests can wait for a timeout. */
    static final HostNetworkSettings QUICK =
            new HostNetworkSettings(Duration.ofMillis(50), Duration.ofSeconds(1), 8, 1 << 20);

    private final ActorSystem<Void> system;

    private ArteryHost(int port, String settings) {
        system = ActorSystem.create(
                Behaviors.empty(),
                "ring",
                ConfigFactory.parseString(settings)
                        .withFallback(ConfigFactory.parseString("akka { actor.provider = remote, loglevel = WARNING,"
                                + " log-dead-letters = off,"
                                + " remote.artery.advanced.shutdown-flush-timeout = 50ms,"
                                + " remote.artery.canonical { hostname = 127.0.0.1, port = "
                                + port + " } }"))
                        .withFallback(HostNetwork.recommendedConfig())
                        .withFallback(ConfigFactory.load()));
    }

    public static ArteryHost start() {
        return new ArteryHost(0, "");
    }

    static ArteryHost start(String settings) {
        return new ArteryHost(0, settings);
    }

    /** Starts a host at the address of an earlier host. */
    static ArteryHost startAt(Address address) {
        return new ArteryHost(address.getPort().orElseThrow(), "");
    }

    public HostNetwork network(Hosts hosts) {
        return HostNetwork.create(system, hosts, QUICK);
    }

    /** Returns a network whose connections survive a slow handshake, for tests that do not wait for a timeout. */
    public HostNetwork networkWithLongTimeout(Hosts hosts) {
        return HostNetwork.create(
                system, hosts, new HostNetworkSettings(Duration.ofMillis(50), Duration.ofSeconds(30), 8, 1 << 20));
    }

    public Address address() {
        return system.address();
    }

    ActorSystem<Void> system() {
        return system;
    }

    @Override
    public void close() {
        system.terminate();
        try {
            system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new IllegalStateException("the host does not end", e);
        }
    }
}
