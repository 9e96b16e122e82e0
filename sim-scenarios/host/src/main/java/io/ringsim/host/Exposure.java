package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.runtime.World;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Decides whether other machines can reach a host. Such a host is no trial, so stricter rules apply to it. */
@API(status = API.Status.INTERNAL)
public final class Exposure {
    /** The key of the address that Artery binds. If it is empty, Artery binds its canonical address. */
    public static final String ARTERY_BIND = "akka.remote.artery.bind.hostname";

    private Exposure() {}

    /** Returns whether a host's Artery or CQL port binds beyond loopback. A simulated host opens no real port. */
    static boolean isExposed(ActorSystem<?> system, HostSettings settings) {
        return !isSimulated(system) && (exposedArtery(system).isPresent() || hasExposedCqlPort(settings));
    }

    /** Returns the address that an application's Artery binds, or empty if it has no Artery beyond loopback. */
    static Optional<String> exposedArtery(ActorSystem<?> system) {
        if (!HostLinks.hasArtery(system)) {
            return Optional.empty();
        }
        var bind = system.settings().config().getString(ARTERY_BIND);
        return (bind.isEmpty() ? system.address().getHost() : Optional.of(bind)).filter(host -> !isLoopback(host));
    }

    /** Returns whether Artery's address, or that of the CQL port, is beyond loopback. */
    public static boolean isExposed(String arteryAddress, HostSettings settings) {
        return !isLoopback(arteryAddress) || hasExposedCqlPort(settings);
    }

    static boolean isSimulated(ActorSystem<?> system) {
        return World.of(system) != null;
    }

    static boolean hasExposedCqlPort(HostSettings settings) {
        return settings.clients()
                .map(ClientPorts::bindAddress)
                .filter(address -> !isLoopback(address))
                .isPresent();
    }

    static boolean isLoopback(String address) {
        try {
            return Stream.of(InetAddress.getAllByName(address)).allMatch(InetAddress::isLoopbackAddress);
        } catch (UnknownHostException unknown) {
            return false; // the name may resolve to any address by the time that it is bound
        }
    }
}
