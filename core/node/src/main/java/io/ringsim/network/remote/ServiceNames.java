package io.ringsim.network.remote;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The actor names of the open messaging services of one ActorSystem. Thread-safe.
 *
 * <p>Akka frees an actor's name some time after the actor stops. Each incarnation of a service therefore has a new
 * name, and peers select the current incarnation with a wildcard.
 */
final class ServiceNames implements Extension {
    static final ExtensionId<ServiceNames> ID = new ExtensionId<>() {
        @Override
        public ServiceNames createExtension(ActorSystem<?> system) {
            return new ServiceNames();
        }
    };

    private final Map<String, String> byNetwork = new TreeMap<>();
    private long incarnations;

    private ServiceNames() {}

    /** Returns the path pattern that matches every incarnation of a network's service. */
    static String pattern(String network) {
        return "/system/" + prefix(network) + "*";
    }

    private static String prefix(String network) {
        return "ringsim-messaging-" + network + ".";
    }

    /** Returns a new actor name for a network that is not open. */
    synchronized String acquire(String network) {
        incarnations++;
        var name = prefix(network) + incarnations;
        if (byNetwork.putIfAbsent(network, name) != null) {
            throw new IllegalStateException(
                    "network '" + network + "' is already open in this ActorSystem: close it first");
        }
        return name;
    }

    /** Marks the network of the named actor as closed. Idempotent. */
    synchronized void release(String actorName) {
        byNetwork.values().remove(actorName);
    }
}
