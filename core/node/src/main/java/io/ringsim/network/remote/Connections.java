package io.ringsim.network.remote;

import io.ringsim.network.guard.ThrottledLog;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.ring.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The inboxes of the nodes on this host, and their connections to nodes on other hosts. */
final class Connections {
    private record PortName(NodeId node, String channel) {}

    private record Name(NodeId local, NodeId remote, String channel) {}

    private final ThrottledLog log;
    private final Map<PortName, Port<?>> ports = new LinkedHashMap<>();

    /** Closed connections stay in the map until their host connection closes, so that late messages are recognised. */
    private final Map<Name, PeerConnection> connections = new LinkedHashMap<>();

    Connections(ThrottledLog log) {
        this.log = log;
    }

    void attach(NodeId node, Port<?> port) {
        ports.put(new PortName(node, port.channel().name()), port);
    }

    void detach(NodeId node) {
        ports.keySet().removeIf(name -> name.node().equals(node));
        for (var connection : List.copyOf(connections.values())) {
            if (connection.local.equals(node) && connection.isOpen()) {
                lose(connection, "connection reset by " + node);
            }
        }
    }

    void send(HostConnection hostConnection, MessagingService.Dispatch message) {
        var connection = connection(message.from(), message.to(), message.channel(), hostConnection);
        hostConnection.offer(connection.next(message));
    }

    /** Drops a message that cannot be sent. For a reliable message, also reports the connection as lost. */
    void reject(MessagingService.Dispatch message, String reason) {
        if (!message.isReliable()) {
            return;
        }
        var connection = connections.get(new Name(message.from(), message.to(), message.channel()));
        if (connection != null && connection.isOpen()) {
            lose(connection, reason);
        } else {
            var port = ports.get(new PortName(message.from(), message.channel()));
            if (port != null) {
                port.inbox().connectionLost(message.to(), reason);
            }
        }
    }

    void receive(HostConnection hostConnection, Frame.Envelope message) {
        if (!message.isReliable()) {
            receiveDatagram(hostConnection, message);
            return;
        }
        var connection = connection(message.to(), message.from(), message.channel(), hostConnection);
        if (connection.isNew(message.connection())) {
            switchTo(connection, message.connection());
        } else if (!connection.isIn(message.connection())) {
            hostConnection.received(message, 0);
            return;
        }
        long missing = connection.missingBefore(message.sequence());
        hostConnection.received(message, missing);
        if (missing != 0) {
            lose(connection, missing + " messages from " + message.from() + " to " + message.to() + " were lost");
        } else {
            connection.arrived(message.sequence());
            deliver(connection, message);
        }
    }

    private void deliver(PeerConnection connection, Frame.Envelope message) {
        var port = ports.get(new PortName(message.to(), message.channel()));
        if (port == null) {
            lose(connection, "connection reset by " + message.to());
            return;
        }
        try {
            port.deliver(message);
        } catch (UnreadableException e) {
            log.warn("rejected a message from " + message.from() + " to " + message.to() + ": " + e.getMessage());
            lose(connection, message.to() + " rejected a message: " + e.getMessage());
        }
    }

    private void receiveDatagram(HostConnection hostConnection, Frame.Envelope message) {
        var port = ports.get(new PortName(message.to(), message.channel()));
        if (port == null) {
            return;
        }
        try {
            port.deliver(message);
        } catch (UnreadableException e) {
            log.warn("rejected a datagram from " + message.from() + " on " + hostConnection + ": " + e.getMessage());
        }
    }

    /** Switches to a new connection that the peer opened, and reports the previous one as lost if it was still open. */
    private void switchTo(PeerConnection connection, long number) {
        boolean wasOpen = connection.isOpen();
        connection.enter(number);
        if (wasOpen) {
            notifyConnectionLost(connection, connection.remote + " opened a new connection");
        }
    }

    void reset(HostConnection hostConnection, Frame.Reset reset) {
        var connection = connections.get(new Name(reset.to(), reset.from(), reset.channel()));
        if (connection != null && connection.hostConnection == hostConnection && connection.isIn(reset.connection())) {
            connection.close();
            notifyConnectionLost(connection, reset.reason());
        }
    }

    void broken(HostConnection hostConnection, String reason) {
        var lost = connections.values().stream()
                .filter(connection -> connection.hostConnection == hostConnection)
                .toList();
        connections.values().removeIf(connection -> connection.hostConnection == hostConnection);
        for (var connection : lost) {
            if (connection.isOpen()) {
                connection.close();
                notifyConnectionLost(connection, reason);
            }
        }
    }

    private PeerConnection connection(NodeId local, NodeId remote, String channel, HostConnection hostConnection) {
        var name = new Name(local, remote, channel);
        var existing = connections.get(name);
        if (existing != null && existing.hostConnection == hostConnection) {
            return existing;
        }
        leave(existing);
        var created = new PeerConnection(local, remote, channel, hostConnection);
        connections.put(name, created);
        return created;
    }

    private void leave(@Nullable PeerConnection elsewhere) {
        if (elsewhere != null && elsewhere.isOpen()) {
            lose(elsewhere, elsewhere.remote + " has moved to another host");
        }
    }

    private void lose(PeerConnection connection, String reason) {
        var reset = connection.reset(reason);
        connection.close();
        connection.hostConnection.offer(reset);
        notifyConnectionLost(connection, reason);
    }

    private void notifyConnectionLost(PeerConnection connection, String reason) {
        var port = ports.get(new PortName(connection.local, connection.channel));
        if (port != null) {
            port.connectionLost(connection, reason);
        }
    }
}
