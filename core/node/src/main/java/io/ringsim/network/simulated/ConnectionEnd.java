package io.ringsim.network.simulated;

import io.ringsim.runtime.DurationText;
import io.ringsim.runtime.EventQueue;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * One end of a simulated TCP connection. Assigns sequence numbers, reorders received packets, retransmits
 * unacknowledged packets, and detects a broken connection independently of the peer.
 *
 * <p>Successive connections between two nodes are numbered. After a break, the two ends can disagree about the current
 * connection until a packet of the wrong connection triggers a reset, or keep-alive times out.
 */
final class ConnectionEnd {
    private static final int NONE = 0;

    private final Flow flow;
    private final Wire wire;
    private @Nullable ConnectionEnd peer;

    /** The number of the current connection, or {@link #NONE}. */
    private int connection = NONE;

    /** The highest connection number that this end has used. */
    private int highestConnection = NONE;

    private long lastReceivedAtNanos;

    private long nextSequence;
    private long expectedSequence;
    private final PriorityQueue<Packet> outOfOrder = bySequence();

    /** Packets known to be unacknowledged. No new packets are sent until all of them have been retransmitted. */
    private final PriorityQueue<Packet> unacknowledged = bySequence();

    private final FlowQueue retransmissionQueue = new FlowQueue();
    /** Whether lost packets are being retransmitted, one at a time. */
    private boolean isRecovering;

    /** The packet whose retransmission is in flight. */
    private @Nullable Packet retransmission;

    /** The number of consecutive lost retransmissions. Each doubles the retransmission timeout. */
    private int backoffExponent;

    /** The time at which the TCP user timeout closes the connection, unless a retransmission is acknowledged. */
    private long deadlineNanos;

    private EventQueue.@Nullable Event retransmissionTimer;

    ConnectionEnd(Flow flow) {
        this.flow = flow;
        this.wire = flow.wire;
    }

    private static PriorityQueue<Packet> bySequence() {
        return new PriorityQueue<>(1, Comparator.comparingLong(packet -> packet.sequence));
    }

    ConnectionEnd peer() {
        if (peer == null) {
            peer = wire.connectionEnd(flow.to, flow.from, flow.channel);
        }
        return peer;
    }

    boolean isOpen() {
        return connection != NONE;
    }

    boolean isCurrent(int connectionNumber) {
        return connection == connectionNumber;
    }

    Flow flow() {
        return flow;
    }

    void send(Packet packet) {
        if (!isOpen()) {
            open(nextConnection());
        }
        packet.connection = connection;
        packet.sequence = nextSequence++;
        flow.from.egress.offer(flow.egress, packet);
    }

    /** Returns the number of a connection that the peer has just opened, or else a number that neither end has used. */
    private int nextConnection() {
        boolean hasPeerOpened = peer().connection > highestConnection;
        return hasPeerOpened ? peer().connection : Math.max(highestConnection, peer().highestConnection) + 1;
    }

    /** Accepts a packet from the peer, or replies with a reset if the packet belongs to an old connection. */
    void receive(Packet packet) {
        if (packet.connection > highestConnection) {
            switchTo(packet.connection);
        } else if (packet.connection != connection) {
            reject(packet);
            return;
        }
        lastReceivedAtNanos = wire.now();
        peer().onDelivered(packet);
        if (packet.sequence == expectedSequence) {
            expectedSequence++;
            wire.deliver(packet);
            deliverBuffered();
        } else if (packet.sequence > expectedSequence) {
            outOfOrder.add(packet);
        }
    }

    private void deliverBuffered() {
        while (!outOfOrder.isEmpty() && outOfOrder.element().sequence <= expectedSequence) {
            Packet first = outOfOrder.remove();
            if (first.sequence == expectedSequence) {
                expectedSequence++;
                wire.deliver(first);
            }
        }
    }

    /** Switches to a new connection that the peer opened, and reports the previous one as lost if it was still open. */
    private void switchTo(int connectionNumber) {
        boolean wasOpen = isOpen();
        close();
        open(connectionNumber);
        if (wasOpen) {
            wire.notifyConnectionLost(flow, flow.to + " opened a new connection");
        }
    }

    /** Rejects a packet from the peer, because this node has no inbox or the connection is closed. */
    void reject(Packet packet) {
        if (wire.isCut(flow.from, flow.to)) {
            peer().onLoss(packet);
        } else {
            sendReset(packet.connection);
        }
    }

    /** Called when a packet from this end reaches the peer. The acknowledgement can still be lost. */
    private void onDelivered(Packet packet) {
        if (packet.connection != connection) {
            return;
        }
        if (wire.isCut(flow.to, flow.from)) {
            onLoss(packet);
        } else if (packet == retransmission) {
            onRetransmissionAcknowledged();
        }
    }

    /** Called when a transmission from this end, or its acknowledgement, is lost. */
    void onLoss(Packet packet) {
        if (packet.connection != connection) {
            return;
        }
        unacknowledged.add(packet);
        if (packet == retransmission) {
            retransmission = null;
            backoffExponent++;
            startRetransmissionTimer(packet);
        } else if (!isRecovering) {
            isRecovering = true;
            backoffExponent = 0;
            deadlineNanos = packet.sentAt + wire.userTimeoutNanos(flow.channel);
            flow.from.egress.block(flow.egress);
            startRetransmissionTimer(packet);
        }
    }

    private void startRetransmissionTimer(Packet packet) {
        long retryAt = packet.sentAt + wire.retransmissionTimeout(flow, backoffExponent);
        retransmissionTimer = wire.schedule(Math.min(retryAt, deadlineNanos), this::onRetransmissionTimeout);
    }

    private void onRetransmissionTimeout() {
        retransmissionTimer = null;
        if (wire.now() >= deadlineNanos) {
            closeAndNotify(flow.to + " acknowledged nothing for "
                    + DurationText.of(Duration.ofNanos(wire.userTimeoutNanos(flow.channel))));
        } else {
            retransmit(unacknowledged.poll());
        }
    }

    private void onRetransmissionAcknowledged() {
        backoffExponent = 0;
        retransmission = null;
        if (unacknowledged.isEmpty()) {
            isRecovering = false;
            flow.from.egress.unblock(flow.egress);
        } else {
            deadlineNanos = wire.now() + wire.userTimeoutNanos(flow.channel);
            retransmit(unacknowledged.poll());
        }
    }

    private void retransmit(@Nullable Packet packet) {
        if (packet != null) {
            retransmission = packet;
            flow.from.egress.offer(retransmissionQueue, packet);
        }
    }

    private void sendReset(int connectionNumber) {
        wire.schedule(wire.drawArrivalOfReset(flow), () -> {
            if (wire.isCut(flow.from, flow.to)) {
                peer().scheduleKeepAliveTimeout(connectionNumber);
            } else {
                peer().onReset(connectionNumber);
            }
        });
    }

    /** Handles a TCP reset from the peer. */
    private void onReset(int connectionNumber) {
        if (isOpen() && connection == connectionNumber) {
            closeAndNotify("connection reset by " + flow.to);
        }
    }

    /** Closes this end if the connection is idle and nothing has arrived for the keep-alive timeout. */
    void closeIfKeepAliveExpired() {
        boolean isIdle = isOpen() && !isRecovering;
        if (isIdle && wire.now() - lastReceivedAtNanos >= wire.keepAliveNanos()) {
            closeAndNotify(flow.to + " did not answer keep-alive");
        }
    }

    /** Closes this end because the node's process ended. The peer receives a reset unless the link is partitioned. */
    void abandon() {
        if (isOpen()) {
            int abandonedConnection = connection;
            close();
            if (peer().connection == abandonedConnection) {
                sendReset(abandonedConnection);
            }
        }
    }

    /** Closes this end as if it had received a reset. The peer rejects what this end has in flight. */
    void abort() {
        if (isOpen()) {
            peer().highestConnection = Math.max(peer().highestConnection, connection);
            close();
            wire.notifyConnectionLost(flow, "connection reset");
        }
    }

    /** Closes this end and notifies its node. The peer's end stays half-open until its keep-alive times out. */
    private void closeAndNotify(String reason) {
        int lostConnection = connection;
        close();
        if (peer().connection == lostConnection) {
            peer().scheduleKeepAliveTimeout(lostConnection);
        }
        wire.notifyConnectionLost(flow, reason);
    }

    /** Schedules the keep-alive timeout that closes this end of a half-open connection. */
    private void scheduleKeepAliveTimeout(int connectionNumber) {
        wire.schedule(wire.now() + wire.keepAliveNanos(), () -> {
            if (connection == connectionNumber) {
                closeAndNotify(flow.to + " did not answer keep-alive");
            }
        });
    }

    private void open(int connectionNumber) {
        connection = connectionNumber;
        highestConnection = connectionNumber;
        nextSequence = 0;
        expectedSequence = 0;
        lastReceivedAtNanos = wire.now();
    }

    private void close() {
        connection = NONE;
        isRecovering = false;
        retransmission = null;
        unacknowledged.clear();
        outOfOrder.clear();
        flow.from.egress.clear(flow.egress);
        flow.from.egress.clear(retransmissionQueue);
        if (retransmissionTimer != null) {
            retransmissionTimer.cancel();
            retransmissionTimer = null;
        }
    }
}
