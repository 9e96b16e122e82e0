package io.ringsim.sweep.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.receptionist.ServiceKey;
import akka.remote.RemoteTransportException;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.internals.GuardedClusterProvider;
import io.ringsim.network.remote.HostNetwork;
import io.ringsim.runtime.RealWorld;
import io.ringsim.streaming.channel.SharedSecret;
import io.ringsim.sweep.cluster.SweepMessage.Assignment;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Starts the actor systems of a sweep's host and workers, with the settings that they must share. */
final class SweepSystem {
    /** The maximum message size, which is below the frame size of {@link HostNetwork#recommendedConfig}. */
    static final int MESSAGE_BYTES_MAX = 4_000_000;

    @SuppressWarnings("unchecked") // a class literal cannot have a type argument
    static final ServiceKey<ConsumerController.Command<Assignment>> WORKERS = ServiceKey.create(
            (Class<ConsumerController.Command<Assignment>>) (Class<?>) ConsumerController.Command.class,
            "sweep-workers");

    private static final String NAME = "ringsim-sweep";
    private static final long TERMINATION_SECONDS = 5;

    private SweepSystem() {}

    static Address address(InetSocketAddress host) {
        return new Address("akka", NAME, numericHost(host), host.getPort());
    }

    /** Returns the numeric IP address, because Akka treats two host names of one machine as different nodes. */
    private static String numericHost(InetSocketAddress host) {
        String ip = host.getAddress().getHostAddress();
        return ip.contains(":") ? "[" + ip + "]" : ip;
    }

    /** Formats an address as {@code host:port}. */
    static String formatAddress(Address address) {
        return address.getHost().orElseThrow() + ":" + address.getPort().orElseThrow();
    }

    /**
     * Starts an actor system that joins the sweep host's cluster, or forms the cluster if it is the host.
     *
     * @throws IOException if the address cannot be bound
     */
    static <T> ActorSystem<T> start(
            Behavior<T> guardian, InetSocketAddress ownAddress, InetSocketAddress hostAddress, SharedSecret secret)
            throws IOException {
        LoggerFactory.getILoggerFactory(); // SLF4J warns when a thread logs while another one initializes it
        var overrides = new TreeMap<String, Object>();
        overrides.put("akka.remote.artery.canonical.hostname", numericHost(ownAddress));
        overrides.put("akka.remote.artery.canonical.port", ownAddress.getPort());
        overrides.put("akka.remote.artery.transport", "tls-tcp");
        overrides.put("akka.cluster.seed-nodes", List.of(address(hostAddress).toString()));
        var config = ConfigFactory.parseMap(overrides)
                .withFallback(ConfigFactory.parseResources(SweepSystem.class, "sweep.conf"))
                .withFallback(HostNetwork.recommendedConfig())
                .withFallback(ConfigFactory.load());
        try {
            var setup = GuardedClusterProvider.setup(config, Optional.of(secret.context()));
            return ActorSystem.create(guardian, NAME, setup);
        } catch (RemoteTransportException refused) {
            throw new IOException(
                    "cannot listen on " + formatAddress(address(ownAddress))
                            + "; specify an address of this machine and a free port",
                    refused);
        }
    }

    /**
     * Terminates an actor system and waits for it, for a limited time: with TLS, Akka remoting (2.6.21) sometimes waits
     * until a peer terminates too.
     */
    @RealWorld("waits for real connections to close")
    static void stop(ActorSystem<?> system) {
        system.terminate();
        system.getWhenTerminated()
                .toCompletableFuture()
                .thenApply(done -> true)
                .completeOnTimeout(false, TERMINATION_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
