package io.ringsim.host.cql;

import akka.actor.typed.ActorRef;
import io.ringsim.cql.server.CqlServer;
import io.ringsim.ring.NodeId;
import java.net.InetSocketAddress;
import java.util.Optional;

/** The control that the owner of a host has over the host's CQL servers. Implementations must be thread-safe. */
public interface CqlHooks {
    /** Leaves the servers to the host. */
    CqlHooks NONE = new CqlHooks() {};

    /**
     * {@return the CQL address of a node, or empty to derive it from the host's settings}
     *
     * @param node any node of the ring
     */
    default Optional<InetSocketAddress> addressOf(NodeId node) {
        return Optional.empty();
    }

    /** Receives each server before it binds its address. */
    default void serverStarted(NodeId node, ActorRef<CqlServer.Command> server) {}
}
