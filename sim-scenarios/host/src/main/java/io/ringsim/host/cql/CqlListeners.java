package io.ringsim.host.cql;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.cql.server.CqlServer;
import io.ringsim.cql.server.Interceptor;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.network.remote.Hosts;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * The CQL servers of a host's nodes. A node's server runs from the time the node is a member and knows which peers are up, until the node
 * leaves, drains or stops.
 */
public final class CqlListeners {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,5}$");
    private static final int PORT_MAX = 65_535;

    private final ActorContext<?> host;
    private final ClientPorts ports;
    private final CoordinatorSettings settings;
    private final CqlClusterInfo clusterInfo;
    private final CqlHooks hooks;
    private final Interceptor interceptor;
    private final ActorRef<CqlListener.ListenerState> owner;
    private final SortedMap<NodeId, ActorRef<?>> listeners = new TreeMap<>();
    private final SortedMap<NodeId, CqlServer.BindStatus> results = new TreeMap<>();
    /** The ports that nodes have listened on. A node keeps its port across restarts. The CQL servers read this map. */
    private final SortedMap<NodeId, Integer> boundPorts = new ConcurrentSkipListMap<>();

    /** The last address that each host name resolved to. The CQL servers read and update this map. */
    private final SortedMap<String, InetAddress> resolvedAddresses = new ConcurrentSkipListMap<>();

    /**
     * Creates the servers as children of the host's actor.
     *
     * @param hosts locates each node; clients reach a node at the cluster address of its host
     * @param owner is notified when a server starts listening, and when it cannot
     */
    public CqlListeners(
            ActorContext<?> host,
            String clusterName,
            ClientPorts ports,
            CoordinatorSettings settings,
            Hosts hosts,
            CqlHooks hooks,
            Interceptor interceptor,
            ActorRef<CqlListener.ListenerState> owner) {
        this.host = host;
        this.ports = ports;
        this.settings = settings;
        this.clusterInfo =
                new CqlClusterInfo(clusterName, node -> hooks.addressOf(node).or(() -> deriveAddress(node, hosts)));
        this.hooks = hooks;
        this.interceptor = interceptor;
        this.owner = owner;
        var first = new InetSocketAddress(ports.bindAddress(), ports.first());
        boolean isLoopback = !first.isUnresolved() && first.getAddress().isLoopbackAddress();
        if (ports.admission().allowsAnonymous() && !isLoopback) {
            host.getLog()
                    .warn(
                            "Authentication is off: any client that reaches port {} of {} can read and write. Set cql-users",
                            ports.first(),
                            ports.bindAddress());
        }
    }

    /** Returns the address of a node's host with the node's port, or empty if either is unknown. */
    private Optional<InetSocketAddress> deriveAddress(NodeId node, Hosts hosts) {
        var hostAddress = hosts.hostOf(node);
        if (hostAddress.isEmpty() || portOf(node) == 0) {
            return Optional.empty();
        }
        return resolve(hostAddress.get().getHost().orElse(ports.bindAddress()), portOf(node));
    }

    /**
     * Returns the current address of a host, or else its last known one. The name of a container that is stopped does
     * not resolve, although its nodes remain members of the ring.
     */
    private Optional<InetSocketAddress> resolve(String name, int port) {
        var current = new InetSocketAddress(name, port);
        if (!current.isUnresolved()) {
            resolvedAddresses.put(name, current.getAddress());
        }
        return Optional.ofNullable(resolvedAddresses.get(name)).map(address -> new InetSocketAddress(address, port));
    }

    /** Returns the port of a node, or 0 if the node takes any free port and has not listened yet. */
    private int portOf(NodeId node) {
        if (ports.first() == 0) {
            return boundPorts.getOrDefault(node, 0);
        }
        return ports.first() + numberOf(node) - 1;
    }

    /** Returns the number at the end of a node's name, as in {@code host1-2} and {@code n2}. */
    private static int numberOf(NodeId node) {
        return Integer.parseInt(
                NUMBER.matcher(node.value()).results().findFirst().orElseThrow().group());
    }

    public boolean hasPortFor(NodeId node) {
        return portOf(node) <= PORT_MAX;
    }

    /**
     * Starts or stops a node's server after the node changed its mode.
     *
     * @param isAwaited whether a caller waits for the node to serve
     * @param delay wraps the behavior of a server that starts, to delay it
     */
    public void onModeChanged(
            NodeId node,
            Mode mode,
            Optional<ActorRef<Node.Command>> actor,
            boolean isAwaited,
            BiFunction<ActorRef<Node.Command>, Behavior<?>, Behavior<?>> delay) {
        if (mode == Mode.NORMAL && actor.isPresent()) {
            listeners.computeIfAbsent(
                    node,
                    any -> host.spawnAnonymous(delay.apply(actor.get(), createListener(node, actor.get(), isAwaited))));
        } else if (mode == Mode.DRAINING || mode.hasLeft()) {
            stop(node);
        }
    }

    /** Returns whether a node's server is waiting to make its first attempt to listen. */
    public boolean isStarting(NodeId node) {
        return listeners.containsKey(node) && !results.containsKey(node);
    }

    private Behavior<CqlListener.Command> createListener(NodeId node, ActorRef<Node.Command> actor, boolean isAwaited) {
        var address = hooks.addressOf(node).orElseGet(() -> new InetSocketAddress(ports.bindAddress(), portOf(node)));
        return CqlListener.create(
                node,
                address,
                new CqlListener.Start(/* isRestart= */ boundPorts.containsKey(node), isAwaited),
                opened -> Behaviors.<CqlServer.Command>setup(server -> {
                    hooks.serverStarted(node, server.getSelf());
                    return CqlServer.create(
                            actor, address, clusterInfo, interceptor, ports.admission(), settings, opened);
                }),
                owner);
    }

    /** Records the result of a server's attempt to listen, unless the server was stopped in the meantime. */
    public void recordAttempt(NodeId node, CqlServer.BindStatus result) {
        if (listeners.containsKey(node)) {
            results.put(node, result);
            if (result instanceof CqlServer.Listening listening) {
                boundPorts.put(node, listening.address().getPort());
            }
        }
    }

    /**
     * Returns {@code Completed} if a node's server listens, {@code Failed} if it cannot, and empty if it has no result
     * yet.
     */
    public Optional<Operation.Outcome> outcome(NodeId node) {
        var result = results.get(node);
        if (result instanceof CqlServer.Closed closed) {
            var cause = closed.isBindFailure() ? Operation.Cause.CANNOT_BIND : Operation.Cause.OTHER;
            return Optional.of(new Operation.Failed(cause, node + " cannot listen: " + closed.reason(), List.of()));
        }
        return result == null ? Optional.empty() : Optional.of(new Operation.Completed(List.of()));
    }

    /** Returns the address at which clients reach a node whose server listens. */
    public Optional<InetSocketAddress> addressOf(NodeId node) {
        return results.get(node) instanceof CqlServer.Listening
                ? clusterInfo.addresses().apply(node)
                : Optional.empty();
    }

    /** Returns the number of client connections of each node whose server listens. */
    public SortedMap<NodeId, Integer> clients() {
        var clients = new TreeMap<NodeId, Integer>();
        results.forEach((node, result) -> {
            if (result instanceof CqlServer.Listening listening) {
                clients.put(node, listening.connections().getAsInt());
            }
        });
        return clients;
    }

    public void stop(NodeId node) {
        results.remove(node);
        var listener = listeners.remove(node);
        if (listener != null) {
            host.stop(listener);
        }
    }
}
